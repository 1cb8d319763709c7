//! Checks that an honest node never signs conflicting votes, which would be evidence that it is Byzantine.

use super::Property;
use crate::model::{
    Arg, Command, Index, Inspection, NodeId, NodeSet, PropertyWord, SignedVote, Spec, Witness,
};
use crate::sim::{Nodes, Step};
use std::hash::{Hash, Hasher};

/// No two votes of an honest node [contradict](SignedVote::contradicts) each other.
#[derive(Clone, Debug)]
pub struct Blameless {
    spec: &'static Spec,
    /// For each node, the most recent vote that has been checked.
    last: Vec<Option<SignedVote>>,
    /// For each node, the highest slot for which it has voted. A replica of PBFT votes for slots in any order.
    highest: Vec<Index>,
    /// For each node, the highest slot whose votes were lost when its disk was wiped.
    lost: Vec<Index>,
}

static WORD: PropertyWord = PropertyWord {
    id: "blameless",
    name: text!("No evidence against honest nodes"),
    statement: text!("an honest node never signs two conflicting votes"),
};

impl Blameless {
    /// Creates the property for a Byzantine fault-tolerant protocol. Violations are described using the terms in
    /// `spec`.
    #[must_use]
    pub const fn new(spec: &'static Spec) -> Self {
        Self { spec, last: Vec::new(), highest: Vec::new(), lost: Vec::new() }
    }
}

impl Hash for Blameless {
    fn hash<H: Hasher>(&self, state: &mut H) {
        // `highest_voted_slots` only matters after a disk is lost, which never happens in the explorer.
        (&self.last, &self.lost).hash(state);
    }
}

impl Property for Blameless {
    fn word(&self) -> &'static PropertyWord {
        &WORD
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>) -> Option<Witness> {
        self.observe_inspected(nodes, &nodes.inspect(step.node), step).map(|witness| *witness)
    }

    fn observe_inspected(
        &mut self,
        nodes: &dyn Nodes,
        now: &Inspection<'_>,
        step: &Step<'_>,
    ) -> Option<Box<Witness>> {
        if self.last.is_empty() {
            self.last.resize(nodes.count(), None);
            self.highest.resize(nodes.count(), Index(0));
            self.lost.resize(nodes.count(), Index(0));
        }
        let (last, lost) = (self.last.get_mut(step.node.index())?, self.lost.get_mut(step.node.index())?);
        let highest = self.highest.get_mut(step.node.index())?;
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
            text: text!(
                "{signed}. The node is honest, but these two votes would count as proof that it is \
                 Byzantine."
            ),
            args: contradiction(self.spec, step.node, &votes).to_vec(),
            nodes: NodeSet::only(step.node),
            cells: Vec::new(),
            quorums: None,
        }))
    }
}

/// Returns a message argument that names the command voted for, or "nil".
pub(super) fn voted_for(command: Option<Command>) -> Arg {
    command.map_or(Arg::Word(text!("nil")), |command| Arg::Op(command.op))
}

/// Returns the message arguments for `{signed}`, a clause that describes two conflicting votes by one node.
pub(super) fn contradiction(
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
        ("this", voted_for(one.command)),
        ("that", voted_for(other.command)),
    ]
}
