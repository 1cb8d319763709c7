//! The quorum rule for etcd, Consul and KRaft, which need more than half of the voters.
//!
//! While Consul has a leader, its autopilot removes voters that gossip reports as dead, until only `min_quorum`
//! remain (`Autopilot.pruneDeadServers`). Autopilot removes at most a minority at a time, but that limit never
//! applies here because a majority is still running.
//!
//! When a link fails, the leader stays if it reaches a majority. Otherwise, it steps down in favour of a node that
//! does. This requires PreVote and CheckQuorum (Ongaro's thesis, §9.6 and §6.2), which etcd enables by default
//! since 3.5. If the leader also fails, the newest logs may all be on nodes that cannot reach a majority. Those
//! nodes cannot win, and they will not vote for any other node.

crate::model::translations!(crate::survive::systems::raft);

use crate::scenario::{LocalizedText, words};
use crate::survive::model::failure_state::{FailureState, NodeWeights, SiteMask, filter_sites, iter_sites};
use crate::survive::model::finding::{AvailabilityVerdict, QuorumCount, RuleEvaluation, votes_clause};
use crate::survive::model::rule::{
    AvailabilityRule, describe_no_started_voter, evaluate_leader_quorum, forced_recovery_label,
};
use crate::survive::model::{Cluster, FailedComponent, FailureStep, System};
use crate::survive::simulation::{SimulationModel, majority_scenario};

/// The behaviour and texts that differ between the Raft-based systems.
pub(super) struct RaftVariant {
    /// Whether a learner accepts client requests.
    pub learners_serve_clients: bool,
    pub notes: fn(&Cluster) -> Vec<LocalizedText>,
    /// Returns the phrase that says how data can be lost. Implements [`AvailabilityRule::describe_forced_recovery_risk`].
    pub data_at_risk: fn() -> LocalizedText,
    /// Returns a caveat about durability, if one applies. Implements [`AvailabilityRule::durability_caveat`].
    pub data_caveat: fn() -> Option<LocalizedText>,
}

impl RaftVariant {
    pub(crate) const fn new(notes: fn(&Cluster) -> Vec<LocalizedText>) -> Self {
        Self {
            learners_serve_clients: true,
            notes,
            data_at_risk: forced_recovery_label,
            data_caveat: || None,
        }
    }
}

pub(super) const SIMULATION_MODEL: SimulationModel =
    SimulationModel::new(|cluster, _, _, _| majority_scenario("raft", cluster));

struct RaftRule {
    variant: RaftVariant,
    system: System,
    votes: NodeWeights,
    /// The nodes that accept client requests.
    serving_nodes: NodeWeights,
    /// The minimum number of voters that Consul's autopilot keeps, or `None` if dead servers are never removed.
    min_quorum: Option<u128>,
    /// The number of voters that count as down from the start. They may only be lagging, in which case autopilot
    /// keeps them.
    stale_voters: u128,
}

pub(super) fn new_rule(
    cluster: &Cluster,
    variant: RaftVariant,
    min_quorum: Option<u128>,
) -> Box<dyn AvailabilityRule> {
    let system = cluster.system;
    let votes = NodeWeights::new(cluster, |node| {
        if system.counts_towards_quorum(node) { node.effective_votes() } else { 0 }
    });
    let serving_nodes =
        NodeWeights::from_predicate(cluster, |node| !node.learner || variant.learners_serve_clients);
    let stale_voters = votes.total - votes.surviving(&FailureState::default()).total();
    Box::new(RaftRule { variant, system, votes, serving_nodes, min_quorum, stale_voters })
}

impl RaftRule {
    /// Returns the number of voters after the failure steps, and the sites at which voters may still be running.
    fn voters_after(&self, steps: &[FailureStep]) -> (u128, SiteMask) {
        let (mut count, mut places, mut damage) = (self.votes.total, SiteMask::MAX, FailureState::default());
        let Some(least) = self.min_quorum else { return (count, places) };
        for step in steps {
            damage.apply_step(step);
            let left = self.votes.surviving(&damage);
            let leads = |place: &usize| {
                QuorumCount::majority(left.sum(damage.directly_reachable(*place) & places), count).is_met()
            };
            let Some(leader) = iter_sites(left.live_sites & places).find(leads) else { break };
            places &= damage.connected_component(leader, self.serving_nodes.surviving(&damage).live_sites);
            count = (left.sum(places) + self.stale_voters).max(least.min(count));
        }
        (count, places)
    }
}

impl AvailabilityRule for RaftRule {
    fn evaluate(&self, steps: &[FailureStep]) -> RuleEvaluation {
        let damage = FailureState::from_steps(steps);
        let (count, places) = self.voters_after(&steps[..steps.len().saturating_sub(1)]);
        let (left, live) = (self.votes.surviving(&damage), self.serving_nodes.surviving(&damage).live_sites);
        let tally = |reach| QuorumCount::majority(left.sum(reach & places), count);
        let voters = left.live_sites & places;
        let finding = evaluate_leader_quorum(&damage, voters, live, votes_clause, tally);
        let cuts =
            |step: &FailureStep| step.losses.iter().any(|loss| matches!(loss, FailedComponent::Link(..)));
        let Some(cut) =
            steps.iter().position(cuts).filter(|_| finding.verdict != AvailabilityVerdict::Unavailable)
        else {
            return finding;
        };
        let electable = filter_sites(voters, |place| tally(damage.directly_reachable(place)).is_met());
        let may_lose_leader =
            || self.votes.surviving(&FailureState::from_steps(&steps[..cut])).total() > left.total();
        match iter_sites(voters & !electable)
            .next()
            .filter(|_| !tally(electable).is_met() && may_lose_leader())
        {
            Some(place) => RuleEvaluation::depends_on_election(
                tally(damage.directly_reachable(place)),
                votes_clause,
                electable,
                place,
            ),
            None => finding,
        }
    }

    fn worst_failure_orders(&self) -> Vec<Vec<usize>> {
        vec![self.votes.heaviest_first()]
    }

    fn describe_forced_recovery_risk(&self) -> LocalizedText {
        (self.variant.data_at_risk)()
    }

    fn durability_caveat(&self) -> Option<LocalizedText> {
        (self.variant.data_caveat)()
    }

    fn describe(&self) -> LocalizedText {
        if self.votes.total == 0 {
            return describe_no_started_voter();
        }
        let QuorumCount { total: all, required: need, .. } = QuorumCount::majority(0, self.votes.total);
        words!("{system} needs {need} of {all} votes.", system = self.system.name(), need, all)
    }

    fn notes(&self, cluster: &Cluster) -> Vec<LocalizedText> {
        let mut notes = (self.variant.notes)(cluster);
        if cluster.sites.len() > 2 {
            notes.push(words!(
                "The results for link failures assume pre-vote, which older versions lack or disable. Without pre-vote, a node that is cut off from the leader can force elections."
            ));
        }
        notes
    }

    fn depends_on_failure_order(&self) -> bool {
        self.min_quorum.is_some()
    }
}
