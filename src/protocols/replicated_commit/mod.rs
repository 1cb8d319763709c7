//! Two-phase commit over shards that are replicated.
//!
//! # Problem
//!
//! A transaction changes registers of several shards: all of them, or none. In two-phase commit a shard is
//! one node, and so is the coordinator. While the coordinator is down, shards that have voted yes wait and
//! keep their locks. While a participant is down, nothing in its shard can be changed.
//!
//! # Idea
//!
//! Each shard, and so also the coordinator, is a group of nodes that keep a log (each group runs the whole of
//! Raft), and the leader of the group speaks for it. The records that two-phase commit writes to a disk go
//! through the group's log: a shard votes yes once the record that it is prepared is *committed in its log*,
//! and the coordinator tells its decision once the decision is committed in its log. If a leader dies, the
//! next leader has all these records, and also the locks, which are a part of the state machine. Records that
//! are lost with a node had not been told to any other node.
//!
//! The shard that keeps the first register of a transaction coordinates it, and need not prepare: the record
//! of its decision contains its writes (Corbett et al., §4.2.1). The first record on a transaction in this
//! log counts: the transaction itself, or its abort. So no abort is presumed: if a coordinator is asked about
//! a transaction that it does not know, it first puts the abort into its log. Without that, a leader that
//! does not know that it was deposed could contradict its successor.
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `Prepare(t)` | coordinator → the other shard | can you? |
//! | `Prepared(t)`, `Refused(t)` | shard → coordinator | its vote |
//! | `Commit(t)`, `Abort(t)` | coordinator → shard | the outcome, which is in the coordinator's log |
//! | `Inquire(t)` | shard in doubt → coordinator | what is the outcome? |
//!
//! and those of Raft within each group. A message to a group goes to its last known leader, and to the whole
//! group if no leader is known or no answer came. Only the leader answers. There is one exception: every node
//! that has an outcome in the applied part of its log may tell it. Decisions are not acknowledged, and no
//! coordinator has to remember the nodes to tell: a shard in doubt asks until it is told.
//!
//! Nodes with a weight are distributed over the shards in order; nodes without one join their neighbour's
//! shard as learners. Each shard has its share of the cluster's thresholds ([`crate::quorum::Rule::restricted_to`]).
//! Key k is on shard k mod the number of shards. Reads go through the log of their shard and wait for locks
//! (strict two-phase locking). If two transactions need the same lock, the older waits and the younger is
//! refused (wait-die).
//!
//! # Code
//!
//! Read `raft` and `inside.rs` first: each node runs Raft inside itself. `node.rs` then has the table of what
//! a node does with each message, as the leader of its shard or not.
//!
//! - `server.rs` has the state of every node, its copy of the shard's log. `shard_leader.rs` has the state of a
//!   leader, whose handlers are in `coordinator.rs` and `participant.rs`.
//! - `messages.rs` declares the messages, `why.rs` the rules, `spec.rs` the settings; `config.rs` prepares
//!   them for a run. The table above has the names that are displayed: `Prepared` and `Refused` are the type
//!   `Vote`, and `Commit` and `Abort` are the type `Ended`.
//! - `mvcc` adds commit timestamps, versions and snapshot reads, which are off by default.
//!
//! # Invariants
//!
//! - AC1 to AC3 as in two-phase commit, where a shard has voted yes once a quorum of it has the record.
//! - AC4: if all have voted yes, the transaction is committed, unless a node was suspected of having failed.
//! - AC5: no shard stays in doubt while a quorum of each shard is up: no single crash blocks.
//! - Each group has the guarantees of Raft, and each register is linearizable.
//!
//! # What keeps its promises
//!
//! - *A shard's yes.* The record is committed in the shard's log before the vote leaves, so every later
//!   leader has it. A late or repeated question gets the same vote.
//! - *A shard's no.* The abort is also committed in the shard's log before the vote leaves, and the first
//!   record on a transaction counts. A leader that is deposed before that has told no vote, and the next
//!   leader may vote yes.
//! - *The coordinator's decision.* It is committed in its group's log before it is told. A deposed leader can
//!   commit no more entries. Its successor puts an abort into the log before it answers that it does not know
//!   a transaction.
//! - *An outcome that arrives late or twice.* A shard whose log has the end of the transaction appends
//!   nothing more.
//! - *The leader of the other group.* The shard remembers the leader of the latest term that it has heard of.
//!   A message from an earlier term does not change that.
//! - Terms, votes and entries within a group are those of Raft, with CheckQuorum: a leader that hears from no
//!   quorum of its group steps down.
//!
//! # What is left out
//!
//! Transactions that both read and write, shards that split or move, read locks (a read takes effect at its
//! place in the log, or at its timestamp), snapshot reads at followers, and clean-up of old outcomes and versions.
//!
//! # References
//!
//! - J. Gray, L. Lamport, *Consensus on Transaction Commit*, TODS 2006: §1 and §3 on what blocks.
//! - J. Corbett et al., *Spanner: Google's Globally-Distributed Database*, OSDI 2012: §2.1, §4.1, §4.2.
//! - P. Bernstein, V. Hadzilacos, N. Goodman, *Concurrency Control and Recovery in Database Systems*, 1987:
//!   chapter 7.
//! - D. Rosenkrantz, R. Stearns, P. Lewis, *System Level Concurrency Control for Distributed Database
//!   Systems*, TODS 1978: wait-die.
//! - D. Ongaro, J. Ousterhout, *In Search of an Understandable Consensus Algorithm*, 2014.

crate::model::translations!(crate::replicated_commit);

mod config;
mod coordinator;
pub(crate) mod entry;
mod messages;
mod mvcc;
mod node;
mod participant;
mod picture;
pub mod properties;
mod rounds;
mod server;
mod shard_leader;
mod spec;
#[cfg(test)]
mod tests;
mod why;

pub use config::Config;
pub use messages::{Durable, Ended, Inquire, Message, Prepare, Vote};
pub(crate) use mvcc::MvccNode;
pub(crate) use node::ReplicatedCommit;
pub(crate) use spec::SPEC;
pub use spec::{Flaws, Leading, Set, Timer};
pub use why::Why;

use crate::model;
use server::Server;
use shard_leader::ShardLeader;

/// The context through which a node sends messages, sets timers and writes to disk while it handles one input.
type StepContext<'a> = model::StepContext<'a, ReplicatedCommit>;
