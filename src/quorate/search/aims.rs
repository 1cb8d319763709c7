//! Targeted faults. A trial run shows when and where notable events happen. Faults are then injected just before or
//! after those events, at the same node or on its links.

use super::draft::Draft;
use crate::model::{Log, NodeId, NodeSet, Notice, Span, Time};
use crate::scenario::Scenario;
use crate::sim::{Cluster, Delay, FaultType, Kind, Moment as SeekTo, Progress};
use std::collections::BTreeSet;

/// The time and node of a notable event in the trial run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Moment {
    pub(super) at: Time,
    pub(super) node: NodeId,
}

/// The maximum number of events that are kept as fault targets.
const MOMENTS_MAX: usize = 4_096;
/// The maximum number of simulator calls, of `WORK_PER_SLICE` each, in the trial run that finds fault targets. A
/// scenario may be very expensive to simulate.
const SLICES_MAX: u32 = 40;
/// The maximum number of simulator calls, of `WORK_PER_SLICE` each, in a run that scores a candidate schedule. It
/// is low because there are many candidates.
const FORESIGHT_SLICES_MAX: u32 = 8;
const SLICE: u32 = 5_000;

/// Simulates the scenario until it ends or has been advanced `slices` times by `WORK_PER_SLICE`.
fn ran(scenario: &Scenario, slices: u32) -> Box<dyn Cluster> {
    let mut run = scenario.run();
    for _ in 0..slices {
        if run.advance(SLICE) != Progress::Running {
            break;
        }
    }
    run
}

/// Returns the number of distinct histories among the nodes at time `at`, and the trace length as a measure of
/// cost. Histories are compared by the term of the last log entry and the ballot of the last accepted proposal. The
/// count is 1 if all nodes agree, and `usize::MAX` if a property is violated.
pub(super) fn differing(scenario: &Scenario, at: u64) -> (usize, usize) {
    let mut scenario = scenario.clone();
    scenario.duration = Span(at).min(scenario.duration);
    let mut run = ran(&scenario, FORESIGHT_SLICES_MAX);
    let took = run.trace().records().len();
    if !run.violations().is_empty() {
        return (usize::MAX, took);
    }
    run.seek(SeekTo::Time(Time(at)));
    let held = NodeId::all(scenario.instances()).map(|node| {
        let seen = run.inspect(node);
        (seen.log.map(Log::last_term), seen.accepted.map(|(ballot, _)| ballot))
    });
    (held.collect::<BTreeSet<_>>().len(), took)
}

/// Runs the scenario unchanged and returns its notable events.
pub(super) fn survey(scenario: &Scenario) -> Vec<Moment> {
    let run = ran(scenario, SLICES_MAX);
    let (trace, spec) = (run.trace(), scenario.spec());
    let records = trace.records().iter().filter(|record| match record.kind {
        Kind::Role | Kind::Decide => true,
        Kind::Because => trace.notice(record, spec) == Notice::Notable,
        Kind::Send
        | Kind::Arrive
        | Kind::Vanish
        | Kind::Timer
        | Kind::Written
        | Kind::Boot
        | Kind::Crash
        | Kind::Pause
        | Kind::Resume
        | Kind::Level
        | Kind::Fault
        | Kind::Call
        | Kind::Return
        | Kind::Unheard
        | Kind::Hand
        | Kind::Change => false,
    });
    let mut moments: Vec<Moment> =
        records.map(|record| Moment { at: record.at(), node: record.node }).collect();
    moments.dedup();
    moments.truncate(MOMENTS_MAX);
    moments
}

/// Adds a few faults close to the given events.
pub(super) fn take(draft: &mut Draft, moments: &[Moment]) {
    for _ in 0..1 + draft.chance.below(5) {
        let somewhere = Moment { at: Time(draft.chance.below(draft.length())), node: draft.any_node() };
        let Moment { at, node: there } = draft.pick(moments).unwrap_or(somewhere);
        let node = if draft.one_in(4) { draft.any_node() } else { there };
        let early = draft.quarters(0, 12);
        let from = (at.0 + draft.quarters(0, 12)).saturating_sub(early);
        let most = if draft.one_in(2) { 16 } else { 120 };
        let until = from + draft.quarters(2, most);
        let (alone, everyone) = (NodeSet::only(node), NodeSet::full(draft.nodes()));
        match draft.chance.below(10) {
            0..3 => draft.fault(FaultType::crash(node), from, until),
            3 => draft.fault(FaultType::Pause { node }, from, until),
            4 => draft.fault(FaultType::Partition { groups: vec![alone] }, from, until),
            5 => draft.fault(FaultType::Cut { from: alone, to: everyone.minus(alone) }, from, until),
            6 => {
                let extra = Delay::Constant(draft.quarters(4, 40));
                draft.fault(FaultType::Slow { from: alone, to: everyone, extra }, from, until);
            }
            7 => draft.propose(node, from),
            _ => draft.time_out(node, from),
        }
    }
}
