//! The proposer role, which tries ballots until a quorum promises and a quorum accepts.

use super::{
    ACCEPT, Accept, Durable, Nack, PREPARE, Prepare, Promise, Role, Timer, Turn, Why, Write, outcome,
};
use crate::model::{Ballot, Command, Gathering, NodeId, Op, Outcome, Span, SpanRange};
use crate::quorum::{Standing, Tally};

/// The maximum number of times that the backoff doubles.
const DOUBLINGS_MAX: u8 = 4;

/// The proposer's state. Its pending client requests are lost in a crash.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Proposer {
    /// The client requests that are waiting for the outcome. The first write supplies the proposer's own value.
    requests: Vec<Command>,
    /// The highest ballot that the proposer has heard of.
    heard: Ballot,
    /// The number of failed rounds in a row.
    lost: u8,
    attempt: Attempt,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Attempt {
    Idle,
    /// The proposer backs off before the next round.
    Waiting,
    /// The proposer is collecting promises (phase 1).
    Preparing {
        ballot: Ballot,
        promises: Tally,
        /// The proposal with the highest ballot in the promises.
        highest: Option<(Ballot, Command)>,
        /// The number of clients that were waiting when the ballot began.
        asked: usize,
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
    pub(super) fn boot(turn: &Turn<'_>, promised: Ballot) -> Self {
        let heard = if turn.config.flaws.reuses_ballot { Ballot::ZERO } else { promised };
        Self { requests: Vec::new(), heard, lost: 0, attempt: Attempt::Idle }
    }

    pub(super) fn heard(&mut self, ballot: Ballot) {
        self.heard = self.heard.max(ballot);
    }

    pub(super) fn is_idle(&self) -> bool {
        self.attempt == Attempt::Idle
    }

    pub(super) const fn ballot(&self) -> Option<Ballot> {
        match &self.attempt {
            Attempt::Idle | Attempt::Waiting => None,
            Attempt::Preparing { ballot, .. } | Attempt::Proposing { ballot, .. } => Some(*ballot),
        }
    }

    pub(super) const fn proposed(&self) -> Option<(Ballot, Command)> {
        match &self.attempt {
            Attempt::Proposing { ballot, command, .. } => Some((*ballot, *command)),
            Attempt::Idle | Attempt::Waiting | Attempt::Preparing { .. } => None,
        }
    }

    pub(super) const fn role(&self) -> Role {
        match &self.attempt {
            Attempt::Idle => Role::Idle,
            Attempt::Waiting => Role::Waiting,
            Attempt::Preparing { .. } => Role::Preparing,
            Attempt::Proposing { .. } => Role::Proposing,
        }
    }

    pub(super) fn gathering(&self) -> Option<Gathering> {
        let (ballot, tally) = match &self.attempt {
            Attempt::Idle | Attempt::Waiting => return None,
            Attempt::Preparing { ballot, promises, .. } => (ballot, promises),
            Attempt::Proposing { ballot, accepts, .. } => (ballot, accepts),
        };
        let phase = tally.phase() as u8;
        Some(Gathering { phase, epoch: ballot.bits(), yes: tally.yes(), no: tally.no() })
    }

    pub(super) fn wanted(&self) -> Option<crate::model::Value> {
        self.requests.iter().find_map(|command| command.op.value())
    }

    pub(super) fn waiting(&self) -> u32 {
        self.requests.len() as u32
    }

    pub(super) const fn lost(&self) -> u32 {
        self.lost as u32
    }

    /// Adds a request to the pending requests unless it is a duplicate.
    pub(super) fn note(&mut self, command: Command) {
        if !self.requests.contains(&command) {
            self.requests.push(command);
        }
    }

    pub(super) fn on_request(&mut self, turn: &mut Turn<'_>, disk: &mut Durable, command: Command) {
        self.note(command);
        match (&self.attempt, command.op.value()) {
            (Attempt::Idle, Some(value)) => {
                turn.because(Why::WantToPropose { value });
                self.start_round(turn, disk);
            }
            (Attempt::Idle, None) => {
                turn.because(Why::ReadByProposing {});
                self.start_round(turn, disk);
            }
            (_, value) => turn.because(Why::WaitForOutcome { value }),
        }
    }

    /// Starts a ballot only to find out whether a value has been chosen (Paxos Made Simple §2.3).
    pub(super) fn find_out(&mut self, turn: &mut Turn<'_>, disk: &mut Durable) {
        turn.because(Why::ProposeToLearn {});
        self.start_round(turn, disk);
    }

    /// Starts phase 1(a). The round is persisted before any other node sees the ballot.
    fn start_round(&mut self, turn: &mut Turn<'_>, disk: &mut Durable) {
        let round = disk.round.max(self.heard.round()).saturating_add(1);
        let ballot = Ballot::new(round, turn.me);
        turn.persist(disk, Write::Round(round));
        let (promises, asked) = (Tally::new(PREPARE), self.requests.len());
        self.attempt = Attempt::Preparing { ballot, promises, highest: None, asked };
        turn.because(Why::StartBallot { ballot });
        turn.set_timer(Timer::Retry, self.patience(turn));
        turn.tell(turn.config.acceptors, Prepare { ballot });
    }

    pub(super) fn on_promise(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Durable,
        from: NodeId,
        promise: &Promise,
    ) {
        let Promise { ballot, accepted } = *promise;
        let (promises, highest, asked) = match &mut self.attempt {
            Attempt::Preparing { ballot: own, promises, highest, asked } if *own == ballot => {
                (promises, highest, *asked)
            }
            Attempt::Idle | Attempt::Waiting | Attempt::Preparing { .. } | Attempt::Proposing { .. } => {
                turn.because(Why::IgnoredPromise { from, ballot });
                return;
            }
        };
        if !turn.config.flaws.ignores_accepted {
            *highest = (*highest).max(accepted);
        }
        let (standing, highest) = (promises.record(&turn.config.rule, from, true), *highest);
        match (standing, accepted) {
            (Standing::Won, _) => self.propose(turn, disk, ballot, highest, asked),
            (Standing::Pending | Standing::Lost, None) => {
                turn.because(Why::CountPromise { from, ballot });
            }
            (Standing::Pending | Standing::Lost, Some((earlier, command))) => {
                let value = command.op.value();
                turn.because(Why::CountReport { from, ballot, earlier, value });
            }
        }
    }

    /// Starts phase 2(a) by proposing the highest-ballot value reported in the promises, or a client's value if
    /// none was reported (invariant P2c).
    fn propose(
        &mut self,
        turn: &mut Turn<'_>,
        disk: &mut Durable,
        ballot: Ballot,
        highest: Option<(Ballot, Command)>,
        asked: usize,
    ) {
        let own = self.requests.iter().find(|command| command.op.value().is_some()).copied();
        let command = match (highest, own) {
            (Some((earlier, command)), _) => {
                turn.because(Why::AdoptEarlier { ballot, earlier, value: command.op.value() });
                command
            }
            (None, Some(command)) => {
                let value = command.op.value();
                turn.because(match turn.config.flaws.ignores_accepted {
                    true => Why::ProposeBlindly { ballot, value },
                    false => Why::ProposeOwn { ballot, value },
                });
                command
            }
            (None, None) => return self.answer_nothing(turn, disk, ballot, asked),
        };
        let accepts = Tally::new(ACCEPT);
        self.attempt = Attempt::Proposing { ballot, command, accepts };
        turn.set_timer(Timer::Retry, self.patience(turn));
        turn.tell(turn.config.acceptors, Accept { ballot, command });
    }

    /// Replies to pending reads that no value is chosen, because the quorum had accepted nothing when it promised.
    /// This is valid only for reads that arrived before the ballot began. A later client may know of a value chosen
    /// since then, so its read needs a new ballot.
    fn answer_nothing(&mut self, turn: &mut Turn<'_>, disk: &mut Durable, ballot: Ballot, asked: usize) {
        turn.because(Why::NothingToPropose { ballot });
        self.stop(turn);
        let late = self.requests.len() - asked;
        let told = if turn.config.flaws.answers_latecomers { self.requests.len() } else { asked };
        for command in self.requests.drain(..told) {
            debug_assert!(matches!(command.op, Op::Read { .. }), "a write has a value to propose");
            turn.reply(command.request, Outcome::Value(None));
        }
        if late > 0 {
            turn.because(match turn.config.flaws.answers_latecomers {
                true => Why::AnswerLatecomers { ballot, late: late as u32 },
                false => Why::AskForLatecomers { ballot, late: late as u32 },
            });
        }
        if !self.requests.is_empty() {
            self.start_round(turn, disk);
        }
    }

    /// Counts an acceptance of this proposer's own proposal.
    pub(super) fn on_accepted(&mut self, turn: &mut Turn<'_>, from: NodeId, ballot: Ballot) {
        let (command, standing) = match &mut self.attempt {
            Attempt::Proposing { ballot: own, command, accepts } if *own == ballot => {
                (*command, accepts.record(&turn.config.rule, from, true))
            }
            Attempt::Idle | Attempt::Waiting | Attempt::Preparing { .. } | Attempt::Proposing { .. } => {
                turn.because(Why::IgnoredAccepted { from, ballot });
                return;
            }
        };
        match standing {
            Standing::Won => {
                turn.because(Why::Chosen { ballot, value: command.op.value() });
                self.stop(turn);
                self.settle(turn, command);
            }
            Standing::Pending | Standing::Lost => turn.because(Why::CountOwn { from, ballot }),
        }
    }

    pub(super) fn on_nack(&mut self, turn: &mut Turn<'_>, from: NodeId, nack: &Nack) {
        let Nack { ballot, promised } = *nack;
        let tally = match &mut self.attempt {
            Attempt::Preparing { ballot: own, promises, .. } if *own == ballot => promises,
            Attempt::Proposing { ballot: own, accepts, .. } if *own == ballot => accepts,
            Attempt::Idle | Attempt::Waiting | Attempt::Preparing { .. } | Attempt::Proposing { .. } => {
                turn.because(Why::IgnoredNack { from, ballot });
                return;
            }
        };
        match tally.record(&turn.config.rule, from, false) {
            Standing::Pending | Standing::Won => {
                turn.because(Why::CountNack { from, ballot, promised });
            }
            Standing::Lost => {
                self.lost = self.lost.saturating_add(1);
                self.attempt = Attempt::Waiting;
                turn.because(Why::BackOff { ballot, promised, lost: u32::from(self.lost) });
                turn.set_timer(Timer::Retry, self.patience(turn));
            }
        }
    }

    pub(super) fn on_retry(&mut self, turn: &mut Turn<'_>, disk: &mut Durable) {
        match self.attempt {
            Attempt::Idle => {
                turn.because(Why::IgnoredRetry {});
                return;
            }
            Attempt::Waiting => turn.because(Why::TryAgain { heard: self.heard }),
            Attempt::Preparing { ballot, .. } => {
                self.lost = self.lost.saturating_add(1);
                turn.because(Why::NoQuorumPromised { ballot });
            }
            Attempt::Proposing { ballot, .. } => {
                self.lost = self.lost.saturating_add(1);
                turn.because(Why::NoQuorumAccepted { ballot });
            }
        }
        self.start_round(turn, disk);
    }

    /// Returns the range of the retry timeout. With backoff, the range widens after every failed round, so that one
    /// of two competing proposers gets far enough ahead (§2.4 suggests electing a distinguished proposer instead).
    fn patience(&self, turn: &Turn<'_>) -> SpanRange {
        let SpanRange { least, most } = turn.config.set.retry;
        let doublings = if turn.config.set.backoff { self.lost.min(DOUBLINGS_MAX) } else { 0 };
        SpanRange { least, most: Span(most.0 << doublings) }
    }

    /// Stops proposing and replies to all waiting clients, now that the chosen value is known.
    pub(super) fn settle(&mut self, turn: &mut Turn<'_>, chosen: Command) {
        if self.attempt != Attempt::Idle {
            turn.because(Why::Stop { value: chosen.op.value() });
            self.stop(turn);
        }
        for command in self.requests.drain(..) {
            turn.reply(command.request, outcome(command, chosen));
        }
    }

    fn stop(&mut self, turn: &mut Turn<'_>) {
        self.attempt = Attempt::Idle;
        self.lost = 0;
        turn.cancel_timer(Timer::Retry);
    }
}
