//! The linearizability check for an integer counter.
//!
//! A read must lie between the smallest and largest sums that the earlier and concurrent additions can produce,
//! which is all that Jepsen's checker requires. If every read does, a depth-first search looks for a linearization.
//! A read takes effect as soon as the sum matches. Among equal additions, the one that returns first takes effect
//! first, so the search never branches if all additions are equal.
//!
//! Sums cannot overflow, because a history is rejected unless every subset of its additions fits in an `i128`.

use super::{KeyCheckResult, Operations};
use crate::check::linear::{Budget, Call, Datum, Limit, Object, ObjectOperation, ObjectResponse};
use std::collections::BTreeSet;
use std::ops::Bound::{Excluded, Unbounded};

#[derive(Clone, Copy)]
enum CounterOp {
    Add(i128),
    Read(i128),
    /// An operation that can be linearized anywhere.
    NoOp,
}

/// Parses a value as an integer, treating nil as 0.
fn integer_value(object: &Object, value: Datum) -> i128 {
    object.texts().get(value.0).and_then(|text| text.parse().ok()).unwrap_or_default()
}

fn counter_op(object: &Object, call: &Call) -> CounterOp {
    match (call.doing, call.returned) {
        (ObjectOperation::Add(value), _) if integer_value(object, value) != 0 => {
            CounterOp::Add(integer_value(object, value))
        }
        (ObjectOperation::Read, Some((_, ObjectResponse::Value(value)))) => {
            CounterOp::Read(integer_value(object, value))
        }
        _ => CounterOp::NoOp,
    }
}

/// Returns the smallest and largest value that a read could have observed, considering only the additions.
pub(in crate::history) fn read_bounds(object: &Object, calls: &[Call], read: &Call) -> (i128, i128) {
    let end = read.returned.map_or(u64::MAX, |(at, _)| at);
    let start = integer_value(object, object.initial());
    let (mut least, mut most) = (start, start);
    for call in calls.iter().filter(|call| call.key == read.key && call.called < end) {
        let CounterOp::Add(delta) = counter_op(object, call) else { continue };
        let is_over = call.returned.is_some_and(|(at, _)| at < read.called);
        least += if is_over { delta } else { delta.min(0) };
        most += if is_over { delta } else { delta.max(0) };
    }
    (least, most)
}

pub(super) fn check(operations: &Operations, object: &Object, budget: &mut Budget) -> KeyCheckResult {
    let mut search = CounterSearch::new(operations, object);
    match search.first_out_of_bounds_read() {
        // Bisection needs the position of the failure, so report all operations that returned by then as conflicting.
        Some(end) => {
            let is_before = |(_, call): &&(u32, Call)| call.returned.is_some_and(|(at, _)| at <= end);
            KeyCheckResult::Conflict(operations.iter().filter(is_before).map(|(place, _)| *place).collect())
        }
        None => search.run(budget),
    }
}

/// A state to which the search can backtrack.
#[derive(Clone, Copy, Default)]
struct CounterSearchState {
    /// The index of the first unprocessed event.
    next_event: usize,
    /// The number of operations that have taken effect, and a hash of their set.
    linearized_count: usize,
    linearized_hash: u128,
    sum: i128,
}

/// A depth-first search for a linearization. Operations are identified by their indices in `operations`.
struct CounterSearch<'a> {
    operations: &'a Operations,
    counter_ops: Vec<CounterOp>,
    /// The calls and returns in chronological order, as `(time, operation, is_return)`.
    events: Vec<(u64, usize, bool)>,
    state: CounterSearchState,
    linearization: Vec<usize>,
    is_linearized: Vec<bool>,
    /// The operations that have been called but not yet linearized, as `(value, return time, index)`.
    pending_additions: BTreeSet<(i128, u64, usize)>,
    pending_reads: BTreeSet<(i128, u64, usize)>,
}

impl<'a> CounterSearch<'a> {
    fn new(operations: &'a Operations, object: &Object) -> Self {
        let mut events = Vec::new();
        for (n, (_, call)) in operations.iter().enumerate() {
            if call.returned.is_some() || call.doing != ObjectOperation::Read {
                events.push((call.called, n, false));
            }
            events.extend(call.returned.map(|(at, _)| (at, n, true)));
        }
        events.sort_unstable();
        Self {
            operations,
            counter_ops: operations.iter().map(|(_, call)| counter_op(object, call)).collect(),
            events,
            state: CounterSearchState {
                sum: integer_value(object, object.initial()),
                ..CounterSearchState::default()
            },
            linearization: Vec::new(),
            is_linearized: vec![false; operations.len()],
            pending_additions: BTreeSet::new(),
            pending_reads: BTreeSet::new(),
        }
    }

    /// Returns the time of the first reply that is outside its [`read_bounds`].
    fn first_out_of_bounds_read(&self) -> Option<u64> {
        // The sums of the negative and of the positive additions that were called, and of those that returned.
        let (mut called, mut returned) = ([0; 2], [0; 2]);
        let mut returned_at_call = vec![returned; self.counter_ops.len()];
        for (at, n, is_return) in self.events.iter().copied() {
            match (self.counter_ops[n], is_return) {
                (CounterOp::Add(delta), false) => called[usize::from(delta > 0)] += delta,
                (CounterOp::Add(delta), true) => returned[usize::from(delta > 0)] += delta,
                (CounterOp::Read(_), false) => returned_at_call[n] = returned,
                (CounterOp::Read(found), true) => {
                    let [down, up] = returned_at_call[n];
                    if !(self.state.sum + up + called[0]..=self.state.sum + down + called[1]).contains(&found)
                    {
                        return Some(at);
                    }
                }
                (CounterOp::NoOp, _) => {}
            }
        }
        None
    }

    fn run(&mut self, budget: &mut Budget) -> KeyCheckResult {
        /// The memory used by each visited state, in 8-byte words.
        const WORDS_PER_STATE: u64 = 4;
        let only_grows = self.counter_ops.iter().all(|act| !matches!(act, CounterOp::Add(..0)));
        let (mut visited, mut choices) = (BTreeSet::new(), Vec::new());
        while !self.apply_forced_steps() {
            let is_past =
                only_grows && self.pending_reads.first().is_some_and(|(found, ..)| *found < self.state.sum);
            let before = choices.len();
            if !is_past && visited.insert(self.state.linearized_hash) {
                choices.extend(self.candidate_additions().into_iter().map(|addition| (self.state, addition)));
            }
            let Some(left) = budget.looks.checked_sub(4 + (choices.len() - before) as u64) else {
                return KeyCheckResult::LimitReached(Limit::Looks);
            };
            budget.looks = left;
            if WORDS_PER_STATE * (visited.len() + 2 * choices.len()) as u64 > budget.words {
                return KeyCheckResult::LimitReached(Limit::Memory);
            }
            let Some((position, addition)) = choices.pop() else {
                return KeyCheckResult::Conflict(Vec::new());
            };
            self.backtrack(position);
            self.linearize(addition);
        }
        KeyCheckResult::Linearizable(self.linearization.iter().map(|n| self.operations[*n].0).collect())
    }

    /// Advances the search until it has to branch. Returns whether all replies have been linearized.
    fn apply_forced_steps(&mut self) -> bool {
        loop {
            if let Some(read) = self.find_pending_read(self.state.sum) {
                self.linearize(read);
                continue;
            }
            match self.events.get(self.state.next_event).copied() {
                None => return true,
                Some((_, n, true)) if !self.is_linearized[n] => return false,
                Some((_, _, true)) => {}
                Some((_, n, false)) if matches!(self.counter_ops[n], CounterOp::NoOp) => self.linearize(n),
                Some((_, n, false)) => self.set_pending(n, true),
            }
            self.state.next_event += 1;
        }
    }

    /// Returns the first pending read that observed `sum`.
    fn find_pending_read(&self, sum: i128) -> Option<usize> {
        self.pending_reads.range((sum, 0, 0)..=(sum, u64::MAX, usize::MAX)).next().map(|(.., read)| *read)
    }

    /// Returns the indices of the counter additions to try linearizing next, with the most promising last. Of the
    /// pending additions with the same amount, only the first to return is included.
    fn candidate_additions(&self) -> Vec<usize> {
        let next = |(delta, ..): &&(i128, u64, usize)| {
            self.pending_additions.range((Excluded((*delta, u64::MAX, usize::MAX)), Unbounded)).next()
        };
        let mut firsts: Vec<_> = std::iter::successors(self.pending_additions.first(), next).collect();
        let is_read = |sum: i128| self.find_pending_read(sum).is_some();
        let priority = |(delta, end, _): &&(i128, u64, usize)| {
            (*end != u64::MAX, is_read(self.state.sum + delta), !*end)
        };
        firsts.sort_by_key(priority);
        firsts.into_iter().map(|(.., n)| *n).collect()
    }

    fn set_pending(&mut self, n: usize, is_waiting: bool) {
        let (waiting, value) = match self.counter_ops[n] {
            CounterOp::Add(delta) => (&mut self.pending_additions, delta),
            CounterOp::Read(found) => (&mut self.pending_reads, found),
            CounterOp::NoOp => return,
        };
        let entry = (value, self.operations[n].1.returned.map_or(u64::MAX, |(at, _)| at), n);
        if is_waiting {
            waiting.insert(entry);
        } else {
            waiting.remove(&entry);
        }
    }

    fn linearize(&mut self, n: usize) {
        self.set_pending(n, false);
        self.is_linearized[n] = true;
        self.linearization.push(n);
        self.state.linearized_count += 1;
        self.state.linearized_hash ^= zobrist_key(n);
        if let CounterOp::Add(delta) = self.counter_ops[n] {
            self.state.sum += delta;
        }
    }

    fn backtrack(&mut self, position: CounterSearchState) {
        for n in self.linearization.split_off(position.linearized_count) {
            self.is_linearized[n] = false;
            self.set_pending(n, true);
        }
        for event in position.next_event..self.state.next_event {
            if let (_, n, false) = self.events[event] {
                self.set_pending(n, false);
            }
        }
        self.state = position;
    }
}

/// Returns a pseudo-random 128-bit key for an operation. A set of operations is hashed by XORing their keys, so
/// collisions are negligible.
fn zobrist_key(n: usize) -> u128 {
    const ODD_MULTIPLIER: u128 = 0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835;
    (0..3).fold(n as u128 + 1, |bits, _| {
        let bits = bits.wrapping_mul(ODD_MULTIPLIER);
        bits ^ bits >> 64
    })
}
