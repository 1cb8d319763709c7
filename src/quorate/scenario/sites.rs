//! Sites and duties in a scenario: what its run gets to know of them, and faults that hit a whole site.

use super::format::document::READERS;
use super::{Beat, Planned, Scenario};
use crate::model::{Expr, Heeds, NodeId, NodeSet, PRIORITY_USUAL, Rule, Site, Time, Topology};
use crate::sim::{Fault, FaultKind};
use std::ops::Range;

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

/// The node that a crash or a pause hits.
pub(super) const fn victim(fault: &Fault) -> Option<NodeId> {
    if let FaultKind::Crash { node, .. } | FaultKind::Pause { node } = fault.kind { Some(node) } else { None }
}

/// The same crash or pause of another node.
pub(super) fn hitting(planned: &Planned, other: NodeId) -> Planned {
    let mut planned = planned.clone();
    if let FaultKind::Crash { node, .. } | FaultKind::Pause { node } = &mut planned.fault.kind {
        *node = other;
    }
    planned
}

impl Scenario {
    /// Adds to a rule the sites, and the duties that the protocol acts on.
    pub(super) fn placed(&self, rule: Rule) -> Rule {
        let (heeds, mut topology) = (self.entry.heeds, Topology::default());
        topology.sites.clone_from(&self.sites);
        topology.latencies.clone_from(&self.latencies);
        topology.stops.clone_from(&self.stops);
        topology.lies.clone_from(&self.lies);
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

    /// Whether any node has a site, a duty or a twin, or is stopped cleanly.
    pub(crate) fn has_topology(&self) -> bool {
        *self.rule().topology() != Topology::default() || !self.twins.is_empty()
    }

    /// Whether the scenario is a model of the same cluster as another: it differs at most in what happens to it.
    pub(crate) fn models_as(&self, other: &Self) -> bool {
        (
            self.entry,
            &self.weights,
            &self.thresholds,
            &self.quorums,
            &self.sites,
            &self.twins,
            self.arbiters,
            &self.priorities,
        ) == (
            other.entry,
            &other.weights,
            &other.thresholds,
            &other.quorums,
            &other.sites,
            &other.twins,
            other.arbiters,
            &other.priorities,
        )
    }

    /// The site with a name.
    #[must_use]
    pub fn site(&self, name: &str) -> Option<&Site> {
        self.sites.iter().find(|site| site.name == name)
    }

    /// Whether a fault is a clean stop.
    #[must_use]
    pub fn is_stop(&self, fault: &Fault) -> bool {
        matches!(fault.kind, FaultKind::Crash { node, .. } if self.stops.contains(&(node, fault.from)))
    }

    /// The number of faults at the head of a list that are one fault of a whole site: they follow its nodes in order,
    /// and differ in nothing else. It is 1 if there is no such site.
    pub(super) fn of_one_site(&self, faults: &[Planned]) -> usize {
        let Some(first) = faults.first() else { return 1 };
        let site =
            victim(&first.fault).and_then(|node| self.sites.iter().find(|site| site.nodes.contains(node)));
        let is_same = |(node, planned): (NodeId, &Planned)| {
            hitting(first, node) == *planned && self.is_stop(&first.fault) == self.is_stop(&planned.fault)
        };
        let is_whole =
            |site: &&Site| site.nodes.len() <= faults.len() && site.nodes.iter().zip(faults).all(is_same);
        site.filter(is_whole).map_or(1, |site| site.nodes.len())
    }

    /// The indices of the faults that a document gives as one with the fault at `place`.
    #[must_use]
    pub fn together(&self, place: usize) -> Range<usize> {
        let mut start = 0;
        loop {
            let end = start + self.of_one_site(self.faults.get(start..).unwrap_or_default());
            if place < end {
                return start..end;
            }
            start = end;
        }
    }

    /// Replaces a fault. If only its window changes, the other faults of its site follow, and a clean stop stays one.
    pub(crate) fn set_fault(&mut self, place: usize, fault: Fault) {
        let Some(old) = self.faults.get(place).map(|planned| planned.fault.clone()) else { return };
        let is_stop = self.is_stop(&old);
        let followers = if old.kind == fault.kind { self.together(place) } else { place..place + 1 };
        self.faults[place].fault.kind = fault.kind;
        for Planned { fault: own, .. } in &mut self.faults[followers] {
            (own.from, own.until) = (fault.from, fault.until);
            self.stops.extend(victim(own).filter(|_| is_stop).map(|node| (node, own.from)));
        }
        self.fit_topology();
    }

    /// Changes the window of each fault. A clean stop stays one.
    pub(crate) fn retime(&mut self, mut change: impl FnMut(&mut Fault)) {
        let mut moved = Vec::new();
        for place in 0..self.faults.len() {
            let is_stop = self.is_stop(&self.faults[place].fault);
            let fault = &mut self.faults[place].fault;
            change(fault);
            moved.extend(victim(fault).filter(|_| is_stop).map(|node| (node, fault.from)));
        }
        self.stops = stops_among(&self.faults, &moved);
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
        order(&mut self.sites);
        let sites = &self.sites;
        self.latencies.retain(|own| own.between.iter().all(|end| sites.iter().any(|site| site.name == *end)));
        self.fit_lies();
        self.arbiters = self.arbiters.and(all);
        self.leader = self.leader.filter(|node| self.can_lead(*node));
        self.priorities.truncate(all.len());
        while self.priorities.pop_if(|priority| *priority == PRIORITY_USUAL).is_some() {}
        self.stops = stops_among(&self.faults, &self.stops);
        let fork = self.beside.as_ref().and_then(|beside| beside.fork.as_ref());
        self.fork_stops = stops_among(fork.map_or(&[], |fork| &fork.faults), &self.fork_stops);
    }
}

/// The stops that are crashes of a list, in order.
fn stops_among(faults: &[Planned], known: &[(NodeId, Time)]) -> Vec<(NodeId, Time)> {
    let mut stops = Vec::new();
    for Planned { fault, .. } in faults {
        if let FaultKind::Crash { node, .. } = fault.kind
            && known.contains(&(node, fault.from))
            && let Err(place) = stops.binary_search(&(node, fault.from))
        {
            stops.insert(place, (node, fault.from));
        }
    }
    stops
}

/// Puts sites in the order of their first nodes. JSON keeps no order of its own among the fields of an object.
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
