//! Segment trees, which answer range queries in logarithmic time.

use std::ops::Range;

/// A segment tree that finds the maximum value in a range.
#[derive(Clone, Debug)]
pub(super) struct MaxSegmentTree {
    /// Node n holds the maximum of nodes 2n and 2n + 1, and the second half contains the leaves. Each value is
    /// stored with its index.
    tree: Vec<(u64, usize)>,
}

impl MaxSegmentTree {
    /// Creates a tree of `len` zeros.
    pub(super) fn new(len: usize) -> Self {
        Self { tree: vec![(0, 0); 2 * len] }
    }

    pub(super) fn set(&mut self, index: usize, number: u64) {
        let mut node = index + self.tree.len() / 2;
        self.tree[node] = (number, index);
        while node > 1 {
            node /= 2;
            self.tree[node] = self.tree[2 * node].max(self.tree[2 * node + 1]);
        }
    }

    /// Returns the maximum value in a range, and its index.
    pub(super) fn max_in_range(&self, range: Range<usize>) -> (u64, usize) {
        let half = self.tree.len() / 2;
        let (mut from, mut until, mut greatest) = (range.start + half, range.end + half, (0, 0));
        while from < until {
            if from % 2 == 1 {
                greatest = greatest.max(self.tree[from]);
                from += 1;
            }
            if until % 2 == 1 {
                until -= 1;
                greatest = greatest.max(self.tree[until]);
            }
            (from, until) = (from / 2, until / 2);
        }
        greatest
    }
}

/// A segment tree that counts how many intervals cover each index.
#[derive(Clone, Debug)]
pub(super) struct CoverCountTree {
    /// Node n has the children 2n and 2n + 1, and the second half contains the leaves. Each node stores the count
    /// at the last index of its range and the minimum count in its range. Both are relative to the count just
    /// before the range.
    tree: Vec<(i32, i32)>,
}

impl CoverCountTree {
    /// Creates a tree with `len` indices and a sentinel after them, all uncovered.
    pub(super) fn new(len: usize) -> Self {
        Self { tree: vec![(0, 0); 2 * (len + 1).next_power_of_two()] }
    }

    /// Adds `times` to the count of every index in a range. The range must not include the sentinel.
    pub(super) fn add_to_range(&mut self, range: Range<usize>, times: i32) {
        if !range.is_empty() {
            self.add_to_suffix(range.start, times);
            self.add_to_suffix(range.end, -times);
        }
    }

    fn add_to_suffix(&mut self, index: usize, times: i32) {
        let mut node = index + self.tree.len() / 2;
        let step = self.tree[node].0 + times;
        self.tree[node] = (step, step);
        while node > 1 {
            node /= 2;
            let ((one, least), (other, more)) = (self.tree[2 * node], self.tree[2 * node + 1]);
            self.tree[node] = (one + other, least.min(one + more));
        }
    }

    /// Returns the first uncovered index at or after `from`.
    pub(super) fn first_uncovered(&self, from: usize) -> usize {
        self.find_uncovered(1, 0..self.tree.len() / 2, from, 0).unwrap_or(from)
    }

    fn find_uncovered(&self, node: usize, range: Range<usize>, from: usize, before: i32) -> Option<usize> {
        if range.end <= from || before + self.tree[node].1 > 0 {
            return None;
        }
        if range.len() == 1 {
            return Some(range.start);
        }
        let middle = range.start + range.len() / 2;
        let first = self.find_uncovered(2 * node, range.start..middle, from, before);
        first.or_else(|| {
            self.find_uncovered(2 * node + 1, middle..range.end, from, before + self.tree[2 * node].0)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn they_are_as_plain_rows() {
        let mut random = 1u64;
        let mut below = |bound: usize| {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (random >> 33) as usize % bound
        };
        for len in 1..40 {
            let (mut numbers, mut plain) = (MaxSegmentTree::new(len), vec![0; len]);
            let (mut covers, mut times) = (CoverCountTree::new(len), vec![0; len + 1]);
            for _ in 0..60 {
                let (index, number) = (below(len), below(9) as u64);
                numbers.set(index, number);
                plain[index] = number;
                let from = below(len);
                let until = from + below(len - from + 1);
                let greatest = plain[from..until].iter().copied().max().unwrap_or(0);
                let (found, at) = numbers.max_in_range(from..until);
                assert!(
                    found == greatest && (found == 0 || (from..until).contains(&at) && plain[at] == found)
                );
                let more = if times[from..until].contains(&0) || below(3) > 0 { 1 } else { -1 };
                covers.add_to_range(from..until, more);
                times[from..until].iter_mut().for_each(|times| *times += more);
                let bare = (index..).find(|index| times[*index] == 0);
                assert_eq!(Some(covers.first_uncovered(index)), bare);
            }
        }
    }
}
