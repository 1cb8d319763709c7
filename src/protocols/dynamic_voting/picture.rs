//! The dynamic voting diagram: a ring of cards, each showing its node's last primary component.

use super::component::{Component, Count, Lack};
use super::{Config, DynamicVoting, Stage};
use crate::model::picture::{Card, Chip, Label, Layout, Logs};
use crate::model::{Key, NodeSet};

/// The maximum number of members that a card lists by name.
const NAMED_MAX: usize = 2;

const LABELS: &[Label] = &[
    Label::new("Attempt", text!("attempt: {votes} of {total}")),
    Label::new("Replicate", text!("store {log}")).with_log("first", 0, "count"),
];

pub(super) fn layout(config: &Config) -> Layout {
    let mut layout = Layout::cards(config.electorate.all().len()).labels(LABELS).logs(Logs::Hidden);
    layout.tie_breakers = config.electorate.tie_breakers();
    layout
}

pub(super) fn card(node: &DynamicVoting, config: &Config, card: &mut Card) {
    let (history, electorate) = (&node.store.disk.history, &config.electorate);
    if electorate.weights().iter().any(|weight| *weight != 1) {
        card.row(text!("own votes"), Some(Chip::of(electorate.weight(NodeSet::only(node.detector.me())))));
    }
    card.row(text!("group"), Some(members(&history.last)));
    card.row(text!("attempt"), history.attempts.last().map(|attempt| members(attempt).pending()));
    let so_far = |present: NodeSet| votes(electorate.count(&history.last, present)).pending();
    let (label, chip) = match node.seat.map(|seat| (seat.stage, seat.members)) {
        None => (text!("reachable votes"), so_far(node.detector.reach())),
        Some((Stage::Reported | Stage::Refused(Lack::Data), present)) => (text!("votes"), so_far(present)),
        Some((Stage::Attempted(count), _)) => (text!("votes"), votes(count).pending()),
        Some((Stage::Refused(Lack::Votes(count)), _)) => (text!("votes"), votes(count).refused()),
        Some((Stage::Refused(Lack::VotesOfAttempt(count)), _)) => {
            (text!("attempt votes"), votes(count).refused())
        }
        Some((Stage::Formed(count), _)) => (text!("votes"), votes(count).coloured(history.last.epoch)),
    };
    card.row(label, Some(chip));
    let value = node.store.kv.get(Key(0)).map(Chip::of);
    card.row(text!("value"), if node.store.holds_data { value } else { Some(Chip::of(text!("no data"))) });
}

fn members(component: &Component) -> Chip {
    let staying = component.staying();
    let chip = match staying.len() {
        1..=NAMED_MAX => Chip::of(staying),
        count => Chip::of(count as u32).worded(text!("{0} nodes")),
    };
    chip.coloured(component.epoch)
}

fn votes(count: Count) -> Chip {
    Chip::of(count.votes).and(count.total).worded(text!("{0} of {1}"))
}
