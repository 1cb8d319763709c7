//! The assumptions that the KRaft importer may make when its input is incomplete.

use crate::scenario::words;
use crate::survive::model::facts::{AssumptionKind, UNIDENTIFIED_UNHEALTHY_VOTER};

/// The assumption that a lagging controller is still running. Its argument is the controller's ID, if the ID is
/// known and safe to share.
pub(in crate::survive) const LAGGING_CONTROLLER: AssumptionKind = AssumptionKind {
    id: "lagging-controller",
    name: |id| match id {
        "" => words!("whether all controllers are running"),
        _ => words!("whether controller {id} is running", id),
    },
    resolving_command: "kafka-metadata-quorum describe --replication",
    ..UNIDENTIFIED_UNHEALTHY_VOTER
};
