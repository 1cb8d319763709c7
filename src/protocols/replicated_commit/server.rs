//! The state that a node has whether or not it leads: its copy of the shard's log.

use super::mvcc::VersionStore;
use super::{Durable, Message, ReplicatedCommit, ShardLeader, StepContext, Timer, Why};
use crate::inside::{InnerOutput, InnerProtocolAdapter};
use crate::machines::{SHARDS_MAX, Sessions, Shard, ShardPlacement};
use crate::model::{Ballot, Command, Effects, Entry, Index, Input, NodeId, Op, Protocol, Term, Transaction};
use crate::raft::Raft;
use crate::redirects::RedirectTracker;

const RAFT_ADAPTER: InnerProtocolAdapter<Raft, ReplicatedCommit> = InnerProtocolAdapter {
    wrap_message: Message::Raft,
    wrap_timer: Timer::Raft,
    wrap_write: std::convert::identity,
    rule_code_offset: Why::WORDS.len() as u8,
};

/// A replica of one shard, built on a Raft server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Server {
    pub(super) me: NodeId,
    pub(super) raft: Raft,
    /// The leader of each shard in the latest term that this node has heard of.
    pub(super) shard_leaders: [Option<(Term, NodeId)>; SHARDS_MAX],
    /// The requests that were redirected to other shards, with their retry counts.
    pub(super) redirects: RedirectTracker<u32>,
    /// The transactions in which the node suspected a failure while handling its last input. Property checks use
    /// this to tell justified aborts from needless ones.
    pub(super) failure_suspected_txs: Vec<Ballot>,
    /// Transactions of other shards that are in the applied part of this node's log.
    pub(super) applied_prepares: Sessions,
    /// The versions of the shard's registers. Empty unless MVCC is enabled.
    pub(super) versions: VersionStore,
}

impl Server {
    pub(super) fn boot(durable: Durable, ctx: &mut StepContext<'_>) -> Self {
        let (me, mut inner) = (ctx.me, Effects::default());
        let mut server = Self {
            me,
            raft: Raft::boot(durable, &mut ctx.inner(ctx.config.raft_config_of(me), &mut inner)),
            shard_leaders: [None; SHARDS_MAX],
            redirects: RedirectTracker::default(),
            failure_suspected_txs: Vec::new(),
            applied_prepares: Sessions::default(),
            versions: VersionStore::default(),
        };
        server.handle_raft_effects(ctx, &mut inner, None);
        server
    }

    /// Passes an input to Raft and handles the resulting effects.
    pub(super) fn step(
        &mut self,
        ctx: &mut StepContext<'_>,
        input: Input<Raft>,
        shard_leader: Option<&mut ShardLeader>,
    ) {
        let mut inner = Effects::default();
        if let Input::Request { id, op } = input
            && shard_leader.is_some()
            && !self.raft.has_logged(id)
        {
            self.append_timestamp(ctx, op, &mut inner);
        }
        self.raft.step(input, &mut ctx.inner(ctx.config.raft_config_of(self.me), &mut inner));
        self.handle_raft_effects(ctx, &mut inner, shard_leader);
    }

    /// Proposes a command that originates at the leader rather than at a client.
    pub(super) fn propose(
        &mut self,
        ctx: &mut StepContext<'_>,
        command: Command,
        shard_leader: &mut ShardLeader,
    ) {
        let mut inner = Effects::default();
        self.append_timestamp(ctx, command.op, &mut inner);
        let led = self.raft.propose(&mut ctx.inner(ctx.config.raft_config_of(self.me), &mut inner), command);
        debug_assert!(led, "only a leader has anything to record");
        self.handle_raft_effects(ctx, &mut inner, Some(shard_leader));
    }

    /// Appends the timestamp of the record that follows, if it needs one.
    fn append_timestamp(&mut self, ctx: &mut StepContext<'_>, op: Op, inner: &mut Effects<Raft>) {
        if let Some(command) = self.timestamp_entry(ctx, op) {
            self.raft.propose(&mut ctx.inner(ctx.config.raft_config_of(self.me), inner), command);
        }
    }

    fn handle_raft_effects(
        &mut self,
        ctx: &mut StepContext<'_>,
        inner: &mut Effects<Raft>,
        mut shard_leader: Option<&mut ShardLeader>,
    ) {
        let mut last = None;
        RAFT_ADAPTER.forward_effects(inner, ctx, |ctx, output| match output {
            InnerOutput::Decide(index, Entry { command, .. }) => {
                last = Some(command);
                if let Some(shard) = self.raft.machine().shard().filter(|_| ctx.config.mvcc.is_some()) {
                    self.versions.apply(shard, &command);
                }
                self.on_applied(ctx, index, &command, shard_leader.as_deref_mut());
            }
            // The client of a transaction that another shard coordinates gets its answer from that shard.
            InnerOutput::Reply(request, outcome)
                if last
                    .is_none_or(|last| last.request != request || !self.is_coordinated_elsewhere(&last)) =>
            {
                ctx.reply(request, outcome);
            }
            InnerOutput::Reply(..) => {}
        });
    }

    /// Whether a command is a transaction that another shard coordinates.
    fn is_coordinated_elsewhere(&self, command: &Command) -> bool {
        let own = self.shard_placement();
        own.number(command).is_some_and(|tx| !own.coordinates(tx))
    }

    /// Applies an entry that is in the logs of a quorum of the shard. The leader tells other nodes.
    fn on_applied(
        &mut self,
        ctx: &mut StepContext<'_>,
        index: Index,
        command: &Command,
        mut shard_leader: Option<&mut ShardLeader>,
    ) {
        if let Op::End { tx, suspects, .. } = command.op {
            // The leader that appended this abort suspected a failure. All nodes that apply it rely on this
            // suspicion.
            self.failure_suspected_txs.extend(suspects.then_some(tx));
            if let Some(shard_leader) = &mut shard_leader {
                shard_leader.unapplied_outcomes.remove(&tx);
            }
            if !self.shard_placement().coordinates(tx) {
                self.on_outcome_applied(ctx, index, tx);
            } else if self.shard().outcome(tx) == Some(false) {
                // Otherwise the transaction itself came first in the log, and this abort does not count.
                self.on_aborted(ctx, tx, shard_leader);
            }
        } else if let Some(tx) = self.shard_placement().number(command) {
            if self.shard_placement().coordinates(tx) {
                self.on_committed(ctx, tx, command);
            } else {
                self.on_prepared(ctx, tx, command, shard_leader);
            }
        }
    }

    /// Returns whether this node currently leads its shard. Its [`ShardLeader`] state is updated only at the end of
    /// the step.
    pub(super) fn is_leader(&self) -> bool {
        self.raft.inspect().leads
    }

    /// Returns the current Raft term.
    pub(super) fn term(&self) -> Term {
        Term(self.raft.inspect().epoch)
    }

    /// Returns the shard's state machine, which reflects the applied log entries.
    pub(super) fn shard(&self) -> &Shard {
        self.raft.machine().shard().expect("the configuration gives every log a shard as its machine")
    }

    pub(super) fn shard_placement(&self) -> &ShardPlacement {
        self.shard().partition()
    }

    /// Transactions of other shards for which a quorum of this shard is prepared.
    pub(super) fn in_doubt(&self) -> &[Transaction] {
        self.shard().prepared()
    }

    pub(super) fn is_in_doubt(&self, tx: Ballot) -> bool {
        self.in_doubt().iter().any(|known| known.id == tx)
    }

    /// Sends a message to the leader of a shard, or to the whole shard if no leader is known.
    pub(super) fn send_to_shard(&self, ctx: &mut StepContext<'_>, place: u8, message: impl Into<Message>) {
        match self.shard_leaders.get(usize::from(place)).copied().flatten() {
            Some((_, leader)) => ctx.send(leader, message),
            None => ctx.broadcast(ctx.config.shard_replicas(place), message),
        }
    }

    /// Reports a transaction's outcome to the property checks, as a decision in a slot derived from `tx`. A no-op
    /// command means abort.
    pub(super) fn decide(&self, ctx: &mut StepContext<'_>, tx: Ballot, command: Command) {
        ctx.decide(tx.slot(ctx.config.node_count), command);
    }
}
