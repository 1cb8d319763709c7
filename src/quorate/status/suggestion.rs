//! Suggests what to try next in the sandbox.

use super::{ServiceState, StatusContext, StatusFacts};
use crate::catalogue::Problem;
use crate::model::{FOLLOW_TIMER_NAME, NodeId, NodeSet, OutageCause, PROMOTE_TIMER_NAME};
use crate::verdict::ImpairmentKind;
use crate::view::weights_matter;
use std::mem::discriminant;

/// The usual number of suggestions. A manual failover can add one to two repairs.
const SUGGESTION_COUNT: usize = 2;

/// Something to try in the sandbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Suggestion {
    /// Crash a node, or the running nodes of a site.
    Crash(NodeSet),
    /// Restart a node that has crashed, or all nodes of a site.
    Restart(NodeSet),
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
    /// Raise the weight of a node, or of the running nodes of a site, to this value.
    AddVotes(NodeSet, u8),
    /// Remove the change of weights with this index, which the cluster cannot complete. This rewinds time, so it is
    /// not a repair.
    UndoChange(usize),
    /// Return to the timing at the start of the run.
    ResetTiming,
    /// Give these nodes the highest priority.
    Prefer(NodeSet),
    /// Propose another value through a node.
    Propose(NodeId),
    /// Start again from time zero.
    StartAgain,
}

/// Returns the repair of a fault. `sites` are the sites whose nodes are all down.
fn suggest_repair(fault: ImpairmentKind, mut sites: impl Iterator<Item = NodeSet>) -> Option<Suggestion> {
    match fault {
        ImpairmentKind::Down(node) | ImpairmentKind::Unpowered(node) => {
            Some(Suggestion::Restart(sites.find(|site| site.contains(node)).unwrap_or(NodeSet::only(node))))
        }
        ImpairmentKind::Paused(node) | ImpairmentKind::AgentPaused(node) => Some(Suggestion::Resume(node)),
        ImpairmentKind::CutOff(_)
        | ImpairmentKind::Split(_)
        | ImpairmentKind::Unreachable(..)
        | ImpairmentKind::Slow(..)
        | ImpairmentKind::Lossy(..) => Some(Suggestion::Heal),
        ImpairmentKind::DiskStalled(node) => Some(Suggestion::RepairDisk(node)),
        ImpairmentKind::WrongClock(_) => None,
    }
}

impl StatusContext<'_> {
    /// Returns the repairs of the latest faults, and then experiments if there is room.
    pub(super) fn suggestions(&self, facts: &StatusFacts) -> Vec<Suggestion> {
        let is_chosen = matches!(facts.state, ServiceState::Chosen(_))
            && facts.new_round_blocker.is_none()
            && self.scenario.entry.about.solves == [Problem::Value];
        let is_over = matches!(facts.state, ServiceState::Violated(_)) || self.has_reached_change_limit();
        let is_averaged = matches!(facts.state, ServiceState::Averaging(Some(_)));
        let running = self.running_nodes(|_| true);
        let lost_sites =
            self.scenario.sites.iter().map(|site| site.nodes).filter(|nodes| nodes.and(running).is_empty());
        let mut repairs = Vec::new();
        for repair in facts.faults.iter().rev().filter_map(|fault| suggest_repair(*fault, lost_sites.clone()))
        {
            // One repair of each kind leaves room for an experiment after several crashes.
            if repairs.iter().all(|known| discriminant(known) != discriminant(&repair)) {
                repairs.push(repair);
            }
        }
        let failover = self.suggest_manual_failover(facts);
        let count = SUGGESTION_COUNT + usize::from(failover.is_some() && repairs.len() > 1);
        let urgent = [
            is_over.then_some(Suggestion::StartAgain),
            is_chosen.then(|| self.next_proposer().map_or(Suggestion::StartAgain, Suggestion::Propose)),
            failover,
            repairs.first().copied(),
            self.blocking_change(facts).map(Suggestion::UndoChange),
            self.suggest_timing_reset(),
            repairs.get(1).copied(),
            (is_averaged && !is_over).then_some(Suggestion::StartAgain),
        ];
        let mut all = urgent.into_iter().flatten().chain(self.experiments(facts).filter(|_| !is_over));
        let priority = self.suggest_priority(facts).filter(|_| !is_over);
        all.next().into_iter().chain(priority).chain(all).take(count).collect()
    }

    /// Returns the index of the change of weights that cannot complete because there is no quorum.
    pub(super) fn blocking_change(&self, facts: &StatusFacts) -> Option<usize> {
        let lacks_quorum = matches!(facts.state, ServiceState::Outage(OutageCause::NoQuorum(_)));
        self.current_change()
            .filter(|current| current.is_pending && lacks_quorum)
            .map(|current| current.index)
    }

    /// Returns the experiments that are possible now, the most instructive first.
    fn experiments(&self, facts: &StatusFacts) -> impl Iterator<Item = Suggestion> + use<> {
        let weight = |node: NodeId| self.frame.nodes[node.index()].weight;
        let has_voters = self.scenario.weights.iter().any(|weight| *weight > 0);
        let running = self.running_nodes(|node| node.weight > 0 || !has_voters);
        // The heaviest nodes come first, and the leader before its equals.
        let mut voters = Vec::from_iter(running.iter());
        voters.sort_by_cached_key(|node| {
            u64::from(u8::MAX - weight(*node)) * 2 + u64::from(!facts.leaders.contains(*node))
        });
        let minority = (voters.len().saturating_sub(1) / 2).max(1);
        let at_home = facts.route.and_then(|route| {
            let nodes = self.scenario.sites[route.home].nodes.and(running);
            let crash = route.is_home_essential.then_some(Suggestion::Crash(nodes));
            route.helpful_weight.map(|weight| Suggestion::AddVotes(nodes, weight)).or(crash)
        });
        // Once one side of a partition has acknowledged writes, more votes for the other show what a change can break.
        let has_equal_votes =
            weights_matter(self.run.spec(), self.layout) && voters.iter().all(|node| weight(*node) == 1);
        let sides = facts.sides.filter(|_| facts.state == ServiceState::Serving && has_equal_votes);
        let outvote = sides.and_then(|sides| {
            let excluded = sides.excluded.and(running);
            let weight = (self.run.rule().voters().len() + 2)
                .checked_sub(2 * excluded.len())
                .filter(|weight| *weight > 1)?;
            Some(Suggestion::AddVotes(NodeSet::only(excluded.iter().next()?), weight as u8))
        });
        let crash = facts
            .leaders
            .iter()
            .chain(voters.iter().copied())
            .next()
            .map(NodeSet::only)
            .map(Suggestion::Crash);
        let is_split = facts
            .faults
            .iter()
            .any(|fault| matches!(fault, ImpairmentKind::CutOff(_) | ImpairmentKind::Split(_)));
        let split = (voters.len() > 1 && !is_split)
            .then(|| Suggestion::Split(voters.into_iter().take(minority).collect()));
        let has_crash = matches!(at_home, Some(Suggestion::Crash(_)));
        [outvote, at_home, crash.filter(|_| !has_crash), split].into_iter().flatten()
    }

    /// Suggests the next step if failover is manual: promote the replica with the longest log, and then make the
    /// others follow it.
    pub(super) fn suggest_manual_failover(&self, facts: &StatusFacts) -> Option<Suggestion> {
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
