//! What a node needs to acknowledge a write, and the reasons why no node can.

use super::{NodeId, NodeSet, Span, Weight};

/// The reason for an outage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OutageCause {
    /// Every node that could take a write is down or paused.
    NoServer,
    /// No connected nodes form a quorum. It has the votes that are reachable and those that are needed, unless a
    /// written rule decides.
    NoQuorum(Option<(Weight, Weight)>),
    /// No node leads, or only one that reaches no quorum.
    NoLeader,
    /// The same while a node is a candidate.
    Electing,
    /// Several proposers keep preempting each other.
    CompetingProposers,
    /// Transactions need this coordinator, which is unreachable.
    BlockedOnCoordinator(NodeId),
    /// Writes need confirmation by some of these nodes, which are unreachable or not connected.
    WaitingForReplica(NodeSet),
    /// The primary refuses writes, because it has too few replicas that are in sync.
    TooFewInSync {
        /// The number that are in sync.
        in_sync: u32,
        /// The configured minimum.
        needed: u32,
    },
    /// No node leads, and no server reaches the nodes that appoint a leader.
    ControllerUnreachable,
    /// The nodes through which clients send their requests reach no server that could acknowledge a write.
    ClientsCutOff(NodeSet),
    /// Transactions need two shards whose leaders cannot reach each other.
    ShardsApart,
    /// Writes time out on links with this round-trip time.
    SlowLinks(Span),
    /// Writes time out on links that lose this share of their messages, in parts per million.
    LossyLinks(u32),
/// Writes wait for the stalled disks of these nodes.
DiskStalled(NodeSet),
    /// None of these is known to apply.
    Other,
}

impl OutageCause {
    /// The same cause, but [`Self::NoLeader`] for an election.
    #[must_use]
    pub const fn without_elections(self) -> Self {
        if let Self::Electing = self { Self::NoLeader } else { self }
    }

    /// Its id in JSON.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::NoServer => "no-server-running",
            Self::NoQuorum(_) => "no-quorum",
            Self::NoLeader => "no-leader",
            Self::Electing => "electing",
            Self::CompetingProposers => "competing-proposers",
            Self::BlockedOnCoordinator(_) => "blocked-on-coordinator",
            Self::WaitingForReplica(_) => "waiting-for-replica",
            Self::TooFewInSync { .. } => "too-few-in-sync-replicas",
            Self::ControllerUnreachable => "controller-unreachable",
            Self::ClientsCutOff(_) => "clients-cut-off",
            Self::ShardsApart => "shard-unreachable",
            Self::SlowLinks(_) => "slow-links",
            Self::LossyLinks(_) => "message-loss", Self::DiskStalled(_) => "disk-stalled",
            Self::Other => "other",
        }
    }
}

/// What a node needs to acknowledge a write. In a protocol with a leader, it must also lead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WritePath {
    /// Whether the node takes writes, or could after an election. A controller does not.
    pub is_server: bool,
    /// The phases in which it must reach a quorum, one bit each.
    pub phases: u8,
    /// The nodes that count towards these quorums.
    pub voters: NodeSet,
    /// The node that it must reach to have a transaction coordinated. That node must then reach all others.
    pub coordinator: Option<NodeId>,
    /// The nodes that it must all reach.
    pub participants: NodeSet,
    /// Further nodes, and the number of them that it must reach.
    pub replicas: (NodeSet, u8),
    /// The nodes through which clients send their requests, if there are such. It must reach one of them.
    pub clients: NodeSet,
    /// The nodes that appoint a leader, and the number of them that it must reach to be appointed.
    pub controllers: (NodeSet, u8),
    /// The reason why it acknowledges nothing now, whichever nodes it reaches.
    pub obstacle: Option<OutageCause>,
    /// Whether a refusal can be the result of a vote, and so is no sign of an outage.
    pub may_vote_no: bool,
    /// The time for which it still acknowledges writes after a fault that will stop it, unless the protocol's deadline covers that.
    pub grace_period: Span,
}

impl WritePath {
    /// The path of a server that needs no other node.
    pub const ALONE: Self = Self {
        is_server: true,
        phases: 0,
        voters: NodeSet::from_bits(u128::MAX),
        coordinator: None,
        participants: NodeSet::EMPTY,
        replicas: (NodeSet::EMPTY, 0),
        clients: NodeSet::EMPTY,
        controllers: (NodeSet::EMPTY, 0),
        obstacle: None,
        may_vote_no: false,
        grace_period: Span(0),
    };
    /// The path of a server that needs a quorum in every phase.
    pub const QUORUM: Self = Self { phases: u8::MAX, ..Self::ALONE };
    /// The path of a node that never takes writes.
    pub const NONE: Self = Self { is_server: false, ..Self::ALONE };
}
