//! Determines which nodes can reach each other, and how quickly. The property checks, the recovery check and the
//! outage analysis all share this model.

use super::active_faults::ActiveFaults;
use super::plan::Plan;
use super::transit::RESENDS_MAX;
use crate::model::{NodeId, NodeSet, Span};

const TOTAL_LOSS_PPM: u32 = 1_000_000;
/// The minimum round-trip time at which slow links are blamed for repeated timeouts.
const SLOW_ROUND_TRIP: Span = Span::ms(100);

/// The connectivity between nodes under a set of active faults.
#[derive(Clone, Copy)]
pub struct Reachability<'a> {
    plan: &'a Plan,
    faults: &'a ActiveFaults,
    /// The nodes that are neither down nor paused.
    pub running_nodes: NodeSet,
}

impl<'a> Reachability<'a> {
    /// Creates the connectivity for a plan and its currently active faults.
    #[must_use]
    pub fn new(plan: &'a Plan, faults: &'a ActiveFaults) -> Self {
        Self { plan, faults, running_nodes: NodeSet::full(plan.rule.nodes()).minus(faults.stopped_nodes()) }
    }

    /// The share of packets that are lost on every link, in parts per million.
    #[must_use]
    pub fn common_loss_ppm(self) -> u32 {
        self.faults.common_loss_ppm.saturating_add(self.plan.network.loss_ppm).min(TOTAL_LOSS_PPM)
    }

    /// The share of packets that are lost on the link from one node to another, in parts per million.
    #[must_use]
    pub fn loss_ppm(self, from: NodeId, to: NodeId) -> u32 {
        self.faults.added_loss_ppm(from, to).saturating_add(self.plan.network.loss_ppm).min(TOTAL_LOSS_PPM)
    }

    /// Whether every message between nodes is lost. This is never true for TCP-like links, which retransmit and are
    /// merely slow.
    #[must_use]
    pub(crate) fn loses_all_messages(self) -> bool {
        !self.plan.network.fifo && self.common_loss_ppm() == TOTAL_LOSS_PPM
    }

    /// Whether the link from one node to another delivers messages, whether or not these nodes are up.
    #[must_use]
    fn is_link_up(self, from: NodeId, to: NodeId) -> bool {
        let is_lost = !self.plan.network.fifo && self.loss_ppm(from, to) == TOTAL_LOSS_PPM;
        from == to || !is_lost && !self.faults.cuts(from, to)
    }

    /// The nodes that receive a node's messages, itself included; none if it is down or paused.
    #[must_use]
    pub(crate) fn receivers(self, node: NodeId) -> NodeSet {
        self.running_nodes
            .iter()
            .filter(|other| self.running_nodes.contains(node) && self.is_link_up(node, *other))
            .collect()
    }

    /// Returns the nodes that can exchange messages with `node` in both directions, including itself.
    #[must_use]
    pub fn connected_peers(self, node: NodeId) -> NodeSet {
        self.receivers(node).iter().filter(|other| self.is_link_up(*other, node)).collect()
    }

    /// Returns the distinct values of at least `least` that `measure` gives for two connected nodes, in ascending order.
    #[must_use]
    pub fn link_measures(self, least: u64, measure: &dyn Fn(NodeId, NodeId) -> u64) -> Vec<u64> {
        let of_node = |node| {
            self.connected_peers(node)
                .iter()
                .filter(move |peer| *peer > node)
                .map(move |peer| measure(node, peer))
        };
        let mut values =
            Vec::from_iter(self.running_nodes.iter().flat_map(of_node).filter(|value| *value >= least));
        values.sort_by_cached_key(|value| *value);
        values.dedup();
        values
    }

    /// Returns the distinct slow round-trip times between connected nodes, in µs and in ascending order.
    #[must_use]
    pub fn slow_round_trips(self) -> Vec<u64> {
        self.link_measures(SLOW_ROUND_TRIP.0, &|node, peer| self.round_trip(node, peer).0)
    }

    /// Returns a rarely exceeded bound on the round-trip time between two nodes, including slow-link faults and
    /// retransmissions.
    #[must_use]
    pub fn round_trip(self, node: NodeId, other: NodeId) -> Span {
        let one_way = |from, to| {
            let loss = if self.plan.network.fifo { self.loss_ppm(from, to) } else { 0 };
            let resends =
                loss.checked_div(TOTAL_LOSS_PPM - loss).map_or(RESENDS_MAX, |mean| mean.min(RESENDS_MAX));
            let extra = self.faults.added_delays(from, to).map(|delay| delay.seldom_exceeded(false).0);
            self.plan.link_delay(from, to).seldom_exceeded(false).0 * u64::from(1 + 2 * resends)
                + extra.sum::<u64>()
        };
        Span(one_way(node, other) + one_way(other, node))
    }
}
