//! Simulates Galera with dynamic voting.

use crate::scenario::{LocalizedText, Scenario, words};
use crate::survive::model::finding::AvailabilityVerdict;
use crate::survive::model::{Cluster, FailureStep};
use crate::survive::simulation::{NodeMapping, has_network_failure, majority_scenario};

pub(super) fn build_scenario(
    cluster: &Cluster,
    cast: &NodeMapping,
    _: &[FailureStep],
    _: &[usize],
) -> Result<Scenario, LocalizedText> {
    Ok(Scenario { arbiters: cast.arbiters(cluster), ..majority_scenario("dynamic-voting", cluster)? })
}

/// Returns a warning if the cluster stays whole only because Galera relays messages around a failed link, which the
/// simulation does not do.
pub(super) fn simulation_caveat(
    cluster: &Cluster,
    _: &Scenario,
    steps: &[FailureStep],
) -> Option<LocalizedText> {
    let stays_whole = || {
        cluster
            .validate_and_build_rule()
            .is_ok_and(|rule| rule.evaluate(steps).verdict == AvailabilityVerdict::Available)
    };
    (has_network_failure(steps) && stays_whole())
        .then(|| words!("The simulation does not relay messages, so it may drop a node that Galera keeps."))
}
