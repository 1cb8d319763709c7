//! The delays of links whose ends stand at sites.

use super::delay::Delay;
use super::plan::{Network, Plan};
use crate::model::{NodeId, Span};
use std::sync::Arc;

/// The delay within a site, if there are latencies and the network has no delay of its own: the usual one is that
/// between cities.
const LOCAL: Delay = Delay::Uniform { least: 200, most: 600 };

/// A table of [`Plan::link_delay`]; empty if all links have the network's delay.
#[derive(Clone, Debug)]
pub(super) struct Distances {
    nodes: usize,
    delays: Arc<[Delay]>,
}

impl Distances {
    pub(super) fn new(plan: &Plan) -> Self {
        let nodes = if plan.rule.topology().latencies.is_empty() { 0 } else { plan.rule.nodes() };
        let link = |place: usize| plan.link_delay(NodeId::at(place / nodes), NodeId::at(place % nodes));
        Self { nodes, delays: (0..nodes * nodes).map(link).collect() }
    }

    /// The delay of a link; `None`: that of the network.
    #[inline]
    pub(super) fn of(&self, from: NodeId, to: NodeId) -> Option<&Delay> {
        self.delays.get(from.index() * self.nodes + to.index())
    }
}

impl Plan {
    /// The delay of a message from one node to another, unless its kind has one of its own. Faults add to it.
    #[must_use]
    pub fn link_delay(&self, from: NodeId, to: NodeId) -> Delay {
        let (topology, usual) = (self.rule.topology(), &self.network.delay);
        let Some((one, other)) = topology.site_of(from).zip(topology.site_of(to)) else {
            return usual.clone();
        };
        match topology.latency(one, other) {
            Some(range) => Delay::Uniform { least: range.least.0, most: range.most.0 },
            None if one == other && !topology.latencies.is_empty() && *usual == Network::default().delay => {
                LOCAL
            }
            None => usual.clone(),
        }
    }

    /// The shortest and the longest delay that a message between nodes can have, at whatever sites they stand.
    #[must_use]
    pub fn delay_bounds(&self) -> (Span, Span) {
        let latencies = self.rule.topology().latencies.iter();
        latencies.fold(self.network.bounds(), |(least, most), latency| {
            (least.min(latency.delay.least).min(LOCAL.bounds().0), most.max(latency.delay.most))
        })
    }

    /// See [`Delay::seldom_exceeded`]: for the slowest link and kind of message.
    pub(super) fn seldom_exceeded(&self, hardly: bool) -> Span {
        let latencies = self.rule.topology().latencies.iter();
        latencies.fold(self.network.seldom_exceeded(hardly), |most, latency| most.max(latency.delay.most))
    }
}
