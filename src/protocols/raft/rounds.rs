//! Describes Raft's request-reply rounds (pre-vote, election and append), so that sequence diagrams can group and
//! label their messages.

use super::{COMMIT, ELECT};
use crate::model::rounds::{Ending, LogFacts, Needs, RoundKind, RoundTable};

pub(crate) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            grants: &["PreVoteGranted"],
            refusals: &["PreVoteRefused"],
            subject: &["term"],
            needs: Needs::Quorum(ELECT),
            opens: &["AskFirst"],
            counts: &["CountVote"],
            wins: &["WinPreVote"],
            loses: &["LosePreVote"],
            gives_up: &["AskFirst"],
            ends_with: Ending::Role,
            ..RoundKind::new(text!("Pre-vote, term {term}"), &["PreVote"])
        },
        RoundKind {
            grants: &["VoteGranted"],
            refusals: &["VoteRefused", "IgnoreDisruptive"],
            subject: &["term"],
            needs: Needs::Quorum(ELECT),
            opens: &["Campaign", "WinPreVote", "StandAtOnce", "StandFirst"],
            counts: &["CountVote"],
            wins: &["BecomeLeader"],
            loses: &["LoseElection"],
            ends_with: Ending::Role,
            ..RoundKind::new(text!("Election, term {term}"), &["RequestVote", "RequestVoteNow"])
        },
        RoundKind {
            grants: &["Appended"],
            refusals: &["Rejected"],
            subject: &["term"],
            log: Some(LogFacts {
                first: ("prev_index", 1),
                count: "entries",
                index: &["matched", "next", "index"],
                wins_earlier: true,
            }),
            needs: Needs::Quorum(COMMIT),
            opens: &[
                "StartTerm",
                "AppendRequest",
                "BeginJoint",
                "BeginAtOnce",
                "BeginBlindly",
                "BeginTooEarly",
                "FinishJoint",
            ],
            counts: &["CountAppended"],
            wins: &["Commit", "CommitSome", "CommitBefore"],
            ends_with: Ending::Epoch,
            ..RoundKind::new(text!("Append {entry}, term {term}"), &["AppendEntries"])
        },
    ],
    notes: &[
        (&["Campaign", "AskFirst"], text!("times out")),
        (&["StepDown", "StepDownAlone", "LeaveOffice"], text!("steps down")),
        (&["Redirect", "NoLeader"], text!("not the leader")),
        (&["RefuseVoteStale", "RefuseStaleLeader"], text!("in term {mine}")),
        (&["RefuseVoteTaken"], text!("voted for {voted_for}")),
        (&["RefuseVoteOlder", "RefuseVoteShorter"], text!("has a newer log")),
        (&["RefusePreVoteLed", "IgnoreDisruptive"], text!("follows {leader}")),
        (&["RefuseGap", "RefuseMismatch"], text!("lacks {@prev_index}")),
        (&["Truncate", "LoseCommitted"], text!("overwrites {~index}")),
        (&["HoldBack"], text!("cannot commit {@index} yet")),
        (&["CommitOldTerm"], text!("unsafe: commits {@index} of old term {entry_term}")),
        (&["ServeRead"], text!("still the leader")),
    ],
};
