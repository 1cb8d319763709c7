//! The periods in which nodes lead, hold a lock, or are in doubt.

use super::{Outage, SummaryWindow};
use crate::model::{NodeId, OutageCause, RoleSpec, Time};
use crate::sim::{Record, RecordDetail, RecordKind, SimulatedRun};

/// A period during which a node is a leader, holds a lock or is in doubt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RolePeriod {
    /// The node that has the role.
    pub node: NodeId,
    /// The node's packed term or ballot, or its lock token.
    pub epoch: u32,
    /// The time and event number at which the period starts.
    pub from: (Time, u32),
    /// The time and event number at which the period ends, or `None` if it lasts until the end of the run.
    pub until: Option<(Time, u32)>,
    /// For a lock holder that has crashed, the time until which its lease keeps the lock from the next holder.
    pub lease_end: Option<Time>,
}

/// The time and event at which a node takes a role in an epoch (`Some`) or loses it (`None`).
type RoleTransition = ((Time, u32), NodeId, Option<u32>);

/// Returns the periods in which a node has a leader role that its protocol needs to make progress.
pub(super) fn leader_periods(run: &dyn SimulatedRun, window: &SummaryWindow) -> Vec<RolePeriod> {
    if !run.spec().roles.iter().any(RoleSpec::is_stable_leader) {
        return Vec::new();
    }
    periods_in_role(run, window, &|role, leads| leads && role.is_stable_leader())
}

/// Returns the in-doubt periods that last until the end of an outage separating the participant from its coordinator.
pub(super) fn in_doubt_periods(
    run: &dyn SimulatedRun,
    window: &SummaryWindow,
    outages: &[Outage],
) -> Vec<RolePeriod> {
    if outages.is_empty() || window.write_paths(run).all(|change| change.path.coordinator.is_none()) {
        return Vec::new();
    }
    let periods = Vec::from_iter(outages.iter().flat_map(Outage::merged_periods));
    let blocks = |own: &RolePeriod, (_, end, cause): (Time, Time, OutageCause)| {
        // Without a quorum, no other node can take the place of the coordinator either.
        let is_apart = matches!(cause, OutageCause::BlockedOnCoordinator(_) | OutageCause::NoQuorum(_))
            || matches!(cause, OutageCause::WaitingForReplica(nodes) if nodes.contains(own.node));
        is_apart && own.from.0 < end && own.until.is_none_or(|(at, _)| at >= end)
    };
    let all = periods_in_role(run, window, &|role, _| role.id == "in-doubt").into_iter();
    all.filter(|own| periods.iter().any(|period| blocks(own, *period))).collect()
}

/// Returns the periods in which a node's role satisfies `is_wanted`, whose second argument is whether the node is a
/// leader.
fn periods_in_role(
    run: &dyn SimulatedRun,
    window: &SummaryWindow,
    is_wanted: &dyn Fn(&RoleSpec, bool) -> bool,
) -> Vec<RolePeriod> {
    let (trace, roles) = (run.trace(), run.spec().roles);
    let changes =
        window.record_indices(run, &[RecordKind::Role], usize::MAX).into_iter().filter_map(|index| {
            let record = &trace.records()[index];
            let RecordDetail::Role { role, epoch, leads } = record.detail() else { return None };
            let has_role = roles.get(usize::from(role)).is_some_and(|role| is_wanted(role, leads));
            Some(((record.at(), trace.event_of(index)), record.node, has_role.then_some(epoch)))
        });
    periods_from_transitions(changes.collect(), run, window)
}

/// The periods in which a node holds a lock whose lease has not expired on its own clock.
pub(super) fn lock_holder_periods(run: &dyn SimulatedRun, window: &SummaryWindow) -> Vec<RolePeriod> {
    let (mut changes, mut expiries) = (Vec::new(), vec![None; run.rule().nodes()]);
    // A node that is paused or busy does not notice that its lease expires.
    let expired = |node: NodeId, at: Time| ((at, run.trace().events_until(at)), node, None);
    for change in window.write_paths(run) {
        let lock = change.lock_token_and_expiry.filter(|(_, expiry)| *expiry > change.at);
        let expiry = std::mem::replace(&mut expiries[change.node.index()], lock.map(|(_, expiry)| expiry));
        changes.extend(expiry.filter(|at| *at < change.at).map(|at| expired(change.node, at)));
        changes.push(((change.at, change.event), change.node, lock.map(|(token, _)| token)));
    }
    for (node, expiry) in NodeId::all(expiries.len()).zip(expiries) {
        changes.extend(expiry.filter(|at| *at < run.computed()).map(|at| expired(node, at)));
    }
    let mut periods = periods_from_transitions(changes, run, window);
    for index in 0..periods.len() {
        let RolePeriod { node, until: Some((at, event)), .. } = periods[index] else { continue };
        let is_crash = |record: &Record| record.kind == RecordKind::Crash && record.node == node;
        if run.trace().event(event).iter().any(is_crash) {
            let last = run.write_paths().iter().rfind(|change| change.node == node && change.event < event);
            let next = periods.get(index + 1).map_or(Time(u64::MAX), |next| next.from.0);
            periods[index].lease_end =
                last.and_then(|last| Some(last.lock_token_and_expiry?.1.min(next).max(at)));
        }
    }
    periods
}

/// Converts role transitions into periods. A crash ends a period, and a new epoch starts a new period.
fn periods_from_transitions(
    mut changes: Vec<RoleTransition>,
    run: &dyn SimulatedRun,
    window: &SummaryWindow,
) -> Vec<RolePeriod> {
    let (trace, mut periods) = (run.trace(), Vec::<RolePeriod>::new());
    if changes.iter().all(|(.., epoch)| epoch.is_none()) {
        return periods;
    }
    let crashes = window
        .record_indices(run, &[RecordKind::Crash], usize::MAX)
        .into_iter()
        .map(|index| (index, &trace.records()[index]));
    changes.extend(crashes.map(|(index, record)| ((record.at(), trace.event_of(index)), record.node, None)));
    changes.sort_by_cached_key(|((_, event), ..)| u64::from(*event));
    let mut open: Vec<Option<usize>> = vec![None; run.rule().nodes()];
    for (now, node, epoch) in changes {
        let own = &mut open[node.index()];
        if own.map(|own| periods[own].epoch) == epoch {
            continue;
        }
        if let Some(own) = own.take() {
            periods[own].until = Some(now);
        }
        *own = epoch.map(|_| periods.len());
        periods.extend(epoch.map(|epoch| RolePeriod {
            node,
            epoch,
            from: now,
            until: None,
            lease_end: None,
        }));
    }
    periods
}
