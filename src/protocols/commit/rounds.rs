//! The rounds of the three commit protocols and their labels in sequence diagrams.

use super::{ACCEPT, PREPARE};
use crate::model::rounds::{RequiredReplies, RoundKind, RoundTable};

/// The round in which the coordinator collects the votes of the participants.
const VOTING: RoundKind = RoundKind {
    granting_replies: &["Prepared", "BeginCommit"],
    rejections: &["Refused"],
    identifying_args: &["tx"],
    required_replies: RequiredReplies::Everyone,
    round_start_rules: &["AskAll"],
    vote_counting_rules: &["CountYes"],
    quorum_reached_rules: &["DecideCommit"],
    round_failed_rules: &["DecideAbort"],
    round_abandoned_rules: &["GiveUp", "LearnCommit", "LearnAbort"],
    ..RoundKind::new(text!("Prepare T{tx}: {value}"), &["Prepare"])
};

pub(super) const TWO_PHASE: RoundTable =
    RoundTable { kinds: &[VOTING], rule_notes: &[(&["InDoubt"], text!("blocked: in doubt"))] };

pub(super) const THREE_PHASE: RoundTable = RoundTable {
    kinds: &[
        RoundKind { quorum_reached_rules: &["PreCommitAll"], ..VOTING },
        RoundKind {
            granting_replies: &["Ack"],
            identifying_args: &["tx"],
            required_replies: RequiredReplies::Everyone,
            round_start_rules: &["PreCommitAll", "EndByCommit"],
            vote_counting_rules: &["CountAck"],
            quorum_reached_rules: &["DecideCommit"],
            round_abandoned_rules: &["CommitWithout", "LearnCommit", "LearnAbort"],
            ..RoundKind::new(text!("Pre-commit T{tx}"), &["PreCommit"])
        },
    ],
    rule_notes: &[],
};

pub(super) const PAXOS: RoundTable = RoundTable {
    kinds: &[
        // Each participant sends its vote to the acceptors, which reply to the leader.
        RoundKind {
            granting_replies: &["Phase2b"],
            rejections: &["Nack"],
            identifying_args: &["tx", "ballot"],
            required_replies: RequiredReplies::Quorum(ACCEPT),
            is_all_to_all: true,
            vote_counting_rules: &["CountAccepted"],
            quorum_reached_rules: &["DecideCommit", "Chosen", "LearnCommit", "LearnAbort"],
            round_abandoned_rules: &["TakeOver"],
            ..RoundKind::new(text!("Accept the votes on T{tx}"), &["Phase2a"])
        },
        RoundKind {
            granting_replies: &["Phase1b"],
            rejections: &["Nack"],
            identifying_args: &["tx", "ballot"],
            required_replies: RequiredReplies::Quorum(PREPARE),
            round_start_rules: &["TakeOver"],
            vote_counting_rules: &["CountPromise"],
            quorum_reached_rules: &["ProposeRest"],
            round_abandoned_rules: &["TakeOver", "LearnCommit", "LearnAbort"],
            ..RoundKind::new(text!("Take over T{tx}, ballot {ballot}"), &["Phase1a"])
        },
    ],
    rule_notes: &[(&["HoldVote"], text!("has {from}’s vote")), (&["Accept"], text!("accepts"))],
};

/// The sequence diagram annotations that the three protocols share.
pub(super) const SHARED_DIAGRAM_ANNOTATIONS: RoundTable = RoundTable {
    kinds: &[],
    rule_notes: &[
        (&["Begin", "VoteYes"], text!("votes yes")),
        (&["Redirect"], text!("redirects to {to}")),
        (&["VoteNo"], text!("votes no")),
        (&["LockWaits"], text!("waits for a lock")),
        (&["LockDies"], text!("lock conflict")),
        (&["DecideCommit"], text!("decides to commit")),
        (&["EndByCommit"], text!("finds a pre-commit")),
        (&["DecideAbort", "EndByAbort", "Chosen"], text!("decides to abort")),
        (&["GiveUp", "StandIn", "TakeOver", "CommitWithout"], text!("times out")),
        (&["PresumeAbort"], text!("presumes abort")),
        (&["LearnCommit"], text!("commits")),
        (&["LearnAbort", "AbortAlone"], text!("aborts")),
        (&["InDoubt"], text!("in doubt")),
        (&["CannotTell"], text!("does not know")),
        (&["Promise"], text!("has {votes} votes")),
        (&["RefusePrepare", "RefuseAccept"], text!("promised {promised}")),
    ],
};
