//! The Paxos Commit leader. In ballot 0, it asks all managers to vote. In higher ballots, it recovers their votes
//! and proposes *aborted* for any that are missing.

use super::acceptor::Acceptor;
use super::instances::{AcceptanceResult, VoteAcceptanceTallies};
use super::messages::{self, Accepted, Nack, Prepare, Promise, Propose};
use super::shared::SharedNodeState;
use super::{PREPARE, StepContext, TransactionInfo, Why, Write};
use crate::model::{Ballot, CompactSort, NodeId, NodeSet};
use crate::quorum::{Tally, VoteResult};

/// The transactions that a node leads. Losing this state in a crash is safe, because any acceptor can take over.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Leader {
    transactions: Vec<LeaderTransaction>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct LeaderTransaction {
    tx: Ballot,
    tx_info: TransactionInfo,
    ballot: Ballot,
    /// The highest ballot that the leader has heard of.
    highest_seen_ballot: Ballot,
    /// The number of failed ballots in a row.
    failed_ballots: u8,
    stage: BallotStage,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum BallotStage {
    /// Paxos phase 1, in which the leader collects promises.
    Preparing {
        promises: Tally,
        /// The highest-ballot vote that the promises report for each participant, as (resource manager, ballot,
        /// whether it voted yes).
        highest_accepted: Vec<(NodeId, Ballot, bool)>,
    },
    /// The leader counts acceptances, either in phase 2 or in ballot 0, where the managers propose.
    CountingAcceptances(VoteAcceptanceTallies),
}

impl Leader {
    pub(super) fn first_transaction(&self) -> Option<(Ballot, bool)> {
        self.transactions.first().map(|lead| (lead.tx, lead.ballot != Ballot::ZERO))
    }

    pub(super) fn first_transaction_tally(&self) -> Option<(Ballot, &Tally)> {
        let lead = self.transactions.first()?;
        match &lead.stage {
            BallotStage::Preparing { promises, .. } => Some((lead.tx, promises)),
            BallotStage::CountingAcceptances(instances) => {
                instances.smallest_tally().map(|tally| (lead.tx, tally))
            }
        }
    }

    /// Returns the participants of a transaction, if this node leads it.
    pub(super) fn participants(&self, tx: Ballot) -> Option<NodeSet> {
        self.transactions.iter().find(|lead| lead.tx == tx).map(|lead| lead.tx_info.parties)
    }

    /// The number of failed ballots for a transaction, if this node leads it.
    pub(super) fn failed_ballots(&self, tx: Ballot) -> Option<u8> {
        self.transactions.iter().find(|lead| lead.tx == tx).map(|lead| lead.failed_ballots)
    }

    pub(super) fn forget_transaction(&mut self, tx: Ballot) {
        self.transactions.retain(|lead| lead.tx != tx);
    }

    fn transaction_mut(&mut self, tx: Ballot, ballot: Ballot) -> Option<&mut LeaderTransaction> {
        self.transactions.iter_mut().find(|lead| lead.tx == tx && lead.ballot == ballot)
    }

    /// Starts ballot 0 when the initiating manager's vote arrives, by asking the other managers to vote. Returns
    /// whether this call started it.
    pub(super) fn maybe_request_votes(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        tx: Ballot,
        deal: TransactionInfo,
    ) -> bool {
        if from != tx.node() || self.failed_ballots(tx).is_some() {
            return false;
        }
        let stage = BallotStage::CountingAcceptances(VoteAcceptanceTallies::new(Ballot::ZERO, deal.parties));
        let ballot = Ballot::ZERO;
        self.transactions.push(LeaderTransaction {
            tx,
            tx_info: deal,
            ballot,
            highest_seen_ballot: ballot,
            failed_ballots: 0,
            stage,
        });
        ctx.because(Why::AskAll { tx, value: deal.command.op.value() });
        ctx.broadcast(deal.parties.minus(NodeSet::only(from)), Prepare { tx, deal });
        true
    }

    /// Takes over a transaction that has not finished in time by starting a new ballot.
    pub(super) fn take_over(
        &mut self,
        shared: &mut SharedNodeState,
        ctx: &mut StepContext<'_>,
        acceptor: &mut Acceptor,
    ) {
        let Some((tx, deal)) = acceptor.next_to_retry() else {
            ctx.because(Why::IgnoredRetry {});
            return;
        };
        shared.txs_with_suspected_failure.push(tx);
        let promised = shared.disk.acceptor_record(tx).map_or(Ballot::ZERO, |poll| poll.promised);
        let before = self.transactions.iter().find(|lead| lead.tx == tx);
        let highest_seen_ballot =
            before.map_or(promised, |lead| lead.highest_seen_ballot.max(lead.ballot).max(promised));
        let failed_ballots = before.map_or(0, |lead| lead.failed_ballots.saturating_add(1));
        let ballot = Ballot::new(highest_seen_ballot.round() + 1, shared.me);
        self.forget_transaction(tx);
        let stage = BallotStage::Preparing { promises: Tally::new(PREPARE), highest_accepted: Vec::new() };
        self.transactions.push(LeaderTransaction {
            tx,
            tx_info: deal,
            ballot,
            highest_seen_ballot,
            failed_ballots,
            stage,
        });
        // The ballot is on disk before any proposal in it, so that a restarted node does not propose in it
        // again.
        ctx.persist(&mut shared.disk, Write::Promised(tx, deal, ballot));
        ctx.because(Why::TakeOver { tx, ballot });
        ctx.broadcast(ctx.config.acceptors, messages::Lead { tx, deal, ballot });
        acceptor.update_retry_timer(ctx, self);
    }

    pub(super) fn on_promise(
        &mut self,
        shared: &SharedNodeState,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        promise: &Promise,
    ) {
        let Promise { tx, ballot, ref accepted } = *promise;
        let Some(lead) = self.transaction_mut(tx, ballot) else {
            ctx.because(Why::IgnoredPromise { from, tx, ballot });
            return;
        };
        let BallotStage::Preparing { promises, highest_accepted } = &mut lead.stage else {
            ctx.because(Why::IgnoredPromise { from, tx, ballot });
            return;
        };
        for (manager, known, prepared) in accepted {
            match highest_accepted.iter_mut().find(|(other, ..)| other == manager) {
                Some(best) if best.1 < *known => *best = (*manager, *known, *prepared),
                Some(_) => {}
                None => highest_accepted.push((*manager, *known, *prepared)),
            }
        }
        highest_accepted.compact_sort();
        if promises.record(&ctx.config.rule, from, true) != VoteResult::Won {
            ctx.because(Why::CountPromise { from, tx, ballot });
            return;
        }
        // P2c for each instance: propose the value that may be chosen, or *aborted* if no value can be
        // chosen.
        let yes: NodeSet = highest_accepted
            .iter()
            .filter(|(_, _, prepared)| *prepared)
            .map(|(manager, ..)| *manager)
            .collect();
        let (yes, no) = (yes.and(lead.tx_info.parties), lead.tx_info.parties.minus(yes));
        let free = lead.tx_info.parties.len() - highest_accepted.len().min(lead.tx_info.parties.len());
        let deal = lead.tx_info;
        lead.stage = BallotStage::CountingAcceptances(VoteAcceptanceTallies::new(ballot, deal.parties));
        ctx.because(Why::ProposeRest { tx, ballot, yes: yes.len() as u32, free: free as u32 });
        let leader = shared.me;
        ctx.broadcast(ctx.config.acceptors, Propose { tx, deal, ballot, leader, yes, no });
    }

    /// Counts an acceptance in a ballot that this node leads, and announces the outcome once it is chosen.
    pub(super) fn on_accepted(
        &mut self,
        shared: &SharedNodeState,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        answer: &Accepted,
    ) -> AcceptanceResult {
        let Accepted { tx, ballot, yes, no } = *answer;
        // If acceptors tell the managers themselves, the leader need not tell them again.
        let tells = !ctx.config.acceptors_notify_managers || ballot != Ballot::ZERO;
        let lead = self.transaction_mut(tx, ballot).filter(|_| tells);
        let Some(LeaderTransaction { tx_info, stage: BallotStage::CountingAcceptances(instances), .. }) =
            lead
        else {
            return AcceptanceResult::Ignored;
        };
        let Some(commit) = instances.record(&ctx.config.rule, from, yes, no) else {
            return AcceptanceResult::Pending;
        };
        ctx.because(if commit { Why::DecideCommit { tx } } else { Why::Chosen { tx, ballot } });
        // The outcome is chosen, and any later leader finds the same one. So it need not be written first.
        shared.broadcast_decision(ctx, tx_info.parties, tx, commit);
        AcceptanceResult::Chosen(commit)
    }

    pub(super) fn on_nack(&mut self, ctx: &mut StepContext<'_>, from: NodeId, nack: &Nack) {
        let Nack { tx, ballot, promised } = *nack;
        match self.transaction_mut(tx, ballot) {
            Some(lead) => {
                lead.highest_seen_ballot = lead.highest_seen_ballot.max(promised);
                ctx.because(Why::CountNack { from, tx, promised });
            }
            None => ctx.because(Why::IgnoredNack { from, tx, ballot }),
        }
    }
}
