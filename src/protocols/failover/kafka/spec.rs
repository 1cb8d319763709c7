//! Declares Kafka's roles, settings, flaws, messages, timers and rules.

use super::PartitionMetadata;
use crate::failover::config::REDIRECT;
use crate::failover::shipping::Shared;
use crate::failover::words::with_shipping;
use crate::inside::with_code_offset;
use crate::model::declare::{
    choices, flaws, messages, number, reasons, roles, settings, span, switch, timers, variants,
};
use crate::model::{ArgKind, Ballot, Citation, EpochSpec, Index, Message as _, NodeId, NodeSet, Span, Spec};

pub(super) const SPEC: Spec = Spec {
    summary: text!(
        "summary",
        "A single Kafka partition. A write is acknowledged once all in-sync replicas have it, and only \
         those replicas can be elected. Writes are not flushed immediately, so they can be lost in a power \
         failure."
    ),
    sources: &[
        Citation {
            by: "Apache Kafka",
            title: "KIP-101: Alter Replication Protocol to use Leader Epoch rather than High Watermark for Truncation",
            year: 2017,
        },
        Citation {
            by: "Apache Kafka",
            title: "KIP-903: Replicas with stale broker epoch should not be allowed to join the ISR",
            year: 2023,
        },
        Citation { by: "Apache Kafka", title: "KIP-966: Eligible Leader Replicas", year: 2023 },
    ],
    epoch: EpochSpec { name: text!("epoch", "leader epoch"), kind: ArgKind::Ballot },
    roles: Office::WORDS,
    messages: MESSAGES,
    rules: RULES,
    timers: TIMERS,
    settings: Set::SETTINGS,
    flaws: Flaws::FLAWS,
    rounds: &[&super::rounds::ROUNDS, &crate::failover::rounds::ROUNDS],
    ..Spec::named("kafka", text!("name", "Kafka"))
};

roles! {
    /// The roles of a node.
    pub enum Office {
        Follower = "follower" "follower" 0,
        Leader = "leader" "leader" 3,
        Controller = "controller" "controller" 0,
    }
}

choices! {
    /// The nodes that must have a write before it is acknowledged.
    pub enum Acks {
        All = "all" "the whole ISR",
        Leader = "1" "the leader",
    }
}

settings! {
    /// What can be set.
    pub struct Set {
        /// Which replicas must have a write before it is acknowledged to the producer.
        acks: Acks = ("acks", "Acknowledged by", Switch, Acks::KIND),
        /// If the ISR is smaller than this, writes with acks=all are rejected and the high watermark stops
        /// advancing.
        min_isr: u32 = ("min.insync.replicas", "Minimum ISR size", Switch, number(1..=100, 1)),
        /// Allows any replica to become the leader if no replica with all committed writes is available.
        unclean: bool = ("unclean.leader.election.enable", "Unclean elections", Switch, switch(false)),
        /// When the ISR is below its minimum size, the controller tracks which other replicas still have all
        /// committed writes.
        eligible: bool = ("eligible.leader.replicas", "Eligible leader replicas", Switch, switch(false)),
        /// How long a follower can lag before the leader removes it from the ISR.
        lag: Span = ("replica.lag.time.max.ms", "Maximum lag", Timing, span(60..=3_600_000, 30_000)),
        /// How long the controller waits for a broker's heartbeat before fencing the broker.
        session: Span = ("broker.session.timeout.ms", "Session timeout", Timing, span(45..=3_600_000, 9_000)),
        /// How long a producer waits for an acknowledgement. Use 0 for no limit.
        delivery: Span = ("delivery.timeout.ms", "Delivery timeout", Timing, span(0..=3_600_000, 120_000)),
        /// How often the operating system flushes a broker's log.
        writeback: Span = ("writeback", "Flush every", Timing, span(10..=86_400_000, 30_000)),
        redirect: bool = (REDIRECT),
    }
}

flaws! {
    /// Mistakes that can be switched on.
    pub struct Flaws {
        truncates_to_watermark = "truncates-to-watermark" "a follower truncates to its high watermark" breaks "writes-kept",
    }
}

variants! {
    /// A message.
    pub enum Message {
        /// A broker renews its session.
        Heartbeat {
            /// The leader epoch that it knows.
            epoch: Ballot,
            /// Its present life.
            life: u64,
            /// Whether it had stopped cleanly.
            is_clean: bool,
        },
        /// The controller's partition metadata.
        Metadata {
            /// The record.
            partition: PartitionMetadata,
        },
        /// The leader proposes an ISR.
        AlterIsr {
            /// Its epoch.
            epoch: Ballot,
            /// The version of the record that it changes.
            version: u32,
            /// The ISR.
            isr: NodeSet,
        },
        /// A broker stops cleanly.
        ShutDown {
            /// The leader epoch that it knows.
            epoch: Ballot,
        },
        /// An operator wants the sender to lead a partition that has no leader.
        ForceElection {
            /// The leader epoch that it knows.
            epoch: Ballot,
        },
    }
    else
    /// A message of log shipping.
    Shipping(shared::Message);
}

messages! {
    impl Message {
        Self::Heartbeat(Heartbeat { epoch, .. }) => Heartbeat "heartbeat" Routine { epoch },
        Self::Metadata(Metadata { partition }) =>
            Metadata "metadata" Routine { epoch: partition.epoch, version: partition.version },
        Self::AlterIsr(AlterIsr { epoch, isr, .. }) => AlterIsr "ISR?" Plain { epoch, size: isr.len() as u32 },
        Self::ShutDown(ShutDown { epoch }) => ShutDown "leaving" Plain { epoch },
        Self::ForceElection(ForceElection { epoch }) => ForceElection "elect me" Plain { epoch },
    }
    else Self::Shipping(message) => with_code_offset(message.brief(), Self::WORDS.len() as u8);
}

timers! {
    /// The operator's command, and the timers of a node.
    pub enum Timer {
        /// The operator asks for an unclean election of this broker.
        Promote "promote" Shown,
        /// A broker sends a heartbeat, and the leader looks for followers that lag.
        Heartbeat "heartbeat timer" Hidden
            polls "Shrink" as "wait for a lagging follower" by "replica.lag.time.max.ms",
        /// The operating system flushes the log.
        Writeback "flush timer" Shown by "writeback",
        /// The oldest session may have ended.
        Session "session timer" Shown by "broker.session.timeout.ms"
            polls "Fence" as "wait for the session to expire" by "broker.session.timeout.ms",
    }
    else
    /// A timer of log shipping.
    Shipping(shared::Timer);
}

reasons! {
    /// Why a node acts.
    pub enum Why after Shared {
        /// {me} sends a heartbeat to the controller.
        SendHeartbeat {} Routine "Kafka, KIP-631",
        /// {me} learns from the controller that the ISR has {size} members.
        LearnIsr { size: u32 } Step "Kafka, KIP-631",
        /// {me} rejects the write because the ISR has only {size} members and the minimum is {needed}.
        NotEnoughReplicas { size: u32, needed: u32 } Notable "Kafka design, replication",
        /// {me} advances the high watermark to {watermark} because all in-sync replicas have reached that
        /// offset.
        AdvanceWatermark { watermark: Index } Step "Kafka design, replication",
        /// {follower} has caught up, so {me} proposes adding it to the ISR.
        Expand { follower: NodeId } Step "Kafka design, replication",
        /// {me} proposes removing {follower} from the ISR because it has been lagging for too long.
        Shrink { follower: NodeId } Notable "Kafka design, replication",
        /// The operator asks the controller to elect {me}, even if that broker is missing writes.
        AskForElection {} Notable "Kafka, KIP-460",
        /// {me} checks the broker sessions and finds that none has expired.
        SessionsHold {} Routine "Kafka, KIP-631",
        /// {me} renews {broker}'s session.
        RenewSession { broker: NodeId } Routine "Kafka, KIP-631",
        /// {me} registers {broker} as a live broker.
        Register { broker: NodeId } Step "Kafka, KIP-631",
        /// {me} fences {broker} because the broker's session has ended.
        Fence { broker: NodeId } Notable "Kafka, KIP-631",
        /// {me} records that the ISR now has {size} members.
        RecordIsr { size: u32 } Notable "Kafka, KIP-497",
        /// {me} elects {leader} as the leader of epoch {epoch} without comparing logs.
        Elect { leader: NodeId, epoch: Ballot } Notable "Kafka, KIP-966",
        /// {me} elects {leader} as the leader of epoch {epoch}, although it may be missing committed writes.
        ElectUnclean { leader: NodeId, epoch: Ballot } Notable "Kafka design, unclean leader election",
        /// {me} refuses to elect {broker}, because either that broker is not registered or there is already a
        /// leader.
        RefuseElection { broker: NodeId } Notable "Kafka, KIP-460",
        /// {me} refuses to register {broker} because another incarnation of that broker still has a session.
        RefuseRegistration { broker: NodeId } Step "Kafka, KIP-631",
    }
}

// A broker knows no epoch until it has registered, and must not register an incarnation that a crash could forget.
// Later heartbeats repeat what is on its disk.
with_shipping!(promises: Self::Metadata(_), Self::Heartbeat(beat) if beat.epoch == Ballot::default());
