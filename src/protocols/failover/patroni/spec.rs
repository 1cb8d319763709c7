//! Declares the roles, settings, messages, timers and rules of PostgreSQL with Patroni.

use super::EtcdKeys;
use crate::failover::config::REDIRECT;
use crate::failover::shipping::Shared;
use crate::failover::words::with_shipping;
use crate::inside::with_code_offset;
use crate::model::declare::{
    choices, messages, number, reasons, roles, settings, span, switch, timers, variants,
};
use crate::model::{
    ArgKind, Ballot, Citation, EpochSpec, LocalTime, Message as _, NodeId, NodeSet, Span, Spec,
};

pub(super) const SPEC: Spec = Spec {
    summary: text!(
        "summary",
        "The primary's agent renews a lease in etcd and demotes its database if the renewal fails. The \
         standbys then compete for the lease. In synchronous mode, only a standby listed in etcd can \
         acquire it."
    ),
    sources: &[Citation {
        by: "The Patroni developers",
        title: "Patroni documentation, Replication modes",
        year: 2026,
    }],
    epoch: EpochSpec { name: text!("epoch", "WAL timeline"), kind: ArgKind::Ballot },
    roles: Office::WORDS,
    messages: MESSAGES,
    rules: RULES,
    timers: TIMERS,
    settings: Set::SETTINGS,
    rounds: &[&super::rounds::ROUNDS, &crate::failover::rounds::ROUNDS],
    ..Spec::named("postgresql-patroni", text!("name", "PostgreSQL with Patroni"))
};

roles! {
    /// The roles of a node.
    pub enum Office {
        Standby = "standby" "standby" 0,
        Primary = "primary" "primary" 3,
        Store = "store" "store" 0,
    }
}

choices! {
    /// Whether the primary waits for standbys.
    pub enum Mode {
        Off = "off" "off",
        On = "on" "on",
        Quorum = "quorum" "quorum",
    }
}

choices! {
    /// What a commit waits for.
    pub enum Commit {
        On = "on" "on",
        Local = "local" "local",
        Off = "off" "off",
        RemoteWrite = "remote_write" "remote_write",
        RemoteApply = "remote_apply" "remote_apply",
    }
}

settings! {
    /// What can be set.
    pub struct Set {
        /// How long the leader's lease lasts.
        ttl: Span = ("ttl", "Lease", Timing, span(30..=3_600_000, 30_000)),
        /// How often each agent polls etcd.
        loop_wait: Span = ("loop_wait", "Loop interval", Timing, span(10..=3_600_000, 10_000)),
        /// How long the primary's agent tries to renew the lease before it demotes its database.
        retry_timeout: Span = ("retry_timeout", "Retry for", Timing, span(10..=3_600_000, 10_000)),
        /// The maximum number of bytes by which a standby can lag behind the primary's published position and
        /// still be promoted.
        max_lag: u32 = ("maximum_lag_on_failover", "Maximum lag", Switch, number(0..=u32::MAX, 1 << 20)),
        /// Whether commits wait for a specific standby, wait for any one standby, or do not wait.
        mode: Mode = ("synchronous_mode", "Synchronous mode", Switch, Mode::KIND),
        /// Blocks commits while no standby is available. If this is off, the primary continues without a
        /// standby.
        strict: bool = ("synchronous_mode_strict", "Strict", Switch, switch(false)),
        /// Allows a primary that cannot reach etcd to keep running as long as all other members respond to
        /// it.
        failsafe: bool = ("failsafe_mode", "Failsafe mode", Switch, switch(false)),
        /// How long the primary waits before disconnecting an unresponsive standby.
        wal_sender_timeout: Span = ("wal_sender_timeout", "Standby timeout", Timing, span(10..=3_600_000, 60_000)),
        /// With “local” or “off”, commits do not wait for a standby.
        commit: Commit = ("synchronous_commit", "A commit waits", Switch, Commit::KIND),
        /// The size of a write in the log, in bytes.
        bytes: u32 = ("bytes", "Write size", Switch, number(1..=u32::MAX, 200)),
        /// How long a client waits for a standby before cancelling, which makes the commit succeed. Use 0 to
        /// never cancel.
        cancel_after: Span = ("cancel-after", "Cancel after", Timing, span(0..=3_600_000, 0)),
        redirect: bool = (REDIRECT),
    }
}

variants! {
    /// A message.
    pub enum Message {
        /// A standby's agent reads the keys.
        Poll {
            /// The timeline that it knows.
            epoch: Ballot,
        },
        /// The primary's agent renews its lease.
        Renew {
            /// Its timeline.
            epoch: Ballot,
            /// The revision that it knows.
            revision: u32,
            /// The time on its clock.
            sent: LocalTime,
            /// Its position.
            position: u64,
            /// The sync key to write, if the revision is still the same.
            standbys: Option<NodeSet>,
        },
        /// An agent asks for the lease.
        Acquire {
            /// The timeline that it knows.
            epoch: Ballot,
            /// The revision at which it found that it may lead.
            revision: u32,
            /// The time on its clock.
            sent: LocalTime,
            /// Its position.
            position: u64,
        },
        /// The leader has demoted its database, and gives the lease back.
        Release {
            /// Its timeline.
            epoch: Ballot,
            /// Its last position.
            position: u64,
        },
        /// Requests a manual failover to the sender. If the leader sends it, the failover is cancelled
        /// because the candidate is unreachable.
        Failover {
            /// The timeline that it knows.
            epoch: Ballot,
        },
        /// The cluster state stored in etcd.
        View {
            /// The keys.
            keys: EtcdKeys,
            /// The time of the request by which the receiver has taken or renewed the lease.
            renewed: Option<LocalTime>,
            /// Whether it has taken it.
            is_granted: bool,
        },
        /// A standby asks for the receiver's position.
        Probe {
            /// The keys, which name no leader.
            keys: EtcdKeys,
        },
        /// A member's position.
        Status {
            /// The timeline of the question.
            epoch: Ballot,
            /// The revision of the question.
            revision: u32,
            /// The position.
            position: u64,
            /// Whether its database takes writes.
            is_primary: bool,
        },
        /// A primary that cannot reach etcd asks a member to keep following it.
        Failsafe {
            /// Its timeline.
            epoch: Ballot,
            /// The time on its clock.
            sent: LocalTime,
        },
        /// The member confirms that it still follows the primary.
        FailsafeSeen {
            /// The timeline of the question.
            epoch: Ballot,
            /// The time of the question.
            sent: LocalTime,
        },
    }
    else
    /// A message of log shipping.
    Shipping(shared::Message);
}

messages! {
    impl Message {
        Self::Poll(Poll { epoch }) => Poll "leader?" Routine { epoch },
        Self::Renew(Renew { epoch, .. }) => Renew "renew" Routine { epoch },
        Self::Acquire(Acquire { epoch, .. }) => Acquire "lease?" Plain { epoch },
        Self::Release(Release { epoch, .. }) => Release "release" Plain { epoch },
        Self::Failover(Failover { epoch }) => Failover "failover" Plain { epoch },
        Self::View(View { keys, is_granted: false, .. }) => View "keys" Routine { epoch: keys.epoch, leader: keys.leader() },
        Self::View(View { keys, is_granted: true, .. }) => Granted as "View" "granted" Yes { epoch: keys.epoch },
        Self::Probe(Probe { keys }) => Probe "position?" Plain { epoch: keys.epoch },
        Self::Status(Status { epoch, .. }) => Status "position" Plain { epoch },
        Self::Failsafe(Failsafe { epoch, .. }) => Failsafe "stay?" Plain { epoch },
        Self::FailsafeSeen(FailsafeSeen { epoch, .. }) => FailsafeSeen "staying" Yes { epoch },
    }
    else Self::Shipping(message) => with_code_offset(message.brief(), Self::WORDS.len() as u8);
}

timers! {
    /// The operator's command, and the timers of a node.
    pub enum Timer {
        /// The operator asks for a failover to this member.
        Promote "promote" Shown,
        /// The next round of an agent's loop.
        Loop "loop timer" Hidden by "loop_wait" polls "EndLease" as "wait for the lease to expire" by "ttl",
        /// In etcd, the lease expires. On the primary, the deadline for renewing it passes.
        Lease "lease timer" Shown,
        /// A standby stops waiting for the others' positions.
        Race "race timer" Shown,
    }
    else
    /// A timer of log shipping.
    Shipping(shared::Timer);
}

reasons! {
    /// Why a node acts.
    pub enum Why after Shared {
        /// {me}'s agent polls etcd.
        Cycle {} Routine "Patroni, ha.py",
        /// {me}'s agent reads the cluster state from etcd, including the current leader ({leader}).
        ReadKeys { leader: Option<NodeId> } Routine "Patroni, ha.py",
        /// {me}'s agent could not renew its lease, so it demotes the database.
        GiveUpLease {} Notable "Patroni, ha.py",
        /// {me} cannot reach etcd, so it asks all members to confirm that it is still the primary.
        CheckFailsafe {} Step "Patroni, ha.py",
        /// {me} continues to follow {primary}, although that primary cannot renew its lease.
        StayWith { primary: NodeId } Step "Patroni, ha.py",
        /// {me} records {from}'s reply.
        CountMember { from: NodeId } Routine "Patroni, ha.py",
        /// {me} updates its list of synchronous standbys, which now has {count} members.
        WaitFor { count: u32 } Notable "Patroni, ha.py",
        /// {me} cannot be promoted because etcd does not list it as an eligible standby.
        NotInKey {} Step "Patroni, ha.py",
        /// {me} cannot be promoted because it is too far behind the primary's last published position.
        TooFarBehind {} Step "Patroni, ha.py",
        /// {me} asks the other members for their WAL positions and whether they can be promoted.
        ComparePositions {} Step "Patroni, ha.py",
        /// {me} reports its WAL position to {to}.
        ReportPosition { to: NodeId } Routine "Patroni, api.py",
        /// {me} does not request the lease because {to} is a better candidate.
        Yield { to: NodeId } Step "Patroni, ha.py",
        /// {me} cannot be promoted because an unreachable standby may have acknowledged newer writes.
        TooFewCompared {} Step "Patroni, ha.py",
        /// {me} requests the lease.
        AskForLease {} Step "Patroni, ha.py",
        /// The operator requests a failover to {me}, even if it is missing writes.
        AskForFailover {} Notable "Patroni, ctl.py",
        /// {me} cancels the failover because it cannot reach {candidate}.
        CallOff { candidate: NodeId } Notable "Patroni, ha.py",
        /// {me} sends the cluster state to {to}.
        ShowKeys { to: NodeId } Routine "Patroni, dcs/etcd3.py",
        /// {me} renews {leader}'s lease.
        RenewLease { leader: NodeId } Routine "Patroni, dcs/etcd3.py",
        /// {me} grants the lease to {leader} for timeline {epoch}.
        GrantLease { leader: NodeId, epoch: Ballot } Notable "Patroni, dcs/etcd3.py",
        /// {me} records that {leader}'s lease has ended.
        EndLease { leader: NodeId } Notable "Patroni, dcs/etcd3.py",
        /// {me} updates the list of standbys that can be promoted. The list now has {count} members.
        RecordStandbys { count: u32 } Notable "Patroni, dcs/etcd3.py",
        /// {me} records {candidate} as the failover candidate.
        NameCandidate { candidate: NodeId } Step "Patroni, dcs/etcd3.py",
        /// {me} has already requested the lease and waits for the reply.
        AwaitLease {} Routine "Patroni, ha.py",
        /// {me} cannot be promoted because its priority is 0 (the nofailover tag).
        NoFailover {} Step "Patroni, ha.py",
    }
}

// A plain renewal promises nothing. A new sync key waits until the grant of the lease is on disk, or else the next
// incarnation could accept that grant again, unaware of the key in flight.
with_shipping!(
    promises: Self::View(_) | Self::Status(_) | Self::Acquire(_),
    Self::Renew(renew) if renew.standbys.is_some()
);
