//! Simulates MongoDB with Raft.

use super::rule::writes_alone;
use crate::scenario::{Scenario, Words, words};
use crate::survive::model::{Answer, Cluster, Step};
use crate::survive::simulation::{Cast, has_cut, priorities, stakes, voting};

pub(super) fn of(
    cluster: &Cluster,
    cast: &Cast,
    steps: &[Step],
    holders: &[usize],
) -> Result<Scenario, Words> {
    let arbiters = cast.arbiters(cluster);
    let mut run = Scenario { arbiters, priorities: priorities(cluster), ..voting("raft", &stakes(cluster))? };
    // Without arbiters, a simulated leader stays as long as it can commit, whereas a real primary steps down when
    // it loses its majority.
    let keeps_majority = !has_cut(steps) && cluster.assumed_outcome(steps).writes == Answer::Yes;
    if writes_alone(cluster) && (keeps_majority || !arbiters.is_empty() || !holders.is_empty()) {
        run.thresholds[1] = 1;
    }
    Ok(run)
}

pub(super) fn caveat(cluster: &Cluster, run: &Scenario, _: &[Step]) -> Option<Words> {
    (writes_alone(cluster) && run.thresholds[1] > 1)
        .then(|| words!("In the simulation, writes wait for a majority so that the primary steps down when it loses its majority."))
}
