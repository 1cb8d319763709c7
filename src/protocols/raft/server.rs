//! The state that a server has in every role, with its methods.

use super::members::ConfigHistory;
use super::{Config, Durable, Leader, StepContext, Write};
use crate::machines::Machine;
use crate::model::{Index, LocalTime, NodeId, Op, Term};

/// The state that a server has in every role (Raft, Figure 2).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Server {
    pub(super) me: NodeId,
    pub(super) durable: Durable,
    /// The last index that the server knows to be committed. The machine has applied the log up to there.
    pub(super) commit_index: Index,
    pub(super) machine: Machine,
    /// The configurations in the log.
    pub(super) config_history: ConfigHistory,
    /// The time until which the server respects the leader's lease by not helping to elect another server.
    pub(super) lease_granted_until: LocalTime,
}

impl Server {
    /// Returns the current term.
    pub(super) const fn term(&self) -> Term {
        self.durable.term
    }

    /// Persists the current term and vote.
    pub(super) fn write_vote(&mut self, ctx: &mut StepContext<'_>, term: Term, voted_for: Option<NodeId>) {
        let written = if ctx.config.flaws.forgets_vote { None } else { voted_for };
        ctx.persist(&mut self.durable, Write::Vote { term, voted_for: written });
        self.durable.voted_for = voted_for;
    }

    /// Applies the log up to an index that has become committed (§5.3). A leader answers its clients.
    pub(super) fn apply_up_to(
        &mut self,
        ctx: &mut StepContext<'_>,
        index: Index,
        mut leader: Option<&mut Leader>,
    ) {
        let Self { durable, machine, commit_index, config_history, .. } = self;
        for index in (*commit_index + 1).through(index) {
            let Some(entry) = durable.log.get(index) else { break };
            let (request, is_change) =
                (entry.command.request, matches!(entry.command.op, Op::Reweigh { .. }));
            ctx.decide(index, *entry);
            *commit_index = index;
            if is_change {
                // The client is answered when the change is complete, which may need another entry.
                if config_history.config_at(index).in_force.next.is_none() {
                    machine.mark_applied(request);
                }
                continue;
            }
            let outcome = machine.apply(&entry.command);
            if let Some(leader) = &mut leader
                && request.seq != 0
                && leader.owes_reply(request, entry.term == durable.term)
            {
                ctx.reply(request, outcome);
            }
        }
        self.maybe_snapshot(ctx);
    }

    /// Returns whether a leader's lease may still depend on this server not voting for anyone else. The result is
    /// independent of the current term and of fired timers.
    pub(super) fn is_bound_by_lease(&self, now: LocalTime) -> bool {
        now < self.lease_granted_until
    }

    /// Grants the leader a lease for the minimum election timeout, if leases are enabled (dissertation §6.4.1).
    pub(super) fn grant_lease(&mut self, config: &Config, now: LocalTime) {
        if config.uses_leases() {
            self.lease_granted_until = now + config.set.election.least;
        }
    }
}
