//! What a person does to the picture and no single [`Edit`] expresses: naming a node, splitting the network anew, and
//! mending it.

use super::{Edit, Session, fork};
use crate::model::{NodeId, NodeSet};
use crate::scenario::Refusal;
use crate::sim::{FaultSpec, FaultType};
use std::rc::Rc;

impl Session {
    pub(super) fn name_node(&mut self, node: NodeId, name: &str) -> Result<(), Refusal> {
        let named = self.scenario.with_name(node, name)?;
        if !self.may_rename() {
            self.fixed = Some("names");
        } else if named != *self.scenario {
            self.change(Rc::new(named.named_after(&self.opened)), None);
        }
        Ok(())
    }

    /// Whether nodes may be named: not in a recording, during a goal, or where edits are restricted.
    #[must_use]
    pub fn may_rename(&self) -> bool {
        !self.plays_recording() && self.task.is_none() && self.allowed.is_none()
    }

    /// Whether a field of the scenario, such as `faults`, may be changed now.
    #[must_use]
    pub fn may_edit(&self, field: &str) -> bool {
        let goal = self.reader_task().and_then(|task| task.goal());
        !self.plays_recording()
            && self.allowed.as_ref().is_none_or(|fields| fields.contains(&field))
            && goal.is_none_or(|goal| goal.solution.fields().any(|own| own == field))
    }

    /// The edits that let messages between two sets of nodes arrive in time from now on. Other links stay as they are.
    /// If the sets are all nodes, and the first is a side of a partition, it joins the largest other side.
    #[must_use]
    #[expect(clippy::wildcard_enum_match_arm, reason = "no other fault affects particular links")]
    pub fn mending(&self, one: NodeSet, other: NodeSet) -> Vec<Edit> {
        let all = NodeSet::full(self.scenario.instances());
        let others = |links: (NodeSet, NodeSet)| {
            let left = without(without(vec![links], one, other), other, one);
            (left != [links]).then(|| left.into_iter())
        };
        self.ending(|kind| match kind {
            FaultType::Partition { groups } => {
                let mut sides: Vec<NodeSet> = crate::view::sides(groups, all.len()).collect();
                sides.remove(sides.iter().position(|side| *side == one && one.or(other) == all)?);
                let largest = sides.iter().copied().max_by_key(|side| side.len());
                sides.retain(|side| Some(*side) != largest);
                Some(Vec::from_iter((!sides.is_empty()).then_some(FaultType::Partition { groups: sides })))
            }
            FaultType::Cut { from, to } => {
                Some(others((*from, *to))?.map(|(from, to)| FaultType::Cut { from, to }).collect())
            }
            FaultType::Slow { from, to, extra } => {
                let slow = |(from, to)| FaultType::Slow { from, to, extra: extra.clone() };
                Some(others((*from, *to))?.map(slow).collect())
            }
            _ => None,
        })
    }

    /// The edits that take away the walls on show: they end the partitions, or else the cuts that make the sides.
    #[must_use]
    pub fn healing(&self) -> Vec<Edit> {
        let partitions = self.splitting(NodeSet::EMPTY);
        let cuts = || self.ending(|kind| matches!(kind, FaultType::Cut { .. }).then(Vec::new));
        if partitions.is_empty() { cuts() } else { partitions }
    }

    /// The edits that end all present faults of the network.
    #[doc(hidden)]
    #[must_use]
    pub fn repairing_network(&self) -> Vec<Edit> {
        self.ending(|kind| kind.affects_network().then(Vec::new))
    }

    /// Returns the edits that end the active stalls of a node's disk.
    #[doc(hidden)]
    #[must_use]
    pub fn repairing_disk(&self, node: NodeId) -> Vec<Edit> {
        self.ending(|kind| (*kind == FaultType::DiskStall { node }).then(Vec::new))
    }

    /// The edits that split these nodes from the others from now on, in place of any present partition.
    #[must_use]
    pub fn splitting(&self, side: NodeSet) -> Vec<Edit> {
        let mut edits = self.ending(|kind| matches!(kind, FaultType::Partition { .. }).then(Vec::new));
        let others = NodeSet::full(self.scenario.instances()).minus(side);
        if !side.is_empty() && !others.is_empty() {
            let smaller = if side.len() <= others.len() { side } else { others };
            edits.push(Edit::Break(
                FaultType::Partition { groups: vec![smaller] }.to_released(),
                Edit::FOR_GOOD,
            ));
        }
        edits
    }

    /// The edits that end some of the present faults: those for which `left` gives the faults that go on in their place.
    /// A fault that has only just begun is removed. The last fault comes first, so that indices hold.
    fn ending(&self, left: impl Fn(&FaultType) -> Option<Vec<FaultType>>) -> Vec<Edit> {
        let (at, mut edits) = (self.frame().at, Vec::new());
        for (place, fault) in fork::faults(&self.scenario, self.focus).iter().enumerate().rev() {
            let FaultSpec { ref kind, from, until, .. } = *fault;
            let is_present = fault.enabled && fault.lasts_at(at);
            let Some(left) = left(kind).filter(|_| is_present) else { continue };
            edits.push(match from < at {
                true => Edit::SetFault(place, fault.with_end(Some(at)).to_released()),
                false => Edit::RemoveFault(place),
            });
            edits.extend(
                left.into_iter().map(|kind| Edit::AddFault(FaultSpec::new(kind, at, until).to_released())),
            );
        }
        edits
    }
}

/// Links, as pairs of senders and receivers, without those from `a` to `b`.
fn without(links: Vec<(NodeSet, NodeSet)>, a: NodeSet, b: NodeSet) -> Vec<(NodeSet, NodeSet)> {
    let pieces =
        links.into_iter().flat_map(|(from, to)| match from.and(a).is_empty() || to.and(b).is_empty() {
            true => vec![(from, to)],
            false => vec![(from.minus(a), to), (from.and(a), to.minus(b))],
        });
    pieces.filter(|(from, to)| !from.is_empty() && !to.is_empty() && from.or(*to).len() > 1).collect()
}
