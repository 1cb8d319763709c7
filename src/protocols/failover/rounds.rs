//! The rounds of log shipping and their labels in sequence diagrams.

use crate::model::rounds::{Ending, LogFacts, Needs, RoundKind, RoundTable};

pub(crate) const ROUNDS: RoundTable = RoundTable {
    kinds: &[RoundKind {
        grants: &["Fetch"],
        refusals: &["Diverged"],
        subject: &["epoch"],
        log: Some(LogFacts {
            first: ("first", 0),
            count: "count",
            index: &["upto", "index"],
            wins_earlier: false,
        }),
        needs: Needs::WritePath,
        counts_itself: true,
        opens: &["Append"],
        counts: &["CountCopy"],
        wins: &["Acknowledge", "AcknowledgeAlone"],
        gives_up: &["GiveUp"],
        ends_with: Ending::Epoch,
        ..RoundKind::new(text!("Replicate {entry}"), &["Ship"])
    }],
    notes: &[
        (&["Demote"], text!("steps down")),
        (&["GiveUp"], text!("times out")),
        (&["Discard"], text!("discards {~from}")),
        (&["KeepErrant"], text!("keeps errant entries")),
        (&["Redirect", "ReadOnly"], text!("not the primary")),
    ],
};
