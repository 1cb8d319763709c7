//! Describes the prepare round of a cross-shard transaction, so that sequence diagrams can group and label its
//! messages.

use crate::model::rounds::{RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        // The other shard's leader replies for the whole shard, so there are no votes to count.
        RoundKind {
            granting_replies: &["Prepared"],
            rejections: &["Refused"],
            identifying_args: &["tx"],
            ..RoundKind::new(text!("Prepare T{tx}: {value}"), &["Prepare"])
        },
    ],
    rule_notes: &[
        (&["DecideCommit", "DecideUnlogged"], text!("decides to commit")),
        (&["DecideAbort", "AbortUnknown"], text!("decides to abort")),
        (&["GiveUp"], text!("times out")),
        (&["LockWaits", "AskWaits"], text!("waits for a lock")),
        (&["InDoubt"], text!("blocked: in doubt")),
        (&["OtherShard"], text!("wrong shard")),
    ],
};
