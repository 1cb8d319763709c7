//! The network of a cluster after some failures.

use super::tally;
use crate::model::{NodeId, NodeSet};
use crate::survive::model::finding::Tally;

/// The running nodes and their connectivity.
pub(in crate::survive) struct Net {
    pub servers: NodeSet,
    pub arbiters: NodeSet,
    pub up: NodeSet,
    /// For each node, those that it reaches, itself included; none if it is down.
    pub reach: Vec<NodeSet>,
    /// The servers that can use the store or the controllers.
    pub registered: NodeSet,
    /// The server that wins if several could be promoted.
    pub winner: Option<NodeId>,
}

impl Net {
    pub fn reach(&self, node: NodeId) -> NodeSet {
        self.reach[node.index()]
    }

    /// The other servers that a node reaches.
    pub fn replicas(&self, node: NodeId) -> NodeSet {
        self.reach(node).and(self.servers).minus(NodeSet::only(node))
    }

    /// The server that is promoted. The rule tries each of the candidates.
    pub fn choose(&self, candidates: NodeSet) -> Option<NodeId> {
        self.winner.filter(|node| candidates.contains(*node)).or_else(|| candidates.iter().next())
    }

    /// The arbiters that this one reaches, compared with a majority.
    pub fn votes(&self, arbiter: NodeId) -> Tally {
        Tally::majority(self.reach(arbiter).and(self.arbiters).len() as u128, self.arbiters.len() as u128)
    }

    /// The possible values of `registered`, which depend on the leader of the arbiters.
    pub fn registrations(&self, forwards: bool) -> Vec<NodeSet> {
        let leaders: NodeSet = self.arbiters.iter().filter(|own| self.votes(*own).is_met()).collect();
        let served = |leader| {
            let members =
                if forwards { self.reach(leader).and(self.arbiters) } else { NodeSet::only(leader) };
            members.iter().fold(NodeSet::EMPTY, |all, member| all.or(self.replicas(member)))
        };
        let mut all: Vec<NodeSet> = leaders.iter().map(served).collect();
        all.dedup();
        // If their leader has crashed, the newest logs may all be on members that cannot win an election.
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
