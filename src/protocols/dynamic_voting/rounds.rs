//! The rounds of dynamic voting and their labels in sequence diagrams.

use crate::model::rounds::{LogIndexArgs, RequiredReplies, RoundEndCondition, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            granting_replies: &["Report"],
            required_replies: RequiredReplies::PrimaryComponent,
            round_start_rules: &["Propose"],
            vote_counting_rules: &["CountAnswer"],
            quorum_reached_rules: &["Attempt"],
            round_failed_rules: &["NoMajority", "InDoubt", "NoData"],
            round_abandoned_rules: &["Propose", "Withdraw"],
            end_condition: RoundEndCondition::EpochOrRoleChange,
            ..RoundKind::new(text!("Gather {count} members"), &["Gather"])
        },
        RoundKind {
            granting_replies: &["Attempted"],
            required_replies: RequiredReplies::Everyone,
            round_start_rules: &["Attempt"],
            vote_counting_rules: &["CountAnswer"],
            quorum_reached_rules: &["Form"],
            round_abandoned_rules: &["Propose", "Withdraw"],
            end_condition: RoundEndCondition::EpochOrRoleChange,
            ..RoundKind::new(text!("Record the attempt"), &["Attempt"])
        },
        RoundKind {
            granting_replies: &["Stored"],
            log_args: Some(LogIndexArgs {
                first_entry_arg: ("first", 0),
                entry_count_arg: "count",
                reply_index_args: &["upto", "index"],
                completes_earlier_indices: true,
            }),
            required_replies: RequiredReplies::WritePath,
            round_start_rules: &["Order"],
            vote_counting_rules: &["CountStored"],
            quorum_reached_rules: &["Commit"],
            round_abandoned_rules: &["Propose", "Withdraw"],
            end_condition: RoundEndCondition::EpochChange,
            ..RoundKind::new(text!("Replicate {entry}"), &["Replicate"])
        },
    ],
    rule_notes: &[
        (&["Suspect"], text!("suspects {node}")),
        (&["NoMajority", "InDoubt", "NoData"], text!("not primary")),
        (&["Redirect", "NotPrimary"], text!("not the leader")),
    ],
};
