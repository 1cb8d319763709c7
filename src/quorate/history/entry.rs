//! An event as a file has it, and what its value means.
//!
//! Problem: Jepsen writes independent keys into the values, as `[key value]`, but a value may also be a pair
//! of its own. Idea: calls show the difference. A read is called with `[key nil]` in the first case, and with
//! `nil` in the second. So the file is read up to the first such call, which decides for all events.

use super::builder::{Builder, Event, Function, Given, Type};
use super::error::{BadHistory, expected, quoted};
use super::value::Value;
use crate::scenario::words;

/// An event of a client.
pub(super) struct Entry<'a> {
    pub(super) line: u32,
    pub(super) process: String,
    pub(super) kind: Type,
    /// The name of the operation.
    pub(super) name: &'a str,
    /// The key, if it has a field of its own.
    pub(super) key: Option<&'a Value<'a>>,
    pub(super) value: &'a Value<'a>,
}

/// Takes the next event, or `None` for one that is not a client's. Returns whether to go on.
pub(super) type Sink<'s> = &'s mut dyn FnMut(Option<Entry<'_>>) -> Result<bool, BadHistory>;

/// Passes the events of a text to a sink.
pub(super) type Entries = fn(&str, Sink<'_>) -> Result<(), BadHistory>;

/// The value of an event that is a map. A read without one found nothing, unless another field may hold it.
pub(super) fn value_of<'a>(
    line: u32,
    event: &'a Value<'a>,
    kind: Type,
    name: &str,
) -> Result<&'a Value<'a>, BadHistory> {
    /// The fields that mean something else, in Jepsen's events or in recordings.
    const OTHERS: &[&str] = &[
        "process", "type", "f", "key", "time", "index", "error", "at", "node", "from", "to", "message",
        "arrives",
    ];
    if let Some(value) = event.get("value") {
        return Ok(value);
    }
    let is_needed = matches!(
        (kind, Function::named(name)),
        (Type::Invoke, Some(Function::Write))
            | (Type::Ok, Some(Function::Read | Function::Dequeue | Function::Pop))
    );
    let mut names = event.fields().iter().filter_map(|(name, _)| name.name());
    match names.find(|name| is_needed && !OTHERS.contains(name)) {
        Some(other) => Err(BadHistory::at(
            line,
            words!("expected the field `value`, found the field {found}", found = quoted(other)),
        )),
        None => Ok(&Value::Nil),
    }
}

/// How the values of a file are to be understood.
#[derive(Clone, Copy, Default)]
pub(super) struct Layout {
    /// Whether each value is a pair of a key and the value proper.
    is_keyed: bool,
    /// Whether the object is added to, so that a list that is read is a set.
    collects: bool,
}

impl Layout {
    /// The layout that the first calls of a text show.
    pub(super) fn of(text: &str, entries: Entries) -> Result<Self, BadHistory> {
        let (mut is_keyed, mut collects) = (None, None);
        entries(text, &mut |entry| {
            let Some(entry) = entry.filter(|entry| entry.kind == Type::Invoke) else { return Ok(true) };
            let Some(function) = Function::named(entry.name) else { return Ok(false) };
            is_keyed = is_keyed.or(shows_key(&entry, function)?);
            if function != Function::Read {
                collects.get_or_insert(function == Function::Add);
            }
            Ok(is_keyed.is_none() || collects.is_none())
        })?;
        Ok(Self { is_keyed: is_keyed.unwrap_or(true), collects: collects.unwrap_or(true) })
    }

    /// The meaning of an entry.
    pub(super) fn event(self, entry: Entry<'_>, builder: &mut Builder) -> Result<Event, BadHistory> {
        let Entry { line, process, kind, name, key, value } = entry;
        let function = builder.function(line, name)?;
        let (key, value) = match (key, value.pair()) {
            (None, Some((key, value))) if self.is_keyed => (Some(key), value),
            (None, None) if self.is_keyed && kind == Type::Invoke => {
                return Err(expected(
                    line,
                    text!("a key and a value, as in the other calls"),
                    &value.shown(),
                ));
            }
            // An answer may leave out the key.
            (key, _) => (key, value),
        };
        let given = match (function, value, value.pair()) {
            (Function::Cas, _, Some((expect, value))) => Given::Two(expect.given(), value.given()),
            (Function::Read, Value::List(items) | Value::Set(items), _) if self.collects => {
                Given::Many(items.iter().map(Value::shown).collect())
            }
            _ => value.given().map_or(Given::Nothing, Given::One),
        };
        Ok(Event { line, process, kind, function, key: key.and_then(Value::given), given })
    }
}

/// Whether the value of a call begins with a key; `None` if it may or may not.
fn shows_key(call: &Entry<'_>, function: Function) -> Result<Option<bool>, BadHistory> {
    let Some((first, second)) = call.value.pair().filter(|_| call.key.is_none()) else {
        return Ok(Some(false));
    };
    let is_blank = |value: &Value<'_>| matches!(value.pair(), Some((Value::Nil, Value::Nil)));
    if function == Function::Read && (is_blank(call.value) || is_blank(second)) {
        return Err(BadHistory::at(
            call.line,
            words!(
                "registers with versions, written `[version value]` as in Jepsen's etcd test, cannot be checked"
            ),
        ));
    }
    Ok(if function == Function::Cas && second.pair().is_none() {
        Some(false)
    } else if function == Function::Cas && first.pair().is_none() && *first != Value::Nil {
        Some(true)
    } else {
        let asks = !matches!(function, Function::Write | Function::Cas);
        (asks && *second == Value::Nil && *first != Value::Nil).then_some(true)
    })
}
