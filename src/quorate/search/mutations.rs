//! Mutations of a scenario's times, fault windows and nodes that keep the scenario valid.

use crate::model::{CompactSort as _, NodeId, NodeSet, Span, Spec, Time};
use crate::quorum::Rule;
use crate::scenario::{DURATION_MAX, Scenario};
use crate::sim::{FaultKind, ManualAction, MessageSelector};

/// The minimum duration of a fault, in µs.
const FAULT_DURATION_US_MIN: u64 = 1_000;

/// Returns all times in a scenario in a fixed order: the start and end of each fault, manual actions, weight
/// changes and client start times.
pub(super) fn event_times(scenario: &Scenario) -> Vec<Time> {
    let mut times = Vec::new();
    // The closure returns each time unchanged.
    map_event_times(&mut scenario.clone(), |_, at| {
        times.push(at);
        at
    });
    times
}

/// Replaces every time in a scenario by the result of `change`. The end of a window stays after its start.
pub(super) fn map_event_times(scenario: &mut Scenario, mut change: impl FnMut(usize, Time) -> Time) {
    let mut index = 0;
    let mut changed = |at: &mut Time| {
        *at = change(index, *at);
        index += 1;
    };
    for fault in &mut scenario.faults {
        changed(&mut fault.from);
        if let Some(until) = &mut fault.until {
            changed(until);
            *until = (*until).max(Time(fault.from.0 + FAULT_DURATION_US_MIN));
        }
    }
    for action in &mut scenario.manual_actions {
        match action {
            ManualAction::Drop { at, .. }
            | ManualAction::Deliver { at, .. }
            | ManualAction::Timeout { at, .. }
            | ManualAction::PutOff { at, .. }
            | ManualAction::Propose { at, .. } => changed(at),
            ManualAction::Hold { at, until, .. } => {
                changed(at);
                if let Some(until) = until {
                    changed(until);
                    *until = (*until).max(*at);
                }
            }
            ManualAction::Delay { .. } | ManualAction::Duplicate { .. } => {}
        }
    }
    for planned in &mut scenario.changes {
        changed(&mut planned.at);
    }
    scenario.settings_changes.iter_mut().for_each(|planned| changed(&mut planned.at));
    scenario.settings_changes.compact_sort_by_key(|planned| planned.at);
    for client in &mut scenario.clients {
        changed(&mut client.start);
    }
}

/// Returns the scenario with all events delayed by `by` and its duration extended to match.
pub(crate) fn with_events_delayed(scenario: &Scenario, by: Span) -> Scenario {
    let duration = Span(scenario.duration.0 + by.0);
    if duration > DURATION_MAX {
        return scenario.clone();
    }
    let mut later = Scenario { duration, ..scenario.clone() };
    map_event_times(&mut later, |_, at| at + by);
    later
}

/// Rounds a time to the nearest multiple of `grid` ms.
const fn round_to_grid(at: Time, grid: u64) -> Time {
    let us = grid * 1_000;
    Time((at.0 + us / 2) / us * us)
}

/// Returns the `index`-th shrink candidate with rounded times. The first candidates round all times to each grid,
/// coarsest first. The rest round a single time.
pub(super) fn with_rounded_times(best: &Scenario, index: usize, grids: &[u64]) -> Option<Scenario> {
    let mut scenario = best.clone();
    if let Some(grid) = grids.get(index) {
        map_event_times(&mut scenario, |_, at| round_to_grid(at, *grid));
        return Some(scenario);
    }
    let (which, grid) = ((index - grids.len()) / grids.len(), grids[index % grids.len()]);
    let at = event_times(best).get(which).copied()?;
    // The time is already on a grid that is at least as coarse.
    let coarser = grids.iter().any(|other| *other >= grid && round_to_grid(at, *other) == at);
    if !coarser {
        map_event_times(&mut scenario, |own, at| if own == which { round_to_grid(at, grid) } else { at });
    }
    Some(scenario)
}

/// Returns the `index`-th shrink candidate that shortens the gap between two consecutive events by 100, 75, 50 or
/// 25 %. All later events move earlier by that amount.
pub(super) fn with_shorter_gap(best: &Scenario, index: usize) -> Option<Scenario> {
    let mut all = event_times(best);
    all.push(Time(0));
    all.sort_unstable();
    all.dedup();
    let (which, quarters) = (index / 4, 4 - index as u64 % 4);
    let (before, from) = (all.get(which)?.0, all.get(which + 1)?.0);
    let shift = (from - before) * quarters / 4_000 * 1_000;
    let mut scenario = best.clone();
    map_event_times(&mut scenario, |_, at| if at.0 >= from { Time(at.0 - shift) } else { at });
    Some(scenario)
}

/// The offsets by which a single event is moved, in ms.
const TIME_SHIFTS_MS: [i64; 6] = [-50, -20, -10, 10, 20, 50];

/// Returns the `index`-th shrink candidate in which a single event is slightly earlier or later.
pub(super) fn with_shifted_time(best: &Scenario, index: usize) -> Option<Scenario> {
    let (which, by) = (index / TIME_SHIFTS_MS.len(), TIME_SHIFTS_MS[index % TIME_SHIFTS_MS.len()] * 1_000);
    if which >= event_times(best).len() {
        return None;
    }
    let mut scenario = best.clone();
    map_event_times(
        &mut scenario,
        |own, at| if own == which { Time(at.0.saturating_add_signed(by)) } else { at },
    );
    Some(scenario)
}

/// Returns the `index`-th shrink candidate in which a node moves to the other side of a partition.
pub(super) fn with_changed_partition(best: &Scenario, index: usize) -> Option<Scenario> {
    let nodes = best.instances();
    let mut scenario = best.clone();
    let mut fault = best.faults.get(index / nodes)?.clone();
    let node = NodeSet::only(NodeId::at(index % nodes));
    if let FaultKind::Partition { groups } = &mut fault.kind
        && let [group] = groups.as_mut_slice()
    {
        let other = if group.and(node).is_empty() { group.or(node) } else { group.minus(node) };
        if !other.is_empty() {
            *group = other;
            scenario.set_fault(index / nodes, fault);
        }
    }
    Some(scenario)
}

/// Each fault can be extended to the end of the run, or to the end of one of the next four faults of the same kind.
const CANDIDATES_PER_FAULT: usize = 5;

/// Returns the `index`-th shrink candidate in which a fault is extended so that it can replace later faults.
pub(super) fn with_extended_fault(best: &Scenario, place: usize) -> Option<Scenario> {
    let (which, how) = (place / CANDIDATES_PER_FAULT, place % CANDIDATES_PER_FAULT);
    let mut scenario = best.clone();
    let mut faults = best.faults.clone();
    let name = faults.get(which)?.kind.name();
    let mut later = (which + 1..faults.len()).filter(|index| faults[*index].kind.name() == name);
    if how == 0 {
        faults[which].until = None;
    } else if let Some(other) = later.nth(how - 1) {
        // The fault is extended to the end of a later one of its kind, which is removed.
        let until = faults.remove(other).until;
        faults[which].until = faults[which].until.zip(until).map(|(one, two)| one.max(two));
    }
    scenario.faults = faults;
    Some(scenario)
}

/// Returns the `index`-th shrink candidate with one node removed and the others renumbered. Default thresholds are
/// recomputed. Custom thresholds are kept, so that their quorums do not become smaller.
pub(super) fn without_node(best: &Scenario, index: usize) -> Option<Scenario> {
    let nodes = best.weights.len();
    // The last nodes are removed first, so that the others keep their names.
    let removed = NodeId::at(nodes.checked_sub(1 + index)?);
    // An explicit quorum system is only valid for its full set of nodes.
    if nodes <= 3 || best.quorums.is_some() || best.has_topology() || best.changes_priorities() {
        return None;
    }
    let mut scenario = best.clone();
    let spec = scenario.spec();
    remove_weight(spec, &mut scenario.weights, &mut scenario.thresholds, removed);
    for planned in &mut scenario.changes {
        let (mut weights, mut thresholds) = (planned.rule.weights().to_vec(), planned.rule.thresholds());
        remove_weight(spec, &mut weights, &mut thresholds, removed);
        planned.rule = Rule::new(&weights, &thresholds);
    }
    if removed.index() < scenario.clocks.len() {
        scenario.clocks.remove(removed.index());
    }
    if removed.index() < scenario.names.len() {
        scenario.names.remove(removed.index());
        // Clear names that look like node IDs, because the IDs change.
        scenario.names.iter_mut().filter(|name| NodeId::parse(name).is_some()).for_each(String::clear);
    }
    if removed.index() < scenario.logs.len() {
        scenario.logs.remove(removed.index());
    }
    let new_id = |node: NodeId| match node.cmp(&removed) {
        std::cmp::Ordering::Less => Some(node),
        std::cmp::Ordering::Equal => None,
        std::cmp::Ordering::Greater => Some(NodeId::at(node.index() - 1)),
    };
    let set = |set: NodeSet| set.iter().filter_map(new_id).collect::<NodeSet>();
    scenario.faults.retain_mut(|entry| match &mut entry.kind {
        FaultKind::Partition { groups } => {
            groups.iter_mut().for_each(|group| *group = set(*group));
            groups.retain(|group| !group.is_empty());
            !groups.is_empty()
        }
        FaultKind::Cut { from, to }
        | FaultKind::Slow { from, to, .. }
        | FaultKind::Loss { links: Some((from, to)), .. } => {
            (*from, *to) = (set(*from), set(*to));
            true
        }
        FaultKind::Loss { links: None, .. } => true,
        FaultKind::Jump { nodes, .. } => {
            *nodes = set(*nodes);
            !nodes.is_empty()
        }
        FaultKind::Crash { node, .. }
        | FaultKind::Pause { node }
        | FaultKind::AgentPause { node }
        | FaultKind::DiskStall { node } => remap_node_id(node, new_id),
    });
    scenario.manual_actions.retain_mut(|action| match action {
        ManualAction::Timeout { node, .. }
        | ManualAction::PutOff { node, .. }
        | ManualAction::Propose { node, .. } => remap_node_id(node, new_id),
        ManualAction::Drop { message, .. }
        | ManualAction::Deliver { message, .. }
        | ManualAction::Hold { message, .. }
        | ManualAction::Delay { message, .. }
        | ManualAction::Duplicate { message, .. } => match message {
            MessageSelector::Named(name) => {
                remap_node_id(&mut name.from, new_id) && remap_node_id(&mut name.to, new_id)
            }
            MessageSelector::Numbered(_) => true,
        },
    });
    for client in &mut scenario.clients {
        client.target = client.target.and_then(new_id);
    }
    Some(scenario)
}

fn remove_weight(spec: &Spec, weights: &mut Vec<u8>, thresholds: &mut [u32], removed: NodeId) {
    let before = spec.default_thresholds(weights);
    weights.remove(removed.index());
    let usual = before.into_iter().zip(spec.default_thresholds(weights));
    for (threshold, (before, after)) in thresholds.iter_mut().zip(usual) {
        if *threshold == before {
            *threshold = after;
        }
    }
}

fn remap_node_id(node: &mut NodeId, new_id: impl Fn(NodeId) -> Option<NodeId>) -> bool {
    match new_id(*node) {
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
