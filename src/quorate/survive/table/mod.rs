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
pub(super) use data::example_data_loss_row;
pub use survey::{FailureCategory, FailureTableRow, FaultToleranceReport};
