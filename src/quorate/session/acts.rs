//! What a person does to the picture and no single [`Edit`] expresses: naming a node, splitting the network anew, and
//! mending it.

use super::{Edit, Session, fork};
use crate::model::{NodeId, NodeSet, Time};
use crate::scenario::{Refusal, Scenario};
use crate::sim::{Fault, FaultKind};
use std::rc::Rc;

impl Session {
    /// Names a node; an empty name takes its own away. The run stays the same, and so does what is said about it.
    ///
    /// # Errors
    /// If the name is not one that a document could have.
    pub fn rename(&mut self, node: NodeId, name: &str) -> Result<(), Refusal> {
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

    /// The edits that end every present fault that keeps messages between two sets of nodes from arriving in time. A
    /// fault that has only just begun is removed.
    #[must_use]
    pub fn mending(&self, one: NodeSet, other: NodeSet) -> Vec<Edit> {
        let at = self.frame().at;
        let meets = |set: NodeSet, nodes: NodeSet| !set.and(nodes).is_empty();
        let is_between = |kind: &FaultKind| match kind {
            FaultKind::Partition { groups } => groups.iter().any(|group| {
                let parts = |a: NodeSet, b: NodeSet| meets(*group, a) && !b.minus(*group).is_empty();
                parts(one, other) || parts(other, one)
            }),
            FaultKind::Cut { from, to } | FaultKind::Slow { from, to, .. } => {
                meets(*from, one) && meets(*to, other) || meets(*from, other) && meets(*to, one)
            }
            FaultKind::Crash { .. }
            | FaultKind::Pause { .. }
            | FaultKind::Loss { .. }
            | FaultKind::Jump { .. } => false,
        };
        self.ending(at, is_between)
    }

    /// The edits that split these nodes from the others from now on, in place of any present partition.
    #[must_use]
    pub fn splitting(&self, side: NodeSet) -> Vec<Edit> {
        let mut edits = self.ending(self.frame().at, |kind| matches!(kind, FaultKind::Partition { .. }));
        let others = NodeSet::full(self.scenario.weights.len()).minus(side);
        if !side.is_empty() && !others.is_empty() {
            let smaller = if side.len() <= others.len() { side } else { others };
            edits.push(Edit::Break(FaultKind::Partition { groups: vec![smaller] }, Edit::FOR_GOOD));
        }
        edits
    }

    /// The edits that end some of the faults that last at a time. The last fault comes first, so that indices hold.
    fn ending(&self, at: Time, is_meant: impl Fn(&FaultKind) -> bool) -> Vec<Edit> {
        let scenario: &Scenario = &self.scenario;
        let faults = fork::faults(scenario, self.focus).iter().enumerate().rev();
        let present = faults.filter(|(_, planned)| {
            let Fault { kind, from, until } = &planned.fault;
            planned.enabled && *from <= at && until.is_none_or(|until| at < until) && is_meant(kind)
        });
        let end = |(place, fault): (usize, &Fault)| match fault.from < at {
            true => Edit::SetFault(place, Fault { until: Some(at), ..fault.clone() }),
            false => Edit::RemoveFault(place),
        };
        present.map(|(place, planned)| end((place, &planned.fault))).collect()
    }
}
