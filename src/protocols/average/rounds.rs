//! The rounds of averaging, and the words for them in a sequence diagram.

use crate::model::rounds::{RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[RoundKind {
        subject: &["round"],
        is_all_to_all: true,
        ..RoundKind::new(text!("Round {round}"), &["Value", "Push"])
    }],
    notes: &[(&["Move", "MoveWithout", "MoveLater"], text!("now {level}"))],
};
