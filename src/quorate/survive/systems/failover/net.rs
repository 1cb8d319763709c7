//! Tracks which nodes are running and can reach each other after some failures.

use super::tally_from_counts;
use crate::model::{NodeId, NodeSet};
use crate::survive::model::finding::QuorumCount;

/// The running nodes and their connectivity.
pub(in crate::survive) struct NodeConnectivity {
    pub servers: NodeSet,
    pub arbiters: NodeSet,
    pub running: NodeSet,
    /// For each node, the nodes that it can reach, including itself. The set is empty if the node is down.
    pub reachable_by_node: Vec<NodeSet>,
    /// The servers that can use the configuration store or the controller quorum.
    pub registered_servers: NodeSet,
    /// The server that wins if several could be promoted.
    pub promotion_winner: Option<NodeId>,
}

impl NodeConnectivity {
    pub(crate) fn reachable_from(&self, node: NodeId) -> NodeSet {
        self.reachable_by_node[node.index()]
    }

    /// Returns the other servers that `node` can reach.
    pub(crate) fn reachable_replicas(&self, node: NodeId) -> NodeSet {
        self.reachable_from(node).and(self.servers).minus(NodeSet::only(node))
    }

    /// Returns the candidate to promote, which is `promotion_winner` if eligible and otherwise the first. The
    /// analysis tries each server as the winner.
    pub(crate) fn choose_new_primary(&self, candidates: NodeSet) -> Option<NodeId> {
        self.promotion_winner.filter(|node| candidates.contains(*node)).or_else(|| candidates.iter().next())
    }

    /// Counts the arbiters that `arbiter` can reach, against the majority that it needs.
    pub(crate) fn arbiter_votes(&self, arbiter: NodeId) -> QuorumCount {
        QuorumCount::majority(
            self.reachable_from(arbiter).and(self.arbiters).len() as u128,
            self.arbiters.len() as u128,
        )
    }

    /// Returns each possible set of servers that can use the configuration store or controller quorum. The set
    /// depends on which member of that quorum is its leader.
    pub(crate) fn possible_registered_servers(&self, forwards: bool) -> Vec<NodeSet> {
        let leaders: NodeSet = self.arbiters.iter().filter(|own| self.arbiter_votes(*own).is_met()).collect();
        let served = |leader| {
            let members =
                if forwards { self.reachable_from(leader).and(self.arbiters) } else { NodeSet::only(leader) };
            members.iter().fold(NodeSet::EMPTY, |all, member| all.or(self.reachable_replicas(member)))
        };
        let mut all: Vec<NodeSet> = leaders.iter().map(served).collect();
        all.dedup();
        // If the arbiters' leader has crashed, the newest logs may all be on members that cannot win an election.
        let may_stall =
            leaders.len() <= self.arbiters.len() / 2 && !self.arbiters.minus(self.running).is_empty();
        if all.is_empty() || may_stall {
            all.push(NodeSet::EMPTY);
        }
        all
    }

    /// Compares a primary's replicas with the number that its writes need.
    pub(crate) fn replica_tally(&self, replicas: NodeSet, need: u32) -> QuorumCount {
        tally_from_counts(replicas.len(), self.servers.len() - 1, need as usize)
    }
}
