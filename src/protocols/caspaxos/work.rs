//! The proposer's state for one register, and how a command changes the register.

use super::{Accept, Message, Prepare, Role, State};
use crate::model::{Ballot, Command, Key, NodeSet, Op, Outcome};
use crate::quorum::Tally;
use std::collections::VecDeque;

/// The maximum number of times that the backoff doubles. It is low because clients are waiting, and proposers often
/// lose repeatedly if all nodes must accept.
const DOUBLINGS_MAX: u8 = 3;

/// The maximum number of times that a proposer doubles its limit on resending a request within one ballot.
const SLOW_MAX: u8 = 3;
/// The number of times that silent acceptors are asked again in the same ballot before a higher one is tried.
const REPEATS_MAX: u8 = 2;

/// The proposer's state for one register.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Work {
    /// The client commands for this register in arrival order. The first is in progress unless the proposer is idle.
    pub(super) queue: VecDeque<Command>,
    pub(super) attempt: Attempt,
    /// The ballot in which the first queued command's change was first proposed, if any.
    pub(super) sent: Option<Ballot>,
    pub(super) heard: Ballot,
    /// The highest ballot seen when the backoff began or was last extended, and the number of extensions.
    pub(super) passing: (Ballot, u8),
    /// The number of consecutive failed rounds.
    pub(super) lost: u8,
    /// The number of retry timer ticks until the attempt is retried.
    pub(super) timeouts: u8,
    /// The number of times that silent acceptors were asked again in this phase of the attempt.
    pub(super) repeats: u8,
    /// How often the resend limit was reached without any rejection. The limit doubles each time.
    pub(super) slow: u8,
    pub(super) ready: Option<Ready>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum Attempt {
    #[default]
    Idle,
    /// Backs off before the next round.
    Waiting,
    /// Paxos phase 1, in which the proposer collects promises.
    Preparing {
        ballot: Ballot,
        promises: Tally,
        /// The state of the highest ballot reported by the acceptors that promised.
        highest: State,
    },
    /// Paxos phase 2, in which the proposer waits for a quorum to accept the new state.
    Proposing {
        state: State,
        /// The reply to send to the client once a quorum has accepted.
        outcome: Outcome,
        /// The queue's length when the state was proposed. Reads that were already queued directly behind the
        /// command are answered from that state.
        asked: u32,
        accepts: Tally,
        next: Option<Ready>,
    },
}

/// A ballot whose prepare was piggybacked on an `Accept` (§2.2.1).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Ready {
    pub(super) ballot: Ballot,
    pub(super) promises: Tally,
    /// The register state in the `Accept` message that carried this prepare. It is the newest state of every
    /// acceptor that promises this ballot.
    pub(super) state: State,
}

/// The outcome of a change that was proposed in an earlier ballot that failed.
pub(super) enum Fate {
    /// The latest state includes the change.
    TookEffect,
    /// The change is not an ancestor of the latest state, so no state derived from that one will include it.
    HadNoEffect,
    /// The latest state does not reveal whether the change took effect.
    Unknown,
}

impl Work {
    /// Determines from `state` whether `command`, first proposed in ballot `sent`, took effect.
    pub(super) fn fate(state: &State, command: &Command, sent: Ballot) -> Fate {
        if state.by == command.request || state.before == command.request {
            Fate::TookEffect
        } else if state.ballot < sent || state.from < sent {
            Fate::HadNoEffect
        } else {
            Fate::Unknown
        }
    }

    pub(super) fn ballot(&self) -> Option<Ballot> {
        match &self.attempt {
            Attempt::Idle | Attempt::Waiting => None,
            Attempt::Preparing { ballot, .. } => Some(*ballot),
            Attempt::Proposing { state, .. } => Some(state.ballot),
        }
    }

    /// Returns the current phase's request and the acceptors that have not replied. Returns `None` if there is no
    /// request, or if resending is pointless because a higher ballot has been seen.
    pub(super) fn unanswered(&self, key: Key, acceptors: NodeSet) -> Option<(Message, NodeSet)> {
        let (message, tally): (Message, _) = match &self.attempt {
            Attempt::Idle | Attempt::Waiting => return None,
            Attempt::Preparing { ballot, promises, .. } => {
                (Prepare { key, ballot: *ballot }.into(), promises)
            }
            Attempt::Proposing { state, accepts, next, .. } => {
                let next = next.as_ref().map_or(Ballot::ZERO, |next| next.ballot);
                (Accept { key, state: *state, next }.into(), accepts)
            }
        };
        let (_, own) = message.about();
        (self.heard <= own).then(|| (message, acceptors.minus(tally.yes()).minus(tally.no())))
    }

    /// Returns whether another resend is allowed in this ballot, and counts it. With `nacks_enabled`, silence
    /// indicates slow links or disks, which a higher ballot would not fix, so reaching the limit raises it.
    pub(super) fn repeats(&mut self, told: bool) -> bool {
        let repeats = self.repeats < REPEATS_MAX << self.slow;
        if repeats {
            self.repeats += 1;
        } else if told {
            self.slow = (self.slow + 1).min(SLOW_MAX);
        }
        repeats
    }

    pub(super) fn role(&self) -> Role {
        match &self.attempt {
            Attempt::Idle => Role::Idle,
            Attempt::Waiting => Role::Waiting,
            Attempt::Preparing { .. } => Role::Preparing,
            Attempt::Proposing { .. } => Role::Proposing,
        }
    }
}

/// Applies a command to `state`, and returns the new state and the reply for the client.
pub(super) fn applied(command: &Command, state: &State, ballot: Ballot) -> (State, Outcome) {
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
pub(super) fn stand_back(ballot: Ballot, lost: u8) -> u8 {
    let die = u64::from(ballot.bits()).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 56;
    (die & ((1 << lost.min(DOUBLINGS_MAX)) - 1)) as u8
}
