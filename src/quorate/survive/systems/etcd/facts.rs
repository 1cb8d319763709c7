//! The assumptions that the etcd importer may make when its input is incomplete.

use crate::scenario::words;
use crate::survive::model::Cluster;
use crate::survive::model::facts::{self, Fact};

pub(super) const ALL: &[Fact] = &[NO_LEARNERS, UNHEALTHY];

pub(super) const UNHEALTHY: Fact = Fact { command: "etcdctl endpoint health --cluster", ..facts::UNHEALTHY };

pub(super) const NO_LEARNERS: Fact = Fact::named("no-learners", |_| words!("which members are learners"))
    .assuming(|_| words!("The list does not show learners, so all members are assumed to vote."))
    .settled_by("ETCDCTL_API=3 etcdctl member list")
    .open_while(|cluster, _| !cluster.nodes.iter().any(|node| node.learner))
    .otherwise(with_a_learner);

/// Returns one copy of the cluster per node, in which that node is a learner. By default, etcd allows only one learner.
fn with_a_learner(cluster: &Cluster, _: &str) -> Vec<Cluster> {
    let demote = |index| cluster.with_nodes(&[index], |node| node.learner = true);
    (0..cluster.nodes.len()).map(demote).collect()
}
