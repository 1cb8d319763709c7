//! Atomic commit: two phases, three phases, and Paxos.
//!
//! # Problem
//!
//! A transaction changes registers on several nodes, its *resource managers*. Either all of them carry it out
//! or none does, although each may refuse, messages may be lost, and nodes may crash at any time.
//!
//! # Idea
//!
//! A manager that can carry out the transaction locks the registers that it writes, puts the transaction on
//! its disk, and votes yes. From then on it is *in doubt*: it may neither commit nor abort until it is told
//! the outcome. The transaction is committed only if all vote yes.
//!
//! - *Two phases.* One coordinator counts the votes, writes a commit to its log, and tells the outcome. An
//!   abort is not written: if a manager asks about a transaction that is not in the log, the answer is that
//!   it is aborted (*presumed abort*). While the coordinator is down, managers in doubt wait, and keep their
//!   locks.
//! - *Three phases.* Between the votes and the commit, all managers are told that all have voted yes. If the
//!   coordinator fails, the first of the other managers that is alive asks the others for their states, and
//!   commits if one of them knows that all have voted yes. That never blocks, if nodes stop for good and
//!   messages arrive in time. In a partition, each side ends the transaction in its own way.
//! - *Paxos Commit.* Each manager's vote is an instance of Paxos, in which the manager itself proposes in
//!   ballot 0. Acceptors hold the votes, instead of a coordinator. Any of them may lead: in a higher ballot
//!   it proposes *aborted* in each instance in which no value was accepted. With one acceptor, which
//!   tolerates no fault, this is two-phase commit.
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `BeginCommit(t)` | first manager → coordinator | I am prepared: ask the others (in Paxos, its `Phase2a`) |
//! | `Prepare(t)` | coordinator → managers | can you? |
//! | `Prepared(t)`, `Refused(t)` | manager → coordinator | its vote |
//! | `Commit(t)`, `Abort(t)` | a node that knows the outcome → managers | the outcome |
//! | `Done(t)` | manager → coordinator | the commit is on my disk, you may forget it |
//! | `Inquire(t)` | manager in doubt → nodes that may know | what is the outcome? |
//! | `PreCommit(t)`, `Ack(t)` | three phases | all have voted yes; I know |
//! | `StateReq(t)`, `State(t)` | three phases | what is your state? it is this |
//! | `Back` | coordinator → managers | two phases: I have restarted |
//! | `Phase1a`, `Phase1b`, `Phase2a`, `Phase2b(t, b)` | Paxos | as in Paxos, for all instances at once |
//! | `Seek(r)`, `Found(r)` | Paxos: manager ↔ manager of the register | do you have the client's request? yes |
//! | `Drop(r)` | Paxos: manager → manager of the register | I have refused this request: do not begin it |
//!
//! A client asks the manager of the (first) key that it writes; key k is on manager k mod the number of
//! managers. Other managers redirect the client to that manager, or answer how the request has ended if they
//! know. In Paxos Commit the manager of the key may be gone. So when a client asks another manager again, and
//! the manager of the key does not confirm that it has the request, a manager whose vote would be needed
//! refuses the request. A request that merely waits in line at the manager of the key is not refused.
//!
//! Reads are answered by the manager of the key, once no transaction holds its lock (strict two-phase
//! locking). If a transaction needs a lock that another one holds, it waits if it is the older of the two,
//! and otherwise the manager votes no (wait-die). So no circle of waiting transactions arises. The numbers of
//! the transactions tell which is older: a manager gives a new transaction a number above all that it has
//! seen.
//!
//! In two phases, each transaction belongs to one life of the coordinator, the time between two of its
//! starts. After a restart the coordinator cannot tell whether it had already begun, and ended, a transaction
//! that a message asks for. So it aborts transactions that belong to an earlier life. When it restarts, it
//! tells the managers.
//!
//! # Code
//!
//! `node.rs` passes each input to a role, and has the steps that concern several roles. Each role has a file
//! with its state and its handlers.
//!
//! - Two phases need only `manager.rs` and `coordinator.rs`: read these first.
//! - Three phases add `termination.rs`. Paxos Commit has `acceptor.rs` and `leader.rs` in place of the
//!   coordinator, and counts acceptances in `instances.rs`.
//! - `shared.rs` has the state that all roles share, and `durable.rs` the part of it that is on disk.
//!   `roles.rs` groups the roles that the manager informs of an outcome.
//! - `messages.rs` declares the messages, `why.rs` the rules, `spec.rs` the settings; `config.rs` prepares
//!   them for a run.
//!
//! # Invariants
//!
//! - AC1: no two nodes decide differently. AC2: no node changes its decision.
//! - AC3: a commit is decided only if all have voted yes. AC4: if all vote yes, and no node is suspected of
//!   having failed in this transaction, the decision is commit.
//! - AC5: once failures are repaired, all nodes decide.
//! - The committed transactions are serialisable.
//!
//! # What keeps its promises
//!
//! - *A transaction's number.* The transaction is on the disk of the manager that begins it before any other
//!   node hears of it, even by a question. So after a restart the manager gives its number to no other
//!   transaction.
//! - *A yes.* The transaction is on the manager's disk before its vote leaves, and only a message with the
//!   outcome ends it. A repeated question gets the same vote, and after the outcome the vote that agrees with
//!   it.
//! - *A no.* The abort is on disk before the manager votes no, so a late question gets the same answer.
//! - *A refusal of a request for another manager's key.* The refused request is on disk before the refusal
//!   leaves. The refusing manager has not voted yes on the request, and votes no on every transaction that it
//!   may become. The manager of the key is told, so that no request waits in its line behind one that cannot
//!   be committed.
//! - *A commit of two phases.* It is in the log before any manager hears of it, and stays there until every
//!   manager has confirmed that it is on its disk. A message that arrives after that gets the answer
//!   *aborted*, as if there had been no commit. Only managers that have the commit on disk can get this
//!   answer, and they ignore it.
//! - *An abort of two phases.* It is kept on no disk: *aborted* is the answer for every transaction that is
//!   not in the log. A late or repeated request to begin opens no transaction: the coordinator remembers
//!   those that it has seen since its last start, and answers *aborted* to requests from an earlier life,
//!   too.
//! - *A lock.* When a lock is freed, waiting transactions are woken in order, up to the first that takes it.
//!   Votes come before clients' requests, as their transactions hold locks on other managers.
//! - *The time of a transaction.* The coordinator's timer runs for the longest wait, and is not restarted by
//!   decisions on other transactions.
//! - *One coordinator.* Three phases: a prepared manager has written down which node coordinates, and asks no
//!   other node to do so. The coordinator gives way to a node that stands in for it, or answers that all have
//!   voted yes. Everything else in this protocol depends on time, and is not promised if nodes restart or
//!   messages are late.
//! - *An acceptor's promise, and the values that it accepts.* Both are on disk before they are sent, by
//!   transaction and ballot. Votes that the acceptor only holds are dropped when it promises a ballot. Once
//!   it knows the outcome, it answers with the outcome.
//! - *A ballot.* It is on its leader's disk before any proposal in it, so that the leader does not propose
//!   another value in it after a restart. Promises made for this ballot before a restart still hold.
//! - *An outcome.* It is on disk, and never changes: a late message with the opposite outcome is ignored.
//!
//! # What is left out
//!
//! Sites with several transactions on one lock (shared locks: a read holds no lock after its answer),
//! subordinate coordinators, and clean-up of the list of outcomes, with which a manager recognises late
//! messages.
//!
//! # References
//!
//! - J. Gray, *Notes on Data Base Operating Systems*, 1978.
//! - C. Mohan, B. Lindsay, R. Obermarck, *Transaction Management in the R\* Distributed Database
//!   Management System*, TODS 1986: presumed abort.
//! - D. Skeen, *Nonblocking Commit Protocols*, SIGMOD 1981.
//! - J. Gray, L. Lamport, *Consensus on Transaction Commit*, TODS 2006.

crate::model::translations!(crate::commit);

mod acceptor;
mod config;
mod coordinator;
mod durable;
pub(crate) mod entry;
mod instances;
mod leader;
mod manager;
mod messages;
mod node;
mod picture;
mod roles;
mod rounds;
mod shared;
mod spec;
mod termination;
mod why;

#[cfg(test)]
mod tests;

pub use config::{Config, config};
pub use durable::{Durable, Write};
pub use messages::Message;
pub(crate) use messages::ParticipantState;
pub(crate) use spec::ALL;
pub use spec::{ACCEPT, DOUBT, PREPARE, RETRY, Role, Timer};
pub use why::Why;

use crate::model::{
    self, Command, Effect, Effects, Input, Inspection, InspectorField, Key, LocalTime, NodeId, NodeSet, Op,
    Protocol, QuorumProgress, Rule, Setup, Spec, StateCell, Transaction, Value, WritePath,
};
use config::CommitProtocolKind;
use node::Node;

/// A transaction's command, participants and coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TransactionInfo {
    /// The client command that the transaction executes.
    pub command: Command,
    /// The participants, which must all vote yes.
    pub parties: NodeSet,
    /// The transaction's coordinator or, in Paxos Commit, its initial leader.
    pub coordinator: NodeId,
}

impl From<Transaction> for TransactionInfo {
    fn from(known: Transaction) -> Self {
        let Transaction { command, parties, coordinator, .. } = known;
        Self { command, parties, coordinator }
    }
}

/// The context through which a node sends messages, sets timers and persists state while it handles an input. All
/// three commit protocols share it, so that their code is compiled only once.
type StepContext<'a> = model::StepContext<'a, TwoPhase>;

macro_rules! kinds {
    ($($(#[$doc:meta])* $name:ident $kind:ident $spec:ident)*) => {$(
        $(#[$doc])*
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        pub struct $name(Node);

        impl Protocol for $name {
            type Message = Message;
            type Timer = Timer;
            type Durable = Durable;
            type Config = Config;

            const SPEC: &'static Spec = spec::$spec;

            fn configure(setup: &Setup<'_>) -> Config {
                Config::new(CommitProtocolKind::$kind, setup)
            }

            fn counts_by(config: &Config, _node: NodeId) -> Option<&Rule> {
                config.fixed_quorum_rule()
            }

            fn boot(disk: Durable, ctx: &mut model::StepContext<'_, Self>) -> Self {
                let mut own = Effects::default();
                let node = Node::boot(&mut ctx.inner(ctx.config, &mut own), disk);
                forward_effects(own, ctx.out);
                Self(node)
            }

            fn step(&mut self, input: Input<Self>, ctx: &mut model::StepContext<'_, Self>) {
                let mut own = Effects::default();
                let input = match input {
                    Input::Message { from, message } => Input::Message { from, message },
                    Input::Timer(timer) => Input::Timer(timer),
                    Input::Request { id, op } => Input::Request { id, op },
                };
                self.0.step(&mut ctx.inner(ctx.config, &mut own), input);
                forward_effects(own, ctx.out);
            }

            fn write_path(&self, config: &Config, _me: NodeId, key: Key, _now: LocalTime) -> WritePath {
                self.0.write_path(config, key)
            }

            fn inspect(&self) -> Inspection<'_> {
                self.0.inspect()
            }

            fn layout(config: &Config) -> model::picture::Layout {
                picture::layout(config)
            }

            fn card(&self, config: &Config, _now: model::LocalTime, card: &mut model::picture::Card) {
                picture::fill_card(&self.0, config, card);
            }

            fn gathering(&self, config: &Config) -> Option<QuorumProgress> {
                self.0.quorum_progress(config)
            }

            fn fields(&self, config: &Config, out: &mut Vec<InspectorField>) {
                self.0.fields(config, out);
            }

            fn cells(&self, _config: &Config, out: &mut Vec<StateCell>) {
                self.0.cells(out);
            }

            fn asks(count: u8) -> Op {
                conflicting_transaction(count)
            }
        }
    )*};
}

kinds! {
    /// Two-phase commit with presumed abort.
    TwoPhase TwoPhase TWO_PHASE
    /// Three-phase commit with its termination protocol.
    ThreePhase ThreePhase THREE_PHASE
    /// Paxos Commit.
    PaxosCommit Paxos PAXOS
}

/// Returns a transaction that writes two registers. Their order alternates with `count`, so that consecutive
/// transactions start at different registers and conflict.
const fn conflicting_transaction(count: u8) -> Op {
    let first = count % 2;
    Op::Pair { a: Key(first), b: Key(1 - first), value: Value(count as u32) }
}

/// Moves effects from the shared implementation into the effects of protocol `P`.
fn forward_effects<P: Protocol<Message = Message, Timer = Timer, Durable = Durable>>(
    mut own: Effects<TwoPhase>,
    out: &mut Effects<P>,
) {
    for effect in own.drain() {
        out.push(match effect {
            Effect::Send { to, message } => Effect::Send { to, message },
            Effect::SetTimer { timer, range } => Effect::SetTimer { timer, range },
            Effect::CancelTimer(timer) => Effect::CancelTimer(timer),
            Effect::Persist(write) => Effect::Persist(write),
            Effect::Reply { request, outcome, context } => Effect::Reply { request, outcome, context },
            Effect::Decide { slot, entry } => Effect::Decide { slot, entry },
            Effect::Because(fact) => Effect::Because(fact),
        });
    }
}
