//! Describes the request-reply rounds of primary-backup replication, so that sequence diagrams can group and label
//! their messages.

use super::ACKNOWLEDGE;
use crate::model::rounds::{LogIndexArgs, RequiredReplies, RoundEndCondition, RoundKind, RoundTable};

/// The messages that replicate an entry, whether or not the primary waits for the replies.
const REPLICATION: RoundKind = RoundKind {
    granting_replies: &["Shipped"],
    rejections: &["Missing", "Deposed"],
    identifying_args: &["epoch"],
    log_args: Some(LogIndexArgs {
        first_entry_arg: ("first", 0),
        entry_count_arg: "count",
        reply_index_args: &["upto", "index"],
        completes_earlier_indices: false,
    }),
    ..RoundKind::new(text!("Replicate {entry}"), &["Ship"])
};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            required_replies: RequiredReplies::Quorum(ACKNOWLEDGE),
            counts_own_vote: true,
            round_start_rules: &["WaitForBackups"],
            vote_counting_rules: &["CountShipped"],
            quorum_reached_rules: &["AnswerHeld"],
            round_abandoned_rules: &["AnswerAlone"],
            end_condition: RoundEndCondition::EpochChange,
            ..REPLICATION
        },
        RoundKind { round_start_rules: &["AnswerAtOnce"], ..REPLICATION },
    ],
    rule_notes: &[
        (&["StepDown"], text!("steps down")),
        (&["AnswerAlone"], text!("stops waiting")),
        (&["Discard"], text!("discards {~from}")),
        (&["LacksBefore"], text!("no match at #{prev}")),
        (&["TellDeposed"], text!("in epoch {own}")),
        (&["Redirect"], text!("not the primary")),
    ],
};
