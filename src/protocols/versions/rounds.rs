//! Describes the version store's read and write rounds, so that sequence diagrams can group and label their messages.

use super::{READ, WRITE};
use crate::model::rounds::{Needs, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            grants: &["Stored"],
            subject: &["key", "version"],
            needs: Needs::Owners(WRITE),
            opens: &["CoordinateWrite", "WriteBlind", "WriteAgain"],
            counts: &["CountStored", "CountHeld"],
            wins: &["Written"],
            gives_up: &["GiveUp"],
            ..RoundKind::new(text!("Write {value}"), &["Put"])
        },
        RoundKind {
            grants: &["Got", "Named"],
            subject: &["key"],
            needs: Needs::Owners(READ),
            opens: &["CoordinateRead"],
            counts: &["CountFound", "CountNames"],
            wins: &["ReadNothing", "ReadOne", "ReadSiblings"],
            gives_up: &["GiveUp"],
            ..RoundKind::new(text!("Read {key}"), &["Get", "Inquire"])
        },
    ],
    notes: &[
        (&["HoldFor"], text!("holds it for {owner}")),
        (&["Conflict"], text!("keeps both versions")),
        (&["Overrule"], text!("discards a version")),
        (&["Keep", "Replace"], text!("stores {value}")),
        (&["TellVersions"], text!("has {count} versions")),
        (&["ReadOne"], text!("{value} is newest")),
        (&["Repair"], text!("repairs {keeper}")),
        (&["GiveUp"], text!("gives up")),
    ],
};
