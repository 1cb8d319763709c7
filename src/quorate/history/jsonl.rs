//! Parses JSON histories, either with one object per line, as the [module](super) describes, or as a single array,
//! as elle-cli uses.

use super::builder::HistoryEventType;
use super::entry::{EventSink, RawEvent};
use super::error::{BadHistory, expected, quoted};
use super::fields::{EventFields, is_accepted};
use super::flat::FlatObjectParser;
use super::options::Options;
use super::recording;
use super::value::Value;
use crate::model::Text;
use crate::scenario::words;

/// Describes the expected form of a line, for error messages.
const EXPECTED_OBJECT: Text = text!("a JSON object with `process`, `type` and `f`");

/// Returns whether the events are wrapped in an array.
pub(super) fn is_array(text: &str) -> bool {
    text.trim_start().starts_with('[')
}

/// A streaming parser for a sequence of JSON objects.
struct ObjectReader<'a> {
    rest: &'a str,
    line: u32,
    /// Whether the enclosing array has been opened and not yet closed.
    is_in_array: bool,
}

impl<'a> ObjectReader<'a> {
    fn new(text: &'a str) -> Self {
        let mut objects = Self { rest: text, line: 1, is_in_array: is_array(text) };
        objects.skip_separators();
        objects.advance(objects.is_in_array.into());
        objects
    }

    fn advance(&mut self, bytes: usize) {
        let (passed, rest) = self.rest.split_at(bytes);
        self.line += passed.bytes().filter(|byte| *byte == b'\n').count() as u32;
        self.rest = rest;
    }

    fn skip_separators(&mut self) {
        let rest = self.rest.trim_start_matches(|c: char| c.is_whitespace() || self.is_in_array && c == ',');
        self.advance(self.rest.len() - rest.len());
    }

    /// Reads the next object into `flat` if it is [flat](super::flat), and returns its text.
    fn next_flat(&mut self, flat: &mut FlatObjectParser<'a>) -> Option<&'a str> {
        match self.rest.as_bytes() {
            [b'\n', b'{', ..] => (self.rest, self.line) = (&self.rest[1..], self.line + 1),
            _ => self.skip_separators(),
        }
        let (text, rest) = self.rest.split_at(flat.read(self.rest)?);
        self.rest = rest;
        Some(text)
    }

    /// Returns the next object with its line number and source text, or `None` at the end.
    fn next(&mut self) -> Result<Option<(u32, Value<'a>, &'a str)>, BadHistory> {
        self.skip_separators();
        if self.is_in_array && self.rest.starts_with(']') {
            self.is_in_array = false;
            self.advance(1);
            self.skip_separators();
        }
        let (line, rest) = (self.line, self.rest);
        let cut_off = |close: char| {
            BadHistory::at_line(line, words!("the file is truncated (expected `{close}`)", close))
        };
        match Value::parse_json_prefix(rest) {
            Some(Ok((object @ Value::Map(_), length))) => {
                super::keys::check_unique(line, &object)?;
                self.advance(length);
                Ok(Some((line, object, &rest[..length])))
            }
            Some(Err(error)) if error.is_eof() && rest.starts_with('{') => Err(cut_off('}')),
            // For a pretty-printed object, quote the line with the error, because the first line is only a brace.
            Some(Err(error)) if rest.lines().next().is_some_and(|first| first.trim() == "{") => {
                let below = error.line().saturating_sub(1);
                let found = rest.lines().nth(below).unwrap_or_default().trim();
                Err(BadHistory::at_line(
                    line,
                    words!(
                        "the object that starts here has a syntax error at {found} on line {line}",
                        found = quoted(found),
                        line = line as usize + below
                    ),
                ))
            }
            Some(_) => Err(expected(line, EXPECTED_OBJECT, rest.lines().next().unwrap_or_default())),
            None if self.is_in_array => Err(cut_off(']')),
            None => Ok(None),
        }
    }
}

/// Returns the first object and its line number, if that object is a header rather than an event.
fn parse_header(text: &str) -> Result<Option<(u32, Value<'_>)>, BadHistory> {
    let first = ObjectReader::new(text).next()?.filter(|(_, object, _)| object.get("type").is_none());
    Ok(first.map(|(line, object, _)| (line, object)))
}

/// Returns the `given` options, with missing values filled in from the file's header.
pub(super) fn merge_header_options(text: &str, given: &Options) -> Result<Options, BadHistory> {
    let mut options = given.clone();
    let Some((line, head)) = parse_header(text)? else { return Ok(options) };
    let known: &[&str] =
        if head.get("recording").is_some() { &recording::HEADER_FIELDS } else { &["model", "initial"] };
    let mut names = head.fields().iter().filter_map(|(name, _)| name.as_name());
    if let Some(name) = names.find(|name| !is_accepted(name, known)) {
        return Err(expected(
            line,
            text!("an event with `type`, or a header with only `model` and `initial`"),
            name,
        ));
    }
    head.get("initial").map_or(Ok(()), |initial| super::keys::check_unique_recursively(line, initial))?;
    if let Some(name) = head.get("model") {
        let named = name.as_name().and_then(|name| given.clone().with_model(name));
        let named =
            named.ok_or_else(|| expected(line, text!("the name of a model"), &name.canonical_text()))?;
        if given.model.is_none() {
            options = named;
        }
    }
    options.initial = options
        .initial
        .or_else(|| head.get("initial").map(|value| value.text_unless_nil().map(String::from)));
    Ok(options)
}

pub(super) fn parse_events(text: &str, sink: EventSink<'_>) -> Result<(), BadHistory> {
    let mut objects = ObjectReader::new(text);
    let head = parse_header(text)?;
    if head.is_some() {
        objects.next()?;
    }
    let is_recording = head.is_some_and(|(_, head)| head.get("recording").is_some());
    let mut flat = FlatObjectParser::default();
    loop {
        let object;
        let (line, fields, text) = if let Some(text) = objects.next_flat(&mut flat) {
            (objects.line, flat.fields(), text)
        } else {
            object = objects.next()?;
            let Some((line, object, text)) = &object else { break };
            (*line, EventFields::from_value(object), *text)
        };
        let is_other = if is_recording {
            fields.kind.and_then(Value::as_name).and_then(HistoryEventType::from_name).is_none()
                && fields.operation.is_none()
        } else {
            matches!(fields.process.and_then(Value::as_name), Some("nemesis" | ":nemesis"))
        };
        if !sink(if is_other { None } else { Some(parse_client_event(line, &fields, text)?) })? {
            break;
        }
    }
    Ok(())
}

/// Parses a client event. `text` is the source text of the object, for use in error messages.
pub(super) fn parse_client_event<'a>(
    line: u32,
    fields: &EventFields<'a>,
    text: &str,
) -> Result<RawEvent<'a>, BadHistory> {
    let wrong = || expected(line, EXPECTED_OBJECT, text);
    let process = match fields.process {
        Some(Value::Integer(name) | Value::Text(name)) => name,
        Some(Value::Atom(number)) if !matches!(&**number, "true" | "false") => number,
        Some(_) | None => return Err(wrong()),
    };
    let kind = fields.kind.and_then(Value::as_name).ok_or_else(wrong)?;
    let kind = HistoryEventType::from_name(kind)
        .ok_or_else(|| expected(line, text!("invoke, ok, differs, fail or info"), kind))?;
    let name = fields.operation.and_then(Value::as_name).ok_or_else(wrong)?;
    Ok(RawEvent {
        line,
        process,
        kind,
        name,
        key: fields.key,
        node: fields.node.and_then(Value::as_name),
        unknown_field: fields.unknown_field,
        stamps: fields.stamps,
        value: fields.value(),
    })
}
