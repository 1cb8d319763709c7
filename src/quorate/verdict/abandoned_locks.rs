//! Finds the intervals in which a lock is held by a node that has stopped or is cut off.

use super::connectivity::Connectivity;
use super::{Outage, OutagePhase, RequestSummary, RolePeriod};
use crate::model::{NodeId, NodeSet, OutageCause, Span, Time};
use crate::sim::{RecordFilter, RecordKind, SimulatedRun};

/// Returns an outage for each holder that cannot use or release its lock. A waiting client asks again within `timeout`.
/// `state` gives the connectivity at a time.
pub(super) fn find_outages<'a>(
    run: &dyn SimulatedRun,
    holders: &[RolePeriod],
    writes: &[&RequestSummary],
    timeout: Span,
    state: &dyn Fn(Time) -> Connectivity<'a>,
) -> Vec<Outage> {
    // With several locks, the others remain available.
    let key = |write: &RequestSummary| write.operation.command.op.key();
    let second_lock = writes.iter().find(|write| key(write) != key(writes[0]));
    let (trace, spec, end) = (run.trace(), run.spec(), run.computed());
    let is_stranded = |node: NodeId, at: Time| {
        let state = state(at);
        let (reach, writers) = (state.reach_of(node), state.writable_nodes());
        reach.is_empty() || !writers.is_empty() && writers.iter().all(|(writer, _)| !reach.contains(*writer))
    };
    // A client that waits for a lock polls for the end of its lease, so these rules report a refusal.
    let is_refusal =
        |name| spec.timers.iter().flat_map(|timer| timer.polls).any(|own| own.rules.contains(&name));
    let refusals = Vec::from_iter(spec.rules.iter().map(|rule| is_refusal(rule.name)));
    let outage_of = |(index, holder): (usize, &RolePeriod)| {
        let held_until = holder.until.map_or(end, |(at, _)| at);
        let edges = run.faults().iter().flat_map(|fault| [Some(fault.from), fault.until]).flatten();
        let edges = edges.filter(|at| (holder.from.0..=held_until).contains(at));
        let from = edges.clone().filter(|at| is_stranded(holder.node, *at)).min()?;
        let back = edges.filter(|at| from < *at && !is_stranded(holder.node, *at)).min();
        let next = holders.get(index + 1).map(|next| next.from);
        let limit = next.map_or(end, |(at, _)| at);
        let expiry = holder.lease_end.unwrap_or(held_until).min(limit);
        let records = trace.after(from)..trace.after(limit);
        let refused =
            trace.select(records.clone(), &[], &refusals).pop().map(|index| trace.records()[index].at());
        // A new leader cannot tell how much of the lease has passed, so it waits for the rest from its first request on.
        let leaders = |at: Time| Vec::from_iter(state(at).writable_nodes().into_iter().map(|(node, _)| node));
        let is_extended = leaders(from) != leaders(expiry)
            && trace
                .first(records, &RecordFilter::of(&[RecordKind::Role]), &mut |_, role| role.leads())
                .is_some();
        let (until, end_event) = match back {
            Some(at) => (at, None),
            None if is_extended || refused.is_some_and(|at| limit <= at + timeout) => {
                (limit, next.map(|(_, event)| event))
            }
            None => (expiry.max(refused.unwrap_or(expiry)), None),
        };
        (from < until && second_lock.is_none_or(|write| from < write.operation.called)).then(|| Outage {
            shard: NodeSet::full(run.rule().nodes()),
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
