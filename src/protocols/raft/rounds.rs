//! Describes Raft's request-reply rounds (pre-vote, election and append), so that sequence diagrams can group and
//! label their messages.

use super::{COMMIT, ELECT};
use crate::model::rounds::{LogIndexArgs, RequiredReplies, RoundEndCondition, RoundKind, RoundTable};

pub(crate) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            granting_replies: &["PreVoteGranted"],
            rejections: &["PreVoteRefused"],
            identifying_args: &["term"],
            required_replies: RequiredReplies::Quorum(ELECT),
            round_start_rules: &["AskFirst"],
            vote_counting_rules: &["CountVote"],
            quorum_reached_rules: &["WinPreVote"],
            round_failed_rules: &["LosePreVote"],
            round_abandoned_rules: &["AskFirst"],
            end_condition: RoundEndCondition::EpochOrRoleChange,
            ..RoundKind::new(text!("Pre-vote, term {term}"), &["PreVote"])
        },
        RoundKind {
            granting_replies: &["VoteGranted"],
            rejections: &["VoteRefused", "IgnoreDisruptive"],
            identifying_args: &["term"],
            required_replies: RequiredReplies::Quorum(ELECT),
            round_start_rules: &["Campaign", "WinPreVote", "StandAtOnce", "StandFirst"],
            vote_counting_rules: &["CountVote"],
            quorum_reached_rules: &["BecomeLeader"],
            round_failed_rules: &["LoseElection"],
            end_condition: RoundEndCondition::EpochOrRoleChange,
            ..RoundKind::new(text!("Election, term {term}"), &["RequestVote", "RequestVoteNow"])
        },
        RoundKind {
            granting_replies: &["Appended"],
            rejections: &["Rejected"],
            identifying_args: &["term"],
            log_args: Some(LogIndexArgs {
                first_entry_arg: ("prev_index", 1),
                entry_count_arg: "entries",
                reply_index_args: &["matched", "next", "index"],
                completes_earlier_indices: true,
            }),
            required_replies: RequiredReplies::Quorum(COMMIT),
            round_start_rules: &[
                "StartTerm",
                "AppendRequest",
                "BeginJoint",
                "BeginAtOnce",
                "BeginBlindly",
                "BeginTooEarly",
                "FinishJoint",
            ],
            vote_counting_rules: &["CountAppended"],
            quorum_reached_rules: &["Commit", "CommitSome", "CommitBefore"],
            end_condition: RoundEndCondition::EpochChange,
            ..RoundKind::new(text!("Append {entry}, term {term}"), &["AppendEntries"])
        },
    ],
    rule_notes: &[
        (&["Campaign", "AskFirst"], text!("times out")),
        (&["StepDown", "StepDownAlone", "LeaveOffice"], text!("steps down")),
        (&["Redirect", "NoLeader"], text!("not the leader")),
        (&["RefuseVoteStale", "RefuseStaleLeader"], text!("in term {mine}")),
        (&["RefuseVoteTaken"], text!("voted for {voted_for}")),
        (&["RefuseVoteOlder", "RefuseVoteShorter"], text!("has a newer log")),
        (&["RefusePreVoteLed", "IgnoreDisruptive"], text!("follows {leader}")),
        (&["RefuseGap"], text!("log ends at #{last_index}")),
        (&["RefuseMismatch"], text!("has term {mine} at #{prev_index}")),
        (&["Truncate", "LoseCommitted"], text!("overwrites {~index}")),
        (&["HoldBack"], text!("cannot commit {@index} yet")),
        (&["CommitOldTerm"], text!("unsafe: commits {@index} of old term {entry_term}")),
        (&["ServeRead"], text!("still the leader")),
    ],
};
