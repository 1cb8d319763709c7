//! A scenario's run and its displayed frame. A session displays one run, or two side by side.

use super::WORK_PER_SLICE;
use crate::model::Lang;
use crate::model::picture::Layout;
use crate::model::{NoticeLevel, Time};
use crate::scenario::Scenario;
use crate::sim::{Frame, Progress, Record, RecordFilter, RecordKind, RunPosition, SimulatedRun, Trace};
use crate::tell::replayed_events_max;
use crate::verdict::{RunSummary, RunVerdict, ServiceStatus};
use crate::view::CurrentRound;
use crate::view::VerdictBadge;
use std::cell::RefCell;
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
pub struct DisplayedRun {
    pub(super) scenario: Rc<Scenario>,
    pub(super) run: Box<dyn SimulatedRun>,
    pub(super) progress: Progress,
    /// The run that will replace the displayed run once it is complete.
    pub(super) pending_run: Option<Box<dyn SimulatedRun>>,
    pub(super) frame: Frame,
    layout: Rc<Layout>,
    /// Whether the newest run is live and can be extended.
    is_extendable: bool,
    /// The current round, with the event and the language that it was described for.
    round: RefCell<Option<(u32, Lang, Rc<CurrentRound>)>>,
}

/// Starts a scenario's run. If `horizon` is given, the run initially ends there and can be extended.
fn start_run(scenario: &Scenario, horizon: Option<Time>) -> Box<dyn SimulatedRun> {
    horizon.map_or_else(|| scenario.run(), |until| scenario.extendable_run(until))
}

/// The state of a displayed run's simulation after another slice of work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ComputeStatus {
    /// There was nothing to compute.
    Idle,
    /// There is more to compute.
    InProgress,
    /// The displayed run is complete.
    Finished,
    /// The pending run is complete and has replaced the displayed run.
    RunReplaced,
}

impl DisplayedRun {
    pub(super) fn new(scenario: Rc<Scenario>, horizon: Option<Time>) -> Self {
        let mut displayed = Self {
            run: start_run(&scenario, horizon),
            is_extendable: horizon.is_some(),
            layout: Rc::new(scenario.layout()),
            scenario,
            progress: Progress::Running,
            pending_run: None,
            frame: Frame::default(),
            round: RefCell::default(),
        };
        displayed.refresh_frame();
        displayed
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
    pub fn run(&self) -> &dyn SimulatedRun {
        &*self.run
    }

    /// Returns the state of the run at the playhead.
    #[must_use]
    pub const fn frame(&self) -> &Frame {
        &self.frame
    }

    /// Returns the round at the playhead, which is described once for each event. It is `None` until the page has
    /// loaded the code for rounds.
    #[must_use]
    pub fn current_round(&self, lang: Lang) -> Option<Rc<CurrentRound>> {
        let (event, mut known) = (self.frame.event, self.round.borrow_mut());
        if known.as_ref().is_none_or(|known| (known.0, known.1) != (event, lang)) {
            *known =
                Some((event, lang, Rc::new(CurrentRound::at(&self.layout, self.run(), &self.frame, lang)?)));
        }
        known.as_ref().map(|(.., round)| Rc::clone(round))
    }

    /// Returns the verdict for the part of the displayed run that has been computed.
    #[must_use]
    pub fn verdict(&self) -> RunVerdict {
        RunSummary::if_finished(self.run())
            .map_or_else(|| RunVerdict::from_property_checks(self.run()), |summary| summary.verdict.clone())
    }

    /// Returns the verdict badge to display at the playhead.
    #[must_use]
    pub fn badge(&self) -> VerdictBadge {
        VerdictBadge::from_verdict(&self.verdict(), self.run(), &self.frame)
    }

    /// Returns the progress of the computation from 0 to 1, or `None` if nothing is being computed.
    pub(super) fn progress_fraction(&self) -> Option<f64> {
        let part = |run: &dyn SimulatedRun| run.computed().0 as f64 / run.end().0.max(1) as f64;
        match &self.pending_run {
            Some(pending) => Some(part(&**pending)),
            None if self.progress == Progress::Running => Some(part(&*self.run)),
            None => None,
        }
    }

    /// Simulates one slice of the run, and further slices while `in_time` returns true.
    pub(super) fn compute(&mut self, in_time: &mut impl FnMut() -> bool) -> ComputeStatus {
        let run = match &mut self.pending_run {
            Some(pending) => pending,
            None if self.progress == Progress::Running => &mut self.run,
            None => return ComputeStatus::Idle,
        };
        let mut advance = || {
            // A share link may specify a time beyond the trace's size limit.
            if self.is_extendable
                && run.memo().is_none()
                && run.trace().records().len() >= super::live::LIVE_TRACE_RECORDS_MAX
            {
                run.extend(run.computed());
            }
            ServiceStatus::advance_run_and_check(&mut **run, WORK_PER_SLICE)
        };
        let mut progress = advance();
        while progress == Progress::Running && in_time() {
            progress = advance();
        }
        if progress == Progress::Running {
            return ComputeStatus::InProgress;
        }
        self.progress = progress;
        match self.pending_run.take() {
            None => ComputeStatus::Finished,
            Some(pending) => {
                self.run = pending;
                self.round.take();
                ComputeStatus::RunReplaced
            }
        }
    }

    /// Adopts `scenario` and keeps the current run, if the two scenarios differ only in their text. Returns whether
    /// it did.
    pub(super) fn try_reuse_run(&mut self, scenario: &Rc<Scenario>, horizon: Option<Time>) -> bool {
        let same = !self.is_extendable
            && horizon.is_none()
            && (self.scenario == *scenario
                || self.scenario.without_annotations() == scenario.without_annotations());
        if same {
            self.scenario = Rc::clone(scenario);
        }
        same
    }

    /// Replaces the scenario, and returns whether its run is displayed immediately. If `keep_old_run` is set and
    /// the protocol and cluster size are unchanged, the old run stays displayed until the new one is complete.
    pub(super) fn replace_scenario(
        &mut self,
        scenario: Rc<Scenario>,
        horizon: Option<Time>,
        keep_old_run: bool,
    ) -> bool {
        let run = start_run(&scenario, horizon);
        self.is_extendable = horizon.is_some();
        let alike = run.spec().id == self.run.spec().id && run.rule().nodes() == self.run.rule().nodes();
        self.layout = Rc::new(scenario.layout());
        self.scenario = scenario;
        self.round.take();
        if keep_old_run && alike {
            self.pending_run = Some(run);
            return false;
        }
        (self.run, self.pending_run) = (run, None);
        self.progress = Progress::Running;
        self.refresh_frame();
        true
    }

    /// Extends a live run to `horizon`, unless it already ends after `at`. Returns whether it was extended.
    pub(super) fn maybe_extend(&mut self, at: Time, horizon: Time) -> bool {
        let run = self.pending_run.as_mut().unwrap_or(&mut self.run);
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
        trace.events_until(at) >= first_event_from(trace, at)
    }

    /// Returns whether the scenario refers to messages of the displayed run by number.
    pub(super) fn has_numbered_messages(&self) -> bool {
        self.scenario.has_numbered_messages() && self.pending_run.is_none()
    }

    /// Returns the scenario with message numbers replaced by names, or `None` if it has no [numbered
    /// messages](Self::has_numbered_messages).
    pub(super) fn scenario_with_message_names(&self) -> Option<Scenario> {
        self.has_numbered_messages().then(|| self.scenario.with_names(self.run.trace()))
    }

    /// Seeks towards `to`, as far as the replay limit for one call allows. Returns whether the target was reached.
    pub(super) fn seek_towards(&mut self, to: RunPosition) -> bool {
        let rest = self.intermediate_seek_target(to);
        self.run.seek(rest.unwrap_or(to));
        self.refresh_frame();
        rest.is_none()
    }

    /// Returns the event at which to interrupt a long seek, or `None` if `to` can be reached in one call. A run
    /// with large states has few checkpoints, so a seek may have to replay most of it.
    pub(super) fn intermediate_seek_target(&self, to: RunPosition) -> Option<RunPosition> {
        let trace = self.run.trace();
        let event = match to {
            RunPosition::Time(at) => trace.events_until(at),
            RunPosition::Event(event) => event.min(trace.events()),
        };
        let farthest = self.run.replays_from(to)? + replayed_events_max(&*self.run);
        (farthest < event).then_some(RunPosition::Event(farthest))
    }

    pub(super) fn refresh_frame(&mut self) {
        self.run.frame(&mut self.frame);
    }

    /// Returns the nearest event after `here` (or before it, unless `forward`) with a record that is at least as
    /// important as `least`. Violations and the start of the run also count.
    pub(super) fn find_adjacent_event(&self, here: u32, forward: bool, least: NoticeLevel) -> Option<u32> {
        let (trace, spec) = (self.run.trace(), self.run.spec());
        let filter = RecordFilter::of_notice(spec, least);
        // A change of role is reported by the rule that caused it.
        let counts =
            &mut |_, record: &Record| record.kind != RecordKind::Role && trace.notice(record, spec) >= least;
        let broken = self.run.violations().iter().map(|broken| broken.event);
        if forward {
            let found = trace.first(trace.records_until(here)..usize::MAX, &filter, counts);
            broken.filter(|event| *event > here).chain(found.map(|index| trace.event_of(index))).min()
        } else {
            let found = trace.last(0..trace.records_until(here.checked_sub(1)?), &filter, counts);
            let found = found.map_or(0, |index| trace.event_of(index));
            Some(broken.filter(|event| *event < here).fold(found, u32::max))
        }
    }

    /// Returns the time of the nearest event after `at` (or before it, unless `forward`) that is at least as
    /// important as `least`.
    pub(super) fn find_adjacent_event_time(
        &self,
        at: Time,
        forward: bool,
        least: NoticeLevel,
    ) -> Option<Time> {
        let trace = self.run.trace();
        // The events at exactly `at` are already displayed.
        let here = if forward { trace.events_until(at) } else { first_event_from(trace, at) };
        let event = self.find_adjacent_event(here, forward, least)?;
        let time = event_time(trace, event);
        (if forward { time > at } else { time < at }).then_some(time)
    }
}

/// Returns the time of an event, or 0 for the position before the first event.
pub(super) fn event_time(trace: &Trace, event: u32) -> Time {
    trace.event(event).first().map_or(Time(0), |record| record.at())
}

/// Returns the 1-based number of the first event at or after `at`.
fn first_event_from(trace: &Trace, at: Time) -> u32 {
    match at.0.checked_sub(1) {
        Some(before) => trace.events_until(Time(before)) + 1,
        None => 1,
    }
}
