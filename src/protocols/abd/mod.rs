//! ABD: an atomic register, shared memory over messages.
//!
//! # Problem
//!
//! Processes with a shared memory can read and write its registers at the same time. Machines that only send
//! messages have no shared memory, and some of them crash. The problem is to give them a register that
//! behaves like one cell of memory: each read and write takes effect at one moment between its call and its
//! return.
//!
//! # Idea
//!
//! Every replica holds a value with a *tag*, which is a number and the name of the writer. A write asks a
//! read quorum for the highest tag, and stores its value with a higher one at a write quorum. A read asks a
//! read quorum, takes the value with the highest tag, and *stores it again* at a write quorum before it
//! returns. So a later read cannot miss a value that was read once. This needs no consensus, no leader and no
//! clock: any replica may be slow for ever.
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `Query(x)` | coordinator → replicas | what are your value and tag? |
//! | `Answer(x, tag, v)` | replica → coordinator | these |
//! | `Store(x, tag, v)` | coordinator → replicas | store this, if it is newer |
//! | `Stored(x, tag)` | replica → coordinator | I have this value, or a newer one |
//!
//! Every node coordinates the operations of the clients that ask it, and every node with a weight is a
//! replica. An operation takes two round trips and at most 4n messages. With a *single writer* a write needs
//! only the second round trip: no other node can have a higher tag. And if a write quorum already holds the
//! highest tag, a read may skip the second phase.
//!
//! If a coordinator crashes during a write, some replicas may have the value, or none. Either a later read
//! finds and completes the write, or it never takes effect. If the client asked another node again, the write
//! would get a second tag, and its value might return after others have overwritten it. So clients do not
//! repeat a write, and take its outcome to be unknown. A read may be repeated at any time.
//!
//! # Invariants
//!
//! - A replica's tag only grows, and no two writes share a tag.
//! - After an operation with tag t has returned, every later read has at least tag t, and every later write a
//!   higher one.
//! - Hence the register is linearizable.
//! - Only read quorums must intersect write quorums: a write asks a read quorum first.
//!
//! # What keeps its promises
//!
//! - *A replica's tag.* It is on disk before it is acknowledged. When a `Store` arrives late or twice, the
//!   replica already has a tag that is as high.
//! - *A tag is used once.* Its number is on the writer's disk before the `Store` leaves, and is higher than
//!   all earlier ones.
//! - *An answer.* It names its request and, in the second phase, its tag. An answer that was sent before a
//!   restart of the coordinator is still true, as tags only grow.
//! - *A single writer need not ask.* That holds only if no other node can ever have written. Nodes know when
//!   a user has edited the weights: from then on a write asks first, as messages of the old writer may still
//!   be on their way.
//! - *Edited quorums.* An operation ends by the quorums in force. If enough replicas have already answered,
//!   the operation ends when the timer next runs out.
//!
//! # What is left out
//!
//! Compare-and-set, which is impossible with registers that only offer reads and writes (Herlihy 1991);
//! bounded tags.
//!
//! # References
//!
//! - H. Attiya, A. Bar-Noy, D. Dolev, *Sharing Memory Robustly in Message-Passing Systems*, JACM 1995.
//! - N. Lynch, A. Shvartsman, *Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged
//!   Broadcasts*, FTCS 1997: several writers.

crate::model::translations!(crate::abd);

pub(crate) mod entry;
mod messages;
mod operation;
mod picture;
mod replica;
mod rounds;
mod spec;
#[cfg(test)]
mod tests;
mod why;

pub use messages::{Answer, Message, Query, Store, Stored, Tagged};
pub(crate) use spec::SPEC;
pub use spec::{Flaws, READ, Role, Set, Timer, WRITE};
pub use why::Why;

use crate::model::declare::fields;
use crate::model::{
    self, Arg, ArgKind, CellState, Input, Inspection, InspectorField, Key, LocalTime, NodeId, NodeSet, Op,
    Outcome, Packed, Protocol, QuorumProgress, RegisterVersion, RequestId, Setup, Spec, StateCell, WritePath,
};
use crate::quorum::Rule;
use operation::PendingOperations;
use std::collections::BTreeMap;

type StepContext<'a> = model::StepContext<'a, Abd>;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Durable {
    /// The registers of the node's replica.
    pub registers: BTreeMap<Key, Tagged>,
    /// The key of the most recently stored register.
    pub last: Key,
    /// The highest sequence number that this node has used in the version tag of a write.
    pub number: u32,
}

/// One write to the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Write {
    /// Stores a newer value in a register.
    Held(Key, Tagged),
    /// Records the sequence number that this node has used in a write's version tag, so that it is never reused.
    Number(u32),
}

/// The configuration of a run.
#[derive(Clone, Debug)]
pub struct Config {
    rule: Rule,
    replicas: NodeSet,
    /// Whether the user has changed the weights or quorum thresholds during the run. If so, a node that was the
    /// single writer before the change may still be writing.
    quorum_rule_was_edited: bool,
    settings: Set,
    flaws: Flaws,
}

/// A node: a replica, and a coordinator of its clients' operations.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Abd {
    disk: Durable,
    operations: PendingOperations,
}

impl Protocol for Abd {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;
    const BY_QUORUM: bool = true;
    const RETRIES: bool = false;

    fn configure(setup: &Setup<'_>) -> Config {
        let rule = setup.rule.clone();
        Config {
            replicas: rule.voters(),
            quorum_rule_was_edited: setup.began.is_some(),
            settings: Set::of(setup.settings),
            flaws: Flaws::of(setup.settings),
            rule,
        }
    }

    fn boot(disk: Durable, ctx: &mut StepContext<'_>) -> Self {
        if disk == Durable::default() {
            ctx.because(Why::Start {});
        } else {
            ctx.because(Why::Restart { registers: disk.registers.len() as u32 });
        }
        Self { disk, operations: PendingOperations::default() }
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        match input {
            Input::Message { from, message } => self.on_message(ctx, from, message),
            Input::Timer(Timer::Resend) => self.operations.on_resend(ctx, &mut self.disk),
            Input::Request { id, op } => self.on_request(ctx, id, op),
        }
    }

    fn write_path(&self, config: &Config, me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        if !config.settings.single_writer {
            return WritePath::QUORUM;
        }
        let quorum_phase_mask = if config.quorum_rule_was_edited { u8::MAX } else { 1 << WRITE };
        WritePath {
            is_server: config.replicas.iter().next() == Some(me),
            quorum_phase_mask,
            ..WritePath::QUORUM
        }
    }

    fn inspect(&self) -> Inspection<'_> {
        let newest = self.disk.registers.values().map(|held| held.tag).max();
        Inspection {
            role: self.operations.role() as u8,
            epoch: newest.unwrap_or_default().bits(),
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
        self.operations.quorum_progress()
    }

    fn awaits(&self, message: &Message) -> Option<bool> {
        self.operations.awaits(message)
    }

    fn fields(&self, _config: &Config, out: &mut Vec<InspectorField>) {
        fields! { out;
            Disk "last tag number used" = self.disk.number,
            Memory "pending operations" = self.operations.count(),
        }
    }

    fn cells(&self, _config: &Config, out: &mut Vec<StateCell>) {
        out.extend(self.disk.registers.iter().map(|(key, held)| StateCell {
            group: text!("cell.registers", "Registers"),
            name: Arg::Packed(ArgKind::Key, key.pack()),
            value: Arg::from(held.value),
            version: Some(Arg::Packed(ArgKind::Ballot, held.tag.bits())),
            state: CellState::Settled,
        }));
    }
}

impl Abd {
    fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) {
        let (disk, operations) = (&mut self.disk, &mut self.operations);
        match message {
            Message::Query(ask) => replica::on_query(ctx, disk, from, &ask),
            Message::Answer(answer) => operations.on_answer(ctx, disk, from, &answer),
            Message::Store(ask) => replica::on_store(ctx, disk, from, &ask),
            Message::Stored(answer) => operations.on_stored(ctx, disk, from, &answer),
        }
    }

    fn on_request(&mut self, ctx: &mut StepContext<'_>, request: RequestId, op: Op) {
        let writer = ctx.config.replicas.iter().next();
        let (Op::Read { key } | Op::Write { key, .. }) = op else {
            ctx.because(Why::IgnoredRequest {});
            ctx.reply(request, Outcome::Refused);
            return;
        };
        let write = op.value();
        if write.is_some() && ctx.config.settings.single_writer && writer != Some(ctx.me) {
            ctx.because(Why::NotTheWriter { key, writer });
            ctx.reply(request, Outcome::Redirect(writer));
        } else {
            self.operations.begin(ctx, &mut self.disk, request, key, write);
        }
    }
}

impl Durable {
    /// Returns the value and tag of a register.
    fn tagged_value(&self, key: Key) -> Tagged {
        self.registers.get(&key).copied().unwrap_or_default()
    }
}

impl model::Durable for Durable {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match *write {
            Write::Held(key, held) => {
                self.registers.insert(key, held);
                self.last = key;
            }
            Write::Number(number) => self.number = number,
        }
    }

    fn weight(&self) -> usize {
        size_of::<Self>() + self.registers.len() * size_of::<(Key, Tagged)>()
    }

    fn held(&self) -> Option<RegisterVersion> {
        let held = self.registers.get(&self.last)?;
        Some(held.to_register_view(self.last))
    }
}
