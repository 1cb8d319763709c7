//! Copies a cluster's names and sites into its scenario, and copies edited sites back.

use super::names;
use crate::model::{self, NODES_MAX, Site, SpanRange};
use crate::scenario::{self, LocalizedText, Scenario, sanitize_names};
use crate::survive::model::profile::ArbiterRole;
use crate::survive::model::{Cluster, InterSiteLatency};
use crate::survive::simulation::NodeMapping;

impl Cluster {
    /// Returns the cluster with the sites and latencies of `run`, which is an edited scenario of this cluster.
    pub(crate) fn with_sites_of(&self, run: &Scenario) -> Self {
        let (mut cluster, fitted, (groups, _)) = (self.clone(), self.scenario_names(), self.diagram_groups());
        let Some(nodes) = self.simulated_nodes(run) else { return cluster };
        let own = |name: &String| {
            let known = groups.iter().zip(&fitted[self.nodes.len()..]).find(|(_, fitted)| *fitted == name);
            known.map_or(name, |(own, _)| own).clone()
        };
        let names: Vec<String> = run.sites.iter().map(|site| own(&site.name)).collect();
        for (id, node) in run.nodes().zip(&nodes) {
            let node = &mut cluster.nodes[*node];
            let site = run.sites.iter().position(|site| site.nodes.contains(id));
            match self.groups_by_rack() {
                true => node.rack = site.map(|site| names[site].clone()).unwrap_or_default(),
                false => node.site = site,
            }
        }
        if !self.groups_by_rack() {
            let place = |name: &String| run.sites.iter().position(|site| site.name == *name).unwrap_or(0);
            let latency = |own: &model::Latency| InterSiteLatency {
                between: own.between.each_ref().map(place),
                delay: own.delay.most,
            };
            cluster.latencies = run.latencies.iter().map(latency).collect();
            cluster.sites = names;
            let name = |own: &Self, node: usize| own.nodes[node].site.map(|site| own.sites[site].clone());
            let moved: Vec<usize> =
                nodes.iter().copied().filter(|node| name(&cluster, *node) != name(self, *node)).collect();
            for node in moved {
                cluster.move_machine(node, cluster.nodes[node].site);
            }
            cluster.remap_unsimulated_nodes(self, &nodes);
            cluster.remap_per_site_options(self);
        }
        cluster
    }

    /// Finds the new sites of the nodes that are not simulated. `self` already has the sites of the run.
    fn remap_unsimulated_nodes(&mut self, before: &Self, simulated: &[usize]) {
        let (count, is_new) = (self.sites.len(), |name: &String| !before.sites.contains(name));
        for node in (0..self.nodes.len()).filter(|node| !simulated.contains(node)) {
            let neighbour = self.colocated_nodes(node).into_iter().find(|other| simulated.contains(other));
            self.nodes[node].site = match neighbour {
                Some(neighbour) => self.nodes[neighbour].site,
                None => before.nodes[node].site.map(|site| {
                    let renamed = (count == before.sites.len() && is_new(&self.sites[site])).then_some(site);
                    let kept = self.sites.iter().position(|name| *name == before.sites[site]);
                    kept.or(renamed).unwrap_or_else(|| {
                        self.sites.push(before.sites[site].clone());
                        self.sites.len() - 1
                    })
                }),
            };
        }
    }

    /// Returns whether the diagram groups nodes by rack instead of by site, because there is only one data centre.
    fn groups_by_rack(&self) -> bool {
        self.sites.len() <= 1 && self.nodes.iter().any(|node| !node.rack.is_empty())
    }

    /// Returns the names of the diagram's groups (sites or racks), and each node's group index.
    fn diagram_groups(&self) -> (Vec<String>, Vec<Option<usize>>) {
        if !self.groups_by_rack() {
            return (self.sites.clone(), self.nodes.iter().map(|node| node.site).collect());
        }
        let racks = self.racks();
        let places =
            (0..self.nodes.len()).map(|node| racks.iter().position(|rack| rack.nodes.contains(&node)));
        let places = places.collect();
        (racks.into_iter().map(|rack| rack.name).collect(), places)
    }

    /// Returns names that are valid in a scenario, for the nodes, then the diagram's groups, and then a merged
    /// controller.
    fn scenario_names(&self) -> Vec<String> {
        let (groups, _) = self.diagram_groups();
        let mut all = names::strip_common_affixes(self.nodes.iter().map(|node| node.name.as_str()).collect());
        all.extend(groups.iter().map(String::as_str));
        if let ArbiterRole::Controller(name) = self.system.profile().arbiters {
            all.push(name);
        }
        sanitize_names(all.into_iter())
    }

    /// Returns the nodes that `run` simulates, as in [`NodeMapping::nodes`], or `None` if it is not a run of this
    /// cluster.
    pub(super) fn simulated_nodes(&self, run: &Scenario) -> Option<Vec<usize>> {
        let (last, others) = run.names.split_last().filter(|_| self.nodes.len() <= NODES_MAX)?;
        let fitted = self.scenario_names();
        let is_merged = self.system.has_controller() && fitted.last() == Some(last);
        let names = if is_merged { others } else { &run.names };
        names.iter().map(|name| fitted[..self.nodes.len()].iter().position(|own| own == name)).collect()
    }

    /// Redacts the names that `run` took from this cluster, so that it is also a run of the redacted cluster. Returns
    /// `None` if there are no private names, or if the scenario needs them to stay valid.
    pub(in crate::survive) fn with_redacted_names(&self, run: &Scenario) -> Option<Scenario> {
        let (redacted, replaced) = Some(self.redacted()).filter(|(redacted, _)| redacted != self)?;
        let (mut run, old, new) = (run.clone(), self.scenario_names(), redacted.scenario_names());
        let sites = run.sites.iter_mut().map(|site| &mut site.name);
        let ends = run.latencies.iter_mut().flat_map(|latency| &mut latency.between);
        for name in run.names.iter_mut().chain(sites).chain(ends) {
            if let Some((_, new)) = old.iter().zip(&new).chain(&replaced).find(|(old, _)| *old == name) {
                name.clone_from(new);
            }
        }
        // In reverse order, `10.0.0.10` comes before `10.0.0.1`.
        for (old, new) in [(&self.title, &redacted.title)].into_iter().chain(replaced.iter().rev()) {
            for text in
                [&mut run.title, &mut run.text].into_iter().filter(|text| old != new && text.en.contains(old))
            {
                *text = LocalizedText::each(|lang| text.get(lang).replace(old, new));
            }
        }
        scenario::from_json(&scenario::to_json(&run)).ok()
    }

    /// Copies the cluster's names, sites and latencies into `run`.
    pub(super) fn apply_layout(&self, run: &mut Scenario, mapping: &NodeMapping) {
        let (names, (groups, places)) = (self.scenario_names(), self.diagram_groups());
        let groups = &names[self.nodes.len()..][..groups.len()];
        run.names = mapping.select_simulated(&names);
        run.names.extend(mapping.controller.as_ref().and(names.last()).cloned());
        for (place, name) in groups.iter().enumerate() {
            run.sites.push(Site::new(name.clone(), mapping.ids_where(&|node| places[node] == Some(place))));
        }
        for InterSiteLatency { between, delay } in self.latencies.iter().filter(|_| !self.groups_by_rack()) {
            let between = between.map(|site| groups[site].clone());
            run.latencies.push(model::Latency::new(between, SpanRange::exactly(*delay)));
        }
    }
}
