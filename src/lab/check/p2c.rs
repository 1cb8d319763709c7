//! Checks every proposal against P2c, the invariant from which the safety of Paxos follows.

use super::Property;
use super::acceptances::Acceptances;
use crate::model::{Arg, Ballot, Command, NodeId, NodeSet, PropertyWord, Witness};
use crate::quorum::Phase;
use crate::sim::{Nodes, Step};
use std::collections::BTreeMap;

/// If value v is proposed in ballot b, there is a quorum of the prepare phase in which no node has accepted
/// anything below b, or in which v is the value of the highest ballot below b that was accepted. In addition,
/// only one value is proposed in each ballot.
#[derive(Clone, Debug, Hash)]
pub struct P2c {
    prepare: Phase,
    accepted: Acceptances,
    proposed: BTreeMap<Ballot, Command>,
    /// Each node's proposal as of its last step.
    shown: Vec<Option<(Ballot, Command)>>,
}

static WORD: PropertyWord = PropertyWord {
    id: "p2c",
    name: text!("P2c"),
    statement: text!(
        "a value is proposed only if some quorum has accepted no earlier proposal, or the highest-numbered \
         earlier proposal accepted in that quorum has the same value"
    ),
};

impl P2c {
    /// `prepare` is an index into the protocol's list of phases.
    #[must_use]
    pub fn new(prepare: Phase) -> Self {
        Self { prepare, accepted: Acceptances::default(), proposed: BTreeMap::new(), shown: Vec::new() }
    }

    /// Returns the largest set of acceptors whose state permits the proposal. Also returns the highest earlier
    /// proposal of another value that excludes any acceptors, if there is one.
    fn backers(&self, nodes: usize, number: Ballot, command: Command) -> (NodeSet, Option<Against>) {
        let mut rest = NodeSet::full(nodes);
        let mut against: Option<Against> = None;
        // Scan from the highest ballot down. `rest` contains the nodes that accepted nothing in the ballots scanned
        // so far.
        for ((ballot, value), accepters) in self.accepted.down_from(number) {
            if rest.is_empty() {
                break;
            }
            let here = accepters.and(rest);
            if here.is_empty() {
                continue;
            }
            if value == command {
                // None of `rest` has accepted anything higher, and this proposal has our value.
                return (rest, against);
            }
            rest = rest.minus(here);
            against = against.or(Some(Against { ballot, value, by: here }));
        }
        (rest, against)
    }

    fn proposed_twice(&self, node: NodeId, number: Ballot, one: Command, two: Command) -> Witness {
        let set = |command| self.accepted.of((number, command));
        Witness {
            text: text!("{node} used ballot {ballot} twice. It first proposed “{one}” and then “{two}”."),
            args: vec![
                ("node", Arg::from(node)),
                ("ballot", Arg::from(number)),
                ("one", Arg::from(one.op.value())),
                ("two", Arg::from(two.op.value())),
            ],
            nodes: NodeSet::only(node).or(set(one)).or(set(two)),
            cells: Vec::new(),
            quorums: None,
        }
    }
}

/// An earlier proposal of another value.
#[derive(Clone, Copy)]
struct Against {
    ballot: Ballot,
    value: Command,
    by: NodeSet,
}

impl Property for P2c {
    fn word(&self) -> &'static PropertyWord {
        &WORD
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>) -> Option<Witness> {
        self.accepted.notice(nodes, step);
        self.shown.resize(nodes.count(), None);
        let now = nodes.inspect(step.node).proposed;
        let before = std::mem::replace(&mut self.shown[step.node.index()], now);
        let (number, command) = now.filter(|_| now != before)?;
        match self.proposed.insert(number, command) {
            Some(earlier) if earlier != command => {
                return Some(self.proposed_twice(step.node, number, earlier, command));
            }
            Some(_) | None => {}
        }
        let rule = nodes.rule();
        let (backers, against) = self.backers(nodes.count(), number, command);
        if rule.is_quorum(self.prepare, backers) {
            return None;
        }
        let (weight, needed) = rule.own_count(self.prepare, backers);
        // If no proposal conflicts, all nodes permit this one. In that case, even the whole cluster is not a
        // quorum, so the proposer cannot have had one.
        let against =
            against.unwrap_or(Against { ballot: Ballot::ZERO, value: Command::NOOP, by: NodeSet::EMPTY });
        Some(Witness {
            text: text!(
                "{node} proposed “{value}” in ballot {ballot}, but {by} accepted “{other}” in ballot \
                 {earlier}. The acceptors whose state permits proposing “{value}” ({backers}) have only \
                 {weight} of the {needed} votes needed for a prepare quorum, so “{other}” may already have \
                 been chosen."
            ),
            args: vec![
                ("node", Arg::from(step.node)),
                ("value", Arg::from(command.op.value())),
                ("ballot", Arg::from(number)),
                ("by", Arg::Nodes(against.by)),
                ("other", Arg::from(against.value.op.value())),
                ("earlier", Arg::from(against.ballot)),
                ("backers", Arg::Nodes(backers)),
                ("weight", Arg::from(weight)),
                ("needed", Arg::from(needed)),
            ],
            nodes: NodeSet::only(step.node).or(against.by),
            cells: Vec::new(),
            quorums: None,
        })
    }
}
