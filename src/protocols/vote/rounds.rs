//! The rounds of a vote, and the words for them in a sequence diagram.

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
