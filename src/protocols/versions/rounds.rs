//! Describes the version store's read and write rounds, so that sequence diagrams can group and label their messages.

use super::{READ, WRITE};
use crate::model::rounds::{RequiredReplies, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            granting_replies: &["Stored"],
            identifying_args: &["key", "version"],
            required_replies: RequiredReplies::KeyOwnerQuorum(WRITE),
            round_start_rules: &["CoordinateWrite", "WriteBlind", "WriteAgain"],
            vote_counting_rules: &["CountStored", "CountHeld"],
            quorum_reached_rules: &["Written"],
            round_abandoned_rules: &["GiveUp"],
            ..RoundKind::new(text!("Write {value}"), &["Put"])
        },
        RoundKind {
            granting_replies: &["Got", "Named"],
            identifying_args: &["key"],
            required_replies: RequiredReplies::KeyOwnerQuorum(READ),
            round_start_rules: &["CoordinateRead"],
            vote_counting_rules: &["CountFound", "CountNames"],
            quorum_reached_rules: &["ReadNothing", "ReadOne", "ReadSiblings"],
            round_abandoned_rules: &["GiveUp"],
            ..RoundKind::new(text!("Read {key}"), &["Get", "Inquire"])
        },
    ],
    rule_notes: &[
        (&["HoldFor"], text!("holds it for {owner}")),
        (&["Conflict"], text!("keeps both versions")),
        (&["Overrule"], text!("discards a version")),
        (&["Keep", "Replace"], text!("stores {value}")),
        (&["TellVersions", "TellHeld", "TellNames"], text!("has {#count}")),
        (&["ReadOne"], text!("{value} is newest")),
        (&["GiveUp"], text!("gives up")),
    ],
};
