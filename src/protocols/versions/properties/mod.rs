//! Properties specific to this protocol. Shared properties are in [`crate::check`].

mod acknowledged_writes;
mod changes;
mod converges;
#[cfg(test)]
mod mock_nodes;
mod points;
mod vectors_grow;

pub(crate) use acknowledged_writes::NoAcknowledgedWriteLost;
pub(crate) use converges::{AGREE_AGAIN, Converges, ReplicasReconverge};
pub(crate) use points::{FALLBACK_STORES_HINT, WRITE_OVERRULED, WRITES_CONFLICT};
pub(crate) use vectors_grow::VectorsGrow;
