//! The diagram layout for PBFT: a ring of replicas with their latest requests, next to the weighted vote tallies.

use super::{COMMIT, PREPARE, Pbft};
use crate::byzantine::add_last_entries_row;
use crate::model::picture::{Card, Layout, MessageLabelTemplate};

const LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("ViewChange", text!("view change {view}")),
    MessageLabelTemplate::new("NewView", text!("new view {view}")),
    MessageLabelTemplate::new("Checkpoint", text!("checkpoint {n}")),
];

pub(super) fn layout() -> Layout {
    let layout = Layout::default()
        .labels(LABELS)
        .takeover(text!("the backups wait for a request to time out, and then change the view."));
    layout.quorum(PREPARE, text!("prepares for {value}")).quorum(COMMIT, text!("commits for {value}"))
}

/// Adds the replica's last two requests to its card, counting the next request if it is already prepared.
pub(super) fn fill_card(node: &Pbft, card: &mut Card) {
    let next = node.disk.prepared.get(&(node.last_executed() + 1));
    add_last_entries_row(card, &node.disk.log, next.copied());
}
