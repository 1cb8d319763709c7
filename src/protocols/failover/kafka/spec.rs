//! The words of Kafka: its roles, settings, flaws, messages, timers and rules.

use super::Partition;
use crate::failover::config::REDIRECT;
use crate::failover::shipping::Shared;
use crate::failover::words::with_shipping;
use crate::inside::shifted;
use crate::model::declare::{
    choices, flaws, messages, number, reasons, roles, settings, span, switch, timers, variants,
};
use crate::model::{ArgKind, Ballot, Epoch, Index, Message as _, NodeId, NodeSet, Source, Span, Spec};

pub(super) const SPEC: Spec = Spec {
    summary: text!(
        "summary",
        "One partition: a write is acknowledged when all in-sync replicas have it, and the controller elects only from \
         them. Nothing is flushed for a write, so a power cut can take it."
    ),
    sources: &[
        Source {
            by: "Apache Kafka",
            title: "KIP-101: Alter Replication Protocol to use Leader Epoch rather than High Watermark for Truncation",
            year: 2017,
        },
        Source { by: "Apache Kafka", title: "KIP-966: Eligible Leader Replicas", year: 2023 },
    ],
    epoch: Epoch { name: text!("epoch", "leader epoch"), kind: ArgKind::Ballot },
    roles: Office::WORDS,
    messages: MESSAGES,
    rules: RULES,
    timers: TIMERS,
    settings: Set::SETTINGS,
    flaws: Flaws::FLAWS,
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
        /// Who must have a write before the producer is answered.
        acks: Acks = ("acks", "Acknowledged by", Switch, Acks::KIND),
        /// With a smaller ISR, writes with acks=all are refused, and the high watermark stops.
        min_isr: u32 = ("min.insync.replicas", "Smallest ISR", Switch, number(1..=100, 1)),
        /// If no replica with all committed writes is there, any other may lead.
        unclean: bool = ("unclean.leader.election.enable", "Unclean elections", Switch, switch(false)),
        /// The controller remembers who has all committed writes, although the ISR is too small.
        eligible: bool = ("eligible.leader.replicas", "Eligible leader replicas", Switch, switch(false)),
        /// How long a follower may lag before the leader takes it out of the ISR.
        lag: Span = ("replica.lag.time.max.ms", "Greatest lag", Timing, span(60..=3_600_000, 30_000)),
        /// How long a broker may be silent before the controller fences it.
        session: Span = ("broker.session.timeout.ms", "Session time-out", Timing, span(45..=3_600_000, 9_000)),
        /// How long a producer waits for its acknowledgement; 0 for no limit.
        delivery: Span = ("delivery.timeout.ms", "Delivery time-out", Timing, span(0..=3_600_000, 120_000)),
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
        /// A broker keeps its session.
        Heartbeat {
            /// The leader epoch that it knows.
            epoch: Ballot,
            /// Its present life.
            life: u64,
            /// Whether it had stopped cleanly.
            is_clean: bool,
        },
        /// The controller's record.
        Metadata {
            /// The record.
            partition: Partition,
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
        Self::Heartbeat(Heartbeat { epoch, .. }) => Heartbeat "beat" Routine { epoch },
        Self::Metadata(Metadata { partition }) =>
            Metadata "metadata" Routine { epoch: partition.epoch, version: partition.version },
        Self::AlterIsr(AlterIsr { epoch, isr, .. }) => AlterIsr "ISR?" Plain { epoch, size: isr.len() as u32 },
        Self::ShutDown(ShutDown { epoch }) => ShutDown "leaving" Plain { epoch },
        Self::ForceElection(ForceElection { epoch }) => ForceElection "elect me" Plain { epoch },
    }
    else Self::Shipping(message) => shifted(message.brief(), Self::WORDS.len() as u8);
}

timers! {
    /// The operator's command, and the timers of a node.
    pub enum Timer {
        /// The operator asks for an unclean election of this broker.
        Promote "promote" Shown,
        /// A broker sends a heartbeat, and the leader looks for followers that lag.
        Heartbeat "heartbeat" Hidden,
        /// The operating system flushes the log.
        Writeback "flush timer" Shown,
        /// The oldest session may have ended.
        Session "session timer" Shown,
    }
    else
    /// A timer of log shipping.
    Shipping(shared::Timer);
}

reasons! {
    /// Why a node acts.
    pub enum Why after Shared {
        /// {me} tells the controller that it is there.
        SendHeartbeat {} Routine "Kafka, KIP-631",
        /// {me} learns the controller's record: the ISR has {size} members.
        LearnIsr { size: u32 } Step "Kafka, KIP-631",
        /// {me} refuses the write: the ISR has {size} members, and needs {needed}.
        NotEnoughReplicas { size: u32, needed: u32 } Notable "Kafka design, replication",
        /// The whole ISR has the log up to {watermark}: {me} moves the high watermark there.
        AdvanceWatermark { watermark: Index } Step "Kafka design, replication",
        /// {follower} has caught up, and {me} proposes it for the ISR.
        Expand { follower: NodeId } Step "Kafka design, replication",
        /// {me} has not seen {follower} catch up for too long, and proposes an ISR without it.
        Shrink { follower: NodeId } Notable "Kafka design, replication",
        /// The operator asks the controller to elect {me}, whatever it lacks.
        AskForElection {} Notable "Kafka, KIP-460",
        /// {me} finds that no session has ended.
        SessionsHold {} Routine "Kafka, KIP-631",
        /// {me} renews the session of {broker}.
        RenewSession { broker: NodeId } Routine "Kafka, KIP-631",
        /// {me} hears that {broker} is back.
        Register { broker: NodeId } Step "Kafka, KIP-631",
        /// {me} fences {broker}: its session is over.
        Fence { broker: NodeId } Notable "Kafka, KIP-631",
        /// {me} records an ISR of {size} members.
        RecordIsr { size: u32 } Notable "Kafka, KIP-497",
        /// {me} elects {leader} for epoch {epoch}, without comparing logs.
        Elect { leader: NodeId, epoch: Ballot } Notable "Kafka, KIP-966",
        /// {me} elects {leader} for epoch {epoch}, although it may lack committed writes.
        ElectUnclean { leader: NodeId, epoch: Ballot } Notable "Kafka design, unclean leader election",
        /// {me} refuses to elect {broker}: it elects only a registered broker, and only while it counts no other as the leader.
        RefuseElection { broker: NodeId } Notable "Kafka, KIP-460",
    }
}

with_shipping!(promises: Self::Heartbeat(_) | Self::Metadata(_));
