//! The protocols, one per folder. Begin with [`vote`], the simplest. The [`catalogue`] lists them all; `locking`,
//! `byzantine`, `inside` and `redirects` are shared by several.

pub use quorate_lab::{check, explore, machines, model, quorum, sim};

mod byzantine;
pub mod catalogue;
#[cfg(test)]
mod disk_tests;
mod inside;
pub mod locking;
mod papers;
mod redirects;
#[cfg(test)]
pub(crate) mod rig;

// The protocols. The list in `catalogue/mod.rs` puts them into the menus.
pub mod abd;
pub mod average;
pub mod caspaxos;
pub mod commit;
pub mod dynamic_voting;
#[doc(hidden)]
pub mod failover;
pub mod lock_service;
pub mod majority_lock;
pub mod multi_paxos;
pub mod paxos;
pub mod pbft;
pub mod primary_backup;
pub mod raft;
pub mod replicated_commit;
pub mod tendermint;
pub mod versions;
pub mod vote;
pub mod zab;
