//! The fixed properties of the protocol: its settings, and their names. The rest belongs to its clients and
//! to Raft.

use crate::inside::{joined_messages, joined_roles, joined_rules, joined_timers, quiet};
use crate::model::declare::{flaws, number, range, settings, span};
use crate::model::{
    ArgKind, Epoch, MessageWord, RoleWord, RuleWord, Source, Span, SpanRange, Spec, TimerWord,
};
use crate::papers;
use crate::{locking, raft};

/// The fixed properties of the lock service.
pub const SPEC: Spec = Spec {
    id: "lock-service",
    name: text!("name", "Lock service"),
    summary: text!(
        "summary",
        "Locks kept by a replicated log. Each grant is a lease with a token, a number that only grows; \
         the storage turns away whoever comes with an old one."
    ),
    sources: &[
        papers::LEASES,
        Source {
            by: "M. Burrows",
            title: "The Chubby Lock Service for Loosely-Coupled Distributed Systems, OSDI",
            year: 2006,
        },
        papers::LOCKING,
    ],
    epoch: Epoch { name: text!("epoch", "term or token"), kind: ArgKind::Number },
    phases: raft::SPEC.phases,
    must_meet: raft::SPEC.must_meet,
    roles: ROLES,
    messages: MESSAGES,
    rules: RULES,
    timers: TIMERS,
    settings: Set::SETTINGS,
    flaws: Flaws::FLAWS,
    byzantine: None,
};

const RULES: &[RuleWord] = &joined_rules::<{ locking::Why::WORDS.len() + raft::Why::WORDS.len() }>(
    locking::Why::WORDS,
    &quiet::<{ raft::Why::WORDS.len() }>(raft::Why::WORDS),
);
const MESSAGES: &[MessageWord] = &joined_messages::<
    { locking::Message::WORDS.len() + raft::SPEC.messages.len() },
>(locking::Message::WORDS, raft::SPEC.messages);
const TIMERS: &[TimerWord] = &joined_timers::<{ locking::Timer::WORDS.len() + raft::SPEC.timers.len() }>(
    locking::Timer::WORDS,
    raft::SPEC.timers,
);
const ROLES: &[RoleWord] = &joined_roles::<{ locking::Role::WORDS.len() + raft::SPEC.roles.len() }>(
    locking::Role::WORDS,
    raft::SPEC.roles,
);

settings! {
    /// What can be set.
    pub struct Set {
        /// How long a grant lasts unless it is prolonged.
        lease: Span = ("lease", "Lease", Timing, span(1..=60_000, 400)),
        /// How much earlier a client stops than its lease ends, as clocks do not run alike.
        margin: Span = ("margin", "Margin for clocks", Timing, span(0..=60_000, 10)),
        work: SpanRange = (locking::WORK),
        retry: SpanRange = (locking::RETRY),
        /// How long a server waits for a leader before it stands for election.
        election: SpanRange = ("election", "Election time-out", Timing, range(1..=60_000, 150..=300)),
        /// How often a leader makes itself heard.
        heartbeat: Span = ("heartbeat", "Heartbeat", Timing, span(1..=10_000, 50)),
        /// The token of a lock's first grant.
        first_token: u32 = ("first-token", "First token", Switch, number(1..=1_000_000, 1)),
    }
}

flaws! {
    /// Classic mistakes.
    pub struct Flaws {
        no_fencing = "no-fencing" "the storage does not look at tokens" breaks "mutual-exclusion",
        careless_release = "careless-release"
            "gives a lock back without asking whose it is" breaks "lease-exclusion",
        same_token = "same-token" "gives a client that asks anew the token that it had" breaks "tokens-rise",
        no_margin = "no-margin"
            "counts the whole lease from the moment it hears of it, without a margin" breaks "lease-exclusion",
    }
}
