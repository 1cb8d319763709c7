//! Checks that two logs that have an entry with the same index and term are identical up to that index.

use super::Property;
use crate::model::{Arg, Index, Inspection, Log, NodeId, NodeSet, Op, PropertySpec, Term, Witness};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

/// The name and description of Raft's Log Matching property.
pub(crate) static LOG_MATCHING: PropertySpec = PropertySpec {
    id: "log-matching",
    name: text!("Log Matching"),
    statement: text!(
        "if two logs contain an entry with the same index and term, they are identical up to that index"
    ),
};

/// Checks that two logs with the same term at an index have the same hash up to that index. It stores one hash per
/// entry, regardless of the number of nodes, and each step only examines the entries that changed.
#[derive(Clone, Debug, Hash, Default)]
pub struct LogMatching {
    /// For each index, the first term seen there, and the fingerprint of the log up to it.
    first_term_hashes: Vec<(Term, u64)>,
    /// The log hashes for any other terms seen at an index.
    other_term_hashes: BTreeMap<(Index, Term), u64>,
    /// The last index and the fingerprint of each node's log after its last step.
    last_log_ends: Vec<(Index, u64)>,
}

impl LogMatching {
    /// Creates the property in its initial state.
    #[must_use]
    pub const fn new() -> Self {
        Self { first_term_hashes: Vec::new(), other_term_hashes: BTreeMap::new(), last_log_ends: Vec::new() }
    }

    fn recorded_hash(&self, index: Index, term: Term) -> Option<u64> {
        match self.first_term_hashes.get(index.0 as usize - 1) {
            Some((seen, hash)) if *seen == term && *hash != 0 => Some(*hash),
            _ => self.other_term_hashes.get(&(index, term)).copied(),
        }
    }

    fn record_hash(&mut self, index: Index, term: Term, hash: u64) {
        let place = index.0 as usize - 1;
        if place >= self.first_term_hashes.len() {
            self.first_term_hashes.resize(place + 1, (Term(0), 0));
        }
        let first = &mut self.first_term_hashes[place];
        if first.1 == 0 || first.0 == term {
            *first = (term, hash);
        } else {
            self.other_term_hashes.insert((index, term), hash);
        }
    }
}

impl Property for LogMatching {
    fn word(&self) -> &'static PropertySpec {
        &LOG_MATCHING
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        self.observe_inspected(nodes, &nodes.inspect(step.node), step).map(|witness| *witness)
    }

    fn observe_inspected(
        &mut self,
        nodes: &dyn Nodes,
        now: &Inspection<'_>,
        step: &ObservedStep<'_>,
    ) -> Option<Box<Witness>> {
        if self.last_log_ends.len() <= step.node.index() {
            self.last_log_ends.resize(nodes.count(), (Index(0), 0));
        }
        let log = now.log?;
        let end = (log.last_index(), log.chain(log.last_index())?);
        let seen = self.last_log_ends.get_mut(step.node.index())?;
        if *seen == end {
            return None;
        }
        *seen = end;
        // Scan backwards until an entry matches its recorded hash, which means that all earlier entries match too.
        let mut conflict = None;
        for index in Index(1).through(end.0).rev() {
            let (Some(term), Some(hash)) = (log.term(index), log.chain(index)) else { break };
            match self.recorded_hash(index, term) {
                Some(known) if known == hash => break,
                Some(_) => {
                    // The conflicting entry may have been overwritten long ago, or may still be in another log.
                    let other = find_conflicting_node(nodes, step.node, index, term, hash);
                    match other {
                        Some(other) => conflict = Some((other, index, term)),
                        None => self.record_hash(index, term, hash),
                    }
                }
                None => self.record_hash(index, term, hash),
            }
        }
        let (other, index, term) = conflict?;
        let theirs = nodes.inspect(other).log?;
        let at = first_difference(log, theirs, index);
        let held = |log: &Log| Arg::Op(log.get(at).map_or(Op::Noop, |entry| entry.command.op));
        Some(Box::new(Witness {
            text: text!(
                "{one} and {other} both have an entry from term {term} at index {index}, but their logs \
                 differ at index {at}, where {one} has “{mine}” from term {my_term} and {other} has \
                 “{theirs}” from term {their_term}."
            ),
            args: vec![
                ("one", Arg::from(step.node)),
                ("other", Arg::from(other)),
                ("index", Arg::from(index)),
                ("term", term.into()),
                ("at", Arg::from(at)),
                ("mine", held(log)),
                ("theirs", held(theirs)),
                ("my_term", log.term(at).unwrap_or(term).into()),
                ("their_term", theirs.term(at).unwrap_or(term).into()),
            ],
            nodes: [step.node, other].into_iter().collect::<NodeSet>(),
            cells: vec![(step.node, at), (other, at)],
            quorums: None,
        }))
    }
}

/// Finds another node whose log has the same term at `index` but differs at or before that index.
fn find_conflicting_node(
    nodes: &dyn Nodes,
    me: NodeId,
    index: Index,
    term: Term,
    hash: u64,
) -> Option<NodeId> {
    NodeId::all(nodes.count()).filter(|node| *node != me).find(|node| {
        let log = nodes.inspect(*node).log;
        log.is_some_and(|log| log.term(index) == Some(term) && log.lacks(index, hash))
    })
}

/// The first index at which two logs are known to differ, given an index at which they do. Prefixes are
/// compared by fingerprint, so a binary search finds it. Compacted entries are not compared.
pub(super) fn first_difference(one: &Log, other: &Log, differs: Index) -> Index {
    let base = one.base().index.max(other.base().index).min(differs);
    if one.chain(base) != other.chain(base) {
        return base;
    }
    let (mut same, mut differs) = (base, differs);
    while differs - same > 1 {
        let middle = same + (differs - same) / 2;
        if one.chain(middle) == other.chain(middle) {
            same = middle;
        } else {
            differs = middle;
        }
    }
    differs
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::FakeCluster;

    #[test]
    fn logs_that_grow_conflict_and_are_repaired_are_fine() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = LogMatching::new();
        for (node, terms) in [
            (0, &[1, 1, 2][..]),
            (1, &[1, 1]),
            (2, &[1, 3, 3]),
            (1, &[1, 1, 2]),
            (2, &[1]),
            (2, &[1, 1, 2]),
            (0, &[1, 1, 2, 4]),
        ] {
            stage.log(node, terms);
            assert_eq!(property.observe(&stage, &stage.step(node, &[])), None, "{node} {terms:?}");
        }
    }

    #[test]
    fn the_same_index_and_term_with_another_past_is_found() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = LogMatching::new();
        stage.log(0, &[1, 1, 2, 3, 3]);
        assert_eq!(property.observe(&stage, &stage.step(0, &[])), None);
        stage.log(2, &[1, 2, 2, 3]);
        let witness = property.observe(&stage, &stage.step(2, &[])).expect("two pasts");
        assert_eq!(witness.cells, [(NodeId(2), Index(2)), (NodeId(0), Index(2))]);
        let sentence = witness.sentence(crate::model::Lang::En);
        assert!(sentence.contains("differ at index 2"), "{sentence}");
    }

    #[test]
    fn what_is_compacted_away_is_told_by_its_fingerprint() {
        for (theirs, found) in [(&[1, 1, 2, 3][..], None), (&[1, 2, 2, 3], Some(Index(3)))] {
            let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
            let mut property = LogMatching::new();
            stage.log(0, &[1, 1, 2, 3, 3]);
            stage.compact(0, 3);
            assert_eq!(property.observe(&stage, &stage.step(0, &[])), None);
            stage.log(2, theirs);
            let witness = property.observe(&stage, &stage.step(2, &[]));
            assert_eq!(witness.map(|witness| witness.cells[0]), found.map(|index| (NodeId(2), index)));
        }
    }

    #[test]
    fn an_entry_that_no_log_holds_any_more_does_not_count() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = LogMatching::new();
        for (node, terms) in [(0, &[1, 1, 2][..]), (0, &[1]), (1, &[1, 2, 2])] {
            stage.log(node, terms);
            assert_eq!(property.observe(&stage, &stage.step(node, &[])), None);
        }
    }
}
