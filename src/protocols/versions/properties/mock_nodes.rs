//! Mock nodes that store versions, for testing the property checks.

use crate::check::stage::command;
use crate::model::{
    Ballot, Command, Entry, Index, Inspection, Key, NodeId, NodeSet, Time, Value, Version, VersionVector,
};
use crate::quorum::Rule;
use crate::sim::{Nodes, ObservedStep};

/// A mock cluster whose stored versions are set directly by the test.
pub(super) struct MockVersionNodes {
    rule: Rule,
    pub(super) versions: Vec<Vec<Version>>,
    pub(super) hints: Vec<Vec<(NodeId, Version)>>,
    pub(super) up: NodeSet,
}

/// Creates a version of the key `x` with the ID `event`, written by a client that had read the versions in `seen`.
pub(super) fn version(value: u32, event: (u32, u8), seen: &[&Version]) -> Version {
    let mut past = VersionVector::new();
    seen.iter().for_each(|older| {
        past.join(&older.clock());
    });
    let event = Ballot::new(event.0, NodeId(event.1));
    let request = command(value).request;
    Version { key: Key(0), event, past, value: Value(value), request, at: 0 }
}

impl MockVersionNodes {
    pub(super) fn new(nodes: usize) -> Self {
        Self {
            rule: Rule::majority(nodes, 2),
            versions: vec![Vec::new(); nodes],
            hints: vec![Vec::new(); nodes],
            up: NodeSet::full(nodes),
        }
    }

    pub(super) fn step<'a>(&self, node: u8, at: u64, decided: &'a [(Index, Entry)]) -> ObservedStep<'a> {
        ObservedStep {
            at: Time::ms(at),
            event: 0,
            node: NodeId(node),
            decided,
            requested: &[],
            booted: false,
        }
    }
}

impl Nodes for MockVersionNodes {
    fn count(&self) -> usize {
        self.versions.len()
    }
    fn inspect(&self, node: NodeId) -> Inspection<'_> {
        let (versions, hints) = (&self.versions[node.index()], &self.hints[node.index()]);
        Inspection { versions, hints, ..Inspection::default() }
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
