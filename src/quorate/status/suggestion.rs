//! Chooses one thing to try next: a repair if anything is broken, or else the first experiment that has not been made.

use super::{Facts, Now, State};
use crate::catalogue::Problem;
use crate::model::{NodeId, NodeSet};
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
    /// Cut these nodes off.
    Split(NodeSet),
    /// End all faults of the network.
    Heal,
    /// Give a node more votes.
    AddVote(NodeId),
    /// Propose another value through a node.
    Propose(NodeId),
    /// Start again.
    StartAgain,
}

impl Suggestion {
    /// The weight that is suggested. Among five nodes, it lets two outvote three.
    pub const VOTES: u64 = 3;
}

const fn repair(fault: ImpairmentKind) -> Option<Suggestion> {
    match fault {
        ImpairmentKind::Down(node) | ImpairmentKind::Unpowered(node) => Some(Suggestion::Restart(node)),
        ImpairmentKind::Paused(node) | ImpairmentKind::AgentPaused(node) => Some(Suggestion::Resume(node)),
        ImpairmentKind::CutOff(_)
        | ImpairmentKind::Split(_)
        | ImpairmentKind::Unreachable(..)
        | ImpairmentKind::Slow(_)
        | ImpairmentKind::Lossy(_) => Some(Suggestion::Heal),
        ImpairmentKind::WrongClock(_) => None,
    }
}

impl Now<'_> {
    pub(super) fn suggestion(&self, facts: &Facts) -> Suggestion {
        if matches!(facts.state, State::Violated(_)) {
            return Suggestion::StartAgain;
        }
        if matches!(facts.state, State::Chosen(_)) && self.scenario.entry.about.solves == [Problem::Value] {
            return self.next_proposer().map_or(Suggestion::StartAgain, Suggestion::Propose);
        }
        if let Some(repair) = facts.faults.iter().rev().find_map(|fault| repair(*fault)) {
            return repair;
        }
        if matches!(facts.state, State::Averaging(Some(_))) {
            return Suggestion::StartAgain;
        }
        let tried = Vec::from_iter(self.past_faults().filter_map(|fault| repair(fault.kind)));
        let (leader, voters) = (facts.leaders.iter().next(), self.run.rule().voters());
        let has_votes = weights_matter(self.run.spec(), self.layout)
            && !self.layout.has_numbers
            && self.scenario.quorums.is_none();
        let is_unweighted = self.scenario.weights.iter().all(|weight| *weight <= 1);
        let first = leader.or(voters.iter().next()).filter(|_| voters.len() > 1);
        match first.filter(|_| tried.iter().any(|repair| *repair != Suggestion::Heal)) {
            Some(first) if !tried.contains(&Suggestion::Heal) => {
                let others = voters.iter().filter(|node| *node != first);
                Suggestion::Split(
                    [first].into_iter().chain(others).take(((voters.len() - 1) / 2).max(1)).collect(),
                )
            }
            Some(first) if has_votes && is_unweighted => Suggestion::AddVote(first),
            Some(_) | None => Suggestion::Crash(leader),
        }
    }

    /// The running proposers take turns. If any nodes have no votes, only those propose.
    fn next_proposer(&self) -> Option<NodeId> {
        let proposers = self.running(|node| node.weight == 0 || !self.scenario.weights.contains(&0));
        let sent = self.summary.requests.partition_point(|one| one.operation.called <= self.frame.at);
        proposers.iter().nth(sent % proposers.len().max(1))
    }
}
