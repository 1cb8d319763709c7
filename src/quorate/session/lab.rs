//! A scenario's run and its displayed frame. A session displays one run, or two side by side.

use super::SLICE;
use crate::model::picture::Layout;
use crate::model::{Notice, Time};
use crate::scenario::Scenario;
use crate::sim::{Cluster, Frame, Kind, Moment, Progress, Record, Sieve, Trace};
use crate::tell::{replayed_max, won};
use crate::verdict::{RunSummary, Service, Verdict};
use crate::view::{Badge, TallyRing};
use std::rc::Rc;

/// Identifies one of the two side-by-side runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum Side {
    /// The run of the scenario's main protocol.
    #[default]
    First,
    /// The run of the second protocol or the fork.
    Second,
}

/// The run that is displayed, and any run that is being computed to replace it.
pub struct Lab {
    pub(super) scenario: Rc<Scenario>,
    pub(super) run: Box<dyn Cluster>,
    pub(super) progress: Progress,
    /// The run that will replace the displayed run once it is complete.
    pub(super) coming: Option<Box<dyn Cluster>>,
    pub(super) frame: Frame,
    layout: Rc<Layout>,
    /// Whether the newest run is live and can be extended.
    is_growing: bool,
}

/// Starts a scenario's run. If `horizon` is given, the run initially ends there and can be extended.
fn start(scenario: &Scenario, horizon: Option<Time>) -> Box<dyn Cluster> {
    horizon.map_or_else(|| scenario.run(), |until| scenario.growing_run(until))
}

/// The state of a displayed run's simulation after another slice of work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Computed {
    /// There was nothing to compute.
    Nothing,
    /// There is more to compute.
    More,
    /// The displayed run is complete.
    Whole,
    /// The pending run is complete and has replaced the displayed run.
    Another,
}

impl Lab {
    pub(super) fn new(scenario: Rc<Scenario>, horizon: Option<Time>) -> Self {
        let mut lab = Self {
            run: start(&scenario, horizon),
            is_growing: horizon.is_some(),
            layout: Rc::new(scenario.layout()),
            scenario,
            progress: Progress::Running,
            coming: None,
            frame: Frame::default(),
        };
        lab.look();
        lab
    }

    /// Returns this run's scenario, without the other side of a side-by-side comparison.
    #[must_use]
    pub const fn scenario(&self) -> &Rc<Scenario> {
        &self.scenario
    }

    /// Returns the layout of the diagram.
    #[must_use]
    pub const fn layout(&self) -> &Rc<Layout> {
        &self.layout
    }

    /// Returns the displayed run.
    #[must_use]
    pub fn run(&self) -> &dyn Cluster {
        &*self.run
    }

    /// Returns the state of the run at the playhead.
    #[must_use]
    pub const fn frame(&self) -> &Frame {
        &self.frame
    }

    /// Returns the verdict for the part of the displayed run that has been computed.
    #[doc(hidden)]
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        RunSummary::finished(self.run())
            .map_or_else(|| Verdict::of_properties(self.run()), |summary| summary.verdict.clone())
    }

    /// Returns the verdict badge to display at the playhead.
    #[doc(hidden)]
    #[must_use]
    pub fn badge(&self) -> Badge {
        Badge::of(&self.verdict(), self.run(), &self.frame)
    }

    /// Returns the progress of the computation from 0 to 1, or `None` if nothing is being computed.
    pub(super) fn computing(&self) -> Option<f64> {
        let part = |run: &dyn Cluster| run.computed().0 as f64 / run.end().0.max(1) as f64;
        match &self.coming {
            Some(coming) => Some(part(&**coming)),
            None if self.progress == Progress::Running => Some(part(&*self.run)),
            None => None,
        }
    }

    /// Simulates one slice of the run, and further slices while `in_time` returns true.
    pub(super) fn compute(&mut self, in_time: &mut impl FnMut() -> bool) -> Computed {
        let run = match &mut self.coming {
            Some(coming) => coming,
            None if self.progress == Progress::Running => &mut self.run,
            None => return Computed::Nothing,
        };
        let mut advance = || {
            // A share link may specify a time beyond the trace's size limit.
            if self.is_growing
                && run.memo().is_none()
                && run.trace().records().len() >= super::live::RECORDS_MAX
            {
                run.extend(run.computed());
            }
            Service::advance_with(&mut **run, SLICE)
        };
        let mut progress = advance();
        while progress == Progress::Running && in_time() {
            progress = advance();
        }
        if progress == Progress::Running {
            return Computed::More;
        }
        self.progress = progress;
        match self.coming.take() {
            None => Computed::Whole,
            Some(coming) => {
                self.run = coming;
                Computed::Another
            }
        }
    }

    /// Adopts `scenario` and keeps the current run, if the two scenarios differ only in their text. Returns whether
    /// it did.
    pub(super) fn keeps(&mut self, scenario: &Rc<Scenario>, horizon: Option<Time>) -> bool {
        let same = !self.is_growing
            && horizon.is_none()
            && (self.scenario == *scenario || self.scenario.unsaid() == scenario.unsaid());
        if same {
            self.scenario = Rc::clone(scenario);
        }
        same
    }

    /// Replaces the scenario, and returns whether its run is displayed immediately. If `keep_old_run` is set and
    /// the protocol and cluster size are unchanged, the old run stays displayed until the new one is complete.
    pub(super) fn take(&mut self, scenario: Rc<Scenario>, horizon: Option<Time>, may_stay: bool) -> bool {
        let run = start(&scenario, horizon);
        self.is_growing = horizon.is_some();
        let alike = run.spec().id == self.run.spec().id && run.rule().nodes() == self.run.rule().nodes();
        self.layout = Rc::new(scenario.layout());
        self.scenario = scenario;
        if may_stay && alike {
            self.coming = Some(run);
            return false;
        }
        (self.run, self.coming) = (run, None);
        self.progress = Progress::Running;
        self.look();
        true
    }

    /// Extends a live run to `horizon`, unless it already ends after `at`. Returns whether it was extended.
    pub(super) fn grow(&mut self, at: Time, horizon: Time) -> bool {
        let run = self.coming.as_mut().unwrap_or(&mut self.run);
        if run.end() > at {
            return false;
        }
        run.extend(horizon);
        self.progress = Progress::Running;
        true
    }

    /// Whether any event happens exactly at this time.
    pub(super) fn has_events_at(&self, at: Time) -> bool {
        let trace = self.run.trace();
        trace.events_until(at) >= first_of(trace, at)
    }

    /// Returns whether the scenario refers to messages of the displayed run by number.
    pub(super) fn has_numbers(&self) -> bool {
        self.scenario.has_numbers() && self.coming.is_none()
    }

    /// Returns the scenario with message numbers replaced by names, or `None` if it has no [numbered
    /// messages](Self::has_numbered_messages).
    pub(super) fn with_names(&self) -> Option<Scenario> {
        self.has_numbers().then(|| self.scenario.with_names(self.run.trace()))
    }

    /// Seeks towards `to`, as far as the replay limit for one call allows. Returns whether the target was reached.
    pub(super) fn go(&mut self, to: Moment) -> bool {
        let rest = self.rest_before(to);
        self.run.seek(rest.unwrap_or(to));
        self.look();
        rest.is_none()
    }

    /// Returns the event at which to interrupt a long seek, or `None` if `to` can be reached in one call. A run
    /// with large states has few checkpoints, so a seek may have to replay most of it.
    pub(super) fn rest_before(&self, to: Moment) -> Option<Moment> {
        let trace = self.run.trace();
        let event = match to {
            Moment::Time(at) => trace.events_until(at),
            Moment::Event(event) => event.min(trace.events()),
        };
        let farthest = self.run.replays_from(to)? + replayed_max(&*self.run);
        (farthest < event).then_some(Moment::Event(farthest))
    }

    /// Returns the quorum that `event` completed, or `None` if it completed none or seeking there and back would
    /// take too long.
    pub(super) fn won(&mut self, event: u32) -> Option<TallyRing> {
        // Only library users need this, because the playground's scene finds the quorums itself.
        if cfg!(feature = "parts") {
            return None;
        }
        let is_near = |event: u32| self.rest_before(Moment::Event(event.saturating_sub(1))).is_none();
        if is_near(event) && is_near(self.run.moment().1) { won(&mut *self.run, event) } else { None }
    }

    pub(super) fn look(&mut self) {
        self.run.frame(&mut self.frame);
    }

    /// Returns the nearest event after `here` (or before it, unless `forward`) with a record that is at least as
    /// important as `least`. Violations and the start of the run also count.
    pub(super) fn event_from(&self, here: u32, on: bool, least: Notice) -> Option<u32> {
        let (trace, spec) = (self.run.trace(), self.run.spec());
        let sieve = Sieve::of_notice(spec, least);
        // A change of role is reported by the rule that caused it.
        let counts =
            &mut |_, record: &Record| record.kind != Kind::Role && trace.notice(record, spec) >= least;
        let broken = self.run.violations().iter().map(|broken| broken.event);
        if on {
            let found = trace.first(trace.records_until(here)..usize::MAX, &sieve, counts);
            broken.filter(|event| *event > here).chain(found.map(|place| trace.event_of(place))).min()
        } else {
            let found = trace.last(0..trace.records_until(here.checked_sub(1)?), &sieve, counts);
            let found = found.map_or(0, |place| trace.event_of(place));
            Some(broken.filter(|event| *event < here).fold(found, u32::max))
        }
    }

    /// Returns the time of the nearest event after `at` (or before it, unless `forward`) that is at least as
    /// important as `least`.
    pub(super) fn time_from(&self, at: Time, on: bool, least: Notice) -> Option<Time> {
        let trace = self.run.trace();
        // The events at exactly `at` are already displayed.
        let here = if on { trace.events_until(at) } else { first_of(trace, at) };
        let event = self.event_from(here, on, least)?;
        let time = time_of(trace, event);
        (if on { time > at } else { time < at }).then_some(time)
    }
}

/// Returns the time of an event, or 0 for the position before the first event.
pub(super) fn time_of(trace: &Trace, event: u32) -> Time {
    trace.event(event).first().map_or(Time(0), |record| record.at())
}

/// Returns the 1-based number of the first event at or after `at`.
fn first_of(trace: &Trace, at: Time) -> u32 {
    match at.0.checked_sub(1) {
        Some(before) => trace.events_until(Time(before)) + 1,
        None => 1,
    }
}
