//! The story sentences that a Sequence figure draws as notes.

use super::Figure;
use crate::model::Time;
use crate::scenario::{Scenario, View, Words};
use crate::sim::{Cluster, Record};
use crate::view::sequence::NotePlace;
use std::cell::LazyCell;

impl Figure {
    /// Returns the notes for a finished run of one of the figure's scenarios, each with the index of its story step.
    ///
    /// A note at a fixed time is not linked to any event, so it is kept only if the run matches the base scenario's
    /// run up to that time.
    pub(crate) fn notes(&self, run: &dyn Cluster) -> Vec<(usize, &Words, NotePlace)> {
        let written = LazyCell::new(|| self.written.short_run().0);
        let note = |index: usize| {
            let (at, sent) = self.written.place_of_note(index, run)?;
            let holds = sent.is_some() || agree_until(at, run, &**written);
            holds.then(|| (index, &self.written.story[index].say, NotePlace { at, sent }))
        };
        (0..self.written.story.len()).filter_map(note).collect()
    }

    /// Returns the scenario whose story should be verified. Notes that appear only for other values have their
    /// triggers removed, because the base run never reaches them.
    #[doc(hidden)]
    #[must_use]
    pub fn to_check(&self) -> Scenario {
        let mut scenario = self.written.clone();
        if self.view != View::Sequence {
            return scenario;
        }
        let (written, _) = self.written.short_run();
        let is_missing = |step: &usize| {
            self.written.story[*step].is_anchored() && self.written.place_of_note(*step, &*written).is_none()
        };
        let missing = Vec::from_iter((0..scenario.story.len()).filter(is_missing));
        for index in 0..self.control().map_or(0, |control| control.count()) {
            if missing.iter().all(|step| scenario.story[*step].cue.is_none()) {
                break;
            }
            for (step, ..) in self.notes(&*self.scenario(index).short_run().0) {
                scenario.story[step].cue.take_if(|_| missing.contains(&step));
            }
        }
        scenario
    }
}

/// Whether two runs have the same events in the same order until a time. The times of the events may differ.
fn agree_until(at: Time, one: &dyn Cluster, other: &dyn Cluster) -> bool {
    let event = |record: &Record| (record.kind, record.node, record.peer, record.sends(), record.rule());
    let [one, other] =
        [one.trace(), other.trace()].map(|trace| trace.records()[..trace.after(at)].iter().map(event));
    one.eq(other)
}
