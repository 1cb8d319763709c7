//! The diagram layout for the version-vector store: the first key's replicas with their versions, and the fallback
//! nodes with their hints.

use super::{Config, READ, VersionStore, WRITE};
use crate::model::picture::{
    Card, Chip, GroupArrangement, Layout, MessageLabelTemplate, NodeGroup, NodeShape,
};
use crate::model::{Arg, Key, NodeSet, Text, Version};

const MESSAGE_LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("Get", text!("get")),
    MessageLabelTemplate::new("Got", text!("has {count} versions")),
    MessageLabelTemplate::new("Put", text!("put {value}")),
    MessageLabelTemplate::new("HandOff", text!("hinted handoff: {value}")),
    MessageLabelTemplate::new("Repair", text!("read repair: {value}")),
    MessageLabelTemplate::new("Sync", text!("anti-entropy: {value}")),
];

fn replicas(config: &Config) -> NodeSet {
    config.ring.of(Key(0)).keepers.iter().copied().collect()
}

pub(super) fn layout(config: &Config) -> Layout {
    let replicas = NodeGroup::new(replicas(config), NodeShape::Card).placed(GroupArrangement::Ring);
    let mut layout = Layout::default();
    let votes = |key: u8| {
        let own = config.preference_list(Key(key));
        own.rule.weight(own.keepers.iter().copied().collect())
    };
    // Each key has its own voters, and a fallback node has the weight of the owner that it stands in for.
    layout.has_plain_sides =
        config.settings.sloppy || config.preference_list(Key(0)).keepers.len() < config.node_count;
    layout.copies = (0..=u8::MAX).all(|key| votes(key) == votes(0)).then(|| votes(0));
    layout
        .group(replicas.titled(text!("replicas of x")))
        .group(NodeGroup::new(NodeSet::full(config.node_count), NodeShape::Card).titled(text!("fallbacks")))
        .labels(MESSAGE_LABELS)
        .quorum(READ, text!("replied to {by}"))
        .quorum(WRITE, text!("stored for {by}"))
}

pub(super) fn fill_card(node: &VersionStore, config: &Config, card: &mut Card) {
    let disk = &node.replica.disk;
    let chips = |version: &Version| {
        let order = if config.is_last_writer_wins() {
            Chip::of(Arg::Wide(version.at / 1_000)).worded(text!("@{0}"))
        } else {
            Chip::of(Arg::vector(&version.clock())).worded(text!("[{0}]"))
        };
        [Chip::of(version.value).coloured(version.event), order]
    };
    let versions: Vec<&Version> = disk.copies.iter().filter(|version| version.key == Key(0)).collect();
    for version in versions.iter().take(2) {
        card.row(Text::same(""), chips(version));
    }
    if let Some((owner, version)) = disk.held.iter().rfind(|(_, version)| version.key == Key(0)) {
        let hint = Chip::of(version.value).and(*owner).worded(text!("{0} for {1}"));
        card.row(text!("hint"), [hint.coloured(version.event).pending()]);
    } else if versions.len() > 2 {
        card.row(text!("more siblings"), [Chip::of(versions.len() as u32 - 2)]);
    }
    while card.rows.len() < 2 {
        card.row(Text::same(""), None);
    }
}
