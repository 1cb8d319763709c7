//! Checks the history of a stack in log-linear time, provided that all of its values are distinct.
//!
//! Problem: as with a [queue](super::queue_order), there are too many orders to try. However, the values have no
//! single order, because the top value hides the others.
//!
//! Idea: each value is on the stack for an interval, and any two such intervals are either nested or disjoint. The
//! history can therefore be decomposed from the bottom of the stack up, value by value (Lee and Mathur, *Efficient
//! Decrease-and-Conquer Linearizability Monitoring*, 2024; Abdulla et al., *Efficient Linearizability Monitoring*,
//! 2025).
//!
//! - A value is *certainly* on the stack from the return of its push to the call of its pop. A value for
//!   which this period is empty can be pushed and popped at once, whatever else is on the stack, so it
//!   imposes no restriction.
//! - Whenever no value is certainly on the stack, the stack can be assumed to be empty, because each value on it
//!   could instead be pushed later or popped earlier. These times divide the history into *segments*.
//! - Within a segment, the stack is never empty, so one value stays at the bottom throughout. Its push was invoked
//!   before any push in the segment returned, and its pop returns after every pop in the segment was invoked. Any
//!   value with this property can be the bottom, because it can be pushed just before the others and popped just
//!   after them. Removing it splits the segment into smaller ones. If no value has this property, the history is
//!   not linearizable.
//!
//! A pop that never returned may have taken a value that no other pop returned:
//!
//! - Such a value must be popped if its push lies within a segment of the other values, at the latest when the pop
//!   of the bottom value returns. The value that stays longest is therefore chosen as the bottom. If a pop finds
//!   the stack empty after the push returned, the value must be popped by then.
//! - A value with no such deadline stays on the stack. The others are assigned in deadline order to the pending
//!   pops, in invocation order.
//!
//! Limitation: the times at which the stack was empty can affect which pop took which value, but only the earliest
//! possible times are tried. If they fail, the checker falls back to a search.

use super::items::{Item, Items, NEVER};
use super::rows::{Covers, Greatest};
use super::why::{NoOrder, Why};
use std::cmp::Reverse;
use std::iter::Peekable;
use std::ops::Range;
use std::slice::Iter;
use std::vec::IntoIter;

/// Returns a linearization of the operations on a stack, or an error if none exists or a search is needed.
pub(super) fn order(mut items: Items) -> Result<Vec<u32>, NoOrder> {
    let never = || Err(NoOrder::Never(Why::default()));
    let Some(seen) = items.seen_empty() else { return never() };
    if !items.takers.is_empty() {
        let Some(nest) = Nest::new(&items.taken, &seen, &items.left) else { return never() };
        if !relieve(&mut items, &nest.limits, &seen) {
            return if seen.is_empty() { never() } else { Err(NoOrder::Unknown) };
        }
    }
    match Nest::new(&[items.taken.as_slice(), &items.left].concat(), &seen, &[]) {
        Some(nest) => Ok(nest.order()),
        None if items.takers.is_empty() => never(),
        None => Err(NoOrder::Unknown),
    }
}

/// Assigns a pop that never returned to each value that must be removed by a deadline. Returns false if this is
/// impossible.
fn relieve(items: &mut Items, limits: &[u64], seen: &[(u64, u32)]) -> bool {
    let limit = |(item, limit): (&Item, &u64)| {
        let next = seen.get(seen.partition_point(|(at, _)| *at < item.put.1));
        next.map_or(*limit, |(at, _)| *limit.min(at))
    };
    let limits = items.left.iter().zip(limits).map(limit);
    let mut limits: Vec<(u64, usize)> = limits.zip(0..).filter(|(limit, _)| *limit < NEVER).collect();
    limits.sort_unstable();
    let mut takers = items.takers.iter();
    limits.into_iter().all(|(limit, item)| {
        let taker = takers.next().filter(|(called, _)| *called <= limit);
        taker.inspect(|taker| items.left[item].take(**taker)).is_some()
    })
}

/// A segment of the history during which one value stays at the bottom of the stack.
struct Stretch {
    /// The index of the first stack item after this segment, in the list of items sorted by the return time of
    /// their push.
    end: usize,
    /// The latest invocation time of a pop in the segment.
    last: u64,
    /// The time by which every value in the segment must have been popped.
    limit: u64,
    bottom: Item,
}

/// Builds a linearization by nesting the intervals during which the values are on the stack.
struct Nest<'a> {
    /// The time and operation index of each pop that finds the stack empty.
    seen: Peekable<Iter<'a, (u64, u32)>>,
    /// The values that no pop returned, sorted by the invocation time of their push. Only their pop deadlines are
    /// computed.
    others: Peekable<IntoIter<(usize, Item)>>,
    limits: Vec<u64>,
    /// The segments that contain the current time, from outermost to innermost.
    around: Vec<Stretch>,
    /// The earliest time at which each operation can take effect, paired with the operation's index.
    steps: Vec<(u64, u32)>,
}

impl<'a> Nest<'a> {
    /// Nests the items' intervals between the times at which the stack is empty. Returns `None` if the history is
    /// not linearizable.
    fn new(items: &[Item], seen: &'a [(u64, u32)], others: &[Item]) -> Option<Self> {
        let (lasting, brief): (Vec<Item>, Vec<Item>) =
            items.iter().partition(|item| item.put.1 < item.taken.0);
        let limits = vec![NEVER; others.len()];
        let mut others: Vec<(usize, Item)> = others.iter().copied().enumerate().collect();
        others.sort_unstable_by_key(|(_, item)| item.put.0);
        let (others, seen) = (others.into_iter().peekable(), seen.iter().peekable());
        let mut nest = Self { seen, others, limits, around: Vec::new(), steps: Vec::new() };
        let mut left = Left::new(lasting);
        while let Some((next, begin)) = left.first() {
            nest.pass(next, begin);
            let stretch = left.take(next, begin)?;
            let limit = nest.around.last().map_or(NEVER, |outer| outer.limit).min(stretch.limit);
            nest.step(stretch.bottom.put.0, stretch.bottom.places.0);
            nest.around.push(Stretch { limit, ..stretch });
        }
        nest.pass(usize::MAX, NEVER);
        for Item { taken, places, .. } in brief {
            nest.steps.push((taken.0, places.0));
            nest.steps.extend(places.1.map(|place| (taken.0, place)));
        }
        Some(nest)
    }

    /// Linearizes the pops that come before the push of the item at index `next`. That push returns at time `begin`.
    fn pass(&mut self, next: usize, begin: u64) {
        while let Some((other, item)) = self.others.next_if(|(_, item)| item.put.0 < begin) {
            let within = self.around.partition_point(|stretch| item.put.1 < stretch.last);
            self.limits[other] = within.checked_sub(1).map_or(NEVER, |inner| self.around[inner].limit);
        }
        while let Some(Stretch { bottom, .. }) = self.around.pop_if(|stretch| stretch.end <= next) {
            bottom.places.1.into_iter().for_each(|place| self.step(bottom.taken.0, place));
        }
        while self.around.is_empty()
            && let Some((at, place)) = self.seen.next_if(|(at, _)| *at < begin)
        {
            self.step(*at, *place);
        }
    }

    fn step(&mut self, at: u64, place: u32) {
        let now = self.steps.last().map_or(0, |(now, _)| *now);
        self.steps.push((now.max(at), place));
    }

    /// Returns the indices of all operations in linearization order.
    fn order(mut self) -> Vec<u32> {
        // The sort is stable, so the push and pop of a short-lived value stay adjacent.
        self.steps.sort_by_cached_key(|(at, _)| *at);
        self.steps.into_iter().map(|(_, place)| place).collect()
    }
}

/// The stack items that have not yet been placed in the linearization.
struct Left {
    /// All values that are certainly on the stack for some interval, sorted by the return time of their push.
    items: Vec<Item>,
    /// The values whose push has not been invoked yet, latest first.
    later: Vec<usize>,
    /// For each push, the number of other values that are certainly on the stack when it returns. Values that are
    /// already nested count as covered.
    covers: Covers,
    /// The invocation time of the pop of each remaining value.
    calls: Greatest,
    /// The return time of the pop of each value whose push has been invoked.
    returns: Greatest,
    first: usize,
}

impl Left {
    fn new(mut items: Vec<Item>) -> Self {
        items.sort_unstable_by_key(|item| item.put.1);
        let (covers, calls) = (Covers::new(items.len()), Greatest::new(items.len()));
        let mut later: Vec<usize> = (0..items.len()).collect();
        later.sort_unstable_by_key(|item| Reverse(items[*item].put.0));
        let returns = calls.clone();
        let mut left = Self { items, later, covers, calls, returns, first: 0 };
        for item in 0..left.items.len() {
            left.calls.set(item, left.items[item].taken.0);
            left.covers.add(left.during(item), 1);
        }
        left
    }

    /// Returns the items whose pushes return while `item` is certainly on the stack.
    fn during(&self, item: usize) -> Range<usize> {
        let until = self.items[item].taken.0;
        item + 1..self.items.partition_point(|other| other.put.1 < until)
    }

    /// Returns the first remaining item and the time at which its push returns.
    fn first(&mut self) -> Option<(usize, u64)> {
        while self.first < self.items.len() && self.calls.of(self.first..self.first + 1).0 == 0 {
            self.first += 1;
        }
        Some((self.first, self.items.get(self.first)?.put.1))
    }

    /// Removes the bottom value of the segment that starts with item `first`, and returns that segment. Returns
    /// `None` if no value can be at the bottom.
    fn take(&mut self, first: usize, begin: u64) -> Option<Stretch> {
        while let Some(item) = self.later.pop_if(|item| self.items[*item].put.0 < begin) {
            self.returns.set(item, self.items[item].taken.1);
        }
        let end = self.covers.first_bare(first + 1);
        let ((last, _), (limit, bottom)) = (self.calls.of(first..end), self.returns.of(first..end));
        if limit < last {
            return None;
        }
        self.covers.add(self.during(bottom), -1);
        self.covers.add(bottom..bottom + 1, 1);
        self.calls.set(bottom, 0);
        self.returns.set(bottom, 0);
        Some(Stretch { end, last, limit, bottom: self.items[bottom] })
    }
}
