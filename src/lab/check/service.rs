//! Whether a cluster is stuck at the end of its run. The [experiment](super::experiment) decides that once for each run, in
//! slices if the caller wants.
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

/// The state of a cluster at the end of its run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Service {
    /// It serves its clients, or recovers within the protocol's deadline.
    Serving,
    /// It does not.
    Stuck,
    /// The experiment reached its limit of steps, or has nothing to try in a cluster without a quorum.
    Undecided,
    /// The run cannot be continued: it is unfinished or a recording, its timers only run out manually, or there is nothing to try.
    #[default]
    Untested,
}

/// The result of the experiment.
#[derive(Clone, Copy, Default)]
pub(super) struct Recovery {
    pub service: Service,
    /// The time from the end of the run to the first successful write.
    pub first_write: Option<Span>,
}

/// The experiment of a run, which is kept in its memo.
pub(super) enum Check {
    Running(Sliced<Recovery>),
    Done(Recovery),
}

struct Later(fn(&dyn Cluster) -> Check);

impl Functions for Later {
    const TABLE: &'static Self = &Self(begin);
}

static LATER: Late<Later> = Late::empty();

/// Computes a slice of a run's experiment, and returns its result once that is known.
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
    /// Returns the state of a run's cluster. The experiment takes place at most once for each run.
    #[must_use]
    pub fn of(run: &dyn Cluster) -> Self {
        finish(run).service
    }

    /// The time from the end of a run within which a write succeeds again, if the experiment has seen that.
    #[must_use]
    pub fn recovery_time(run: &dyn Cluster) -> Option<Span> {
        finish(run).first_write
    }

    /// Like [`Cluster::advance`], but the run is not done before its experiment is. The page calls this, so that the
    /// experiment is computed in slices too.
    pub fn advance_with(run: &mut dyn Cluster, events: u32) -> Progress {
        let progress = run.advance(events);
        if progress != Progress::Running && advance(run).is_none() { Progress::Running } else { progress }
    }

    /// Whether [`Self::advance_with`] has begun the experiment of a run, and has not finished it.
    #[must_use]
    pub fn is_pending(run: &dyn Cluster) -> bool {
        let check = run.memo().and_then(Memo::get::<RefCell<Check>>);
        check.is_some_and(|check| matches!(*check.borrow(), Check::Running(_)))
    }

    /// Makes the experiment available in a page that is split into parts.
    pub fn fill() {
        LATER.fill();
    }
}

/// The nodes of each shard, or all nodes if the protocol replicates no shards.
#[must_use]
pub fn shards(run: &dyn Cluster) -> Vec<NodeSet> {
    groups(run.rule().nodes(), &|node| run.inspect(node).group)
}

/// The time from which a run has nothing to write: 0 in averaging, or the first decision of a protocol that decides once.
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
