//! Extra events that are added to one in four schedules: simultaneous reads from all nodes, and weight changes if
//! the protocol supports them.
//!
//! These events use a separate random stream, so that they do not affect the rest of the schedule.

use crate::check::linear::Model;
use crate::model::{Key, NodeId, NodeSet, Op, Span, Time, Value};
use crate::quorum::{Rule, find_disjoint_quorums};
use crate::scenario::{MANUAL_ACTIONS_MAX, Scenario};
use crate::sim::{
    Delay, Fault, FaultKind, ManualAction, Network, PlannedReconfiguration, RandomSource, RandomStream,
    ReconfigurationMethod,
};

pub(super) fn add_extra_events(scenario: &mut Scenario, seed: u64, changes: bool) {
    let rng = &mut RandomStream::of(seed, RandomSource::Search, 3, 0);
    if scenario.entry.model == Some(Model::Kv) {
        read_from_all_nodes(scenario, rng);
    }
    if changes {
        let count = 1 + rng.below(3);
        for _ in 0..count {
            let change = PlannedReconfiguration {
                at: pick_weight_change_time(scenario, rng),
                by: ReconfigurationMethod::Log,
                rule: random_quorum_rule(scenario, rng),
            };
            scenario.changes.push(change);
        }
    }
}

/// Reads the key `x` from every node, at a few random times.
fn read_from_all_nodes(scenario: &mut Scenario, rng: &mut RandomStream) {
    for _ in 0..1 + rng.below(3) {
        let at = Time(rng.below(scenario.duration.0) / 1_000 * 1_000);
        for node in scenario.nodes() {
            if scenario.manual_actions.len() < MANUAL_ACTIONS_MAX {
                let op = Op::Read { key: Key(0) };
                scenario.manual_actions.push(ManualAction::Propose { node, op, at });
            }
        }
    }
}

/// Picks a time for a weight change. It is usually the start of a fault, when the leader or the connectivity has
/// just changed.
fn pick_weight_change_time(scenario: &Scenario, rng: &mut RandomStream) -> Time {
    let begins: Vec<Time> = scenario.faults.iter().map(|fault| fault.from).collect();
    let at = match begins.get(rng.below(begins.len() as u64 + 1) as usize) {
        Some(at) if rng.below(8) > 0 => *at,
        _ => Time(rng.below(scenario.duration.0)),
    };
    Time(at.0.min(scenario.duration.0) / 1_000 * 1_000)
}

/// Returns a majority quorum rule in which one or all of the initial weights are changed at random.
fn random_quorum_rule(scenario: &Scenario, rng: &mut RandomStream) -> Rule {
    let mut weights = scenario.weights.clone();
    let index = rng.below(weights.len() as u64) as usize;
    match rng.below(4) {
        0 => weights.iter_mut().for_each(|weight| *weight = rng.below(4) as u8),
        1 => weights[index] = weights[index].saturating_sub(1),
        _ => weights[index] = weights[index].saturating_add(1),
    }
    if weights.iter().all(|weight| *weight == 0) {
        weights[index] = 1;
    }
    let majority = weights.iter().copied().map(u32::from).sum::<u32>() / 2 + 1;
    Rule::new(&weights, &vec![majority; scenario.thresholds.len()])
}

/// The first value used by the writes that this module injects.
const INJECTED_VALUE_BASE: u32 = 700;

/// The maximum number of attempts to generate two quorum rules whose quorums are disjoint from each other's, but
/// overlap those of the initial rule.
const RULE_PAIR_ATTEMPTS_MAX: u32 = 48;

/// Asks two successive leaders to change the weights while each can reach only a few nodes, and then brings the
/// first leader back. The two new rules have disjoint quorums. If possible, each change is small enough that the
/// old and new quorums always overlap. Returns `false` if no such pair of rules was found.
pub(super) fn add_conflicting_weight_changes(scenario: &mut Scenario, seed: u64, unit: u64) -> bool {
    let rng = &mut RandomStream::of(seed, RandomSource::Search, 4, 0);
    let (base, pairs) = (scenario.rule(), scenario.spec().must_meet);
    let near = |next: &Rule| {
        pairs.iter().all(|pair| {
            find_disjoint_quorums(&base, pair.a, next, pair.b).is_none()
                && find_disjoint_quorums(&base, pair.b, next, pair.a).is_none()
        })
    };
    let mut drawn = None;
    for _ in 0..RULE_PAIR_ATTEMPTS_MAX {
        let (first, second) = (random_quorum_rule(scenario, rng), random_quorum_rule(scenario, rng));
        let Some(pair) = pairs.get(rng.below(pairs.len() as u64) as usize) else { return false };
        let Some((one, other)) = find_disjoint_quorums(&first, pair.a, &second, pair.b) else { continue };
        let both = near(&first) && near(&second);
        drawn = Some((first, second, one, other));
        if both {
            break;
        }
    }
    let Some((first, second, one, other)) = drawn else { return false };
    let pick = |set: NodeSet, rng: &mut RandomStream| {
        set.iter().nth(rng.below(set.len() as u64) as usize).unwrap_or(NodeId(0))
    };
    let (a, b) = (pick(one, rng), pick(other, rng));
    let Some(timer) = scenario.spec().timers.iter().position(|timer| timer.shown) else { return false };
    let begin = reset_to_fault_free(scenario, rng, unit, 20);
    let quarter = |count: u64| Time(begin + unit * count / 4);
    let mut start_election = |node: NodeId, at: Time, times: u64| {
        let action = ManualAction::Timeout { node, timer: timer as u8, at };
        scenario.manual_actions.extend((0..times).map(|_| action));
    };
    // Each leader is elected within one round trip, and is then cut off from most nodes.
    let (again, more) = (1 + rng.below(2), 1 + rng.below(3));
    start_election(a, quarter(0), again);
    start_election(b, quarter(16), again);
    start_election(a, quarter(46), more);
    isolate_group(scenario, NodeSet::only(a), quarter(10), quarter(26));
    isolate_group(scenario, other, quarter(26), quarter(72));
    for (at, rule) in [(10, first), (26, second)] {
        scenario.changes.push(PlannedReconfiguration {
            at: quarter(at),
            by: ReconfigurationMethod::Log,
            rule,
        });
    }
    true
}

/// Isolates a node long enough for the others to continue without it. Sends writes to the others and reads to the
/// isolated node.
pub(super) fn provoke_stale_read(scenario: &mut Scenario, seed: u64, unit: u64) {
    let rng = &mut RandomStream::of(seed, RandomSource::Search, 5, 0);
    let heaviest =
        scenario.weights.iter().enumerate().max_by_key(|(index, weight)| (**weight, usize::MAX - index));
    let (any, heaviest) =
        (rng.below(scenario.weights.len() as u64) as usize, heaviest.map(|(index, _)| index));
    let node = NodeId::at(if rng.below(2) == 0 { any } else { heaviest.unwrap_or(any) });
    let begin = reset_to_fault_free(scenario, rng, unit, 80);
    let at = |units: u64| Time(begin + unit * units);
    isolate_group(scenario, NodeSet::only(node), at(0), at(30 + rng.below(40)));
    for (value, other) in (INJECTED_VALUE_BASE..).zip(scenario.nodes().filter(|other| *other != node)) {
        let op = Op::Write { key: Key(0), value: Value(value) };
        let at = at(24 + rng.below(16));
        scenario.manual_actions.push(ManualAction::Propose { node: other, op, at });
    }
    for _ in 0..3 {
        let at = at(28 + rng.below(36));
        scenario.manual_actions.push(ManualAction::Propose { node, op: Op::Read { key: Key(0) }, at });
    }
}

/// Removes all faults and manual actions, and sets every message delay to `unit` µs. Returns a random start time in
/// µs, and extends the run to last `units` message delays beyond it if possible.
fn reset_to_fault_free(scenario: &mut Scenario, rng: &mut RandomStream, unit: u64, units: u64) -> u64 {
    scenario.faults.clear();
    scenario.manual_actions.clear();
    let Network { delay, loss_ppm, duplicate_ppm, .. } = &mut scenario.network;
    (*delay, *loss_ppm, *duplicate_ppm) = (Delay::Constant(unit), 0, 0);
    scenario.disk = Delay::NONE;
    let begin = rng.below(scenario.duration.0 / 2 + 1) / 1_000 * 1_000;
    let end = (begin + unit * units) / 1_000 * 1_000 + 1_000;
    scenario.duration = Span(scenario.duration.0.max(end.min(super::schedule_builder::DURATION_US_MAX)));
    begin
}

fn isolate_group(scenario: &mut Scenario, group: NodeSet, from: Time, until: Time) {
    let kind = FaultKind::Partition { groups: vec![group] };
    scenario.faults.push(Fault::new(kind, from, Some(until)));
}
