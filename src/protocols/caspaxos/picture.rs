//! The CASPaxos diagram: a ring of cards that show the first register's promised and accepted ballots and any
//! pending compare-and-set.

use super::{ACCEPT, CasPaxos, Config, PREPARE};
use crate::model::Ballot;
use crate::model::picture::{Card, Chip, Layout, MessageLabelTemplate};

const LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("Prepare", text!("prepare {ballot}")),
    MessageLabelTemplate::new("Promise", text!("promise {ballot}, had {earlier} · {value}")),
    MessageLabelTemplate::new("Promise", text!("promise {ballot}")),
    MessageLabelTemplate::new("Accept", text!("accept {ballot} · {value}")),
    MessageLabelTemplate::new("Accepted", text!("accepted {ballot}")),
    MessageLabelTemplate::new("Nack", text!("no: promised {promised}")),
];

pub(super) fn layout(config: &Config) -> Layout {
    Layout::cards(config.rule.nodes())
        .labels(LABELS)
        .quorum(PREPARE, text!("promised {by}"))
        .quorum(ACCEPT, text!("accepted from {by}"))
}

pub(super) fn fill_card(node: &CasPaxos, card: &mut Card) {
    let (key, register) = node.disk.registers.iter().next().unzip();
    let promised = register.map(|register| register.promised).filter(|ballot| *ballot != Ballot::ZERO);
    card.row(text!("promised"), promised.map(|ballot| Chip::epoch(ballot).keyed(key)));
    let accepted = register.map(|register| &register.accepted).filter(|state| state.ballot != Ballot::ZERO);
    card.row(text!("accepted"), accepted.map(|state| Chip::epoch(state.ballot).and(state.value)));
    let comparison =
        key.and_then(|key| node.proposer.pending_cas(*key)).map(|(expected, found)| match found {
            Some(found) => Chip::of(expected).and(found.value).worded(text!("{0}, finds {1}")).refused(),
            None => Chip::of(expected).pending(),
        });
    card.row(text!("expects"), comparison);
    card.mark_as_detail();
}
