//! The picture of two-phase commit over Raft: a box for each shard, with its servers, log, register and lock.

use super::Config;
use crate::machines::Shard;
use crate::model::Op;
use crate::model::picture::{Body, Card, Chip, Frame, Group, Label, Layout};

const LABELS: &[Label] = &[
    Label::new("Prepare", text!("prepare T{tx} · {value}")),
    Label::new("Prepared", text!("vote yes")),
    Label::new("Refused", text!("vote no")),
    Label::new("Commit", text!("commit T{tx}")),
    Label::new("Abort", text!("abort T{tx}")),
    Label::new("Inquire", text!("outcome of T{tx}?")),
];

pub(super) fn layout(config: &Config) -> Layout {
    let shards = (0..=u8::MAX).map(|place| config.group(place)).take_while(|nodes| !nodes.is_empty());
    shards.fold(crate::raft::picture::layout().labels(LABELS), |layout, nodes| {
        let shard = Group::new(nodes, Body::Server).framed(Frame::Replicated);
        layout.group(shard.titled(text!("shard {key}")).named(text!("{KEY}{n}")))
    })
}

/// `last` is the operation that the server has committed last.
pub(super) fn card(shard: &Shard, last: Option<Op>, card: &mut Card) {
    let pair = text!("{0} = {1}");
    let stored = shard.stored().iter().take(2).map(|own| Chip::of(own.key).and(own.value).worded(pair));
    card.row(text!("holds"), stored);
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
