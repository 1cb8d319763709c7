//! Describes why no linearization was found for an object.

use super::zones::Clash;

/// The reason why a fast linearizability check, which does no backtracking, found no valid order of the operations.
pub(super) enum NoOrder {
    /// No valid order exists.
    Never(Why),
    /// Only a search can determine whether a valid order exists.
    Unknown,
}

/// Partial information about a linearizability violation, used as the starting point for explaining it.
#[derive(Clone, Debug, Default)]
pub(super) struct Why {
    /// The operation whose return makes the history non-linearizable, if known.
    pub(super) stuck: Option<u32>,
    /// Operations that contradict each other, including `failing_op`.
    pub(super) clash: Option<Clash>,
    /// The number of responses, from the start of the history, that the search could linearize.
    pub(super) deepest: u32,
}

impl Why {
    /// Creates a hint for a response that contradicts the operation `other`, or that is impossible by itself if
    /// `other` is `None`.
    pub(super) fn clash(stuck: u32, other: Option<u32>) -> Self {
        Self { stuck: Some(stuck), clash: Some(other.into_iter().chain([stuck]).collect()), deepest: 0 }
    }
}
