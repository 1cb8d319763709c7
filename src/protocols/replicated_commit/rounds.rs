//! The rounds of a transaction between shards, and the words for them in a sequence diagram.

use crate::model::rounds::{RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        // The leader of the other shard answers for all of it, so there is nothing to count.
        RoundKind {
            grants: &["Prepared"],
            refusals: &["Refused"],
            subject: &["tx"],
            ..RoundKind::new(text!("Prepare T{tx}: {value}"), &["Prepare"])
        },
    ],
    notes: &[
        (&["DecideCommit", "DecideUnlogged"], text!("decides to commit")),
        (&["DecideAbort", "AbortUnknown"], text!("decides to abort")),
        (&["GiveUp"], text!("times out")),
        (&["LockWaits", "AskWaits"], text!("waits for a lock")),
        (&["InDoubt"], text!("blocked: in doubt")),
        (&["OtherShard"], text!("wrong shard")),
    ],
};
