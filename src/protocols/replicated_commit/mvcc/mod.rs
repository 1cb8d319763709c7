//! Commit timestamps, versions, and read-only transactions without locks (Corbett et al., §4.1 and §4.2).
//!
//! [`MvccNode`] wraps a [`ReplicatedCommit`] and has no effect unless the `versions` setting is enabled. It is a
//! separate type because the released message, timer and rule enums cannot be extended.
//!
//! - `versions.rs`: timestamps go through the log, as an entry before each record. All replicas derive the same versions
//!   and the same safe time from them.
//! - `reads.rs`: a read becomes a read-only transaction over a pair of registers, such as x and y.
//! - `wait.rs`: commit wait.
//!
//! # What keeps its promises
//!
//! - *Timestamps increase, even across leaders.* A leader chooses a timestamp higher than any in its log, which
//!   contains every committed entry. The paper uses disjoint leases for this.
//! - *A snapshot never changes.* It is served only below a timestamp that is committed in the log, and only if no
//!   transaction that was prepared at or before it is in doubt. That depends on no clock, and holds for a deposed leader.
//! - *A commit timestamp is at least the prepare timestamp.* Every yes vote carries the prepare timestamp. So does
//!   an inquiry, which counts as a yes vote.
//! - *Commit wait.* Any node that reveals a commit first waits according to its own clock. This includes later
//!   leaders and followers.

mod reads;
mod spec;
mod versions;
mod wait;

pub(super) use reads::Cut;
pub(super) use spec::Options;
pub(super) use versions::Versions;

use super::{Config, Durable, Ended, Inquire, Message, ReplicatedCommit, Vote};
use crate::machines::Partition;
use crate::model::picture::{Card, Layout};
use crate::model::{
    self, Cell, Effect, Effects, Field, Gathering, Input, Inspection, LocalTime, NodeId, Numbering, Op,
    Outcome, Protocol, Rule, Setup, Spec,
};
use reads::Reads;
use spec::{Envelope, Timer, Why};
use wait::{CommitWait, Output};

type Turn<'a> = model::Turn<'a, Versioned>;

/// A two-phase-commit-over-Raft node with optional MVCC. The protocol catalogue runs this wrapper rather than the
/// plain node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Versioned {
    inner: ReplicatedCommit,
    reads: Reads,
    wait: CommitWait,
}

impl Protocol for Versioned {
    type Message = Envelope;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &spec::SPEC;
    const BY_QUORUM: bool = ReplicatedCommit::BY_QUORUM;

    fn configure(setup: &Setup<'_>) -> Config {
        let mut config = Config::new(setup);
        config.mvcc = Options::of(setup.settings);
        config
    }

    fn counts_by(config: &Config, node: NodeId) -> Option<&Rule> {
        ReplicatedCommit::counts_by(config, node)
    }

    fn numbering(config: &Config, from: NodeId, to: NodeId, message: &Envelope) -> Numbering {
        let Envelope::Commit(message, _) = message else { return Numbering::Next };
        ReplicatedCommit::numbering(config, from, to, message)
    }

    fn asks(count: u8) -> Op {
        ReplicatedCommit::asks(count)
    }

    fn boot(durable: Durable, turn: &mut Turn<'_>) -> Self {
        let mut effects = Effects::default();
        let inner = ReplicatedCommit::boot(durable, &mut turn.inner(turn.config, &mut effects));
        let mut node = Self { inner, reads: Reads::default(), wait: CommitWait::default() };
        node.pass_on(turn, effects);
        node
    }

    fn step(&mut self, input: Input<Self>, turn: &mut Turn<'_>) {
        self.inner.server.versions.events.clear();
        match input {
            Input::Message { from, message: Envelope::Commit(message, at) } => {
                self.inner.server.versions.received = at;
                self.run(turn, |inner, turn| inner.step(Input::Message { from, message }, turn));
                self.inner.server.versions.received = 0;
            }
            Input::Message { from, message: Envelope::Read(message) } => self.on_read(turn, from, message),
            Input::Request { id, op: Op::Read { key } } if self.begins_reads(turn.config, key) => {
                self.begin_read(turn, id, key);
            }
            Input::Request { id, op } => {
                self.run(turn, |inner, turn| inner.step(Input::Request { id, op }, turn))
            }
            Input::Timer(Timer::Commit(timer)) => {
                self.run(turn, |inner, turn| inner.step(Input::Timer(timer), turn))
            }
            Input::Timer(Timer::CommitWait) => self.on_commit_wait(turn),
        }
        self.serve_reads(turn);
    }

    fn inspect(&self) -> Inspection<'_> {
        Inspection { mvcc: &self.inner.server.versions.events, ..self.inner.inspect() }
    }

    fn layout(config: &Config) -> Layout {
        let mut layout = ReplicatedCommit::layout(config).labels(spec::LABELS);
        layout.snapshot_rule = config.mvcc.map(|_| "Snapshot");
        layout
    }

    fn card(&self, config: &Config, now: LocalTime, card: &mut Card) {
        self.inner.card(config, now, card);
        if let Some(options) = config.mvcc {
            super::picture::versions(&self.inner.server, &self.reads.cuts, options.flaws.reads_latest, card);
        }
    }

    fn gathering(&self, config: &Config) -> Option<Gathering> {
        self.inner.gathering(config)
    }

    fn awaits(&self, message: &Envelope) -> Option<bool> {
        let Envelope::Commit(message, _) = message else { return Some(false) };
        self.inner.awaits(message)
    }

    fn fields(&self, config: &Config, out: &mut Vec<Field>) {
        self.inner.fields(config, out);
    }

    fn cells(&self, config: &Config, out: &mut Vec<Cell>) {
        self.inner.cells(config, out);
    }
}

impl Versioned {
    /// Runs `act` on the wrapped node and forwards its effects.
    fn run(&mut self, turn: &mut Turn<'_>, act: impl FnOnce(&mut ReplicatedCommit, &mut super::Turn<'_>)) {
        let mut effects = Effects::default();
        act(&mut self.inner, &mut turn.inner(turn.config, &mut effects));
        self.pass_on(turn, effects);
    }

    /// Forwards the wrapped node's effects. Adds timestamps to votes and commits, and applies commit wait to
    /// outputs that reveal a commit.
    fn pass_on(&mut self, turn: &mut Turn<'_>, mut effects: Effects<ReplicatedCommit>) {
        for effect in effects.drain() {
            let versions = &self.inner.server.versions;
            match effect {
                Effect::Send { to, message: message @ Message::Ended(Ended { tx, commit: true, .. }) } => {
                    let at = versions.committed_at(Partition::request(tx));
                    self.reveal(turn, at, Output::Send(to, Envelope::Commit(message, at)));
                }
                Effect::Send {
                    to,
                    message: message @ (Message::Vote(Vote { tx, .. }) | Message::Inquire(Inquire { tx, .. })),
                } => turn.send(to, Envelope::Commit(message, versions.prepared_at(tx))),
                Effect::Send { to, message } => turn.send(to, Envelope::Commit(message, 0)),
                Effect::Reply {
                    request,
                    outcome: outcome @ (Outcome::Redirect(_) | Outcome::Refused),
                    ..
                } => {
                    turn.reply(request, outcome);
                }
                Effect::Reply { request, outcome, .. } => {
                    // A failed compare-and-set has no timestamp, but it reveals earlier commits.
                    let at = if outcome == Outcome::Done {
                        versions.committed_at(request)
                    } else {
                        versions.decided
                    };
                    self.reveal(turn, at, Output::Reply(request, outcome));
                }
                Effect::SetTimer { timer, range } => turn.set_timer(Timer::Commit(timer), range),
                Effect::CancelTimer(timer) => turn.cancel_timer(Timer::Commit(timer)),
                Effect::Persist(write) => turn.out.push(Effect::Persist(write)),
                Effect::Because(fact) => turn.because(fact),
                Effect::Decide { slot, entry } => turn.decide(slot, entry),
            }
        }
    }
}
