//! The node, which is a Raft server in one shard. While it is the leader, it also represents the shard in two-phase
//! commit.

use super::{
    Config, Durable, Inquire, Leading, Message, Prepare, SPEC, Server, ShardLeader, StepContext, Timer, Vote,
    Why,
};
use crate::model::declare::fields;
use crate::model::{
    Command, Input, Inspection, InspectorField, Key, LegacyMessageNumbering, NodeId, Op, Protocol,
    QuorumProgress, Rule, Setup, Spec, StateCell, Value,
};

/// A node that runs two-phase commit across Raft-replicated shards.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct ReplicatedCommit {
    pub(super) server: Server,
    /// The state that the node has only while it leads its shard.
    pub(super) shard_leader: Option<ShardLeader>,
}

impl Protocol for ReplicatedCommit {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;
    const BY_QUORUM: bool = true;

    fn configure(setup: &Setup<'_>) -> Config {
        Config::new(setup)
    }

    /// Returns the quorum rule of the node's shard, because each shard forms its own quorums.
    fn counts_by(config: &Config, node: NodeId) -> Option<&Rule> {
        let rule = &config.raft_config_of(node).rule;
        Some(rule)
    }

    fn numbering(config: &Config, from: NodeId, to: NodeId, message: &Message) -> LegacyMessageNumbering {
        let Message::Raft(message) = message else { return LegacyMessageNumbering::NextNumber };
        crate::raft::Raft::numbering(config.raft_config_of(from), from, to, message)
    }

    /// Returns a sample client operation: a transaction that writes `count` to a register in each of the first two
    /// shards.
    fn asks(count: u8) -> Op {
        Op::Pair { a: Key(0), b: Key(1), value: Value(count.into()) }
    }

    fn boot(durable: Durable, ctx: &mut StepContext<'_>) -> Self {
        Self { server: Server::boot(durable, ctx), shard_leader: None }
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        let Self { server, shard_leader } = self;
        server.failure_suspected_txs.clear();
        match (input, shard_leader.as_mut()) {
            (Input::Message { from, message }, _) => self.on_message(ctx, from, message),
            (Input::Request { id, op }, shard_leader) => {
                server.on_request(ctx, Command { request: id, op }, shard_leader)
            }
            (Input::Timer(Timer::Raft(timer)), shard_leader) => {
                server.step(ctx, Input::Timer(timer), shard_leader)
            }
            (Input::Timer(Timer::Retry), Some(shard_leader)) => {
                shard_leader.on_prepare_retry_timer(server, ctx)
            }
            (Input::Timer(Timer::Doubt), Some(shard_leader)) => shard_leader.on_doubt_timer(server, ctx),
            (Input::Timer(Timer::Retry | Timer::Doubt), None) => ctx.because(Why::IgnoredTimer {}),
        }
        self.sync_leader_state(ctx);
        self.assert_invariants();
    }

    fn inspect(&self) -> Inspection<'_> {
        let inspection = self.server.raft.inspect();
        let shard = self.server.shard();
        let role = match &self.shard_leader {
            Some(shard_leader) if !shard_leader.open_transactions.is_empty() => {
                Leading::Coordinating.role_index()
            }
            Some(_) if !shard.prepared().is_empty() => Leading::InDoubt.role_index(),
            Some(_) | None => inspection.role,
        };
        Inspection {
            role,
            transactions: shard.prepared(),
            stored: shard.stored(),
            group: shard.partition().nodes,
            suspected: &self.server.failure_suspected_txs,
            ..inspection
        }
    }

    fn layout(config: &Config) -> crate::model::picture::Layout {
        super::picture::layout(config)
    }

    fn card(&self, _config: &Config, _now: crate::model::LocalTime, card: &mut crate::model::picture::Card) {
        let inspection = self.inspect();
        super::picture::fill_card(
            self.server.shard(),
            inspection.held(inspection.commit).map(|entry| entry.command.op),
            card,
        );
    }

    fn gathering(&self, config: &Config) -> Option<QuorumProgress> {
        self.server.raft.gathering(config.raft_config_of(self.server.me))
    }

    fn awaits(&self, message: &Message) -> Option<bool> {
        // Only the shard's own log gathers quorums.
        let Message::Raft(message) = message else { return Some(false) };
        self.server.raft.awaits(message)
    }

    fn fields(&self, config: &Config, out: &mut Vec<InspectorField>) {
        let shard = config.shard_of(self.server.me).unwrap_or(0) as u8;
        fields! { out;
            Memory "shard" = u32::from(shard) + 1,
            Memory "replicas" = config.shard_replicas(shard),
        }
        if let Some(shard_leader) = &self.shard_leader {
            fields! { out;
                Memory "transactions coordinated" = shard_leader.open_transactions.len() as u32,
                Memory "waiting for locks" = shard_leader.lock_waiters.len() as u32,
            }
        }
        for (_, leader) in self.server.shard_leaders.into_iter().flatten() {
            fields! { out; Memory "other shard's leader" = leader }
        }
        self.server.raft.fields(config.raft_config_of(self.server.me), out);
    }

    fn cells(&self, config: &Config, out: &mut Vec<StateCell>) {
        self.server.raft.cells(config.raft_config_of(self.server.me), out);
    }
}

impl ReplicatedCommit {
    fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) {
        let Self { server, shard_leader } = self;
        // Raft's messages stay within a shard, and all others go between shards.
        let other = ctx.config.shard_of(from);
        if (other == ctx.config.shard_of(server.me)) != matches!(message, Message::Raft(_)) {
            ctx.because(Why::IgnoredStranger { from });
            return;
        }
        // These messages are sent only by the leader of a shard; an outcome may come from any node. A message
        // that a leader sent before it was deposed may arrive late.
        if let Message::Prepare(Prepare { term, .. })
        | Message::Vote(Vote { term, .. })
        | Message::Inquire(Inquire { term, .. }) = message
            && let Some(leader) = other.and_then(|place| server.shard_leaders.get_mut(place))
        {
            *leader = (*leader).max(Some((term, from)));
        }
        match (message, shard_leader.as_mut()) {
            (Message::Raft(message), shard_leader) => {
                server.step(ctx, Input::Message { from, message }, shard_leader)
            }
            (Message::Prepare(ask), Some(shard_leader)) => shard_leader.on_prepare(server, ctx, from, &ask),
            (Message::Vote(Vote { tx, yes, .. }), Some(shard_leader)) => {
                shard_leader.on_vote(server, ctx, from, tx, yes)
            }
            (Message::Ended(news), Some(shard_leader)) => {
                shard_leader.on_transaction_outcome(server, ctx, from, &news)
            }
            (Message::Inquire(inquiry), Some(shard_leader)) => {
                shard_leader.on_inquire(server, ctx, from, inquiry)
            }
            // Applied entries never change, so a node that is not the leader may tell an outcome, too.
            (Message::Inquire(Inquire { tx, .. }), None) if server.send_outcome_if_known(ctx, from, tx) => {}
            (Message::Inquire(_) | Message::Prepare(_) | Message::Vote(_) | Message::Ended(_), None) => {
                ctx.because(Why::DoesNotLead { from });
            }
        }
    }

    /// Creates or drops the leader state when Raft leadership changes. A leader then resumes the requests whose
    /// locks have been released.
    fn sync_leader_state(&mut self, ctx: &mut StepContext<'_>) {
        let Self { server, shard_leader } = self;
        if let Some(old) =
            shard_leader.take_if(|shard_leader| !server.is_leader() || shard_leader.term != server.term())
        {
            old.step_down(ctx);
        }
        if server.is_leader() {
            let shard_leader = shard_leader.get_or_insert_with(|| ShardLeader::new(server, ctx));
            shard_leader.resume_lock_waiters(server, ctx);
            shard_leader.update_timers(server, ctx);
        }
    }

    /// Checks conditions that must always hold, whatever messages arrive.
    fn assert_invariants(&self) {
        let term = self.shard_leader.as_ref().map(|shard_leader| shard_leader.term);
        debug_assert_eq!(
            term,
            self.server.is_leader().then(|| self.server.term()),
            "holds an office that is not its own"
        );
    }
}
