//! Decides how much the stage shows. A story starts with its picture and its caption, and the reader asks for the rest.

use super::Host;
use super::mode::{is_exercise, models_real_cluster};
use super::url_options::EmbedControls;
use quorate::model::Time;
use quorate::session::Session;
use std::cell::Cell;

/// What the reader has asked to see since the scenario was opened.
#[derive(Default)]
pub(crate) struct Disclosure {
    /// The controls, and with them the run's future.
    pub(crate) controls: Cell<bool>,
    /// The original run's requests, above those of the edited run.
    pub(crate) original: Cell<bool>,
    /// The outcome bar.
    pub(crate) outcomes: Cell<bool>,
}

impl Host {
    pub(crate) fn disclosure(&self) -> &Disclosure {
        &self.inner.disclosure
    }

    /// Hides what the reader has asked for. An embed with full controls hides nothing but the original run. A
    /// figure and an embed without controls have no button to ask with, so they show their whole run.
    pub(crate) fn reset_disclosure(&self) {
        let Disclosure { controls, original, outcomes } = self.disclosure();
        let options = self.page().url_options();
        outcomes.set(options.is_embedded && options.controls == EmbedControls::Full);
        controls.set(outcomes.get() || options.is_figure || options.controls == EmbedControls::None);
        original.set(false);
    }

    /// Returns whether the stage shows the controls that change the run.
    pub(crate) fn shows_controls(&self, session: &Session) -> bool {
        // The detour of a presentation looks like its lesson.
        self.disclosure().controls.get()
            || !self.is_narrated()
            || session.interrupted_lesson().is_none() && (session.is_live() || session.is_edited())
            || session.goal().is_some()
            || session.scenario().has_script()
            || models_real_cluster(session)
    }

    /// Returns whether the controls include the votes and the outcome bar. An exercise has neither, and an embed has to
    /// ask for them.
    pub(crate) fn has_full_controls(&self, session: &Session) -> bool {
        match self.is_embedded() {
            true => self.page().url_options().controls == EmbedControls::Full,
            false => !is_exercise(session.origin()),
        }
    }

    /// Returns the time up to which the timeline shows the run.
    pub(crate) fn revealed_until(&self, session: &Session) -> Time {
        if self.shows_controls(session) { session.revealed_until() } else { session.frame().at }
    }

    /// Returns whether the outcome bar is shown if there is a parameter for it.
    pub(crate) fn shows_outcome_bar(&self) -> bool {
        self.disclosure().outcomes.get() || !self.is_narrated()
    }

    /// Returns whether the timeline shows the original run's requests.
    pub(crate) fn shows_original(&self, session: &Session) -> bool {
        session.what_changed().is_some() && (self.disclosure().original.get() || !self.is_narrated())
    }
}
