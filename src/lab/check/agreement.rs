//! Checks that nodes never decide different commands for the same slot.

use super::Property;
use super::stall_cause::{actual_disjoint_quorums, last_quorum_of, possible_disjoint_quorums};
use crate::model::{Arg, Command, Entry, Inspection, NodeId, NodeSet, Packed as _, PropertySpec, Witness};
use crate::quorum::Phase;
use crate::sim::{CompletedQuorum, Nodes, ObservedStep};

/// The name and description of [`Agreement`] for protocols that apply a log (Raft, Figure 3).
pub static STATE_MACHINE_SAFETY: PropertySpec = PropertySpec {
    id: "state-machine-safety",
    name: text!("State Machine Safety"),
    statement: text!("no two servers ever apply different commands at the same index"),
};

/// The name and description of [`Agreement`] for protocols that choose values.
pub static AGREEMENT: PropertySpec = PropertySpec {
    id: "agreement",
    name: text!("Agreement"),
    statement: text!("no two nodes decide differently"),
};

/// No two nodes ever decide different commands in the same slot.
#[derive(Clone, Debug, Hash)]
pub struct Agreement {
    description: &'static PropertySpec,
    /// The two phases whose quorums must overlap.
    overlapping_phases: Option<(Phase, Phase)>,
    first_decision_by_slot: Vec<Option<(Command, NodeId)>>,
}

impl Agreement {
    /// Creates the property under the protocol's own name for it, such as [`AGREEMENT`] or [`STATE_MACHINE_SAFETY`].
    #[must_use]
    pub const fn new(description: &'static PropertySpec) -> Self {
        Self { description, overlapping_phases: None, first_decision_by_slot: Vec::new() }
    }

    /// Sets the two phases whose quorums must overlap for the property to hold. If the quorums are disjoint, the
    /// witness of a violation reports them.
    #[must_use]
    pub const fn requiring_overlap(mut self, a: Phase, b: Phase) -> Self {
        self.overlapping_phases = Some((a, b));
        self
    }
}

impl Property for Agreement {
    fn word(&self) -> &'static PropertySpec {
        self.description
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
        step.decided.iter().find_map(|(slot, Entry { command, .. })| {
            let index = slot.0 as usize;
            if index >= self.first_decision_by_slot.len() {
                self.first_decision_by_slot.resize(index + 1, None);
            }
            let (first, by) = *self.first_decision_by_slot[index].get_or_insert((*command, step.node));
            if first == *command {
                return None;
            }
            let quorums = self.overlapping_phases.and_then(|(a, b)| {
                let possible = possible_disjoint_quorums(nodes, (a, step.node), (b, by))?;
                let counted = actual_disjoint_quorums(nodes, Some(possible), |all| {
                    // Find the quorum that started the later epoch, and the quorum that decided the slot in the
                    // earlier epoch.
                    let deciding = || all.iter().filter(|quorum| quorum.phase == b && quorum.covers(*slot));
                    let earlier = deciding().min_by_key(|quorum| quorum.epoch)?;
                    let is_later = |quorum: &&CompletedQuorum| {
                        quorum.epoch > earlier.epoch
                            || quorum.epoch == earlier.epoch && quorum.by != earlier.by
                    };
                    // Other nodes may learn a decision before its proposer does.
                    let begun = match deciding().rfind(is_later) {
                        Some(later) => last_quorum_of(all, a, later.by, later.epoch),
                        None => all.iter().filter(is_later).rfind(|quorum| quorum.phase == a),
                    };
                    Some((begun?, earlier))
                });
                counted.or_else(|| {
                    [first, *command].into_iter().find_map(|one| find_bypassed_quorum(nodes, (a, b), one))
                })
            });
            let mut args = vec![
                ("one", Arg::from(by)),
                ("other", Arg::from(step.node)),
                ("slot", Arg::from(*slot)),
                ("first", Arg::Op(first.op)),
                ("second", Arg::Op(command.op)),
            ];
            let has_log = now.log.is_some();
            let text = match (has_log, quorums) {
                (true, None) => text!(
                    "At index {slot}, {one} applied “{first}” but {other} applied “{second}”. Their state \
                     machines have diverged."
                ),
                (false, None) => text!("{one} decided “{first}” but {other} decided “{second}”."),
                (true, Some(_)) => text!(
                    "At index {slot}, {one} applied “{first}” but {other} applied “{second}”. This is \
                     possible because the quorums ({a}) and ({b}) do not overlap."
                ),
                (false, Some(_)) => text!(
                    "{one} decided “{first}” but {other} decided “{second}”. This is possible because the \
                     quorums ({a}) and ({b}) do not overlap."
                ),
            };
            if let Some((a, b)) = quorums {
                args.extend([("a", Arg::Nodes(a)), ("b", Arg::Nodes(b))]);
            }
            let cells = if has_log { vec![(by, *slot), (step.node, *slot)] } else { Vec::new() };
            let nodes = [by, step.node].into_iter().collect::<NodeSet>();
            Some(Box::new(Witness { text, args, nodes, cells, quorums }))
        })
    }
}

/// Finds a prepare quorum and a disjoint quorum of acceptors that still hold `chosen` from an earlier ballot. The
/// earlier proposer may never have counted those acceptors, because they also notify the learners directly.
fn find_bypassed_quorum(
    nodes: &dyn Nodes,
    (prepare, accept): (Phase, Phase),
    chosen: Command,
) -> Option<(NodeSet, NodeSet)> {
    let holds =
        |node| nodes.accepted(node).filter(|(_, own)| *own == chosen).map(|(ballot, _)| ballot.pack());
    let ballot = NodeId::all(nodes.count()).filter_map(holds).min()?;
    let holders = NodeId::all(nodes.count()).filter(|node| holds(*node) == Some(ballot)).collect();
    let all = nodes.rule().is_quorum(accept, holders).then(|| nodes.quorums())??;
    let later = all.iter().filter(|quorum| quorum.phase == prepare && quorum.epoch > ballot);
    Some((later.map(|quorum| quorum.members).rfind(|promised| promised.and(holders).is_empty())?, holders))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{FakeCluster, command};
    use crate::model::Index;

    #[test]
    fn deciding_the_same_again_is_fine() {
        let stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = Agreement::new(&AGREEMENT);
        for node in [0, 1, 0] {
            let decided = [(Index(3), command(1).into()), (Index(9), command(2).into())];
            assert_eq!(property.observe(&stage, &stage.step(node, &decided)), None);
        }
    }

    #[test]
    fn deciding_otherwise_is_found() {
        for (thresholds, quorums) in [([2, 2], false), ([2, 1], true)] {
            let stage = FakeCluster::new(&[1; 3], &thresholds);
            let mut property = Agreement::new(&STATE_MACHINE_SAFETY).requiring_overlap(0, 1);
            assert_eq!(property.word().id, "state-machine-safety");
            assert_eq!(property.observe(&stage, &stage.step(0, &[(Index(3), command(0).into())])), None);
            let witness = property
                .observe(&stage, &stage.step(2, &[(Index(3), command(1).into())]))
                .expect("two values");
            assert_eq!(witness.quorums.is_some(), quorums);
            let sentence = witness.sentence(crate::model::Lang::En);
            assert!(sentence.starts_with("At index 3, S1 applied “a” but S3 applied “b”"), "{sentence}");
        }
    }
}
