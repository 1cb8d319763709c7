//! Describes why no linearization was found for an object.

use super::zones::ConflictingOps;

/// The reason why a fast linearizability check, which does no backtracking, found no valid order of the operations.
pub(super) enum FastCheckError {
    /// No valid order exists.
    NotLinearizable(ViolationHint),
    /// Only a search can determine whether a valid order exists.
    NeedsSearch,
}

/// Partial information about a linearizability violation, used as the starting point for explaining it.
#[derive(Clone, Debug, Default)]
pub(super) struct ViolationHint {
    /// The operation whose return makes the history non-linearizable, if known.
    pub(super) failing_op: Option<u32>,
    /// Operations that contradict each other, including `failing_op`.
    pub(super) conflicting_ops: Option<ConflictingOps>,
    /// The number of responses, from the start of the history, that the search could linearize.
    pub(super) valid_prefix_len: u32,
}

impl ViolationHint {
    /// Creates a hint for a response that contradicts the operation `other`, or that is impossible by itself if
    /// `other` is `None`.
    pub(super) fn from_conflict(failing_op: u32, other: Option<u32>) -> Self {
        Self {
            failing_op: Some(failing_op),
            conflicting_ops: Some(other.into_iter().chain([failing_op]).collect()),
            valid_prefix_len: 0,
        }
    }
}
