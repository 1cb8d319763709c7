//! The coordinator role, which holds a vote on one motion (a proposed write) at a time and counts the votes.

use super::{Answer, Ask, Config, DECIDE, Decision, Durable, StepContext, Timer, Why, Write, client_outcome};
use crate::model::{Ballot, Command, Milli, NodeId, QuorumProgress, RequestId, Weight};
use crate::quorum::{Rule, Tally, VoteResult};
use std::collections::{BTreeSet, VecDeque};

/// The coordinator's state. After a crash, it repeats the vote on its open motion.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Coordinator {
    motion: Option<Motion>,
    /// The requests that will become motions after the open one.
    queue: VecDeque<Command>,
    /// The IDs of the requests in `queue`.
    queued_ids: BTreeSet<RequestId>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Motion {
    number: Ballot,
    command: Command,
    votes: Tally,
    /// The weight that was counted more than once. Zero unless the `counts-twice` flaw is enabled.
    double_counted_weight: Weight,
}

/// The total weight of the yes and no votes on a motion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct WeightedVoteTotals {
    pub(super) yes: Weight,
    pub(super) no: Weight,
    /// V = Σ wᵢvᵢ / Σ wᵢ over the voters that have answered, where a yes is 1 and a no is −1.
    pub(super) mean_vote: Milli,
}

impl Coordinator {
    pub(super) fn boot(ctx: &mut StepContext<'_>, open: Option<(Ballot, Command)>) -> Self {
        let mut coordinator = Self { motion: None, queue: VecDeque::new(), queued_ids: BTreeSet::new() };
        if let Some((number, command)) = open {
            ctx.because(Why::Reopen { motion: number, value: command.op.value() });
            coordinator.start_voting(ctx, number, command);
        }
        coordinator
    }

    pub(super) fn current_proposal(&self) -> Option<(Ballot, Command)> {
        self.motion.as_ref().map(|motion| (motion.number, motion.command))
    }

    pub(super) fn quorum_progress(&self) -> Option<QuorumProgress> {
        let Motion { number, votes, .. } = self.motion.as_ref()?;
        let phase = votes.phase() as u8;
        Some(QuorumProgress { phase, epoch: number.bits(), yes: votes.yes(), no: votes.no() })
    }

    pub(super) fn queue_len(&self) -> u32 {
        self.queue.len() as u32
    }

    pub(super) fn vote_totals(&self, config: &Config) -> Option<WeightedVoteTotals> {
        self.motion.as_ref().map(|motion| WeightedVoteTotals::from_tally(&motion.votes, &config.rule))
    }

    pub(super) fn on_request(&mut self, ctx: &mut StepContext<'_>, disk: &mut Durable, command: Command) {
        let value = command.op.value();
        match &self.motion {
            None => self.open_motion(ctx, disk, command),
            Some(motion) if motion.command == command || self.queued_ids.contains(&command.request) => {
                ctx.because(Why::MovedAlready { value });
            }
            Some(Motion { number, .. }) => {
                ctx.because(Why::MoveLater { value, motion: *number });
                self.queue.push_back(command);
                self.queued_ids.insert(command.request);
            }
        }
    }

    /// Opens a new motion. Its number is on disk before any other node hears of it.
    fn open_motion(&mut self, ctx: &mut StepContext<'_>, disk: &mut Durable, command: Command) {
        let seen = disk.motions.backwards().next().map_or(0, |(motion, _)| motion.round());
        let number = Ballot::new(disk.round.max(seen).saturating_add(1), ctx.me);
        ctx.persist(disk, Write::Opened(number, command));
        ctx.because(Why::Move { motion: number, value: command.op.value() });
        self.start_voting(ctx, number, command);
    }

    fn start_voting(&mut self, ctx: &mut StepContext<'_>, number: Ballot, command: Command) {
        self.motion =
            Some(Motion { number, command, votes: Tally::new(DECIDE), double_counted_weight: Weight(0) });
        request_votes(ctx, number, command);
    }

    pub(super) fn on_retry(&self, ctx: &mut StepContext<'_>) {
        match &self.motion {
            None => ctx.because(Why::IgnoredRetry {}),
            Some(Motion { number, command, .. }) => {
                ctx.because(Why::AskAgain { motion: *number });
                request_votes(ctx, *number, *command);
            }
        }
    }

    /// Counts a vote. Returns the outcome if this vote decides the motion.
    pub(super) fn on_answer(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        Answer { motion, yes }: Answer,
    ) -> Option<Decision> {
        let open = self.motion.as_mut().filter(|open| open.number == motion);
        let Some(Motion { command, votes, double_counted_weight: excess, .. }) = open else {
            ctx.because(Why::IgnoredAnswer { from, motion });
            return None;
        };
        let config = ctx.config;
        let again = votes.yes().or(votes.no()).contains(from);
        let counted_by = if config.flaws.counts_heads { &config.unweighted_rule } else { &config.rule };
        let standing = votes.record(counted_by, from, yes);
        let count = WeightedVoteTotals::from_tally(votes, &config.rule);
        let (needed, mean) = (config.rule.own_count(DECIDE, votes.yes()).1, count.mean_vote);
        if again && yes && config.flaws.counts_twice {
            *excess += config.rule.weight_of(from);
            let yes = count.yes + *excess;
            ctx.because(Why::CountTwice { from, motion, yes, needed });
            return (yes >= needed).then_some(Decision { motion, command: *command, carried: true });
        }
        match standing {
            VoteResult::Won => {
                ctx.because(if config.flaws.counts_heads {
                    Why::CarriedByHeads { motion, heads: votes.yes().len() as u32, yes: count.yes, needed }
                } else {
                    Why::Carried { motion, yes: count.yes, needed, mean }
                });
                return Some(Decision { motion, command: *command, carried: true });
            }
            VoteResult::Lost => {
                ctx.because(if config.flaws.counts_heads {
                    Why::RejectedByHeads { motion, heads: votes.no().len() as u32, no: count.no, needed }
                } else {
                    Why::Rejected { motion, no: count.no, needed, mean }
                });
                return Some(Decision { motion, command: *command, carried: false });
            }
            VoteResult::Pending if again => ctx.because(Why::CountedAlready { from, motion }),
            VoteResult::Pending if yes => {
                ctx.because(Why::CountYes { from, motion, yes: count.yes, needed });
            }
            VoteResult::Pending => ctx.because(Why::CountNo { from, motion, no: count.no, needed }),
        }
        None
    }

    /// Handles a persisted decision. If it concerns the open motion, replies to the client and opens the next motion.
    pub(super) fn close_motion(
        &mut self,
        ctx: &mut StepContext<'_>,
        disk: &mut Durable,
        decision: &Decision,
    ) {
        if self.motion.as_ref().is_none_or(|open| open.number != decision.motion) {
            return;
        }
        if let Some(Motion { command, .. }) = self.motion.take() {
            ctx.reply(command.request, client_outcome(decision.carried));
        }
        ctx.cancel_timer(Timer::Retry);
        if let Some(next) = self.queue.pop_front() {
            self.queued_ids.remove(&next.request);
            self.open_motion(ctx, disk, next);
        }
    }
}

impl WeightedVoteTotals {
    fn from_tally(votes: &Tally, rule: &Rule) -> Self {
        let [yes, no] = [votes.yes(), votes.no()].map(|voters| rule.votes(DECIDE).weight(voters));
        let (balance, cast) = (i64::from(yes.0) - i64::from(no.0), i64::from((yes + no).0));
        // The mean is between −1000 and 1000; it is 0 before a node with a weight has answered.
        let mean = (balance * 1_000).checked_div(cast).unwrap_or(0);
        Self { yes: rule.own_count(DECIDE, votes.yes()).0, no, mean_vote: Milli(mean as i32) }
    }
}

/// Requests votes from all nodes, including those that have already voted, because a node never changes its vote.
fn request_votes(ctx: &mut StepContext<'_>, motion: Ballot, command: Command) {
    ctx.set_timer(Timer::Retry, ctx.config.settings.retry);
    ctx.broadcast(ctx.config.all_nodes(), Ask { motion, command });
}
