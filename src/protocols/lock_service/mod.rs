//! A lock service on a replicated log, with leases and fencing tokens.
//!
//! # Problem
//!
//! Several clients share a storage, and only one at a time may work on the data in it. A client may stop at
//! any moment, for good or only for a while, and other nodes cannot tell the difference.
//!
//! # Idea
//!
//! The locks are a state machine on a log that servers replicate (each server runs the whole of Raft). A
//! grant is a *lease*: it ends after a fixed time, measured by timestamps in the log, so that the lock of a
//! dead client is granted again. A client cannot know whether its lease is still valid at the moment at which
//! its write takes effect. So each grant has a *fencing token*, higher than the one before, and the storage
//! refuses a client whose token is lower than the highest that the storage has seen.
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `Acquire` | client → a server | asks for the lock; from its holder, a keep-alive |
//! | `Granted`, `Held`, `Redirect` | the leader; another server → client | token; lock is held; ask that one |
//! | `Release`, `Released` | client ↔ server | the lock is given back |
//! | `Open`, `Opened` | client ↔ storage | asks for the value: under a token, or (token 0) only to read |
//! | `Write`, `Stored`, `Refused` | client ↔ storage | written, or refused because of the token |
//!
//! and those of Raft among the servers.
//!
//! # Code
//!
//! Read `raft` and `inside.rs` first: each server runs Raft inside itself. `node.rs` passes each input to the
//! client, the server or the storage.
//!
//! - `client.rs` asks for a lock, prolongs the lease, and gives the lock back.
//! - `server.rs` passes requests to Raft, and sends its answers to the clients.
//! - The module `locking` has the parts that are shared with `majority_lock`: the storage, a client's work
//!   under a lock, and their messages and rules.
//! - `messages.rs` joins the messages, timers and disks of Raft and of the locks. `spec.rs` has the settings.
//!
//! # Invariants
//!
//! - Mutual exclusion at the storage: once it has accepted a write of one grant, it accepts none of an
//!   earlier grant.
//! - Tokens never decrease.
//! - No two clients that are awake hold a lease at the same time, by their own clocks. During a lease, these
//!   clocks may differ by no more than the margin.
//! - A lock that a client waits for is granted before long, even if its holder is gone.
//!
//! # What keeps its promises
//!
//! - *The servers that grant locks* are fixed when a run begins. If a user gives a weight to a client or to
//!   the storage by hand, this weight does not count, and does not raise the usual thresholds.
//! - *A token* names one grant. The log applies a request only once, and remembers its grant for a client
//!   that asks again, however late. Each grant has a higher token, also after the client has restarted.
//! - *A lease* begins for its client when the client first asked, and for the servers when the request came
//!   into the log, whose time stands still while there is no leader. A keep-alive names its grant, so a late
//!   one prolongs no other lease.
//! - *A release* names the token of its grant, so that a late or repeated release frees no later grant.
//! - *A client's request number* is on its disk before a message with it leaves. So after a restart the
//!   client does not take answers to old requests for answers to new ones.
//! - *The highest token* is on the storage's disk before a client is told that it may work. So messages of an
//!   earlier grant, or from before the client's restart, are refused.
//! - *An acknowledged write* is on the disk with its request, so a write that arrives twice is carried out
//!   once.
//! - *The log* is that of Raft, with CheckQuorum: a leader that hears from no quorum steps down.
//!
//! # What is left out
//!
//! The events and caches of Chubby, sessions with many locks, and a waiting line at the server: clients ask
//! again instead.
//!
//! # References
//!
//! - C. Gray, D. Cheriton, *Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache
//!   Consistency*, SOSP 1989.
//! - M. Burrows, *The Chubby Lock Service for Loosely-Coupled Distributed Systems*, OSDI 2006: §2.4
//!   (sequencers), §2.8 and §2.9 (sessions and fail-overs).
//! - M. Kleppmann, *How to do distributed locking*, 2016.

crate::model::translations!(crate::lock_service);

mod client;
pub(crate) mod entry;
mod messages;
mod node;
pub mod properties;
mod server;
mod spec;
#[cfg(test)]
mod tests;

pub use messages::{Durable, Message, Timer, Write};
pub use node::Config;
pub(crate) use node::LockService;
pub(crate) use spec::SPEC;
pub use spec::{Flaws, Set};

use crate::model;

/// The context through which a node emits effects during one step.
type StepContext<'a> = model::StepContext<'a, LockService>;
