//! Keys and values as a real system wrote them. A run knows them by number, and by itself shows them as letters.

use super::{Key, Op, Outcome, Value};

/// The texts of the first keys and values. Any other is shown by its letters.
#[doc(hidden)]
#[derive(Clone, Debug, Default)]
pub struct Literals {
    /// The texts of `x`, `y`…
    pub keys: Vec<String>,
    /// The texts of `a`, `b`…
    pub values: Vec<String>,
}

impl Literals {
    /// Those of a simulated run.
    pub const NONE: &'static Self = &Self { keys: Vec::new(), values: Vec::new() };

    /// The text of a key.
    #[must_use]
    pub fn key(&self, key: Key) -> String {
        self.keys.get(usize::from(key.0)).map_or_else(|| key.to_string(), String::clone)
    }

    /// The text of a value.
    #[must_use]
    pub fn value(&self, value: Value) -> String {
        self.values.get(value.0 as usize).map_or_else(|| value.to_string(), String::clone)
    }

    /// An operation in its usual notation.
    #[must_use]
    pub fn op(&self, op: Op) -> String {
        if self.keys.is_empty() {
            op.to_string()
        } else if let Op::Read { key } = op {
            self.key(key) + "?"
        } else if let Op::Write { key, value } = op {
            self.key(key) + "=" + &self.value(value)
        } else if let Op::Cas { key, expect, value } = op {
            self.key(key) + ":" + &self.value(expect) + "→" + &self.value(value)
        } else {
            op.to_string()
        }
    }

    /// The value that a read has found, if it has found one.
    #[must_use]
    pub fn found(&self, outcome: Outcome) -> Option<String> {
        if let Outcome::Value(Some(value)) = outcome { Some(self.value(value)) } else { None }
    }
}
