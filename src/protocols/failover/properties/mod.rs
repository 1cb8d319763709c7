//! The properties that are checked in every run of a failover system, whether or not its settings guarantee them.

mod logs_agree;
mod one_acknowledges;
mod writes_kept;

use crate::check::Property;

/// Creates all the safety properties for a run.
pub(super) fn all() -> Vec<Box<dyn Property>> {
    vec![
        Box::new(writes_kept::AcknowledgedWritesSurvive::default()),
        Box::new(one_acknowledges::OnePrimaryAcknowledges::default()),
        Box::new(logs_agree::LogsAgree),
    ]
}
