//! The one model of who can reach whom, and how fast. The checks, the recovery check and the outages all use it.

use super::faults::Weather;
use super::plan::Plan;
use super::transit::RESENDS_MAX;
use crate::model::{NodeId, NodeSet, Span};

const PPM: u32 = 1_000_000;
/// The round-trip time from which links can explain that requests keep timing out.
const SLOW: Span = Span::ms(100);

/// The links between the nodes while some faults are in effect.
#[derive(Clone, Copy)]
pub struct Reach<'a> {
    plan: &'a Plan,
    faults: &'a Weather,
    /// The nodes that are neither down nor paused.
    pub up: NodeSet,
}

impl<'a> Reach<'a> {
    /// The links while these faults of a plan are in effect.
    #[must_use]
    pub fn new(plan: &'a Plan, faults: &'a Weather) -> Self {
        Self { plan, faults, up: NodeSet::full(plan.rule.nodes()).minus(faults.stopped()) }
    }

    /// The share of packets that are lost on every link, in parts per million.
    #[must_use]
    pub fn loss_ppm(self) -> u32 {
        (self.faults.loss_ppm() + self.plan.network.loss_ppm).min(PPM)
    }

    /// Whether no message arrives at another node. Links that behave like TCP resend what is lost, so they are only slow.
    #[must_use]
    pub fn loses_all(self) -> bool {
        !self.plan.network.fifo && self.loss_ppm() == PPM
    }

    /// Whether the link from one node to another delivers messages, whether or not these nodes are up.
    #[must_use]
    pub fn is_open(self, from: NodeId, to: NodeId) -> bool {
        from == to || !self.loses_all() && !self.faults.cuts(from, to)
    }

    /// The nodes that receive a node's messages, itself included; none if it is down or paused.
    #[must_use]
    pub fn receivers(self, node: NodeId) -> NodeSet {
        self.up.iter().filter(|other| self.up.contains(node) && self.is_open(node, *other)).collect()
    }

    /// Those of them whose replies also arrive.
    #[must_use]
    pub fn peers(self, node: NodeId) -> NodeSet {
        self.receivers(node).iter().filter(|other| self.is_open(*other, node)).collect()
    }

    /// Those of them whose replies take less than some time.
    #[must_use]
    pub fn peers_within(self, node: NodeId, time: Span) -> NodeSet {
        self.peers(node).iter().filter(|peer| *peer == node || self.round_trip(node, *peer) < time).collect()
    }

    /// The lengths of the round trips between peers that are slow, the shortest first.
    #[must_use]
    pub fn slow_round_trips(self) -> Vec<Span> {
        let of_node = |node| {
            self.peers(node)
                .iter()
                .filter(move |peer| *peer > node)
                .map(move |peer| self.round_trip(node, peer))
        };
        let mut slow = Vec::from_iter(self.up.iter().flat_map(of_node).filter(|time| *time >= SLOW));
        slow.sort_by_cached_key(|time| time.0);
        slow.dedup();
        slow
    }

    /// The time for a message to another node and its reply, with slow links and resent packets. It is seldom exceeded.
    fn round_trip(self, node: NodeId, other: NodeId) -> Span {
        let loss = if self.plan.network.fifo { self.loss_ppm() } else { 0 };
        let resends = loss.checked_div(PPM - loss).map_or(RESENDS_MAX, |mean| mean.min(RESENDS_MAX));
        let one_way = |from, to| {
            let extra = self.faults.added_delays(from, to).map(|delay| delay.seldom_exceeded(false).0);
            self.plan.link_delay(from, to).seldom_exceeded(false).0 * u64::from(1 + 2 * resends)
                + extra.sum::<u64>()
        };
        Span(one_way(node, other) + one_way(other, node))
    }
}
