//! The diagram layout for Multi-Paxos: a ring of servers next to their logs, which may have gaps.

use super::{ACCEPT, PREPARE};
use crate::model::picture::{Layout, MessageLabelTemplate};

const LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("Prepare", text!("prepare {ballot}, slots {first}…")),
    MessageLabelTemplate::new("Promise", text!("promise {ballot}, had {slots}")),
    MessageLabelTemplate::new("Promise", text!("promise {ballot}")),
    MessageLabelTemplate::new("Accept", text!("accept {value} in slot {slot}")),
    MessageLabelTemplate::new("Accepted", text!("accepted slot {slot}")),
    MessageLabelTemplate::new("Nack", text!("no: promised {promised}")),
];

pub(super) fn layout() -> Layout {
    let mut layout = Layout::default();
    layout.has_empty_entries = true;
    layout.labels(LABELS).quorum(PREPARE, text!("promised {by}")).quorum(ACCEPT, text!("accepted {value}"))
}
