//! Computes runs in slices, so that the page never blocks.

use super::lab::Computed;
use super::{Changed, Lab, Session, Side, parts};
use crate::model::Time;
use crate::scenario::Scenario;
use crate::sim::{Moment, Progress};
use crate::tell::slowness;

/// Slices computed at once after a change in a small cluster, enough for most runs.
const FIRST_SLICES: u32 = 16;

/// A session that is being opened. A page does this in steps, as code that runs for the first time is slow.
pub struct Starting {
    session: Session,
    slices: u32,
}

impl Starting {
    /// Begins what [`Session::new`] does.
    #[must_use]
    pub fn new(scenario: Scenario, at: Option<Time>) -> Self {
        Self { session: Session::blank(scenario, at), slices: 0 }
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

    /// Does the rest.
    #[must_use]
    pub fn finish(mut self) -> Session {
        while self.advance() {}
        self.session.tell_anew();
        self.session
    }
}

impl Session {
    /// Computes all runs to their end, however long it takes. For tests and tools.
    pub fn settle(&mut self) {
        while self.computing().is_some() || self.heading.is_some() {
            self.compute(&mut || true);
        }
    }

    pub(super) fn compute(&mut self, in_time: &mut impl FnMut() -> bool) {
        if let Some(heading) = self.heading {
            return self.go_on(heading);
        }
        self.compute_side(Side::First, in_time);
        self.compute_side(Side::Second, in_time);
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
        let (first, second) = parts(&self.scenario);
        // The explanation was about the previous run.
        self.why = None;
        let mut shown = false;
        if !(may_stay && self.first.keeps(&first)) {
            shown |= self.first.take(first, may_stay);
        }
        match (second, &mut self.second) {
            (None, second) => *second = None,
            (Some(scenario), second @ None) => {
                *second = Some(Lab::new(scenario));
                shown = true;
            }
            (Some(scenario), Some(lab)) => {
                if !(may_stay && lab.keeps(&scenario)) {
                    shown |= lab.take(scenario, may_stay);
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
        self.begin();
        if self.untold {
            self.tell_anew();
        }
    }

    fn begin(&mut self) {
        let most = FIRST_SLICES / slowness(self.run());
        for side in [Side::First, Side::Second] {
            let mut slices = 0;
            self.compute_side(side, &mut || {
                slices += 1;
                slices < most
            });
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
