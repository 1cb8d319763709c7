//! Writes the recording of a run. To stay within the format's limits, it may omit messages and faults, but never
//! client operations.

use super::clients::MaelstromRequest;
use super::network::{DeliveryOutcome, Link};
use super::wire::{Completion, NodeRoster, RegisterOperation, client_name};
use crate::history::recording::{IN_FLIGHT_MAX, LINES_MAX, NAME_MAX, ROLE_OR_MESSAGE_CODES_MAX};
use crate::model::{MessageTone, NodeId, NodeSet, Time};
use crate::scenario::{DURATION_MAX, FAULTS_MAX};
use serde_json::{Map, Value, json};
use std::collections::BTreeSet;

/// The title that identifies a recording from `quorate exec`, which a later run may rename or, with `--out`, overwrite.
pub(super) const RECORDING_TITLE: &str = "quorate exec";
const MESSAGES_MAX: usize = LINES_MAX / 2;
/// The maximum number of client operations. Each takes two lines of the recording.
pub(super) const OPERATIONS_MAX: u64 = LINES_MAX as u64 / 5;
const MESSAGE_FIELDS_MAX: usize = 3;

struct RecorderEntry {
    at: Time,
    /// The recorded event as a serialised JSON object, without its time and delivery outcome.
    fields: String,
    /// For a message, its delivery outcome, which a fault may still change.
    delivery: Option<DeliveryOutcome>,
}

#[derive(Default)]
pub(super) struct Recorder {
    header_line: String,
    roster: NodeRoster,
    lines: Vec<RecorderEntry>,
    /// The kinds of message seen so far, each with its name, its tone (such as `yes` or `no`) and the names of its
    /// recorded fields.
    message_kinds: BTreeSet<(String, &'static str, Vec<String>)>,
    message_count: usize,
    in_flight_count: usize,
    fault_count: usize,
    /// The number of events omitted because of the format's limits.
    pub omitted_events: u64,
}

impl Recorder {
    pub(crate) fn new(system: &str, roster: NodeRoster) -> Self {
        let (system, nodes) = (json!(sanitise_name(system)), node_names(roster, NodeSet::full(roster.size)));
        let header_line = format!(
            r#"{{"recording":1,"title":"{RECORDING_TITLE}","system":{system},"nodes":{nodes},"epoch":"term"}}"#
        );
        Self { header_line, roster, ..Self::default() }
    }

    pub(crate) fn record_invocation(&mut self, at: Time, request: MaelstromRequest) {
        let value = match request.operation {
            RegisterOperation::Read => Value::Null,
            RegisterOperation::Write(value) => json!(value),
            RegisterOperation::Cas(from, to) => json!([from, to]),
        };
        self.record_operation(at, "invoke", request, value);
    }

    /// Records the completion of a request. `node` is the node that replied or, without a reply, the request's target.
    pub(crate) fn record_completion(
        &mut self,
        at: Time,
        mut request: MaelstromRequest,
        node: NodeId,
        completion: Completion,
    ) {
        request.node = node;
        let (kind, value) = match completion {
            Completion::Ok(value) => ("ok", value),
            Completion::CasMismatch => ("differs", Value::Null),
            Completion::Fail => ("fail", Value::Null),
            Completion::Unknown => ("info", Value::Null),
        };
        self.record_operation(at, kind, request, value);
    }

    fn record_operation(&mut self, at: Time, kind: &str, request: MaelstromRequest, value: Value) {
        let (process, node, f) = (
            client_name(request.maelstrom_client_index),
            self.roster.name(request.node),
            request.operation.name(),
        );
        let mut fields =
            json!({ "type": kind, "process": process, "node": node, "f": f, "key": request.key });
        if !value.is_null() || (kind, request.operation) == ("ok", RegisterOperation::Read) {
            fields["value"] = value;
        }
        self.push(at, &fields, None);
    }

    /// Records a `crash`, `restart`, `pause` or `resume`.
    pub(crate) fn record_node_status(&mut self, at: Time, kind: &str, node: NodeId) {
        self.record_fault(
            at,
            matches!(kind, "crash" | "pause"),
            &json!({ "type": kind, "node": self.roster.name(node) }),
        );
    }

    pub(crate) fn record_partition(&mut self, at: Time, sides: &[NodeSet]) {
        let groups = Vec::from_iter(sides.iter().map(|side| node_names(self.roster, *side)));
        if groups.len() > 1 {
            self.record_fault(at, true, &json!({ "type": "partition", "groups": groups }));
        } else {
            self.record_fault(at, false, &json!({ "type": "heal" }));
        }
    }

    fn record_fault(&mut self, at: Time, begins: bool, fields: &Value) {
        self.fault_count += usize::from(begins);
        if self.fault_count <= FAULTS_MAX {
            self.push(at, fields, None);
        } else {
            self.omitted_events += 1;
        }
    }

    /// Records a sent message. Returns its index for [`Self::record_delivery`], or `None` if the message is omitted.
    pub(crate) fn record_send(
        &mut self,
        at: Time,
        (from, to): Link,
        body: &Value,
        outcome: DeliveryOutcome,
    ) -> Option<usize> {
        if self.message_count == MESSAGES_MAX
            || self.in_flight_count == IN_FLIGHT_MAX / 2
            || at.0 >= DURATION_MAX.0
        {
            self.omitted_events += 1;
            return None;
        }
        self.message_count += 1;
        self.in_flight_count += 1;
        let mut fields = self.message_fields(body);
        (fields["from"], fields["to"]) = (self.roster.name(from).into(), self.roster.name(to).into());
        self.push(at, &fields, Some(outcome));
        Some(self.lines.len() - 1)
    }

    pub(crate) fn record_delivery(&mut self, index: usize, outcome: DeliveryOutcome) {
        self.in_flight_count -= 1;
        self.lines[index].delivery = Some(outcome);
    }

    fn message_fields(&mut self, body: &Value) -> Value {
        let (message, tone, facts) = (
            sanitise_name(body["type"].as_str().unwrap_or_default()),
            classify_message(body),
            numeric_fields(body),
        );
        let kind = (message.clone(), tone, facts.keys().cloned().collect());
        // The last message code is reserved for all further kinds.
        if self.message_kinds.len() + 1 == ROLE_OR_MESSAGE_CODES_MAX && !self.message_kinds.contains(&kind) {
            return json!({ "type": "send", "message": "other" });
        }
        self.message_kinds.insert(kind);
        let mut fields = json!({ "type": "send", "message": message, "tone": tone, "facts": facts });
        if let Some(term) = as_u32(&body["term"]) {
            fields["epoch"] = term.into();
        }
        fields
    }

    fn push(&mut self, at: Time, fields: &Value, delivery: Option<DeliveryOutcome>) {
        self.lines.push(RecorderEntry { at, fields: fields.to_string(), delivery });
    }

    pub(crate) fn finish(self) -> String {
        let ms = |at: Time| at.as_ms().min(DURATION_MAX.as_ms());
        let end = |delivery: DeliveryOutcome| {
            format!(r#""{}":{},"#, if delivery.is_lost { "lost" } else { "arrives" }, ms(delivery.at))
        };
        let mut text = self.header_line + "\n";
        for RecorderEntry { at, fields, delivery } in self.lines {
            text +=
                &format!("{{\"at\":{},{}{}\n", ms(at), delivery.map(end).unwrap_or_default(), &fields[1..]);
        }
        text
    }
}

fn node_names(roster: NodeRoster, nodes: NodeSet) -> Value {
    nodes.iter().map(|node| roster.name(node)).collect()
}

/// Converts any text to a name that is valid in a recording.
fn sanitise_name(text: &str) -> String {
    let name: String =
        text.chars().filter(|c| !c.is_control() && !"{}".contains(*c)).take(NAME_MAX).collect();
    if name.is_empty() { "unnamed".to_owned() } else { name }
}

fn as_u32(value: &Value) -> Option<u32> {
    value.as_u64()?.try_into().ok()
}

fn classify_message(body: &Value) -> &'static str {
    match crate::script::classify_message(body) {
        MessageTone::Yes => "yes",
        MessageTone::No => "no",
        _ if body["type"] == "error" => "no",
        MessageTone::Routine => "routine",
        MessageTone::Plain => "plain",
    }
}

/// Returns the first few integer fields of a message body, other than its message IDs and term.
fn numeric_fields(body: &Value) -> Map<String, Value> {
    let is_fact = |field: &str| field.is_ascii() && !["msg_id", "in_reply_to", "term"].contains(&field);
    let fields = body.as_object().into_iter().flatten().filter(|(field, _)| is_fact(field));
    fields
        .filter_map(|(field, value)| Some((sanitise_name(field), as_u32(value)?.into())))
        .take(MESSAGE_FIELDS_MAX)
        .collect()
}
