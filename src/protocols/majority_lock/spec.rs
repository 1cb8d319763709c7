//! Declares the majority lock's quorum phase, settings and flaws. Its messages and timers come from the shared
//! locking code.

use super::Why;
use crate::inside::joined;
use crate::locking;
use crate::model::declare::{flaws, phases, roles, settings, span};
use crate::model::{
    ArgKind, Citation, EpochSpec, OverlapRequirement, RoleSpec, RuleSpec, Span, SpanRange, Spec,
};
use crate::papers;

/// The static description of the majority lock.
pub(crate) const SPEC: Spec = Spec {
    summary: text!(
        "summary",
        "A client holds the lock if it has leases from a quorum of independent servers (Redlock). This is \
         safe only if clock drift, pauses and delays stay small."
    ),
    sources: &[
        Citation {
            by: "S. Sanfilippo",
            title: "Distributed Locks with Redis (the Redlock algorithm), Redis documentation",
            year: 2014,
        },
        papers::DISTRIBUTED_LOCKING,
        papers::LEASES,
    ],
    epoch: EpochSpec { name: text!("epoch", "lease"), kind: ArgKind::Number },
    phases: PHASES,
    must_meet: &[OverlapRequirement {
        a: ACQUIRE,
        b: ACQUIRE,
        why: text!("apart.acquire-acquire", "two clients can be granted the lock at the same time"),
    }],
    roles: ROLES,
    messages: locking::Message::WORDS,
    rules: RULE_DESCRIPTIONS,
    timers: locking::Timer::WORDS,
    settings: Set::SETTINGS,
    flaws: Flaws::FLAWS,
    rounds: &[&super::rounds::ROUNDS, &locking::rounds::ROUNDS],
    ..Spec::named("majority-lock", text!("name", "Majority lock"))
};

const RULE_DESCRIPTIONS: &[RuleSpec] =
    &joined::<_, { locking::Why::WORDS.len() + Why::WORDS.len() }>(locking::Why::WORDS, Why::WORDS);
const ROLES: &[RoleSpec] = &joined::<_, { locking::Role::WORDS.len() + Granting::WORDS.len() }>(
    locking::Role::WORDS,
    Granting::WORDS,
);

phases! {
    /// The phase in which servers grant.
    pub ACQUIRE = "acquire" "Acquire";
}

roles! {
    /// The role of a node that grants locks. The roles of clients and storage come first.
    pub enum Granting {
        Server = "server" "lock server" 0,
    }
}

settings! {
    /// What can be set.
    pub struct Set {
        /// How long a lease from a server lasts.
        lease: Span = ("lease", "Lease", Timing, span(1..=60_000, 400)),
        /// How long before its lease expires a client stops using it, to allow for clock drift.
        margin: Span = ("margin", "Clock drift margin", Timing, span(0..=60_000, 10)),
        work: SpanRange = (locking::WORK),
        retry: SpanRange = (locking::RETRY),
    }
}

flaws! {
    /// Classic mistakes.
    pub struct Flaws {
        careless_release = "careless-release"
            "releases a lock without checking its owner" breaks "lease-exclusion",
        late_writes = "late-writes" "resends a write after the lease has expired" breaks "no-late-writes",
        no_margin = "no-margin"
            "times the lease from the last grant, with no drift margin" breaks "lease-exclusion",
    }
}
