//! Properties specific to this protocol. Shared properties are in [`crate::check`].

mod acknowledged_writes;
mod logs_converge;
mod one_primary;

pub(crate) use acknowledged_writes::AcknowledgedWritesSurvive;
pub(crate) use logs_converge::LogsConverge;
pub(crate) use one_primary::OnePrimary;
