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

use super::System;
use super::config::{Config, Divergence, Shipping};
use super::disk::Disk;
use super::replica::turn_away;
use crate::model::picture::{Card, Layout};
use crate::model::{
    self, Agent, Ballot, Command, Input, Inspection, Key, LocalTime, NodeId, NodeSet, Protocol, Settings,
    Setup, Span, Spec, WritePath,
};
use agent::Member;
use spec::{Commit, Message, Mode, Office, SPEC, Set, Timer};
use store::Store;

type Turn<'a> = model::Turn<'a, Patroni>;

/// The cluster state that Patroni keeps in etcd. Each member caches the latest version that it has seen.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Keys {
    /// The etcd revision, which increases whenever the leader lease, the list of synchronous standbys or the
    /// failover candidate changes.
    revision: u32,
    /// The WAL timeline and the ID of the last member that acquired the lease.
    epoch: Ballot,
    /// Whether the member named in `epoch` still holds the lease.
    is_leased: bool,
    /// The synchronous standbys listed in etcd's sync key. Together they hold every acknowledged write, unless the
    /// list is empty.
    standbys: NodeSet,
    /// The leader's last published WAL position, in bytes.
    position: u64,
    /// The members that were alive when the leader last renewed its lease.
    members: NodeSet,
    /// The member that an operator wants promoted.
    candidate: Option<NodeId>,
}

impl Keys {
    /// The keys of a cluster that was just set up.
    fn first(config: &Config<Set>) -> Self {
        let epoch = Ballot::new(1, config.first);
        Self { revision: 1, epoch, is_leased: true, members: config.servers, ..Self::default() }
    }

    /// Returns the members that may compete for the lease. The synchronous modes allow only the last leader and the
    /// standbys in the sync key.
    fn rivals(&self, config: &Config<Set>) -> NodeSet {
        let in_sync_key = self.standbys.or(NodeSet::only(self.epoch.node()));
        if config.set.mode == Mode::Off { config.servers } else { in_sync_key }
    }

    fn leader(&self) -> Option<NodeId> {
        self.is_leased.then(|| self.epoch.node())
    }

    /// Panics if the keys contradict each other or the settings.
    fn invariants(&self, config: &Config<Set>) {
        assert!(
            self.standbys.minus(config.others(self.epoch.node())).is_empty(),
            "the sync key lists a node that is not a standby"
        );
        assert!(
            config.set.mode != Mode::Off || self.standbys.is_empty(),
            "has a sync key in asynchronous mode"
        );
        assert!(
            self.candidate.is_none() || self.candidate != self.leader(),
            "the leader is the failover candidate"
        );
    }
}

impl Set {
    /// Returns the settings as Patroni applies them. It reduces `loop_wait`, and then `retry_timeout`, until they
    /// fit within `ttl`.
    fn in_force(settings: &Settings) -> Self {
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
    Store(Box<Store>),
}

impl System for Patroni {
    type Record = Keys;
    type Set = Set;

    fn invariants(&self, me: NodeId, config: &Config<Set>) {
        match &self.0 {
            Node::Member(member) => member.invariants(me, config),
            Node::Store(store) => store.keys().invariants(config),
        }
    }
}

impl Protocol for Patroni {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk<Keys>;
    type Config = Config<Set>;

    const SPEC: &'static Spec = &SPEC;
    const RETRIES: bool = false;
    const RESETS: Option<fn(&mut Self, &mut Turn<'_>)> = Some(|node, turn| {
        if let Node::Member(member) = &node.0 {
            member.replica.reset(turn);
        }
    });
    const AGENT: Option<Agent<Self>> = Some(Agent {
        receives: |message| !matches!(message, Message::Shipping(_)),
        times: |timer| !matches!(timer, Timer::Shipping(_)),
    });

    fn configure(setup: &Setup<'_>) -> Config<Set> {
        let fetch = Span(Set::in_force(setup.settings).loop_wait.0 / 2);
        Config::new(
            setup,
            Set::in_force,
            1,
            Shipping {
                fetch,
                ping: fetch,
                flushes: true,
                divergence: Divergence::Truncate,
                checks_epoch: true,
            },
        )
    }

    fn boot(disk: Disk<Keys>, turn: &mut Turn<'_>) -> Self {
        Self(match turn.config.servers.contains(turn.me) {
            true => Node::Member(Box::new(Member::boot(disk, turn))),
            false => Node::Store(Box::new(Store::boot(disk, turn))),
        })
    }

    fn step(&mut self, input: Input<Self>, turn: &mut Turn<'_>) {
        match (&mut self.0, input) {
            (Node::Member(member), input) => member.step(turn, input),
            (Node::Store(store), Input::Message { from, message }) => store.on_message(turn, from, message),
            (Node::Store(store), Input::Timer(timer)) => store.on_timer(turn, timer),
            (Node::Store(store), Input::Request { id, op }) => {
                turn_away(turn, Command { request: id, op }, store.keys().leader());
            }
        }
        self.debug_check(turn);
    }

    fn leave(&mut self, turn: &mut Turn<'_>) {
        if let Node::Member(member) = &mut self.0
            && member.replica.primary().is_some()
        {
            member.replica.reset(turn);
            member.release(turn);
        }
    }

    fn layout(config: &Config<Set>) -> Layout {
        picture::layout(config)
    }

    fn card(&self, config: &Config<Set>, _now: LocalTime, card: &mut Card) {
        picture::card(self, config, card);
    }

    fn write_path(&self, config: &Config<Set>, me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        let Node::Member(member) = &self.0 else { return WritePath::NONE };
        let (among, waits) = member.synchronous.acknowledgers(config);
        let copies = usize::from(waits && config.set.waits_for_standby());
        let path = member.replica.write_path(among.and(config.others(me)), copies);
        WritePath { controllers: (config.controllers, 1), ..path }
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
