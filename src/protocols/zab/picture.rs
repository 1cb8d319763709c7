//! The diagram layout for Zab: a ring of servers next to their logs, which show each transaction's zxid.

use super::{COMMIT, DISCOVER, SYNC};
use crate::model::picture::{Layout, LogDisplay, MessageLabelTemplate};

const MESSAGE_LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("Notification", text!("vote {leader}")),
    MessageLabelTemplate::new("NEWEPOCH", text!("new epoch {epoch}")),
    MessageLabelTemplate::new("ACKEPOCH", text!("ack epoch {epoch}")),
    MessageLabelTemplate::new("DIFF", text!("diff after {of}:{counter}")),
    MessageLabelTemplate::new("TRUNC", text!("truncate to {of}:{counter}")),
    MessageLabelTemplate::new("PROPOSE", text!("propose {value} · {epoch}:{counter}")),
    MessageLabelTemplate::new("ACK", text!("ack {epoch}:{counter}")),
    MessageLabelTemplate::new("COMMIT", text!("commit {epoch}:{counter}")),
];

pub(super) fn layout() -> Layout {
    Layout::default()
        .labels(MESSAGE_LABELS)
        .takeover(text!("waiting for the servers to elect one and synchronise with it."))
        .logs(LogDisplay::Counters)
        .quorum(DISCOVER, text!("elect a leader"))
        .quorum(SYNC, text!("in sync with {by}"))
        .quorum(COMMIT, text!("acknowledged {value}"))
}
