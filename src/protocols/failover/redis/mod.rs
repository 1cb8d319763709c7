//! Redis with Sentinel. The last nodes are the sentinels.
//!
//! The primary answers at once; `WAIT` only reports copies. A majority of *sentinels* elects one that promotes a
//! replica, and that majority need not see any node that has the write. Nothing fences the old primary.
//!
//! Redis' fixed periods follow from one beat, which is a second unless `down-after-milliseconds` is below three.
//! Sentinels tell each other their configuration directly, and not through the servers as well. A server that follows
//! the wrong primary is corrected after eight beats, as one that wrongly leads is; Redis waits for `failover-timeout`.
//!
//! A sentinel sends `REPLICAOF` in one transaction with `CONFIG REWRITE`, which syncs the configuration file on the
//! server's only thread. So a server whose disk is stalled hangs on that message until the disk recovers, with or without
//! `appendonly`, and the sentinel aborts the failover. A snapshot that is due during a stall is taken when the stall ends,
//! and the snapshot of a clean shutdown is not taken.
//!
//! # References
//!
//! - Redis, *High availability with Redis Sentinel*, and `sentinel.c` (`sentinelSendSlaveOf`), `config.c`
//!   (`rewriteConfigOverwriteFile`) and `replication.c`.
//! - K. Kingsbury, *Jepsen: Redis*, 2013.

crate::model::translations!(crate::failover::redis);

mod entry;
mod picture;
mod rounds;
mod sentinel;
mod server;
mod spec;

use super::FailoverSystem;
use super::config::{Config, DivergencePolicy, LogShippingConfig};
use super::disk::Disk;
use super::replica::{Replica, redirect_or_reject};
use crate::model::picture::{Card, Layout};
use crate::model::{
    self, Ballot, Command, DiskInputFilter, Input, Inspection, Key, LocalTime, NodeId, NodeSet, OutageCause,
    Protocol, Setup, Span, Spec, WritePath,
};
use sentinel::Sentinel;
use spec::{Message, Office, SPEC, Set, Timer};

type StepContext<'a> = model::StepContext<'a, Redis>;

/// The Redis-specific durable state. Servers use only `manual_promotion_epoch`, and sentinels use the other fields.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct RedisDiskRecord {
    /// The latest epoch that the sentinel has seen.
    current_epoch: u32,
    /// The epoch and candidate of the sentinel's last vote.
    vote: Ballot,
    /// The server that this sentinel considers primary and the epoch of its promotion, packed into a ballot.
    primary_and_epoch: Ballot,
    /// The epoch in which an operator last promoted this server.
    manual_promotion_epoch: Ballot,
}

/// A Redis node, which is either a server or a sentinel.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Redis(Node);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Node {
    Server(Replica<RedisDiskRecord>),
    Sentinel(Sentinel),
}

impl Set {
    /// Returns the duration of `count` ticks. A tick is one second, or a third of `down-after-milliseconds` if that
    /// is shorter.
    fn ticks_to_span(&self, count: u64) -> Span {
        Span(count * Span::ms(1_000).0.min(self.down_after.0 / 3))
    }
}

impl FailoverSystem for Redis {
    type Record = RedisDiskRecord;
    type Set = Set;

    fn invariants(&self, me: NodeId, config: &Config<Set>) {
        match &self.0 {
            Node::Server(server) => {
                server.assert_invariants(me, config);
                assert!(
                    server.primary().is_some() || server.upstream().is_some(),
                    "is neither a primary nor a replica"
                );
            }
            Node::Sentinel(sentinel) => sentinel.assert_invariants(me, config),
        }
    }
}

impl Protocol for Redis {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk<RedisDiskRecord>;
    type Config = Config<Set>;

    const SPEC: &'static Spec = &SPEC;
    const RETRIES: bool = false;
    const RESETS: Option<fn(&mut Self, &mut StepContext<'_>)> = Some(|node, turn| {
        if let Node::Server(server) = &node.0 {
            server.reset_connections(turn);
        }
    });
    const DISK_INPUTS: Option<DiskInputFilter<Self>> = Some(DiskInputFilter {
        blocks_node: |message| matches!(message, Message::ReplicaOf(_)),
        writes_in_background: |config, timer| timer == Timer::Save && !config.settings.appendonly,
        writes_on_shutdown: |config| config.settings.save,
    });

    fn configure(setup: &Setup<'_>) -> Config<Set> {
        let set = Set::of(setup.settings);
        let shipping = LogShippingConfig {
            fetch_interval: set.ticks_to_span(1),
            ping_interval: set.ping,
            flushes_every_entry: false,
            divergence: DivergencePolicy::Truncate,
            checks_epoch: false,
        };
        Config::new(setup, Set::of, set.sentinels as usize, shipping)
    }

    fn boot(disk: Disk<RedisDiskRecord>, ctx: &mut StepContext<'_>) -> Self {
        Self(match ctx.config.servers.contains(ctx.me) {
            true => Node::Server(server::boot(disk, ctx)),
            false => Node::Sentinel(Sentinel::boot(disk, ctx)),
        })
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        match (&mut self.0, input) {
            (Node::Server(server), input) => server::step(server, ctx, input),
            (Node::Sentinel(sentinel), Input::Message { from, message }) => {
                sentinel.on_message(ctx, from, message)
            }
            (Node::Sentinel(sentinel), Input::Timer(timer)) => sentinel.on_timer(ctx, timer),
            (Node::Sentinel(sentinel), Input::Request { id, op }) => {
                redirect_or_reject(
                    ctx,
                    Command { request: id, op },
                    Some(sentinel.primary_and_epoch().node()),
                );
            }
        }
        self.debug_check(ctx);
    }

    fn leave(&mut self, ctx: &mut StepContext<'_>) {
        if let Node::Server(server) = &mut self.0 {
            server.flush(ctx);
        }
    }

    fn layout(config: &Config<Set>) -> Layout {
        picture::layout(config)
    }

    fn card(&self, config: &Config<Set>, now: LocalTime, card: &mut Card) {
        picture::fill_card(self, config, now, card);
    }

    fn write_path(&self, config: &Config<Set>, me: NodeId, _key: Key, now: LocalTime) -> WritePath {
        let Node::Server(server) = &self.0 else { return WritePath::NON_SERVER };
        let (set, sentinels) = (&config.settings, config.controllers);
        let path = server.write_path(config.other_servers(me), set.wait as usize);
        let too_few = server::good_replicas_if_too_few(server, set, now)
            .map(|in_sync| OutageCause::TooFewInSync { in_sync, needed: set.min_replicas });
        let required_controllers = (sentinels, (sentinels.len() as u8 / 2 + 1).max(set.quorum as u8));
        let grace_period = server::lag_limit(set).unwrap_or_default();
        WritePath { required_controllers, grace_period, blocked_by: too_few.or(path.blocked_by), ..path }
    }

    fn diskless_nodes(config: &Config<Set>) -> NodeSet {
        // A child process writes the snapshots.
        if config.settings.appendonly { NodeSet::EMPTY } else { config.servers }
    }

    fn inspect(&self) -> Inspection<'_> {
        match &self.0 {
            Node::Server(server) => Inspection {
                is_provisional_primary: server.disk.record.manual_promotion_epoch == server.epoch(),
                ..server.inspect(Office::Primary as u8, Office::Replica as u8)
            },
            Node::Sentinel(sentinel) => Inspection {
                role: Office::Sentinel as u8,
                epoch: sentinel.primary_and_epoch().bits(),
                ..Inspection::default()
            },
        }
    }
}
