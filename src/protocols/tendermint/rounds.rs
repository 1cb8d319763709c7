//! Describes Tendermint's propose, prevote and precommit exchanges, so that sequence diagrams can group and label
//! their messages.

use super::{PRECOMMIT, PREVOTE};
use crate::model::rounds::{Ending, Needs, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind::new(text!("Propose {block}, round {round}"), &["Proposal"]),
        RoundKind {
            subject: &["height", "round"],
            needs: Needs::Quorum(PREVOTE),
            is_all_to_all: true,
            counts_itself: true,
            counts: &["CountPrevote", "HearAhead"],
            wins: &["Precommit"],
            reports: Some("stake"),
            loses: &["PrecommitNil"],
            gives_up: &["PrecommitNilLate", "GiveUpRound"],
            ends_with: Ending::Epoch,
            ..RoundKind::new(text!("Prevote, round {round}"), &["Prevote"])
        },
        RoundKind {
            subject: &["height", "round"],
            needs: Needs::Quorum(PRECOMMIT),
            is_all_to_all: true,
            counts_itself: true,
            counts: &["CountPrecommit", "HearAhead"],
            wins: &["Commit"],
            reports: Some("stake"),
            gives_up: &["GiveUpRound"],
            ends_with: Ending::Epoch,
            ..RoundKind::new(text!("Precommit, round {round}"), &["Precommit"])
        },
    ],
    notes: &[
        (&["PrevoteNil", "PrecommitNilLate", "GiveUpRound"], text!("times out")),
        (&["Precommit"], text!("locks")),
        (&["Commit"], text!("commits height {height}")),
        (&["PrevoteNilLocked"], text!("locked in round {locked}")),
        (&["PrevoteUnlocked"], text!("unlocks")),
        (&["IgnoreLock"], text!("ignores its lock")),
        (&["CatchUp"], text!("catches up")),
    ],
};
