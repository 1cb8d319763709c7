//! Matches each value put into a queue or stack with the operation that took it out. This requires all values to be
//! distinct.

use super::why::{NoOrder, Why};
use super::{Answer, Call, Datum, Doing};
use std::collections::BTreeMap;

/// A value in a queue or stack, with the earliest and latest times at which it could have been put in and taken out.
#[derive(Clone, Copy, Debug)]
pub(super) struct Item {
    /// When the put could have taken effect. The interval ends when the put returns, or when the take returns if
    /// that is earlier.
    pub(super) put: (u64, u64),
    /// When the take could have taken effect. The interval starts once both the take and the put have been invoked.
    /// It is [`NEVER`] if the value is never taken.
    pub(super) taken: (u64, u64),
    /// The indices of the operations that put and take the value.
    pub(super) places: (u32, Option<u32>),
}

pub(super) const NEVER: u64 = u64::MAX;

impl Item {
    /// Records that this value was removed by a take operation that never returned, given as its invocation time
    /// and index.
    pub(super) fn take(&mut self, (called, place): (u64, u32)) {
        self.taken = (called.max(self.put.0), NEVER);
        self.places.1 = Some(place);
    }
}

/// All operations on a queue or a stack.
#[derive(Clone, Debug, Default)]
pub(super) struct Items {
    /// The values that were returned by a take.
    pub(super) taken: Vec<Item>,
    /// The values that were definitely put in but that no take returned, sorted by the return time of the put.
    pub(super) left: Vec<Item>,
    /// The invocation time, return time and index of each take that found the collection empty.
    pub(super) empty: Vec<(u64, u64, u32)>,
    /// The invocation time and index of each take operation that never returned. These takes may have removed some
    /// of the remaining items.
    pub(super) takers: Vec<(u64, u32)>,
}

impl Items {
    /// Matches the puts and takes at the given indices of `calls`. Returns an error if values are repeated, or if a
    /// response is unknown or impossible.
    pub(super) fn new(calls: &[Call], places: &[u32]) -> Result<Self, NoOrder> {
        let (mut found, mut items, mut taken) = (Self::default(), BTreeMap::<_, Item>::new(), Vec::new());
        let mut is_repeated = false;
        for place in places {
            let Call { doing, called, returned, .. } = calls[*place as usize];
            match (doing, returned) {
                (Doing::Put(value), None | Some((_, Answer::Done))) => {
                    let put = (called, returned.map_or(NEVER, |(at, _)| at));
                    let item = Item { put, taken: (NEVER, NEVER), places: (*place, None) };
                    is_repeated |= items.contains_key(&value);
                    let known = items.entry(value).or_insert(item);
                    known.put.0 = known.put.0.min(called);
                }
                (Doing::Take, Some((at, Answer::Value(Datum::NIL)))) => {
                    found.empty.push((called, at, *place))
                }
                (Doing::Take, Some((at, Answer::Value(value)))) => taken.push((at, called, value, *place)),
                (Doing::Take, None) => found.takers.push((called, *place)),
                // The value taken is unknown, or no queue or stack gives such an answer.
                _ => return Err(NoOrder::Unknown),
            }
        }
        taken.sort_unstable();
        for (at, called, value, place) in taken {
            // The value was never put there, or it was taken before.
            let wrong = |other| NoOrder::Never(Why::clash(place, other));
            let item = items.get_mut(&value).filter(|item| item.put.0 < at).ok_or_else(|| wrong(None))?;
            if item.places.1.is_some() && !is_repeated {
                return Err(wrong(item.places.1));
            }
            (item.taken, item.places.1) = ((called.max(item.put.0), at), Some(place));
            item.put.1 = item.put.1.min(at);
        }
        if is_repeated {
            // It is unknown which of two equal values was taken.
            return Err(NoOrder::Unknown);
        }
        let (taken, mut left): (Vec<_>, Vec<_>) =
            items.into_values().partition(|item| item.places.1.is_some());
        // A put that never returned need not have happened, so its value is left out.
        left.retain(|item| item.put.1 != NEVER);
        left.sort_unstable_by_key(|item| item.put.1);
        found.takers.sort_unstable();
        Ok(Self { taken, left, ..found })
    }

    /// Returns a possible linearization point for each take that found the collection empty, in chronological
    /// order. Returns `None` if the collection was non-empty throughout one of these takes.
    ///
    /// Remaining items are assumed to be removed by pending takes as early as possible, oldest item first.
    pub(super) fn seen_empty(&self) -> Option<Vec<(u64, u32)>> {
        let takers = self.takers.iter().map(|(called, _)| *called).chain(std::iter::repeat(NEVER));
        let left = self.left.iter().zip(takers).map(|(item, called)| (item.put.1, called));
        let taken = self.taken.iter().map(|item| (item.put.1, item.taken.0));
        let mut there: Vec<(u64, u64)> = taken.chain(left).filter(|(from, until)| from < until).collect();
        there.sort_unstable();
        // The intervals during which the collection is definitely non-empty.
        let mut full: Vec<(u64, u64)> = Vec::new();
        for (from, until) in there {
            match full.last_mut() {
                Some((_, end)) if from < *end => *end = (*end).max(until),
                Some(_) | None => full.push((from, until)),
            }
        }
        let moment = |(called, returned, place): &(u64, u64, u32)| {
            let before = full.partition_point(|(from, _)| from < called).checked_sub(1);
            let at = before.map_or(*called, |stretch| full[stretch].1.max(*called));
            (at < *returned).then_some((at, *place))
        };
        let mut seen: Vec<(u64, u32)> = self.empty.iter().map(moment).collect::<Option<_>>()?;
        seen.sort_unstable();
        Some(seen)
    }
}
