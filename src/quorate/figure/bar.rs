//! Incrementally computes a figure's outcome bar, which shows the run's outcome for each value of the figure's control.
//!
//! If the control has few values, each one is simulated. For a long range, [`RangeSearch`] finds the values at
//! which the outcome changes, and the boundaries between different statements are then found by bisection.

use super::control::LISTED_MAX;
use super::{Field, Figure};
use crate::explain::severity;
use crate::scenario::{Scenario, Words, words};
use crate::sim::{Cluster, Progress};
use crate::sweep::RangeSearch;
use crate::verdict::Service;
use std::ops::Range;

/// The work per call to [`OutcomeBarSearch::advance`], in the unit of [`Cluster::advance`].
const SLICE: u32 = 32;
/// The number of values to try in a long range before bisecting the boundaries.
const TRIES: usize = 400;

/// A segment of the outcome bar, covering adjacent values whose outcomes have the same label.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct BarRange {
    /// The indices of the control's values that this segment of the outcome bar covers.
    pub indices: Range<usize>,
    /// The outcome in a few words.
    pub label: Words,
    /// The CSS class for the segment's colour.
    pub tone: &'static str,
}

/// An incremental computation of a figure's outcome bar.
pub struct BarSearch<'a> {
    figure: &'a Figure,
    coarse: Option<RangeSearch>,
    /// The indices of the control's values that have yet to be simulated.
    planned: Vec<usize>,
    running: Option<(usize, Scenario, Box<dyn Cluster>)>,
    /// The segments of the outcome bar that have been determined so far, in order.
    found: Vec<BarRange>,
}

impl<'a> BarSearch<'a> {
    /// Starts computing the outcome bar of `figure`.
    #[must_use]
    pub fn new(figure: &'a Figure) -> Self {
        let coarse = figure.control().filter(|control| control.count() > LISTED_MAX).and_then(|control| {
            let Field::Parameter(parameter) = control.field else { return None };
            let value = |index| Some(control.number(index)? as u64 * control.unit);
            RangeSearch::new(&figure.written, parameter, value(0)?..=value(control.count() - 1)?, TRIES)
        });
        let count = figure.control().filter(|_| coarse.is_none()).map_or(0, |control| control.count());
        Self { figure, coarse, planned: (0..count).collect(), running: None, found: Vec::new() }
    }

    /// Performs one slice of work. Returns the ranges once they cover all values.
    pub fn advance(&mut self) -> Option<Vec<BarRange>> {
        if let Some(mut coarse) = self.coarse.take() {
            if coarse.advance() { self.coarse = Some(coarse) } else { self.plan(&coarse) }
        } else if let Some((index, scenario, mut run)) = self.running.take() {
            if Service::advance_with(&mut *run, SLICE) == Progress::Running {
                self.running = Some((index, scenario, run));
            } else {
                let statement = self.figure.statement(&scenario, &*run);
                let position = self.found.partition_point(|range| range.indices.start < index);
                self.found.insert(
                    position,
                    BarRange { indices: index..index + 1, label: statement.label, tone: statement.tone },
                );
            }
        } else if let Some(index) = self.planned.pop().or_else(|| self.border()) {
            let scenario = self.figure.scenario(index);
            let run = scenario.run();
            self.running = Some((index, scenario, run));
        } else {
            return Some(self.captioned());
        }
        None
    }

    /// Returns the ranges with the author's labels applied. A label that covers several outcomes gets the colour of
    /// the worst.
    fn captioned(&self) -> Vec<BarRange> {
        let mut ranges: Vec<BarRange> = Vec::new();
        for range in &self.found {
            let mut start = range.indices.start;
            for part in self.figure.caption_of[range.indices.clone()].chunk_by(PartialEq::eq) {
                let (own, indices) = (self.figure.label(start), start..start + part.len());
                start = indices.end;
                let (is_own, label) = (own.is_some(), own.unwrap_or_else(|| range.label.clone()));
                match ranges
                    .last_mut()
                    .filter(|last| last.label == label && (is_own || last.tone == range.tone))
                {
                    Some(last) => {
                        last.indices.end = indices.end;
                        last.tone = std::cmp::max_by_key(last.tone, range.tone, |tone| severity(tone));
                    }
                    None => ranges.push(BarRange { indices, label, tone: range.tone }),
                }
            }
        }
        ranges
    }

    /// Queues the first and last value of each range that the coarse search found, so that their outcomes are
    /// simulated.
    fn plan(&mut self, coarse: &RangeSearch) {
        let Some(control) = self.figure.control() else { return };
        let first = control.number(0).unwrap_or(0.0) as u64;
        for range in coarse.ranges() {
            let index = |value: u64| (value.div_ceil(control.unit) - first) as usize;
            let indices = index(*range.values.start())..index(range.values.end() + 1);
            if range.is_examined {
                self.planned.extend(indices.clone().next().into_iter().chain(indices.skip(1).next_back()));
            } else if !indices.is_empty() {
                self.found.push(BarRange { indices, label: words!("not tested"), tone: "tone-unknown" });
            }
        }
    }

    /// Merges adjacent equal ranges, and returns an untested index halfway between two ranges that differ.
    fn border(&mut self) -> Option<usize> {
        self.found.dedup_by(|next, last| {
            let is_same = (&next.label, next.tone) == (&last.label, last.tone);
            if is_same {
                last.indices.end = next.indices.end;
            }
            is_same
        });
        let mut gaps = self.found.windows(2).map(|pair| pair[0].indices.end..pair[1].indices.start);
        gaps.find(|gap| !gap.is_empty()).map(|gap| gap.start.midpoint(gap.end - 1))
    }
}
