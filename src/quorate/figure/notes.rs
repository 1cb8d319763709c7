//! The story sentences that a Sequence figure draws as notes.

use super::Figure;
use crate::model::Time;
use crate::scenario::{LocalizedText, Scenario, View};
use crate::sim::{Record, SimulatedRun};
use crate::view::sequence::NoteAnchor;
use std::cell::LazyCell;

impl Figure {
    /// Returns the notes for a finished run of one of the figure's scenarios, each with the index of its story step.
    ///
    /// A note at a fixed time is not linked to any event, so it is kept only if the run matches the base scenario's
    /// run up to that time.
    pub(crate) fn notes(&self, run: &dyn SimulatedRun) -> Vec<(usize, &LocalizedText, NoteAnchor)> {
        let base_run = LazyCell::new(|| self.base_scenario.run_with_size_limit().0);
        let note = |index: usize| {
            let (at, send_record) = self.base_scenario.locate_note(index, run)?;
            let holds = send_record.is_some() || have_same_events_until(at, run, &**base_run);
            holds.then(|| (index, &self.base_scenario.story[index].say, NoteAnchor { at, send_record }))
        };
        (0..self.base_scenario.story.len()).filter_map(note).collect()
    }

    /// Returns the scenario whose story should be verified. Notes that appear only for other values have their
    /// triggers removed, because the base run never reaches them.
    #[must_use]
    pub fn scenario_to_verify(&self) -> Scenario {
        let mut scenario = self.base_scenario.clone();
        if self.view != View::Sequence {
            return scenario;
        }
        let (base_run, _) = self.base_scenario.run_with_size_limit();
        let is_missing = |step: &usize| {
            self.base_scenario.story[*step].is_anchored()
                && self.base_scenario.locate_note(*step, &*base_run).is_none()
        };
        let missing = Vec::from_iter((0..scenario.story.len()).filter(is_missing));
        for index in 0..self.control().map_or(0, |control| control.value_count()) {
            if missing.iter().all(|step| scenario.story[*step].trigger.is_none()) {
                break;
            }
            for (step, ..) in self.notes(&*self.scenario(index).run_with_size_limit().0) {
                scenario.story[step].trigger.take_if(|_| missing.contains(&step));
            }
        }
        scenario
    }
}

/// Whether two runs have the same events in the same order until a time. The times of the events may differ.
fn have_same_events_until(at: Time, one: &dyn SimulatedRun, other: &dyn SimulatedRun) -> bool {
    let event = |record: &Record| (record.kind, record.node, record.peer, record.sends(), record.rule());
    let [one, other] =
        [one.trace(), other.trace()].map(|trace| trace.records()[..trace.after(at)].iter().map(event));
    one.eq(other)
}
