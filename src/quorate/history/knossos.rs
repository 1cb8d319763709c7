//! Parses Knossos' EDN format. Each event is a map, or a vector of process, type, operation and value. The events
//! may be wrapped in a list.

use super::Format;
use super::builder::{HistoryEventType, OperationName};
use super::edn::EdnReader;
use super::entry::{EventSink, RawEvent, TXN};
use super::error::{BadHistory, expected, quoted};
use super::fields::EventFields;
use super::value::Value;
use crate::scenario::words;

pub(super) fn parse_events(text: &str, sink: EventSink<'_>) -> Result<(), BadHistory> {
    let mut reader = EdnReader::new(text);
    while let Some((line, value)) = reader.next()? {
        super::keys::check_unique(line, &value)?;
        if !sink(parse(line, &value)?)? {
            break;
        }
    }
    Ok(())
}

/// Whether an event of a process that is named by a keyword is a client's. Other processes inject faults, which they
/// report as `:info`. So does a client whose operation has an unknown outcome.
pub(super) fn is_client(process: &str, kind: &str, operation: &str) -> bool {
    process != "nemesis"
        && (kind != "info" || operation == TXN || OperationName::from_name(operation).is_some())
}

/// Parses an event; `None` if it does not belong to a client.
pub(super) fn parse<'a>(line: u32, event: &'a Value<'a>) -> Result<Option<RawEvent<'a>>, BadHistory> {
    let fields = EventFields::from_value(event);
    let field = |value: Option<&'a Value<'a>>, name: &str| {
        value.ok_or_else(|| {
            let found = quoted(&event.canonical_text());
            BadHistory::at_line(line, words!("expected an event with `:{name}`, found {found}", name, found))
        })
    };
    let items = if let Value::List(items) = event { items.as_slice() } else { &[] };
    let (process, kind, function) = match (event, items) {
        (Value::Map(_), _) => {
            (field(fields.process, "process")?, field(fields.kind, "type")?, field(fields.operation, "f")?)
        }
        (_, [process, kind, function, ..]) => (process, kind, function),
        _ => return Err(expected(line, Format::Knossos.expected_syntax(), &event.canonical_text())),
    };
    let [kind_name, operation] = [kind, function].map(|value| value.as_name().unwrap_or_default());
    let process = match process {
        Value::Integer(number) => &**number,
        Value::Atom(name) | Value::Text(name) => name.trim_start_matches('\''),
        Value::Keyword(name) if is_client(name, kind_name, operation) => name,
        Value::Keyword(_) => return Ok(None),
        Value::Nil | Value::List(_) | Value::Set(_) | Value::Map(_) => {
            return Err(expected(line, text!("a process number"), &process.canonical_text()));
        }
    };
    let kind = HistoryEventType::from_name(kind_name)
        .filter(|kind| *kind != HistoryEventType::Differs)
        .ok_or_else(|| expected(line, text!(":invoke, :ok, :fail or :info"), &kind.canonical_text()))?;
    let name = function
        .as_name()
        .ok_or_else(|| expected(line, text!("an operation name"), &function.canonical_text()))?;
    // Only the error of an unsuccessful operation may follow the value.
    if items.len() > 4 && kind.is_checked() {
        return Err(expected(
            line,
            text!("only a process, a type, an operation and a value"),
            &event.canonical_text(),
        ));
    }
    Ok(Some(RawEvent {
        line,
        process,
        kind,
        name,
        key: fields.key,
        node: None,
        unknown_field: fields.unknown_field,
        stamps: fields.stamps,
        value: items.get(3).unwrap_or(fields.value()),
    }))
}
