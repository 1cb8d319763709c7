//! Properties specific to this protocol. Shared properties are in [`crate::check`].

mod broadcasts;
mod global_primary_order;
mod integrity;
mod local_primary_order;
mod names;
mod primary_integrity;
mod total_order;

pub(crate) use global_primary_order::GlobalPrimaryOrder;
pub(crate) use integrity::Integrity;
pub(crate) use local_primary_order::LocalPrimaryOrder;
pub(crate) use names::{LEADERSHIP, PREFIX_CONSISTENCY};
pub(crate) use primary_integrity::PrimaryIntegrity;
pub(crate) use total_order::TotalOrder;
