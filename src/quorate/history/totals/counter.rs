//! The linearizability check for an integer counter.
//!
//! A read must lie between the smallest and largest sums that the earlier and concurrent additions can produce,
//! which is all that Jepsen's checker requires. If every read does, a depth-first search looks for a linearization.
//! A read takes effect as soon as the sum matches. Among equal additions, the one that returns first takes effect
//! first, so the search never branches if all additions are equal.
//!
//! Sums cannot overflow, because a history is rejected unless every subset of its additions fits in an `i128`.

use super::{Found, Operations};
use crate::check::linear::{Answer, Budget, Call, Datum, Doing, Limit, Object};
use std::collections::BTreeSet;
use std::ops::Bound::{Excluded, Unbounded};

#[derive(Clone, Copy)]
enum Act {
    Adds(i128),
    Reads(i128),
    /// An operation that can be linearized anywhere.
    Nothing,
}

/// Parses a value as an integer, treating nil as 0.
fn number(object: &Object, value: Datum) -> i128 {
    object.texts().get(value.0).and_then(|text| text.parse().ok()).unwrap_or_default()
}

fn act(object: &Object, call: &Call) -> Act {
    match (call.doing, call.returned) {
        (Doing::Add(value), _) if number(object, value) != 0 => Act::Adds(number(object, value)),
        (Doing::Read, Some((_, Answer::Value(value)))) => Act::Reads(number(object, value)),
        _ => Act::Nothing,
    }
}

/// Returns the smallest and largest value that a read could have observed, considering only the additions.
pub(in crate::history) fn range(object: &Object, calls: &[Call], read: &Call) -> (i128, i128) {
    let end = read.returned.map_or(u64::MAX, |(at, _)| at);
    let start = number(object, object.initial());
    let (mut least, mut most) = (start, start);
    for call in calls.iter().filter(|call| call.key == read.key && call.called < end) {
        let Act::Adds(delta) = act(object, call) else { continue };
        let is_over = call.returned.is_some_and(|(at, _)| at < read.called);
        least += if is_over { delta } else { delta.min(0) };
        most += if is_over { delta } else { delta.max(0) };
    }
    (least, most)
}

pub(super) fn check(operations: &Operations, object: &Object, budget: &mut Budget) -> Found {
    let mut search = Search::new(operations, object);
    match search.out_of_range() {
        // Bisection needs the position of the failure, so report all operations that returned by then as conflicting.
        Some(end) => {
            let is_before = |(_, call): &&(u32, Call)| call.returned.is_some_and(|(at, _)| at <= end);
            Found::Clash(operations.iter().filter(is_before).map(|(place, _)| *place).collect())
        }
        None => search.run(budget),
    }
}

/// A state to which the search can backtrack.
#[derive(Clone, Copy, Default)]
struct Position {
    /// The index of the first unprocessed event.
    event: usize,
    /// The number of operations that have taken effect, and a hash of their set.
    taken: usize,
    hash: u128,
    sum: i128,
}

/// A depth-first search for a linearization. Operations are identified by their indices in `operations`.
struct Search<'a> {
    operations: &'a Operations,
    acts: Vec<Act>,
    /// The calls and returns in chronological order, as `(time, operation, is_return)`.
    events: Vec<(u64, usize, bool)>,
    at: Position,
    order: Vec<usize>,
    is_taken: Vec<bool>,
    /// The operations that have been called but not yet linearized, as `(value, return time, index)`.
    additions: BTreeSet<(i128, u64, usize)>,
    reads: BTreeSet<(i128, u64, usize)>,
}

impl<'a> Search<'a> {
    fn new(operations: &'a Operations, object: &Object) -> Self {
        let mut events = Vec::new();
        for (n, (_, call)) in operations.iter().enumerate() {
            if call.returned.is_some() || call.doing != Doing::Read {
                events.push((call.called, n, false));
            }
            events.extend(call.returned.map(|(at, _)| (at, n, true)));
        }
        events.sort_unstable();
        Self {
            operations,
            acts: operations.iter().map(|(_, call)| act(object, call)).collect(),
            events,
            at: Position { sum: number(object, object.initial()), ..Position::default() },
            order: Vec::new(),
            is_taken: vec![false; operations.len()],
            additions: BTreeSet::new(),
            reads: BTreeSet::new(),
        }
    }

    /// Returns the time of the first reply that is outside its [`read_bounds`].
    fn out_of_range(&self) -> Option<u64> {
        // The sums of the negative and of the positive additions that were called, and of those that returned.
        let (mut called, mut over) = ([0; 2], [0; 2]);
        let mut over_at_call = vec![over; self.acts.len()];
        for (at, n, is_return) in self.events.iter().copied() {
            match (self.acts[n], is_return) {
                (Act::Adds(delta), false) => called[usize::from(delta > 0)] += delta,
                (Act::Adds(delta), true) => over[usize::from(delta > 0)] += delta,
                (Act::Reads(_), false) => over_at_call[n] = over,
                (Act::Reads(found), true) => {
                    let [down, up] = over_at_call[n];
                    if !(self.at.sum + up + called[0]..=self.at.sum + down + called[1]).contains(&found) {
                        return Some(at);
                    }
                }
                (Act::Nothing, _) => {}
            }
        }
        None
    }

    fn run(&mut self, budget: &mut Budget) -> Found {
        /// The memory used by each visited state, in 8-byte words.
        const WORDS: u64 = 4;
        let only_grows = self.acts.iter().all(|act| !matches!(act, Act::Adds(..0)));
        let (mut tried, mut choices) = (BTreeSet::new(), Vec::new());
        while !self.settle() {
            let is_past = only_grows && self.reads.first().is_some_and(|(found, ..)| *found < self.at.sum);
            let before = choices.len();
            if !is_past && tried.insert(self.at.hash) {
                choices.extend(self.choices().into_iter().map(|addition| (self.at, addition)));
            }
            let Some(left) = budget.looks.checked_sub(4 + (choices.len() - before) as u64) else {
                return Found::Exhausted(Limit::Looks);
            };
            budget.looks = left;
            if WORDS * (tried.len() + 2 * choices.len()) as u64 > budget.words {
                return Found::Exhausted(Limit::Memory);
            }
            let Some((position, addition)) = choices.pop() else { return Found::Clash(Vec::new()) };
            self.go_back(position);
            self.take(addition);
        }
        Found::Order(self.order.iter().map(|n| self.operations[*n].0).collect())
    }

    /// Advances the search until it has to branch. Returns whether all replies have been linearized.
    fn settle(&mut self) -> bool {
        loop {
            if let Some(read) = self.read_of(self.at.sum) {
                self.take(read);
                continue;
            }
            match self.events.get(self.at.event).copied() {
                None => return true,
                Some((_, n, true)) if !self.is_taken[n] => return false,
                Some((_, _, true)) => {}
                Some((_, n, false)) if matches!(self.acts[n], Act::Nothing) => self.take(n),
                Some((_, n, false)) => self.set_waiting(n, true),
            }
            self.at.event += 1;
        }
    }

    /// Returns the first pending read that observed `sum`.
    fn read_of(&self, sum: i128) -> Option<usize> {
        self.reads.range((sum, 0, 0)..=(sum, u64::MAX, usize::MAX)).next().map(|(.., read)| *read)
    }

    /// Returns the indices of the counter additions to try linearizing next, with the most promising last. Of the
    /// pending additions with the same amount, only the first to return is included.
    fn choices(&self) -> Vec<usize> {
        let next = |(delta, ..): &&(i128, u64, usize)| {
            self.additions.range((Excluded((*delta, u64::MAX, usize::MAX)), Unbounded)).next()
        };
        let mut firsts: Vec<_> = std::iter::successors(self.additions.first(), next).collect();
        let is_read = |sum: i128| self.read_of(sum).is_some();
        let promise =
            |(delta, end, _): &&(i128, u64, usize)| (*end != u64::MAX, is_read(self.at.sum + delta), !*end);
        firsts.sort_by_key(promise);
        firsts.into_iter().map(|(.., n)| *n).collect()
    }

    fn set_waiting(&mut self, n: usize, is_waiting: bool) {
        let (waiting, value) = match self.acts[n] {
            Act::Adds(delta) => (&mut self.additions, delta),
            Act::Reads(found) => (&mut self.reads, found),
            Act::Nothing => return,
        };
        let entry = (value, self.operations[n].1.returned.map_or(u64::MAX, |(at, _)| at), n);
        if is_waiting {
            waiting.insert(entry);
        } else {
            waiting.remove(&entry);
        }
    }

    fn take(&mut self, n: usize) {
        self.set_waiting(n, false);
        self.is_taken[n] = true;
        self.order.push(n);
        self.at.taken += 1;
        self.at.hash ^= scattered(n);
        if let Act::Adds(delta) = self.acts[n] {
            self.at.sum += delta;
        }
    }

    fn go_back(&mut self, position: Position) {
        for n in self.order.split_off(position.taken) {
            self.is_taken[n] = false;
            self.set_waiting(n, true);
        }
        for event in position.event..self.at.event {
            if let (_, n, false) = self.events[event] {
                self.set_waiting(n, false);
            }
        }
        self.at = position;
    }
}

/// Returns a pseudo-random 128-bit key for an operation. A set of operations is hashed by XORing their keys, so
/// collisions are negligible.
fn scattered(n: usize) -> u128 {
    const ODD: u128 = 0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835;
    (0..3).fold(n as u128 + 1, |bits, _| {
        let bits = bits.wrapping_mul(ODD);
        bits ^ bits >> 64
    })
}
