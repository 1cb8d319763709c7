//! The Paxos Commit leader. In ballot 0, it asks all managers to vote. In higher ballots, it recovers their votes
//! and proposes *aborted* for any that are missing.

use super::acceptor::Acceptor;
use super::instances::{Count, Instances};
use super::messages::{self, Accepted, Nack, Prepare, Promise, Propose};
use super::site::Site;
use super::{Deal, PREPARE, Turn, Why, Write};
use crate::model::{Ballot, NodeId, NodeSet};
use crate::quorum::{Standing, Tally};

/// The transactions that a node leads. Losing this state in a crash is safe, because any acceptor can take over.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Leader {
    leads: Vec<Lead>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Lead {
    tx: Ballot,
    deal: Deal,
    ballot: Ballot,
    /// The highest ballot that the leader has heard of.
    heard: Ballot,
    /// The number of failed ballots in a row.
    lost: u8,
    stage: Stage,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Stage {
    /// Paxos phase 1, in which the leader collects promises.
    Preparing {
        promises: Tally,
        /// The highest-ballot vote that the promises report for each participant, as (resource manager, ballot,
        /// whether it voted yes).
        highest: Vec<(NodeId, Ballot, bool)>,
    },
    /// The leader counts acceptances, either in phase 2 or in ballot 0, where the managers propose.
    Counting(Instances),
}

impl Leader {
    pub(super) fn first(&self) -> Option<(Ballot, bool)> {
        self.leads.first().map(|lead| (lead.tx, lead.ballot != Ballot::ZERO))
    }

    pub(super) fn gathering(&self) -> Option<(Ballot, &Tally)> {
        let lead = self.leads.first()?;
        match &lead.stage {
            Stage::Preparing { promises, .. } => Some((lead.tx, promises)),
            Stage::Counting(instances) => instances.lacking().map(|tally| (lead.tx, tally)),
        }
    }

    /// Returns the participants of a transaction, if this node leads it.
    pub(super) fn parties(&self, tx: Ballot) -> Option<NodeSet> {
        self.leads.iter().find(|lead| lead.tx == tx).map(|lead| lead.deal.parties)
    }

    /// The number of failed ballots for a transaction, if this node leads it.
    pub(super) fn lost(&self, tx: Ballot) -> Option<u8> {
        self.leads.iter().find(|lead| lead.tx == tx).map(|lead| lead.lost)
    }

    pub(super) fn forget(&mut self, tx: Ballot) {
        self.leads.retain(|lead| lead.tx != tx);
    }

    fn of(&mut self, tx: Ballot, ballot: Ballot) -> Option<&mut Lead> {
        self.leads.iter_mut().find(|lead| lead.tx == tx && lead.ballot == ballot)
    }

    /// Starts ballot 0 when the initiating manager's vote arrives, by asking the other managers to vote. Returns
    /// whether this call started it.
    pub(super) fn lead_votes(&mut self, turn: &mut Turn<'_>, from: NodeId, tx: Ballot, deal: Deal) -> bool {
        if from != tx.node() || self.lost(tx).is_some() {
            return false;
        }
        let stage = Stage::Counting(Instances::new(Ballot::ZERO, deal.parties));
        let ballot = Ballot::ZERO;
        self.leads.push(Lead { tx, deal, ballot, heard: ballot, lost: 0, stage });
        turn.because(Why::AskAll { tx, value: deal.command.op.value() });
        turn.tell(deal.parties.minus(NodeSet::only(from)), Prepare { tx, deal });
        true
    }

    /// Takes over a transaction that has not finished in time by starting a new ballot.
    pub(super) fn take_over(&mut self, site: &mut Site, turn: &mut Turn<'_>, acceptor: &mut Acceptor) {
        let Some((tx, deal)) = acceptor.turn() else {
            turn.because(Why::IgnoredRetry {});
            return;
        };
        site.suspected.push(tx);
        let promised = site.disk.poll(tx).map_or(Ballot::ZERO, |poll| poll.promised);
        let before = self.leads.iter().find(|lead| lead.tx == tx);
        let heard = before.map_or(promised, |lead| lead.heard.max(lead.ballot).max(promised));
        let lost = before.map_or(0, |lead| lead.lost.saturating_add(1));
        let ballot = Ballot::new(heard.round() + 1, site.me);
        self.forget(tx);
        let stage = Stage::Preparing { promises: Tally::new(PREPARE), highest: Vec::new() };
        self.leads.push(Lead { tx, deal, ballot, heard, lost, stage });
        // The ballot is on disk before any proposal in it, so that a restarted node does not propose in it
        // again.
        turn.persist(&mut site.disk, Write::Promised(tx, deal, ballot));
        turn.because(Why::TakeOver { tx, ballot });
        turn.tell(turn.config.acceptors, messages::Lead { tx, deal, ballot });
        acceptor.watch(turn, self);
    }

    pub(super) fn on_promise(&mut self, site: &Site, turn: &mut Turn<'_>, from: NodeId, promise: &Promise) {
        let Promise { tx, ballot, ref accepted } = *promise;
        let Some(lead) = self.of(tx, ballot) else {
            turn.because(Why::IgnoredPromise { from, tx, ballot });
            return;
        };
        let Stage::Preparing { promises, highest } = &mut lead.stage else {
            turn.because(Why::IgnoredPromise { from, tx, ballot });
            return;
        };
        for (manager, known, prepared) in accepted {
            match highest.iter_mut().find(|(other, ..)| other == manager) {
                Some(best) if best.1 < *known => *best = (*manager, *known, *prepared),
                Some(_) => {}
                None => highest.push((*manager, *known, *prepared)),
            }
        }
        highest.sort_unstable();
        if promises.record(&turn.config.rule, from, true) != Standing::Won {
            turn.because(Why::CountPromise { from, tx, ballot });
            return;
        }
        // P2c for each instance: propose the value that may be chosen, or *aborted* if no value can be
        // chosen.
        let yes: NodeSet =
            highest.iter().filter(|(_, _, prepared)| *prepared).map(|(manager, ..)| *manager).collect();
        let (yes, no) = (yes.and(lead.deal.parties), lead.deal.parties.minus(yes));
        let free = lead.deal.parties.len() - highest.len().min(lead.deal.parties.len());
        let deal = lead.deal;
        lead.stage = Stage::Counting(Instances::new(ballot, deal.parties));
        turn.because(Why::ProposeRest { tx, ballot, yes: yes.len() as u32, free: free as u32 });
        let leader = site.me;
        turn.tell(turn.config.acceptors, Propose { tx, deal, ballot, leader, yes, no });
    }

    /// Counts an acceptance in a ballot that this node leads, and announces the outcome once it is chosen.
    pub(super) fn on_accepted(
        &mut self,
        site: &Site,
        turn: &mut Turn<'_>,
        from: NodeId,
        answer: &Accepted,
    ) -> Count {
        let Accepted { tx, ballot, yes, no } = *answer;
        // If acceptors tell the managers themselves, the leader need not tell them again.
        let tells = !turn.config.faster || ballot != Ballot::ZERO;
        let lead = self.of(tx, ballot).filter(|_| tells);
        let Some(Lead { deal, stage: Stage::Counting(instances), .. }) = lead else { return Count::Ignored };
        let Some(commit) = instances.record(&turn.config.rule, from, yes, no) else { return Count::Pending };
        turn.because(if commit { Why::DecideCommit { tx } } else { Why::Chosen { tx, ballot } });
        // The outcome is chosen, and any later leader finds the same one. So it need not be written first.
        site.tell_all(turn, deal.parties, tx, commit);
        Count::Chosen(commit)
    }

    pub(super) fn on_nack(&mut self, turn: &mut Turn<'_>, from: NodeId, nack: &Nack) {
        let Nack { tx, ballot, promised } = *nack;
        match self.of(tx, ballot) {
            Some(lead) => {
                lead.heard = lead.heard.max(promised);
                turn.because(Why::CountNack { from, tx, promised });
            }
            None => turn.because(Why::IgnoredNack { from, tx, ballot }),
        }
    }
}
