//! Exposes an explored state to the property checks.

use super::replicas::ErasedProtocol;
use crate::model::{Ballot, Command, Inspection, NodeId, NodeSet, RegisterVersion};
use crate::quorum::Rule;
use crate::sim::Nodes;

/// A read-only view of the nodes in an explored state.
pub(super) struct ExploredNodesView<'a> {
    pub(super) protocol: &'a dyn ErasedProtocol,
    pub(super) node_state_ids: &'a [u32],
    pub(super) rule: &'a Rule,
}

impl Nodes for ExploredNodesView<'_> {
    fn count(&self) -> usize {
        self.node_state_ids.len()
    }
    fn inspect(&self, node: NodeId) -> Inspection<'_> {
        self.protocol.inspect(self.node_state_ids[node.index()])
    }
    fn accepted(&self, node: NodeId) -> Option<(Ballot, Command)> {
        self.protocol.accepted(self.node_state_ids[node.index()])
    }
    fn held(&self, node: NodeId) -> Option<RegisterVersion> {
        self.protocol.held(self.node_state_ids[node.index()])
    }
    fn up(&self) -> NodeSet {
        NodeId::all(self.count())
            .filter(|node| self.protocol.is_up(self.node_state_ids[node.index()]))
            .collect()
    }
    fn rule(&self) -> &Rule {
        self.rule
    }
}
