//! The per-run metrics that a sweep can measure.

use crate::compare::RunMetrics;

/// Selects one numeric metric from a run's [`RunMetrics`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "cli", derive(clap::ValueEnum))]
pub enum SweepMetric {
    /// Requests that were answered.
    Answered,
    /// Requests that were refused, or waited for in vain.
    Refused,
    /// Reads that returned an outdated value.
    Stale,
    /// Acknowledged writes that were lost.
    Lost,
    /// The median latency of writes, in ms.
    Latency,
    /// Messages between nodes.
    Messages,
    /// The estimated size of the messages between nodes.
    Bytes,
    /// The sum of the outages, in ms.
    Unavailable,
    /// The longest outage, in ms.
    Outage,
    /// Elections, including the first one.
    Elections,
    /// Elections that deposed a leader which was running and could reach a quorum.
    Needless,
}

impl SweepMetric {
    /// All metrics, in declaration order.
    pub const ALL: [Self; 11] = [
        Self::Answered,
        Self::Refused,
        Self::Stale,
        Self::Lost,
        Self::Latency,
        Self::Messages,
        Self::Bytes,
        Self::Unavailable,
        Self::Outage,
        Self::Elections,
        Self::Needless,
    ];

    /// Returns this metric's value for a run, or `None` if it is undefined, such as the latency of a run without
    /// writes.
    #[must_use]
    pub fn of(self, figures: &RunMetrics) -> Option<f64> {
        Some(match self {
            Self::Answered => figures.answered.into(),
            Self::Refused => figures.refused.into(),
            Self::Stale => figures.stale.into(),
            Self::Lost => figures.lost?.into(),
            Self::Latency => figures.median_us? as f64 / 1e3,
            Self::Messages => figures.messages.into(),
            Self::Bytes => figures.bytes as f64,
            Self::Unavailable => figures.unavailable_us as f64 / 1e3,
            Self::Outage => (figures.longest_outage_ms() * 1e3).round() / 1e3,
            Self::Elections => figures.elections?.into(),
            Self::Needless => figures.needless_elections?.into(),
        })
    }
}
