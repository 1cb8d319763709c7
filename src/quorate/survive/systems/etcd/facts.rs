//! The assumptions that the etcd importer may make when its input is incomplete.

use crate::scenario::words;
use crate::survive::model::Cluster;
use crate::survive::model::facts::{self, AssumptionKind};

pub(super) const ALL: &[AssumptionKind] = &[NO_LEARNERS, UNHEALTHY];

pub(super) const UNHEALTHY: AssumptionKind = AssumptionKind {
    resolving_command: "etcdctl endpoint health --cluster",
    ..facts::UNIDENTIFIED_UNHEALTHY_VOTER
};

pub(super) const NO_LEARNERS: AssumptionKind =
    AssumptionKind::named("no-learners", |_| words!("which members are learners"))
        .with_assumption_text(|_| {
            words!("The list does not show learners, so all members are assumed to vote.")
        })
        .resolved_by_command("ETCDCTL_API=3 etcdctl member list")
        .unresolved_while(|cluster, _| !cluster.nodes.iter().any(|node| node.learner))
        .with_alternatives(variants_with_one_learner);

/// Returns one copy of the cluster per node, in which that node is a learner. By default, etcd allows only one learner.
fn variants_with_one_learner(cluster: &Cluster, _: &str) -> Vec<Cluster> {
    let demote = |index| cluster.with_modified_nodes(&[index], |node| node.learner = true);
    (0..cluster.nodes.len()).map(demote).collect()
}
