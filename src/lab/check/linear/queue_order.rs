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

use super::items::{CollectionHistory, CollectionItem, NEVER};
use std::collections::BTreeSet;
use std::iter::Peekable;
use std::vec::IntoIter;

/// Returns a linearization of all operations on a queue, if one exists.
pub(super) fn linearize(items: CollectionHistory) -> Option<Vec<u32>> {
    let empty_takes = items.empty_take_times()?;
    let mut segments = vec![Vec::new(); empty_takes.len() + 1];
    for item in items.taken_items.into_iter().chain(items.remaining_items) {
        segments[empty_takes.partition_point(|(at, _)| *at < item.put_interval.1)].push(item);
    }
    // The earliest time at which each operation can take effect. In a tie, operations from the segment before an
    // empty take come first.
    let mut steps: Vec<_> = (0..)
        .zip(&empty_takes)
        .map(|(position, (at, op_index))| (*at, 2 * position + 1, false, 0, *op_index))
        .collect();
    let mut pending_takes = items.pending_takes.into_iter().peekable();
    for (segment, items) in segments.into_iter().enumerate() {
        let begin = segment.checked_sub(1).map_or(0, |before| empty_takes[before].0);
        let end = empty_takes.get(segment).map_or(NEVER, |(at, _)| *at);
        let (mut put, mut taken) = (begin, begin);
        for (position, item) in order_segment(items, end, &mut pending_takes)?.into_iter().enumerate() {
            (put, taken) = (put.max(item.put_interval.0), taken.max(item.take_interval.0));
            steps.push((put, 2 * segment, false, position, item.op_indices.0));
            steps.extend(item.op_indices.1.map(|op_index| (taken, 2 * segment, true, position, op_index)));
        }
    }
    steps.sort_unstable();
    Some(steps.into_iter().map(|(.., op_index)| op_index).collect())
}

/// A function that returns the start or end of the time interval in which a queue item was put in or taken out.
type ItemTimeFn = fn(&CollectionItem) -> u64;

/// Iterates over the items' put intervals or take intervals, sorted both by start time and by end time.
struct IntervalCursor {
    start_of: ItemTimeFn,
    end_of: ItemTimeFn,
    by_start: Peekable<IntoIter<usize>>,
    by_end: Peekable<IntoIter<usize>>,
}

impl IntervalCursor {
    fn new(items: &[CollectionItem], start_of: ItemTimeFn, end_of: ItemTimeFn) -> Self {
        let by = |time: ItemTimeFn| {
            let mut order: Vec<usize> = (0..items.len()).collect();
            order.sort_by_key(|item| time(&items[*item]));
            order.into_iter().peekable()
        };
        Self { start_of, end_of, by_start: by(start_of), by_end: by(end_of) }
    }

    /// Returns the earliest end time among the items that have not been ordered yet.
    fn earliest_deadline(&mut self, items: &[CollectionItem], is_done: &[bool]) -> u64 {
        while self.by_end.next_if(|item| is_done[*item]).is_some() {}
        self.by_end.peek().map_or(NEVER, |item| (self.end_of)(&items[*item]))
    }

    /// Returns the index of the next queue item whose time interval starts at or before `limit`. Each item is
    /// returned only once.
    fn next_started_by(&mut self, items: &[CollectionItem], limit: u64) -> Option<usize> {
        self.by_start.next_if(|item| (self.start_of)(&items[*item]) <= limit)
    }
}

/// Orders the items so that no item is definitely put in or taken out before a preceding item, and all are removed
/// by `end`. Takes that never returned are assigned to items where necessary.
fn order_segment(
    mut items: Vec<CollectionItem>,
    end: u64,
    pending_takes: &mut Peekable<impl Iterator<Item = (u64, u32)>>,
) -> Option<Vec<CollectionItem>> {
    let mut puts = IntervalCursor::new(&items, |item| item.put_interval.0, |item| item.put_interval.1);
    let mut takes = IntervalCursor::new(&items, |item| item.take_interval.0, |item| item.take_interval.1);
    let (mut sides, mut is_done) = (vec![0; items.len()], vec![false; items.len()]);
    // The items that can go first, and the items that could go first if a pending take removed them.
    let (mut ready, mut left) = (BTreeSet::new(), BTreeSet::new());
    let (mut opened, mut order) = (Vec::new(), Vec::with_capacity(items.len()));
    while order.len() < items.len() {
        let put = puts.earliest_deadline(&items, &is_done);
        let taken = takes.earliest_deadline(&items, &is_done).min(end);
        while let Some(item) = puts.next_started_by(&items, put) {
            if items[item].op_indices.1.is_none() {
                left.insert((items[item].put_interval.1, item));
            }
            opened.push(item);
        }
        opened.extend(std::iter::from_fn(|| takes.next_started_by(&items, taken)));
        for item in opened.drain(..).filter(|item| !is_done[*item]) {
            sides[item] += 1;
            if sides[item] == 2 {
                ready.insert((items[item].put_interval.1, item));
            }
        }
        let next = match ready.pop_first() {
            Some((_, next)) => next,
            None => {
                let (_, next) = left.pop_first()?;
                items[next].assign_pending_take(pending_takes.next_if(|(called, _)| *called <= taken)?);
                next
            }
        };
        is_done[next] = true;
        order.push(items[next]);
    }
    Some(order)
}
