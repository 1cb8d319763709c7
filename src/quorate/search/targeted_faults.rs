//! Targeted faults. A trial run shows when and where notable events happen. Faults are then injected just before or
//! after those events, at the same node or on its links.

use super::schedule_builder::ScheduleBuilder;
use crate::model::{Log, NodeId, NodeSet, NoticeLevel, Span, Time};
use crate::scenario::Scenario;
use crate::sim::{Delay, FaultKind, Progress, RecordKind, RunPosition as SeekTo, SimulatedRun};
use std::collections::BTreeSet;

/// The time and node of a notable event in the trial run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct NotableEvent {
    pub(super) at: Time,
    pub(super) node: NodeId,
}

/// The maximum number of events that are kept as fault targets.
const NOTABLE_EVENTS_MAX: usize = 4_096;
/// The maximum number of simulator calls, of `WORK_PER_SLICE` each, in the trial run that finds fault targets. A
/// scenario may be very expensive to simulate.
const TRIAL_SLICES_MAX: u32 = 40;
/// The maximum number of simulator calls, of `WORK_PER_SLICE` each, in a run that scores a candidate schedule. It
/// is low because there are many candidates.
const LOOKAHEAD_SLICES_MAX: u32 = 8;
const WORK_PER_SLICE: u32 = 5_000;

/// Simulates the scenario until it ends or has been advanced `slices` times by `WORK_PER_SLICE`.
pub(super) fn run_bounded(scenario: &Scenario, slices: u32) -> Box<dyn SimulatedRun> {
    let mut run = scenario.run();
    for _ in 0..slices {
        if run.advance(WORK_PER_SLICE) != Progress::Running {
            break;
        }
    }
    run
}

/// Returns the number of distinct histories among the nodes at time `at`, and the trace length as a measure of
/// cost. Histories are compared by the term of the last log entry and the ballot of the last accepted proposal. The
/// count is 1 if all nodes agree, and `usize::MAX` if a property is violated.
pub(super) fn count_distinct_histories(scenario: &Scenario, at: u64) -> (usize, usize) {
    let mut scenario = scenario.clone();
    scenario.duration = Span(at).min(scenario.duration);
    let mut run = run_bounded(&scenario, LOOKAHEAD_SLICES_MAX);
    let cost = run.trace().records().len();
    if !run.violations().is_empty() {
        return (usize::MAX, cost);
    }
    run.seek(SeekTo::Time(Time(at)));
    let histories = NodeId::all(scenario.instances()).map(|node| {
        let seen = run.inspect(node);
        (seen.log.map(Log::last_term), seen.accepted.map(|(ballot, _)| ballot))
    });
    (histories.collect::<BTreeSet<_>>().len(), cost)
}

/// Runs the scenario unchanged and returns its notable events.
pub(super) fn find_notable_events(scenario: &Scenario) -> Vec<NotableEvent> {
    let run = run_bounded(scenario, TRIAL_SLICES_MAX);
    let (trace, spec) = (run.trace(), scenario.spec());
    let records = trace.records().iter().filter(|record| {
        matches!(record.kind, RecordKind::Role | RecordKind::Decide)
            || record.kind == RecordKind::Because && trace.notice(record, spec) == NoticeLevel::Notable
    });
    let mut events: Vec<NotableEvent> =
        records.map(|record| NotableEvent { at: record.at(), node: record.node }).collect();
    events.dedup();
    events.truncate(NOTABLE_EVENTS_MAX);
    events
}

/// Adds a few faults close to the given events.
pub(super) fn add_targeted_faults(draft: &mut ScheduleBuilder, events: &[NotableEvent]) {
    for _ in 0..1 + draft.rng.below(5) {
        let somewhere =
            NotableEvent { at: Time(draft.rng.below(draft.duration_us())), node: draft.random_node() };
        let NotableEvent { at, node: there } = draft.pick(events).unwrap_or(somewhere);
        let node = if draft.one_in(4) { draft.random_node() } else { there };
        let early = draft.random_duration_in_quarter_delays(0, 12);
        let from = (at.0 + draft.random_duration_in_quarter_delays(0, 12)).saturating_sub(early);
        let most = if draft.one_in(2) { 16 } else { 120 };
        let until = from + draft.random_duration_in_quarter_delays(2, most);
        let (alone, everyone) = (NodeSet::only(node), NodeSet::full(draft.node_count()));
        match draft.rng.below(10) {
            0..3 => draft.add_fault(FaultKind::crash(node), from, until),
            3 => draft.add_fault(FaultKind::Pause { node }, from, until),
            4 => draft.add_fault(FaultKind::Partition { groups: vec![alone] }, from, until),
            5 => draft.add_fault(FaultKind::Cut { from: alone, to: everyone.minus(alone) }, from, until),
            6 => {
                let extra = Delay::Constant(draft.random_duration_in_quarter_delays(4, 40));
                draft.add_fault(FaultKind::Slow { from: alone, to: everyone, extra }, from, until);
            }
            7 => draft.send_write(node, from),
            _ => draft.fire_visible_timer(node, from),
        }
    }
}
