//! The properties specific to this protocol. Shared properties are in [`crate::check`].

mod convergence;
#[cfg(test)]
mod levels;
mod mean;

pub use convergence::{MeanAtRisk, ValuesConverge};
pub use mean::{MeanMoved, MeanPreserved};
