//! Suggests what to try next in the sandbox: a repair if a fault is active, or otherwise the first experiment that
//! the user has not tried.

use super::{ServiceState, StatusContext, StatusFacts};
use crate::catalogue::Problem;
use crate::model::{FOLLOW_TIMER_NAME, NodeId, NodeSet, PROMOTE_TIMER_NAME};
use crate::verdict::ImpairmentKind;
use crate::view::weights_matter;

/// Something to try in the sandbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Suggestion {
    /// Crash this leader, or any node.
    Crash(Option<NodeId>),
    /// Restart a node that has crashed.
    Restart(NodeId),
    /// Resume a node that is paused.
    Resume(NodeId),
    /// End the stall of a node's disk.
    RepairDisk(NodeId),
    /// Promote a replica. The second field is the code of the timer that represents this command.
    Promote(NodeId, u8),
    /// Make a server follow the latest primary. The second field is the code of the timer that represents this command.
    Follow(NodeId, u8),
    /// Cut these nodes off.
    Split(NodeSet),
    /// End all network faults.
    Heal,
    /// Give a node more votes.
    AddVote(NodeId),
    /// Propose another value through a node.
    Propose(NodeId),
    /// Restart the run from time zero, without faults or manual actions.
    StartAgain,
}

impl Suggestion {
    /// The suggested weight for a node. With it, two of five nodes can outvote the other three.
    pub const SUGGESTED_WEIGHT: u64 = 3;
}

const fn suggest_repair(fault: ImpairmentKind) -> Option<Suggestion> {
    match fault {
        ImpairmentKind::Down(node) | ImpairmentKind::Unpowered(node) => Some(Suggestion::Restart(node)),
        ImpairmentKind::Paused(node) | ImpairmentKind::AgentPaused(node) => Some(Suggestion::Resume(node)),
        ImpairmentKind::CutOff(_)
        | ImpairmentKind::Split(_)
        | ImpairmentKind::Unreachable(..)
        | ImpairmentKind::Slow(_)
        | ImpairmentKind::Lossy(_) => Some(Suggestion::Heal),
        ImpairmentKind::DiskStalled(node) => Some(Suggestion::RepairDisk(node)),
        ImpairmentKind::WrongClock(_) => None,
    }
}

impl StatusContext<'_> {
    pub(super) fn choose_suggestion(&self, facts: &StatusFacts) -> Suggestion {
        if matches!(facts.state, ServiceState::Violated(_)) {
            return Suggestion::StartAgain;
        }
        if matches!(facts.state, ServiceState::Chosen(_))
            && facts.new_round_blocker.is_none()
            && self.scenario.entry.about.solves == [Problem::Value]
        {
            return self.next_proposer().map_or(Suggestion::StartAgain, Suggestion::Propose);
        }
        if let Some(repair) = self
            .suggest_manual_failover(facts)
            .or_else(|| facts.faults.iter().rev().find_map(|fault| suggest_repair(*fault)))
        {
            return repair;
        }
        if matches!(facts.state, ServiceState::Averaging(Some(_))) {
            return Suggestion::StartAgain;
        }
        let tried = Vec::from_iter(self.past_faults().filter_map(|fault| suggest_repair(fault.kind)));
        let (leader, voters) = (facts.leaders.iter().next(), self.run.rule().voters());
        let has_votes = weights_matter(self.run.spec(), self.layout) && self.scenario.quorums.is_none();
        let heavy =
            self.scenario.heaviest_node().filter(|node| has_votes && self.scenario.weights[node.index()] > 1);
        // A partition best demonstrates the effect of changed weights or thresholds.
        let is_reconfigured = heavy.is_some()
            || (0..self.scenario.thresholds.len()).any(|phase| self.scenario.is_threshold_pinned(phase));
        let first = heavy.or(leader).or(voters.iter().next()).filter(|_| voters.len() > 1);
        match first.filter(|_| is_reconfigured || tried.iter().any(|repair| *repair != Suggestion::Heal)) {
            Some(first) if !tried.contains(&Suggestion::Heal) => {
                let others = voters.iter().filter(|node| *node != first);
                let largest_minority = ((voters.len() - 1) / 2).max(1);
                Suggestion::Split([first].into_iter().chain(others).take(largest_minority).collect())
            }
            Some(first) if has_votes && heavy.is_none() => Suggestion::AddVote(first),
            Some(_) | None => Suggestion::Crash(leader),
        }
    }

    /// Suggests the next step if failover is manual: promote the replica with the longest log, and then make the
    /// others follow it.
    fn suggest_manual_failover(&self, facts: &StatusFacts) -> Option<Suggestion> {
        let (nodes, spec) = (&self.frame.nodes, self.run.spec());
        if !self.layout.has_external_promotion
            || nodes.iter().any(|node| self.run.inspect(node.id).log.is_none())
        {
            return None;
        }
        let Some(primary) =
            facts.leaders.iter().map(|node| &nodes[node.index()]).max_by_key(|node| node.epoch)
        else {
            let longest =
                self.running_nodes(|node| !node.leads).iter().max_by_key(|node| nodes[node.index()].last)?;
            return Some(Suggestion::Promote(longest, spec.timer_code(PROMOTE_TIMER_NAME)?));
        };
        let behind = self.running_nodes(|node| node.epoch < primary.epoch).minus(primary.unreachable);
        Some(Suggestion::Follow(behind.iter().next()?, spec.timer_code(FOLLOW_TIMER_NAME)?))
    }

    /// Picks the next running proposer in round-robin order. If some nodes have no votes, only they are proposers.
    fn next_proposer(&self) -> Option<NodeId> {
        let proposers = self.running_nodes(|node| node.weight == 0 || !self.scenario.weights.contains(&0));
        let sent = self.run.history().operations().partition_point(|one| one.called <= self.frame.at);
        proposers.iter().nth(sent % proposers.len().max(1))
    }
}
