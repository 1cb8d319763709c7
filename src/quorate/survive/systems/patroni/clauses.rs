//! The user-facing explanations for the verdicts of Patroni's failover rule.

use crate::scenario::{Words, words};
use crate::survive::model::finding::Tally;

pub(super) fn promoted(who: Words, tally: Tally) -> Words {
    match tally.need {
        0 => words!("A standby acquires the lease and is promoted"),
        _ => words!("A standby is promoted. {commits}", commits = acknowledged(who, tally)),
    }
}

pub(super) fn acknowledged(_: Words, Tally { have, need, .. }: Tally) -> Words {
    words!("Commits wait for synchronous standbys ({need} needed, {have} reachable)", have, need)
}

pub(super) fn no_lease(_: Words, _: Tally) -> Words {
    words!("No server can use the store, so no server holds the lease")
}

pub(super) fn failsafe(_: Words, _: Tally) -> Words {
    words!("With failsafe_mode, the primary continues without the store because it reaches every member")
}

pub(super) fn failsafe_fails(_: Words, _: Tally) -> Words {
    words!("No server can use the store, and failsafe_mode needs the primary to reach every member")
}

pub(super) fn stopped_member(_: Words, _: Tally) -> Words {
    words!("With failsafe_mode, the primary may also need to reach a member whose database is stopped")
}

pub(super) fn not_promoted(_: Words, _: Tally) -> Words {
    words!("In maintenance mode, Patroni does not promote a standby")
}

pub(super) fn not_demoted(_: Words, _: Tally) -> Words {
    words!("In maintenance mode, Patroni does not demote a primary that cannot use the store")
}

pub(super) fn not_replaced(_: Words, _: Tally) -> Words {
    words!("In maintenance mode, an isolated primary stays, so only clients that reach it can write")
}

pub(super) fn frozen(_: Words, _: Tally) -> Words {
    words!("Commits may wait for an unreachable standby, which Patroni cannot replace without the store")
}

pub(super) fn tagged(_: Words, _: Tally) -> Words {
    words!("Every remaining candidate has the nofailover tag (priority 0), so none is promoted")
}

pub(super) fn lagging(_: Words, _: Tally) -> Words {
    words!("Every remaining candidate lags by more than maximum_lag_on_failover, so none is promoted")
}

pub(super) fn stale(_: Words, _: Tally) -> Words {
    words!("The candidates had stopped replicating, so their lag may exceed maximum_lag_on_failover")
}

pub(super) fn no_synchronous(_: Words, _: Tally) -> Words {
    words!("Only a synchronous standby can be promoted, and none is available")
}

pub(super) fn unknown_synchronous(_: Words, Tally { have, all, .. }: Tally) -> Words {
    words!("Any of {all} standbys may be the synchronous one, and only {have} can take over", have, all)
}

pub(super) fn too_few_compared(who: Words, tally: Tally) -> Words {
    tally
        .words(who, text!("A candidate must compare {need} of {all} quorum standbys, but can compare {have}"))
}
