//! Properties specific to this protocol. Shared properties are in [`crate::check`].

mod backed;
mod doubt;
mod points;

pub use backed::Backed;
pub use doubt::Doubt;
pub use points::{CARRIED, REJECTED};
