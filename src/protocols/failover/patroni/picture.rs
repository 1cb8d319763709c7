//! The Patroni diagram: the members, and etcd with its lease and sync key.

use super::spec::Mode;
use super::{Node, Patroni, Set};
use crate::failover::config::Config;
use crate::failover::picture as shared;
use crate::model::picture::{Card, Chip, Layout, NodeGroup, NodeShape};
use crate::model::{Arg, Text};

pub(super) fn layout(config: &Config<Set>) -> Layout {
    shared::layout(config)
        .takeover(text!("waiting for a standby to take the lease in etcd, which must expire first."))
        .epoch(text!("timeline"))
        .group(NodeGroup::new(config.controllers, NodeShape::Storage).named(Text::same("etcd")))
}

pub(super) fn fill_card(node: &Patroni, config: &Config<Set>, card: &mut Card) {
    match &node.0 {
        Node::Member(member) => {
            let (among, waits) = member.sync_replication.standbys_to_wait_for(config);
            let chip = match waits {
                true if among == config.servers => Chip::of(0_u32).worded(text!("waits for a standby")),
                true => Chip::of(Arg::Nodes(among)).worded(text!("waits for {0}")),
                false => Chip::of(0_u32).worded(text!("does not wait")).pending(),
            };
            shared::fill_server_card(card, &member.replica, member.replica.primary().map(|_| chip));
            card.mark_as_detail();
            card.refuses_own_promotion = member.is_far_behind(config);
        }
        Node::Store(store) => {
            let keys = store.keys();
            card.row(text!("lease"), keys.leader().map(|leader| Chip::of(leader).coloured(keys.epoch)));
            if config.settings.mode != Mode::Off {
                card.row(text!("sync"), keys.sync_standbys.iter().map(Chip::of));
            }
            card.barred_from_promotion =
                config.servers.minus(keys.lease_contenders(config).and(config.promotable()));
        }
    }
}
