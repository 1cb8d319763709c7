//! The atomic commit diagram. It shows each participant's stage, register and lock, and the coordinator or the
//! acceptors.

use super::config::Kind;
use super::node::Node;
use super::{ACCEPT, Config, PREPARE};
use crate::model::picture::{Body, Card, Chip, Group, Label, Layout};
use crate::model::{Arg, Key, NodeSet, Packed as _};

const LABELS: &[Label] = &[
    Label::new("BeginCommit", text!("begin T{tx} · {value}")),
    Label::new("Prepare", text!("prepare T{tx} · {value}")),
    Label::new("Prepared", text!("vote yes")),
    Label::new("Refused", text!("vote no")),
    Label::new("PreCommit", text!("pre-commit T{tx}")),
    Label::new("Commit", text!("commit T{tx}")),
    Label::new("Abort", text!("abort T{tx}")),
    Label::new("Inquire", text!("outcome of T{tx}?")),
    Label::new("StateReq", text!("state of T{tx}?")),
    Label::new("Phase1a", text!("1a: votes on T{tx}?")),
    Label::new("Phase1b", text!("1b: has {votes} votes")),
];

const OVER: &[&str] = &["committed", "aborted"];
const TWO_PHASES: &[&[&str]] = &[&["working"], &["in-doubt", "taking-over", "coordinating"], OVER];
const THREE_PHASES: &[&[&str]] = &[&["working"], &["in-doubt"], &["pre-committed"], OVER];

pub(super) fn layout(config: &Config) -> Layout {
    let steps = if config.kind == Kind::ThreePhase { THREE_PHASES } else { TWO_PHASES };
    let participants = Group::new(config.managers, Body::Card).titled(text!("participants"));
    let (layout, participants) = (Layout::default().labels(LABELS), participants.stepping(steps));
    match config.kind {
        Kind::TwoPhase | Kind::ThreePhase => {
            let coordinator = Group::new(NodeSet::only(config.first()).minus(config.managers), Body::Card);
            layout.group(coordinator.named(text!("Coordinator"))).group(participants).unanimous()
        }
        Kind::Paxos => {
            let acceptors = Group::new(config.acceptors, Body::Card).titled(text!("acceptors"));
            layout
                .group(participants)
                .group(acceptors.named(text!("A{n}")))
                .quorum(PREPARE, text!("promised {by}"))
                .quorum(ACCEPT, text!("accepted the votes"))
        }
    }
}

pub(super) fn card(node: &Node, config: &Config, card: &mut Card) {
    let (me, disk) = (node.site.me, &node.site.disk);
    let outcome = node.site.last.map(|(tx, commit)| match commit {
        true => Chip::epoch(tx).worded(text!("commit T{0}")),
        false => Chip::of(tx).worded(text!("abort T{0}")).refused(),
    });
    if config.managers.contains(me) {
        let pair = |key: Key, value: u32| {
            Chip::of(key).and(Arg::Packed(crate::model::ArgKind::Value, value)).worded(text!("{0} = {1}"))
        };
        card.row(text!("data"), disk.stored.first().map(|own| pair(own.key, own.value.pack())));
        let locked = disk.prepared.iter().find_map(|tx| {
            let key = tx.keys.into_iter().flatten().next()?;
            Some(pair(key, tx.command.op.value().pack()).coloured(tx.id).pending())
        });
        card.row(text!("locked"), locked);
        if config.kind == Kind::ThreePhase {
            let replaced = Chip::of(config.first()).coloured(node.inspect().epoch);
            card.row(text!("replaces"), node.stands_in(config).then_some(replaced));
        }
        return;
    }
    if config.kind == Kind::Paxos {
        let votes = disk.polls.last().into_iter().flat_map(|poll| {
            poll.accepted.iter().take(2).map(|(manager, _, prepared)| match prepared {
                true => Chip::of(*manager).worded(text!("{0} ✓")).coloured(poll.tx),
                false => Chip::of(*manager).worded(text!("{0} ✕")).refused(),
            })
        });
        // An acceptor discards the votes when it learns the outcome, but a commit implies that all were yes.
        let committed = node.site.last.filter(|(_, commit)| *commit && disk.polls.is_empty());
        let unanimous = committed.map(|(tx, _)| Chip::epoch(tx).worded(text!("all ✓")));
        card.row(text!("votes"), votes.chain(unanimous));
    } else {
        let open = node.roles.coordinator.gathering().map(|(tx, _)| Chip::epoch(tx).worded(text!("T{0}")));
        card.row(text!("undecided"), open.map(Chip::pending));
    }
    card.row(text!("decided"), outcome);
}
