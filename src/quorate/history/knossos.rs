//! Parses Knossos' EDN format. Each event is a map, or a vector of process, type, operation and value. The events
//! may be wrapped in a list.

use super::Format;
use super::builder::HistoryEventType;
use super::edn::EdnReader;
use super::entry::{EventSink, RawEvent};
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
    let process = match process {
        Value::Integer(number) => &**number,
        Value::Atom(name) | Value::Text(name) => name.trim_start_matches('\''),
        // `:nemesis` is the process that injects faults.
        Value::Keyword(_) => return Ok(None),
        Value::Nil | Value::List(_) | Value::Set(_) | Value::Map(_) => {
            return Err(expected(line, text!("a process number"), &process.canonical_text()));
        }
    };
    let kind = kind
        .as_name()
        .and_then(HistoryEventType::from_name)
        .filter(|kind| *kind != HistoryEventType::Differs)
        .ok_or_else(|| expected(line, text!(":invoke, :ok, :fail or :info"), &kind.canonical_text()))?;
    let name = function
        .as_name()
        .ok_or_else(|| expected(line, text!("an operation name"), &function.canonical_text()))?;
    let value = items.get(3).map_or_else(|| fields.value(line, kind, name), Ok)?;
    Ok(Some(RawEvent {
        line,
        process,
        kind,
        name,
        key: fields.key,
        node: None,
        unknown_field: fields.unknown_field,
        value,
    }))
}
