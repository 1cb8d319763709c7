//! Converts a recording's client events into trace records for requests and replies.

use super::LINEARIZABILITY_MODEL;
use super::head::RecordingHeader;
use super::line::{JsonLine, check_limit};
use crate::check::linear::Texts;
use crate::history::builder::{EventValue, HistoryBuilder, HistoryEventType, OperationName, ParsedEvent};
use crate::history::entry::ValueLayout;
use crate::history::fields::EventFields;
use crate::history::value;
use crate::history::{BadHistory, Format, Options, jsonl};
use crate::model::{ClientId, Command, Key, NodeId, Op, Outcome, RequestId, Span, Value};
use crate::scenario::{CLIENTS_MAX, KEYS_MAX, Legend, words};
use crate::sim::RecordDetail;

/// Parses client events and tracks the clients seen so far.
pub(super) struct ClientEventParser {
    /// Rejects events that are invalid in any history, such as a reply without a call.
    validator: HistoryBuilder,
    client_names: Texts,
    keys: Texts,
    values: Texts,
    /// The sequence number of each client's latest request, and the node that it was sent to.
    latest_requests: [(u32, NodeId); CLIENTS_MAX],
}

impl ClientEventParser {
    pub(super) fn new() -> Self {
        let (client_names, keys, values) = Default::default();
        Self {
            validator: HistoryBuilder::default(),
            client_names,
            keys,
            values,
            latest_requests: [(0, NodeId(0)); CLIENTS_MAX],
        }
    }

    /// Parses a call or reply. Also returns the node that received the call or sent the reply.
    pub(super) fn read(
        &mut self,
        line: &JsonLine<'_>,
        head: &RecordingHeader,
    ) -> Result<(NodeId, RecordDetail), BadHistory> {
        // The line is known to be JSON.
        let object = value::Value::parse_json_prefix(line.text)
            .and_then(Result::ok)
            .map_or(value::Value::Nil, |(object, _)| object);
        let entry = jsonl::parse_client_event(line.number, &EventFields::from_value(&object), line.text)?;
        let event = ValueLayout::default().interpret(entry, &mut self.validator)?;
        self.validator.add_event(&event)?;
        let client = ClientId(self.client_names.number(event.process) as u16);
        check_limit(line.number, self.client_names.len(), CLIENTS_MAX, text!("clients"))?;
        let latest = &mut self.latest_requests[usize::from(client.0)];
        if event.kind == HistoryEventType::Invoke {
            *latest = (latest.0 + 1, head.parse_node(line, "node")?);
        }
        let (request, node) =
            (RequestId { client, seq: latest.0 }, head.parse_node(line, "node").unwrap_or(latest.1));
        let outcome = match (event.kind, event.operation, &event.value) {
            (HistoryEventType::Invoke, ..) => {
                let command = Command { request, op: self.parse_op(line, &event)? };
                return Ok((node, RecordDetail::Call { command, attempt: 1 }));
            }
            (HistoryEventType::Ok, OperationName::Read, EventValue::One(value)) => {
                Outcome::Value(Some(self.intern_value(value)))
            }
            (HistoryEventType::Ok, OperationName::Read, _) => Outcome::Value(None),
            (HistoryEventType::Ok, ..) => Outcome::Done,
            (HistoryEventType::Differs, ..) => Outcome::Differs,
            (HistoryEventType::Fail, ..) => Outcome::Refused,
            (HistoryEventType::Info, ..) => Outcome::Unknown,
        };
        Ok((node, RecordDetail::Return { request, outcome, takes: Span(0) }))
    }

    fn intern_value(&mut self, text: &str) -> Value {
        Value(self.values.number(text))
    }

    fn parse_op(&mut self, line: &JsonLine<'_>, event: &ParsedEvent<'_>) -> Result<Op, BadHistory> {
        let key = Key(self.keys.number(event.key.as_deref().unwrap_or_default()) as u8);
        check_limit(line.number, self.keys.len(), KEYS_MAX.into(), text!("keys"))?;
        match (event.operation, &event.value) {
            (OperationName::Read, _) => Ok(Op::Read { key }),
            (OperationName::Write, EventValue::One(value)) => {
                Ok(Op::Write { key, value: self.intern_value(value) })
            }
            (OperationName::Cas, EventValue::CasPair(Some(expect), Some(value))) => {
                Ok(Op::Cas { key, expect: self.intern_value(expect), value: self.intern_value(value) })
            }
            (OperationName::Write, _) => Err(line.field_error("value", words!("a number or a string"))),
            (OperationName::Cas, _) => Err(line.field_error("value", words!("two numbers or strings"))),
            (_, _) => Err(line.field_error("f", words!("read, write or cas"))),
        }
    }

    /// Validates the whole history and returns the names used in the file.
    pub(super) fn finish(self, nodes: Vec<String>) -> Result<Legend, BadHistory> {
        if !self.client_names.is_empty() {
            self.validator.finish(
                Format::Jsonl,
                &Options { model: Some(LINEARIZABILITY_MODEL), ..Options::default() },
            )?;
        }
        Ok(Legend { nodes, clients: self.client_names, keys: self.keys, values: self.values })
    }
}
