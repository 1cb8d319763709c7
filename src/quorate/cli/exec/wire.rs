//! Maelstrom's messages, as in `doc/protocol.md` and `doc/workloads.md` of jepsen-io/maelstrom.

use super::defect::truncate_line;
use super::services;
use crate::model::{NodeId, Text};
use serde_json::value::{RawValue, to_raw_value};
use serde_json::{Value, json};
use std::collections::BTreeMap;

pub(super) const NOT_SUPPORTED: u64 = 10;
pub(super) const UNAVAILABLE: u64 = 11;
pub(super) const NO_SUCH_KEY: u64 = 20;
pub(super) const PRECONDITION_FAILED: u64 = 22;
/// The error codes which guarantee that an operation had no effect.
const DEFINITE_FAILURE_CODES: [u64; 9] = [1, 10, 11, 12, 14, 20, 21, 22, 30];

/// The nodes of the cluster, and their names.
#[derive(Clone, Copy, Default)]
pub(super) struct NodeRoster {
    pub size: usize,
    /// The number from which node names count: 0 for `n0`, or 1 for `n1`.
    pub first_node_number: usize,
}

impl NodeRoster {
    pub(crate) fn ids(self) -> impl Iterator<Item = NodeId> {
        NodeId::all(self.size)
    }

    pub(crate) fn name(self, node: NodeId) -> String {
        format!("n{}", node.index() + self.first_node_number)
    }
}

pub(super) fn client_name(lane: usize) -> String {
    format!("c{}", lane + 1)
}

pub(super) fn encode_message(src: &str, dest: &str, body: &Value) -> String {
    json!({ "src": src, "dest": dest, "body": body }).to_string()
}

/// Sets the `id` of a message. Other values are copied verbatim, so that large numbers keep their precision.
pub(super) fn with_id(line: &str, id: u64) -> serde_json::Result<String> {
    let id = to_raw_value(&id)?;
    let mut fields: BTreeMap<String, &RawValue> = serde_json::from_str(line)?;
    fields.insert("id".to_owned(), &id);
    serde_json::to_string(&fields)
}

pub(super) fn init_message(node: NodeId, roster: NodeRoster) -> String {
    let (name, all) = (roster.name(node), Vec::from_iter(roster.ids().map(|id| roster.name(id))));
    encode_message("c0", &name, &json!({ "type": "init", "msg_id": 1, "node_id": name, "node_ids": all }))
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Address {
    Node(NodeId),
    /// The special Maelstrom client `c0`, which sends each node its `init` message.
    InitClient,
    Client(usize),
    Service(&'static str),
}

impl Address {
    pub(crate) fn parse(name: &str, roster: NodeRoster) -> Option<Self> {
        let index = |prefix, first| name.strip_prefix(prefix)?.parse::<usize>().ok()?.checked_sub(first);
        let node = index('n', roster.first_node_number)
            .filter(|index| *index < roster.size)
            .map(|index| Self::Node(NodeId::at(index)));
        let service = services::SERVICE_NAMES.into_iter().find(|known| *known == name).map(Self::Service);
        node.or(service).or(index('c', 1).map(Self::Client)).or((name == "c0").then_some(Self::InitClient))
    }
}

pub(super) struct MaelstromMessage {
    /// The sender's name. It is not always the node that printed the message, because a forwarded request may keep
    /// its client's name.
    pub src: String,
    pub dest: Address,
    pub body: Value,
}

impl MaelstromMessage {
    pub(crate) fn parse(line: &str, roster: NodeRoster) -> Result<Self, Text> {
        let mut object = serde_json::from_str(line)
            .ok()
            .filter(Value::is_object)
            .ok_or(text!("expected one JSON object; write logs to standard error"))?;
        let src = object["src"].as_str().ok_or(text!("`src` must be the name of the sender"))?.to_owned();
        let dest = object["dest"].as_str().and_then(|name| Address::parse(name, roster));
        let dest = dest.ok_or(if object["dest"] == "n0" {
            text!("there is no node n0; use --node-count to number the nodes from n0, as in Maelstrom")
        } else {
            text!("`dest` must be a node, a client or a service")
        })?;
        let body =
            Some(object["body"].take()).filter(Value::is_object).ok_or(text!("`body` must be an object"))?;
        Ok(Self { src, dest, body })
    }
}

/// An operation on a register.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum RegisterOperation {
    Read,
    Write(u32),
    Cas(u32, u32),
}

/// The outcome of an operation, as recorded in a history.
pub(super) enum Completion {
    /// The operation succeeded. Holds the value that a read returned, or null.
    Ok(Value),
    CasMismatch,
    Fail,
    Unknown,
}

impl RegisterOperation {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Write(_) => "write",
            Self::Cas(..) => "cas",
        }
    }

    pub(crate) fn request_body(self, key: u8, msg_id: u64) -> Value {
        let mut body = json!({ "type": self.name(), "key": key, "msg_id": msg_id });
        match self {
            Self::Read => {}
            Self::Write(value) => body["value"] = value.into(),
            Self::Cas(from, to) => (body["from"], body["to"]) = (from.into(), to.into()),
        }
        body
    }

    /// Interprets the body of a reply to this operation.
    pub(crate) fn parse_reply(self, body: &Value) -> Result<Completion, Text> {
        match (self, body["type"].as_str().unwrap_or_default()) {
            (Self::Read, "read_ok") => Ok(Completion::Ok(normalise_read_value(
                body.get("value").ok_or(text!("`read_ok` must include a `value`"))?,
            ))),
            (Self::Write(_), "write_ok") | (Self::Cas(..), "cas_ok") => Ok(Completion::Ok(Value::Null)),
            // Maelstrom's library for Go leaves out the code 0, a timeout.
            (_, "error") => {
                Ok(as_integer(&body["code"])
                    .map_or(Completion::Unknown, |code| self.completion_for_error(code)))
            }
            _ => Err(text!("`type` must be `error`, or the request's type followed by `_ok`")),
        }
    }

    fn completion_for_error(self, code: u64) -> Completion {
        match (self, code) {
            (Self::Read, NO_SUCH_KEY) => Completion::Ok(Value::Null),
            (Self::Cas(..), NO_SUCH_KEY | PRECONDITION_FAILED) => Completion::CasMismatch,
            _ if DEFINITE_FAILURE_CODES.contains(&code) => Completion::Fail,
            _ => Completion::Unknown,
        }
    }
}

/// Reads a non-negative integer. Accepts `3.0`, because some languages print 3 that way.
pub(super) fn as_integer(value: &Value) -> Option<u64> {
    value
        .as_f64()
        .filter(|number| number.fract() == 0.0 && (0.0..1e15).contains(number))
        .map(|number| number as u64)
}

/// Normalises the result of a read. Clients write only integers, so any other non-null value becomes a string,
/// which matches no write.
fn normalise_read_value(value: &Value) -> Value {
    match as_integer(value) {
        Some(number) => number.into(),
        None if value.is_null() => Value::Null,
        None => truncate_line(&value.to_string()).into(),
    }
}
