//! Simulates Consul with Raft.

use crate::scenario::{LocalizedText, Scenario, words};
use crate::survive::model::{Cluster, FailureStep};
use crate::survive::simulation::{NodeMapping, majority_scenario};

pub(super) fn build_scenario(
    cluster: &Cluster,
    _: &NodeMapping,
    steps: &[FailureStep],
    _: &[usize],
) -> Result<Scenario, LocalizedText> {
    if depends_on_failure_order(cluster, steps) {
        return Err(words!(
            "No simulation shows this row, because the model has no autopilot to remove dead servers."
        ));
    }
    majority_scenario("raft", cluster)
}

/// Returns whether the outcome after any of the steps would differ if the failures so far had been simultaneous.
fn depends_on_failure_order(cluster: &Cluster, steps: &[FailureStep]) -> bool {
    (2..=steps.len()).map(|count| &steps[..count]).any(|steps| {
        let at_once = FailureStep::lose(steps.iter().flat_map(|step| step.losses.clone()).collect());
        cluster.assumed_outcome(steps) != cluster.assumed_outcome(&[at_once])
    })
}
