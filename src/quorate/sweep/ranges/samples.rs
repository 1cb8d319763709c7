//! The values that a search has tried, with their results.
//!
//! The search looks at all of them to choose each next value. Hundreds of runs have only a few different results, so each
//! result is stored and labelled once.

use crate::explain::Fact;
use crate::verdict::Outcome;
use std::ops::RangeInclusive;

/// Gaps between tried times are divided at multiples of this, in µs.
const RESOLUTION: u64 = 1_000;
/// A gap beside a fine run counts as this many times as wide, because a window that is missed there would reassure.
const FINE_WEIGHT: u64 = 4;

/// The outcome of one run, and the kinds of its facts, most important first.
pub(super) type Sample = (Outcome, Vec<Fact>);

/// Neighbouring values with the same outcome and label.
pub(super) type Group<'a> = (RangeInclusive<u64>, Outcome, Option<&'a Fact>);

#[derive(Default)]
pub(super) struct Samples {
    /// The values in ascending order, each with the index of its result in `distinct`.
    values: Vec<(u64, usize)>,
    distinct: Vec<Sample>,
}

impl Samples {
    pub(super) const fn len(&self) -> usize {
        self.values.len()
    }

    pub(super) fn contains(&self, value: u64) -> bool {
        self.values.binary_search_by_key(&value, |(own, _)| *own).is_ok()
    }

    /// Adds a value that has not been tried before.
    pub(super) fn insert(&mut self, value: u64, sample: Sample) {
        debug_assert!(!self.contains(value));
        let index = self.distinct.iter().position(|known| *known == sample).unwrap_or_else(|| {
            self.distinct.push(sample);
            self.distinct.len() - 1
        });
        self.values.insert(self.values.partition_point(|(own, _)| *own < value), (value, index));
    }

    /// The results of the values in a range, in order.
    pub(super) fn within(&self, range: RangeInclusive<u64>) -> impl Iterator<Item = &Sample> + Clone {
        self.values
            .iter()
            .filter(move |(value, _)| range.contains(value))
            .map(|(_, index)| &self.distinct[*index])
    }

    pub(super) fn has_unsafe(&self) -> bool {
        self.distinct.iter().any(|(outcome, _)| *outcome <= Outcome::Unsafe)
    }

    /// A whole millisecond in the middle of the widest gap between two values.
    pub(super) fn widest_gap(&self) -> Option<u64> {
        let (mut widest, mut found) = (0, None);
        for pair in self.values.windows(2) {
            let ((low, one), (high, other)) = (pair[0], pair[1]);
            let is_fine = self.distinct[one].0 == Outcome::Fine || self.distinct[other].0 == Outcome::Fine;
            let width = (high - low) * if is_fine { FINE_WEIGHT } else { 1 };
            if width >= widest {
                let middle = (low.midpoint(high) + RESOLUTION / 2) / RESOLUTION * RESOLUTION;
                if low < middle && middle < high {
                    (widest, found) = (width, Some(middle));
                }
            }
        }
        found
    }

    /// Joins neighbouring samples with the same outcome and label. The label is the fact that has decided a failure, or else the
    /// most important one that not all runs share.
    pub(super) fn groups(&self) -> Vec<Group<'_>> {
        let shared = shared(self.distinct.iter().filter(|(outcome, _)| *outcome == Outcome::Fine));
        let is_label = |kind: &&Fact| kind.is_alarming() || !shared.contains(kind);
        let labelled = self
            .distinct
            .iter()
            .map(|(outcome, kinds)| (*outcome, kinds.iter().find(is_label).or(kinds.first())));
        let labelled: Vec<_> = labelled.collect();
        let groups =
            self.values.chunk_by(|(_, one), (_, other)| one == other || labelled[*one] == labelled[*other]);
        let group = |values: &[(u64, usize)]| {
            let (outcome, label) = labelled[values[0].1];
            (values[0].0..=values[values.len() - 1].0, outcome, label)
        };
        groups.map(group).collect()
    }
}

/// The kinds of facts that all samples have.
pub(super) fn shared<'a>(mut samples: impl Iterator<Item = &'a Sample>) -> Vec<Fact> {
    let mut shared = samples.next().map(|(_, kinds)| kinds.clone()).unwrap_or_default();
    samples.for_each(|(_, kinds)| shared.retain(|kind| kinds.contains(kind)));
    shared
}
