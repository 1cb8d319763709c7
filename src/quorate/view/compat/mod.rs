//! A picture of nodes on a ring, which Quorate no longer draws: it is kept for programs that do. See
//! [`crate::draw::Stage`].
#![allow(deprecated, reason = "these items use each other")]

mod askers;
mod beside;
mod labels;
mod nodes;
mod ring;

pub use askers::{Asker, askers};
pub use beside::Place;
pub use labels::{Labels, Part};
pub use nodes::{NodeMark, cuts, node_marks};
pub use ring::{FOCUS, Inset, LABELLED_MAX, LINKED_MAX, NARROW, Ring, Seat};
