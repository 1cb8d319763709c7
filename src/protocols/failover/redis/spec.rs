//! Declares the roles, settings, messages, timers and rules of Redis with Sentinel.

use crate::failover::config::REDIRECT;
use crate::failover::shipping::Shared;
use crate::failover::words::with_shipping;
use crate::inside::with_code_offset;
use crate::model::declare::{messages, number, reasons, roles, settings, span, switch, timers, variants};
use crate::model::{ArgKind, Ballot, Citation, EpochSpec, Index, Message as _, NodeId, Span, Spec};

pub(super) const SPEC: Spec = Spec {
    summary: text!(
        "summary",
        "The primary replies immediately and replicates asynchronously. If enough sentinels cannot reach \
         it, they elect a sentinel to promote a replica. That replica may lack the latest writes, and the \
         old primary is not fenced."
    ),
    sources: &[
        Citation { by: "Redis", title: "High availability with Redis Sentinel", year: 2026 },
        Citation { by: "K. Kingsbury", title: "Jepsen: Redis", year: 2013 },
    ],
    epoch: EpochSpec { name: text!("epoch", "epoch"), kind: ArgKind::Ballot },
    roles: Office::WORDS,
    messages: MESSAGES,
    rules: RULES,
    timers: TIMERS,
    settings: Set::SETTINGS,
    rounds: &[&super::rounds::ROUNDS, &crate::failover::rounds::ROUNDS],
    ..Spec::named("redis-sentinel", text!("name", "Redis with Sentinel"))
};

roles! {
    /// The roles of a node.
    pub enum Office {
        Replica = "replica" "replica" 0,
        Primary = "primary" "primary" 3,
        Sentinel = "sentinel" "sentinel" 0,
    }
}

settings! {
    /// What can be set.
    pub struct Set {
        /// The number of sentinels. The last nodes in the cluster take this role.
        sentinels: u32 = ("sentinels", "Sentinels", Switch, number(1..=15, 3)),
        /// The number of sentinels that must agree that the primary is down. To lead a failover, a sentinel
        /// needs at least this many votes and a majority.
        quorum: u32 = ("quorum", "Quorum", Switch, number(1..=15, 2)),
        /// How long the primary can be unresponsive before a sentinel considers it down.
        down_after: Span = ("down-after-milliseconds", "Down after", Timing, span(30..=3_600_000, 30_000)),
        /// How long a promotion may take. A sentinel tries again after twice this time.
        failover_timeout: Span = ("failover-timeout", "Failover timeout", Timing, span(10..=3_600_000, 180_000)),
        /// The primary rejects writes unless at least this many replicas have responded recently.
        min_replicas: u32 = ("min-replicas-to-write", "Minimum replicas", Switch, number(0..=100, 0)),
        /// How long an unresponsive replica still counts towards the minimum number of replicas. Use 0 to
        /// disable the check.
        max_lag: Span = ("min-replicas-max-lag", "Maximum lag", Timing, span(0..=3_600_000, 10_000)),
        /// How long a replica waits to hear from the primary before it considers the link down.
        repl_timeout: Span = ("repl-timeout", "Link timeout", Timing, span(10..=3_600_000, 60_000)),
        /// How often the primary pings its replicas.
        ping: Span = ("repl-ping-replica-period", "Ping every", Timing, span(10..=3_600_000, 10_000)),
        /// Servers take snapshots periodically and on a clean shutdown.
        save: bool = ("save", "Snapshots", Switch, switch(true)),
        /// Servers append every write to a file and flush it once per second.
        appendonly: bool = ("appendonly", "Append-only file", Switch, switch(false)),
        /// The number of replicas that a client waits for by calling WAIT after each write.
        wait: u32 = ("wait", "WAIT for", Switch, number(0..=100, 0)),
        /// The maximum time that WAIT blocks. Use 0 for no limit.
        wait_timeout: Span = ("wait-timeout", "WAIT timeout", Timing, span(0..=3_600_000, 0)),
        redirect: bool = (REDIRECT),
    }
}

variants! {
    /// A message.
    pub enum Message {
        /// A sentinel requests a server's status.
        Ping {
            /// The primary, as the sentinel knows it.
            config: Ballot,
        },
        /// A server's answer.
        Info {
            /// Its epoch.
            epoch: Ballot,
            /// The server that it follows, or itself.
            primary: NodeId,
            /// The end of its log.
            offset: Index,
            /// The pings of its primary that it has missed since the last message.
            missed_pings: u64,
            /// How long it has known its link to be down.
            down_for: Span,
        },
        /// A sentinel tells the others which server it considers the primary.
        Hello {
            /// The primary, with the epoch of its promotion.
            config: Ballot,
            /// The latest epoch that the sentinel has heard of.
            current: u32,
        },
        /// A sentinel asks whether the primary is down, and perhaps for a vote.
        IsDown {
            /// The primary.
            config: Ballot,
            /// The epoch in which the sender stands for election.
            election: Option<u32>,
        },
        /// A sentinel's answer.
        Down {
            /// The primary.
            config: Ballot,
            /// Whether the sender takes it for down.
            is_down: bool,
            /// The sender's last vote.
            vote: Ballot,
        },
        /// A sentinel tells a server whom to follow. If that is the server itself, it is promoted.
        ReplicaOf {
            /// The primary, with the epoch of its promotion.
            config: Ballot,
        },
    }
    else
    /// A message of log shipping.
    Shipping(shared::Message);
}

messages! {
    impl Message {
        Self::Ping(Ping { config }) => Ping "PING" Routine { config },
        Self::Info(Info { epoch, offset, .. }) => Info "INFO" Routine { epoch, offset },
        Self::Hello(Hello { config, .. }) => Hello "hello" Routine { config },
        Self::IsDown(IsDown { config, election: None }) => IsDown "down?" Plain { config },
        Self::IsDown(IsDown { config, election: Some(epoch) }) => AskVote as "IsDown" "vote?" Plain { config, epoch },
        Self::Down(Down { config, is_down: true, vote }) => Down "down" Yes { config, vote },
        Self::Down(Down { config, is_down: false, vote }) => Up as "Down" "up" No { config, vote },
        Self::ReplicaOf(ReplicaOf { config }) => ReplicaOf "REPLICAOF" Plain { config },
    }
    else Self::Shipping(message) => with_code_offset(message.brief(), Self::WORDS.len() as u8);
}

timers! {
    /// The operator's command, and the timers of a node.
    pub enum Timer {
        /// The operator makes this replica a primary.
        Promote "promote" Shown,
        /// A sentinel pings the servers.
        Tick "ping timer" Hidden
            polls "SubjectivelyDown" as "failure detection" by "down-after-milliseconds"
            polls "ObjectivelyDown" as "wait for the next failover attempt" by "failover-timeout",
        /// A server flushes its file, or takes a snapshot.
        Save "save timer" Hidden,
    }
    else
    /// A timer of log shipping.
    Shipping(shared::Timer);
}

reasons! {
    /// Why a node acts.
    pub enum Why after Shared {
        /// {me} rejects the write because too few replicas have responded recently ({good} of the {needed}
        /// required).
        TooFewReplicas { good: u32, needed: u32 } Notable "Redis, replication.c",
        /// {me} does not write to disk yet because there have been too few changes.
        NothingToSave {} Routine "Redis, server.c",
        /// The operator promotes {me} without notifying the sentinels.
        PromotedByHand {} Notable "Redis, replication.c",
        /// {me} replies to {to}.
        Report { to: NodeId } Routine "Redis, server.c and sentinel.c",
        /// {me} pings the servers.
        Watch {} Routine "Redis, sentinel.c",
        /// {me} records the status reported by {from}.
        NoteReport { from: NodeId } Routine "Redis, sentinel.c",
        /// {me} times out waiting for {primary} and asks the other sentinels whether they also consider it
        /// down.
        SubjectivelyDown { primary: NodeId } Step "Redis, sentinel.c",
        /// Enough sentinels ({count}) agree that {primary} is down, so {me} requests their votes in epoch
        /// {epoch}.
        ObjectivelyDown { primary: NodeId, count: u32, epoch: u32 } Notable "Redis, sentinel.c",
        /// {me} votes for {candidate} to lead the failover in epoch {epoch}.
        Vote { candidate: NodeId, epoch: u32 } Step "Redis, sentinel.c",
        /// {me} is elected with {votes} votes and promotes {replica}, the best replica it can reach.
        Select { replica: NodeId, votes: u32 } Notable "Redis, sentinel.c",
        /// {me} is elected but cannot find a replica that is eligible for promotion.
        NoGoodReplica {} Notable "Redis, sentinel.c",
        /// {me} aborts the failover.
        Abort {} Notable "Redis, sentinel.c",
        /// {me} recognises {primary} as the primary as of epoch {epoch}.
        Switch { primary: NodeId, epoch: u32 } Step "Redis, sentinel.c",
        /// {me} tells {server} to follow {primary}.
        Correct { server: NodeId, primary: NodeId } Notable "Redis, sentinel.c",
    }
}

with_shipping!(promises: Self::Down(_) | Self::IsDown(_) | Self::Hello(_) | Self::Info(_));
