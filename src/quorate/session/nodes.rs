//! Adapts a scenario to a different set of nodes, and deletes everything that refers to removed nodes.

use super::bounds;
use crate::model::NODES_MAX;
use crate::scenario::{NODES_MIN, Scenario, keep_nodes};

/// Adapts all weight changes to the current number of nodes and phases.
fn keep_changes(scenario: &mut Scenario) {
    let (weights, phases) = (&scenario.weights, scenario.thresholds.len());
    scenario.changes.iter_mut().for_each(|change| *change = bounds::change(change, weights, phases));
    if let Some(beside) = &mut scenario.beside {
        let phases = beside.thresholds.len();
        beside.changes.iter_mut().for_each(|change| *change = bounds::change(change, weights, phases));
    }
}

/// Sets the number of nodes, and returns whether it changed.
pub(super) fn set_nodes(scenario: &mut Scenario, count: usize) -> bool {
    let count = count.clamp(NODES_MIN, NODES_MAX);
    if scenario.weights.len() == count {
        return false;
    }
    // Remove the twins, because the new nodes would take their IDs.
    drop_twins(scenario);
    resize(&mut scenario.weights, count);
    // The quorum system was defined for the old number of nodes.
    scenario.quorums = None;
    scenario.thresholds = scenario.spec().usual(&scenario.weights);
    keep_changes(scenario);
    keep_nodes(&mut scenario.clocks, count);
    scenario.fit_names();
    keep_nodes(&mut scenario.logs, count);
    if let Some(beside) = &mut scenario.beside {
        if let Some(fork) = &mut beside.fork {
            resize(&mut fork.weights, count);
        }
        let weights = beside.fork.as_ref().map_or(&scenario.weights, |fork| &fork.weights);
        beside.thresholds = beside.entry.spec.usual(weights);
        beside.quorums = None;
    }
    keep_instances(scenario);
    true
}

/// Removes all twins and everything that refers to them.
pub(super) fn drop_twins(scenario: &mut Scenario) {
    if !std::mem::take(&mut scenario.twins).is_empty() {
        keep_instances(scenario);
        scenario.story = scenario.fitting(&scenario.story);
        scenario.fit_topology();
    }
}

/// Deletes the faults, manual actions, client targets and claims that refer to removed nodes.
pub(super) fn keep_instances(scenario: &mut Scenario) {
    let (count, spec) = (scenario.instances(), scenario.spec());
    scenario.edit_faults_of_both_runs(|faults| {
        *faults = faults.iter().filter_map(|fault| bounds::fault(fault, count)).collect()
    });
    scenario.interventions.retain(|hand| bounds::hand(hand, count, spec).is_some());
    if let Some(beside) = &mut scenario.beside {
        let spec = beside.entry.spec;
        beside.interventions.retain(|hand| bounds::hand(hand, count, spec).is_some());
    }
    for client in &mut scenario.clients {
        client.target = client.target.filter(|node| node.index() < count);
    }
    drop_claims(scenario);
}

/// Fits weights to a number of nodes. At least one node keeps a vote.
fn resize(weights: &mut Vec<u8>, nodes: usize) {
    weights.resize(nodes, 1);
    if weights.iter().all(|weight| *weight == 0) {
        weights[0] = 1;
    }
}

/// Drops claims that mention removed nodes or clients.
pub(super) fn drop_claims(scenario: &mut Scenario) {
    let (nodes, clients) = (scenario.instances(), scenario.clients.len());
    scenario.claims.retain(|claim| claim.fits(nodes, clients));
    scenario.captions.retain(|caption| caption.claims.iter().all(|claim| claim.fits(nodes, clients)));
    scenario.sweep = scenario.sweep.take().filter(|sweep| sweep.fits(nodes, clients));
    if let Some(beside) = &mut scenario.beside {
        beside.claims.retain(|claim| claim.fits(nodes, clients));
    }
}
