//! The MySQL diagram, in which each source shows whether it waits for replicas.

use super::{MySql, Set};
use crate::failover::config::Config;
use crate::failover::picture as shared;
use crate::model::Text;
use crate::model::picture::{Card, Chip, Layout};

pub(super) fn layout(config: &Config<Set>) -> Layout {
    // MySQL has no epochs to show.
    shared::layout(config)
        .takeover(text!("waiting for an operator to promote a replica."))
        .epoch(Text::same(""))
}

pub(super) fn fill_card(node: &MySql, config: &Config<Set>, card: &mut Card) {
    let errant = node.replica.disk.errant_entries.len() as u32;
    let chip = match node.replica.primary() {
        None => (errant > 0).then(|| Chip::of(errant).worded(text!("{0} errant")).refused()),
        Some(_) if node.is_semi_sync_active(&config.settings) => {
            Some(Chip::of(config.settings.replicas).worded(text!("waits for {0}")))
        }
        Some(_) => Some(Chip::of(0_u32).worded(text!("does not wait")).pending()),
    };
    shared::fill_server_card(card, &node.replica, chip);
}
