//! The fixed properties of the protocol: its phases, roles, timers and settings, and their names.

use super::{Message, Why};
use crate::model::declare::{flaws, phases, range, roles, settings, switch, timers};
use crate::model::{ArgKind, Epoch, MeetRule, Source, SpanRange, Spec};

/// The fixed properties of the ABD register.
pub const SPEC: Spec = Spec {
    id: "abd",
    name: text!("name", "ABD register"),
    summary: text!(
        "summary",
        "An atomic register over messages, as if it were shared memory: whoever reads a value first sees \
         to it that a write quorum holds it. No leader and no consensus."
    ),
    sources: &[
        Source {
            by: "H. Attiya, A. Bar-Noy, D. Dolev",
            title: "Sharing Memory Robustly in Message-Passing Systems, JACM",
            year: 1995,
        },
        Source {
            by: "N. Lynch, A. Shvartsman",
            title: "Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged Broadcasts, FTCS",
            year: 1997,
        },
    ],
    epoch: Epoch { name: text!("epoch", "tag"), kind: ArgKind::Ballot },
    phases: PHASES,
    must_meet: &[MeetRule {
        a: READ,
        b: WRITE,
        why: text!(
            "apart.read-write",
            "an operation could ask a read quorum in which nobody holds what was written last: a read \
                 returns an old value, a write takes a tag that is too low"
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
    /// The phase in which replicas answer with their values and tags.
    pub READ = "read" "Read";
    /// The phase in which replicas store a value.
    pub WRITE = "write" "Write";
}

roles! {
    /// The roles of a node.
    pub enum Role {
        Idle = "idle" "idle" 0,
        Asking = "asking" "asking" 1,
        Storing = "storing" "storing" 1,
    }
}

timers! {
    /// Its timers.
    pub enum Timer {
        /// Asks replicas again that have not answered.
        Resend "ask again" Shown,
    }
}

settings! {
    /// What can be set.
    pub struct Set {
        /// How often a node asks those again that have not answered.
        resend: SpanRange = ("resend", "Ask again after", Timing, range(1..=10_000, 60..=80)),
        /// Only the first replica writes, and need not ask for tags: one round trip a write. Once weights
        /// were changed by hand it asks, as another may have written before it.
        single_writer: bool = ("single-writer", "Single writer", Switch, switch(false)),
        /// A read whose newest value a write quorum holds already does not store it again.
        fast_reads: bool = ("fast-reads", "Fast reads", Switch, switch(false)),
    }
}

flaws! {
    /// Classic mistakes.
    pub struct Flaws {
        no_write_back = "no-write-back" "A read does not write back" breaks "linearizable",
        trusts_own_tag = "trusts-own-tag"
            "A new single writer does not ask for the highest tag" breaks "linearizable",
    }
}
