//! The static description of the protocol: its roles, timers and settings, with their display names.

use super::{Message, Why};
use crate::inside::{demote_notable_rules, joined};
use crate::machines::SHARDS_MAX;
use crate::model::declare::{flaws, number, range, roles, settings, span, timers};
use crate::model::{Citation, MessageSpec, RoleSpec, RuleSpec, Span, SpanRange, Spec, TimerSpec};
use crate::papers;
use crate::raft;

/// The static description of two-phase commit over replicated shards.
pub(crate) const SPEC: Spec = Spec {
    summary: text!(
        "summary",
        "Two-phase commit in which the coordinator and each participant are Raft groups, so a single crash \
         cannot block a transaction."
    ),
    sources: &[
        Citation {
            by: "J. Corbett et al.",
            title: "Spanner: Google's Globally-Distributed Database, OSDI",
            year: 2012,
        },
        papers::PAXOS_COMMIT,
        Citation {
            by: "P. Bernstein, V. Hadzilacos, N. Goodman",
            title: "Concurrency Control and Recovery in Database Systems",
            year: 1987,
        },
        Citation {
            by: "D. Rosenkrantz, R. Stearns, P. Lewis",
            title: "System Level Concurrency Control for Distributed Database Systems, TODS",
            year: 1978,
        },
        papers::RAFT,
    ],
    epoch: raft::SPEC.epoch,
    phases: raft::SPEC.phases,
    must_meet: raft::SPEC.must_meet,
    roles: ROLES,
    messages: MESSAGES,
    rules: PROTOCOL_RULE_SPECS,
    timers: TIMERS,
    settings: Set::SETTINGS,
    flaws: Flaws::FLAWS,
    rounds: &[&super::rounds::ROUNDS, &raft::rounds::ROUNDS],
    ..Spec::named("replicated-commit", text!("name", "2PC over Raft groups"))
};

const PROTOCOL_RULE_SPECS: &[RuleSpec] = &joined::<_, { Why::WORDS.len() + raft::Why::WORDS.len() }>(
    Why::WORDS,
    &demote_notable_rules::<{ raft::Why::WORDS.len() }>(raft::Why::WORDS),
);
const MESSAGES: &[MessageSpec] =
    &joined::<_, { Message::WORDS.len() + raft::SPEC.messages.len() }>(Message::WORDS, raft::SPEC.messages);
const TIMERS: &[TimerSpec] =
    &joined::<_, { Timer::WORDS.len() + raft::SPEC.timers.len() }>(Timer::WORDS, raft::SPEC.timers);
const ROLES: &[RoleSpec] =
    &joined::<_, { raft::SPEC.roles.len() + Leading::WORDS.len() }>(raft::SPEC.roles, Leading::WORDS);

roles! {
    /// The additional roles of a leader. The roles of Raft come first.
    pub enum Leading {
        Coordinating = "coordinating" "leader, coordinating" 3,
        InDoubt = "in-doubt" "leader, in doubt" 3,
    }
}

impl Leading {
    /// Returns this role's index in the combined list of Raft and commit roles.
    pub(super) const fn role_index(self) -> u8 {
        raft::SPEC.roles.len() as u8 + self as u8
    }
}

timers! {
    /// A node's timers.
    pub enum Timer {
        /// The coordinator times out waiting for votes.
        Retry "retry timer" Shown by "retry",
        /// A prepared shard times out waiting for the outcome.
        Doubt "in-doubt timeout" Shown by "doubt",
    }
    else
    /// A timer of the Raft server.
    Raft(raft::Timer);
}

settings! {
    /// What can be set.
    pub struct Set {
        /// The number of Raft groups. Voting nodes are divided among the groups in order. Each group stores
        /// one shard, and its quorum thresholds are scaled to its share of the votes.
        shards: u32 = ("shards", "Shards", Switch, number(1..=SHARDS_MAX as u32, 2)),
        /// How long a coordinator waits for a vote before resending the request to every node in the other
        /// shard. It aborts the transaction after several attempts.
        retry: SpanRange = ("retry", "Retry interval", Timing, range(1..=60_000, 60..=80)),
        /// How long a shard that has voted yes waits before it asks for the outcome.
        doubt: SpanRange = ("doubt", "In-doubt timeout", Timing, range(1..=60_000, 160..=200)),
        /// How long a server waits to hear from its shard's leader before it starts an election.
        election: SpanRange = ("election", "Election timeout", Timing, range(1..=60_000, 150..=300)),
        /// How often a leader sends heartbeats.
        heartbeat: Span = ("heartbeat", "Heartbeat", Timing, span(1..=10_000, 50)),
    }
}

flaws! {
    /// Classic mistakes.
    pub struct Flaws {
        votes_unreplicated = "votes-unreplicated"
            "Votes yes before a quorum stores the prepare record" breaks "commit-validity",
        decides_unreplicated = "decides-unreplicated"
            "Announces its decision before a quorum stores it" breaks "commit-agreement",
    }
}
