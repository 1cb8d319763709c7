//! Corrects the outages that are inferred from connectivity by the requests that wait, or by their absence.

use super::{Outage, OutagePhase, RequestSummary};
use crate::model::{OutageCause, Span, Time};
use crate::sim::{InputKind, LossReason, Record, RecordDetail, RecordFilter, RecordKind, SimulatedRun};

/// Removes the idle time from the start of an outage whose recovery only begins once a request waits, and then takes
/// `timeout`. Otherwise, the outage would be as long as the clients stay silent. Later idle time stays, because nothing
/// has shown by then that writes work again.
pub(super) fn without_idle_start(
    outage: Outage,
    timeout: Span,
    requests: &[RequestSummary],
    run: &dyn SimulatedRun,
) -> Option<Outage> {
    let (trace, (from, until, _)) = (run.trace(), outage.merged_periods()[0]);
    let is_lost_earlier = |one: &RequestSummary| {
        let is_own = &mut |_, record: &Record| matches!(record.detail(), RecordDetail::LostRequest { command, .. } if command == one.operation.command);
        trace.last(0..trace.after(from), &RecordFilter::of(&[RecordKind::Unheard]), is_own).is_some()
    };
    // A request that was under way may still get its answer.
    let is_open = |one: &&RequestSummary| {
        one.ended_at().is_none_or(|at| at > from + run.plan().round_trip())
            && one.succeeded_at().is_none_or(|at| at >= until)
    };
    // A request that was lost before the failure only waits again once it is repeated.
    let waits_from = |one: &RequestSummary| match one.operation.called < from && is_lost_earlier(one) {
        true => one.first_timeout_at,
        false => Some(one.operation.called),
    };
    let idle_until = requests.iter().filter(is_open).filter_map(waits_from).fold(until, Time::min);
    // A short idle time stays, so that the outage of a cluster in use begins with its fault.
    if idle_until > from + timeout { outage.clipped_to(idle_until, outage.until, run) } else { Some(outage) }
}

/// Returns the continuation of an outage if the next write is sent within `soon` of its end, but no write succeeds until
/// a node's timer fires. Roles and links then look right, but the nodes have yet to reconnect or to notice a restart.
pub(super) fn recovery_after(
    outage: &Outage,
    soon: Span,
    writes: &[&RequestSummary],
    run: &dyn SimulatedRun,
) -> Option<Outage> {
    let (trace, from) = (run.trace(), outage.until);
    let (earlier, later) = writes.split_at(writes.partition_point(|one| one.operation.called < from));
    let next = later.first().filter(|one| one.operation.called <= from + soon)?;
    let timers = |write: &RequestSummary| {
        let (called, events) =
            (write.operation.called, run.history().events(write.operation.command.request));
        let reply = write.succeeded_at().and(events).and_then(|events| events.reply);
        let own = reply.into_iter().flat_map(|reply| trace.links(reply)).take_while(move |link| {
            link.input != InputKind::ClientTimeout && trace.time_of(link.event) > Some(called)
        });
        own.filter(|link| matches!(link.input, InputKind::Timer(_)))
    };
    // Some protocols make every write wait for a timer.
    let usual = earlier.iter().rfind(|one| one.succeeded_at().is_some_and(|at| at <= outage.start_time()));
    let usual = Vec::from_iter(usual.into_iter().flat_map(|write| timers(write)).map(|link| link.input));
    let last = timers(next).find(|link| !usual.contains(&link.input))?;
    let (until, end_event) = (trace.time_of(last.event)?, Some(last.event));
    // A new fault or a random loss explains the wait just as well.
    let is_disturbance = &mut |_, record: &Record| {
        matches!(
            record.detail(),
            RecordDetail::Fault { opens: true, .. } | RecordDetail::Vanish { why: LossReason::Chance, .. }
        )
    };
    let kinds = RecordFilter::of(&[RecordKind::Fault, RecordKind::Vanish]);
    let is_refuted = trace.first(trace.after(from)..trace.after(until), &kinds, is_disturbance).is_some()
        || writes.iter().any(|one| one.succeeded_at().is_some_and(|at| from < at && at <= until));
    let phases = vec![OutagePhase { from: (from, outage.end_event?), cause: OutageCause::Recovering }];
    (!is_refuted).then_some(Outage { shard: outage.shard, phases, until, end_event, is_ended_by_event: true })
}
