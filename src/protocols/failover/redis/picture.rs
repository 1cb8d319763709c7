//! The Redis diagram: the servers, and a card for each sentinel that shows which primary it monitors.

use super::{Node, Redis, Set};
use crate::failover::config::Config;
use crate::failover::picture as shared;
use crate::model::LocalTime;
use crate::model::picture::{Body, Card, Chip, Group, Layout};

pub(super) fn layout(config: &Config<Set>) -> Layout {
    shared::layout(config).group(Group::new(config.controllers, Body::Card).named(text!("Sentinel {n}")))
}

pub(super) fn card(node: &Redis, config: &Config<Set>, now: LocalTime, card: &mut Card) {
    match &node.0 {
        Node::Server(server) => shared::state(
            card,
            server,
            shared::unflushed(server).filter(|_| !config.set.appendonly && server.primary().is_some()),
        ),
        Node::Sentinel(sentinel) => {
            let primary = Chip::of(sentinel.config().node()).coloured(sentinel.config());
            let chip =
                if sentinel.suspects() { primary.worded(text!("{0} down")).refused() } else { primary };
            card.row(text!("role.primary", "primary"), [chip]);
            card.quorum = config.set.quorum as usize;
            card.barred =
                config.servers.iter().filter(|server| sentinel.bars(*server, config, now)).collect();
        }
    }
}
