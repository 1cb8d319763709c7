//! Planned changes of the quorum rule while a cluster runs.

use crate::model::Time;
use crate::quorum::Rule;

/// A planned change of the quorum rule.
#[derive(Clone, Debug, PartialEq)]
pub struct PlannedReconfiguration {
    /// The time of the change.
    pub at: Time,
    /// The way in which the change is made.
    pub by: ReconfigurationMethod,
    /// The new weights and thresholds, for the same number of nodes.
    pub rule: Rule,
}

/// The way in which the quorum rule is changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReconfigurationMethod {
    /// A client requests the change from the cluster, and the protocol carries it out.
    Log,
    /// Every node's configuration file changes at that moment, as if edited by an operator. The
    /// protocol takes no part.
    Hand,
}
