//! MySQL's annotations in sequence diagrams.

use crate::model::rounds::RoundTable;

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[],
    rule_notes: &[
        (&["FallBack"], text!("falls back to asynchronous")),
        (&["SwitchOn"], text!("semi-synchronous again")),
    ],
};
