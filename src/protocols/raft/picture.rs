//! The diagram layout for Raft: a ring of servers next to their logs.

use super::{COMMIT, ELECT};
use crate::model::picture::{Label, Layout};

const LABELS: &[Label] = &[
    Label::new("RequestVote", text!("vote? term {term}")),
    Label::new("VoteGranted", text!("vote")),
    Label::new("AppendEntries", text!("append {log}")).with_log("prev_index", 1, "entries"),
    Label::new("Appended", text!("ack {matched}")),
    Label::new("Rejected", text!("no match at {prev_index}")),
    Label::new("InstallSnapshot", text!("snapshot to {last_index}")),
];

pub(crate) fn layout() -> Layout {
    Layout::default()
        .labels(LABELS)
        .quorum(ELECT, text!("voted for {by}"))
        .quorum(COMMIT, text!("stored {value}"))
}
