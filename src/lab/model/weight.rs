//! Voting weights.

use serde::Serialize;
use std::fmt;
use std::iter::Sum;
use std::ops::{Add, AddAssign, Sub};

/// A number of votes, such as a node's weight, a set's total weight or a quorum threshold.
///
/// Node counts are plain integers, so code that accidentally counts nodes instead of votes does not compile.
///
/// ```
/// use quorate_lab::model::{NodeId, NodeSet, Rule, Weight};
/// let rule = Rule::new(&[3, 1, 1], &[3]);
/// assert_eq!(rule.weight(NodeSet::full(2)), rule.weight_of(NodeId(0)) + Weight(1));
/// ```
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Serialize)]
pub struct Weight(pub u32);

impl Weight {
    /// More votes than any cluster has.
    pub const MAX: Self = Self(u32::MAX);

    /// Subtracts `other`, saturating at 0.
    #[must_use]
    pub const fn beyond(self, other: Self) -> Self {
        Self(self.0.saturating_sub(other.0))
    }
}

impl Add for Weight {
    type Output = Self;

    #[inline]
    fn add(self, other: Self) -> Self {
        Self(self.0 + other.0)
    }
}

impl AddAssign for Weight {
    #[inline]
    fn add_assign(&mut self, other: Self) {
        self.0 += other.0;
    }
}

impl Sub for Weight {
    type Output = Self;

    #[inline]
    fn sub(self, other: Self) -> Self {
        Self(self.0 - other.0)
    }
}

impl Sum for Weight {
    fn sum<I: Iterator<Item = Self>>(weights: I) -> Self {
        weights.fold(Self(0), Add::add)
    }
}

impl fmt::Display for Weight {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl fmt::Debug for Weight {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}
