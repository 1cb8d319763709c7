//! The diagram layout for PBFT: a ring of replicas with their latest requests, next to the weighted vote tallies.

use super::{COMMIT, PREPARE, Pbft};
use crate::byzantine::{entry_chip, last_entry_chips};
use crate::model::Text;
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
    let prepared = next.and_then(|vote| Some(entry_chip(vote.slot, vote.command?).pending()));
    card.row(
        Text::same(""),
        last_entry_chips(&node.disk.log, if prepared.is_some() { 1 } else { 2 }).chain(prepared),
    );
}
