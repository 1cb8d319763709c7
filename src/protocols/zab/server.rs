//! The state that a server has in every role, with its methods.

use super::{Durable, ElectionState, Notification, StepContext, Vote, Why, Write};
use crate::machines::Machine;
use crate::model::{Index, NodeId, NodeSet, RequestId};
use std::collections::BTreeSet;

/// The state that a server has in every role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Server {
    pub(super) me: NodeId,
    /// Whether the server has zero weight, and therefore receives transactions without voting.
    pub(super) is_observer: bool,
    pub(super) durable: Durable,
    /// The server's latest election round, which ZooKeeper calls the logical clock.
    pub(super) election_round: u32,
    /// The server's vote in the latest election round.
    pub(super) vote: Vote,
    /// The index of the last delivered transaction.
    pub(super) commit_index: Index,
    pub(super) machine: Machine,
    /// The client requests that this server has received and not yet replied to.
    pub(super) pending_requests: BTreeSet<RequestId>,
}

impl Server {
    /// The server's vote for itself.
    pub(super) fn own_vote(&self) -> Vote {
        Vote { epoch: self.durable.current_epoch, zxid: self.durable.last(), leader: self.me }
    }

    /// The notification that tells other servers this server's vote.
    pub(super) const fn notification(&self, stance: ElectionState) -> Notification {
        Notification { round: self.election_round, vote: self.vote, stance }
    }

    /// Sends this server's vote to all other voters during an election.
    pub(super) fn broadcast_vote(&self, ctx: &mut StepContext<'_>) {
        let others = ctx.config.voters.minus(NodeSet::only(self.me));
        ctx.broadcast(others, self.notification(ElectionState::Looking));
    }

    /// Delivers the history up to an index, in order, and answers the clients that have asked here.
    pub(super) fn deliver_up_to(&mut self, ctx: &mut StepContext<'_>, index: Index) {
        for index in (self.commit_index + 1).through(index) {
            let Some(entry) = self.durable.log.get(index).copied() else { break };
            let outcome = self.machine.apply(&entry.command);
            ctx.decide(index, entry);
            self.commit_index = index;
            if self.pending_requests.remove(&entry.command.request) {
                ctx.reply(entry.command.request, outcome);
            }
        }
    }

    /// Replaces the delivered part of the history by a snapshot, if it has become long.
    pub(super) fn maybe_compact(&mut self, ctx: &mut StepContext<'_>) {
        let (most, long) = (ctx.config.set.snapshot, self.commit_index - self.durable.log.base().index);
        if most > 0
            && long >= most
            && let Some(snapshot) = self.durable.snapshot_at(self.commit_index, &self.machine)
        {
            ctx.because(Why::Compact { epoch: snapshot.base.term, counter: snapshot.counter, long });
            ctx.persist(&mut self.durable, Write::Compact(snapshot));
        }
    }

    /// Checks conditions that must hold for a server in every role.
    #[cfg(test)]
    pub(super) fn assert_invariants(&self, config: &super::Config) {
        let Self { durable, commit_index, .. } = self;
        let log = &durable.log;
        assert_eq!(self.is_observer, config.is_observer(self.me));
        // Invariant 5 of §VI-B.
        assert!(
            *commit_index <= log.last_index() && *commit_index >= log.base().index,
            "delivers what it lacks"
        );
        assert!(durable.current_epoch <= durable.accepted_epoch, "in an epoch that it has not promised");
        // (1): a history that the server has just taken over may contain transactions of the epoch that it
        // enters next.
        assert!(log.last_term() <= durable.accepted_epoch, "holds a transaction of an epoch not promised");
        // Invariant 2 of §VI-B.
        let before = log.term(log.last_index().before()).unwrap_or_default();
        assert!(before <= log.last_term(), "epochs fall along the history");
    }
}
