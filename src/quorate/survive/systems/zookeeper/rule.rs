//! ZooKeeper's quorum rule. A quorum needs more than half of the weight in more than half of the groups
//! (`QuorumHierarchical.containsQuorum`).
//!
//! If no groups are configured, all voters form one group, which gives a simple majority.

use crate::scenario::{InputError, LocalizedText, words};
use crate::survive::model::check::missing_field_error;
use crate::survive::model::failure_state::{
    FailureState, NodeWeights, SiteMask, SurvivingWeight, filter_sites, iter_sites,
};
use crate::survive::model::finding::{
    AvailabilityVerdict, ClauseFormatter, QuorumCount, RuleEvaluation, votes_clause,
};
use crate::survive::model::rule::{AvailabilityRule, evaluate_leader_quorum};
use crate::survive::model::{Cluster, FailureStep, Member};
use std::collections::BTreeSet;

struct ZooKeeperRule {
    /// The nodes' voting weights in each `group.N` of a hierarchical quorum. Groups with a total weight of 0 are
    /// omitted, because they do not count.
    group_weights: Vec<NodeWeights>,
    voter_counts: NodeWeights,
    node_counts: NodeWeights,
}

pub(super) fn new(cluster: &Cluster) -> Result<Box<dyn AvailabilityRule>, InputError> {
    let ungrouped = cluster.nodes.iter().position(|node| !node.learner && node.group.is_none());
    if let Some(index) = ungrouped.filter(|_| cluster.nodes.iter().any(|node| node.group.is_some())) {
        let expected = words!("a number, because other nodes have a group");
        return Err(missing_field_error(format!("nodes[{index}].group"), expected));
    }
    let ids: BTreeSet<_> = cluster.nodes.iter().map(|node| node.group).collect();
    let group =
        |id| NodeWeights::new(cluster, |node| if node.group == id { node.effective_votes() } else { 0 });
    Ok(Box::new(ZooKeeperRule {
        group_weights: ids.into_iter().map(group).filter(|group| group.total > 0).collect(),
        voter_counts: NodeWeights::from_predicate(cluster, Member::can_lead),
        node_counts: NodeWeights::from_predicate(cluster, |_| true),
    }))
}

impl ZooKeeperRule {
    fn tally(&self, left: &[SurvivingWeight], reach: SiteMask) -> QuorumCount {
        let groups = self.group_weights.iter().zip(left);
        let mut groups = groups.map(|(group, left)| QuorumCount::majority(left.sum(reach), group.total));
        match self.group_weights.len() {
            1 => groups.next().unwrap_or_default(),
            all => QuorumCount::majority(groups.filter(|group| group.is_met()).count() as u128, all as u128),
        }
    }
}

fn describe_group_majority(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    tally.fill_template(
        who,
        text!("{who} has a majority in {have} of {all} groups and needs a majority in {need}"),
    )
}

impl AvailabilityRule for ZooKeeperRule {
    fn evaluate(&self, steps: &[FailureStep]) -> RuleEvaluation {
        let damage = FailureState::from_steps(steps);
        let left: Vec<SurvivingWeight> =
            self.group_weights.iter().map(|group| group.surviving(&damage)).collect();
        let (voters, live) =
            (self.voter_counts.surviving(&damage).live_sites, self.node_counts.surviving(&damage).live_sites);
        let clause: ClauseFormatter =
            if self.group_weights.len() == 1 { votes_clause } else { describe_group_majority };
        let finding = evaluate_leader_quorum(&damage, voters, live, clause, |reach| self.tally(&left, reach));
        if finding.verdict == AvailabilityVerdict::Unavailable
            || iter_sites(voters).all(|place| voters & !damage.directly_reachable(place) == 0)
        {
            return finding;
        }
        // Voters pass on the best candidate that they have heard of, whether or not it reaches a quorum.
        let tally = |place| self.tally(&left, damage.directly_reachable(place));
        let electable = filter_sites(voters, |place| tally(place).is_met());
        let heard = iter_sites(electable).next().map_or(0, |place| damage.connected_component(place, voters));
        let Some(place) = iter_sites(heard & !electable).next() else { return finding };
        RuleEvaluation::depends_on_election(tally(place), clause, electable, place)
    }

    fn worst_failure_orders(&self) -> Vec<Vec<usize>> {
        let breaking =
            |group: &NodeWeights| group.smallest_blocking_set(QuorumCount::majority(0, group.total).required);
        let mut groups: Vec<Vec<usize>> = self.group_weights.iter().map(breaking).collect();
        groups.sort_by_key(Vec::len);
        vec![groups.concat()]
    }

    fn describe(&self) -> LocalizedText {
        if let [only] = self.group_weights.as_slice() {
            let QuorumCount { total: all, required: need, .. } = QuorumCount::majority(0, only.total);
            return words!("ZooKeeper needs {need} of {all} votes.", need, all);
        }
        let QuorumCount { total: all, required: need, .. } =
            QuorumCount::majority(0, self.group_weights.len() as u128);
        words!("ZooKeeper needs more than half of the weight in {need} of {all} groups.", need, all)
    }

    fn notes(&self, cluster: &Cluster) -> Vec<LocalizedText> {
        let mut notes =
            vec![words!("A server without a quorum also rejects reads, unless read-only mode is enabled.")];
        if cluster
            .nodes
            .iter()
            .any(|node| !node.learner && node.group.is_none() && node.effective_votes() != 1)
        {
            notes.push(words!(
                "ZooKeeper uses weights only if groups are configured. The results assume that all voters are in one group."
            ));
        }
        let ids: BTreeSet<_> = cluster.nodes.iter().filter_map(|node| node.group).collect();
        if ids.len() > self.group_weights.len() {
            notes.push(words!("Groups with a total weight of 0 are ignored."));
        }
        notes
    }
}
