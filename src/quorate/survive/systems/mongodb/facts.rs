//! The assumptions that the MongoDB importer may make when its input is incomplete.

use crate::scenario::words;
use crate::survive::model::facts::{AffectedResults, AssumptionKind};

pub(super) const ALL: &[AssumptionKind] = &[MEMBERSHIP_CHANGES_SUCCEEDED, SITE_TAG];

pub(super) const MEMBERSHIP_CHANGES_SUCCEEDED: AssumptionKind =
    AssumptionKind::named("changes-succeeded", |_| words!("whether the membership changes succeeded"))
        .with_assumption_text(|_| {
            words!("Each call that adds or removes a member is assumed to have succeeded.")
        })
        .resolved_by_command("rs.conf()")
        .with_affected_results(AffectedResults::Everything);

pub(super) const SITE_TAG: AssumptionKind =
    AssumptionKind::named("site-tag", |_| words!("the sites of the members"))
        .with_assumption_text(|tag| words!("The `{tag}` tag is assumed to name each member's site.", tag));
