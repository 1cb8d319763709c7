//! The rounds of average consensus and their labels in sequence diagrams.

use crate::model::Text;
use crate::model::rounds::{RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[RoundKind {
        identifying_args: &["round"],
        is_all_to_all: true,
        ..RoundKind::new(text!("Exchange values, round {round}"), &["Value", "Push"])
    }],
    rule_notes: &[
        (&["Start"], Text::same("{own}")),
        (&["Move", "MoveWithout", "MoveLater"], Text::same("{level}")),
    ],
};
