//! Compares each lab's run with its original: the scenario as it was opened, or as the current goal set it up.
//!
//! The result depends on these two scenarios only, so undo, a reload and a shared link all show the same.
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

/// What was edited in a lab, and what that did.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct WhatChanged {
    /// The original scenario, with as many nodes as the edited one.
    pub original: Rc<Scenario>,
    /// The edited scenario.
    pub edited: Rc<Scenario>,
    /// The edits. There is at least one.
    pub edits: Vec<Deviation>,
    /// The comparison of the two runs.
    pub comparison: Comparison,
    /// Its headline.
    pub headline: Words,
    /// Whether the edited run fails, or has unsafe quorum rules. The page's first download cannot compute that.
    pub is_alarming: bool,
    /// The view that shows what the headline is about.
    pub view: View,
    /// The reason for the headline. While it is pending, this is still the reason for the previous one.
    pub cause: Rc<Cause>,
    /// Whether the reason is still being computed.
    pub is_pending: bool,
}

impl WhatChanged {
    /// The same with another comparison of its runs.
    fn with(self, comparison: Comparison) -> Self {
        let view = if comparison.is_about_overlap() { View::Quorums } else { View::Scene };
        Self { headline: Words::each(|lang| comparison.headline(lang)), view, comparison, ..self }
    }
}

/// The original of a lab.
struct Original {
    /// The session's origin from which it was derived.
    origin: Rc<Scenario>,
    scenario: Rc<Scenario>,
    /// Its run, while that is being computed.
    run: Option<Box<dyn Cluster>>,
    summary: Option<Arc<RunSummary>>,
    /// Whether its run is short enough to be repeated.
    is_short: bool,
    /// The search for the cause of the latest comparison.
    inquiry: Option<Sliced<(Luck, Cause)>>,
}

impl Original {
    fn finish(&mut self, run: &dyn Cluster) {
        // An edit replaces the numbers of messages by names, and that must not count as an edit itself.
        if self.scenario.has_numbers() {
            self.scenario = Rc::new(self.scenario.with_names(run.trace()));
        }
        (self.summary, self.is_short) = (Some(RunSummary::of(run)), is_short(run));
    }

    /// Computes the cause of a comparison while there is time, and returns the comparison with it once it is known.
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

/// Updates the comparisons, and computes originals for as long as its argument returns true.
type Update = fn(&mut Session, &mut dyn FnMut() -> bool);

/// The originals and the comparisons of both labs.
#[derive(Default)]
pub(super) struct Comparisons {
    /// It is set by the first edit, so that the page's first download does without its code.
    update: Option<Update>,
    originals: [Option<Original>; 2],
    results: [Option<Rc<WhatChanged>>; 2],
    /// Whether the playhead goes to the moment of the next headline.
    pub(super) moves_playhead: bool,
    /// Whether the reader plays or steps through the edited run, so that the narrator has the place of the headline.
    pub(super) is_narrated: bool,
}

impl Comparisons {
    /// Whether an original or a cause is being computed.
    pub(super) fn has_work(&self) -> bool {
        self.awaits_original() || self.originals.iter().flatten().any(|original| original.inquiry.is_some())
    }

    fn awaits_original(&self) -> bool {
        self.originals.iter().flatten().any(|original| original.run.is_some())
    }

    /// Discards the runs of the originals, and what was derived from them.
    pub(super) fn clear(&mut self) {
        (self.originals, self.results) = Default::default();
    }
}

impl Session {
    /// The main gain and the main cost of the edits in a lab, in words; `None` if its run is not edited, or has another
    /// protocol than the original.
    #[must_use]
    pub fn reply(&self, side: Side, lang: Lang) -> Option<String> {
        Some(self.comparisons.results[side as usize].as_ref()?.headline.get(lang).to_owned())
    }

    /// What was edited in the lab with the focus, and what that did. While a run is computed, this is about the run on show.
    #[doc(hidden)]
    #[must_use]
    pub fn what_changed(&self) -> Option<&Rc<WhatChanged>> {
        // An author's edits make a lesson, and no experiment.
        self.comparisons.results[self.focus as usize].as_ref().filter(|_| self.scenario.story.is_empty())
    }

    /// The same, if its headline takes the place of the narrator's sentence.
    #[doc(hidden)]
    #[must_use]
    pub fn headlined(&self) -> Option<&Rc<WhatChanged>> {
        let is_narrated =
            self.playback.playing || self.comparisons.is_narrated && !self.is_at_end() && !self.is_live();
        self.what_changed().filter(|_| !is_narrated && self.task.is_none())
    }

    /// The scenario with which the open one is compared. A live session only has one during a what-if.
    fn baseline(&self) -> Option<&Rc<Scenario>> {
        self.live
            .as_ref()
            .map_or(Some(self.origin()), |live| live.baseline.as_ref())
            .filter(|own| own.is_runnable())
    }

    fn is_unchanged(&self) -> bool {
        self.baseline().is_none_or(|baseline| Rc::ptr_eq(baseline, &self.scenario))
    }

    /// Prepares for an edit. If the runs on show are the originals, they need not be computed again.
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

    /// Takes the known original of a lab, or else derives it. A lab with other code than the origin has none.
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
        // The headline keeps what was luck a moment ago, so that it does not flicker while a control is dragged.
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

    /// The edits, if there are any, and the original that they refer to. What follows from another number of nodes is a part of
    /// that one edit.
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

    /// The moment that the headline is about.
    pub(super) fn headline_moment(&self) -> Option<Time> {
        self.headlined().map(|changed| changed.comparison.moment())
    }

    /// Takes back one edit of the lab with the focus, if it still has that edit.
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
    // The playhead stays in the workbench, and beside the open menu of a node.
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
