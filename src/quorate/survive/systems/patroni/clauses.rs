//! The reasons for the rule's verdicts.

use crate::scenario::{Words, words};
use crate::survive::model::finding::Tally;

pub(super) fn promoted(_: Words, Tally { have, need, .. }: Tally) -> Words {
    if need == 0 {
        return words!("A standby acquires the lease and is promoted");
    }
    words!(
        "A standby is promoted, and its commits wait for synchronous standbys ({need} needed, {have} reachable)",
        have,
        need
    )
}

pub(super) fn acknowledged(_: Words, Tally { have, need, .. }: Tally) -> Words {
    words!(
        "The primary does not change, and its commits wait for synchronous standbys ({need} needed, {have} reachable)",
        have,
        need
    )
}

pub(super) fn no_lease(_: Words, _: Tally) -> Words {
    words!("No server can use the store, so no server holds the lease")
}

pub(super) fn failsafe(_: Words, _: Tally) -> Words {
    words!(
        "The primary cannot use the store, but failsafe_mode lets it continue because it reaches every other member"
    )
}

pub(super) fn failsafe_fails(_: Words, _: Tally) -> Words {
    words!(
        "No server can use the store, and failsafe_mode helps only while the primary reaches every other member"
    )
}

pub(super) fn stopped_member(_: Words, _: Tally) -> Words {
    words!(
        "With failsafe_mode, the primary must reach every member, which may include Patroni on a server whose database is stopped"
    )
}

pub(super) fn not_promoted(_: Words, _: Tally) -> Words {
    words!("In maintenance mode, Patroni does not promote a standby")
}

pub(super) fn not_demoted(_: Words, _: Tally) -> Words {
    words!("In maintenance mode, Patroni does not demote a primary that cannot use the store")
}

pub(super) fn not_replaced(_: Words, _: Tally) -> Words {
    words!(
        "In maintenance mode, Patroni does not replace an isolated primary, so only clients that still reach it can write"
    )
}

pub(super) fn frozen(_: Words, _: Tally) -> Words {
    words!(
        "Commits may wait for an unreachable synchronous standby, which Patroni cannot replace without the store"
    )
}

pub(super) fn tagged(_: Words, _: Tally) -> Words {
    words!("Every remaining candidate has the nofailover tag (priority 0), so none is promoted")
}

pub(super) fn lagging(_: Words, _: Tally) -> Words {
    words!("Every remaining candidate lags by more than maximum_lag_on_failover, so none is promoted")
}

pub(super) fn stale(_: Words, _: Tally) -> Words {
    words!(
        "The remaining candidates had stopped replicating, so one is promoted only if its lag is still within maximum_lag_on_failover"
    )
}

pub(super) fn no_synchronous(_: Words, _: Tally) -> Words {
    words!("Only a synchronous standby can be promoted, and none is available")
}

pub(super) fn unknown_synchronous(_: Words, Tally { have, all, .. }: Tally) -> Words {
    words!(
        "Only a synchronous standby can be promoted. Any of {all} standbys may have that role, and only {have} of them can take over",
        have,
        all
    )
}

pub(super) fn too_few_compared(_: Words, Tally { have, all, need }: Tally) -> Words {
    words!(
        "To find the latest commit, a candidate must compare {need} of {all} quorum standbys, but it can compare only {have}",
        have,
        all,
        need
    )
}
