//! An event as a file has it, and what its value means.
//!
//! Problem: Jepsen writes independent keys into the values, as `[key value]`, but a value may also be a pair
//! of its own. Idea: calls show the difference. A read is called with `[key nil]` in the first case, and with
//! `nil` in the second. So the file is read up to the first such call, which decides for all events.

use super::builder::{Builder, Event, Function, Given, Type};
use super::error::{BadHistory, expected};
use super::options::Options;
use super::value::Value;
use crate::check::linear::Model;
use crate::model::Text;
use crate::scenario::words;

/// The values of a register with versions.
const VERSIONED: Text = text!("`[nil value]` in a call, and `[version value]` in its `ok`");

/// An event of a client.
pub(super) struct Entry<'a> {
    pub(super) line: u32,
    pub(super) process: &'a str,
    pub(super) kind: Type,
    /// The name of the operation.
    pub(super) name: &'a str,
    /// The key, if it has a field of its own.
    pub(super) key: Option<&'a Value<'a>>,
    /// The node that was asked, or has answered.
    pub(super) node: Option<&'a str>,
    /// The first field that is not understood.
    pub(super) unknown: Option<&'a str>,
    pub(super) value: &'a Value<'a>,
}

/// The name of Jepsen's transactions.
const TXN: &str = "txn";

impl Entry<'_> {
    /// A transaction of one step, `[[:r key value]]` or `[[:w key value]]`, as a read or a write; any other
    /// operation as it is. So is a failure that does not repeat its step.
    fn without_txn(self) -> Result<Self, BadHistory> {
        if self.name != TXN {
            return Ok(self);
        }
        if let Value::List(steps) = self.value
            && let [Value::List(step)] = steps.as_slice()
            && let [name, key, value] = step.as_slice()
            && let Some(name @ ("r" | "read" | "w" | "write")) = name.name()
        {
            let name = if name.starts_with('r') { "read" } else { "write" };
            return Ok(Self { name, key: Some(key), value, ..self });
        }
        if matches!(self.kind, Type::Fail | Type::Info) {
            return Ok(self);
        }
        let what = text!("a transaction with a single `[:r key value]` or `[:w key value]`");
        Err(expected(self.line, what, &self.value.shown()))
    }

    /// The version and the value in `[version value]` or `[key [version value]]`.
    fn versioned(&self, is_keyed: bool) -> Option<(&Value<'_>, &Value<'_>)> {
        if is_keyed { self.value.pair()?.1.pair() } else { self.value.pair() }
    }
}

/// Takes the next event, or `None` for one that is not a client's. Returns whether to go on.
pub(super) type Sink<'s> = &'s mut dyn FnMut(Option<Entry<'_>>) -> Result<bool, BadHistory>;

/// Passes the events of a text to a sink.
pub(super) type Entries = fn(&str, Sink<'_>) -> Result<(), BadHistory>;

/// How the values of a file are to be understood.
#[derive(Clone, Copy, Default)]
pub(super) struct Layout {
    /// Whether each value is a pair of a key and the value proper.
    is_keyed: bool,
    /// Whether the object is added to, so that a list that is read is a set.
    collects: bool,
    /// Whether each value is a pair of a version and the value proper, after the key.
    is_versioned: bool,
}

impl Layout {
    /// The layout that the first calls of a text show.
    pub(super) fn of(text: &str, entries: Entries, options: &Options) -> Result<Self, BadHistory> {
        if let Some(layout) = Self::of_versions(text, entries)? {
            return Ok(layout);
        }
        let (mut is_keyed, mut collects) = (None, None);
        entries(text, &mut |entry| {
            let Some(entry) = entry.filter(|entry| entry.kind == Type::Invoke) else { return Ok(true) };
            if entry.name == TXN {
                collects.get_or_insert(false);
            }
            let entry = entry.without_txn()?;
            let Some(function) = Function::named(entry.name) else { return Ok(false) };
            is_keyed = is_keyed.or(shows_key(&entry, function)?);
            if function != Function::Read {
                collects.get_or_insert(function == Function::Add);
            }
            Ok(is_keyed.is_none() || collects.is_none())
        })?;
        // What is only read may be a set. Unlike a register, that has no initial value.
        let may_be_set = match options.model {
            Some(model) => model == Model::Set,
            None => !matches!(options.initial, Some(Some(_))),
        };
        Ok(Self {
            is_keyed: is_keyed.unwrap_or(true),
            collects: collects.unwrap_or(may_be_set),
            is_versioned: false,
        })
    }

    /// The layout of registers with versions: every call has nil for the version, until a read is called or an
    /// answer has one.
    fn of_versions(text: &str, entries: Entries) -> Result<Option<Self>, BadHistory> {
        let (mut is_keyed, mut is_versioned) = (None, false);
        entries(text, &mut |entry| {
            let Some(entry) = entry.filter(|entry| matches!(entry.kind, Type::Invoke | Type::Ok)) else {
                return Ok(true);
            };
            let has_key = || entry.key.is_none() && !matches!(entry.value.pair(), Some((Value::Nil, _)));
            let Some((version, value)) = entry.versioned(*is_keyed.get_or_insert_with(has_key)) else {
                return Ok(false);
            };
            let function = Function::named(entry.name);
            is_versioned = match entry.kind == Type::Ok {
                true => matches!(version, Value::Whole(_)),
                false => function == Some(Function::Read) && (version, value) == (&Value::Nil, &Value::Nil),
            };
            let writes = function == Some(Function::Write)
                || function == Some(Function::Cas) && value.pair().is_some();
            Ok(!is_versioned && writes && *version == Value::Nil)
        })?;
        Ok(is_keyed.filter(|_| is_versioned).map(|is_keyed| Self { is_keyed, collects: false, is_versioned }))
    }

    /// The meaning of an entry.
    pub(super) fn event<'a>(self, entry: Entry<'a>, builder: &mut Builder) -> Result<Event<'a>, BadHistory> {
        let is_txn = entry.name == TXN;
        let Entry { line, process, kind, name, key, node, unknown, value } =
            if is_txn { entry.without_txn()? } else { entry };
        if let Some(node) = node {
            builder.locate(line, node);
        }
        let function = match name {
            TXN => builder.pending(process).unwrap_or(Function::Read),
            name => builder.function(line, name)?,
        };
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
        let (version, value) = match self.is_versioned {
            true => split_version(line, kind, function, value)?,
            false => (None, value),
        };
        if let (Type::Invoke, None, Some(field)) = (kind, key, unknown) {
            builder.ignore(field);
        }
        let given = match (function, value, value.pair()) {
            (Function::Cas, _, Some((expect, value))) => Given::Two(expect.given(), value.given()),
            (Function::Read, Value::List(items) | Value::Set(items), _) if self.collects => {
                Given::Many(items.iter().map(Value::shown).collect())
            }
            _ => value.given().map_or(Given::Nothing, Given::One),
        };
        Ok(Event { line, process, kind, function, key: key.and_then(Value::given), given, version, is_txn })
    }
}

/// The version in `[version value]`, if it is that of an answer, and the value.
fn split_version<'a>(
    line: u32,
    kind: Type,
    function: Function,
    pair: &'a Value<'a>,
) -> Result<(Option<u64>, &'a Value<'a>), BadHistory> {
    match (kind, pair.pair()) {
        (Type::Fail | Type::Info, _) => Ok((None, &Value::Nil)),
        (Type::Invoke, Some((Value::Nil, value))) => Ok((None, value)),
        (Type::Ok, Some((Value::Whole(version), value))) if !version.starts_with('-') => {
            Ok((version.parse().ok(), value))
        }
        (Type::Ok, Some((Value::Nil, Value::Nil))) if function == Function::Read => Ok((None, &Value::Nil)),
        (Type::Invoke | Type::Ok | Type::Differs, _) => Err(expected(line, VERSIONED, &pair.shown())),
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
            words!("this call uses the form `[version value]`, but an earlier call does not"),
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
