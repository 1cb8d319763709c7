//! Checks that no voter stays in doubt about a motion's outcome.

use crate::check::{Eventually, Ground, Wait};
use crate::model::{Arg, Ballot, NodeId, NodeSet, PropertyWord, Time, Witness};
use crate::sim::{Nodes, Step};

/// Checks that every node that votes on a motion eventually learns its outcome.
///
/// A vote counts once it is on the voter's disk as the last [accepted](crate::model::Durable::accepted) command.
/// Motions map to slots as in [`super::DecisionsHaveEnoughVotes`].
#[derive(Clone, Debug)]
pub struct Doubt {
    ground: Ground,
    /// The voters that wait for an outcome, each with its motion and the time of the vote,
    /// the oldest vote first.
    open: Vec<(NodeId, Ballot, Time)>,
    /// The motion that each node voted on last.
    last: Vec<Option<Ballot>>,
}

static WORD: PropertyWord = PropertyWord {
    id: "outcome-in-time",
    name: text!("Voters learn the outcome"),
    statement: text!("once faults stop, every node that has voted learns the outcome within a time limit"),
};

impl Doubt {
    /// Creates the check with no recorded votes.
    #[must_use]
    pub const fn new(ground: Ground) -> Self {
        Self { ground, open: Vec::new(), last: Vec::new() }
    }
}

impl Eventually for Doubt {
    fn word(&self) -> &'static PropertyWord {
        &WORD
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>, _calm: bool) -> bool {
        self.last.resize(nodes.count(), None);
        let now = nodes.accepted(step.node).map(|(motion, _)| motion);
        let before = std::mem::replace(&mut self.last[step.node.index()], now);
        match now {
            Some(motion) if now != before => self.open.push((step.node, motion, step.at)),
            Some(_) => {}
            // A node that has lost its disk has forgotten its votes.
            None => self.open.retain(|(node, ..)| *node != step.node),
        }
        for (slot, _) in step.decided {
            let motion = Ballot::of_slot(*slot, nodes.rule().originals());
            self.open.retain(|(node, voted, _)| (*node, *voted) != (step.node, motion));
        }
        now != before || !step.decided.is_empty()
    }

    fn wait(&self) -> Wait {
        self.open.first().map_or(Wait::Nothing, |(_, _, since)| Wait::Since(*since))
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let (voter, motion, at) = *self.open.first()?;
        if !nodes.up().contains(voter) {
            self.open.remove(0);
            return None;
        }
        let what = text!("{voter} voted on motion {motion} at {at} ms and still does not know the outcome:");
        let args =
            vec![("voter", Arg::from(voter)), ("motion", Arg::from(motion)), ("at", Arg::Wide(at.0 / 1_000))];
        let mut witness = self.ground.stuck(nodes, what, args, Some(motion.node()), None);
        witness.nodes.insert(voter);
        // A voter in doubt may hold up clients.
        Some(witness.about_lagging(NodeSet::only(voter)).about_clients())
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}
