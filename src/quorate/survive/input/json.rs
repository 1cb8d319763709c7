//! Finds and parses JSON that is surrounded by other text, such as shell prompts.

use super::source::{line_error, line_number_at, quote_excerpt};
use crate::scenario::{FoundInput, InputError, LocalizedText, words};
use serde::de::{DeserializeOwned, Deserializer, IgnoredAny, MapAccess, Visitor};
use serde_json::Value;
use std::fmt;

/// The offset of the first line that opens an object, or a list of objects. A prompt such as `[root@db ~]#` does not.
pub(in crate::survive) fn find_first_value(text: &str) -> Option<usize> {
    let mut offset = 0;
    for line in text.split_inclusive('\n') {
        let trimmed = line.trim_start();
        let rest = &text[offset + line.len() - trimmed.len()..];
        let is_list = || rest.strip_prefix('[').is_some_and(|rest| rest.trim_start().starts_with('{'));
        if trimmed.starts_with('{') || is_list() {
            return Some(text.len() - rest.len());
        }
        offset += line.len();
    }
    None
}

/// Returns the offsets of the JSON values that start a line, up to and including the first malformed value.
pub(in crate::survive) fn value_offsets(text: &str) -> impl Iterator<Item = usize> {
    std::iter::successors(find_first_value(text), |&at| {
        let mut values = serde_json::Deserializer::from_str(&text[at..]).into_iter::<IgnoredAny>();
        values.next()?.ok()?;
        let end = at + values.byte_offset();
        find_first_value(&text[end..]).map(|next| end + next)
    })
}

/// Returns the keys of the object at the start of `text`, up to the first syntax error.
pub(in crate::survive) fn top_level_keys(text: &str) -> Vec<String> {
    struct KeyCollector<'a>(&'a mut Vec<String>);

    impl<'de> Visitor<'de> for KeyCollector<'_> {
        type Value = ();

        fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            f.write_str("an object")
        }

        fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
            while let Some(key) = map.next_key()? {
                self.0.push(key);
                map.next_value::<IgnoredAny>()?;
            }
            Ok(())
        }
    }

    let mut keys = Vec::new();
    // The keys before a syntax error still identify the format, whose parser then reports the error.
    let _ = serde_json::Deserializer::from_str(text).deserialize_map(KeyCollector(&mut keys));
    keys
}

/// Parses the JSON value at offset `start`, ignoring any text after it.
pub(in crate::survive) fn parse(text: &str, start: usize) -> Result<Value, InputError> {
    parse_as(text, start).map(|(value, _)| value)
}

/// Deserialises the JSON value at offset `start`, and returns it with its end offset.
pub(in crate::survive) fn parse_as<T: DeserializeOwned>(
    text: &str,
    start: usize,
) -> Result<(T, usize), InputError> {
    let mut values = serde_json::Deserializer::from_str(&text[start..]).into_iter();
    let (line, found) = match values.next() {
        Some(Ok(value)) => return Ok((value, start + values.byte_offset())),
        Some(Err(error)) if !error.is_eof() => {
            let line = line_number_at(text, start) + error.line().saturating_sub(1);
            let found = if error.is_data() {
                words!("more values than a cluster can have")
            } else {
                words!("a syntax error near column {column}", column = error.column())
            };
            (line, found)
        }
        _ => (line_number_at(text, text.trim_end().len()), words!("text that ends too early")),
    };
    Err(line_error(line, words!("part of a complete, well-formed object"), found))
}

/// Returns the input error for the field at `path`. A `null` value is reported as a missing field.
pub(in crate::survive) fn invalid_field_error(
    path: String,
    expected: LocalizedText,
    value: &Value,
) -> InputError {
    let found =
        if value.is_null() { FoundInput::Nothing } else { FoundInput::Value(describe_redacted_value(value)) };
    InputError { path, expected, found }
}

/// Describes a value for an error message. Only numbers are shown, because other values may be private.
pub(in crate::survive) fn describe_redacted_value(value: &Value) -> LocalizedText {
    let text = value.to_string();
    if text.trim_matches('"').parse::<f64>().is_ok() {
        quote_excerpt(&text)
    } else {
        words!("something else")
    }
}

/// Returns the items of a JSON array, or an empty slice for any other value.
pub(in crate::survive) fn array_items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// Whether any of the `wanted` keys is present.
pub(in crate::survive) fn has_any_key(keys: &[String], wanted: &[&str]) -> bool {
    keys.iter().any(|key| wanted.contains(&key.as_str()))
}
