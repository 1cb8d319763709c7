//! The user-facing explanations for the verdicts of Patroni's failover rule.

use crate::scenario::{LocalizedText, words};
use crate::survive::model::finding::QuorumCount;

pub(super) fn standby_promoted(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    match tally.required {
        0 => words!("A standby acquires the lease and is promoted"),
        _ => words!("A standby is promoted. {commits}", commits = commits_wait_for_standbys(who, tally)),
    }
}

pub(super) fn commits_wait_for_standbys(
    _: LocalizedText,
    QuorumCount { available: have, required: need, .. }: QuorumCount,
) -> LocalizedText {
    words!("Commits wait for synchronous standbys ({need} needed, {have} reachable)", have, need)
}

pub(super) fn no_lease_holder(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("No server can use the store, so no server holds the lease")
}

pub(super) fn failsafe_keeps_primary(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("With failsafe_mode, the primary continues without the store because it reaches every member")
}

pub(super) fn failsafe_member_unreachable(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("No server can use the store, and failsafe_mode needs the primary to reach every member")
}

pub(super) fn failsafe_may_need_stopped_member(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("With failsafe_mode, the primary may also need to reach a member whose database is stopped")
}

pub(super) fn maintenance_prevents_promotion(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("In maintenance mode, Patroni does not promote a standby")
}

pub(super) fn maintenance_prevents_demotion(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("In maintenance mode, Patroni does not demote a primary that cannot use the store")
}

pub(super) fn maintenance_keeps_isolated_primary(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("In maintenance mode, an isolated primary stays, so only clients that reach it can write")
}

pub(super) fn cannot_replace_sync_standby(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("Commits may wait for an unreachable standby, which Patroni cannot replace without the store")
}

pub(super) fn candidates_tagged_nofailover(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("Every remaining candidate has the nofailover tag (priority 0), so none is promoted")
}

pub(super) fn candidates_exceed_max_lag(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("Every remaining candidate lags by more than maximum_lag_on_failover, so none is promoted")
}

pub(super) fn candidates_stopped_replicating(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("The candidates had stopped replicating, so their lag may exceed maximum_lag_on_failover")
}

pub(super) fn no_sync_standby(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("Only a synchronous standby can be promoted, and none is available")
}

pub(super) fn unknown_sync_standby(
    _: LocalizedText,
    QuorumCount { available: have, total: all, .. }: QuorumCount,
) -> LocalizedText {
    words!("Any of {all} standbys may be the synchronous one, and only {have} can take over", have, all)
}

pub(super) fn too_few_quorum_standbys(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    tally.fill_template(
        who,
        text!("A candidate must compare {need} of {all} quorum standbys, but can compare {have}"),
    )
}
