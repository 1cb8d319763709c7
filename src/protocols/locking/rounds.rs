//! The annotations for lock clients and the storage server in sequence diagrams.

use crate::model::rounds::RoundTable;

pub(crate) const ROUNDS: RoundTable = RoundTable {
    kinds: &[],
    rule_notes: &[
        (&["Hold"], text!("gets the lock, valid for {left} ms")),
        (&["TooLate", "LoseLease"], text!("sees its lease expire")),
        (&["WriteLate"], text!("unaware that its lease has expired")),
    ],
};

/// The annotations for a lock whose grants have fencing tokens.
pub(crate) const TOKEN_NOTES: RoundTable = RoundTable {
    kinds: &[],
    rule_notes: &[
        (&["Let"], text!("accepts token {token}")),
        (&["RefuseToken"], text!("has seen token {highest}")),
        (&["LetOld"], text!("accepts stale token {token}")),
        (&["Fenced"], text!("fenced off")),
    ],
};
