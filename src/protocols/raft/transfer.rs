//! Leadership transfer (dissertation §3.10). The leader brings a follower's log up to date and then tells it to
//! start an election immediately.
//!
//! A user starts a transfer by firing the `Transfer` timer, which then serves as the transfer's timeout.

use super::{Leader, Raft, Server, TimeoutNow, Timer, Turn, Why};
use crate::model::{LocalTime, NodeId};

/// A leadership transfer in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Transfer {
    /// The server that should become the leader.
    pub to: NodeId,
    /// Whether the successor has been told to stand for election.
    pub told: bool,
}

impl Leader {
    /// Aborts the transfer in progress, which has timed out. If there is none, a user fired the timer, so this
    /// starts a transfer.
    pub(super) fn on_transfer_timer(&mut self, server: &Server, turn: &mut Turn<'_>) {
        if let Some(Transfer { to, .. }) = self.transfer.take() {
            turn.because(Why::GiveUpTransfer { to });
            return;
        }
        if let Some(to) = self.successor(server, turn.config) {
            turn.because(Why::HandOver { to, term: server.term() });
            self.transfer = Some(Transfer { to, told: false });
            turn.set_timer(Timer::Transfer, turn.config.election_least());
            self.maybe_tell(server, turn);
        } else {
            turn.because(Why::NobodyToHandTo {});
        }
    }

    /// Tells the successor to stand for election, once it has the whole log.
    #[inline]
    pub(super) fn maybe_tell(&mut self, server: &Server, turn: &mut Turn<'_>) {
        let index = server.durable.log.last_index();
        if let Some(Transfer { to, told: false }) = self.transfer
            && self.matched(to) == index
        {
            self.transfer = Some(Transfer { to, told: true });
            // The successor can be elected while servers are still in contact with this leader, so the lease must end.
            self.rounds.hand_over();
            turn.because(Why::TellToStand { to, index });
            turn.send(to, TimeoutNow { term: server.term() });
        }
    }
}

impl Raft {
    /// Stands for election, because the leader tells this server to do so.
    pub(super) fn on_timeout_now(&mut self, turn: &mut Turn<'_>, from: NodeId) {
        let term = self.server.term();
        if self.leader() == Some(from) && self.server.is_voter(turn.config) {
            turn.because(Why::StandAtOnce { leader: from, term: term.next() });
            // The leader has given up the lease that this server granted.
            self.server.bound = LocalTime(0);
            self.become_candidate(turn, true);
        } else {
            turn.because(Why::IgnoreTimeoutNow { from, term });
        }
    }
}
