//! The fixed properties of the protocol: its phases, roles, timers and settings, and their names.

use super::{Message, Why};
use crate::model::declare::{flaws, number, phases, range, roles, settings, switch, timers};
use crate::model::{ArgKind, Epoch, MeetRule, Source, SpanRange, Spec};
use crate::papers;

/// The fixed properties of the weighted vote.
pub const SPEC: Spec = Spec {
    id: "vote",
    name: text!("name", "Weighted vote"),
    summary: text!(
        "summary",
        "A coordinator asks, every node answers yes or no, and the weights decide. The smallest protocol, \
         and not yet consensus: when the coordinator dies, the voters are left in doubt."
    ),
    sources: &[
        papers::WEIGHTED,
        Source {
            by: "R. H. Thomas",
            title: "A Majority Consensus Approach to Concurrency Control, TODS",
            year: 1979,
        },
        papers::DATABASES,
    ],
    epoch: Epoch { name: text!("epoch", "motion"), kind: ArgKind::Ballot },
    phases: PHASES,
    must_meet: &[MeetRule {
        a: DECIDE,
        b: DECIDE,
        why: text!(
            "apart.decide-decide",
            "two motions that exclude each other could both be carried, by voters who have nothing to \
                 do with each other"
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
    /// The only phase.
    pub DECIDE = "decide" "Decide";
}

// A role has a name for claims, a name for people, and a rank: from 0 for an ordinary node to 3 for a lasting leader.
roles! {
    /// The roles of a node.
    pub enum Role {
        Idle = "idle" "idle" 0,
        Coordinating = "coordinating" "coordinating" 2,
        InDoubt = "in-doubt" "in doubt" 1,
        Carried = "carried" "knows: carried" 0,
        Rejected = "rejected" "knows: rejected" 0,
    }
}

// A timer has a label, and is `Shown` as an arc around its node, or `Hidden`.
timers! {
    /// Its timers.
    pub enum Timer {
        /// The coordinator asks again.
        Retry "ask again" Shown,
        /// A voter in doubt asks the other nodes.
        Doubt "ask around" Shown,
    }
}

// A setting has a name for documents, a name for people, a heading in the page, and its limits and default.
settings! {
    /// What can be set.
    pub struct Set {
        /// How long a coordinator waits for votes before it asks everybody again.
        retry: SpanRange = ("retry", "Ask again after", Timing, range(1..=60_000, 100..=200)),
        /// How long a voter waits for the outcome before it asks the others for it.
        doubt: SpanRange = ("doubt", "Inquire after", Timing, range(1..=60_000, 300..=600)),
        /// How many nodes vote no, from the last on.
        no_voters: u32 = ("no_voters", "Vote no", Switch, number(0..=101, 2)),
        /// They vote no on b, d, f… only, and yes on a, c, e…
        picky: bool = ("picky", "Only against some", Switch, switch(false)),
    }
}

flaws! {
    /// Classic mistakes.
    pub struct Flaws {
        counts_heads = "counts-heads" "Counts heads instead of weights" breaks "decision-backed",
        counts_twice = "counts-twice" "Counts a repeated answer twice" breaks "decision-backed",
    }
}
