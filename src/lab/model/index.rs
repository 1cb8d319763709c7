//! Log indices.

use std::fmt;
use std::ops::{Add, AddAssign, Sub};

/// A position in a log, which Paxos calls a *slot*. The first entry has index 1, and index 0 is the position before it.
///
/// Entry counts are plain `u32` values. You can add a count to an index, and subtracting two indices gives a count.
///
/// ```
/// use quorate_lab::model::Index;
/// let (commit, last) = (Index(3), Index(5));
/// assert_eq!((commit + 2, last - commit), (last, 2));
/// assert!((commit + 1).through(last).eq([Index(4), Index(5)]));
/// ```
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Index(pub u32);

impl Index {
    /// The greatest index; no log is that long.
    pub const MAX: Self = Self(u32::MAX);

    /// Returns the previous index, saturating at 0.
    #[must_use]
    pub const fn before(self) -> Self {
        Self(self.0.saturating_sub(1))
    }

    /// Adds a number of entries, or returns `None` on overflow.
    #[must_use]
    pub fn checked_add(self, entries: u32) -> Option<Self> {
        self.0.checked_add(entries).map(Self)
    }

    /// The number of entries after an earlier index, up to this one; 0 if the other index is not earlier.
    #[must_use]
    pub const fn since(self, earlier: Self) -> u32 {
        self.0.saturating_sub(earlier.0)
    }

    /// The indices from this one up to and including `last`; none if `last` comes before it.
    pub fn through(self, last: Self) -> impl DoubleEndedIterator<Item = Self> + Clone {
        (self.0..=last.0).map(Self)
    }

    /// This index and all later ones.
    pub fn onward(self) -> impl Iterator<Item = Self> + Clone {
        (self.0..).map(Self)
    }
}

impl Add<u32> for Index {
    type Output = Self;

    #[inline]
    fn add(self, entries: u32) -> Self {
        Self(self.0 + entries)
    }
}

impl AddAssign<u32> for Index {
    #[inline]
    fn add_assign(&mut self, entries: u32) {
        self.0 += entries;
    }
}

impl Sub<u32> for Index {
    type Output = Self;

    #[inline]
    fn sub(self, entries: u32) -> Self {
        Self(self.0 - entries)
    }
}

impl Sub for Index {
    type Output = u32;

    #[inline]
    fn sub(self, earlier: Self) -> u32 {
        self.0 - earlier.0
    }
}

impl fmt::Display for Index {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl fmt::Debug for Index {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}
