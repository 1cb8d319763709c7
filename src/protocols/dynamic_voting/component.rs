//! Components (groups of connected nodes), and the quorum rule that decides which one is primary.

use super::{Flaws, Set};
use crate::model::{Ballot, NodeId, NodeSet, Setup, Weight};
use crate::quorum::Rule;
use std::collections::BTreeMap;

/// A group of connected nodes that has become, or has attempted to become, the primary component (the group that
/// serves clients).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Component {
    /// The component's epoch. In epoch zero, the whole cluster is the primary component.
    pub(super) epoch: Ballot,
    pub(super) members: NodeSet,
    /// The members that are known to have shut down cleanly.
    pub(super) departed: NodeSet,
}

/// The earlier components of which a new primary component must contain a quorum.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct ComponentHistory {
    /// The last primary component that the node has formed.
    pub(super) last_primary: Component,
    /// The node's later attempts to form a component, oldest first. Any of them may have succeeded at other members.
    pub(super) attempts: Vec<Component>,
}

/// The votes that a set of nodes holds out of a component's total, excluding members that have left.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct ComponentVotes {
    pub(super) votes: Weight,
    pub(super) total: Weight,
}

/// The reason that a component is not primary.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum NotPrimaryReason {
    /// The component lacks a majority of the last primary component.
    NoMajority(ComponentVotes),
    /// The component lacks a majority of an earlier attempt that may have succeeded.
    NoMajorityOfAttempt(ComponentVotes),
    /// The component shares only arbiters with the last primary component, so it lacks the latest data.
    StaleData,
}

/// The nodes of the cluster, and the way in which their votes are counted.
#[derive(Clone, Debug)]
pub(super) struct Electorate {
    rule: Rule,
    arbiters: NodeSet,
    tie_breaker: bool,
    half_is_enough: bool,
}

impl Component {
    /// Returns the component's members, excluding those that have shut down cleanly.
    pub(super) const fn remaining_members(&self) -> NodeSet {
        self.members.minus(self.departed)
    }
}

impl ComponentHistory {
    pub(super) fn iter(&self) -> impl Iterator<Item = &Component> {
        std::iter::once(&self.last_primary).chain(&self.attempts)
    }

    /// Returns the most recent component that the node attempted to form, or its last primary component if there is
    /// no later attempt.
    pub(super) fn latest(&self) -> &Component {
        self.attempts.last().unwrap_or(&self.last_primary)
    }

    /// Merges the members' histories into the latest primary component and the later attempts that may have succeeded.
    pub(super) fn merged(reports: &BTreeMap<NodeId, &Self>) -> Self {
        let formed = reports.values().map(|history| history.last_primary.epoch).max().unwrap_or_default();
        // Each component, with the nodes that have a record of it.
        let mut known: BTreeMap<Ballot, (Component, NodeSet)> = BTreeMap::new();
        for (node, history) in reports {
            for record in history.iter().filter(|record| record.epoch >= formed) {
                let (component, witnesses) = known.entry(record.epoch).or_insert((*record, NodeSet::EMPTY));
                component.departed = component.departed.or(record.departed);
                witnesses.insert(*node);
            }
        }
        let last_primary = known.remove(&formed).map(|(last_primary, _)| last_primary).unwrap_or_default();
        // If a member of an attempt reports no record of it, that member will never record it, so the attempt
        // cannot succeed.
        let present: NodeSet = reports.keys().copied().collect();
        let open =
            known.into_values().filter(|(attempt, witnesses)| attempt.members.and(present) == *witnesses);
        Self { last_primary, attempts: open.map(|(attempt, _)| attempt).collect() }
    }
}

impl Electorate {
    pub(super) fn from_setup(setup: &Setup<'_>) -> Self {
        Self {
            rule: setup.rule.clone(),
            arbiters: setup.topology.arbiters,
            tie_breaker: Set::of(setup.settings).tie_breaker,
            half_is_enough: Flaws::of(setup.settings).half_is_enough,
        }
    }

    /// Returns a copy that uses the weights of `rule`.
    pub(super) fn with_rule(&self, rule: &Rule) -> Self {
        Self { rule: rule.clone(), ..*self }
    }

    pub(super) fn all_nodes(&self) -> NodeSet {
        NodeSet::full(self.rule.nodes())
    }

    /// Returns the nodes that are not arbiters.
    pub(super) fn data_nodes(&self) -> NodeSet {
        self.all_nodes().minus(self.arbiters)
    }

    pub(super) fn weights(&self) -> &[u8] {
        self.rule.weights()
    }

    pub(super) fn weight(&self, nodes: NodeSet) -> Weight {
        self.rule.weight(nodes)
    }

    /// Counts the votes of the earlier component `base` that the nodes in `present` hold, and that component's
    /// total votes.
    pub(super) fn count_votes(&self, base: &Component, present: NodeSet) -> ComponentVotes {
        // If all members have returned, those that had left count again.
        let counted =
            if self.all_voters_present(base, present) { base.members } else { base.remaining_members() };
        ComponentVotes { votes: self.weight(counted.and(present)), total: self.weight(counted) }
    }

    /// Returns whether the nodes in `present` are a quorum of `base`, and may therefore succeed it. Any two such
    /// quorums overlap.
    pub(super) fn is_quorum(&self, base: &Component, present: NodeSet) -> bool {
        let ComponentVotes { votes, total } = self.count_votes(base, present);
        let lowest = self.voters(base.remaining_members()).iter().next();
        let wins_tie =
            lowest.is_some_and(|lowest| self.half_is_enough || self.tie_breaker && present.contains(lowest));
        votes + votes > total || votes + votes == total && wins_tie || self.all_voters_present(base, present)
    }

    /// Returns how many of a component's lowest-numbered voters can break a tie in favour of their side.
    pub(super) fn tie_breaking_node_count(&self) -> usize {
        if self.half_is_enough { self.all_nodes().len() } else { self.tie_breaker.into() }
    }

    /// Whether every member with a vote is present. Without this case, a component could not start again
    /// after all its members have stopped cleanly.
    fn all_voters_present(&self, base: &Component, present: NodeSet) -> bool {
        let voters = self.voters(base.members);
        // An operator may have taken all votes from a component.
        let needed = if voters.is_empty() { base.members } else { voters };
        needed.minus(present).is_empty()
    }

    fn voters(&self, nodes: NodeSet) -> NodeSet {
        nodes.iter().filter(|node| self.rule.weight_of(*node).0 > 0).collect()
    }
}
