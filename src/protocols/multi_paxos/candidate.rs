//! The candidate role, which runs phase 1 once for all slots.

use super::{MultiPaxos, Node, PREPARE, Prepare, Promise, Role, StepContext, Timer, Why, Write};
use crate::model::{Ballot, Entry, Index, NodeId};
use crate::quorum::{Tally, VoteResult};
use std::collections::BTreeMap;

/// The state of a candidate.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Candidate {
    /// The nodes that have promised.
    pub promises: Tally,
    /// For each slot, the entry to recover from the promises: one that is known to be chosen, or else the one
    /// accepted in the highest ballot.
    pub reports: BTreeMap<Index, Report>,
}

/// An entry that an acceptor reported for a slot in phase 1. The candidate keeps the report with the highest ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Report {
    /// Whether the sender knows the command to be chosen. Then its ballot need not be compared.
    pub chosen: bool,
    /// The command, and the ballot in which it was accepted.
    pub entry: Entry,
}

impl MultiPaxos {
    pub(super) fn on_election_timeout(&mut self, ctx: &mut StepContext<'_>) {
        ctx.set_timer(Timer::Election, ctx.config.set.election);
        let (promised, first) = (self.node.promised(), self.node.chosen_through + 1);
        if self.is_bound_by_lease(ctx, ctx.me) {
            ctx.because(Why::StayBound { promised });
            return;
        }
        let ballot = if let Role::Candidate(_) = self.role {
            // No node has answered with a higher ballot, so the candidate asks in the same ballot again.
            // Otherwise a node that can send but not receive would depose every leader, again and again, with
            // ever higher ballots.
            ctx.because(Why::PrepareAgain { ballot: promised, first });
            promised
        } else {
            let ballot = Ballot::new(promised.round().saturating_add(1), ctx.me);
            ctx.because(Why::Prepare { ballot, first });
            // The ballot is on disk before any other node hears of it, so that it is not used again after a
            // crash.
            ctx.persist(&mut self.node.durable, Write::Promised(ballot));
            ballot
        };
        self.role = Role::Candidate(Candidate { promises: Tally::new(PREPARE), reports: BTreeMap::new() });
        ctx.broadcast(ctx.config.others(ctx.me), Prepare { ballot, first });
        self.node.send_promise(ctx, ctx.me, first);
    }
}

impl Candidate {
    /// Counts a promise. Returns whether a quorum has promised.
    pub(super) fn on_promise(
        &mut self,
        node: &Node,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        promise: &Promise,
    ) -> bool {
        let Promise { ballot, first, chosen, ref slots } = *promise;
        if first > node.chosen_through + 1 {
            // The earlier slots are not in this promise: they arrive as a snapshot.
            ctx.because(Why::AwaitSnapshot { from, ballot, first });
            return false;
        }
        let mut reported = 0;
        for (slot, entry) in slots.as_slice().iter().filter(|(slot, _)| *slot > node.chosen_through) {
            let report = Report { chosen: *slot <= chosen, entry: *entry };
            let best = self.reports.entry(*slot).or_insert(report);
            if (report.chosen, entry.term) > (best.chosen, best.entry.term) {
                *best = report;
            }
            reported += 1;
        }
        let standing = self.promises.record(&ctx.config.rule, from, true);
        ctx.because(if reported == 0 {
            Why::CountPromise { from, ballot }
        } else {
            Why::CountReport { from, ballot, reported }
        });
        standing == VoteResult::Won
    }

    /// Counts a rejection by a node that is bound by a lease rather than a higher ballot. Returns whether a quorum
    /// has become impossible.
    pub(super) fn on_lease_rejection(
        &mut self,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        ballot: Ballot,
    ) -> bool {
        ctx.because(Why::CountBound { from, ballot });
        let lost = self.promises.record(&ctx.config.rule, from, false) == VoteResult::Lost;
        if lost {
            ctx.because(Why::AwaitLease { ballot });
        }
        lost
    }

    /// Discards the reports for slots that a snapshot covers, and resends `Prepare` to the nodes whose promises
    /// have not been counted.
    pub(super) fn on_snapshot(&mut self, node: &Node, ctx: &mut StepContext<'_>, index: Index) {
        let (ballot, first, counted) = (node.promised(), node.chosen_through + 1, self.promises.yes());
        self.reports = self.reports.split_off(&(index + 1));
        ctx.set_timer(Timer::Election, ctx.config.set.election);
        ctx.broadcast(ctx.config.others(ctx.me).minus(counted), Prepare { ballot, first });
    }
}
