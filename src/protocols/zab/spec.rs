//! The fixed properties of the protocol: its phases, roles, timers and settings, and their names.

use super::{Message, Why};
use crate::machines::{MACHINE, Offered};
use crate::model::declare::{choices, flaws, number, phases, range, roles, settings, span, timers};
use crate::model::{ArgKind, Epoch, MeetRule, Source, Span, SpanRange, Spec};

/// The fixed properties of Zab.
pub const SPEC: Spec = Spec {
    id: "zab",
    name: text!("name", "Zab"),
    summary: text!(
        "summary",
        "ZooKeeper's atomic broadcast. Each epoch has one primary, which sends its changes in order. A \
         new primary first brings a quorum to its own history."
    ),
    sources: &[
        Source {
            by: "F. Junqueira, B. Reed, M. Serafini",
            title: "Zab: High-performance broadcast for primary-backup systems, DSN",
            year: 2011,
        },
        Source {
            by: "B. Reed, F. Junqueira",
            title: "A simple totally ordered broadcast protocol, LADIS",
            year: 2008,
        },
    ],
    epoch: Epoch { name: text!("epoch", "epoch"), kind: ArgKind::Number },
    phases: PHASES,
    must_meet: &[
        MeetRule {
            a: DISCOVER,
            b: DISCOVER,
            why: text!("apart.discover-discover", "two leaders can begin the same epoch"),
        },
        MeetRule {
            a: DISCOVER,
            b: SYNC,
            why: text!(
                "apart.discover-sync",
                "a leader can begin without the history that an epoch started with"
            ),
        },
        MeetRule {
            a: DISCOVER,
            b: COMMIT,
            why: text!("apart.discover-commit", "a leader can begin without the committed transactions"),
        },
    ],
    roles: Office::WORDS,
    messages: Message::WORDS,
    rules: Why::WORDS,
    timers: Timer::WORDS,
    settings: Set::SETTINGS,
    flaws: Flaws::FLAWS,
    byzantine: None,
};

phases! {
    /// The phase that promises an epoch. Its quorums also end elections.
    pub DISCOVER = "discover" "Discover";
    /// The phase that acknowledges the leader's history.
    pub SYNC = "sync" "Synchronise";
    /// The phase that commits a transaction.
    pub COMMIT = "commit" "Commit";
}

roles! {
    /// The roles of a node.
    pub enum Office {
        Looking = "looking" "looking" 1,
        Follower = "follower" "follower" 0,
        Observer = "observer" "observer" 0,
        Prospective = "prospective" "prospective leader" 1,
        Leader = "leader" "leader" 3,
    }
}

timers! {
    /// Its timers.
    pub enum Timer {
        /// A server that looks for a leader repeats its vote.
        Notify "repeat the vote" Hidden,
        /// An election with a quorum has waited long enough for a better vote.
        Settle "wait for a better vote" Hidden,
        /// A follower has not heard from its leader, or a leader checks whether it hears from a quorum.
        Contact "contact" Shown,
        /// A leader shows that it is alive; a follower asks again for a connection.
        Tick "tick" Hidden,
    }
}

choices! {
    /// The way in which reads are answered.
    pub enum Reads {
        Ordered = "ordered" "ordered",
        Local = "local" "local",
    }
}

settings! {
    /// What can be set.
    pub struct Set {
        /// How long a follower waits for its leader, and a leader for its quorum, before either looks for a
        /// leader anew.
        timeout: SpanRange = ("timeout", "Contact time-out", Timing, range(10..=60_000, 200..=300)),
        /// How often leader and followers show that they are there; well below the time-out.
        tick: Span = ("tick", "Tick", Timing, span(1..=10_000, 50)),
        /// How often a server that looks for a leader repeats its vote.
        notify: Span = ("notify", "Repeat of votes", Timing, span(1..=10_000, 60)),
        /// How long an election waits for a better vote once a quorum is of one mind; with all votes in,
        /// not at all.
        settle: Span = ("settle", "Wait for a better vote", Timing, span(1..=10_000, 30)),
        /// Whether a read is ordered like a write, or answered by the server that is asked, which may be
        /// behind: as ZooKeeper does.
        reads: Reads = ("reads", "Reads", Switch, Reads::KIND),
        machine: Offered = (MACHINE),
        /// After how many delivered transactions a snapshot takes their place; 0: never.
        snapshot: u32 = ("snapshot", "Snapshot after", Switch, number(0..=10_000, 0)),
    }
}

flaws! {
    /// Classic mistakes.
    pub struct Flaws {
        skips_sync = "skips-sync" "the leader skips synchronisation" breaks "total-order",
        acks_before_durable = "acks-before-durable"
            "acknowledges NEWLEADER before the history is on disk" breaks "primary-integrity",
        stale_epoch = "stale-epoch" "the leader counts on from its own epoch" breaks "leadership",
        unordered_channels = "unordered-channels"
            "takes messages in whatever order they come" breaks "local-primary-order",
    }
}
