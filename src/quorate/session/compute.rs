//! Computes runs in slices, so that the page never blocks.

use super::displayed_run::ComputeStatus;
use super::{DirtyFlags, DisplayedRun, Session, Side};
use crate::catalogue::Entry;
use crate::model::Time;
use crate::scenario::Scenario;
use crate::sim::{Progress, RunPosition};
use crate::tell::current_position;

/// The maximum number of simulation slices (short units of work) computed synchronously after an edit. It is enough
/// for most runs.
pub(super) const INITIAL_SLICES_MAX: u32 = 256;

/// The time budget for simulating synchronously during a user action, in ms. A slice limit is not enough, because
/// the cost of events varies a hundredfold.
const SYNC_BUDGET_MS: f64 = 24.0;

/// Reads the wall clock, in ms.
pub type WallClock = fn() -> f64;

/// A clock that never advances, so that time budgets never run out.
pub(super) const FROZEN_CLOCK: WallClock = || 0.0;

/// Starts the time budget for synchronous work. The returned closure reports whether any time is left.
pub(super) fn start_time_budget(clock: WallClock) -> impl Fn() -> bool {
    let start = clock();
    move || clock() - start < SYNC_BUDGET_MS
}

/// Opens a session incrementally, so that the first slices of its run do not block the page.
pub struct SessionLoader {
    session: Session,
    slices_computed: u32,
}

impl SessionLoader {
    /// Starts an incremental version of [`Session::new`]. The session uses `clock` to limit the time spent in each
    /// action.
    #[must_use]
    pub fn new(scenario: Scenario, at: Option<Time>, clock: WallClock) -> Self {
        Self { session: Session::new_uncomputed(scenario, at, clock, false), slices_computed: 0 }
    }

    /// Like `new`, but for a live session, whose run is extended as the playhead advances.
    #[must_use]
    pub fn live(scenario: Scenario, at: Option<Time>, clock: WallClock) -> Self {
        Self { session: Session::new_uncomputed(scenario.into_live(), at, clock, true), slices_computed: 0 }
    }

    /// Loads a protocol's sandbox. The first download calls this instead of `live`, which would add the scenario reader
    /// to it.
    #[must_use]
    pub fn sandbox(entry: &'static Entry, clock: WallClock) -> Self {
        Self {
            session: Session::new_uncomputed(Scenario::sandbox(entry), None, clock, true),
            slices_computed: 0,
        }
    }

    /// Simulates the next slice of the session's runs. Returns `false` if the runs are complete or the limit on
    /// initial slices is reached.
    pub fn advance(&mut self) -> bool {
        let is_left = self.slices_computed < INITIAL_SLICES_MAX && self.session.computing().is_some();
        if is_left {
            self.slices_computed += 1;
            self.session.compute_side(Side::First, &mut || false);
            self.session.compute_side(Side::Second, &mut || false);
        }
        is_left
    }

    /// Computes more slices within the time budget, starts the narration and returns the session.
    #[must_use]
    pub fn finish(mut self) -> Session {
        let has_time_left = start_time_budget(self.session.clock);
        while self.advance() && has_time_left() {}
        self.session.rebuild_narration();
        self.session
    }
}

impl Session {
    /// Computes all runs to their end, however long it takes. For tests and tools.
    pub fn compute_to_completion(&mut self) {
        while self.has_work() {
            self.compute(&mut || true);
        }
    }

    /// Returns whether any simulation, attack, seek, comparison, deferred action or explanation is pending.
    pub(super) fn has_work(&self) -> bool {
        let is_due = self.pending_seek.is_some()
            || !self.deferred_actions.is_empty()
            || self.pending_explanation.is_some();
        is_due
            || self.unfinished_attacks().is_some()
            || self.comparisons.has_work()
            || self.computing().is_some()
    }

    /// Runs `action` now, or as soon as the runs are computed. The action is discarded if the scenario changes or
    /// the user seeks before then.
    pub(super) fn when_computed(&mut self, action: impl FnOnce(&mut Self) + 'static) {
        if self.computing().is_some() || !self.deferred_actions.is_empty() {
            self.deferred_actions.push(Box::new(action))
        } else {
            action(self)
        }
    }

    pub(super) fn compute(&mut self, has_time_left: &mut impl FnMut() -> bool) {
        if let Some(heading) = self.pending_seek {
            return self.continue_seek(heading);
        }
        self.compute_side(Side::First, has_time_left);
        self.compute_side(Side::Second, has_time_left);
        if self.comparisons.has_work() {
            self.refresh_comparisons(has_time_left);
        }
        if let Some(advance) = self.unfinished_attacks().map(|round| round.advance) {
            advance(self, has_time_left);
        }
        if self.computing().is_none() {
            std::mem::take(&mut self.deferred_actions).into_iter().for_each(|action| action(self));
        }
        self.maybe_compute_explanation();
    }

    fn compute_side(&mut self, side: Side, has_time_left: &mut impl FnMut() -> bool) {
        let awaited = self.is_seek_pending();
        let displayed = match side {
            Side::First => &mut self.first_run,
            Side::Second => match &mut self.second_run {
                Some(displayed) => displayed,
                None => return,
            },
        };
        let computed = displayed.compute(has_time_left);
        let is_displayed = displayed.pending_run.is_none();
        if computed == ComputeStatus::Idle {
            return;
        }
        self.changed.progress = true;
        let wanted = self.playback.target_time;
        if computed == ComputeStatus::RunReplaced {
            self.explanation = None;
            if side == self.focused_side {
                self.selection = self.selection.for_new_run();
            }
            self.changed = DirtyFlags { moment: true, run: true, progress: true };
            self.move_playhead(RunPosition::Time(wanted));
            if !self.is_computed_past(wanted) {
                // Keep the target time until the other run has caught up.
                self.playback.target_time = wanted;
            }
            self.rebuild_narration();
        } else if is_displayed {
            // More events may still be added at the last computed moment.
            if awaited && self.is_computed_past(wanted) {
                self.move_playhead(RunPosition::Time(wanted));
            }
            self.changed.run |= computed == ComputeStatus::Finished;
            if computed == ComputeStatus::Finished {
                self.rebuild_narration();
            }
        }
    }

    /// Starts computing the current scenario's runs, to be displayed at the target time. A short run is ready
    /// immediately. If `keep_old_run` is set, an unchanged run is reused, and an old run with the same protocol and
    /// cluster size stays displayed until the new one is ready.
    pub(super) fn recompute(&mut self, keep_old_run: bool) {
        self.update_state_editor();
        let live =
            self.live.as_mut().map(|live| live.prepare_recompute(&self.scenario, self.playback.target_time));
        let horizon = self.live.as_ref().and_then(super::LiveState::horizon);
        let (first, second) = self.displayed_scenarios(live.as_ref().unwrap_or(&self.scenario));
        // The explanation was about the previous run.
        (self.explanation, self.pending_explanation) = (None, None);
        self.deferred_actions.clear();
        let mut shown = false;
        if !(keep_old_run && self.first_run.try_reuse_run(&first, horizon)) {
            shown |= self.first_run.replace_scenario(first, horizon, keep_old_run);
        }
        match (second, &mut self.second_run) {
            (None, second) => *second = None,
            (Some(scenario), second @ None) => {
                *second = Some(DisplayedRun::new(scenario, horizon));
                shown = true;
            }
            (Some(scenario), Some(displayed)) => {
                if !(keep_old_run && displayed.try_reuse_run(&scenario, horizon)) {
                    shown |= displayed.replace_scenario(scenario, horizon, keep_old_run);
                }
            }
        }
        if self.second_run.is_none() && self.focused_side == Side::Second {
            (self.focused_side, shown) = (Side::First, true);
        }
        if shown {
            self.pending_seek = None;
            self.selection = self.selection.for_new_run();
            self.playback.position_us = self.frame().at.0 as f64;
        }
        self.changed = DirtyFlags { moment: true, run: true, progress: true };
        self.is_narration_stale = true;
        self.compute_synchronously(INITIAL_SLICES_MAX);
        if self.is_narration_stale {
            self.rebuild_narration();
        }
    }

    /// Computes up to `most` slices of each run, within the time budget of a user action.
    pub(super) fn compute_synchronously(&mut self, most: u32) {
        let has_time_left = start_time_budget(self.clock);
        for side in [Side::First, Side::Second] {
            let mut slices = 0;
            self.compute_side(side, &mut || {
                slices += 1;
                slices < most && has_time_left()
            });
        }
    }

    /// Recomputes the run with newly loaded property checks, and keeps the playhead at the same event.
    pub(super) fn rerun_with_checks(&mut self) {
        let (here, wanted) = (current_position(self.run()), self.playback.target_time);
        // The run is the same, so the answer to the last question still applies.
        let asked = (self.selection, self.explanation.take(), self.pending_explanation);
        // Disable the time budget, because the diagram would briefly jump back if it ran out. Only the sandbox
        // of a first visit gets its checks late.
        let clock = std::mem::replace(&mut self.clock, FROZEN_CLOCK);
        self.comparisons.clear();
        self.recompute(false);
        self.refresh_comparisons(&mut || true);
        self.clock = clock;
        (self.selection, self.explanation, self.pending_explanation) = asked;
        // If a pending edit has just been evaluated, it has moved the playhead, so do not restore the old position.
        if !self.is_seek_pending() && self.playback.target_time == wanted {
            self.move_playhead(here);
            self.rebuild_narration();
        }
    }

    /// Returns whether every displayed run is finished or computed beyond `at`.
    fn is_computed_past(&self, at: Time) -> bool {
        self.displayed_runs()
            .all(|displayed| displayed.progress != Progress::Running || displayed.run.computed() > at)
    }

    /// Returns the time up to which all displayed runs are computed.
    pub(super) fn computed_until(&self) -> Time {
        self.displayed_runs().map(|displayed| displayed.run.computed()).min().unwrap_or(Time(0))
    }

    /// Returns whether the playhead has yet to reach its target, because the run is still being computed or a long
    /// seek is in progress.
    #[must_use]
    pub fn is_seek_pending(&self) -> bool {
        let is_later = self.displayed_runs().any(|displayed| self.playback.target_time > displayed.frame.at);
        self.pending_seek.is_some() || is_later && self.computing().is_some()
    }
}
