//! The narrator: chooses the moments of a run that are told, their sentences, and how long each stays.
//!
//! Problem: in a run in which forty things happen within a second, captions would only flicker. Idea: the
//! narrator stops at each new kind of notable event, says a sentence and waits until it can have been read.
//! Kinds that were told twice are passed quickly, but faults, their consequences and the end are always told. An author's story replaces the narrator's own sentences; if
//! the event of a beat does not happen, the narrator tells what happened instead.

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

/// The number of times that each kind of event is told.
const TELLINGS: u32 = 2;
/// The same for each kind of fault. One that never ends is always told.
const FAULTS_MAX: u32 = 16;
/// If there are fewer notable stops than this, each kind of ordinary step is told once as well.
const STOPS_LEAST: usize = 4;

const CHANGED: Text = text!("Replaying the run with your changes.");
const END: Text = text!("The run ends here.");

/// What the first download does without: it reads no cluster or script, changes no run, and checks no deadline.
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

/// Lets the narrator tell everything in a page that is split into parts.
pub(crate) fn fill() {
    LATER.fill();
    view::commands::fill();
    crate::verdict::RunSummary::fill();
}

/// A moment at which the run pauses for a sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stop {
    /// The time.
    pub at: Time,
    /// The last event on show, by its index in the run.
    pub event: u32,
    /// The subject of the sentence.
    pub said: Said,
}

/// The subject of a stop's sentence. All places are indices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Said {
    /// The scenario, before anything happens.
    Title,
    /// A beat of the story.
    Beat(usize),
    /// A record of the trace.
    Record(usize),
    /// A violated property, in the run's list.
    Broken(usize),
    /// A property that did not come true in time, in the run's list.
    Stuck(usize),
    /// The run was changed by the reader and starts again.
    Changed,
    /// A record of the trace, described without technical terms.
    Plain(usize),
    /// The end of the run.
    End,
}

impl Said {
    /// The index of the story's beat, if it is one.
    #[must_use]
    pub const fn beat(self) -> Option<usize> {
        if let Self::Beat(place) = self { Some(place) } else { None }
    }
}

/// All stops of a run, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tale {
    stops: Vec<Stop>,
    until: Time,
    /// Whether the story places steps between events, so that the event alone does not determine the stop.
    is_timed: bool,
}

impl Tale {
    /// The tale of a scenario's run, as far as it is computed. Without a story, or if the run is too long for
    /// one, the narrator tells it alone. Questions and goals are left out unless the reader `answers` them.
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
        // Events before the first moment shown are not told, except for what a run begins with.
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
        // A manual action is told before what else its event has.
        let acts = LATER
            .get()
            .filter(|_| story.is_empty())
            .map(|later| (later.acts)(&run.plan().interventions, run));
        let mut acts = acts.unwrap_or_default();
        acts.retain(|stop| stop.event >= first);
        stops.extend(acts);
        // Beats come first, also of several stops at the same event.
        stops.extend(own);
        FAILURES.get().inspect(|late| (late.add_stops)(&mut stops, scenario, run));
        Self { is_timed: story.iter().any(Beat::is_anchored), ..Self::in_order(stops, run) }
    }

    /// The tale of a run that was changed to reach a goal. The story does not describe such a run, so it is
    /// told without the story, and without technical terms.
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

    /// Adds a stop for each of the reader's own manual actions.
    pub(crate) fn with_acts(mut self, acts: &[Intervention], run: &dyn Cluster) -> Self {
        for stop in LATER.get().map(|later| (later.acts)(acts, run)).unwrap_or_default() {
            // It is told before what else its event has.
            let place = self.stops.partition_point(|other| other.event < stop.event);
            if !self.stops.contains(&stop) {
                self.stops.insert(place, stop);
            }
        }
        self
    }

    /// Sorts the stops of a run by event. Stops at the same event stay in their order.
    fn in_order(mut stops: Vec<Stop>, run: &dyn Cluster) -> Self {
        stops.sort_by_cached_key(|stop| u64::from(stop.event));
        Self { stops, until: run.computed(), is_timed: false }
    }

    /// All stops, in order.
    #[must_use]
    pub fn stops(&self) -> &[Stop] {
        &self.stops
    }

    /// The time up to which the run was computed when the tale was made.
    #[must_use]
    pub const fn until(&self) -> Time {
        self.until
    }

    /// The index of the stop to tell at an event: the last one up to it. If several belong to the same event,
    /// the first of them.
    #[must_use]
    pub fn at(&self, event: u32) -> Option<usize> {
        self.at_moment((Time(u64::MAX), event))
    }

    /// Like [`Self::at`], but skips steps that are placed at a later time.
    pub(crate) fn at_moment(&self, now: (Time, u32)) -> Option<usize> {
        let order = |stop: &Stop| self.order((stop.at, stop.event));
        let last = self.stops.iter().map(order).rfind(|stop| *stop <= self.order(now))?;
        self.stops.iter().position(|stop| order(stop) == last)
    }

    /// Whether the run has moved beyond a stop.
    pub(crate) fn is_past(&self, stop: &Stop, now: (Time, u32)) -> bool {
        self.order((stop.at, stop.event)) < self.order(now)
    }

    const fn order(&self, (at, event): (Time, u32)) -> (u32, Time) {
        (event, if self.is_timed { at } else { Time(0) })
    }
}

impl Stop {
    /// The moment to show for this stop. Usually that is its time; if other events follow at the same time,
    /// it is the event itself, so that they are not shown yet.
    #[must_use]
    pub fn moment(&self, run: &dyn Cluster) -> Moment {
        let is_last = run.trace().events_until(self.at) == self.event;
        if is_last { Moment::Time(self.at) } else { Moment::Event(self.event) }
    }

    /// The nodes that the author's beat is about; empty for other stops.
    #[must_use]
    pub fn show(&self, scenario: &Scenario) -> NodeSet {
        let beat = self.said.beat().and_then(|beat| scenario.story.get(beat));
        beat.map(|beat| beat.show).unwrap_or_default()
    }

    /// Like [`Self::show`], but also the node of the step that went wrong in a script.
    pub(crate) fn highlighted(&self, scenario: &Scenario, run: &dyn Cluster) -> NodeSet {
        FAILURES.get().and_then(|late| (late.nodes)(self, scenario, run)).unwrap_or(self.show(scenario))
    }

    /// Whether the highlighted nodes took a wrong step. Outside a story, nodes are highlighted for no other reason.
    #[doc(hidden)]
    #[must_use]
    pub fn blames(&self, highlighted: NodeSet) -> bool {
        self.said.beat().is_none() && highlighted != NodeSet::EMPTY
    }

    /// The message at which the author has placed this step, which the diagram must show even if it is a heartbeat.
    #[doc(hidden)]
    #[must_use]
    pub fn message(&self, scenario: &Scenario, frame: &Frame) -> Option<MessageName> {
        let beats = scenario.story.get(..=self.said.beat()?).filter(|_| frame.at == self.at)?;
        beats.iter().rfind(|beat| beat.cue.is_some())?.message(frame)
    }

    /// The sentence, and the smaller text below it.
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
                // Beside a table of what holds, the property's statement would read as one more answer.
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

/// Whether the narrator's own stop is needed in a story: only between two told beats if a beat between them
/// is missing from the run. Beats that are still being written do not count as missing.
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

/// The faults with which a run begins.
fn at_zero(run: &dyn Cluster) -> impl Iterator<Item = Said> {
    let records = run.trace().records().iter().take_while(|record| record.at() == Time(0));
    let is_fault = |(_, record): &(usize, &Record)| {
        matches!(record.kind, Kind::Crash | Kind::Pause | Kind::Fault) && view::has_sentence(record, run)
    };
    records.enumerate().filter(is_fault).take(FAULTS_MAX as usize).map(|(place, _)| Said::Record(place))
}

/// Stops for violations and for properties that did not come true in time.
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

/// Stops for events with at least this notice after the event `first`. Each kind of event is told `tellings`
/// times. Ordinary steps are only told soon after that event.
fn events(run: &dyn Cluster, first: u32, least: Notice, tellings: u32) -> Vec<Stop> {
    let (trace, spec) = (run.trace(), run.spec());
    let mut often: BTreeMap<(u8, u8), u32> = BTreeMap::new();
    let is_start = first == trace.events_until(Time(0));
    let mut begun: Vec<bool> = run.faults().iter().map(|fault| is_start && fault.from == Time(0)).collect();
    let mut stops: Vec<Stop> = Vec::new();
    // The rules that are still looked for. A long run repeats the others millions of times.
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
            // Ends of faults that began before the first moment shown are not told.
            let is_known =
                begun.get_mut(which).is_some_and(|is_open| std::mem::replace(is_open, opens) != opens);
            if !is_known || (0..begun.len()).any(|open| begun[open] && hides(run, open, which)) {
                continue;
            }
            // What follows a split is news, even if the same kinds of events were told before.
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
        // An event may have several notable steps, but one ordinary step stands for the others.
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

/// Whether the fault with the index `open` is a partition that severs all links of the cut with the index `which`. The
/// beginning and the end of that cut then change nothing.
fn hides(run: &dyn Cluster, open: usize, which: usize) -> bool {
    let kind = |place: usize| run.faults().get(place).map(|fault| &fault.kind);
    let (Some(FaultType::Partition { groups }), Some(FaultType::Cut { from, to })) =
        (kind(open), kind(which))
    else {
        return false;
    };
    view::sides(groups, run.rule().nodes()).all(|side| side.and(*from).is_empty() || side.and(*to).is_empty())
}

/// The record in which a node took the role that it has before a place of the trace; `None` if it is down.
fn role_before(trace: &Trace, node: NodeId, place: usize) -> Option<&Record> {
    let last = trace.last(0..place, &Sieve::of(&[Kind::Role, Kind::Crash]).at(node), &mut |_, _| true)?;
    Some(&trace.records()[last]).filter(|record| record.kind == Kind::Role)
}

/// The rank of the role that a node takes; 0 if the record says something else.
fn rank(spec: &Spec, record: &Record) -> u8 {
    record.role().and_then(|role| spec.roles.get(usize::from(role))).map_or(0, |role| role.rank)
}

/// The record of the message's arrival with which an event begins, and the record of its sending; `None` if
/// it begins otherwise.
fn arrival(trace: &Trace, event: u32) -> Option<(Record, Record)> {
    let record = *trace.event(event).iter().find(|record| record.kind == Kind::Arrive)?;
    Some((record, *trace.sending(&record)?))
}

#[cfg(test)]
mod tests;
