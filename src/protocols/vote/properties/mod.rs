//! Properties specific to this protocol. Shared properties are in [`crate::check`].

mod doubt;
mod enough_votes;
mod points;

pub(crate) use doubt::VotersLearnOutcome;
pub(crate) use enough_votes::DecisionsHaveEnoughVotes;
pub(crate) use points::{CARRIED, REJECTED};
