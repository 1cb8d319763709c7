//! Declares the lock service's settings and flaws. Its other tables come from the shared locking code and from Raft.

use crate::inside::{demote_notable_rules, joined};
use crate::model::declare::{flaws, number, range, settings, span};
use crate::model::{
    ArgKind, Citation, EpochSpec, MessageSpec, RoleSpec, RuleSpec, Span, SpanRange, Spec, TimerSpec,
};
use crate::papers;
use crate::{locking, raft};

/// The static description of the lock service.
pub(crate) const SPEC: Spec = Spec {
    summary: text!(
        "summary",
        "A lock service built on a replicated log. Each lock is granted with a lease and an increasing \
         fencing token, and the storage server rejects requests with a stale token."
    ),
    sources: &[
        papers::LEASES,
        Citation {
            by: "M. Burrows",
            title: "The Chubby Lock Service for Loosely-Coupled Distributed Systems, OSDI",
            year: 2006,
        },
        papers::DISTRIBUTED_LOCKING,
    ],
    epoch: EpochSpec { name: text!("epoch", "term or token"), kind: ArgKind::Number },
    phases: raft::SPEC.phases,
    must_meet: raft::SPEC.must_meet,
    roles: ROLES,
    messages: MESSAGES,
    rules: RULE_DESCRIPTIONS,
    timers: TIMERS,
    settings: Set::SETTINGS,
    flaws: Flaws::FLAWS,
    rounds: &[&locking::rounds::ROUNDS, &locking::rounds::TOKEN_NOTES, &raft::rounds::ROUNDS],
    ..Spec::named("lock-service", text!("name", "Lock service"))
};

const RULE_DESCRIPTIONS: &[RuleSpec] = &joined::<_, { locking::Why::WORDS.len() + raft::Why::WORDS.len() }>(
    locking::Why::WORDS,
    &demote_notable_rules::<{ raft::Why::WORDS.len() }>(raft::Why::WORDS),
);
const MESSAGES: &[MessageSpec] = &joined::<_, { locking::Message::WORDS.len() + raft::SPEC.messages.len() }>(
    locking::Message::WORDS,
    raft::SPEC.messages,
);
const TIMERS: &[TimerSpec] = &joined::<_, { locking::Timer::WORDS.len() + raft::SPEC.timers.len() }>(
    locking::Timer::WORDS,
    raft::SPEC.timers,
);
const ROLES: &[RoleSpec] = &joined::<_, { locking::Role::WORDS.len() + raft::SPEC.roles.len() }>(
    locking::Role::WORDS,
    raft::SPEC.roles,
);

settings! {
    /// What can be set.
    pub struct Set {
        /// How long a lease lasts unless it is renewed.
        lease: Span = ("lease", "Lease", Timing, span(1..=60_000, 400)),
        /// How long before its lease expires a client stops using it, to allow for clock drift.
        margin: Span = ("margin", "Clock drift margin", Timing, span(0..=60_000, 10)),
        work: SpanRange = (locking::WORK),
        retry: SpanRange = (locking::RETRY),
        /// How long a server waits to hear from a leader before it starts an election.
        election: SpanRange = ("election", "Election timeout", Timing, range(1..=60_000, 150..=300)),
        /// How often the leader sends heartbeats.
        heartbeat: Span = ("heartbeat", "Heartbeat", Timing, span(1..=10_000, 50)),
        /// The fencing token issued the first time that a lock is granted.
        first_token: u32 = ("first-token", "First token", Switch, number(1..=1_000_000, 1)),
    }
}

flaws! {
    /// Classic mistakes.
    pub struct Flaws {
        no_fencing = "no-fencing" "the storage server does not check fencing tokens" breaks "mutual-exclusion",
        careless_release = "careless-release"
            "releases a lock without checking its owner" breaks "lease-exclusion",
        same_token = "same-token" "reuses the token when the holder requests the lock again" breaks "tokens-rise",
        no_margin = "no-margin"
            "times the lease from when the reply arrives, with no drift margin" breaks "lease-exclusion",
    }
}
