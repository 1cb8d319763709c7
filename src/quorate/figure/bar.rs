//! Incrementally computes a figure's outcome bar, which shows the run's outcome for each value of the figure's control.
//!
//! If the control has few values, each one is simulated. For a long range, [`RangeSearch`] finds the values at
//! which the outcome changes, and the boundaries between different statements are then found by bisection. A long
//! range of another field is sampled evenly, so an outcome that occurs only between two samples is missed.

use super::control::LISTED_MAX;
use super::{Figure, VariedField, evenly_spaced};
use crate::explain::severity;
use crate::scenario::{LocalizedText, Scenario, words};
use crate::sim::{Progress, SimulatedRun};
use crate::sweep::RangeSearch;
use crate::verdict::ServiceStatus;
use std::ops::Range;

/// The work per call to [`OutcomeBarSearch::advance`], in the unit of [`SimulatedRun::advance`].
const WORK_PER_SLICE: u32 = 32;
/// The number of values to try in a long range before bisecting the boundaries.
const COARSE_SAMPLE_COUNT: usize = 400;

/// A segment of the outcome bar, covering adjacent values whose outcomes have the same label.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutcomeBarSegment {
    /// The indices of the control's values that this segment of the outcome bar covers.
    pub indices: Range<usize>,
    /// The outcome in a few words.
    pub label: LocalizedText,
    /// The CSS class for the segment's colour.
    pub colour_class: &'static str,
}

/// An incremental computation of a figure's outcome bar.
pub struct OutcomeBarSearch<'a> {
    figure: &'a Figure,
    coarse_search: Option<RangeSearch>,
    /// The indices of the control's values that have yet to be simulated.
    pending_indices: Vec<usize>,
    current_run: Option<(usize, Scenario, Box<dyn SimulatedRun>)>,
    /// The segments of the outcome bar that have been determined so far, in order.
    known_ranges: Vec<OutcomeBarSegment>,
}

impl<'a> OutcomeBarSearch<'a> {
    /// Starts computing the outcome bar of `figure`.
    #[must_use]
    pub fn new(figure: &'a Figure) -> Self {
        let coarse_search =
            figure.control().filter(|control| control.value_count() > LISTED_MAX).and_then(|control| {
                let VariedField::Parameter(parameter) = control.field else { return None };
                let value = |index| Some(control.numeric_value(index)? as u64 * control.unit_factor);
                RangeSearch::new(
                    &figure.base_scenario,
                    parameter,
                    value(0)?..=value(control.value_count() - 1)?,
                    COARSE_SAMPLE_COUNT,
                )
            });
        let count =
            figure.control().filter(|_| coarse_search.is_none()).map_or(0, |control| control.value_count());
        let runs = figure.affordable_run_count().max(LISTED_MAX);
        Self {
            figure,
            coarse_search,
            pending_indices: evenly_spaced(count, runs).collect(),
            current_run: None,
            known_ranges: Vec::new(),
        }
    }

    /// Performs one slice of work. Returns the ranges once they cover all values.
    pub fn advance(&mut self) -> Option<Vec<OutcomeBarSegment>> {
        if let Some(mut coarse) = self.coarse_search.take() {
            if coarse.advance() {
                self.coarse_search = Some(coarse)
            } else {
                self.queue_range_endpoints(&coarse)
            }
        } else if let Some((index, scenario, mut run)) = self.current_run.take() {
            if ServiceStatus::advance_run_and_check(&mut *run, WORK_PER_SLICE) == Progress::Running {
                self.current_run = Some((index, scenario, run));
            } else {
                let statement = self.figure.describe_outcome(&scenario, &*run);
                let position = self.known_ranges.partition_point(|range| range.indices.start < index);
                self.known_ranges.insert(
                    position,
                    OutcomeBarSegment {
                        indices: index..index + 1,
                        label: statement.label,
                        colour_class: statement.tone,
                    },
                );
            }
        } else if let Some(index) = self.pending_indices.pop().or_else(|| self.next_bisection_index()) {
            let scenario = self.figure.scenario(index);
            let run = scenario.run();
            self.current_run = Some((index, scenario, run));
        } else {
            return Some(self.labelled_ranges());
        }
        None
    }

    /// Returns the ranges with the author's labels applied. A label that covers several outcomes gets the colour of
    /// the worst.
    fn labelled_ranges(&self) -> Vec<OutcomeBarSegment> {
        let mut ranges: Vec<OutcomeBarSegment> = Vec::new();
        for range in &self.known_ranges {
            let mut start = range.indices.start;
            for part in self.figure.caption_index_by_value[range.indices.clone()].chunk_by(PartialEq::eq) {
                let (own, indices) = (self.figure.authored_label(start), start..start + part.len());
                start = indices.end;
                let (is_own, label) = (own.is_some(), own.unwrap_or_else(|| range.label.clone()));
                match ranges
                    .last_mut()
                    .filter(|last| last.label == label && (is_own || last.colour_class == range.colour_class))
                {
                    Some(last) => {
                        last.indices.end = indices.end;
                        last.colour_class =
                            std::cmp::max_by_key(last.colour_class, range.colour_class, |tone| {
                                severity(tone)
                            });
                    }
                    None => {
                        ranges.push(OutcomeBarSegment { indices, label, colour_class: range.colour_class })
                    }
                }
            }
        }
        ranges
    }

    /// Queues the first and last value of each range that the coarse search found, so that their outcomes are
    /// simulated.
    fn queue_range_endpoints(&mut self, coarse: &RangeSearch) {
        let Some(control) = self.figure.control() else { return };
        let first = control.numeric_value(0).unwrap_or(0.0) as u64;
        for range in coarse.ranges() {
            let index = |value: u64| (value.div_ceil(control.unit_factor) - first) as usize;
            let indices = index(*range.values.start())..index(range.values.end() + 1);
            if range.is_examined {
                self.pending_indices
                    .extend(indices.clone().next().into_iter().chain(indices.skip(1).next_back()));
            } else if !indices.is_empty() {
                self.known_ranges.push(OutcomeBarSegment {
                    indices,
                    label: words!("not tested"),
                    colour_class: "tone-unknown",
                });
            }
        }
    }

    /// Merges adjacent equal ranges, and returns an untested index halfway between two ranges that differ.
    fn next_bisection_index(&mut self) -> Option<usize> {
        self.known_ranges.dedup_by(|next, last| {
            let is_same = (&next.label, next.colour_class) == (&last.label, last.colour_class);
            if is_same {
                last.indices.end = next.indices.end;
            }
            is_same
        });
        let mut gaps = self.known_ranges.windows(2).map(|pair| pair[0].indices.end..pair[1].indices.start);
        gaps.find(|gap| !gap.is_empty()).map(|gap| gap.start.midpoint(gap.end - 1))
    }
}
