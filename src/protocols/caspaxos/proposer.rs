//! The proposer: applies clients' changes, one after another in each register.

use super::register_proposer::{
    EarlierChangeOutcome, PiggybackedPrepare, ProposerState, RegisterProposer, apply_command, backoff_ticks,
};
use super::{
    ACCEPT, Accept, Accepted, Durable, Nack, PREPARE, Prepare, Promise, Role, State, StepContext, Timer, Why,
    Write,
};
use crate::model::{Ballot, Command, Key, NodeId, Op, Outcome, QuorumProgress, Value};
use crate::quorum::{Tally, VoteResult};
use std::collections::BTreeMap;

/// The maximum number of times that a proposer extends its backoff because it has seen a newer ballot.
const BACKOFF_EXTENSIONS_MAX: u8 = 2;

/// The proposer's volatile state. Only its round survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Proposer {
    registers: BTreeMap<Key, RegisterProposer>,
}

impl Proposer {
    pub(super) fn observe_ballot(&mut self, key: Key, ballot: Ballot) {
        let work = self.registers.entry(key).or_default();
        work.highest_seen_ballot = work.highest_seen_ballot.max(ballot);
    }

    /// Returns the highest round among the ballots in use.
    pub(super) fn highest_active_round(&self) -> u32 {
        self.registers.values().filter_map(RegisterProposer::ballot).map(Ballot::round).max().unwrap_or(0)
    }

    /// Returns the proposer's role and current ballot for the register whose proposal has advanced furthest.
    pub(super) fn role(&self) -> (Role, Option<Ballot>) {
        self.registers.values().map(|work| (work.role(), work.ballot())).max().unwrap_or((Role::Idle, None))
    }

    pub(super) fn quorum_progress(&self) -> Option<QuorumProgress> {
        self.registers.values().find_map(|work| {
            let (ballot, tally) = match &work.attempt {
                ProposerState::Idle | ProposerState::BackingOff => return None,
                ProposerState::Preparing { ballot, promises, .. } => (*ballot, promises),
                ProposerState::Proposing { state, accepts, .. } => (state.ballot, accepts),
            };
            let phase = tally.phase() as u8;
            Some(QuorumProgress { phase, epoch: ballot.bits(), yes: tally.yes(), no: tally.no() })
        })
    }

    /// Returns the value that a register's pending compare-and-set expects, and the actual state if the comparison
    /// failed.
    pub(super) fn pending_cas(&self, key: Key) -> Option<(Value, Option<State>)> {
        let work = self.registers.get(&key)?;
        let Op::Cas { expect, .. } = work.queue.front()?.op else { return None };
        let ProposerState::Proposing { state, outcome: Outcome::Differs, .. } = work.attempt else {
            return Some((expect, None));
        };
        Some((expect, Some(state)))
    }

    pub(super) fn queued_command_count(&self) -> u32 {
        self.registers.values().map(|work| work.queue.len() as u32).sum()
    }

    /// Returns the highest number of consecutive failed rounds of any register.
    pub(super) fn max_failed_rounds(&self) -> u32 {
        self.registers.values().map(|work| u32::from(work.failed_rounds)).max().unwrap_or(0)
    }

    pub(super) fn on_request(
        &mut self,
        ctx: &mut StepContext<'_>,
        disk: &mut Durable,
        key: Key,
        command: Command,
    ) {
        let work = self.registers.entry(key).or_default();
        if work.queue.contains(&command) {
            ctx.because(Why::WaitsAlready { key });
            return;
        }
        work.queue.push_back(command);
        if work.attempt != ProposerState::Idle {
            ctx.because(Why::Queue { key, ahead: work.queue.len() as u32 - 1 });
            return;
        }
        self.start_next_command(ctx, disk, key);
    }

    /// Starts the next queued command of an idle register.
    fn start_next_command(&mut self, ctx: &mut StepContext<'_>, disk: &mut Durable, key: Key) {
        let work = self.registers.entry(key).or_default();
        if work.queue.is_empty() {
            return;
        }
        match work.piggybacked_prepare.take() {
            Some(ready)
                if ready.promises.has_won(&ctx.config.rule) && work.highest_seen_ballot <= ready.ballot =>
            {
                ctx.because(Why::SkipPrepare { key, ballot: ready.ballot });
                self.propose(ctx, disk, key, ready.ballot, ready.state);
            }
            Some(_) | None => self.start_round(ctx, disk, key),
        }
    }

    /// Starts phase 1. The round is persisted before the ballot is sent.
    fn start_round(&mut self, ctx: &mut StepContext<'_>, disk: &mut Durable, key: Key) {
        let work = self.registers.entry(key).or_default();
        // Also outbid the ballot that may be piggybacked on the highest ballot's `Accept`, even if it has not been
        // seen yet. Otherwise, the two proposers could block each other.
        let piggybacked =
            u32::from(ctx.config.settings.piggyback && work.highest_seen_ballot != Ballot::ZERO);
        let ballot = allocate_ballot(ctx, disk, work.highest_seen_ballot.round().saturating_add(piggybacked));
        work.attempt = ProposerState::Preparing {
            ballot,
            promises: Tally::new(PREPARE),
            highest_accepted: State::default(),
        };
        work.resend_count = 0;
        ctx.because(Why::StartBallot { key, ballot });
        self.schedule_retry(ctx, key, 1);
        ctx.broadcast(ctx.config.acceptors, Prepare { key, ballot });
    }

    pub(super) fn on_promise(
        &mut self,
        ctx: &mut StepContext<'_>,
        disk: &mut Durable,
        from: NodeId,
        promise: &Promise,
    ) {
        let Promise { key, ballot, accepted } = *promise;
        let work = self.registers.entry(key).or_default();
        let (promises, highest_accepted) = match &mut work.attempt {
            ProposerState::Preparing { ballot: own, promises, highest_accepted } if *own == ballot => {
                (promises, highest_accepted)
            }
            ProposerState::Idle
            | ProposerState::BackingOff
            | ProposerState::Preparing { .. }
            | ProposerState::Proposing { .. } => {
                ctx.because(Why::IgnoredPromise { key, from, ballot });
                return;
            }
        };
        // §2.2: "it picks the value of the tuple with the highest ballot number". The flaw uses the first reply
        // instead, which is the node's own.
        if !ctx.config.flaws.takes_first || promises.yes().is_empty() {
            *highest_accepted = (*highest_accepted).max(accepted);
        }
        let (standing, state) = (promises.record(&ctx.config.rule, from, true), *highest_accepted);
        let (earlier, value) = (accepted.ballot, accepted.value);
        match standing {
            VoteResult::Won => self.propose(ctx, disk, key, ballot, state),
            VoteResult::Pending | VoteResult::Lost => {
                ctx.because(Why::CountPromise { from, ballot, earlier, value });
            }
        }
    }

    /// Starts phase 2 by applying the first queued command to `state` and proposing the result.
    fn propose(
        &mut self,
        ctx: &mut StepContext<'_>,
        disk: &mut Durable,
        key: Key,
        ballot: Ballot,
        state: State,
    ) {
        let work = self.registers.entry(key).or_default();
        let Some(command) = work.queue.front().copied() else {
            (work.attempt, work.failed_rounds) = (ProposerState::Idle, 0);
            return self.cancel_timer_if_idle(ctx);
        };
        let was = work
            .first_proposed_in
            .map(|sent| (sent, RegisterProposer::earlier_change_outcome(&state, &command, sent)));
        let (new, outcome) = match was {
            Some((_, EarlierChangeOutcome::Unknown)) => {
                ctx.because(Why::CannotTell { key, earlier: state.ballot, value: state.value });
                work.queue.pop_front();
                work.first_proposed_in = None;
                ctx.reply(command.request, Outcome::Unknown);
                // The next command can reuse the promises.
                return self.propose(ctx, disk, key, ballot, state);
            }
            Some((sent, EarlierChangeOutcome::TookEffect)) => {
                ctx.because(Why::TookEffect { key, sent, value: command.op.value() });
                let same = State { ballot, from: state.ballot, before: state.by, ..state };
                (same, Outcome::Done)
            }
            Some((_, EarlierChangeOutcome::HadNoEffect)) | None => apply_command(&command, &state, ballot),
        };
        if new.by == command.request && state.by != command.request {
            work.first_proposed_in = work.first_proposed_in.or(Some(ballot));
            ctx.because(match ctx.config.flaws.takes_first {
                true => Why::ChangeFirst { key, ballot, earlier: state.ballot, value: new.value },
                false => Why::Change { ballot, old: state.value, earlier: state.ballot, value: new.value },
            });
        } else if outcome == Outcome::Differs {
            ctx.because(Why::ChangeDiffers { key, ballot, value: state.value });
        } else {
            ctx.because(Why::Identity { key, ballot, earlier: state.ballot, value: state.value });
        }
        // Do not piggyback a prepare if another proposer has prepared a higher ballot, so that it gets its turn.
        let next_prepare = (ctx.config.settings.piggyback && work.highest_seen_ballot <= ballot).then(|| {
            let ballot = allocate_ballot(ctx, disk, ballot.round());
            PiggybackedPrepare { ballot, promises: Tally::new(PREPARE), state: new }
        });
        let piggybacked = next_prepare.as_ref().map_or(Ballot::ZERO, |next_prepare| next_prepare.ballot);
        let (accepts, queue_len_at_proposal) = (Tally::new(ACCEPT), work.queue.len() as u32);
        work.attempt =
            ProposerState::Proposing { state: new, outcome, queue_len_at_proposal, accepts, next_prepare };
        work.resend_count = 0;
        self.schedule_retry(ctx, key, 1);
        ctx.broadcast(ctx.config.acceptors, Accept { key, state: new, next: piggybacked });
    }

    pub(super) fn on_accepted(
        &mut self,
        ctx: &mut StepContext<'_>,
        disk: &mut Durable,
        from: NodeId,
        answer: &Accepted,
    ) {
        let Accepted { key, ballot, next } = *answer;
        let rule = &ctx.config.rule;
        let work = self.registers.entry(key).or_default();
        let promised = |ready: &mut Option<PiggybackedPrepare>| {
            if let Some(ready) = ready.as_mut().filter(|ready| ready.ballot == next) {
                ready.promises.record(rule, from, true);
            }
        };
        let won = match &mut work.attempt {
            ProposerState::Proposing {
                state,
                outcome,
                queue_len_at_proposal,
                accepts,
                next_prepare: ready,
            } if state.ballot == ballot => {
                promised(ready);
                match accepts.record(rule, from, true) {
                    VoteResult::Won => Some((*state, *outcome, *queue_len_at_proposal, ready.take())),
                    VoteResult::Pending | VoteResult::Lost => None,
                }
            }
            ProposerState::Idle
            | ProposerState::BackingOff
            | ProposerState::Preparing { .. }
            | ProposerState::Proposing { .. } => {
                // A late reply still counts as a promise for the next ballot.
                promised(&mut work.piggybacked_prepare);
                ctx.because(Why::LateAccepted { key, from, ballot });
                return;
            }
        };
        let Some((state, outcome, queue_len_at_proposal, ready)) = won else {
            ctx.because(Why::CountAccepted { key, from, ballot });
            return;
        };
        ctx.because(Why::Chosen { key, ballot, value: state.value });
        work.attempt = ProposerState::Idle;
        work.first_proposed_in = None;
        work.piggybacked_prepare = ready;
        work.failed_rounds = 0;
        if let Some(command) = work.queue.pop_front() {
            ctx.reply(command.request, outcome);
        }
        // Reads directly behind the change that were queued before the state was sent return this state: every
        // operation that had finished by then is older.
        for _ in 1..queue_len_at_proposal {
            let Some(read) = work.queue.front().filter(|next| matches!(next.op, Op::Read { .. })) else {
                break;
            };
            ctx.because(Why::ReadAlong { key, ballot, value: state.value });
            ctx.reply(read.request, Outcome::Value(state.value));
            work.queue.pop_front();
        }
        self.start_next_command(ctx, disk, key);
        self.cancel_timer_if_idle(ctx);
    }

    pub(super) fn on_nack(&mut self, ctx: &mut StepContext<'_>, from: NodeId, nack: &Nack) {
        let Nack { key, ballot, promised } = *nack;
        let work = self.registers.entry(key).or_default();
        let tally = match &mut work.attempt {
            ProposerState::Preparing { ballot: own, promises, .. } if *own == ballot => promises,
            ProposerState::Proposing { state, accepts, .. } if state.ballot == ballot => accepts,
            ProposerState::Idle
            | ProposerState::BackingOff
            | ProposerState::Preparing { .. }
            | ProposerState::Proposing { .. } => {
                ctx.because(Why::IgnoredNack { key, from, ballot });
                return;
            }
        };
        match tally.record(&ctx.config.rule, from, false) {
            VoteResult::Pending | VoteResult::Won => {
                ctx.because(Why::CountNack { key, from, ballot, promised })
            }
            VoteResult::Lost => {
                work.failed_rounds = work.failed_rounds.saturating_add(1);
                ctx.because(Why::BackOff { key, ballot, promised, lost: u32::from(work.failed_rounds) });
                let timeouts = 1 + backoff_ticks(ballot, work.failed_rounds);
                self.back_off(ctx, key, timeouts);
            }
        }
    }

    /// Backs off for `timeouts` ticks of the retry timer.
    fn back_off(&mut self, ctx: &mut StepContext<'_>, key: Key, timeouts: u8) {
        if let Some(work) = self.registers.get_mut(&key) {
            work.attempt = ProposerState::BackingOff;
            work.backoff_extensions = (work.highest_seen_ballot, 0);
        }
        self.schedule_retry(ctx, key, timeouts);
    }

    /// Handles the retry timer by resuming every attempt whose wait has ended.
    pub(super) fn on_retry(&mut self, ctx: &mut StepContext<'_>, disk: &mut Durable) {
        let busy =
            |(key, work): (&Key, &RegisterProposer)| (work.attempt != ProposerState::Idle).then_some(*key);
        let keys: Vec<Key> = self.registers.iter().filter_map(busy).collect();
        if keys.is_empty() {
            ctx.because(Why::IgnoredRetry {});
            return;
        }
        let others = keys.len() > 1;
        ctx.set_timer(Timer::Retry, ctx.config.settings.retry);
        for key in keys {
            let Some(work) = self.registers.get_mut(&key) else { continue };
            work.ticks_until_retry = work.ticks_until_retry.saturating_sub(1);
            let (seen, passed) = work.backoff_extensions;
            if work.attempt == ProposerState::BackingOff
                && work.highest_seen_ballot > seen
                && passed < BACKOFF_EXTENSIONS_MAX
            {
                // Another proposer is active, and interrupting it would delay both.
                work.backoff_extensions = (work.highest_seen_ballot, passed + 1);
                work.ticks_until_retry = work.ticks_until_retry.max(1);
            }
            if work.ticks_until_retry > 0 {
                ctx.because(Why::StillWaits { key });
                continue;
            }
            self.retry_attempt(ctx, disk, key);
            if let Some(work) = self.registers.get_mut(&key) {
                // The timer was just restarted, so the current interval counts in full.
                work.ticks_until_retry -= u8::from(others);
            }
        }
    }

    /// Retries an attempt that has timed out. If no higher ballot has been seen, a message may have been lost, so
    /// the request is resent to the silent acceptors. A new ballot would discard the replies received so far.
    fn retry_attempt(&mut self, ctx: &mut StepContext<'_>, disk: &mut Durable, key: Key) {
        let work = self.registers.entry(key).or_default();
        let Some(ballot) = work.ballot() else {
            ctx.because(Why::TryAgain { key, heard: work.highest_seen_ballot });
            return self.start_round(ctx, disk, key);
        };
        if let Some((message, silent)) = work.request_to_resend(key, ctx.config.acceptors)
            && work.try_count_resend(ctx.config.settings.nack)
        {
            ctx.because(Why::AskAgain { key, ballot, silent: silent.len() as u32 });
            ctx.broadcast(silent, message);
            return self.schedule_retry(ctx, key, 1);
        }
        work.failed_rounds = work.failed_rounds.saturating_add(1);
        ctx.because(match work.role() {
            Role::Preparing => Why::NoQuorumPromised { key, ballot },
            Role::Idle | Role::Waiting | Role::Proposing => Why::NoQuorumAccepted { key, ballot },
        });
        match backoff_ticks(ballot, work.failed_rounds - 1) {
            0 => self.start_round(ctx, disk, key),
            timeouts => self.back_off(ctx, key, timeouts),
        }
    }

    /// Schedules a retry after `timeouts` ticks of the retry timer. If the timer is already running for another
    /// register, its current interval does not count.
    fn schedule_retry(&mut self, ctx: &mut StepContext<'_>, key: Key, timeouts: u8) {
        let others =
            self.registers.iter().any(|(other, work)| *other != key && work.attempt != ProposerState::Idle);
        if let Some(work) = self.registers.get_mut(&key) {
            work.ticks_until_retry = timeouts + u8::from(others);
        }
        if !others {
            ctx.set_timer(Timer::Retry, ctx.config.settings.retry);
        }
    }

    /// Cancels the retry timer if all registers are idle.
    fn cancel_timer_if_idle(&self, ctx: &mut StepContext<'_>) {
        if self.registers.values().all(|work| work.attempt == ProposerState::Idle) {
            ctx.cancel_timer(Timer::Retry);
        }
    }
}

/// Returns a ballot whose round exceeds `above` and every round that this proposer has used, and persists that round.
fn allocate_ballot(ctx: &mut StepContext<'_>, disk: &mut Durable, above: u32) -> Ballot {
    let round = disk.round.max(above).saturating_add(1);
    ctx.persist(disk, Write::Round(round));
    Ballot::new(round, ctx.me)
}
