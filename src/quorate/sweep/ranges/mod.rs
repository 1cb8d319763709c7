//! Divides the values of a parameter into ranges whose runs have the same kind of outcome.
//!
//! A crash has another effect at 300 ms than at 310 ms, and an even sweep steps over such windows. However, moving a fault
//! mostly matters when it passes an event. So the search tries the times just before and after every request, reply, commit
//! and replication at the affected nodes, nearest to the present value first. Values beyond the last that it has tries for
//! are not examined. Tries that are left go to routine events, and then to the widest gaps; only up to half of all tries, unless a run is unsafe. Wherever two neighbours differ, the
//! border between them is bisected down to the microsecond.

mod checkpoints;
mod samples;

use crate::explain::{self, Fact, configuration_facts, facts};
use crate::model::{Lang, NodeSet, Time, Tone, said};
use crate::scenario::{Parameter, Scenario, Words};
use crate::sim::{Cluster, Kind, Progress, Record};
use crate::verdict::{Outcome, Peak, RunSummary, Service};
use checkpoints::Checkpoints;
use samples::{Sample, Samples, shared};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// The work between two returns of [`RangeSearch::advance`], in the unit of [`Cluster::advance`].
const SLICE: u32 = 512;
/// The same for the first run, in which checkpoints are recorded between slices, and for a script, whose steps can be slow.
const SHORT_SLICE: u32 = 16;
/// Borders get as many tries as the search itself, and these besides.
const BORDER_TRIES: usize = 200;

/// Neighbouring values whose runs have the same kind of outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct OutcomeRange {
    /// The first and the last value.
    pub values: RangeInclusive<u64>,
    /// The outcome of its runs; undecided if it is not examined.
    pub outcome: Outcome,
    /// The most important thing that sets it apart, in a few words.
    pub label: Words,
    /// All that its runs have in common.
    pub description: Words,
    /// The CSS class for its colour.
    pub tone: &'static str,
    /// Whether the search has tried all relevant values in it.
    pub is_examined: bool,
    /// The kind of fact that its label names, and the kinds that all its runs have.
    kinds: (Option<Fact>, Vec<Fact>),
}

impl OutcomeRange {
    /// The label in a word or two, for a narrow range.
    #[doc(hidden)]
    #[must_use]
    pub fn short_label(&self, lang: Lang) -> String {
        match &self.kinds.0 {
            None if self.is_examined && self.outcome != Outcome::Undecided => Some(said!(lang, "OK")),
            kind => kind.as_ref().and_then(|kind| kind.short_label(lang)),
        }
        .unwrap_or_else(|| self.label.get(lang).to_owned())
    }

    /// Whether it has another outcome than `other`, or a label that is not true of `other` as well.
    #[doc(hidden)]
    #[must_use]
    pub fn differs_from(&self, other: &Self) -> bool {
        let is_shared =
            self.kinds.0.as_ref().map_or(other.kinds.0.is_none(), |kind| other.kinds.1.contains(kind));
        self.is_examined && (self.outcome != other.outcome || !is_shared)
    }
}

/// A search for the ranges, which is carried out in slices.
pub struct RangeSearch {
    scenario: Scenario,
    parameter: Parameter,
    range: RangeInclusive<u64>,
    present: u64,
    /// The most values that are tried, besides those that locate borders.
    tries: usize,
    /// The values at which a fault passes an event.
    events: BTreeSet<u64>,
    /// The relevant values that are still to be tried, the next one last.
    relevant: Vec<u64>,
    /// The same for routine events.
    routine: Vec<u64>,
    /// Whether the protocol guarantees all its safety properties in this scenario.
    is_guaranteed: bool,
    samples: Samples,
    checkpoints: Option<Checkpoints>,
    running: Option<(u64, Box<dyn Cluster>)>,
    /// Whether the run in progress only serves to find the events.
    is_planning: bool,
}

impl RangeSearch {
    /// Begins a search; `None` if the range is empty, or one of its ends is no value of the parameter.
    #[must_use]
    pub fn new(
        scenario: &Scenario,
        parameter: Parameter,
        range: RangeInclusive<u64>,
        tries: usize,
    ) -> Option<Self> {
        let (scenario, (least, most)) = (scenario.alone().unsaid(), range.clone().into_inner());
        parameter.with(&scenario, least).filter(|_| least <= most)?;
        let present = parameter.value(&scenario)?.clamp(least, most);
        // The run with the latest value has the events that an earlier fault would meet.
        let latest = parameter.with(&scenario, most)?;
        let (running, start) =
            (Some((most, latest.run())), parameter.fault_in(&latest).map(|fault| fault.from));
        let checkpoints = start.and_then(|start| Checkpoints::new(latest, start));
        let (events, relevant, routine, samples, is_guaranteed) = Default::default();
        Some(Self {
            scenario,
            parameter,
            range,
            present,
            tries,
            events,
            relevant,
            routine,
            is_guaranteed,
            samples,
            checkpoints,
            running,
            is_planning: true,
        })
    }

    /// Computes a little, and returns whether there is more to do.
    pub fn advance(&mut self) -> bool {
        let Some((value, mut run)) = self.running.take().or_else(|| self.start_next()) else { return false };
        let slice = if self.is_planning || self.scenario.has_script() { SHORT_SLICE } else { SLICE };
        if Service::advance_with(&mut *run, slice) == Progress::Running {
            if let Some(checkpoints) = self.checkpoints.as_mut().filter(|_| self.is_planning) {
                checkpoints.record(&mut *run);
            }
            self.running = Some((value, run));
        } else if std::mem::take(&mut self.is_planning) {
            self.plan(&*run);
        } else {
            self.samples.insert(value, self.sample(value, &*run));
        }
        true
    }

    /// Starts the run for the next value.
    fn start_next(&mut self) -> Option<(u64, Box<dyn Cluster>)> {
        let value = self.next_value()?;
        let scenario = self.parameter.with(&self.scenario, value)?;
        let mut run = scenario.run();
        run.thin_checkpoints();
        if let Some((checkpoints, fault)) = self.checkpoints.as_mut().zip(self.parameter.fault_in(&scenario))
        {
            checkpoints.fast_forward(&mut *run, fault.from);
        }
        Some((value, run))
    }

    /// The share of the planned values that have been tried.
    #[must_use]
    pub fn progress(&self) -> f64 {
        let events = self.samples.len() + self.relevant.len() + self.routine.len();
        let planned = if self.is_guaranteed { events } else { events.max(self.tries / 2) };
        (self.samples.len() as f64 / planned.min(self.tries).max(1) as f64).min(0.99)
    }

    /// Whether the starting state violates an invariant with this value, so that a run says nothing about the protocol.
    fn is_impossible(&self, value: u64) -> bool {
        self.scenario.has_state()
            && self.parameter.with(&self.scenario, value).is_some_and(|varied| !varied.is_runnable())
    }

    fn sample(&self, value: u64, run: &dyn Cluster) -> Sample {
        if self.is_impossible(value) {
            return (Outcome::Undecided, Vec::new());
        }
        let summary = &*RunSummary::of(run);
        let since = match self.parameter {
            Parameter::Fault(_) | Parameter::Start(_) => Time(value),
            Parameter::End(_) => self.parameter.fault_in(&self.scenario).map_or(Time(0), |fault| fault.from),
            Parameter::Weight(_) | Parameter::Threshold(_) | Parameter::Setting(_) => Time(0),
        };
        let mut all: Vec<Fact> = facts(summary, since).into_iter().map(|(fact, _)| fact).collect();
        if self.parameter.fault().is_none() {
            let Scenario { sites, arbiters, .. } = &self.scenario;
            let peak = sites.first().and_then(|_| Peak::of(run, summary));
            let available = peak.map(|peak| peak.sites(sites, *arbiters));
            all.extend(
                available.filter(|some| (1..sites.len()).contains(&some.len())).map(Fact::AvailableSites),
            );
            all.extend(configuration_facts(&summary.configuration));
        }
        let mut kinds: Vec<Fact> = all.iter().filter_map(Fact::kind).collect();
        // An outage or a retry says less about a weight than that one crash stops the cluster.
        kinds.sort_by_cached_key(|kind| match () {
            () if matches!(kind, Fact::Outage(_)) => u64::MAX,
            () if *kind == Fact::CrashesTolerated(0) => Fact::EndsInOutage(true).traits().rank as u64,
            () => kind.traits().rank as u64,
        });
        (summary.verdict.outcome(), kinds)
    }

    /// Chooses the values to try.
    fn plan(&mut self, run: &dyn Cluster) {
        let (mut relevant, mut routine) =
            (BTreeSet::from([*self.range.start(), self.present, *self.range.end()]), BTreeSet::new());
        match self.parameter.fault() {
            None if matches!(self.parameter, Parameter::Setting(_)) => {
                // A setting can have billions of values, so each try is a tenth above the last.
                let values = std::iter::successors(Some(*self.range.start()), |value| {
                    value.checked_add((value / 10).max(1))
                });
                relevant.extend(values.take_while(|value| value <= self.range.end()));
            }
            None => relevant.extend(self.range.clone()),
            Some(fault) => {
                let faults =
                    self.scenario.together(fault).filter_map(|index| self.scenario.fault_spec(index));
                let affected = faults
                    .fold(NodeSet::EMPTY, |all, one| all.or(one.kind.affected_nodes(run.rule().nodes())));
                let moved = self
                    .parameter
                    .fault_in(&self.scenario)
                    .filter(|_| self.parameter == Parameter::Fault(fault));
                let length = moved.and_then(|moved| Some(moved.until? - moved.from));
                for record in run.trace().records() {
                    // A fault comes first among the events of its microsecond, so the border lies just after an event.
                    let around = [record.at().0, record.at().0 + 1];
                    self.events.extend(around);
                    if is_relevant(record, affected, run) {
                        relevant.extend(around);
                    } else if affected.contains(record.node) || affected.contains(record.peer) {
                        routine.insert(around[1]);
                    }
                    // The end of a fault that is moved passes the other faults too.
                    if let Some(length) = length.filter(|_| record.kind == Kind::Fault) {
                        relevant.extend(around.map(|at| at.saturating_sub(length.0)));
                    }
                }
            }
        }
        let nearest_last = |values: BTreeSet<u64>| {
            let mut values: Vec<u64> = values.range(self.range.clone()).copied().collect();
            values.sort_by_cached_key(|value| u64::MAX - value.abs_diff(self.present));
            values
        };
        (self.relevant, self.routine) = (nearest_last(relevant), nearest_last(routine));
        self.is_guaranteed =
            run.standings().iter().all(|standing| standing.promised) && !self.scenario.has_script();
    }

    fn next_value(&mut self) -> Option<u64> {
        while self.samples.len() < self.tries.max(1) {
            let Some(value) =
                self.relevant.pop().or_else(|| self.routine.pop()).or_else(|| self.widest_gap())
            else {
                break;
            };
            if !self.samples.contains(value) {
                return Some(value);
            }
        }
        // Borders that are not located stay unexamined.
        let groups = if self.samples.len() < self.tries.saturating_mul(2).saturating_add(BORDER_TRIES) {
            self.samples.groups()
        } else {
            Vec::new()
        };
        let mut borders = groups.windows(2).map(|pair| (*pair[0].0.end(), *pair[1].0.start()));
        let Some((low, high)) = borders.find(|(low, high)| high - low > 1) else {
            // No event of another run shows the races after a repair, so they take further tries.
            let is_repaired =
                self.parameter.fault_in(&self.scenario).is_some_and(|fault| fault.until.is_some());
            let has_tries = self.relevant.is_empty() && self.samples.len() / 2 < self.tries;
            return self.widest_gap().filter(|_| is_repaired && has_tries);
        };
        let events: Vec<u64> = self.events.range(low + 1..high).copied().collect();
        Some(events.get(events.len() / 2).copied().unwrap_or(low.midpoint(high)))
    }

    /// A whole millisecond in the widest gap between two runs, if there is reason to expect an unsafe one.
    fn widest_gap(&self) -> Option<u64> {
        let may_be_unsafe = !self.is_guaranteed && self.samples.len() < self.tries / 2;
        if may_be_unsafe || self.samples.has_unsafe() { self.samples.widest_gap() } else { None }
    }

    /// The ranges in order. They cover all values, also if the search is not over.
    #[must_use]
    pub fn ranges(&self) -> Vec<OutcomeRange> {
        let layout = self.scenario.layout();
        let named = |text: &dyn Fn(Lang) -> String| Words::each(|lang| layout.names(lang).apply(&text(lang)));
        let unexamined = |values: RangeInclusive<u64>| OutcomeRange {
            values,
            outcome: Outcome::Undecided,
            label: named(&|lang| said!(lang, "not tested")),
            description: named(&|lang| {
                said!(lang, "These values were not tested, so any outcome is possible.")
            }),
            tone: "tone-unknown",
            is_examined: false,
            kinds: (None, Vec::new()),
        };
        let (mut ranges, mut next) = (Vec::new(), *self.range.start());
        for (values, outcome, label) in self.samples.groups() {
            ranges.extend((next < *values.start()).then(|| unexamined(next..=values.start() - 1)));
            next = values.end() + 1;
            if self.is_impossible(*values.start()) {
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
            let samples = self.samples.within(values.clone());
            // The label explains the colour, but only a range without any trouble is green.
            let tones = samples.clone().flat_map(|(_, kinds)| kinds).map(|kind| kind.traits().tone);
            let least = tones.fold(explain::Tone::Good, Ord::max).min(explain::Tone::Plain);
            let tone = label.map_or(least, |kind| kind.traits().tone.max(least));
            let main = label.cloned();
            let label = |lang: Lang| label.map_or_else(|| self.undisturbed(lang), |kind| kind.label(lang));
            let common = shared(samples);
            let description = |lang: Lang| {
                let kinds = common.iter().map(|kind| kind.label(lang));
                let mut all: Vec<String> =
                    if common.is_empty() { vec![label(lang)] } else { kinds.collect() };
                all.extend(
                    (outcome == Outcome::Fine).then(|| said!(lang, "no lost write or violation was found")),
                );
                said!(lang, "In these runs: {facts}.", facts = all.join(lang.marks().semicolon))
            };
            ranges.push(OutcomeRange {
                values,
                outcome,
                label: named(&label),
                description: named(&description),
                tone: tone.class(),
                is_examined: true,
                kinds: (main, common.clone()),
            });
        }
        ranges.extend((next <= *self.range.end()).then(|| unexamined(next..=*self.range.end())));
        ranges
    }

    /// The label of runs in which nothing of note happens.
    fn undisturbed(&self, lang: Lang) -> String {
        match self.parameter.fault() {
            _ if self.scenario.clients.is_empty() && self.scenario.interventions.is_empty() => {
                said!(lang, "no failure was found")
            }
            Some(_) => said!(lang, "no later request fails"),
            None => said!(lang, "no request fails"),
        }
    }
}

/// Whether a record is another fault or a change of role, or else a request, a reply, a commit, a disk write or a message that is
/// not routine at one of the `affected` nodes.
fn is_relevant(record: &Record, affected: NodeSet, run: &dyn Cluster) -> bool {
    if record.kind == Kind::Fault || record.leads() {
        return true;
    }
    let message = run.trace().sending(record).and_then(Record::sends);
    let tone =
        message.and_then(|message| run.spec().messages.get(usize::from(message.code))).map(|word| word.tone);
    let is_step = matches!(
        record.kind,
        Kind::Call | Kind::Return | Kind::Unheard | Kind::Decide | Kind::Written | Kind::Role
    );
    (is_step || tone.is_some_and(|tone| tone != Tone::Routine))
        && (affected.contains(record.node) || affected.contains(record.peer))
}
