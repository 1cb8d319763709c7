//! Checks the history of a queue in log-linear time, provided that all of its values are distinct.
//!
//! Problem: the order of overlapping operations is unknown, and there are too many orders to try.
//!
//! Idea: values leave a queue in the order in which they entered it, so they have a single order (Henzinger,
//! Sezgin, Vafeiadis, *Aspect-Oriented Linearizability Proofs*, 2013). This order is found value by value,
//! because a value that can be the first can be removed from the history (Lee and Mathur, *Efficient
//! Decrease-and-Conquer Linearizability Monitoring*, 2024).
//!
//! - Whenever a take finds the queue empty, each value has either left the queue or not yet entered it. These times
//!   divide the history into *segments*, and each value enters and leaves within one segment. If a value fits into
//!   two segments, the later one can be used, because the value can enter and immediately leave there.
//! - Within a segment, a value can go first if no other value was definitely put in or taken out before it. In any
//!   valid order, such a value can be moved to the front.
//! - A take that never returned may have removed a value that no other take returned. This is only assumed if no
//!   other value can go first, because one of these values must then be removed. They are removed in insertion
//!   order, so the earliest take removes the first value. If two of them can go first, the one whose put must
//!   finish earlier is chosen, because the two could be swapped.

use super::items::{Item, Items, NEVER};
use std::collections::BTreeSet;
use std::iter::Peekable;
use std::vec::IntoIter;

/// Returns a linearization of all operations on a queue, if one exists.
pub(super) fn order(items: Items) -> Option<Vec<u32>> {
    let seen = items.seen_empty()?;
    let mut stretches = vec![Vec::new(); seen.len() + 1];
    for item in items.taken.into_iter().chain(items.left) {
        stretches[seen.partition_point(|(at, _)| *at < item.put.1)].push(item);
    }
    // The earliest time at which each operation can take effect. In a tie, operations from the segment before an
    // empty take come first.
    let mut steps: Vec<_> =
        (0..).zip(&seen).map(|(turn, (at, place))| (*at, 2 * turn + 1, false, 0, *place)).collect();
    let mut takers = items.takers.into_iter().peekable();
    for (stretch, items) in stretches.into_iter().enumerate() {
        let begin = stretch.checked_sub(1).map_or(0, |before| seen[before].0);
        let end = seen.get(stretch).map_or(NEVER, |(at, _)| *at);
        let (mut put, mut taken) = (begin, begin);
        for (turn, item) in lined_up(items, end, &mut takers)?.into_iter().enumerate() {
            (put, taken) = (put.max(item.put.0), taken.max(item.taken.0));
            steps.push((put, 2 * stretch, false, turn, item.places.0));
            steps.extend(item.places.1.map(|place| (taken, 2 * stretch, true, turn, place)));
        }
    }
    steps.sort_unstable();
    Some(steps.into_iter().map(|(.., place)| place).collect())
}

/// A function that returns the start or end of the time interval in which a queue item was put in or taken out.
type Moment = fn(&Item) -> u64;

/// Iterates over the items' put intervals or take intervals, sorted both by start time and by end time.
struct Side {
    from: Moment,
    until: Moment,
    by_start: Peekable<IntoIter<usize>>,
    by_end: Peekable<IntoIter<usize>>,
}

impl Side {
    fn new(items: &[Item], from: Moment, until: Moment) -> Self {
        let by = |time: Moment| {
            let mut order: Vec<usize> = (0..items.len()).collect();
            order.sort_by_key(|item| time(&items[*item]));
            order.into_iter().peekable()
        };
        Self { from, until, by_start: by(from), by_end: by(until) }
    }

    /// Returns the earliest end time among the items that have not been ordered yet.
    fn limit(&mut self, items: &[Item], is_done: &[bool]) -> u64 {
        while self.by_end.next_if(|item| is_done[*item]).is_some() {}
        self.by_end.peek().map_or(NEVER, |item| (self.until)(&items[*item]))
    }

    /// Returns the index of the next queue item whose time interval starts at or before `limit`. Each item is
    /// returned only once.
    fn open(&mut self, items: &[Item], limit: u64) -> Option<usize> {
        self.by_start.next_if(|item| (self.from)(&items[*item]) <= limit)
    }
}

/// Orders the items so that no item is definitely put in or taken out before a preceding item, and all are removed
/// by `end`. Takes that never returned are assigned to items where necessary.
fn lined_up(
    mut items: Vec<Item>,
    end: u64,
    takers: &mut Peekable<impl Iterator<Item = (u64, u32)>>,
) -> Option<Vec<Item>> {
    let mut puts = Side::new(&items, |item| item.put.0, |item| item.put.1);
    let mut takes = Side::new(&items, |item| item.taken.0, |item| item.taken.1);
    let (mut sides, mut is_done) = (vec![0; items.len()], vec![false; items.len()]);
    // The items that can go first, and the items that could go first if a pending take removed them.
    let (mut ready, mut left) = (BTreeSet::new(), BTreeSet::new());
    let (mut opened, mut order) = (Vec::new(), Vec::with_capacity(items.len()));
    while order.len() < items.len() {
        let put = puts.limit(&items, &is_done);
        let taken = takes.limit(&items, &is_done).min(end);
        while let Some(item) = puts.open(&items, put) {
            if items[item].places.1.is_none() {
                left.insert((items[item].put.1, item));
            }
            opened.push(item);
        }
        opened.extend(std::iter::from_fn(|| takes.open(&items, taken)));
        for item in opened.drain(..).filter(|item| !is_done[*item]) {
            sides[item] += 1;
            if sides[item] == 2 {
                ready.insert((items[item].put.1, item));
            }
        }
        let next = match ready.pop_first() {
            Some((_, next)) => next,
            None => {
                let (_, next) = left.pop_first()?;
                items[next].take(takers.next_if(|(called, _)| *called <= taken)?);
                next
            }
        };
        is_done[next] = true;
        order.push(items[next]);
    }
    Some(order)
}
