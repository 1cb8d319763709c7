//! A leader never changes or deletes entries of its log.

use super::Property;
use crate::model::{Arg, Index, Inspection, NodeSet, PropertyWord, Witness};
use crate::sim::{Nodes, Step};

/// The name and description of Raft's Leader Append-Only property.
pub static LEADER_APPEND_ONLY: PropertyWord = PropertyWord {
    id: "leader-append-only",
    name: text!("Leader Append-Only"),
    statement: text!("a leader never overwrites or deletes entries in its log"),
};

/// Checks that a leader only appends to its log, by tracking the length and hash of each leader's log.
#[derive(Clone, Debug, Hash, Default)]
pub struct LeaderAppendOnly {
    leading: Vec<Option<Led>>,
}

#[derive(Clone, Copy, Debug, Hash)]
struct Led {
    epoch: u32,
    last: Index,
    chain: u64,
}

impl LeaderAppendOnly {
    /// Creates the property in its initial state.
    #[must_use]
    pub const fn new() -> Self {
        Self { leading: Vec::new() }
    }
}

impl Property for LeaderAppendOnly {
    fn word(&self) -> &'static PropertyWord {
        &LEADER_APPEND_ONLY
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>) -> Option<Witness> {
        self.observe_inspected(nodes, &nodes.inspect(step.node), step).map(|witness| *witness)
    }

    fn observe_inspected(
        &mut self,
        nodes: &dyn Nodes,
        now: &Inspection<'_>,
        step: &Step<'_>,
    ) -> Option<Box<Witness>> {
        if self.leading.len() <= step.node.index() {
            self.leading.resize(nodes.count(), None);
        }
        let place = self.leading.get_mut(step.node.index())?;
        let before = place.take();
        let log = now.log.filter(|_| now.leads)?;
        let last = log.last_index();
        *place = Some(Led { epoch: now.epoch, last, chain: log.chain(last).unwrap_or(0) });
        // A restart ends the node's previous period as leader.
        let before = before.filter(|before| before.epoch == now.epoch && !step.booted)?;
        if !log.lacks(before.last, before.chain) {
            return None;
        }
        let text = if last < before.last {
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
                ("before", Arg::from(before.last)),
                ("after", Arg::from(last)),
            ],
            nodes: NodeSet::only(step.node),
            cells: vec![(step.node, before.last.min(last + 1))],
            quorums: None,
        }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::Stage;
    use crate::model::NodeId;

    #[test]
    fn appending_and_being_overwritten_as_a_follower_are_fine() {
        let mut stage = Stage::new(&[1; 3], &[2, 2]);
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
            let mut stage = Stage::new(&[1; 3], &[2, 2]);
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
