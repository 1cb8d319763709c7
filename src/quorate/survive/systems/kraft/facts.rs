//! The facts that a list of KRaft voters may leave unknown.

use crate::scenario::words;
use crate::survive::model::facts::{Fact, Scope};

/// The subject is the controller's ID, if that is known and public.
pub(in crate::survive) const LAGGING: Fact = Fact {
    scope: Scope::Everything,
    ..Fact::new(
        "lagging-controller",
        |id| match id {
            "" => words!("whether all controllers are running"),
            _ => words!("whether controller {id} is running", id),
        },
        |_| {
            words!(
                "A controller is far behind the leader, but is assumed to be running. Describe the quorum again once it has caught up."
            )
        },
    )
};
