//! The narrator, which chooses where playback pauses, which caption to show and for how long.
//!
//! A run can have dozens of events per second, so captions for all of them would be unreadable. Instead, the
//! narrator pauses at each new kind of notable event for long enough to read one caption. It skips kinds that it
//! has already narrated twice, but always narrates faults, their consequences and the end of the run. An author's
//! story replaces the generated captions. If the event for a story step does not occur, the narrator describes what
//! happened instead.

crate::model::translations!(crate::tell);

mod causes;
mod completed_quorum;
mod consequences;
mod failure;
mod manual_actions;
mod pace;
mod plain;
mod poster;
mod row;
mod steps;
mod why;

pub use crate::wording::first_sentence;
pub use causes::{CausalStep, causes};
#[cfg(feature = "cli")]
pub(crate) use consequences::narrated_outages;
pub use failure::{faulty_event, faulty_event_and_line, register_script_failure_narrator};
pub use pace::{Reader, reading_ms};
pub(crate) use pace::{current_position, fast_forward_speed, replayed_events_max, slowdown_start};
pub use poster::poster;
pub use why::{ExplanationTopic, TopicExplanation};

use crate::model::late::{FunctionTable, LazyTable};
use crate::model::{Lang, MissedDeadline, NodeId, NodeSet, NoticeLevel, Spec, Text, Time};
use crate::scenario::{ReaderTask, Scenario, StoryStep, TOLD_MAX, is_short, locate_story_steps};
use crate::sim::{
    Fault, FaultKind, Frame, ManualAction, MessageName, Record, RecordDetail, RecordFilter, RecordKind,
    RunPosition, SimulatedRun, Trace,
};
use crate::view::{self, Caption};
use failure::SCRIPT_FAILURE_NARRATOR;
use std::collections::BTreeMap;

/// The maximum number of times that the narrator captions each kind of protocol event before it skips further
/// occurrences.
const NARRATIONS_PER_EVENT_KIND: u32 = 2;
/// The maximum number of times that each kind of fault is narrated. Permanent faults are always narrated.
const FAULTS_MAX: u32 = 16;
/// If a run has fewer notable narration steps than this, each kind of ordinary protocol step is also narrated once.
const NOTABLE_STEPS_MIN: usize = 4;
/// The kinds of fault records that can have a caption.
const FAULT_RECORD_KINDS: [RecordKind; 6] = [
    RecordKind::Boot,
    RecordKind::Crash,
    RecordKind::Pause,
    RecordKind::Resume,
    RecordKind::Fault,
    RecordKind::Change,
];

const REPLAY_CAPTION: Text = text!("Replaying the run with your changes.");
const END_CAPTION: Text = text!("The run ends here.");

/// The narrator functions that are loaded lazily. The initial download does not need them, because it cannot load
/// real clusters or scripts, edit runs or check deadlines.
struct LazyNarratorFunctions {
    table_row_or_script_test_steps: fn(&Scenario, &dyn SimulatedRun, u32) -> Option<Vec<NarrationStep>>,
    plain_caption: fn(usize, &Scenario, &dyn SimulatedRun, Lang) -> Option<Caption>,
    plain_outage_steps: fn(&dyn SimulatedRun, &[NarrationStep]) -> Vec<NarrationStep>,
    extend_record_caption: fn(&mut Caption, usize, &Scenario, &dyn SimulatedRun, Lang),
    consequence_steps: fn(&Scenario, &dyn SimulatedRun, &[NarrationStep]) -> Vec<NarrationStep>,
    extend_final_caption: fn(&mut Caption, &Scenario, &dyn SimulatedRun, Lang),
    manual_action_steps: fn(&[ManualAction], &dyn SimulatedRun) -> Vec<NarrationStep>,
    missed_deadline_caption: fn(&MissedDeadline, &dyn SimulatedRun, Lang) -> Caption,
}

impl FunctionTable for LazyNarratorFunctions {
    const TABLE: &'static Self = &Self {
        table_row_or_script_test_steps: |scenario, run, first| {
            row::table_row_steps(scenario, run, first)
                .or_else(|| steps::script_test_steps(scenario, run, first))
        },
        plain_caption: |place, scenario, run, lang| {
            let record = run.trace().records().get(place)?;
            let text = manual_actions::describe_action(record, run, lang)
                .or_else(|| plain::describe_named_client_record(record, scenario, run, lang))
                .unwrap_or_else(|| plain::describe_record(record, run, lang));
            let plain = |text| Caption { text, ..Caption::default() };
            Some(match scenario.script() {
                Some(_) => steps::script_step_caption(record, run, lang).unwrap_or_else(|| plain(text)),
                None => plain(consequences::append_plain_outage_notes(text, place, run, lang)),
            })
        },
        plain_outage_steps: consequences::plain_outage_steps,
        extend_record_caption: |caption, index, scenario, run, lang| match row::is_table_row_scenario(
            scenario,
        ) {
            true => row::describe_simultaneous_crashes(caption, &run.trace().records()[index], run, lang),
            false => consequences::extend_caption(caption, index, scenario, run, lang),
        },
        consequence_steps: consequences::narration_steps,
        extend_final_caption: consequences::extend_final_caption,
        manual_action_steps: manual_actions::narration_steps,
        missed_deadline_caption: view::missed_deadline_caption,
    };
}

static LAZY_NARRATOR: LazyTable<LazyNarratorFunctions> = LazyTable::empty();

/// Registers the narrator's lazily loaded functions. This is needed when the wasm is split into parts.
pub(crate) fn register_lazy_functions() {
    LAZY_NARRATOR.register();
    view::commands::register_command_lookup();
    crate::verdict::RunSummary::register_lazy_fn();
}

/// A point at which playback pauses to show a caption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NarrationStep {
    /// The simulated time of the step.
    pub at: Time,
    /// The index of the last event that is displayed at this step.
    pub event: u32,
    /// The subject of the caption.
    pub said: NarrationSubject,
}

/// The subject of a narration step's caption.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NarrationSubject {
    /// The scenario's title, which is shown before anything happens.
    Title,
    /// The caption is the author's text for the step with this index in the scenario's story.
    StoryStep(usize),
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

impl NarrationSubject {
    /// Returns the index of the story step, or `None` for any other subject.
    #[must_use]
    pub const fn story_step_index(self) -> Option<usize> {
        if let Self::StoryStep(place) = self { Some(place) } else { None }
    }
}

/// The narration of a run, as an ordered list of steps.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Narration {
    steps: Vec<NarrationStep>,
    computed_until: Time,
    /// Whether the story places steps between events, so that the event index alone does not identify a narration step.
    has_timed_steps: bool,
}

impl Narration {
    /// Builds the narration for the part of a run that has been simulated. All captions are generated if there is
    /// no story, or if the run is too long for a story. Questions and goals are included only if `answers` is set.
    #[must_use]
    pub fn of(scenario: &Scenario, story: &[StoryStep], answers: bool, run: &dyn SimulatedRun) -> Self {
        let at = scenario.start;
        let first = run.trace().events_until(at);
        let story = if is_short(run) { story } else { &[] };
        let is_narrated = |story_step: &StoryStep| {
            story_step.task == ReaderTask::Listen || (answers && !story_step.is_draft())
        };
        let mut stops = steps_from_story(story, at, run);
        stops.retain(|step| {
            step.said
                .story_step_index()
                .is_none_or(|story_step| story.get(story_step).is_some_and(is_narrated))
        });
        if story.is_empty() {
            stops.push(NarrationStep { at, event: first, said: NarrationSubject::Title });
            if let Some(steps) = LAZY_NARRATOR
                .get()
                .and_then(|lazy| (lazy.table_row_or_script_test_steps)(scenario, run, first))
            {
                stops.extend(steps);
                SCRIPT_FAILURE_NARRATOR
                    .get()
                    .inspect(|late| (late.add_failure_steps)(&mut stops, scenario, run));
                return Self::from_unsorted_steps(stops, run);
            }
        }
        // Events before the scenario's start time are not narrated, except for faults that are active from time zero.
        let is_start = at == Time(0) && story.is_empty();
        let mut generated: Vec<NarrationStep> = initial_faults(run)
            .filter(|_| is_start)
            .map(|said| NarrationStep { at, event: first, said })
            .collect();
        generated.extend(steps_for_events(run, first, NoticeLevel::Notable, NARRATIONS_PER_EVENT_KIND));
        if generated.len() < NOTABLE_STEPS_MIN {
            let notable = generated.clone();
            generated.extend(
                steps_for_events(run, first, NoticeLevel::Step, 1)
                    .into_iter()
                    .filter(|step| !notable.contains(step)),
            );
        }
        let consequences = LAZY_NARRATOR
            .get()
            .map(|lazy| (lazy.consequence_steps)(scenario, run, &generated))
            .unwrap_or_default();
        let (ending, consequences): (Vec<_>, _) =
            consequences.into_iter().partition(|step| step.said == NarrationSubject::End);
        for step in consequences.into_iter().filter(|step| step.event > first || is_start) {
            if generated.iter().all(|known| known.said != step.said) {
                generated.push(NarrationStep { event: step.event.max(first), ..step });
            }
        }
        generated.extend(violation_steps(run).filter(|step| step.event > first).chain(ending));
        generated.retain(|step| needs_generated_step(story, &stops, step));
        // A manual action is narrated before the other steps of the same event.
        let actions = LAZY_NARRATOR
            .get()
            .filter(|_| story.is_empty())
            .map(|lazy| (lazy.manual_action_steps)(&run.plan().manual_actions, run));
        let mut actions = actions.unwrap_or_default();
        actions.retain(|step| step.event >= first);
        stops.extend(actions);
        // Story steps come before generated steps of the same event.
        stops.extend(generated);
        SCRIPT_FAILURE_NARRATOR.get().inspect(|late| (late.add_failure_steps)(&mut stops, scenario, run));
        Self {
            has_timed_steps: story.iter().any(StoryStep::is_anchored),
            ..Self::from_unsorted_steps(stops, run)
        }
    }

    /// Builds a plain-language narration for a run that the user has changed to reach a goal. The story is omitted
    /// because it does not describe the changed run.
    #[must_use]
    pub fn plain(scenario: &Scenario, run: &dyn SimulatedRun) -> Self {
        let at = scenario.start;
        let event = run.trace().events_until(at);
        let mut stops = vec![NarrationStep { at, event, said: NarrationSubject::Changed }];
        stops.extend(plain::plain_language_steps(run, event));
        if let Some(lazy) = LAZY_NARRATOR.get().filter(|_| scenario.script().is_none()) {
            let outages = (lazy.plain_outage_steps)(run, &stops);
            stops.splice(1..1, outages.into_iter().filter(|step| step.event > event));
        }
        stops.extend(violation_steps(run).filter(|step| step.event > event));
        Self::from_unsorted_steps(stops, run)
    }

    /// Adds a narration step for each of the user's manual actions.
    pub(crate) fn with_manual_actions(mut self, actions: &[ManualAction], run: &dyn SimulatedRun) -> Self {
        for step in
            LAZY_NARRATOR.get().map(|lazy| (lazy.manual_action_steps)(actions, run)).unwrap_or_default()
        {
            // A manual action is narrated before the other steps of the same event.
            let place = self.steps.partition_point(|other| other.event < step.event);
            if !self.steps.contains(&step) {
                self.steps.insert(place, step);
            }
        }
        self
    }

    /// Adds the title as a step at `start` if the first caption comes later, so that no caption is shown before its time.
    pub(crate) fn with_opening(mut self, start: Time, run: &dyn SimulatedRun) -> Self {
        if self.steps.first().is_some_and(|first| first.at > start) {
            let event = run.trace().events_until(start);
            self.steps.insert(0, NarrationStep { at: start, event, said: NarrationSubject::Title });
        }
        self
    }

    /// Creates a narration by sorting the steps by event. The sort is stable.
    fn from_unsorted_steps(mut steps: Vec<NarrationStep>, run: &dyn SimulatedRun) -> Self {
        steps.sort_by_cached_key(|step| u64::from(step.event));
        Self { steps, computed_until: run.computed(), has_timed_steps: false }
    }

    /// Returns all narration steps in order.
    #[must_use]
    pub fn steps(&self) -> &[NarrationStep] {
        &self.steps
    }

    /// Returns the time up to which the run had been simulated when the narration was built.
    #[must_use]
    pub(crate) const fn until(&self) -> Time {
        self.computed_until
    }

    /// Returns the index of the latest narration step at or before the playback position `now`, which is a time and
    /// an event number.
    pub(crate) fn step_index_at(&self, now: (Time, u32)) -> Option<usize> {
        let order = |step: &NarrationStep| self.sort_key((step.at, step.event));
        let last = self.steps.iter().map(order).rfind(|step| *step <= self.sort_key(now))?;
        self.steps.iter().position(|step| order(step) == last)
    }

    /// Returns whether playback has moved past the narration step.
    pub(crate) fn is_past(&self, step: &NarrationStep, now: (Time, u32)) -> bool {
        self.sort_key((step.at, step.event)) < self.sort_key(now)
    }

    const fn sort_key(&self, (at, event): (Time, u32)) -> (u32, Time) {
        (event, if self.has_timed_steps { at } else { Time(0) })
    }
}

impl NarrationStep {
    /// Creates a step at the time and event of the record at `index`.
    fn at_record(trace: &Trace, index: usize, subject: fn(usize) -> NarrationSubject) -> Self {
        Self { at: trace.records()[index].at(), event: trace.event_of(index), said: subject(index) }
    }

    /// Returns the position in the run to display for this step. This is usually the step's time. If other events
    /// follow at the same time, it is the step's event, so that they are not shown yet.
    #[must_use]
    pub fn moment(&self, run: &dyn SimulatedRun) -> RunPosition {
        let is_last = run.trace().events_until(self.at) == self.event;
        if is_last { RunPosition::Time(self.at) } else { RunPosition::Event(self.event) }
    }

    /// Returns the nodes that the author highlights in this story step. The set is empty for generated steps.
    #[must_use]
    pub fn story_highlights(&self, scenario: &Scenario) -> NodeSet {
        let story_step = self.said.story_step_index().and_then(|story_step| scenario.story.get(story_step));
        story_step.map(|story_step| story_step.show).unwrap_or_default()
    }

    /// Like [`Self::story_highlights`], but returns the faulty node if this step reports a bug in a script.
    pub(crate) fn highlighted_nodes(&self, scenario: &Scenario, run: &dyn SimulatedRun) -> NodeSet {
        SCRIPT_FAILURE_NARRATOR
            .get()
            .and_then(|late| (late.blamed_nodes)(self, scenario, run))
            .unwrap_or(self.story_highlights(scenario))
    }

    /// Returns whether the nodes are highlighted because they took a faulty step, which is the only reason for
    /// highlighting outside a story.
    #[must_use]
    pub fn blames_highlighted_nodes(&self, highlighted: NodeSet) -> bool {
        self.said.story_step_index().is_none() && highlighted != NodeSet::EMPTY
    }

    /// Returns the message to which the author has anchored this step. The diagram must show it even if it is a
    /// heartbeat.
    #[must_use]
    pub fn anchor_message(&self, scenario: &Scenario, frame: &Frame) -> Option<MessageName> {
        let story_steps =
            scenario.story.get(..=self.said.story_step_index()?).filter(|_| frame.at == self.at)?;
        story_steps.iter().rfind(|story_step| story_step.trigger.is_some())?.anchored_message(frame)
    }

    /// Returns this step's caption, which has a main sentence and smaller text below it.
    #[must_use]
    pub fn caption(&self, scenario: &Scenario, run: &dyn SimulatedRun, lang: Lang) -> Caption {
        if let Some(caption) =
            SCRIPT_FAILURE_NARRATOR.get().and_then(|late| (late.caption)(self, scenario, run, lang))
        {
            return caption;
        }
        let plain = |text: &str, small: &str| Caption {
            text: text.to_owned(),
            small: small.to_owned(),
            ..Caption::default()
        };
        let authored = |text: &str, small: &str| {
            plain(&scenario.mark_as_authored(text), &scenario.mark_as_authored(small))
        };
        match self.said {
            NarrationSubject::Title => {
                let title = scenario.title.get(lang);
                let name = if title.is_empty() { run.spec().name.get(lang) } else { title };
                authored(name, first_sentence(scenario.text.get(lang)))
            }
            NarrationSubject::StoryStep(place) => scenario
                .story
                .get(place)
                .map(|story_step| {
                    let caption = story_step.say.get(lang);
                    // The note is part of the main line, because a small screen omits the second.
                    let noted = scenario
                        .is_outdated
                        .then(|| crate::model::said!(lang, "Before the run was changed: {caption}", caption));
                    authored(noted.as_deref().unwrap_or(caption), story_step.more.get(lang))
                })
                .unwrap_or_default(),
            NarrationSubject::Record(place) => {
                let Some(record) = run.trace().records().get(place) else { return Caption::default() };
                let mut caption = view::record_caption(record, run, lang);
                LAZY_NARRATOR
                    .get()
                    .inspect(|lazy| (lazy.extend_record_caption)(&mut caption, place, scenario, run, lang));
                caption
            }
            NarrationSubject::Broken(place) => {
                let broken = run.violations().get(place);
                let mut caption =
                    broken.map(|broken| view::violation_caption(broken, lang)).unwrap_or_default();
                // Next to a real cluster's results table, the property's statement would be mistaken for another
                // result.
                if scenario.cluster.is_some() {
                    caption.small = caption.alert.clone().unwrap_or_default();
                }
                caption
            }
            NarrationSubject::Stuck(place) => {
                let missed = run.stuck().get(place).zip(LAZY_NARRATOR.get());
                missed
                    .map(|(missed, lazy)| (lazy.missed_deadline_caption)(missed, run, lang))
                    .unwrap_or_default()
            }
            NarrationSubject::Changed => plain(REPLAY_CAPTION.get(lang), ""),
            NarrationSubject::Plain(place) => LAZY_NARRATOR
                .get()
                .and_then(|lazy| (lazy.plain_caption)(place, scenario, run, lang))
                .unwrap_or_default(),
            NarrationSubject::End => {
                let mut caption = plain(END_CAPTION.get(lang), "");
                LAZY_NARRATOR
                    .get()
                    .inspect(|lazy| (lazy.extend_final_caption)(&mut caption, scenario, run, lang));
                caption
            }
        }
    }
}

fn steps_from_story(story: &[StoryStep], start: Time, run: &dyn SimulatedRun) -> Vec<NarrationStep> {
    let places = locate_story_steps(story, start, run).into_iter().enumerate();
    let step = |(story_step, place): (usize, Option<crate::scenario::StoryPosition>)| {
        place.map(|place| NarrationStep {
            at: place.at,
            event: place.event,
            said: NarrationSubject::StoryStep(story_step),
        })
    };
    places.filter_map(step).collect()
}

/// Returns whether an automatically generated caption should be kept. If the author wrote a story, generated
/// captions only replace story steps whose events did not occur in the run. Draft story steps do not count as
/// missing.
fn needs_generated_step(story: &[StoryStep], told: &[NarrationStep], generated: &NarrationStep) -> bool {
    if story.is_empty() {
        return true;
    }
    if told.iter().any(|step| step.event == generated.event) {
        return false;
    }
    let place = |step: &NarrationStep| step.said.story_step_index().unwrap_or(0);
    let before = told.iter().rfind(|step| step.event <= generated.event).map_or(0, |step| place(step) + 1);
    let after = told.iter().find(|step| step.event > generated.event).map_or(story.len(), place);
    story.get(before..after).is_some_and(|missing| !missing.iter().all(StoryStep::is_draft))
}

/// Returns caption subjects for the faults that begin at time zero.
fn initial_faults(run: &dyn SimulatedRun) -> impl Iterator<Item = NarrationSubject> {
    let records = run.trace().records().iter().take_while(|record| record.at() == Time(0));
    let is_fault = |(_, record): &(usize, &Record)| {
        matches!(record.kind, RecordKind::Crash | RecordKind::Pause | RecordKind::Fault)
            && view::has_caption(record, run)
    };
    records
        .enumerate()
        .filter(is_fault)
        .take(FAULTS_MAX as usize)
        .map(|(place, _)| NarrationSubject::Record(place))
}

/// Returns narration steps for safety violations and missed deadlines.
fn violation_steps(run: &dyn SimulatedRun) -> impl Iterator<Item = NarrationStep> {
    let broken = run.violations().iter().enumerate();
    let broken = broken.map(|(place, broken)| NarrationStep {
        at: broken.at,
        event: broken.event,
        said: NarrationSubject::Broken(place),
    });
    let stuck = run.stuck().iter().enumerate();
    broken.chain(stuck.map(|(place, stuck)| NarrationStep {
        at: stuck.at,
        event: run.trace().events_until(stuck.at),
        said: NarrationSubject::Stuck(place),
    }))
}

/// Returns narration steps for the events after `first` whose importance is at least `notice_min`. Each kind of
/// event is narrated up to `narrations_per_kind` times. Ordinary protocol steps are narrated only shortly after
/// `first`.
fn steps_for_events(
    run: &dyn SimulatedRun,
    first: u32,
    notice_min: NoticeLevel,
    narrations_per_kind: u32,
) -> Vec<NarrationStep> {
    let (trace, spec) = (run.trace(), run.spec());
    let mut counts_by_kind: BTreeMap<(u8, u8), u32> = BTreeMap::new();
    let is_start = first == trace.events_until(Time(0));
    let mut begun: Vec<bool> = run.faults().iter().map(|fault| is_start && fault.from == Time(0)).collect();
    let mut stops: Vec<NarrationStep> = Vec::new();
    // Track which rules still need narration, because a long run repeats the others millions of times.
    let all_wanted = || spec.rules.iter().map(|rule| rule.notice >= notice_min).collect::<Vec<bool>>();
    let (mut wanted, mut partitions) = (all_wanted(), 0);
    let mut from = trace.records_until(first);
    let soon = from + TOLD_MAX;
    loop {
        let rules = wanted.iter().zip(0..=u8::MAX).filter(|(is_wanted, _)| **is_wanted);
        let filter = rules.fold(RecordFilter::of(&FAULT_RECORD_KINDS), |filter, (_, code)| {
            filter.and(RecordKind::Because, code)
        });
        let Some(place) =
            trace.first(from..usize::MAX, &filter, &mut |_, record| view::is_describable(record))
        else {
            return stops;
        };
        let record = &trace.records()[place];
        from = place + 1;
        if let RecordDetail::Fault { which, opens } = record.detail() {
            // Do not narrate the end of a fault that began before the displayed part of the run.
            let is_known =
                begun.get_mut(which).is_some_and(|is_open| std::mem::replace(is_open, opens) != opens);
            if !is_known || (0..begun.len()).any(|open| begun[open] && partition_masks_cut(run, open, which))
            {
                continue;
            }
            // Events after a partition are worth narrating, even if the same kinds were narrated before.
            let kind = run.faults().get(which).map(|fault| &fault.kind);
            if opens
                && partitions < NARRATIONS_PER_EVENT_KIND
                && matches!(kind, Some(FaultKind::Partition { .. }))
            {
                partitions += 1;
                counts_by_kind.clear();
                wanted = all_wanted();
            }
        }
        let told = counts_by_kind.entry(record.sort()).or_default();
        *told += 1;
        let is_notable = trace.notice(record, spec) == NoticeLevel::Notable;
        if let Some(rule) =
            record.rule().filter(|_| *told > narrations_per_kind || place >= soon && !is_notable)
        {
            wanted[usize::from(rule.code)] = false;
            continue;
        }
        let (at, event) = (record.at(), trace.event_of(place));
        // Narrate every notable protocol step of an event, but at most one ordinary step.
        let is_new = is_notable || stops.last().is_none_or(|step| step.event != event);
        if is_new
            && (*told <= FAULTS_MAX || starts_permanent_fault(run, record))
            && view::has_caption(record, run)
        {
            stops.push(NarrationStep { at, event, said: NarrationSubject::Record(place) });
        }
    }
}

/// Whether a record is the beginning of a fault that never ends.
fn starts_permanent_fault(run: &dyn SimulatedRun, record: &Record) -> bool {
    let faults = run.faults();
    if let RecordDetail::Fault { which, .. } = record.detail() {
        return faults.get(which).is_some_and(|fault| fault.until.is_none());
    }
    let is_own = |fault: &Fault| matches!(fault.kind, FaultKind::Crash { node, .. } if node == record.node);
    record.kind == RecordKind::Crash
        && faults.iter().any(|fault| is_own(fault) && (fault.from, fault.until) == (record.at(), None))
}

/// Returns whether the fault at index `open` is a partition that already severs all links that the fault at index
/// `which` cuts. In that case, the start and end of the cut have no effect.
fn partition_masks_cut(run: &dyn SimulatedRun, open: usize, which: usize) -> bool {
    let kind = |place: usize| run.faults().get(place).map(|fault| &fault.kind);
    let (Some(FaultKind::Partition { groups }), Some(FaultKind::Cut { from, to })) =
        (kind(open), kind(which))
    else {
        return false;
    };
    crate::wording::fault::partition_sides(groups, run.rule().nodes())
        .all(|side| side.and(*from).is_empty() || side.and(*to).is_empty())
}

/// Returns the record of the node's last role change before the given trace index, or `None` if the node is down.
fn role_before(trace: &Trace, node: NodeId, place: usize) -> Option<&Record> {
    let last = trace.last_before(place, node, &[RecordKind::Role, RecordKind::Crash])?;
    Some(&trace.records()[last]).filter(|record| record.kind == RecordKind::Role)
}

/// Returns the prominence of the role that a node takes in `record` (higher for leaders), or 0 if the record is not
/// a role change.
fn role_rank(spec: &Spec, record: &Record) -> u8 {
    record.role().and_then(|role| spec.roles.get(usize::from(role))).map_or(0, |role| role.rank)
}

/// Returns the arrival and send records of the message that triggered `event`, or `None` if no message triggered it.
fn arrival_and_send_records(trace: &Trace, event: u32) -> Option<(Record, Record)> {
    let record = *trace.event(event).iter().find(|record| record.kind == RecordKind::Arrive)?;
    Some((record, *trace.sending(&record)?))
}

#[cfg(test)]
mod tests;
