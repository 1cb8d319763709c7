//! Describes the request-reply round of the weighted vote, so that sequence diagrams can group and label its messages.

use super::DECIDE;
use crate::model::rounds::{RequiredReplies, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[RoundKind {
        granting_replies: &["Yes"],
        rejections: &["No"],
        identifying_args: &["motion"],
        required_replies: RequiredReplies::Quorum(DECIDE),
        round_start_rules: &["Move", "Reopen"],
        vote_counting_rules: &["CountYes"],
        quorum_reached_rules: &["Carried", "CarriedByHeads"],
        round_failed_rules: &["Rejected", "RejectedByHeads"],
        round_abandoned_rules: &["LearnCarried", "LearnRejected"],
        ..RoundKind::new(text!("Vote on {value}"), &["Ask"])
    }],
    rule_notes: &[(&["AskAgain"], text!("asks again"))],
};
