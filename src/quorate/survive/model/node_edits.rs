//! Edits to a single node that also update related parts of the cluster.

use super::profile::ArbiterRole;
use super::{Attribute, Cluster, OptionKind};
use crate::quorum::Stake;
use serde_json::{Map, Value};

impl Cluster {
    /// Moves a node to the named site, creating the site if necessary. An empty name removes the node from its
    /// site. If the old site becomes empty, it is deleted, and the new site inherits its latencies unless it has
    /// its own.
    pub fn move_to_site(&mut self, node: usize, site: &str) {
        let (before, Some(old_site)) = (self.clone(), self.nodes.get(node).map(|node| node.site)) else {
            return;
        };
        if !site.is_empty() && !self.sites.iter().any(|known| known == site) {
            self.sites.push(site.to_owned());
        }
        self.move_machine(node, self.sites.iter().position(|known| known == site));
        if let Some(old_site) =
            old_site.filter(|old_site| self.nodes_at_site(Some(*old_site)).next().is_none())
        {
            let has_none = |site: &usize| self.latencies.iter().all(|own| !own.between.contains(site));
            if let Some(new_site) = self.nodes[node].site.filter(has_none) {
                let ends = self.latencies.iter_mut().flat_map(|latency| &mut latency.between);
                ends.filter(|end| **end == old_site).for_each(|end| *end = new_site);
            }
            self.sites.remove(old_site);
            self.latencies.retain(|latency| !latency.between.contains(&old_site));
            let ends = self.latencies.iter_mut().flat_map(|latency| &mut latency.between);
            for site in self.nodes.iter_mut().flat_map(|node| &mut node.site).chain(ends) {
                *site -= usize::from(*site > old_site);
            }
        }
        self.remap_per_site_options(&before);
    }

    /// Renames a node, and updates the hosts, partitions, options and assumptions that refer to it.
    pub fn rename_node(&mut self, node: usize, name: &str) {
        let Some(own) = self.nodes.get_mut(node) else { return };
        let old = std::mem::replace(&mut own.name, name.to_owned());
        for id in &mut self.assumptions {
            if let Some((fact, _)) = id.split_once(':').filter(|(_, subject)| *subject == old) {
                *id = format!("{fact}:{name}");
            }
        }
        for option in self.system.options().iter().filter(|option| option.kind == OptionKind::Text) {
            if let Some(Value::String(list)) = self.options.get_mut(option.id) {
                *list = rename_in_list(list, &old, name);
            }
        }
        let mut references: Vec<_> = self.nodes.iter_mut().map(|node| &mut node.host).collect();
        for own in &mut self.partitions {
            references.extend(own.replicas.iter_mut().chain(&mut own.lagging).chain(&mut own.leader));
        }
        for reference in references.into_iter().filter(|reference| **reference == old) {
            name.clone_into(reference);
        }
    }

    /// Removes a node and its replicas. The other nodes on its machine still share that machine.
    ///
    /// If the node had the only replica of a partition, the cluster then fails [`Cluster::check`].
    pub fn remove_node(&mut self, node: usize) {
        if node >= self.nodes.len() {
            return;
        }
        let old = self.nodes.remove(node).name;
        let mut guests = self.nodes.iter_mut().filter(|node| node.host == old);
        if let Some(first) = guests.next() {
            first.host.clear();
            guests.for_each(|guest| guest.host.clone_from(&first.name));
        }
        for own in &mut self.partitions {
            own.replicas.retain(|name| *name != old);
            own.lagging.retain(|name| *name != old);
            if own.leader.as_ref() == Some(&old) {
                own.leader = own.replicas.iter().find(|name| !own.lagging.contains(name)).cloned();
            }
        }
    }

    /// Sets a node's group. ZooKeeper requires that all voters or none have a group, so other voters without a
    /// group join group 1, and `None` clears all groups.
    pub fn set_quorum_group(&mut self, node: usize, group: Option<u64>) {
        for (index, own) in self.nodes.iter_mut().enumerate().filter(|(_, own)| !own.learner) {
            own.group = if index == node { group } else { group.and(own.group.or(Some(1))) };
        }
    }

    /// Makes a node an arbiter or a learner, or with `None` an ordinary member.
    pub fn set_member_role(&mut self, node: usize, role: Option<Attribute>) {
        let group = self.nodes.iter().find_map(|node| node.group);
        let Some(own) = self.nodes.get_mut(node) else { return };
        (own.arbiter, own.learner) = (role == Some(Attribute::Arbiter), role == Some(Attribute::Learner));
        (own.votes, own.priority, own.group) =
            (Stake::new(1), 1.0, own.group.or(group).filter(|_| !own.learner));
        if let ArbiterRole::QuorumDevice(options) = self.system.profile().arbiters
            && self.nodes.iter().all(|node| !node.arbiter)
        {
            self.options.retain(|name, _| !options.contains(&name.as_str()));
        }
    }

    /// Updates the per-site options after the sites have changed from those in `before`. A new site inherits the
    /// value of its first node's previous site.
    pub(in crate::survive) fn remap_per_site_options(&mut self, before: &Self) {
        let mut options = std::mem::take(&mut self.options);
        for by_site in options.values_mut().filter_map(Value::as_object_mut) {
            let value = |(site, name): (usize, &String)| {
                let origin =
                    || before.sites.get(before.nodes.get(self.nodes_at_site(Some(site)).next()?)?.site?);
                let name_then = if before.sites.contains(name) { name } else { origin()? };
                Some((name.clone(), by_site.get(name_then)?.clone()))
            };
            *by_site = self.sites.iter().enumerate().filter_map(value).collect::<Map<_, _>>();
        }
        self.options = options;
    }
}

/// Replaces a name in a list such as `ANY 1 (a, "b")`.
fn rename_in_list(list: &str, old: &str, new: &str) -> String {
    const SEPARATORS: [char; 5] = [' ', ',', '(', ')', '"'];
    let replace = |part: &str| {
        if part.trim_end_matches(SEPARATORS) == old { part.replacen(old, new, 1) } else { part.into() }
    };
    list.split_inclusive(SEPARATORS).map(replace).collect()
}
