//! The diagram layout for Raft: a ring of servers next to their logs.

use super::{COMMIT, ELECT};
use crate::model::picture::{Layout, MessageLabelTemplate};

const MESSAGE_LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("RequestVote", text!("vote? term {term}")),
    MessageLabelTemplate::new("VoteGranted", text!("vote")),
    MessageLabelTemplate::new("AppendEntries", text!("append {log}")).with_log("prev_index", 1, "entries"),
    MessageLabelTemplate::new("Appended", text!("ack {matched}")),
    MessageLabelTemplate::new("Rejected", text!("rejected")),
    MessageLabelTemplate::new("InstallSnapshot", text!("snapshot to {last_index}")),
];

pub(crate) fn layout() -> Layout {
    let mut layout = Layout::default();
    layout.has_empty_entries = true;
    layout
        .labels(MESSAGE_LABELS)
        .quorum(ELECT, text!("voted for {by}"))
        .quorum(COMMIT, text!("stored {value}"))
}
