//! Replicated state machines, which execute the commands of a log in order and are the same on every replica.
//!
//! A protocol contains a [`Machine`] and has the setting [`MACHINE`]. It does not depend
//! on the kind of machine.

crate::model::translations!(crate::machines);

mod kv;
mod locks;
mod machine;
mod namespace;
mod sessions;
mod shard;

pub use kv::Kv;
pub use locks::{Lock, Locks};
pub use machine::{LogClock, MACHINE, Machine, MachineChoice, MachineKind, MachineSetup};
pub use namespace::{FileSystemItem, Namespace};
pub use sessions::Sessions;
pub use shard::{SHARDS_MAX, Shard, ShardPlacement};
