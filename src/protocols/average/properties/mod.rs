//! The properties specific to this protocol. Shared properties are in [`crate::check`].

mod convergence;
#[cfg(test)]
mod levels;
mod mean;

pub(crate) use convergence::{MeanAtRisk, ValuesConverge};
pub(crate) use mean::{MeanMoved, MeanPreserved};
