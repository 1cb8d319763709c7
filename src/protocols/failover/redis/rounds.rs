//! Redis's annotations in sequence diagrams.

use crate::model::rounds::RoundTable;

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[],
    rule_notes: &[
        (&["SubjectivelyDown"], text!("suspects {primary}")),
        (&["Vote"], text!("votes for {candidate}")),
        (&["Select"], text!("promotes {replica}")),
        (&["TooFewReplicas"], text!("too few replicas")),
    ],
};
