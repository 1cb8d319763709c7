//! A run of a scenario, and the moment of it that is on show. A session has one lab, or two side by side.

use super::SLICE;
use crate::model::picture::Layout;
use crate::model::{Notice, Time};
use crate::scenario::Scenario;
use crate::sim::{Cluster, Frame, Kind, Moment, Progress, Record, Sieve, Trace};
use crate::tell::{replayed_max, won};
use crate::verdict::{RunSummary, Service, Verdict};
use crate::view::{Badge, TallyRing};
use std::rc::Rc;

/// Identifies the first or the second lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub enum Side {
    /// The lab of the scenario's own protocol.
    #[default]
    First,
    /// The lab of the protocol beside it.
    Second,
}

/// A run on show, and possibly another one being computed to replace it.
pub struct Lab {
    pub(super) scenario: Rc<Scenario>,
    pub(super) run: Box<dyn Cluster>,
    pub(super) progress: Progress,
    /// The run that will replace the one on show.
    pub(super) coming: Option<Box<dyn Cluster>>,
    pub(super) frame: Frame,
    layout: Rc<Layout>,
    /// Whether its latest run can be extended.
    is_growing: bool,
}

/// The run of a scenario. With a horizon, it is a growing run that reaches that far.
fn start(scenario: &Scenario, horizon: Option<Time>) -> Box<dyn Cluster> {
    horizon.map_or_else(|| scenario.run(), |until| scenario.growing_run(until))
}

/// The result of computing a slice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Computed {
    /// There was nothing to compute.
    Nothing,
    /// There is more to compute.
    More,
    /// The run on show is complete.
    Whole,
    /// Another run is complete and has replaced the one on show.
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

    /// The scenario of this lab, without the protocol beside it.
    #[must_use]
    pub const fn scenario(&self) -> &Rc<Scenario> {
        &self.scenario
    }

    /// The layout of its picture.
    #[must_use]
    pub const fn layout(&self) -> &Rc<Layout> {
        &self.layout
    }

    /// The run on show.
    #[must_use]
    pub fn run(&self) -> &dyn Cluster {
        &*self.run
    }

    /// The moment on show.
    #[must_use]
    pub const fn frame(&self) -> &Frame {
        &self.frame
    }

    /// The verdict on the run on show, as far as that is computed.
    #[doc(hidden)]
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        RunSummary::finished(self.run())
            .map_or_else(|| Verdict::of_properties(self.run()), |summary| summary.verdict.clone())
    }

    /// That verdict in brief, at the moment on show.
    #[doc(hidden)]
    #[must_use]
    pub fn badge(&self) -> Badge {
        Badge::of(&self.verdict(), self.run(), &self.frame)
    }

    /// Progress of a computation, from 0 to 1; `None`: nothing is being computed.
    pub(super) fn computing(&self) -> Option<f64> {
        let part = |run: &dyn Cluster| run.computed().0 as f64 / run.end().0.max(1) as f64;
        match &self.coming {
            Some(coming) => Some(part(&**coming)),
            None if self.progress == Progress::Running => Some(part(&*self.run)),
            None => None,
        }
    }

    /// Computes one slice, and more while `in_time` returns true.
    pub(super) fn compute(&mut self, in_time: &mut impl FnMut() -> bool) -> Computed {
        let run = match &mut self.coming {
            Some(coming) => coming,
            None if self.progress == Progress::Running => &mut self.run,
            None => return Computed::Nothing,
        };
        let mut advance = || {
            // A link may name a moment beyond the size limit.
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

    /// Whether `scenario` has the same run as the present one and differs only in words. If so, the lab takes
    /// it over.
    pub(super) fn keeps(&mut self, scenario: &Rc<Scenario>, horizon: Option<Time>) -> bool {
        let same = !self.is_growing
            && horizon.is_none()
            && (self.scenario == *scenario || self.scenario.unsaid() == scenario.unsaid());
        if same {
            self.scenario = Rc::clone(scenario);
        }
        same
    }

    /// Replaces the scenario. Its run is shown at once; but if `may_stay` and the old run has the same
    /// protocol and size, the old one stays on show until the new one is complete. Returns whether the new
    /// run is on show.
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

    /// Extends a growing run to `horizon`, unless it reaches beyond `at`. Returns whether it did.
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

    /// Whether the scenario gives messages of the run on show by number.
    pub(super) fn has_numbers(&self) -> bool {
        self.scenario.has_numbers() && self.coming.is_none()
    }

    /// The scenario with numbered messages replaced by named ones; `None` unless it [has numbers](Self::has_numbers).
    pub(super) fn with_names(&self) -> Option<Scenario> {
        self.has_numbers().then(|| self.scenario.with_names(self.run.trace()))
    }

    /// Goes to a moment of the run on show, or as near to it as is possible at once. Returns whether it is reached.
    pub(super) fn go(&mut self, to: Moment) -> bool {
        let rest = self.rest_before(to);
        self.run.seek(rest.unwrap_or(to));
        self.look();
        rest.is_none()
    }

    /// The event at which to rest on the way to a moment; `None` if the moment is near enough to be reached at once.
    /// A run with large states has few checkpoints, so that most of it may have to be replayed.
    pub(super) fn rest_before(&self, to: Moment) -> Option<Moment> {
        let trace = self.run.trace();
        let event = match to {
            Moment::Time(at) => trace.events_until(at),
            Moment::Event(event) => event.min(trace.events()),
        };
        let farthest = self.run.replays_from(to)? + replayed_max(&*self.run);
        (farthest < event).then_some(Moment::Event(farthest))
    }

    /// The quorum that an event completed; `None` if it completed none, or if the way there and back is too far.
    pub(super) fn won(&mut self, event: u32) -> Option<TallyRing> {
        // Only other programs read this; the page's scene finds the quorums itself.
        if cfg!(feature = "parts") {
            return None;
        }
        let is_near = |event: u32| self.rest_before(Moment::Event(event.saturating_sub(1))).is_none();
        if is_near(event) && is_near(self.run.moment().1) { won(&mut *self.run, event) } else { None }
    }

    pub(super) fn look(&mut self) {
        self.run.frame(&mut self.frame);
    }

    /// The next event after `here` with a record of at least this notice, or the previous one if not `on`.
    /// Broken properties count as well, and so does the start of the run.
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

    /// The time of such an event later than `at`, or earlier if not `on`.
    pub(super) fn time_from(&self, at: Time, on: bool, least: Notice) -> Option<Time> {
        let trace = self.run.trace();
        // The events exactly at `at` are already on show.
        let here = if on { trace.events_until(at) } else { first_of(trace, at) };
        let event = self.event_from(here, on, least)?;
        let time = time_of(trace, event);
        (if on { time > at } else { time < at }).then_some(time)
    }
}

/// The time of an event; 0 before the first.
pub(super) fn time_of(trace: &Trace, event: u32) -> Time {
    trace.event(event).first().map_or(Time(0), |record| record.at())
}

/// The number of the first event at a time or later, counted from 1.
fn first_of(trace: &Trace, at: Time) -> u32 {
    match at.0.checked_sub(1) {
        Some(before) => trace.events_until(Time(before)) + 1,
        None => 1,
    }
}
