//! The table of failures for a cluster, its weaknesses, and advice.

crate::model::translations!(crate::survive::table);

mod advice;
mod availability;
mod data;
mod order;
mod report;
mod review;
mod rows;
mod survey;
mod text;
mod weakness;

pub use advice::Advice;
pub(super) use data::first_loss;
pub use survey::{Group, Row, Survey};
