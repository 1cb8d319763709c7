//! What-ifs, which are runs that were edited outside the lesson editor.
//!
//! The scenario of a what-if keeps its annotations, so saving it loses nothing. However, they were written for
//! another run, so they are not displayed. A link omits them if they are not the user's, which keeps it short.

use super::changes::EditScope;
use super::{Session, split_sides};
use crate::model::said;
use crate::scenario::{Ambiguity, LocalizedText, Scenario, TITLE_MAX};
use std::rc::Rc;

/// Returns the original's title with the suffix “(variant)”.
fn variant_title(original: &Scenario) -> LocalizedText {
    LocalizedText::each(|lang| {
        let (title, end) = (original.title.own(lang), said!(lang, "{title} (variant)", title = ""));
        if title.is_empty() || title.ends_with(&end) {
            return title.clone();
        }
        title.chars().take(TITLE_MAX - end.chars().count()).chain(end.chars()).collect()
    })
}

/// Whether a scenario runs the protocol of its original under other conditions.
fn is_variant(scenario: &Scenario, original: &Scenario) -> bool {
    scenario.entry == original.entry && scenario.without_annotations() != original.without_annotations()
}

/// Whether a scenario was written by someone other than its user: it is built in, or a student's copy of a handout.
fn is_borrowed(scenario: &Scenario) -> bool {
    scenario.handout.as_ref().is_some_and(|handout| !handout.student.is_empty()) || scenario.is_built_in()
}

/// Returns a scenario as it is shared. A what-if omits the annotations if the user wrote none of them.
#[must_use]
pub fn without_borrowed_annotations(scenario: &Scenario, original: &Scenario) -> Scenario {
    if scenario.is_what_if_of(original) && is_borrowed(original) && scenario.has_annotations_of(original) {
        scenario.undescribed()
    } else {
        scenario.clone()
    }
}

/// Prepares a scenario for a share link. An edited scenario without a title of its own is named after its original.
#[must_use]
pub fn with_variant_title(scenario: &Scenario, original: &Scenario) -> Scenario {
    let mut titled = without_borrowed_annotations(scenario, original);
    if titled.title == LocalizedText::default() && is_variant(scenario, original) {
        titled.title = variant_title(original);
    }
    titled
}

/// Returns `run` with the annotations of `source`, which were written for a different run.
fn with_outdated_annotations(run: Scenario, source: &Scenario) -> Scenario {
    Scenario { is_outdated: !source.story.is_empty(), ..run.with_annotations_of(source).named_after(source) }
}

impl Session {
    /// Whether the run was edited outside the lesson editor, so that the scenario's text and story are not displayed.
    #[must_use]
    pub fn is_what_if(&self) -> bool {
        self.is_edited() && !self.is_authoring && self.scenario.is_what_if_of(&self.opened_scenario)
    }

    /// Returns the scenario to save as a file. An attempt at a goal gets the annotations of its lesson, and a sandbox
    /// is marked as one, with its playhead.
    #[must_use]
    pub fn document(&self) -> Scenario {
        let scenario = Scenario::clone(self.scenario());
        match self.active_goal.as_ref().filter(|task| !Rc::ptr_eq(&task.scenario, &self.scenario)) {
            Some(task) => with_outdated_annotations(scenario, &task.scenario),
            None if self.is_live() => Scenario { live_playhead: Some(self.playhead_target()), ..scenario },
            None => scenario,
        }
    }

    /// Returns the first question that the scenario's file left open. Opening one of its readings answers it.
    #[must_use]
    pub fn ambiguity(&self) -> Option<Ambiguity> {
        let lesson = self.active_goal.as_ref().map_or(&self.scenario, |task| &task.scenario);
        // A student cannot correct a handout.
        lesson.handout.is_none().then(|| lesson.ambiguities().into_iter().next())?
    }

    /// Splits a scenario into one for each displayed run, without the annotations that may be false of a what-if.
    pub(super) fn displayed_scenarios(
        &self,
        scenario: &Rc<Scenario>,
    ) -> (Rc<Scenario>, Option<Rc<Scenario>>) {
        if !self.is_what_if() {
            return split_sides(scenario);
        }
        let (mut shown, opened) = (scenario.undescribed(), &self.opened_scenario);
        let if_rewritten = |own: &LocalizedText, old: &LocalizedText| {
            if own == old { LocalizedText::default() } else { own.clone() }
        };
        (shown.title, shown.text) =
            (if_rewritten(&scenario.title, &opened.title), if_rewritten(&scenario.text, &opened.text));
        // The user's claims are displayed with their results, so they cannot mislead.
        if opened.id.is_empty() || scenario.claims.iter().any(|claim| !opened.claims.contains(claim)) {
            (shown.claims, shown.beside) = (scenario.claims.clone(), scenario.beside.clone());
        }
        split_sides(&Rc::new(shown))
    }

    /// Displays or hides the annotations of a what-if, without changing the run.
    pub(super) fn update_displayed_annotations(&mut self) {
        if !self.is_live() && self.displayed_scenarios(&self.scenario).0 != self.first_run.scenario {
            self.recompute(true);
        }
    }

    /// Completes an accepted edit by recording whether the story was written for the edited run. The result shares its
    /// allocation with the original if the two are equal.
    pub(super) fn mark_edited(&self, scope: EditScope, mut edited: Scenario) -> Rc<Scenario> {
        let (origin, is_attempt) = (self.origin(), self.active_goal.is_some());
        if scope != EditScope::TextOnly {
            let is_original_run = edited.has_same_run(origin);
            if is_original_run && (is_attempt || edited.has_annotations_of(origin)) {
                edited = edited.with_annotations_of(origin);
            } else if is_attempt {
                // The goal holds the lesson.
                edited = edited.undescribed();
            } else if !self.is_authoring && !edited.has_same_run(&self.scenario) {
                edited.is_outdated = !edited.story.is_empty() && (!is_original_run || origin.is_outdated);
            }
        }
        let edited = edited.named_after(origin);
        let is_origin = edited == **origin && edited.keeps_pinned_thresholds_of(origin);
        if is_origin { Rc::clone(origin) } else { Rc::new(edited) }
    }

    /// Returns the scenario that reverting restores. Reverting a what-if keeps the story that the user has written.
    pub(super) fn scenario_before_what_if(&self) -> Rc<Scenario> {
        let opened = &self.opened_scenario;
        if !self.scenario.is_outdated || self.scenario.has_annotations_of(opened) {
            return Rc::clone(opened);
        }
        let mut earlier = self.undo.iter().rev().take_while(|state| Rc::ptr_eq(&state.original, opened));
        let described =
            earlier.find(|state| !state.scenario.is_outdated && state.scenario.story == self.scenario.story);
        described.map_or_else(
            || Rc::new(Scenario::clone(opened).with_annotations_of(&self.scenario)),
            |state| Rc::clone(&state.scenario),
        )
    }

    /// Returns a sandbox that replaces the open scenario, with the annotations that the user has written.
    pub(super) fn with_own_annotations(&self, sandbox: Scenario) -> Scenario {
        let opened = &self.opened_scenario;
        if is_borrowed(opened) && self.scenario.has_annotations_of(opened) {
            return sandbox;
        }
        let annotated = with_outdated_annotations(sandbox.clone(), &self.scenario);
        Scenario { start: sandbox.start, ..annotated }.named_after(&sandbox)
    }

    /// Sets the original of the open scenario. A link has the annotations in only one of the two, so they are copied
    /// to the other, and the title that was generated for the link is removed.
    pub(super) fn set_original(&mut self, mut original: Scenario) {
        if self.scenario.title == variant_title(&original) && is_variant(&self.scenario, &original) {
            Rc::make_mut(&mut self.scenario).title = LocalizedText::default();
        }
        let own = Scenario::clone(&self.scenario);
        if own.is_outdated && original.story.is_empty() && own.title == original.title {
            original = Scenario { is_outdated: false, ..original.with_annotations_of(&own) };
        } else if own == own.undescribed() && own.is_what_if_of(&original) && is_borrowed(&original) {
            self.scenario = Rc::new(with_outdated_annotations(own, &original));
        }
        self.opened_scenario = Rc::new(original);
        self.update_displayed_annotations();
        self.prepare_comparison(false);
        self.refresh_comparisons(&mut super::compute::start_time_budget(self.clock));
    }
}
