//! Leader leases, which let a leader serve reads locally if a quorum has recently acknowledged its heartbeat.
//!
//! After a heartbeat, a node promises nothing to other candidates for the shortest election time-out, by its
//! own clock. The leader counts its lease from the time at which it *sent* the heartbeat. The lease is one
//! eighth shorter, because clocks drift. An accept quorum intersects every prepare quorum. So while a leader
//! has a lease, no other node is elected, and no command is chosen that the leader does not know. (Paxos Made
//! Live §5.2; Gray and Cheriton 1989.)

use super::{ACCEPT, Config, Leader, MultiPaxos, Node, Role, StepContext};
use crate::model::{LocalTime, NodeId, Op, Outcome};

/// Microseconds per millisecond. Heartbeats carry their time in whole milliseconds plus 1, so that 0 can mean "never".
const MICROS_PER_MS: u64 = 1_000;

/// Encodes a heartbeat's send time for the message, or returns 0 if leases are disabled.
pub(super) fn heartbeat_timestamp(config: &Config, now: LocalTime) -> u32 {
    config.lease.map_or(0, |_| u32::try_from(now.0 / MICROS_PER_MS + 1).unwrap_or(u32::MAX))
}

impl Node {
    /// Grants a lease, during which the node makes promises only to `to`. Replacing an earlier grant is safe,
    /// because the old lease has expired if there is a new leader.
    pub(super) fn grant_lease(&mut self, config: &Config, now: LocalTime, to: Option<NodeId>) {
        if config.lease.is_some() {
            self.granted_lease = (now + config.set.election.least, to);
        }
    }
}

impl MultiPaxos {
    /// Returns whether a lease forbids this node from making a promise to `candidate`. A leader is also bound by
    /// its own lease, like the nodes that granted it.
    pub(super) fn is_bound_by_lease(&self, ctx: &StepContext<'_>, candidate: NodeId) -> bool {
        let (until, to) = self.node.granted_lease;
        let has_lease = matches!(&self.role, Role::Leader(leader) if leader.has_lease(ctx));
        has_lease || ctx.config.lease.is_some() && ctx.now < until && to != Some(candidate)
    }
}

impl Leader {
    /// Serves a read locally, or returns `None` if that is not allowed. The leader needs a lease, and must have
    /// executed all commands that may have been chosen before its ballot.
    pub(super) fn read_under_lease(&self, node: &Node, ctx: &StepContext<'_>, op: Op) -> Option<Outcome> {
        let may = self.has_lease(ctx) && node.chosen_through >= self.last_inherited_slot;
        node.machine.read(op).filter(|_| may)
    }

    /// Returns whether an accept quorum has acknowledged a heartbeat sent within the lease duration.
    fn has_lease(&self, ctx: &StepContext<'_>) -> bool {
        let Some(lease) = ctx.config.lease else { return false };
        let mut heard = self.acked_heartbeat_times.clone();
        if let Some(own) = heard.get_mut(ctx.me.index()) {
            *own = heartbeat_timestamp(ctx.config, ctx.now);
        }
        let sent = ctx.config.rule.quorum_value(ACCEPT, &heard).checked_sub(1);
        sent.is_some_and(|sent| ctx.now < LocalTime(u64::from(sent) * MICROS_PER_MS) + lease)
    }
}
