//! The rounds of average consensus and their labels in sequence diagrams.

use crate::model::rounds::{RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[RoundKind {
        identifying_args: &["round"],
        is_all_to_all: true,
        ..RoundKind::new(text!("Round {round}"), &["Value", "Push"])
    }],
    rule_notes: &[(&["Move", "MoveWithout", "MoveLater"], text!("now {level}"))],
};
