//! Corrects the outages that are inferred from connectivity by the writes that wait, or by their absence.

use super::connectivity::Connectivity;
use super::{Outage, OutagePhase, RequestSummary};
use crate::model::{OutageCause, Time};
use crate::sim::{InputKind, Link, SimulatedRun};

/// Returns the idle times within an outage, in which the cluster would recover by itself but only begins to once a write
/// waits. Counting them would make the outage as long as the clients stay silent. `state` gives the connectivity at a time.
pub(super) fn idle_times<'a>(
    outage: &Outage,
    writes: &[&RequestSummary],
    run: &dyn SimulatedRun,
    state: &dyn Fn(Time) -> Connectivity<'a>,
) -> Vec<(Time, Time)> {
    let idle_time = |(from, until, _): (Time, Time, OutageCause)| {
        let timeout = state(from).on_demand_timeout(outage.shard)?;
        let waiting =
            writes.iter().find(|one| one.ended_at().is_none_or(|at| at > from + run.plan().round_trip()));
        let idle_until = waiting.map_or(until, |one| one.operation.called.min(until));
        // A short idle time stays, so that the outage of a cluster in use begins with its fault.
        (idle_until > from + timeout).then_some((from, idle_until))
    };
    outage.merged_periods().into_iter().filter_map(idle_time).collect()
}

/// Returns the continuation of an outage if the next write is sent soon after its end, but no write succeeds until a node's
/// timer fires. Roles and links then look right, but the nodes have yet to reconnect or to notice a restart.
pub(super) fn recovery_after(
    outage: &Outage,
    writes: &[&RequestSummary],
    run: &dyn SimulatedRun,
) -> Option<Outage> {
    let (trace, from) = (run.trace(), outage.until);
    let (earlier, later) = writes.split_at(writes.partition_point(|one| one.operation.called < from));
    let next = later.first().filter(|one| (one.operation.called - from).0 <= run.patience().0 / 4)?;
    let timers = |write: &RequestSummary| {
        let (called, events) =
            (write.operation.called, run.history().events(write.operation.command.request));
        let links = write.succeeded_at().and(events).and_then(|events| events.reply).into_iter();
        let links = links.flat_map(|reply| trace.links(reply));
        let own = links.take_while(move |link| {
            link.input != InputKind::ClientTimeout && trace.time_of(link.event) > Some(called)
        });
        own.filter(|link: &Link| matches!(link.input, InputKind::Timer(_)))
    };
    // Some protocols make every write wait for a timer.
    let usual = earlier.iter().rfind(|one| one.succeeded_at().is_some_and(|at| at <= outage.start_time()));
    let usual = Vec::from_iter(usual.into_iter().flat_map(|write| timers(write)).map(|link| link.input));
    let last = timers(next).find(|link| !usual.contains(&link.input))?;
    let phases = vec![OutagePhase { from: (from, outage.end_event?), cause: OutageCause::Recovering }];
    let (until, end_event) = (trace.time_of(last.event)?, Some(last.event));
    let is_refuted = writes.iter().any(|one| one.succeeded_at().is_some_and(|at| from < at && at <= until));
    (!is_refuted).then_some(Outage { shard: outage.shard, phases, until, end_event, is_ended_by_event: true })
}
