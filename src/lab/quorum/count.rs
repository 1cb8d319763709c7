//! A big integer for counting sets of nodes, because the counts exceed 128 bits in clusters of more than 128 nodes.

use serde_json::Value;
use std::ops::AddAssign;

/// The base of the big integer's digits. It is a power of ten, so that printing needs no division.
const DIGIT_BASE: u64 = 10u64.pow(18);

/// An unsigned big integer, stored as little-endian digits in base [`DIGIT_BASE`] without leading zeros.
#[derive(Clone, Debug, Default)]
pub(super) struct BigCount(Vec<u64>);

impl BigCount {
    pub(crate) fn one() -> Self {
        Self(vec![1])
    }

    /// Returns `self - smaller`, which must not be negative. Rounding happens after the subtraction, to avoid
    /// cancellation errors.
    pub(crate) fn difference_as_f64(&self, smaller: &Self) -> f64 {
        let (mut difference, mut unit, mut borrow) = (0.0, 1.0, 0);
        for (place, digit) in self.0.iter().enumerate() {
            let taken = smaller.digit(place) + borrow;
            borrow = u64::from(*digit < taken);
            difference += (digit + borrow * DIGIT_BASE - taken) as f64 * unit;
            unit *= DIGIT_BASE as f64;
        }
        difference
    }

    /// Converts to a JSON number, or to a string of digits if the value is 2⁶⁴ or more.
    pub(crate) fn to_json(&self) -> Value {
        let mut digits = self.0.iter().rev();
        let first = digits.next().unwrap_or(&0).to_string();
        let text = digits.fold(first, |text, digit| text + &format!("{digit:018}"));
        text.parse::<u64>().map_or_else(|_| text.into(), Value::from)
    }

    fn digit(&self, place: usize) -> u64 {
        self.0.get(place).copied().unwrap_or(0)
    }
}

impl AddAssign<&Self> for BigCount {
    fn add_assign(&mut self, other: &Self) {
        self.0.resize(self.0.len().max(other.0.len()), 0);
        let mut carry = 0;
        for (place, digit) in self.0.iter_mut().enumerate() {
            let sum = *digit + other.digit(place) + carry;
            carry = u64::from(sum >= DIGIT_BASE);
            *digit = sum - carry * DIGIT_BASE;
        }
        self.0.extend((carry > 0).then_some(carry));
    }
}
