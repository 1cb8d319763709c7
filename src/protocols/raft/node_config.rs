//! Per-node configuration (arbiters, election priorities and the initial leader) and leadership transfer on a clean
//! shutdown.
//!
//! An arbiter votes and replies to heartbeats. It receives no entries, so it never counts towards a commit or
//! stands for election. The scenario supplies suitable quorums: commit quorums contain only servers with data, and
//! election quorums overlap all of them.

use super::transfer::Transfer;
use super::{Config, Leader, Raft, Role, Server, StepContext, TimeoutNow, Timer, Why};
use crate::model::declare::reasons;
use crate::model::{NodeId, NodeSet, RuleSpec, Term};
use std::cmp::Reverse;

reasons! {
    /// The rules about duties. Their codes follow those of [`Why`].
    pub(super) enum NodeConfigWhy after Why {
        /// {me} is configured as the initial leader, so it immediately starts an election for term {term}.
        StandFirst { term: Term } Notable "left out of Raft",
        /// {me} times out waiting for a leader, but it does not start an election because it is an arbiter
        /// and stores no data.
        StayArbiter {} Step "left out of Raft",
        /// {me} times out waiting for a leader, but it does not start an election because its priority is 0.
        StayPassive {} Step "left out of Raft",
        /// In term {term}, {me} transfers leadership to {to}, which has a higher priority and has caught up.
        YieldToPriority { to: NodeId, term: Term } Notable "Raft dissertation §3.10",
        /// {me} is shutting down, so it tells {to} to start an election immediately.
        HandOverAndStop { to: NodeId } Notable "Raft dissertation §3.10",
    }
}

/// The descriptions of all protocol rules that a Raft server can report as reasons for its actions, indexed by each
/// rule's numeric code.
pub(super) const RULE_DESCRIPTIONS: &[RuleSpec] = &{
    let (mut all, mut code) = ([Why::WORDS[0]; Why::WORDS.len() + NodeConfigWhy::WORDS.len()], 0);
    while code < all.len() {
        all[code] = if code < Why::WORDS.len() {
            Why::WORDS[code]
        } else {
            NodeConfigWhy::WORDS[code - Why::WORDS.len()]
        };
        code += 1;
    }
    all
};

impl Config {
    pub(super) fn may_lead(&self, node: NodeId) -> bool {
        self.topology.priority(node) > 0
    }

    /// Returns the reason why an ineligible server does not stand for election: it is an arbiter or has priority 0.
    pub(super) fn ineligibility_reason(&self, node: NodeId) -> NodeConfigWhy {
        if self.topology.arbiters.contains(node) {
            NodeConfigWhy::StayArbiter {}
        } else {
            NodeConfigWhy::StayPassive {}
        }
    }
}

impl Raft {
    pub(super) fn campaign_as_initial_leader(&mut self, ctx: &mut StepContext<'_>) {
        if self.server.is_voter(ctx.config)
            && ctx.config.may_lead(ctx.me)
            && !self.server.is_bound_by_lease(ctx.now)
            && !matches!(self.role, Role::Leader(_))
        {
            ctx.because(NodeConfigWhy::StandFirst { term: self.server.term().next() });
            self.become_candidate(ctx, false);
        }
    }

    /// Transfers leadership before a clean shutdown, without waiting for the successor to catch up. If the
    /// successor's log is too short, it loses the election and a timeout starts another.
    pub(super) fn transfer_before_shutdown(&mut self, ctx: &mut StepContext<'_>) {
        if let Role::Leader(leader) = &mut self.role
            && let Some(to) = leader.choose_transfer_target(&self.server, ctx.config)
        {
            leader.read_rounds.revoke_lease();
            ctx.because(NodeConfigWhy::HandOverAndStop { to });
            ctx.send(to, TimeoutNow { term: self.server.term() });
        }
    }
}

impl Leader {
    /// Returns the voter with the highest match index among the other servers that may lead.
    pub(super) fn choose_transfer_target(&self, server: &Server, config: &Config) -> Option<NodeId> {
        let others = server.quorum_rule(config).voters().minus(NodeSet::only(server.me));
        let able = others.iter().filter(|node| config.may_lead(*node));
        able.max_by_key(|node| (self.match_index(*node), config.topology.priority(*node), Reverse(*node)))
    }

    /// Transfers leadership to a follower that has just replied, if it has a higher priority and all committed entries.
    pub(super) fn maybe_transfer_by_priority(
        &mut self,
        server: &Server,
        ctx: &mut StepContext<'_>,
        to: NodeId,
    ) {
        let topology = &ctx.config.topology;
        if topology.priority(to) > topology.priority(ctx.me)
            && self.transfer.is_none()
            && server.has_committed_in_term()
            && self.match_index(to) >= server.commit_index
            && server.quorum_rule(ctx.config).voters().contains(to)
        {
            ctx.because(NodeConfigWhy::YieldToPriority { to, term: server.term() });
            self.transfer = Some(Transfer { to, told: false });
            ctx.set_timer(Timer::Transfer, ctx.config.min_election_timeout());
        }
    }
}
