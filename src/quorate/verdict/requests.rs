//! The outcome of each request of a run.

use super::SummaryWindow;
use crate::check::guarantees::Staleness;
use crate::model::{NodeSet, Op, Outcome, Time, TreeOp};
use crate::sim::{Operation, RecordDetail, RecordKind, SimulatedRun};

/// The final status of a client request. Following a redirect does not count as a retry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestStatus {
    /// The request received a reply without any timeout.
    Succeeded,
    /// The request received a reply after an attempt timed out, although the client may not have repeated it.
    SucceededAfterRetry,
    /// The request had no effect because it was rejected or aborted, or because another value was chosen.
    Refused,
    /// The client or the server stopped waiting, so the client does not know whether the request took effect.
    TimedOut,
    /// The client is still waiting when the run ends.
    Open,
}

/// A request with its outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestSummary {
    /// The request, with the times at which it was sent and ended.
    pub operation: Operation,
    /// The final status of the request.
    pub outcome: RequestStatus,
    /// The time at which an attempt first timed out.
    pub first_timeout_at: Option<Time>,
    /// Whether the request failed to reach a server before its first timeout, because the node was down, cut off,
    /// or only a controller.
    pub is_undelivered: bool,
    /// Whether the request is a write that was acknowledged and then lost.
    pub is_lost: bool,
    /// Whether the request is a read that missed a previously acknowledged write.
    pub is_stale: bool,
}

impl RequestSummary {
    /// Summarises a request from its reply alone, without its timeouts or what became of its data.
    pub(crate) fn of(operation: &Operation) -> Self {
        summarise_request((operation, None))
    }

    /// Returns whether the request can modify state.
    #[must_use]
    pub const fn is_write(&self) -> bool {
        !matches!(self.operation.command.op, Op::Read { .. } | Op::ReadAt { .. } | Op::Tree(TreeOp::List(_)))
    }

    /// Returns whether the request writes to `shard`, which is one of `shards`.
    pub(crate) fn writes_to(&self, shard: NodeSet, shards: &[NodeSet]) -> bool {
        let mut keys = self.operation.command.op.writes().into_iter().flatten();
        self.is_write()
            && (shards.len() == 1 || keys.any(|key| shards[usize::from(key.0) % shards.len()] == shard))
    }

    /// Returns the time of the reply if the request succeeded.
    #[must_use]
    pub fn succeeded_at(&self) -> Option<Time> {
        let has_succeeded =
            matches!(self.outcome, RequestStatus::Succeeded | RequestStatus::SucceededAfterRetry);
        self.ended_at().filter(|_| has_succeeded)
    }

    /// Returns the time at which the request ended, or `None` if it is still pending.
    #[must_use]
    pub fn ended_at(&self) -> Option<Time> {
        self.operation.returned.map(|(at, ..)| at)
    }

    /// Returns whether the request was rejected or any attempt timed out.
    #[must_use]
    pub(crate) fn is_rejected_or_timed_out(&self) -> bool {
        self.outcome == RequestStatus::Refused || self.first_timeout_at.is_some()
    }
}

/// Returns the outcome of each client request in a time window of a run. `lost` contains the history indices of the
/// lost writes.
pub(super) fn summarise_requests(
    run: &dyn SimulatedRun,
    window: &SummaryWindow,
    lost: &[u32],
) -> Vec<RequestSummary> {
    let (history, first) = (run.history(), window.first_request(run));
    let (operations, window_index) =
        (&history.operations()[first..], |index: u32| (index as usize).checked_sub(first));
    let mut timeouts = vec![None; operations.len()];
    for timeout in window.timeouts(run) {
        window_index(timeout.operation_index)
            .into_iter()
            .for_each(|index| _ = timeouts[index].get_or_insert(timeout.at));
    }
    let mut requests: Vec<RequestSummary> = operations.iter().zip(timeouts).map(summarise_request).collect();
    let controllers = window
        .write_paths(run)
        .fold(NodeSet::EMPTY, |all, change| all.or(change.path.required_controllers.0));
    for request in requests.iter_mut().filter(|request| request.outcome == RequestStatus::TimedOut) {
        request.is_undelivered =
            request.operation.returned.is_some_and(|(_, node, _)| controllers.contains(node));
    }
    for index in window.record_indices(run, &[RecordKind::Unheard], usize::MAX) {
        let record = &run.trace().records()[index];
        if let RecordDetail::LostRequest { command, .. } = record.detail()
            && let Some(index) = history.operation_index(command.request).and_then(window_index)
        {
            let request = &mut requests[index];
            request.is_undelivered |= request.first_timeout_at.is_some_and(|at| record.at() < at);
        }
    }
    if !requests.iter().all(RequestSummary::is_write) {
        let reads = Staleness::of(operations, run.computed());
        reads.iter().for_each(|read| requests[read.read as usize].is_stale = read.versions > 0);
    }
    lost.iter().filter_map(|index| window_index(*index)).for_each(|index| requests[index].is_lost = true);
    requests
}

fn summarise_request((operation, first_timeout_at): (&Operation, Option<Time>)) -> RequestSummary {
    let (outcome, first_timeout_at) = match (operation.command.op, operation.returned) {
        (_, None) => (RequestStatus::Open, first_timeout_at),
        (_, Some((at, _, Outcome::Unknown))) => (RequestStatus::TimedOut, first_timeout_at.or(Some(at))),
        (_, Some((.., Outcome::Refused | Outcome::Redirect(_))))
        | (Op::Write { .. }, Some((.., Outcome::Value(_)))) => (RequestStatus::Refused, first_timeout_at),
        _ if first_timeout_at.is_some() => (RequestStatus::SucceededAfterRetry, first_timeout_at),
        _ => (RequestStatus::Succeeded, None),
    };
    RequestSummary {
        operation: *operation,
        outcome,
        first_timeout_at,
        is_undelivered: false,
        is_lost: false,
        is_stale: false,
    }
}
