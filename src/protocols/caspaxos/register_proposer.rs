//! The proposer's state for one register, and how a command changes the register.

use super::{Accept, Message, Prepare, Role, State};
use crate::model::{Ballot, Command, Key, NodeSet, Op, Outcome};
use crate::quorum::Tally;
use std::collections::VecDeque;

/// The maximum number of times that the backoff doubles. It is low because clients are waiting, and proposers often
/// lose repeatedly if all nodes must accept.
const BACKOFF_DOUBLINGS_MAX: u8 = 3;

/// The maximum number of times that a proposer doubles its limit on resending a request within one ballot.
const RESEND_DOUBLINGS_MAX: u8 = 3;
/// The number of times that silent acceptors are asked again in the same ballot before a higher one is tried.
const RESENDS_MAX: u8 = 2;

/// The proposer's state for one register.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct RegisterProposer {
    /// The client commands for this register in arrival order. The first is in progress unless the proposer is idle.
    pub(super) queue: VecDeque<Command>,
    pub(super) attempt: ProposerState,
    /// The ballot in which the first queued command's change was first proposed, if any.
    pub(super) first_proposed_in: Option<Ballot>,
    pub(super) highest_seen_ballot: Ballot,
    /// The highest ballot seen when the backoff began or was last extended, and the number of extensions.
    pub(super) backoff_extensions: (Ballot, u8),
    /// The number of consecutive failed rounds.
    pub(super) failed_rounds: u8,
    /// The number of retry timer ticks until the attempt is retried.
    pub(super) ticks_until_retry: u8,
    /// The number of times that silent acceptors were asked again in this phase of the attempt.
    pub(super) resend_count: u8,
    /// How often the resend limit was reached without any rejection. The limit doubles each time.
    pub(super) resend_doublings: u8,
    pub(super) piggybacked_prepare: Option<PiggybackedPrepare>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum ProposerState {
    #[default]
    Idle,
    /// Backs off before the next round.
    BackingOff,
    /// Paxos phase 1, in which the proposer collects promises.
    Preparing {
        ballot: Ballot,
        promises: Tally,
        /// The state of the highest ballot reported by the acceptors that promised.
        highest_accepted: State,
    },
    /// Paxos phase 2, in which the proposer waits for a quorum to accept the new state.
    Proposing {
        state: State,
        /// The reply to send to the client once a quorum has accepted.
        outcome: Outcome,
        /// The queue's length when the state was proposed. Reads that were already queued directly behind the
        /// command are answered from that state.
        queue_len_at_proposal: u32,
        accepts: Tally,
        next_prepare: Option<PiggybackedPrepare>,
    },
}

/// A ballot whose prepare was piggybacked on an `Accept` (§2.2.1).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct PiggybackedPrepare {
    pub(super) ballot: Ballot,
    pub(super) promises: Tally,
    /// The register state in the `Accept` message that carried this prepare. It is the newest state of every
    /// acceptor that promises this ballot.
    pub(super) state: State,
}

/// The outcome of a change that was proposed in an earlier ballot that failed.
pub(super) enum EarlierChangeOutcome {
    /// The latest state includes the change.
    TookEffect,
    /// The change is not an ancestor of the latest state, so no state derived from that one will include it.
    HadNoEffect,
    /// The latest state does not reveal whether the change took effect.
    Unknown,
}

impl RegisterProposer {
    /// Determines from `state` whether `command`, first proposed in ballot `sent`, took effect.
    pub(super) fn earlier_change_outcome(
        state: &State,
        command: &Command,
        sent: Ballot,
    ) -> EarlierChangeOutcome {
        if state.by == command.request || state.before == command.request {
            EarlierChangeOutcome::TookEffect
        } else if state.ballot < sent || state.from < sent {
            EarlierChangeOutcome::HadNoEffect
        } else {
            EarlierChangeOutcome::Unknown
        }
    }

    pub(super) fn ballot(&self) -> Option<Ballot> {
        match &self.attempt {
            ProposerState::Idle | ProposerState::BackingOff => None,
            ProposerState::Preparing { ballot, .. } => Some(*ballot),
            ProposerState::Proposing { state, .. } => Some(state.ballot),
        }
    }

    /// Returns the current phase's request and the acceptors that have not replied. Returns `None` if there is no
    /// request, or if resending is pointless because a higher ballot has been seen.
    pub(super) fn request_to_resend(&self, key: Key, acceptors: NodeSet) -> Option<(Message, NodeSet)> {
        let (message, tally): (Message, _) = match &self.attempt {
            ProposerState::Idle | ProposerState::BackingOff => return None,
            ProposerState::Preparing { ballot, promises, .. } => {
                (Prepare { key, ballot: *ballot }.into(), promises)
            }
            ProposerState::Proposing { state, accepts, next_prepare: next, .. } => {
                let next = next.as_ref().map_or(Ballot::ZERO, |next| next.ballot);
                (Accept { key, state: *state, next }.into(), accepts)
            }
        };
        let (_, own) = message.key_and_highest_ballot();
        (self.highest_seen_ballot <= own).then(|| (message, acceptors.minus(tally.yes()).minus(tally.no())))
    }

    /// Returns whether another resend is allowed in this ballot, and counts it. With `nacks_enabled`, silence
    /// indicates slow links or disks, which a higher ballot would not fix, so reaching the limit raises it.
    pub(super) fn try_count_resend(&mut self, nacks_enabled: bool) -> bool {
        let repeats = self.resend_count < RESENDS_MAX << self.resend_doublings;
        if repeats {
            self.resend_count += 1;
        } else if nacks_enabled {
            self.resend_doublings = (self.resend_doublings + 1).min(RESEND_DOUBLINGS_MAX);
        }
        repeats
    }

    pub(super) fn role(&self) -> Role {
        match &self.attempt {
            ProposerState::Idle => Role::Idle,
            ProposerState::BackingOff => Role::Waiting,
            ProposerState::Preparing { .. } => Role::Preparing,
            ProposerState::Proposing { .. } => Role::Proposing,
        }
    }
}

/// Applies a command to `state`, and returns the new state and the reply for the client.
pub(super) fn apply_command(command: &Command, state: &State, ballot: Ballot) -> (State, Outcome) {
    let same = State { ballot, from: state.ballot, before: state.by, ..*state };
    let set = |value| State { by: command.request, value: Some(value), ..same };
    if let Op::Write { value, .. } = command.op {
        (set(value), Outcome::Done)
    } else if let Op::Cas { expect, value, .. } = command.op {
        if state.value == Some(expect) { (set(value), Outcome::Done) } else { (same, Outcome::Differs) }
    } else {
        (same, Outcome::Value(state.value))
    }
}

/// Returns the number of retry timer ticks to wait after a failed ballot. The result is pseudo-random, with a bound
/// that doubles after each consecutive failure, so that one competing proposer gets far enough ahead. The ballot is
/// the seed, because it is unique to the proposer.
pub(super) fn backoff_ticks(ballot: Ballot, lost: u8) -> u8 {
    let random = u64::from(ballot.bits()).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 56;
    (random & ((1 << lost.min(BACKOFF_DOUBLINGS_MAX)) - 1)) as u8
}
