//! Compares each displayed run with its original, which is the scenario as it was opened or as the current goal set
//! it up.
//!
//! The result depends only on these two scenarios, so it is the same after an undo, after a reload and in a shared
//! link.
//!
//! When a link is opened, the original run is computed in the background. The cause of a difference is computed in
//! later frames than the comparison, so that it does not slow down a drag.

use super::changes::Scope;
use super::edit::Now;
use super::fitting::changed;
use super::{Action, Edit, Lab, SLICE, Selection, Session, Side};
use crate::cause::{self, Cause};
use crate::explain::{Comparison, Luck};
use crate::model::sliced::Sliced;
use crate::model::{Lang, Time};
use crate::scenario::{Deviation, Parameter, Refusal, Scenario, View, Words, from_json, is_short, to_json};
use crate::sim::{Cluster, Progress};
use crate::verdict::{RunSummary, Service};
use std::rc::Rc;
use std::sync::Arc;

/// The edits to a displayed run and their effects, as shown in the **What changed** table.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct WhatChanged {
    /// The original scenario, with as many nodes as the edited one.
    pub original: Rc<Scenario>,
    /// The edited scenario.
    pub edited: Rc<Scenario>,
    /// The differences between the edited and the original scenario. There is at least one.
    pub edits: Vec<Deviation>,
    /// The comparison of the two runs.
    pub comparison: Comparison,
    /// A one-line summary of the comparison.
    pub headline: Words,
    /// Whether the edited run fails or has unsafe quorum rules. It is stored here because the initial wasm download
    /// lacks the code to compute it.
    pub is_alarming: bool,
    /// The kind of diagram that best shows the main effect of the edits.
    pub view: View,
    /// The explanation of why the edits had their main effect. While a new explanation is being computed, this is
    /// still the previous one.
    pub cause: Rc<Cause>,
    /// Whether the explanation of the edits' main effect is still being computed.
    pub is_pending: bool,
}

impl WhatChanged {
    /// Replaces the comparison, and updates the headline and view to match.
    fn with(self, comparison: Comparison) -> Self {
        let view = if comparison.is_about_overlap() { View::Quorums } else { View::Scene };
        Self { headline: Words::each(|lang| comparison.headline(lang)), view, comparison, ..self }
    }
}

/// The unedited run with which a displayed run is compared.
struct Original {
    /// The session's baseline scenario, from which `scenario` was derived.
    origin: Rc<Scenario>,
    scenario: Rc<Scenario>,
    /// The run, while it is still being computed.
    run: Option<Box<dyn Cluster>>,
    summary: Option<Arc<RunSummary>>,
    /// Whether the unedited run is short enough to be rerun when searching for the cause of an edit's effect.
    is_short: bool,
    /// The incremental search for why the edited run differs from the unedited run, and for which differences are
    /// due to chance.
    inquiry: Option<Sliced<(Luck, Cause)>>,
}

impl Original {
    fn finish(&mut self, run: &dyn Cluster) {
        // Editing replaces message numbers with names. Do the same here, so that it does not count as a difference.
        if self.scenario.has_numbers() {
            self.scenario = Rc::new(self.scenario.with_names(run.trace()));
        }
        (self.summary, self.is_short) = (Some(RunSummary::of(run)), is_short(run));
    }

    /// Continues searching for the cause of an edit's effect while `in_time` returns true. Returns `known`, updated
    /// with the cause if the search has finished.
    fn continue_inquiry(
        &mut self,
        inquiry: Option<Sliced<(Luck, Cause)>>,
        known: &Rc<WhatChanged>,
        in_time: &mut dyn FnMut() -> bool,
    ) -> Rc<WhatChanged> {
        self.inquiry = inquiry;
        while let Some(inquiry) = &mut self.inquiry {
            if let Some((luck, cause)) = inquiry.advance() {
                self.inquiry = None;
                let Comparison { original, edited, .. } = known.comparison.clone();
                let explained =
                    WhatChanged { cause: Rc::new(cause), is_pending: false, ..WhatChanged::clone(known) };
                return Rc::new(explained.with(Comparison::with_luck(original, edited, &luck)));
            } else if !in_time() {
                break;
            }
        }
        Rc::clone(known)
    }
}

/// A function that updates the comparisons. It simulates the original runs while its callback returns true.
type Update = fn(&mut Session, &mut dyn FnMut() -> bool);

/// The unedited run and the comparison result for each of the two side-by-side runs.
#[derive(Default)]
pub(super) struct Comparisons {
    /// The update function. It is set by the first edit, so that the initial wasm download does not include it.
    update: Option<Update>,
    originals: [Option<Original>; 2],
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
        self.awaits_original() || self.originals.iter().flatten().any(|original| original.inquiry.is_some())
    }

    fn awaits_original(&self) -> bool {
        self.originals.iter().flatten().any(|original| original.run.is_some())
    }

    /// Discards the unedited runs and the results of comparing them with the edited runs.
    pub(super) fn clear(&mut self) {
        (self.originals, self.results) = Default::default();
    }
}

impl Session {
    /// Describes the main benefit and drawback of the edits on `side`. Returns `None` if that run is unedited or
    /// uses a different protocol from the original.
    #[must_use]
    pub fn reply(&self, side: Side, lang: Lang) -> Option<String> {
        Some(self.comparisons.results[side as usize].as_ref()?.headline.get(lang).to_owned())
    }

    /// Returns the edits to the focused run and their effects. While a new run is being computed, the result
    /// describes the displayed run.
    #[doc(hidden)]
    #[must_use]
    pub fn what_changed(&self) -> Option<&Rc<WhatChanged>> {
        // An author's edits build a lesson, so they are not compared with the original.
        self.comparisons.results[self.focus as usize].as_ref().filter(|_| self.scenario.story.is_empty())
    }

    /// Like `what_changed`, but returns `None` unless the headline is displayed instead of the narrator's caption.
    #[doc(hidden)]
    #[must_use]
    pub fn headlined(&self) -> Option<&Rc<WhatChanged>> {
        let is_narrated =
            self.playback.playing || self.comparisons.is_narrated && !self.is_at_end() && !self.is_live();
        self.what_changed().filter(|_| !is_narrated && self.task.is_none())
    }

    /// Returns the unedited scenario with which the open scenario is compared. A live session has one only after an
    /// edit that affects the whole run.
    fn baseline(&self) -> Option<&Rc<Scenario>> {
        self.live
            .as_ref()
            .map_or(Some(self.origin()), |live| live.baseline.as_ref())
            .filter(|own| own.is_runnable())
    }

    fn is_unchanged(&self) -> bool {
        self.baseline().is_none_or(|baseline| Rc::ptr_eq(baseline, &self.scenario))
    }

    /// Prepares the comparison before an edit. If the displayed runs are the originals, their summaries are saved
    /// to avoid recomputing them.
    pub(super) fn expect_edit(&mut self, moves_playhead: bool) {
        let moves_playhead = moves_playhead && !self.is_live();
        let state = &mut self.comparisons;
        (state.update, state.moves_playhead, state.is_narrated) =
            (Some(update as Update), moves_playhead, self.playback.playing);
        if !self.is_unchanged() {
            return;
        }
        for side in [Side::First, Side::Second] {
            let mut original = self.take_original(side);
            if let Some((original, lab)) =
                original.as_mut().zip(self.lab(side).filter(|lab| lab.computing().is_none()))
            {
                original.finish(lab.run());
            }
            self.comparisons.originals[side as usize] = original;
        }
    }

    /// Updates the comparisons, if anything was ever edited.
    pub(super) fn compare(&mut self, in_time: &mut dyn FnMut() -> bool) {
        if let Some(update) = self.comparisons.update {
            update(self, in_time);
        }
    }

    /// Takes the cached original for `side`, or derives a new one. Returns `None` if the run uses a different
    /// protocol or script from the baseline.
    fn take_original(&mut self, side: Side) -> Option<Original> {
        let known = self.comparisons.originals[side as usize].take();
        let (origin, own) = (self.baseline()?, &self.lab(side)?.scenario);
        let has_own_code = |other: &Scenario| other.entry == own.entry && other.script() == own.script();
        if origin.entry != self.scenario.entry || origin.recording.is_some() {
            return None;
        }
        known.filter(|known| Rc::ptr_eq(&known.origin, origin) && has_own_code(&known.scenario)).or_else(
            || {
                let scenario =
                    match origin.swapped().filter(|second| side == Side::Second && second.entry == own.entry)
                    {
                        Some(second) => second.alone(),
                        None if side == Side::First || self.scenario.fork().is_some() => origin.alone(),
                        None => origin.with_beside(own.entry).swapped()?.alone(),
                    };
                has_own_code(&scenario).then(|| Original {
                    origin: Rc::clone(origin),
                    scenario: Rc::new(scenario),
                    run: None,
                    summary: None,
                    is_short: false,
                    inquiry: None,
                })
            },
        )
    }

    fn compare_lab(
        &self,
        side: Side,
        original: &mut Original,
        in_time: &mut dyn FnMut() -> bool,
    ) -> Option<Rc<WhatChanged>> {
        let (run, inquiry) = (original.run.take(), original.inquiry.take());
        let lab: &Lab = self.lab(side)?;
        let known = self.comparisons.results[side as usize].clone();
        let known = known.filter(|known| {
            original.summary.as_ref().is_some_and(|own| Arc::ptr_eq(own, &known.comparison.original))
        });
        if self.is_unchanged() {
            return None;
        } else if lab.computing().is_some() {
            original.run = run;
            return known.filter(|_| lab.coming.is_some());
        }
        if original.summary.is_none() {
            let mut run = run
                .or_else(|| self.edits(&original.scenario, &lab.scenario).map(|_| original.scenario.run()))?;
            while Service::advance_with(&mut *run, SLICE) == Progress::Running {
                if !in_time() {
                    original.run = Some(run);
                    return None;
                }
            }
            original.finish(&*run);
        }
        let (resized, edits) = self.edits(&original.scenario, &lab.scenario)?;
        let is_current =
            |known: &&Rc<WhatChanged>| Rc::ptr_eq(&known.edited, &lab.scenario) && known.edits == edits;
        if let Some(known) =
            known.as_ref().filter(is_current).filter(|known| !known.is_pending || inquiry.is_some())
        {
            return Some(original.continue_inquiry(inquiry, known, in_time));
        }
        // Reuse the previous finding of which effects are due to chance, so that the headline does not flicker
        // during a drag.
        let (luck, cause) =
            known.map(|known| (known.comparison.luck.clone(), Rc::clone(&known.cause))).unwrap_or_default();
        let is_pending = original.is_short && is_short(lab.run()) && !lab.scenario.has_script();
        let luck = if is_pending { luck } else { Luck::default() };
        let comparison = Comparison::with_luck(original.summary.clone()?, RunSummary::of(lab.run()), &luck);
        let edited = Rc::clone(&lab.scenario);
        let cause =
            if is_pending { cause } else { Rc::new(Cause::of_edited(&comparison, &edited, lab.run())) };
        original.inquiry = is_pending.then(|| {
            let (original, edited) = (Rc::new(self.with_pins(&original.scenario)), Rc::clone(&edited));
            cause::inquire(cause::Edit { original, edited, comparison: comparison.clone() })
        });
        let (original, headline, view) = (Rc::new(resized), Words::default(), View::Scene);
        let changed = WhatChanged {
            original,
            edited,
            edits,
            comparison: comparison.clone(),
            headline,
            is_alarming: comparison.is_alarming(),
            view,
            cause,
            is_pending,
        };
        Some(Rc::new(changed.with(comparison)))
    }

    /// Returns the resized original and the edits relative to it, or `None` if there are no edits. Everything that
    /// follows from a different node count is treated as one edit.
    fn edits(&self, original: &Scenario, edited: &Scenario) -> Option<(Scenario, Vec<Deviation>)> {
        let original = self.with_pins(original);
        let resized = Edit::Nodes(edited.weights.len()).made(
            &original,
            Side::First,
            &Now { at: Time(0), flights: &[] },
        );
        let mut edits = Vec::from_iter(resized.is_some().then_some(Deviation::Nodes));
        let original = resized.unwrap_or(original);
        edits.extend(Deviation::all(&original, edited));
        (!edits.is_empty()).then_some((original, edits))
    }

    /// Returns the time of the edits' main effect, if the headline that describes it is displayed.
    pub(super) fn headline_moment(&self) -> Option<Time> {
        self.headlined().map(|changed| changed.comparison.moment())
    }

    /// Reverts one edit to the focused run, if that edit is still present.
    pub(super) fn revert(&mut self, edit: Deviation) -> Result<(), Refusal> {
        let known = self.comparisons.originals[self.focus as usize].as_ref();
        let found = known.and_then(|known| self.edits(&known.scenario, &self.focused().scenario));
        let Some((original, edits)) = found.filter(|(_, edits)| edits.contains(&edit)) else { return Ok(()) };
        let (focus, mut reverted) = (self.focus, self.focused().scenario.unsaid());
        if edits == [Deviation::Nodes] && self.second.is_none() && self.allowed.is_none() && !self.is_live() {
            // This also brings back the faults and weights of nodes that were removed.
            self.act(Action::Revert);
        } else if edit == Deviation::Nodes {
            self.edit(&Edit::Nodes(self.baseline().unwrap_or(self.origin()).weights.len()), None);
        } else if let Deviation::Weight(node) = edit {
            self.set(
                Parameter::Weight(node),
                original.weights.get(node.index()).map_or(1, |weight| (*weight).into()),
                None,
            );
        } else {
            edit.revert(&original, &mut reverted);
            from_json(&to_json(&reverted))?;
            self.edit_by(Scope::Parameter, None, |before, _| {
                changed(before, Some(focus), false, |scenario| {
                    edit.revert(&original, scenario);
                    true
                })
            });
        }
        Ok(())
    }
}

fn update(session: &mut Session, in_time: &mut dyn FnMut() -> bool) {
    for side in [Side::First, Side::Second] {
        let mut original = session.take_original(side);
        let result = original.as_mut().and_then(|original| session.compare_lab(side, original, in_time));
        (session.comparisons.originals[side as usize], session.comparisons.results[side as usize]) =
            (original, result);
    }
    session.changed.progress = true;
    if session.computing().is_some() || session.comparisons.awaits_original() {
        return;
    }
    // Do not move the playhead in the Details view, or while a node's menu is open.
    let may_move = std::mem::take(&mut session.comparisons.moves_playhead)
        && session.narrator.reader.answers
        && !matches!(session.selection, Selection::Node(_));
    if let Some(at) = session.headline_moment().filter(|_| may_move) {
        session.left_at.get_or_insert(session.playback.wanted);
        session.when_computed(move |session| {
            session.seek(at);
            session.arrive();
        });
    }
}
