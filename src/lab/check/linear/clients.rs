//! Converts the requests and replies of simulated clients into input for the linearizability checkers.
//!
//! | request | answer | meaning |
//! |---|---|---|
//! | `Write` | `Done` | a write; for [`Model::Once`], the value is decided |
//! | `Write` | `Value` | a proposal that lost to that value |
//! | `Read` | `Value` | a read |
//! | `Cas` | `Done`, `Differs` | a compare-and-set that succeeded, or found another value |
//! | `Pair` | `Done` | a write of two registers at once |
//! | `Acquire` | `Granted`, `Held` | a grant with this token, or none because another client holds the lock |
//! | `Release` | `Done`, `Differs` | the lock is released, or not, because the client did not hold it |
//! | `Tree` | `Done`, `Differs`, `Value`, `Names` | a change of the tree, a change that was impossible, or the contents |
//! | any | `Refused` | nothing: the operation did not happen |
//! | any | none, or `Unknown` | the operation may have happened at any time since the call, or may still happen |
//!
//! A redirect does not count as a reply, because the client retries. Times are in simulated µs.

use super::moments::{Event, ordered_events};
use super::{
    Budget, Call, Datum, Lineariser, LinearizabilityVerdict, LinearizabilityViolation, Model, Object,
    ObjectOperation, ObjectResponse, OnlineVerdict,
};
use crate::model::{Arg, ClientOperation, Command, NodeSet, Op, Outcome, Time, Value, Witness};
use crate::sim::{History, Operation};

const fn to_datum(value: Option<Value>) -> Datum {
    match value {
        Some(value) => Datum(value.0),
        None => Datum::NIL,
    }
}

/// Converts a client operation to a key and a checker operation, or returns `None` if `model` does not support it.
fn convert_op_for_model(op: Op, model: Model) -> Option<(u32, ObjectOperation)> {
    let (key, object_op) = convert_op(op)?;
    // This model has only one register.
    let key = if model == Model::Once { 0 } else { key };
    model.takes(object_op).then_some((key, object_op))
}

const fn convert_op(op: Op) -> Option<(u32, ObjectOperation)> {
    match op {
        Op::Noop
        | Op::ReadAt { .. }
        | Op::Prolong { .. }
        | Op::Reweigh { .. }
        | Op::Clock { .. }
        | Op::End { .. } => None,
        Op::Acquire { key } => Some((key.0 as u32, ObjectOperation::Acquire)),
        Op::Release { key, token } => Some((key.0 as u32, ObjectOperation::Return(token))),
        Op::Pair { a, b, value } => {
            Some((a.0 as u32, ObjectOperation::Both { other: b.0 as u32, value: Datum(value.0) }))
        }
        Op::Tree(op) => Some((0, ObjectOperation::Tree(op))),
        Op::Read { key } => Some((key.0 as u32, ObjectOperation::Read)),
        Op::Write { key, value } => Some((key.0 as u32, ObjectOperation::Write(Datum(value.0)))),
        Op::Cas { key, expect, value } => {
            Some((key.0 as u32, ObjectOperation::Cas { expect: Datum(expect.0), value: Datum(value.0) }))
        }
    }
}

/// Converts a request's outcome to a checker response, or returns `None` if the outcome gives no result to check.
const fn outcome_to_response(outcome: Outcome) -> Option<ObjectResponse> {
    match outcome {
        Outcome::Done => Some(ObjectResponse::Done),
        Outcome::Value(value) => Some(ObjectResponse::Value(to_datum(value))),
        Outcome::Differs | Outcome::Held => Some(ObjectResponse::Differs),
        Outcome::Granted(token) => Some(ObjectResponse::Value(Datum(token))),
        Outcome::Names(names) => Some(ObjectResponse::Names(names)),
        Outcome::Refused
        | Outcome::Redirect(_)
        | Outcome::Siblings { .. }
        | Outcome::Level(_)
        | Outcome::Unknown => None,
    }
}

/// Marks a rejected lock operation as late if the client has since sent another request, which may have been
/// handled first.
const fn mark_if_late(
    object_op: ObjectOperation,
    answer: ObjectResponse,
    has_asked_since: bool,
) -> ObjectResponse {
    match (object_op, answer) {
        (ObjectOperation::Acquire | ObjectOperation::Return(_), ObjectResponse::Differs)
            if has_asked_since =>
        {
            ObjectResponse::Late
        }
        _ => answer,
    }
}

/// Converts a simulated history to calls, and also returns each call's index in the history. Operations that are
/// known not to have happened are omitted. Operations in the same µs overlap, unless a client sent one after
/// receiving the reply to the other.
///
/// For [`Model::Once`], all keys are the same register.
#[must_use]
pub fn calls_from_history(history: &History, model: Model) -> (Vec<Call>, Vec<u32>) {
    let operations = history.operations();
    let has_asked_since = |op_index: u32, until: Time| {
        let client = operations[op_index as usize].command.request.client;
        let since = operations[op_index as usize + 1..].iter().take_while(|later| later.called < until);
        since.into_iter().any(|later| later.command.request.client == client)
    };
    let call = |(op_index, operation): (u32, &Operation)| {
        let (key, doing) = convert_op_for_model(operation.command.op, model)?;
        let returned = match operation.returned {
            None | Some((_, _, Outcome::Unknown)) => None,
            Some((at, _, outcome)) => Some((
                at.0,
                mark_if_late(doing, outcome_to_response(outcome)?, has_asked_since(op_index, at)),
            )),
        };
        let process = u32::from(operation.command.request.client.0);
        Some((Call { process, key, doing, called: operation.called.0, returned }, op_index))
    };
    (0..).zip(operations).filter_map(call).unzip()
}

/// Returns the invocation and return events of `operations`, in chronological order.
pub fn events(operations: &[Operation]) -> Vec<Event> {
    let times = |operation: &Operation| {
        let returned = operation.returned.map(|(at, ..)| at.0);
        (u32::from(operation.command.request.client.0), operation.called.0, returned)
    };
    ordered_events(&operations.iter().map(times).collect::<Vec<_>>())
}

/// Checks client operations for linearizability while a run is in progress. An operation's number equals its index
/// in the history, provided that every request is recorded.
///
/// ```
/// use quorate_lab::check::linear::{ClientHistoryChecker, Model, OnlineVerdict};
/// use quorate_lab::model::{ClientId, Command, Key, Op, Outcome, RequestId, Time, Value};
/// let (x, mut clients) = (Key(0), ClientHistoryChecker::new(Model::Kv));
/// let command = |client, op| Command { request: RequestId { client: ClientId(client), seq: 1 }, op };
/// let write = clients.called(Time::ms(1), &command(0, Op::Write { key: x, value: Value(0) }));
/// clients.returned(Time::ms(2), write, Outcome::Done);
/// let read = clients.called(Time::ms(3), &command(1, Op::Read { key: x }));
/// assert_eq!(clients.returned(Time::ms(4), read, Outcome::Value(None)), OnlineVerdict::Not);
/// let (_, witness) = clients.witness().unwrap();
/// assert_eq!(
///     witness.sentence(quorate_lab::model::Lang::En),
///     "Client 1 wrote “a” to x (1–2 ms). Client 2 read x and found no value (3–4 ms). No order of the \
///      operations explains this last result."
/// );
/// ```
#[derive(Clone, Debug)]
pub struct ClientHistoryChecker {
    checker: Lineariser,
    operations: Vec<ClientOperation>,
}

impl ClientHistoryChecker {
    /// Creates a checker with an empty history.
    #[must_use]
    pub fn new(model: Model) -> Self {
        Self {
            checker: Lineariser::new(Object::new(model)),
            operations: Vec::with_capacity(super::INITIAL_OPERATIONS_CAPACITY),
        }
    }

    /// Creates a checker with no work limit, however many operations overlap. Use this only for short histories.
    #[must_use]
    pub(crate) fn thorough(model: Model) -> Self {
        Self {
            checker: Lineariser::with(Object::new(model), u64::MAX),
            operations: Vec::with_capacity(super::INITIAL_OPERATIONS_CAPACITY),
        }
    }

    /// Checks a history up to time `until`, in chronological order. Within the same µs, invocations come before
    /// returns, except for a request that a client sends after receiving a reply.
    #[must_use]
    pub fn of(model: Model, history: &History, until: Time) -> Self {
        let mut check = IncrementalHistoryCheck::new(model, history, until);
        check.advance(history, usize::MAX);
        check.checker
    }

    /// Records a client request, and returns the new operation's index in the history.
    pub fn called(&mut self, at: Time, command: &Command) -> u32 {
        let process = u32::from(command.request.client.0);
        self.operations.push(ClientOperation { command: *command, called: at, returned: None });
        let Some((key, object_op)) = convert_op_for_model(command.op, self.checker.object().model()) else {
            // The operation has no visible effect on the object.
            let op_index = self.checker.called(at.0, process, 0, ObjectOperation::Read);
            self.checker.refused(op_index);
            return op_index;
        };
        self.checker.called(at.0, process, key, object_op)
    }

    /// Records the outcome of an operation. Does nothing if `op_index` does not refer to a pending operation.
    pub fn returned(&mut self, at: Time, op_index: u32, outcome: Outcome) -> OnlineVerdict {
        if let Some(operation) = self.operations.get_mut(op_index as usize) {
            operation.returned = operation.returned.or(Some((at, outcome)));
        }
        match (outcome, outcome_to_response(outcome)) {
            (Outcome::Redirect(_) | Outcome::Unknown, _) => self.checker.so_far(),
            (_, Some(answer)) => {
                let answer = self.adjust_late_response(op_index, answer);
                self.checker.returned(at.0, op_index, answer)
            }
            (_, None) => self.checker.refused(op_index),
        }
    }

    /// Returns the response, marked as late if it rejects a lock operation and the client has since sent another
    /// request.
    fn adjust_late_response(&self, op_index: u32, answer: ObjectResponse) -> ObjectResponse {
        let (Some(call), Some(operation)) =
            (self.checker.calls().get(op_index as usize), self.operations.get(op_index as usize))
        else {
            return answer;
        };
        let client = operation.command.request.client;
        let since = &self.operations[op_index as usize + 1..];
        let has_asked_since = || since.iter().any(|later| later.command.request.client == client);
        let is_rejected = answer == ObjectResponse::Differs;
        mark_if_late(call.doing, answer, is_rejected && has_asked_since())
    }

    /// Returns the underlying checker, which provides the verdict so far and the linearization points.
    #[must_use]
    pub const fn run(&self) -> &Lineariser {
        &self.checker
    }

    /// Returns the violation and its explanation, if there is one. This runs another search, so it is slower than
    /// reading the verdict.
    #[must_use]
    pub fn witness(&self) -> Option<(LinearizabilityViolation, Witness)> {
        self.describe_failure(self.checker.failure()?)
    }

    /// Builds the witness that explains a violation.
    fn describe_failure(
        &self,
        failure: LinearizabilityViolation,
    ) -> Option<(LinearizabilityViolation, Witness)> {
        const PLACEHOLDER_NAMES: [&str; 4] = ["a", "b", "c", "d"];
        let operation = |op_index: &u32| self.operations.get(*op_index as usize).copied().map(Arg::Deed);
        let mut args = vec![("answer", operation(&failure.stuck)?)];
        let others: Vec<u32> =
            failure.unordered.iter().copied().filter(|op_index| *op_index != failure.stuck).collect();
        // If there are too many operations, list the last ones, because they are closest in time.
        let more = others.len().saturating_sub(PLACEHOLDER_NAMES.len());
        for (name, op_index) in PLACEHOLDER_NAMES.iter().zip(&others[more..]) {
            args.push((name, operation(op_index)?));
        }
        args.push(("more", Arg::Wide(more as u64)));
        let earlier = match (others.len(), more) {
            (1, _) => text!("{a}."),
            (2, _) => text!("{a}. {b}."),
            (3, _) => text!("{a}. {b}. {c}."),
            (_, 0) => text!("{a}. {b}. {c}. {d}."),
            (_, _) => {
                text!("The violation also involves {more} operations not shown here. {a}. {b}. {c}. {d}.")
            }
        };
        args.push(("earlier", Arg::Word(earlier)));
        let text = if !failure.is_exact {
            text!(
                "{answer}. No order of the operations explains all the results. The violation appears to \
                 be near this operation."
            )
        } else if others.is_empty() {
            text!("{answer}. No request sent by then could have produced this result.")
        } else {
            text!("{earlier} {answer}. No order of the operations explains this last result.")
        };
        let witness = Witness { text, args, nodes: NodeSet::EMPTY, cells: Vec::new(), quorums: None };
        Some((failure, witness))
    }
}

/// A consistency check that the monitor applies to client requests and replies during a run.
pub(crate) trait ConsistencyChecker {
    /// Records that a client makes a request.
    fn called(&mut self, at: Time, command: &Command) -> OnlineVerdict;

    /// Records the outcome of an operation.
    fn returned(&mut self, at: Time, place: u32, outcome: Outcome) -> OnlineVerdict;

    /// Returns a copy of the checker and its state.
    fn duplicate(&self) -> Box<dyn ConsistencyChecker>;

    /// Returns the work that the checker has done so far, measured as the total size of the search states that it
    /// copied.
    fn copied(&self) -> u64;

    /// Returns an explanation of the violation, if there is one.
    fn witness(&self) -> Option<Witness>;

    /// Resolves an inconclusive verdict by searching the whole history. Returns `Ok` if all replies are consistent.
    /// Otherwise, the error contains the offending operation, the time of its reply and an explanation. Returns
    /// `None` if the history is too long or the search exceeds its budget.
    fn settle(&self) -> Option<Result<(), (u32, Time, Witness)>>;
}

impl ConsistencyChecker for ClientHistoryChecker {
    fn called(&mut self, at: Time, command: &Command) -> OnlineVerdict {
        Self::called(self, at, command);
        self.checker.so_far()
    }

    fn returned(&mut self, at: Time, op_index: u32, outcome: Outcome) -> OnlineVerdict {
        Self::returned(self, at, op_index, outcome)
    }

    fn copied(&self) -> u64 {
        self.checker.copied()
    }

    fn witness(&self) -> Option<Witness> {
        Self::witness(self).map(|(_, witness)| witness)
    }

    fn settle(&self) -> Option<Result<(), (u32, Time, Witness)>> {
        const SETTLE: Budget = Budget { looks: 100_001, words: 1 << 20 };
        if self.operations.len() > 5_000 {
            return None;
        }
        match self.checker.settle(SETTLE) {
            LinearizabilityVerdict::Linearizable { .. } => Some(Ok(())),
            LinearizabilityVerdict::Not(failure) => {
                let (failure, witness) = self.describe_failure(failure)?;
                let returned = self.checker.calls()[failure.stuck as usize].returned;
                Some(Err((failure.stuck, Time(returned.map_or(0, |(at, _)| at)), witness)))
            }
            LinearizabilityVerdict::Undecided => None,
        }
    }

    fn duplicate(&self) -> Box<dyn ConsistencyChecker> {
        Box::new(self.clone())
    }
}

/// Feeds a complete client history to a linearizability checker in batches.
#[derive(Clone, Debug)]
pub struct IncrementalHistoryCheck {
    checker: ClientHistoryChecker,
    remaining_events: std::vec::IntoIter<Event>,
}

impl IncrementalHistoryCheck {
    /// Starts checking a history up to time `until`.
    #[must_use]
    pub fn new(model: Model, history: &History, until: Time) -> Self {
        let mut events = events(history.operations());
        events.truncate(events.partition_point(|event| event.at <= until.0));
        Self { checker: ClientHistoryChecker::new(model), remaining_events: events.into_iter() }
    }

    /// Processes up to `count` more invocations and returns. Returns whether the check is finished.
    pub fn advance(&mut self, history: &History, count: usize) -> bool {
        for Event { place, is_return, .. } in self.remaining_events.by_ref().take(count) {
            let Some(operation) = history.operations().get(place as usize) else { continue };
            match operation.returned {
                Some((at, _, outcome)) if is_return => _ = self.checker.returned(at, place, outcome),
                Some(_) | None => _ = self.checker.called(operation.called, &operation.command),
            }
        }
        self.remaining_events.len() == 0
    }

    /// Returns the checker, which reflects the events processed so far.
    #[must_use]
    pub const fn clients(&self) -> &ClientHistoryChecker {
        &self.checker
    }
}
