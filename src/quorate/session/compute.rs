//! Computes runs in slices, so that the page never blocks.

use super::lab::Computed;
use super::{Changed, Lab, Session, Side, parts};
use crate::model::Time;
use crate::scenario::Scenario;
use crate::sim::{Moment, Progress};
use crate::tell::here;

/// The most slices that are computed at once after a change, enough for most runs.
pub(super) const FIRST_SLICES: u32 = 256;

/// The time for computing runs during an action, in ms. Events differ a hundredfold in cost, so a count is not enough.
const AT_ONCE_MS: f64 = 24.0;

/// Reads the wall clock, in ms.
pub type Clock = fn() -> f64;

/// A clock that sets no limit.
pub(super) const STOPPED: Clock = || 0.0;

/// A function that says whether the computation that begins now may go on.
pub(super) fn at_once(clock: Clock) -> impl Fn() -> bool {
    let start = clock();
    move || clock() - start < AT_ONCE_MS
}

/// A session that is being opened, with a clock.
pub struct Starting {
    session: Session,
    slices: u32,
}

impl Starting {
    /// Begins what [`Session::new`] does. The session uses the clock to keep its actions short.
    #[must_use]
    pub fn new(scenario: Scenario, at: Option<Time>, clock: Clock) -> Self {
        Self { session: Session::blank(scenario, at, clock, false), slices: 0 }
    }

    /// The same for a session whose run grows with the playhead.
    #[doc(hidden)]
    #[must_use]
    pub fn live(scenario: Scenario, at: Option<Time>, clock: Clock) -> Self {
        Self { session: Session::blank(scenario.into_live(), at, clock, true), slices: 0 }
    }

    /// Computes one of the first slices, and returns whether there was one left.
    pub fn advance(&mut self) -> bool {
        let is_left = self.slices < FIRST_SLICES && self.session.computing().is_some();
        if is_left {
            self.slices += 1;
            self.session.compute_side(Side::First, &mut || false);
            self.session.compute_side(Side::Second, &mut || false);
        }
        is_left
    }

    /// Computes what else fits into this task, and begins to tell the run.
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

    /// Whether there is anything to compute, to replay or to answer.
    pub(super) fn has_work(&self) -> bool {
        let is_due = self.heading.is_some() || !self.later.is_empty() || self.question.is_some();
        is_due || self.comparisons.has_work() || self.computing().is_some()
    }

    /// Carries out an action now, or as soon as the runs are computed. It is dropped if the scenario changes before
    /// that, or somebody goes to another moment.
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
                // Until the other lab has caught up, the wanted moment stays as it was.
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

    /// Starts to compute the runs of the present scenario, to be shown at the wanted moment. A short run is
    /// there at once. During a long one the old run stays on show, if `may_stay` and it has the same protocol
    /// and size. A run that did not change is kept.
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

    /// Computes up to `most` slices of each run, as far as there is time during an action.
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

    /// Computes the same run again, and stays at the same event.
    pub(super) fn check(&mut self) {
        let (here, wanted) = (here(self.run()), self.playback.wanted);
        // The run is the same, so the answer to the last question still applies.
        let asked = (self.selection, self.why.take(), self.question);
        // The picture would go back for a moment if the clock cut this short. Only the first lesson is checked late.
        let clock = std::mem::replace(&mut self.clock, STOPPED);
        self.comparisons.clear();
        self.recompute(false);
        self.compare(&mut || true);
        self.clock = clock;
        (self.selection, self.why, self.question) = asked;
        // A change that was still being computed has been answered meanwhile, at a moment of its own.
        if !self.is_awaited() && self.playback.wanted == wanted {
            self.go(here);
            self.tell_anew();
        }
    }

    /// Whether every run on show is computed beyond a moment, or has come to its end.
    fn reaches(&self, at: Time) -> bool {
        self.labs().all(|lab| lab.progress != Progress::Running || lab.run.computed() > at)
    }

    /// The time up to which all runs on show are computed.
    pub(super) fn limit(&self) -> Time {
        self.labs().map(|lab| lab.run.computed()).min().unwrap_or(Time(0))
    }

    /// Whether the wanted moment is later than the one on show because it is still being computed, or far away.
    #[must_use]
    pub fn is_awaited(&self) -> bool {
        let is_later = self.labs().any(|lab| self.playback.wanted > lab.frame.at);
        self.heading.is_some() || is_later && self.computing().is_some()
    }
}
