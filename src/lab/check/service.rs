//! Reports whether a cluster is stuck at the end of its run. The [recovery check](super::recovery_check) determines
//! this once per run, optionally in time slices.
//!
//! This recovery check works on a copy of the run (`sim::Continuation`), so the trace is unaffected. It is skipped if
//! the cluster is healthy at the end. It is an `async` function that `model::sliced` resumes, so that it does not block
//! the page. `tests/scenario/second_opinions.rs` validates it against much longer runs.

use super::experiment::begin;
use super::lack::groups;
use super::{Point, Sometimes};
use crate::model::late::{Functions, Late};
use crate::model::sliced::Sliced;
use crate::model::{Index, NodeId, NodeSet, Span, Time};
use crate::sim::{Cluster, Kind, Memo, Progress};
use std::cell::RefCell;

/// Whether a cluster can serve clients at the end of its run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Service {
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
pub(super) struct Recovery {
    pub service: Service,
    /// The time from the end of the run to the first successful write.
    pub first_write: Option<Span>,
}

/// The progress of the check that simulates past the end of a run to find out whether the cluster recovers. It is
/// cached with the run.
pub(super) enum Check {
    Running(Sliced<Recovery>),
    Done(Recovery),
}

struct Later(fn(&dyn Cluster) -> Check);

impl Functions for Later {
    const TABLE: &'static Self = &Self(begin);
}

static LATER: Late<Later> = Late::empty();

/// Runs one slice of a run's recovery check, and returns the result if it has finished.
fn advance(run: &dyn Cluster) -> Option<Recovery> {
    let Some((memo, later)) = run.memo().zip(LATER.get()) else { return Some(Recovery::default()) };
    let check = memo.get_or(|| RefCell::new(later.0(run)));
    let mut check = check.borrow_mut();
    let recovery = match &mut *check {
        Check::Running(work) => work.advance()?,
        Check::Done(recovery) => *recovery,
    };
    *check = Check::Done(recovery);
    Some(recovery)
}

fn finish(run: &dyn Cluster) -> Recovery {
    std::iter::repeat_with(|| advance(run)).flatten().next().unwrap_or_default()
}

impl Service {
    /// Returns whether the cluster can serve clients at the end of `run`. The recovery check is performed at most
    /// once per run.
    #[must_use]
    pub fn of(run: &dyn Cluster) -> Self {
        finish(run).service
    }

    /// Returns the time from the end of the run to the next successful write, if the recovery check observed one.
    #[must_use]
    pub fn recovery_time(run: &dyn Cluster) -> Option<Span> {
        finish(run).first_write
    }

    /// Like [`Cluster::advance`], but keeps reporting that the run is in progress until its recovery check has
    /// finished. The playground calls this so that the check is also computed in time slices.
    pub fn advance_with(run: &mut dyn Cluster, events: u32) -> Progress {
        let progress = run.advance(events);
        if progress != Progress::Running && advance(run).is_none() { Progress::Running } else { progress }
    }

    /// Returns whether [`Self::advance_run_and_check`] has started the run's recovery check but not finished it.
    #[must_use]
    pub fn is_pending(run: &dyn Cluster) -> bool {
        let check = run.memo().and_then(Memo::get::<RefCell<Check>>);
        check.is_some_and(|check| matches!(*check.borrow(), Check::Running(_)))
    }

    /// Registers the recovery check. This is needed when the wasm is split into lazily loaded parts.
    pub fn fill() {
        LATER.fill();
    }
}

/// Returns the nodes of each shard, or a single group of all nodes if the protocol has no replicated shards.
#[must_use]
pub fn shards(run: &dyn Cluster) -> Vec<NodeSet> {
    groups(run.rule().nodes(), &|node| run.inspect(node).group)
}

/// Returns the time after which no more writes are expected, or `None` if the protocol keeps accepting them. This
/// is 0 for averaging protocols, and the time of the first decision for protocols that decide only once.
#[must_use]
pub fn writes_end(run: &dyn Cluster) -> Option<Time> {
    if run.inspect(NodeId(0)).level.is_some() {
        return Some(Time(0));
    }
    run.standings().iter().find(|standing| standing.word == Point::decided(false).word())?;
    let mut decisions = run.trace().of_kind(Kind::Decide).map(|(_, record)| record).peekable();
    let first = decisions.peek()?.at();
    decisions.all(|record| record.decides().is_some_and(|(slot, _)| slot == Index(0))).then_some(first)
}
