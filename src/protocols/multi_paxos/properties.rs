//! A coverage check that detects when a leader's command is executed without one of its earlier commands.

use crate::check::Sometimes;
use crate::model::{Entry, Index, Inspection, NodeId, PropertySpec, RequestId};
use crate::sim::{Nodes, ObservedStep};
use std::collections::BTreeMap;

/// Detects that a node executes a leader's command without having executed a command that the same leader proposed
/// earlier in the same epoch. Agreement allows this, but primary order (Zab, §III-A) does not.
///
/// A command belongs to the leader that proposed it first, even if others propose it again.
#[derive(Clone, Debug, Default)]
pub(crate) struct LeaderOrderBroken {
    /// For each command, the epoch of its first leader, and the number of commands which that leader
    /// had proposed before it.
    first_proposals: BTreeMap<RequestId, (u32, u32)>,
    /// The number of commands that the leader of each epoch has proposed.
    proposal_counts: BTreeMap<u32, u32>,
    /// For each node, the last epoch that it led and the last log index scanned for proposals in that epoch.
    scan_positions: Vec<(u32, Index)>,
    /// For each (node, epoch), the 1-based position of the furthest command that the node has executed, in the
    /// order in which that epoch's leader proposed them.
    executed_counts: BTreeMap<(NodeId, u32), u32>,
    /// The last slot that each node has executed.
    last_executed_slots: Vec<Index>,
}

static LEADER_ORDER_LOST: PropertySpec = PropertySpec {
    id: "leader-order-lost",
    name: text!("Leader order is broken"),
    statement: text!("a command is executed even though an earlier command from the same leader was not"),
};

impl LeaderOrderBroken {
    /// Records the commands that the node has newly proposed as a leader.
    fn record_new_proposals(&mut self, now: &Inspection<'_>, node: NodeId) {
        let (Some(log), Some(read)) = (now.log, self.scan_positions.get_mut(node.index())) else { return };
        if !now.leads {
            return;
        }
        let from = if read.0 == now.epoch { read.1 } else { Index(0) };
        *read = (now.epoch, log.last_index());
        for index in (from.max(now.commit) + 1).through(log.last_index()) {
            let own =
                log.get(index).filter(|entry| entry.term.0 == now.epoch && entry.command.request.seq != 0);
            let Some(entry) = own else { continue };
            let count = self.proposal_counts.entry(now.epoch).or_default();
            if let std::collections::btree_map::Entry::Vacant(place) =
                self.first_proposals.entry(entry.command.request)
            {
                place.insert((now.epoch, *count));
                *count += 1;
            }
        }
    }
}

impl Sometimes for LeaderOrderBroken {
    fn word(&self) -> &'static PropertySpec {
        &LEADER_ORDER_LOST
    }

    fn observe(&mut self, nodes: &dyn Nodes, now: &Inspection<'_>, step: &ObservedStep<'_>) -> bool {
        self.scan_positions.resize(nodes.count(), (0, Index(0)));
        self.last_executed_slots.resize(nodes.count(), Index(0));
        let node = step.node;
        if step.booted {
            self.last_executed_slots[node.index()] = Index(0);
            self.executed_counts.retain(|(known, _), _| *known != node);
        }
        self.record_new_proposals(now, node);
        let mut overtaken = false;
        for (slot, Entry { command, .. }) in step.decided {
            // After a snapshot it is not known which commands it contains.
            let follows = std::mem::replace(&mut self.last_executed_slots[node.index()], *slot) + 1 == *slot;
            let Some((epoch, before)) = self.first_proposals.get(&command.request).copied() else { continue };
            let count = self.executed_counts.entry((node, epoch)).or_default();
            overtaken |= follows && before > *count;
            *count = (before + 1).max(*count);
        }
        overtaken
    }

    fn duplicate(&self) -> Option<Box<dyn Sometimes>> {
        Some(Box::new(self.clone()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, entry};

    /// A leader proposes three commands, another leader proposes some of them again, and
    /// a node executes these.
    fn executed(values: &[u32]) -> bool {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = LeaderOrderBroken::default();
        let mut look = |stage: &FakeCluster, node: u8, decided: &[(Index, Entry)]| {
            let step = stage.step(node, decided);
            property.observe(stage, &stage.inspect(step.node), &step)
        };
        for (node, epoch, values) in [(0, 4, &[1, 2, 3][..]), (1, 5, values)] {
            stage.leads(node, epoch);
            stage.entries(node, &values.iter().map(|value| (epoch, *value)).collect::<Vec<_>>());
            assert!(!look(&stage, node, &[]));
        }
        let decided: Vec<(Index, Entry)> =
            Index(1).onward().zip(values.iter().map(|value| entry(4, *value))).collect();
        look(&stage, 2, &decided)
    }

    #[test]
    fn a_hole_is_seen_though_somebody_else_has_proposed_it_again() {
        assert!(!executed(&[1, 2, 3]) && !executed(&[1]) && !executed(&[]));
        assert!(executed(&[1, 3]) && executed(&[2]) && executed(&[9, 2, 8]));
    }
}
