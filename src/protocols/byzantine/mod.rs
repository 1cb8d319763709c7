//! What the protocols that tolerate liars share: the signed votes that a node holds, and its service to clients.
//!
//! No signature is computed. A vote counts for the node that sent it, and a message that passes on the votes or
//! certificates of others is one that a liar [cannot change](crate::model::Byzantine::passed_on). A client's request is
//! signed as well, so a liar can make up only [empty blocks](crate::model::Command::empty_block).

crate::model::translations!(crate::byzantine);

mod book;
mod service;

pub(crate) use book::{Book, Tally};
pub(crate) use service::{Heard, Service};

use crate::model::picture::Chip;
use crate::model::{Command, Entry, Index, Log, Op, Weight};
use crate::quorum::Rule;
use std::sync::Arc;

/// The most entries that one message hands to a node that is behind.
const CATCH_UP_MAX: usize = 64;

/// The least weight that is more than a third: nodes with that much include an honest one.
pub(crate) fn more_than_a_third(rule: &Rule) -> Weight {
    Weight(rule.total().0 / 3 + 1)
}

/// The next entries for a node whose log ends at `after`.
pub(crate) fn entries_after(log: &Log, after: Index) -> Arc<[Entry]> {
    log.iter_from(after + 1).take(CATCH_UP_MAX).copied().collect()
}

/// The chip of a command at a place of the log, in the colour of its value.
pub(crate) fn chip(slot: Index, command: Command) -> Chip {
    let chip = Chip::of(slot).worded(text!("{0}: {1}"));
    match command.op.value() {
        Some(value) => chip.and(value).coloured(value.colour()),
        None if matches!(command.op, Op::Read { .. } | Op::ReadAt { .. }) => chip.and(text!("read")),
        None => chip.and(command.op.value()),
    }
}

/// The chips of the last entries of a log.
pub(crate) fn last_chips(log: &Log, count: u32) -> impl Iterator<Item = Chip> {
    let first = Index(log.last_index().0.saturating_sub(count) + 1);
    first.onward().zip(log.iter_from(first)).map(|(slot, entry)| chip(slot, entry.command))
}
