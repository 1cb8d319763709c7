//! One partition of Kafka. The last node is the controller, and the brokers are assigned in their order.
//!
//! A write with `acks=all` is acknowledged when all in-sync replicas (the ISR) have it, and the controller elects only
//! from the ISR. The leader relies on a smaller ISR only when the controller has recorded it, and on a larger one from
//! the moment that it proposes it. Nothing is flushed for a write, so a power cut can take what was acknowledged.
//!
//! A follower that does not fetch leaves the ISR, as it does in a partition that is written to; in an idle one, Kafka
//! keeps it. A broker that restarts cannot register until its old session has ended, which removes it from the ISR
//! unless it is the last member. The return to the preferred leader is left out.
//!
//! A broker whose disk stalls keeps sending heartbeats, so it is not fenced and keeps its leadership (KIP-501).
//!
//! # References
//!
//! - Apache Kafka, *KIP-101: Alter Replication Protocol to use Leader Epoch rather than High Watermark for Truncation*,
//!   2017.
//! - Apache Kafka, *KIP-903: Replicas with stale broker epoch should not be allowed to join the ISR*, 2023.
//! - Apache Kafka, *KIP-966: Eligible Leader Replicas*, 2023.

crate::model::translations!(crate::failover::kafka);

mod broker;
mod controller;
mod entry;
mod picture;
mod rounds;
mod spec;

use super::FailoverSystem;
use super::config::{Config, DivergencePolicy, LogShippingConfig};
use super::disk::Disk;
use super::replica::redirect_or_reject;
use crate::model::picture::{Card, Layout};
use crate::model::{
    self, Ballot, Command, Input, Inspection, Key, LocalTime, NodeId, NodeSet, Protocol, Setup, Span, Spec,
    WritePath,
};
use broker::Broker;
use controller::Controller;
use spec::{Flaws, Message, Office, SPEC, Set, Timer};

type StepContext<'a> = model::StepContext<'a, Kafka>;

/// The Kafka-specific durable state of a broker or the controller.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct KafkaDiskRecord {
    /// A number that differs with each of a broker's starts, even if it has lost its disk.
    incarnation: u64,
    /// Whether a broker has stopped cleanly, and not started since.
    had_clean_shutdown: bool,
    /// The partition metadata, stored only by the controller.
    partition: PartitionMetadata,
}

/// The controller's metadata for the partition.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct PartitionMetadata {
    /// The metadata version, which increases with every change.
    version: u32,
    /// The leader epoch and the ID of the most recent leader.
    epoch: Ballot,
    /// Whether the partition currently has a leader, which is then the broker named in `epoch`.
    has_leader: bool,
    isr: NodeSet,
    /// The replicas that left the ISR after the high watermark stopped advancing, and therefore have all committed
    /// entries.
    eligible_leaders: NodeSet,
    /// The brokers whose sessions have ended.
    fenced: NodeSet,
    /// The incarnation with which each broker last registered, or 0 if it never has.
    broker_incarnations: Vec<u64>,
}

impl PartitionMetadata {
    fn leader(&self) -> Option<NodeId> {
        self.has_leader.then(|| self.epoch.node())
    }

    /// Panics if the leader and the sets of brokers contradict each other.
    fn assert_invariants(&self, config: &Config<Set>) {
        let Self { isr, eligible_leaders, fenced, .. } = *self;
        assert!(isr.and(eligible_leaders).is_empty(), "a member of the ISR is also eligible");
        assert!(
            self.leader().is_none_or(|leader| isr.minus(fenced).contains(leader)),
            "the leader is fenced or not in the ISR"
        );
        assert!(isr.and(fenced).is_empty() || isr.len() == 1, "a fenced broker is still in the ISR");
        assert!(config.settings.eligible || !isr.is_empty(), "the ISR has lost its last member");
        assert!(
            eligible_leaders.is_empty() || isr.len() < config.min_isr(),
            "a broker is eligible while the high watermark can advance without it"
        );
    }
}

impl Config<Set> {
    /// Returns the ISR size below which the high watermark stops advancing.
    fn min_isr(&self) -> usize {
        self.servers.len().min(self.settings.min_isr as usize)
    }

    fn heartbeat_interval(&self) -> Span {
        Span(self.settings.session.0 * 2 / 9)
    }
}

/// A Kafka node, which is either a broker or the controller.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Kafka(Node);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Node {
    Broker(Box<Broker>),
    Controller(Box<Controller>),
}

impl FailoverSystem for Kafka {
    type Record = KafkaDiskRecord;
    type Set = Set;

    fn invariants(&self, me: NodeId, config: &Config<Set>) {
        match &self.0 {
            Node::Broker(broker) => broker.assert_invariants(me, config),
            Node::Controller(controller) => controller.partition().assert_invariants(config),
        }
    }
}

impl Protocol for Kafka {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk<KafkaDiskRecord>;
    type Config = Config<Set>;

    const SPEC: &'static Spec = &SPEC;
    const RETRIES: bool = false;

    fn configure(setup: &Setup<'_>) -> Config<Set> {
        let fetch_interval = Span::ms(500).min(Span(Set::of(setup.settings).lag.0 / 6));
        let is_old = Flaws::of(setup.settings).truncates_to_watermark;
        let divergence = if is_old { DivergencePolicy::Undetected } else { DivergencePolicy::Truncate };
        Config::new(
            setup,
            Set::of,
            1,
            LogShippingConfig {
                fetch_interval,
                ping_interval: Span(0),
                flushes_every_entry: false,
                divergence,
                checks_epoch: true,
            },
        )
    }

    fn boot(disk: Disk<KafkaDiskRecord>, ctx: &mut StepContext<'_>) -> Self {
        Self(match ctx.config.servers.contains(ctx.me) {
            true => Node::Broker(Box::new(Broker::boot(disk, ctx))),
            false => Node::Controller(Box::new(Controller::boot(disk, ctx))),
        })
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        match (&mut self.0, input) {
            (Node::Broker(broker), input) => broker.step(ctx, input),
            (Node::Controller(controller), Input::Message { from, message }) => {
                controller.on_message(ctx, from, message)
            }
            (Node::Controller(controller), Input::Timer(timer)) => controller.on_timer(ctx, timer),
            (Node::Controller(controller), Input::Request { id, op }) => {
                redirect_or_reject(ctx, Command { request: id, op }, controller.partition().leader());
            }
        }
        self.debug_check(ctx);
    }

    fn leave(&mut self, ctx: &mut StepContext<'_>) {
        if let Node::Broker(broker) = &mut self.0 {
            broker.shut_down(ctx);
        }
    }

    fn layout(config: &Config<Set>) -> Layout {
        picture::layout(config)
    }

    fn card(&self, config: &Config<Set>, _now: LocalTime, card: &mut Card) {
        picture::fill_card(self, config, card);
    }

    fn write_path(&self, config: &Config<Set>, _me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        match &self.0 {
            Node::Broker(broker) => broker.write_path(config),
            Node::Controller(_) => WritePath::NON_SERVER,
        }
    }

    fn inspect(&self) -> Inspection<'_> {
        match &self.0 {
            Node::Broker(broker) => Inspection {
                commit: broker.replica.disk.high_watermark,
                ..broker.replica.inspect(Office::Leader as u8, Office::Follower as u8)
            },
            Node::Controller(controller) => Inspection {
                role: Office::Controller as u8,
                epoch: controller.partition().epoch.bits(),
                ..Inspection::default()
            },
        }
    }

    fn fields(&self, _config: &Config<Set>, out: &mut Vec<model::InspectorField>) {
        if let Node::Controller(controller) = &self.0 {
            let PartitionMetadata { isr, eligible_leaders, .. } = *controller.partition();
            model::declare::fields! { out;
                Disk "ISR" = model::Arg::Nodes(isr),
                Disk "eligible" = model::Arg::Nodes(eligible_leaders),
            }
        }
    }
}
