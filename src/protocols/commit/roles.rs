//! A node's roles other than the resource manager.

use super::acceptor::Acceptor;
use super::coordinator::Coordinator;
use super::leader::Leader;
use super::termination::Termination;
use super::{Durable, StepContext};
use crate::model::{Ballot, LocalTime};

/// A node's roles other than the resource manager. The manager takes them as one argument, because finishing one
/// transaction can release locks and so finish another, and every outcome affects these roles.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Roles {
    pub(super) coordinator: Coordinator,
    pub(super) termination: Termination,
    pub(super) acceptor: Acceptor,
    pub(super) leader: Leader,
}

impl Roles {
    pub(super) fn boot(disk: &Durable, now: LocalTime) -> Self {
        Self {
            coordinator: Coordinator::default(),
            termination: Termination::boot(disk, now),
            acceptor: Acceptor::boot(disk),
            leader: Leader::default(),
        }
    }

    /// Discards the state of a finished transaction. The coordinator does this separately, because it must also
    /// update its timer.
    pub(super) fn forget_transaction(&mut self, tx: Ballot) {
        self.termination.forget_transaction(tx);
        self.acceptor.forget_transaction(tx);
        self.leader.forget_transaction(tx);
    }

    /// Updates the Paxos Commit acceptor's retry timer for its next undecided transaction.
    pub(super) fn update_acceptor_timer(&mut self, ctx: &mut StepContext<'_>) {
        self.acceptor.update_retry_timer(ctx, &self.leader);
    }
}
