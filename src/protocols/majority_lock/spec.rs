//! The fixed properties of the protocol: its phase and settings, and their names. The rest belongs to its
//! clients.

use super::Why;
use crate::inside::{joined_roles, joined_rules};
use crate::locking;
use crate::model::declare::{flaws, phases, roles, settings, span};
use crate::model::{ArgKind, Epoch, MeetRule, RoleWord, RuleWord, Source, Span, SpanRange, Spec};
use crate::papers;

/// The fixed properties of the majority lock.
pub const SPEC: Spec = Spec {
    id: "majority-lock",
    name: text!("name", "Majority lock"),
    summary: text!(
        "summary",
        "A lease from a quorum of servers that know nothing of each other (Redlock). It is safe only \
         while clocks and clients keep time."
    ),
    sources: &[
        Source {
            by: "S. Sanfilippo",
            title: "Distributed Locks with Redis (the Redlock algorithm), Redis documentation",
            year: 2014,
        },
        papers::LOCKING,
        papers::LEASES,
    ],
    epoch: Epoch { name: text!("epoch", "grant"), kind: ArgKind::Number },
    phases: PHASES,
    must_meet: &[MeetRule {
        a: ACQUIRE,
        b: ACQUIRE,
        why: text!("apart.acquire-acquire", "two clients can be granted the lock at once"),
    }],
    roles: ROLES,
    messages: locking::Message::WORDS,
    rules: RULES,
    timers: locking::Timer::WORDS,
    settings: Set::SETTINGS,
    flaws: Flaws::FLAWS,
    byzantine: None,
};

const RULES: &[RuleWord] =
    &joined_rules::<{ locking::Why::WORDS.len() + Why::WORDS.len() }>(locking::Why::WORDS, Why::WORDS);
const ROLES: &[RoleWord] = &joined_roles::<{ locking::Role::WORDS.len() + Granting::WORDS.len() }>(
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
        /// How long a server's grant lasts.
        lease: Span = ("lease", "Lease", Timing, span(1..=60_000, 400)),
        /// How much earlier a client stops than its lease ends, as clocks do not run alike.
        margin: Span = ("margin", "Margin for clocks", Timing, span(0..=60_000, 10)),
        work: SpanRange = (locking::WORK),
        retry: SpanRange = (locking::RETRY),
    }
}

flaws! {
    /// Classic mistakes.
    pub struct Flaws {
        careless_release = "careless-release"
            "gives a lock back without asking whose it is" breaks "lease-exclusion",
        late_writes = "late-writes" "sends a write again although the lease is over" breaks "no-late-writes",
        no_margin = "no-margin"
            "counts the whole lease from the last grant, without a margin" breaks "lease-exclusion",
    }
}
