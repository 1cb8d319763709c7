//! Random numbers, with a separate stream for each force and each place it acts on.
//!
//! A draw depends only on the seed, the force, the place and the number of earlier draws there. A fault that
//! is added on one link therefore leaves the delays of all other links and all time-outs as they were.

use crate::model::{Span, SpanRange};
use rand_core::{Rng, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

/// A source of randomness in the simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum Force {
    /// The delays, losses and duplicates of a link.
    Link = 1,
    /// The length of a node's timer.
    Timer = 2,
    /// The write delays of a node's disk.
    Disk = 3,
    /// The choices of a client.
    Client = 4,
    /// The faults of a generated storm.
    Storm = 5,
    /// The schedules that a search tries.
    Search = 6,
    /// The values that a sweep draws for each run.
    Sweep = 7,
}

/// A stream of random numbers that is the same on every target.
#[derive(Clone, Debug)]
pub struct Stream(Xoshiro256PlusPlus);

impl Stream {
    /// The stream of a force at a place (a link, a node's timer, a client) for the `count`th draw there.
    #[must_use]
    #[inline]
    pub fn of(seed: u64, force: Force, place: u32, count: u32) -> Self {
        let place = u64::from(force as u8) << 56 ^ u64::from(place) << 32 ^ u64::from(count);
        Self(Xoshiro256PlusPlus::seed_from_u64(seed ^ place.wrapping_mul(0x9e37_79b9_7f4a_7c15)))
    }

    /// 64 random bits.
    #[inline]
    pub fn bits(&mut self) -> u64 {
        self.0.next_u64()
    }

    /// A random whole number below `bound`; 0 if `bound` is 0.
    #[inline]
    pub fn below(&mut self, bound: u64) -> u64 {
        // Multiply and shift; the bias is below `bound` / 2^64.
        let bits = self.bits();
        match u32::try_from(bound) {
            // The same result from two short products, because wasm has no wide multiplication.
            Ok(_) => ((bits >> 32) * bound + (((bits & u64::from(u32::MAX)) * bound) >> 32)) >> 32,
            Err(_) => ((u128::from(bits) * u128::from(bound)) >> 64) as u64,
        }
    }

    /// A random number in [0, 1) with 53 random bits.
    pub fn unit(&mut self) -> f64 {
        (self.bits() >> 11) as f64 * (1.0 / 9_007_199_254_740_992.0)
    }

    /// True with the given probability, in parts per million.
    #[inline]
    pub fn chance(&mut self, ppm: u32) -> bool {
        ppm > 0 && self.below(1_000_000) < u64::from(ppm)
    }

    /// A random length from a range, both ends included.
    #[inline]
    pub fn span(&mut self, range: SpanRange) -> Span {
        let width = range.most.0.saturating_sub(range.least.0);
        Span(range.least.0 + self.below(width.saturating_add(1)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn streams_are_value_stable_and_apart() {
        assert_eq!(Stream::of(7, Force::Link, 3, 1).bits(), Stream::of(7, Force::Link, 3, 1).bits());
        let mut seen = std::collections::BTreeSet::new();
        for force in [Force::Link, Force::Timer, Force::Disk, Force::Client] {
            for place in 0..50 {
                for count in 0..50 {
                    assert!(seen.insert(Stream::of(7, force, place, count).bits()));
                }
            }
        }
    }

    #[test]
    fn short_products_give_what_the_long_one_gives() {
        for count in 0..1_000 {
            let stream = Stream::of(3, Force::Storm, 0, count);
            let bound = stream.clone().bits() >> 32;
            let long = (u128::from(stream.clone().bits()) * u128::from(bound)) >> 64;
            assert_eq!(u128::from(stream.clone().below(bound)), long);
        }
    }

    #[test]
    fn a_span_stays_in_its_range() {
        let range = SpanRange { least: Span(5), most: Span(7) };
        let mut stream = Stream::of(1, Force::Timer, 0, 0);
        let drawn: std::collections::BTreeSet<u64> = (0..200).map(|_| stream.span(range).0).collect();
        assert_eq!(drawn.into_iter().collect::<Vec<_>>(), [5, 6, 7]);
    }
}
