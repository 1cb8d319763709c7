//! Aimed faults: a first run shows when and where something happens, and faults are placed just before or
//! after it, at that node or around it.

use super::draft::Draft;
use crate::model::{Log, NodeId, NodeSet, Notice, Span, Time};
use crate::scenario::Scenario;
use crate::sim::{Cluster, Delay, FaultType, Kind, Moment as SeekTo, Progress};
use std::collections::BTreeSet;

/// Something notable that happened in the first run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Moment {
    pub(super) at: Time,
    pub(super) node: NodeId,
}

/// The most moments that are kept as targets.
const MOMENTS_MAX: usize = 4_096;
/// The most slices of the first run that are computed, as a scenario may be very expensive.
const SLICES_MAX: u32 = 40;
/// The same for runs that are repeated many times.
const FORESIGHT_SLICES_MAX: u32 = 8;
const SLICE: u32 = 5_000;

/// A run, computed to its end or for this many slices.
fn ran(scenario: &Scenario, slices: u32) -> Box<dyn Cluster> {
    let mut run = scenario.run();
    for _ in 0..slices {
        if run.advance(SLICE) != Progress::Running {
            break;
        }
    }
    run
}

/// The number of different histories that the nodes hold at a time: the epochs of their last log entries, or of the
/// last accepted proposals. 1 if all agree; the maximum if a property is violated. The second number is the length
/// of the trace, as a measure of the cost.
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

/// The notable moments of a run without further changes.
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

/// Adds a few faults near these moments.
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
