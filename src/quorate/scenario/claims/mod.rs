//! Claims about a run, and how they are checked against it.

pub(super) mod claim;
mod evaluate;
pub(super) mod manual_effects;
pub(super) mod occurrences;
pub(super) mod replay;
pub(super) mod review;
pub(super) mod trial;
pub(super) mod verify;
mod wording;
