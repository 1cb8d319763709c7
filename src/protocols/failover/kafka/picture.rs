//! The Kafka diagram: the brokers, and the controller with its partition metadata.

use super::{Kafka, Node, Set};
use crate::failover::config::Config;
use crate::failover::picture as shared;
use crate::model::picture::{Body, Card, Chip, Group, Layout};

pub(super) fn layout(config: &Config<Set>) -> Layout {
    shared::layout(config).group(Group::new(config.controllers, Body::Card).named(text!("Controller")))
}

pub(super) fn card(node: &Kafka, config: &Config<Set>, card: &mut Card) {
    match &node.0 {
        Node::Broker(broker) => shared::state(card, &broker.replica, shared::unflushed(&broker.replica)),
        Node::Controller(controller) => {
            let partition = controller.partition();
            card.row(text!("field.ISR", "ISR"), partition.isr.iter().map(Chip::of));
            if config.set.eligible {
                card.row(text!("field.eligible", "eligible"), partition.eligible.iter().map(Chip::of));
            }
            let leader = partition.leader().map(|leader| Chip::of(leader).coloured(partition.epoch));
            card.row(text!("role.leader", "leader"), leader);
            card.barred = config.servers.minus(partition.successors(config));
        }
    }
}
