//! Counts acceptances in Paxos Commit, which runs one Paxos instance for each manager's vote.

use super::ACCEPT;
use crate::model::{Ballot, NodeId, NodeSet};
use crate::quorum::{Rule, Tally};

/// Counts, for one ballot of Paxos Commit, which acceptors have accepted each resource manager's vote.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct VoteAcceptanceTallies {
    pub(super) ballot: Ballot,
    participants: NodeSet,
    /// The manager, whether its vote is *prepared*, and the acceptors that have accepted this vote.
    tallies: Vec<(NodeId, bool, Tally)>,
}

/// The result of handling an acceptor's `Accepted` message at a Paxos Commit leader or resource manager.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AcceptanceResult {
    /// The `Accepted` message was ignored, because the receiver is not tracking its transaction and ballot.
    Ignored,
    /// The acceptance is counted, and no outcome is chosen yet.
    Pending,
    /// The outcome has been chosen (true for commit, false for abort).
    Chosen(bool),
}

impl VoteAcceptanceTallies {
    pub(super) const fn new(ballot: Ballot, participants: NodeSet) -> Self {
        Self { ballot, participants, tallies: Vec::new() }
    }

    /// Records that an acceptor has accepted *prepared* for some managers and *aborted* for others. Returns
    /// the outcome of the transaction, once it is chosen.
    pub(super) fn record(
        &mut self,
        rule: &Rule,
        acceptor: NodeId,
        yes: NodeSet,
        no: NodeSet,
    ) -> Option<bool> {
        for (managers, prepared) in [(yes, true), (no, false)] {
            for manager in managers.and(self.participants).iter() {
                self.tally(manager, prepared).record(rule, acceptor, true);
            }
        }
        let chosen = |prepared| {
            let won = self.tallies.iter().filter(|(_, of, tally)| *of == prepared && tally.has_won(rule));
            won.map(|(manager, ..)| *manager).collect::<NodeSet>()
        };
        if !chosen(false).is_empty() {
            return Some(false);
        }
        self.participants.minus(chosen(true)).is_empty().then_some(true)
    }

    fn tally(&mut self, manager: NodeId, prepared: bool) -> &mut Tally {
        let place = self.tallies.iter().position(|(known, of, _)| (*known, *of) == (manager, prepared));
        let place = place.unwrap_or_else(|| {
            self.tallies.push((manager, prepared, Tally::new(ACCEPT)));
            self.tallies.len() - 1
        });
        &mut self.tallies[place].2
    }

    /// Returns the tally with the fewest acceptors, which the diagram shows as quorum progress.
    pub(super) fn smallest_tally(&self) -> Option<&Tally> {
        self.tallies.iter().map(|(.., tally)| tally).min_by_key(|tally| tally.yes().len())
    }
}
