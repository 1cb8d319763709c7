//! Patroni's annotations in sequence diagrams.

use crate::model::rounds::RoundTable;

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[],
    rule_notes: &[
        (&["EndLease"], text!("the lease of {leader} ends")),
        (&["GiveUpLease"], text!("cannot renew its lease")),
        (&["Yield"], text!("yields to {to}")),
        (&["NotInKey", "TooFarBehind", "TooFewCompared"], text!("cannot be promoted")),
    ],
};
