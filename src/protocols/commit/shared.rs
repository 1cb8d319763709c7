//! The state that all roles of a node share, and methods that announce a transaction's outcome.

use super::messages::Decision;
use super::{Durable, StepContext, TransactionInfo};
use crate::model::{Ballot, NodeId, NodeSet};

/// The state that all roles of a node share.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct SharedNodeState {
    pub(super) me: NodeId,
    pub(super) disk: Durable,
    /// The most recently finished transaction, and whether it committed.
    pub(super) last_outcome: Option<(Ballot, bool)>,
    /// The IDs of the transactions for which this node, while handling its last input, acted on the suspicion that
    /// another node has failed.
    pub(super) txs_with_suspected_failure: Vec<Ballot>,
}

impl SharedNodeState {
    /// Sends a transaction's outcome to the nodes in `to`.
    pub(super) fn send_decision(&self, ctx: &mut StepContext<'_>, to: NodeSet, tx: Ballot, commit: bool) {
        let era = self.disk.era;
        ctx.broadcast(to, Decision { tx, commit, era, aside: false });
    }

    /// Sends a Paxos Commit outcome to the other participants and acceptors.
    pub(super) fn broadcast_decision(
        &self,
        ctx: &mut StepContext<'_>,
        parties: NodeSet,
        tx: Ballot,
        commit: bool,
    ) {
        self.send_decision(ctx, parties.minus(NodeSet::only(self.me)), tx, commit);
        self.send_decision_to_acceptors(ctx, parties, tx, commit);
    }

    /// Sends a Paxos Commit outcome to the acceptors that are not participants, so that they stop tracking the
    /// transaction.
    pub(super) fn send_decision_to_acceptors(
        &self,
        ctx: &mut StepContext<'_>,
        parties: NodeSet,
        tx: Ballot,
        commit: bool,
    ) {
        let era = self.disk.era;
        let acceptors = ctx.config.acceptors.minus(parties).minus(NodeSet::only(self.me));
        ctx.broadcast(acceptors, Decision { tx, commit, era, aside: true });
    }

    /// Returns a transaction's participants and coordinator, excluding this node.
    pub(super) fn transaction_peers(&self, deal: TransactionInfo) -> NodeSet {
        deal.parties.or(NodeSet::only(deal.coordinator)).minus(NodeSet::only(self.me))
    }
}
