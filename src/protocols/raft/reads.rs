//! Reads that do not go through the log (dissertation §6.4). The leader first makes sure that it still leads:
//! by a round of heartbeats (ReadIndex), or by a lease from an earlier round.
//!
//! Committed entries are applied at once here, so a read is answered as soon as its round is confirmed.
//!
//! In hashicorp/raft, `leaderLoop` both stores entries (`dispatchLogs`) and starts rounds (`verifyLeader`). So with
//! `stalled-leader: hangs`, no round starts for a read while a write waits for the disk. A lease does not need that
//! loop, like Consul's default reads.

use super::spec::StalledLeader;
use super::{COMMIT, Config, Leader, Server, StepContext, Why};
use crate::model::{LocalTime, NodeId, Op, RequestId};

/// How the leader serves client reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaderReadMode {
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
pub(crate) struct HeartbeatRounds {
    /// The number of the most recently started heartbeat round.
    current_round: u32,
    /// The number of the latest heartbeat round that a quorum has acknowledged.
    confirmed_round: u32,
    /// The latest heartbeat round that each server has acknowledged, indexed by node. Empty unless ReadIndex or
    /// lease reads are enabled.
    acked_rounds: Vec<u32>,
    /// The number and start time of each heartbeat round that a quorum has not acknowledged yet.
    start_times: Vec<(u32, LocalTime)>,
    /// The time until which no other server can be elected.
    lease_expiry: LocalTime,
    /// Whether the lease is revoked because the leader asked a successor to start an election.
    is_lease_revoked: bool,
    pending_reads: Vec<PendingRead>,
}

/// A read that is waiting for leadership to be confirmed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct PendingRead {
    /// The heartbeat round that must be confirmed before the read is served.
    round: u32,
    id: RequestId,
    op: Op,
}

/// The maximum number of unconfirmed rounds that are tracked. Beyond this, the oldest is dropped.
const UNCONFIRMED_ROUNDS_MAX: usize = 8;

impl HeartbeatRounds {
    /// Creates the state before the first heartbeat round. Acknowledgements are tracked only for ReadIndex and
    /// lease reads.
    pub(super) fn new(config: &Config, nodes: usize) -> Self {
        let counts = matches!(config.reads, LeaderReadMode::ReadIndex | LeaderReadMode::Lease);
        Self { acked_rounds: if counts { vec![0; nodes] } else { Vec::new() }, ..Self::default() }
    }

    /// Returns the round number to include in outgoing messages.
    pub(super) const fn current_round(&self) -> u32 {
        self.current_round
    }

    /// Returns whether heartbeat replies are tracked, which is needed only for ReadIndex and lease reads.
    pub(super) const fn tracks_acks(&self) -> bool {
        !self.acked_rounds.is_empty()
    }

    pub(super) fn pending_read_count(&self) -> u32 {
        self.pending_reads.len() as u32
    }

    /// Revokes the lease permanently, because another server may now be elected at any time.
    pub(super) fn revoke_lease(&mut self) {
        self.is_lease_revoked = true;
    }

    fn begin(&mut self, now: LocalTime, me: NodeId) {
        self.current_round += 1;
        if self.start_times.len() == UNCONFIRMED_ROUNDS_MAX {
            self.start_times.remove(0);
        }
        self.start_times.push((self.current_round, now));
        if let Some(own) = self.acked_rounds.get_mut(me.index()) {
            *own = self.current_round;
        }
    }
}

impl Leader {
    /// Serves or queues a read without using the log, if the settings allow it. Returns `false` if the operation
    /// must go through the log.
    pub(super) fn on_read(
        &mut self,
        server: &Server,
        ctx: &mut StepContext<'_>,
        id: RequestId,
        op: Op,
    ) -> bool {
        if ctx.config.reads == LeaderReadMode::Log {
            return false;
        }
        let Some(outcome) = server.machine.read(op) else { return false };
        let (index, term, own) = (server.commit_index, server.term(), server.has_committed_in_term());
        let (client, seq) = (u32::from(id.client.0) + 1, id.seq);
        let rounds = &mut self.read_rounds;
        let leased = own && !rounds.is_lease_revoked && ctx.now < rounds.lease_expiry;
        let at_once = match ctx.config.reads {
            LeaderReadMode::Local => Some(Why::ReadLocally { client, seq, index }),
            LeaderReadMode::Lease if leased && ctx.config.flaws.lease_drifts => {
                Some(Why::ReadByBadLease { client, seq, index })
            }
            LeaderReadMode::Lease if leased => Some(Why::ReadByLease { client, seq, index }),
            LeaderReadMode::Log | LeaderReadMode::ReadIndex | LeaderReadMode::Lease => None,
        };
        if let Some(why) = at_once {
            ctx.because(why);
            ctx.reply(id, outcome);
        } else if rounds.pending_reads.iter().any(|waiting| waiting.id == id) {
            ctx.because(Why::AwaitRound { client, seq, round: rounds.current_round });
        } else {
            // A round that began before the read does not prove that this server still leads.
            let round = rounds.current_round + 1;
            rounds.pending_reads.push(PendingRead { round, id, op });
            ctx.because(if own {
                Why::HoldRead { client, seq, index, round }
            } else {
                Why::HoldReadForTerm { client, seq, term }
            });
            if !self.hangs_on_disk(server, ctx.config) {
                self.maybe_begin_round(server, ctx);
            }
        }
        true
    }

    /// Returns whether the leader cannot start a round for a read, because it waits for its own write.
    pub(super) fn hangs_on_disk(&self, server: &Server, config: &Config) -> bool {
        config.set.stalled_leader == StalledLeader::Hangs
            && self.match_index(server.me) < server.durable.log.last_index()
    }

    /// Starts a heartbeat round if reads are pending and no round is in progress.
    pub(super) fn maybe_begin_round(&mut self, server: &Server, ctx: &mut StepContext<'_>) {
        let HeartbeatRounds { current_round, confirmed_round, pending_reads, .. } = &*self.read_rounds;
        if current_round <= confirmed_round && !pending_reads.is_empty() && server.has_committed_in_term() {
            self.read_rounds.begin(ctx.now, ctx.me);
            self.broadcast_heartbeat(server, ctx);
            self.on_round_ack(server, ctx, ctx.me, 0);
        }
    }

    /// Makes the next periodic heartbeats start a new round of leadership confirmation, if a read is pending or a
    /// lease has to be renewed.
    pub(super) fn begin_round_with_heartbeat(&mut self, server: &Server, ctx: &StepContext<'_>) {
        let wanted = ctx.config.reads == LeaderReadMode::Lease
            || !self.read_rounds.pending_reads.is_empty() && !self.hangs_on_disk(server, ctx.config);
        if wanted && server.has_committed_in_term() {
            self.read_rounds.begin(ctx.now, ctx.me);
        }
    }

    /// Records a server's acknowledgement of a heartbeat round, and serves the reads whose round is now confirmed
    /// by a quorum.
    pub(super) fn on_round_ack(
        &mut self,
        server: &Server,
        ctx: &mut StepContext<'_>,
        from: NodeId,
        round: u32,
    ) {
        let rounds = &mut *self.read_rounds;
        // Answers are not counted if reads never wait for them.
        let Some(acked) = rounds.acked_rounds.get_mut(from.index()) else { return };
        *acked = round.min(rounds.current_round).max(*acked);
        let confirmed = server.quorum_rule(ctx.config).quorum_value(COMMIT, &rounds.acked_rounds);
        if confirmed <= rounds.confirmed_round {
            return;
        }
        rounds.confirmed_round = confirmed;
        // The lease counts from the beginning of the round: the answers say nothing about later times.
        if let Some((_, began)) = rounds.start_times.iter().rev().find(|(round, _)| *round == confirmed) {
            rounds.lease_expiry = rounds.lease_expiry.max(*began + ctx.config.lease);
        }
        rounds.start_times.retain(|(round, _)| *round > confirmed);
        rounds.pending_reads.retain(|PendingRead { round, id, op }| {
            let outcome = server.machine.read(*op).filter(|_| *round <= confirmed);
            if let Some(outcome) = outcome {
                let (client, seq, index) = (u32::from(id.client.0) + 1, id.seq, server.commit_index);
                ctx.because(Why::ServeRead { client, seq, index, round: *round });
                ctx.reply(*id, outcome);
            }
            outcome.is_none()
        });
        if !self.hangs_on_disk(server, ctx.config) {
            self.maybe_begin_round(server, ctx);
        }
    }
}
