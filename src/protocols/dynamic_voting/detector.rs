//! The failure detector, and the choice of a leader.
//!
//! Each node supports one reachable data node as leader, and a node that supports itself proposes its supporters as
//! a component. In a partial partition, nodes disagree about who is reachable. They then support the node with the
//! highest [`LeaderBid`], so that two leaders do not compete forever for the nodes that both can reach.
//!
//! Time is counted in heartbeats, so a node that was paused does not suspect all others when it wakes.

use super::Config;
use super::component::Component;
use super::messages::{Beat, Progress};
use crate::model::{Ballot, NodeId, NodeSet, Weight};
use std::cmp::Reverse;

/// The number of heartbeat intervals that nodes need to notice a change and inform each other. A disagreement that
/// lasts this long is not transient.
pub(super) const SETTLING_BEATS: u8 = 3;

/// A node's suitability as leader. The highest bid wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Bid {
    /// Whether the reachable nodes appear sufficient for a primary component.
    is_viable: bool,
    /// The total votes of the reachable nodes.
    weight: Weight,
    /// The number of reachable nodes.
    nodes: u8,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Peer {
    /// The number of heartbeat intervals since the peer was last heard from.
    silence: u32,
    /// The peer's last heartbeat. It is `None` in a new cluster, where every peer is assumed to be up and to
    /// support the first node.
    beat: Option<Beat>,
}

/// Tracks which peers are reachable and which leader this node supports.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Detector {
    me: NodeId,
    /// The state of each peer by node index, or `None` for this node and for suspected nodes.
    peers: Vec<Option<Peer>>,
    backs: Option<NodeId>,
    /// The number of consecutive heartbeat intervals in which another node has been a better leader candidate than
    /// the one that this node supports.
    outbid_beats: u8,
    /// The number of heartbeat intervals since the reachable nodes or the supporters changed, capped at
    /// [`SETTLING_HEARTBEATS`].
    steady_beats: u8,
    /// The number of heartbeat intervals that a restarted node must still wait before proposing a component.
    listening_beats: u8,
    /// The latest primary component that the node has heard of. It is used only to rate this node's suitability as
    /// leader.
    rumoured: Component,
}

impl Detector {
    pub(super) fn new(me: NodeId, config: &Config, last: Component, is_new: bool) -> Self {
        let peer = |node| (is_new && node != me).then_some(Peer { silence: 0, beat: None });
        let mut detector = Self {
            me,
            peers: config.electorate.all().iter().map(peer).collect(),
            backs: None,
            outbid_beats: 0,
            steady_beats: 0,
            listening_beats: if is_new { 0 } else { SETTLING_BEATS },
            rumoured: last,
        };
        detector.replace_lost(config);
        detector
    }

    pub(super) const fn me(&self) -> NodeId {
        self.me
    }

    pub(super) const fn backs(&self) -> Option<NodeId> {
        self.backs
    }

    /// Returns this node and the peers with which it can communicate in both directions.
    pub(super) fn reach(&self) -> NodeSet {
        self.with_peers(|beat| beat.hears.contains(self.me))
    }

    /// The last heartbeat of a node that is not suspected.
    pub(super) fn beat_of(&self, node: NodeId) -> Option<&Beat> {
        self.peers.get(node.index())?.as_ref()?.beat.as_ref()
    }

    /// Builds this node's heartbeat message.
    pub(super) fn beat(&self, config: &Config, epoch: Ballot, progress: Progress) -> Beat {
        let (hears, bid) = (self.with_peers(|_| true), self.bid(config));
        Beat { epoch, progress, hears, backs: self.backs, bid, primary: self.rumoured }
    }

    /// Returns the members of the component that this node should lead, or `None` if it supports another node or
    /// its supporters are still changing.
    pub(super) fn proposal(&self) -> Option<NodeSet> {
        if self.backs != Some(self.me) || self.listening_beats > 0 {
            return None;
        }
        let backers = self.backers();
        (backers == self.reach() || self.steady_beats == SETTLING_BEATS).then_some(backers)
    }

    /// Whether one of the members has left the component of an epoch, or can no longer join it.
    pub(super) fn has_dropout(&self, members: NodeSet, epoch: Ballot) -> bool {
        let mut beats = members.iter().filter_map(|node| self.beat_of(node));
        beats.any(|beat| beat.epoch > epoch || beat.epoch == epoch && beat.progress == Progress::Outside)
    }

    /// The highest epoch that one of these nodes is known to have joined.
    pub(super) fn highest_epoch(&self, nodes: NodeSet) -> Ballot {
        nodes.iter().filter_map(|node| Some(self.beat_of(node)?.epoch)).max().unwrap_or_default()
    }

    /// Records a heartbeat, and returns whether it differs from the peer's previous one.
    pub(super) fn hear(&mut self, config: &Config, from: NodeId, beat: Beat) -> bool {
        if let Some(Some(peer)) = self.peers.get_mut(from.index())
            && peer.beat.as_ref() == Some(&beat)
        {
            peer.silence = 0;
            return false;
        }
        self.learn(beat.primary);
        self.set_peer(config, from, Some(Peer { silence: 0, beat: Some(beat) }));
        true
    }

    pub(super) fn learn(&mut self, primary: Component) {
        if primary.epoch > self.rumoured.epoch {
            self.rumoured = primary;
        } else if primary.epoch == self.rumoured.epoch {
            self.rumoured.left = self.rumoured.left.or(primary.left);
        }
    }

    /// Treats a node as unreachable until its next heartbeat arrives.
    pub(super) fn forget(&mut self, config: &Config, node: NodeId) {
        self.set_peer(config, node, None);
    }

    /// Advances by one heartbeat interval and returns the newly suspected nodes.
    pub(super) fn tick(&mut self, config: &Config) -> NodeSet {
        self.listening_beats = self.listening_beats.saturating_sub(1);
        self.steady_beats = SETTLING_BEATS.min(self.steady_beats + 1);
        let mut suspects = NodeSet::EMPTY;
        for (node, peer) in config.electorate.all().iter().zip(&mut self.peers) {
            let Some(peer) = peer else { continue };
            peer.silence += 1;
            if peer.silence > config.set.silent_beats_max() {
                suspects.insert(node);
            }
        }
        suspects.iter().for_each(|node| self.forget(config, node));
        self.follow_bids(config);
        suspects
    }

    fn set_peer(&mut self, config: &Config, node: NodeId, peer: Option<Peer>) {
        let before = (self.reach(), self.backers());
        if let Some(known) = self.peers.get_mut(node.index()) {
            *known = peer;
        }
        if before != (self.reach(), self.backers()) {
            self.steady_beats = 0;
        }
        self.replace_lost(config);
    }

    /// Supports the lowest-numbered candidate if the supported leader is unreachable. Bids are ignored, because
    /// they are stale right after a failure.
    fn replace_lost(&mut self, config: &Config) {
        let candidates = self.reach().and(config.electorate.with_data());
        if !self.backs.is_some_and(|node| candidates.contains(node)) {
            (self.backs, self.outbid_beats) = (candidates.iter().next(), 0);
        }
    }

    fn follow_bids(&mut self, config: &Config) {
        let own = self.bid(config);
        let bid = |node: NodeId| self.beat_of(node).map_or(own, |beat| beat.bid);
        let candidates = self.reach().and(config.electorate.with_data());
        let best = candidates.iter().max_by_key(|node| (bid(*node), Reverse(*node)));
        self.outbid_beats = if best == self.backs { 0 } else { self.outbid_beats + 1 };
        if self.outbid_beats == SETTLING_BEATS {
            (self.backs, self.outbid_beats, self.steady_beats) = (best, 0, 0);
        }
    }

    fn bid(&self, config: &Config) -> Bid {
        let (electorate, reach) = (&config.electorate, self.reach());
        let has_data = !reach.and(self.rumoured.members).and(electorate.with_data()).is_empty();
        let is_viable = has_data && electorate.is_quorum(&self.rumoured, reach);
        Bid { is_viable, weight: electorate.weight(reach), nodes: reach.len() as u8 }
    }

    fn backers(&self) -> NodeSet {
        self.with_peers(|beat| beat.backs == Some(self.me))
    }

    /// Returns this node and the unsuspected peers whose last heartbeat, if any, matches the predicate.
    fn with_peers(&self, fits: impl Fn(&Beat) -> bool) -> NodeSet {
        let peers = NodeId::all(self.peers.len()).zip(&self.peers);
        let fitting =
            peers.filter(|(_, peer)| peer.as_ref().is_some_and(|peer| peer.beat.as_ref().is_none_or(&fits)));
        fitting.map(|(node, _)| node).chain([self.me]).collect()
    }
}
