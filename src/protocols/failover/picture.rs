//! The part of the diagram that all four systems share: a ring of servers next to their logs.

use super::config::Config;
use super::replica::Replica;
use crate::model::Text;
use crate::model::picture::{Card, Chip, Layout, MessageLabelTemplate, NodeGroup, NodeShape};

const LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("Ship", text!("copy {log}")).with_log("first", 0, "count"),
    MessageLabelTemplate::new("Fetch", text!("have {upto}")),
];

/// Returns the layout of the servers, to which each system adds its controllers.
pub(super) fn layout<S>(config: &Config<S>) -> Layout {
    let mut layout =
        Layout::default().labels(LABELS).group(NodeGroup::new(config.servers, NodeShape::Server));
    layout.has_external_promotion = true;
    layout
}

/// Adds the flushed index and the status row to a server's card.
pub(super) fn fill_server_card<R>(card: &mut Card, replica: &Replica<R>, chip: Option<Chip>) {
    card.flushed_index = Some(replica.disk.flushed_index);
    card.row(Text::same(""), chip);
}

/// Returns a diagram badge with the number of log entries that a power failure would lose, or `None` if all are
/// flushed.
pub(super) fn unflushed_chip<R>(replica: &Replica<R>) -> Option<Chip> {
    let count = replica.disk.log.last_index().since(replica.disk.flushed_index);
    let words = if count == 1 { text!("{0} unflushed entry") } else { text!("{0} unflushed entries") };
    (count > 0).then(|| Chip::of(count).worded(words).pending())
}
