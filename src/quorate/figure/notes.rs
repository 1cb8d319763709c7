//! The story sentences that a Sequence figure draws as notes.

use super::Figure;
use crate::model::Time;
use crate::scenario::{Scenario, View, Words};
use crate::sim::{Cluster, Record};
use crate::view::sequence::NotePlace;
use std::cell::LazyCell;

impl Figure {
    /// The notes of a finished run of one of its scenarios, each with the index of its story step.
    ///
    /// Nothing ties a sentence at a fixed time to what happens. It is therefore kept only if the run agrees with the
    /// written one until then.
    pub(crate) fn notes(&self, run: &dyn Cluster) -> Vec<(usize, &Words, NotePlace)> {
        let written = LazyCell::new(|| self.written.short_run().0);
        let note = |index: usize| {
            let (at, sent) = self.written.place_of_note(index, run)?;
            let holds = sent.is_some() || agree_until(at, run, &**written);
            holds.then(|| (index, &self.written.story[index].say, NotePlace { at, sent }))
        };
        (0..self.written.story.len()).filter_map(note).collect()
    }

    /// The scenario whose story is to be checked. A note that appears at some value has no cue there, because the written
    /// run need not reach it.
    #[doc(hidden)]
    #[must_use]
    pub fn to_check(&self) -> Scenario {
        let mut scenario = self.written.clone();
        let values = self.control().map_or(0, |control| control.count());
        for index in [self.initial()].into_iter().chain(0..values) {
            if self.view != View::Sequence || !scenario.story.iter().any(|step| step.is_anchored()) {
                break;
            }
            for (step, ..) in self.notes(&*self.scenario(index).short_run().0) {
                scenario.story[step].cue = None;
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
