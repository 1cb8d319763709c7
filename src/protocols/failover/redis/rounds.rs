//! The rounds of Redis, and the words for them in a sequence diagram.

use crate::model::rounds::RoundTable;

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[],
    notes: &[
        (&["SubjectivelyDown"], text!("suspects {primary}")),
        (&["Vote"], text!("votes for {candidate}")),
        (&["Select"], text!("promotes {replica}")),
        (&["TooFewReplicas"], text!("too few replicas")),
    ],
};
