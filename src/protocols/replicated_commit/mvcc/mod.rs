//! Commit timestamps, versions, and read-only transactions without locks (Corbett et al., §4.1 and §4.2).
//!
//! [`MvccNode`] wraps a [`ReplicatedCommit`] and has no effect unless the `versions` setting is enabled. It is a
//! separate layer because it acts on the effects of the wrapped node: it adds timestamps to messages and holds
//! back those that reveal a commit. Its codes follow those of Raft, and a trace's digest depends on that order.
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

pub(super) use reads::SnapshotPosition;
pub(super) use spec::MvccOptions;
pub(super) use versions::VersionStore;

use super::{Config, Durable, Ended, Inquire, Message, ReplicatedCommit, Vote};
use crate::machines::ShardPlacement;
use crate::model::picture::{Card, Layout};
use crate::model::{
    self, Effect, Effects, Input, Inspection, InspectorField, LegacyMessageNumbering, LocalTime, NodeId, Op,
    Outcome, Protocol, QuorumProgress, Rule, Setup, Spec, StateCell,
};
use reads::SnapshotReadState;
use spec::{MvccMessage, Timer, Why};
use wait::{CommitWaitQueue, DelayedOutput};

type StepContext<'a> = model::StepContext<'a, MvccNode>;

/// A two-phase-commit-over-Raft node with optional MVCC. The protocol catalogue runs this wrapper rather than the
/// plain node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct MvccNode {
    inner: ReplicatedCommit,
    reads: SnapshotReadState,
    commit_wait_queue: CommitWaitQueue,
}

impl Protocol for MvccNode {
    type Message = MvccMessage;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &spec::SPEC;
    const BY_QUORUM: bool = ReplicatedCommit::BY_QUORUM;

    fn configure(setup: &Setup<'_>) -> Config {
        let mut config = Config::new(setup);
        config.mvcc = MvccOptions::from_settings(setup.settings);
        config
    }

    fn counts_by(config: &Config, node: NodeId) -> Option<&Rule> {
        ReplicatedCommit::counts_by(config, node)
    }

    fn numbering(config: &Config, from: NodeId, to: NodeId, message: &MvccMessage) -> LegacyMessageNumbering {
        let MvccMessage::Commit(message, _) = message else { return LegacyMessageNumbering::NextNumber };
        ReplicatedCommit::numbering(config, from, to, message)
    }

    fn asks(count: u8) -> Op {
        ReplicatedCommit::asks(count)
    }

    fn boot(durable: Durable, ctx: &mut StepContext<'_>) -> Self {
        let mut effects = Effects::default();
        let inner = ReplicatedCommit::boot(durable, &mut ctx.inner(ctx.config, &mut effects));
        let mut node = Self {
            inner,
            reads: SnapshotReadState::default(),
            commit_wait_queue: CommitWaitQueue::default(),
        };
        node.forward_effects(ctx, effects);
        node
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        self.inner.server.versions.events.clear();
        match input {
            Input::Message { from, message: MvccMessage::Commit(message, at) } => {
                self.inner.server.versions.received_timestamp = at;
                self.run_inner(ctx, |inner, ctx| inner.step(Input::Message { from, message }, ctx));
                self.inner.server.versions.received_timestamp = 0;
            }
            Input::Message { from, message: MvccMessage::Read(message) } => self.on_read(ctx, from, message),
            Input::Request { id, op: Op::Read { key } } if self.serves_snapshot_reads(ctx.config, key) => {
                self.begin_read(ctx, id, key);
            }
            Input::Request { id, op } => {
                self.run_inner(ctx, |inner, ctx| inner.step(Input::Request { id, op }, ctx))
            }
            Input::Timer(Timer::Commit(timer)) => {
                self.run_inner(ctx, |inner, ctx| inner.step(Input::Timer(timer), ctx))
            }
            Input::Timer(Timer::CommitWait) => self.on_commit_wait(ctx),
        }
        self.serve_reads(ctx);
    }

    fn inspect(&self) -> Inspection<'_> {
        Inspection { mvcc_events: &self.inner.server.versions.events, ..self.inner.inspect() }
    }

    fn layout(config: &Config) -> Layout {
        let mut layout = ReplicatedCommit::layout(config).labels(spec::MESSAGE_LABELS);
        layout.snapshot_read_rule = config.mvcc.map(|_| "Snapshot");
        layout
    }

    fn card(&self, config: &Config, now: LocalTime, card: &mut Card) {
        self.inner.card(config, now, card);
        if let Some(options) = config.mvcc {
            super::picture::add_version_rows(
                &self.inner.server,
                &self.reads.last_snapshots,
                options.flaws.reads_latest,
                card,
            );
        }
    }

    fn gathering(&self, config: &Config) -> Option<QuorumProgress> {
        self.inner.gathering(config)
    }

    fn awaits(&self, message: &MvccMessage) -> Option<bool> {
        let MvccMessage::Commit(message, _) = message else { return Some(false) };
        self.inner.awaits(message)
    }

    fn fields(&self, config: &Config, out: &mut Vec<InspectorField>) {
        self.inner.fields(config, out);
    }

    fn cells(&self, config: &Config, out: &mut Vec<StateCell>) {
        self.inner.cells(config, out);
    }
}

impl MvccNode {
    /// Runs `act` on the wrapped node and forwards its effects.
    fn run_inner(
        &mut self,
        ctx: &mut StepContext<'_>,
        act: impl FnOnce(&mut ReplicatedCommit, &mut super::StepContext<'_>),
    ) {
        let mut effects = Effects::default();
        act(&mut self.inner, &mut ctx.inner(ctx.config, &mut effects));
        self.forward_effects(ctx, effects);
    }

    /// Forwards the wrapped node's effects. Adds timestamps to votes and commits, and applies commit wait to
    /// outputs that reveal a commit.
    fn forward_effects(&mut self, ctx: &mut StepContext<'_>, mut effects: Effects<ReplicatedCommit>) {
        for effect in effects.drain() {
            let versions = &self.inner.server.versions;
            match effect {
                Effect::Send { to, message: message @ Message::Ended(Ended { tx, commit: true, .. }) } => {
                    let at = versions.committed_at(ShardPlacement::request(tx));
                    self.send_after_commit_wait(
                        ctx,
                        at,
                        DelayedOutput::Send(to, MvccMessage::Commit(message, at)),
                    );
                }
                Effect::Send {
                    to,
                    message: message @ (Message::Vote(Vote { tx, .. }) | Message::Inquire(Inquire { tx, .. })),
                } => ctx.send(to, MvccMessage::Commit(message, versions.prepared_at(tx))),
                Effect::Send { to, message } => ctx.send(to, MvccMessage::Commit(message, 0)),
                Effect::Reply {
                    request,
                    outcome: outcome @ (Outcome::Redirect(_) | Outcome::Refused),
                    ..
                } => {
                    ctx.reply(request, outcome);
                }
                Effect::Reply { request, outcome, .. } => {
                    // A failed compare-and-set has no timestamp, but it reveals earlier commits.
                    let at = if outcome == Outcome::Done {
                        versions.committed_at(request)
                    } else {
                        versions.last_decided_timestamp
                    };
                    self.send_after_commit_wait(ctx, at, DelayedOutput::Reply(request, outcome));
                }
                Effect::SetTimer { timer, range } => ctx.set_timer(Timer::Commit(timer), range),
                Effect::CancelTimer(timer) => ctx.cancel_timer(Timer::Commit(timer)),
                Effect::Persist(write) => ctx.out.push(Effect::Persist(write)),
                Effect::Because(fact) => ctx.because(fact),
                Effect::Decide { slot, entry } => ctx.decide(slot, entry),
            }
        }
    }
}
