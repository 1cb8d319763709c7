//! Extracts an event's fields from a map in a single pass.

use super::value::Value;

/// The names of the fields that are used. The first six hold the operation, and the others its position.
pub(super) const FIELD_NAMES: [&str; 10] =
    ["process", "type", "f", "key", "value", "node", "time", "index", "at", "timestamp"];
/// The fields that can [contradict](super::order) the order of the lines.
pub(super) const ORDER_FIELDS: &[&str] = FIELD_NAMES.split_at(6).1;
/// The fields that cannot affect the verdict: Jepsen's own, and those that describe an event or a file to its reader.
const DESCRIPTIVE_FIELDS: [&str; 10] =
    ["error", "exception", "debug", "final?", "message", "comment", "note", "latency", "duration", "meta"];

/// The values of an event's [`ORDER_FIELDS`].
pub(super) type Stamps<'a> = [Option<&'a Value<'a>>; ORDER_FIELDS.len()];

/// Whether the name is one of `known`, or that of a field that cannot affect the verdict. Case is ignored.
pub(super) fn is_accepted(name: &str, known: &[&str]) -> bool {
    known.iter().chain(&DESCRIPTIVE_FIELDS).any(|known| known.eq_ignore_ascii_case(name))
}

/// Returns the index of a name in [`FIELD_NAMES`], ignoring case. The first unknown name is stored in `unknown`.
pub(super) fn field_index<'a>(name: &'a str, unknown: &mut Option<&'a str>) -> Option<usize> {
    let index = FIELD_NAMES.iter().position(|known| known.eq_ignore_ascii_case(name));
    if index.is_none() && unknown.is_none() && !is_accepted(name, &[]) {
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
    pub(super) stamps: Stamps<'a>,
    /// The name of the first field whose meaning is unknown.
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
        let [process, kind, operation, key, value, node, stamps @ ..]: [_; FIELD_NAMES.len()] =
            std::array::from_fn(field);
        Self { process, kind, operation, key, node, value, stamps, unknown_field }
    }

    /// Returns the event's value, or nil if it has none.
    pub(super) fn value(&self) -> &'a Value<'a> {
        self.value.unwrap_or(&Value::Nil)
    }
}
