//! Checks that an honest node never signs conflicting votes, which would be evidence that it is Byzantine.

use super::Property;
use crate::model::{
    Arg, Command, Index, Inspection, NodeId, NodeSet, PropertySpec, SignedVote, Spec, Witness,
};
use crate::sim::{Nodes, ObservedStep};
use std::hash::{Hash, Hasher};

/// No two votes of an honest node [contradict](SignedVote::contradicts) each other.
#[derive(Clone, Debug)]
pub struct NoConflictingVotes {
    spec: &'static Spec,
    /// For each node, the most recent vote that has been checked.
    last_checked_votes: Vec<Option<SignedVote>>,
    /// For each node, the highest slot for which it has voted. A replica of PBFT votes for slots in any order.
    highest_voted_slots: Vec<Index>,
    /// For each node, the highest slot whose votes were lost when its disk was wiped.
    highest_lost_slots: Vec<Index>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "blameless",
    name: text!("No evidence against honest nodes"),
    statement: text!("an honest node never signs two conflicting votes"),
};

impl NoConflictingVotes {
    /// Creates the property for a Byzantine fault-tolerant protocol. Violations are described using the terms in
    /// `spec`.
    #[must_use]
    pub const fn new(spec: &'static Spec) -> Self {
        Self {
            spec,
            last_checked_votes: Vec::new(),
            highest_voted_slots: Vec::new(),
            highest_lost_slots: Vec::new(),
        }
    }
}

impl Hash for NoConflictingVotes {
    fn hash<H: Hasher>(&self, state: &mut H) {
        // `highest_voted_slots` only matters after a disk is lost, which never happens in the explorer.
        (&self.last_checked_votes, &self.highest_lost_slots).hash(state);
    }
}

impl Property for NoConflictingVotes {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        self.observe_inspected(nodes, &nodes.inspect(step.node), step).map(|witness| *witness)
    }

    fn observe_inspected(
        &mut self,
        nodes: &dyn Nodes,
        now: &Inspection<'_>,
        step: &ObservedStep<'_>,
    ) -> Option<Box<Witness>> {
        if self.last_checked_votes.is_empty() {
            self.last_checked_votes.resize(nodes.count(), None);
            self.highest_voted_slots.resize(nodes.count(), Index(0));
            self.highest_lost_slots.resize(nodes.count(), Index(0));
        }
        let (last, lost) = (
            self.last_checked_votes.get_mut(step.node.index())?,
            self.highest_lost_slots.get_mut(step.node.index())?,
        );
        let highest = self.highest_voted_slots.get_mut(step.node.index())?;
        if step.booted && now.signed.is_empty() {
            *lost = *highest;
        }
        if now.signed.last() == last.as_ref() {
            return None;
        }
        let mut new = now.signed.iter().rev().take_while(|vote| Some(*vote) != last.as_ref());
        let pair = new.find_map(|later| {
            *highest = later.slot.max(*highest);
            let sent = if later.slot <= *lost { nodes.signed(later.slot) } else { Vec::new() };
            let sent = sent.iter().filter(|(_, signers)| signers.contains(step.node)).map(|(vote, _)| vote);
            let earlier = *now.signed.iter().chain(sent).find(|own| own.contradicts(later))?;
            Some([earlier.min(*later), earlier.max(*later)])
        });
        *last = now.signed.last().copied();
        let votes = pair?;
        Some(Box::new(Witness {
            args: conflicting_votes_args(self.spec, step.node, &votes).to_vec(),
            nodes: NodeSet::only(step.node),
            ..Witness::plain(text!(
                "{signed}. The node is honest, but these two votes would count as proof that it is \
                 Byzantine."
            ))
        }))
    }
}

/// Returns a message argument that names the command voted for, or "nil".
pub(super) fn vote_value_arg(command: Option<Command>) -> Arg {
    command.map_or(Arg::Word(text!("nil")), |command| Arg::Op(command.op))
}

/// Returns the message arguments for `{signed}`, a clause that describes two conflicting votes by one node.
pub(super) fn conflicting_votes_args(
    spec: &Spec,
    node: NodeId,
    [one, other]: &[SignedVote; 2],
) -> [(&'static str, Arg); 9] {
    let phase = |vote: &SignedVote| {
        Arg::Word(spec.phases.get(usize::from(vote.phase)).map_or(text!("proposal"), |word| word.name))
    };
    let signed = match one.step() == other.step() {
        true => text!("{signer} signed a {phase} for “{this}” and another for “{that}” in {round} {early}"),
        false => text!(
            "{signer} signed a {phase} for “{this}” in {round} {early}, then violated that lock by signing \
             a {next} for “{that}” in {round} {late}"
        ),
    };
    [
        ("signed", Arg::Word(signed)),
        ("signer", Arg::from(node)),
        ("round", Arg::Word(spec.byzantine.map_or(spec.epoch.name, |words| words.round))),
        ("early", Arg::from(one.round)),
        ("late", Arg::from(other.round)),
        ("phase", phase(one)),
        ("next", phase(other)),
        ("this", vote_value_arg(one.command)),
        ("that", vote_value_arg(other.command)),
    ]
}
