//! Describes etcd for the fault-tolerance analysis: its input formats, quorum rule and simulation model.

crate::model::translations!(crate::survive::systems::etcd);

mod endpoints;
mod facts;
mod import;

pub(super) use import::parse_members_with_urls;

use super::SystemDescriptor;
use super::raft::{self, RaftVariant};
use crate::scenario::{LocalizedText, words};
use crate::survive::input::{FormatDetector, InputFormat};
use crate::survive::model::profile::{ReplicationDesign, SystemProfile};
use crate::survive::model::{Attribute, Cluster};

pub(super) const DESCRIPTOR: SystemDescriptor = SystemDescriptor {
    profile: SystemProfile {
        node_attributes: &[Attribute::Learner],
        assumption_kinds: facts::ALL,
        health_command: "etcdctl endpoint health --cluster",
        recovery_guide_url: "https://etcd.io/docs/v3.6/op-guide/recovery/",
        ..SystemProfile::new("etcd", "etcd", ReplicationDesign::ElectedLeader, |cluster| {
            Ok(raft::new_rule(cluster, RAFT_VARIANT, None))
        })
    },
    input_formats: &[
        InputFormat::new(
            3,
            FormatDetector::Object { key: "\"peerURLs\"", test: import::is_json },
            import::parse_cluster,
        ),
        InputFormat::new(9, FormatDetector::Line(import::is_member_list), import::parse_cluster),
    ],
    quorum_change_keywords: &[
        "member add",
        "member remove",
        "member promote",
        "added to cluster",
        "learner to cluster",
        "removed from cluster",
        "promoted in cluster",
        "pre vote false",
        "force new cluster",
        "snapshot restore",
    ],
    deployment_hint: super::DeploymentHint { keywords: &["etcd"], commands: &["etcdctl member list"] },
    simulation_model: raft::SIMULATION_MODEL,
};

/// etcd's variant of Raft, in which a learner rejects client requests (`isRPCSupportedForLearner`).
const RAFT_VARIANT: RaftVariant =
    RaftVariant { learners_serve_clients: false, ..RaftVariant::new(analysis_notes) };

fn analysis_notes(_: &Cluster) -> Vec<LocalizedText> {
    vec![words!(
        "The results apply to linearizable reads. Any running member still serves serializable reads, which may return stale data."
    )]
}
