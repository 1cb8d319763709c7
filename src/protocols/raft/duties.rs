//! Per-node configuration (arbiters, election priorities and the initial leader) and leadership transfer on a clean
//! shutdown.
//!
//! An arbiter votes and replies to heartbeats. It receives no entries, so it never counts towards a commit or
//! stands for election. The scenario supplies suitable quorums: commit quorums contain only servers with data, and
//! election quorums overlap all of them.

use super::transfer::Transfer;
use super::{Config, Leader, Raft, Role, Server, TimeoutNow, Timer, Turn, Why};
use crate::model::declare::reasons;
use crate::model::{NodeId, NodeSet, RuleWord, Term};
use std::cmp::Reverse;

reasons! {
    /// The rules about duties. Their codes follow those of [`Why`].
    pub(super) enum Duty after Why {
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
pub(super) const RULES: &[RuleWord] = &{
    let (mut all, mut code) = ([Why::WORDS[0]; Why::WORDS.len() + Duty::WORDS.len()], 0);
    while code < all.len() {
        all[code] =
            if code < Why::WORDS.len() { Why::WORDS[code] } else { Duty::WORDS[code - Why::WORDS.len()] };
        code += 1;
    }
    all
};

impl Config {
    pub(super) fn may_lead(&self, node: NodeId) -> bool {
        self.rule.topology().priority(node) > 0
    }

    /// Returns the reason why an ineligible server does not stand for election: it is an arbiter or has priority 0.
    pub(super) fn abstains(&self, node: NodeId) -> Duty {
        if self.arbiters.contains(node) { Duty::StayArbiter {} } else { Duty::StayPassive {} }
    }
}

impl Raft {
    pub(super) fn stand_first(&mut self, turn: &mut Turn<'_>) {
        if self.server.is_voter(turn.config)
            && turn.config.may_lead(turn.me)
            && !self.server.is_bound(turn.now)
            && !matches!(self.role, Role::Leader(_))
        {
            turn.because(Duty::StandFirst { term: self.server.term().next() });
            self.become_candidate(turn, false);
        }
    }

    /// Transfers leadership before a clean shutdown, without waiting for the successor to catch up. If the
    /// successor's log is too short, it loses the election and a timeout starts another.
    pub(super) fn leave_office(&mut self, turn: &mut Turn<'_>) {
        if let Role::Leader(leader) = &mut self.role
            && let Some(to) = leader.successor(&self.server, turn.config)
        {
            leader.rounds.hand_over();
            turn.because(Duty::HandOverAndStop { to });
            turn.send(to, TimeoutNow { term: self.server.term() });
        }
    }
}

impl Leader {
    /// Returns the voter with the highest match index among the other servers that may lead.
    pub(super) fn successor(&self, server: &Server, config: &Config) -> Option<NodeId> {
        let others = server.rule(config).voters().minus(NodeSet::only(server.me));
        let able = others.iter().filter(|node| config.may_lead(*node));
        able.max_by_key(|node| (self.matched(*node), config.rule.topology().priority(*node), Reverse(*node)))
    }

    /// Transfers leadership to a follower that has just replied, if it has a higher priority and all committed entries.
    pub(super) fn maybe_yield(&mut self, server: &Server, turn: &mut Turn<'_>, to: NodeId) {
        let topology = turn.config.rule.topology();
        if topology.priority(to) > topology.priority(turn.me)
            && self.transfer.is_none()
            && server.has_own_commit()
            && self.matched(to) >= server.commit
            && server.rule(turn.config).voters().contains(to)
        {
            turn.because(Duty::YieldToPriority { to, term: server.term() });
            self.transfer = Some(Transfer { to, told: false });
            turn.set_timer(Timer::Transfer, turn.config.election_least());
        }
    }
}
