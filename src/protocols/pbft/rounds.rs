//! The rounds of PBFT and their labels in sequence diagrams.

use super::{COMMIT, PREPARE, VIEW_CHANGE};
use crate::model::rounds::{RequiredReplies, RoundEndCondition, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind::new(text!("Pre-prepare {value}, number {n}"), &["PrePrepare"]),
        // The pre-prepare is the vote of the primary.
        RoundKind {
            identifying_args: &["view", "n"],
            required_replies: RequiredReplies::Quorum(PREPARE),
            is_all_to_all: true,
            counts_own_vote: true,
            vote_counting_rules: &["CountPrepare", "HearPrePrepare"],
            quorum_reached_rules: &["Prepared"],
            vote_count_arg: Some("weight"),
            end_condition: RoundEndCondition::EpochChange,
            ..RoundKind::new(text!("Prepare {value}"), &["Prepare"])
        },
        RoundKind {
            identifying_args: &["view", "n"],
            required_replies: RequiredReplies::Quorum(COMMIT),
            is_all_to_all: true,
            counts_own_vote: true,
            vote_counting_rules: &["CountCommit"],
            quorum_reached_rules: &["Execute"],
            vote_count_arg: Some("weight"),
            end_condition: RoundEndCondition::EpochChange,
            ..RoundKind::new(text!("Commit {value}"), &["Commit"])
        },
        RoundKind {
            identifying_args: &["view"],
            required_replies: RequiredReplies::Quorum(VIEW_CHANGE),
            is_all_to_all: true,
            counts_own_vote: true,
            vote_counting_rules: &["CountViewChange"],
            quorum_reached_rules: &["NewView", "NewViewBlank"],
            end_condition: RoundEndCondition::EpochChange,
            ..RoundKind::new(text!("Change to view {view}"), &["ViewChange"])
        },
        RoundKind {
            identifying_args: &["n"],
            is_all_to_all: true,
            ..RoundKind::new(text!("Checkpoint {n}"), &["Checkpoint"])
        },
    ],
    rule_notes: &[
        (&["Suspect", "GiveUpView"], text!("times out")),
        (&["PassRequest"], text!("forwards it")),
        (&["RefuseSecond"], text!("has another request")),
        (&["CatchUp"], text!("catches up")),
    ],
};
