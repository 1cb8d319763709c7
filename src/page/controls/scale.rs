//! Maps the positions of a slider to values.

/// A mapping between slider positions and integer values.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum SliderScale {
    /// One position for each integer in the range.
    Linear {
        /// The value at the first position.
        min: u64,
        /// The value at the last position.
        max: u64,
    },
    /// Values grow with the cube of the position (0 to 1,000), which gives finer control at the low end. They are
    /// rounded to two or three significant digits.
    Cubic {
        /// The value at the first position.
        min: u64,
        /// The value at the last position.
        max: u64,
    },
}

/// The number of increments between the two ends of a slider with a cubic scale.
const CUBIC_SCALE_STEPS: f64 = 1_000.0;
/// The minimum number of positions by which an arrow key moves a slider with a cubic scale.
const ARROW_KEY_STEPS: u64 = 10;

impl SliderScale {
    /// Returns the first and the last slider position.
    pub(crate) fn position_bounds(self) -> (u64, u64) {
        match self {
            Self::Linear { min, max } => (min, max.max(min)),
            Self::Cubic { .. } => (0, CUBIC_SCALE_STEPS as u64),
        }
    }

    pub(crate) fn position_of(self, value: u64) -> u64 {
        match self {
            Self::Linear { min, max } => value.clamp(min, max.max(min)),
            Self::Cubic { min, max } => {
                let width = max.saturating_sub(min).max(1) as f64;
                let part = (value.saturating_sub(min) as f64 / width).clamp(0.0, 1.0);
                (part.cbrt() * CUBIC_SCALE_STEPS).round() as u64
            }
        }
    }

    pub(crate) fn value_at(self, position: f64) -> u64 {
        match self {
            Self::Linear { min, max } => (position.round().max(0.0) as u64).clamp(min, max.max(min)),
            Self::Cubic { min, max } => {
                let part = (position / CUBIC_SCALE_STEPS).clamp(0.0, 1.0);
                if part >= 1.0 {
                    return max;
                }
                let width = max.saturating_sub(min) as f64;
                round_to_significant_digits(min + (part * part * part * width) as u64).clamp(min, max)
            }
        }
    }

    /// Returns the value after an arrow key press, skipping positions that map to the current value.
    pub(crate) fn next_value(self, value: u64, is_up: bool) -> u64 {
        let (first, last) = self.position_bounds();
        let by = if matches!(self, Self::Cubic { .. }) { ARROW_KEY_STEPS } else { 1 };
        let mut position = self.position_of(value);
        loop {
            position = if is_up { (position + by).min(last) } else { position.saturating_sub(by).max(first) };
            let next = self.value_at(position as f64);
            if (next != value && (next > value) == is_up) || position == first || position == last {
                return next;
            }
        }
    }

    /// Returns the fraction of the track that lies before `value`, from 0 to 1.
    pub(crate) fn filled_fraction(self, value: u64) -> f64 {
        let (first, last) = self.position_bounds();
        (self.position_of(value) - first) as f64 / (last - first).max(1) as f64
    }
}

/// Rounds to two significant digits, or to half a unit of the second digit. Examples are 12.5 ms, 150 ms and 1.55 s.
fn round_to_significant_digits(value: u64) -> u64 {
    let mut unit = 1;
    while value / unit >= 100 {
        unit *= 10;
    }
    let unit = if unit >= 10 && value / unit < 50 { unit / 2 } else { unit }.max(1);
    (value + unit / 2) / unit * unit
}
