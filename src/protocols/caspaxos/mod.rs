//! CASPaxos: registers that are rewritten, without a log.
//!
//! # Problem
//!
//! A value is to be changed again and again, by anybody, on the strength of what it is: compare and set.
//! A replicated log does it, with a leader, a log to keep and to cut, and snapshots.
//!
//! # Idea
//!
//! Replicate the state and not the commands. A client hands in a *change function*; a proposer prepares a
//! ballot as in the Synod, takes the state of the highest ballot reported to it, applies the function, and
//! has the result accepted. A later proposer finds that result, or one made from it. Read is the
//! identity; write and compare-and-set are change functions like any other. Each key is a register of its
//! own: they do not interfere. As a prepare does not depend on the function, the next one may ride along
//! with an accept: the same proposer then needs one round trip (§2.2.1).
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `Prepare(x, b)` | proposer → acceptors | promise to take nothing below b; what is the state? |
//! | `Promise(x, b, state)` | acceptor → proposer | promised; this state I accepted last |
//! | `Accept(x, b, state, next)` | proposer → acceptors | accept the new state; promise me `next` |
//! | `Accepted(x, b, next)` | acceptor → proposer | accepted, and promised |
//! | `Nack(x, b, promised)` | acceptor → proposer | a conflict: I have promised a higher ballot |
//!
//! Every node is a proposer, every node of some weight an acceptor.
//!
//! A proposer asks silent acceptors again in the same ballot, as a message may be lost; only where it has
//! heard of a higher ballot, or that does not help, does it try a higher one of its own. A proposer that loses a
//! ballot stands back, ever longer, and lets a ballot or two of others pass. A ballot that is prepared of its
//! own is above the one that may ride along with another's accept, so that one of two competing proposers gets
//! through. And reads that wait right behind a change when it is sent are answered with it: a round for each
//! of them would only keep others from theirs.
//!
//! A proposer that loses its ballot after it has sent a change does not know whether the change took
//! effect: somebody else may have found it at one acceptor and built on it. It prepares again, and a state
//! says by whose request it was made and from which ballot. If that is its own request, the change took
//! effect, and it only has the state accepted again. If the state was made from one older than its ballot,
//! its change is no ancestor of it and never will be, so it applies the function anew. If neither can be
//! told, as others have gone on for more than one change, the client is told `Unknown`. For the same reason
//! a client does not ask another proposer to change something when the first does not answer: the paper has
//! no exactly-once, and a change function that is applied twice is two changes.
//!
//! # Code
//!
//! Each node is a `Proposer` (`proposer.rs`) and an acceptor (`acceptor.rs`). This file declares what is on disk, and
//! passes each input to one of the two. `register_proposer.rs` has what a proposer does in one register, and applies changes to a
//! state. `messages.rs` has the messages and the state, `spec.rs` the settings and all other names, `why.rs` the rules,
//! and `entry.rs` the promises and scenarios.
//!
//! # Invariants
//!
//! - Each accepted state is a change of one before it, and once a quorum has accepted a state, all later
//!   ones descend from it: "there exists a chain of changes linking them together" (§2.2).
//! - A ballot has one state.
//! - Hence each register is linearizable.
//! - Only quorums of *different* phases must meet (§2.2.2, Flexible Paxos).
//!
//! # What keeps its promises
//!
//! - *A promise and an accepted state.* Both are on disk before they are said, by register and ballot. The
//!   promise that rides along with an accept is written with the state.
//! - *A ballot.* Its round is on disk before it is used, that of the ballot that rides along, too.
//! - *A prepared next ballot.* It counts only promises of those who hold the state it goes on from; a crash
//!   forgets it.
//! - *A change that is applied once.* Its first ballot is kept while its client waits, and a state names its
//!   request and the state before. A crash forgets the client, which does not ask again.
//! - *A read that is answered with another's round.* It was there when the state was sent.
//!
//! # What is left out
//!
//! Deleting a register (§3.1), and the change of members, which is that of the quorums here.
//!
//! # References
//!
//! - D. Rystsov, *CASPaxos: Replicated State Machines without logs*, 2018.
//! - H. Howard, D. Malkhi, A. Spiegelman, *Flexible Paxos*, OPODIS 2016.

crate::model::translations!(crate::caspaxos);

mod acceptor;
pub(crate) mod entry;
mod messages;
mod picture;
pub mod properties;
mod proposer;
mod register_proposer;
mod rounds;
mod spec;
#[cfg(test)]
mod tests;
mod why;

pub use messages::{Accept, Accepted, Message, Nack, Prepare, Promise, State};
pub(crate) use spec::SPEC;
pub use spec::{ACCEPT, Flaws, PREPARE, Role, Set, Timer};
pub use why::Why;

use crate::model::declare::fields;
use crate::model::{
    self, Arg, ArgKind, Ballot, CellState, Command, Input, Inspection, InspectorField, Key, LocalTime,
    NodeId, NodeSet, Op, OutageCause, Outcome, Protocol, QuorumProgress, RegisterVersion, Setup, Spec,
    StateCell, WritePath,
};
use crate::quorum::Rule;
use proposer::Proposer;
use std::collections::BTreeMap;

type StepContext<'a> = model::StepContext<'a, CasPaxos>;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The highest ballot round that this node has used as a proposer. It is persisted so that no ballot is used twice.
    pub round: u32,
    /// The acceptor's promised ballot and accepted state for each register.
    pub registers: BTreeMap<Key, Register>,
    /// The key of the register for which a state was most recently accepted.
    pub last: Key,
}

/// One register at an acceptor.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Register {
    /// The highest ballot promised.
    pub promised: Ballot,
    /// The register state that the acceptor most recently accepted.
    pub accepted: State,
}

/// One write to the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Write {
    /// A ballot is promised.
    Promised(Key, Ballot),
    /// Records an accepted state and the ballot that was promised along with it.
    Accepted(Key, State, Ballot),
    /// Records the proposer's highest round, so that it is never reused.
    Round(u32),
}

/// The configuration of a run.
#[derive(Clone, Debug)]
pub struct Config {
    rule: Rule,
    acceptors: NodeSet,
    settings: Set,
    flaws: Flaws,
}

/// A node: a proposer and an acceptor.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct CasPaxos {
    /// The acceptor's state and the proposer's last round.
    disk: Durable,
    proposer: Proposer,
}

impl Protocol for CasPaxos {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;
    const BY_QUORUM: bool = true;
    const RETRIES: bool = false;

    fn configure(setup: &Setup<'_>) -> Config {
        let rule = setup.rule.clone();
        let (settings, flaws) = (Set::of(setup.settings), Flaws::of(setup.settings));
        Config { acceptors: rule.voters(), settings, flaws, rule }
    }

    fn boot(disk: Durable, ctx: &mut StepContext<'_>) -> Self {
        if disk == Durable::default() {
            ctx.because(Why::Start {});
        } else {
            ctx.because(Why::Restart { registers: disk.registers.len() as u32, round: disk.round });
        }
        Self { disk, proposer: Proposer::default() }
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        match input {
            Input::Message { from, message } => self.on_message(ctx, from, message),
            Input::Timer(Timer::Retry) => self.proposer.on_retry(ctx, &mut self.disk),
            Input::Request { id, op } => self.on_request(ctx, Command { request: id, op }),
        }
        debug_assert!(
            self.proposer.highest_active_round() <= self.disk.round,
            "a ballot is used before it is written"
        );
    }

    fn write_path(&self, _config: &Config, _me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        let blocked_by = (self.proposer.max_failed_rounds() > 1).then_some(OutageCause::CompetingProposers);
        WritePath { blocked_by, ..WritePath::QUORUM }
    }

    fn inspect(&self) -> Inspection<'_> {
        let promised = self.disk.registers.values().map(|register| register.promised).max();
        let (role, ballot) = self.proposer.role();
        Inspection {
            role: role as u8,
            epoch: ballot.or(promised).unwrap_or_default().bits(),
            leads: role == Role::Proposing,
            ..Inspection::default()
        }
    }

    fn layout(config: &Config) -> crate::model::picture::Layout {
        picture::layout(config)
    }

    fn card(&self, _config: &Config, _now: crate::model::LocalTime, card: &mut crate::model::picture::Card) {
        picture::fill_card(self, card);
    }

    fn gathering(&self, _config: &Config) -> Option<QuorumProgress> {
        self.proposer.quorum_progress()
    }

    fn fields(&self, _config: &Config, out: &mut Vec<InspectorField>) {
        fields! { out;
            Disk "last round" = self.disk.round,
            Memory "clients waiting" = self.proposer.queued_command_count(),
            Memory "rounds lost in a row" = self.proposer.max_failed_rounds(),
        }
    }

    fn cells(&self, _config: &Config, out: &mut Vec<StateCell>) {
        let ballot = |ballot: Ballot| Arg::Packed(ArgKind::Ballot, ballot.bits());
        for (key, Register { promised, accepted }) in &self.disk.registers {
            let open = *promised > accepted.ballot && promised.node() != accepted.ballot.node();
            out.push(StateCell {
                group: text!("cell.registers", "Registers"),
                name: Arg::Packed(ArgKind::Key, u32::from(key.0)),
                value: Arg::Packed(ArgKind::Value, model::Packed::pack(accepted.value)),
                version: Some(ballot(accepted.ballot)),
                state: if open { CellState::Pending } else { CellState::Settled },
            });
            out.push(StateCell {
                group: text!("cell.promises", "Promised ballots"),
                name: Arg::Packed(ArgKind::Key, u32::from(key.0)),
                value: ballot(*promised),
                version: None,
                state: CellState::Settled,
            });
        }
    }
}

impl CasPaxos {
    fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) {
        // Track the ballot of every incoming message, so that the next round is higher than all of them.
        let (key, ballot) = message.key_and_highest_ballot();
        self.proposer.observe_ballot(key, ballot);
        let (disk, proposer) = (&mut self.disk, &mut self.proposer);
        match message {
            Message::Prepare(request) => acceptor::on_prepare(ctx, disk, from, &request),
            Message::Promise(promise) => proposer.on_promise(ctx, disk, from, &promise),
            Message::Accept(request) => acceptor::on_accept(ctx, disk, from, &request),
            Message::Accepted(answer) => proposer.on_accepted(ctx, disk, from, &answer),
            Message::Nack(nack) => proposer.on_nack(ctx, from, &nack),
        }
    }

    fn on_request(&mut self, ctx: &mut StepContext<'_>, command: Command) {
        if let Op::Read { key } | Op::Write { key, .. } | Op::Cas { key, .. } = command.op {
            self.proposer.on_request(ctx, &mut self.disk, key, command);
        } else {
            ctx.because(Why::IgnoredRequest {});
            ctx.reply(command.request, Outcome::Refused);
        }
    }
}

impl Durable {
    /// The register of a key, or the initial register if none is stored.
    fn register(&self, key: Key) -> Register {
        self.registers.get(&key).copied().unwrap_or_default()
    }
}

impl model::Durable for Durable {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match *write {
            Write::Promised(key, ballot) => self.registers.entry(key).or_default().promised = ballot,
            Write::Accepted(key, accepted, promised) => {
                self.registers.insert(key, Register { promised, accepted });
                self.last = key;
            }
            Write::Round(round) => self.round = round,
        }
    }

    fn weight(&self) -> usize {
        size_of::<Self>() + self.registers.len() * size_of::<(Key, Register)>()
    }

    fn held(&self) -> Option<RegisterVersion> {
        let accepted = self.registers.get(&self.last)?.accepted;
        (accepted.ballot != Ballot::ZERO).then_some(accepted.to_register_view(self.last))
    }
}
