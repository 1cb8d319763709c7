//! Simulates Galera with dynamic voting.

use crate::scenario::{Scenario, Words, words};
use crate::survive::model::finding::Verdict;
use crate::survive::model::{Cluster, Step};
use crate::survive::simulation::{Cast, has_cut, stakes, voting};

pub(super) fn of(cluster: &Cluster, cast: &Cast, _: &[Step], _: &[usize]) -> Result<Scenario, Words> {
    Ok(Scenario { arbiters: cast.arbiters(cluster), ..voting("dynamic-voting", &stakes(cluster))? })
}

/// Returns a warning if the cluster stays whole only because Galera relays messages around a failed link, which the
/// simulation does not do.
pub(super) fn caveat(cluster: &Cluster, _: &Scenario, steps: &[Step]) -> Option<Words> {
    let stays_whole =
        || cluster.checked_rule().is_ok_and(|rule| rule.judge(steps).verdict == Verdict::Writes);
    (has_cut(steps) && stays_whole())
        .then(|| words!("The simulation does not relay messages, so it may drop a node that Galera keeps."))
}
