//! Zab: the atomic broadcast of ZooKeeper, for systems in which one primary makes every change.
//!
//! # Problem
//!
//! A primary turns requests into *changes*. Each change makes sense only after the one before it, and the
//! primary sends several changes before the first is known to be safe. Backups have to deliver them in that
//! order and without gaps, even if the primary crashes and another server continues. Agreement on a value for
//! each slot is not enough: in Figure 1 of the paper Multi-Paxos, used with several proposals in flight,
//! chooses a change without the earlier one on which it depends.
//!
//! # Idea
//!
//! Time is divided into *epochs*, each with one primary. A transaction is named by its zxid, (epoch,
//! counter). A new leader goes through four phases:
//!
//! 1. *Election*: servers exchange votes (epoch, zxid, id) until a quorum agrees. The best vote wins, so the
//!    leader's history is at least as good as any in that quorum. The result is only likely to be right, and
//!    no guarantee depends on it.
//! 2. *Discovery*: followers tell the highest epoch that they have promised. The leader proposes a higher
//!    one, and a quorum promises to accept nothing from leaders of earlier epochs.
//! 3. *Synchronisation*: each follower's history is made equal to the leader's (DIFF, TRUNC or SNAP), and the
//!    follower acknowledges it. Once a quorum has done so, the leader is established, and all of that history
//!    is committed before any new proposal.
//! 4. *Broadcast*: PROPOSE, ACK, COMMIT, in the order of the channel.
//!
//! All changes of a leader travel over one FIFO channel for each follower, which breaks when either end
//! crashes. So a follower has a prefix of the changes that its leader has sent. A follower that leaves an
//! epoch cannot rejoin in the middle of it, but starts again with discovery.
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `Notification` | server → voters | my vote, and whether I look, follow or lead |
//! | `FOLLOWERINFO(p)` (CEPOCH) | follower → leader | I follow you, and have promised epoch p |
//! | `NEWEPOCH(e)` | leader → follower | promise epoch e |
//! | `ACKEPOCH(a, z)` | follower → leader | promised; I was last in epoch a, and my last zxid is z |
//! | `DIFF`, `TRUNC`, `SNAP` | leader → follower | makes your history equal to mine |
//! | `NEWLEADER`, `ACK` | leader → follower, back | enter the epoch; entered, with the history on disk |
//! | `UPTODATE` | leader → follower | the history is committed: serve |
//! | `PROPOSE`, `ACK`, `COMMIT` | leader → follower, back, → follower | a transaction |
//! | `INFORM` | leader → observer | a committed transaction |
//! | `REQUEST` | follower → leader | a client's request |
//! | `PING` | both ways | I am alive |
//!
//! Without failures a write at the leader takes 3(n − 1) messages and is answered after one round trip.
//! Weights count in three phases: *discover* (promises, and the votes that end an election), *sync*
//! (acknowledged histories), *commit*. Discover quorums must intersect each other, sync quorums and commit
//! quorums; no other intersections are needed. A server of weight 0 is an *observer*: it learns, and neither
//! votes nor acknowledges.
//!
//! The messages of a channel are numbered, as in TCP: a message that arrives too early is held, a repeated
//! one is dropped, and one of a closed connection is refused. So a network that reorders messages only costs
//! time. If a partition has lost a message, the follower no longer takes messages of its leader, and notices
//! that.
//!
//! # Code
//!
//! `node.rs` has the table that assigns each input to a role.
//!
//! - Each role has a file with its state and its handlers. Read `election.rs` first, then `leader.rs` and
//!   `follower.rs` side by side.
//! - `server.rs` has the state that a server has in every role, and `durable.rs` the part of it that is on
//!   disk. `channel.rs` keeps the messages between a leader and a follower in order.
//! - `messages.rs` declares the messages, `why.rs` the rules, `spec.rs` the settings; `config.rs` prepares
//!   them for a run.
//!
//! # Invariants
//!
//! Integrity, Total Order, Agreement, Local Primary Order, Global Primary Order, Primary Integrity (Zab
//! §III-A), and the five of §VI-B: (1) a follower accepts a transaction of epoch e only if it is in epoch e;
//! (2) it accepts and delivers the transactions of an epoch in the order of their zxids; (3) between its
//! promise and the hand-over of its history it accepts no transaction of an older epoch; (4) an epoch begins
//! with the unchanged history of one of its followers; (5) the delivered transactions are a prefix of the
//! history.
//!
//! # What keeps its promises
//!
//! if a message is late, repeated, from an earlier epoch or from before a restart, or if a server restarts
//! between two effects:
//!
//! - *The promise of an epoch* is on disk before it is told, and counts only once: a server that is asked
//!   again for the same epoch answers that it had promised before. A vote promises nothing.
//! - *A connection* has a number within its epoch, which is on the leader's disk before the leader opens a
//!   connection. Its messages are numbered, too: repeated messages are dropped, early ones wait, and those of
//!   other connections are ignored. A late request for a connection breaks none: the earlier connection ends
//!   only when the new one is answered. After a restart a server needs a new connection, and begins with
//!   discovery.
//! - *An acknowledged history* is on disk before its epoch is entered. After a restart between the two, the
//!   server has the old epoch with the new history, which contains all committed transactions.
//! - *An acknowledged transaction* is on disk, with all earlier ones. Only the history of a later epoch's
//!   leader can replace it.
//! - *A snapshot* contains exactly the delivered transactions.
//! - *An answer to a client* is remembered by the machine, also in snapshots, and so is a refusal. So every
//!   server can tell the outcome of a request when it is asked again.
//! - *The leader*, and each server that is voted for, must itself have a vote, even if a user changes weights
//!   by hand, because servers that look for a leader ask only voters. A server that gains or loses its vote
//!   connects anew.
//! - *Progress* is not promised if only some links are cut: the server for which all vote may hear from only
//!   some of them, and may be elected again and again.
//!
//! # What is left out
//!
//! Changes of membership. As in ZooKeeper, all take over the leader's own history; in the paper the leader
//! may first fetch a follower's. Notifications are repeated at equal intervals, not at doubled ones.
//!
//! # References
//!
//! - F. Junqueira, B. Reed, M. Serafini, *Zab: High-performance broadcast for primary-backup
//!   systems*, DSN 2011. Phases 1 to 3 cited are those of its §IV.
//! - Apache ZooKeeper: `FastLeaderElection`, `Leader`, `Learner`, and its specification `Zab.tla`,
//!   from which the names Leadership1 and PrefixConsistency are.
//! - B. Reed, F. Junqueira, *A simple totally ordered broadcast protocol*, LADIS 2008.

crate::model::translations!(crate::zab);

mod channel;
mod config;
mod durable;
mod election;
pub(crate) mod entry;
mod follower;
mod leader;
mod messages;
mod node;
mod picture;
pub mod properties;
mod rounds;
mod server;
mod spec;
#[cfg(test)]
mod tests;
mod why;

pub use config::Config;
pub use durable::{Durable, HistoryPosition, Write, Zxid};
pub use election::Looking;
pub(crate) use election::Vote;
pub use follower::Follower;
pub use leader::Leader;
pub(crate) use messages::{Body, ElectionState, Sync};
pub use messages::{FollowerInfo, Message, Notification, Packet};
pub use node::Role;
pub(crate) use node::Zab;
pub(crate) use server::Server;
pub(crate) use spec::SPEC;
pub use spec::{COMMIT, DISCOVER, Flaws, Office, Reads, SYNC, Set, Timer};
pub use why::Why;

pub use crate::model::Term as Epoch;

use crate::model;

/// The context through which a server sends messages, sets timers and writes to disk while it handles one input.
type StepContext<'a> = model::StepContext<'a, Zab>;
