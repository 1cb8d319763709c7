//! Checks every proposal against P2c, the invariant from which the safety of Paxos follows.

use super::Property;
use super::acceptances::Acceptances;
use crate::model::{Arg, Ballot, Command, NodeId, NodeSet, PropertySpec, Witness};
use crate::quorum::Phase;
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

/// If value v is proposed in ballot b, there is a quorum of the prepare phase in which no node has accepted
/// anything below b, or in which v is the value of the highest ballot below b that was accepted. In addition,
/// only one value is proposed in each ballot.
#[derive(Clone, Debug, Hash)]
pub struct P2c {
    prepare_phase: Phase,
    acceptances: Acceptances,
    proposal_by_ballot: BTreeMap<Ballot, Command>,
    /// Each node's proposal as of its last step.
    last_proposals: Vec<Option<(Ballot, Command)>>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "p2c",
    name: text!("P2c"),
    statement: text!(
        "a value is proposed only if some quorum has accepted no earlier proposal, or the highest-numbered \
         earlier proposal accepted in that quorum has the same value"
    ),
};

impl P2c {
    /// `prepare_phase` is an index into the protocol's list of phases.
    #[must_use]
    pub fn new(prepare_phase: Phase) -> Self {
        Self {
            prepare_phase,
            acceptances: Acceptances::default(),
            proposal_by_ballot: BTreeMap::new(),
            last_proposals: Vec::new(),
        }
    }

    /// Returns the largest set of acceptors whose state permits the proposal. Also returns the highest earlier
    /// proposal of another value that excludes any acceptors, if there is one.
    fn permitting_acceptors(
        &self,
        nodes: usize,
        number: Ballot,
        command: Command,
    ) -> (NodeSet, Option<ConflictingProposal>) {
        let mut rest = NodeSet::full(nodes);
        let mut conflict: Option<ConflictingProposal> = None;
        // Scan from the highest ballot down. `rest` contains the nodes that accepted nothing in the ballots scanned
        // so far.
        for ((ballot, value), acceptors) in self.acceptances.proposals_below(number) {
            if rest.is_empty() {
                break;
            }
            let here = acceptors.and(rest);
            if here.is_empty() {
                continue;
            }
            if value == command {
                // None of `rest` has accepted anything higher, and this proposal has our value.
                return (rest, conflict);
            }
            rest = rest.minus(here);
            conflict = conflict.or(Some(ConflictingProposal { ballot, value, accepted_by: here }));
        }
        (rest, conflict)
    }

    fn ballot_reuse_witness(&self, node: NodeId, number: Ballot, one: Command, two: Command) -> Witness {
        let set = |command| self.acceptances.acceptors_of((number, command));
        Witness {
            args: vec![
                ("node", Arg::from(node)),
                ("ballot", Arg::from(number)),
                ("one", Arg::from(one.op.value())),
                ("two", Arg::from(two.op.value())),
            ],
            nodes: NodeSet::only(node).or(set(one)).or(set(two)),
            ..Witness::plain(text!(
                "{node} used ballot {ballot} twice. It first proposed “{one}” and then “{two}”."
            ))
        }
    }
}

/// An earlier proposal of another value.
#[derive(Clone, Copy)]
struct ConflictingProposal {
    ballot: Ballot,
    value: Command,
    accepted_by: NodeSet,
}

impl Property for P2c {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        self.acceptances.record_acceptance(nodes, step);
        self.last_proposals.resize(nodes.count(), None);
        let now = nodes.inspect(step.node).proposed;
        let before = std::mem::replace(&mut self.last_proposals[step.node.index()], now);
        let (number, command) = now.filter(|_| now != before)?;
        match self.proposal_by_ballot.insert(number, command) {
            Some(earlier) if earlier != command => {
                return Some(self.ballot_reuse_witness(step.node, number, earlier, command));
            }
            Some(_) | None => {}
        }
        let rule = nodes.rule();
        let (backers, conflict) = self.permitting_acceptors(nodes.count(), number, command);
        if rule.is_quorum(self.prepare_phase, backers) {
            return None;
        }
        let (weight, needed) = rule.own_count(self.prepare_phase, backers);
        // If no proposal conflicts, all nodes permit this one. In that case, even the whole cluster is not a
        // quorum, so the proposer cannot have had one.
        let conflict = conflict.unwrap_or(ConflictingProposal {
            ballot: Ballot::ZERO,
            value: Command::NOOP,
            accepted_by: NodeSet::EMPTY,
        });
        Some(Witness {
            args: vec![
                ("node", Arg::from(step.node)),
                ("value", Arg::from(command.op.value())),
                ("ballot", Arg::from(number)),
                ("by", Arg::Nodes(conflict.accepted_by)),
                ("other", Arg::from(conflict.value.op.value())),
                ("earlier", Arg::from(conflict.ballot)),
                ("backers", Arg::Nodes(backers)),
                ("weight", Arg::from(weight)),
                ("needed", Arg::from(needed)),
            ],
            nodes: NodeSet::only(step.node).or(conflict.accepted_by),
            ..Witness::plain(text!(
                "{node} proposed “{value}” in ballot {ballot}, but {by} accepted “{other}” in ballot \
                 {earlier}. The acceptors whose state permits proposing “{value}” ({backers}) have only \
                 {weight} of the {needed} votes needed for a prepare quorum, so “{other}” may already have \
                 been chosen."
            ))
        })
    }
}
