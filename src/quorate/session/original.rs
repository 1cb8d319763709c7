//! Compares each displayed run with its original, which is the scenario as it was opened or as the current goal set
//! it up.
//!
//! The result depends only on these two scenarios, so it is the same after an undo, after a reload and in a shared
//! link.
//!
//! When a link is opened, the original run is computed in the background. The cause of a difference is computed in
//! later frames than the comparison, so that it does not slow down a drag.

use super::changes::EditScope;
use super::{Applied, DisplayedRun, History, Rejected, Selection, Session, SetupEdit, Side, WORK_PER_SLICE};
use crate::cause::{self, Cause};
use crate::explain::{Luck, RunComparison};
use crate::model::sliced::SlicedComputation;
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
    /// The explanation of why the edits had their main effect. While a new explanation is being computed, this is
    /// still the previous one.
    pub cause: Rc<Cause>,
    /// Whether the explanation of the edits' main effect is still being computed.
    pub is_cause_pending: bool,
}

impl WhatChanged {
    /// Replaces the comparison, and updates the headline and view to match.
    fn with_comparison(self, comparison: RunComparison) -> Self {
        let view = if comparison.is_about_overlap() { View::Quorums } else { View::Scene };
        let headline = LocalizedText::each(|lang| comparison.headline(lang));
        let summary = LocalizedText::each(|lang| {
            let cost =
                comparison.trade_off(lang).map(|cost| [lang.marks().space, &cost.label, &cost.text].concat());
            headline.get(lang).to_owned() + &cost.unwrap_or_default()
        });
        Self { headline, summary, view, comparison, ..self }
    }

    /// Returns the time that best shows the main effect of the edits.
    fn moment(&self) -> Time {
        self.cause.moment.filter(|_| !self.is_cause_pending).unwrap_or_else(|| self.comparison.moment())
    }
}

/// The unedited run with which a displayed run is compared.
struct BaselineRun {
    /// The session's baseline scenario, from which `scenario` was derived.
    source_scenario: Rc<Scenario>,
    scenario: Rc<Scenario>,
    /// The run, while it is still being computed.
    run: Option<Box<dyn SimulatedRun>>,
    summary: Option<Arc<RunSummary>>,
    /// Whether the unedited run is short enough to be rerun when searching for the cause of an edit's effect.
    is_short: bool,
    /// The incremental search for why the edited run differs from the unedited run, and for which differences are
    /// due to chance.
    cause_search: Option<SlicedComputation<(Luck, Cause)>>,
}

impl BaselineRun {
    fn finish(&mut self, run: &dyn SimulatedRun) {
        // Editing replaces message numbers with names. Do the same here, so that it does not count as a difference.
        if self.scenario.has_numbered_messages() {
            self.scenario = Rc::new(self.scenario.with_names(run.trace()));
        }
        (self.summary, self.is_short) = (Some(RunSummary::of(run)), is_short(run));
    }

    /// Continues searching for the cause of an edit's effect while `in_time` returns true. Returns `known`, updated
    /// with the cause if the search has finished.
    fn continue_cause_search(
        &mut self,
        cause_search: Option<SlicedComputation<(Luck, Cause)>>,
        known: &Rc<WhatChanged>,
        in_time: &mut dyn FnMut() -> bool,
    ) -> Rc<WhatChanged> {
        self.cause_search = cause_search;
        while let Some(cause_search) = &mut self.cause_search {
            if let Some((luck, cause)) = cause_search.run_slice() {
                self.cause_search = None;
                let RunComparison { original, edited, .. } = known.comparison.clone();
                let explained = WhatChanged {
                    cause: Rc::new(cause),
                    is_cause_pending: false,
                    ..WhatChanged::clone(known)
                };
                return Rc::new(explained.with_comparison(RunComparison::with_luck(original, edited, &luck)));
            } else if !in_time() {
                break;
            }
        }
        Rc::clone(known)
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
    /// Returns whether an unedited run, or the cause of an edit's effect, is still being computed.
    pub(super) fn has_work(&self) -> bool {
        self.is_computing_original()
            || self.baseline_runs.iter().flatten().any(|original| original.cause_search.is_some())
    }

    fn is_computing_original(&self) -> bool {
        self.baseline_runs.iter().flatten().any(|original| original.run.is_some())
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
    /// edit that affects the whole run.
    fn baseline(&self) -> Option<&Rc<Scenario>> {
        self.live
            .as_ref()
            .map_or(Some(self.origin()), |live| live.scenario_before_edit.as_ref())
            .filter(|own| own.is_runnable())
    }

    fn is_unchanged(&self) -> bool {
        self.baseline().is_none_or(|baseline| Rc::ptr_eq(baseline, &self.scenario))
    }

    /// Prepares the comparison before an edit. If the displayed runs are the originals, their summaries are saved
    /// to avoid recomputing them.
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
            if let Some((original, displayed)) = original
                .as_mut()
                .zip(self.lab(side).filter(|displayed| displayed.progress_fraction().is_none()))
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
                    is_short: false,
                    cause_search: None,
                })
            })
    }

    fn compare_with_original(
        &self,
        side: Side,
        original: &mut BaselineRun,
        in_time: &mut dyn FnMut() -> bool,
    ) -> Option<Rc<WhatChanged>> {
        let (run, cause_search) = (original.run.take(), original.cause_search.take());
        let displayed: &DisplayedRun = self.lab(side)?;
        let known = self.comparisons.results[side as usize].clone();
        let known = known.filter(|known| {
            original.summary.as_ref().is_some_and(|own| Arc::ptr_eq(own, &known.comparison.original))
        });
        if self.is_unchanged() {
            return None;
        } else if displayed.progress_fraction().is_some() {
            original.run = run;
            return known.filter(|_| displayed.pending_run.is_some());
        }
        if original.summary.is_none() {
            let mut run = run.or_else(|| {
                self.diff_scenarios(&original.scenario, &displayed.scenario).map(|_| original.scenario.run())
            })?;
            while ServiceStatus::advance_run_and_check(&mut *run, WORK_PER_SLICE) == Progress::Running {
                if !in_time() {
                    original.run = Some(run);
                    return None;
                }
            }
            original.finish(&*run);
        }
        let (resized, edits) = self.diff_scenarios(&original.scenario, &displayed.scenario)?;
        let is_current =
            |known: &&Rc<WhatChanged>| Rc::ptr_eq(&known.edited, &displayed.scenario) && known.edits == edits;
        if let Some(known) = known
            .as_ref()
            .filter(is_current)
            .filter(|known| !known.is_cause_pending || cause_search.is_some())
        {
            return Some(original.continue_cause_search(cause_search, known, in_time));
        }
        // Reuse the previous finding of which effects are due to chance, so that the headline does not flicker
        // during a drag.
        let (luck, cause) =
            known.map(|known| (known.comparison.luck.clone(), Rc::clone(&known.cause))).unwrap_or_default();
        let is_cause_pending =
            original.is_short && is_short(displayed.run()) && !displayed.scenario.has_script();
        let luck = if is_cause_pending { luck } else { Luck::default() };
        let comparison =
            RunComparison::with_luck(original.summary.clone()?, RunSummary::of(displayed.run()), &luck);
        let edited = Rc::clone(&displayed.scenario);
        let cause = if is_cause_pending {
            cause
        } else {
            Rc::new(Cause::from_edited_run(&comparison, &edited, displayed.run()))
        };
        original.cause_search = is_cause_pending.then(|| {
            let (original, edited) =
                (Rc::new(self.with_pinned_thresholds(&original.scenario)), Rc::clone(&edited));
            cause::analyse_edit(cause::ComparedScenarios { original, edited, comparison: comparison.clone() })
        });
        let (original, headline, view) = (Rc::new(resized), LocalizedText::default(), View::Scene);
        let changed = WhatChanged {
            original,
            edited,
            edits,
            comparison: comparison.clone(),
            headline,
            summary: LocalizedText::default(),
            is_failing_or_unsafe: comparison.is_alarming(),
            view,
            cause,
            is_cause_pending,
        };
        Some(Rc::new(changed.with_comparison(comparison)))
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
        self.what_changed_for_headline().map(|changed| changed.moment())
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
    // The cause arrives after the headline, and the playhead follows it unless the reader has moved on.
    let provisional =
        session.what_changed().filter(|changed| changed.is_cause_pending).and(session.headline_moment());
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
    if session.computing().is_some() || session.comparisons.is_computing_original() {
        return;
    }
    // Do not move the playhead in the Details view, or while a node's menu is open.
    let follows_cause =
        provisional == Some(session.playback.target_time) && provisional != session.headline_moment();
    let may_move = (std::mem::take(&mut session.comparisons.moves_playhead)
        || follows_cause && !session.is_live())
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
