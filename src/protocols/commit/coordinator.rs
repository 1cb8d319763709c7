//! The coordinator of 2PC and 3PC. It collects the resource managers' votes, logs its decision and announces the
//! outcome.

use super::config::CommitProtocolKind;
use super::durable::tx_as_request_id;
use super::messages::{Begin, PreCommit, Prepare};
use super::shared::SharedNodeState;
use super::{ALL, StepContext, Timer, TransactionInfo, Why, Write};
use crate::machines::Sessions;
use crate::model::{Ballot, Command, Durable as _, LocalTime, NodeId, NodeSet};
use crate::quorum::{Tally, VoteResult};

/// The state that a coordinator loses in a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Coordinator {
    /// The undecided transactions, oldest first.
    undecided: Vec<UndecidedTransaction>,
    /// The transactions that the coordinator has begun or reported as aborted since it last started. A late or
    /// duplicate message does not reopen them.
    seen_transactions: Sessions,
    /// The logged commits, each with the managers that have acknowledged it.
    unacked_commits: Vec<UnackedCommit>,
    /// When the oldest unanswered request was sent. The retry timer is measured from this time.
    retry_timer_start: Option<LocalTime>,
}

/// A commit that not all managers have acknowledged.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct UnackedCommit {
    tx: Ballot,
    acked: NodeSet,
    /// When the coordinator last sent the commit decision.
    last_sent_at: LocalTime,
}

/// The coordinator's state for an undecided transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct UndecidedTransaction {
    tx: Ballot,
    tx_info: TransactionInfo,
    /// The votes, or the acknowledgements during the pre-commit phase.
    tally: Tally,
    /// Whether all managers have voted yes and the pre-commit phase has begun.
    precommitting: bool,
    /// Whether this node has taken over the transaction from its original coordinator.
    is_takeover: bool,
    /// When the coordinator sent the current phase's request.
    phase_started_at: LocalTime,
}

/// A coordinator's decision that has not been announced yet. In 3PC, the node applies the outcome locally before
/// passing it to [`Coordinator::announce`].
#[derive(Clone, Copy, Debug)]
pub(super) struct UnannouncedDecision {
    pub(super) tx: Ballot,
    pub(super) commit: bool,
    /// The resource managers that must be told the decision.
    recipients: NodeSet,
}

impl Coordinator {
    pub(super) fn undecided_count(&self) -> u32 {
        self.undecided.len() as u32
    }

    pub(super) fn first_transaction(&self) -> Option<(Ballot, bool)> {
        self.undecided.first().map(|open| (open.tx, open.is_takeover))
    }

    pub(super) fn transaction_info(&self, tx: Ballot) -> Option<TransactionInfo> {
        self.undecided.iter().find(|open| open.tx == tx).map(|open| open.tx_info)
    }

    pub(super) fn oldest_transaction_tally(&self) -> Option<(Ballot, &Tally)> {
        self.undecided.first().map(|open| (open.tx, &open.tally))
    }

    pub(super) fn forget_transaction(&mut self, tx: Ballot) {
        self.undecided.retain(|open| open.tx != tx);
    }

    fn undecided_index(&self, tx: Ballot) -> Option<usize> {
        self.undecided.iter().position(|open| open.tx == tx)
    }

    /// Returns the index of the transaction that has waited longest for replies, and when its wait began.
    fn longest_waiting(&self) -> Option<(usize, LocalTime)> {
        let since = self.undecided.iter().enumerate().map(|(place, open)| (place, open.phase_started_at));
        since.min_by_key(|(_, since)| *since)
    }

    pub(super) fn on_begin(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        request: &Begin,
    ) -> Option<UnannouncedDecision> {
        let Begin { tx, deal, era } = *request;
        let is_two_phase = ctx.config.kind == CommitProtocolKind::TwoPhase;
        let logged = shared.disk.commits.iter().any(|(known, _)| *known == tx);
        if let Some(commit) = shared.disk.outcomes.get(tx).or(logged.then_some(true)) {
            ctx.because(Why::AnswerOutcome { to: from, tx, commit });
            shared.send_decision(ctx, NodeSet::only(from), tx, commit);
        } else if self.undecided_index(tx).is_some() {
            ctx.because(Why::IgnoredBegin { from, tx });
        } else if is_two_phase
            && (era != shared.disk.era || self.seen_transactions.contains(tx_as_request_id(tx)))
        {
            // The coordinator may have begun the transaction before a crash, and then said that it is
            // aborted.
            self.reply_presumed_abort(shared, ctx, from, tx);
        } else {
            // The message counts as a vote only if it cannot be an old one.
            let votes = era == shared.disk.era && self.seen_transactions.insert(tx_as_request_id(tx));
            let mut tally = Tally::new(ALL);
            // Nodes that take no part in the transaction count as yes.
            for node in non_participants(ctx, deal).iter() {
                tally.record(&ctx.config.rule, node, true);
            }
            let (precommitting, is_takeover, phase_started_at) = (false, false, ctx.now);
            self.undecided.push(UndecidedTransaction {
                tx,
                tx_info: deal,
                tally,
                precommitting,
                is_takeover,
                phase_started_at,
            });
            ctx.because(Why::AskAll { tx, value: deal.command.op.value() });
            self.update_retry_timer(ctx);
            let asked = if votes { deal.parties.minus(NodeSet::only(from)) } else { deal.parties };
            ctx.broadcast(asked, Prepare { tx, deal });
            if votes {
                return self.on_vote(shared, ctx, from, tx, true);
            }
        }
        None
    }

    pub(super) fn on_vote(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        tx: Ballot,
        yes: bool,
    ) -> Option<UnannouncedDecision> {
        let Some(place) = self.undecided_index(tx) else {
            let logged = shared.disk.commits.iter().any(|(known, _)| *known == tx);
            match shared.disk.outcomes.get(tx).or(logged.then_some(true)) {
                Some(commit) if yes => {
                    ctx.because(Why::AnswerOutcome { to: from, tx, commit });
                    shared.send_decision(ctx, NodeSet::only(from), tx, commit);
                }
                None if yes && ctx.config.kind == CommitProtocolKind::TwoPhase => {
                    self.reply_presumed_abort(shared, ctx, from, tx)
                }
                Some(_) | None => ctx.because(Why::IgnoredVote { from, tx }),
            }
            return None;
        };
        let open = &mut self.undecided[place];
        if open.precommitting {
            ctx.because(Why::IgnoredVote { from, tx });
            return None;
        }
        let (standing, deal) = (open.tally.record(&ctx.config.rule, from, yes), open.tx_info);
        match standing {
            VoteResult::Won if ctx.config.kind == CommitProtocolKind::TwoPhase => {
                ctx.because(Why::DecideCommit { tx });
                return Some(self.commit(shared, ctx, tx, deal));
            }
            VoteResult::Won => {
                ctx.because(Why::PreCommitAll { tx });
                self.precommit_all(ctx, place);
            }
            VoteResult::Lost => {
                ctx.because(Why::DecideAbort { from, tx });
                return Some(self.abort(shared, ctx, place));
            }
            VoteResult::Pending if yes => ctx.because(Why::CountYes { from, tx }),
            VoteResult::Pending => ctx.because(Why::IgnoredVote { from, tx }),
        }
        None
    }

    /// Starts 3PC's pre-commit phase, so that no node commits before every node knows that all have voted yes.
    fn precommit_all(&mut self, ctx: &mut StepContext<'_>, place: usize) {
        let open = &mut self.undecided[place];
        let (tx, deal) = (open.tx, open.tx_info);
        (open.precommitting, open.phase_started_at) = (true, ctx.now);
        open.tally = Tally::new(ALL);
        for node in non_participants(ctx, deal).iter() {
            open.tally.record(&ctx.config.rule, node, true);
        }
        self.update_retry_timer(ctx);
        ctx.broadcast(deal.parties, PreCommit { tx });
    }

    pub(super) fn on_preack(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        tx: Ballot,
    ) -> Option<UnannouncedDecision> {
        let open = self.undecided_index(tx).map(|place| &mut self.undecided[place]);
        let Some(open) = open.filter(|open| open.precommitting) else {
            ctx.because(Why::IgnoredVote { from, tx });
            return None;
        };
        match open.tally.record(&ctx.config.rule, from, true) {
            VoteResult::Won => {
                let deal = open.tx_info;
                ctx.because(Why::DecideCommit { tx });
                return Some(self.commit(shared, ctx, tx, deal));
            }
            VoteResult::Pending | VoteResult::Lost => ctx.because(Why::CountAck { from, tx }),
        }
        None
    }

    /// Decides to commit a transaction. The decision is persisted before any other node learns of it.
    fn commit(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        tx: Ballot,
        deal: TransactionInfo,
    ) -> UnannouncedDecision {
        if ctx.config.kind == CommitProtocolKind::TwoPhase {
            if ctx.config.decides_before_log_flaw {
                ctx.because(Why::CommitUnlogged { tx });
                shared.disk.apply(&Write::Committed(tx, deal));
            } else {
                ctx.persist(&mut shared.disk, Write::Committed(tx, deal));
            }
            self.unacked_commits.push(UnackedCommit { tx, acked: NodeSet::EMPTY, last_sent_at: ctx.now });
            shared.last_outcome = Some((tx, true));
            ctx.decide(tx.slot(ctx.config.rule.nodes()), deal.command);
        }
        UnannouncedDecision { tx, commit: true, recipients: deal.parties }
    }

    /// Decides to abort a transaction. 2PC does not log aborts, because a missing record implies an abort.
    fn abort(
        &self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        place: usize,
    ) -> UnannouncedDecision {
        let UndecidedTransaction { tx, tx_info, ref tally, .. } = self.undecided[place];
        let told = tx_info.parties.minus(tally.no());
        if ctx.config.kind == CommitProtocolKind::TwoPhase {
            shared.last_outcome = Some((tx, false));
            ctx.decide(tx.slot(ctx.config.rule.nodes()), Command::NOOP);
        }
        UnannouncedDecision { tx, commit: false, recipients: told }
    }

    /// Sends the outcome to the managers and removes the transaction from the undecided list.
    pub(super) fn announce(
        &mut self,
        shared: &SharedNodeState,
        ctx: &mut StepContext<'_>,
        decided: UnannouncedDecision,
    ) {
        let UnannouncedDecision { tx, commit, recipients } = decided;
        self.forget_transaction(tx);
        self.update_retry_timer(ctx);
        shared.send_decision(ctx, recipients, tx, commit);
    }

    /// Answers that a transaction is aborted, because it is not in the log. (Mohan, Lindsay, Obermarck §3.1)
    pub(super) fn reply_presumed_abort(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        tx: Ballot,
    ) {
        shared.txs_with_suspected_failure.push(tx);
        self.seen_transactions.insert(tx_as_request_id(tx));
        ctx.because(Why::PresumeAbort { to: from, tx });
        shared.send_decision(ctx, NodeSet::only(from), tx, false);
    }

    pub(super) fn on_ack(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        tx: Ballot,
    ) {
        let logged = shared.disk.commits.iter().find(|(known, _)| *known == tx);
        let told = self.unacked_commits.iter_mut().find(|told| told.tx == tx);
        let (Some((_, deal)), Some(told)) = (logged, told) else {
            ctx.because(Why::IgnoredAck { from, tx });
            return;
        };
        told.acked.insert(from);
        if deal.parties.minus(told.acked).is_empty() {
            self.unacked_commits.retain(|told| told.tx != tx);
            ctx.because(Why::Forget { tx });
            ctx.persist(&mut shared.disk, Write::Forgot(tx));
            self.update_retry_timer(ctx);
        } else {
            ctx.because(Why::CountDone { from, tx });
        }
    }

    /// Resends all logged commits after a restart, because the acknowledgements were lost in the crash.
    pub(super) fn recover_logged_commits(&mut self, shared: &SharedNodeState, ctx: &mut StepContext<'_>) {
        let commits = shared.disk.commits.iter();
        let told =
            commits.map(|(tx, _)| UnackedCommit { tx: *tx, acked: NodeSet::EMPTY, last_sent_at: ctx.now });
        self.unacked_commits = told.collect();
        self.resend_commits(shared, ctx, ctx.now);
    }

    /// Resends the commits last sent at or before `cutoff` to the managers that have not acknowledged them.
    fn resend_commits(&mut self, shared: &SharedNodeState, ctx: &mut StepContext<'_>, cutoff: LocalTime) {
        let late = self.unacked_commits.iter_mut().filter(|told| told.last_sent_at <= cutoff);
        let late = late.map(|told| {
            told.last_sent_at = ctx.now;
            (told.tx, told.acked)
        });
        for (tx, acked) in late.collect::<Vec<_>>() {
            let logged = shared.disk.commits.iter().find(|(known, _)| *known == tx);
            let parties = logged.map_or(NodeSet::EMPTY, |(_, deal)| deal.parties);
            shared.send_decision(ctx, parties.minus(acked), tx, true);
        }
        self.update_retry_timer(ctx);
    }

    /// Sets the retry timer for the transaction that has waited longest. Newer transactions do not restart it.
    pub(super) fn update_retry_timer(&mut self, ctx: &mut StepContext<'_>) {
        let told = self.unacked_commits.iter().map(|told| told.last_sent_at).min();
        let open = self.longest_waiting().map(|(_, since)| since);
        let since = open.into_iter().chain(told).min();
        if since == self.retry_timer_start {
            return;
        }
        self.retry_timer_start = since;
        match since {
            Some(since) => ctx.set_timer(Timer::Retry, ctx.config.retry_interval.left_after(ctx.now - since)),
            None => ctx.cancel_timer(Timer::Retry),
        }
    }

    pub(super) fn on_retry(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
    ) -> Option<UnannouncedDecision> {
        self.retry_timer_start = None;
        let told = self.unacked_commits.iter().map(|told| told.last_sent_at).min();
        let open = self.longest_waiting().filter(|(_, since)| told.is_none_or(|told| *since <= told));
        match (open, told) {
            (Some((place, _)), _) => {
                let UndecidedTransaction { tx, tx_info, precommitting, .. } = self.undecided[place];
                shared.txs_with_suspected_failure.push(tx);
                return Some(if precommitting {
                    // Managers that have not answered must have failed; the others know that all have voted
                    // yes.
                    ctx.because(Why::CommitWithout { tx });
                    self.commit(shared, ctx, tx, tx_info)
                } else {
                    ctx.because(Why::GiveUp { tx });
                    self.abort(shared, ctx, place)
                });
            }
            (None, Some(cutoff)) => {
                ctx.because(Why::TellAgain { open: shared.disk.commits.len() as u32 });
                self.resend_commits(shared, ctx, cutoff);
            }
            (None, None) => ctx.because(Why::IgnoredRetry {}),
        }
        None
    }

    /// Yields to a node that is taking over from this slow 3PC coordinator. Aborts the transaction unless
    /// pre-commit has begun.
    pub(super) fn yield_to_takeover(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        tx: Ballot,
    ) -> Option<UnannouncedDecision> {
        let place = self.undecided_index(tx);
        if let Some(place) = place.filter(|place| !self.undecided[*place].precommitting) {
            shared.txs_with_suspected_failure.push(tx);
            ctx.because(Why::GiveUp { tx });
            return Some(self.abort(shared, ctx, place));
        }
        None
    }

    /// Takes over as the 3PC coordinator of a transaction, starting at the pre-commit phase.
    pub(super) fn take_over_at_precommit(
        &mut self,
        ctx: &mut StepContext<'_>,
        tx: Ballot,
        tx_info: TransactionInfo,
    ) {
        self.forget_transaction(tx);
        let tally = Tally::new(ALL);
        let (precommitting, is_takeover, phase_started_at) = (false, true, ctx.now);
        self.undecided.insert(
            0,
            UndecidedTransaction { tx, tx_info, tally, precommitting, is_takeover, phase_started_at },
        );
        self.precommit_all(ctx, 0);
    }
}

/// Returns the nodes that do not take part in a transaction, and whose votes are therefore not needed.
fn non_participants(ctx: &StepContext<'_>, deal: TransactionInfo) -> NodeSet {
    NodeSet::full(ctx.config.rule.nodes()).minus(deal.parties)
}
