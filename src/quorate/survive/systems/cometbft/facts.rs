//! The assumptions that the CometBFT importer may make when its input is incomplete.

use crate::scenario::words;
use crate::survive::model::facts::Fact;

pub(super) const ALL: &[Fact] = &[POWER_REDUCTION];

pub(super) const POWER_REDUCTION: Fact = Fact::named("power-reduction", |_| words!("the voting powers"))
    .assuming(|reduction| {
        words!(
            "Each validator's voting power is assumed to be its tokens divided by {reduction}, rounded down. For exact values, paste the response of `/validators`.",
            reduction
        )
    });
