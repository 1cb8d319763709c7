//! Simulates MongoDB with Raft.

use super::rule::has_write_concern_one;
use crate::scenario::{LocalizedText, Scenario, words};
use crate::survive::model::{Answer, Cluster, FailureStep};
use crate::survive::simulation::{NodeMapping, has_network_failure, integer_priorities, majority_scenario};

pub(super) fn build_scenario(
    cluster: &Cluster,
    cast: &NodeMapping,
    steps: &[FailureStep],
    holders: &[usize],
) -> Result<Scenario, LocalizedText> {
    let arbiters = cast.arbiters(cluster);
    let mut run =
        Scenario { arbiters, priorities: integer_priorities(cluster), ..majority_scenario("raft", cluster)? };
    // Without arbiters, a simulated leader stays as long as it can commit, whereas a real primary steps down when
    // it loses its majority.
    let keeps_majority = !has_network_failure(steps) && cluster.assumed_outcome(steps).writes == Answer::Yes;
    if has_write_concern_one(cluster) && (keeps_majority || !arbiters.is_empty() || !holders.is_empty()) {
        run.thresholds[1] = 1;
    }
    Ok(run)
}

/// Selects all nodes. `nosync` is reported as unsupported, because no simulated voter delays its acknowledgements.
pub(super) fn map_nodes(cluster: &Cluster, _: &[FailureStep], _: Option<usize>) -> NodeMapping {
    let is_delayed = cluster.nodes.iter().any(|node| node.nosync && node.effective_votes() > 0);
    let unmodelled_settings = Vec::from_iter(is_delayed.then_some("nosync"));
    NodeMapping { unmodelled_settings, ..NodeMapping::from_nodes((0..cluster.nodes.len()).collect()) }
}

pub(super) fn simulation_caveat(
    cluster: &Cluster,
    run: &Scenario,
    _: &[FailureStep],
) -> Option<LocalizedText> {
    (has_write_concern_one(cluster) && run.thresholds[1] > 1)
        .then(|| words!("In the simulation, writes wait for a majority so that the primary steps down when it loses its majority."))
}
