//! The Redis diagram: the servers, and a card for each sentinel that shows which primary it monitors.

use super::{Node, Redis, Set};
use crate::failover::config::Config;
use crate::failover::picture as shared;
use crate::model::LocalTime;
use crate::model::picture::{Card, Chip, Layout, NodeGroup, NodeShape};

pub(super) fn layout(config: &Config<Set>) -> Layout {
    shared::layout(config)
        .takeover(text!("waiting for the sentinels to agree that it is down and promote a replica."))
        .group(NodeGroup::new(config.controllers, NodeShape::Card).named(text!("Sentinel {n}")))
}

pub(super) fn fill_card(node: &Redis, config: &Config<Set>, now: LocalTime, card: &mut Card) {
    match &node.0 {
        Node::Server(server) => {
            let is_at_risk = !config.settings.appendonly && server.primary().is_some();
            shared::fill_server_card(card, server, shared::unflushed_chip(server).filter(|_| is_at_risk));
            card.mark_as_detail();
        }
        Node::Sentinel(sentinel) => {
            let primary =
                Chip::of(sentinel.primary_and_epoch().node()).coloured(sentinel.primary_and_epoch());
            let chip = if sentinel.suspects_primary() {
                primary.worded(text!("{0} down")).refused()
            } else {
                primary
            };
            card.row(text!("role.primary", "primary"), [chip]);
            card.promotion_quorum_size = config.settings.quorum as usize;
            card.barred_from_promotion = config
                .servers
                .iter()
                .filter(|server| sentinel.is_ineligible_for_promotion(*server, config, now))
                .collect();
        }
    }
}
