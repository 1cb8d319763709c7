//! What the MongoDB importer may have to assume.

use crate::scenario::words;
use crate::survive::model::facts::{Fact, UNUSED};

pub(super) const ALL: &[Fact] = &[CHANGES_SUCCEEDED, SITE_TAG];

pub(super) const CHANGES_SUCCEEDED: Fact = Fact {
    id: "changes-succeeded",
    name: |_| words!("whether the membership changes succeeded"),
    assumption: |_| words!("Each call that adds or removes a member is assumed to have succeeded."),
    command: "rs.conf()",
    ..UNUSED
};

pub(super) const SITE_TAG: Fact = Fact::new(
    "site-tag",
    |_| words!("the sites of the members"),
    |tag| words!("The `{tag}` tag is assumed to name each member's site.", tag),
);
