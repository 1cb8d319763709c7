//! Claims about a run, and how they are checked against it.

pub(super) mod census;
pub(super) mod claim;
pub(super) mod replay;
pub(super) mod touch;
