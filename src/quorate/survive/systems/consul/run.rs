//! Simulates Consul with Raft.

use crate::scenario::{Scenario, Words, words};
use crate::survive::model::{Cluster, Step};
use crate::survive::simulation::{Cast, stakes, voting};

pub(super) fn of(cluster: &Cluster, _: &Cast, steps: &[Step], _: &[usize]) -> Result<Scenario, Words> {
    if needs_order(cluster, steps) {
        return Err(words!(
            "No simulation shows this row, because the model has no autopilot to remove dead servers."
        ));
    }
    voting("raft", &stakes(cluster))
}

/// Returns whether the outcome after any of the steps would differ if the failures so far had been simultaneous.
fn needs_order(cluster: &Cluster, steps: &[Step]) -> bool {
    (2..=steps.len()).map(|count| &steps[..count]).any(|steps| {
        let at_once = Step::lose(steps.iter().flat_map(|step| step.losses.clone()).collect());
        cluster.assumed_outcome(steps) != cluster.assumed_outcome(&[at_once])
    })
}
