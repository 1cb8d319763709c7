//! Code shared by the Byzantine fault-tolerant protocols: storing signed votes and handling client requests.
//!
//! Signatures are not computed. A vote counts for its sender, and a Byzantine node [cannot
//! change](crate::model::Byzantine::passed_on) a message that relays other nodes' votes or certificates. Client
//! requests also count as signed, so a Byzantine node can forge only [empty
//! blocks](crate::model::Command::empty_block).

crate::model::translations!(crate::byzantine);

mod service;
mod vote_store;

pub(crate) use service::{ClientService, RequestAdmission};
pub(crate) use vote_store::{VoteStore, VoteWithSigners};

use crate::model::picture::{Card, Chip};
use crate::model::{Command, Entry, Index, Log, Op, SignedVote, Text, Weight};
use crate::quorum::Rule;
use std::sync::Arc;

/// The maximum number of entries sent to a lagging node in one message.
const CATCH_UP_ENTRIES_MAX: usize = 64;

/// Returns the smallest weight above a third of the total. Any set of nodes with this weight includes an honest node.
pub(crate) fn more_than_a_third(rule: &Rule) -> Weight {
    Weight(rule.total().0 / 3 + 1)
}

/// The next entries for a node whose log ends at `after`.
pub(crate) fn entries_after(log: &Log, after: Index) -> Arc<[Entry]> {
    log.iter_from(after + 1).take(CATCH_UP_ENTRIES_MAX).copied().collect()
}

/// Returns the diagram chip for the command in a log slot, coloured by its value.
fn entry_chip(slot: Index, command: Command) -> Chip {
    let chip = Chip::of(slot).worded(text!("{0}: {1}"));
    match command.op.value() {
        Some(value) => chip.and(value).coloured(value.colour()),
        None if matches!(command.op, Op::Read { .. } | Op::ReadAt { .. }) => chip.and(text!("read")),
        None => chip.and(command.op.value()),
    }
}

/// Adds a row with a node's last two entries. If the node has voted for a `pending` command, that is the second one.
pub(crate) fn add_last_entries_row(card: &mut Card, log: &Log, pending: Option<SignedVote>) {
    let pending = pending.and_then(|vote| Some(entry_chip(vote.slot, vote.command?).pending()));
    let count = if pending.is_some() { 1 } else { 2 };
    let first = Index(log.last_index().0.saturating_sub(count) + 1);
    let logged =
        first.onward().zip(log.iter_from(first)).map(|(slot, entry)| entry_chip(slot, entry.command));
    card.row(Text::same(""), logged.chain(pending));
}
