//! The Patroni diagram: the members, and etcd with its lease and sync key.

use super::spec::Mode;
use super::{Node, Patroni, Set};
use crate::failover::config::Config;
use crate::failover::picture as shared;
use crate::model::picture::{Body, Card, Chip, Group, Layout};
use crate::model::{Arg, Text};

pub(super) fn layout(config: &Config<Set>) -> Layout {
    shared::layout(config)
        .epoch(text!("timeline"))
        .group(Group::new(config.controllers, Body::Storage).named(Text::same("etcd")))
}

pub(super) fn card(node: &Patroni, config: &Config<Set>, card: &mut Card) {
    match &node.0 {
        Node::Member(member) => {
            let (among, waits) = member.synchronous.acknowledgers(config);
            let chip = match waits {
                true if among == config.servers => Chip::of(0_u32).worded(text!("waits for a standby")),
                true => Chip::of(Arg::Nodes(among)).worded(text!("waits for {0}")),
                false => Chip::of(0_u32).worded(text!("does not wait")).pending(),
            };
            shared::state(card, &member.replica, member.replica.primary().map(|_| chip));
            card.bars_itself = member.is_far_behind(config);
        }
        Node::Store(store) => {
            let keys = store.keys();
            card.row(text!("lease"), keys.leader().map(|leader| Chip::of(leader).coloured(keys.epoch)));
            if config.set.mode != Mode::Off {
                card.row(text!("sync"), keys.standbys.iter().map(Chip::of));
            }
            card.barred = config.servers.minus(keys.rivals(config).and(config.promotable()));
        }
    }
}
