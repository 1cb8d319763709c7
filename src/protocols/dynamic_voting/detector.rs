//! The failure detector, and the choice of a leader.
//!
//! Each node supports one reachable data node as leader, and a node that supports itself proposes its supporters as
//! a component. In a partial partition, nodes disagree about who is reachable. They then support the node with the
//! highest [`LeaderBid`], so that two leaders do not compete forever for the nodes that both can reach.
//!
//! Time is counted in heartbeats, so a node that was paused does not suspect all others when it wakes.

use super::Config;
use super::component::Component;
use super::messages::{Beat, JoinStatus};
use crate::model::{Ballot, NodeId, NodeSet, Weight};
use std::cmp::Reverse;

/// The number of heartbeat intervals that nodes need to notice a change and inform each other. A disagreement that
/// lasts this long is not transient.
pub(super) const SETTLING_HEARTBEATS: u8 = 3;

/// A node's suitability as leader. The highest bid wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct LeaderBid {
    /// Whether the reachable nodes appear sufficient for a primary component.
    can_form_primary: bool,
    /// The total votes of the reachable nodes.
    reachable_weight: Weight,
    /// The number of reachable nodes.
    reachable_count: u8,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Peer {
    /// The number of heartbeat intervals since the peer was last heard from.
    missed_heartbeats: u32,
    /// The peer's last heartbeat. It is `None` in a new cluster, where every peer is assumed to be up and to
    /// support the first node.
    last_heartbeat: Option<Beat>,
}

/// Tracks which peers are reachable and which leader this node supports.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct FailureDetector {
    me: NodeId,
    /// The state of each peer by node index, or `None` for this node and for suspected nodes.
    peers: Vec<Option<Peer>>,
    supported_leader: Option<NodeId>,
    /// The number of consecutive heartbeat intervals in which another node has been a better leader candidate than
    /// the one that this node supports.
    ticks_with_better_candidate: u8,
    /// The number of heartbeat intervals since the reachable nodes or the supporters changed, capped at
    /// [`SETTLING_HEARTBEATS`].
    ticks_since_change: u8,
    /// The number of heartbeat intervals that a restarted node must still wait before proposing a component.
    startup_ticks_left: u8,
    /// The latest primary component that the node has heard of. It is used only to rate this node's suitability as
    /// leader.
    latest_known_primary: Component,
}

impl FailureDetector {
    pub(super) fn new(me: NodeId, config: &Config, last: Component, is_new: bool) -> Self {
        let peer =
            |node| (is_new && node != me).then_some(Peer { missed_heartbeats: 0, last_heartbeat: None });
        let mut detector = Self {
            me,
            peers: config.electorate.all_nodes().iter().map(peer).collect(),
            supported_leader: None,
            ticks_with_better_candidate: 0,
            ticks_since_change: 0,
            startup_ticks_left: if is_new { 0 } else { SETTLING_HEARTBEATS },
            latest_known_primary: last,
        };
        detector.replace_unreachable_leader(config);
        detector
    }

    pub(super) const fn me(&self) -> NodeId {
        self.me
    }

    pub(super) const fn supported_leader(&self) -> Option<NodeId> {
        self.supported_leader
    }

    /// Returns this node and the peers with which it can communicate in both directions.
    pub(super) fn reachable_nodes(&self) -> NodeSet {
        self.self_and_matching_peers(|heartbeat| heartbeat.hears.contains(self.me))
    }

    /// The last heartbeat of a node that is not suspected.
    pub(super) fn last_heartbeat_of(&self, node: NodeId) -> Option<&Beat> {
        self.peers.get(node.index())?.as_ref()?.last_heartbeat.as_ref()
    }

    /// Builds this node's heartbeat message.
    pub(super) fn build_heartbeat(&self, config: &Config, epoch: Ballot, progress: JoinStatus) -> Beat {
        let (hears, bid) = (self.self_and_matching_peers(|_| true), self.own_leader_bid(config));
        Beat { epoch, progress, hears, backs: self.supported_leader, bid, primary: self.latest_known_primary }
    }

    /// Returns the members of the component that this node should lead, or `None` if it supports another node or
    /// its supporters are still changing.
    pub(super) fn proposed_members(&self) -> Option<NodeSet> {
        if self.supported_leader != Some(self.me) || self.startup_ticks_left > 0 {
            return None;
        }
        let backers = self.supporters();
        (backers == self.reachable_nodes() || self.ticks_since_change == SETTLING_HEARTBEATS)
            .then_some(backers)
    }

    /// Whether one of the members has left the component of an epoch, or can no longer join it.
    pub(super) fn has_member_dropped_out(&self, members: NodeSet, epoch: Ballot) -> bool {
        let mut heartbeats = members.iter().filter_map(|node| self.last_heartbeat_of(node));
        heartbeats.any(|heartbeat| {
            heartbeat.epoch > epoch || heartbeat.epoch == epoch && heartbeat.progress == JoinStatus::Outside
        })
    }

    /// The highest epoch that one of these nodes is known to have joined.
    pub(super) fn highest_epoch(&self, nodes: NodeSet) -> Ballot {
        nodes.iter().filter_map(|node| Some(self.last_heartbeat_of(node)?.epoch)).max().unwrap_or_default()
    }

    /// Records a heartbeat, and returns whether it differs from the peer's previous one.
    pub(super) fn record_heartbeat(&mut self, config: &Config, from: NodeId, heartbeat: Beat) -> bool {
        if let Some(Some(peer)) = self.peers.get_mut(from.index())
            && peer.last_heartbeat.as_ref() == Some(&heartbeat)
        {
            peer.missed_heartbeats = 0;
            return false;
        }
        self.observe_primary(heartbeat.primary);
        self.set_peer(config, from, Some(Peer { missed_heartbeats: 0, last_heartbeat: Some(heartbeat) }));
        true
    }

    pub(super) fn observe_primary(&mut self, primary: Component) {
        if primary.epoch > self.latest_known_primary.epoch {
            self.latest_known_primary = primary;
        } else if primary.epoch == self.latest_known_primary.epoch {
            self.latest_known_primary.departed = self.latest_known_primary.departed.or(primary.departed);
        }
    }

    /// Treats a node as unreachable until its next heartbeat arrives.
    pub(super) fn mark_unreachable(&mut self, config: &Config, node: NodeId) {
        self.set_peer(config, node, None);
    }

    /// Advances by one heartbeat interval and returns the newly suspected nodes.
    pub(super) fn tick(&mut self, config: &Config) -> NodeSet {
        self.startup_ticks_left = self.startup_ticks_left.saturating_sub(1);
        self.ticks_since_change = SETTLING_HEARTBEATS.min(self.ticks_since_change + 1);
        let mut suspects = NodeSet::EMPTY;
        for (node, peer) in config.electorate.all_nodes().iter().zip(&mut self.peers) {
            let Some(peer) = peer else { continue };
            peer.missed_heartbeats += 1;
            if peer.missed_heartbeats > config.settings.missed_heartbeats_max() {
                suspects.insert(node);
            }
        }
        suspects.iter().for_each(|node| self.mark_unreachable(config, node));
        self.maybe_support_highest_bidder(config);
        suspects
    }

    fn set_peer(&mut self, config: &Config, node: NodeId, peer: Option<Peer>) {
        let before = (self.reachable_nodes(), self.supporters());
        if let Some(known) = self.peers.get_mut(node.index()) {
            *known = peer;
        }
        if before != (self.reachable_nodes(), self.supporters()) {
            self.ticks_since_change = 0;
        }
        self.replace_unreachable_leader(config);
    }

    /// Supports the lowest-numbered candidate if the supported leader is unreachable. Bids are ignored, because
    /// they are stale right after a failure.
    fn replace_unreachable_leader(&mut self, config: &Config) {
        let candidates = self.reachable_nodes().and(config.electorate.data_nodes());
        if !self.supported_leader.is_some_and(|node| candidates.contains(node)) {
            (self.supported_leader, self.ticks_with_better_candidate) = (candidates.iter().next(), 0);
        }
    }

    fn maybe_support_highest_bidder(&mut self, config: &Config) {
        let own = self.own_leader_bid(config);
        let bid = |node: NodeId| self.last_heartbeat_of(node).map_or(own, |heartbeat| heartbeat.bid);
        let candidates = self.reachable_nodes().and(config.electorate.data_nodes());
        let best = candidates.iter().max_by_key(|node| (bid(*node), Reverse(*node)));
        self.ticks_with_better_candidate =
            if best == self.supported_leader { 0 } else { self.ticks_with_better_candidate + 1 };
        if self.ticks_with_better_candidate == SETTLING_HEARTBEATS {
            (self.supported_leader, self.ticks_with_better_candidate, self.ticks_since_change) = (best, 0, 0);
        }
    }

    fn own_leader_bid(&self, config: &Config) -> LeaderBid {
        let (electorate, reach) = (&config.electorate, self.reachable_nodes());
        let has_data = !reach.and(self.latest_known_primary.members).and(electorate.data_nodes()).is_empty();
        let can_form_primary = has_data && electorate.is_quorum(&self.latest_known_primary, reach);
        LeaderBid {
            can_form_primary,
            reachable_weight: electorate.weight(reach),
            reachable_count: reach.len() as u8,
        }
    }

    fn supporters(&self) -> NodeSet {
        self.self_and_matching_peers(|heartbeat| heartbeat.backs == Some(self.me))
    }

    /// Returns this node and the unsuspected peers whose last heartbeat, if any, matches the predicate.
    fn self_and_matching_peers(&self, predicate: impl Fn(&Beat) -> bool) -> NodeSet {
        let peers = NodeId::all(self.peers.len()).zip(&self.peers);
        let fitting = peers.filter(|(_, peer)| {
            peer.as_ref().is_some_and(|peer| peer.last_heartbeat.as_ref().is_none_or(&predicate))
        });
        fitting.map(|(node, _)| node).chain([self.me]).collect()
    }
}
