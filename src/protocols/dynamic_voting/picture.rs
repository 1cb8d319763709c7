//! The dynamic voting diagram: a ring of cards, each showing its node's last primary component.

use super::component::{Component, ComponentVotes, NotPrimaryReason};
use super::{Config, DynamicVoting, FormationStage};
use crate::model::picture::{Card, Chip, Layout, LogDisplay, MessageLabelTemplate};
use crate::model::{Key, NodeSet};

/// The maximum number of members that a card lists by name.
const NAMED_MEMBERS_MAX: usize = 2;

const LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("Attempt", text!("attempt: {votes} of {total}")),
    MessageLabelTemplate::new("Replicate", text!("store {log}")).with_log("first", 0, "count"),
];

pub(super) fn layout(config: &Config) -> Layout {
    let mut layout = Layout::cards(config.electorate.all_nodes().len())
        .labels(LABELS)
        .logs(LogDisplay::Hidden)
        .takeover(text!("waiting for a majority of the last group to form a new one."));
    layout.tie_breaking_voter_count = config.electorate.tie_breaking_node_count();
    layout
}

pub(super) fn fill_card(node: &DynamicVoting, config: &Config, card: &mut Card) {
    let (history, electorate) = (&node.store.disk.history, &config.electorate);
    if electorate.weights().iter().any(|weight| *weight != 1) {
        card.row(text!("own votes"), Some(Chip::of(electorate.weight(NodeSet::only(node.detector.me())))));
    }
    card.row(text!("group"), Some(members_chip(&history.last_primary)));
    card.row(text!("attempt"), history.attempts.last().map(|attempt| members_chip(attempt).pending()));
    card.mark_as_detail();
    let so_far =
        |present: NodeSet| votes_chip(electorate.count_votes(&history.last_primary, present)).pending();
    let (label, chip) = match node.membership.map(|seat| (seat.stage, seat.members)) {
        None => (text!("reachable votes"), so_far(node.detector.reachable_nodes())),
        Some((FormationStage::Reported | FormationStage::Refused(NotPrimaryReason::StaleData), present)) => {
            (text!("votes"), so_far(present))
        }
        Some((FormationStage::Attempted(count), _)) => (text!("votes"), votes_chip(count).pending()),
        Some((FormationStage::Refused(NotPrimaryReason::NoMajority(count)), _)) => {
            (text!("votes"), votes_chip(count).refused())
        }
        Some((FormationStage::Refused(NotPrimaryReason::NoMajorityOfAttempt(count)), _)) => {
            (text!("attempt votes"), votes_chip(count).refused())
        }
        Some((FormationStage::Formed(count), _)) => {
            (text!("votes"), votes_chip(count).coloured(history.last_primary.epoch))
        }
    };
    card.row(label, Some(chip));
    let value = node.store.kv.get(Key(0)).map(Chip::of);
    card.row(text!("value"), if node.store.holds_data { value } else { Some(Chip::of(text!("no data"))) });
    card.mark_as_detail();
}

fn members_chip(component: &Component) -> Chip {
    let staying = component.remaining_members();
    let chip = match staying.len() {
        1..=NAMED_MEMBERS_MAX => Chip::of(staying),
        count => Chip::of(count as u32).worded(text!("{0} nodes")),
    };
    chip.coloured(component.epoch)
}

fn votes_chip(count: ComponentVotes) -> Chip {
    Chip::of(count.votes).and(count.total).worded(text!("{0} of {1}"))
}
