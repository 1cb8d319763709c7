//! The protocol's specification: its phases, roles, timers and settings, and their names.

use super::{Message, Why};
use crate::model::declare::{flaws, phases, range, roles, settings, switch, timers};
use crate::model::{ArgKind, Epoch, MeetRule, Source, SpanRange, Spec};
use crate::papers;

/// The specification of CASPaxos.
pub const SPEC: Spec = Spec {
    id: "caspaxos",
    name: text!("name", "CASPaxos"),
    summary: text!(
        "summary",
        "Registers that anybody changes, compare-and-set among the ways, without a leader and without a \
         log: each change is applied to the state that Paxos' first phase brings back."
    ),
    sources: &[
        Source { by: "D. Rystsov", title: "CASPaxos: Replicated State Machines without logs", year: 2018 },
        papers::FLEXIBLE,
    ],
    epoch: Epoch { name: text!("epoch", "ballot"), kind: ArgKind::Ballot },
    phases: PHASES,
    must_meet: &[MeetRule {
        a: PREPARE,
        b: ACCEPT,
        why: text!(
            "apart.prepare-accept",
            "a proposer could prepare without hearing from anyone who accepted the last change, and \
                 its own would be made from an older state: the last change is lost"
        ),
    }],
    roles: Role::WORDS,
    messages: Message::WORDS,
    rules: Why::WORDS,
    timers: Timer::WORDS,
    settings: Set::SETTINGS,
    flaws: Flaws::FLAWS,
    byzantine: None,
};

phases! {
    /// The phase in which acceptors promise.
    pub PREPARE = "prepare" "Prepare";
    /// The phase in which acceptors accept.
    pub ACCEPT = "accept" "Accept";
}

roles! {
    /// A node's roles.
    pub enum Role {
        Idle = "idle" "idle" 0,
        Waiting = "waiting" "backing off" 1,
        Preparing = "preparing" "preparing" 1,
        Proposing = "proposing" "proposing" 2,
    }
}

timers! {
    /// Its timers.
    pub enum Timer {
        /// The proposer has waited long enough: for a quorum, or since it backed off.
        Retry "try again" Shown,
    }
}

settings! {
    /// What can be set.
    pub struct Set {
        /// How long a proposer waits for a quorum before it asks those who are silent again. After a
        /// conflict, so long or a multiple of it before it tries a higher ballot.
        retry: SpanRange = ("retry", "Retry after", Timing, range(1..=10_000, 60..=120)),
        /// An accept carries the next prepare: the same proposer's next change needs one round trip. Off:
        /// always two.
        piggyback: bool = ("piggyback", "One round trip", Switch, switch(true)),
        /// Acceptors say when they refuse. Without it, a proposer finds out by waiting.
        nack: bool = ("nack", "Conflicts are told", Switch, switch(true)),
    }
}

flaws! {
    /// Classic mistakes.
    pub struct Flaws {
        takes_first = "takes-first" "Changes the first state it hears of" breaks "change-chain",
    }
}
