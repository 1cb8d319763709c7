//! Messages between scripted nodes. A message is any JSON object, and a few well-known fields determine how it is
//! drawn.

use super::defect::{Defect, MESSAGE_TOO_LARGE};
use super::wire;
use crate::model::{Fact, Forgery, InternedText, Message, MessageTone, Spec, Value};
use serde_json::Value as Json;
use std::cell::RefCell;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The maximum size of a message, in KB of JSON.
const BODY_KB_MAX: usize = 64;

/// A script's JSON message, with the source line that sent it.
#[derive(Clone, Debug)]
pub(super) struct ScriptMessage(Rc<ScriptMessageData>);

#[derive(Debug)]
struct ScriptMessageData {
    trace_summary: Fact,
    json: InternedText,
    /// The versions of this message that Byzantine nodes have forged. They are kept alive because the trace refers
    /// to their text after delivery.
    forged_copies: RefCell<Vec<ScriptMessage>>,
}

impl ScriptMessage {
    pub(super) fn parse(text: &str, line: u32, spec: &Spec) -> Result<Self, Defect> {
        if text.len() > BODY_KB_MAX * 1024 {
            return Err(Defect::new(MESSAGE_TOO_LARGE, BODY_KB_MAX));
        }
        let body = wire::parse(text)?;
        if !body.is_object() {
            return Err(Defect::new(text!("a message must be an object with a `type`, not {detail}."), text));
        }
        let (name, tone) = (body["type"].as_str().unwrap_or_default(), classify_message(&body));
        let code = |name| spec.messages.iter().position(|word| word.tone == tone && word.name == name);
        let code = code(name).or_else(|| code(spec.messages[0].name)).unwrap_or_default();
        Ok(Self::new(text, code as u8, [wire::parse_u32(&body["term"]).unwrap_or(0), line]))
    }

    fn new(text: &str, code: u8, term_and_line: [u32; 2]) -> Self {
        let json = InternedText::new(text);
        Self(Rc::new(ScriptMessageData {
            trace_summary: json.fact(code, term_and_line),
            json,
            forged_copies: RefCell::default(),
        }))
    }

    pub(super) fn json(&self) -> &str {
        self.0.json.text()
    }
}

pub(crate) fn classify_message(body: &Json) -> MessageTone {
    match ["ok", "granted", "voteGranted", "vote_granted", "success"]
        .iter()
        .find_map(|field| body[field].as_bool())
    {
        Some(true) => MessageTone::Yes,
        Some(false) => MessageTone::No,
        None if body["type"] == "heartbeat" || body["entries"].as_array().is_some_and(Vec::is_empty) => {
            MessageTone::Routine
        }
        None => MessageTone::Plain,
    }
}

/// Falsifies the last `value` field in a message that holds a client value. Returns whether such a field exists.
fn forge_value(part: &mut Json) -> bool {
    if wire::parse_value(&part["value"]).is_some_and(|value| value != Value::LIE) {
        part["value"] = Value::LIE.to_string().into();
        return true;
    }
    match part {
        Json::Array(items) => items.iter_mut().rev().any(forge_value),
        Json::Object(fields) => fields.values_mut().rev().any(forge_value),
        Json::Null | Json::Bool(_) | Json::Number(_) | Json::String(_) => false,
    }
}

impl Message for ScriptMessage {
    fn brief(&self) -> Fact {
        self.0.trace_summary
    }

    fn promises(&self) -> bool {
        true
    }

    fn bulk(&self) -> u32 {
        self.json().len() as u32
    }

    fn lie(&mut self, how: Forgery) -> bool {
        let Fact { code, args: [mut term, line, ..] } = self.0.trace_summary;
        let Ok(mut body) = wire::parse(self.json()) else { return false };
        if body["term"] == term && how.shift(&mut term, 0) {
            body["term"] = term.into();
        } else if how != Forgery::Value || !forge_value(&mut body) {
            return false;
        }
        let (lie, truth) = (Self::new(&body.to_string(), code, [term, line]), Rc::clone(&self.0));
        let mut forged = truth.forged_copies.borrow_mut();
        *self = forged.iter().find(|known| **known == lie).cloned().unwrap_or_else(|| {
            forged.push(lie.clone());
            lie
        });
        true
    }
}

impl PartialEq for ScriptMessage {
    fn eq(&self, other: &Self) -> bool {
        self.0.trace_summary == other.0.trace_summary
    }
}

impl Eq for ScriptMessage {}

impl Hash for ScriptMessage {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.trace_summary.hash(state);
    }
}
