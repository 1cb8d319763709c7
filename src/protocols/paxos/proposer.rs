//! The proposer role, which tries ballots until a quorum promises and a quorum accepts.

use super::{
    ACCEPT, Accept, Durable, Nack, PREPARE, Prepare, Promise, Role, StepContext, Timer, Why, Write,
    request_outcome,
};
use crate::model::{Ballot, Command, NodeId, Op, Outcome, QuorumProgress, Span, SpanRange};
use crate::quorum::{Tally, VoteResult};

/// The maximum number of times that the backoff doubles.
const BACKOFF_DOUBLINGS_MAX: u8 = 4;

/// The proposer's state. Its pending client requests are lost in a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Proposer {
    /// The client requests that are waiting for the outcome. The first write supplies the proposer's own value.
    requests: Vec<Command>,
    /// The highest ballot that the proposer has heard of.
    highest_seen_ballot: Ballot,
    /// The number of failed rounds in a row.
    failed_rounds: u8,
    state: ProposerState,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum ProposerState {
    Idle,
    /// The proposer backs off before the next round.
    BackingOff,
    /// The proposer is collecting promises (phase 1).
    Preparing {
        ballot: Ballot,
        promises: Tally,
        /// The proposal with the highest ballot in the promises.
        highest_accepted: Option<(Ballot, Command)>,
        /// The number of clients that were waiting when the ballot began.
        requests_at_start: usize,
    },
    /// The proposer is collecting acceptances (phase 2).
    Proposing {
        ballot: Ballot,
        command: Command,
        accepts: Tally,
    },
}

impl Proposer {
    /// Starts a proposer. `promised` is the ballot that the acceptor of the same node has promised, so the
    /// proposer knows of it.
    pub(super) fn boot(ctx: &StepContext<'_>, promised: Ballot) -> Self {
        let highest_seen_ballot = if ctx.config.flaws.reuses_ballot { Ballot::ZERO } else { promised };
        Self { requests: Vec::new(), highest_seen_ballot, failed_rounds: 0, state: ProposerState::Idle }
    }

    pub(super) fn observe_ballot(&mut self, ballot: Ballot) {
        self.highest_seen_ballot = self.highest_seen_ballot.max(ballot);
    }

    pub(super) fn is_idle(&self) -> bool {
        self.state == ProposerState::Idle
    }

    pub(super) const fn ballot(&self) -> Option<Ballot> {
        match &self.state {
            ProposerState::Idle | ProposerState::BackingOff => None,
            ProposerState::Preparing { ballot, .. } | ProposerState::Proposing { ballot, .. } => {
                Some(*ballot)
            }
        }
    }

    pub(super) const fn proposed(&self) -> Option<(Ballot, Command)> {
        match &self.state {
            ProposerState::Proposing { ballot, command, .. } => Some((*ballot, *command)),
            ProposerState::Idle | ProposerState::BackingOff | ProposerState::Preparing { .. } => None,
        }
    }

    pub(super) const fn role(&self) -> Role {
        match &self.state {
            ProposerState::Idle => Role::Idle,
            ProposerState::BackingOff => Role::Waiting,
            ProposerState::Preparing { .. } => Role::Preparing,
            ProposerState::Proposing { .. } => Role::Proposing,
        }
    }

    pub(super) fn quorum_progress(&self) -> Option<QuorumProgress> {
        let (ballot, tally) = match &self.state {
            ProposerState::Idle | ProposerState::BackingOff => return None,
            ProposerState::Preparing { ballot, promises, .. } => (ballot, promises),
            ProposerState::Proposing { ballot, accepts, .. } => (ballot, accepts),
        };
        let phase = tally.phase() as u8;
        Some(QuorumProgress { phase, epoch: ballot.bits(), yes: tally.yes(), no: tally.no() })
    }

    pub(super) fn own_value(&self) -> Option<crate::model::Value> {
        self.requests.iter().find_map(|command| command.op.value())
    }

    pub(super) fn pending_request_count(&self) -> u32 {
        self.requests.len() as u32
    }

    pub(super) const fn failed_rounds(&self) -> u32 {
        self.failed_rounds as u32
    }

    /// Adds a request to the pending requests unless it is a duplicate.
    pub(super) fn add_pending_request(&mut self, command: Command) {
        if !self.requests.contains(&command) {
            self.requests.push(command);
        }
    }

    pub(super) fn on_request(&mut self, ctx: &mut StepContext<'_>, disk: &mut Durable, command: Command) {
        self.add_pending_request(command);
        match (&self.state, command.op.value()) {
            (ProposerState::Idle, Some(value)) => {
                ctx.because(Why::WantToPropose { value });
                self.start_round(ctx, disk);
            }
            (ProposerState::Idle, None) => {
                ctx.because(Why::ReadByProposing {});
                self.start_round(ctx, disk);
            }
            (_, value) => ctx.because(Why::WaitForOutcome { value }),
        }
    }

    /// Starts a ballot only to find out whether a value has been chosen (Paxos Made Simple §2.3).
    pub(super) fn propose_to_learn(&mut self, ctx: &mut StepContext<'_>, disk: &mut Durable) {
        ctx.because(Why::ProposeToLearn {});
        self.start_round(ctx, disk);
    }

    /// Starts phase 1(a). The round is persisted before any other node sees the ballot.
    fn start_round(&mut self, ctx: &mut StepContext<'_>, disk: &mut Durable) {
        let round = disk.round.max(self.highest_seen_ballot.round()).saturating_add(1);
        let ballot = Ballot::new(round, ctx.me);
        ctx.persist(disk, Write::Round(round));
        let (promises, requests_at_start) = (Tally::new(PREPARE), self.requests.len());
        self.state = ProposerState::Preparing { ballot, promises, highest_accepted: None, requests_at_start };
        ctx.because(Why::StartBallot { ballot });
        ctx.set_timer(Timer::Retry, self.retry_timeout(ctx));
        ctx.broadcast(ctx.config.acceptors, Prepare { ballot });
    }

    pub(super) fn on_promise(
        &mut self,
        ctx: &mut StepContext<'_>,
        disk: &mut Durable,
        from: NodeId,
        promise: &Promise,
    ) {
        let Promise { ballot, accepted } = *promise;
        let (promises, highest_accepted, requests_at_start) = match &mut self.state {
            ProposerState::Preparing { ballot: own, promises, highest_accepted, requests_at_start }
                if *own == ballot =>
            {
                (promises, highest_accepted, *requests_at_start)
            }
            ProposerState::Idle
            | ProposerState::BackingOff
            | ProposerState::Preparing { .. }
            | ProposerState::Proposing { .. } => {
                ctx.because(Why::IgnoredPromise { from, ballot });
                return;
            }
        };
        if !ctx.config.flaws.ignores_accepted {
            *highest_accepted = (*highest_accepted).max(accepted);
        }
        let (status, highest_accepted) = (promises.record(&ctx.config.rule, from, true), *highest_accepted);
        match (status, accepted) {
            (VoteResult::Won, _) => self.propose(ctx, disk, ballot, highest_accepted, requests_at_start),
            (VoteResult::Pending | VoteResult::Lost, None) => {
                ctx.because(Why::CountPromise { from, ballot });
            }
            (VoteResult::Pending | VoteResult::Lost, Some((earlier, command))) => {
                let value = command.op.value();
                ctx.because(Why::CountReport { from, ballot, earlier, value });
            }
        }
    }

    /// Starts phase 2(a) by proposing the highest-ballot value reported in the promises, or a client's value if
    /// none was reported (invariant P2c).
    fn propose(
        &mut self,
        ctx: &mut StepContext<'_>,
        disk: &mut Durable,
        ballot: Ballot,
        highest: Option<(Ballot, Command)>,
        requests_at_start: usize,
    ) {
        let own = self.requests.iter().find(|command| command.op.value().is_some()).copied();
        let command = match (highest, own) {
            (Some((earlier, command)), _) => {
                ctx.because(Why::AdoptEarlier { ballot, earlier, value: command.op.value() });
                command
            }
            (None, Some(command)) => {
                let value = command.op.value();
                ctx.because(match ctx.config.flaws.ignores_accepted {
                    true => Why::ProposeBlindly { ballot, value },
                    false => Why::ProposeOwn { ballot, value },
                });
                command
            }
            (None, None) => return self.reply_nothing_chosen(ctx, disk, ballot, requests_at_start),
        };
        let accepts = Tally::new(ACCEPT);
        self.state = ProposerState::Proposing { ballot, command, accepts };
        ctx.set_timer(Timer::Retry, self.retry_timeout(ctx));
        ctx.broadcast(ctx.config.acceptors, Accept { ballot, command });
    }

    /// Replies to pending reads that no value is chosen, because the quorum had accepted nothing when it promised.
    /// This is valid only for reads that arrived before the ballot began. A later client may know of a value chosen
    /// since then, so its read needs a new ballot.
    fn reply_nothing_chosen(
        &mut self,
        ctx: &mut StepContext<'_>,
        disk: &mut Durable,
        ballot: Ballot,
        requests_at_start: usize,
    ) {
        ctx.because(Why::NothingToPropose { ballot });
        self.stop(ctx);
        let late = self.requests.len() - requests_at_start;
        let reply_count =
            if ctx.config.flaws.answers_latecomers { self.requests.len() } else { requests_at_start };
        for command in self.requests.drain(..reply_count) {
            debug_assert!(matches!(command.op, Op::Read { .. }), "a write has a value to propose");
            ctx.reply(command.request, Outcome::Value(None));
        }
        if late > 0 {
            ctx.because(match ctx.config.flaws.answers_latecomers {
                true => Why::AnswerLatecomers { ballot, late: late as u32 },
                false => Why::AskForLatecomers { ballot, late: late as u32 },
            });
        }
        if !self.requests.is_empty() {
            self.start_round(ctx, disk);
        }
    }

    /// Counts an acceptance of this proposer's own proposal.
    pub(super) fn on_accepted(&mut self, ctx: &mut StepContext<'_>, from: NodeId, ballot: Ballot) {
        let (command, status) = match &mut self.state {
            ProposerState::Proposing { ballot: own, command, accepts } if *own == ballot => {
                (*command, accepts.record(&ctx.config.rule, from, true))
            }
            ProposerState::Idle
            | ProposerState::BackingOff
            | ProposerState::Preparing { .. }
            | ProposerState::Proposing { .. } => {
                ctx.because(Why::IgnoredAccepted { from, ballot });
                return;
            }
        };
        match status {
            VoteResult::Won => {
                ctx.because(Why::Chosen { ballot, value: command.op.value() });
                self.stop(ctx);
                self.finish_with_chosen(ctx, command);
            }
            VoteResult::Pending | VoteResult::Lost => ctx.because(Why::CountOwn { from, ballot }),
        }
    }

    pub(super) fn on_nack(&mut self, ctx: &mut StepContext<'_>, from: NodeId, nack: &Nack) {
        let Nack { ballot, promised } = *nack;
        let tally = match &mut self.state {
            ProposerState::Preparing { ballot: own, promises, .. } if *own == ballot => promises,
            ProposerState::Proposing { ballot: own, accepts, .. } if *own == ballot => accepts,
            ProposerState::Idle
            | ProposerState::BackingOff
            | ProposerState::Preparing { .. }
            | ProposerState::Proposing { .. } => {
                ctx.because(Why::IgnoredNack { from, ballot });
                return;
            }
        };
        match tally.record(&ctx.config.rule, from, false) {
            VoteResult::Pending | VoteResult::Won => {
                ctx.because(Why::CountNack { from, ballot, promised });
            }
            VoteResult::Lost => {
                self.failed_rounds = self.failed_rounds.saturating_add(1);
                self.state = ProposerState::BackingOff;
                ctx.because(Why::BackOff { ballot, promised, lost: u32::from(self.failed_rounds) });
                ctx.set_timer(Timer::Retry, self.retry_timeout(ctx));
            }
        }
    }

    pub(super) fn on_retry(&mut self, ctx: &mut StepContext<'_>, disk: &mut Durable) {
        match self.state {
            ProposerState::Idle => {
                ctx.because(Why::IgnoredRetry {});
                return;
            }
            ProposerState::BackingOff => ctx.because(Why::TryAgain { heard: self.highest_seen_ballot }),
            ProposerState::Preparing { ballot, .. } => {
                self.failed_rounds = self.failed_rounds.saturating_add(1);
                ctx.because(Why::NoQuorumPromised { ballot });
            }
            ProposerState::Proposing { ballot, .. } => {
                self.failed_rounds = self.failed_rounds.saturating_add(1);
                ctx.because(Why::NoQuorumAccepted { ballot });
            }
        }
        self.start_round(ctx, disk);
    }

    /// Returns the range of the retry timeout. With backoff, the range widens after every failed round, so that one
    /// of two competing proposers gets far enough ahead (§2.4 suggests electing a distinguished proposer instead).
    fn retry_timeout(&self, ctx: &StepContext<'_>) -> SpanRange {
        let SpanRange { least, most } = ctx.config.settings.retry;
        let doublings =
            if ctx.config.settings.backoff { self.failed_rounds.min(BACKOFF_DOUBLINGS_MAX) } else { 0 };
        SpanRange { least, most: Span(most.0 << doublings) }
    }

    /// Stops proposing and replies to all waiting clients, now that the chosen value is known.
    pub(super) fn finish_with_chosen(&mut self, ctx: &mut StepContext<'_>, chosen: Command) {
        if self.state != ProposerState::Idle {
            ctx.because(Why::Stop { value: chosen.op.value() });
            self.stop(ctx);
        }
        for command in self.requests.drain(..) {
            ctx.reply(command.request, request_outcome(command, chosen));
        }
    }

    fn stop(&mut self, ctx: &mut StepContext<'_>) {
        self.state = ProposerState::Idle;
        self.failed_rounds = 0;
        ctx.cancel_timer(Timer::Retry);
    }
}
