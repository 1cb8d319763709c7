//! Finds the intervals in which a lock is held by a node that has stopped or is cut off.

use super::connectivity::Connectivity;
use super::{Outage, OutagePhase, RolePeriod};
use crate::model::{NodeId, NodeSet, OutageCause, Time};
use crate::sim::SimulatedRun;

/// Returns an outage for each holder that cannot use or release its lock. `state` gives the connectivity at a time.
pub(super) fn find_outages<'a>(
    run: &dyn SimulatedRun,
    holders: &[RolePeriod],
    shard: NodeSet,
    state: &dyn Fn(Time) -> Connectivity<'a>,
) -> Vec<Outage> {
    let (trace, spec, end) = (run.trace(), run.spec(), run.computed());
    let is_stranded = |node: NodeId, at: Time| {
        let state = state(at);
        let (reach, writers) = (state.reach_of(node), state.writable_nodes());
        reach.is_empty() || !writers.is_empty() && writers.iter().all(|(writer, _)| !reach.contains(*writer))
    };
    let is_refusal =
        |name| spec.timers.iter().flat_map(|timer| timer.polls).any(|own| own.rules.contains(&name));
    let refusals = Vec::from_iter(spec.rules.iter().map(|rule| is_refusal(rule.name)));
    let outage_of = |(index, holder): (usize, &RolePeriod)| {
        let held_until = holder.until.map_or(end, |(at, _)| at);
        let edges = run.faults().iter().flat_map(|fault| [Some(fault.from), fault.until]).flatten();
        let edges = edges.filter(|at| (holder.from.0..=held_until).contains(at));
        let from = edges.clone().filter(|at| is_stranded(holder.node, *at)).min()?;
        let back = edges.filter(|at| from < *at && !is_stranded(holder.node, *at)).min();
        // The servers can keep a lease longer than its holder assumes, as after a failover. Their refusals show it.
        let next = holders.get(index + 1).map(|next| next.from);
        let limit = next.map_or(end, |(at, _)| at);
        let refused = trace.select(trace.after(from)..trace.after(limit), &[], &refusals).pop();
        let expiry = holder.lease_end.unwrap_or(held_until).min(limit);
        let (until, end_event) = match (back, refused.map(|index| trace.records()[index].at())) {
            (Some(at), _) => (at, None),
            (None, Some(at)) if (limit - at).0 <= run.patience().0 / 4 => {
                (limit, next.map(|(_, event)| event))
            }
            (None, refused) => (expiry.max(refused.unwrap_or(expiry)), None),
        };
        (from < until).then(|| Outage {
            shard,
            phases: vec![OutagePhase {
                from: (from, trace.events_until(from)),
                cause: OutageCause::LockHeld(holder.node),
            }],
            until,
            end_event: end_event.or((until < end).then(|| trace.events_until(until))),
            is_ended_by_event: end_event.is_some(),
        })
    };
    holders.iter().enumerate().filter_map(outage_of).collect()
}
