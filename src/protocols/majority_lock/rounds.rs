//! The majority lock's rounds and their labels in sequence diagrams.

use super::ACQUIRE;
use crate::model::rounds::{Needs, RoundKind, RoundTable};

pub(super) const ROUNDS: RoundTable = RoundTable {
    kinds: &[RoundKind {
        grants: &["Granted"],
        refusals: &["Held"],
        subject: &["seq"],
        needs: Needs::Quorum(ACQUIRE),
        opens: &["Ask"],
        counts: &["CountGrant"],
        wins: &["WinMajority", "TooLate"],
        loses: &["LoseMajority"],
        gives_up: &["GiveUpAttempt", "DoneMeanwhile"],
        ..RoundKind::new(text!("Acquire the lock"), &["Acquire"])
    }],
    notes: &[(&["GiveUpAttempt"], text!("times out"))],
};
