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

use super::moments::{Event, in_order};
use super::{Answer, Budget, Call, Datum, Doing, Failure, Lineariser, Model, Object, SoFar, Verdict};
use crate::model::{Arg, Command, Deed, NodeSet, Op, Outcome, Time, Value, Witness};
use crate::sim::{History, Operation};

const fn datum(value: Option<Value>) -> Datum {
    match value {
        Some(value) => Datum(value.0),
        None => Datum::NIL,
    }
}

/// Converts a client operation to a key and a checker operation, or returns `None` if `model` does not support it.
fn doing(op: Op, model: Model) -> Option<(u32, Doing)> {
    let (key, doing) = done(op)?;
    // This model has only one register.
    let key = if model == Model::Once { 0 } else { key };
    model.takes(doing).then_some((key, doing))
}

const fn done(op: Op) -> Option<(u32, Doing)> {
    match op {
        Op::Noop
        | Op::ReadAt { .. }
        | Op::Prolong { .. }
        | Op::Reweigh { .. }
        | Op::Clock { .. }
        | Op::End { .. } => None,
        Op::Acquire { key } => Some((key.0 as u32, Doing::Acquire)),
        Op::Release { key, token } => Some((key.0 as u32, Doing::Return(token))),
        Op::Pair { a, b, value } => {
            Some((a.0 as u32, Doing::Both { other: b.0 as u32, value: Datum(value.0) }))
        }
        Op::Tree(op) => Some((0, Doing::Tree(op))),
        Op::Read { key } => Some((key.0 as u32, Doing::Read)),
        Op::Write { key, value } => Some((key.0 as u32, Doing::Write(Datum(value.0)))),
        Op::Cas { key, expect, value } => {
            Some((key.0 as u32, Doing::Cas { expect: Datum(expect.0), value: Datum(value.0) }))
        }
    }
}

/// Converts a request's outcome to a checker response, or returns `None` if the outcome gives no result to check.
const fn told(outcome: Outcome) -> Option<Answer> {
    match outcome {
        Outcome::Done => Some(Answer::Done),
        Outcome::Value(value) => Some(Answer::Value(datum(value))),
        Outcome::Differs | Outcome::Held => Some(Answer::Differs),
        Outcome::Granted(token) => Some(Answer::Value(Datum(token))),
        Outcome::Names(names) => Some(Answer::Names(names)),
        Outcome::Refused
        | Outcome::Redirect(_)
        | Outcome::Siblings { .. }
        | Outcome::Level(_)
        | Outcome::Unknown => None,
    }
}

/// Marks a rejected lock operation as late if the client has since sent another request, which may have been
/// handled first.
const fn told_late(doing: Doing, answer: Answer, has_asked_since: bool) -> Answer {
    match (doing, answer) {
        (Doing::Acquire | Doing::Return(_), Answer::Differs) if has_asked_since => Answer::Late,
        _ => answer,
    }
}

/// Converts a simulated history to calls, and also returns each call's index in the history. Operations that are
/// known not to have happened are omitted. Operations in the same µs overlap, unless a client sent one after
/// receiving the reply to the other.
///
/// For [`Model::Once`], all keys are the same register.
#[must_use]
pub fn of_history(history: &History, model: Model) -> (Vec<Call>, Vec<u32>) {
    let operations = history.operations();
    let has_asked_since = |place: u32, until: Time| {
        let client = operations[place as usize].command.request.client;
        let since = operations[place as usize + 1..].iter().take_while(|later| later.called < until);
        since.into_iter().any(|later| later.command.request.client == client)
    };
    let call = |(place, operation): (u32, &Operation)| {
        let (key, doing) = doing(operation.command.op, model)?;
        let returned = match operation.returned {
            None | Some((_, _, Outcome::Unknown)) => None,
            Some((at, _, outcome)) => {
                Some((at.0, told_late(doing, told(outcome)?, has_asked_since(place, at))))
            }
        };
        let process = u32::from(operation.command.request.client.0);
        Some((Call { process, key, doing, called: operation.called.0, returned }, place))
    };
    (0..).zip(operations).filter_map(call).unzip()
}

/// Returns the invocation and return events of `operations`, in chronological order.
pub fn events(operations: &[Operation]) -> Vec<Event> {
    let times = |operation: &Operation| {
        let returned = operation.returned.map(|(at, ..)| at.0);
        (u32::from(operation.command.request.client.0), operation.called.0, returned)
    };
    in_order(&operations.iter().map(times).collect::<Vec<_>>())
}

/// Checks client operations for linearizability while a run is in progress. An operation's number equals its index
/// in the history, provided that every request is recorded.
///
/// ```
/// use quorate_lab::check::linear::{Clients, Model, SoFar};
/// use quorate_lab::model::{ClientId, Command, Key, Op, Outcome, RequestId, Time, Value};
/// let (x, mut clients) = (Key(0), Clients::new(Model::Kv));
/// let command = |client, op| Command { request: RequestId { client: ClientId(client), seq: 1 }, op };
/// let write = clients.called(Time::ms(1), &command(0, Op::Write { key: x, value: Value(0) }));
/// clients.returned(Time::ms(2), write, Outcome::Done);
/// let read = clients.called(Time::ms(3), &command(1, Op::Read { key: x }));
/// assert_eq!(clients.returned(Time::ms(4), read, Outcome::Value(None)), SoFar::Not);
/// let (_, witness) = clients.witness().unwrap();
/// assert_eq!(
///     witness.sentence(quorate_lab::model::Lang::En),
///     "Client 1 wrote “a” to x (1–2 ms). Client 2 read x and found no value (3–4 ms). No order of the \
///      operations explains this last result."
/// );
/// ```
#[derive(Clone, Debug)]
pub struct Clients {
    run: Lineariser,
    deeds: Vec<Deed>,
}

impl Clients {
    /// Creates a checker with an empty history.
    #[must_use]
    pub fn new(model: Model) -> Self {
        Self { run: Lineariser::new(Object::new(model)), deeds: Vec::with_capacity(super::DEEDS) }
    }

    /// Creates a checker with no work limit, however many operations overlap. Use this only for short histories.
    #[must_use]
    pub fn thorough(model: Model) -> Self {
        Self { run: Lineariser::with(Object::new(model), u64::MAX), deeds: Vec::with_capacity(super::DEEDS) }
    }

    /// Checks a history up to time `until`, in chronological order. Within the same µs, invocations come before
    /// returns, except for a request that a client sends after receiving a reply.
    #[must_use]
    pub fn of(model: Model, history: &History, until: Time) -> Self {
        let mut following = Following::new(model, history, until);
        following.advance(history, usize::MAX);
        following.clients
    }

    /// Records a client request, and returns the new operation's index in the history.
    pub fn called(&mut self, at: Time, command: &Command) -> u32 {
        let process = u32::from(command.request.client.0);
        self.deeds.push(Deed { command: *command, called: at, returned: None });
        let Some((key, doing)) = doing(command.op, self.run.object().model()) else {
            // The operation has no visible effect on the object.
            let place = self.run.called(at.0, process, 0, Doing::Read);
            self.run.refused(place);
            return place;
        };
        self.run.called(at.0, process, key, doing)
    }

    /// Records the outcome of an operation. Does nothing if `op_index` does not refer to a pending operation.
    pub fn returned(&mut self, at: Time, place: u32, outcome: Outcome) -> SoFar {
        if let Some(deed) = self.deeds.get_mut(place as usize) {
            deed.returned = deed.returned.or(Some((at, outcome)));
        }
        match (outcome, told(outcome)) {
            (Outcome::Redirect(_) | Outcome::Unknown, _) => self.run.so_far(),
            (_, Some(answer)) => {
                let answer = self.as_heard(place, answer);
                self.run.returned(at.0, place, answer)
            }
            (_, None) => self.run.refused(place),
        }
    }

    /// Returns the response, marked as late if it rejects a lock operation and the client has since sent another
    /// request.
    fn as_heard(&self, place: u32, answer: Answer) -> Answer {
        let (Some(call), Some(deed)) = (self.run.calls().get(place as usize), self.deeds.get(place as usize))
        else {
            return answer;
        };
        let client = deed.command.request.client;
        let since = &self.deeds[place as usize + 1..];
        let has_asked_since = || since.iter().any(|later| later.command.request.client == client);
        let is_no = answer == Answer::Differs;
        told_late(call.doing, answer, is_no && has_asked_since())
    }

    /// Returns the underlying checker, which provides the verdict so far and the linearization points.
    #[must_use]
    pub const fn run(&self) -> &Lineariser {
        &self.run
    }

    /// Returns the violation and its explanation, if there is one. This runs another search, so it is slower than
    /// reading the verdict.
    #[must_use]
    pub fn witness(&self) -> Option<(Failure, Witness)> {
        self.told(self.run.failure()?)
    }

    /// Builds the witness that explains a violation.
    fn told(&self, failure: Failure) -> Option<(Failure, Witness)> {
        const NAMES: [&str; 4] = ["a", "b", "c", "d"];
        let deed = |place: &u32| self.deeds.get(*place as usize).copied().map(Arg::Deed);
        let mut args = vec![("answer", deed(&failure.stuck)?)];
        let others: Vec<u32> =
            failure.unordered.iter().copied().filter(|place| *place != failure.stuck).collect();
        // If there are too many operations, list the last ones, because they are closest in time.
        let more = others.len().saturating_sub(NAMES.len());
        for (name, place) in NAMES.iter().zip(&others[more..]) {
            args.push((name, deed(place)?));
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
pub trait Fits {
    /// Records that a client makes a request.
    fn called(&mut self, at: Time, command: &Command) -> SoFar;

    /// Records the outcome of an operation.
    fn returned(&mut self, at: Time, place: u32, outcome: Outcome) -> SoFar;

    /// Returns a copy of the checker and its state. If this returns `None`, the runs of a parameter sweep cannot
    /// start from a checkpoint.
    #[doc(hidden)]
    fn duplicate(&self) -> Option<Box<dyn Fits>> {
        None
    }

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

impl Fits for Clients {
    fn called(&mut self, at: Time, command: &Command) -> SoFar {
        Self::called(self, at, command);
        self.run.so_far()
    }

    fn returned(&mut self, at: Time, place: u32, outcome: Outcome) -> SoFar {
        Self::returned(self, at, place, outcome)
    }

    fn copied(&self) -> u64 {
        self.run.copied()
    }

    fn witness(&self) -> Option<Witness> {
        Self::witness(self).map(|(_, witness)| witness)
    }

    fn settle(&self) -> Option<Result<(), (u32, Time, Witness)>> {
        const SETTLE: Budget = Budget { looks: 100_001, words: 1 << 20 };
        if self.deeds.len() > 5_000 {
            return None;
        }
        match self.run.settle(SETTLE) {
            Verdict::Linearizable { .. } => Some(Ok(())),
            Verdict::Not(failure) => {
                let (failure, witness) = self.told(failure)?;
                let returned = self.run.calls()[failure.stuck as usize].returned;
                Some(Err((failure.stuck, Time(returned.map_or(0, |(at, _)| at)), witness)))
            }
            Verdict::Undecided => None,
        }
    }

    fn duplicate(&self) -> Option<Box<dyn Fits>> {
        Some(Box::new(self.clone()))
    }
}

/// Feeds a complete client history to a linearizability checker in batches.
#[derive(Clone, Debug)]
pub struct Following {
    clients: Clients,
    events: std::vec::IntoIter<Event>,
}

impl Following {
    /// Starts checking a history up to time `until`.
    #[must_use]
    pub fn new(model: Model, history: &History, until: Time) -> Self {
        let mut events = events(history.operations());
        events.truncate(events.partition_point(|event| event.at <= until.0));
        Self { clients: Clients::new(model), events: events.into_iter() }
    }

    /// Processes up to `count` more invocations and returns. Returns whether the check is finished.
    pub fn advance(&mut self, history: &History, count: usize) -> bool {
        for Event { place, is_return, .. } in self.events.by_ref().take(count) {
            let Some(operation) = history.operations().get(place as usize) else { continue };
            match operation.returned {
                Some((at, _, outcome)) if is_return => _ = self.clients.returned(at, place, outcome),
                Some(_) | None => _ = self.clients.called(operation.called, &operation.command),
            }
        }
        self.events.len() == 0
    }

    /// Returns the checker, which reflects the events processed so far.
    #[must_use]
    pub const fn clients(&self) -> &Clients {
        &self.clients
    }
}
