//! Components, and the rule by which one of them is primary.

use super::{Flaws, Set};
use crate::model::{Ballot, NodeId, NodeSet, Setup, Weight};
use crate::quorum::Rule;
use std::collections::BTreeMap;

/// A primary component, or an attempt to form one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Component {
    /// Its epoch. The whole cluster is the primary component of epoch zero.
    pub(super) epoch: Ballot,
    pub(super) members: NodeSet,
    /// The members that are known to have left it cleanly.
    pub(super) left: NodeSet,
}

/// The components that a node has to count by.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    /// The last primary component that it has formed.
    pub(super) last: Component,
    /// Its attempts since then, oldest first. Other members may have formed any of them.
    pub(super) attempts: Vec<Component>,
}

/// The votes that some nodes have of a component, without those of members that have left.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Count {
    pub(super) votes: Weight,
    pub(super) total: Weight,
}

/// The reason that a component is not primary.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Lack {
    /// It has no majority of the last primary component.
    Votes(Count),
    /// It has no majority of an attempt that may have been formed.
    VotesOfAttempt(Count),
    /// Only arbiters link it to the last primary component.
    Data,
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
    /// The members that have not left.
    pub(super) const fn staying(&self) -> NodeSet {
        self.members.minus(self.left)
    }
}

impl History {
    pub(super) fn iter(&self) -> impl Iterator<Item = &Component> {
        std::iter::once(&self.last).chain(&self.attempts)
    }

    /// The last attempt, or else the last primary component.
    pub(super) fn latest(&self) -> &Component {
        self.attempts.last().unwrap_or(&self.last)
    }

    /// What the members of a new component know together: the latest primary component, and the later
    /// attempts that may have been formed.
    pub(super) fn merged(reports: &BTreeMap<NodeId, &Self>) -> Self {
        let formed = reports.values().map(|history| history.last.epoch).max().unwrap_or_default();
        // Each component, with the nodes that have a record of it.
        let mut known: BTreeMap<Ballot, (Component, NodeSet)> = BTreeMap::new();
        for (node, history) in reports {
            for record in history.iter().filter(|record| record.epoch >= formed) {
                let (component, witnesses) = known.entry(record.epoch).or_insert((*record, NodeSet::EMPTY));
                component.left = component.left.or(record.left);
                witnesses.insert(*node);
            }
        }
        let last = known.remove(&formed).map(|(last, _)| last).unwrap_or_default();
        // A member that reports without an attempt will never record it, so nobody can form that one.
        let present: NodeSet = reports.keys().copied().collect();
        let open =
            known.into_values().filter(|(attempt, witnesses)| attempt.members.and(present) == *witnesses);
        Self { last, attempts: open.map(|(attempt, _)| attempt).collect() }
    }
}

impl Electorate {
    pub(super) fn of(setup: &Setup<'_>) -> Self {
        Self {
            rule: setup.rule.clone(),
            arbiters: setup.rule.topology().arbiters,
            tie_breaker: Set::of(setup.settings).tie_breaker,
            half_is_enough: Flaws::of(setup.settings).half_is_enough,
        }
    }

    /// The same with the weights of another rule.
    pub(super) fn under(&self, rule: &Rule) -> Self {
        Self { rule: rule.clone(), ..*self }
    }

    pub(super) fn all(&self) -> NodeSet {
        NodeSet::full(self.rule.nodes())
    }

    /// The nodes that are no arbiters.
    pub(super) fn with_data(&self) -> NodeSet {
        self.all().minus(self.arbiters)
    }

    pub(super) fn weights(&self) -> &[u8] {
        self.rule.weights()
    }

    pub(super) fn weight(&self, nodes: NodeSet) -> Weight {
        self.rule.weight(nodes)
    }

    /// The votes that the nodes `present` have of a component.
    pub(super) fn count(&self, base: &Component, present: NodeSet) -> Count {
        // Nodes that left and are all back again stand for the whole component.
        let counted = if self.is_whole(base, present) { base.members } else { base.staying() };
        Count { votes: self.weight(counted.and(present)), total: self.weight(counted) }
    }

    /// Whether the nodes `present` may succeed a component. Any two sets that may share a node.
    pub(super) fn is_quorum(&self, base: &Component, present: NodeSet) -> bool {
        let Count { votes, total } = self.count(base, present);
        let lowest = self.voters(base.staying()).iter().next();
        let wins_tie =
            lowest.is_some_and(|lowest| self.half_is_enough || self.tie_breaker && present.contains(lowest));
        votes + votes > total || votes + votes == total && wins_tie || self.is_whole(base, present)
    }

    /// The number of a component's first voters that win a tie for their side.
    pub(super) fn tie_breakers(&self) -> usize {
        if self.half_is_enough { self.all().len() } else { self.tie_breaker.into() }
    }

    /// Whether every member with a vote is present. Without this case, a component could not start again
    /// after all its members have stopped cleanly.
    fn is_whole(&self, base: &Component, present: NodeSet) -> bool {
        let voters = self.voters(base.members);
        // An operator may have taken all votes from a component.
        let needed = if voters.is_empty() { base.members } else { voters };
        needed.minus(present).is_empty()
    }

    fn voters(&self, nodes: NodeSet) -> NodeSet {
        nodes.iter().filter(|node| self.rule.weight_of(*node).0 > 0).collect()
    }
}
