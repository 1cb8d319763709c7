//! Simulates corosync with dynamic voting or Raft.

use super::settings::VotequorumSettings;
use crate::model::{DEFAULT_PRIORITY, NodeSet, SettingValue};
use crate::quorum::{Stake, small_weights};
use crate::scenario::{LocalizedText, Scenario, words};
use crate::survive::model::{Answer, Cluster, FailureStep};
use crate::survive::simulation::{
    NodeMapping, effective_stakes, majority_scenario, no_equivalent_weights_error, scenario_with_quorum_rule,
};

/// The maximum cluster size for which all subsets of nodes are enumerated to find weights equivalent to corosync's
/// options.
const TRIED_MAX: usize = 10;

pub(super) fn build_scenario(
    cluster: &Cluster,
    _: &NodeMapping,
    steps: &[FailureStep],
    _: &[usize],
) -> Result<Scenario, LocalizedText> {
    if let Some(settings) = VotequorumSettings::from_cluster(cluster)
        .ok()
        .filter(|settings| matches_dynamic_voting(cluster, settings))
    {
        let mut run = majority_scenario("dynamic-voting", cluster)?;
        run.settings.set("tie-breaker", SettingValue::Switch(settings.tie_breakers.is_some()));
        return Ok(run);
    }
    let run = equivalent_raft_scenario(cluster)?;
    if !fixed_votes_match_outcome(cluster, &run, steps) {
        return Err(words!(
            "No simulation shows this row, because corosync adjusts its quorum after a failure and the model does not."
        ));
    }
    Ok(run)
}

/// Returns whether these settings make corosync behave like the dynamic voting protocol, whose tie-breaker is the
/// first node.
fn matches_dynamic_voting(cluster: &Cluster, settings: &VotequorumSettings) -> bool {
    let count = cluster.nodes.len();
    let is_plain =
        settings.device.is_none() && !settings.two_node && settings.expected_votes == count as u128;
    let is_in_order = settings.tie_breakers.as_ref().is_none_or(|nodes| nodes.iter().copied().eq(0..count));
    settings.last_man_standing && is_plain && is_in_order && cluster.nodes.iter().all(|node| node.started)
}

/// Returns whether a scenario with fixed votes agrees with corosync on whether the surviving nodes are quorate.
/// They can disagree because corosync remembers earlier memberships.
fn fixed_votes_match_outcome(cluster: &Cluster, run: &Scenario, steps: &[FailureStep]) -> bool {
    let crashes =
        |step: &FailureStep| FailureStep::crash_nodes(&cluster.failed_nodes(std::slice::from_ref(step)));
    let (lost, writes) = (
        cluster.failed_nodes(steps),
        cluster.assumed_outcome(&steps.iter().map(crashes).collect::<Vec<_>>()).writes,
    );
    let up: NodeSet =
        run.nodes().filter(|id| cluster.nodes[id.index()].started && !lost.contains(&id.index())).collect();
    let can_elect = run.rule().is_quorum(0, up) && up.iter().any(|node| run.can_lead(node));
    can_elect == (writes == Answer::Yes)
}

/// Builds a Raft scenario whose votes are equivalent to corosync's options, using a different threshold or an extra
/// half vote for a tie-breaker. The quorum device counts in every phase, so it is modelled as a voter that never
/// leads rather than as an arbiter.
fn equivalent_raft_scenario(cluster: &Cluster) -> Result<Scenario, LocalizedText> {
    let (stakes, count) = (effective_stakes(cluster), cluster.nodes.len());
    let mut run = if cluster.options.is_empty() && cluster.nodes.iter().all(|node| !node.arbiter) {
        majority_scenario("raft", cluster)?
    } else if count > TRIED_MAX {
        return Err(words!(
            "This cluster cannot be simulated, because simulations with corosync's options are limited to {TRIED_MAX} nodes.",
            TRIED_MAX
        ));
    } else {
        let mut started = cluster.clone();
        started.nodes.iter_mut().for_each(|node| node.started = true);
        let rule = started.validate_and_build_rule().map_err(|_| no_equivalent_weights_error())?;
        let members = |set: usize| (0..count).filter(move |node| set >> node & 1 == 1);
        // The quorum device cannot form a side on its own.
        let sets = (0..1 << count).filter(|set| members(*set).any(|node| !cluster.nodes[node].arbiter));
        let is_quorate = |set: usize| {
            let lost = FailureStep::crash_nodes(&members(!set).collect::<Vec<_>>());
            rule.evaluate(&[lost]).verdict.capabilities(cluster.system).writes == Answer::Yes
        };
        let (quorate, others): (Vec<usize>, Vec<usize>) = sets.partition(|set| is_quorate(*set));
        let separated = |stakes: Vec<Stake>| {
            let sum = |set: &usize| members(*set).map(|node| stakes[node]).sum::<Stake>();
            let needed = quorate.iter().map(sum).min().unwrap_or(sum(&usize::MAX) + Stake::new(1));
            others.iter().all(|set| sum(set) < needed).then(|| small_weights(&stakes, &[needed]))?
        };
        let favouring = |favoured: usize| {
            let stake = |(node, own): (usize, &Stake)| *own + *own + Stake::new((node == favoured).into());
            stakes.iter().enumerate().map(stake).collect()
        };
        let found = std::iter::once(stakes.clone()).chain((0..count).map(favouring)).find_map(separated);
        scenario_with_quorum_rule("raft", &found.ok_or_else(no_equivalent_weights_error)?)?
    };
    run.priorities =
        cluster.nodes.iter().map(|node| if node.arbiter { 0 } else { DEFAULT_PRIORITY }).collect();
    Ok(run)
}
