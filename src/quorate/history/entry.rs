//! Raw events from a history file, and the interpretation of their values.
//!
//! Jepsen encodes independent keys in the values, as `[key value]`, but a plain value may also be a pair. The calls
//! resolve this ambiguity, because a read is called with `[key nil]` in the first case and with `nil` in the
//! second. The file is therefore scanned up to the first such call, which determines the layout of all events.

use super::builder::{EventValue, HistoryBuilder, HistoryEventType, OperationName, ParsedEvent};
use super::error::{BadHistory, expected, quoted};
use super::fields::Stamps;
use super::options::Options;
use super::value::Value;
use crate::check::linear::Model;
use crate::model::Text;
use crate::scenario::words;

/// Describes the expected values of a versioned register, for error messages.
const EXPECTED_VERSIONED_VALUE: Text = text!("`[nil value]` in a call, and `[version value]` in its `ok`");

/// A client's event as it appears in the file, before its value is interpreted.
pub(super) struct RawEvent<'a> {
    pub(super) line: u32,
    pub(super) process: &'a str,
    pub(super) kind: HistoryEventType,
    /// The name of the operation.
    pub(super) name: &'a str,
    /// The key that the operation accesses, if the event has a separate `key` field.
    pub(super) key: Option<&'a Value<'a>>,
    /// The node that received the request or sent the reply.
    pub(super) node: Option<&'a str>,
    pub(super) stamps: Stamps<'a>,
    /// The name of the first unrecognised field.
    pub(super) unknown_field: Option<&'a str>,
    pub(super) value: &'a Value<'a>,
}

/// The operation name that Jepsen uses for transactions.
pub(super) const TXN: &str = "txn";

impl RawEvent<'_> {
    /// Rejects an unknown field, because it might hold the event's key, value or time.
    pub(super) fn check_fields(&self) -> Result<(), BadHistory> {
        let Some(field) = self.unknown_field.filter(|_| self.kind.is_checked()) else { return Ok(()) };
        let why = words!(
            "the unknown field {field} could change the verdict. Rename it to `key`, `value` or `time` if it \
             holds one of these, and otherwise remove it or move it into `meta`",
            field = quoted(field)
        );
        Err(BadHistory::at_line(self.line, why))
    }

    /// Converts a single-step transaction, `[[:r key value]]` or `[[:w key value]]`, to a read or a write. Other
    /// operations, and failures that do not repeat their step, are returned unchanged.
    fn unwrap_txn(self) -> Result<Self, BadHistory> {
        if self.name != TXN {
            return Ok(self);
        }
        if let Value::List(steps) = self.value
            && let [Value::List(step)] = steps.as_slice()
            && let [name, key, value] = step.as_slice()
            && let Some(name @ ("r" | "read" | "w" | "write")) = name.as_name()
        {
            let name = if name.starts_with('r') { "read" } else { "write" };
            return Ok(Self { name, key: Some(key), value, ..self });
        }
        if matches!(self.kind, HistoryEventType::Fail | HistoryEventType::Info) {
            return Ok(self);
        }
        let what = text!("a transaction with a single `[:r key value]` or `[:w key value]`");
        Err(expected(self.line, what, &self.value.canonical_text()))
    }

    /// The version and the value in `[version value]` or `[key [version value]]`.
    fn version_and_value(&self, is_keyed: bool) -> Option<(&Value<'_>, &Value<'_>)> {
        if is_keyed { self.value.as_pair()?.1.as_pair() } else { self.value.as_pair() }
    }
}

/// A callback that receives each event, or `None` for an event that is not a client's. It returns whether to continue.
pub(super) type EventSink<'s> = &'s mut dyn FnMut(Option<RawEvent<'_>>) -> Result<bool, BadHistory>;

/// A parser that passes each event in a text to a sink.
pub(super) type EventParser = fn(&str, EventSink<'_>) -> Result<(), BadHistory>;

/// The structure of the `value` field in a file's events.
#[derive(Clone, Copy, Default)]
pub(super) struct ValueLayout {
    /// Whether each value is a `[key value]` pair.
    is_keyed: bool,
    /// Whether the object has `add` operations, so that a list returned by a read is a set.
    reads_are_sets: bool,
    /// Whether each value, after removing any key, is a `[version value]` pair.
    is_versioned: bool,
}

impl ValueLayout {
    /// Detects from the first calls in a history whether its values include keys, versions or sets.
    pub(super) fn detect(text: &str, entries: EventParser, options: &Options) -> Result<Self, BadHistory> {
        if let Some(layout) = Self::detect_versioned(text, entries)? {
            return Ok(layout);
        }
        let (mut is_keyed, mut collects) = (None, None);
        entries(text, &mut |entry| {
            let Some(entry) = entry.filter(|entry| entry.kind == HistoryEventType::Invoke) else {
                return Ok(true);
            };
            if entry.name == TXN {
                collects.get_or_insert(false);
            }
            let entry = entry.unwrap_txn()?;
            let Some(function) = OperationName::from_name(entry.name) else { return Ok(false) };
            is_keyed = is_keyed.or(starts_with_key(&entry, function)?);
            if function != OperationName::Read {
                collects.get_or_insert(function == OperationName::Add);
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
            reads_are_sets: collects.unwrap_or(may_be_set),
            is_versioned: false,
        })
    }

    /// Detects versioned registers. Every call must have nil as its version, up to the first read call or the first
    /// reply with a version.
    fn detect_versioned(text: &str, entries: EventParser) -> Result<Option<Self>, BadHistory> {
        let (mut is_keyed, mut is_versioned) = (None, false);
        entries(text, &mut |entry| {
            let Some(entry) =
                entry.filter(|entry| matches!(entry.kind, HistoryEventType::Invoke | HistoryEventType::Ok))
            else {
                return Ok(true);
            };
            let has_key = || entry.key.is_none() && !matches!(entry.value.as_pair(), Some((Value::Nil, _)));
            let Some((version, value)) = entry.version_and_value(*is_keyed.get_or_insert_with(has_key))
            else {
                return Ok(false);
            };
            let function = OperationName::from_name(entry.name);
            is_versioned = match entry.kind == HistoryEventType::Ok {
                true => matches!(version, Value::Integer(_)),
                false => {
                    function == Some(OperationName::Read) && (version, value) == (&Value::Nil, &Value::Nil)
                }
            };
            let writes = function == Some(OperationName::Write)
                || function == Some(OperationName::Cas) && value.as_pair().is_some();
            Ok(!is_versioned && writes && *version == Value::Nil)
        })?;
        Ok(is_keyed.filter(|_| is_versioned).map(|is_keyed| Self {
            is_keyed,
            reads_are_sets: false,
            is_versioned,
        }))
    }

    /// Interprets a raw event according to this layout.
    pub(super) fn interpret<'a>(
        self,
        entry: RawEvent<'a>,
        builder: &mut HistoryBuilder,
    ) -> Result<ParsedEvent<'a>, BadHistory> {
        let RawEvent { line, process, kind, name, key, node, value, .. } = entry.unwrap_txn()?;
        if let Some(node) = node {
            builder.record_node(line, node);
        }
        let operation = match name {
            TXN => builder.pending_operation(process).unwrap_or(OperationName::Read),
            name => builder.parse_operation(line, name)?,
        };
        let (key, value) = match (key, value.as_pair()) {
            (None, Some((key, value))) if self.is_keyed => (Some(key), value),
            (None, None) if self.is_keyed && kind == HistoryEventType::Invoke => {
                return Err(expected(
                    line,
                    text!("a key and a value, as in the other calls"),
                    &value.canonical_text(),
                ));
            }
            // A reply may omit the key.
            (key, _) => (key, value),
        };
        let (version, value) = match self.is_versioned {
            true => split_version(line, kind, operation, value)?,
            false => (None, value),
        };
        let given = match (operation, value, value.as_pair()) {
            (OperationName::Cas, _, Some((expect, value))) => {
                EventValue::CasPair(expect.text_unless_nil(), value.text_unless_nil())
            }
            (OperationName::Read, Value::List(items) | Value::Set(items), _) if self.reads_are_sets => {
                EventValue::SetElements(items.iter().map(Value::canonical_text).collect())
            }
            _ => value.text_unless_nil().map_or(EventValue::Nothing, EventValue::One),
        };
        Ok(ParsedEvent {
            line,
            process,
            kind,
            operation,
            key: key.and_then(Value::text_unless_nil),
            value: given,
            version,
        })
    }
}

/// Splits `[version value]` into its parts. Only replies have a version.
fn split_version<'a>(
    line: u32,
    kind: HistoryEventType,
    function: OperationName,
    pair: &'a Value<'a>,
) -> Result<(Option<u64>, &'a Value<'a>), BadHistory> {
    match (kind, pair.as_pair()) {
        (HistoryEventType::Fail | HistoryEventType::Info, _) => Ok((None, &Value::Nil)),
        (HistoryEventType::Invoke, Some((Value::Nil, value))) => Ok((None, value)),
        (HistoryEventType::Ok, Some((Value::Integer(version), value))) if !version.starts_with('-') => {
            Ok((version.parse().ok(), value))
        }
        (HistoryEventType::Ok, Some((Value::Nil, Value::Nil))) if function == OperationName::Read => {
            Ok((None, &Value::Nil))
        }
        (HistoryEventType::Invoke | HistoryEventType::Ok | HistoryEventType::Differs, _) => {
            Err(expected(line, EXPECTED_VERSIONED_VALUE, &pair.canonical_text()))
        }
    }
}

/// Returns whether a call's value begins with a key, or `None` if that is ambiguous.
fn starts_with_key(call: &RawEvent<'_>, function: OperationName) -> Result<Option<bool>, BadHistory> {
    let Some((first, second)) = call.value.as_pair().filter(|_| call.key.is_none()) else {
        return Ok(Some(false));
    };
    let is_blank = |value: &Value<'_>| matches!(value.as_pair(), Some((Value::Nil, Value::Nil)));
    if function == OperationName::Read && (is_blank(call.value) || is_blank(second)) {
        return Err(BadHistory::at_line(
            call.line,
            words!("this call uses the form `[version value]`, but an earlier call does not"),
        ));
    }
    Ok(if function == OperationName::Cas && second.as_pair().is_none() {
        Some(false)
    } else if function == OperationName::Cas && first.as_pair().is_none() && *first != Value::Nil {
        Some(true)
    } else {
        let asks = !matches!(function, OperationName::Write | OperationName::Cas);
        (asks && *second == Value::Nil && *first != Value::Nil).then_some(true)
    })
}
