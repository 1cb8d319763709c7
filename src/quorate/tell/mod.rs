//! The narrator, which chooses where playback pauses, which caption to show and for how long.
//!
//! A run can have dozens of events per second, so captions for all of them would be unreadable. Instead, the
//! narrator pauses at each new kind of notable event for long enough to read one caption. It skips kinds that it
//! has already narrated twice, but always narrates faults, their consequences and the end of the run. An author's
//! story replaces the generated captions. If the event for a story step does not occur, the narrator describes what
//! happened instead.

crate::model::translations!(crate::tell);

mod acts;
mod causes;
mod consequences;
mod failure;
mod pace;
mod plain;
mod poster;
mod row;
mod steps;
mod why;
mod won;

pub use causes::{Cause, causes};
pub use failure::{fill_failures, wrong_event, wrong_line};
pub use pace::{Reader, approach, hurry, reading_ms};
pub use poster::poster;
pub use why::{Topic, Why};
pub use won::{here, replayed_max, won};

use crate::model::late::{Functions, Late};
use crate::model::{Lang, NodeId, NodeSet, Notice, Spec, Stuck, Text, Time};
use crate::scenario::{Beat, Scenario, TOLD_MAX, Task, is_short, told};
use crate::sim::{
    Cluster, Detail, FaultSpec, FaultType, Frame, Intervention, Kind, MessageName, Moment, Record, Sieve,
    Trace,
};
use crate::view::{self, Caption};
use failure::FAILURES;
use std::collections::BTreeMap;

/// The maximum number of times that the narrator captions each kind of protocol event before it skips further
/// occurrences.
const TELLINGS: u32 = 2;
/// The maximum number of times that each kind of fault is narrated. Permanent faults are always narrated.
const FAULTS_MAX: u32 = 16;
/// If a run has fewer notable narration steps than this, each kind of ordinary protocol step is also narrated once.
const STOPS_LEAST: usize = 4;

const CHANGED: Text = text!("Replaying the run with your changes.");
const END: Text = text!("The run ends here.");

/// The narrator functions that are loaded lazily. The initial download does not need them, because it cannot load
/// real clusters or scripts, edit runs or check deadlines.
struct Later {
    steps: fn(&Scenario, &dyn Cluster, u32) -> Option<Vec<Stop>>,
    plain: fn(usize, &Scenario, &dyn Cluster, Lang) -> Option<Caption>,
    plain_outages: fn(&dyn Cluster, &[Stop]) -> Vec<Stop>,
    record: fn(&mut Caption, usize, &Scenario, &dyn Cluster, Lang),
    consequences: fn(&Scenario, &dyn Cluster, &[Stop]) -> Vec<Stop>,
    ending: fn(&mut Caption, &Scenario, &dyn Cluster, Lang),
    acts: fn(&[Intervention], &dyn Cluster) -> Vec<Stop>,
    missed: fn(&Stuck, &dyn Cluster, Lang) -> Caption,
}

impl Functions for Later {
    const TABLE: &'static Self = &Self {
        steps: |scenario, run, first| {
            row::stops(scenario, run, first).or_else(|| steps::steps(scenario, run, first))
        },
        plain: |place, scenario, run, lang| {
            let record = run.trace().records().get(place)?;
            let text = acts::sentence(record, run, lang)
                .or_else(|| plain::of_named_client(record, scenario, run, lang))
                .unwrap_or_else(|| plain::sentence(record, run, lang));
            let plain = |text| Caption { text, ..Caption::default() };
            Some(match scenario.script() {
                Some(_) => steps::caption(record, run, lang).unwrap_or_else(|| plain(text)),
                None => plain(consequences::with_plain_outages(text, place, run, lang)),
            })
        },
        plain_outages: consequences::plain_stops,
        record: |caption, index, scenario, run, lang| match row::is_row(scenario) {
            true => row::count_crashes(caption, &run.trace().records()[index], run, lang),
            false => consequences::add_to(caption, index, scenario, run, lang),
        },
        consequences: consequences::stops,
        ending: consequences::add_ending,
        acts: acts::stops,
        missed: view::of_missed,
    };
}

static LATER: Late<Later> = Late::empty();

/// Registers the narrator's lazily loaded functions. This is needed when the wasm is split into parts.
pub(crate) fn fill() {
    LATER.fill();
    view::commands::fill();
    crate::verdict::RunSummary::fill();
}

/// A point at which playback pauses to show a caption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stop {
    /// The simulated time of the step.
    pub at: Time,
    /// The index of the last event that is displayed at this step.
    pub event: u32,
    /// The subject of the caption.
    pub said: Said,
}

/// The subject of a narration step's caption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Said {
    /// The scenario's title, which is shown before anything happens.
    Title,
    /// The caption is the author's text for the step with this index in the scenario's story.
    Beat(usize),
    /// The caption describes the record with this index in the run's trace.
    Record(usize),
    /// The violation with this index in the run's list of violations.
    Broken(usize),
    /// A liveness property that missed its deadline, by its index in the run's list.
    Stuck(usize),
    /// A notice that the run restarts because the user has changed it.
    Changed,
    /// The trace record with this index, described without technical terms.
    Plain(usize),
    /// The end of the run.
    End,
}

impl Said {
    /// Returns the index of the story step, or `None` for any other subject.
    #[must_use]
    pub const fn beat(self) -> Option<usize> {
        if let Self::Beat(place) = self { Some(place) } else { None }
    }
}

/// The narration of a run, as an ordered list of steps.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tale {
    stops: Vec<Stop>,
    until: Time,
    /// Whether the story places steps between events, so that the event index alone does not identify a narration step.
    is_timed: bool,
}

impl Tale {
    /// Builds the narration for the part of a run that has been simulated. All captions are generated if there is
    /// no story, or if the run is too long for a story. Questions and goals are included only if `answers` is set.
    #[must_use]
    pub fn of(scenario: &Scenario, story: &[Beat], answers: bool, run: &dyn Cluster) -> Self {
        let at = scenario.start;
        let first = run.trace().events_until(at);
        let story = if is_short(run) { story } else { &[] };
        let is_told = |beat: &Beat| beat.task == Task::Listen || (answers && !beat.is_draft());
        let mut stops = beats(story, at, run);
        stops.retain(|stop| stop.said.beat().is_none_or(|beat| story.get(beat).is_some_and(is_told)));
        if story.is_empty() {
            stops.push(Stop { at, event: first, said: Said::Title });
            if let Some(steps) = LATER.get().and_then(|later| (later.steps)(scenario, run, first)) {
                stops.extend(steps);
                FAILURES.get().inspect(|late| (late.add_stops)(&mut stops, scenario, run));
                return Self::in_order(stops, run);
            }
        }
        // Events before the scenario's start time are not narrated, except for faults that are active from time zero.
        let is_start = at == Time(0) && story.is_empty();
        let mut own: Vec<Stop> =
            at_zero(run).filter(|_| is_start).map(|said| Stop { at, event: first, said }).collect();
        own.extend(events(run, first, Notice::Notable, TELLINGS));
        if own.len() < STOPS_LEAST {
            let notable = own.clone();
            own.extend(
                events(run, first, Notice::Step, 1).into_iter().filter(|stop| !notable.contains(stop)),
            );
        }
        let consequences =
            LATER.get().map(|later| (later.consequences)(scenario, run, &own)).unwrap_or_default();
        let (ending, consequences): (Vec<_>, _) =
            consequences.into_iter().partition(|stop| stop.said == Said::End);
        for stop in consequences.into_iter().filter(|stop| stop.event > first || is_start) {
            if own.iter().all(|known| known.said != stop.said) {
                own.push(Stop { event: stop.event.max(first), ..stop });
            }
        }
        own.extend(breaks(run).filter(|stop| stop.event > first).chain(ending));
        own.retain(|stop| is_wanted(story, &stops, stop));
        // A manual action is narrated before the other steps of the same event.
        let acts = LATER
            .get()
            .filter(|_| story.is_empty())
            .map(|later| (later.acts)(&run.plan().interventions, run));
        let mut acts = acts.unwrap_or_default();
        acts.retain(|stop| stop.event >= first);
        stops.extend(acts);
        // Story steps come before generated steps of the same event.
        stops.extend(own);
        FAILURES.get().inspect(|late| (late.add_stops)(&mut stops, scenario, run));
        Self { is_timed: story.iter().any(Beat::is_anchored), ..Self::in_order(stops, run) }
    }

    /// Builds a plain-language narration for a run that the user has changed to reach a goal. The story is omitted
    /// because it does not describe the changed run.
    #[must_use]
    pub fn plain(scenario: &Scenario, run: &dyn Cluster) -> Self {
        let at = scenario.start;
        let event = run.trace().events_until(at);
        let mut stops = vec![Stop { at, event, said: Said::Changed }];
        stops.extend(plain::plain(run, event));
        if let Some(later) = LATER.get().filter(|_| scenario.script().is_none()) {
            let outages = (later.plain_outages)(run, &stops);
            stops.splice(1..1, outages.into_iter().filter(|stop| stop.event > event));
        }
        stops.extend(breaks(run).filter(|stop| stop.event > event));
        Self::in_order(stops, run)
    }

    /// Adds a narration step for each of the user's manual actions.
    pub(crate) fn with_acts(mut self, acts: &[Intervention], run: &dyn Cluster) -> Self {
        for stop in LATER.get().map(|later| (later.acts)(acts, run)).unwrap_or_default() {
            // A manual action is narrated before the other steps of the same event.
            let place = self.stops.partition_point(|other| other.event < stop.event);
            if !self.stops.contains(&stop) {
                self.stops.insert(place, stop);
            }
        }
        self
    }

    /// Creates a narration by sorting the steps by event. The sort is stable.
    fn in_order(mut stops: Vec<Stop>, run: &dyn Cluster) -> Self {
        stops.sort_by_cached_key(|stop| u64::from(stop.event));
        Self { stops, until: run.computed(), is_timed: false }
    }

    /// Returns all narration steps in order.
    #[must_use]
    pub fn stops(&self) -> &[Stop] {
        &self.stops
    }

    /// Returns the time up to which the run had been simulated when the narration was built.
    #[must_use]
    pub const fn until(&self) -> Time {
        self.until
    }

    /// Returns the index of the latest narration step at or before `event`. If several steps share an event,
    /// returns the first of them.
    #[must_use]
    pub fn at(&self, event: u32) -> Option<usize> {
        self.at_moment((Time(u64::MAX), event))
    }

    /// Returns the index of the latest narration step at or before the playback position `now`, which is a time and
    /// an event number.
    pub(crate) fn at_moment(&self, now: (Time, u32)) -> Option<usize> {
        let order = |stop: &Stop| self.order((stop.at, stop.event));
        let last = self.stops.iter().map(order).rfind(|stop| *stop <= self.order(now))?;
        self.stops.iter().position(|stop| order(stop) == last)
    }

    /// Returns whether playback has moved past the narration step.
    pub(crate) fn is_past(&self, stop: &Stop, now: (Time, u32)) -> bool {
        self.order((stop.at, stop.event)) < self.order(now)
    }

    const fn order(&self, (at, event): (Time, u32)) -> (u32, Time) {
        (event, if self.is_timed { at } else { Time(0) })
    }
}

impl Stop {
    /// Returns the position in the run to display for this step. This is usually the step's time. If other events
    /// follow at the same time, it is the step's event, so that they are not shown yet.
    #[must_use]
    pub fn moment(&self, run: &dyn Cluster) -> Moment {
        let is_last = run.trace().events_until(self.at) == self.event;
        if is_last { Moment::Time(self.at) } else { Moment::Event(self.event) }
    }

    /// Returns the nodes that the author highlights in this story step. The set is empty for generated steps.
    #[must_use]
    pub fn show(&self, scenario: &Scenario) -> NodeSet {
        let beat = self.said.beat().and_then(|beat| scenario.story.get(beat));
        beat.map(|beat| beat.show).unwrap_or_default()
    }

    /// Like [`Self::story_highlights`], but returns the faulty node if this step reports a bug in a script.
    pub(crate) fn highlighted(&self, scenario: &Scenario, run: &dyn Cluster) -> NodeSet {
        FAILURES.get().and_then(|late| (late.nodes)(self, scenario, run)).unwrap_or(self.show(scenario))
    }

    /// Returns whether the nodes are highlighted because they took a faulty step, which is the only reason for
    /// highlighting outside a story.
    #[doc(hidden)]
    #[must_use]
    pub fn blames(&self, highlighted: NodeSet) -> bool {
        self.said.beat().is_none() && highlighted != NodeSet::EMPTY
    }

    /// Returns the message to which the author has anchored this step. The diagram must show it even if it is a
    /// heartbeat.
    #[doc(hidden)]
    #[must_use]
    pub fn message(&self, scenario: &Scenario, frame: &Frame) -> Option<MessageName> {
        let beats = scenario.story.get(..=self.said.beat()?).filter(|_| frame.at == self.at)?;
        beats.iter().rfind(|beat| beat.cue.is_some())?.message(frame)
    }

    /// Returns this step's caption, which has a main sentence and smaller text below it.
    #[must_use]
    pub fn caption(&self, scenario: &Scenario, run: &dyn Cluster, lang: Lang) -> Caption {
        if let Some(caption) = FAILURES.get().and_then(|late| (late.caption)(self, scenario, run, lang)) {
            return caption;
        }
        let plain = |text: &str, small: &str| Caption {
            text: text.to_owned(),
            small: small.to_owned(),
            ..Caption::default()
        };
        let authored = |text, small| plain(&scenario.quoted(text), &scenario.quoted(small));
        match self.said {
            Said::Title => {
                let title = scenario.title.get(lang);
                let name = if title.is_empty() { run.spec().name.get(lang) } else { title };
                authored(name, first_sentence(scenario.text.get(lang)))
            }
            Said::Beat(place) => scenario
                .story
                .get(place)
                .map(|beat| authored(beat.say.get(lang), beat.more.get(lang)))
                .unwrap_or_default(),
            Said::Record(place) => {
                let Some(record) = run.trace().records().get(place) else { return Caption::default() };
                let mut caption = view::of_record(record, run, lang);
                LATER.get().inspect(|later| (later.record)(&mut caption, place, scenario, run, lang));
                caption
            }
            Said::Broken(place) => {
                let broken = run.violations().get(place);
                let mut caption = broken.map(|broken| view::of_violation(broken, lang)).unwrap_or_default();
                // Next to a real cluster's results table, the property's statement would be mistaken for another
                // result.
                if scenario.cluster.is_some() {
                    caption.small = caption.alert.clone().unwrap_or_default();
                }
                caption
            }
            Said::Stuck(place) => {
                let missed = run.stuck().get(place).zip(LATER.get());
                missed.map(|(missed, later)| (later.missed)(missed, run, lang)).unwrap_or_default()
            }
            Said::Changed => plain(CHANGED.get(lang), ""),
            Said::Plain(place) => {
                LATER.get().and_then(|later| (later.plain)(place, scenario, run, lang)).unwrap_or_default()
            }
            Said::End => {
                let mut caption = plain(END.get(lang), "");
                LATER.get().inspect(|later| (later.ending)(&mut caption, scenario, run, lang));
                caption
            }
        }
    }
}

/// The first sentence of a text.
#[must_use]
pub fn first_sentence(text: &str) -> &str {
    let latin = text.find(". ").map(|end| end + 1);
    let chinese = text.find('。').map(|end| end + '。'.len_utf8());
    let end = [latin, chinese].into_iter().flatten().min().unwrap_or(text.len());
    text.get(..end).unwrap_or(text)
}

fn beats(story: &[Beat], start: Time, run: &dyn Cluster) -> Vec<Stop> {
    let places = told(story, start, run).into_iter().enumerate();
    let stop = |(beat, place): (usize, Option<crate::scenario::Told>)| {
        place.map(|place| Stop { at: place.at, event: place.event, said: Said::Beat(beat) })
    };
    places.filter_map(stop).collect()
}

/// Returns whether an automatically generated caption should be kept. If the author wrote a story, generated
/// captions only replace story steps whose events did not occur in the run. Draft story steps do not count as
/// missing.
fn is_wanted(story: &[Beat], told: &[Stop], own: &Stop) -> bool {
    if story.is_empty() {
        return true;
    }
    if told.iter().any(|stop| stop.event == own.event) {
        return false;
    }
    let place = |stop: &Stop| stop.said.beat().unwrap_or(0);
    let before = told.iter().rfind(|stop| stop.event <= own.event).map_or(0, |stop| place(stop) + 1);
    let after = told.iter().find(|stop| stop.event > own.event).map_or(story.len(), place);
    story.get(before..after).is_some_and(|missing| !missing.iter().all(Beat::is_draft))
}

/// Returns caption subjects for the faults that begin at time zero.
fn at_zero(run: &dyn Cluster) -> impl Iterator<Item = Said> {
    let records = run.trace().records().iter().take_while(|record| record.at() == Time(0));
    let is_fault = |(_, record): &(usize, &Record)| {
        matches!(record.kind, Kind::Crash | Kind::Pause | Kind::Fault) && view::has_sentence(record, run)
    };
    records.enumerate().filter(is_fault).take(FAULTS_MAX as usize).map(|(place, _)| Said::Record(place))
}

/// Returns narration steps for safety violations and missed deadlines.
fn breaks(run: &dyn Cluster) -> impl Iterator<Item = Stop> {
    let broken = run.violations().iter().enumerate();
    let broken =
        broken.map(|(place, broken)| Stop { at: broken.at, event: broken.event, said: Said::Broken(place) });
    let stuck = run.stuck().iter().enumerate();
    broken.chain(stuck.map(|(place, stuck)| Stop {
        at: stuck.at,
        event: run.trace().events_until(stuck.at),
        said: Said::Stuck(place),
    }))
}

/// Returns narration steps for the events after `first` whose importance is at least `notice_min`. Each kind of
/// event is narrated up to `narrations_per_kind` times. Ordinary protocol steps are narrated only shortly after
/// `first`.
fn events(run: &dyn Cluster, first: u32, least: Notice, tellings: u32) -> Vec<Stop> {
    let (trace, spec) = (run.trace(), run.spec());
    let mut often: BTreeMap<(u8, u8), u32> = BTreeMap::new();
    let is_start = first == trace.events_until(Time(0));
    let mut begun: Vec<bool> = run.faults().iter().map(|fault| is_start && fault.from == Time(0)).collect();
    let mut stops: Vec<Stop> = Vec::new();
    // Track which rules still need narration, because a long run repeats the others millions of times.
    let all_wanted = || spec.rules.iter().map(|rule| rule.notice >= least).collect::<Vec<bool>>();
    let (mut wanted, mut splits) = (all_wanted(), 0);
    let mut from = trace.records_until(first);
    let soon = from + TOLD_MAX;
    loop {
        let kinds = [Kind::Boot, Kind::Crash, Kind::Pause, Kind::Resume, Kind::Fault, Kind::Change];
        let rules = wanted.iter().zip(0..=u8::MAX).filter(|(is_wanted, _)| **is_wanted);
        let sieve = rules.fold(Sieve::of(&kinds), |sieve, (_, code)| sieve.and(Kind::Because, code));
        let Some(place) = trace.first(from..usize::MAX, &sieve, &mut |_, record| view::speaks(record)) else {
            return stops;
        };
        let record = &trace.records()[place];
        from = place + 1;
        if let Detail::Fault { which, opens } = record.detail() {
            // Do not narrate the end of a fault that began before the displayed part of the run.
            let is_known =
                begun.get_mut(which).is_some_and(|is_open| std::mem::replace(is_open, opens) != opens);
            if !is_known || (0..begun.len()).any(|open| begun[open] && hides(run, open, which)) {
                continue;
            }
            // Events after a partition are worth narrating, even if the same kinds were narrated before.
            let kind = run.faults().get(which).map(|fault| &fault.kind);
            if opens && splits < TELLINGS && matches!(kind, Some(FaultType::Partition { .. })) {
                splits += 1;
                often.clear();
                wanted = all_wanted();
            }
        }
        let told = often.entry(record.sort()).or_default();
        *told += 1;
        let is_notable = trace.notice(record, spec) == Notice::Notable;
        if let Some(rule) = record.rule().filter(|_| *told > tellings || place >= soon && !is_notable) {
            wanted[usize::from(rule.code)] = false;
            continue;
        }
        let (at, event) = (record.at(), trace.event_of(place));
        // Narrate every notable protocol step of an event, but at most one ordinary step.
        let is_new = is_notable || stops.last().is_none_or(|stop| stop.event != event);
        if is_new && (*told <= FAULTS_MAX || lasts(run, record)) && view::has_sentence(record, run) {
            stops.push(Stop { at, event, said: Said::Record(place) });
        }
    }
}

/// Whether a record is the beginning of a fault that never ends.
fn lasts(run: &dyn Cluster, record: &Record) -> bool {
    let faults = run.faults();
    if let Detail::Fault { which, .. } = record.detail() {
        return faults.get(which).is_some_and(|fault| fault.until.is_none());
    }
    let is_own =
        |fault: &FaultSpec| matches!(fault.kind, FaultType::Crash { node, .. } if node == record.node);
    record.kind == Kind::Crash
        && faults.iter().any(|fault| is_own(fault) && (fault.from, fault.until) == (record.at(), None))
}

/// Returns whether the fault at index `open` is a partition that already severs all links that the fault at index
/// `which` cuts. In that case, the start and end of the cut have no effect.
fn hides(run: &dyn Cluster, open: usize, which: usize) -> bool {
    let kind = |place: usize| run.faults().get(place).map(|fault| &fault.kind);
    let (Some(FaultType::Partition { groups }), Some(FaultType::Cut { from, to })) =
        (kind(open), kind(which))
    else {
        return false;
    };
    view::sides(groups, run.rule().nodes()).all(|side| side.and(*from).is_empty() || side.and(*to).is_empty())
}

/// Returns the record of the node's last role change before the given trace index, or `None` if the node is down.
fn role_before(trace: &Trace, node: NodeId, place: usize) -> Option<&Record> {
    let last = trace.last(0..place, &Sieve::of(&[Kind::Role, Kind::Crash]).at(node), &mut |_, _| true)?;
    Some(&trace.records()[last]).filter(|record| record.kind == Kind::Role)
}

/// Returns the prominence of the role that a node takes in `record` (higher for leaders), or 0 if the record is not
/// a role change.
fn rank(spec: &Spec, record: &Record) -> u8 {
    record.role().and_then(|role| spec.roles.get(usize::from(role))).map_or(0, |role| role.rank)
}

/// Returns the arrival and send records of the message that triggered `event`, or `None` if no message triggered it.
fn arrival(trace: &Trace, event: u32) -> Option<(Record, Record)> {
    let record = *trace.event(event).iter().find(|record| record.kind == Kind::Arrive)?;
    Some((record, *trace.sending(&record)?))
}

#[cfg(test)]
mod tests;
