//! Draws nodes on a ring, which Quorate no longer does: it is kept for programs that do. See [`super::ClusterDiagram`].
#![allow(deprecated, reason = "these items use each other")]

mod flights;
mod nodes;

pub use flights::{Flights, Look};
pub use nodes::{around, links, node};
