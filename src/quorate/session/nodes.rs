//! Adapts a scenario to a different set of nodes, and deletes what removed nodes did in the run.

use super::bounds;
use crate::model::{NODES_MAX, NodeSet};
use crate::scenario::{NODES_MIN, Scenario, trim_per_node_values};
use crate::sim::FaultKind;

/// Adapts all weight changes to the current number of nodes and phases.
fn resize_weight_changes(scenario: &mut Scenario) {
    let second = scenario.beside.as_deref_mut().map(|beside| (beside.entry, &mut beside.changes));
    for (entry, changes) in second.into_iter().chain([(scenario.entry, &mut scenario.changes)]) {
        for change in changes {
            *change = bounds::clamp_weight_change(change, &scenario.weights, entry.spec);
        }
    }
}

/// Sets the number of nodes, and returns whether it changed.
pub(super) fn set_node_count(scenario: &mut Scenario, count: usize) -> bool {
    let count = count.clamp(NODES_MIN, NODES_MAX);
    if scenario.weights.len() == count {
        return false;
    }
    // Remove the twins, because the new nodes would take their IDs.
    drop_twins(scenario);
    extend_link_faults(scenario, count);
    resize_weights(&mut scenario.weights, count);
    // The quorum system was defined for the old number of nodes.
    scenario.quorums = None;
    scenario.thresholds = scenario.spec().default_thresholds(&scenario.weights);
    resize_weight_changes(scenario);
    trim_per_node_values(&mut scenario.clocks, count);
    scenario.normalize_names();
    trim_per_node_values(&mut scenario.logs, count);
    if let Some(beside) = &mut scenario.beside {
        if let Some(fork) = &mut beside.fork {
            resize_weights(&mut fork.weights, count);
        }
        let weights = beside.fork.as_ref().map_or(&scenario.weights, |fork| &fork.weights);
        beside.thresholds = beside.entry.spec.default_thresholds(weights);
        beside.quorums = None;
    }
    prune_removed_nodes(scenario);
    true
}

/// Extends the faults on all links, or on all links of one node, to the links of the nodes that are about to be added.
fn extend_link_faults(scenario: &mut Scenario, count: usize) {
    let all = NodeSet::full(scenario.weights.len());
    let added = NodeSet::full(count).minus(all);
    for fault in scenario.fault_lists_mut().flatten() {
        if let FaultKind::Cut { from, to }
        | FaultKind::Slow { from, to, .. }
        | FaultKind::Loss { links: Some((from, to)), .. } = &mut fault.kind
        {
            let extended = |own: NodeSet, other: NodeSet| {
                let is_everyone = own == all || own.len() > 1 && other.len() == 1 && own.or(other) == all;
                if is_everyone { own.or(added) } else { own }
            };
            (*from, *to) = (extended(*from, *to), extended(*to, *from));
        }
    }
}

/// Removes all twins, with their faults and manual actions.
pub(super) fn drop_twins(scenario: &mut Scenario) {
    if !std::mem::take(&mut scenario.twins).is_empty() {
        prune_removed_nodes(scenario);
        scenario.normalize_topology();
    }
}

/// Deletes the faults, manual actions and client targets that refer to removed nodes.
pub(super) fn prune_removed_nodes(scenario: &mut Scenario) {
    let (count, spec) = (scenario.instances(), scenario.spec());
    for faults in scenario.fault_lists_mut() {
        *faults = faults.iter().filter_map(|fault| bounds::clamp_fault(fault, count)).collect();
    }
    scenario.manual_actions.retain(|action| bounds::clamp_manual_action(action, count, spec).is_some());
    if let Some(beside) = &mut scenario.beside {
        let spec = beside.entry.spec;
        beside.manual_actions.retain(|action| bounds::clamp_manual_action(action, count, spec).is_some());
    }
    for client in &mut scenario.clients {
        client.target = client.target.filter(|node| node.index() < count);
    }
}

/// Fits weights to a number of nodes. At least one node keeps a vote.
fn resize_weights(weights: &mut Vec<u8>, nodes: usize) {
    weights.resize(nodes, 1);
    if weights.iter().all(|weight| *weight == 0) {
        weights[0] = 1;
    }
}
