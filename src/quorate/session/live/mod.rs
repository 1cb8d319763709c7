//! Live sessions, whose runs have no fixed end and are extended as the playhead advances.
//!
//! Extending a run changes neither the session's scenario nor its undo stack. Tools and exports need a duration, so
//! they get a copy that ends shortly after the latest time played. That copy is updated whenever the run stops or
//! is edited.
//!
//! A run grows in steps of 20 ms. It is never finished, so it has no recovery check. An action at the playhead, such as
//! a crash, removes all later faults, repairs and manual actions, and the run continues. A change to the past, such as
//! another weight, stops the run. The scenarios before and after that change end at the playhead, and are compared like
//! any others.

mod edits;
mod present;

pub use edits::LiveIntent;
pub(super) use present::Detour;

use super::compute::FIRST_SLICES;
use super::playback::passed;
use super::{Lab, Selection, Session, Side, Speed, parts};
use crate::model::{Notice, Span, Time};
use crate::scenario::{DURATION_LEAST, DURATION_MAX, FAULTS_MAX, INTERVENTIONS_MAX, Scenario, TOLD_MAX};
use crate::sim::{Moment, Progress};
use crate::status::{LiveStep, State, Status, Tracker};
use crate::verdict::RunSummary;
use std::rc::Rc;

/// The simulated time by which a live run is extended in one step. The run is summarised once per step.
const GROWTH: Span = Span::ms(20);
/// The extra time that tools and exports include after the latest time played, so that they see the effect of the
/// last action.
const AFTERMATH: Span = Span::ms(2_000);
/// How far ahead the **Step** button searches for the next event.
const STEP_MAX: Span = Span::ms(5_000);
/// The minimum wall-clock time for which a status is displayed at normal speed, in ms. Playback waits if the status
/// would change sooner.
const STATUS_MS: f64 = 1_500.0;
/// The trace length at which a live run stops being extended. It stays below the length at which features that scan
/// the whole run are disabled.
pub(super) const RECORDS_MAX: usize = TOLD_MAX / 10 * 9;

/// The state that only a live session has.
pub(super) struct Live {
    /// The playhead's position when the session was opened.
    opened_at: Time,
    /// The latest time that the playhead has reached.
    pub(super) reached: Time,
    /// A copy of the scenario with a fixed duration, for tools and exports.
    pub(super) played: Rc<Scenario>,
    /// During a what-if edit, the scenario before the edit. Both runs then end at `played_until`, so that they can
    /// be compared.
    pub(super) baseline: Option<Rc<Scenario>>,
    /// Whether the run is stopped for a menu, a dialog or a before-and-after comparison, and not because the user
    /// has paused it.
    is_suspended: bool,
    pub(super) tracker: Tracker,
    /// The step at which the run is paused in Present mode.
    step: Option<LiveStep>,
    /// How long the current status has been displayed, in wall-clock ms at normal speed.
    status_ms: f64,
    /// Whether playback is waiting so that the user can read the status.
    is_waiting: bool,
}

impl Live {
    pub(super) fn new(scenario: &Rc<Scenario>, reached: Time) -> Self {
        Self {
            opened_at: reached,
            reached,
            played: Rc::clone(scenario),
            baseline: None,
            is_suspended: false,
            tracker: Tracker::default(),
            step: None,
            status_ms: 0.0,
            is_waiting: false,
        }
    }

    /// Returns the time up to which a new live run is computed, or `None` while an edited run is being compared
    /// with the original, because both then have a fixed end.
    pub(super) fn horizon(&self) -> Option<Time> {
        self.baseline.is_none().then(|| horizon(self.reached))
    }

    /// Prepares to recompute `scenario` with the playhead at `at`. Returns the scenario to simulate.
    pub(super) fn restart(&mut self, scenario: &Scenario, at: Time) -> Rc<Scenario> {
        self.tracker.invalidate();
        if self.baseline.is_none() {
            self.reached = self.reached.max(at);
        }
        self.set_played(scenario);
        if self.baseline.is_some() { self.compared(scenario) } else { Rc::new(self.until_now(scenario)) }
    }

    fn set_played(&mut self, scenario: &Scenario) {
        let duration = Span((self.reached + AFTERMATH).0).min(DURATION_MAX);
        self.played = Rc::new(Scenario { duration, ..scenario.clone() });
    }

    pub(super) fn until_now(&self, scenario: &Scenario) -> Scenario {
        Scenario { duration: self.duration(), ..scenario.clone() }
    }

    /// Returns `scenario` prepared for a what-if comparison. Faults that end after the played time become
    /// permanent, so that the result does not depend on future repairs.
    fn compared(&self, scenario: &Scenario) -> Rc<Scenario> {
        let mut compared = self.until_now(scenario);
        compared.edit_faults_of_both_runs(|faults| {
            faults.iter_mut().for_each(|fault| _ = fault.until.take_if(|until| *until > self.reached));
        });
        Rc::new(compared)
    }

    fn duration(&self) -> Span {
        Span(self.reached.0).max(DURATION_LEAST)
    }
}

fn horizon(at: Time) -> Time {
    (at + GROWTH).min(Time(DURATION_MAX.0))
}

impl Session {
    /// Whether the run grows with the playhead.
    #[doc(hidden)]
    #[must_use]
    pub const fn is_live(&self) -> bool {
        self.live.is_some()
    }

    /// The scenario as of the last edit. Unlike [`Self::scenario`], it stays the same while a live run grows.
    #[doc(hidden)]
    #[must_use]
    pub const fn revision(&self) -> &Rc<Scenario> {
        &self.scenario
    }

    /// The last moment to which the user can move the playhead.
    #[doc(hidden)]
    #[must_use]
    pub fn end(&self) -> Time {
        self.live.as_ref().map_or(Time(self.scenario.duration.0), |live| live.reached)
    }

    /// Returns the playhead position that a page reload restores. An unedited live run returns to where it was opened.
    #[doc(hidden)]
    #[must_use]
    pub fn moment_to_restore(&self) -> Time {
        self.live.as_ref().filter(|_| !self.is_edited()).map_or(self.wanted(), |live| live.opened_at)
    }

    /// Returns the status of the live run at the playhead, as of the last tick. It is `None` until the page has
    /// loaded the status code.
    #[doc(hidden)]
    #[must_use]
    pub fn status(&self) -> Option<&Status> {
        self.live.as_ref()?.tracker.status()
    }

    /// Returns a summary of the live run between `from` and the playhead.
    #[doc(hidden)]
    #[must_use]
    pub fn summary_since(&self, from: Time) -> Option<RunSummary> {
        Some(self.live.as_ref()?.tracker.summary()?.between(from, self.frame().at))
    }

    /// Whether the playhead is at the end of a live run that cannot grow any further.
    #[doc(hidden)]
    #[must_use]
    pub fn is_full(&self) -> bool {
        self.is_live() && self.computing().is_none() && self.frame().at >= self.limit() && !self.can_grow()
    }

    fn can_grow(&self) -> bool {
        self.labs().all(|lab| {
            lab.progress != Progress::TooLong
                && lab.run.trace().records().len() < RECORDS_MAX
                && lab.run.end().0 < DURATION_MAX.0
                && lab.scenario.faults.len() < FAULTS_MAX
                && lab.scenario.interventions.len() < INTERVENTIONS_MAX
        })
    }

    fn labs_mut(&mut self) -> impl Iterator<Item = &mut Lab> {
        std::iter::once(&mut self.first).chain(&mut self.second)
    }

    /// Stops a live run while a menu or dialog is open, or lets it continue if it was playing before.
    #[doc(hidden)]
    pub fn suspend(&mut self, begins: bool) {
        let Some(live) = &mut self.live else { return };
        if begins {
            live.is_suspended |= std::mem::take(&mut self.playback.playing);
            self.update_duration();
        } else if live.is_suspended && live.baseline.is_none() {
            self.play();
        }
    }

    /// Plays or pauses at the user's request.
    pub(super) fn set_playing(&mut self, is_playing: bool) {
        let was_playing = std::mem::replace(&mut self.playback.playing, is_playing);
        if let Some(live) = &mut self.live {
            live.is_suspended = false;
            // There was time to read the status during the pause.
            live.status_ms += if was_playing { 0.0 } else { STATUS_MS };
        }
    }

    /// Updates the durations of the displayed runs' scenarios and of [`Self::scenario`] to the time played.
    pub(super) fn update_duration(&mut self) {
        let Some(live) = self
            .live
            .as_mut()
            .filter(|live| live.baseline.is_none() && self.first.scenario.duration != live.duration())
        else {
            return;
        };
        live.set_played(&self.scenario);
        let (first, second) = parts(&Rc::new(live.until_now(&self.scenario)));
        self.labs_mut().zip([first].into_iter().chain(second)).for_each(|(lab, own)| lab.scenario = own);
    }

    /// Extends the live runs past `at`, if possible. Moving past the end of the compared runs ends a what-if.
    pub(super) fn grow_past(&mut self, at: Time) {
        let Some(live) = &mut self.live else { return };
        if live.baseline.take_if(|_| at >= live.reached).is_some() {
            self.recompute(true);
        }
        if self.can_grow()
            && self.labs_mut().fold(false, |has_grown, lab| lab.grow(at, horizon(at)) | has_grown)
        {
            self.compute_at_once(FIRST_SLICES);
        }
    }

    /// Extends the live runs until there is an event to step to.
    pub(super) fn grow_to_event(&mut self, least: Notice) {
        let last = self.frame().at + STEP_MAX;
        while self.is_live()
            && self.can_grow()
            && self.computing().is_none()
            && self.limit() < last
            && self.focused().event_from(self.frame().event, true, least).is_none()
        {
            self.grow_past(self.limit());
        }
        if self.is_live()
            && self.limit() >= last
            && self.focused().event_from(self.frame().event, true, least).is_none()
        {
            // There are no more events, but stepping still advances the time.
            self.go(Moment::Time(self.frame().at + GROWTH));
        }
    }

    /// Advances a playing live run by `wall_ms` of wall-clock time.
    pub(super) fn play_live(&mut self, wall_ms: f64) {
        let ratio = if let Speed::Ratio(ratio) = self.playback.speed { ratio } else { Speed::LIVE };
        self.update_status();
        let is_stopped = self.computing().is_some() || !self.playback.playing;
        let Some(live) = &mut self.live else { return };
        live.status_ms += passed(wall_ms) * (ratio / Speed::LIVE).max(1.0);
        let unread = live.tracker.status().filter(|_| live.status_ms < STATUS_MS).map(|_| live.status_ms);
        live.is_waiting &= unread.is_some();
        if live.is_waiting || is_stopped {
            return;
        }
        let (from, wanted) = (self.frame().at, self.playback.advance(wall_ms, ratio));
        self.grow_past(wanted);
        if self.computing().is_some() {
            return;
        }
        let violations = self.labs().flat_map(|lab| lab.run.violations()).map(|violation| violation.at);
        let violated = violations.filter(|at| from < *at && *at <= wanted).min();
        self.go(Moment::Time(violated.unwrap_or(wanted).min(self.limit())));
        if violated.is_some() || self.is_full() {
            self.playback.playing = false;
            if violated.is_some() && self.run().violations().iter().all(|own| Some(own.at) != violated) {
                self.look(if self.focus == Side::First { Side::Second } else { Side::First });
            }
        } else if let (Some(status), Some(status_ms)) = (self.update_status(), unread) {
            self.go(Moment::Time(from));
            self.update_status();
            if let Some(live) = &mut self.live {
                live.tracker.restore(status);
                (live.status_ms, live.is_waiting) = (status_ms, true);
            }
        }
    }

    /// Brings the status up to date, and returns the previous one if it has changed. A violation pauses the run.
    pub(super) fn update_status(&mut self) -> Option<Status> {
        let lab = self.second.as_ref().filter(|_| self.focus == Side::Second).unwrap_or(&self.first);
        let live = self.live.as_mut().filter(|_| lab.computing().is_none())?;
        let is_stepping = self.is_presented && !self.playback.playing && live.baseline.is_none();
        live.step = is_stepping.then(|| Tracker::step(lab.layout(), lab.run(), lab.frame())).flatten();
        let had_status = live.tracker.status().is_some();
        let previous = live.tracker.update(&lab.scenario, lab.layout(), lab.run(), lab.frame());
        if had_status && previous.is_none() {
            return None;
        }
        (live.status_ms, live.is_waiting) = (0.0, false);
        if let Some(State::Violated(index)) = live.tracker.status().map(|status| status.facts.state) {
            (self.playback.playing, self.selection) = (false, Selection::Violation(index));
        }
        previous
    }
}
