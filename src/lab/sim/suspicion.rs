//! Keeps a client from following redirects to a deposed leader for ever.
//!
//! After a timeout, a client asks the next node. If that node is cut off together with the old leader, it redirects the
//! client back, and the client never finds the new leader.

use crate::model::{NodeId, NodeSet, Op};

/// The number of timeouts and unknown outcomes at one node after which a client ignores redirects to it.
pub(crate) const FAILURES_MAX: u8 = 3;

/// Tracks the nodes at which a client's requests have failed since its last success.
#[derive(Clone, Debug, Default)]
pub(super) struct NodeFailureTracker {
    /// The nodes with at least one failure, those with at least two, and so on.
    nodes_by_failure_count: [NodeSet; FAILURES_MAX as usize],
    /// The nodes that the client must try before it follows another redirect to a suspected node.
    untried_nodes: NodeSet,
    has_failed_write: bool,
}

/// Whether an operation leaves the state unchanged.
pub(super) const fn is_read(op: Op) -> bool {
    matches!(op, Op::Noop | Op::Read { .. } | Op::ReadAt { .. })
}

impl NodeFailureTracker {
    fn is_suspected(&self, node: NodeId) -> bool {
        self.nodes_by_failure_count.iter().all(|nodes| nodes.contains(node))
    }

    /// Records a timeout or an unknown outcome at `node`, in a cluster of `nodes` nodes.
    pub(super) fn record_failure(&mut self, op: Op, node: NodeId, nodes: u8) {
        // A reconfiguration can time out repeatedly even at a healthy leader.
        if matches!(op, Op::Reweigh { .. }) {
            return;
        }
        self.has_failed_write |= !is_read(op);
        let is_first_time = !self.is_suspected(node);
        if let Some(nodes) = self.nodes_by_failure_count.iter_mut().find(|nodes| !nodes.contains(node)) {
            nodes.insert(node);
        }
        if self.untried_nodes.is_empty() && self.is_suspected(node) {
            // Nodes that have already failed are skipped only the first time, because one of them may since have
            // become the leader.
            let tried = if is_first_time { self.nodes_by_failure_count[0] } else { NodeSet::EMPTY };
            self.untried_nodes = NodeSet::full(nodes.into()).minus(tried);
        }
        self.untried_nodes = self.untried_nodes.minus(NodeSet::only(node));
    }

    /// Clears the recorded failures. A successful read does not clear failed writes, because a deposed leader may
    /// still serve reads.
    pub(super) fn record_success(&mut self, op: Op) {
        if !(self.has_failed_write && is_read(op)) {
            *self = Self::default();
        }
    }

    /// Chooses the node to contact after `from` has redirected the client to `to`.
    pub(super) fn next_node_after_redirect(&mut self, from: NodeId, to: NodeId) -> NodeId {
        self.untried_nodes = self.untried_nodes.minus(NodeSet::only(from));
        let next = self.untried_nodes.iter().min_by_key(|node| *node < from);
        next.filter(|_| self.is_suspected(to)).unwrap_or(to)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn redirects_to_a_node_are_ignored_from_its_third_failure_until_all_others_were_asked() {
        let (mut suspicion, leader) = (NodeFailureTracker::default(), NodeId(1));
        for _ in 0..FAILURES_MAX {
            assert_eq!(suspicion.next_node_after_redirect(NodeId(2), leader), leader);
            suspicion.record_failure(Op::Noop, leader, 4);
        }
        let asked = [2, 3, 0].map(|from| suspicion.next_node_after_redirect(NodeId(from), leader).0);
        assert_eq!(asked, [3, 0, 1]);
        suspicion.record_failure(Op::Noop, leader, 4);
        assert_eq!(
            suspicion.next_node_after_redirect(NodeId(2), leader),
            NodeId(3),
            "one more failure is enough"
        );
        assert_eq!(
            suspicion.next_node_after_redirect(NodeId(3), NodeId(0)),
            NodeId(0),
            "other redirects are followed"
        );
    }
}
