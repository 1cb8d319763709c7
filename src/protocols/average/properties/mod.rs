//! The properties specific to this protocol. Shared properties are in [`crate::check`].

mod close;
#[cfg(test)]
mod levels;
mod mean;

pub use close::{Close, MeanAtRisk};
pub use mean::{MeanMoved, MeanPreserved};
