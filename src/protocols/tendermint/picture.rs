//! The diagram layout for Tendermint: a ring of validators with their latest blocks, next to the stake tallies.

use super::{PRECOMMIT, PREVOTE, Tendermint};
use crate::byzantine::{entry_chip, last_entry_chips};
use crate::model::Text;
use crate::model::picture::{Card, Layout};

pub(super) fn layout() -> Layout {
    Layout::default()
        .quorum(PREVOTE, text!("prevotes for {value}"))
        .quorum(PRECOMMIT, text!("precommits for {value}"))
}

/// Adds the validator's last two blocks to its card, counting its locked block if it has one.
pub(super) fn fill_card(node: &Tendermint, card: &mut Card) {
    let locked = node.lock.and_then(|lock| Some(entry_chip(lock.slot, lock.command?).pending()));
    card.row(
        Text::same(""),
        last_entry_chips(&node.disk.log, if locked.is_some() { 1 } else { 2 }).chain(locked),
    );
}
