//! Multi-Paxos: a log in which each slot is an instance of Paxos, with a leader that runs phase 1 only once.
//!
//! # Problem
//!
//! Several servers execute the same commands in the same order, so that any of them may fail. Paxos chooses a
//! single value. A service needs one command after another, and each should cost only a single round trip.
//!
//! # Idea
//!
//! The log's slots are separate instances of Paxos. One node leads: it runs phase 1 *once*, with one ballot,
//! for all slots from the first that it does not know to be chosen. After that a command only needs phase 2,
//! and many commands can be under way at once. A new leader again proposes the commands that the promises
//! report, fills the gaps between them with *no-ops*, and continues with new commands. A slot's command is
//! executed when it and all earlier ones are known to be chosen.
//!
//! Only progress depends on the choice of the leader: two nodes that both believe to lead do no harm. A node
//! that does not hear its leader for an election time-out prepares the next ballot. A leader whose proposals
//! are not accepted for the same time steps down.
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `Prepare(b, first)` | candidate → acceptors | promise for slots from `first` on; what was accepted? |
//! | `Promise(b, slots)` | acceptor → candidate | promised; these are the commands that I accepted |
//! | `Accept(b, slot, v, chosen)` | leader → acceptors | accept v; all slots up to `chosen` are chosen |
//! | `Accepted(b, slot)` | acceptor → leader | accepted |
//! | `Nack(b, promised)` | acceptor → candidate, leader | refused: I have promised more, or a lease binds me |
//! | `Heartbeat(b, chosen)` | leader → all | I lead; all slots up to `chosen` are chosen |
//! | `Heard(b, at)` | follower → leader | with leases: I will follow no other node for a while |
//! | `Learn(first)` | follower → leader | which commands were chosen from this slot on? |
//! | `Chosen(slots)` | any node → follower | these commands |
//! | `Snapshot(index, state)` | any node → node that is behind | the state after that slot; others are gone |
//!
//! Every node is proposer, acceptor and learner. A node of weight 0 gets the same messages, but does not
//! count. If a follower has accepted a slot in its leader's ballot, it takes this slot for chosen once the
//! leader reports it. It asks for all other chosen slots. A command takes two message delays and 2(n − 1)
//! messages, and the followers hear that it is chosen with the next message.
//!
//! # Code
//!
//! Read `paxos` first. `node.rs` compares ballots, and has the table that assigns each message to a role.
//!
//! - Each role has a file. Read them in this order: `acceptor.rs`, `candidate.rs` (phase 1), `leader.rs`
//!   (phase 2), `learner.rs`.
//! - `durable.rs` has the state that is on disk, and `lease.rs` the leases with which a leader answers reads
//!   alone.
//! - `messages.rs` declares the messages, `why.rs` the rules, `spec.rs` the settings; `config.rs` prepares
//!   them for a run.
//!
//! # Invariants
//!
//! - P1a and P2c, as in Paxos, for each slot.
//! - Agreement: no two nodes execute different commands in the same slot.
//! - No gap: a slot is executed after all slots before it.
//! - Reads under a lease are current: as long as a leader has a lease, no other node can be elected.
//! - Only quorums of *different* phases must intersect (Flexible Paxos).
//!
//! # What keeps its promises
//!
//! if a message is late, repeated, from an earlier ballot or from before a restart, or if a node restarts
//! between two effects:
//!
//! - *A promise* is on disk before it is sent, and only a higher ballot can follow it. It counts only for the
//!   candidate of its ballot. A ballot is on disk before any other node hears of it, so it is not used again
//!   after a restart.
//! - *An acceptance* is on disk before it is sent, and names its ballot and slot, for which there is only one
//!   command.
//! - *A leader's report of chosen slots* is valid for commands that were accepted in its ballot. A follower
//!   asks for all others.
//! - *A lease* depends on nodes that promise nothing to others, and do not stand for election, for the
//!   shortest election time-out after a heartbeat. After a restart they wait for the same time, whichever
//!   node leads. A heartbeat of a lower ballot is refused, so a late one binds no node to another leader.
//!   `Heard` counts only in its ballot.
//! - *A snapshot* replaces executed slots. Commands that were accepted in later slots stay.
//! - *An answer to a client* is remembered by the machine, also in snapshots, and so is a refusal. So a retry
//!   gets the earlier outcome, whichever node leads, and waits if the command is already proposed.
//!
//! A node that can send but not receive deposes a leader only once: until it hears of a higher ballot, it
//! asks in the same one again. A node that hears only some of the others deposes one leader after another,
//! unless a lease binds the nodes that hear the leader.
//!
//! # What is left out
//!
//! Membership change within the log (α commands ahead; Paxos Made Simple §3). The window only limits how far
//! a leader proposes ahead.
//!
//! # References
//!
//! - L. Lamport, *The Part-Time Parliament*, TOCS 1998: §3, the multi-decree parliament.
//! - L. Lamport, *Paxos Made Simple*, SIGACT News 2001: §3, implementing a state machine.
//! - R. van Renesse, D. Altinbuken, *Paxos Made Moderately Complex*, ACM Computing Surveys 2015.
//! - T. Chandra, R. Griesemer, J. Redstone, *Paxos Made Live*, PODC 2007: §5.2, master leases.
//! - H. Howard, D. Malkhi, A. Spiegelman, *Flexible Paxos*, OPODIS 2016.

crate::model::translations!(crate::multi_paxos);

mod acceptor;
mod candidate;
mod config;
mod durable;
pub(crate) mod entry;
mod leader;
mod learner;
mod lease;
mod messages;
mod node;
mod picture;
pub mod properties;
mod rounds;
mod spec;
#[cfg(test)]
mod tests;
mod why;

pub use candidate::{Candidate, Report};
pub use config::Config;
pub use durable::{Durable, Write};
pub use leader::Leader;
pub(crate) use learner::ChosenSlotsReport;
pub use messages::{
    Accept, Accepted, Chosen, Heard, Heartbeat, Learn, Message, Nack, Prepare, Promise, Slots, Snapshot,
};
pub(crate) use node::MultiPaxos;
pub use node::{Node, Role};
pub(crate) use spec::SPEC;
pub use spec::{ACCEPT, Flaws, Office, PREPARE, Set, Timer};
pub use why::Why;

use crate::model;

/// The context through which a server emits effects during one step.
type StepContext<'a> = model::StepContext<'a, MultiPaxos>;
