//! A proposer's work on one register, and the application of a change function to a state.

use super::{Accept, Message, Prepare, Role, State};
use crate::model::{Ballot, Command, Key, NodeSet, Op, Outcome};
use crate::quorum::Tally;
use std::collections::VecDeque;

/// The most doublings of the back-off: clients wait, and proposers often lose repeatedly if all nodes must accept.
const DOUBLINGS_MAX: u8 = 3;

/// The most doublings of the number of allowed repeats.
const SLOW_MAX: u8 = 3;
/// The number of times that silent acceptors are asked again in the same ballot before a higher one is tried.
const REPEATS_MAX: u8 = 2;

/// A proposer's work on one register.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Work {
    /// The waiting commands, in order; the first is under way unless the attempt is idle.
    pub(super) queue: VecDeque<Command>,
    pub(super) attempt: Attempt,
    /// The first ballot in which the first command's change was sent to be accepted, if it was.
    pub(super) sent: Option<Ballot>,
    /// The highest ballot heard of.
    pub(super) heard: Ballot,
    /// The highest ballot heard of when it began to wait, and how often it has let newer ones pass since.
    pub(super) passing: (Ballot, u8),
    /// Rounds that came to nothing, in a row.
    pub(super) lost: u8,
    /// The number of time-outs left before the proposer acts on the attempt.
    pub(super) timeouts: u8,
    /// The number of times that silent acceptors were asked again in this phase of the attempt.
    pub(super) repeats: u8,
    /// The number of times that the repeats ran out although no acceptor had refused; each doubles their limit.
    pub(super) slow: u8,
    pub(super) ready: Option<Ready>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) enum Attempt {
    #[default]
    Idle,
    /// Backs off before the next round.
    Waiting,
    /// Phase 1.
    Preparing {
        ballot: Ballot,
        promises: Tally,
        /// The state of the highest ballot reported by the acceptors that promised.
        highest: State,
    },
    /// Phase 2.
    Proposing {
        state: State,
        /// The client's answer once a quorum has accepted.
        outcome: Outcome,
        /// The queue's length when the state was sent: reads among these that directly follow are answered from it.
        asked: u32,
        accepts: Tally,
        next: Option<Ready>,
    },
}

/// A ballot whose prepare rode along with an accept (§2.2.1).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Ready {
    pub(super) ballot: Ballot,
    pub(super) promises: Tally,
    /// The state that was accepted then: the highest among the acceptors that promise.
    pub(super) state: State,
}

/// The fate of a change that was sent earlier in a ballot that was lost.
pub(super) enum Fate {
    /// The latest state includes the change.
    TookEffect,
    /// It is no ancestor of the state, and never will be of another made from that.
    HadNoEffect,
    /// Nobody can tell.
    Unknown,
}

impl Work {
    /// The fate, judging by a state, of a change that `command` asked for and that was first sent in `sent`.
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

    /// The message of the phase that the attempt is in, and the acceptors that have not answered it; `None` if asking
    /// again is in vain, as a ballot above the attempt's own was heard of.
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

    /// Whether silent acceptors are asked once more in the same ballot. `told`: whether acceptors report refusals.
    /// Silence is slowness then, of links or disks, and a higher ballot would not be faster.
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

/// The state that a change function makes from `state`, and the client's answer.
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

/// The number of time-outs that a proposer waits after losing its ballot: any number below a bound that doubles with
/// every round lost in a row, so that one of the competing proposers gets far enough ahead. The ballot is the die, as
/// no two proposers have the same.
pub(super) fn stand_back(ballot: Ballot, lost: u8) -> u8 {
    let die = u64::from(ballot.bits()).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 56;
    (die & ((1 << lost.min(DOUBLINGS_MAX)) - 1)) as u8
}
