//! The diagram layout for Paxos: cards for the proposers and acceptors, and the chosen value.

use super::{ACCEPT, Config, PREPARE, Paxos};
use crate::model::picture::{Card, Chip, Layout, MessageLabelTemplate, NodeGroup, NodeShape};
use crate::model::{Ballot, NodeSet};

const LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("Prepare", text!("prepare {ballot}")),
    MessageLabelTemplate::new("Promise", text!("promise {ballot}, had {earlier} · {value}")),
    MessageLabelTemplate::new("Promise", text!("promise {ballot}")),
    MessageLabelTemplate::new("Accept", text!("accept {ballot} · {value}")),
    MessageLabelTemplate::new("Accepted", text!("accepted {ballot} · {value}")),
    MessageLabelTemplate::new("Nack", text!("no: promised {promised}")),
];

/// Returns the layout, which groups proposers and acceptors separately unless a node has both roles.
pub(super) fn layout(config: &Config) -> Layout {
    let nodes = config.rule.nodes();
    let cards = |nodes, title| NodeGroup::new(nodes, NodeShape::Card).titled(title);
    let layout = if config.proposers.and(config.acceptors).is_empty() {
        Layout::default()
            .group(cards(config.proposers, text!("proposers")).named(text!("P{n}")))
            .group(cards(config.acceptors, text!("acceptors")).named(text!("A{n}")))
            .group(cards(NodeSet::full(nodes), text!("learners")))
    } else {
        Layout::cards(nodes)
    };
    layout
        .labels(LABELS)
        .choosing(ACCEPT)
        .quorum(PREPARE, text!("promised {by}"))
        .quorum(ACCEPT, text!("accepted {value}"))
}

pub(super) fn fill_card(node: &Paxos, config: &Config, card: &mut Card) {
    let Paxos { me, acceptor, proposer, learner } = node;
    let (proposes, accepts) = (config.proposers.contains(*me), config.acceptors.contains(*me));
    let (proposed, wanted) = (proposer.proposed(), proposer.own_value());
    let adopts = wanted.is_some() && proposed.is_some_and(|(_, command)| command.op.value() != wanted);
    if proposes && !accepts {
        let chip = wanted.map(Chip::of).map(if adopts { Chip::refused } else { Chip::pending });
        card.row(text!("wants"), chip);
        card.row(text!("ballot"), proposer.ballot().map(Chip::epoch));
    }
    if accepts {
        let promised = Some(acceptor.promised()).filter(|ballot| *ballot != Ballot::ZERO);
        card.row(text!("promised"), promised.map(Chip::epoch));
        let accepted =
            acceptor.accepted().map(|(ballot, command)| Chip::epoch(ballot).and(command.op.value()));
        card.row(text!("accepted"), accepted);
    }
    match learner.decided().filter(|_| proposes || !accepts) {
        Some(command) => card.row(text!("learned"), [Chip::of(command.op.value())]),
        None if proposes => {
            let chip = proposed.map(|(ballot, command)| Chip::of(command.op.value()).coloured(ballot));
            match adopts {
                true => card.row(text!("adopts"), chip),
                false => card.row(text!("proposes"), chip.map(Chip::pending)),
            }
        }
        None if !accepts => card.row(text!("learned"), None),
        None => {}
    }
}
