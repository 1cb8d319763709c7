//! PostgreSQL with Patroni. The last node is the store, and each other one runs a database and its agent.
//!
//! The primary's agent renews a lease in the store, and demotes its own database before the lease can end. Then the
//! standbys compare positions and race for it. In the synchronous modes the store also names the standbys that may be
//! promoted, and the agent changes that key and `synchronous_standby_names` in the order that keeps it true.
//!
//! A node's priority is its `failover_priority` tag, which breaks ties between equal positions. 0 means `nofailover`.
//!
//! There is one synchronous standby, `pg_rewind` is on, and there is no watchdog. A standby stops copying as soon as it
//! sees no leader. Taking the lease and clearing the sync key are one step. `synchronous_commit = off` counts as
//! `local`, and the `remote_` levels as `on`. A standby that restarts in failsafe mode waits for the store, whereas
//! the real one follows the primary that pings it.
//!
//! The standbys' loops are out of step, and each notices an expired lease in its next loop, as in Pigsty's table of
//! failover times. Real Patroni also watches the leader key, which can save up to one `loop_wait`.
//!
//! The agent renews the lease while the database's disk is stalled, so writes hang and nothing fails over (patroni#1331).
//!
//! # References
//!
//! - The Patroni developers, *Patroni documentation*, Replication modes, and `ha.py`.

crate::model::translations!(crate::failover::patroni);

mod agent;
mod entry;
mod picture;
mod race;
mod rounds;
mod spec;
mod store;
mod synchronous;

use super::FailoverSystem;
use super::config::{Config, DivergencePolicy, LogShippingConfig};
use super::disk::Disk;
use super::replica::redirect_or_reject;
use crate::model::picture::{Card, Layout};
use crate::model::{
    self, Ballot, Command, FailoverAgentInputFilter, Input, Inspection, Key, LocalTime, NodeId, NodeSet,
    Protocol, Settings, Setup, Span, Spec, WritePath,
};
use agent::Member;
use spec::{Commit, Message, Mode, Office, SPEC, Set, Timer};
use store::EtcdStore;

type StepContext<'a> = model::StepContext<'a, Patroni>;

/// The cluster state that Patroni keeps in etcd. Each member caches the latest version that it has seen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct EtcdKeys {
    /// The etcd revision, which increases whenever the leader lease, the list of synchronous standbys or the
    /// failover candidate changes.
    revision: u32,
    /// The WAL timeline and the ID of the last member that acquired the lease.
    epoch: Ballot,
    /// Whether the member named in `epoch` still holds the lease.
    is_leased: bool,
    /// The synchronous standbys listed in etcd's sync key. Together they hold every acknowledged write, unless the
    /// list is empty.
    sync_standbys: NodeSet,
    /// The leader's last published WAL position, in bytes.
    leader_wal_position: u64,
    /// The members that were alive when the leader last renewed its lease.
    members: NodeSet,
    /// The member that an operator wants promoted.
    failover_candidate: Option<NodeId>,
}

impl EtcdKeys {
    /// The keys of a cluster that was just set up.
    fn initial(config: &Config<Set>) -> Self {
        let epoch = Ballot::new(1, config.initial_primary);
        Self { revision: 1, epoch, is_leased: true, members: config.servers, ..Self::default() }
    }

    /// Returns the members that may compete for the lease. The synchronous modes allow only the last leader and the
    /// standbys in the sync key.
    fn lease_contenders(&self, config: &Config<Set>) -> NodeSet {
        let in_sync_key = self.sync_standbys.or(NodeSet::only(self.epoch.node()));
        if config.settings.mode == Mode::Off { config.servers } else { in_sync_key }
    }

    fn leader(&self) -> Option<NodeId> {
        self.is_leased.then(|| self.epoch.node())
    }

    /// Panics if the keys contradict each other or the settings.
    fn assert_invariants(&self, config: &Config<Set>) {
        assert!(
            self.sync_standbys.minus(config.other_servers(self.epoch.node())).is_empty(),
            "the sync key lists a node that is not a standby"
        );
        assert!(
            config.settings.mode != Mode::Off || self.sync_standbys.is_empty(),
            "has a sync key in asynchronous mode"
        );
        assert!(
            self.failover_candidate.is_none() || self.failover_candidate != self.leader(),
            "the leader is the failover candidate"
        );
    }
}

impl Set {
    /// Returns the settings as Patroni applies them. It reduces `loop_wait`, and then `retry_timeout`, until they
    /// fit within `ttl`.
    fn effective(settings: &Settings) -> Self {
        let set = Self::of(settings);
        let least = set.loop_wait.0.min(set.ttl.0 / 20).min(Span::ms(1_000).0);
        let retry = set.retry_timeout.0.min((set.ttl.0 - least) / 2);
        Self {
            loop_wait: Span(set.loop_wait.0.min(set.ttl.0 - 2 * retry)),
            retry_timeout: Span(retry),
            ..set
        }
    }

    const fn waits_for_standby(&self) -> bool {
        !matches!(self.commit, Commit::Local | Commit::Off)
    }
}

/// A node of a Patroni cluster, which is either a member or the etcd store.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Patroni(Node);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Node {
    Member(Box<Member>),
    Store(Box<EtcdStore>),
}

impl FailoverSystem for Patroni {
    type Record = EtcdKeys;
    type Set = Set;

    fn invariants(&self, me: NodeId, config: &Config<Set>) {
        match &self.0 {
            Node::Member(member) => member.assert_invariants(me, config),
            Node::Store(store) => store.keys().assert_invariants(config),
        }
    }
}

impl Protocol for Patroni {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk<EtcdKeys>;
    type Config = Config<Set>;

    const SPEC: &'static Spec = &SPEC;
    const RETRIES: bool = false;
    const RESETS: Option<fn(&mut Self, &mut StepContext<'_>)> = Some(|node, turn| {
        if let Node::Member(member) = &node.0 {
            member.replica.reset_connections(turn);
        }
    });
    const AGENT: Option<FailoverAgentInputFilter<Self>> = Some(FailoverAgentInputFilter {
        handles_message: |message| !matches!(message, Message::Shipping(_)),
        handles_timer: |timer| !matches!(timer, Timer::Shipping(_)),
    });

    fn configure(setup: &Setup<'_>) -> Config<Set> {
        let fetch_interval = Span(Set::effective(setup.settings).loop_wait.0 / 2);
        Config::new(
            setup,
            Set::effective,
            1,
            LogShippingConfig {
                fetch_interval,
                ping_interval: fetch_interval,
                flushes_every_entry: true,
                divergence: DivergencePolicy::Truncate,
                checks_epoch: true,
            },
        )
    }

    fn boot(disk: Disk<EtcdKeys>, ctx: &mut StepContext<'_>) -> Self {
        Self(match ctx.config.servers.contains(ctx.me) {
            true => Node::Member(Box::new(Member::boot(disk, ctx))),
            false => Node::Store(Box::new(EtcdStore::boot(disk, ctx))),
        })
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        match (&mut self.0, input) {
            (Node::Member(member), input) => member.step(ctx, input),
            (Node::Store(store), Input::Message { from, message }) => store.on_message(ctx, from, message),
            (Node::Store(store), Input::Timer(timer)) => store.on_timer(ctx, timer),
            (Node::Store(store), Input::Request { id, op }) => {
                redirect_or_reject(ctx, Command { request: id, op }, store.keys().leader());
            }
        }
        self.debug_check(ctx);
    }

    fn leave(&mut self, ctx: &mut StepContext<'_>) {
        if let Node::Member(member) = &mut self.0
            && member.replica.primary().is_some()
        {
            member.replica.reset_connections(ctx);
            member.release_lease(ctx);
        }
    }

    fn layout(config: &Config<Set>) -> Layout {
        picture::layout(config)
    }

    fn card(&self, config: &Config<Set>, _now: LocalTime, card: &mut Card) {
        picture::fill_card(self, config, card);
    }

    fn write_path(&self, config: &Config<Set>, me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        let Node::Member(member) = &self.0 else { return WritePath::NON_SERVER };
        let (among, waits) = member.sync_replication.standbys_to_wait_for(config);
        let copies = usize::from(waits && config.settings.waits_for_standby());
        let path = member.replica.write_path(among.and(config.other_servers(me)), copies);
        WritePath { required_controllers: (config.controllers, 1), ..path }
    }

    fn inspect(&self) -> Inspection<'_> {
        match &self.0 {
            Node::Member(member) => member.replica.inspect(Office::Primary as u8, Office::Standby as u8),
            Node::Store(store) => Inspection {
                role: Office::Store as u8,
                epoch: store.keys().epoch.bits(),
                ..Inspection::default()
            },
        }
    }
}
