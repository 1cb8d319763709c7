//! The history of acceptances, used by [`super::ChosenStable`] and [`super::P2c`].

use crate::model::{Ballot, Command, NodeSet};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

/// The acceptors that have accepted each proposal.
///
/// An acceptance counts once it is on disk. Until then, no other node learns of it, and a crash may undo it. After
/// that it counts permanently, even if the disk is lost.
#[derive(Clone, Debug, Hash, Default)]
pub(super) struct Acceptances {
    /// For each node, the last accepted proposal on its disk.
    last_accepted: Vec<Option<(Ballot, Command)>>,
    acceptors_by_proposal: BTreeMap<(Ballot, Command), NodeSet>,
}

impl Acceptances {
    /// Records and returns the proposal that the node has newly accepted in this step, if any.
    pub(super) fn record_acceptance(
        &mut self,
        nodes: &dyn Nodes,
        step: &ObservedStep<'_>,
    ) -> Option<(Ballot, Command)> {
        self.last_accepted.resize(nodes.count(), None);
        let now = nodes.accepted(step.node);
        let before = std::mem::replace(&mut self.last_accepted[step.node.index()], now);
        let proposal = now.filter(|_| now != before)?;
        self.acceptors_by_proposal.entry(proposal).or_default().insert(step.node).then_some(proposal)
    }

    /// Returns the acceptors that have accepted `proposal`.
    pub(super) fn acceptors_of(&self, proposal: (Ballot, Command)) -> NodeSet {
        self.acceptors_by_proposal.get(&proposal).copied().unwrap_or_default()
    }

    /// All accepted proposals with a ballot below `below`, from the highest ballot
    /// down, with their acceptors.
    pub(super) fn proposals_below(
        &self,
        below: Ballot,
    ) -> impl Iterator<Item = ((Ballot, Command), NodeSet)> + '_ {
        let rest = self.acceptors_by_proposal.range(..(below, Command::NOOP));
        rest.rev().map(|(proposal, acceptors)| (*proposal, *acceptors))
    }

    /// Returns the ballots in which `value` was accepted, with their acceptors.
    pub(super) fn ballots_for_value(&self, value: Command) -> impl Iterator<Item = (Ballot, NodeSet)> + '_ {
        let same = self.acceptors_by_proposal.iter().filter(move |((_, command), _)| *command == value);
        same.map(|((ballot, _), acceptors)| (*ballot, *acceptors))
    }
}
