//! Raft: a replicated log with one strong leader in each term.
//!
//! # Problem
//!
//! Several servers keep the same log of commands. Any of them may fail, but no command may be lost after a
//! client was told that it is done. Messages may be lost, repeated, delayed and reordered, and servers may
//! stop and restart.
//!
//! # Idea
//!
//! Time is divided into *terms*, each with at most one leader: a server votes only once in a term, and a
//! leader needs the votes of a quorum. Only the leader adds to the log; the others make theirs equal to its
//! own. An entry of the leader's own term is *committed* once a commit quorum has it. A server votes only for
//! a candidate whose log is at least as up-to-date as its own. So every later leader has all committed
//! entries, because each elect quorum intersects each commit quorum. With weights, the two phases have
//! separate thresholds: for safety, elect quorums must intersect each other and commit quorums, and no other
//! intersection is needed.
//!
//! # Messages
//!
//! | message | from | answer |
//! |---|---|---|
//! | `PreVote` | a server that may stand for election | `PreVoted`, granted or not |
//! | `RequestVote` | a candidate | `Voted`, granted or not |
//! | `AppendEntries` (empty: a heartbeat) | the leader | `Appended` up to an index, or `Rejected` with a hint |
//! | `InstallSnapshot` | the leader, if it has compacted the entries | `Appended` up to the snapshot's end |
//! | `TimeoutNow` | the leader, to its successor | the successor stands for election at once |
//!
//! Under load a commit takes 2(n − 1) messages: new entries are sent at once, many may be on their way, and
//! followers learn the commit index from the next append or heartbeat. After a refusal, or a heartbeat
//! without an answer, the leader *probes*: it sends one append at a time until one fits. A follower keeps an
//! append that arrived too early until it fits.
//!
//! Other parts:
//!
//! - *Weights and thresholds* change by joint consensus: an entry of the log names the next configuration,
//!   which is in force as soon as it is appended. There is only one change at a time, and none before an
//!   entry of the leader's own term is committed. A learner is a server without weight, which gets the log
//!   but never stands for election; it gets a vote only if it is available and has caught up. If all quorums
//!   of the old and the new configuration intersect, one step is enough, if the settings allow it.
//! - *Reads* go through the log, or wait for a round of heartbeats (ReadIndex), or rely on such a round for a
//!   while (lease). In the last case, servers that hear a leader vote for no other server, also after a
//!   restart.
//! - *Snapshots* replace applied entries, after a given number of them.
//! - *The disk* takes time, and only messages that promise something wait for it: votes and acknowledgements,
//!   including the server's own. Candidates and leaders send their requests during the write (dissertation
//!   §10.2.1). So after a crash, a request may have been sent while the new term is lost, and the server
//!   stands for election in the same term again. Therefore no server leads before its own vote is on disk.
//!   And a vote counts only if the candidate's log still ends as it did when it asked, because entries that
//!   were not on disk are lost as well. The setting `stalled-leader` makes more messages wait, which only delays them.
//!   With `hangs`, however, most replies to heartbeats do not wait.
//! - *A hand-over* of the leadership begins when a user lets the timer `Transfer` run out.
//!
//! # Code
//!
//! `node.rs` compares terms, and has the table of what each role does with each message.
//!
//! - Each role has a file with its state and its handlers: `follower.rs`, `candidate.rs`, `leader.rs`.
//!   `vote.rs` has the answers to requests for a vote, which are the same in every role.
//! - `server.rs` has the state that a server has in every role, and `durable.rs` the part of it that is on
//!   disk.
//! - Extensions of the log and of elections have a file each: `members.rs` (changes of weights and
//!   thresholds), `reads.rs`, `snapshots.rs`, `transfer.rs` (handing over) and `node_config.rs` (arbiters and
//!   priorities).
//! - `messages.rs` declares the messages, `why.rs` the rules, `spec.rs` the settings; `config.rs` prepares
//!   them for a run.
//!
//! # Invariants
//!
//! Election Safety, Leader Append-Only, Log Matching, Leader Completeness, State Machine Safety
//! (Raft, Figure 3).
//!
//! # What keeps its promises
//!
//! if a message is late, repeated, from an earlier term or from before a restart, or if a server restarts
//! between two effects:
//!
//! - *A vote* is on disk before it is sent. It counts only in its term, and only for the log with which the
//!   candidate asked: a candidate that crashed before its term was on disk may stand for election in this
//!   term again. A pre-vote promises nothing.
//! - *An acknowledged entry* is on disk before the acknowledgement is sent. Only a leader of a later term
//!   removes it, if it conflicts with the leader's log. The acknowledgement counts only for the leader of its
//!   term.
//! - *A heartbeat reply that does not wait for the disk* (`stalled-leader: hangs`) acknowledges nothing new. The
//!   leader allows it only for an index that the follower has acknowledged, and only after a vote or an
//!   acknowledgement in this term, so the index and the term were on disk before the heartbeat left. Only the leader
//!   of that term counts the reply. It stays true if it is late, doubled or from before a restart.
//! - *A lease* depends on servers that vote for no other server, and do not stand for election, for the
//!   shortest election time-out after they have heard the leader. They measure this time by their own clocks,
//!   whatever timer runs out and whatever term they are in, and wait for the same time after a restart. The
//!   leader counts from the time of its request, less the possible difference of the clocks. The only
//!   exception is a successor that the leader chose itself; after that the leader has no lease in its term.
//! - *Stepping down* if it hears from no quorum for an election time-out is what a leader promises with
//!   CheckQuorum (dissertation §6.2). Without this switch, a leader that the others hear, but that hears none
//!   of them, leads for ever.
//! - *A round of heartbeats* is answered by its number, in its term. A read waits for a round that began
//!   after the read.
//! - *A configuration* is an entry of the log. An append that contains it twice changes nothing, and a late
//!   one of an older term is refused. It is as durable as its entry: a restarted server reads it from its log
//!   again, and a server whose entry is removed returns to the configuration before it. As long as the last
//!   one in its log is joint, a leader decides nothing without a quorum of each configuration, and the next
//!   leader completes the change. A server that loses its vote stands for election until it knows that this
//!   change is committed, because it may be the only server with the whole log. It does so again after a
//!   restart, when it no longer knows that.
//! - *A snapshot* contains exactly the committed entries, so a late one changes nothing.
//! - *A hand-over* counts only for a server that follows this leader in this term. If it is late, it costs an
//!   election.
//! - *An answer to a client* is remembered by the machine, also in snapshots, and so is a refusal. So a retry
//!   gets the earlier outcome, whichever server leads, and no command is appended twice.
//!
//! # What is left out
//!
//! A snapshot is sent in one piece and is taken at once. Catching up is not measured in rounds: a learner may
//! vote when it has the entries that were committed when the change could have begun, and has replied
//! within an election time-out. So a learner that has only just failed still gets its vote. After ten election
//! time-outs the change is refused. This refusal is in no log: the leader that gave it repeats it for every
//! late retry of the request. But if such a retry reaches the next leader, that leader may make the change.
//! Clients' sessions never expire.
//!
//! # References
//!
//! - D. Ongaro, J. Ousterhout, *In Search of an Understandable Consensus Algorithm (Extended
//!   Version)*, 2014. Sections cited as §5.3 are of this paper.
//! - D. Ongaro, *Consensus: Bridging Theory and Practice*, Stanford, 2014: §3.10 (handing over), §4.1 to
//!   §4.3 (changes), §4.2.3 and §6.2 (CheckQuorum), §6.4 (reads), §9.6 (PreVote).
//! - D. Ongaro, *bug in single-server membership changes*, raft-dev, July 2015.
//! - HashiCorp, *raft*: `raft.go`, `replication.go` and `net_transport.go`, for `stalled-leader: hangs`.
//! - H. Howard, D. Malkhi, A. Spiegelman, *Flexible Paxos*, OPODIS 2016: separate quorums for each phase.

crate::model::translations!(crate::raft);

mod candidate;
mod config;
mod durable;
pub(crate) mod entry;
mod follower;
mod initial;
mod leader;
mod members;
mod messages;
mod node;
mod node_config;
pub(crate) mod picture;
mod properties;
mod reads;
pub(crate) mod rounds;
mod server;
mod snapshots;
mod spec;
#[cfg(test)]
mod tests;
mod transfer;
mod vote;
mod why;

pub use candidate::{Candidate, PreCandidate};
pub use config::Config;
pub use durable::{Durable, Write};
pub use follower::Follower;
pub use leader::Leader;
pub(crate) use members::ConfigHistory;
pub use members::LoggedConfig;
pub use messages::{
    AppendEntries, Appended, Entries, InstallSnapshot, Message, PreVote, PreVoted, Rejected, RequestVote,
    TimeoutNow, Voted,
};
pub use node::{Raft, Role};
pub use reads::LeaderReadMode;
pub(crate) use server::Server;
pub use snapshots::Snapshot;
pub(crate) use spec::SPEC;
pub use spec::{COMMIT, ChangesBy, ELECT, Flaws, Office, ReadsBy, Set, Timer};
pub use why::Why;

use crate::model;

/// The context through which a server sends messages, sets timers and writes to disk while it handles one input.
type StepContext<'a> = model::StepContext<'a, Raft>;
