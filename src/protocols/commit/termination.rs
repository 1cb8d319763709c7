//! 3PC's termination protocol, which finishes a transaction whose coordinator is unresponsive (Skeen §6).
//!
//! The managers take over in a fixed order, with longer timeouts for later managers. The manager that takes over
//! asks all the others for their states and waits for replies. It commits if any node has committed or
//! pre-committed, and aborts otherwise. This relies on timing, because it is correct only if a node that does not
//! reply has stopped permanently.

use super::coordinator::Coordinator;
use super::manager::ResourceManager;
use super::messages::{self, Inquire, PreAck, State};
use super::shared::SharedNodeState;
use super::{Durable, ParticipantState, StepContext, TransactionInfo, Why, Write};
use crate::model::{Ballot, CompactSort, LocalTime, NodeId, Span, Transaction, TransactionStage};

/// A node's state in 3PC's termination protocol.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Termination {
    /// When the node last heard of each transaction.
    last_heard_at: Vec<(Ballot, LocalTime)>,
    /// Transactions that were in doubt when the node restarted. It may have missed messages about them, and
    /// ends them only if all the others answer.
    in_doubt_at_restart: Vec<Ballot>,
    /// The pending state queries for the transactions that this node is taking over.
    state_queries: Vec<StateQuery>,
}

/// A query for the other nodes' states in a transaction, with the replies so far.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct StateQuery {
    tx: Ballot,
    sent_at: LocalTime,
    answers: Vec<(NodeId, ParticipantState)>,
}

/// How a manager that has taken over from the coordinator finishes a transaction.
#[derive(Clone, Copy, Debug)]
pub(super) enum TerminationDecision {
    /// The outcome is decided (`true` for commit) and can be announced immediately.
    Decided(bool),
    /// All managers have voted yes. This node continues as the coordinator from the pre-commit phase.
    ResumeAtPreCommit,
}

impl Termination {
    pub(super) fn boot(disk: &Durable, now: LocalTime) -> Self {
        let in_doubt_at_restart: Vec<Ballot> = disk.prepared.iter().map(|known| known.id).collect();
        Self {
            last_heard_at: in_doubt_at_restart.iter().map(|tx| (*tx, now)).collect(),
            in_doubt_at_restart,
            state_queries: Vec::new(),
        }
    }

    /// Records when the node last heard about a transaction.
    pub(super) fn record_activity(&mut self, tx: Ballot, now: LocalTime) {
        self.last_heard_at.retain(|(known, _)| *known != tx);
        self.last_heard_at.push((tx, now));
    }

    pub(super) fn forget_transaction(&mut self, tx: Ballot) {
        self.last_heard_at.retain(|(known, _)| *known != tx);
        self.in_doubt_at_restart.retain(|known| *known != tx);
        self.state_queries.retain(|poll| poll.tx != tx);
    }

    pub(super) fn is_taking_over(&self, tx: Ballot) -> bool {
        self.state_queries.iter().any(|poll| poll.tx == tx)
    }

    fn time_since_last_heard(&self, tx: Ballot, now: LocalTime) -> Span {
        let heard = self.last_heard_at.iter().find(|(known, _)| *known == tx);
        heard.map_or(Span(0), |(_, at)| now - *at)
    }

    pub(super) fn on_precommit(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        tx: Ballot,
    ) {
        let Some(stage) = shared.disk.in_doubt(tx).map(|known| known.stage) else {
            match shared.disk.outcomes.get(tx) {
                Some(commit) => {
                    ctx.because(Why::AnswerOutcome { to: from, tx, commit });
                    ctx.send(from, State { tx, stage: ParticipantState::Over(commit) });
                }
                None => ctx.because(Why::IgnoredPreCommit { from, tx }),
            }
            return;
        };
        self.record_activity(tx, ctx.now);
        match stage {
            TransactionStage::Prepared => {
                ctx.persist(&mut shared.disk, Write::PreCommitted(tx));
                ctx.because(Why::PreCommit { from, tx });
            }
            TransactionStage::PreCommitted => ctx.because(Why::RepeatAck { from, tx }),
        }
        ctx.send(from, PreAck { tx });
    }

    /// Handles the in-doubt timeout for one transaction. The manager asks for the outcome, or takes over if it has
    /// waited long enough for its rank. `open` is the number of transactions that were in doubt when the timer
    /// fired.
    pub(super) fn on_doubt_timer(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        manager: &ResourceManager,
        known: &Transaction,
        open: u32,
    ) -> Option<TerminationDecision> {
        let (tx, deal) = (known.id, TransactionInfo::from(*known));
        let rank = known.parties.iter().take_while(|node| *node != shared.me).count() as u64;
        let silence = self.time_since_last_heard(tx, ctx.now);
        // Each rank waits three more timeouts, so that the previous manager has time to send its query, collect
        // replies and announce the outcome.
        let patience = Span(ctx.config.in_doubt_timeout.most.0.saturating_mul(1 + 3 * rank));
        let others = shared.transaction_peers(deal);
        if let Some(place) = self.state_queries.iter().position(|poll| poll.tx == tx) {
            if ctx.now - self.state_queries[place].sent_at >= ctx.config.in_doubt_timeout.least {
                let poll = self.state_queries.remove(place);
                return self.decide_from_states(shared, ctx, known, &poll);
            }
            ctx.because(Why::NotYet { tx });
        } else if silence >= patience {
            shared.txs_with_suspected_failure.push(tx);
            ctx.because(Why::StandIn { tx, silence: (silence.0 / 1_000) as u32 });
            self.state_queries.push(StateQuery { tx, sent_at: ctx.now, answers: Vec::new() });
            ctx.broadcast(others, messages::Poll { tx });
        } else {
            ctx.because(Why::InDoubt { tx, open });
            ctx.broadcast(others, Inquire { tx, deal });
            // The first message may be lost. It is sent again to the same node: if two nodes coordinated
            // one transaction, neither would know what the other has told.
            if known.mine && known.stage == TransactionStage::Prepared {
                let leader = manager.leader();
                if ctx.config.asks_another && leader != deal.coordinator {
                    ctx.because(Why::AskAnother { tx, leader, coordinator: deal.coordinator });
                    manager.ask_for_commit(shared, ctx, leader, tx, deal);
                } else {
                    manager.ask_for_commit(shared, ctx, deal.coordinator, tx, deal);
                }
            }
        }
        None
    }

    /// Decides a transaction from the reported states, once the wait for replies has ended.
    fn decide_from_states(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        known: &Transaction,
        poll: &StateQuery,
    ) -> Option<TerminationDecision> {
        let tx = known.id;
        let deal = TransactionInfo::from(*known);
        let over = poll.answers.iter().find_map(|(_, stage)| match stage {
            ParticipantState::Over(commit) => Some(*commit),
            ParticipantState::Waiting | ParticipantState::PreCommitted => None,
        });
        let mine = known.stage == TransactionStage::PreCommitted;
        let precommitted =
            mine || poll.answers.iter().any(|(_, stage)| *stage == ParticipantState::PreCommitted);
        let heard = poll.answers.len() as u32;
        let all = poll.answers.len() == shared.transaction_peers(deal).len();
        shared.txs_with_suspected_failure.push(tx);
        match over {
            Some(commit) => {
                ctx.because(Why::EndAsOne { tx, commit });
                Some(TerminationDecision::Decided(commit))
            }
            // This node was down: nodes that do not answer may have ended the transaction meanwhile.
            None if self.in_doubt_at_restart.contains(&tx) && !all => {
                ctx.because(Why::WasAway { tx, heard });
                self.record_activity(tx, ctx.now);
                None
            }
            None if precommitted => {
                ctx.because(Why::EndByCommit { tx, heard });
                Some(TerminationDecision::ResumeAtPreCommit)
            }
            None => {
                ctx.because(Why::EndByAbort { tx, heard });
                Some(TerminationDecision::Decided(false))
            }
        }
    }

    pub(super) fn on_state_query(
        &mut self,
        shared: &SharedNodeState,
        ctx: &mut StepContext<'_>,
        coordinator: &Coordinator,
        from: NodeId,
        tx: Ballot,
    ) {
        let stage = match (shared.disk.outcomes.get(tx), shared.disk.in_doubt(tx)) {
            (Some(commit), _) => ParticipantState::Over(commit),
            (None, Some(known)) if known.stage == TransactionStage::PreCommitted => {
                ParticipantState::PreCommitted
            }
            (None, _) if coordinator.transaction_info(tx).is_some() => ParticipantState::PreCommitted,
            (None, _) => ParticipantState::Waiting,
        };
        if shared.disk.in_doubt(tx).is_some() {
            self.record_activity(tx, ctx.now);
        }
        ctx.because(Why::TellState { to: from, tx });
        ctx.send(from, State { tx, stage });
    }

    pub(super) fn on_state_reply(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        tx: Ballot,
        stage: ParticipantState,
    ) {
        let Some(poll) = self.state_queries.iter_mut().find(|poll| poll.tx == tx) else {
            ctx.because(Why::IgnoredState { from, tx });
            return;
        };
        poll.answers.retain(|(node, _)| *node != from);
        poll.answers.push((from, stage));
        poll.answers.compact_sort_by_key(|(node, _)| *node);
        ctx.because(Why::CountState { from, tx });
    }
}
