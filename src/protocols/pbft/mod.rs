//! PBFT: a primary orders requests, and the replicas check that it tells all of them the same.
//!
//! # Problem
//!
//! A leader that lies can give one place in the log to two requests, and a replica that lies can give a client any
//! answer.
//!
//! # Idea
//!
//! A quorum is more than two thirds of the weight, so two quorums share an honest replica. The *primary* of a *view*
//! gives a request a sequence number (*pre-prepare*). A replica that sees a quorum agree to that is *prepared*: no other
//! request can be prepared for that number in this view. It executes the request when a quorum says that it is prepared
//! (*commit*). A *view change* needs a quorum too, and so learns of every request that may have been executed. A client
//! believes equal answers from more than a third of the weight.
//!
//! # Messages
//!
//! | message | from, to | says |
//! |---|---|---|
//! | `PrePrepare(v, n, request)` | primary → all | this request gets number `n`; it counts as my prepare |
//! | `Prepare(v, n, request)` | backups → all | I accept that, and nothing else for `n` in this view |
//! | `Commit(v, n, request)` | all → all | I am prepared |
//! | `Checkpoint(n, digest)` | all → all | I have executed up to `n`, with this result |
//! | `ViewChange(v, stable, prepared)` | all → all | I have left the views before `v`; here are my certificates |
//! | `NewView(v, view changes)` | new primary → all | a quorum has left; what it had prepared keeps its numbers |
//! | `Request(request)` | the backup that was asked → all | a client has signed this request |
//! | `Status(v, executed, votes)` | all → all, while what it waits for is not executed | I am here, and hold these signed votes |
//! | `Transfer(n, requests)` | answer to `Status` | these are committed, each with its certificate |
//!
//! # Invariants
//!
//! - An honest replica signs one prepare for a number in a view, and nothing in a view that it has left.
//! - If a request is committed, every later view gives it the same number, or begins after a checkpoint that has it.
//!
//! # What keeps its promises
//!
//! - *A prepare* is on disk before it leaves. *A commit* leaves when the prepared certificate is on disk too, so a
//!   later view change has it, whatever restarts between them.
//! - *A view change* is on disk before it is sent. Late messages of an earlier view are counted, but answered by no vote.
//! - *A new view* is on disk before its prepares. A replica that restarts between them signs the rest before it looks at
//!   any message, so a lying primary cannot slip in another request.
//! - *Doubled messages* do no harm: a signer counts once for each vote, and a request is applied once.
//! - *Time-outs* only begin view changes. Safety depends on no clock.
//!
//! # What is left out
//!
//! Signatures and digests of requests, which are modelled (see `byzantine`); batches; the optimisations of §5; proactive
//! recovery. The log is kept whole, and a replica that is behind gets its entries instead of a snapshot. A client
//! asks one replica at a time, and a backup broadcasts for it. Replicas have disks and weights, which the paper's lack.
//!
//! # References
//!
//! - M. Castro, B. Liskov, *Practical Byzantine Fault Tolerance*, OSDI 1999.
//! - M. Castro, *Practical Byzantine Fault Tolerance*, PhD thesis, MIT 2001, §5.2: status messages.

crate::model::translations!(crate::pbft);

mod catch_up;
pub(crate) mod entry;
#[cfg(test)]
mod invariants;
mod messages;
mod order;
mod picture;
mod rounds;
mod spec;
mod store;
#[cfg(test)]
mod tests;
mod view_change;
mod why;

use crate::byzantine::{ClientService, VoteStore, more_than_a_third};
use crate::model::declare::fields;
use crate::model::picture::{Card, Layout};
use crate::model::{
    self, Command, Index, Input, Inspection, InspectorField, Key, LocalTime, NodeId, NodeSet,
    OnDemandRecovery, Protocol, Setup, Spec, Weight, WritePath,
};
use crate::quorum::Rule;
use catch_up::Checkpoints;
use messages::{Message, ViewChange};
use spec::{COMMIT, Flaws, PREPARE, Role, SPEC, Set, Timer, VIEW_CHANGE};
use std::collections::BTreeMap;
use store::Durable;
use why::Why;

type StepContext<'a> = model::StepContext<'a, Pbft>;

/// The configuration, which is constant during a run.
#[derive(Clone, Debug)]
pub struct Config {
    rule: Rule,
    settings: Set,
    flaws: Flaws,
}

/// A PBFT replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Pbft {
    disk: Durable,
    service: ClientService,
    /// The prepares and commits after the stable checkpoint. A pre-prepare is the prepare of a view's primary.
    votes: VoteStore,
    checkpoints: Checkpoints,
    /// The latest view-change message from each replica.
    view_changes: BTreeMap<NodeId, ViewChange>,
    /// The number of view changes that this replica has started since it last executed its oldest pending request.
    failed_views: u32,
    is_view_timer_running: bool,
    /// Whether this replica is the primary of its current view, even if that view has not begun yet.
    is_primary: bool,
    is_twin: bool,
}

impl Protocol for Pbft {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;

    fn configure(setup: &Setup<'_>) -> Config {
        Config {
            rule: setup.rule.clone(),
            settings: Set::of(setup.settings),
            flaws: Flaws::of(setup.settings),
        }
    }

    fn boot(disk: Durable, ctx: &mut StepContext<'_>) -> Self {
        ctx.because(Why::Start { view: disk.view, executed: disk.log.last_index() });
        let mut node = Self {
            service: ClientService::replay(&disk.log, ctx),
            votes: VoteStore::default(),
            checkpoints: Checkpoints::replay(&disk.log, ctx.config),
            view_changes: BTreeMap::new(),
            failed_views: 0,
            is_view_timer_running: false,
            is_primary: ctx.config.primary(disk.view) == ctx.me,
            is_twin: false,
            disk,
        };
        for vote in &node.disk.signed_votes {
            node.votes.add(ctx, *vote, ctx.me);
        }
        if node.disk.is_changing_view {
            node.add_view_change(ctx, ctx.me, node.view_change_message());
        } else {
            node.apply_new_view(ctx);
        }
        ctx.set_timer(Timer::Status, ctx.config.settings.status);
        #[cfg(test)]
        node.assert_invariants(ctx.me, ctx.config);
        node
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        match input {
            Input::Message { from, message } => match message {
                Message::PrePrepare(own) => self.on_vote(ctx, from, own.vote),
                Message::Signed(own) => self.on_vote(ctx, from, own.vote),
                Message::Request(own) => self.on_forwarded_request(ctx, from, own.command),
                Message::Checkpoint(own) => self.on_checkpoint(ctx, from, &own),
                Message::ViewChange(own) => self.on_view_change(ctx, from, own),
                Message::NewView(own) => self.on_new_view(ctx, from, own),
                Message::Status(own) => self.on_status(ctx, from, &own),
                Message::Transfer(own) => self.on_state_transfer(ctx, from, &own),
            },
            Input::Timer(Timer::View) => self.on_view_timer(ctx),
            Input::Timer(Timer::Status) => self.send_status(ctx),
            Input::Request { id, op } => self.on_request(ctx, Command { request: id, op }),
        }
        self.advance(ctx);
        #[cfg(test)]
        self.assert_invariants(ctx.me, ctx.config);
    }

    fn become_twin(&mut self, _ctx: &mut StepContext<'_>) {
        self.is_twin = true;
    }

    fn vouchers(config: &Config) -> Weight {
        if config.flaws.trusts_one_reply { Weight(0) } else { more_than_a_third(&config.rule) }
    }

    fn is_overgrown(&self) -> bool {
        self.votes.exceeds_size_limit() || self.service.exceeds_size_limit()
    }

    fn write_path(&self, config: &Config, _me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        // The view timer only runs while a request is waiting.
        WritePath {
            on_demand: Some(OnDemandRecovery::Failover(config.settings.timeout)),
            ..WritePath::QUORUM
        }
    }

    fn inspect(&self) -> Inspection<'_> {
        let role = match (self.disk.is_changing_view, self.is_primary) {
            (true, _) => Role::Changing,
            (false, true) => Role::Primary,
            (false, false) => Role::Backup,
        };
        Inspection {
            role: role as u8,
            epoch: self.disk.view,
            leads: role == Role::Primary,
            log: Some(&self.disk.log),
            commit: self.last_executed(),
            signed: &self.disk.signed_votes,
            ..Inspection::default()
        }
    }

    fn layout(_config: &Config) -> Layout {
        picture::layout()
    }

    fn card(&self, _config: &Config, _now: LocalTime, card: &mut Card) {
        picture::fill_card(self, card);
    }

    fn fields(&self, config: &Config, out: &mut Vec<InspectorField>) {
        fields! { out;
            Disk "view" = self.disk.view,
            Memory "primary" = config.primary(self.disk.view),
            Disk "executed up to" = self.last_executed(),
            Disk "stable checkpoint" = self.disk.stable_checkpoint,
            Memory "high watermark" = self.high_watermark(config),
            Disk "prepared certificates" = self.disk.prepared.len() as u32,
            Memory "pending requests" = self.service.pending_requests.len() as u32,
        }
    }
}

impl Pbft {
    fn last_executed(&self) -> Index {
        self.disk.log.last_index()
    }

    /// Returns the highest sequence number for which the replica may vote until the next checkpoint is stable.
    fn high_watermark(&self, config: &Config) -> Index {
        self.disk.stable_checkpoint + 2 * config.settings.checkpoint
    }

    /// Performs any view changes, ordering and execution that the current state allows.
    fn advance(&mut self, ctx: &mut StepContext<'_>) {
        self.follow_view_changes(ctx);
        while self.order_next_request(ctx) || self.execute_next(ctx) {}
        self.maybe_start_view_timer(ctx);
    }
}

impl Config {
    fn primary(&self, view: u32) -> NodeId {
        NodeId::at(view as usize % self.rule.nodes())
    }

    fn others(&self, me: NodeId) -> NodeSet {
        NodeSet::full(self.rule.nodes()).minus(NodeSet::only(me))
    }
}
