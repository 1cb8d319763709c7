//! Extracts an event's fields from a map in a single pass.

use super::builder::{HistoryEventType, OperationName};
use super::error::{BadHistory, quoted};
use super::value::Value;
use crate::scenario::words;

/// The names of the fields that are used.
pub(super) const FIELD_NAMES: [&str; 6] = ["process", "type", "f", "key", "value", "node"];
/// The known but unused fields of Jepsen's events and of recordings.
const IGNORED_FIELDS: [&str; 8] = ["time", "index", "error", "at", "from", "to", "message", "arrives"];

/// Returns the index of a name in [`FIELD_NAMES`], ignoring case. The first unknown name is stored in `unknown`.
pub(super) fn field_index<'a>(name: &'a str, unknown: &mut Option<&'a str>) -> Option<usize> {
    let is_same = |known: &&str| known.eq_ignore_ascii_case(name);
    let index = FIELD_NAMES.iter().position(is_same);
    if index.is_none() && unknown.is_none() && !IGNORED_FIELDS.iter().any(is_same) {
        *unknown = Some(name);
    }
    index
}

/// The fields of an event. As in [`Value::get`], a lower-case name takes precedence over other spellings.
#[derive(Debug, PartialEq)]
pub(super) struct EventFields<'a> {
    pub(super) process: Option<&'a Value<'a>>,
    pub(super) kind: Option<&'a Value<'a>>,
    pub(super) operation: Option<&'a Value<'a>>,
    pub(super) key: Option<&'a Value<'a>>,
    pub(super) node: Option<&'a Value<'a>>,
    value: Option<&'a Value<'a>>,
    /// The name of the first field that neither Jepsen's events nor recordings use.
    pub(super) unknown_field: Option<&'a str>,
}

impl<'a> EventFields<'a> {
    /// Extracts the fields of a map. For any other value, all fields are `None`.
    pub(super) fn from_value(event: &'a Value<'a>) -> Self {
        let (mut exact, mut other_case, mut unknown) =
            ([None; FIELD_NAMES.len()], [None; FIELD_NAMES.len()], None);
        for (name, value) in event.fields() {
            let Some(name) = name.as_name() else { continue };
            if let Some(index) = FIELD_NAMES.iter().position(|known| *known == name) {
                exact[index].get_or_insert(value);
            } else if let Some(index) = field_index(name, &mut unknown) {
                other_case[index].get_or_insert(value);
            }
        }
        Self::new(|index| exact[index].or(other_case[index]), unknown)
    }

    /// Collects the fields by calling `field` with each index into [`FIELD_NAMES`].
    pub(super) fn new(
        field: impl Fn(usize) -> Option<&'a Value<'a>>,
        unknown_field: Option<&'a str>,
    ) -> Self {
        let [process, kind, operation, key, value, node] = std::array::from_fn(field);
        Self { process, kind, operation, key, node, value, unknown_field }
    }

    /// Returns the event's value, or nil if it has none. Fails if the operation needs a value and an unknown field
    /// might contain it.
    #[inline]
    pub(super) fn value(
        &self,
        line: u32,
        kind: HistoryEventType,
        name: &str,
    ) -> Result<&'a Value<'a>, BadHistory> {
        if let Some(value) = self.value {
            return Ok(value);
        }
        let is_needed = matches!(
            (kind, OperationName::from_name(name)),
            (HistoryEventType::Invoke, Some(OperationName::Write))
                | (
                    HistoryEventType::Ok,
                    Some(OperationName::Read | OperationName::Dequeue | OperationName::Pop)
                )
        );
        match self.unknown_field.filter(|_| is_needed) {
            Some(other) => Err(BadHistory::at_line(
                line,
                words!("expected the field `value`, found the field {found}", found = quoted(other)),
            )),
            None => Ok(&Value::Nil),
        }
    }
}
