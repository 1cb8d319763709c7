//! The diagram layout for Multi-Paxos: a ring of servers next to their logs, which may have gaps.

use super::{ACCEPT, PREPARE};
use crate::model::picture::{Label, Layout};

const LABELS: &[Label] = &[
    Label::new("Prepare", text!("prepare {ballot}, slots {first}…")),
    Label::new("Promise", text!("promise {ballot}, had {slots}")),
    Label::new("Promise", text!("promise {ballot}")),
    Label::new("Accept", text!("accept {value} in slot {slot}")),
    Label::new("Accepted", text!("accepted slot {slot}")),
    Label::new("Nack", text!("no: promised {promised}")),
];

pub(super) fn layout() -> Layout {
    Layout::default()
        .labels(LABELS)
        .quorum(PREPARE, text!("promised {by}"))
        .quorum(ACCEPT, text!("accepted {value}"))
}
