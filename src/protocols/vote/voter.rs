//! The voter: votes only once on each motion, and is in doubt until it knows the outcome.

use super::{Answer, Ask, Decision, Durable, Inquire, Record, Timer, Turn, Why, Write, effect};
use crate::model::{Ballot, Command, NodeId, NodeSet, Value};
use std::collections::BTreeSet;

/// A voter, and the disk that it shares with the coordinator of its node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Voter {
    pub(super) disk: Durable,
    /// The motions on which the node has voted, and whose outcome it does not know.
    doubts: BTreeSet<Ballot>,
    /// The outcome that the node learned last.
    last_outcome: Option<Decision>,
}

impl Voter {
    pub(super) fn boot(turn: &mut Turn<'_>, disk: Durable) -> Self {
        let motions = || disk.motions.backwards();
        let in_doubt = |record: &Record| record.vote.is_some() && record.carried.is_none();
        let doubts: BTreeSet<Ballot> =
            motions().filter(|(_, record)| in_doubt(record)).map(|(motion, _)| motion).collect();
        let last_outcome = motions().find_map(|(motion, Record { command, carried, .. })| {
            Some(Decision { motion, command: *command, carried: (*carried)? })
        });
        if disk == Durable::default() {
            turn.because(Why::Start {});
        } else {
            let (known, open) = (disk.motions.count(), doubts.len() as u32);
            turn.because(Why::Restart { known, open });
        }
        let voter = Self { disk, doubts, last_outcome };
        if !voter.doubts.is_empty() {
            turn.set_timer(Timer::Doubt, turn.config.set.doubt);
        }
        voter
    }

    pub(super) fn in_doubt(&self) -> Option<Ballot> {
        self.doubts.last().copied()
    }

    pub(super) const fn last_outcome(&self) -> Option<&Decision> {
        self.last_outcome.as_ref()
    }

    /// Returns the value of the latest motion known to have passed.
    pub(super) fn last_carried(&self) -> Option<Value> {
        self.disk.motions.last_carried().and_then(|(_, command)| command.op.value())
    }

    /// Returns whether the motion for `command` passed, or `None` if the outcome is unknown.
    pub(super) fn outcome_of(&self, command: Command) -> Option<bool> {
        self.disk.motions.of(command)?.carried
    }

    pub(super) fn on_ask(&mut self, turn: &mut Turn<'_>, from: NodeId, Ask { motion, command }: Ask) {
        let record = self.disk.motions.get(motion).copied();
        match record {
            Some(Record { command, carried: Some(carried), .. }) => {
                turn.because(Why::AnswerWithOutcome { to: from, motion, carried });
                turn.send(from, Decision { motion, command, carried });
            }
            Some(Record { vote: Some(yes), .. }) => {
                turn.because(Why::RepeatVote { motion, yes });
                turn.send(from, Answer { motion, yes });
            }
            Some(Record { vote: None, carried: None, .. }) | None => {
                let yes = approves(turn, command);
                turn.persist(&mut self.disk, Write::Voted(motion, command, yes));
                if self.doubts.is_empty() {
                    turn.set_timer(Timer::Doubt, turn.config.set.doubt);
                }
                self.doubts.insert(motion);
                let (value, weight) =
                    (command.op.value(), turn.config.rule.votes(super::DECIDE).weight_of(turn.me));
                turn.because(if yes {
                    Why::VoteYes { motion, value, weight }
                } else {
                    Why::VoteNo { motion, value, weight }
                });
                turn.send(from, Answer { motion, yes });
            }
        }
    }

    pub(super) fn on_decision(&mut self, turn: &mut Turn<'_>, from: NodeId, decision: &Decision) {
        let Decision { motion, command, carried } = *decision;
        let value = command.op.value();
        if self.disk.motions.get(motion).is_some_and(|record| record.carried.is_some()) {
            turn.because(Why::KnownAlready { from, motion });
            return;
        }
        turn.persist(&mut self.disk, Write::Decided(motion, command, carried));
        self.last_outcome = Some(decision.clone());
        if self.doubts.remove(&motion) && self.doubts.is_empty() {
            turn.cancel_timer(Timer::Doubt);
        }
        turn.because(if carried {
            Why::LearnCarried { from, motion, value }
        } else {
            Why::LearnRejected { from, motion, value }
        });
        // Each motion has a slot of its own: they are numbered by round, then by coordinator.
        turn.decide(motion.slot(turn.config.rule.nodes()), effect(command, carried));
    }

    pub(super) fn on_inquire(&self, turn: &mut Turn<'_>, from: NodeId, Inquire { motion }: Inquire) {
        match self.disk.motions.get(motion) {
            Some(Record { command, carried: Some(carried), .. }) => {
                let (command, carried) = (*command, *carried);
                turn.because(Why::AnswerWithOutcome { to: from, motion, carried });
                turn.send(from, Decision { motion, command, carried });
            }
            Some(Record { carried: None, .. }) | None => {
                turn.because(Why::CannotTell { to: from, motion });
            }
        }
    }

    /// Asks all other nodes for the missing outcomes, because the coordinator may not be the only node that knows them.
    pub(super) fn on_doubt(&self, turn: &mut Turn<'_>) {
        let Some(motion) = self.in_doubt() else {
            turn.because(Why::IgnoredDoubt {});
            return;
        };
        turn.because(Why::InDoubt { motion, open: self.doubts.len() as u32 });
        turn.set_timer(Timer::Doubt, turn.config.set.doubt);
        let others = turn.config.all().minus(NodeSet::only(turn.me));
        for motion in self.doubts.iter().copied() {
            turn.tell(others, Inquire { motion });
        }
    }
}

/// Returns whether this node votes yes on `command`. The result is deterministic.
fn approves(turn: &Turn<'_>, command: Command) -> bool {
    let odd = command.op.value().is_some_and(|value| value.0 % 2 == 1);
    !turn.config.objectors.contains(turn.me) || turn.config.set.picky && !odd
}
