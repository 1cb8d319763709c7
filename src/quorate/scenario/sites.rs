//! Sites and duties in a scenario: what its run gets to know of them, and the ids that stand for sites.

use super::format::document::{OF_MODEL, READERS, differs};
use super::{Beat, Scenario, Task};
use crate::model::{Expr, Heeds, NodeId, NodeSet, PRIORITY_USUAL, Rule, Site, Topology};

/// Claims name a node by its id, which has room for more than there are nodes. From here on, an id stands for the site
/// of a node.
const SITE: u8 = 128;

/// The id that stands for the site of a node.
pub(crate) const fn of_site(member: NodeId) -> NodeId {
    NodeId(member.0 | SITE)
}

/// The node for whose site an id stands; `None` if it stands for a node.
pub(crate) const fn site_member(id: NodeId) -> Option<NodeId> {
    if id.0 < SITE { None } else { Some(NodeId(id.0 - SITE)) }
}

/// The nodes for which an id stands.
pub(crate) fn stands_for(id: NodeId, sites: &[Site]) -> NodeSet {
    let site = site_member(id).and_then(|member| sites.iter().find(|site| site.nodes.contains(member)));
    site.map_or(NodeSet::only(site_member(id).unwrap_or(id)), |site| site.nodes)
}

impl Scenario {
    /// Adds to a rule the sites, and the duties that the protocol acts on.
    pub(super) fn placed(&self, rule: Rule) -> Rule {
        let (heeds, mut topology) = (self.entry.heeds, Topology::default());
        topology.sites.clone_from(&self.sites);
        topology.latencies.clone_from(&self.latencies);
        topology.set_manners(self.manners_in_run());
        topology.lies.clone_from(&self.lies);
        topology.consecutive_values = self.consecutive_values;
        topology.leader = self.leader.filter(|_| heeds.leader);
        if heeds.priorities {
            topology.priorities.clone_from(&self.priorities);
        }
        if heeds.arbiters {
            topology.arbiters = self.arbiters;
        }
        let storing = heeds.storing.filter(|phase| !self.arbiters.is_empty() && rule.other(*phase).is_none());
        let stored = storing.and_then(|phase| (READERS.get()?.without_arbiters)(&rule, phase, self.arbiters));
        stored.unwrap_or(rule).with_topology(topology)
    }

    /// What a protocol of this scenario acts on.
    pub(crate) fn heeds(&self, what: fn(Heeds) -> bool) -> bool {
        what(self.entry.heeds) || self.beside.as_ref().is_some_and(|beside| what(beside.entry.heeds))
    }

    /// Whether any node has a site, a duty, a twin or a starting state besides its log, or any fault a manner.
    pub(crate) fn has_topology(&self) -> bool {
        let mut plain = Topology::default();
        plain.consecutive_values = self.consecutive_values;
        *self.rule().topology() != plain || !self.twins.is_empty() || !self.state.is_empty()
    }

    /// Whether the scenario is a model of the same cluster as another: it differs at most in what happens to it.
    pub(crate) fn models_as(&self, other: &Self) -> bool {
        !OF_MODEL.iter().any(|field| differs(field, self, other))
    }

    /// The site with a name.
    #[must_use]
    pub fn site(&self, name: &str) -> Option<&Site> {
        self.sites.iter().find(|site| site.name == name)
    }

    /// Whether the sites ignore the order in which they were written. Stored answers and tables recognise a lesson or the
    /// model of a cluster by its document, so its form must never change.
    fn has_sites_by_nodes(&self) -> bool {
        self.handout.is_some()
            || self.cluster.is_some()
            || self.story.iter().any(|beat| !matches!(beat.task, Task::Listen))
    }

    pub(crate) fn order_sites_by_nodes(&mut self) {
        order(&mut self.sites);
    }

    pub(crate) fn site_names(&self) -> Vec<String> {
        self.sites.iter().map(|site| site.name.clone()).collect()
    }

    /// Restores the order of the sites, which a [`serde_json::Value`] does not keep.
    pub(crate) fn with_site_order(mut self, names: &[String]) -> Self {
        let names = if self.has_sites_by_nodes() { &[] } else { names };
        for name in names.iter().rev() {
            if let Some(index) = self.sites.iter().position(|site| site.name == *name) {
                let site = self.sites.remove(index);
                self.sites.insert(0, site);
            }
        }
        self
    }

    /// Lets claims go on naming the same sites, after nodes have moved between those of `before`.
    pub(crate) fn keep_site_claims(&mut self, before: &Self) {
        let sites = &self.sites;
        let same = |id: NodeId| {
            let site = site_member(id)
                .and_then(|node| before.sites.iter().find(|site| site.nodes.contains(node)))?;
            sites.iter().find(|own| own.name == site.name)?.nodes.iter().next().map(of_site)
        };
        let of_story = self.story.iter_mut().flat_map(Beat::claims_mut);
        let second = self.beside.iter_mut().flat_map(|beside| &mut beside.claims);
        for id in
            self.claims.iter_mut().chain(second).chain(of_story).filter_map(|claim| claim.what.node_mut())
        {
            *id = same(*id).unwrap_or(*id);
        }
    }

    /// Drops what is about nodes, sites and crashes that are gone, and puts the rest in the order of documents.
    pub(crate) fn fit_topology(&mut self) {
        let all = NodeSet::full(self.weights.len());
        self.sites.iter_mut().for_each(|site| site.nodes = site.nodes.and(all));
        if self.has_sites_by_nodes() {
            self.order_sites_by_nodes();
        }
        let sites = &self.sites;
        self.latencies.retain(|own| own.between.iter().all(|end| sites.iter().any(|site| site.name == *end)));
        self.fit_lies();
        self.fit_state();
        self.arbiters = self.arbiters.and(all);
        self.leader = self.leader.filter(|node| self.can_lead(*node));
        self.priorities.truncate(all.len());
        while self.priorities.pop_if(|priority| *priority == PRIORITY_USUAL).is_some() {}
        self.fit_manners();
    }
}

/// Puts sites in the order of their first nodes.
pub(super) fn order(sites: &mut Vec<Site>) {
    for site in std::mem::take(sites) {
        let first = |site: &Site| site.nodes.bits().trailing_zeros();
        let place = sites.partition_point(|other| (first(other), &other.name) < (first(&site), &site.name));
        sites.insert(place, site);
    }
}

/// The rule in which a phase counts only nodes with data, and needs at most all of them; `None` if none of them votes.
pub(super) fn without_arbiters(rule: &Rule, phase: usize, arbiters: NodeSet) -> Option<Rule> {
    let votes = each_vote(rule, NodeSet::full(rule.nodes()).minus(arbiters));
    let needed = Some(votes.len().min(rule.threshold(phase).0 as usize)).filter(|needed| *needed > 0)?;
    let mut others = rule.others().to_vec();
    others.resize(rule.phases(), None);
    if needed < rule.threshold(phase).0 as usize {
        // Arbiters alone would be a quorum that misses this one. During a change of weights, the candidate may have no vote.
        for (other, own) in others.iter_mut().enumerate().filter(|(_, own)| own.is_none()) {
            let mut all = votes.clone();
            all.extend(each_vote(rule, arbiters));
            let least = rule.threshold(other).0 as usize;
            *own = (least <= all.len())
                .then(|| Expr::all(vec![Expr::choose(least, all), Expr::any(votes.clone())]));
        }
    }
    others[phase] = Some(Expr::choose(needed, votes));
    Some(rule.with(others))
}

/// The votes of some nodes as parts of an expression: a node stands once for each.
pub(crate) fn each_vote(rule: &Rule, nodes: NodeSet) -> Vec<Expr> {
    let mut votes = Vec::new();
    for node in nodes.iter() {
        votes.resize(votes.len() + rule.weight_of(node).0 as usize, Expr::Node(node));
    }
    votes
}
