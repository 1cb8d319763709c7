//! A node's local clock, with offset and drift.

use crate::model::{LocalTime, Span, Time};

/// The deviation of a node's clock from true time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct Clock {
    /// The clock's reading at the start of the run, in µs.
    pub offset: u64,
    /// The drift in parts per million, which must be above -1,000,000. A positive drift makes the clock run fast.
    pub drift_ppm: i32,
}

const MILLION: u128 = 1_000_000;

impl Clock {
    fn rate_ppm(self) -> u128 {
        (i64::from(self.drift_ppm) + 1_000_000).max(1) as u128
    }

    /// Returns the clock's reading at the true time `at`.
    #[must_use]
    #[inline]
    pub fn read(self, at: Time) -> LocalTime {
        if self.drift_ppm == 0 {
            return LocalTime(at.0.saturating_add(self.offset));
        }
        LocalTime((u128::from(at.0) * self.rate_ppm() / MILLION) as u64 + self.offset)
    }

    /// The true time that passes while this clock advances by `local`.
    #[must_use]
    #[inline]
    pub fn true_span(self, local: Span) -> Span {
        if self.drift_ppm == 0 {
            return local;
        }
        Span((u128::from(local.0) * MILLION / self.rate_ppm()) as u64)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fast_clock_is_ahead_and_its_timers_are_short() {
        let fast = Clock { offset: 10, drift_ppm: 500_000 };
        assert_eq!(fast.read(Time(1_000)), LocalTime(1_510));
        assert_eq!(fast.true_span(Span(1_500)), Span(1_000));
    }
}
