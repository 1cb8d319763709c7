//! Simulates ZooKeeper with Zab.

use crate::model::{Expr, NodeSet, Rule};
use crate::quorum::Stake;
use crate::scenario::{Quorums, Scenario, Words, each_vote};
use crate::survive::model::{Cluster, Member, Step};
use crate::survive::simulation::{Cast, in_every_group, majority, plain, ruled};

use std::collections::BTreeSet;

/// Orders the nodes so that the leader has the highest ID, because Zab elects that node when the logs are equal.
pub(super) fn cast(cluster: &Cluster, _: &[Step], leader: Option<usize>) -> Cast {
    let mut nodes: Vec<usize> = (0..cluster.nodes.len()).collect();
    if let Some(leader) = leader.filter(|leader| *leader < nodes.len()) {
        nodes[leader..].rotate_left(1);
    }
    Cast::of(nodes)
}

/// Builds a Zab scenario whose quorums need a majority within a majority of the groups.
pub(super) fn of(cluster: &Cluster, cast: &Cast, _: &[Step], _: &[usize]) -> Result<Scenario, Words> {
    let of_group = |group| {
        let stake = |node: &Member| Stake::new(if node.group == group { node.weight() } else { 0 });
        cast.nodes.iter().map(|node| stake(&cluster.nodes[*node])).collect::<Vec<_>>()
    };
    let groups: BTreeSet<_> =
        cluster.nodes.iter().filter(|node| node.weight() > 0).map(|node| node.group).collect();
    let rules = groups.into_iter().map(|group| majority(&of_group(group))).collect::<Result<Vec<_>, _>>()?;
    if let [only] = rules.as_slice() {
        return ruled("zab", only);
    }
    let mut run = plain("zab", cluster.nodes.len())?;
    run.weights =
        run.nodes().map(|node| rules.iter().map(|rule| rule.weights()[node.index()]).sum()).collect();
    run.thresholds = run.spec().usual(&run.weights);
    let groups = rules.iter().map(as_expr).collect();
    // A majority of two groups is both of them.
    let rule = if rules.len() == 2 { in_every_group(groups) } else { Expr::majority(groups) };
    run.quorums =
        Some(Quorums::Rules(run.spec().phases.iter().map(|phase| (phase.id, rule.clone())).collect()));
    Ok(run)
}

/// Converts weighted votes to a quorum expression in which each node appears once per vote.
fn as_expr(rule: &Rule) -> Expr {
    Expr::choose(rule.threshold(0).0 as usize, each_vote(rule, NodeSet::full(rule.nodes())))
}
