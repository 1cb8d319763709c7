//! Checks that only one primary acknowledges writes at a time.

use crate::check::Property;
use crate::failover::entry::ONE_PRIMARY_ACKNOWLEDGES_ID;
use crate::model::{Ballot, Index, Inspection, NodeId, NodeSet, PropertySpec, Term, Witness};
use crate::sim::{Nodes, ObservedStep};

/// Checks that once a primary has acknowledged a write, no primary of an earlier epoch accepts and acknowledges a
/// new write. It may still acknowledge older writes whose confirmations arrive late. A promotion is ignored once it
/// is undone, that is, when the promoted node replicates from an earlier primary again.
#[derive(Clone, Debug, Hash, Default)]
pub(super) struct OnePrimaryAcknowledges {
    /// The epochs in which a write was acknowledged, in ascending order, except those that were undone.
    epochs_with_acks: Vec<Term>,
    /// Each superseded epoch, with its primary's last log index when a later epoch first acknowledged a write.
    superseded_log_ends: Vec<(Term, Index)>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: ONE_PRIMARY_ACKNOWLEDGES_ID,
    name: text!("One primary acknowledges"),
    statement: text!(
        "once a new primary has acknowledged a write, the old primary does not acknowledge any new writes"
    ),
};

impl OnePrimaryAcknowledges {
    fn latest_epoch(&self) -> Term {
        self.epochs_with_acks.last().copied().unwrap_or_default()
    }

    /// Forgets a node's promotion if it has been undone.
    fn forget_undone_promotion(&mut self, nodes: &dyn Nodes, node: NodeId, seen: &Inspection<'_>) {
        let is_own = |epoch: u32| Ballot::from_bits(epoch).node() == node;
        let upstream = seen.upstream.filter(|_| is_own(seen.epoch)).map(|primary| nodes.inspect(primary));
        if let Some(primary) = upstream.filter(|primary| primary.leads) {
            self.epochs_with_acks.retain(|epoch| !is_own(epoch.0) || epoch.0 < primary.epoch);
            let latest = self.latest_epoch();
            self.superseded_log_ends.retain(|(epoch, _)| *epoch < latest);
        }
    }
}

impl Property for OnePrimaryAcknowledges {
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
        if step.booted {
            // Pending writes do not survive a restart, and the log may have become shorter.
            self.superseded_log_ends.retain(|(epoch, _)| Ballot::from_bits(epoch.0).node() != step.node);
        }
        for (index, entry) in step.decided {
            if entry.term > self.latest_epoch() {
                self.epochs_with_acks.push(entry.term);
                for node in NodeId::all(nodes.count()) {
                    let seen = nodes.inspect(node);
                    let (epoch, has_led) = (Term(seen.epoch), Ballot::from_bits(seen.epoch).node() == node);
                    if has_led
                        && epoch < entry.term
                        && self.superseded_log_ends.iter().all(|(known, _)| *known != epoch)
                    {
                        self.superseded_log_ends.push((epoch, seen.last_held()));
                    }
                }
            }
            let own = Term(now.epoch).max(entry.term);
            let is_old = |(epoch, end): &(Term, Index)| *epoch == own && index <= end;
            let successor = Ballot::from_bits(self.latest_epoch().0).node();
            if own < self.latest_epoch()
                && successor != step.node
                && !self.superseded_log_ends.iter().any(is_old)
            {
                return Some(Box::new(Witness {
                    args: vec![
                        ("old", step.node.into()),
                        ("value", entry.command.op.value().into()),
                        ("new", successor.into()),
                    ],
                    nodes: NodeSet::only(step.node).or(NodeSet::only(successor)),
                    ..Witness::plain(text!(
                        "{old} accepts and acknowledges the write “{value}”, although {new} has replaced \
                         it as the primary."
                    ))
                }));
            }
        }
        self.forget_undone_promotion(nodes, step.node, now);
        None
    }
}
