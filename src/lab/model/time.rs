//! Virtual time, in whole microseconds. Nodes and the event queue never use floating-point times.

use std::fmt;
use std::ops::{Add, Sub};

/// A moment of the simulation, in µs since its start. Only the simulator sees it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Time(pub u64);

/// A moment on one node's own clock, in µs; it may be offset from [`Time`] and drift.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default, Debug)]
pub struct LocalTime(pub u64);

/// A length of time, in µs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Span(pub u64);

/// An inclusive range from which a random duration is picked, such as a timeout.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct SpanRange {
    /// The minimum duration.
    pub least: Span,
    /// The maximum duration, which is at least `least`.
    pub most: Span,
}

impl Time {
    /// Creates a time from milliseconds.
    #[must_use]
    pub const fn ms(ms: u64) -> Self {
        Self(ms * 1_000)
    }

    /// This moment in ms, for display only.
    #[must_use]
    pub fn as_ms(self) -> f64 {
        self.0 as f64 / 1e3
    }
}

impl Span {
    /// Creates a duration from milliseconds.
    #[must_use]
    pub const fn ms(ms: u64) -> Self {
        Self(ms * 1_000)
    }

    /// Returns the duration in ms, for display only.
    #[must_use]
    pub fn as_ms(self) -> f64 {
        self.0 as f64 / 1e3
    }
}

impl SpanRange {
    /// Moves the lower end. If that reaches the upper end, the upper end grows in proportion, up to `limit`.
    #[must_use]
    pub fn with_least(self, least: Span, limit: Span) -> Self {
        let scaled = Span(self.most.0.saturating_mul(least.0) / self.least.0.max(1)).min(limit).max(least);
        Self { least, most: if least < self.most { self.most } else { scaled } }
    }

    /// Moves the upper end. If that passes the lower end, the lower end shrinks in proportion, down to `limit`.
    #[must_use]
    pub fn with_most(self, most: Span, limit: Span) -> Self {
        let scaled = Span(self.least.0.saturating_mul(most.0) / self.most.0.max(1)).max(limit).min(most);
        Self { least: if most >= self.least { self.least } else { scaled }, most }
    }

    /// Creates a range that contains only one duration.
    #[must_use]
    pub const fn exactly(span: Span) -> Self {
        Self { least: span, most: span }
    }
}

/// Creates a range that contains only one duration.
impl From<Span> for SpanRange {
    fn from(span: Span) -> Self {
        Self::exactly(span)
    }
}

impl SpanRange {
    /// The range that remains after some time has passed; neither end goes below 0.
    #[must_use]
    pub const fn left_after(self, passed: Span) -> Self {
        let Self { least, most } = self;
        Self { least: Span(least.0.saturating_sub(passed.0)), most: Span(most.0.saturating_sub(passed.0)) }
    }
}

impl Add<Span> for Time {
    type Output = Self;
    fn add(self, span: Span) -> Self {
        Self(self.0.saturating_add(span.0))
    }
}

impl Sub for Time {
    type Output = Span;
    fn sub(self, earlier: Self) -> Span {
        Span(self.0.saturating_sub(earlier.0))
    }
}

impl Add<Span> for LocalTime {
    type Output = Self;
    fn add(self, span: Span) -> Self {
        Self(self.0.saturating_add(span.0))
    }
}

impl Sub for LocalTime {
    type Output = Span;
    fn sub(self, earlier: Self) -> Span {
        Span(self.0.saturating_sub(earlier.0))
    }
}

/// Milliseconds, with the microseconds as three decimals: `1216.400`.
impl fmt::Display for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{:03}", self.0 / 1_000, self.0 % 1_000)
    }
}

impl fmt::Debug for Time {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self} ms")
    }
}

impl fmt::Debug for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ms", Time(self.0))
    }
}
