//! The Kafka diagram: the brokers, and the controller with its partition metadata.

use super::{Kafka, Node, Set};
use crate::failover::config::Config;
use crate::failover::picture as shared;
use crate::model::picture::{Card, Chip, Layout, NodeGroup, NodeShape};

pub(super) fn layout(config: &Config<Set>) -> Layout {
    shared::layout(config)
        .takeover(text!("waiting for the controller to appoint a new one."))
        .group(NodeGroup::new(config.controllers, NodeShape::Card).named(text!("Controller")))
}

pub(super) fn fill_card(node: &Kafka, config: &Config<Set>, card: &mut Card) {
    match &node.0 {
        Node::Broker(broker) => {
            shared::fill_server_card(card, &broker.replica, shared::unflushed_chip(&broker.replica));
            card.mark_as_detail();
        }
        Node::Controller(controller) => {
            let partition = controller.partition();
            card.row(text!("field.ISR", "ISR"), partition.isr.iter().map(Chip::of));
            if config.settings.eligible {
                card.row(
                    text!("field.eligible", "eligible"),
                    partition.eligible_leaders.iter().map(Chip::of),
                );
            }
            let leader = partition.leader().map(|leader| Chip::of(leader).coloured(partition.epoch));
            card.row(text!("role.leader", "leader"), leader);
            card.barred_from_promotion = config.servers.minus(partition.successors(config));
        }
    }
}
