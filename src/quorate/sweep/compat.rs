//! The search for ranges under the names that release b030bc42 recommends.

#![allow(deprecated, missing_docs, reason = "these items use each other, and only forward")]

use super::{OutcomeRange, RangeSearch, RunOutcome};
use crate::scenario::LocalizedText;
use std::ops::RangeInclusive;

/// This no longer limits the number of ranges.
pub const STRETCHES_MAX: usize = 6;

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Stretch {
    pub values: RangeInclusive<u64>,
    pub outcome: RunOutcome,
    pub say: LocalizedText,
    pub more: LocalizedText,
    pub tone: &'static str,
    pub is_mixed: bool,
}

pub type Stretching = RangeSearch;

impl RangeSearch {
    #[must_use]
    pub fn stretches(&self) -> Vec<Stretch> {
        let stretch =
            |OutcomeRange { values, outcome, label, description, color_class: tone, is_examined, .. }| {
                Stretch { values, outcome, say: label, more: description, tone, is_mixed: !is_examined }
            };
        self.ranges().into_iter().map(stretch).collect()
    }
}
