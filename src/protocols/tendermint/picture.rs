//! The diagram layout for Tendermint: a ring of validators with their latest blocks, next to the stake tallies.

use super::{PRECOMMIT, PREVOTE, Tendermint};
use crate::byzantine::add_last_entries_row;
use crate::model::picture::{Card, Layout};

pub(super) fn layout() -> Layout {
    Layout::default()
        .quorum(PREVOTE, text!("prevotes for {value}"))
        .quorum(PRECOMMIT, text!("precommits for {value}"))
}

/// Adds the validator's last two blocks to its card, counting its locked block if it has one.
pub(super) fn fill_card(node: &Tendermint, card: &mut Card) {
    add_last_entries_row(card, &node.disk.log, node.lock);
}
