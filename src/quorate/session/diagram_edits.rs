//! Actions on the diagram that no single [`FaultEdit`] can express: renaming a node, repartitioning the network and
//! repairing links.

use super::{Applied, FaultEdit, Rejected, Session, fork};
use crate::model::{NodeId, NodeSet};
use crate::sim::{Fault, FaultKind};
use std::rc::Rc;

impl Session {
    pub(super) fn rename_node(&mut self, node: NodeId, name: &str) -> Result<Applied, Rejected> {
        let named = self.scenario.with_name(node, name).map_err(Rejected::InvalidName)?;
        if !self.may_rename() {
            return Err(Rejected::Locked("names"));
        }
        if named == *self.scenario {
            return Ok(Applied::Unchanged);
        }
        self.commit_change(Rc::new(named.named_after(&self.opened_scenario)), None);
        Ok(Applied::Done)
    }

    /// Returns whether nodes may be renamed. They may not be in a recording, during a goal, or if edits are restricted.
    #[must_use]
    pub fn may_rename(&self) -> bool {
        !self.plays_recording() && self.active_goal.is_none() && self.editable_fields.is_none()
    }

    /// Whether a field of the scenario, such as `faults`, may be changed now.
    #[must_use]
    pub fn may_edit(&self, field: &str) -> bool {
        let goal = self.reader_goal().and_then(|task| task.goal());
        !self.plays_recording()
            && self.allowed_fields().is_none_or(|fields| fields.contains(&field))
            && goal.is_none_or(|goal| goal.allows(field))
    }

    /// Whether a fault of this kind, as named in scenario files, may be added now.
    #[must_use]
    pub fn may_add_fault(&self, kind: &str) -> bool {
        self.may_edit("faults") && self.lesson_and_goal().is_none_or(|(_, goal)| goal.allows_fault(kind))
    }

    /// Whether the reader's goal limits the number of faults.
    #[must_use]
    pub fn has_fault_limit(&self) -> bool {
        self.lesson_and_goal().is_some_and(|(_, goal)| goal.fault_limit.is_some())
    }

    /// Whether the reader's goal has an opponent.
    #[must_use]
    pub fn has_opponent(&self) -> bool {
        self.lesson_and_goal().is_some_and(|(_, goal)| goal.attacks.is_some())
    }

    /// Returns the fields that may be edited, or `None` if all may be. Live changes are stored in `changes`.
    pub(super) fn allowed_fields(&self) -> Option<Vec<&'static str>> {
        let mut fields = self.editable_fields.clone()?;
        let can_change =
            fields.iter().any(|field| matches!(*field, "weights" | "thresholds" | "settings" | "priorities"));
        fields.extend((can_change && self.are_actions_live()).then_some("changes"));
        Some(fields)
    }

    /// Returns the edits that repair the cut, slow or lossy links between `one` and `other` from the playhead on. Other
    /// links are unaffected. If the two sets cover all nodes and `one` is a side of a partition, it joins the
    /// largest other side.
    #[must_use]
    pub fn edits_to_repair_links(&self, one: NodeSet, other: NodeSet) -> Vec<FaultEdit> {
        let all = NodeSet::full(self.scenario.instances());
        let others = |links: (NodeSet, NodeSet)| {
            let replacements = subtract_links(subtract_links(vec![links], one, other), other, one);
            (replacements != [links]).then(|| replacements.into_iter())
        };
        self.edits_to_end_faults(|kind| {
            let FaultKind::Partition { groups } = kind else {
                return Some(others(kind.links()?)?.map(|(from, to)| kind.with_links(from, to)).collect());
            };
            let mut sides: Vec<NodeSet> = crate::wording::fault::partition_sides(groups, all.len()).collect();
            sides.remove(sides.iter().position(|side| *side == one && one.or(other) == all)?);
            let largest = sides.iter().copied().max_by_key(|side| side.len());
            sides.retain(|side| Some(*side) != largest);
            Some(Vec::from_iter((!sides.is_empty()).then_some(FaultKind::Partition { groups: sides })))
        })
    }

    /// Returns the edits that heal the displayed partition. They end the active partition faults or, if there are
    /// none, the link cuts.
    #[must_use]
    pub fn edits_to_heal_partition(&self) -> Vec<FaultEdit> {
        let partitions = self.edits_to_partition(NodeSet::EMPTY);
        let cuts = || self.edits_to_end_faults(|kind| matches!(kind, FaultKind::Cut { .. }).then(Vec::new));
        if partitions.is_empty() { cuts() } else { partitions }
    }

    /// Returns the edits that end all active network faults.
    #[must_use]
    pub fn edits_to_repair_network(&self) -> Vec<FaultEdit> {
        self.edits_to_end_faults(|kind| kind.affects_network().then(Vec::new))
    }

    /// Returns the edits that end the active faults of the same kind as `like` that have the same senders, and more
    /// than one receiver.
    #[must_use]
    pub fn edits_to_restore_senders(&self, like: &FaultKind) -> Vec<FaultEdit> {
        let senders = |kind: &FaultKind| kind.links().filter(|(_, to)| to.len() > 1).map(|(from, _)| from);
        self.edits_to_end_faults(|kind| {
            (kind.name() == like.name() && senders(kind) == senders(like)).then(Vec::new)
        })
    }

    /// Returns the edits that end the active stalls of a node's disk.
    #[must_use]
    pub fn repairing_disk(&self, node: NodeId) -> Vec<FaultEdit> {
        self.edits_to_end_faults(|kind| (*kind == FaultKind::DiskStall { node }).then(Vec::new))
    }

    /// Returns the edits that partition `side` from the other nodes from the playhead on, replacing any active
    /// partition.
    #[must_use]
    pub fn edits_to_partition(&self, side: NodeSet) -> Vec<FaultEdit> {
        let mut edits =
            self.edits_to_end_faults(|kind| matches!(kind, FaultKind::Partition { .. }).then(Vec::new));
        let others = NodeSet::full(self.scenario.instances()).minus(side);
        if !side.is_empty() && !others.is_empty() {
            let smaller = if side.len() <= others.len() { side } else { others };
            edits.push(FaultEdit::permanent(FaultKind::Partition { groups: vec![smaller] }));
        }
        edits
    }

    /// Returns the edits that end each active fault for which `replacements` returns `Some`, and start the returned
    /// faults instead. A fault that starts exactly at the playhead is removed. Faults are edited in reverse order
    /// so that their indices stay valid.
    fn edits_to_end_faults(
        &self,
        replacements: impl Fn(&FaultKind) -> Option<Vec<FaultKind>>,
    ) -> Vec<FaultEdit> {
        let (at, mut edits) = (self.action_time(), Vec::new());
        for (index, fault) in fork::faults_on_side(&self.scenario, self.focused_side).iter().enumerate().rev()
        {
            let Fault { ref kind, from, until, .. } = *fault;
            let is_present = fault.enabled && fault.lasts_at(at);
            let Some(replacements) = replacements(kind).filter(|_| is_present) else { continue };
            edits.push(match from < at {
                true => FaultEdit::Set(index, fault.with_end(Some(at))),
                false => FaultEdit::Remove(index),
            });
            edits.extend(replacements.into_iter().map(|kind| FaultEdit::Add(Fault::new(kind, at, until))));
        }
        edits
    }
}

/// Removes the links from `a` to `b` from a list of (senders, receivers) pairs.
fn subtract_links(links: Vec<(NodeSet, NodeSet)>, a: NodeSet, b: NodeSet) -> Vec<(NodeSet, NodeSet)> {
    let pieces =
        links.into_iter().flat_map(|(from, to)| match from.and(a).is_empty() || to.and(b).is_empty() {
            true => vec![(from, to)],
            false => vec![(from.minus(a), to), (from.and(a), to.minus(b))],
        });
    pieces.filter(|(from, to)| !from.is_empty() && !to.is_empty() && from.or(*to).len() > 1).collect()
}
