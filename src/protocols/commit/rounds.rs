//! The rounds of the three commit protocols and their labels in sequence diagrams.

use super::{ACCEPT, PREPARE};
use crate::model::rounds::{Needs, RoundKind, RoundTable};

pub(super) const TWO_PHASE: RoundTable = RoundTable {
    kinds: &[RoundKind {
        grants: &["Prepared", "BeginCommit"],
        refusals: &["Refused"],
        subject: &["tx"],
        needs: Needs::Everyone,
        opens: &["AskAll"],
        counts: &["CountYes"],
        wins: &["DecideCommit"],
        loses: &["DecideAbort"],
        gives_up: &["GiveUp", "LearnCommit", "LearnAbort"],
        ..RoundKind::new(text!("Prepare T{tx}: {value}"), &["Prepare"])
    }],
    notes: &[(&["InDoubt"], text!("blocked: in doubt"))],
};

pub(super) const THREE_PHASE: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            grants: &["Prepared", "BeginCommit"],
            refusals: &["Refused"],
            subject: &["tx"],
            needs: Needs::Everyone,
            opens: &["AskAll"],
            counts: &["CountYes"],
            wins: &["PreCommitAll"],
            loses: &["DecideAbort"],
            gives_up: &["GiveUp", "LearnCommit", "LearnAbort"],
            ..RoundKind::new(text!("Prepare T{tx}: {value}"), &["Prepare"])
        },
        RoundKind {
            grants: &["Ack"],
            subject: &["tx"],
            needs: Needs::Everyone,
            opens: &["PreCommitAll", "EndByCommit"],
            counts: &["CountAck"],
            wins: &["DecideCommit"],
            gives_up: &["CommitWithout", "LearnCommit", "LearnAbort"],
            ..RoundKind::new(text!("Pre-commit T{tx}"), &["PreCommit"])
        },
    ],
    notes: &[],
};

pub(super) const PAXOS: RoundTable = RoundTable {
    kinds: &[
        // Each participant sends its vote to the acceptors, which reply to the leader.
        RoundKind {
            grants: &["Phase2b"],
            refusals: &["Nack"],
            subject: &["tx", "ballot"],
            needs: Needs::Quorum(ACCEPT),
            is_all_to_all: true,
            counts: &["CountAccepted"],
            wins: &["DecideCommit", "Chosen", "LearnCommit", "LearnAbort"],
            gives_up: &["TakeOver"],
            ..RoundKind::new(text!("Accept the votes on T{tx}"), &["Phase2a"])
        },
        RoundKind {
            grants: &["Phase1b"],
            refusals: &["Nack"],
            subject: &["tx", "ballot"],
            needs: Needs::Quorum(PREPARE),
            opens: &["TakeOver"],
            counts: &["CountPromise"],
            wins: &["ProposeRest"],
            gives_up: &["TakeOver", "LearnCommit", "LearnAbort"],
            ..RoundKind::new(text!("Take over T{tx}, ballot {ballot}"), &["Phase1a"])
        },
    ],
    notes: &[],
};

/// The sequence diagram annotations that the three protocols share.
pub(super) const NOTES: RoundTable = RoundTable {
    kinds: &[],
    notes: &[
        (&["Begin", "VoteYes"], text!("votes yes")),
        (&["VoteNo"], text!("votes no")),
        (&["LockWaits"], text!("waits for a lock")),
        (&["LockDies"], text!("lock conflict")),
        (&["DecideCommit", "EndByCommit"], text!("decides to commit")),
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
