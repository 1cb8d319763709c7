//! The voter: votes only once on each motion, and is in doubt until it knows the outcome.

use super::{
    Answer, Ask, Decision, Durable, Inquire, MotionRecord, StepContext, Timer, Why, Write, decided_command,
};
use crate::model::{Ballot, Command, NodeId, NodeSet, Value};
use std::collections::BTreeSet;

/// A voter, and the disk that it shares with the coordinator of its node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Voter {
    pub(super) disk: Durable,
    /// The motions on which the node has voted, and whose outcome it does not know.
    in_doubt_motions: BTreeSet<Ballot>,
    /// The outcome that the node learned last.
    last_outcome: Option<Decision>,
}

impl Voter {
    pub(super) fn boot(ctx: &mut StepContext<'_>, disk: Durable) -> Self {
        let motions = || disk.motions.backwards();
        let in_doubt = |record: &MotionRecord| record.vote.is_some() && record.carried.is_none();
        let in_doubt_motions: BTreeSet<Ballot> =
            motions().filter(|(_, record)| in_doubt(record)).map(|(motion, _)| motion).collect();
        let last_outcome = motions().find_map(|(motion, MotionRecord { command, carried, .. })| {
            Some(Decision { motion, command: *command, carried: (*carried)? })
        });
        if disk == Durable::default() {
            ctx.because(Why::Start {});
        } else {
            let (known, open) = (disk.motions.count(), in_doubt_motions.len() as u32);
            ctx.because(Why::Restart { known, open });
        }
        let voter = Self { disk, in_doubt_motions, last_outcome };
        if !voter.in_doubt_motions.is_empty() {
            ctx.set_timer(Timer::Doubt, ctx.config.settings.doubt);
        }
        voter
    }

    pub(super) fn latest_in_doubt(&self) -> Option<Ballot> {
        self.in_doubt_motions.last().copied()
    }

    pub(super) const fn last_outcome(&self) -> Option<&Decision> {
        self.last_outcome.as_ref()
    }

    /// Returns the value of the latest motion known to have passed.
    pub(super) fn last_passed_value(&self) -> Option<Value> {
        self.disk.motions.last_carried().and_then(|(_, command)| command.op.value())
    }

    /// Returns whether the motion for `command` passed, or `None` if the outcome is unknown.
    pub(super) fn outcome_of(&self, command: Command) -> Option<bool> {
        self.disk.motions.latest_for_command(command)?.carried
    }

    pub(super) fn on_vote_request(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        Ask { motion, command }: Ask,
    ) {
        let record = self.disk.motions.get(motion).copied();
        match record {
            Some(MotionRecord { command, carried: Some(carried), .. }) => {
                ctx.because(Why::AnswerWithOutcome { to: from, motion, carried });
                ctx.send(from, Decision { motion, command, carried });
            }
            Some(MotionRecord { vote: Some(yes), .. }) => {
                ctx.because(Why::RepeatVote { motion, yes });
                ctx.send(from, Answer { motion, yes });
            }
            Some(MotionRecord { vote: None, carried: None, .. }) | None => {
                let yes = approves(ctx, command);
                ctx.persist(&mut self.disk, Write::Voted(motion, command, yes));
                if self.in_doubt_motions.is_empty() {
                    ctx.set_timer(Timer::Doubt, ctx.config.settings.doubt);
                }
                self.in_doubt_motions.insert(motion);
                let (value, weight) =
                    (command.op.value(), ctx.config.rule.votes(super::DECIDE).weight_of(ctx.me));
                ctx.because(if yes {
                    Why::VoteYes { motion, value, weight }
                } else {
                    Why::VoteNo { motion, value, weight }
                });
                ctx.send(from, Answer { motion, yes });
            }
        }
    }

    pub(super) fn on_decision(&mut self, ctx: &mut StepContext<'_>, from: NodeId, decision: &Decision) {
        let Decision { motion, command, carried } = *decision;
        let value = command.op.value();
        if self.disk.motions.get(motion).is_some_and(|record| record.carried.is_some()) {
            ctx.because(Why::KnownAlready { from, motion });
            return;
        }
        ctx.persist(&mut self.disk, Write::Decided(motion, command, carried));
        self.last_outcome = Some(decision.clone());
        if self.in_doubt_motions.remove(&motion) && self.in_doubt_motions.is_empty() {
            ctx.cancel_timer(Timer::Doubt);
        }
        ctx.because(if carried {
            Why::LearnCarried { from, motion, value }
        } else {
            Why::LearnRejected { from, motion, value }
        });
        // Each motion has a slot of its own: they are numbered by round, then by coordinator.
        ctx.decide(motion.slot(ctx.config.rule.nodes()), decided_command(command, carried));
    }

    pub(super) fn on_inquire(&self, ctx: &mut StepContext<'_>, from: NodeId, Inquire { motion }: Inquire) {
        match self.disk.motions.get(motion) {
            Some(MotionRecord { command, carried: Some(carried), .. }) => {
                let (command, carried) = (*command, *carried);
                ctx.because(Why::AnswerWithOutcome { to: from, motion, carried });
                ctx.send(from, Decision { motion, command, carried });
            }
            Some(MotionRecord { carried: None, .. }) | None => {
                ctx.because(Why::CannotTell { to: from, motion });
            }
        }
    }

    /// Asks all other nodes for the missing outcomes, because the coordinator may not be the only node that knows them.
    pub(super) fn on_doubt_timer(&self, ctx: &mut StepContext<'_>) {
        let Some(motion) = self.latest_in_doubt() else {
            ctx.because(Why::IgnoredDoubt {});
            return;
        };
        ctx.because(Why::InDoubt { motion, open: self.in_doubt_motions.len() as u32 });
        ctx.set_timer(Timer::Doubt, ctx.config.settings.doubt);
        let others = ctx.config.all_nodes().minus(NodeSet::only(ctx.me));
        for motion in self.in_doubt_motions.iter().copied() {
            ctx.broadcast(others, Inquire { motion });
        }
    }
}

/// Returns whether this node votes yes on `command`. The result is deterministic.
fn approves(ctx: &StepContext<'_>, command: Command) -> bool {
    let odd = command.op.value().is_some_and(|value| value.0 % 2 == 1);
    !ctx.config.nodes_voting_no.contains(ctx.me) || ctx.config.settings.picky && !odd
}
