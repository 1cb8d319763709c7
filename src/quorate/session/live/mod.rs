//! Live sessions, whose runs have no fixed end and are extended as the playhead advances.
//!
//! Extending a run changes neither the session's scenario nor its undo stack. Tools and exports need a duration, so
//! they get a copy that ends several timeouts after the latest time played. That copy is updated whenever the run stops or
//! is edited.
//!
//! A run grows in steps of 20 ms. It is never finished, so it has no recovery check. An action at the playhead, such as
//! a crash or a new weight, removes all later actions, and the run continues. A change to the past, such as moving an
//! earlier fault, stops the run. The scenarios before and after that change end several timeouts after the
//! playhead, and are compared like any others.

mod controls;
mod edits;
mod look_ahead;
mod present;
mod timing;

pub(super) use present::InterruptedLesson;
pub use timing::TimingEdit;

use super::compute::INITIAL_SLICES_MAX;
use super::playback::clamp_tick_ms;
use super::{DisplayedRun, Selection, Session, Side};
use crate::model::{NoticeLevel, Span, Time};
use crate::scenario::{DURATION_MAX, DURATION_MIN, FAULTS_MAX, MANUAL_ACTIONS_MAX, Scenario, TOLD_MAX};
use crate::sim::{Progress, RunPosition};
use crate::status::{LiveStatus, LiveStep, ServiceState, StatusTracker};
use crate::verdict::RunSummary;
use std::rc::Rc;

/// The simulated time by which a live run is extended in one step. The run is summarised once per step.
const RUN_EXTENSION_INCREMENT: Span = Span::ms(20);
/// How far ahead the **Step** button searches for the next event.
const STEP_LOOKAHEAD_MAX: Span = Span::ms(5_000);
/// The minimum wall-clock time for which a status is displayed at normal speed, in ms. Playback waits if the status
/// would change sooner.
const STATUS_DISPLAY_MS_MIN: f64 = 1_500.0;
/// The trace length at which a live run stops being extended. It stays below the length at which features that scan
/// the whole run are disabled.
pub(super) const LIVE_TRACE_RECORDS_MAX: usize = TOLD_MAX / 10 * 9;

/// The state that only a live session has.
pub(super) struct LiveState {
    /// The playhead's position when the session was opened.
    opened_at: Time,
    /// The latest time that the playhead has reached.
    pub(super) played_until: Time,
    /// A copy of the scenario with a fixed duration, for tools and exports.
    pub(super) export_scenario: Rc<Scenario>,
    /// During a what-if edit, the scenario before the edit. Both runs then have its duration, so that they can
    /// be compared, and `played_until` stays at the time of the edit.
    pub(super) scenario_before_edit: Option<Rc<Scenario>>,
    /// Whether the run is stopped for a menu, a dialog or a before-and-after comparison, and not because the user
    /// has paused it.
    is_suspended: bool,
    pub(super) status_tracker: StatusTracker,
    /// The step at which the run is paused in Present mode.
    presented_step: Option<LiveStep>,
    /// How long the current status has been displayed, in wall-clock ms at normal speed.
    status_displayed_ms: f64,
    /// Whether playback is waiting so that the user can read the status.
    is_waiting_for_reader: bool,
}

impl LiveState {
    pub(super) fn new(scenario: &Rc<Scenario>, played_until: Time) -> Self {
        Self {
            opened_at: played_until,
            played_until,
            export_scenario: Rc::clone(scenario),
            scenario_before_edit: None,
            is_suspended: false,
            status_tracker: StatusTracker::default(),
            presented_step: None,
            status_displayed_ms: 0.0,
            is_waiting_for_reader: false,
        }
    }

    /// Returns the time up to which a new live run is computed, or `None` while an edited run is being compared
    /// with the original, because both then have a fixed end.
    pub(super) fn horizon(&self) -> Option<Time> {
        self.scenario_before_edit.is_none().then(|| horizon_after(self.played_until))
    }

    /// Prepares to recompute `scenario` with the playhead at `at`. Returns the scenario to simulate.
    pub(super) fn prepare_recompute(&mut self, scenario: &Scenario, at: Time) -> Rc<Scenario> {
        self.status_tracker.invalidate();
        let end = self.end_of_look_ahead(scenario);
        match &mut self.scenario_before_edit {
            None => self.played_until = self.played_until.max(at),
            // The comparison never gets shorter, so that the axes hold still while a value is adjusted.
            Some(before) if before.duration < end => {
                *before = Rc::new(Scenario { duration: end, ..Scenario::clone(before) })
            }
            Some(_) => {}
        }
        self.update_export_scenario(scenario);
        Rc::new(self.with_played_duration(scenario))
    }

    fn update_export_scenario(&mut self, scenario: &Scenario) {
        self.export_scenario = Rc::new(self.with_look_ahead(scenario));
    }

    /// Returns `scenario` with the duration of the displayed runs.
    pub(super) fn with_played_duration(&self, scenario: &Scenario) -> Scenario {
        Scenario { duration: self.duration(), ..scenario.clone() }
    }

    fn with_look_ahead(&self, scenario: &Scenario) -> Scenario {
        Scenario { duration: self.end_of_look_ahead(scenario), ..scenario.clone() }
    }

    fn end_of_look_ahead(&self, scenario: &Scenario) -> Span {
        Span((self.played_until + scenario.look_ahead()).0).min(DURATION_MAX).max(self.duration())
    }

    fn duration(&self) -> Span {
        let played = Span(self.played_until.0).max(DURATION_MIN);
        self.scenario_before_edit.as_ref().map_or(played, |before| before.duration)
    }
}

fn horizon_after(at: Time) -> Time {
    (at + RUN_EXTENSION_INCREMENT).min(Time(DURATION_MAX.0))
}

impl Session {
    /// Whether the run grows with the playhead.
    #[must_use]
    pub const fn is_live(&self) -> bool {
        self.live.is_some()
    }

    /// The scenario as of the last edit. Unlike [`Self::scenario`], it stays the same while a live run grows.
    #[must_use]
    pub const fn scenario_at_last_edit(&self) -> &Rc<Scenario> {
        &self.scenario
    }

    /// The last moment to which the user can move the playhead.
    #[must_use]
    pub fn seekable_end(&self) -> Time {
        let played = self.live.as_ref().map_or(Time(self.scenario.duration.0), |live| live.played_until);
        self.look_ahead().map_or(played, |ahead| ahead.end)
    }

    /// Returns the playhead position that a page reload restores. An unedited live run returns to where it was opened.
    #[must_use]
    pub fn moment_to_restore(&self) -> Time {
        self.live.as_ref().filter(|_| !self.is_edited()).map_or(self.playhead_target(), |live| live.opened_at)
    }

    /// Returns the status of the live run at the playhead, as of the last tick. It is `None` until the page has
    /// loaded the status code.
    #[must_use]
    pub fn status(&self) -> Option<&LiveStatus> {
        self.live.as_ref()?.status_tracker.status()
    }

    /// Returns a summary of the live run between `from` and the playhead.
    #[must_use]
    pub fn summary_since(&self, from: Time) -> Option<RunSummary> {
        self.live.as_ref()?.status_tracker.summary_between(self.run(), from, self.frame().at)
    }

    /// Returns the time up to which the timeline reveals events. A live run hides its future.
    #[must_use]
    pub fn revealed_until(&self) -> Time {
        if self.is_live() && self.what_changed().is_none() { self.frame().at } else { self.run().end() }
    }

    /// Whether the playhead is at the end of a live run that cannot grow any further.
    #[must_use]
    pub fn has_reached_live_limit(&self) -> bool {
        self.is_live()
            && self.computing().is_none()
            && self.frame().at >= self.computed_until()
            && !self.can_extend_runs()
    }

    fn can_extend_runs(&self) -> bool {
        self.displayed_runs().all(|displayed| {
            displayed.progress != Progress::TooLong
                && displayed.run.trace().records().len() < LIVE_TRACE_RECORDS_MAX
                && displayed.run.end().0 < DURATION_MAX.0
                && displayed.scenario.faults.len() < FAULTS_MAX
                && displayed.scenario.manual_actions.len() < MANUAL_ACTIONS_MAX
        })
    }

    fn displayed_runs_mut(&mut self) -> impl Iterator<Item = &mut DisplayedRun> {
        std::iter::once(&mut self.first_run).chain(&mut self.second_run)
    }

    /// Stops a live run while a menu or dialog is open, or lets it continue if it was playing before.
    pub(super) fn suspend(&mut self, begins: bool) {
        let Some(live) = &mut self.live else { return };
        if begins {
            live.is_suspended |= std::mem::take(&mut self.playback.playing);
            self.update_duration();
        } else if live.is_suspended && live.scenario_before_edit.is_none() {
            self.play();
        }
    }

    /// Plays or pauses at the user's request.
    pub(super) fn set_playing(&mut self, is_playing: bool) {
        let was_playing = std::mem::replace(&mut self.playback.playing, is_playing);
        if let Some(live) = &mut self.live {
            live.is_suspended = false;
            // There was time to read the status during the pause.
            live.status_displayed_ms += if was_playing { 0.0 } else { STATUS_DISPLAY_MS_MIN };
        }
    }

    /// Updates the durations of the displayed runs' scenarios and of [`Self::scenario`] to the time played.
    pub(super) fn update_duration(&mut self) {
        let Some(live) = self.live.as_mut().filter(|live| {
            live.scenario_before_edit.is_none() && self.first_run.scenario.duration != live.duration()
        }) else {
            return;
        };
        live.update_export_scenario(&self.scenario);
        let played = Rc::new(live.with_played_duration(&self.scenario));
        let (first, second) = self.displayed_scenarios(&played);
        self.displayed_runs_mut()
            .zip([first].into_iter().chain(second))
            .for_each(|(displayed, own)| displayed.scenario = own);
    }

    /// Ends a what-if, so that the live runs continue from the playhead.
    pub(super) fn end_what_if(&mut self) {
        self.extend_runs_past(self.live.as_ref().map_or(Time(0), |live| live.played_until));
    }

    /// Extends the live runs past `at`, if possible. Moving past the time played ends a what-if.
    pub(super) fn extend_runs_past(&mut self, at: Time) {
        let Some(live) = &mut self.live else { return };
        if live.scenario_before_edit.take_if(|_| at >= live.played_until).is_some() {
            self.recompute(true);
        }
        if self.can_extend_runs()
            && self
                .displayed_runs_mut()
                .fold(false, |has_grown, displayed| displayed.maybe_extend(at, horizon_after(at)) | has_grown)
        {
            self.compute_synchronously(INITIAL_SLICES_MAX);
        }
    }

    /// Extends the live runs until there is an event to step to.
    pub(super) fn extend_to_next_event(&mut self, least: NoticeLevel) {
        let last = self.frame().at + STEP_LOOKAHEAD_MAX;
        while self.is_live()
            && self.can_extend_runs()
            && self.computing().is_none()
            && self.computed_until() < last
            && self.focused().find_adjacent_event(self.frame().event, true, least).is_none()
        {
            self.extend_runs_past(self.computed_until());
        }
        if self.is_live()
            && self.computed_until() >= last
            && self.focused().find_adjacent_event(self.frame().event, true, least).is_none()
        {
            // There are no more events, but stepping still advances the time.
            self.move_playhead(RunPosition::Time(self.frame().at + RUN_EXTENSION_INCREMENT));
        }
    }

    /// Advances a playing live run by `wall_ms` of wall-clock time.
    pub(super) fn play_live(&mut self, wall_ms: f64) {
        let normal = self.normal_live_ratio();
        let ratio = self.playback.speed.ratio(normal);
        self.update_status();
        let is_stopped = self.computing().is_some() || !self.playback.playing;
        let Some(live) = &mut self.live else { return };
        live.status_displayed_ms += clamp_tick_ms(wall_ms) * (ratio / normal).max(1.0);
        let unread = live
            .status_tracker
            .status()
            .filter(|_| live.status_displayed_ms < STATUS_DISPLAY_MS_MIN)
            .map(|_| live.status_displayed_ms);
        live.is_waiting_for_reader &= unread.is_some();
        if live.is_waiting_for_reader || is_stopped {
            return;
        }
        let (from, wanted) = (self.frame().at, self.playback.advance(wall_ms, ratio));
        self.extend_runs_past(wanted);
        if self.computing().is_some() {
            return;
        }
        let violations = self
            .displayed_runs()
            .flat_map(|displayed| displayed.run.violations())
            .map(|violation| violation.at);
        let violated = violations.filter(|at| from < *at && *at <= wanted).min();
        self.move_playhead(RunPosition::Time(violated.unwrap_or(wanted).min(self.computed_until())));
        if violated.is_some() || self.has_reached_live_limit() {
            self.playback.playing = false;
            if violated.is_some() && self.run().violations().iter().all(|own| Some(own.at) != violated) {
                self.set_focus(if self.focused_side == Side::First { Side::Second } else { Side::First });
            }
        } else if let (Some(status), Some(status_ms)) = (self.update_status(), unread) {
            self.move_playhead(RunPosition::Time(from));
            self.update_status();
            if let Some(live) = &mut self.live {
                live.status_tracker.restore(status);
                (live.status_displayed_ms, live.is_waiting_for_reader) = (status_ms, true);
            }
        }
    }

    /// Brings the status up to date, and returns the previous one if it has changed. A violation pauses the run.
    pub(super) fn update_status(&mut self) -> Option<LiveStatus> {
        let displayed =
            self.second_run.as_ref().filter(|_| self.focused_side == Side::Second).unwrap_or(&self.first_run);
        let live = self.live.as_mut().filter(|_| displayed.progress_fraction().is_none())?;
        let is_stepping =
            self.is_in_present_mode && !self.playback.playing && live.scenario_before_edit.is_none();
        live.presented_step = is_stepping
            .then(|| StatusTracker::describe_step(displayed.layout(), displayed.run(), displayed.frame()))
            .flatten();
        let had_status = live.status_tracker.status().is_some();
        let previous = live.status_tracker.update(
            &displayed.scenario,
            displayed.layout(),
            displayed.run(),
            displayed.frame(),
        );
        if had_status && previous.is_none() {
            return None;
        }
        (live.status_displayed_ms, live.is_waiting_for_reader) = (0.0, false);
        if let Some(ServiceState::Violated(index)) =
            live.status_tracker.status().map(|status| status.facts.state)
        {
            (self.playback.playing, self.selection) = (false, Selection::Violation(index));
        }
        previous
    }
}
