//! Mutations of a scenario's times, fault windows and nodes that keep the scenario valid.

use crate::model::{NodeId, NodeSet, Span, Spec, Time};
use crate::quorum::Rule;
use crate::scenario::{DURATION_MAX, Scenario};
use crate::sim::{FaultType, Intervention, Which};

/// The minimum duration of a fault, in µs.
const WINDOW_LEAST: u64 = 1_000;

/// Returns all times in a scenario in a fixed order: the start and end of each fault, manual actions, weight
/// changes and client start times.
pub(super) fn times(scenario: &Scenario) -> Vec<Time> {
    let mut times = Vec::new();
    // The closure returns each time unchanged.
    each_time(&mut scenario.clone(), |_, at| {
        times.push(at);
        at
    });
    times
}

/// Replaces every time in a scenario by the result of `change`. The end of a window stays after its start.
pub(super) fn each_time(scenario: &mut Scenario, mut change: impl FnMut(usize, Time) -> Time) {
    let mut place = 0;
    let mut changed = |at: &mut Time| {
        *at = change(place, *at);
        place += 1;
    };
    scenario.edit_faults(|faults| {
        for fault in faults {
            changed(&mut fault.from);
            if let Some(until) = &mut fault.until {
                changed(until);
                *until = (*until).max(Time(fault.from.0 + WINDOW_LEAST));
            }
        }
    });
    for hand in &mut scenario.interventions {
        match hand {
            Intervention::Drop { at, .. }
            | Intervention::Deliver { at, .. }
            | Intervention::Timeout { at, .. }
            | Intervention::PutOff { at, .. }
            | Intervention::Propose { at, .. } => changed(at),
            Intervention::Hold { at, until, .. } => {
                changed(at);
                if let Some(until) = until {
                    changed(until);
                    *until = (*until).max(*at);
                }
            }
            Intervention::Delay { .. } | Intervention::Duplicate { .. } => {}
        }
    }
    for planned in &mut scenario.changes {
        changed(&mut planned.at);
    }
    for client in &mut scenario.clients {
        changed(&mut client.start);
    }
}

/// Returns the scenario with all events delayed by `by` and its duration extended to match.
pub(crate) fn postponed(scenario: &Scenario, by: Span) -> Scenario {
    let duration = Span(scenario.duration.0 + by.0);
    if duration > DURATION_MAX {
        return scenario.clone();
    }
    let mut later = Scenario { duration, ..scenario.clone() };
    each_time(&mut later, |_, at| at + by);
    later
}

/// Rounds a time to the nearest multiple of `grid` ms.
const fn nearest(at: Time, grid: u64) -> Time {
    let us = grid * 1_000;
    Time((at.0 + us / 2) / us * us)
}

/// Returns the `index`-th shrink candidate with rounded times. The first candidates round all times to each grid,
/// coarsest first. The rest round a single time.
pub(super) fn rounder(best: &Scenario, place: usize, grids: &[u64]) -> Option<Scenario> {
    let mut scenario = best.clone();
    if let Some(grid) = grids.get(place) {
        each_time(&mut scenario, |_, at| nearest(at, *grid));
        return Some(scenario);
    }
    let (which, grid) = ((place - grids.len()) / grids.len(), grids[place % grids.len()]);
    let at = times(best).get(which).copied()?;
    // The time is already on a grid that is at least as coarse.
    let coarser = grids.iter().any(|other| *other >= grid && nearest(at, *other) == at);
    if !coarser {
        each_time(&mut scenario, |own, at| if own == which { nearest(at, grid) } else { at });
    }
    Some(scenario)
}

/// Returns the `index`-th shrink candidate that shortens the gap between two consecutive events by 100, 75, 50 or
/// 25 %. All later events move earlier by that amount.
pub(super) fn sooner(best: &Scenario, place: usize) -> Option<Scenario> {
    let mut all = times(best);
    all.push(Time(0));
    all.sort_unstable();
    all.dedup();
    let (which, quarters) = (place / 4, 4 - place as u64 % 4);
    let (before, from) = (all.get(which)?.0, all.get(which + 1)?.0);
    let shift = (from - before) * quarters / 4_000 * 1_000;
    let mut scenario = best.clone();
    each_time(&mut scenario, |_, at| if at.0 >= from { Time(at.0 - shift) } else { at });
    Some(scenario)
}

/// The offsets by which a single event is moved, in ms.
const NUDGES: [i64; 6] = [-50, -20, -10, 10, 20, 50];

/// Returns the `index`-th shrink candidate in which a single event is slightly earlier or later.
pub(super) fn nudged(best: &Scenario, place: usize) -> Option<Scenario> {
    let (which, by) = (place / NUDGES.len(), NUDGES[place % NUDGES.len()] * 1_000);
    if which >= times(best).len() {
        return None;
    }
    let mut scenario = best.clone();
    each_time(&mut scenario, |own, at| if own == which { Time(at.0.saturating_add_signed(by)) } else { at });
    Some(scenario)
}

/// Returns the `index`-th shrink candidate in which a node moves to the other side of a partition.
pub(super) fn reshaped(best: &Scenario, place: usize) -> Option<Scenario> {
    let nodes = best.instances();
    let mut scenario = best.clone();
    let mut fault = best.fault_spec(place / nodes)?;
    let node = NodeSet::only(NodeId::at(place % nodes));
    if let FaultType::Partition { groups } = &mut fault.kind
        && let [group] = groups.as_mut_slice()
    {
        let other = if group.and(node).is_empty() { group.or(node) } else { group.minus(node) };
        if !other.is_empty() {
            *group = other;
            scenario.set_fault(place / nodes, fault);
        }
    }
    Some(scenario)
}

/// Each fault can be extended to the end of the run, or to the end of one of the next four faults of the same kind.
const OF_A_FAULT: usize = 5;

/// Returns the `index`-th shrink candidate in which a fault is extended so that it can replace later faults.
pub(super) fn window(best: &Scenario, place: usize) -> Option<Scenario> {
    let (which, how) = (place / OF_A_FAULT, place % OF_A_FAULT);
    let mut scenario = best.clone();
    let mut faults = best.fault_specs();
    let name = faults.get(which)?.kind.name();
    let mut later = (which + 1..faults.len()).filter(|index| faults[*index].kind.name() == name);
    if how == 0 {
        faults[which].until = None;
    } else if let Some(other) = later.nth(how - 1) {
        // The fault is extended to the end of a later one of its kind, which is removed.
        let until = faults.remove(other).until;
        faults[which].until = faults[which].until.zip(until).map(|(one, two)| one.max(two));
    }
    scenario.set_faults(faults);
    Some(scenario)
}

/// Returns the `index`-th shrink candidate with one node removed and the others renumbered. Default thresholds are
/// recomputed. Custom thresholds are kept, so that their quorums do not become smaller.
pub(super) fn without_node(best: &Scenario, place: usize) -> Option<Scenario> {
    let nodes = best.weights.len();
    // The last nodes are removed first, so that the others keep their names.
    let gone = NodeId::at(nodes.checked_sub(1 + place)?);
    // An explicit quorum system is only valid for its full set of nodes.
    if nodes <= 3 || best.quorums.is_some() || best.has_topology() {
        return None;
    }
    let mut scenario = best.clone();
    let spec = scenario.spec();
    shrunk(spec, &mut scenario.weights, &mut scenario.thresholds, gone);
    for planned in &mut scenario.changes {
        let (mut weights, mut thresholds) = (planned.rule.weights().to_vec(), planned.rule.thresholds());
        shrunk(spec, &mut weights, &mut thresholds, gone);
        planned.rule = Rule::new(&weights, &thresholds);
    }
    if gone.index() < scenario.clocks.len() {
        scenario.clocks.remove(gone.index());
    }
    if gone.index() < scenario.names.len() {
        scenario.names.remove(gone.index());
        // Clear names that look like node IDs, because the IDs change.
        scenario.names.iter_mut().filter(|name| NodeId::parse(name).is_some()).for_each(String::clear);
    }
    if gone.index() < scenario.logs.len() {
        scenario.logs.remove(gone.index());
    }
    let kept = |node: NodeId| match node.cmp(&gone) {
        std::cmp::Ordering::Less => Some(node),
        std::cmp::Ordering::Equal => None,
        std::cmp::Ordering::Greater => Some(NodeId::at(node.index() - 1)),
    };
    let set = |set: NodeSet| set.iter().filter_map(kept).collect::<NodeSet>();
    let mut faults = scenario.fault_specs();
    #[expect(clippy::wildcard_enum_match_arm, reason = "all single-node faults are handled alike")]
    faults.retain_mut(|entry| match &mut entry.kind {
        FaultType::Partition { groups } => {
            groups.iter_mut().for_each(|group| *group = set(*group));
            groups.retain(|group| !group.is_empty());
            !groups.is_empty()
        }
        FaultType::Cut { from, to } | FaultType::Slow { from, to, .. } => {
            (*from, *to) = (set(*from), set(*to));
            true
        }
        FaultType::Loss { .. } => true,
        FaultType::Jump { nodes, .. } => {
            *nodes = set(*nodes);
            !nodes.is_empty()
        }
        kind => kind.node().and_then(kept).map(|node| *kind = kind.with_node(node)).is_some(),
    });
    scenario.set_faults(faults);
    scenario.interventions.retain_mut(|hand| match hand {
        Intervention::Timeout { node, .. }
        | Intervention::PutOff { node, .. }
        | Intervention::Propose { node, .. } => renamed(node, kept),
        Intervention::Drop { message, .. }
        | Intervention::Deliver { message, .. }
        | Intervention::Hold { message, .. }
        | Intervention::Delay { message, .. }
        | Intervention::Duplicate { message, .. } => match message {
            Which::Named(name) => renamed(&mut name.from, kept) && renamed(&mut name.to, kept),
            Which::Numbered(_) => true,
        },
    });
    for client in &mut scenario.clients {
        client.target = client.target.and_then(kept);
    }
    Some(scenario)
}

fn shrunk(spec: &Spec, weights: &mut Vec<u8>, thresholds: &mut [u32], gone: NodeId) {
    let before = spec.usual(weights);
    weights.remove(gone.index());
    let usual = before.into_iter().zip(spec.usual(weights));
    for (threshold, (before, after)) in thresholds.iter_mut().zip(usual) {
        if *threshold == before {
            *threshold = after;
        }
    }
}

fn renamed(node: &mut NodeId, kept: impl Fn(NodeId) -> Option<NodeId>) -> bool {
    match kept(*node) {
        Some(name) => {
            *node = name;
            true
        }
        None => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::from_json;

    #[test]
    fn no_smaller_quorum_decides_once_a_node_is_removed() {
        let text = r#"{"version": 1, "protocol": "paxos", "weights": [1, 1, 1, 1, 1], "thresholds": {"prepare": 2, "accept": 3}}"#;
        let scenario = from_json(text).expect("a document");
        let smaller = without_node(&scenario, 0).expect("enough nodes");
        assert_eq!((smaller.weights.len(), smaller.thresholds), (4, vec![2, 3]));
        let usual = from_json(&text.replace(": 2", ": 3")).expect("a document");
        let smaller = without_node(&without_node(&usual, 0).expect("five nodes"), 0).expect("four nodes");
        assert_eq!(smaller.thresholds, [2, 2]);
    }
}
