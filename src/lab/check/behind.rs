//! Tells a node that is left behind from a cluster that is stuck.
//!
//! Both miss a deadline. A cluster is stuck if no client is answered any more, or if one that can reach a quorum is not.
//! Otherwise it works, without some of its nodes.

use crate::model::{Arg, NodeId, NodeSet, Outcome, Stuck, Time};
use crate::sim::{Cluster, Operation, Weather};

/// The nodes that are left behind, if a missed deadline means no more than that; `None` if the cluster is stuck.
#[must_use]
pub fn left_behind(run: &dyn Cluster, missed: &Stuck) -> Option<NodeSet> {
    let arg = |name: &str| missed.witness.args.iter().find(|(own, _)| *own == name).map(|(_, arg)| *arg);
    match (missed.property.id, arg("missing")) {
        ("known-in-time" | "logs-converge", Some(Arg::Nodes(nodes))) => Some(nodes),
        ("answered-in-time" | "served-in-time", _) => asked_in_vain(run, missed.at),
        _ => None,
    }
}

/// The first missed deadline that means that the cluster is stuck.
#[must_use]
pub fn really_stuck(run: &dyn Cluster) -> Option<&Stuck> {
    run.stuck().iter().find(|missed| left_behind(run, missed).is_none())
}

/// The nodes at which clients wait in vain at a deadline, if none of them is in touch with a quorum, the clients are
/// located there, and other clients are answered.
fn asked_in_vain(run: &dyn Cluster, due: Time) -> Option<NodeSet> {
    let (plan, operations) = (run.plan(), run.history().operations());
    let calm = plan.calm_from(due);
    // Answers that were on their way when the last fault began do not count.
    let late = Time(calm.0.midpoint(due.0));
    let answered =
        |one: &Operation| Some(one.returned.filter(|(.., outcome)| *outcome != Outcome::Unknown)?.0);
    let plan_of = |one: &Operation| plan.clients.get(usize::from(one.command.request.client.0));
    let mut is_served = [false; 256];
    for one in operations.iter().filter(|one| answered(one) >= Some(late)) {
        is_served[usize::from(one.command.request.client.0)] = true;
    }
    let mut nodes = NodeSet::EMPTY;
    for one in operations.iter().filter(|one| one.called < late && answered(one).is_none()) {
        let is_over = one.returned.is_some_and(|(at, ..)| at < calm);
        // Requests that are made by hand have nothing to do with each other.
        if is_over || plan_of(one).is_some() && is_served[usize::from(one.command.request.client.0)] {
            continue;
        }
        nodes.insert(plan_of(one).map_or(Some(one.node), |own| own.target.filter(|_| own.local))?);
    }
    let is_cut_off = |node| !reaches_quorum(run, node, due);
    (is_served.contains(&true) && !nodes.is_empty() && nodes.iter().all(is_cut_off)).then_some(nodes)
}

/// Whether a node and those that it can exchange messages with at a time are a quorum of every phase.
fn reaches_quorum(run: &dyn Cluster, node: NodeId, at: Time) -> bool {
    let (faults, rule) = (&run.plan().faults, run.rule());
    let mut weather = Weather::new(rule.nodes());
    for (fault, which) in faults.iter().zip(0..) {
        if fault.from <= at && fault.until.is_none_or(|until| until > at) {
            weather.turn(faults, which, true);
        }
    }
    let is_up = |node| !weather.holds(faults, node, true) && !weather.holds(faults, node, false);
    let is_linked =
        |other: &NodeId| is_up(*other) && !weather.cuts(node, *other) && !weather.cuts(*other, node);
    let circle = NodeId::all(rule.nodes()).filter(is_linked).collect();
    is_up(node) && (0..rule.phases()).all(|phase| rule.is_quorum(phase, circle))
}
