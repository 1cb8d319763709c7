//! A stack whose values are all distinct, decided in log-linear time.
//!
//! Problem: the same as for a [queue](super::lines), but the values have no single order, because the top
//! value hides the others.
//!
//! Idea: each value is on the stack for a period, and of two such periods, one contains the other or they
//! do not overlap. So the history is taken apart from the bottom up, value by value (Lee and Mathur,
//! *Efficient Decrease-and-Conquer Linearizability Monitoring*, 2024; Abdulla and others, *Efficient
//! Linearizability Monitoring*, 2025).
//!
//! - A value is *certainly* on the stack from the return of its push to the call of its pop. A value for
//!   which this period is empty can be pushed and popped at once, whatever else is on the stack, so it
//!   imposes no restriction.
//! - At a moment when no value is certainly on the stack, the stack may as well be empty: each value on it
//!   can instead be pushed later or popped earlier. These moments cut the history into *stretches*.
//! - Within a stretch the stack is never empty, so one value is at the bottom all the time. Its push was
//!   called before any push of the stretch returned, and its pop returns after every pop of the stretch was
//!   called. Every value with this property can be the bottom: given an order of the others, it can be pushed
//!   just before them and popped just after them. Without it, the stretch falls apart into smaller ones. If
//!   no value has the property, there is no order.
//!
//! A pop that never returned may have taken a value that no other pop returned:
//!
//! - Such a value must be gone if its push lies within a stretch of the other values: at the latest when the
//!   pop of the bottom value returns. Therefore the value that stays longest is chosen as the bottom. If a
//!   pop finds the stack empty after the push returned, the value must be gone by then.
//! - A value that need not be gone stays. The others are popped in the order of their deadlines, by the pops
//!   in the order of their calls.
//!
//! What is left out: the moments at which the stack was empty can influence which pop took which value, and
//! only the earliest such moments are tried. If they do not fit, a search for an order follows.

use super::items::{Item, Items, NEVER};
use super::rows::{Covers, Greatest};
use super::why::{NoOrder, Why};
use std::cmp::Reverse;
use std::iter::Peekable;
use std::ops::Range;
use std::slice::Iter;
use std::vec::IntoIter;

/// An order of the operations on a stack.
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

/// Lets pops that never returned take the values that must be gone, each before its deadline. Returns false
/// if this is impossible.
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

/// A stretch with a value that is at the bottom all the time.
struct Stretch {
    /// The index of the first item after the stretch.
    end: usize,
    /// The time of the last call of a pop in it.
    last: u64,
    /// The time by which everything in it must have been popped.
    limit: u64,
    bottom: Item,
}

/// The periods of values, nested in each other.
struct Nest<'a> {
    /// The pops that find the stack empty, with their times.
    seen: Peekable<Iter<'a, (u64, u32)>>,
    /// Pushes for which only the deadline of their values is computed, by the times of their calls.
    others: Peekable<IntoIter<(usize, Item)>>,
    limits: Vec<u64>,
    /// The stretches that contain the present moment, from the outermost to the innermost.
    around: Vec<Stretch>,
    /// The operations with the earliest times at which they can take effect.
    steps: Vec<(u64, u32)>,
}

impl<'a> Nest<'a> {
    /// Nests the items around the moments at which the stack is empty; `None` if there is no order.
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

    /// Adds everything that happens before the push of the item `next`, which returns at `begin`.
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

    /// An order of all operations.
    fn order(mut self) -> Vec<u32> {
        // The sort is stable, so a brief value is pushed and popped without anything in between.
        self.steps.sort_by_cached_key(|(at, _)| *at);
        self.steps.into_iter().map(|(_, place)| place).collect()
    }
}

/// The values that are not nested yet.
struct Left {
    /// All values that are certainly on the stack for a while, by the returns of their pushes.
    items: Vec<Item>,
    /// The values whose push is called later, the last one first.
    later: Vec<usize>,
    /// For each push, the number of periods of other values that contain its return. Values that are nested
    /// already count as covered.
    covers: Covers,
    /// For the values that are left, the calls of their pops.
    calls: Greatest,
    /// For the values whose push was called, the returns of their pops.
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

    /// The items whose pushes return while this one is certainly on the stack.
    fn during(&self, item: usize) -> Range<usize> {
        let until = self.items[item].taken.0;
        item + 1..self.items.partition_point(|other| other.put.1 < until)
    }

    /// The first item that is left, and the time at which its push returns.
    fn first(&mut self) -> Option<(usize, u64)> {
        while self.first < self.items.len() && self.calls.of(self.first..self.first + 1).0 == 0 {
            self.first += 1;
        }
        Some((self.first, self.items.get(self.first)?.put.1))
    }

    /// Takes the bottom value from the stretch that begins with an item; `None` if no
    /// value can be at the bottom.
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
