//! Sorting that shares one copy of the algorithm between all element types.
//!
//! The standard library compiles a sort for every element type and comparison, which adds 3 to 15 KB of wasm each.

use std::cmp::Ordering;

/// Stable sorts for lists outside hot loops. They are slower than the standard ones, because comparisons are indirect
/// calls.
pub trait CompactSort<T> {
    /// Sorts with a comparison function.
    fn compact_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    /// Sorts by a key, which is computed for every comparison.
    fn compact_sort_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.compact_sort_by(|one, other| key(one).cmp(&key(other)));
    }

    /// Sorts in ascending order.
    fn compact_sort(&mut self)
    where
        T: Ord,
    {
        self.compact_sort_by(T::cmp);
    }
}

impl<T> CompactSort<T> for [T] {
    fn compact_sort_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        for (one, other) in sorting_swaps(self.len(), &|one, other| compare(&self[one], &self[other])) {
            self.swap(one, other);
        }
    }
}

/// Returns the swaps that sort a list, given a function that compares its items by index.
#[inline(never)]
fn sorting_swaps(len: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<(usize, usize)> {
    let mut sources = Vec::from_iter(0..len);
    sources.sort_by(|one, other| compare(*one, *other));
    let mut swaps = Vec::new();
    // Follow each cycle of the permutation. A position that holds its final item becomes its own source.
    for start in 0..len {
        let mut position = start;
        loop {
            let source = std::mem::replace(&mut sources[position], position);
            if source == start {
                break;
            }
            swaps.push((position, source));
            position = source;
        }
    }
    swaps
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_short_list_is_sorted_as_by_the_standard_stable_sort() {
        for len in 0..=6 {
            for digits in 0..4_u32.pow(len) {
                let mut items = Vec::from_iter((0..len).map(|index| (digits / 4_u32.pow(index) % 4, index)));
                let mut expected = items.clone();
                expected.sort_by_key(|(key, _)| *key);
                items.compact_sort_by_key(|(key, _)| *key);
                assert_eq!(items, expected);
            }
        }
    }
}
