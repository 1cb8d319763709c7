//! Converts a trace record to a JSON object with named fields and a human-readable line.

use crate::model::{Arg, ArgKind, Command, Fact, Lang, NodeId, Span, Spec, write_arg};
use crate::sim::{MessageName, Record, RecordDetail, Trace};
use serde_json::{Map, Value, json};

pub(super) fn record_to_json(trace: &Trace, event: u32, record: &Record, spec: &Spec, lang: Lang) -> Value {
    let mut object = json!({
        "at": record.at().as_ms(),
        "event": event,
        "kind": record.kind.name(),
        "node": record.node.to_string(),
        "line": trace.line(record, spec),
    });
    let timer = |code: u8| Value::from(spec.timers.get(usize::from(code)).map(|timer| timer.name));
    match record.detail() {
        RecordDetail::Send { message: fact, takes } => {
            add_message_fields(&mut object, trace, record, spec);
            object["takes"] = takes.as_ms().into();
            let word = spec.messages.get(usize::from(fact.code));
            object["args"] = args_to_json(word.map_or(&[], |word| word.args), &fact, lang);
        }
        RecordDetail::Arrive { .. } => add_message_fields(&mut object, trace, record, spec),
        RecordDetail::Vanish { why, .. } => {
            add_message_fields(&mut object, trace, record, spec);
            object["why"] = why.name().into();
        }
        RecordDetail::Timer { timer: code } => object["timer"] = timer(code),
        RecordDetail::Because { rule } => {
            if let Some(word) = spec.rules.get(usize::from(rule.code)) {
                object["rule"] = word.name.into();
                object["cite"] = word.cite.into();
                object["args"] = args_to_json(word.args, &rule, lang);
                object["why"] = word.sentence(record.node, &rule, lang).into();
            }
        }
        RecordDetail::Role { role, epoch, leads } => {
            object["role"] = spec.roles.get(usize::from(role)).map(|role| role.id).into();
            object["epoch"] = packed_arg_to_json(spec.epoch.kind, epoch, lang);
            object["leads"] = leads.into();
        }
        RecordDetail::Decide { slot, command } => {
            object["slot"] = slot.0.into();
            add_request_fields(&mut object, command);
        }
        RecordDetail::Call { command, attempt } => {
            add_request_fields(&mut object, command);
            object["try"] = attempt.into();
        }
        RecordDetail::Return { request, outcome, .. } | RecordDetail::LostAnswer { request, outcome } => {
            object["request"] = request.to_string().into();
            object["outcome"] = outcome.to_string().into();
        }
        RecordDetail::LostRequest { command, .. } => add_request_fields(&mut object, command),
        RecordDetail::Hand { timer: code, put_off, in_vain } => {
            object["timer"] = timer(code);
            object["in_vain"] = in_vain.is_some().into();
            if put_off > Span(0) {
                object["put_off"] = put_off.as_ms().into();
            }
        }
        RecordDetail::Crash { amnesia } => object["amnesia"] = amnesia.into(),
        RecordDetail::Fault { which, opens } => {
            object["fault"] = (which + 1).into();
            object["opens"] = opens.into();
        }
        RecordDetail::Level { level } => object["level"] = level.into(),
        RecordDetail::Change { which, kind: crate::sim::ChangeKind::Settings } => {
            object["settings_change"] = (which + 1).into()
        }
        RecordDetail::Change { which, .. } => object["change"] = (which + 1).into(),
        RecordDetail::Written | RecordDetail::Boot | RecordDetail::Pause | RecordDetail::Resume => {}
    }
    object
}

/// Adds the fields that identify a message, in the format that scenario files use.
fn add_message_fields(object: &mut Value, trace: &Trace, record: &Record, spec: &Spec) {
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
fn add_request_fields(object: &mut Value, command: Command) {
    object["request"] = command.request.to_string().into();
    object["op"] = command.op.to_string().into();
}

pub(super) fn args_to_json(names: &[(&str, ArgKind)], fact: &Fact, lang: Lang) -> Value {
    // `collect` would sort the arguments first, which generates more code than the rest of this module.
    let mut args = Map::new();
    for ((name, kind), packed) in names.iter().zip(fact.args) {
        args.insert((*name).to_owned(), packed_arg_to_json(*kind, packed, lang));
    }
    args.into()
}

/// Converts a trace argument that is encoded as a `u32` to JSON. Numbers and flags keep their type, "no node" and
/// "no value" become null, and everything else becomes its display text.
fn packed_arg_to_json(kind: ArgKind, packed: u32, lang: Lang) -> Value {
    match kind {
        ArgKind::Number => packed.into(),
        ArgKind::Flag => (packed != 0).into(),
        ArgKind::Node | ArgKind::Value if packed == u32::MAX => Value::Null,
        ArgKind::Node => NodeId(packed as u8).to_string().into(),
        ArgKind::Milli => (f64::from(packed as i32) / 1e3).into(),
        ArgKind::Ballot | ArgKind::Value | ArgKind::Key => {
            let mut out = String::new();
            write_arg(&mut out, Arg::Packed(kind, packed), lang);
            out.into()
        }
    }
}
