//! Compares each displayed run with its original, which is the scenario as it was opened or as the current goal set
//! it up.
//!
//! The result depends only on these two scenarios, so it is the same after an undo, after a reload and in a shared
//! link.
//!
//! The original run is computed once, in the background, and kept for its bars.

use super::changes::EditScope;
use super::{Applied, DisplayedRun, History, Rejected, Selection, Session, SetupEdit, Side, WORK_PER_SLICE};
use crate::cause::{Cause, RunExplainer};
use crate::explain::RunComparison;
use crate::model::{Lang, Time};
use crate::scenario::{
    LocalizedText, Parameter, Scenario, ScenarioDifference, View, from_json, is_short, to_json,
};
use crate::sim::{Progress, SimulatedRun};
use crate::verdict::{RunSummary, ServiceStatus};
use std::rc::Rc;
use std::sync::Arc;

/// The edits to a displayed run and their effects, as shown in the **What changed** table.
#[derive(Clone, Debug, PartialEq)]
pub struct WhatChanged {
    /// The original scenario, with as many nodes as the edited one.
    pub original: Rc<Scenario>,
    /// The edited scenario.
    pub edited: Rc<Scenario>,
    /// The differences between the edited and the original scenario. There is at least one.
    pub edits: Vec<ScenarioDifference>,
    /// The comparison of the two runs.
    pub comparison: RunComparison,
    /// The most important difference, in one sentence.
    pub headline: LocalizedText,
    /// The headline, followed by its cost.
    summary: LocalizedText,
    /// Whether the edited run fails or has unsafe quorum rules. It is stored here because the initial wasm download
    /// lacks the code to compute it.
    pub is_failing_or_unsafe: bool,
    /// The kind of diagram that best shows the main effect of the edits.
    pub view: View,
    /// The edits in words, and the evidence for their main effect.
    pub cause: Cause,
}

/// The unedited run with which a displayed run is compared.
struct BaselineRun {
    /// The session's baseline scenario, from which `scenario` was derived.
    source_scenario: Rc<Scenario>,
    scenario: Rc<Scenario>,
    /// The run, unless it is large and its summary was already known.
    run: Option<Box<dyn SimulatedRun>>,
    /// The summary, once the run is finished.
    summary: Option<Arc<RunSummary>>,
}

impl BaselineRun {
    fn finish(&mut self, run: &dyn SimulatedRun) {
        // Editing replaces message numbers with names. Do the same here, so that it does not count as a difference.
        if self.scenario.has_numbered_messages() {
            self.scenario = Rc::new(self.scenario.with_names(run.trace()));
        }
        self.summary = Some(RunSummary::of(run));
    }
}

/// A function that updates the comparisons. It simulates the original runs while its callback returns true.
type UpdateComparisonsFn = fn(&mut Session, &mut dyn FnMut() -> bool);

/// The unedited run and the comparison result for each of the two side-by-side runs.
#[derive(Default)]
pub(super) struct Comparisons {
    /// The update function. It is set by the first edit, so that the initial wasm download does not include it.
    update: Option<UpdateComparisonsFn>,
    baseline_runs: [Option<BaselineRun>; 2],
    results: [Option<Rc<WhatChanged>>; 2],
    /// Whether to move the playhead to the edit's main effect once the comparison with the original run is ready.
    pub(super) moves_playhead: bool,
    /// Whether the reader is playing or stepping through the edited run, in which case the narration replaces the
    /// headline.
    pub(super) is_narrated: bool,
}

impl Comparisons {
    /// Returns whether an unedited run is still being computed.
    pub(super) fn has_work(&self) -> bool {
        self.baseline_runs
            .iter()
            .flatten()
            .any(|original| original.run.is_some() && original.summary.is_none())
    }

    /// Discards the unedited runs and the results of comparing them with the edited runs.
    pub(super) fn clear(&mut self) {
        (self.baseline_runs, self.results) = Default::default();
    }
}

impl Session {
    /// Describes the main benefit and drawback of the edits on `side`. Returns `None` if that run is unedited or
    /// uses a different protocol from the original.
    #[must_use]
    pub fn reply(&self, side: Side, lang: Lang) -> Option<String> {
        Some(self.comparisons.results[side as usize].as_ref()?.summary.get(lang).to_owned())
    }

    /// Returns the edits to the focused run and their effects. While a new run is being computed, the result
    /// describes the displayed run.
    #[must_use]
    pub fn what_changed(&self) -> Option<&Rc<WhatChanged>> {
        // An author's edits build a lesson, so they are not compared with the original.
        self.comparisons.results[self.focused_side as usize]
            .as_ref()
            .filter(|_| self.first_run.scenario.story.is_empty())
    }

    /// Like `what_changed`, but returns `None` unless the headline is displayed instead of the narrator's caption.
    #[must_use]
    pub fn what_changed_for_headline(&self) -> Option<&Rc<WhatChanged>> {
        let is_narrated =
            self.playback.playing || self.comparisons.is_narrated && !self.is_at_end() && !self.is_live();
        self.what_changed().filter(|_| !is_narrated && self.active_goal.is_none())
    }

    /// Returns the unedited scenario with which the open scenario is compared. A live session has one only after an
    /// edit that affects the whole run. A goal with an opponent or a fault limit gives its own feedback.
    fn baseline(&self) -> Option<&Rc<Scenario>> {
        self.live
            .as_ref()
            .map_or(Some(self.origin()), |live| live.scenario_before_edit.as_ref())
            .filter(|own| own.is_runnable() && !self.has_fault_limit() && !self.has_opponent())
    }

    fn is_unchanged(&self) -> bool {
        self.baseline().is_none_or(|baseline| Rc::ptr_eq(baseline, &self.scenario))
    }

    /// Prepares the comparison before an edit. If a displayed run is a large original, its summary is saved to
    /// avoid recomputing it.
    pub(super) fn prepare_comparison(&mut self, moves_playhead: bool) {
        let moves_playhead = moves_playhead && !self.is_live();
        let state = &mut self.comparisons;
        (state.update, state.moves_playhead, state.is_narrated) =
            (Some(update_comparisons as UpdateComparisonsFn), moves_playhead, self.playback.playing);
        if !self.is_unchanged() {
            return;
        }
        for side in [Side::First, Side::Second] {
            let mut original = self.take_original(side);
            if let Some((original, displayed)) =
                original.as_mut().zip(self.lab(side).filter(|displayed| {
                    displayed.progress_fraction().is_none() && !is_short(displayed.run())
                }))
            {
                original.finish(displayed.run());
            }
            self.comparisons.baseline_runs[side as usize] = original;
        }
    }

    /// Updates the comparisons, if anything was ever edited.
    pub(super) fn refresh_comparisons(&mut self, in_time: &mut dyn FnMut() -> bool) {
        if let Some(update) = self.comparisons.update {
            update(self, in_time);
        }
    }

    /// Takes the cached original for `side`, or derives a new one. Returns `None` if the run uses a different
    /// protocol or script from the baseline.
    fn take_original(&mut self, side: Side) -> Option<BaselineRun> {
        let known = self.comparisons.baseline_runs[side as usize].take();
        let (origin, own) = (self.baseline()?, &self.lab(side)?.scenario);
        let has_own_code = |other: &Scenario| other.entry == own.entry && other.script() == own.script();
        if origin.entry != self.scenario.entry || origin.recording.is_some() {
            return None;
        }
        known
            .filter(|known| Rc::ptr_eq(&known.source_scenario, origin) && has_own_code(&known.scenario))
            .or_else(|| {
                let scenario =
                    match origin.swapped().filter(|second| side == Side::Second && second.entry == own.entry)
                    {
                        Some(second) => second.without_second_run(),
                        None if side == Side::First || self.scenario.fork().is_some() => {
                            origin.without_second_run()
                        }
                        None => origin.with_beside(own.entry).swapped()?.without_second_run(),
                    };
                has_own_code(&scenario).then(|| BaselineRun {
                    source_scenario: Rc::clone(origin),
                    scenario: Rc::new(scenario),
                    run: None,
                    summary: None,
                })
            })
    }

    fn compare_with_original(
        &self,
        side: Side,
        original: &mut BaselineRun,
        in_time: &mut dyn FnMut() -> bool,
    ) -> Option<Rc<WhatChanged>> {
        let unfinished = original.run.take_if(|_| original.summary.is_none());
        let displayed: &DisplayedRun = self.lab(side)?;
        let known = self.comparisons.results[side as usize].clone();
        let known = known.filter(|known| {
            original.summary.as_ref().is_some_and(|own| Arc::ptr_eq(own, &known.comparison.original))
        });
        if self.is_unchanged() {
            return None;
        } else if displayed.progress_fraction().is_some() {
            original.run = unfinished.or(original.run.take());
            return known.filter(|_| displayed.pending_run.is_some());
        }
        if original.summary.is_none() {
            let mut run = unfinished.or_else(|| {
                self.diff_scenarios(&original.scenario, &displayed.scenario).map(|_| original.scenario.run())
            })?;
            while ServiceStatus::advance_run_and_check(&mut *run, WORK_PER_SLICE) == Progress::Running {
                if !in_time() {
                    original.run = Some(run);
                    return None;
                }
            }
            original.finish(&*run);
            original.run = Some(run);
        }
        let (resized, edits) = self.diff_scenarios(&original.scenario, &displayed.scenario)?;
        let is_current =
            |known: &&Rc<WhatChanged>| Rc::ptr_eq(&known.edited, &displayed.scenario) && known.edits == edits;
        if let Some(known) = known.as_ref().filter(is_current) {
            return Some(Rc::clone(known));
        }
        let comparison = RunComparison::new(original.summary.clone()?, RunSummary::of(displayed.run()));
        let before = original.run.as_ref().map(|run| RunExplainer::new(&original.scenario, &**run));
        let now = RunExplainer::new(&displayed.scenario, displayed.run());
        let headline = LocalizedText::each(|lang| comparison.headline(lang));
        let summary = LocalizedText::each(|lang| {
            let cost =
                comparison.trade_off(lang).map(|cost| [lang.marks().space, &cost.label, &cost.text].concat());
            headline.get(lang).to_owned() + &cost.unwrap_or_default()
        });
        Some(Rc::new(WhatChanged {
            cause: Cause::new(&comparison, (&resized, &edits), before.as_ref(), &now),
            original: Rc::new(resized),
            edited: Rc::clone(&displayed.scenario),
            edits,
            headline,
            summary,
            is_failing_or_unsafe: comparison.is_alarming(),
            view: if comparison.is_about_overlap() { View::Quorums } else { View::Scene },
            comparison,
        }))
    }

    /// Returns the resized original and the edits relative to it, or `None` if there are no edits. Everything that
    /// follows from a different node count is treated as one edit.
    fn diff_scenarios(
        &self,
        original: &Scenario,
        edited: &Scenario,
    ) -> Option<(Scenario, Vec<ScenarioDifference>)> {
        let original = self.with_pinned_thresholds(original);
        let resized = SetupEdit::Nodes(edited.weights.len()).applied_to(&original, Side::First);
        let mut edits = Vec::from_iter(resized.is_some().then_some(ScenarioDifference::Nodes));
        let original = resized.unwrap_or(original);
        edits.extend(ScenarioDifference::find_all(&original, edited));
        (!edits.is_empty()).then_some((original, edits))
    }

    /// Returns the time of the edits' main effect, if the headline that describes it is displayed.
    pub(super) fn headline_moment(&self) -> Option<Time> {
        self.what_changed_for_headline().map(|changed| changed.cause.moment)
    }

    /// Reverts one edit to the focused run, if that edit is still present.
    pub(super) fn revert(&mut self, edit: ScenarioDifference) -> Result<Applied, Rejected> {
        let known = self.comparisons.baseline_runs[self.focused_side as usize].as_ref();
        let found = known.and_then(|known| self.diff_scenarios(&known.scenario, &self.focused().scenario));
        let Some((original, edits)) = found.filter(|(_, edits)| edits.contains(&edit)) else {
            return Ok(Applied::Unchanged);
        };
        let mut reverted = self.focused().scenario.without_annotations();
        if edits == [ScenarioDifference::Nodes]
            && self.second_run.is_none()
            && self.editable_fields.is_none()
            && !self.is_live()
        {
            // This also brings back the faults and weights of nodes that were removed.
            self.perform_history(History::Revert)
        } else if edit == ScenarioDifference::Nodes {
            self.edit_setup(&SetupEdit::Nodes(self.baseline().unwrap_or(self.origin()).weights.len()), None)
        } else if let ScenarioDifference::Weight(node) = edit {
            self.set_for_whole_run(
                Parameter::Weight(node),
                original.weights.get(node.index()).map_or(1, |weight| (*weight).into()),
                None,
            )
        } else {
            edit.revert(&original, &mut reverted);
            from_json(&to_json(&reverted)).map_err(Rejected::Invalid)?;
            self.edit_focused_side(EditScope::Parameter, None, &|scenario, _| {
                edit.revert(&original, scenario);
                true
            })
        }
    }
}

fn update_comparisons(session: &mut Session, in_time: &mut dyn FnMut() -> bool) {
    for side in [Side::First, Side::Second] {
        let mut original = session.take_original(side);
        let result =
            original.as_mut().and_then(|original| session.compare_with_original(side, original, in_time));
        let known = session.comparisons.results[side as usize].as_ref();
        session.changed.progress |= known.map(Rc::as_ptr) != result.as_ref().map(Rc::as_ptr);
        (session.comparisons.baseline_runs[side as usize], session.comparisons.results[side as usize]) =
            (original, result);
    }
    session.changed.progress |= !session.comparisons.has_work();
    if session.computing().is_some() || session.comparisons.has_work() {
        return;
    }
    // Do not move the playhead in the Details view, or while a node's menu is open.
    let may_move = std::mem::take(&mut session.comparisons.moves_playhead)
        && session.narrator.reader.answers
        && !matches!(session.selection, Selection::Node(_));
    if let Some(at) = session.headline_moment().filter(|_| may_move) {
        session.playhead_before_edit.get_or_insert(session.playback.target_time);
        session.when_computed(move |session| {
            session.seek(at);
            session.sync_narrator();
        });
    }
}
