//! Rejects duplicate keys, because parsers disagree about which value wins and the verdict may depend on it.

use super::error::{BadHistory, quoted};
use super::value::Value;
use crate::scenario::words;
use std::collections::BTreeSet;

/// Maps with up to this many keys are checked for duplicates by pairwise comparison, which avoids allocating.
pub(super) const PAIRWISE_KEYS_MAX: usize = 16;

/// Rejects duplicate keys in a map. Nested maps are not checked.
pub(super) fn check_unique(line: u32, map: &Value<'_>) -> Result<(), BadHistory> {
    let (fields, mut seen) = (map.fields(), BTreeSet::new());
    for (index, (key, _)) in fields.iter().enumerate() {
        let is_duplicate = match key.as_name().filter(|_| fields.len() <= PAIRWISE_KEYS_MAX) {
            Some(name) => {
                fields[..index].iter().any(|(other, _)| other.as_name() == Some(name) && other == key)
            }
            None => !seen.insert(key.canonical_text().into_owned()),
        };
        if is_duplicate {
            let key = quoted(&key.canonical_text());
            return Err(BadHistory::at_line(
                line,
                words!("duplicate key {key}. Keep only one of its values", key),
            ));
        }
    }
    Ok(())
}

/// Checks every map nested in a value for duplicate keys.
pub(super) fn check_unique_recursively(line: u32, value: &Value<'_>) -> Result<(), BadHistory> {
    match value {
        Value::List(items) | Value::Set(items) => {
            items.iter().try_for_each(|item| check_unique_recursively(line, item))
        }
        Value::Map(fields) => {
            check_unique(line, value)?;
            fields.iter().try_for_each(|(key, value)| {
                check_unique_recursively(line, key).and(check_unique_recursively(line, value))
            })
        }
        Value::Nil | Value::Integer(_) | Value::Atom(_) | Value::Text(_) | Value::Keyword(_) => Ok(()),
    }
}
