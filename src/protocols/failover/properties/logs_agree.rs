//! Checks that a follower's log is consistent with its primary's.

use crate::check::Property;
use crate::failover::entry::LOGS_AGREE_ID;
use crate::model::{Inspection, NodeId, NodeSet, PropertySpec, Witness};
use crate::sim::{Nodes, ObservedStep};

/// Checks that two logs with the same write at the same index are identical up to that index, and that no node has
/// errant entries. A silent divergence is therefore detected at the next write that both logs receive.
#[derive(Clone, Copy, Debug, Hash, Default)]
pub(super) struct LogsAgree;

static DESCRIPTION: PropertySpec = PropertySpec {
    id: LOGS_AGREE_ID,
    name: text!("Logs agree"),
    statement: text!("a replica that follows a primary does not keep writes that the primary lacks"),
};

impl Property for LogsAgree {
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
        let node = step.node;
        if now.errant_entry_count > 0 {
            return Some(Box::new(Witness {
                args: vec![("node", node.into()), ("count", now.errant_entry_count.into())],
                nodes: NodeSet::only(node),
                ..Witness::plain(text!(
                    "{node} continues to replicate but keeps {count} entries that its primary does not \
                     have."
                ))
            }));
        }
        let (log, last) = (now.log?, now.last_held());
        let (entry, chain) = (log.get(last)?, log.chain(last));
        let differs = |other: &NodeId| {
            let theirs = nodes.inspect(*other).log;
            theirs.is_some_and(|theirs| theirs.chain(last) != chain && theirs.get(last) == Some(entry))
        };
        let other = NodeId::all(nodes.count()).filter(|other| *other != node).find(differs)?;
        Some(Box::new(Witness {
            args: vec![("node", node.into()), ("other", other.into()), ("index", last.into())],
            nodes: NodeSet::only(node).or(NodeSet::only(other)),
            cells: vec![(node, last), (other, last)],
            ..Witness::plain(text!(
                "{node} and {other} have the same write at index {index}, but their logs differ before it."
            ))
        }))
    }
}
