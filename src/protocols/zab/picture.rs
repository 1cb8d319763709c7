//! The diagram layout for Zab: a ring of servers next to their logs, which show each transaction's zxid.

use super::{COMMIT, DISCOVER, SYNC};
use crate::model::picture::{Label, Layout, Logs};

const LABELS: &[Label] = &[
    Label::new("Notification", text!("vote {leader}")),
    Label::new("NEWEPOCH", text!("new epoch {epoch}")),
    Label::new("ACKEPOCH", text!("ack epoch {epoch}")),
    Label::new("DIFF", text!("diff after {of}:{counter}")),
    Label::new("TRUNC", text!("truncate to {of}:{counter}")),
    Label::new("PROPOSE", text!("propose {value} · {epoch}:{counter}")),
    Label::new("ACK", text!("ack {epoch}:{counter}")),
    Label::new("COMMIT", text!("commit {epoch}:{counter}")),
];

pub(super) fn layout() -> Layout {
    Layout::default()
        .labels(LABELS)
        .logs(Logs::Counters)
        .quorum(DISCOVER, text!("elect a leader"))
        .quorum(SYNC, text!("in sync with {by}"))
        .quorum(COMMIT, text!("acknowledged {value}"))
}
