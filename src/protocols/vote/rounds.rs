//! Describes the request-reply round of the weighted vote, so that sequence diagrams can group and label its messages.

use super::DECIDE;
use crate::model::rounds::{Needs, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[RoundKind {
        grants: &["Yes"],
        refusals: &["No"],
        subject: &["motion"],
        needs: Needs::Quorum(DECIDE),
        opens: &["Move", "Reopen"],
        counts: &["CountYes"],
        wins: &["Carried", "CarriedByHeads"],
        loses: &["Rejected", "RejectedByHeads"],
        gives_up: &["LearnCarried", "LearnRejected"],
        ..RoundKind::new(text!("Vote on {value}"), &["Ask"])
    }],
    notes: &[(&["AskAgain"], text!("asks again"))],
};
