//! The state that all roles of a node share, and methods that announce a transaction's outcome.

use super::messages::Decision;
use super::{Deal, Durable, Turn};
use crate::model::{Ballot, NodeId, NodeSet};

/// The state that all roles of a node share.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Site {
    pub(super) me: NodeId,
    pub(super) disk: Durable,
    /// The most recently finished transaction, and whether it committed.
    pub(super) last: Option<(Ballot, bool)>,
    /// The IDs of the transactions for which this node, while handling its last input, acted on the suspicion that
    /// another node has failed.
    pub(super) suspected: Vec<Ballot>,
}

impl Site {
    /// Sends a transaction's outcome to the nodes in `to`.
    pub(super) fn tell(&self, turn: &mut Turn<'_>, to: NodeSet, tx: Ballot, commit: bool) {
        let era = self.disk.era;
        turn.tell(to, Decision { tx, commit, era, aside: false });
    }

    /// Sends a Paxos Commit outcome to the other participants and acceptors.
    pub(super) fn tell_all(&self, turn: &mut Turn<'_>, parties: NodeSet, tx: Ballot, commit: bool) {
        self.tell(turn, parties.minus(NodeSet::only(self.me)), tx, commit);
        self.tell_aside(turn, parties, tx, commit);
    }

    /// Sends a Paxos Commit outcome to the acceptors that are not participants, so that they stop tracking the
    /// transaction.
    pub(super) fn tell_aside(&self, turn: &mut Turn<'_>, parties: NodeSet, tx: Ballot, commit: bool) {
        let era = self.disk.era;
        let acceptors = turn.config.acceptors.minus(parties).minus(NodeSet::only(self.me));
        turn.tell(acceptors, Decision { tx, commit, era, aside: true });
    }

    /// Returns a transaction's participants and coordinator, excluding this node.
    pub(super) fn others(&self, deal: Deal) -> NodeSet {
        deal.parties.or(NodeSet::only(deal.coordinator)).minus(NodeSet::only(self.me))
    }
}
