//! Properties specific to this protocol. Shared properties are in [`crate::check`].

mod doubt;
mod enough_votes;
mod points;

pub use doubt::VotersLearnOutcome;
pub use enough_votes::DecisionsHaveEnoughVotes;
pub use points::{CARRIED, REJECTED};
