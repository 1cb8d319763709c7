//! The rounds of log shipping and their labels in sequence diagrams.

use crate::model::rounds::{LogIndexArgs, RequiredReplies, RoundEndCondition, RoundKind, RoundTable};

pub(crate) const ROUNDS: RoundTable = RoundTable {
    kinds: &[RoundKind {
        granting_replies: &["Fetch"],
        rejections: &["Diverged"],
        identifying_args: &["epoch"],
        log_args: Some(LogIndexArgs {
            first_entry_arg: ("first", 0),
            entry_count_arg: "count",
            reply_index_args: &["upto", "index"],
            completes_earlier_indices: false,
        }),
        required_replies: RequiredReplies::WritePath,
        counts_own_vote: true,
        round_start_rules: &["Append"],
        vote_counting_rules: &["CountCopy"],
        quorum_reached_rules: &["Acknowledge", "AcknowledgeAlone"],
        round_abandoned_rules: &["GiveUp"],
        end_condition: RoundEndCondition::EpochChange,
        ..RoundKind::new(text!("Replicate {entry}"), &["Ship"])
    }],
    rule_notes: &[
        (&["Demote"], text!("steps down")),
        (&["GiveUp"], text!("times out")),
        (&["Discard"], text!("discards {~from}")),
        (&["KeepErrant"], text!("keeps errant entries")),
        (&["Redirect", "ReadOnly"], text!("not the primary")),
    ],
};
