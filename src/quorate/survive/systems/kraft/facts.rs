//! The facts that a list of KRaft voters may leave unknown.

use crate::scenario::words;
use crate::survive::model::facts::{Fact, UNHEALTHY};

/// The subject is the controller's ID, if that is known and public.
pub(in crate::survive) const LAGGING: Fact = Fact {
    id: "lagging-controller",
    name: |id| match id {
        "" => words!("whether all controllers are running"),
        _ => words!("whether controller {id} is running", id),
    },
    command: "kafka-metadata-quorum describe --replication",
    ..UNHEALTHY
};
