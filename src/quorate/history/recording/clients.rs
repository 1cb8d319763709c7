//! Converts a recording's client events into trace records for requests and replies.

use super::MODEL;
use super::head::Head;
use super::line::{Line, limit};
use crate::check::linear::Texts;
use crate::history::builder::{Builder, Event, Function, Given, Type};
use crate::history::entry::Layout;
use crate::history::fields::Fields;
use crate::history::value;
use crate::history::{BadHistory, Format, Options, jsonl};
use crate::model::{ClientId, Command, Key, NodeId, Op, Outcome, RequestId, Span, Value};
use crate::scenario::{CLIENTS_MAX, KEYS_MAX, Legend, words};
use crate::sim::Detail;

/// Parses client events and tracks the clients seen so far.
pub(super) struct Clients {
    /// Rejects events that are invalid in any history, such as a reply without a call.
    history: Builder,
    names: Texts,
    keys: Texts,
    values: Texts,
    /// The sequence number of each client's latest request, and the node that it was sent to.
    latest: [(u32, NodeId); CLIENTS_MAX],
}

impl Clients {
    pub(super) fn new() -> Self {
        let (names, keys, values) = Default::default();
        Self { history: Builder::new(false), names, keys, values, latest: [(0, NodeId(0)); CLIENTS_MAX] }
    }

    /// Parses a call or reply. Also returns the node that received the call or sent the reply.
    pub(super) fn read(&mut self, line: &Line<'_>, head: &Head) -> Result<(NodeId, Detail), BadHistory> {
        // The line is known to be JSON.
        let object = value::Value::of_json(line.text)
            .and_then(Result::ok)
            .map_or(value::Value::Nil, |(object, _)| object);
        let entry = jsonl::parse(line.number, &Fields::of(&object), line.text)?;
        let event = Layout::default().event(entry, &mut self.history)?;
        self.history.event(&event)?;
        let client = ClientId(self.names.number(event.process) as u16);
        limit(line.number, self.names.len(), CLIENTS_MAX, text!("clients"))?;
        let latest = &mut self.latest[usize::from(client.0)];
        if event.kind == Type::Invoke {
            *latest = (latest.0 + 1, head.node(line, "node")?);
        }
        let (request, node) =
            (RequestId { client, seq: latest.0 }, head.node(line, "node").unwrap_or(latest.1));
        let outcome = match (event.kind, event.function, &event.given) {
            (Type::Invoke, ..) => {
                let command = Command { request, op: self.op(line, &event)? };
                return Ok((node, Detail::Call { command, attempt: 1 }));
            }
            (Type::Ok, Function::Read, Given::One(value)) => Outcome::Value(Some(self.value(value))),
            (Type::Ok, Function::Read, _) => Outcome::Value(None),
            (Type::Ok, ..) => Outcome::Done,
            (Type::Differs, ..) => Outcome::Differs,
            (Type::Fail, ..) => Outcome::Refused,
            (Type::Info, ..) => Outcome::Unknown,
        };
        Ok((node, Detail::Return { request, outcome, takes: Span(0) }))
    }

    fn value(&mut self, text: &str) -> Value {
        Value(self.values.number(text))
    }

    fn op(&mut self, line: &Line<'_>, event: &Event<'_>) -> Result<Op, BadHistory> {
        let key = Key(self.keys.number(event.key.as_deref().unwrap_or_default()) as u8);
        limit(line.number, self.keys.len(), KEYS_MAX.into(), text!("keys"))?;
        match (event.function, &event.given) {
            (Function::Read, _) => Ok(Op::Read { key }),
            (Function::Write, Given::One(value)) => Ok(Op::Write { key, value: self.value(value) }),
            (Function::Cas, Given::Two(Some(expect), Some(value))) => {
                Ok(Op::Cas { key, expect: self.value(expect), value: self.value(value) })
            }
            (Function::Write, _) => Err(line.wrong("value", words!("a number or a string"))),
            (Function::Cas, _) => Err(line.wrong("value", words!("two numbers or strings"))),
            (_, _) => Err(line.wrong("f", words!("read, write or cas"))),
        }
    }

    /// Validates the whole history and returns the names used in the file.
    pub(super) fn finish(self, nodes: Vec<String>) -> Result<Legend, BadHistory> {
        if !self.names.is_empty() {
            self.history.finish(Format::Jsonl, &Options { model: Some(MODEL), ..Options::default() })?;
        }
        Ok(Legend { nodes, clients: self.names, keys: self.keys, values: self.values })
    }
}
