//! AC5 of atomic commitment: no node stays in doubt about a transaction.

use super::goals::{Eventually, Wait};
use super::lack::Ground;
use crate::model::{Arg, Ballot, NodeId, NodeSet, PropertyWord, Time, Witness};
use crate::sim::{Nodes, Step};

/// Every node that is prepared for a transaction learns its outcome, once failures are repaired.
#[derive(Clone, Debug)]
pub struct Settles {
    ground: Ground,
    /// The nodes that are in doubt, each with its transaction and the time at which it prepared, oldest first.
    open: Vec<(NodeId, Ballot, Time)>,
}

static WORD: PropertyWord = PropertyWord {
    id: "decided-by-all",
    name: text!("AC5: all participants decide"),
    statement: text!(
        "once faults stop, every participant that voted yes commits or aborts the transaction within a \
         time limit"
    ),
};

impl Settles {
    /// Creates the property with no nodes in doubt.
    #[must_use]
    pub const fn new(ground: Ground) -> Self {
        Self { ground, open: Vec::new() }
    }
}

impl Eventually for Settles {
    fn word(&self) -> &'static PropertyWord {
        &WORD
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>, _calm: bool) -> bool {
        let now = nodes.inspect(step.node).transactions;
        let own = self.open.iter().filter(|(node, ..)| *node == step.node).map(|(_, tx, _)| *tx);
        if own.eq(now.iter().map(|known| known.id)) {
            return false;
        }
        let before = self.open.len();
        self.open.retain(|(node, tx, _)| *node != step.node || now.iter().any(|known| known.id == *tx));
        let gone = self.open.len() != before;
        let kept = self.open.len();
        for known in now {
            if !self.open[..kept].iter().any(|(node, tx, _)| (*node, *tx) == (step.node, known.id)) {
                self.open.push((step.node, known.id, step.at));
            }
        }
        gone || self.open.len() != kept
    }

    fn wait(&self) -> Wait {
        self.open.first().map_or(Wait::Nothing, |(_, _, since)| Wait::Since(*since))
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let (voter, tx, at) = *self.open.first()?;
        if !nodes.up().contains(voter) {
            self.open.remove(0);
            return None;
        }
        let what =
            text!("{voter} voted yes on transaction {tx} at {at} ms and still does not know the outcome:");
        let args = vec![("voter", Arg::from(voter)), ("tx", Arg::from(tx)), ("at", Arg::Wide(at.0 / 1_000))];
        let mut witness = self.ground.stuck(nodes, what, args, Some(voter), None);
        witness.nodes.insert(voter);
        // A participant that is in doubt may block clients.
        Some(witness.about_lagging(NodeSet::only(voter)).about_clients())
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}
