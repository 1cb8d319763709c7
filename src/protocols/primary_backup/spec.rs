//! The fixed properties of the protocol: its phases, roles, timers and settings, and their names.

use super::{Message, Why};
use crate::model::declare::{phases, range, roles, settings, span, switch, timers};
use crate::model::{ArgKind, Epoch, Source, Span, SpanRange, Spec};

/// The fixed properties of primary and backups.
pub const SPEC: Spec = Spec {
    id: "primary-backup",
    name: text!("name", "Primary and backups"),
    summary: text!(
        "summary",
        "The baseline without consensus: the primary answers before its backups have the write, and a \
         backup that hears nothing takes over. It loses acknowledged writes, and has two primaries in a \
         partition."
    ),
    sources: &[
        Source {
            by: "P. Alsberg, J. Day",
            title: "A Principle for Resilient Sharing of Distributed Resources, ICSE",
            year: 1976,
        },
        Source {
            by: "J. Gray, P. Helland, P. O'Neil, D. Shasha",
            title: "The Dangers of Replication and a Solution, SIGMOD",
            year: 1996,
        },
        Source {
            by: "S. Gilbert, N. Lynch",
            title: "Brewer's Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web Services, SIGACT News",
            year: 2002,
        },
    ],
    epoch: Epoch { name: text!("epoch", "epoch"), kind: ArgKind::Ballot },
    phases: PHASES,
    must_meet: &[],
    roles: Office::WORDS,
    messages: Message::WORDS,
    rules: Why::WORDS,
    timers: Timer::WORDS,
    settings: Set::SETTINGS,
    flaws: &[],
    byzantine: None,
};

phases! {
    /// The phase in which backups acknowledge, if the primary waits for them.
    pub ACKNOWLEDGE = "acknowledge" "Acknowledge";
}

roles! {
    /// The roles of a node.
    pub enum Office {
        Backup = "backup" "backup" 0,
        Primary = "primary" "primary" 3,
    }
}

timers! {
    /// Its timers.
    pub enum Timer {
        /// A backup has not heard from a primary for this time.
        Failover "take over" Shown,
        /// The primary ships entries again that have not been acknowledged.
        Heartbeat "heartbeat" Hidden,
    }
}

settings! {
    /// What can be set.
    pub struct Set {
        /// How long a backup waits without hearing from a primary before it takes over.
        failover: SpanRange = ("failover", "Take over after", Timing, range(1..=60_000, 150..=300)),
        /// How often the primary lets its backups know that it is there, and ships what they lack.
        heartbeat: Span = ("heartbeat", "Heartbeat", Timing, span(1..=10_000, 50)),
        /// The primary answers when nodes of the weight to acknowledge have an entry, or when its backups
        /// have long been silent. It loses less, not nothing.
        wait: bool = ("wait", "Wait for backups", Switch, switch(false)),
    }
}
