//! Describes Zab's message rounds (election, new epoch, synchronisation and proposal), so that sequence diagrams
//! can group and label their messages.

use super::{COMMIT, DISCOVER, SYNC};
use crate::model::rounds::{LogIndexArgs, RequiredReplies, RoundEndCondition, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        // Servers change their votes during an election, so it has no single tally.
        RoundKind {
            identifying_args: &["round"],
            is_all_to_all: true,
            ..RoundKind::new(text!("Election, round {round}"), &["Notification"])
        },
        RoundKind {
            granting_replies: &["ACKEPOCH"],
            rejections: &["ACKEPOCH-again"],
            identifying_args: &["epoch"],
            required_replies: RequiredReplies::Quorum(DISCOVER),
            round_start_rules: &["ChooseEpoch", "ChooseStale"],
            vote_counting_rules: &["CountPromise"],
            quorum_reached_rules: &["BeginSync"],
            round_abandoned_rules: &["Look"],
            ..RoundKind::new(text!("New epoch {epoch}"), &["NEWEPOCH"])
        },
        RoundKind {
            granting_replies: &["ACK-NEWLEADER"],
            identifying_args: &["epoch"],
            required_replies: RequiredReplies::Quorum(SYNC),
            round_start_rules: &["BeginSync"],
            vote_counting_rules: &["CountHistory"],
            quorum_reached_rules: &["Establish"],
            round_abandoned_rules: &["Look"],
            ..RoundKind::new(text!("Synchronise, epoch {epoch}"), &["NEWLEADER", "DIFF", "TRUNC", "SNAP"])
        },
        RoundKind {
            granting_replies: &["ACK"],
            identifying_args: &["epoch"],
            log_args: Some(LogIndexArgs {
                first_entry_arg: ("counter", 0),
                entry_count_arg: "",
                reply_index_args: &["counter"],
                completes_earlier_indices: true,
            }),
            required_replies: RequiredReplies::Quorum(COMMIT),
            round_start_rules: &["Propose", "ProposeFor"],
            vote_counting_rules: &["CountAck", "CountHistory"],
            quorum_reached_rules: &["Commit", "CommitSome"],
            end_condition: RoundEndCondition::EpochChange,
            ..RoundKind::new(text!("Propose {entry}, epoch {epoch}"), &["PROPOSE"])
        },
    ],
    rule_notes: &[
        (&["LoseLeader"], text!("times out")),
        (&["EnterRound", "ChangeVoteEpoch", "ChangeVoteLonger", "ChangeVoteId"], text!("votes for {leader}")),
        (&["Elected"], text!("elected with {weight} votes")),
        (&["GiveUp", "GiveUpEarly", "Outranked"], text!("steps down")),
        (&["RefuseOldEpoch"], text!("promised epoch {accepted}")),
        (&["Truncate"], text!("discards {gone} transactions")),
        (&["NotServing"], text!("not serving")),
    ],
};
