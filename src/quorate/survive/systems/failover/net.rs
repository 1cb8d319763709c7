//! Tracks which nodes are running and can reach each other after some failures.

use super::tally;
use crate::model::{NodeId, NodeSet};
use crate::survive::model::finding::Tally;

/// The running nodes and their connectivity.
pub(in crate::survive) struct Net {
    pub servers: NodeSet,
    pub arbiters: NodeSet,
    pub up: NodeSet,
    /// For each node, the nodes that it can reach, including itself. The set is empty if the node is down.
    pub reach: Vec<NodeSet>,
    /// The servers that can use the configuration store or the controller quorum.
    pub registered: NodeSet,
    /// The server that wins if several could be promoted.
    pub winner: Option<NodeId>,
}

impl Net {
    pub fn reach(&self, node: NodeId) -> NodeSet {
        self.reach[node.index()]
    }

    /// Returns the other servers that `node` can reach.
    pub fn replicas(&self, node: NodeId) -> NodeSet {
        self.reach(node).and(self.servers).minus(NodeSet::only(node))
    }

    /// Returns the candidate to promote, which is `promotion_winner` if eligible and otherwise the first. The
    /// analysis tries each server as the winner.
    pub fn choose(&self, candidates: NodeSet) -> Option<NodeId> {
        self.winner.filter(|node| candidates.contains(*node)).or_else(|| candidates.iter().next())
    }

    /// Counts the arbiters that `arbiter` can reach, against the majority that it needs.
    pub fn votes(&self, arbiter: NodeId) -> Tally {
        Tally::majority(self.reach(arbiter).and(self.arbiters).len() as u128, self.arbiters.len() as u128)
    }

    /// Returns each possible set of servers that can use the configuration store or controller quorum. The set
    /// depends on which member of that quorum is its leader.
    pub fn registrations(&self, forwards: bool) -> Vec<NodeSet> {
        let leaders: NodeSet = self.arbiters.iter().filter(|own| self.votes(*own).is_met()).collect();
        let served = |leader| {
            let members =
                if forwards { self.reach(leader).and(self.arbiters) } else { NodeSet::only(leader) };
            members.iter().fold(NodeSet::EMPTY, |all, member| all.or(self.replicas(member)))
        };
        let mut all: Vec<NodeSet> = leaders.iter().map(served).collect();
        all.dedup();
        // If the arbiters' leader has crashed, the newest logs may all be on members that cannot win an election.
        let may_stall = leaders.len() <= self.arbiters.len() / 2 && !self.arbiters.minus(self.up).is_empty();
        if all.is_empty() || may_stall {
            all.push(NodeSet::EMPTY);
        }
        all
    }

    /// Compares a primary's replicas with the number that its writes need.
    pub fn copies(&self, replicas: NodeSet, need: u32) -> Tally {
        tally(replicas.len(), self.servers.len() - 1, need as usize)
    }
}
