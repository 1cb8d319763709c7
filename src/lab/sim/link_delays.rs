//! Link delays that depend on the nodes' sites.

use super::delay::Delay;
use super::plan::{Network, Plan};
use crate::model::{NodeId, Span};
use std::sync::Arc;

/// The delay within a site, used if there are inter-site latencies and the network has its default delay. That
/// default models links between cities.
const INTRA_SITE_DELAY: Delay = Delay::Uniform { least: 200, most: 600 };

/// A table of [`Plan::link_delay`]; empty if all links have the network's delay.
#[derive(Clone, Debug)]
pub(super) struct LinkDelays {
    node_count: usize,
    delays: Arc<[Delay]>,
}

impl LinkDelays {
    pub(super) fn new(plan: &Plan) -> Self {
        let node_count = if plan.topology.latencies.is_empty() { 0 } else { plan.rule.nodes() };
        let link =
            |place: usize| plan.link_delay(NodeId::at(place / node_count), NodeId::at(place % node_count));
        Self { node_count, delays: (0..node_count * node_count).map(link).collect() }
    }

    /// Returns a link's delay, or `None` if the network's delay applies.
    #[inline]
    pub(super) fn get(&self, from: NodeId, to: NodeId) -> Option<&Delay> {
        self.delays.get(from.index() * self.node_count + to.index())
    }
}

impl Plan {
    /// Returns the delay from one node to another. A delay for a specific kind of message overrides it, and faults
    /// add to it.
    #[must_use]
    pub fn link_delay(&self, from: NodeId, to: NodeId) -> Delay {
        let (topology, usual) = (&self.topology, &self.network.delay);
        let Some((one, other)) = topology.site_of(from).zip(topology.site_of(to)) else {
            return usual.clone();
        };
        match topology.latency(one, other) {
            Some(range) => Delay::Uniform { least: range.least.0, most: range.most.0 },
            None if one == other && !topology.latencies.is_empty() && *usual == Network::default().delay => {
                INTRA_SITE_DELAY
            }
            None => usual.clone(),
        }
    }

    /// Returns the minimum and maximum delay of a message between any two nodes, across all sites.
    #[must_use]
    pub fn delay_bounds(&self) -> (Span, Span) {
        let latencies = self.topology.latencies.iter();
        latencies.fold(self.network.bounds(), |(least, most), latency| {
            (least.min(latency.delay.least).min(INTRA_SITE_DELAY.bounds().0), most.max(latency.delay.most))
        })
    }

    /// Returns a rarely exceeded message delay for the slowest link and kind of message. See
    /// [`Delay::seldom_exceeded`].
    pub(super) fn tail_delay(&self, hardly: bool) -> Span {
        let latencies = self.topology.latencies.iter();
        latencies.fold(self.network.seldom_exceeded(hardly), |most, latency| most.max(latency.delay.most))
    }
}
