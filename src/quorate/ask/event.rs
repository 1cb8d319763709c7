//! Converts a trace record to a JSON object with named fields and a human-readable line.

use crate::model::{Arg, ArgKind, Command, Fact, Lang, NodeId, Span, Spec, shown};
use crate::sim::{Detail, MessageName, Record, Trace};
use serde_json::{Map, Value, json};

/// Converts all records of a trace to JSON, in order.
pub(super) fn all<'a>(trace: &'a Trace, spec: &'a Spec, lang: Lang) -> impl Iterator<Item = Value> + 'a {
    let records = move |event| trace.event(event).iter().map(move |record| (event, record));
    (1..=trace.events())
        .flat_map(records)
        .map(move |(event, record)| object(trace, event, record, spec, lang))
}

pub(super) fn object(trace: &Trace, event: u32, record: &Record, spec: &Spec, lang: Lang) -> Value {
    let mut object = json!({
        "at": record.at().as_ms(),
        "event": event,
        "kind": record.kind.name(),
        "node": record.node.to_string(),
        "line": trace.line(record, spec),
    });
    let timer = |code: u8| Value::from(spec.timers.get(usize::from(code)).map(|timer| timer.name));
    match record.detail() {
        Detail::Send { message: fact, takes } => {
            message(&mut object, trace, record, spec);
            object["takes"] = takes.as_ms().into();
            let word = spec.messages.get(usize::from(fact.code));
            object["args"] = args(word.map_or(&[], |word| word.args), &fact, lang);
        }
        Detail::Arrive { .. } => message(&mut object, trace, record, spec),
        Detail::Vanish { why, .. } => {
            message(&mut object, trace, record, spec);
            object["why"] = why.name().into();
        }
        Detail::Timer { timer: code } => object["timer"] = timer(code),
        Detail::Because { rule } => {
            if let Some(word) = spec.rules.get(usize::from(rule.code)) {
                object["rule"] = word.name.into();
                object["cite"] = word.cite.into();
                object["args"] = args(word.args, &rule, lang);
                object["why"] = word.sentence(record.node, &rule, lang).into();
            }
        }
        Detail::Role { role, epoch, leads } => {
            object["role"] = spec.roles.get(usize::from(role)).map(|role| role.id).into();
            object["epoch"] = word(spec.epoch.kind, epoch, lang);
            object["leads"] = leads.into();
        }
        Detail::Decide { slot, command } => {
            object["slot"] = slot.0.into();
            asked(&mut object, command);
        }
        Detail::Call { command, attempt } => {
            asked(&mut object, command);
            object["try"] = attempt.into();
        }
        Detail::Return { request, outcome, .. } | Detail::LostAnswer { request, outcome } => {
            object["request"] = request.to_string().into();
            object["outcome"] = outcome.to_string().into();
        }
        Detail::LostRequest { command, .. } => asked(&mut object, command),
        Detail::Hand { timer: code, put_off, in_vain } => {
            object["timer"] = timer(code);
            object["in_vain"] = in_vain.is_some().into();
            if put_off > Span(0) {
                object["put_off"] = put_off.as_ms().into();
            }
        }
        Detail::Crash { amnesia } => object["amnesia"] = amnesia.into(),
        Detail::Fault { which, opens } => {
            object["fault"] = (which + 1).into();
            object["opens"] = opens.into();
        }
        Detail::Level { level } => object["level"] = level.into(),
        Detail::Change { which, .. } => object["change"] = (which + 1).into(),
        Detail::Written | Detail::Boot | Detail::Pause | Detail::Resume => {}
    }
    object
}

/// Adds the fields that identify a message, in the format that scenario files use.
fn message(object: &mut Value, trace: &Trace, record: &Record, spec: &Spec) {
    object["peer"] = record.peer.to_string().into();
    let Some(MessageName { from, to, kind, nth, copy }) = trace.message(record, spec) else { return };
    let name = spec.messages.get(usize::from(kind)).map(|word| word.name);
    object["name"] = name.into();
    object["message"] = json!({ "from": from.to_string(), "to": to.to_string(), "kind": name, "nth": nth });
    if copy {
        object["message"]["copy"] = true.into();
    }
}

/// Adds the ID and the operation of a client request.
fn asked(object: &mut Value, command: Command) {
    object["request"] = command.request.to_string().into();
    object["op"] = command.op.to_string().into();
}

pub(super) fn args(names: &[(&str, ArgKind)], fact: &Fact, lang: Lang) -> Value {
    // `collect` would sort the arguments first, which generates more code than the rest of this module.
    let mut args = Map::new();
    for ((name, kind), packed) in names.iter().zip(fact.args) {
        args.insert((*name).to_owned(), word(*kind, packed, lang));
    }
    args.into()
}

/// Converts a trace argument that is encoded as a `u32` to JSON. Numbers and flags keep their type, "no node" and
/// "no value" become null, and everything else becomes its display text.
fn word(kind: ArgKind, packed: u32, lang: Lang) -> Value {
    match kind {
        ArgKind::Number => packed.into(),
        ArgKind::Flag => (packed != 0).into(),
        ArgKind::Node | ArgKind::Value if packed == u32::MAX => Value::Null,
        ArgKind::Node => NodeId(packed as u8).to_string().into(),
        ArgKind::Milli => (f64::from(packed as i32) / 1e3).into(),
        ArgKind::Ballot | ArgKind::Value | ArgKind::Key => {
            let mut out = String::new();
            shown(&mut out, Arg::Packed(kind, packed), lang);
            out.into()
        }
    }
}
