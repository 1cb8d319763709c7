//! Quorate: see agreement happen.
//!
//! Simulates a cluster that runs a consensus protocol with weighted quorums and timed failures. The
//! simulation is deterministic, every step has a reason, and every property is checked after every event.
//!
//! Start with [`scenario`] to read and run a scenario, or with [`ask`] for the JSON API. This crate re-exports the
//! packages `quorate-lab` and `quorate-protocols`. `docs/ARCHITECTURE.md` describes the layers.

pub mod ask;
pub mod cause;
pub mod class;
#[cfg(feature = "cli")]
pub mod cli;
pub mod compare;
pub mod course;
pub mod critical_path;
mod diagnosis;
pub mod draw;
pub mod explain;
pub mod figure;
pub mod history;
pub mod lookup;
pub mod rounds;
pub mod scenario;
pub mod script;
pub mod search;
pub mod session;
pub mod status;
pub mod survive;
pub mod sweep;
pub mod task;
pub mod tell;
pub mod verdict;
pub mod view;
pub mod wording;

pub use quorate_lab::{check, explore, machines, model, quorum, sim};
pub use quorate_protocols::{self as protocols, catalogue};
