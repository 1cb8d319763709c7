//! The diagram layout for primary-backup replication: a ring of servers next to their logs.

use super::ACKNOWLEDGE;
use crate::model::picture::{Label, Layout};

const LABELS: &[Label] = &[
    Label::new("Ship", text!("replicate {log}")).with_log("first", 0, "count"),
    Label::new("Shipped", text!("ack {upto}")),
    Label::new("Missing", text!("need {next}")),
];

pub(super) fn layout() -> Layout {
    Layout::default().labels(LABELS).quorum(ACKNOWLEDGE, text!("stored {value}"))
}
