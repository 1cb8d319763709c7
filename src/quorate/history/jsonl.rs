//! Parses JSON histories, either with one object per line, as the [module](super) describes, or as a single array,
//! as elle-cli uses.

use super::builder::Type;
use super::entry::{Entry, Sink};
use super::error::{BadHistory, expected, quoted};
use super::fields::Fields;
use super::flat::Flat;
use super::options::Options;
use super::value::Value;
use crate::model::Text;
use crate::scenario::words;

/// Describes the expected form of a line, for error messages.
const OBJECT: Text = text!("a JSON object with `process`, `type` and `f`");

/// Returns whether the events are wrapped in an array.
pub(super) fn is_array(text: &str) -> bool {
    text.trim_start().starts_with('[')
}

/// A streaming parser for a sequence of JSON objects.
struct Objects<'a> {
    rest: &'a str,
    line: u32,
    /// Whether the enclosing array has been opened and not yet closed.
    is_open: bool,
}

impl<'a> Objects<'a> {
    fn new(text: &'a str) -> Self {
        let mut objects = Self { rest: text, line: 1, is_open: is_array(text) };
        objects.blank();
        objects.pass(objects.is_open.into());
        objects
    }

    fn pass(&mut self, bytes: usize) {
        let (passed, rest) = self.rest.split_at(bytes);
        self.line += passed.bytes().filter(|byte| *byte == b'\n').count() as u32;
        self.rest = rest;
    }

    fn blank(&mut self) {
        let rest = self.rest.trim_start_matches(|c: char| c.is_whitespace() || self.is_open && c == ',');
        self.pass(self.rest.len() - rest.len());
    }

    /// Reads the next object into `flat` if it is [flat](super::flat), and returns its text.
    fn next_flat(&mut self, flat: &mut Flat<'a>) -> Option<&'a str> {
        match self.rest.as_bytes() {
            [b'\n', b'{', ..] => (self.rest, self.line) = (&self.rest[1..], self.line + 1),
            _ => self.blank(),
        }
        let (text, rest) = self.rest.split_at(flat.read(self.rest)?);
        self.rest = rest;
        Some(text)
    }

    /// Returns the next object with its line number and source text, or `None` at the end.
    fn next(&mut self) -> Result<Option<(u32, Value<'a>, &'a str)>, BadHistory> {
        self.blank();
        if self.is_open && self.rest.starts_with(']') {
            self.is_open = false;
            self.pass(1);
            self.blank();
        }
        let (line, rest) = (self.line, self.rest);
        let cut_off =
            |close: char| BadHistory::at(line, words!("the file is truncated (expected `{close}`)", close));
        match Value::of_json(rest) {
            Some(Ok((object @ Value::Map(_), length))) => {
                super::keys::check(line, &object)?;
                self.pass(length);
                Ok(Some((line, object, &rest[..length])))
            }
            Some(Err(error)) if error.is_eof() && rest.starts_with('{') => Err(cut_off('}')),
            // For a pretty-printed object, quote the line with the error, because the first line is only a brace.
            Some(Err(error)) if rest.lines().next().is_some_and(|first| first.trim() == "{") => {
                let below = error.line().saturating_sub(1);
                let found = rest.lines().nth(below).unwrap_or_default().trim();
                Err(BadHistory::at(
                    line,
                    words!(
                        "the object that starts here has a syntax error at {found} on line {line}",
                        found = quoted(found),
                        line = line as usize + below
                    ),
                ))
            }
            Some(_) => Err(expected(line, OBJECT, rest.lines().next().unwrap_or_default())),
            None if self.is_open => Err(cut_off(']')),
            None => Ok(None),
        }
    }
}

/// Returns the first object and its line number, if that object is a header rather than an event.
fn head(text: &str) -> Result<Option<(u32, Value<'_>)>, BadHistory> {
    let first = Objects::new(text).next()?.filter(|(_, object, _)| object.get("type").is_none());
    Ok(first.map(|(line, object, _)| (line, object)))
}

/// Returns the `given` options, with missing values filled in from the file's header.
pub(super) fn options(text: &str, given: &Options) -> Result<Options, BadHistory> {
    let mut options = given.clone();
    let Some((line, head)) = head(text)? else { return Ok(options) };
    head.get("initial").map_or(Ok(()), |initial| super::keys::check_nested(line, initial))?;
    if let Some(name) = head.get("model") {
        let named = name.name().and_then(|name| given.clone().with_model(name));
        let named = named.ok_or_else(|| expected(line, text!("the name of a model"), &name.shown()))?;
        if given.model.is_none() {
            options = named;
        }
    }
    options.initial =
        options.initial.or_else(|| head.get("initial").map(|value| value.given().map(String::from)));
    Ok(options)
}

pub(super) fn entries(text: &str, sink: Sink<'_>) -> Result<(), BadHistory> {
    let mut objects = Objects::new(text);
    let head = head(text)?;
    if head.is_some() {
        objects.next()?;
    }
    let is_recording = head.is_some_and(|(_, head)| head.get("recording").is_some());
    let mut flat = Flat::default();
    loop {
        let object;
        let (line, fields, text) = if let Some(text) = objects.next_flat(&mut flat) {
            (objects.line, flat.fields(), text)
        } else {
            object = objects.next()?;
            let Some((line, object, text)) = &object else { break };
            (*line, Fields::of(object), *text)
        };
        let is_other = if is_recording {
            fields.kind.and_then(Value::name).and_then(Type::named).is_none() && fields.function.is_none()
        } else {
            matches!(fields.process.and_then(Value::name), Some("nemesis" | ":nemesis"))
        };
        if !sink(if is_other { None } else { Some(parse(line, &fields, text)?) })? {
            break;
        }
    }
    Ok(())
}

/// Parses a client event. `text` is the source text of the object, for use in error messages.
pub(super) fn parse<'a>(line: u32, fields: &Fields<'a>, text: &str) -> Result<Entry<'a>, BadHistory> {
    let wrong = || expected(line, OBJECT, text);
    let process = match fields.process {
        Some(Value::Whole(name) | Value::Text(name)) => name,
        Some(Value::Word(number)) if !matches!(&**number, "true" | "false") => number,
        Some(_) | None => return Err(wrong()),
    };
    let kind = fields.kind.and_then(Value::name).ok_or_else(wrong)?;
    let kind =
        Type::named(kind).ok_or_else(|| expected(line, text!("invoke, ok, differs, fail or info"), kind))?;
    let name = fields.function.and_then(Value::name).ok_or_else(wrong)?;
    Ok(Entry {
        line,
        process,
        kind,
        name,
        key: fields.key,
        node: fields.node.and_then(Value::name),
        unknown: fields.unknown,
        value: fields.value(line, kind, name)?,
    })
}
