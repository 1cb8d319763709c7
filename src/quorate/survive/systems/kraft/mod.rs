//! Describes KRaft for the fault-tolerance analysis: its input formats, quorum rule and simulation model.

crate::model::translations!(crate::survive::systems::kraft);

pub(super) mod facts;
pub(super) mod import;
pub(super) mod properties;

use super::SystemDescriptor;
use super::raft::{self, RaftVariant};
use crate::scenario::{LocalizedText, words};
use crate::survive::input::{FormatDetector, InputFormat};
use crate::survive::model::profile::{ReplicationDesign, SystemProfile};
use crate::survive::model::{Attribute, Cluster};

pub(super) const DESCRIPTOR: SystemDescriptor = SystemDescriptor {
    profile: SystemProfile {
        node_attributes: &[Attribute::Learner],
        assumption_kinds: &[facts::LAGGING_CONTROLLER],
        health_command: "kafka-metadata-quorum describe --replication",
        recovery_guide_url: "https://github.com/apache/kafka/blob/trunk/docs/operations/kraft.md",
        ..SystemProfile::new("kraft", "KRaft", ReplicationDesign::ElectedLeader, |cluster| {
            Ok(raft::new_rule(cluster, RAFT_VARIANT, None))
        })
    },
    input_formats: &[InputFormat::new(12, FormatDetector::Line(import::is_config), import::parse_cluster)],
    quorum_change_keywords: &["add controller", "remove controller"],
    deployment_hint: super::DeploymentHint {
        keywords: &["kraft", "kafkanodepool", "controller_quorum"],
        commands: &["kafka-metadata-quorum describe --status"],
    },
    simulation_model: raft::SIMULATION_MODEL,
};

const RAFT_VARIANT: RaftVariant = RaftVariant {
    data_at_risk: || words!("can lose metadata if disks are replaced"),
    data_caveat: || {
        Some(words!(
            "None of these failures loses an acknowledged write, unless controllers restart with empty disks."
        ))
    },
    ..RaftVariant::new(analysis_notes)
};

fn analysis_notes(_: &Cluster) -> Vec<LocalizedText> {
    vec![
        words!("Pre-vote is the default since Kafka 4.0."),
        words!(
            "The results apply to Kafka's controllers, not to topic replicas. Without a controller quorum, metadata cannot change and no partition can get a new leader."
        ),
    ]
}
