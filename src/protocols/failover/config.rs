//! What is fixed for a run.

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
pub(super) enum Divergence {
    /// It discards them.
    Truncate,
    /// It keeps them beside the log, as errant transactions.
    Keep,
    /// It does not notice them, as only offsets are compared.
    Overlook,
}

/// The way in which a system ships its log.
#[derive(Clone, Copy, Debug)]
pub(super) struct Shipping {
    /// The time between the fetches of an idle replica.
    pub fetch: Span,
    /// The least time between a primary's answers to them.
    pub ping: Span,
    /// Whether every entry is flushed when it is written.
    pub flushes: bool,
    pub divergence: Divergence,
    /// Whether a fetch counts only in the primary's own epoch: a replica that fetched in another may have truncated since.
    pub checks_epoch: bool,
}

/// Everything fixed for a run of a system with the settings `S`.
#[derive(Clone, Debug)]
pub struct Config<S> {
    pub(super) set: S,
    /// The settings of the writes that have their own, by the value written.
    overrides: BTreeMap<Value, S>,
    /// The nodes that keep a log. They come first.
    pub(super) servers: NodeSet,
    /// The nodes that pick the primary.
    pub(super) controllers: NodeSet,
    /// The first primary.
    pub(super) first: NodeId,
    /// The priority of each server; the highest is promoted first, and 0 never.
    pub(super) priorities: Vec<u16>,
    pub(super) redirects: bool,
    pub(super) shipping: Shipping,
}

impl<S> Config<S> {
    /// The configuration in which the last nodes are the controllers. At least one node is a server.
    pub(super) fn new(
        setup: &Setup<'_>,
        read: fn(&Settings) -> S,
        controllers: usize,
        shipping: Shipping,
    ) -> Self {
        let (nodes, topology) = (setup.rule.nodes(), setup.rule.topology());
        let servers = NodeSet::full(nodes.saturating_sub(controllers).max(1));
        let mut overrides = BTreeMap::new();
        for (value, id, own) in setup.settings.of_writes() {
            overrides.entry(*value).or_insert_with(|| setup.settings.clone()).set(id, *own);
        }
        Self {
            set: read(setup.settings),
            overrides: overrides.iter().map(|(value, settings)| (*value, read(settings))).collect(),
            servers,
            controllers: NodeSet::full(nodes).minus(servers),
            first: topology.leader.filter(|node| servers.contains(*node)).unwrap_or(NodeId(0)),
            priorities: servers.iter().map(|node| topology.priority(node)).collect(),
            redirects: setup.settings.switch(REDIRECT.id),
            shipping,
        }
    }

    /// The settings that hold for an operation.
    pub(super) fn set_for(&self, op: Op) -> &S {
        op.value().and_then(|value| self.overrides.get(&value)).unwrap_or(&self.set)
    }

    /// The usual settings, and those of the writes that have their own.
    pub(super) fn sets(&self) -> impl Iterator<Item = &S> {
        std::iter::once(&self.set).chain(self.overrides.values())
    }

    /// The servers whose priority allows them to be promoted.
    pub(super) fn promotable(&self) -> NodeSet {
        self.servers.iter().filter(|node| self.priorities[node.index()] > 0).collect()
    }

    /// The servers other than this one.
    pub(super) const fn others(&self, node: NodeId) -> NodeSet {
        self.servers.minus(NodeSet::only(node))
    }
}
