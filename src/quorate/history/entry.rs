//! Raw events from a history file, and the interpretation of their values.
//!
//! Jepsen encodes independent keys in the values, as `[key value]`, but a plain value may also be a pair. The calls
//! resolve this ambiguity, because a read is called with `[key nil]` in the first case and with `nil` in the
//! second. The file is therefore scanned up to the first such call, which determines the layout of all events.

use super::builder::{Builder, Event, Function, Given, Type};
use super::error::{BadHistory, expected};
use super::options::Options;
use super::value::Value;
use crate::check::linear::Model;
use crate::model::Text;
use crate::scenario::words;

/// Describes the expected values of a versioned register, for error messages.
const VERSIONED: Text = text!("`[nil value]` in a call, and `[version value]` in its `ok`");

/// A client's event as it appears in the file, before its value is interpreted.
pub(super) struct Entry<'a> {
    pub(super) line: u32,
    pub(super) process: &'a str,
    pub(super) kind: Type,
    /// The name of the operation.
    pub(super) name: &'a str,
    /// The key that the operation accesses, if the event has a separate `key` field.
    pub(super) key: Option<&'a Value<'a>>,
    /// The node that received the request or sent the reply.
    pub(super) node: Option<&'a str>,
    /// The name of the first unrecognised field.
    pub(super) unknown: Option<&'a str>,
    pub(super) value: &'a Value<'a>,
}

/// The operation name that Jepsen uses for transactions.
const TXN: &str = "txn";

impl Entry<'_> {
    /// Converts a single-step transaction, `[[:r key value]]` or `[[:w key value]]`, to a read or a write. Other
    /// operations, and failures that do not repeat their step, are returned unchanged.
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

/// A callback that receives each event, or `None` for an event that is not a client's. It returns whether to continue.
pub(super) type Sink<'s> = &'s mut dyn FnMut(Option<Entry<'_>>) -> Result<bool, BadHistory>;

/// A parser that passes each event in a text to a sink.
pub(super) type Entries = fn(&str, Sink<'_>) -> Result<(), BadHistory>;

/// The structure of the `value` field in a file's events.
#[derive(Clone, Copy, Default)]
pub(super) struct Layout {
    /// Whether each value is a `[key value]` pair.
    is_keyed: bool,
    /// Whether the object has `add` operations, so that a list returned by a read is a set.
    collects: bool,
    /// Whether each value, after removing any key, is a `[version value]` pair.
    is_versioned: bool,
}

impl Layout {
    /// Detects from the first calls in a history whether its values include keys, versions or sets.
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
        // An object that is only read may be a set, unless it has an initial value like a register.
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

    /// Detects versioned registers. Every call must have nil as its version, up to the first read call or the first
    /// reply with a version.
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

    /// Interprets a raw event according to this layout.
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
            // A reply may omit the key.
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

/// Splits `[version value]` into its parts. Only replies have a version.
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

/// Returns whether a call's value begins with a key, or `None` if that is ambiguous.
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
