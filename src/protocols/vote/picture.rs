//! The diagram layout for the weighted vote: a ring of voters, each showing its vote and the outcome if known.

use super::{Config, DECIDE, Vote};
use crate::model::picture::{Card, Chip, Layout, MessageLabelTemplate};

const MESSAGE_LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("Ask", text!("{value}?")),
    MessageLabelTemplate::new("Carried", text!("“{value}” passed")),
    MessageLabelTemplate::new("Rejected", text!("“{value}” rejected")),
];

pub(super) fn layout(config: &Config) -> Layout {
    Layout::cards(config.rule.nodes()).labels(MESSAGE_LABELS).quorum(DECIDE, text!("voted yes"))
}

pub(super) fn fill_card(node: &Vote, config: &Config, card: &mut Card) {
    let voted = node.voter.disk.voted;
    let last = node.voter.last_outcome();
    let vote = if config.nodes_voting_no.contains(node.me) {
        Some(Chip::of(text!("opinion.against", "no")).refused())
    } else {
        voted.map(|(motion, _)| Chip::of(text!("opinion.for", "yes")).coloured(motion))
    };
    card.row(text!("vote"), vote);
    let outcome = match (voted.filter(|_| node.voter.latest_in_doubt().is_some()), last) {
        (Some((motion, _)), _) => {
            let record = node.voter.disk.motions.get(motion);
            record.map(|record| Chip::of(record.command.op.value()).coloured(motion).pending())
        }
        (None, Some(last)) if last.carried => Some(Chip::of(last.command.op.value()).coloured(last.motion)),
        (None, last) => last.map(|last| Chip::of(last.command.op.value()).refused()),
    };
    card.row(text!("motion"), outcome);
}
