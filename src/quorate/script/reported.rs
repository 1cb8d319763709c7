//! The state that a script reports through `node.show`, which the diagram and the property checks use.

use super::defect::Defect;
use super::spec::{LEADER_ROLE, intern};
use super::wire;
use crate::model::picture::{Card, Chip};
use crate::model::{
    Command, Entry, Fingerprint, Index, InternedText, Key, Log, NodeSet, Op, RequestId, Spec, Term, Text,
};
use serde_json::Value as Json;
use std::hash::Hasher;

/// The maximum number of custom fields on a node's card.
const ROWS_MAX: usize = 4;
/// The maximum number of characters of a field's name or value on a card.
const FIELD_CHARS_MAX: usize = 18;

/// The state that a script passed to `node.show`, except for its log.
#[derive(Clone, Debug, Default)]
pub(super) struct ReportedState {
    pub(super) role_index: u8,
    pub(super) role_name: String,
    pub(super) term: u32,
    pub(super) is_leader: bool,
    pub(super) votes: Option<NodeSet>,
    pub(super) commit: Index,
    pub(super) decided: Option<Command>,
    custom_fields: Vec<(String, Json)>,
}

impl ReportedState {
    pub(super) fn from_json(facts: &Json, spec: &Spec, nodes: usize) -> Result<Self, Defect> {
        let mut shown = Self::default();
        for (name, value) in facts.as_object().into_iter().flatten() {
            let wrong = |cause| Defect::new(cause, format_args!("`{name}: {value}`"));
            let count = || {
                wire::parse_u32(value)
                    .ok_or_else(|| wrong(text!("`show` expects a non-negative integer in {detail}.")))
            };
            match name.as_str() {
                "role" | "term" | "commit" | "votes" | "leads" if value.is_null() => {}
                "role" => shown.role_name = display_text(value),
                "term" => shown.term = count()?,
                "commit" => shown.commit = Index(count()?),
                "votes" if value.is_array() => {
                    let names = value.as_array().into_iter().flatten();
                    shown.votes =
                        Some(names.map(|name| wire::parse_node_id(name, nodes)).collect::<Result<_, _>>()?);
                }
                "leads" if value.is_boolean() => {}
                "leads" => return Err(wrong(text!("`show` expects true or false in {detail}."))),
                _ if shown.custom_fields.len() < ROWS_MAX => {
                    shown.custom_fields.push((name.clone(), value.clone()))
                }
                _ => {}
            }
        }
        let code = spec.roles.iter().position(|role| role.id.eq_ignore_ascii_case(&shown.role_name));
        shown.role_index = code.unwrap_or_default() as u8;
        shown.is_leader = facts["leads"].as_bool().unwrap_or(shown.role_index == LEADER_ROLE);
        shown.decided = Some(&facts["decided"])
            .filter(|value| !value.is_null())
            .map(|value| Command { request: request_id_from_hash(value), ..parse_command(value) });
        Ok(shown)
    }

    pub(super) fn add_card_rows(&self, card: &mut Card) {
        let short = |text: &str| Text::same(intern(&InternedText::one_line(text, FIELD_CHARS_MAX)));
        for (name, value) in &self.custom_fields {
            let chip =
                || wire::parse_value(value).map_or_else(|| Chip::of(short(&display_text(value))), Chip::of);
            card.row(short(name), (!value.is_null()).then(chip));
        }
    }
}

/// Formats a JSON value for display, without quotes if it is a string.
pub(super) fn display_text(value: &Json) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// Builds a log from the first `kept` entries of `before`, whose memory it shares, followed by `entries`. Also
/// returns the length of the two logs' common prefix.
pub(super) fn updated_log(kept: Index, entries: Json, before: Option<&Log>) -> Result<(Log, Index), Defect> {
    let Json::Array(entries) = entries else {
        return Err(Defect::new(
            text!("the `log` passed to `show` must be an array, not {detail}."),
            entries,
        ));
    };
    let (entries, mut log): (Vec<Entry>, _) =
        (entries.into_iter().map(parse_entry).collect(), before.cloned().unwrap_or_default());
    let kept = kept.min(log.last_index());
    let repeated = log.iter_from(kept + 1).zip(&entries).take_while(|(old, new)| old == new).count();
    let same = kept + repeated as u32;
    log.truncate(same);
    entries[repeated..].iter().for_each(|entry| log.push(*entry));
    Ok((log, same))
}

pub(super) fn parse_entry(mut entry: Json) -> Entry {
    let term = entry.as_object_mut().and_then(|fields| fields.remove("term"));
    Entry { term: Term(term.as_ref().and_then(wire::parse_u32).unwrap_or(0)), command: parse_command(&entry) }
}

/// Converts a log entry or decision to a command. If it is not a client operation, it is identified by its hash,
/// and drawn as its value if it has one.
fn parse_command(entry: &Json) -> Command {
    if let Some(op) = [&entry["op"], &entry["command"], entry].into_iter().find_map(wire::parse_op) {
        let request = entry["id"].as_str().and_then(wire::parse_request_id).map(|(request, _)| request);
        return Command { request: request.unwrap_or_default(), op };
    }
    let value = wire::parse_value(&entry["value"])
        .or_else(|| wire::parse_value(&display_text(entry).into()).filter(|_| !entry.is_null()));
    Command {
        request: request_id_from_hash(entry),
        op: value.map_or(Op::Noop, |value| Op::Write { key: Key(0), value }),
    }
}

fn request_id_from_hash(value: &Json) -> RequestId {
    let mut fingerprint = Fingerprint::after(0);
    fingerprint.write(value.to_string().as_bytes());
    RequestId { seq: fingerprint.finish() as u32, ..RequestId::default() }
}
