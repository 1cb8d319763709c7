//! The rounds of MySQL, and the words for them in a sequence diagram.

use crate::model::rounds::RoundTable;

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[],
    notes: &[
        (&["FallBack"], text!("falls back to asynchronous")),
        (&["SwitchOn"], text!("semi-synchronous again")),
    ],
};
