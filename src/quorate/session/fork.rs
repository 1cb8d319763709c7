//! Per-side undo for a forked scenario. Undoing on one side never reverts an edit to the other side.
//!
//! Both sides share one undo stack. An edit to one side is independent of edits to the other, so it can be moved
//! past them to the top of the stack. An edit to both sides, such as a new seed, cannot be moved.

use super::changes::UndoEntry;
use super::{Session, Side};
use crate::scenario::Scenario;
use crate::sim::Fault;
use std::rc::Rc;

/// Returns the planned faults of one of the two side-by-side runs. They differ only if the scenario is forked.
pub(super) fn faults_on_side(scenario: &Scenario, side: Side) -> &[Fault] {
    scenario.fork().filter(|_| side == Side::Second).map_or(&scenario.faults, |fork| &fork.faults)
}

/// The side of a fork that an edit has changed; `None` if it has changed both or neither, or there is no fork.
pub(super) fn changed_side(before: &Scenario, after: &Scenario) -> Option<Side> {
    before.fork().and(after.fork()).filter(|_| before != after)?;
    if before.without_second_run() == after.without_second_run() {
        return Some(Side::Second);
    }
    (before.swapped()?.without_second_run() == after.swapped()?.without_second_run()).then_some(Side::First)
}

impl Session {
    /// Returns the index of the undo entry that applies next to the focused side.
    pub(super) fn next_undo_index(&self) -> Option<usize> {
        let index =
            self.undo.iter().rposition(|state| state.side.is_none_or(|side| side == self.focused_side))?;
        (index + 1 == self.undo.len() || self.undo[index].side.is_some()).then_some(index)
    }

    /// Removes the focused side's next undo entry, and returns the state with that edit reverted.
    pub(super) fn pop_undo_entry(&mut self) -> Option<UndoEntry> {
        let index = self.next_undo_index()?;
        let mut state = self.undo.remove(index);
        if index < self.undo.len() {
            let (own, focus) = (Rc::clone(&state.scenario), self.focused_side);
            let without = |later: &Scenario| {
                let (first, second) = if focus == Side::First { (&*own, later) } else { (later, &*own) };
                let mut both = first.clone();
                both.set_second_run(second.second_run());
                Rc::new(both)
            };
            self.undo[index..].iter_mut().for_each(|later| later.scenario = without(&later.scenario));
            state.scenario = without(&self.scenario);
        }
        Some(state)
    }
}
