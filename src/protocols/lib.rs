//! The protocols, one per folder. Begin with `vote`, the simplest. The [`catalogue`] lists them all; `locking`,
//! `byzantine`, `inside` and `redirects` are shared by several.

pub use quorate_lab::{check, explore, machines, model, quorum, sim};

mod byzantine;
pub mod catalogue;
#[cfg(test)]
mod disk_tests;
mod inside;
mod locking;
mod papers;
mod redirects;
#[cfg(test)]
pub(crate) mod rig;

// The protocols. The list in `catalogue/mod.rs` puts them into the menus.
mod abd;
pub mod average;
mod caspaxos;
mod commit;
mod dynamic_voting;
pub mod failover;
mod lock_service;
mod majority_lock;
mod multi_paxos;
pub mod paxos;
mod pbft;
mod primary_backup;
pub mod raft;
mod replicated_commit;
pub mod tendermint;
pub mod versions;
mod vote;
mod zab;
