//! The ABD diagram: a ring of replicas, each showing the tag and value of its first register and its current operation.

use super::{Abd, Config, READ, WRITE};
use crate::model::picture::{Card, Chip, Layout, MessageLabelTemplate};

const LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("Query", text!("query")),
    MessageLabelTemplate::new("Answer", text!("has {tag} · {value}")),
    MessageLabelTemplate::new("Store", text!("store {tag} · {value}")),
    MessageLabelTemplate::new("Stored", text!("ack {tag}")),
];

pub(super) fn layout(config: &Config) -> Layout {
    Layout::cards(config.rule.nodes())
        .labels(LABELS)
        .quorum(READ, text!("phase 1: replied to {by}"))
        .quorum(WRITE, text!("phase 2: stored for {by}"))
}

pub(super) fn fill_card(node: &Abd, card: &mut Card) {
    let (key, held) = node.disk.registers.iter().find(|(_, held)| held.value.is_some()).unzip();
    card.row(text!("tag"), held.map(|held| Chip::epoch(held.tag)));
    card.row(text!("value"), held.map(|held| Chip::of(held.value).coloured(held.tag).keyed(key)));
    let (label, chip) = match node.operations.first_pending() {
        None => (text!("operation"), None),
        Some((_, Some(value), _)) => (text!("writes"), Some(Chip::of(value))),
        Some((key, None, None)) => (text!("reads"), Some(Chip::of(key))),
        Some((_, None, Some(found))) => {
            (text!("writes back"), Some(Chip::of(found.value).coloured(found.tag)))
        }
    };
    card.row(label, chip.map(Chip::pending));
}
