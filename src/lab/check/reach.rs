//! Finds the nodes that can reach a quorum, from the faults of a run and the rules that are in force at its end.

use crate::model::{NodeId, NodeSet, Time};
use crate::sim::{ActiveFaults, Reachability, SimulatedRun};

/// Returns whether a node is neither crashed nor paused at time `at`.
pub(super) fn is_up(run: &dyn SimulatedRun, node: NodeId, at: Time) -> bool {
    Reachability::new(run.plan(), &ActiveFaults::from_plan_at(run, at)).running_nodes.contains(node)
}

/// Returns whether a node and the peers that it can exchange messages with at time `at` form a quorum for every phase.
pub(super) fn reaches_quorum(run: &dyn SimulatedRun, node: NodeId, at: Time) -> bool {
    let faults = ActiveFaults::from_plan_at(run, at);
    let (rule, connected) =
        (run.rule_last(node), Reachability::new(run.plan(), &faults).connected_peers(node));
    !connected.is_empty()
        && (0..rule.phases()).all(|phase| rule.is_quorum(phase, connected.minus(faults.stalled_disks())))
        && may_be_primary(run, connected)
}

/// Returns whether the `connected` nodes can form the primary component. They must have at least half of the votes
/// of the latest component that they know, and no other node may lead a later one. This is always true for
/// protocols without a primary component.
fn may_be_primary(run: &dyn SimulatedRun, connected: NodeSet) -> bool {
    let known = |among: NodeSet| among.iter().filter_map(|node| Some((node, run.inspect_last(node)?)));
    let Some((node, last)) = known(connected).max_by_key(|(_, seen)| seen.epoch) else { return true };
    if last.component.is_empty() {
        return true;
    }
    let others = NodeSet::full(run.rule().nodes()).minus(connected);
    let is_replaced = known(others).any(|(_, seen)| seen.leads && seen.epoch > last.epoch);
    // Members that left cleanly no longer count, even if only some nodes know that they left.
    let members = known(connected).filter(|(_, seen)| seen.epoch == last.epoch);
    let members = members.fold(last.component, |members, (_, seen)| members.and(seen.component));
    let rule = run.rule_last(node);
    !is_replaced && 2 * rule.weight(rule.identities(connected).and(members)).0 >= rule.weight(members).0
}
