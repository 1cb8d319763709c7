//! Probability distributions of delays. Samples are rounded to whole µs.
//!
//! Sampling uses `libm` instead of `std`, because its results are bit-identical on every target.

use super::random::RandomStream;
use crate::model::Span;
use std::sync::Arc;

/// The longest delay that can be drawn.
pub const DELAY_MAX: Span = Span::ms(60_000);

/// A distribution of delays. Parameters are in µs, except for shapes.
#[derive(Clone, Debug, PartialEq)]
pub enum Delay {
    /// A constant delay.
    Constant(u64),
    /// A uniform distribution over an inclusive range.
    Uniform {
        /// The shortest delay.
        least: u64,
        /// The longest delay.
        most: u64,
    },
    /// Normal distribution, cut off at 0.
    Normal {
        /// The mean.
        mean: f64,
        /// The standard deviation.
        deviation: f64,
    },
    /// Log-normal distribution.
    LogNormal {
        /// The median.
        median: f64,
        /// The standard deviation of the logarithm.
        sigma: f64,
    },
    /// Pareto distribution, which has a long tail.
    Pareto {
        /// The shortest delay.
        least: f64,
        /// The shape: the smaller it is, the longer the tail.
        alpha: f64,
    },
    /// Exponential distribution.
    Exponential {
        /// The mean.
        mean: f64,
    },
    /// A value drawn from these measurements, each with equal probability; 0 if the list is empty.
    Empirical(Arc<[u64]>),
    /// A mixture of these distributions, each with its share in parts per million; 0 if the list is empty.
    Mixed(Arc<[(u32, Delay)]>),
}

impl Delay {
    /// No delay.
    pub const NONE: Self = Self::Constant(0);

    /// Samples a delay, capped at [`DELAY_MAX`].
    pub fn draw(&self, stream: &mut RandomStream) -> Span {
        let us = match self {
            Self::Constant(us) => *us,
            Self::Uniform { least, most } => least + stream.below(most.saturating_sub(*least) + 1),
            Self::Normal { mean, deviation } => round_to_us(mean + deviation * standard_normal(stream)),
            Self::LogNormal { median, sigma } => {
                round_to_us(median * libm::exp(sigma * standard_normal(stream)))
            }
            Self::Pareto { least, alpha } => {
                round_to_us(least * libm::exp(-libm::log(1.0 - stream.unit()) / alpha))
            }
            Self::Exponential { mean } => round_to_us(-mean * libm::log(1.0 - stream.unit())),
            Self::Empirical(values) => {
                let place = stream.below(values.len() as u64) as usize;
                values.get(place).copied().unwrap_or(0)
            }
            Self::Mixed(parts) => {
                let mut place = stream.below(parts.iter().map(|(share, _)| u64::from(*share)).sum());
                let part = parts.iter().find(|(share, _)| {
                    let is_here = place < u64::from(*share);
                    place = place.saturating_sub((*share).into());
                    is_here
                });
                part.map_or(0, |(_, distribution)| distribution.draw(stream).0)
            }
        };
        Span(us.min(DELAY_MAX.0))
    }

    /// The shortest and the longest delay that can be drawn.
    #[must_use]
    pub fn bounds(&self) -> (Span, Span) {
        let (least, most) = match self {
            Self::Constant(us) => (*us, *us),
            Self::Uniform { least, most } => (*least, *most.max(least)),
            Self::Pareto { least, .. } => (round_to_us(*least), DELAY_MAX.0),
            Self::Normal { .. } | Self::LogNormal { .. } | Self::Exponential { .. } => (0, DELAY_MAX.0),
            Self::Empirical(values) => {
                (values.iter().copied().min().unwrap_or(0), values.iter().copied().max().unwrap_or(0))
            }
            Self::Mixed(parts) => {
                let bounds = parts.iter().map(|(_, distribution)| distribution.bounds());
                let widest = bounds.reduce(|one, other| (one.0.min(other.0), one.1.max(other.1)));
                widest.map_or((0, 0), |(least, most)| (least.0, most.0))
            }
        };
        (Span(least.min(DELAY_MAX.0)), Span(most.min(DELAY_MAX.0)))
    }

    /// Returns a high quantile, which about 1 in 40 samples exceed, or about 1 in 100,000 if `hardly` is set. For a
    /// bounded distribution, it returns the maximum.
    #[must_use]
    pub fn seldom_exceeded(&self, hardly: bool) -> Span {
        let (deviations, one_in) = if hardly { (4.26, 100_000.0) } else { (2.0, 40.0) };
        let us = match self {
            Self::Constant(us) => *us,
            Self::Uniform { least, most } => *most.max(least),
            Self::Normal { mean, deviation } => round_to_us(mean + deviations * deviation),
            Self::LogNormal { median, sigma } => round_to_us(median * libm::exp(deviations * sigma)),
            Self::Pareto { least, alpha } => round_to_us(least * libm::exp(libm::log(one_in) / alpha)),
            Self::Exponential { mean } => round_to_us(mean * libm::log(one_in)),
            Self::Empirical(values) => values.iter().copied().max().unwrap_or(0),
            Self::Mixed(parts) => parts
                .iter()
                .map(|(_, distribution)| distribution.seldom_exceeded(hardly).0)
                .max()
                .unwrap_or(0),
        };
        Span(us.min(DELAY_MAX.0))
    }

    /// Whether the delay is always 0.
    #[must_use]
    pub(crate) fn is_none(&self) -> bool {
        matches!(self, Self::Constant(0))
    }
}

/// Rounds to whole µs; negative numbers and NaN become 0.
fn round_to_us(us: f64) -> u64 {
    // A cast from float saturates, and turns NaN into 0.
    libm::round(us) as u64
}

/// Samples the standard normal distribution with the Box–Muller transform, discarding its second sample.
fn standard_normal(stream: &mut RandomStream) -> f64 {
    let radius = libm::sqrt(-2.0 * libm::log(1.0 - stream.unit()));
    radius * libm::cos(std::f64::consts::TAU * stream.unit())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::random::RandomSource;

    fn moments(distribution: &Delay) -> (f64, f64) {
        let draws = 20_000;
        let values: Vec<f64> = (0..draws)
            .map(|i| distribution.draw(&mut RandomStream::of(1, RandomSource::Link, 0, i)).0 as f64)
            .collect();
        let mean = values.iter().sum::<f64>() / f64::from(draws);
        let variance = values.iter().map(|v| (v - mean) * (v - mean)).sum::<f64>() / f64::from(draws);
        (mean, variance.sqrt())
    }

    #[test]
    fn laws_have_their_textbook_moments() {
        let near = |value: f64, expected: f64| (value - expected).abs() < 0.03 * expected;
        let (mean, deviation) = moments(&Delay::Uniform { least: 8_000, most: 14_000 });
        assert!(near(mean, 11_000.0) && near(deviation, 6_000.0 / 12f64.sqrt()), "{mean} {deviation}");
        let (mean, deviation) = moments(&Delay::Normal { mean: 50_000.0, deviation: 5_000.0 });
        assert!(near(mean, 50_000.0) && near(deviation, 5_000.0), "{mean} {deviation}");
        let (mean, deviation) = moments(&Delay::Exponential { mean: 9_000.0 });
        assert!(near(mean, 9_000.0) && near(deviation, 9_000.0), "{mean} {deviation}");
        let (mean, _) = moments(&Delay::Pareto { least: 1_000.0, alpha: 3.0 });
        assert!(near(mean, 1_500.0), "{mean}");
        let (mean, _) = moments(&Delay::LogNormal { median: 1_000.0, sigma: 0.5 });
        assert!(near(mean, 1_000.0 * (0.125f64).exp()), "{mean}");
        let (mean, _) = moments(&Delay::Empirical([100, 300].into()));
        assert!(near(mean, 200.0), "{mean}");
        let parts = [(250_000, Delay::Constant(4_000)), (750_000, Delay::Exponential { mean: 400.0 })];
        let (mean, _) = moments(&Delay::Mixed(parts.into()));
        assert!(near(mean, 1_300.0), "{mean}");
    }

    #[test]
    fn few_draws_exceed_what_is_seldom_exceeded() {
        for law in [
            Delay::Constant(700),
            Delay::Uniform { least: 8_000, most: 14_000 },
            Delay::Normal { mean: 50_000.0, deviation: 5_000.0 },
            Delay::LogNormal { median: 1_000.0, sigma: 0.5 },
            Delay::Pareto { least: 1_000.0, alpha: 1.8 },
            Delay::Exponential { mean: 9_000.0 },
            Delay::Empirical([100, 300].into()),
            Delay::Mixed(
                [(900_000, Delay::Constant(700)), (100_000, Delay::Exponential { mean: 9e3 })].into(),
            ),
        ] {
            let beyond = |hardly: bool| {
                let most = law.seldom_exceeded(hardly);
                (0..4_000)
                    .filter(|i| law.draw(&mut RandomStream::of(1, RandomSource::Link, 0, *i)) > most)
                    .count()
            };
            assert!(beyond(false) < 150 && beyond(true) < 3, "{law:?}: {} {}", beyond(false), beyond(true));
            let (least, most) = law.bounds();
            let mut draws = (0..4_000).map(|i| law.draw(&mut RandomStream::of(1, RandomSource::Link, 0, i)));
            assert!(draws.all(|drawn| least <= drawn && drawn <= most), "{law:?}");
        }
    }

    #[test]
    fn odd_parameters_stay_in_bounds() {
        for distribution in [
            Delay::Normal { mean: f64::NAN, deviation: 1.0 },
            Delay::Pareto { least: 1e300, alpha: 1e-9 },
            Delay::Exponential { mean: -5.0 },
            Delay::Empirical([].into()),
            Delay::Mixed([].into()),
            Delay::Mixed([(0, Delay::Constant(5))].into()),
            Delay::Uniform { least: 9, most: 3 },
        ] {
            assert!(distribution.draw(&mut RandomStream::of(1, RandomSource::Link, 0, 0)) <= DELAY_MAX);
        }
    }
}
