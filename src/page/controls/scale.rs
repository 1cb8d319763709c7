//! Maps the positions of a slider to values.

/// A mapping between a slider's 0 to 1,000 and whole values.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Scale {
    /// All whole numbers of a range.
    Whole {
        /// Minimum.
        least: u64,
        /// Maximum.
        most: u64,
    },
    /// Finer at the beginning: grows with the third power, and values are rounded to two or three digits.
    Fine {
        /// Minimum.
        least: u64,
        /// Maximum.
        most: u64,
    },
}

/// The number of positions on a fine scale.
const STEPS: f64 = 1_000.0;
/// The fewest positions that an arrow key moves on a fine scale.
const KEY_STEPS: u64 = 10;

impl Scale {
    /// The first and the last position.
    pub(crate) fn track(self) -> (u64, u64) {
        match self {
            Self::Whole { least, most } => (least, most.max(least)),
            Self::Fine { .. } => (0, STEPS as u64),
        }
    }

    /// The position of a value.
    pub(crate) fn place(self, value: u64) -> u64 {
        match self {
            Self::Whole { least, most } => value.clamp(least, most.max(least)),
            Self::Fine { least, most } => {
                let width = most.saturating_sub(least).max(1) as f64;
                let part = (value.saturating_sub(least) as f64 / width).clamp(0.0, 1.0);
                (part.cbrt() * STEPS).round() as u64
            }
        }
    }

    /// The value at a position.
    pub(crate) fn value(self, place: f64) -> u64 {
        match self {
            Self::Whole { least, most } => (place.round().max(0.0) as u64).clamp(least, most.max(least)),
            Self::Fine { least, most } => {
                let part = (place / STEPS).clamp(0.0, 1.0);
                if part >= 1.0 {
                    return most;
                }
                let width = most.saturating_sub(least) as f64;
                rounded(least + (part * part * part * width) as u64).clamp(least, most)
            }
        }
    }

    /// The next value for an arrow key. It always differs from the old one, even where several positions have
    /// the same value.
    pub(crate) fn next(self, value: u64, is_up: bool) -> u64 {
        let (first, last) = self.track();
        let by = if matches!(self, Self::Fine { .. }) { KEY_STEPS } else { 1 };
        let mut place = self.place(value);
        loop {
            place = if is_up { (place + by).min(last) } else { place.saturating_sub(by).max(first) };
            let next = self.value(place as f64);
            if (next != value && (next > value) == is_up) || place == first || place == last {
                return next;
            }
        }
    }

    /// The share of the track before the value, from 0 to 1.
    pub(crate) fn filled(self, value: u64) -> f64 {
        let (first, last) = self.track();
        (self.place(value) - first) as f64 / (last - first).max(1) as f64
    }
}

/// Rounds to two digits, or to half of the second one: 12.5 ms, 150 ms, 1.55 s.
fn rounded(value: u64) -> u64 {
    let mut unit = 1;
    while value / unit >= 100 {
        unit *= 10;
    }
    let unit = if unit >= 10 && value / unit < 50 { unit / 2 } else { unit }.max(1);
    (value + unit / 2) / unit * unit
}
