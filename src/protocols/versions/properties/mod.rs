//! Properties specific to this protocol. Shared properties are in [`crate::check`].

mod changes;
mod converges;
mod kept;
mod points;
#[cfg(test)]
mod shelves;
mod vectors_grow;

pub use converges::{AGREE_AGAIN, AgreeAgain, Converges};
pub use kept::{ACKNOWLEDGED_KEPT, Kept};
pub use points::{STANDS_IN, WRITE_OVERRULED, WRITES_CONFLICT};
pub use vectors_grow::{VECTORS_GROW, VectorsGrow};
