//! The outcome of each request of a run.

use super::Window;
use crate::check::guarantees::Staleness;
use crate::model::{NodeSet, Op, Outcome, Time, TreeOp};
use crate::sim::{Cluster, Detail, Kind, Operation};

/// How a request has ended. Following a redirect is not a retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestOutcome {
    /// It got a reply before any timeout.
    Succeeded,
    /// It got a reply after an attempt had timed out.
    SucceededAfterRetry,
    /// It has no effect: it was refused or aborted, or another value was chosen.
    Refused,
    /// The client or the server stopped waiting, so the client does not know whether it has an effect.
    TimedOut,
    /// The client still waits when the run ends.
    Open,
}

/// A request with its outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Request {
    /// The request, with the times at which it was sent and ended.
    pub operation: Operation,
    /// How it has ended.
    pub outcome: RequestOutcome,
    /// The time at which an attempt first timed out.
    pub timed_out: Option<Time>,
    /// Whether it failed to reach a server before that, because the node was down, cut off, or only a controller.
    pub is_undelivered: bool,
    /// Whether it is a write that was acknowledged and then lost.
    pub is_lost: bool,
    /// Whether it is a read that returned an older value than had already been acknowledged.
    pub is_stale: bool,
}

impl Request {
    /// Whether it can change anything.
    #[must_use]
    pub const fn is_write(&self) -> bool {
        !matches!(self.operation.command.op, Op::Read { .. } | Op::ReadAt { .. } | Op::Tree(TreeOp::List(_)))
    }

    /// The time of its reply, if it has succeeded.
    #[must_use]
    pub fn succeeded(&self) -> Option<Time> {
        let has_succeeded =
            matches!(self.outcome, RequestOutcome::Succeeded | RequestOutcome::SucceededAfterRetry);
        self.ended().filter(|_| has_succeeded)
    }

    /// The time at which it has ended; `None` if it is still open.
    #[must_use]
    pub fn ended(&self) -> Option<Time> {
        self.operation.returned.map(|(at, ..)| at)
    }

    /// Whether it was refused, or an attempt has timed out.
    #[must_use]
    pub fn is_disturbed(&self) -> bool {
        self.outcome == RequestOutcome::Refused || self.timed_out.is_some()
    }
}

/// Returns the requests in a window of a run. `lost` has the indices of the lost writes in the history.
pub(super) fn find(run: &dyn Cluster, window: &Window, lost: &[u32]) -> Vec<Request> {
    let (history, first) = (run.history(), window.first_request(run));
    let (operations, own) =
        (&history.operations()[first..], |index: u32| (index as usize).checked_sub(first));
    let mut timeouts = vec![None; operations.len()];
    for timeout in window.timeouts(run) {
        own(timeout.operation).into_iter().for_each(|index| _ = timeouts[index].get_or_insert(timeout.at));
    }
    let mut requests: Vec<Request> = operations.iter().zip(timeouts).map(request).collect();
    let controllers = window.paths(run).fold(NodeSet::EMPTY, |all, change| all.or(change.path.controllers.0));
    for request in requests.iter_mut().filter(|request| request.outcome == RequestOutcome::TimedOut) {
        request.is_undelivered =
            request.operation.returned.is_some_and(|(_, node, _)| controllers.contains(node));
    }
    for index in window.records(run, &[Kind::Unheard], usize::MAX) {
        let record = &run.trace().records()[index];
        if let Detail::LostRequest { command, .. } = record.detail()
            && let Some(index) = history.place(command.request).and_then(own)
        {
            let request = &mut requests[index];
            request.is_undelivered |= request.timed_out.is_some_and(|at| record.at() < at);
        }
    }
    if !requests.iter().all(Request::is_write) {
        let reads = Staleness::of(operations, run.computed());
        reads.iter().for_each(|read| requests[read.read as usize].is_stale = read.versions > 0);
    }
    lost.iter().filter_map(|index| own(*index)).for_each(|index| requests[index].is_lost = true);
    requests
}

fn request((operation, timed_out): (&Operation, Option<Time>)) -> Request {
    let (outcome, timed_out) = match (operation.command.op, operation.returned) {
        (_, None) => (RequestOutcome::Open, timed_out),
        (_, Some((at, _, Outcome::Unknown))) => (RequestOutcome::TimedOut, timed_out.or(Some(at))),
        (_, Some((.., Outcome::Refused | Outcome::Redirect(_))))
        | (Op::Write { .. }, Some((.., Outcome::Value(_)))) => (RequestOutcome::Refused, timed_out),
        _ if timed_out.is_some() => (RequestOutcome::SucceededAfterRetry, timed_out),
        _ => (RequestOutcome::Succeeded, None),
    };
    Request {
        operation: *operation,
        outcome,
        timed_out,
        is_undelivered: false,
        is_lost: false,
        is_stale: false,
    }
}
