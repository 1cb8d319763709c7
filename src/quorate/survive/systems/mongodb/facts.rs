//! The assumptions that the MongoDB importer may make when its input is incomplete.

use crate::scenario::words;
use crate::survive::model::facts::{Fact, Scope};

pub(super) const ALL: &[Fact] = &[CHANGES_SUCCEEDED, SITE_TAG];

pub(super) const CHANGES_SUCCEEDED: Fact =
    Fact::named("changes-succeeded", |_| words!("whether the membership changes succeeded"))
        .assuming(|_| words!("Each call that adds or removes a member is assumed to have succeeded."))
        .settled_by("rs.conf()")
        .affecting(Scope::Everything);

pub(super) const SITE_TAG: Fact = Fact::named("site-tag", |_| words!("the sites of the members"))
    .assuming(|tag| words!("The `{tag}` tag is assumed to name each member's site.", tag));
