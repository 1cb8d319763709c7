//! The Paxos Commit acceptor, which replaces the coordinator as the store for the resource managers' votes.

use super::leader::Leader;
use super::messages::{Accepted, Lead, Nack, Promise, Propose};
use super::shared::SharedNodeState;
use super::{Durable, StepContext, Timer, TransactionInfo, Why, Write};
use crate::model::{Ballot, Durable as _, NodeId, NodeSet, Span, SpanRange};

/// The state that an acceptor loses in a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Acceptor {
    /// Votes of ballot 0 that the acceptor will accept together (Gray and Lamport §4.3: one write, one
    /// message).
    buffered_votes: Vec<BufferedVotes>,
    /// The known transactions whose outcomes are unknown, in the order in which they will be retried.
    undecided: Vec<(Ballot, TransactionInfo)>,
    /// The ID of the transaction for which the retry timer is running.
    retry_timer_tx: Option<Ballot>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct BufferedVotes {
    tx: Ballot,
    yes: NodeSet,
    no: NodeSet,
}

impl Acceptor {
    pub(super) fn boot(disk: &Durable) -> Self {
        let undecided = disk.polls.iter().map(|poll| (poll.tx, poll.deal)).collect();
        Self { buffered_votes: Vec::new(), undecided, retry_timer_tx: None }
    }

    pub(super) fn transaction_info(&self, tx: Ballot) -> Option<TransactionInfo> {
        self.undecided.iter().find(|(known, _)| *known == tx).map(|(_, deal)| *deal)
    }

    /// Adds a transaction to the undecided list, unless it is already there.
    pub(super) fn track_transaction(&mut self, tx: Ballot, deal: TransactionInfo) {
        if self.transaction_info(tx).is_none() {
            self.undecided.push((tx, deal));
        }
    }

    pub(super) fn forget_transaction(&mut self, tx: Ballot) {
        self.undecided.retain(|(known, _)| *known != tx);
        self.buffered_votes.retain(|held| held.tx != tx);
    }

    /// Returns the next transaction to retry and moves it to the back of the queue.
    pub(super) fn next_to_retry(&mut self) -> Option<(Ballot, TransactionInfo)> {
        self.retry_timer_tx = None;
        if !self.undecided.is_empty() {
            self.undecided.rotate_left(1);
        }
        self.undecided.last().copied()
    }

    fn buffer_votes(&mut self, tx: Ballot, yes: NodeSet, no: NodeSet) -> (NodeSet, NodeSet) {
        let place = self.buffered_votes.iter().position(|held| held.tx == tx).unwrap_or_else(|| {
            self.buffered_votes.push(BufferedVotes { tx, yes, no });
            self.buffered_votes.len() - 1
        });
        let held = &mut self.buffered_votes[place];
        (held.yes, held.no) = (held.yes.or(yes), held.no.or(no));
        (held.yes, held.no)
    }

    /// Starts the retry timer for the first undecided transaction, or cancels it if there is none.
    pub(super) fn update_retry_timer(&mut self, ctx: &mut StepContext<'_>, leader: &Leader) {
        let Some((tx, _)) = self.undecided.first().copied() else {
            if self.retry_timer_tx.take().is_some() {
                ctx.cancel_timer(Timer::Retry);
            }
            return;
        };
        if self.retry_timer_tx == Some(tx) {
            return;
        }
        self.retry_timer_tx = Some(tx);
        let SpanRange { least, most } = ctx.config.retry_interval;
        // The transaction's leader tries again first. The range grows with the number of failed tries.
        let range = match leader.failed_ballots(tx) {
            Some(lost) => SpanRange { least, most: Span(most.0 << lost.min(4)) },
            None => SpanRange { least: Span(least.0 + most.0), most: Span(3 * most.0) },
        };
        ctx.set_timer(Timer::Retry, range);
    }

    /// Handles a proposal of resource managers' votes (Paxos phase 2b). `own` is this node's leader role.
    pub(super) fn on_propose(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        own: &mut Leader,
        from: NodeId,
        proposal: Propose,
    ) {
        let Propose { tx, deal, ballot, leader, yes, no } = proposal;
        if let Some(commit) = shared.disk.outcomes.get(tx) {
            ctx.because(Why::AnswerOutcome { to: from, tx, commit });
            // The leader may wait for acceptances that will never come.
            let leads = NodeSet::only(leader).minus(NodeSet::only(shared.me));
            shared.send_decision(ctx, NodeSet::only(from).or(leads), tx, commit);
            return;
        }
        let promised = shared.disk.acceptor_record(tx).map_or(Ballot::ZERO, |poll| poll.promised);
        if ballot < promised {
            ctx.because(Why::RefuseAccept { tx, ballot, promised });
            if ballot != Ballot::ZERO {
                ctx.send(leader, Nack { tx, ballot, promised });
            }
            return;
        }
        self.track_transaction(tx, deal);
        if ballot == Ballot::ZERO {
            let (yes, no) = self.buffer_votes(tx, yes, no);
            if leader == shared.me && own.maybe_request_votes(ctx, from, tx, deal) {
                self.update_retry_timer(ctx, own);
            }
            if no.is_empty() && !deal.parties.minus(yes).is_empty() {
                let missing = deal.parties.minus(yes).len() as u32;
                ctx.because(Why::HoldVote { from, tx, missing });
            } else {
                Self::accept(shared, ctx, &Propose { yes, no, ..proposal });
            }
        } else {
            Self::accept(shared, ctx, &proposal);
        }
        self.update_retry_timer(ctx, own);
    }

    fn accept(shared: &mut SharedNodeState, ctx: &mut StepContext<'_>, proposal: &Propose) {
        let Propose { tx, deal, ballot, leader, yes, no } = *proposal;
        let write = Write::Accepted { tx, deal, ballot, yes, no };
        let before = shared.disk.acceptor_record(tx).map_or(&[] as &[_], |poll| &poll.accepted);
        let is_there = |node, prepared| before.contains(&(node, ballot, prepared));
        if yes.iter().all(|node| is_there(node, true)) && no.iter().all(|node| is_there(node, false)) {
            ctx.because(Why::AcceptAgain { tx, ballot });
        } else if ctx.config.decides_before_log_flaw {
            ctx.because(Why::AcceptUnlogged { tx, ballot });
            shared.disk.apply(&write);
        } else {
            ctx.persist(&mut shared.disk, write);
            ctx.because(Why::Accept { tx, ballot, yes: yes.len() as u32, no: no.len() as u32 });
        }
        let learners = if ctx.config.acceptors_notify_managers { deal.parties } else { NodeSet::EMPTY };
        let leads = if ctx.config.acceptors_notify_managers && ballot == Ballot::ZERO {
            NodeSet::EMPTY
        } else {
            NodeSet::only(leader)
        };
        ctx.broadcast(learners.or(leads), Accepted { tx, ballot, yes, no });
    }

    /// Handles a leader's prepare request (Paxos phase 1b).
    pub(super) fn on_paxos_prepare(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        leader: &Leader,
        from: NodeId,
        request: &Lead,
    ) {
        let Lead { tx, deal, ballot } = *request;
        if let Some(commit) = shared.disk.outcomes.get(tx) {
            ctx.because(Why::AnswerOutcome { to: from, tx, commit });
            shared.send_decision(ctx, NodeSet::only(from), tx, commit);
            return;
        }
        let promised = shared.disk.acceptor_record(tx).map_or(Ballot::ZERO, |poll| poll.promised);
        if ballot < promised {
            ctx.because(Why::RefusePrepare { tx, ballot, promised });
            ctx.send(from, Nack { tx, ballot, promised });
            return;
        }
        self.track_transaction(tx, deal);
        // The acceptor will no longer accept the votes of ballot 0 that it holds.
        self.buffered_votes.retain(|held| held.tx != tx);
        if ballot > promised {
            ctx.persist(&mut shared.disk, Write::Promised(tx, deal, ballot));
        }
        let accepted = shared.disk.acceptor_record(tx).map_or(Vec::new(), |poll| poll.accepted.clone());
        let accepted: Vec<_> = accepted.into_iter().filter(|(_, known, _)| *known < ballot).collect();
        ctx.because(Why::Promise { tx, ballot, votes: accepted.len() as u32 });
        ctx.send(from, Promise { tx, ballot, accepted });
        self.update_retry_timer(ctx, leader);
    }
}
