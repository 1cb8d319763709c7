//! Leadership transfer (dissertation §3.10). The leader brings a follower's log up to date and then tells it to
//! start an election immediately.
//!
//! A user starts a transfer by firing the `Transfer` timer, which then serves as the transfer's timeout.

use super::{Leader, Raft, Server, StepContext, TimeoutNow, Timer, Why};
use crate::model::{LocalTime, NodeId};

/// A leadership transfer in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Transfer {
    /// The server that should become the leader.
    pub to: NodeId,
    /// Whether the successor has been told to stand for election.
    pub told: bool,
}

impl Leader {
    /// Aborts the transfer in progress, which has timed out. If there is none, a user fired the timer, so this
    /// starts a transfer.
    pub(super) fn on_transfer_timer(&mut self, server: &Server, ctx: &mut StepContext<'_>) {
        if let Some(Transfer { to, .. }) = self.transfer.take() {
            ctx.because(Why::GiveUpTransfer { to });
            return;
        }
        if let Some(to) = self.choose_transfer_target(server, ctx.config) {
            ctx.because(Why::HandOver { to, term: server.term() });
            self.transfer = Some(Transfer { to, told: false });
            ctx.set_timer(Timer::Transfer, ctx.config.min_election_timeout());
            self.maybe_send_timeout_now(server, ctx);
        } else {
            ctx.because(Why::NobodyToHandTo {});
        }
    }

    /// Tells the successor to stand for election, once it has the whole log.
    #[inline]
    pub(super) fn maybe_send_timeout_now(&mut self, server: &Server, ctx: &mut StepContext<'_>) {
        let index = server.durable.log.last_index();
        if let Some(Transfer { to, told: false }) = self.transfer
            && self.match_index(to) == index
        {
            self.transfer = Some(Transfer { to, told: true });
            // The successor can be elected while servers are still in contact with this leader, so the lease must end.
            self.read_rounds.revoke_lease();
            ctx.because(Why::TellToStand { to, index });
            ctx.send(to, TimeoutNow { term: server.term() });
        }
    }
}

impl Raft {
    /// Stands for election, because the leader tells this server to do so.
    pub(super) fn on_timeout_now(&mut self, ctx: &mut StepContext<'_>, from: NodeId) {
        let term = self.server.term();
        if self.leader() == Some(from) && self.server.is_voter(ctx.config) {
            ctx.because(Why::StandAtOnce { leader: from, term: term.next() });
            // The leader has given up the lease that this server granted.
            self.server.lease_granted_until = LocalTime(0);
            self.become_candidate(ctx, true);
        } else {
            ctx.because(Why::IgnoreTimeoutNow { from, term });
        }
    }
}
