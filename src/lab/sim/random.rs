//! Deterministic random numbers, with a separate stream for each link, timer, disk and client.
//!
//! A random value depends only on the seed, the kind of source, the specific link or node, and how often that
//! source has been used. Adding a fault on one link therefore leaves all timeouts and all other links' delays
//! unchanged.

use crate::model::{Span, SpanRange};

/// 2^64 divided by the golden ratio.
const GOLDEN_GAMMA: u64 = 0x9e37_79b9_7f4a_7c15;

/// A source of randomness in the simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum RandomSource {
    /// The delays, losses and duplicates of a link.
    Link = 1,
    /// The length of a node's timer.
    Timer = 2,
    /// The write delays of a node's disk.
    Disk = 3,
    /// The choices of a client.
    Client = 4,
    /// Randomly generated faults.
    Storm = 5,
    /// The schedules that a search tries.
    Search = 6,
    /// The values that a sweep draws for each run.
    Sweep = 7,
}

/// A stream of random numbers that is the same on every target.
///
/// This is xoshiro256++ (Blackman and Vigna), seeded with SplitMix64. Every message and timer seeds a stream and draws only
/// a number or two, so seeding has to be inlined.
#[derive(Clone, Debug)]
pub struct RandomStream([u64; 4]);

/// The `nth` output of SplitMix64, from 1.
#[inline]
const fn split_mix(seed: u64, nth: u64) -> u64 {
    let word = seed.wrapping_add(GOLDEN_GAMMA.wrapping_mul(nth));
    let word = (word ^ word >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let word = (word ^ word >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    word ^ word >> 31
}

impl RandomStream {
    /// Creates the stream for the `count`th use of a source of randomness. `place` identifies the specific link,
    /// timer or client.
    #[must_use]
    #[inline]
    pub fn of(seed: u64, source: RandomSource, place: u32, count: u32) -> Self {
        let place = u64::from(source as u8) << 56 ^ u64::from(place) << 32 ^ u64::from(count);
        let seed = seed ^ place.wrapping_mul(GOLDEN_GAMMA);
        Self([split_mix(seed, 1), split_mix(seed, 2), split_mix(seed, 3), split_mix(seed, 4)])
    }

    /// 64 random bits.
    #[inline]
    pub fn bits(&mut self) -> u64 {
        let [a, b, c, d] = self.0;
        self.0 = [a ^ b ^ d, a ^ b ^ c, a ^ c ^ b << 17, (b ^ d).rotate_left(45)];
        a.wrapping_add(d).rotate_left(23).wrapping_add(a)
    }

    /// A random whole number below `bound`; 0 if `bound` is 0.
    #[inline]
    pub fn below(&mut self, bound: u64) -> u64 {
        // Multiply and shift; the bias is below `bound` / 2^64.
        let bits = self.bits();
        match u32::try_from(bound) {
            // Compute the same result from two 64-bit products, because wasm has no 128-bit multiplication.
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

    /// Returns a random duration from an inclusive range.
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
        assert_eq!(
            RandomStream::of(7, RandomSource::Link, 3, 1).bits(),
            RandomStream::of(7, RandomSource::Link, 3, 1).bits()
        );
        let mut seen = std::collections::BTreeSet::new();
        for source in [RandomSource::Link, RandomSource::Timer, RandomSource::Disk, RandomSource::Client] {
            for place in 0..50 {
                for count in 0..50 {
                    assert!(seen.insert(RandomStream::of(7, source, place, count).bits()));
                }
            }
        }
    }

    #[test]
    fn the_generators_match_their_reference_implementations() {
        let mut stream = RandomStream([1, 2, 3, 4]);
        let expected = [41_943_041, 58_720_359, 3_588_806_011_781_223, 3_591_011_842_654_386];
        assert_eq!([(); 4].map(|()| stream.bits()), expected);
        assert_eq!([1, 2].map(|nth| split_mix(0, nth)), [0xe220_a839_7b1d_cdaf, 0x6e78_9e6a_a1b9_65f4]);
    }

    #[test]
    fn short_products_give_what_the_long_one_gives() {
        for count in 0..1_000 {
            let stream = RandomStream::of(3, RandomSource::Storm, 0, count);
            let bound = stream.clone().bits() >> 32;
            let long = (u128::from(stream.clone().bits()) * u128::from(bound)) >> 64;
            assert_eq!(u128::from(stream.clone().below(bound)), long);
        }
    }

    #[test]
    fn a_span_stays_in_its_range() {
        let range = SpanRange { least: Span(5), most: Span(7) };
        let mut stream = RandomStream::of(1, RandomSource::Timer, 0, 0);
        let drawn: std::collections::BTreeSet<u64> = (0..200).map(|_| stream.span(range).0).collect();
        assert_eq!(drawn.into_iter().collect::<Vec<_>>(), [5, 6, 7]);
    }
}
