//! Descriptions of events and states.

use super::action::{Kind, READS, unpack};
use super::replicas::Replicas;
use crate::explore::system::Action;
use crate::model::{Arg, ArgKind, Lang, NodeId, Text, fill, said, shown};
use std::fmt::Write as _;

/// Describes an event, such as "S1 crashes".
pub(super) fn action(replicas: &dyn Replicas, action: Action, lang: Lang) -> String {
    let (kind, node, which) = unpack(action);
    let spec = replicas.spec();
    let me = NodeId::at(node);
    let message = |text: Text| {
        let (from, to, brief) = replicas.envelope(which);
        let word = &spec.messages[usize::from(brief.code)];
        let mut facts = String::new();
        for (place, (name, kind)) in word.args.iter().enumerate() {
            let _ = write!(facts, " {name}=");
            shown(&mut facts, Arg::Packed(*kind, brief.args[place]), lang);
        }
        let what = format!("{from} → {to} {}{facts}", word.name);
        text.get(lang).replace("{what}", &what)
    };
    let at_node = |text: Text| {
        let timer = spec.timers.get(which as usize).map_or("", |timer| timer.label.get(lang));
        let mut out = String::new();
        fill(&mut out, text.get(lang), lang, &|out, name| match name {
            "timer" => out.push_str(timer),
            _ => shown(out, Arg::Packed(ArgKind::Node, me.0.into()), lang),
        });
        out
    };
    match kind {
        Kind::Deliver => message(text!("{what} arrives")),
        Kind::Lose => message(text!("{what} is lost")),
        Kind::Duplicate => message(text!("{what} is duplicated")),
        Kind::Timeout => at_node(text!("{me}: {timer} fires")),
        Kind::Crash => at_node(text!("{me} crashes")),
        Kind::Restart => at_node(text!("{me} restarts")),
        Kind::Request if which == READS => at_node(text!("a client reads from {me}")),
        Kind::Request => at_node(text!("a client sends a request to {me}")),
    }
}

/// Describes a state by listing the role and epoch of each node and the number of messages in flight.
pub(super) fn state(replicas: &dyn Replicas, machines: &[u32], flying: usize, lang: Lang) -> String {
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
        shown(&mut out, Arg::Packed(spec.epoch.kind, seen.epoch), lang);
        out.extend(seen.defect.map(|defect| format!(" ({})", defect.sentence(lang))));
    }
    out + lang.marks().semicolon + &said!(lang, "{flying} in flight", flying)
}
