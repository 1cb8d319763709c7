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

use super::items::{CollectionHistory, CollectionItem, NEVER};
use super::segment_trees::{CoverCountTree, MaxSegmentTree};
use super::violation_hint::{FastCheckError, ViolationHint};
use std::cmp::Reverse;
use std::iter::Peekable;
use std::ops::Range;
use std::slice::Iter;
use std::vec::IntoIter;

/// Returns a linearization of the operations on a stack, or an error if none exists or a search is needed.
pub(super) fn linearize(mut items: CollectionHistory) -> Result<Vec<u32>, FastCheckError> {
    let never = || Err(FastCheckError::NotLinearizable(ViolationHint::default()));
    let Some(empty_pops) = items.empty_take_times() else { return never() };
    if !items.pending_takes.is_empty() {
        let Some(linearizer) = StackLinearizer::new(&items.taken_items, &empty_pops, &items.remaining_items)
        else {
            return never();
        };
        if !assign_pending_pops(&mut items, &linearizer.pop_deadlines, &empty_pops) {
            return if empty_pops.is_empty() { never() } else { Err(FastCheckError::NeedsSearch) };
        }
    }
    match StackLinearizer::new(
        &[items.taken_items.as_slice(), &items.remaining_items].concat(),
        &empty_pops,
        &[],
    ) {
        Some(linearizer) => Ok(linearizer.into_linearization()),
        None if items.pending_takes.is_empty() => never(),
        None => Err(FastCheckError::NeedsSearch),
    }
}

/// Assigns a pop that never returned to each value that must be removed by a deadline. Returns false if this is
/// impossible.
fn assign_pending_pops(items: &mut CollectionHistory, limits: &[u64], empty_pops: &[(u64, u32)]) -> bool {
    let limit = |(item, limit): (&CollectionItem, &u64)| {
        let next = empty_pops.get(empty_pops.partition_point(|(at, _)| *at < item.put_interval.1));
        next.map_or(*limit, |(at, _)| *limit.min(at))
    };
    let limits = items.remaining_items.iter().zip(limits).map(limit);
    let mut limits: Vec<(u64, usize)> = limits.zip(0..).filter(|(limit, _)| *limit < NEVER).collect();
    limits.sort_unstable();
    let mut pending_pops = items.pending_takes.iter();
    limits.into_iter().all(|(limit, item)| {
        let pending_pop = pending_pops.next().filter(|(called, _)| *called <= limit);
        pending_pop
            .inspect(|pending_pop| items.remaining_items[item].assign_pending_take(**pending_pop))
            .is_some()
    })
}

/// A segment of the history during which one value stays at the bottom of the stack.
struct StackSegment {
    /// The index of the first stack item after this segment, in the list of items sorted by the return time of
    /// their push.
    end_index: usize,
    /// The latest invocation time of a pop in the segment.
    last_pop_invoked_at: u64,
    /// The time by which every value in the segment must have been popped.
    pop_deadline: u64,
    bottom: CollectionItem,
}

/// Builds a linearization by nesting the intervals during which the values are on the stack.
struct StackLinearizer<'a> {
    /// The time and operation index of each pop that finds the stack empty.
    empty_pops: Peekable<Iter<'a, (u64, u32)>>,
    /// The values that no pop returned, sorted by the invocation time of their push. Only their pop deadlines are
    /// computed.
    unpopped_items: Peekable<IntoIter<(usize, CollectionItem)>>,
    pop_deadlines: Vec<u64>,
    /// The segments that contain the current time, from outermost to innermost.
    enclosing_segments: Vec<StackSegment>,
    /// The earliest time at which each operation can take effect, paired with the operation's index.
    linearization_points: Vec<(u64, u32)>,
}

impl<'a> StackLinearizer<'a> {
    /// Nests the items' intervals between the times at which the stack is empty. Returns `None` if the history is
    /// not linearizable.
    fn new(
        items: &[CollectionItem],
        empty_pops: &'a [(u64, u32)],
        unpopped_items: &[CollectionItem],
    ) -> Option<Self> {
        let (lasting, short_lived): (Vec<CollectionItem>, Vec<CollectionItem>) =
            items.iter().partition(|item| item.put_interval.1 < item.take_interval.0);
        let pop_deadlines = vec![NEVER; unpopped_items.len()];
        let mut unpopped_items: Vec<(usize, CollectionItem)> =
            unpopped_items.iter().copied().enumerate().collect();
        unpopped_items.sort_unstable_by_key(|(_, item)| item.put_interval.0);
        let (unpopped_items, empty_pops) =
            (unpopped_items.into_iter().peekable(), empty_pops.iter().peekable());
        let mut linearizer = Self {
            empty_pops,
            unpopped_items,
            pop_deadlines,
            enclosing_segments: Vec::new(),
            linearization_points: Vec::new(),
        };
        let mut left = UnplacedStackItems::new(lasting);
        while let Some((next, begin)) = left.first_remaining() {
            linearizer.advance_to_push(next, begin);
            let segment = left.take_bottom(next, begin)?;
            let pop_deadline = linearizer
                .enclosing_segments
                .last()
                .map_or(NEVER, |outer| outer.pop_deadline)
                .min(segment.pop_deadline);
            linearizer.linearize_at(segment.bottom.put_interval.0, segment.bottom.op_indices.0);
            linearizer.enclosing_segments.push(StackSegment { pop_deadline, ..segment });
        }
        linearizer.advance_to_push(usize::MAX, NEVER);
        for CollectionItem { take_interval, op_indices, .. } in short_lived {
            linearizer.linearization_points.push((take_interval.0, op_indices.0));
            linearizer.linearization_points.extend(op_indices.1.map(|op_index| (take_interval.0, op_index)));
        }
        Some(linearizer)
    }

    /// Linearizes the pops that come before the push of the item at index `next`. That push returns at time `begin`.
    fn advance_to_push(&mut self, next: usize, begin: u64) {
        while let Some((other, item)) = self.unpopped_items.next_if(|(_, item)| item.put_interval.0 < begin) {
            let within = self
                .enclosing_segments
                .partition_point(|segment| item.put_interval.1 < segment.last_pop_invoked_at);
            self.pop_deadlines[other] =
                within.checked_sub(1).map_or(NEVER, |inner| self.enclosing_segments[inner].pop_deadline);
        }
        while let Some(StackSegment { bottom, .. }) =
            self.enclosing_segments.pop_if(|segment| segment.end_index <= next)
        {
            bottom
                .op_indices
                .1
                .into_iter()
                .for_each(|op_index| self.linearize_at(bottom.take_interval.0, op_index));
        }
        while self.enclosing_segments.is_empty()
            && let Some((at, op_index)) = self.empty_pops.next_if(|(at, _)| *at < begin)
        {
            self.linearize_at(*at, *op_index);
        }
    }

    fn linearize_at(&mut self, at: u64, op_index: u32) {
        let now = self.linearization_points.last().map_or(0, |(now, _)| *now);
        self.linearization_points.push((now.max(at), op_index));
    }

    /// Returns the indices of all operations in linearization order.
    fn into_linearization(mut self) -> Vec<u32> {
        // The sort is stable, so the push and pop of a short-lived value stay adjacent.
        self.linearization_points.sort_by_cached_key(|(at, _)| *at);
        self.linearization_points.into_iter().map(|(_, op_index)| op_index).collect()
    }
}

/// The stack items that have not yet been placed in the linearization.
struct UnplacedStackItems {
    /// All values that are certainly on the stack for some interval, sorted by the return time of their push.
    items: Vec<CollectionItem>,
    /// The values whose push has not been invoked yet, latest first.
    upcoming_pushes: Vec<usize>,
    /// For each push, the number of other values that are certainly on the stack when it returns. Values that are
    /// already nested count as covered.
    cover_counts: CoverCountTree,
    /// The invocation time of the pop of each remaining value.
    pop_invoke_times: MaxSegmentTree,
    /// The return time of the pop of each value whose push has been invoked.
    pop_return_times: MaxSegmentTree,
    first_remaining_index: usize,
}

impl UnplacedStackItems {
    fn new(mut items: Vec<CollectionItem>) -> Self {
        items.sort_unstable_by_key(|item| item.put_interval.1);
        let (cover_counts, pop_invoke_times) =
            (CoverCountTree::new(items.len()), MaxSegmentTree::new(items.len()));
        let mut upcoming_pushes: Vec<usize> = (0..items.len()).collect();
        upcoming_pushes.sort_unstable_by_key(|item| Reverse(items[*item].put_interval.0));
        let pop_return_times = pop_invoke_times.clone();
        let mut left = Self {
            items,
            upcoming_pushes,
            cover_counts,
            pop_invoke_times,
            pop_return_times,
            first_remaining_index: 0,
        };
        for item in 0..left.items.len() {
            left.pop_invoke_times.set(item, left.items[item].take_interval.0);
            left.cover_counts.add_to_range(left.items_pushed_during(item), 1);
        }
        left
    }

    /// Returns the items whose pushes return while `item` is certainly on the stack.
    fn items_pushed_during(&self, item: usize) -> Range<usize> {
        let until = self.items[item].take_interval.0;
        item + 1..self.items.partition_point(|other| other.put_interval.1 < until)
    }

    /// Returns the first remaining item and the time at which its push returns.
    fn first_remaining(&mut self) -> Option<(usize, u64)> {
        while self.first_remaining_index < self.items.len()
            && self
                .pop_invoke_times
                .max_in_range(self.first_remaining_index..self.first_remaining_index + 1)
                .0
                == 0
        {
            self.first_remaining_index += 1;
        }
        Some((self.first_remaining_index, self.items.get(self.first_remaining_index)?.put_interval.1))
    }

    /// Removes the bottom value of the segment that starts with item `first`, and returns that segment. Returns
    /// `None` if no value can be at the bottom.
    fn take_bottom(&mut self, first: usize, begin: u64) -> Option<StackSegment> {
        while let Some(item) = self.upcoming_pushes.pop_if(|item| self.items[*item].put_interval.0 < begin) {
            self.pop_return_times.set(item, self.items[item].take_interval.1);
        }
        let end_index = self.cover_counts.first_uncovered(first + 1);
        let ((last_pop_invoked_at, _), (pop_deadline, bottom)) = (
            self.pop_invoke_times.max_in_range(first..end_index),
            self.pop_return_times.max_in_range(first..end_index),
        );
        if pop_deadline < last_pop_invoked_at {
            return None;
        }
        self.cover_counts.add_to_range(self.items_pushed_during(bottom), -1);
        self.cover_counts.add_to_range(bottom..bottom + 1, 1);
        self.pop_invoke_times.set(bottom, 0);
        self.pop_return_times.set(bottom, 0);
        Some(StackSegment { end_index, last_pop_invoked_at, pop_deadline, bottom: self.items[bottom] })
    }
}
