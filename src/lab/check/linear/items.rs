//! Matches each value put into a queue or stack with the operation that took it out. This requires all values to be
//! distinct.

use super::violation_hint::{FastCheckError, ViolationHint};
use super::{Call, Datum, ObjectOperation, ObjectResponse};
use std::collections::BTreeMap;

/// A value in a queue or stack, with the earliest and latest times at which it could have been put in and taken out.
#[derive(Clone, Copy, Debug)]
pub(super) struct CollectionItem {
    /// When the put could have taken effect. The interval ends when the put returns, or when the take returns if
    /// that is earlier.
    pub(super) put_interval: (u64, u64),
    /// When the take could have taken effect. The interval starts once both the take and the put have been invoked.
    /// It is [`NEVER`] if the value is never taken.
    pub(super) take_interval: (u64, u64),
    /// The indices of the operations that put and take the value.
    pub(super) op_indices: (u32, Option<u32>),
}

pub(super) const NEVER: u64 = u64::MAX;

impl CollectionItem {
    /// Records that this value was removed by a take operation that never returned, given as its invocation time
    /// and index.
    pub(super) fn assign_pending_take(&mut self, (called, op_index): (u64, u32)) {
        self.take_interval = (called.max(self.put_interval.0), NEVER);
        self.op_indices.1 = Some(op_index);
    }
}

/// All operations on a queue or a stack.
#[derive(Clone, Debug, Default)]
pub(super) struct CollectionHistory {
    /// The values that were returned by a take.
    pub(super) taken_items: Vec<CollectionItem>,
    /// The values that were definitely put in but that no take returned, sorted by the return time of the put.
    pub(super) remaining_items: Vec<CollectionItem>,
    /// The invocation time, return time and index of each take that found the collection empty.
    pub(super) empty_takes: Vec<(u64, u64, u32)>,
    /// The invocation time and index of each take operation that never returned. These takes may have removed some
    /// of the remaining items.
    pub(super) pending_takes: Vec<(u64, u32)>,
}

impl CollectionHistory {
    /// Matches the puts and takes at the given indices of `calls`. Returns an error if values are repeated, or if a
    /// response is unknown or impossible.
    pub(super) fn new(calls: &[Call], op_indices: &[u32]) -> Result<Self, FastCheckError> {
        let (mut found, mut items, mut taken_items) =
            (Self::default(), BTreeMap::<_, CollectionItem>::new(), Vec::new());
        let mut is_repeated = false;
        for op_index in op_indices {
            let Call { doing, called, returned, .. } = calls[*op_index as usize];
            match (doing, returned) {
                (ObjectOperation::Put(value), None | Some((_, ObjectResponse::Done))) => {
                    let put_interval = (called, returned.map_or(NEVER, |(at, _)| at));
                    let item = CollectionItem {
                        put_interval,
                        take_interval: (NEVER, NEVER),
                        op_indices: (*op_index, None),
                    };
                    is_repeated |= items.contains_key(&value);
                    let known = items.entry(value).or_insert(item);
                    known.put_interval.0 = known.put_interval.0.min(called);
                }
                (ObjectOperation::Take, Some((at, ObjectResponse::Value(Datum::NIL)))) => {
                    found.empty_takes.push((called, at, *op_index))
                }
                (ObjectOperation::Take, Some((at, ObjectResponse::Value(value)))) => {
                    taken_items.push((at, called, value, *op_index))
                }
                (ObjectOperation::Take, None) => found.pending_takes.push((called, *op_index)),
                // The value taken is unknown, or no queue or stack gives such an answer.
                _ => return Err(FastCheckError::NeedsSearch),
            }
        }
        taken_items.sort_unstable();
        for (at, called, value, op_index) in taken_items {
            // The value was never put there, or it was taken before.
            let wrong =
                |other| FastCheckError::NotLinearizable(ViolationHint::from_conflict(op_index, other));
            let item =
                items.get_mut(&value).filter(|item| item.put_interval.0 < at).ok_or_else(|| wrong(None))?;
            if item.op_indices.1.is_some() && !is_repeated {
                return Err(wrong(item.op_indices.1));
            }
            (item.take_interval, item.op_indices.1) = ((called.max(item.put_interval.0), at), Some(op_index));
            item.put_interval.1 = item.put_interval.1.min(at);
        }
        if is_repeated {
            // It is unknown which of two equal values was taken.
            return Err(FastCheckError::NeedsSearch);
        }
        let (taken_items, mut remaining_items): (Vec<_>, Vec<_>) =
            items.into_values().partition(|item| item.op_indices.1.is_some());
        // A put that never returned need not have happened, so its value is left out.
        remaining_items.retain(|item| item.put_interval.1 != NEVER);
        remaining_items.sort_unstable_by_key(|item| item.put_interval.1);
        found.pending_takes.sort_unstable();
        Ok(Self { taken_items, remaining_items, ..found })
    }

    /// Returns a possible linearization point for each take that found the collection empty, in chronological
    /// order. Returns `None` if the collection was non-empty throughout one of these takes.
    ///
    /// Remaining items are assumed to be removed by pending takes as early as possible, oldest item first.
    pub(super) fn empty_take_times(&self) -> Option<Vec<(u64, u32)>> {
        let takers = self.pending_takes.iter().map(|(called, _)| *called).chain(std::iter::repeat(NEVER));
        let left =
            self.remaining_items.iter().zip(takers).map(|(item, called)| (item.put_interval.1, called));
        let taken = self.taken_items.iter().map(|item| (item.put_interval.1, item.take_interval.0));
        let mut presence_intervals: Vec<(u64, u64)> =
            taken.chain(left).filter(|(from, until)| from < until).collect();
        presence_intervals.sort_unstable();
        // The intervals during which the collection is definitely non-empty.
        let mut full: Vec<(u64, u64)> = Vec::new();
        for (from, until) in presence_intervals {
            match full.last_mut() {
                Some((_, end)) if from < *end => *end = (*end).max(until),
                Some(_) | None => full.push((from, until)),
            }
        }
        let moment = |(called, returned, op_index): &(u64, u64, u32)| {
            let before = full.partition_point(|(from, _)| from < called).checked_sub(1);
            let at = before.map_or(*called, |interval| full[interval].1.max(*called));
            (at < *returned).then_some((at, *op_index))
        };
        let mut seen: Vec<(u64, u32)> = self.empty_takes.iter().map(moment).collect::<Option<_>>()?;
        seen.sort_unstable();
        Some(seen)
    }
}
