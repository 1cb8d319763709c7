//! The majority lock's rounds and their labels in sequence diagrams.

use super::ACQUIRE;
use crate::model::rounds::{RequiredReplies, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[RoundKind {
        granting_replies: &["Granted"],
        rejections: &["Held"],
        identifying_args: &["seq"],
        required_replies: RequiredReplies::Quorum(ACQUIRE),
        round_start_rules: &["Ask"],
        vote_counting_rules: &["CountGrant"],
        quorum_reached_rules: &["WinMajority", "TooLate"],
        round_failed_rules: &["LoseMajority"],
        round_abandoned_rules: &["GiveUpAttempt", "DoneMeanwhile"],
        ..RoundKind::new(text!("Acquire the lock"), &["Acquire"])
    }],
    rule_notes: &[(&["GiveUpAttempt"], text!("times out")), (&["Let"], text!("accepts the request"))],
};
