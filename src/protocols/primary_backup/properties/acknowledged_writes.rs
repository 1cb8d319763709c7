//! Checks that acknowledged writes are never lost.

use crate::check::Property;
use crate::model::{Arg, Command, Entry, Index, Log, NodeSet, PropertySpec, Witness};
use crate::sim::{Nodes, ObservedStep};

/// Checks that every leader's log contains all entries that an earlier leader considered committed and may
/// therefore have acknowledged to clients.
///
/// The check stores the longest such log prefix. Copying it is cheap, because it shares memory with the leader's log.
#[derive(Clone, Debug, Hash, Default)]
pub struct AcknowledgedWritesSurvive {
    acknowledged_prefix: Log,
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

impl Property for AcknowledgedWritesSurvive {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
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
            let had = |node: &crate::model::NodeId| {
                nodes
                    .inspect(*node)
                    .log
                    .is_some_and(|log| log.chain(index) == self.acknowledged_prefix.chain(index))
            };
            let holders: NodeSet = crate::model::NodeId::all(nodes.count()).filter(had).collect();
            return Some(Witness {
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
                    ("node", Arg::from(step.node)),
                    ("value", Arg::from(value)),
                    ("index", Arg::from(index)),
                    ("holders", Arg::Nodes(holders)),
                ],
                nodes: holders.or(NodeSet::only(step.node)),
                cells: holders.or(NodeSet::only(step.node)).iter().map(|node| (node, index)).collect(),
                quorums: None,
            });
        }
        if now.commit > upto && log.get(now.commit).is_some_and(is_request) {
            log.iter_from(upto + 1)
                .take((now.commit - upto) as usize)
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
