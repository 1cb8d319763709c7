//! A mock cluster for testing the averaging properties.

use crate::model::{Ballot, Command, Inspection, Mass, NodeId, NodeSet, Time};
use crate::quorum::Rule;
use crate::sim::{Nodes, ObservedStep};

/// A mock cluster whose node values are set by the test.
pub(super) struct MockAverageNodes {
    rule: Rule,
    pub(super) epochs: Vec<u32>,
    /// The value of each node, in billionths.
    pub(super) node_values: Vec<i64>,
    pub(super) masses: Vec<Mass>,
    pub(super) up: NodeSet,
}

impl MockAverageNodes {
    pub(super) fn new(nodes: usize) -> Self {
        Self {
            rule: Rule::majority(nodes, 0),
            epochs: vec![1; nodes],
            node_values: vec![0; nodes],
            masses: vec![Mass { held: 0, weight: 0, missed: 0 }; nodes],
            up: NodeSet::full(nodes),
        }
    }

    pub(super) fn step(&self, node: u8, at: u64) -> ObservedStep<'static> {
        ObservedStep {
            at: Time::ms(at),
            event: 0,
            node: NodeId(node),
            decided: &[],
            requested: &[],
            booted: false,
        }
    }
}

impl Nodes for MockAverageNodes {
    fn count(&self) -> usize {
        self.node_values.len()
    }
    fn inspect(&self, node: NodeId) -> Inspection<'_> {
        Inspection {
            epoch: self.epochs[node.index()],
            level: Some(self.node_values[node.index()]),
            mass: Some(self.masses[node.index()]),
            ..Inspection::default()
        }
    }
    fn accepted(&self, _node: NodeId) -> Option<(Ballot, Command)> {
        None
    }
    fn up(&self) -> NodeSet {
        self.up
    }
    fn rule(&self) -> &Rule {
        &self.rule
    }
}
