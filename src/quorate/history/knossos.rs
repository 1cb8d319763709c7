//! Parses Knossos' EDN format. Each event is a map, or a vector of process, type, operation and value. The events
//! may be wrapped in a list.

use super::Format;
use super::builder::Type;
use super::edn::Reader;
use super::entry::{Entry, Sink};
use super::error::{BadHistory, expected, quoted};
use super::fields::Fields;
use super::value::Value;
use crate::scenario::words;

pub(super) fn entries(text: &str, sink: Sink<'_>) -> Result<(), BadHistory> {
    let mut reader = Reader::new(text);
    while let Some((line, value)) = reader.next()? {
        super::keys::check(line, &value)?;
        if !sink(parse(line, &value)?)? {
            break;
        }
    }
    Ok(())
}

/// Parses an event; `None` if it does not belong to a client.
pub(super) fn parse<'a>(line: u32, event: &'a Value<'a>) -> Result<Option<Entry<'a>>, BadHistory> {
    let fields = Fields::of(event);
    let field = |value: Option<&'a Value<'a>>, name: &str| {
        value.ok_or_else(|| {
            let found = quoted(&event.shown());
            BadHistory::at(line, words!("expected an event with `:{name}`, found {found}", name, found))
        })
    };
    let items = if let Value::List(items) = event { items.as_slice() } else { &[] };
    let (process, kind, function) = match (event, items) {
        (Value::Map(_), _) => {
            (field(fields.process, "process")?, field(fields.kind, "type")?, field(fields.function, "f")?)
        }
        (_, [process, kind, function, ..]) => (process, kind, function),
        _ => return Err(expected(line, Format::Knossos.expects(), &event.shown())),
    };
    let process = match process {
        Value::Whole(number) => &**number,
        Value::Word(name) | Value::Text(name) => name.trim_start_matches('\''),
        // `:nemesis` is the process that injects faults.
        Value::Keyword(_) => return Ok(None),
        Value::Nil | Value::List(_) | Value::Set(_) | Value::Map(_) => {
            return Err(expected(line, text!("a process number"), &process.shown()));
        }
    };
    let kind = kind
        .name()
        .and_then(Type::named)
        .filter(|kind| *kind != Type::Differs)
        .ok_or_else(|| expected(line, text!(":invoke, :ok, :fail or :info"), &kind.shown()))?;
    let name =
        function.name().ok_or_else(|| expected(line, text!("an operation name"), &function.shown()))?;
    let value = items.get(3).map_or_else(|| fields.value(line, kind, name), Ok)?;
    Ok(Some(Entry { line, process, kind, name, key: fields.key, node: None, unknown: fields.unknown, value }))
}
