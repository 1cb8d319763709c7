//! What a node needs in order to acknowledge a write, and the possible causes of an outage.

use super::{NodeId, NodeSet, Span, Weight};

/// The reason for an outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OutageCause {
    /// Every node that could take a write is down or paused.
    NoServer,
    /// No set of connected nodes forms a quorum. Holds the reachable and required votes, or `None` if a quorum
    /// expression is used.
    NoQuorum(Option<(Weight, Weight)>),
    /// There is no leader, or the leader cannot reach a quorum.
    NoLeader,
    /// There is no working leader, and an election is in progress.
    Electing,
    /// Several proposers keep preempting each other.
    CompetingProposers,
    /// The validators wait for a proposal from this node, or abandon its round.
    NoProposal(NodeId),
    /// This node holds the lock, but has stopped or is cut off.
    LockHeld(NodeId),
    /// Transactions need this coordinator, which is unreachable.
    BlockedOnCoordinator(NodeId),
    /// Writes need confirmation by some of these nodes, which are unreachable or not connected.
    WaitingForReplica(NodeSet),
    /// The primary refuses writes, because it has too few replicas that are in sync.
    TooFewInSync {
        /// The number of replicas that are in sync with the primary.
        in_sync: u32,
        /// The configured minimum number of in-sync replicas.
        needed: u32,
    },
    /// There is no leader, and no server can reach the controllers that appoint one.
    ControllerUnreachable,
    /// The nodes through which clients send requests cannot reach any server that could acknowledge a write.
    ClientsCutOff(NodeSet),
    /// Transactions need two shards whose leaders cannot reach each other.
    ShardsDisconnected,
    /// Writes time out on links with this round-trip time.
    SlowLinks(Span),
    /// Writes time out on links that lose messages.
    LossyLinks {
        /// The share of messages lost, in parts per million.
        ppm: u32,
        /// Whether every link loses this share, and not only some that writes need.
        is_everywhere: bool,
    },
    /// Writes wait for the stalled disks of these nodes.
    DiskStalled(NodeSet),
    /// Roles and links are in order again, but a write still waits for a node's timer.
    Recovering,
    /// The cause is unknown.
    Other,
}

impl OutageCause {
    /// Maps `Electing` to [`Self::NoLeader`], and leaves other causes unchanged.
    #[must_use]
    pub const fn electing_as_no_leader(self) -> Self {
        if let Self::Electing = self { Self::NoLeader } else { self }
    }

    /// Returns the cause's ID in JSON output.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::NoServer => "no-server-running",
            Self::NoQuorum(_) => "no-quorum",
            Self::NoLeader => "no-leader",
            Self::Electing => "electing",
            Self::CompetingProposers => "competing-proposers",
            Self::NoProposal(_) => "no-proposal",
            Self::LockHeld(_) => "lock-held",
            Self::BlockedOnCoordinator(_) => "blocked-on-coordinator",
            Self::WaitingForReplica(_) => "waiting-for-replica",
            Self::TooFewInSync { .. } => "too-few-in-sync-replicas",
            Self::ControllerUnreachable => "controller-unreachable",
            Self::ClientsCutOff(_) => "clients-cut-off",
            Self::ShardsDisconnected => "shard-unreachable",
            Self::SlowLinks(_) => "slow-links",
            Self::LossyLinks { .. } => "message-loss",
            Self::DiskStalled(_) => "disk-stalled",
            Self::Recovering => "recovering",
            Self::Other => "other",
        }
    }
}

/// A recovery that only begins once a request waits, with the timeout that the request starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnDemandRecovery {
    /// Another node replaces a leader or coordinator that is unreachable.
    Failover(Span),
    /// Another node replaces a leader whose disk is stalled.
    StallFailover(Span),
    /// The primary stops waiting for its replicas.
    Fallback(Span),
}

/// What a node needs in order to acknowledge a write. In a leader-based protocol, it must also be the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WritePath {
    /// Whether the node accepts writes, or could after an election. This is false for a controller.
    pub is_server: bool,
    /// A bit mask of the phases in which the node must reach a quorum.
    pub quorum_phase_mask: u8,
    /// The nodes whose votes count towards the quorums that a write needs.
    pub voters: NodeSet,
    /// The transaction coordinator that the node must reach. The coordinator must then reach all the other required
    /// nodes.
    pub coordinator: Option<NodeId>,
    /// The node whose proposal this node needs before it can vote.
    pub proposer: Option<NodeId>,
    /// The transaction's participants, all of which must be reachable.
    pub participants: NodeSet,
    /// Whether a write waits for the node's own disk, even if the other nodes form a quorum.
    pub needs_own_disk: bool,
    /// The node's replicas, and how many of them it must reach.
    pub required_replicas: (NodeSet, u8),
    /// Whether the node acknowledges the writes of other nodes that reach it.
    pub is_replicating: bool,
    /// The recovery that only begins once a request waits, if any.
    pub on_demand: Option<OnDemandRecovery>,
    /// The nodes through which clients send their requests, if any. At least one must be reachable.
    pub client_nodes: NodeSet,
    /// The controllers that appoint a leader, and how many of them the node must reach to be appointed.
    pub required_controllers: (NodeSet, u8),
    /// Why the node currently cannot acknowledge writes, regardless of which nodes it can reach.
    pub blocked_by: Option<OutageCause>,
    /// Whether a write can be rejected by an ordinary "no" vote, so that a rejection does not indicate an outage.
    pub may_vote_no: bool,
    /// How long the node keeps acknowledging writes after a fault that will eventually stop it, if the protocol's
    /// deadline does not already cover that time.
    pub grace_period: Span,
}

impl WritePath {
    /// The write path of a server that needs no other node.
    pub const STANDALONE: Self = Self {
        is_server: true,
        quorum_phase_mask: 0,
        voters: NodeSet::from_bits(u128::MAX),
        coordinator: None,
        proposer: None,
        participants: NodeSet::EMPTY,
        needs_own_disk: false,
        required_replicas: (NodeSet::EMPTY, 0),
        is_replicating: true,
        on_demand: None,
        client_nodes: NodeSet::EMPTY,
        required_controllers: (NodeSet::EMPTY, 0),
        blocked_by: None,
        may_vote_no: false,
        grace_period: Span(0),
    };
    /// The write path of a server that needs a quorum in every phase.
    pub const QUORUM: Self = Self { quorum_phase_mask: u8::MAX, ..Self::STANDALONE };
    /// The write path of a node that never accepts writes.
    pub const NON_SERVER: Self = Self { is_server: false, ..Self::STANDALONE };
}
