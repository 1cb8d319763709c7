//! Maps the positions of a slider to values.

/// A mapping between slider positions and integer values.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Scale {
    /// One position for each integer in the range.
    Whole {
        /// The value at the first position.
        least: u64,
        /// The value at the last position.
        most: u64,
    },
    /// Values grow with the cube of the position (0 to 1,000), which gives finer control at the low end. They are
    /// rounded to two or three significant digits.
    Fine {
        /// The value at the first position.
        least: u64,
        /// The value at the last position.
        most: u64,
    },
}

/// The number of increments between the two ends of a slider with a cubic scale.
const STEPS: f64 = 1_000.0;
/// The minimum number of positions by which an arrow key moves a slider with a cubic scale.
const KEY_STEPS: u64 = 10;

impl Scale {
    /// Returns the first and the last slider position.
    pub(crate) fn track(self) -> (u64, u64) {
        match self {
            Self::Whole { least, most } => (least, most.max(least)),
            Self::Fine { .. } => (0, STEPS as u64),
        }
    }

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

    /// Returns the value after an arrow key press, skipping positions that map to the current value.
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

    /// Returns the fraction of the track that lies before `value`, from 0 to 1.
    pub(crate) fn filled(self, value: u64) -> f64 {
        let (first, last) = self.track();
        (self.place(value) - first) as f64 / (last - first).max(1) as f64
    }
}

/// Rounds to two significant digits, or to half a unit of the second digit. Examples are 12.5 ms, 150 ms and 1.55 s.
fn rounded(value: u64) -> u64 {
    let mut unit = 1;
    while value / unit >= 100 {
        unit *= 10;
    }
    let unit = if unit >= 10 && value / unit < 50 { unit / 2 } else { unit }.max(1);
    (value + unit / 2) / unit * unit
}
