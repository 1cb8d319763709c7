//! Serializability: the committed transactions could have run one after another.

use super::Property;
use crate::model::{Arg, ArgKind, Key, NodeSet, Packed, PropertySpec, RequestId, Witness};
use crate::sim::{Nodes, ObservedStep};
use std::collections::{BTreeMap, BTreeSet};

/// Checks that the conflict graph has no cycle. If one transaction overwrites another's value in one register, it
/// must come later in all registers.
///
/// Each transaction has an edge to the one that wrote one of its registers next. A read of a single register
/// falls between two of these writes, and adds no edge.
#[derive(Clone, Debug, Default, Hash)]
pub struct Serializable {
    /// For each register, the last version seen, and the request that wrote it.
    last_writes: BTreeMap<Key, (u32, RequestId)>,
    /// For each transaction, the transactions that directly overwrote one of its values.
    conflict_edges: BTreeMap<RequestId, Vec<RequestId>>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "serializable",
    name: text!("Serialisable"),
    statement: text!(
        "committed transactions are equivalent to a serial execution, so any two of them write their \
         shared keys in the same order"
    ),
};

impl Serializable {
    /// Whether `to` can be reached from `from` by a chain of conflicts.
    fn has_conflict_path(&self, from: RequestId, to: RequestId) -> bool {
        let (mut open, mut seen) = (vec![from], BTreeSet::new());
        while let Some(one) = open.pop() {
            if one == to {
                return true;
            }
            if seen.insert(one) {
                open.extend(self.conflict_edges.get(&one).into_iter().flatten().copied());
            }
        }
        false
    }
}

impl Property for Serializable {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        let mut found = None;
        for stored in nodes.inspect(step.node).stored {
            let before = self.last_writes.get(&stored.key).copied();
            // Skip versions that are not new. After a disk is lost, version numbers restart and cannot be related
            // to the old ones.
            if before.is_some_and(|(version, _)| version >= stored.version) {
                continue;
            }
            self.last_writes.insert(stored.key, (stored.version, stored.by));
            let Some((_, earlier)) = before.filter(|(_, earlier)| *earlier != stored.by) else { continue };
            if self.has_conflict_path(stored.by, earlier) {
                found = Some((stored.key, earlier, stored.by));
            }
            self.conflict_edges.entry(earlier).or_default().push(stored.by);
        }
        let (key, earlier, later) = found?;
        let number = |number: u32| Arg::Packed(ArgKind::Number, number);
        Some(Witness {
            args: vec![
                ("node", Arg::Packed(ArgKind::Node, u32::from(step.node.0))),
                ("key", Arg::Packed(ArgKind::Key, key.pack())),
                ("one", number(u32::from(later.client.0) + 1)),
                ("first", number(later.seq)),
                ("other", number(u32::from(earlier.client.0) + 1)),
                ("second", number(earlier.seq)),
            ],
            nodes: NodeSet::only(step.node),
            ..Witness::plain(text!(
                "On {node}, transaction c{one}.{first} overwrote the value that c{other}.{second} wrote to \
                 {key}, but elsewhere they took effect in the opposite order. No serial order explains \
                 both."
            ))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, command};
    use crate::model::{Lang, NodeId, StoredRegister, Value};

    /// A register with a version that this transaction wrote.
    fn stored(key: u8, version: u32, by: u32) -> StoredRegister {
        StoredRegister { key: Key(key), value: Value(by), version, by: command(by).request }
    }

    /// Plays steps to the property, each a node and the contents of its shard. Returns the index of the step
    /// that broke it, if one did.
    fn broken(steps: &[(u8, &[StoredRegister])]) -> Option<(usize, Witness)> {
        let (mut stage, mut property) = (FakeCluster::new(&[1; 3], &[2]), Serializable::default());
        steps.iter().enumerate().find_map(|(place, (node, shard))| {
            stage.stores(*node, shard);
            Some((place, property.observe(&stage, &stage.step(*node, &[]))?))
        })
    }

    #[test]
    fn two_that_overwrite_each_other_in_different_orders() {
        // S1 sees transaction 1 and then 2, S2 sees them the other way round.
        let (place, witness) = broken(&[
            (0, &[stored(0, 1, 1)]),
            (1, &[stored(1, 1, 2)]),
            (0, &[stored(0, 2, 2)]),
            (1, &[stored(1, 2, 1)]),
        ])
        .expect("a cycle");
        assert_eq!((place, witness.nodes), (3, NodeSet::only(NodeId(1))));
        assert_eq!(
            witness.sentence(Lang::En),
            "On S2, transaction c1.2 overwrote the value that c1.3 wrote to y, but elsewhere they took \
             effect in the opposite order. No serial order explains both."
        );
    }

    #[test]
    fn a_cycle_may_go_through_others() {
        // On x, 1 comes before 2; on y, 2 before 3; on z, 3 before 1.
        let found = broken(&[
            (0, &[stored(0, 1, 1)]),
            (1, &[stored(1, 1, 2)]),
            (2, &[stored(2, 1, 3)]),
            (0, &[stored(0, 2, 2)]),
            (1, &[stored(1, 2, 3)]),
            (2, &[stored(2, 2, 1)]),
        ]);
        assert_eq!(found.map(|(place, _)| place), Some(5));
    }

    #[test]
    fn the_same_order_everywhere_is_fine() {
        let held = broken(&[
            // Two registers of a shard change at once.
            (0, &[stored(0, 1, 1), stored(1, 1, 1)]),
            (2, &[stored(2, 1, 2)]),
            (0, &[stored(0, 2, 2), stored(1, 2, 2)]),
            (0, &[stored(0, 3, 3), stored(1, 2, 2)]),
            (2, &[stored(2, 2, 3)]),
            // Nothing has changed.
            (2, &[stored(2, 2, 3)]),
            // The node has lost its disk.
            (0, &[stored(0, 1, 1)]),
        ]);
        assert_eq!(held, None);
    }
}
