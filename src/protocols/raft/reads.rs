//! Reads that do not go through the log (dissertation §6.4). The leader first makes sure that it still leads:
//! by a round of heartbeats (ReadIndex), or by a lease from an earlier round.
//!
//! Committed entries are applied at once here, so a read is answered as soon as its round is confirmed.

use super::{COMMIT, Config, Leader, Server, Turn, Why};
use crate::model::{LocalTime, NodeId, Op, RequestId};

/// How the leader serves client reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reads {
    /// Reads go through the log, like writes.
    Log,
    /// Reads are served after a round of heartbeats confirms leadership.
    ReadIndex,
    /// Reads are served immediately while the leader holds a lease from a round of heartbeats.
    Lease,
    /// Reads are served immediately without confirming leadership. This is a flaw.
    Local,
}

/// The heartbeat rounds that confirm leadership in the current term, and the reads waiting for them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Rounds {
    /// The number of the most recently started heartbeat round.
    begun: u32,
    /// The number of the latest heartbeat round that a quorum has acknowledged.
    confirmed: u32,
    /// The latest heartbeat round that each server has acknowledged, indexed by node. Empty unless ReadIndex or
    /// lease reads are enabled.
    acked: Vec<u32>,
    /// The number and start time of each heartbeat round that a quorum has not acknowledged yet.
    started: Vec<(u32, LocalTime)>,
    /// The time until which no other server can be elected.
    lease: LocalTime,
    /// Whether the lease is revoked because the leader asked a successor to start an election.
    handed: bool,
    waiting: Vec<Waiting>,
}

/// A read that is waiting for leadership to be confirmed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Waiting {
    /// The heartbeat round that must be confirmed before the read is served.
    round: u32,
    id: RequestId,
    op: Op,
}

/// The maximum number of unconfirmed rounds that are tracked. Beyond this, the oldest is dropped.
const STARTED_MAX: usize = 8;

impl Rounds {
    /// Creates the state before the first heartbeat round. Acknowledgements are tracked only for ReadIndex and
    /// lease reads.
    pub(super) fn new(config: &Config, nodes: usize) -> Self {
        let counts = matches!(config.reads, Reads::ReadIndex | Reads::Lease);
        Self { acked: if counts { vec![0; nodes] } else { Vec::new() }, ..Self::default() }
    }

    /// Returns the round number to include in outgoing messages.
    pub(super) const fn begun(&self) -> u32 {
        self.begun
    }

    /// Returns whether heartbeat replies are tracked, which is needed only for ReadIndex and lease reads.
    pub(super) const fn are_counted(&self) -> bool {
        !self.acked.is_empty()
    }

    pub(super) fn waiting(&self) -> u32 {
        self.waiting.len() as u32
    }

    /// Revokes the lease permanently, because another server may now be elected at any time.
    pub(super) fn hand_over(&mut self) {
        self.handed = true;
    }

    fn begin(&mut self, now: LocalTime, me: NodeId) {
        self.begun += 1;
        if self.started.len() == STARTED_MAX {
            self.started.remove(0);
        }
        self.started.push((self.begun, now));
        if let Some(own) = self.acked.get_mut(me.index()) {
            *own = self.begun;
        }
    }
}

impl Leader {
    /// Serves or queues a read without using the log, if the settings allow it. Returns `false` if the operation
    /// must go through the log.
    pub(super) fn on_read(&mut self, server: &Server, turn: &mut Turn<'_>, id: RequestId, op: Op) -> bool {
        if turn.config.reads == Reads::Log {
            return false;
        }
        let Some(outcome) = server.machine.read(op) else { return false };
        let (index, term, own) = (server.commit, server.term(), server.has_own_commit());
        let (client, seq) = (u32::from(id.client.0) + 1, id.seq);
        let rounds = &mut self.rounds;
        let leased = own && !rounds.handed && turn.now < rounds.lease;
        let at_once = match turn.config.reads {
            Reads::Local => Some(Why::ReadLocally { client, seq, index }),
            Reads::Lease if leased && turn.config.flaws.lease_drifts => {
                Some(Why::ReadByBadLease { client, seq, index })
            }
            Reads::Lease if leased => Some(Why::ReadByLease { client, seq, index }),
            Reads::Log | Reads::ReadIndex | Reads::Lease => None,
        };
        if let Some(why) = at_once {
            turn.because(why);
            turn.reply(id, outcome);
        } else if rounds.waiting.iter().any(|waiting| waiting.id == id) {
            turn.because(Why::AwaitRound { client, seq, round: rounds.begun });
        } else {
            // A round that began before the read does not prove that this server still leads.
            let round = rounds.begun + 1;
            rounds.waiting.push(Waiting { round, id, op });
            turn.because(if own {
                Why::HoldRead { client, seq, index, round }
            } else {
                Why::HoldReadForTerm { client, seq, term }
            });
            self.maybe_begin_round(server, turn);
        }
        true
    }

    /// Starts a heartbeat round if reads are pending and no round is in progress.
    pub(super) fn maybe_begin_round(&mut self, server: &Server, turn: &mut Turn<'_>) {
        let Rounds { begun, confirmed, waiting, .. } = &*self.rounds;
        if begun <= confirmed && !waiting.is_empty() && server.has_own_commit() {
            self.rounds.begin(turn.now, turn.me);
            self.beat(server, turn);
            self.on_round(server, turn, turn.me, 0);
        }
    }

    /// Makes the next periodic heartbeats start a new round of leadership confirmation, if a read is pending or a
    /// lease has to be renewed.
    pub(super) fn begin_round_with_heartbeat(&mut self, server: &Server, turn: &Turn<'_>) {
        let wanted = turn.config.reads == Reads::Lease || !self.rounds.waiting.is_empty();
        if wanted && server.has_own_commit() {
            self.rounds.begin(turn.now, turn.me);
        }
    }

    /// Records a server's acknowledgement of a heartbeat round, and serves the reads whose round is now confirmed
    /// by a quorum.
    pub(super) fn on_round(&mut self, server: &Server, turn: &mut Turn<'_>, from: NodeId, round: u32) {
        let rounds = &mut *self.rounds;
        // Answers are not counted if reads never wait for them.
        let Some(acked) = rounds.acked.get_mut(from.index()) else { return };
        *acked = round.min(rounds.begun).max(*acked);
        let confirmed = server.rule(turn.config).quorum_value(COMMIT, &rounds.acked);
        if confirmed <= rounds.confirmed {
            return;
        }
        rounds.confirmed = confirmed;
        // The lease counts from the beginning of the round: the answers say nothing about later times.
        if let Some((_, began)) = rounds.started.iter().rev().find(|(round, _)| *round == confirmed) {
            rounds.lease = rounds.lease.max(*began + turn.config.lease);
        }
        rounds.started.retain(|(round, _)| *round > confirmed);
        rounds.waiting.retain(|Waiting { round, id, op }| {
            let outcome = server.machine.read(*op).filter(|_| *round <= confirmed);
            if let Some(outcome) = outcome {
                let (client, seq, index) = (u32::from(id.client.0) + 1, id.seq, server.commit);
                turn.because(Why::ServeRead { client, seq, index, round: *round });
                turn.reply(*id, outcome);
            }
            outcome.is_none()
        });
        self.maybe_begin_round(server, turn);
    }
}
