//! Reports whether a cluster is stuck at the end of its run. The [recovery check](super::recovery_check) determines
//! this once per run, optionally in time slices.
//!
//! This recovery check works on a copy of the run (`sim::RunContinuation`), so the trace is unaffected. It is skipped if
//! the cluster is healthy at the end. It is an `async` function that `model::sliced` resumes, so that it does not block
//! the page. `tests/scenario/second_opinions.rs` validates it against much longer runs.

use super::recovery_check::start_recovery_check;
use super::stall_cause::replication_groups;
use super::{CoveragePoint, Sometimes};
use crate::model::late::{FunctionTable, LazyTable};
use crate::model::sliced::SlicedComputation;
use crate::model::{Index, NodeId, NodeSet, Span, Time};
use crate::sim::{Progress, RecordKind, RunResultCache, SimulatedRun};
use std::cell::RefCell;

/// Whether a cluster can serve clients at the end of its run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ServiceStatus {
    /// The cluster is serving its clients, or recovers within the protocol's deadline.
    Serving,
    /// The cluster does not recover within the deadline.
    Stuck,
    /// The recovery check reached its step limit, or the cluster has no quorum and there is no request to test.
    Undecided,
    /// The recovery check did not run, because the run is unfinished or a recording, its timers only fire manually,
    /// or there is nothing to test.
    #[default]
    Untested,
}

/// The result of simulating past the end of a run to find out whether the cluster recovers.
#[derive(Clone, Copy, Default)]
pub(super) struct RecoveryCheckResult {
    pub status: ServiceStatus,
    /// The time from the end of the run to the first successful write.
    pub first_write_delay: Option<Span>,
}

/// The progress of the check that simulates past the end of a run to find out whether the cluster recovers. It is
/// cached with the run.
pub(super) enum RecoveryCheckState {
    Running(SlicedComputation<RecoveryCheckResult>),
    Done(RecoveryCheckResult),
}

struct RecoveryCheckEntryPoint(fn(&dyn SimulatedRun) -> RecoveryCheckState);

impl FunctionTable for RecoveryCheckEntryPoint {
    const TABLE: &'static Self = &Self(start_recovery_check);
}

static RECOVERY_CHECK_ENTRY_POINT: LazyTable<RecoveryCheckEntryPoint> = LazyTable::empty();

/// Runs one slice of a run's recovery check, and returns the result if it has finished.
fn advance_recovery_check(run: &dyn SimulatedRun) -> Option<RecoveryCheckResult> {
    let Some((memo, later)) = run.memo().zip(RECOVERY_CHECK_ENTRY_POINT.get()) else {
        return Some(RecoveryCheckResult::default());
    };
    let check = memo.get_or_insert_with(|| RefCell::new(later.0(run)));
    let mut check = check.borrow_mut();
    let recovery = match &mut *check {
        RecoveryCheckState::Running(work) => work.run_slice()?,
        RecoveryCheckState::Done(recovery) => *recovery,
    };
    *check = RecoveryCheckState::Done(recovery);
    Some(recovery)
}

fn finish_recovery_check(run: &dyn SimulatedRun) -> RecoveryCheckResult {
    std::iter::repeat_with(|| advance_recovery_check(run)).flatten().next().unwrap_or_default()
}

impl ServiceStatus {
    /// Returns whether the cluster can serve clients at the end of `run`. The recovery check is performed at most
    /// once per run.
    #[must_use]
    pub fn of(run: &dyn SimulatedRun) -> Self {
        finish_recovery_check(run).status
    }

    /// Returns the time from the end of the run to the next successful write, if the recovery check observed one.
    #[must_use]
    pub fn recovery_time(run: &dyn SimulatedRun) -> Option<Span> {
        finish_recovery_check(run).first_write_delay
    }

    /// Like [`SimulatedRun::advance`], but keeps reporting that the run is in progress until its recovery check has
    /// finished. The playground calls this so that the check is also computed in time slices.
    pub fn advance_run_and_check(run: &mut dyn SimulatedRun, events: u32) -> Progress {
        let progress = run.advance(events);
        if progress != Progress::Running && advance_recovery_check(run).is_none() {
            Progress::Running
        } else {
            progress
        }
    }

    /// Returns whether [`Self::advance_run_and_check`] has started the run's recovery check but not finished it.
    #[must_use]
    pub fn is_pending(run: &dyn SimulatedRun) -> bool {
        let check = run.memo().and_then(RunResultCache::get::<RefCell<RecoveryCheckState>>);
        check.is_some_and(|check| matches!(*check.borrow(), RecoveryCheckState::Running(_)))
    }

    /// Registers the recovery check. This is needed when the wasm is split into lazily loaded parts.
    pub fn register_recovery_check() {
        RECOVERY_CHECK_ENTRY_POINT.register();
    }
}

/// Returns the nodes of each shard, or a single group of all nodes if the protocol has no replicated shards.
#[must_use]
pub fn shards(run: &dyn SimulatedRun) -> Vec<NodeSet> {
    replication_groups(run.rule().nodes(), &|node| run.inspect(node).group)
}

/// Returns the time after which no more writes are expected, or `None` if the protocol keeps accepting them. This
/// is 0 for averaging protocols, and the time of the first decision for protocols that decide only once.
#[must_use]
pub fn writes_end_time(run: &dyn SimulatedRun) -> Option<Time> {
    if run.inspect(NodeId(0)).level.is_some() {
        return Some(Time(0));
    }
    run.standings().iter().find(|standing| standing.word == CoveragePoint::decided(false).word())?;
    let mut decisions = run.trace().of_kind(RecordKind::Decide).map(|(_, record)| record).peekable();
    let first = decisions.peek()?.at();
    decisions.all(|record| record.decides().is_some_and(|(slot, _)| slot == Index(0))).then_some(first)
}
