//! Weights that are too large for a run, such as the stakes of validators.

use serde_json::Value;
use std::fmt;
use std::iter::Sum;
use std::ops::Add;

/// The largest integer that every JSON parser represents exactly.
const JSON_EXACT_INTEGER_MAX: u128 = 1 << 53;

/// A weight of up to [`Stake::MAX`], or a sum of such weights. All arithmetic on it is exact.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stake(u128);

impl Stake {
    /// The greatest stake of one node: 2⁶⁰.
    pub const MAX: Self = Self(1 << 60);

    /// A stake, or a sum of stakes.
    #[must_use]
    pub const fn new(units: u128) -> Self {
        Self(units)
    }

    /// The stake as a number.
    #[must_use]
    pub const fn get(self) -> u128 {
        self.0
    }

    /// Parses an integer or a string of digits. A floating-point number is accepted only if it is an exact integer.
    #[must_use]
    pub fn from_json(value: &Value) -> Option<Self> {
        if let Some(text) = value.as_str() {
            return text.bytes().all(|digit| digit.is_ascii_digit()).then(|| text.parse().ok())?.map(Self);
        }
        let is_exact =
            |number: &f64| number.fract() == 0.0 && (0.0..=JSON_EXACT_INTEGER_MAX as f64).contains(number);
        value.as_u64().or_else(|| value.as_f64().filter(is_exact).map(|number| number as u64)).map(Self::from)
    }

    /// Converts to a JSON number, or to a string if the stake exceeds 2⁵³.
    #[must_use]
    pub fn to_json(self) -> Value {
        if self.0 <= JSON_EXACT_INTEGER_MAX { (self.0 as u64).into() } else { self.to_string().into() }
    }
}

impl From<u64> for Stake {
    fn from(units: u64) -> Self {
        Self(units.into())
    }
}

impl Add for Stake {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self(self.0 + other.0)
    }
}

impl Sum for Stake {
    fn sum<I: Iterator<Item = Self>>(stakes: I) -> Self {
        stakes.fold(Self(0), Add::add)
    }
}

impl fmt::Display for Stake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

/// The greatest common divisor of some stakes; 1 if all are 0.
pub(super) fn common_divisor(stakes: &[u128]) -> u128 {
    let of_two = |mut one: u128, mut other: u128| {
        while other != 0 {
            (one, other) = (other, one % other);
        }
        one
    };
    stakes.iter().copied().fold(0, of_two).max(1)
}
