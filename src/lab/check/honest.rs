//! Restricts a property to the honest nodes, so that a Byzantine node's state and decisions can neither cause nor
//! hide a violation.

use super::{Memory, Property};
use crate::model::{
    Ballot, Command, Evidence, Held, Index, Inspection, LocalTime, NodeId, NodeSet, PropertyWord, Rule,
    SignedVote, Witness,
};
use crate::sim::{Nodes, Step};
use std::hash::Hasher;

/// A wrapper that hides Byzantine nodes from a property.
pub(super) struct OverHonest {
    pub(super) property: Box<dyn Property>,
    pub(super) liars: NodeSet,
}

/// A view of the cluster in which Byzantine nodes appear to have no state.
struct Honest<'a> {
    all: &'a dyn Nodes,
    liars: NodeSet,
}

impl Property for OverHonest {
    fn word(&self) -> &'static PropertyWord {
        self.property.word()
    }

    fn observe(&mut self, all: &dyn Nodes, step: &Step<'_>) -> Option<Witness> {
        if self.liars.contains(step.node) {
            // A defect in the node's code is not Byzantine behaviour, so it is still reported.
            return all.inspect(step.node).defect.and_then(|_| self.property.observe(all, step));
        }
        self.property.observe(&Honest { all, liars: self.liars }, step)
    }

    fn evidence(&self) -> Option<Evidence> {
        self.property.evidence()
    }
}

impl Memory for OverHonest {
    fn boxed(&self) -> Box<dyn Property> {
        Box::new(Self { property: self.property.boxed(), liars: self.liars })
    }

    fn remember(&self, into: &mut dyn Hasher) {
        self.property.remember(into);
    }
}

impl Nodes for Honest<'_> {
    fn count(&self) -> usize {
        self.all.rule().originals()
    }

    fn inspect(&self, node: NodeId) -> Inspection<'_> {
        if self.liars.contains(node) { Inspection::default() } else { self.all.inspect(node) }
    }

    fn accepted(&self, node: NodeId) -> Option<(Ballot, Command)> {
        self.all.accepted(node).filter(|_| !self.liars.contains(node))
    }

    fn held(&self, node: NodeId) -> Option<Held> {
        self.all.held(node).filter(|_| !self.liars.contains(node))
    }

    fn signed(&self, slot: Index) -> Vec<(SignedVote, NodeSet)> {
        self.all.signed(slot)
    }

    fn up(&self) -> NodeSet {
        self.all.up()
    }

    fn clock(&self, node: NodeId) -> LocalTime {
        self.all.clock(node)
    }

    fn rule(&self) -> &Rule {
        self.all.rule()
    }

    fn rule_of(&self, node: NodeId) -> Rule {
        self.all.rule_of(node)
    }

    fn rules(&self) -> Vec<Rule> {
        self.all.rules()
    }

    fn in_touch(&self, node: NodeId) -> NodeSet {
        self.all.in_touch(node)
    }

    /// Reports no quorums, so that a witness never describes two quorums as disjoint when they share a Byzantine node.
    fn quorums(&self) -> Option<Vec<crate::sim::Gathered>> {
        Some(Vec::new())
    }
}
