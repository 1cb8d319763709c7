//! What the etcd importer may have to assume.

use crate::scenario::words;
use crate::survive::model::Cluster;
use crate::survive::model::facts::{Fact, Scope};

pub(super) const ALL: &[Fact] = &[NO_LEARNERS, UNHEALTHY];

pub(super) const UNHEALTHY: Fact = Fact {
    scope: Scope::Everything,
    ..Fact::new(
        "unhealthy",
        |_| words!("the unhealthy member"),
        |_| {
            words!(
                "A member failed a health check, but is assumed to be running. Paste only the member list, and include that member in the failure that you test."
            )
        },
    )
};

pub(super) const NO_LEARNERS: Fact = Fact {
    is_open: |cluster, _| !cluster.nodes.iter().any(|node| node.learner),
    alternatives: with_a_learner,
    ..Fact::new(
        "no-learners",
        |_| words!("which members are learners"),
        |_| {
            words!(
                "The list does not show learners, so all members are assumed to vote. This always holds for servers older than 3.4. For newer servers, paste the output of `ETCDCTL_API=3 etcdctl member list`."
            )
        },
    )
};

/// By default, etcd allows one learner.
fn with_a_learner(cluster: &Cluster, _: &str) -> Vec<Cluster> {
    let demote = |index: usize| {
        let mut other = cluster.clone();
        other.nodes[index].learner = true;
        other
    };
    (0..cluster.nodes.len()).map(demote).collect()
}
