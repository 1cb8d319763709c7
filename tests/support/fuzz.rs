//! Seeded fuzzing. `QUORATE_FUZZ_SECONDS` makes each test go on for that long.

use std::time::{Duration, Instant};

/// SplitMix64.
pub struct Random(u64);

impl Random {
    pub fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let bits = (self.0 ^ self.0 >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let bits = (bits ^ bits >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((bits ^ bits >> 31) % bound.max(1) as u64) as usize
    }

    pub fn pick<'a, T>(&mut self, items: &'a [T]) -> &'a T {
        &items[self.below(items.len())]
    }
}

/// Tries at least `least` texts, and shows the one that panics.
pub fn fuzz(least: u64, text: impl Fn(&mut Random) -> String, attempt: impl Fn(&str, &mut Random)) {
    let seconds = std::env::var("QUORATE_FUZZ_SECONDS").map_or(0, |text| text.parse().expect("a number"));
    let (start, mut seed) = (Instant::now(), 0);
    while seed < least || start.elapsed() < Duration::from_secs(seconds) {
        let mut random = Random(seed);
        let text = text(&mut random);
        let ended = std::panic::catch_unwind(std::panic::AssertUnwindSafe(|| attempt(&text, &mut random)));
        assert!(ended.is_ok(), "seed {seed}:\n{text}");
        seed += 1;
    }
    println!("{seed} texts");
}
