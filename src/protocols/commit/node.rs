//! Dispatches a node's inputs to its roles, and handles the steps that involve several roles.

use super::config::CommitProtocolKind;
use super::coordinator::UnannouncedDecision;
use super::instances::AcceptanceResult;
use super::manager::ResourceManager;
use super::messages::{Accepted, Back};
use super::roles::Roles;
use super::shared::SharedNodeState;
use super::termination::TerminationDecision;
use super::{Config, Durable, Message, Role, StepContext, Timer, TransactionInfo, TwoPhase, Why, Write};
use crate::model::declare::fields;
use crate::model::{
    Arg, ArgKind, Ballot, CellState, Command, Input, Inspection, InspectorField, Key, NodeId, NodeSet,
    OnDemandRecovery, Packed, QuorumProgress, StateCell, TransactionStage, WritePath,
};

/// A node of a commit protocol, which can have several roles at once.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Node {
    pub(super) shared: SharedNodeState,
    manager: ResourceManager,
    pub(super) roles: Roles,
}

impl Node {
    pub(super) fn boot(ctx: &mut StepContext<'_>, disk: Durable) -> Self {
        let first = ctx.config.initial_coordinator();
        let manager = ResourceManager::new(first, disk.life);
        let mut roles = Roles::boot(&disk, ctx.now);
        let mut shared =
            SharedNodeState { me: ctx.me, disk, last_outcome: None, txs_with_suspected_failure: Vec::new() };
        let era = shared.disk.era + 1;
        if era == 1 {
            ctx.because(Why::Start {});
        } else {
            let open = shared.disk.prepared.len() as u32;
            ctx.because(Why::Restart { open, log: shared.disk.commits.len() as u32 });
        }
        ctx.persist(&mut shared.disk, Write::Era(era));
        if !shared.disk.prepared.is_empty() {
            ctx.set_timer(Timer::Doubt, ctx.config.in_doubt_timeout);
        }
        if era > 1 && ctx.config.kind == CommitProtocolKind::TwoPhase && first == ctx.me {
            let others = ctx.config.managers.minus(NodeSet::only(ctx.me));
            ctx.broadcast(others, Back { era });
        }
        roles.coordinator.recover_logged_commits(&shared, ctx);
        roles.update_acceptor_timer(ctx);
        Self { shared, manager, roles }
    }

    pub(super) fn step(&mut self, ctx: &mut StepContext<'_>, input: Input<TwoPhase>) {
        let Self { shared, manager, roles } = self;
        shared.txs_with_suspected_failure.clear();
        match input {
            Input::Message { from, message } => self.on_message(ctx, from, message),
            Input::Timer(Timer::Retry) if ctx.config.kind == CommitProtocolKind::Paxos => {
                roles.leader.take_over(shared, ctx, &mut roles.acceptor);
            }
            Input::Timer(Timer::Retry) => {
                let decided = roles.coordinator.on_retry(shared, ctx);
                self.maybe_apply_decision(ctx, decided);
            }
            Input::Timer(Timer::Doubt) => self.on_doubt_timer(ctx),
            Input::Request { id, op } => manager.on_request(shared, roles, ctx, Command { request: id, op }),
        }
    }

    fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) {
        let Self { shared, manager, roles } = self;
        let Roles { coordinator, termination, acceptor, leader } = roles;
        let mut decided = None;
        match message {
            Message::Begin(ask) => decided = coordinator.on_begin(shared, ctx, from, &ask),
            Message::Prepare(ask) => manager.on_prepare(shared, roles, ctx, from, &ask),
            Message::Vote(vote) => decided = coordinator.on_vote(shared, ctx, from, vote.tx, vote.yes),
            Message::PreCommit(ask) => termination.on_precommit(shared, ctx, from, ask.tx),
            Message::PreAck(answer) => decided = coordinator.on_preack(shared, ctx, from, answer.tx),
            Message::Decision(decision) => manager.on_decision(shared, roles, ctx, from, &decision),
            Message::Ack(answer) => coordinator.on_ack(shared, ctx, from, answer.tx),
            Message::Inquire(ask) => self.on_inquire(ctx, from, ask.tx, ask.deal),
            Message::Poll(ask) => self.on_state_query(ctx, from, ask.tx),
            Message::State(answer) => termination.on_state_reply(ctx, from, answer.tx, answer.stage),
            Message::Propose(proposal) => acceptor.on_propose(shared, ctx, leader, from, proposal),
            Message::Accepted(answer) => self.on_accepted(ctx, from, &answer),
            Message::Lead(ask) => acceptor.on_paxos_prepare(shared, ctx, leader, from, &ask),
            Message::Promise(promise) => leader.on_promise(shared, ctx, from, &promise),
            Message::Nack(nack) => leader.on_nack(ctx, from, &nack),
            Message::Back(back) => manager.on_coordinator_restarted(shared, ctx, from, back.era),
            Message::Seek(ask) => manager.on_request_query(shared, ctx, from, ask.request),
            Message::Found(answer) => manager.on_request_found(ctx, from, answer.request),
            Message::Drop(word) => ResourceManager::on_drop_request(shared, ctx, from, word.request),
        }
        self.maybe_apply_decision(ctx, decided);
    }

    /// Carries out the coordinator's decision, if any. 3PC has no coordinator log, so the local manager persists
    /// the outcome before it is announced.
    fn maybe_apply_decision(&mut self, ctx: &mut StepContext<'_>, decided: Option<UnannouncedDecision>) {
        let Self { shared, manager, roles } = self;
        let Some(decided @ UnannouncedDecision { tx, commit, .. }) = decided else { return };
        if ctx.config.kind != CommitProtocolKind::TwoPhase
            && (commit || shared.disk.outcomes.get(tx).is_none())
        {
            manager.apply_outcome(shared, roles, ctx, tx, commit);
        }
        roles.coordinator.announce(shared, ctx, decided);
    }

    /// Handles the in-doubt timeout. In 3PC, this node may take over transactions from their coordinator.
    fn on_doubt_timer(&mut self, ctx: &mut StepContext<'_>) {
        let Self { shared, manager, roles } = self;
        let doubts = manager.on_doubt_timer(shared, roles, ctx);
        for known in &doubts {
            let (tx, deal) = (known.id, TransactionInfo::from(*known));
            if roles.coordinator.transaction_info(tx).is_some() {
                ctx.because(Why::NotYet { tx });
                continue;
            }
            let open = doubts.len() as u32;
            let Some(verdict) = roles.termination.on_doubt_timer(shared, ctx, manager, known, open) else {
                continue;
            };
            manager.set_leader(shared.me, shared.disk.era);
            match verdict {
                TerminationDecision::Decided(commit) => {
                    manager.apply_outcome(shared, roles, ctx, tx, commit);
                    shared.send_decision(ctx, shared.transaction_peers(deal), tx, commit);
                }
                TerminationDecision::ResumeAtPreCommit => {
                    roles.coordinator.take_over_at_precommit(ctx, tx, deal)
                }
            }
        }
    }

    /// Handles a state query from a node that is taking over in 3PC. Any local coordinator yields before the node
    /// reports its state.
    fn on_state_query(&mut self, ctx: &mut StepContext<'_>, from: NodeId, tx: Ballot) {
        let decided = self.roles.coordinator.yield_to_takeover(&mut self.shared, ctx, tx);
        self.maybe_apply_decision(ctx, decided);
        self.roles.termination.on_state_query(&self.shared, ctx, &self.roles.coordinator, from, tx);
    }

    /// Passes a Paxos Commit acceptance to the leader role, and then to the manager unless the leader has
    /// determined the outcome.
    fn on_accepted(&mut self, ctx: &mut StepContext<'_>, from: NodeId, answer: &Accepted) {
        let Self { shared, manager, roles } = self;
        let Accepted { tx, ballot, .. } = *answer;
        let led = roles.leader.on_accepted(shared, ctx, from, answer);
        if let AcceptanceResult::Chosen(commit) = led {
            manager.set_leader(shared.me, shared.disk.era);
            manager.apply_outcome(shared, roles, ctx, tx, commit);
            roles.update_acceptor_timer(ctx);
            return;
        }
        match manager.on_accepted(shared, roles, ctx, from, answer) {
            AcceptanceResult::Chosen(_) => roles.update_acceptor_timer(ctx),
            AcceptanceResult::Ignored if led == AcceptanceResult::Ignored => {
                ctx.because(Why::IgnoredAccepted { from, tx, ballot })
            }
            AcceptanceResult::Ignored | AcceptanceResult::Pending => {
                ctx.because(Why::CountAccepted { from, tx, ballot })
            }
        }
    }

    /// Answers with the outcome of a transaction, if this node knows it.
    fn on_inquire(&mut self, ctx: &mut StepContext<'_>, from: NodeId, tx: Ballot, deal: TransactionInfo) {
        let Self { shared, roles, .. } = self;
        let logged = shared.disk.commits.iter().any(|(known, _)| *known == tx);
        let known = if logged { Some(true) } else { shared.disk.outcomes.get(tx) };
        let is_coordinator =
            ctx.config.kind == CommitProtocolKind::TwoPhase && ctx.config.initial_coordinator() == shared.me;
        if let Some(commit) = known {
            ctx.because(Why::AnswerOutcome { to: from, tx, commit });
            shared.send_decision(ctx, NodeSet::only(from), tx, commit);
        } else if is_coordinator && roles.coordinator.transaction_info(tx).is_none() {
            roles.coordinator.reply_presumed_abort(shared, ctx, from, tx);
        } else {
            ctx.because(Why::CannotTell { to: from, tx });
            if ctx.config.kind == CommitProtocolKind::Paxos && ctx.config.acceptors.contains(shared.me) {
                roles.acceptor.track_transaction(tx, deal);
                roles.update_acceptor_timer(ctx);
            }
        }
    }

    /// Returns whether this node is taking over, or has taken over, from the initial 3PC coordinator.
    pub(super) fn replaces_coordinator(&self, config: &Config) -> bool {
        let Self { shared, manager, roles } = self;
        let is_asking = shared.disk.prepared.iter().any(|known| roles.termination.is_taking_over(known.id));
        shared.me != config.initial_coordinator() && (is_asking || manager.leader() == shared.me)
    }

    pub(super) fn inspect(&self) -> Inspection<'_> {
        let doubt = self.shared.disk.prepared.first();
        let leads =
            self.roles.coordinator.first_transaction().or_else(|| self.roles.leader.first_transaction());
        let (role, tx) = match (leads, doubt, self.shared.last_outcome) {
            (Some((tx, true)), _, _) => (Role::TakingOver, tx),
            (Some((tx, false)), _, _) => (Role::Coordinating, tx),
            (None, Some(known), _) if self.roles.termination.is_taking_over(known.id) => {
                (Role::TakingOver, known.id)
            }
            (None, Some(known), _) if known.stage == TransactionStage::PreCommitted => {
                (Role::PreCommitted, known.id)
            }
            (None, Some(known), _) => (Role::InDoubt, known.id),
            (None, None, Some((tx, true))) => (Role::Committed, tx),
            (None, None, Some((tx, false))) => (Role::Aborted, tx),
            (None, None, None) => (Role::Working, Ballot::ZERO),
        };
        Inspection {
            role: role as u8,
            epoch: tx.bits(),
            leads: leads.is_some(),
            transactions: &self.shared.disk.prepared,
            stored: &self.shared.disk.stored,
            suspected: &self.shared.txs_with_suspected_failure,
            ..Inspection::default()
        }
    }

    pub(super) fn write_path(&self, config: &Config, key: Key) -> WritePath {
        let owner = config.owner(key).filter(|_| config.only_key_owners_participate);
        WritePath {
            is_server: config.managers.contains(self.shared.me),
            coordinator: Some(self.manager.leader()),
            participants: owner.map_or(config.managers, NodeSet::only),
            on_demand: (config.kind != CommitProtocolKind::TwoPhase)
                .then_some(OnDemandRecovery::Failover(config.in_doubt_timeout.most)),
            may_vote_no: !config.managers_voting_no.is_empty(),
            ..if config.kind == CommitProtocolKind::Paxos { WritePath::QUORUM } else { WritePath::STANDALONE }
        }
    }

    pub(super) fn quorum_progress(&self, _config: &Config) -> Option<QuorumProgress> {
        let (tx, tally) = self
            .roles
            .coordinator
            .oldest_transaction_tally()
            .or_else(|| self.roles.leader.first_transaction_tally())?;
        let phase = tally.phase() as u8;
        Some(QuorumProgress { phase, epoch: tx.bits(), yes: tally.yes(), no: tally.no() })
    }

    pub(super) fn fields(&self, config: &Config, out: &mut Vec<InspectorField>) {
        if config.managers.contains(self.shared.me) {
            let votes = if config.managers_voting_no.contains(self.shared.me) {
                text!("opinion.against", "no")
            } else {
                text!("opinion.for", "yes")
            };
            fields! { out;
                Disk "votes" = votes,
                Disk "transactions in doubt" = self.shared.disk.prepared.len() as u32,
                Memory "waiting for locks" = self.manager.lock_waiter_count(),
                Memory "coordinator" = self.manager.leader(),
            }
        }
        fields! { out;
            Disk "known outcomes" = self.shared.disk.outcomes.count(),
            Disk "unacknowledged commits" = self.shared.disk.commits.len() as u32,
            Memory "transactions coordinated" = self.roles.coordinator.undecided_count(),
        }
        if config.acceptors.contains(self.shared.me) {
            fields! { out; Disk "stored instances" = self.shared.disk.polls.len() as u32 }
        }
        fields! { out; Disk "incarnation" = self.shared.disk.era }
    }

    pub(super) fn cells(&self, out: &mut Vec<StateCell>) {
        let ballot = |tx: Ballot| Arg::Packed(ArgKind::Ballot, tx.bits());
        for stored in &self.shared.disk.stored {
            out.push(StateCell {
                group: text!("cell.registers", "Registers"),
                name: Arg::Packed(ArgKind::Key, stored.key.pack()),
                value: Arg::Packed(ArgKind::Value, stored.value.pack()),
                version: Some(Arg::Packed(ArgKind::Number, stored.version)),
                state: CellState::Settled,
            });
        }
        for known in &self.shared.disk.prepared {
            let stage = match known.stage {
                TransactionStage::Prepared => text!("stage.prepared", "prepared"),
                TransactionStage::PreCommitted => text!("stage.pre-committed", "pre-committed"),
            };
            out.push(StateCell {
                group: text!("cell.transactions", "Transactions"),
                name: ballot(known.id),
                value: Arg::Word(stage),
                version: None,
                state: CellState::Pending,
            });
            for key in known.keys.into_iter().flatten() {
                out.push(StateCell {
                    group: text!("cell.locks", "Locks"),
                    name: Arg::Packed(ArgKind::Key, key.pack()),
                    value: ballot(known.id),
                    version: None,
                    state: CellState::Pending,
                });
            }
        }
        for poll in &self.shared.disk.polls {
            for (manager, accepted, prepared) in &poll.accepted {
                out.push(StateCell {
                    group: text!("cell.votes", "Votes accepted"),
                    name: Arg::Packed(ArgKind::Node, manager.pack()),
                    value: Arg::Word(if *prepared {
                        text!("stage.prepared", "prepared")
                    } else {
                        text!("stage.aborted", "aborted")
                    }),
                    version: Some(ballot(*accepted)),
                    state: CellState::Pending,
                });
            }
        }
        if let Some((tx, commit)) = self.shared.last_outcome {
            let value = if commit {
                text!("stage.committed", "committed")
            } else {
                text!("stage.aborted", "aborted")
            };
            let state = if commit { CellState::Settled } else { CellState::Refused };
            out.push(StateCell {
                group: text!("cell.transactions", "Transactions"),
                name: ballot(tx),
                value: Arg::Word(value),
                version: None,
                state,
            });
        }
    }
}
