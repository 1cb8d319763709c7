//! A line of a recording, and its fields.

use crate::history::error::{BadHistory, quoted};
use crate::model::{Text, Time};
use crate::scenario::{DURATION_MAX, LocalizedText, words};
use serde_json::{Map, Value};

pub(crate) const NAME_MAX: usize = 40;

/// A line that holds a JSON object.
pub(super) struct JsonLine<'a> {
    pub(super) number: u32,
    pub(super) text: &'a str,
    pub(super) fields: Map<String, Value>,
}

/// Returns whether `text` is a valid name. Braces are forbidden because names are inserted into message templates.
pub(super) fn is_valid_name(text: &str) -> bool {
    (1..=NAME_MAX).contains(&text.chars().count())
        && !text.contains(|c: char| c.is_control() || c == '{' || c == '}')
}

fn parse_name(value: &Value) -> Option<String> {
    value.as_str().filter(|text| is_valid_name(text)).map(str::to_owned)
}

/// Parses an integer that fits in a trace record.
pub(super) fn parse_u32(value: &Value) -> Option<u32> {
    value.as_u64()?.try_into().ok()
}

impl<'a> JsonLine<'a> {
    pub(super) fn parse(number: u32, text: &'a str) -> Result<Self, BadHistory> {
        let broken = || words!("expected a complete JSON object, found {found}", found = quoted(text));
        let fields = serde_json::from_str(text).map_err(|_| BadHistory::at_line(number, broken()))?;
        Ok(Self { number, text, fields })
    }

    /// Returns the error for a missing or invalid field. `what` describes the valid values.
    pub(super) fn field_error(&self, field: &str, what: LocalizedText) -> BadHistory {
        let why = match self.fields.get(field).map(|found| quoted(&found.to_string())) {
            Some(found) => words!("`{field}` must be {what}, not {found}", field, what, found),
            None => words!("`{field}` is missing and must be {what}", field, what),
        };
        BadHistory::at_line(self.number, why)
    }

    /// Whether a field is there and not `null`.
    pub(super) fn has(&self, field: &str) -> bool {
        self.fields.get(field).is_some_and(|value| !value.is_null())
    }

    /// Reads a field; `what` describes the values that `read` accepts.
    pub(super) fn read_field<'b, T>(
        &'b self,
        field: &str,
        what: impl FnOnce() -> LocalizedText,
        read: impl FnOnce(&'b Value) -> Option<T>,
    ) -> Result<T, BadHistory> {
        self.fields.get(field).and_then(read).ok_or_else(|| self.field_error(field, what()))
    }

    pub(super) fn read_optional<T>(
        &self,
        field: &str,
        read: impl FnOnce(&Self, &str) -> Result<T, BadHistory>,
    ) -> Result<Option<T>, BadHistory> {
        self.has(field).then(|| read(self, field)).transpose()
    }

    pub(super) fn read_name(&self, field: &str) -> Result<String, BadHistory> {
        self.read_field(
            field,
            || words!("a name of 1 to {NAME_MAX} characters without braces", NAME_MAX),
            parse_name,
        )
    }

    pub(super) fn read_names(&self, field: &str) -> Result<Vec<String>, BadHistory> {
        let what = || words!("a list of names of 1 to {NAME_MAX} characters without braces", NAME_MAX);
        self.read_field(field, what, |list| list.as_array()?.iter().map(parse_name).collect())
    }

    /// Reads the `epoch` field, which defaults to 0.
    pub(super) fn read_epoch(&self) -> Result<u32, BadHistory> {
        let what = || words!("an integer from 0 to {most}", most = u32::MAX);
        Ok(self.read_optional("epoch", |line, field| line.read_field(field, what, parse_u32))?.unwrap_or(0))
    }

    /// Reads a time in ms, which must not be earlier than `least`.
    pub(super) fn read_time(&self, field: &str, least: Time) -> Result<Time, BadHistory> {
        self.read_field(field, || words!("a number of milliseconds"), Value::as_f64)?;
        let most = DURATION_MAX.as_ms();
        let what = || words!("a time from {least} to {most} ms", least = least.as_ms(), most);
        self.read_field(field, what, |value| {
            let ms = value.as_f64().filter(|ms| (0.0..=most).contains(ms))?;
            Some(Time((ms * 1e3).round() as u64)).filter(|at| *at >= least)
        })
    }
}

/// Returns an error for this line if `count` exceeds the limit `most`.
pub(super) fn check_limit(line: u32, count: usize, most: usize, things: Text) -> Result<(), BadHistory> {
    if count <= most {
        return Ok(());
    }
    Err(BadHistory::at_line(line, words!("a recording can contain at most {most} {things}", most, things)))
}
