//! The atomic commit diagram. It shows each participant's stage, register and lock, and the coordinator or the
//! acceptors.

use super::config::CommitProtocolKind;
use super::node::Node;
use super::{ACCEPT, Config, PREPARE};
use crate::model::picture::{Card, Chip, Layout, MessageLabelTemplate, NodeGroup, NodeShape};
use crate::model::{Arg, Key, NodeSet, Packed as _};

const LABELS: &[MessageLabelTemplate] = &[
    MessageLabelTemplate::new("BeginCommit", text!("begin T{tx} · {value}")),
    MessageLabelTemplate::new("Prepare", text!("prepare T{tx} · {value}")),
    MessageLabelTemplate::new("Prepared", text!("vote yes")),
    MessageLabelTemplate::new("Refused", text!("vote no")),
    MessageLabelTemplate::new("PreCommit", text!("pre-commit T{tx}")),
    MessageLabelTemplate::new("Commit", text!("commit T{tx}")),
    MessageLabelTemplate::new("Abort", text!("abort T{tx}")),
    MessageLabelTemplate::new("Inquire", text!("outcome of T{tx}?")),
    MessageLabelTemplate::new("StateReq", text!("state of T{tx}?")),
    MessageLabelTemplate::new("Phase1a", text!("1a: votes on T{tx}?")),
    MessageLabelTemplate::new("Phase1b", text!("1b: has {votes} votes")),
];

const FINAL_ROLES: &[&str] = &["committed", "aborted"];
const TWO_PHASE_PARTICIPANT_STAGES: &[&[&str]] =
    &[&["working"], &["in-doubt", "taking-over", "coordinating"], FINAL_ROLES];
const THREE_PHASE_PARTICIPANT_STAGES: &[&[&str]] =
    &[&["working"], &["in-doubt"], &["pre-committed"], FINAL_ROLES];

pub(super) fn layout(config: &Config) -> Layout {
    let steps = if config.kind == CommitProtocolKind::ThreePhase {
        THREE_PHASE_PARTICIPANT_STAGES
    } else {
        TWO_PHASE_PARTICIPANT_STAGES
    };
    let participants = NodeGroup::new(config.managers, NodeShape::Card).titled(text!("participants"));
    let (mut layout, participants) = (Layout::default().labels(LABELS), participants.stepping(steps));
    layout.has_transaction_epochs = true;
    layout.takeover = Some(match config.kind {
        CommitProtocolKind::TwoPhase => {
            text!("a participant that is in doubt keeps its lock until it learns the decision.")
        }
        CommitProtocolKind::ThreePhase => {
            text!("a participant that is in doubt times out, and takes over as the coordinator.")
        }
        CommitProtocolKind::Paxos => {
            text!("a participant that is in doubt times out, and asks another acceptor to take over.")
        }
    });
    match config.kind {
        CommitProtocolKind::TwoPhase | CommitProtocolKind::ThreePhase => {
            let coordinator = NodeGroup::new(
                NodeSet::only(config.initial_coordinator()).minus(config.managers),
                NodeShape::Card,
            );
            layout.group(coordinator.named(text!("Coordinator"))).group(participants).unanimous()
        }
        CommitProtocolKind::Paxos => {
            let acceptors = NodeGroup::new(config.acceptors, NodeShape::Card).titled(text!("acceptors"));
            layout
                .group(participants)
                .group(acceptors.named(text!("A{n}")))
                .quorum(PREPARE, text!("promised {by}"))
                .quorum(ACCEPT, text!("accepted the votes"))
        }
    }
}

pub(super) fn fill_card(node: &Node, config: &Config, card: &mut Card) {
    let (me, disk) = (node.shared.me, &node.shared.disk);
    let outcome = node.shared.last_outcome.map(|(tx, commit)| match commit {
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
        if config.kind == CommitProtocolKind::ThreePhase {
            let replaced = Chip::of(config.initial_coordinator()).coloured(node.inspect().epoch);
            card.row(text!("replaces"), node.replaces_coordinator(config).then_some(replaced));
            card.mark_as_detail();
        }
        return;
    }
    if config.kind == CommitProtocolKind::Paxos {
        let votes = disk.polls.last().into_iter().flat_map(|poll| {
            poll.accepted.iter().take(2).map(|(manager, _, prepared)| match prepared {
                true => Chip::of(*manager).worded(text!("{0} ✓")).coloured(poll.tx),
                false => Chip::of(*manager).worded(text!("{0} ✕")).refused(),
            })
        });
        // An acceptor discards the votes when it learns the outcome, but a commit implies that all were yes.
        let committed = node.shared.last_outcome.filter(|(_, commit)| *commit && disk.polls.is_empty());
        let unanimous = committed.map(|(tx, _)| Chip::epoch(tx).worded(text!("all ✓")));
        card.row(text!("votes"), votes.chain(unanimous));
    } else {
        let open = node
            .roles
            .coordinator
            .oldest_transaction_tally()
            .map(|(tx, _)| Chip::epoch(tx).worded(text!("T{0}")));
        card.row(text!("undecided"), open.map(Chip::pending));
    }
    card.row(text!("decided"), outcome);
}
