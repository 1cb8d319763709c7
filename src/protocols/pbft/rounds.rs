//! The rounds of PBFT and their labels in sequence diagrams.

use super::{COMMIT, PREPARE, VIEW_CHANGE};
use crate::model::rounds::{Ending, Needs, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind::new(text!("Pre-prepare {value}, number {n}"), &["PrePrepare"]),
        // The pre-prepare is the vote of the primary.
        RoundKind {
            subject: &["view", "n"],
            needs: Needs::Quorum(PREPARE),
            is_all_to_all: true,
            counts_itself: true,
            counts: &["CountPrepare", "HearPrePrepare"],
            wins: &["Prepared"],
            reports: Some("weight"),
            ends_with: Ending::Epoch,
            ..RoundKind::new(text!("Prepare {value}"), &["Prepare"])
        },
        RoundKind {
            subject: &["view", "n"],
            needs: Needs::Quorum(COMMIT),
            is_all_to_all: true,
            counts_itself: true,
            counts: &["CountCommit"],
            wins: &["Execute"],
            reports: Some("weight"),
            ends_with: Ending::Epoch,
            ..RoundKind::new(text!("Commit {value}"), &["Commit"])
        },
        RoundKind {
            subject: &["view"],
            needs: Needs::Quorum(VIEW_CHANGE),
            is_all_to_all: true,
            counts_itself: true,
            counts: &["CountViewChange"],
            wins: &["NewView", "NewViewBlank"],
            ends_with: Ending::Epoch,
            ..RoundKind::new(text!("Change to view {view}"), &["ViewChange"])
        },
        RoundKind {
            subject: &["n"],
            is_all_to_all: true,
            ..RoundKind::new(text!("Checkpoint {n}"), &["Checkpoint"])
        },
    ],
    notes: &[
        (&["Suspect", "GiveUpView"], text!("times out")),
        (&["RefuseSecond"], text!("has another request")),
        (&["CatchUp"], text!("catches up")),
    ],
};
