//! Computes runs in slices, so that the page never blocks.

use super::lab::Computed;
use super::{Changed, Lab, Session, Side, parts};
use crate::model::Time;
use crate::scenario::Scenario;
use crate::sim::{Moment, Progress};
use crate::tell::here;

/// The maximum number of simulation slices (short units of work) computed synchronously after an edit. It is enough
/// for most runs.
pub(super) const FIRST_SLICES: u32 = 256;

/// The time budget for simulating synchronously during a user action, in ms. A slice limit is not enough, because
/// the cost of events varies a hundredfold.
const AT_ONCE_MS: f64 = 24.0;

/// Reads the wall clock, in ms.
pub type Clock = fn() -> f64;

/// A clock that never advances, so that time budgets never run out.
pub(super) const STOPPED: Clock = || 0.0;

/// Starts the time budget for synchronous work. The returned closure reports whether any time is left.
pub(super) fn at_once(clock: Clock) -> impl Fn() -> bool {
    let start = clock();
    move || clock() - start < AT_ONCE_MS
}

/// Opens a session incrementally, so that the first slices of its run do not block the page.
pub struct Starting {
    session: Session,
    slices: u32,
}

impl Starting {
    /// Starts an incremental version of [`Session::new`]. The session uses `clock` to limit the time spent in each
    /// action.
    #[must_use]
    pub fn new(scenario: Scenario, at: Option<Time>, clock: Clock) -> Self {
        Self { session: Session::blank(scenario, at, clock, false), slices: 0 }
    }

    /// Like `new`, but for a live session, whose run is extended as the playhead advances.
    #[doc(hidden)]
    #[must_use]
    pub fn live(scenario: Scenario, at: Option<Time>, clock: Clock) -> Self {
        Self { session: Session::blank(scenario.into_live(), at, clock, true), slices: 0 }
    }

    /// Simulates the next slice of the session's runs. Returns `false` if the runs are complete or the limit on
    /// initial slices is reached.
    pub fn advance(&mut self) -> bool {
        let is_left = self.slices < FIRST_SLICES && self.session.computing().is_some();
        if is_left {
            self.slices += 1;
            self.session.compute_side(Side::First, &mut || false);
            self.session.compute_side(Side::Second, &mut || false);
        }
        is_left
    }

    /// Computes more slices within the time budget, starts the narration and returns the session.
    #[must_use]
    pub fn finish(mut self) -> Session {
        let in_time = at_once(self.session.clock);
        while self.advance() && in_time() {}
        self.session.tell_anew();
        self.session
    }
}

impl Session {
    /// Computes all runs to their end, however long it takes. For tests and tools.
    pub fn settle(&mut self) {
        while self.has_work() {
            self.compute(&mut || true);
        }
    }

    /// Returns whether any simulation, seek, comparison, deferred action or explanation is pending.
    pub(super) fn has_work(&self) -> bool {
        let is_due = self.heading.is_some() || !self.later.is_empty() || self.question.is_some();
        is_due || self.comparisons.has_work() || self.computing().is_some()
    }

    /// Runs `action` now, or as soon as the runs are computed. The action is discarded if the scenario changes or
    /// the user seeks before then.
    pub(super) fn when_computed(&mut self, action: impl FnOnce(&mut Self) + 'static) {
        if self.computing().is_some() || !self.later.is_empty() {
            self.later.push(Box::new(action))
        } else {
            action(self)
        }
    }

    pub(super) fn compute(&mut self, in_time: &mut impl FnMut() -> bool) {
        if let Some(heading) = self.heading {
            return self.go_on(heading);
        }
        self.compute_side(Side::First, in_time);
        self.compute_side(Side::Second, in_time);
        if self.comparisons.has_work() {
            self.compare(in_time);
        }
        if self.computing().is_none() {
            std::mem::take(&mut self.later).into_iter().for_each(|action| action(self));
        }
        self.explain();
    }

    fn compute_side(&mut self, side: Side, in_time: &mut impl FnMut() -> bool) {
        let awaited = self.is_awaited();
        let lab = match side {
            Side::First => &mut self.first,
            Side::Second => match &mut self.second {
                Some(lab) => lab,
                None => return,
            },
        };
        let computed = lab.compute(in_time);
        let on_show = lab.coming.is_none();
        if computed == Computed::Nothing {
            return;
        }
        self.changed.progress = true;
        let wanted = self.playback.wanted;
        if computed == Computed::Another {
            self.why = None;
            if side == self.focus {
                self.selection = self.selection.of_scenario();
            }
            self.changed = Changed { moment: true, run: true, progress: true };
            self.go(Moment::Time(wanted));
            if !self.reaches(wanted) {
                // Keep the target time until the other run has caught up.
                self.playback.wanted = wanted;
            }
            self.tell_anew();
        } else if on_show {
            // More events may still be added at the last computed moment.
            if awaited && self.reaches(wanted) {
                self.go(Moment::Time(wanted));
            }
            self.changed.run |= computed == Computed::Whole;
            if computed == Computed::Whole {
                self.tell_anew();
            }
        }
    }

    /// Starts computing the current scenario's runs, to be displayed at the target time. A short run is ready
    /// immediately. If `keep_old_run` is set, an unchanged run is reused, and an old run with the same protocol and
    /// cluster size stays displayed until the new one is ready.
    pub(super) fn recompute(&mut self, may_stay: bool) {
        self.update_state_editor();
        let live = self.live.as_mut().map(|live| live.restart(&self.scenario, self.playback.wanted));
        let horizon = self.live.as_ref().and_then(super::Live::horizon);
        let (first, second) = parts(live.as_ref().unwrap_or(&self.scenario));
        // The explanation was about the previous run.
        (self.why, self.question) = (None, None);
        self.later.clear();
        let mut shown = false;
        if !(may_stay && self.first.keeps(&first, horizon)) {
            shown |= self.first.take(first, horizon, may_stay);
        }
        match (second, &mut self.second) {
            (None, second) => *second = None,
            (Some(scenario), second @ None) => {
                *second = Some(Lab::new(scenario, horizon));
                shown = true;
            }
            (Some(scenario), Some(lab)) => {
                if !(may_stay && lab.keeps(&scenario, horizon)) {
                    shown |= lab.take(scenario, horizon, may_stay);
                }
            }
        }
        if self.second.is_none() && self.focus == Side::Second {
            (self.focus, shown) = (Side::First, true);
        }
        if shown {
            self.heading = None;
            self.selection = self.selection.of_scenario();
            self.playback.at = self.frame().at.0 as f64;
        }
        self.changed = Changed { moment: true, run: true, progress: true };
        self.untold = true;
        self.compute_at_once(FIRST_SLICES);
        if self.untold {
            self.tell_anew();
        }
    }

    /// Computes up to `most` slices of each run, within the time budget of a user action.
    pub(super) fn compute_at_once(&mut self, most: u32) {
        let in_time = at_once(self.clock);
        for side in [Side::First, Side::Second] {
            let mut slices = 0;
            self.compute_side(side, &mut || {
                slices += 1;
                slices < most && in_time()
            });
        }
    }

    /// Recomputes the run with newly loaded property checks, and keeps the playhead at the same event.
    pub(super) fn check(&mut self) {
        let (here, wanted) = (here(self.run()), self.playback.wanted);
        // The run is the same, so the answer to the last question still applies.
        let asked = (self.selection, self.why.take(), self.question);
        // Disable the time budget, because the diagram would briefly jump back if it ran out. Only the first lesson
        // gets its checks late.
        let clock = std::mem::replace(&mut self.clock, STOPPED);
        self.comparisons.clear();
        self.recompute(false);
        self.compare(&mut || true);
        self.clock = clock;
        (self.selection, self.why, self.question) = asked;
        // If a pending edit has just been evaluated, it has moved the playhead, so do not restore the old position.
        if !self.is_awaited() && self.playback.wanted == wanted {
            self.go(here);
            self.tell_anew();
        }
    }

    /// Returns whether every displayed run is finished or computed beyond `at`.
    fn reaches(&self, at: Time) -> bool {
        self.labs().all(|lab| lab.progress != Progress::Running || lab.run.computed() > at)
    }

    /// Returns the time up to which all displayed runs are computed.
    pub(super) fn limit(&self) -> Time {
        self.labs().map(|lab| lab.run.computed()).min().unwrap_or(Time(0))
    }

    /// Returns whether the playhead has yet to reach its target, because the run is still being computed or a long
    /// seek is in progress.
    #[must_use]
    pub fn is_awaited(&self) -> bool {
        let is_later = self.labs().any(|lab| self.playback.wanted > lab.frame.at);
        self.heading.is_some() || is_later && self.computing().is_some()
    }
}
