//! The diagram layout for two-phase commit over Raft: a box for each shard, with its servers, log, register and lock.

use super::mvcc::SnapshotPosition;
use super::{Config, Server};
use crate::machines::Shard;
use crate::model::mvcc::CommittedVersion;
use crate::model::picture::{Card, Chip, GroupFrame, Layout, MessageLabelTemplate, NodeGroup, NodeShape};
use crate::model::{Key, Op};
use std::collections::BTreeMap;

const MESSAGE_LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("Prepare", text!("prepare T{tx} · {value}")),
    MessageLabelTemplate::new("Prepared", text!("vote yes")),
    MessageLabelTemplate::new("Refused", text!("vote no")),
    MessageLabelTemplate::new("Commit", text!("commit T{tx}")),
    MessageLabelTemplate::new("Abort", text!("abort T{tx}")),
    MessageLabelTemplate::new("Inquire", text!("outcome of T{tx}?")),
];

pub(super) fn layout(config: &Config) -> Layout {
    let shards =
        (0..=u8::MAX).map(|place| config.shard_replicas(place)).take_while(|nodes| !nodes.is_empty());
    shards.fold(crate::raft::picture::layout().labels(MESSAGE_LABELS), |layout, nodes| {
        let shard = NodeGroup::new(nodes, NodeShape::Server).framed(GroupFrame::Replicated);
        layout.group(shard.titled(text!("shard {key}")).named(text!("{KEY}{n}")))
    })
}

/// Adds the shard's data and lock to the card that shows a server's state in the diagram. `last` is the server's
/// most recently committed operation.
pub(super) fn fill_card(shard: &Shard, last: Option<Op>, card: &mut Card) {
    let pair = text!("{0} = {1}");
    let stored = shard.stored().iter().take(2).map(|own| Chip::of(own.key).and(own.value).worded(pair));
    card.row(text!("data"), stored);
    let locked = shard.prepared().iter().find_map(|tx| {
        let key = tx.keys.into_iter().flatten().next()?;
        let chip = Chip::of(key).and(tx.command.op.value()).and(tx.id).pending();
        Some(chip.worded(text!("{0} = {1} by T{2}, in doubt")))
    });
    if let (None, Some(Op::End { tx, commit: false, .. })) = (&locked, last)
        && shard.partition().coordinates(tx)
    {
        card.row(
            text!("coordinator"),
            [Chip::of(tx).worded(text!("no commit record: abort T{0}")).refused()],
        );
    } else {
        card.row(text!("locked"), locked);
    }
}

/// How many of a register's most recent versions are shown.
const VERSIONS_SHOWN: usize = 2;
/// The colour index for a snapshot and the versions that it reads. Term 4 has the same colour, but few runs reach
/// that term.
const SNAPSHOT_COLOUR: u32 = 4;

/// Replaces the registers on a card with their versions, oldest first, and marks the last snapshot with a line. If
/// `reads_latest` is set, the label says that there is no snapshot.
pub(super) fn add_version_rows(
    server: &Server,
    cuts: &BTreeMap<Key, SnapshotPosition>,
    reads_latest: bool,
    card: &mut Card,
) {
    let Server { versions, .. } = server;
    let first = Key(server.shard_placement().place);
    let others = versions.version_chains.keys().copied().filter(|key| *key != first);
    let rest = card.rows.split_off(1);
    card.rows.clear();
    let marked = |chip: Chip| if reads_latest { chip.refused() } else { chip.coloured(SNAPSHOT_COLOUR) };
    for key in [first].into_iter().chain(others.take(1)) {
        let chain = versions.version_chains.get(&key).map_or(&[][..], Vec::as_slice);
        let hidden = chain.len().saturating_sub(VERSIONS_SHOWN);
        let before = |cut: &SnapshotPosition| {
            cut.visible_versions.or_else(|| Some(versions.read(key, cut.timestamp)?.number)).unwrap_or(0)
                as usize
        };
        // A line that has moved out of sight is not drawn.
        let cut = cuts.get(&key).filter(|cut| before(cut) >= hidden);
        let hidden = cut.map_or(hidden, |cut| hidden.min(before(cut).saturating_sub(1)));
        // The shard is named after its first register.
        let words = if key == first { text!("{0} @{1}") } else { text!("{2}={0} @{1}") };
        let chip = |own: &CommittedVersion| {
            let chip = Chip::of(own.value).and(own.commit_timestamp_ms).and(key).worded(words);
            if cut.is_some_and(|cut| cut.visible_versions == Some(own.number)) { marked(chip) } else { chip }
        };
        card.row(text!("versions"), chain[hidden..].iter().map(chip));
        if let Some((cut, row)) = cut.zip(card.rows.last_mut()) {
            let words = if reads_latest { text!("latest, no snapshot") } else { text!("snapshot @{0}") };
            let line = marked(Chip::of(cut.timestamp).worded(words));
            row.chips.insert(
                before(cut) - hidden,
                if cut.visible_versions.is_some() { line } else { line.pending() },
            );
            row.snapshot_chip_index = Some(before(cut) - hidden);
        }
    }
    card.rows.extend(rest);
}
