//! Checks that no voter stays in doubt about a motion's outcome.

use crate::check::{Eventually, ProgressRequirements, WaitState};
use crate::model::{Arg, Ballot, NodeId, NodeSet, PropertySpec, Time, Witness};
use crate::sim::{Nodes, ObservedStep};

/// Checks that every node that votes on a motion eventually learns its outcome.
///
/// A vote counts once it is on the voter's disk as the last [accepted](crate::model::Durable::accepted) command.
/// Motions map to slots as in [`super::DecisionsHaveEnoughVotes`].
#[derive(Clone, Debug)]
pub(crate) struct VotersLearnOutcome {
    requirements: ProgressRequirements,
    /// The voters that wait for an outcome, each with its motion and the time of the vote,
    /// the oldest vote first.
    waiting_voters: Vec<(NodeId, Ballot, Time)>,
    /// The motion that each node voted on last.
    last_voted_motion: Vec<Option<Ballot>>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "outcome-in-time",
    name: text!("Voters learn the outcome"),
    statement: text!("once faults stop, every node that has voted learns the outcome within a time limit"),
};

impl VotersLearnOutcome {
    /// Creates the check with no recorded votes.
    #[must_use]
    pub(crate) const fn new(requirements: ProgressRequirements) -> Self {
        Self { requirements, waiting_voters: Vec::new(), last_voted_motion: Vec::new() }
    }
}

impl Eventually for VotersLearnOutcome {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>, _calm: bool) -> bool {
        self.last_voted_motion.resize(nodes.count(), None);
        let now = nodes.accepted(step.node).map(|(motion, _)| motion);
        let before = std::mem::replace(&mut self.last_voted_motion[step.node.index()], now);
        match now {
            Some(motion) if now != before => self.waiting_voters.push((step.node, motion, step.at)),
            Some(_) => {}
            // A node that has lost its disk has forgotten its votes.
            None => self.waiting_voters.retain(|(node, ..)| *node != step.node),
        }
        for (slot, _) in step.decided {
            let motion = Ballot::of_slot(*slot, nodes.rule().originals());
            self.waiting_voters.retain(|(node, voted, _)| (*node, *voted) != (step.node, motion));
        }
        now != before || !step.decided.is_empty()
    }

    fn wait(&self) -> WaitState {
        self.waiting_voters.first().map_or(WaitState::Nothing, |(_, _, since)| WaitState::Since(*since))
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let (voter, motion, at) = *self.waiting_voters.first()?;
        if !nodes.up().contains(voter) {
            self.waiting_voters.remove(0);
            return None;
        }
        let what = text!("{voter} voted on motion {motion} at {at} ms and still does not know the outcome:");
        let args =
            vec![("voter", Arg::from(voter)), ("motion", Arg::from(motion)), ("at", Arg::Wide(at.0 / 1_000))];
        let mut witness = self.requirements.stuck(nodes, what, args, Some(motion.node()), None);
        witness.nodes.insert(voter);
        // A voter in doubt may hold up clients.
        Some(witness.about_lagging(NodeSet::only(voter)).about_clients())
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}
