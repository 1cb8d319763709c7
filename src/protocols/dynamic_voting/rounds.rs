//! The rounds of dynamic voting and their labels in sequence diagrams.

use crate::model::rounds::{Ending, LogFacts, Needs, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind {
            grants: &["Report"],
            needs: Needs::Component,
            opens: &["Propose"],
            counts: &["CountAnswer"],
            wins: &["Attempt"],
            loses: &["NoMajority", "InDoubt", "NoData"],
            gives_up: &["Propose", "Withdraw"],
            ends_with: Ending::Role,
            ..RoundKind::new(text!("Gather {count} members"), &["Gather"])
        },
        RoundKind {
            grants: &["Attempted"],
            needs: Needs::Everyone,
            opens: &["Attempt"],
            counts: &["CountAnswer"],
            wins: &["Form"],
            gives_up: &["Propose", "Withdraw"],
            ends_with: Ending::Role,
            ..RoundKind::new(text!("Record the attempt"), &["Attempt"])
        },
        RoundKind {
            grants: &["Stored"],
            log: Some(LogFacts {
                first: ("first", 0),
                count: "count",
                index: &["upto", "index"],
                wins_earlier: true,
            }),
            needs: Needs::WritePath,
            opens: &["Order"],
            counts: &["CountStored"],
            wins: &["Commit"],
            gives_up: &["Propose", "Withdraw"],
            ends_with: Ending::Epoch,
            ..RoundKind::new(text!("Replicate {entry}"), &["Replicate"])
        },
    ],
    notes: &[
        (&["Suspect"], text!("suspects {node}")),
        (&["NoMajority", "InDoubt", "NoData"], text!("not primary")),
        (&["Redirect", "NotPrimary"], text!("not the leader")),
    ],
};
