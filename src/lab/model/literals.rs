//! The original keys and values from a real system. Runs store them as numbers, which are otherwise displayed as
//! letters.

use super::{Key, Op, Outcome, Value};

/// The original text of each key and value, indexed by number. Those that are not listed are displayed as letters.
#[derive(Clone, Debug, Default)]
pub struct KeyValueLiterals {
    /// The original keys, which replace `x`, `y` and so on.
    pub keys: Vec<String>,
    /// The original values, which replace `a`, `b` and so on.
    pub values: Vec<String>,
}

impl KeyValueLiterals {
    /// The empty table, which simulated runs use.
    pub const NONE: &'static Self = &Self { keys: Vec::new(), values: Vec::new() };

    /// The text of a key.
    #[must_use]
    pub fn format_key(&self, key: Key) -> String {
        self.keys.get(usize::from(key.0)).map_or_else(|| key.to_string(), String::clone)
    }

    /// The text of a value.
    #[must_use]
    pub fn format_value(&self, value: Value) -> String {
        self.values.get(value.0 as usize).map_or_else(|| value.to_string(), String::clone)
    }

    /// Formats an operation in trace notation, using the original keys and values.
    #[must_use]
    pub fn format_op(&self, op: Op) -> String {
        if self.keys.is_empty() {
            op.to_string()
        } else if let Op::Read { key } = op {
            self.format_key(key) + "?"
        } else if let Op::Write { key, value } = op {
            self.format_key(key) + "=" + &self.format_value(value)
        } else if let Op::Cas { key, expect, value } = op {
            self.format_key(key) + ":" + &self.format_value(expect) + "→" + &self.format_value(value)
        } else {
            op.to_string()
        }
    }

    /// Formats the value that a read returned, if any.
    #[must_use]
    pub fn format_read_value(&self, outcome: Outcome) -> Option<String> {
        if let Outcome::Value(Some(value)) = outcome { Some(self.format_value(value)) } else { None }
    }
}
