//! Checks that acknowledged writes are never lost.

use crate::check::Property;
use crate::model::{Arg, Command, Entry, Index, Log, NodeId, NodeSet, PropertySpec, Value, Witness};
use crate::sim::{Nodes, ObservedStep};

/// Checks that every leader's log contains all entries that an earlier leader considered committed and may
/// therefore have acknowledged to clients.
///
/// The check stores the longest such log prefix. Copying it is cheap, because it shares memory with the leader's log.
#[derive(Clone, Debug, Hash, Default)]
pub(crate) struct AcknowledgedWritesSurvive {
    acknowledged_prefix: Log,
    /// The committed writes whose replies are waiting for a node's stalled disk.
    stalled_writes: Vec<(NodeId, Index, Command)>,
    /// The writes that were acknowledged after a stall. Their primary may have been replaced by then, and a retry may
    /// have put them at another index.
    late_writes: Vec<(Index, Command)>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "answered-kept",
    name: text!("Acknowledged writes survive"),
    statement: text!("every acknowledged write is in the log of every later primary"),
};

/// Returns whether an entry came from a client request, unlike the entries of an initial log.
fn is_request(entry: &Entry) -> bool {
    entry.command != Command::NOOP
}

/// Builds the witness for a write that the primary `node` is missing.
fn missing_write(node: NodeId, value: Option<Value>, index: Index, holders: NodeSet) -> Witness {
    Witness {
        text: match holders.is_empty() {
            true => text!(
                "{node} is the primary but is missing the acknowledged write “{value}” at index \
                 {index}. No node has this write."
            ),
            false => text!(
                "{node} is the primary but is missing the acknowledged write “{value}” at index \
                 {index}. The write exists only on {holders}."
            ),
        },
        args: vec![
            ("node", Arg::from(node)),
            ("value", Arg::from(value)),
            ("index", Arg::from(index)),
            ("holders", Arg::Nodes(holders)),
        ],
        nodes: holders.or(NodeSet::only(node)),
        cells: holders.or(NodeSet::only(node)).iter().map(|node| (node, index)).collect(),
        quorums: None,
    }
}

/// Returns whether a log contains a command, which is most likely at index `hint`.
fn contains(log: &Log, hint: Index, command: Command) -> bool {
    let is_at = |index: Index| log.get(index).is_some_and(|entry| entry.command == command);
    is_at(hint) || log.first_index().through(log.last_index()).any(is_at)
}

impl AcknowledgedWritesSurvive {
    /// Counts the stalled replies that have now been sent, and forgets those that were lost in a crash.
    fn release_stalled_writes(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) {
        for (node, index, command) in std::mem::take(&mut self.stalled_writes) {
            if node != step.node || nodes.is_reply_held(node, command.request) {
                self.stalled_writes.push((node, index, command));
            } else if !step.booted {
                self.late_writes.push((index, command));
            }
        }
    }

    /// Sets aside the committed writes whose replies are stalled, and returns the last committed index before them.
    fn defer_stalled_writes(&mut self, nodes: &dyn Nodes, node: NodeId, log: &Log, commit: Index) -> Index {
        let mut acknowledged = commit;
        for index in (self.acknowledged_prefix.last_index() + 1).through(commit) {
            if let Some(entry) = log.get(index)
                && is_request(entry)
                && (nodes.stalled_disks().contains(node)
                    || self.stalled_writes.contains(&(node, index, entry.command)))
                && nodes.is_reply_held(node, entry.command.request)
            {
                acknowledged = acknowledged.min(index.before());
                if !self.stalled_writes.contains(&(node, index, entry.command)) {
                    self.stalled_writes.push((node, index, entry.command));
                }
            }
        }
        acknowledged
    }
}

impl Property for AcknowledgedWritesSurvive {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        self.release_stalled_writes(nodes, step);
        let now = nodes.inspect(step.node);
        let log = now.log.filter(|_| now.leads)?;
        let upto = self.acknowledged_prefix.last_index();
        let chain = self.acknowledged_prefix.chain(upto).unwrap_or(0);
        if log.lacks(upto, chain) {
            let is_asked = |index: &Index| self.acknowledged_prefix.get(*index).is_some_and(is_request);
            let differs = |index: &Index| log.chain(*index) != self.acknowledged_prefix.chain(*index);
            let index = self
                .acknowledged_prefix
                .first_index()
                .through(upto)
                .filter(differs)
                .find(is_asked)
                .unwrap_or(upto);
            let value = self.acknowledged_prefix.get(index).and_then(|entry| entry.command.op.value());
            let had = |node: &NodeId| {
                nodes
                    .inspect(*node)
                    .log
                    .is_some_and(|log| log.chain(index) == self.acknowledged_prefix.chain(index))
            };
            let holders: NodeSet = NodeId::all(nodes.count()).filter(had).collect();
            return Some(missing_write(step.node, value, index, holders));
        }
        if let Some(&(index, command)) =
            self.late_writes.iter().find(|(index, command)| !contains(log, *index, *command))
        {
            let has =
                |node: &NodeId| nodes.inspect(*node).log.is_some_and(|log| contains(log, index, command));
            let holders = NodeId::all(nodes.count()).filter(has).collect();
            return Some(missing_write(step.node, command.op.value(), index, holders));
        }
        let commit = self.defer_stalled_writes(nodes, step.node, log, now.commit);
        if commit > upto && log.get(commit).is_some_and(is_request) {
            log.iter_from(upto + 1)
                .take((commit - upto) as usize)
                .for_each(|entry| self.acknowledged_prefix.push(*entry));
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::FakeCluster;

    #[test]
    fn who_leads_has_what_was_decided() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = AcknowledgedWritesSurvive::default();
        stage.leads(0, 1);
        stage.log(0, &[1, 1, 1]);
        stage.commit(0, 2);
        assert_eq!(property.observe(&stage, &stage.step(0, &[])), None);
        // The third entry was never committed.
        stage.leads(1, 2);
        stage.log(1, &[1, 1]);
        assert_eq!(property.observe(&stage, &stage.step(1, &[])), None);
        stage.leads(2, 3);
        stage.log(2, &[1]);
        let witness = property.observe(&stage, &stage.step(2, &[])).expect("the second is lost");
        assert_eq!(witness.cells.iter().map(|(_, index)| index.0).collect::<Vec<_>>(), [2, 2, 2]);
    }
}
