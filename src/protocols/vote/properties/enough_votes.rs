//! Checks that every decision is supported by enough weighted votes that were actually cast.

use crate::check::Property;
use crate::model::{Arg, Ballot, Command, Entry, NodeSet, PropertySpec, Witness};
use crate::quorum::{Phase, Rule};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

/// Checks that a motion passes only if its yes votes reach the threshold, and is rejected only if the nodes that
/// did not vote no cannot reach it.
///
/// The check reads votes from the voters' disks rather than from the coordinator's tally.
/// [`render_accepted`](crate::model::Durable::accepted) gives the motion with its command, or with a no-op for a no vote.
/// A decision's slot identifies its motion as (round − 1) · nodes + coordinator index, and a no-op in that slot
/// means that it was rejected.
#[derive(Clone, Debug, Hash)]
pub(crate) struct DecisionsHaveEnoughVotes {
    phase: Phase,
    votes: BTreeMap<Ballot, Votes>,
    /// Every quorum rule (weights and thresholds) that has been in effect during the run, oldest first.
    rule_history: Vec<Rule>,
    /// The first decision on each motion. A node that learns the same decision later is not checked again, because
    /// the weights may have changed.
    decided: BTreeMap<Ballot, Command>,
}

/// The votes on a motion.
#[derive(Clone, Copy, Debug, Default, Hash)]
struct Votes {
    yes: NodeSet,
    no: NodeSet,
    /// The index in `rule_history` of the quorum rule that was in effect when the motion's first vote was cast.
    first_rule_index: usize,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "decision-backed",
    name: text!("Decisions have enough votes"),
    statement: text!(
        "a motion passes only when it has enough yes votes, and is rejected only when it can no longer get \
         them"
    ),
};

impl DecisionsHaveEnoughVotes {
    /// Creates the check for the quorum of `phase`, which is an index into the protocol's phases.
    #[must_use]
    pub(crate) const fn new(phase: Phase) -> Self {
        Self { phase, votes: BTreeMap::new(), rule_history: Vec::new(), decided: BTreeMap::new() }
    }
}

impl Property for DecisionsHaveEnoughVotes {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        if self.rule_history.last() != Some(nodes.rule()) {
            self.rule_history.push(nodes.rule().clone());
        }
        // A step casts at most one vote, and this vote is the one accepted last.
        if let Some((motion, command)) = nodes.accepted(step.node) {
            let first_rule_index = self.rule_history.len() - 1;
            let votes = self.votes.entry(motion).or_insert(Votes { first_rule_index, ..Votes::default() });
            let side = if command == Command::NOOP { &mut votes.no } else { &mut votes.yes };
            side.insert(step.node);
        }
        let rule = nodes.rule();
        step.decided.iter().find_map(|(slot, Entry { command, .. })| {
            let motion = Ballot::of_slot(*slot, nodes.count());
            if self.decided.get(&motion) == Some(command) {
                return None;
            }
            self.decided.entry(motion).or_insert(*command);
            let Votes { yes, no, first_rule_index } = self.votes.get(&motion).copied().unwrap_or_default();
            // The votes were counted before the decision was written, and weights may
            // have changed in between.
            let rules = &self.rule_history[first_rule_index..];
            let some_quorum = |nodes| rules.iter().any(|rule| rule.is_quorum(self.phase, nodes));
            let all_quorum = |nodes| rules.iter().all(|rule| rule.is_quorum(self.phase, nodes));
            let rest = NodeSet::full(nodes.count()).minus(no);
            let (text, behind) = if *command == Command::NOOP {
                let text = text!(
                    "{node} treats motion {motion} as rejected, but it could still pass. Excluding the \
                     nodes that voted no ({no}), {weight} votes are left and only {needed} are needed."
                );
                (all_quorum(rest).then_some(text), rest)
            } else {
                let text = text!(
                    "{node} treats motion {motion} as passed, but only {weight} votes are in favour \
                     ({yes}) and {needed} are needed."
                );
                ((!some_quorum(yes)).then_some(text), yes)
            };
            let (weight, needed) = rule.own_count(self.phase, behind);
            Some(Witness {
                text: text?,
                args: vec![
                    ("node", Arg::from(step.node)),
                    ("motion", Arg::from(motion)),
                    ("yes", Arg::Nodes(yes)),
                    ("no", Arg::Nodes(no)),
                    ("weight", Arg::from(weight)),
                    ("needed", Arg::from(needed)),
                ],
                nodes: NodeSet::only(step.node).or(yes).or(no),
                cells: Vec::new(),
                quorums: None,
            })
        })
    }
}
