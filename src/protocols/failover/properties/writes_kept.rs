//! Acknowledged writes are not lost.

use crate::check::Property;
use crate::failover::entry::WRITES_KEPT;
use crate::model::{Arg, Ballot, Entry, Index, Inspection, NodeId, NodeSet, PropertySpec, Witness};
use crate::sim::{Nodes, ObservedStep};

/// Checks that the latest primary has every write acknowledged in its epoch or earlier, and that each acknowledged
/// write is always on some node.
#[derive(Clone, Debug, Hash, Default)]
pub(super) struct AcknowledgedWritesSurvive {
    /// The acknowledged writes of each epoch, in the order of the log. A log that has the last has them all.
    writes_by_epoch: Vec<Vec<(Index, Entry)>>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: WRITES_KEPT,
    name: text!("Acknowledged writes survive"),
    statement: text!("every acknowledged write is in the log of every later primary"),
};

fn node_has_write(nodes: &dyn Nodes, node: NodeId, (index, entry): &(Index, Entry)) -> bool {
    nodes.inspect(node).held(*index) == Some(*entry)
}

fn nodes_with_write(nodes: &dyn Nodes, write: &(Index, Entry)) -> NodeSet {
    NodeId::all(nodes.count()).filter(|node| node_has_write(nodes, *node, write)).collect()
}

/// Returns whether every primary that a running controller recognises is up and has the write. Controllers are
/// identified by having no log.
fn recognised_primaries_have_write(nodes: &dyn Nodes, write: &(Index, Entry)) -> bool {
    let controllers = nodes.up().iter().map(|node| nodes.inspect(node)).filter(|seen| seen.log.is_none());
    let primaries: NodeSet = controllers.map(|seen| Ballot::from_bits(seen.epoch).node()).collect();
    let keeps =
        |node| nodes.up().contains(node) && nodes.inspect(node).leads && node_has_write(nodes, node, write);
    !primaries.is_empty() && primaries.iter().all(keeps)
}

impl AcknowledgedWritesSurvive {
    fn find_lost_write(
        &self,
        nodes: &dyn Nodes,
        node: NodeId,
        seen: &Inspection<'_>,
    ) -> Option<Box<Witness>> {
        seen.log?;
        // A replaced primary that restarts empty has lost only its own copy.
        let is_replaced = || {
            let mut others = NodeId::all(nodes.count()).map(|other| nodes.inspect(other));
            others.any(|other| other.leads && other.epoch > seen.epoch)
        };
        let must_hold = |write: &(Index, Entry)| {
            seen.leads
                && seen.epoch >= write.1.term.0
                && !is_replaced()
                && !(seen.is_provisional_primary && recognised_primaries_have_write(nodes, write))
        };
        let is_lost = |write: &&(Index, Entry)| {
            seen.held(write.0) != Some(write.1)
                && (must_hold(write) || nodes_with_write(nodes, write).is_empty())
        };
        let writes =
            self.writes_by_epoch.iter().find(|writes| writes.last().is_some_and(|last| is_lost(&last)))?;
        let write @ (index, entry) = writes.iter().find(is_lost)?;
        let holders = nodes_with_write(nodes, write);
        let text = if holders.is_empty() {
            text!("The write “{value}” was acknowledged but is no longer in any log.")
        } else {
            text!(
                "{node} is the primary but is missing the acknowledged write “{value}”. Only {holders} may \
                 still have it."
            )
        };
        let args = vec![
            ("node", node.into()),
            ("value", entry.command.op.value().into()),
            ("holders", Arg::Nodes(holders)),
        ];
        let nodes = holders.or(NodeSet::only(node));
        Some(Box::new(Witness {
            text,
            args,
            nodes,
            cells: nodes.iter().map(|node| (node, *index)).collect(),
            quorums: None,
        }))
    }
}

impl Property for AcknowledgedWritesSurvive {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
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
        for write @ (index, entry) in step.decided {
            match self.writes_by_epoch.iter_mut().find(|writes| writes[0].1.term == entry.term) {
                Some(writes) => writes.insert(writes.partition_point(|(own, _)| own < index), *write),
                None => self.writes_by_epoch.push(vec![*write]),
            }
        }
        if step.decided.is_empty() {
            return self.find_lost_write(nodes, step.node, now);
        }
        nodes.up().iter().find_map(|node| self.find_lost_write(nodes, node, &nodes.inspect(node)))
    }
}
