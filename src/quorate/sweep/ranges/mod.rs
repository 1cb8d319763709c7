//! Divides the values of a parameter into ranges whose runs have the same kind of outcome.
//!
//! A crash at 300 ms can have a different effect than a crash at 310 ms, and evenly spaced samples miss such narrow
//! windows. However, moving a fault mostly matters when it crosses an event. The search therefore tries the times
//! just before and after every request, reply, commit and replication at the affected nodes, starting nearest to
//! the current value. Values beyond the reach of the run budget stay unexamined. Any remaining budget goes to
//! routine events and then to the widest gaps. Gaps are sampled only until half of the budget is used, unless a run
//! is unsafe. Wherever two neighbouring values differ in outcome, the boundary is bisected down to the microsecond.

mod checkpoints;
mod samples;

use crate::explain::{self, RunFact, configuration_facts, facts};
use crate::model::{Lang, MessageTone, NodeSet, OutageCause, Span, Time, said};
use crate::scenario::{LocalizedText, Parameter, Scenario};
use crate::sim::{Progress, Record, RecordKind, SimulatedRun};
use crate::verdict::{RunOutcome, RunSummary, ServiceStatus, WorstMoment};
use checkpoints::SharedCheckpoints;
use samples::{RunClassification, SampledValues, common_facts};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The simulation work per call to [`RangeSearch::advance`], in the units of [`SimulatedRun::advance`].
const WORK_PER_SLICE: u32 = 512;
/// The smaller amount of work per call for the first run, which records checkpoints between calls, and for scripts,
/// whose steps can be slow.
const WORK_PER_SHORT_SLICE: u32 = 16;
/// The number of simulation runs that bisecting the boundaries between outcome ranges may use, beyond twice the
/// search's `run_budget`.
const EXTRA_BISECTION_RUNS: usize = 200;

/// A range of parameter values whose runs have the same kind of outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutcomeRange {
    /// The parameter values that this range covers, such as fault times in µs.
    pub values: RangeInclusive<u64>,
    /// The outcome of the runs in this range. It is undecided if the range has not been examined.
    pub outcome: RunOutcome,
    /// A short label for what distinguishes the runs in this range, such as a lost write or an outage.
    pub label: LocalizedText,
    /// A description of everything that the runs in this range have in common.
    pub description: LocalizedText,
    /// The CSS class for the range's colour.
    pub color_class: &'static str,
    /// Whether the search has tried all relevant values in this range.
    pub is_examined: bool,
    /// The observation about the runs (such as an outage) that `label` describes, and the observations that hold
    /// for every run in the range.
    label_and_shared_facts: (Option<RunFact>, Vec<RunFact>),
}

impl OutcomeRange {
    /// The label in a word or two, for a narrow range.
    #[must_use]
    pub fn short_label(&self, lang: Lang) -> String {
        match &self.label_and_shared_facts.0 {
            None if self.is_examined && self.outcome != RunOutcome::Undecided => Some(said!(lang, "OK")),
            kind => kind.as_ref().map(|kind| kind.short_label(lang)),
        }
        .unwrap_or_else(|| self.label.get(lang).to_owned())
    }

    /// Returns whether this range has been examined and has either a different outcome from `other`, or a label
    /// that does not apply to `other`.
    #[must_use]
    pub fn differs_from(&self, other: &Self) -> bool {
        let is_shared =
            self.label_and_shared_facts.0.as_ref().map_or(other.label_and_shared_facts.0.is_none(), |kind| {
                other.label_and_shared_facts.1.contains(kind)
            });
        self.is_examined && (self.outcome != other.outcome || !is_shared)
    }
}

/// An incremental search that divides a parameter's values into ranges by outcome.
pub struct RangeSearch {
    scenario: Scenario,
    parameter: Parameter,
    range: RangeInclusive<u64>,
    current_value: u64,
    /// The maximum number of parameter values to simulate, excluding the runs that bisect the boundaries between
    /// ranges.
    run_budget: usize,
    /// The times in µs at and just after each event of the initial run. Moving the fault past one of them may
    /// change the outcome.
    event_times: BTreeSet<u64>,
    /// A stack of the parameter values to simulate first, such as fault times next to requests and commits.
    pending_priority_values: Vec<u64>,
    /// A stack of the fault times next to routine events, such as heartbeats. They are simulated after
    /// `pending_priority_values`.
    pending_low_priority_values: Vec<u64>,
    /// Whether the protocol guarantees all its safety properties in this scenario.
    is_safety_guaranteed: bool,
    samples: SampledValues,
    checkpoints: Option<SharedCheckpoints>,
    current_run: Option<(u64, Box<dyn SimulatedRun>)>,
    /// Whether the current run is the initial run, which only collects event times.
    is_collecting_event_times: bool,
}

impl RangeSearch {
    /// Starts a search, or returns `None` if the range is empty or either bound is invalid for the parameter.
    #[must_use]
    pub fn new(
        scenario: &Scenario,
        parameter: Parameter,
        range: RangeInclusive<u64>,
        run_budget: usize,
    ) -> Option<Self> {
        let (scenario, (least, most)) =
            (scenario.without_second_run().without_annotations(), range.clone().into_inner());
        parameter.with(&scenario, least).filter(|_| least <= most)?;
        let current_value = parameter.value(&scenario)?.clamp(least, most);
        // The run with the latest fault time contains all events that an earlier fault could interrupt. If the end
        // is varied, it stays within the run, because the checks of a permanent fault cannot be copied once it begins.
        let is_end = matches!(parameter, Parameter::End(_));
        let last = if is_end { scenario.duration.0.clamp(least, most) } else { most };
        let latest = parameter.with(&scenario, last)?;
        let current_run = Some((last, latest.run()));
        let checkpoints = parameter.fault().and_then(|_| SharedCheckpoints::new(latest, Time(last)));
        let (
            event_times,
            pending_priority_values,
            pending_low_priority_values,
            samples,
            is_safety_guaranteed,
        ) = Default::default();
        Some(Self {
            scenario,
            parameter,
            range,
            current_value,
            run_budget,
            event_times,
            pending_priority_values,
            pending_low_priority_values,
            is_safety_guaranteed,
            samples,
            checkpoints,
            current_run,
            is_collecting_event_times: true,
        })
    }

    /// Performs one slice of work, and returns whether any work remains.
    pub fn advance(&mut self) -> bool {
        let Some((value, mut run)) = self.current_run.take().or_else(|| self.start_next()) else {
            return false;
        };
        let slice = if self.is_collecting_event_times || self.scenario.has_script() {
            WORK_PER_SHORT_SLICE
        } else {
            WORK_PER_SLICE
        };
        if ServiceStatus::advance_run_and_check(&mut *run, slice) == Progress::Running {
            if let Some(checkpoints) = self.checkpoints.as_mut().filter(|_| self.is_collecting_event_times) {
                checkpoints.record(&mut *run);
            }
            self.current_run = Some((value, run));
        } else if std::mem::take(&mut self.is_collecting_event_times) {
            self.choose_values_to_try(&*run);
        } else {
            self.samples.insert(value, self.classify_run(value, &*run));
        }
        true
    }

    /// Starts a simulation for the next untried parameter value. Returns the value and its run, or `None` if the
    /// search is finished.
    fn start_next(&mut self) -> Option<(u64, Box<dyn SimulatedRun>)> {
        let value = self.next_value()?;
        let scenario = self.parameter.with(&self.scenario, value)?;
        let mut run = scenario.run();
        run.thin_checkpoints();
        if let Some(checkpoints) = &mut self.checkpoints {
            checkpoints.fast_forward(&mut *run, Time(value));
        }
        Some((value, run))
    }

    /// Returns the fraction of the planned values that have been tried.
    #[must_use]
    pub fn progress(&self) -> f64 {
        let events =
            self.samples.len() + self.pending_priority_values.len() + self.pending_low_priority_values.len();
        let planned = if self.is_safety_guaranteed { events } else { events.max(self.run_budget / 2) };
        (self.samples.len() as f64 / planned.min(self.run_budget).max(1) as f64).min(0.99)
    }

    /// Whether the starting state violates an invariant with this value, so that a run says nothing about the protocol.
    fn has_invalid_starting_state(&self, value: u64) -> bool {
        self.scenario.has_starting_state()
            && self.parameter.with(&self.scenario, value).is_some_and(|varied| !varied.is_runnable())
    }

    fn classify_run(&self, value: u64, run: &dyn SimulatedRun) -> RunClassification {
        if self.has_invalid_starting_state(value) {
            return (RunOutcome::Undecided, Vec::new());
        }
        let summary = &*RunSummary::of(run);
        let since = match self.parameter {
            Parameter::Fault(_) | Parameter::Start(_) => Time(value),
            Parameter::End(_) => self.parameter.fault_in(&self.scenario).map_or(Time(0), |fault| fault.from),
            Parameter::Weight(_) | Parameter::Threshold(_) | Parameter::Setting(_) => Time(0),
        };
        let mut all: Vec<RunFact> = facts(summary, since).into_iter().map(|(fact, _)| fact).collect();
        if self.parameter.fault().is_none() {
            let Scenario { sites, arbiters, .. } = &self.scenario;
            let peak = sites.first().and_then(|_| WorstMoment::from_run(run, summary));
            let available = peak.map(|peak| peak.available_sites(sites, *arbiters));
            all.extend(
                available.filter(|some| (1..sites.len()).contains(&some.len())).map(RunFact::AvailableSites),
            );
            all.extend(configuration_facts(&summary.configuration));
        }
        let mut kinds: Vec<RunFact> = all.iter().filter_map(RunFact::kind).collect();
        // Whether the faults of this run leave a quorum is what a weight decides.
        let mut causes = summary.outages.iter().flat_map(|outage| &outage.phases).map(|phase| phase.cause);
        if self.parameter.fault().is_none() && causes.any(|cause| matches!(cause, OutageCause::NoQuorum(_))) {
            kinds.push(RunFact::Outage(Some((Span(0), OutageCause::NoQuorum(None)))));
        }
        // For a weight, the fact that one crash stops the cluster is more informative than an outage or a retry.
        kinds.sort_by_cached_key(|kind| match () {
            () if *kind == RunFact::Outage(None) => u64::MAX,
            () if *kind == RunFact::CrashesTolerated(0) => RunFact::EndsInOutage(true).traits().rank as u64,
            () => kind.traits().rank as u64,
        });
        (summary.verdict.outcome(), kinds)
    }

    /// Chooses the parameter values to simulate. Fault times are taken from the events of the initial `run`.
    fn choose_values_to_try(&mut self, run: &dyn SimulatedRun) {
        let (mut relevant, mut routine) =
            (BTreeSet::from([*self.range.start(), self.current_value, *self.range.end()]), BTreeSet::new());
        match self.parameter.fault() {
            None if matches!(self.parameter, Parameter::Setting(_)) => {
                // A setting can have billions of values, so each value tried is 10% above the previous one.
                let values = std::iter::successors(Some(*self.range.start()), |value| {
                    value.checked_add((value / 10).max(1))
                });
                relevant.extend(values.take_while(|value| value <= self.range.end()));
            }
            None => relevant.extend(self.range.clone()),
            Some(fault) => {
                let faults = self
                    .scenario
                    .fault_group_range(fault)
                    .filter_map(|index| self.scenario.faults.get(index));
                let affected = faults
                    .fold(NodeSet::EMPTY, |all, one| all.or(one.kind.affected_nodes(run.rule().nodes())));
                let moved = self
                    .parameter
                    .fault_in(&self.scenario)
                    .filter(|_| self.parameter == Parameter::Fault(fault));
                let length = moved.and_then(|moved| Some(moved.until? - moved.from));
                for record in run.trace().records() {
                    // A fault precedes other events in the same microsecond, so the boundary lies just after an event.
                    let around = [record.at().0, record.at().0 + 1];
                    self.event_times.extend(around);
                    if is_relevant_to_fault_timing(record, affected, run) {
                        relevant.extend(around);
                    } else if affected.contains(record.node) || affected.contains(record.peer) {
                        routine.insert(around[1]);
                    }
                    // When a whole fault is moved, its end also crosses the other faults.
                    if let Some(length) = length.filter(|_| record.kind == RecordKind::Fault) {
                        relevant.extend(around.map(|at| at.saturating_sub(length.0)));
                    }
                }
            }
        }
        let nearest_last = |values: BTreeSet<u64>| {
            let mut values: Vec<u64> = values.range(self.range.clone()).copied().collect();
            values.sort_by_cached_key(|value| u64::MAX - value.abs_diff(self.current_value));
            values
        };
        (self.pending_priority_values, self.pending_low_priority_values) =
            (nearest_last(relevant), nearest_last(routine));
        self.is_safety_guaranteed =
            run.standings().iter().all(|standing| standing.guaranteed) && !self.scenario.has_script();
    }

    fn next_value(&mut self) -> Option<u64> {
        while self.samples.len() < self.run_budget.max(1) {
            let Some(value) = self
                .pending_priority_values
                .pop()
                .or_else(|| self.pending_low_priority_values.pop())
                .or_else(|| self.value_in_widest_gap())
            else {
                break;
            };
            if !self.samples.contains(value) {
                return Some(value);
            }
        }
        // If the budget runs out, the remaining boundaries stay unexamined.
        let groups =
            if self.samples.len() < self.run_budget.saturating_mul(2).saturating_add(EXTRA_BISECTION_RUNS) {
                self.samples.labelled_ranges()
            } else {
                Vec::new()
            };
        let mut boundaries = groups.windows(2).map(|pair| (*pair[0].0.end(), *pair[1].0.start()));
        let Some((low, high)) = boundaries.find(|(low, high)| high - low > 1) else {
            // Races after the fault ends do not show up as events in other runs, so finding them needs extra samples.
            let is_repaired =
                self.parameter.fault_in(&self.scenario).is_some_and(|fault| fault.until.is_some());
            let has_tries =
                self.pending_priority_values.is_empty() && self.samples.len() / 2 < self.run_budget;
            return self.value_in_widest_gap().filter(|_| is_repaired && has_tries);
        };
        let events: Vec<u64> = self.event_times.range(low + 1..high).copied().collect();
        Some(events.get(events.len() / 2).copied().unwrap_or(low.midpoint(high)))
    }

    /// Returns a parameter value (a whole millisecond) in the widest untested gap, but only if an unsafe run has
    /// been found or is still possible.
    fn value_in_widest_gap(&self) -> Option<u64> {
        let may_be_unsafe = !self.is_safety_guaranteed && self.samples.len() < self.run_budget / 2;
        if may_be_unsafe || self.samples.has_unsafe_run() { self.samples.widest_gap_midpoint() } else { None }
    }

    /// Returns the ranges in ascending order. They cover all values, even if the search has not finished.
    #[must_use]
    pub fn ranges(&self) -> Vec<OutcomeRange> {
        let layout = self.scenario.layout();
        let named =
            |text: &dyn Fn(Lang) -> String| LocalizedText::each(|lang| layout.names(lang).apply(&text(lang)));
        let unexamined = |values: RangeInclusive<u64>| OutcomeRange {
            values,
            outcome: RunOutcome::Undecided,
            label: named(&|lang| said!(lang, "not tested")),
            description: named(&|lang| {
                said!(lang, "These values were not tested, so any outcome is possible.")
            }),
            color_class: "tone-unknown",
            is_examined: false,
            label_and_shared_facts: (None, Vec::new()),
        };
        let (mut ranges, mut next) = (Vec::new(), *self.range.start());
        for (values, outcome, label) in self.samples.labelled_ranges() {
            ranges.extend((next < *values.start()).then(|| unexamined(next..=values.start() - 1)));
            next = values.end() + 1;
            if self.has_invalid_starting_state(*values.start()) {
                ranges.push(OutcomeRange {
                    label: named(&|lang| said!(lang, "impossible starting state")),
                    description: named(&|lang| {
                        said!(lang, "With these values, the starting state violates an invariant.")
                    }),
                    is_examined: true,
                    ..unexamined(values)
                });
                continue;
            }
            let samples = self.samples.results_in_range(values.clone());
            // A range has the colour of its worst run, so that no label makes it look better than it is.
            let tones = samples.clone().flat_map(|(_, kinds)| kinds).map(|kind| kind.traits().tone);
            let tone = tones.fold(explain::Tone::Good, Ord::max);
            let main = label.cloned();
            let label = |lang: Lang| match label {
                None => self.uneventful_label(lang),
                Some(kind @ RunFact::Result(_)) if outcome == RunOutcome::Stuck => {
                    said!(lang, "{result}, then the cluster is stuck", result = kind.label(lang))
                }
                Some(kind) => kind.label(lang),
            };
            let common = common_facts(samples);
            let description = |lang: Lang| {
                let kinds = common.iter().map(|kind| kind.label(lang));
                let mut all: Vec<String> =
                    if common.is_empty() { vec![label(lang)] } else { kinds.collect() };
                all.extend(
                    (outcome == RunOutcome::Fine)
                        .then(|| said!(lang, "no lost write or violation was found")),
                );
                said!(lang, "In these runs: {facts}.", facts = all.join(lang.marks().semicolon))
            };
            ranges.push(OutcomeRange {
                values,
                outcome,
                label: named(&label),
                description: named(&description),
                color_class: tone.class(),
                is_examined: true,
                label_and_shared_facts: (main, common.clone()),
            });
        }
        ranges.extend((next <= *self.range.end()).then(|| unexamined(next..=*self.range.end())));
        ranges
    }

    /// The label of runs in which nothing of note happens.
    fn uneventful_label(&self, lang: Lang) -> String {
        match self.parameter.fault() {
            _ if self.scenario.clients.is_empty() && self.scenario.manual_actions.is_empty() => {
                said!(lang, "no failure was found")
            }
            Some(_) => said!(lang, "no later request fails"),
            None => said!(lang, "no request fails"),
        }
    }
}

/// Returns whether moving a fault past this record is likely to matter. This is true of faults and new leaders. At
/// the `affected` nodes, it is also true of requests, replies, commits, disk writes, role changes and non-routine
/// messages.
fn is_relevant_to_fault_timing(record: &Record, affected: NodeSet, run: &dyn SimulatedRun) -> bool {
    if record.kind == RecordKind::Fault || record.leads() {
        return true;
    }
    let message = run.trace().sending(record).and_then(Record::sends);
    let tone =
        message.and_then(|message| run.spec().messages.get(usize::from(message.code))).map(|word| word.tone);
    let is_step = matches!(
        record.kind,
        RecordKind::Call
            | RecordKind::Return
            | RecordKind::Unheard
            | RecordKind::Decide
            | RecordKind::Written
            | RecordKind::Role
    );
    (is_step || tone.is_some_and(|tone| tone != MessageTone::Routine))
        && (affected.contains(record.node) || affected.contains(record.peer))
}
