//! AC2 of atomic commitment: a decision is never reversed.

use super::Property;
use super::preparations::decision_text;
use crate::model::{
    Arg, ArgKind, Ballot, Command, Entry, Index, NodeId, NodeSet, Packed, PropertySpec, Witness,
};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

/// A node that has committed a transaction never aborts it later, and vice versa.
#[derive(Clone, Debug, Default, Hash)]
pub struct NoReversal {
    /// For each node and slot, whether the decision was to commit (true) or abort (false).
    commit_decisions: BTreeMap<(NodeId, Index), bool>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "no-reversal",
    name: text!("AC2: no decision is reversed"),
    statement: text!("a node that has committed or aborted a transaction never reverses that decision"),
};

impl Property for NoReversal {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        step.decided.iter().find_map(|(slot, Entry { command, .. })| {
            let commit = *command != Command::NOOP;
            let before = *self.commit_decisions.entry((step.node, *slot)).or_insert(commit);
            (before != commit).then(|| Witness {
                text: text!("{node} has {second} transaction {tx}, reversing its earlier decision."),
                args: vec![
                    ("node", Arg::from(step.node)),
                    ("tx", Arg::Packed(ArgKind::Ballot, Ballot::of_slot(*slot, nodes.count()).pack())),
                    ("second", Arg::Word(decision_text(commit))),
                ],
                nodes: NodeSet::only(step.node),
                cells: Vec::new(),
                quorums: None,
            })
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, command};

    #[test]
    fn the_same_again_is_fine_and_another_node_is_none_of_its_business() {
        let stage = FakeCluster::new(&[1; 3], &[3]);
        let mut property = NoReversal::default();
        for (node, what) in [(0, command(1)), (0, command(1)), (1, Command::NOOP)] {
            assert_eq!(property.observe(&stage, &stage.step(node, &[(Index(4), what.into())])), None);
        }
        let witness = property
            .observe(&stage, &stage.step(0, &[(Index(4), Command::NOOP.into())]))
            .expect("a reversal");
        let sentence = witness.sentence(crate::model::Lang::En);
        assert!(sentence.starts_with("S1 has aborted transaction 2.S2"), "{sentence}");
    }
}
