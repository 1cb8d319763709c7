//! Properties specific to this protocol. Shared properties are in [`crate::check`].

mod answered_kept;
mod logs_converge;
mod one_primary;

pub use answered_kept::AnsweredKept;
pub use logs_converge::LogsConverge;
pub use one_primary::OnePrimary;
