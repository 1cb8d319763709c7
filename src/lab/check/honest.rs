//! Restricts a property to the honest nodes, so that a Byzantine node's state and decisions can neither cause nor
//! hide a violation.

use super::{Property, PropertyState};
use crate::model::{
    Ballot, Command, ForkEvidence, Index, InitialNode, Inspection, LocalTime, NodeId, NodeSet, PropertySpec,
    RegisterVersion, Rule, SignedVote, Witness,
};
use crate::sim::{Nodes, ObservedStep};
use std::hash::Hasher;

/// A wrapper that hides Byzantine nodes from a property.
pub(super) struct HonestOnlyProperty {
    pub(super) property: Box<dyn Property>,
    pub(super) byzantine_nodes: NodeSet,
}

/// A view of the cluster in which Byzantine nodes appear to have no state.
struct HonestNodesView<'a> {
    all_nodes: &'a dyn Nodes,
    byzantine_nodes: NodeSet,
}

impl Property for HonestOnlyProperty {
    fn word(&self) -> &'static PropertySpec {
        self.property.word()
    }

    fn observe(&mut self, all_nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        if self.byzantine_nodes.contains(step.node) {
            // A defect in the node's code is not Byzantine behaviour, so it is still reported.
            return all_nodes.inspect(step.node).defect.and_then(|_| self.property.observe(all_nodes, step));
        }
        self.property.observe(&HonestNodesView { all_nodes, byzantine_nodes: self.byzantine_nodes }, step)
    }

    fn evidence(&self) -> Option<ForkEvidence> {
        self.property.evidence()
    }
}

impl PropertyState for HonestOnlyProperty {
    fn boxed(&self) -> Box<dyn Property> {
        Box::new(Self { property: self.property.boxed(), byzantine_nodes: self.byzantine_nodes })
    }

    fn remember(&self, into: &mut dyn Hasher) {
        self.property.remember(into);
    }
}

impl Nodes for HonestNodesView<'_> {
    fn count(&self) -> usize {
        self.all_nodes.rule().originals()
    }

    fn inspect(&self, node: NodeId) -> Inspection<'_> {
        if self.byzantine_nodes.contains(node) { Inspection::default() } else { self.all_nodes.inspect(node) }
    }

    fn accepted(&self, node: NodeId) -> Option<(Ballot, Command)> {
        self.all_nodes.accepted(node).filter(|_| !self.byzantine_nodes.contains(node))
    }

    fn held(&self, node: NodeId) -> Option<RegisterVersion> {
        self.all_nodes.held(node).filter(|_| !self.byzantine_nodes.contains(node))
    }

    fn signed(&self, slot: Index) -> Vec<(SignedVote, NodeSet)> {
        self.all_nodes.signed(slot)
    }

    fn stalled_disks(&self) -> NodeSet {
        self.all_nodes.stalled_disks()
    }

    fn is_reply_held(&self, node: NodeId, request: crate::model::RequestId) -> bool {
        self.all_nodes.is_reply_held(node, request)
    }

    fn up(&self) -> NodeSet {
        self.all_nodes.up()
    }

    fn clock(&self, node: NodeId) -> LocalTime {
        self.all_nodes.clock(node)
    }

    fn rule(&self) -> &Rule {
        self.all_nodes.rule()
    }

    fn arbiters(&self) -> NodeSet {
        self.all_nodes.arbiters()
    }

    fn initial_states(&self) -> &[InitialNode] {
        self.all_nodes.initial_states()
    }

    fn rule_of(&self, node: NodeId) -> Rule {
        self.all_nodes.rule_of(node)
    }

    fn rules(&self) -> Vec<Rule> {
        self.all_nodes.rules()
    }

    fn in_touch(&self, node: NodeId) -> NodeSet {
        self.all_nodes.in_touch(node)
    }

    /// Reports no quorums, so that a witness never describes two quorums as disjoint when they share a Byzantine node.
    fn quorums(&self) -> Option<Vec<crate::sim::CompletedQuorum>> {
        Some(Vec::new())
    }
}
