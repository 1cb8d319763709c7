//! What the etcd importer may have to assume.

use crate::scenario::words;
use crate::survive::model::Cluster;
use crate::survive::model::facts::{self, Fact};

pub(super) const ALL: &[Fact] = &[NO_LEARNERS, UNHEALTHY];

pub(super) const UNHEALTHY: Fact = Fact { command: "etcdctl endpoint health --cluster", ..facts::UNHEALTHY };

pub(super) const NO_LEARNERS: Fact = Fact {
    is_open: |cluster, _| !cluster.nodes.iter().any(|node| node.learner),
    alternatives: with_a_learner,
    command: "ETCDCTL_API=3 etcdctl member list",
    ..Fact::new(
        "no-learners",
        |_| words!("which members are learners"),
        |_| words!("The list does not show learners, so all members are assumed to vote."),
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
