//! The diagram layout for primary-backup replication: a ring of servers next to their logs.

use super::ACKNOWLEDGE;
use crate::model::picture::{Layout, MessageLabelTemplate};

const MESSAGE_LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("Ship", text!("replicate {log}")).with_log("first", 0, "count"),
    MessageLabelTemplate::new("Shipped", text!("ack {upto}")),
    MessageLabelTemplate::new("Missing", text!("need {next}")),
];

pub(super) fn layout() -> Layout {
    Layout::default()
        .labels(MESSAGE_LABELS)
        .takeover(text!("waiting for a backup to time out and take over, without a vote."))
        .quorum(ACKNOWLEDGE, text!("stored {value}"))
}
