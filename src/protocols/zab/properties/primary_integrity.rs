//! Primary integrity: before a primary broadcasts, it has delivered the transactions of earlier epochs.

use super::broadcasts::delivered_transactions;
use crate::check::{Property, actual_disjoint_quorums};
use crate::model::{Arg, Index, NodeId, NodeSet, Op, PropertySpec, Witness};
use crate::quorum::{Phase, check_intersection};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

/// The ID, name and statement of this property (Zab, §III-A).
pub(crate) static PRIMARY_INTEGRITY: PropertySpec = PropertySpec {
    id: "primary-integrity",
    name: text!("Primary Integrity"),
    statement: text!(
        "before a primary broadcasts, it has delivered every transaction from earlier epochs that any \
         server delivers"
    ),
};

/// Before a primary first broadcasts, it has delivered all transactions of earlier epochs that
/// any node ever delivers.
#[derive(Clone, Debug, Hash)]
pub(crate) struct PrimaryIntegrity {
    discovery_phase: Phase,
    commit_phase: Phase,
    /// For each slot, the epoch of the transaction that was delivered there first, and the node that did so.
    first_deliveries: Vec<Option<(u32, NodeId)>>,
    /// For each epoch and primary, the last slot that it had delivered when it first broadcast.
    delivered_before_broadcast: BTreeMap<(u32, NodeId), Index>,
}

impl PrimaryIntegrity {
    /// Creates the check for a protocol that learns about earlier epochs in phase `discovery_phase` and commits in phase
    /// `commit_phase`.
    #[must_use]
    pub(crate) const fn new(discovery_phase: Phase, commit_phase: Phase) -> Self {
        Self {
            discovery_phase,
            commit_phase,
            first_deliveries: Vec::new(),
            delivered_before_broadcast: BTreeMap::new(),
        }
    }

    fn violation_witness(
        &self,
        nodes: &dyn Nodes,
        slot: Index,
        (epoch, primary): (u32, NodeId),
    ) -> Option<Witness> {
        let (of, by) = self.first_deliveries.get(slot.0.checked_sub(1)? as usize).copied().flatten()?;
        let held = nodes.inspect(by).log.and_then(|log| log.get(slot)).map_or(Op::Noop, |it| it.command.op);
        let possible = check_intersection(nodes.rule(), self.discovery_phase, self.commit_phase).disjoint;
        let quorums = actual_disjoint_quorums(nodes, possible, |all| {
            let promised =
                all.iter().rfind(|quorum| (quorum.phase, quorum.by) == (self.discovery_phase, primary));
            let mut commits =
                all.iter().filter(|quorum| quorum.phase == self.commit_phase && quorum.covers(slot));
            promised.zip(commits.rfind(|quorum| quorum.by != primary))
        });
        let mut args = vec![
            ("primary", Arg::from(primary)),
            ("epoch", Arg::from(epoch)),
            ("value", Arg::Op(held)),
            ("of", Arg::from(of)),
            ("by", Arg::from(by)),
            ("slot", Arg::from(slot)),
        ];
        let text = if let Some((one, other)) = quorums {
            args.extend([("one", Arg::Nodes(one)), ("other", Arg::Nodes(other))]);
            text!(
                "{primary} broadcasts in epoch {epoch} without first delivering “{value}” from epoch {of}, \
                 which {by} delivers at index {slot}. A discovery quorum ({one}) and a commit quorum \
                 ({other}) can be disjoint."
            )
        } else {
            text!(
                "{primary} broadcasts in epoch {epoch} without first delivering “{value}” from epoch {of}, \
                 which {by} delivers at index {slot}."
            )
        };
        let involved = [primary, by].into_iter().collect::<NodeSet>();
        Some(Witness { text, args, nodes: involved, cells: vec![(by, slot)], quorums })
    }
}

impl Property for PrimaryIntegrity {
    fn word(&self) -> &'static PropertySpec {
        &PRIMARY_INTEGRITY
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        let now = nodes.inspect(step.node);
        // Transactions that are delivered in this very step do not count as delivered before.
        let first = delivered_transactions(step).map(|(slot, _, _)| slot).next();
        let reached = first.map_or(now.commit, |first| first - 1);
        if now.leads && now.log.is_some_and(|log| log.last_term().0 == now.epoch) {
            let primary = (now.epoch, step.node);
            if let Entry::Vacant(begun) = self.delivered_before_broadcast.entry(primary) {
                begun.insert(reached);
                let later = self.first_deliveries.iter().zip(Index(1).onward()).skip(reached.0 as usize);
                let mut older = later.filter(|(it, _)| it.is_some_and(|(epoch, _)| epoch < now.epoch));
                if let Some((_, slot)) = older.next() {
                    return self.violation_witness(nodes, slot, primary);
                }
            }
        }
        let mut broken = None;
        // An epoch, and the last slot that all later primaries had delivered when they began.
        let mut safe = (0, Index(0));
        for (slot, epoch, _) in delivered_transactions(step) {
            let index = slot.before().0 as usize;
            if index >= self.first_deliveries.len() {
                self.first_deliveries.resize(index + 1, None);
            }
            self.first_deliveries[index].get_or_insert((epoch, step.node));
            if broken.is_none() && (epoch != safe.0 || slot > safe.1) {
                let mut later = self.delivered_before_broadcast.range((epoch.saturating_add(1), NodeId(0))..);
                safe = (epoch, later.clone().fold(Index::MAX, |least, (_, reached)| least.min(*reached)));
                broken = later.find(|(_, reached)| **reached < slot).map(|(primary, _)| (slot, *primary));
            }
        }
        let (slot, primary) = broken?;
        self.violation_witness(nodes, slot, primary)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, entry};

    /// S1 broadcasts two transactions in epoch 1 and delivers the first `first` of them. S2 delivers the
    /// first `second` and then begins epoch 2.
    fn two_primaries(
        first: usize,
        second: usize,
        thresholds: &[u32],
    ) -> (FakeCluster, PrimaryIntegrity, Option<Witness>) {
        let mut stage = FakeCluster::new(&[1; 3], thresholds);
        let mut property = PrimaryIntegrity::new(0, 1);
        let all = [(Index(1), entry(1, 1)), (Index(2), entry(1, 2))];
        stage.leads(0, 1);
        stage.entries(0, &[(1, 1), (1, 2)]);
        assert_eq!(property.observe(&stage, &stage.step(0, &[])), None);
        assert_eq!(property.observe(&stage, &stage.step(0, &all[..first])), None);
        stage.entries(1, &[(1, 1), (1, 2)][..second]);
        stage.commit(1, second as u32);
        assert_eq!(property.observe(&stage, &stage.step(1, &all[..second])), None);
        stage.leads(1, 2);
        let mut entries = vec![(1, 1), (1, 2)];
        entries.truncate(second);
        entries.push((2, 3));
        stage.entries(1, &entries);
        let broken = property.observe(&stage, &stage.step(1, &[]));
        (stage, property, broken)
    }

    #[test]
    fn all_that_was_delivered_before_it_begins_is_fine() {
        assert_eq!(two_primaries(2, 2, &[2, 2]).2, None);
        assert_eq!(two_primaries(1, 1, &[2, 2]).2, None);
        assert_eq!(two_primaries(0, 1, &[2, 2]).2, None);
    }

    #[test]
    fn what_it_lacks_is_found_when_it_begins_and_when_it_comes_out() {
        for (thresholds, quorums) in [([2, 2], false), ([2, 1], true)] {
            let witness = two_primaries(2, 1, &thresholds).2.expect("without the second");
            assert_eq!(witness.quorums.is_some(), quorums);
            assert!(!witness.sentence(crate::model::Lang::Zh).contains('{'));
        }
        let (stage, mut property, broken) = two_primaries(1, 1, &[2, 2]);
        assert_eq!(broken, None);
        let witness = property.observe(&stage, &stage.step(0, &[(Index(2), entry(1, 2))])).expect("too late");
        let sentence = witness.sentence(crate::model::Lang::En);
        assert!(sentence.starts_with("S2 broadcasts in epoch 2 without"), "{sentence}");
    }
}
