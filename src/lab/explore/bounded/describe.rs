//! Descriptions of events and states.

use super::action::{ExploredEventKind, READ_REQUEST_MARKER, unpack_action};
use super::replicas::ErasedProtocol;
use crate::explore::system::Action;
use crate::model::{Arg, ArgKind, Lang, NodeId, Text, fill_template, said, write_arg};
use std::fmt::Write as _;

/// Describes an event, such as "S1 crashes".
pub(super) fn describe_action(replicas: &dyn ErasedProtocol, action: Action, lang: Lang) -> String {
    let (kind, node, which) = unpack_action(action);
    let spec = replicas.spec();
    let me = NodeId::at(node);
    let message = |text: Text| {
        let (from, to, brief) = replicas.envelope(which);
        let word = &spec.messages[usize::from(brief.code)];
        let mut facts = String::new();
        for (place, (name, kind)) in word.args.iter().enumerate() {
            let _ = write!(facts, " {name}=");
            write_arg(&mut facts, Arg::Packed(*kind, brief.args[place]), lang);
        }
        let what = format!("{from} → {to} {}{facts}", word.name);
        text.get(lang).replace("{what}", &what)
    };
    let at_node = |text: Text| {
        let timer = spec.timers.get(which as usize).map_or("", |timer| timer.label.get(lang));
        let mut out = String::new();
        fill_template(&mut out, text.get(lang), lang, &|out, name| match name {
            "timer" => out.push_str(timer),
            _ => write_arg(out, Arg::Packed(ArgKind::Node, me.0.into()), lang),
        });
        out
    };
    match kind {
        ExploredEventKind::Deliver => message(text!("{what} arrives")),
        ExploredEventKind::Lose => message(text!("{what} is lost")),
        ExploredEventKind::Duplicate => message(text!("{what} is duplicated")),
        ExploredEventKind::Timeout => at_node(text!("{me}: {timer} fires")),
        ExploredEventKind::Crash => at_node(text!("{me} crashes")),
        ExploredEventKind::Restart => at_node(text!("{me} restarts")),
        ExploredEventKind::Request if which == READ_REQUEST_MARKER => {
            at_node(text!("a client reads from {me}"))
        }
        ExploredEventKind::Request => at_node(text!("a client sends a request to {me}")),
    }
}

/// Describes a state by listing the role and epoch of each node and the number of messages in flight.
pub(super) fn describe_state(
    replicas: &dyn ErasedProtocol,
    machines: &[u32],
    flying: usize,
    lang: Lang,
) -> String {
    let spec = replicas.spec();
    let mut out = String::new();
    for (node, machine) in machines.iter().enumerate() {
        let seen = replicas.inspect(*machine);
        let role = match spec.roles.get(usize::from(seen.role)) {
            _ if !replicas.is_up(*machine) => text!("down").get(lang),
            Some(role) => role.name.get(lang),
            None => "",
        };
        let _ = write!(out, "{}{} {role} ", if node == 0 { "" } else { ", " }, NodeId::at(node));
        write_arg(&mut out, Arg::Packed(spec.epoch.kind, seen.epoch), lang);
        out.extend(seen.defect.map(|defect| format!(" ({})", defect.sentence(lang))));
    }
    out + lang.marks().semicolon + &said!(lang, "{flying} in flight", flying)
}
