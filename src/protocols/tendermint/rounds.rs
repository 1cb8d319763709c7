//! Describes Tendermint's propose, prevote and precommit exchanges, so that sequence diagrams can group and label
//! their messages.

use super::{PRECOMMIT, PREVOTE};
use crate::model::rounds::{RequiredReplies, RoundEndCondition, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[
        RoundKind::new(text!("Propose {block}, round {round}"), &["Proposal"]),
        RoundKind {
            identifying_args: &["height", "round"],
            required_replies: RequiredReplies::Quorum(PREVOTE),
            is_all_to_all: true,
            counts_own_vote: true,
            vote_counting_rules: &["CountPrevote", "HearAhead"],
            quorum_reached_rules: &["Precommit"],
            vote_count_arg: Some("stake"),
            round_failed_rules: &["PrecommitNil"],
            round_abandoned_rules: &["PrecommitNilLate", "GiveUpRound"],
            end_condition: RoundEndCondition::EpochChange,
            ..RoundKind::new(text!("Prevote, round {round}"), &["Prevote"])
        },
        RoundKind {
            identifying_args: &["height", "round"],
            required_replies: RequiredReplies::Quorum(PRECOMMIT),
            is_all_to_all: true,
            counts_own_vote: true,
            vote_counting_rules: &["CountPrecommit", "HearAhead"],
            quorum_reached_rules: &["Commit"],
            vote_count_arg: Some("stake"),
            round_abandoned_rules: &["GiveUpRound"],
            end_condition: RoundEndCondition::EpochChange,
            ..RoundKind::new(text!("Precommit, round {round}"), &["Precommit"])
        },
    ],
    rule_notes: &[
        (&["PrevoteNil", "PrecommitNilLate", "GiveUpRound"], text!("times out")),
        (&["Precommit"], text!("locks")),
        (&["Commit"], text!("commits height {height}")),
        (&["PrevoteNilLocked"], text!("locked in round {locked}")),
        (&["PrevoteUnlocked"], text!("unlocks")),
        (&["IgnoreLock"], text!("ignores its lock")),
        (&["CatchUp"], text!("catches up")),
    ],
};
