//! A leader never changes or deletes entries of its log.

use super::Property;
use crate::model::{Arg, Index, Inspection, NodeSet, PropertySpec, Witness};
use crate::sim::{Nodes, ObservedStep};

/// The name and description of Raft's Leader Append-Only property.
pub(crate) static LEADER_APPEND_ONLY: PropertySpec = PropertySpec {
    id: "leader-append-only",
    name: text!("Leader Append-Only"),
    statement: text!("a leader never overwrites or deletes entries in its log"),
};

/// Checks that a leader only appends to its log, by tracking the length and hash of each leader's log.
#[derive(Clone, Debug, Hash, Default)]
pub struct LeaderAppendOnly {
    leader_logs: Vec<Option<LeaderLogSummary>>,
}

#[derive(Clone, Copy, Debug, Hash)]
struct LeaderLogSummary {
    epoch: u32,
    last_index: Index,
    log_hash: u64,
}

impl LeaderAppendOnly {
    /// Creates the property in its initial state.
    #[must_use]
    pub const fn new() -> Self {
        Self { leader_logs: Vec::new() }
    }
}

impl Property for LeaderAppendOnly {
    fn word(&self) -> &'static PropertySpec {
        &LEADER_APPEND_ONLY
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
        if self.leader_logs.len() <= step.node.index() {
            self.leader_logs.resize(nodes.count(), None);
        }
        let summary = self.leader_logs.get_mut(step.node.index())?;
        let before = summary.take();
        let log = now.log.filter(|_| now.leads)?;
        let last_index = log.last_index();
        *summary = Some(LeaderLogSummary {
            epoch: now.epoch,
            last_index,
            log_hash: log.chain(last_index).unwrap_or(0),
        });
        // A restart ends the node's previous period as leader.
        let before = before.filter(|before| before.epoch == now.epoch && !step.booted)?;
        if !log.lacks(before.last_index, before.log_hash) {
            return None;
        }
        let text = if last_index < before.last_index {
            text!(
                "{node} deleted entries from its own log while it was the leader of term {epoch}. The log \
                 shrank from {before} entries to {after}."
            )
        } else {
            text!(
                "{node} overwrote part of its own log, at or before index {before}, while it was the \
                 leader of term {epoch}."
            )
        };
        Some(Box::new(Witness {
            text,
            args: vec![
                ("node", Arg::from(step.node)),
                ("epoch", Arg::from(now.epoch)),
                ("before", Arg::from(before.last_index)),
                ("after", Arg::from(last_index)),
            ],
            nodes: NodeSet::only(step.node),
            cells: vec![(step.node, before.last_index.min(last_index + 1))],
            quorums: None,
        }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::FakeCluster;
    use crate::model::NodeId;

    #[test]
    fn appending_and_being_overwritten_as_a_follower_are_fine() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = LeaderAppendOnly::new();
        for (leads, terms) in
            [(true, &[1][..]), (true, &[1, 1]), (false, &[1]), (false, &[1, 2]), (true, &[1, 2, 3])]
        {
            stage.log(0, terms);
            stage.role(0, 3, leads);
            assert_eq!(property.observe(&stage, &stage.step(0, &[])), None);
        }
    }

    #[test]
    fn a_leader_that_deletes_or_overwrites_is_found() {
        for terms in [&[1, 1][..], &[1, 1, 2, 2]] {
            let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
            let mut property = LeaderAppendOnly::new();
            stage.log(0, &[1, 1, 1]);
            stage.leads(0, 3);
            assert_eq!(property.observe(&stage, &stage.step(0, &[])), None);
            stage.log(0, terms);
            let witness = property.observe(&stage, &stage.step(0, &[])).expect("not append-only");
            assert_eq!(witness.cells, [(NodeId(0), Index(3))]);
        }
    }
}
