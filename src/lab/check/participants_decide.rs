//! AC5 of atomic commitment: no node stays in doubt about a transaction.

use super::goals::{Eventually, WaitState};
use super::stall_cause::ProgressRequirements;
use crate::model::{Arg, Ballot, NodeId, NodeSet, PropertySpec, Time, Witness};
use crate::sim::{Nodes, ObservedStep};

/// Every node that is prepared for a transaction learns its outcome, once failures are repaired.
#[derive(Clone, Debug)]
pub struct AllParticipantsDecide {
    requirements: ProgressRequirements,
    /// The nodes that are in doubt, each with its transaction and the time at which it prepared, oldest first.
    in_doubt: Vec<(NodeId, Ballot, Time)>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "decided-by-all",
    name: text!("AC5: all participants decide"),
    statement: text!(
        "once faults stop, every participant that voted yes commits or aborts the transaction within a \
         time limit"
    ),
};

impl AllParticipantsDecide {
    /// Creates the property with no nodes in doubt.
    #[must_use]
    pub const fn new(requirements: ProgressRequirements) -> Self {
        Self { requirements, in_doubt: Vec::new() }
    }
}

impl Eventually for AllParticipantsDecide {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>, _calm: bool) -> bool {
        let now = nodes.inspect(step.node).transactions;
        let own = self.in_doubt.iter().filter(|(node, ..)| *node == step.node).map(|(_, tx, _)| *tx);
        if own.eq(now.iter().map(|known| known.id)) {
            return false;
        }
        let before = self.in_doubt.len();
        self.in_doubt.retain(|(node, tx, _)| *node != step.node || now.iter().any(|known| known.id == *tx));
        let gone = self.in_doubt.len() != before;
        let kept = self.in_doubt.len();
        for known in now {
            if !self.in_doubt[..kept].iter().any(|(node, tx, _)| (*node, *tx) == (step.node, known.id)) {
                self.in_doubt.push((step.node, known.id, step.at));
            }
        }
        gone || self.in_doubt.len() != kept
    }

    fn wait(&self) -> WaitState {
        self.in_doubt.first().map_or(WaitState::Nothing, |(_, _, since)| WaitState::Since(*since))
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let (voter, tx, at) = *self.in_doubt.first()?;
        if !nodes.up().contains(voter) {
            self.in_doubt.remove(0);
            return None;
        }
        let what =
            text!("{voter} voted yes on transaction {tx} at {at} ms and still does not know the outcome:");
        let args = vec![("voter", Arg::from(voter)), ("tx", Arg::from(tx)), ("at", Arg::Wide(at.0 / 1_000))];
        let mut witness = self.requirements.stuck(nodes, what, args, Some(voter), None);
        witness.nodes.insert(voter);
        // A participant that is in doubt may block clients.
        Some(witness.about_lagging(NodeSet::only(voter)).about_clients())
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}
