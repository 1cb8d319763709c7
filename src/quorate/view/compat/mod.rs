//! What Quorate no longer uses, kept for programs that do: a picture of nodes on a ring (see [`crate::draw::ClusterDiagram`]),
//! and a summary of the properties.
#![allow(deprecated, reason = "these items use each other")]

mod askers;
mod beside;
mod labels;
mod nodes;
mod ring;
mod summary;

pub use askers::{Asker, askers};
pub use beside::Place;
pub use labels::{Labels, Part};
pub use nodes::{NodeMark, cuts, node_marks};
pub use ring::{FOCUS, Inset, LABELLED_MAX, LINKED_MAX, NARROW, Ring, Seat};
pub use summary::Summary;
