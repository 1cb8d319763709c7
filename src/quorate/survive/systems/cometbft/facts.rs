//! The assumptions that the CometBFT importer may make when its input is incomplete.

use crate::scenario::words;
use crate::survive::model::facts::AssumptionKind;

pub(super) const ALL: &[AssumptionKind] = &[ASSUMED_TOKENS_PER_VOTE];

pub(super) const ASSUMED_TOKENS_PER_VOTE: AssumptionKind = AssumptionKind::named("power-reduction", |_| words!("the voting powers"))
    .with_assumption_text(|reduction| {
        words!(
            "Each validator's voting power is assumed to be its tokens divided by {reduction}, rounded down. For exact values, paste the response of `/validators`.",
            reduction
        )
    });
