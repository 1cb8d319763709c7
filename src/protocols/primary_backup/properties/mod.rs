//! Properties specific to this protocol. Shared properties are in [`crate::check`].

mod acknowledged_writes;
mod logs_converge;
mod one_primary;

pub use acknowledged_writes::AcknowledgedWritesSurvive;
pub use logs_converge::LogsConverge;
pub use one_primary::OnePrimary;
