//! Simulates ZooKeeper with Zab.

use crate::model::{Expr, NodeSet, Rule};
use crate::quorum::Stake;
use crate::scenario::{LocalizedText, Quorums, Scenario, one_expr_per_vote};
use crate::survive::model::{Cluster, FailureStep, Member};
use crate::survive::simulation::{
    NodeMapping, default_scenario, in_every_group, majority_rule, scenario_with_quorum_rule,
};

use std::collections::BTreeSet;

/// Orders the nodes so that the leader has the highest ID, because Zab elects that node when the logs are equal.
pub(super) fn order_leader_last(cluster: &Cluster, _: &[FailureStep], leader: Option<usize>) -> NodeMapping {
    let mut nodes: Vec<usize> = (0..cluster.nodes.len()).collect();
    if let Some(leader) = leader.filter(|leader| *leader < nodes.len()) {
        nodes[leader..].rotate_left(1);
    }
    NodeMapping::from_nodes(nodes)
}

/// Builds a Zab scenario whose quorums need a majority within a majority of the groups.
pub(super) fn build_scenario(
    cluster: &Cluster,
    cast: &NodeMapping,
    _: &[FailureStep],
    _: &[usize],
) -> Result<Scenario, LocalizedText> {
    let of_group = |group| {
        let stake = |node: &Member| Stake::new(if node.group == group { node.effective_votes() } else { 0 });
        cast.nodes.iter().map(|node| stake(&cluster.nodes[*node])).collect::<Vec<_>>()
    };
    let groups: BTreeSet<_> =
        cluster.nodes.iter().filter(|node| node.effective_votes() > 0).map(|node| node.group).collect();
    let rules =
        groups.into_iter().map(|group| majority_rule(&of_group(group))).collect::<Result<Vec<_>, _>>()?;
    if let [only] = rules.as_slice() {
        return scenario_with_quorum_rule("zab", only);
    }
    let mut run = default_scenario("zab", cluster.nodes.len())?;
    run.weights =
        run.nodes().map(|node| rules.iter().map(|rule| rule.weights()[node.index()]).sum()).collect();
    run.thresholds = run.spec().default_thresholds(&run.weights);
    let groups = rules.iter().map(to_quorum_expr).collect();
    // A majority of two groups is both of them.
    let rule = if rules.len() == 2 { in_every_group(groups) } else { Expr::majority(groups) };
    run.quorums =
        Some(Quorums::Rules(run.spec().phases.iter().map(|phase| (phase.id, rule.clone())).collect()));
    Ok(run)
}

/// Converts weighted votes to a quorum expression in which each node appears once per vote.
fn to_quorum_expr(rule: &Rule) -> Expr {
    Expr::choose(rule.threshold(0).0 as usize, one_expr_per_vote(rule, NodeSet::full(rule.nodes())))
}
