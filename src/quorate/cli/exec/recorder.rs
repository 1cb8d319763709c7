//! Writes the recording of a run. To stay within the format's limits, it may omit messages and faults, but never
//! client operations.

use super::clients::Request;
use super::network::{Fate, Link};
use super::wire::{Call, Completion, Roster, client_name};
use crate::history::recording::{CODES_MAX, LINES_MAX, NAME_MAX, UNDER_WAY_MAX};
use crate::model::{NodeId, NodeSet, Time};
use crate::scenario::{DURATION_MAX, FAULTS_MAX};
use serde_json::{Map, Value, json};
use std::collections::BTreeSet;

/// The title that identifies a recording from `quorate exec`, which a later run may overwrite.
pub(super) const TITLE: &str = "quorate exec";
const MESSAGES_MAX: usize = LINES_MAX / 2;
/// The maximum number of client operations. Each takes two lines of the recording.
pub(super) const OPERATIONS_MAX: u64 = LINES_MAX as u64 / 5;
const FACTS_MAX: usize = 3;

struct Line {
    at: Time,
    /// The recorded event as a serialised JSON object, without its time and delivery outcome.
    fields: String,
    /// For a message, its delivery outcome, which a fault may still change.
    fate: Option<Fate>,
}

#[derive(Default)]
pub(super) struct Recorder {
    head: String,
    roster: Roster,
    lines: Vec<Line>,
    /// The kinds of message seen so far, each with its name, its tone (such as `yes` or `no`) and the names of its
    /// recorded fields.
    kinds: BTreeSet<(String, &'static str, Vec<String>)>,
    messages: usize,
    under_way: usize,
    faults: usize,
    /// The number of events omitted because of the format's limits.
    pub left_out: u64,
}

impl Recorder {
    pub fn new(system: &str, roster: Roster) -> Self {
        let (system, nodes) = (json!(name(system)), names(roster, NodeSet::full(roster.size)));
        let head = format!(
            r#"{{"recording":1,"title":"{TITLE}","system":{system},"nodes":{nodes},"epoch":"term"}}"#
        );
        Self { head, roster, ..Self::default() }
    }

    pub fn invoke(&mut self, at: Time, request: Request) {
        let value = match request.call {
            Call::Read => Value::Null,
            Call::Write(value) => json!(value),
            Call::Cas(from, to) => json!([from, to]),
        };
        self.operation(at, "invoke", request, value);
    }

    /// Records the completion of a request. `node` is the node that replied or, without a reply, the request's target.
    pub fn complete(&mut self, at: Time, mut request: Request, node: NodeId, completion: Completion) {
        request.node = node;
        let (kind, value) = match completion {
            Completion::Ok(value) => ("ok", value),
            Completion::Differs => ("differs", Value::Null),
            Completion::Fail => ("fail", Value::Null),
            Completion::Info => ("info", Value::Null),
        };
        self.operation(at, kind, request, value);
    }

    fn operation(&mut self, at: Time, kind: &str, request: Request, value: Value) {
        let (process, node, f) =
            (client_name(request.lane), self.roster.name(request.node), request.call.name());
        let mut fields =
            json!({ "type": kind, "process": process, "node": node, "f": f, "key": request.key });
        if !value.is_null() || (kind, request.call) == ("ok", Call::Read) {
            fields["value"] = value;
        }
        self.push(at, &fields, None);
    }

    /// Records a `crash`, `restart`, `pause` or `resume`.
    pub fn health(&mut self, at: Time, kind: &str, node: NodeId) {
        self.fault(
            at,
            matches!(kind, "crash" | "pause"),
            &json!({ "type": kind, "node": self.roster.name(node) }),
        );
    }

    pub fn partition(&mut self, at: Time, sides: &[NodeSet]) {
        let groups = Vec::from_iter(sides.iter().map(|side| names(self.roster, *side)));
        if groups.len() > 1 {
            self.fault(at, true, &json!({ "type": "partition", "groups": groups }));
        } else {
            self.fault(at, false, &json!({ "type": "heal" }));
        }
    }

    fn fault(&mut self, at: Time, begins: bool, fields: &Value) {
        self.faults += usize::from(begins);
        if self.faults <= FAULTS_MAX {
            self.push(at, fields, None);
        } else {
            self.left_out += 1;
        }
    }

    /// Records a sent message. Returns its index for [`Self::record_delivery`], or `None` if the message is omitted.
    pub fn send(&mut self, at: Time, (from, to): Link, body: &Value, fate: Fate) -> Option<usize> {
        if self.messages == MESSAGES_MAX || self.under_way == UNDER_WAY_MAX / 2 || at.0 >= DURATION_MAX.0 {
            self.left_out += 1;
            return None;
        }
        self.messages += 1;
        self.under_way += 1;
        let mut fields = self.describe(body);
        (fields["from"], fields["to"]) = (self.roster.name(from).into(), self.roster.name(to).into());
        self.push(at, &fields, Some(fate));
        Some(self.lines.len() - 1)
    }

    pub fn arrive(&mut self, place: usize, fate: Fate) {
        self.under_way -= 1;
        self.lines[place].fate = Some(fate);
    }

    fn describe(&mut self, body: &Value) -> Value {
        let (message, tone, facts) =
            (name(body["type"].as_str().unwrap_or_default()), tone(body), facts(body));
        let kind = (message.clone(), tone, facts.keys().cloned().collect());
        // The last message code is reserved for all further kinds.
        if self.kinds.len() + 1 == CODES_MAX && !self.kinds.contains(&kind) {
            return json!({ "type": "send", "message": "other" });
        }
        self.kinds.insert(kind);
        let mut fields = json!({ "type": "send", "message": message, "tone": tone, "facts": facts });
        if let Some(term) = small(&body["term"]) {
            fields["epoch"] = term.into();
        }
        fields
    }

    fn push(&mut self, at: Time, fields: &Value, fate: Option<Fate>) {
        self.lines.push(Line { at, fields: fields.to_string(), fate });
    }

    pub fn finish(self) -> String {
        let ms = |at: Time| at.as_ms().min(DURATION_MAX.as_ms());
        let end =
            |fate: Fate| format!(r#""{}":{},"#, if fate.is_lost { "lost" } else { "arrives" }, ms(fate.at));
        let mut text = self.head + "\n";
        for Line { at, fields, fate } in self.lines {
            text += &format!("{{\"at\":{},{}{}\n", ms(at), fate.map(end).unwrap_or_default(), &fields[1..]);
        }
        text
    }
}

fn names(roster: Roster, nodes: NodeSet) -> Value {
    nodes.iter().map(|node| roster.name(node)).collect()
}

/// Converts any text to a name that is valid in a recording.
fn name(text: &str) -> String {
    let name: String =
        text.chars().filter(|c| !c.is_control() && !"{}".contains(*c)).take(NAME_MAX).collect();
    if name.is_empty() { "unnamed".to_owned() } else { name }
}

fn small(value: &Value) -> Option<u32> {
    value.as_u64()?.try_into().ok()
}

fn tone(body: &Value) -> &'static str {
    match ["ok", "granted", "voteGranted", "vote_granted", "success"]
        .iter()
        .find_map(|field| body[field].as_bool())
    {
        Some(true) => "yes",
        Some(false) => "no",
        None if body["type"] == "error" => "no",
        None if body["type"] == "heartbeat" || body["entries"] == json!([]) => "routine",
        None => "plain",
    }
}

/// Returns the first few integer fields of a message body, other than its message IDs and term.
fn facts(body: &Value) -> Map<String, Value> {
    let is_fact = |field: &str| field.is_ascii() && !["msg_id", "in_reply_to", "term"].contains(&field);
    let fields = body.as_object().into_iter().flatten().filter(|(field, _)| is_fact(field));
    fields.filter_map(|(field, value)| Some((name(field), small(value)?.into()))).take(FACTS_MAX).collect()
}
