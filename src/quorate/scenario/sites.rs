//! Passes a scenario's sites and node configuration to the simulator, and encodes sites as node IDs.

use super::format::document::{CLUSTER_MODEL_FIELDS, READERS, differs};
use super::{ReaderTask, Scenario};
use crate::model::{DEFAULT_PRIORITY, Expr, NodeId, NodeSet, Rule, Site, Topology, TopologySupport};
use crate::sim::Fault;

/// The bit that makes a `NodeId` refer to that node's whole site, as claims may do. Real node IDs are always smaller.
const SITE_ID_BIT: u8 = 128;

/// Returns the pseudo node ID that refers to the site of `member`.
pub(crate) const fn site_id_of(member: NodeId) -> NodeId {
    NodeId(member.0 | SITE_ID_BIT)
}

/// Returns the member node encoded in a site ID, or `None` for an ordinary node ID.
pub(crate) const fn site_member(id: NodeId) -> Option<NodeId> {
    if id.0 < SITE_ID_BIT { None } else { Some(NodeId(id.0 - SITE_ID_BIT)) }
}

/// Resolves a node ID or site ID to a set of nodes.
pub(crate) fn resolve_node_or_site(id: NodeId, sites: &[Site]) -> NodeSet {
    let site = site_member(id).and_then(|member| sites.iter().find(|site| site.nodes.contains(member)));
    site.map_or(NodeSet::only(site_member(id).unwrap_or(id)), |site| site.nodes)
}

impl Scenario {
    /// Returns the sites, and the node configuration that the protocol supports.
    #[must_use]
    pub fn topology(&self) -> Topology {
        let support = self.entry.heeds;
        Topology {
            sites: self.sites.clone(),
            latencies: self.latencies.clone(),
            arbiters: if support.arbiters { self.arbiters } else { NodeSet::EMPTY },
            priorities: if support.priorities { self.priorities.clone() } else { Vec::new() },
            leader: self.leader.filter(|_| support.leader),
        }
    }

    /// Removes the arbiters from the quorums of the phase that stores data, if the protocol has one.
    pub(super) fn exclude_arbiters(&self, rule: Rule) -> Rule {
        let storing = self
            .entry
            .heeds
            .storing
            .filter(|phase| !self.arbiters.is_empty() && rule.phase_expr(*phase).is_none());
        storing
            .and_then(|phase| (READERS.get()?.add_quorums_without_arbiters)(&rule, phase, self.arbiters))
            .unwrap_or(rule)
    }

    /// Returns whether the main protocol or the protocol that it is compared with supports a topology feature, such
    /// as arbiters.
    pub(crate) fn supports_topology(&self, what: fn(TopologySupport) -> bool) -> bool {
        what(self.entry.heeds) || self.beside.as_ref().is_some_and(|beside| what(beside.entry.heeds))
    }

    /// Returns whether the scenario uses sites, node configuration, twins, fault variants or a starting state other
    /// than logs.
    pub(crate) fn has_topology(&self) -> bool {
        let is_variant = |fault: &Fault| {
            fault.enabled && fault.kind.is_variant() && (self.entry.has_agent || !fault.kind.is_pause())
        };
        self.topology() != Topology::default()
            || !self.lies.is_empty()
            || self.faults.iter().any(is_variant)
            || !self.twins.is_empty()
            || !self.state.is_empty()
    }

    /// Returns whether both scenarios model the same cluster, even if their faults or workloads differ.
    pub(crate) fn models_same_cluster(&self, other: &Self) -> bool {
        !CLUSTER_MODEL_FIELDS.iter().any(|field| differs(field, self, other))
    }

    /// Looks up a site by name.
    #[must_use]
    pub(crate) fn site(&self, name: &str) -> Option<&Site> {
        self.sites.iter().find(|site| site.name == name)
    }

    /// Returns whether the sites are sorted by their first node instead of kept in file order. Stored answers and
    /// tables identify lessons and cluster models by their JSON, so that order must never change.
    fn needs_canonical_site_order(&self) -> bool {
        self.handout.is_some()
            || self.cluster.is_some()
            || self.story.iter().any(|story_step| !matches!(story_step.task, ReaderTask::Listen))
    }

    pub(crate) fn order_sites_by_nodes(&mut self) {
        sort_by_first_node(&mut self.sites);
    }

    pub(crate) fn site_names(&self) -> Vec<String> {
        self.sites.iter().map(|site| site.name.clone()).collect()
    }

    /// Restores the order of the sites, which a [`serde_json::Value`] does not keep.
    pub(crate) fn with_site_order(mut self, names: &[String]) -> Self {
        let names = if self.needs_canonical_site_order() { &[] } else { names };
        for name in names.iter().rev() {
            if let Some(index) = self.sites.iter().position(|site| site.name == *name) {
                let site = self.sites.remove(index);
                self.sites.insert(0, site);
            }
        }
        self
    }

    /// Removes references to deleted nodes and sites, and puts the rest in canonical order.
    pub(crate) fn normalize_topology(&mut self) {
        let all = NodeSet::full(self.weights.len());
        self.sites.iter_mut().for_each(|site| site.nodes = site.nodes.and(all));
        if self.needs_canonical_site_order() {
            self.order_sites_by_nodes();
        }
        let sites = &self.sites;
        self.latencies.retain(|own| own.between.iter().all(|end| sites.iter().any(|site| site.name == *end)));
        self.remove_invalid_lies();
        self.normalize_state();
        self.arbiters = self.arbiters.and(all);
        self.leader = self.leader.filter(|node| self.can_lead(*node));
        let changed = self.settings_changes.iter_mut().filter_map(|change| change.priorities.as_mut());
        for priorities in changed.chain([&mut self.priorities]) {
            priorities.truncate(all.len());
            while priorities.pop_if(|priority| *priority == DEFAULT_PRIORITY).is_some() {}
        }
    }
}

/// Sorts sites by their first node, and then by name.
pub(super) fn sort_by_first_node(sites: &mut Vec<Site>) {
    for site in std::mem::take(sites) {
        let first = |site: &Site| site.nodes.bits().trailing_zeros();
        let place = sites.partition_point(|other| (first(other), &other.name) < (first(&site), &site.name));
        sites.insert(place, site);
    }
}

/// Returns a rule in which `phase` counts only data-bearing nodes, with its threshold capped at their total votes.
/// Returns `None` if they have no votes.
pub(super) fn without_arbiters(rule: &Rule, phase: usize, arbiters: NodeSet) -> Option<Rule> {
    let votes = one_expr_per_vote(rule, NodeSet::full(rule.nodes()).minus(arbiters));
    let needed = Some(votes.len().min(rule.threshold(phase).0 as usize)).filter(|needed| *needed > 0)?;
    let mut others = rule.phase_exprs().to_vec();
    others.resize(rule.phases(), None);
    if needed < rule.threshold(phase).0 as usize {
        // Otherwise the arbiters alone could form a quorum that is disjoint from this phase's. During a weight
        // change, the candidate may have no vote.
        for (other, own) in others.iter_mut().enumerate().filter(|(_, own)| own.is_none()) {
            let mut all = votes.clone();
            all.extend(one_expr_per_vote(rule, arbiters));
            let least = rule.threshold(other).0 as usize;
            *own = (least <= all.len())
                .then(|| Expr::all(vec![Expr::choose(least, all), Expr::any(votes.clone())]));
        }
    }
    others[phase] = Some(Expr::choose(needed, votes));
    Some(rule.with(others))
}

/// Returns one quorum expression per vote, so that a node of weight 3 appears three times.
pub(crate) fn one_expr_per_vote(rule: &Rule, nodes: NodeSet) -> Vec<Expr> {
    let mut votes = Vec::new();
    for node in nodes.iter() {
        votes.resize(votes.len() + rule.weight_of(node).0 as usize, Expr::Node(node));
    }
    votes
}
