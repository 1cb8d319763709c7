//! The configuration of a run, shared by all failover systems.

use crate::model::declare::{settings, switch};
use crate::model::{NodeId, NodeSet, Op, Settings, Setup, Span, Value};
use std::collections::BTreeMap;

settings! {
    /// Other nodes redirect clients to the primary, which models a proxy or a cluster-aware client. If this
    /// is off, they reject writes.
    pub(super) const REDIRECT = ("redirect", "Clients find the primary", Switch, switch(true));
}

/// What a replica does with entries that its primary lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum DivergencePolicy {
    /// The replica discards the divergent entries.
    Truncate,
    /// The replica keeps the divergent entries outside its log, as errant transactions.
    KeepAsErrant,
    /// The replica does not detect the divergence, because only offsets are compared.
    Undetected,
}

/// The parameters of a system's log shipping.
#[derive(Clone, Copy, Debug)]
pub(super) struct LogShippingConfig {
    /// The time between the fetches of an idle replica.
    pub fetch_interval: Span,
    /// The minimum time between the primary's replies to an idle replica's fetches.
    pub ping_interval: Span,
    /// Whether every entry is flushed when it is written.
    pub flushes_every_entry: bool,
    pub divergence: DivergencePolicy,
    /// Whether the primary ignores fetches from other epochs, because their senders may have truncated their logs
    /// since.
    pub checks_epoch: bool,
}

/// The configuration of a run. `S` is the system's settings type.
#[derive(Clone, Debug)]
pub struct Config<S> {
    pub(super) settings: S,
    /// The settings of writes that override the defaults, such as Kafka's `acks`. Each write is identified by the
    /// value that it writes.
    per_write_settings: BTreeMap<Value, S>,
    /// The nodes that store a log. They have the lowest IDs.
    pub(super) servers: NodeSet,
    /// The nodes that pick the primary.
    pub(super) controllers: NodeSet,
    pub(super) initial_primary: NodeId,
    /// The priority of each server. The highest is promoted first, and a server with priority 0 is never promoted.
    pub(super) priorities: Vec<u16>,
    pub(super) redirects_clients: bool,
    pub(super) shipping: LogShippingConfig,
}

impl<S> Config<S> {
    /// Creates a configuration in which the last `controllers` nodes are controllers. At least one node remains a
    /// server.
    pub(super) fn new(
        setup: &Setup<'_>,
        read: fn(&Settings) -> S,
        controllers: usize,
        shipping: LogShippingConfig,
    ) -> Self {
        let (nodes, topology) = (setup.rule.nodes(), setup.topology);
        let servers = NodeSet::full(nodes.saturating_sub(controllers).max(1));
        let mut overrides = BTreeMap::new();
        for (value, id, own) in setup.settings.write_overrides() {
            overrides.entry(*value).or_insert_with(|| setup.settings.clone()).set(id, *own);
        }
        Self {
            settings: read(setup.settings),
            per_write_settings: overrides.iter().map(|(value, settings)| (*value, read(settings))).collect(),
            servers,
            controllers: NodeSet::full(nodes).minus(servers),
            initial_primary: topology.leader.filter(|node| servers.contains(*node)).unwrap_or(NodeId(0)),
            priorities: servers.iter().map(|node| topology.priority(node)).collect(),
            redirects_clients: setup.settings.switch(REDIRECT.id),
            shipping,
        }
    }

    /// Returns the settings that apply to an operation.
    pub(super) fn settings_for(&self, op: Op) -> &S {
        op.value().and_then(|value| self.per_write_settings.get(&value)).unwrap_or(&self.settings)
    }

    /// Returns the run's settings, followed by all per-write overrides.
    pub(super) fn all_settings(&self) -> impl Iterator<Item = &S> {
        std::iter::once(&self.settings).chain(self.per_write_settings.values())
    }

    /// The servers whose priority allows them to be promoted.
    pub(super) fn promotable(&self) -> NodeSet {
        self.servers.iter().filter(|node| self.priorities[node.index()] > 0).collect()
    }

    /// Returns all servers except `node`.
    pub(super) const fn other_servers(&self, node: NodeId) -> NodeSet {
        self.servers.minus(NodeSet::only(node))
    }
}
