//! Reads our own format, one JSON object per line. The [module](super) describes the fields.

use super::builder::{Builder, Event, Function, Given, Type};
use super::error::{BadHistory, quoted};
use super::{Format, History};
use crate::check::linear::{Datum, Model};
use crate::model::Text;
use crate::scenario::words;
use serde_json::{Map, Value};

pub(super) fn read(text: &str, model: Option<Model>) -> Result<History, BadHistory> {
    let mut builder = Builder::new(false);
    let (mut named, mut initial, mut is_first) = (None, None, true);
    let mut is_recording = false;
    for (number, line) in (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty()) {
        if line.trim_start().starts_with('[') {
            let what = text!("one JSON object a line, and not a list of them");
            return Err(expected(number, what, line));
        }
        let object: Value = serde_json::from_str(line).map_err(|_| expected(number, OBJECT, line))?;
        let Value::Object(object) = object else { return Err(expected(number, OBJECT, line)) };
        let is_head = is_first && !object.contains_key("type");
        is_first = false;
        if is_head {
            if let Some(name) = object.get("model") {
                let found = name.as_str().and_then(Model::named);
                named = Some(
                    found.ok_or_else(|| expected(number, text!("the name of a model"), &name.to_string()))?,
                );
            }
            initial = text_of(object.get("initial"));
            is_recording = object.contains_key("recording");
            continue;
        }
        let kind = object.get("type").and_then(Value::as_str);
        if is_recording
            && !matches!(kind, Some("invoke" | "ok" | "differs" | "fail" | "info"))
            && !object.contains_key("f")
        {
            continue;
        }
        let event = parse(number, &object, line, &mut builder)?;
        builder.event(&event)?;
    }
    builder.finish(Format::Jsonl, model.or(named), |_, texts| {
        initial.map_or(Datum::NIL, |initial| Datum(texts.number(&initial)))
    })
}

/// The expected form of a line.
const OBJECT: Text = text!("a JSON object with `process`, `type` and `f`");

fn expected(line: u32, what: Text, found: &str) -> BadHistory {
    BadHistory::at(line, words!("expected {what}, found {found}", what, found = quoted(found)))
}

/// The value as text; `None` if it is missing or `null`.
fn text_of(value: Option<&Value>) -> Option<String> {
    match value {
        None | Some(Value::Null) => None,
        Some(Value::String(text)) => Some(text.clone()),
        Some(value @ (Value::Bool(_) | Value::Number(_) | Value::Array(_) | Value::Object(_))) => {
            Some(value.to_string())
        }
    }
}

pub(super) fn parse(
    number: u32,
    object: &Map<String, Value>,
    line: &str,
    builder: &mut Builder,
) -> Result<Event, BadHistory> {
    let wrong = || expected(number, OBJECT, line);
    let process = match object.get("process") {
        Some(process @ (Value::Number(_) | Value::String(_))) => text_of(Some(process)),
        None | Some(Value::Null | Value::Bool(_) | Value::Array(_) | Value::Object(_)) => None,
    };
    let process = process.ok_or_else(wrong)?;
    let kind = match object.get("type").and_then(Value::as_str).ok_or_else(wrong)? {
        "invoke" => Type::Invoke,
        "ok" => Type::Ok,
        "differs" => Type::Differs,
        "fail" => Type::Fail,
        "info" => Type::Info,
        other => {
            let types = text!("invoke, ok, differs, fail or info");
            return Err(expected(number, types, other));
        }
    };
    let function = builder.function(number, object.get("f").and_then(Value::as_str).ok_or_else(wrong)?)?;
    let given = match (function, object.get("value")) {
        (Function::Cas, Some(Value::Array(pair))) if pair.len() == 2 => {
            Given::Two(text_of(pair.first()), text_of(pair.get(1)))
        }
        (_, value) => text_of(value).map_or(Given::Nothing, Given::One),
    };
    let key = text_of(object.get("key"));
    Ok(Event { line: number, process, kind, function, key, given })
}
