//! Describes Kafka for the fault-tolerance analysis: its options, input formats, failover rule and simulation model.

crate::model::translations!(crate::survive::systems::kafka);

mod describe;
mod ensemble;
mod facts;
mod import;
mod rule;
mod run;
mod servers;
#[cfg(test)]
mod tests;
mod topic;

use super::SystemDescriptor;
use super::failover::FailoverRule;
use crate::scenario::InputError;
use crate::survive::input::{FormatDetector, InputFormat};
use crate::survive::model::options::declare_option;
use crate::survive::model::profile::{ArbiterRole, ReplicationDesign, SystemProfile};
use crate::survive::model::rule::AvailabilityRule;
use crate::survive::model::{Attribute, Cluster, OptionKind};
use crate::survive::simulation::SimulationModel;

/// The maximum number of brokers and controllers together.
const NODES_MAX: usize = 64;

pub(super) const DESCRIPTOR: SystemDescriptor = SystemDescriptor {
    profile: SystemProfile {
        arbiters: ArbiterRole::Controller("controller"),
        node_attributes: &[Attribute::Arbiter, Attribute::Host],
        options: &[
            declare_option(rule::ACKS, OptionKind::Choice(&["all", "1"])),
            declare_option(rule::MIN_ISR, OptionKind::Number),
            declare_option(rule::UNCLEAN_ELECTION, OptionKind::Flag),
        ],
        has_topic_partitions: true,
        nodes_max: NODES_MAX,
        assumption_kinds: facts::ALL,
        health_command: facts::DESCRIBE_TOPICS_COMMAND,
        recovery_guide_url: "https://cwiki.apache.org/confluence/display/KAFKA/KIP-460%3A+Admin+Leader+Election+RPC",
        ..SystemProfile::new("kafka", "Kafka", ReplicationDesign::ExternalFailover, new_rule)
    },
    input_formats: &[InputFormat {
        is_partial_input: import::is_partial_input,
        ..InputFormat::new(6, FormatDetector::Line(describe::describes_partition), import::parse_cluster)
    }],
    quorum_change_keywords: &[
        "alter",
        "reassign partitions",
        "election type",
        "add controller",
        "remove controller",
        "acks 0",
        "acks 1",
    ],
    deployment_hint: super::DeploymentHint {
        keywords: &["kafka", "strimzi"],
        commands: &["kafka-topics --describe"],
    },
    simulation_model: SimulationModel {
        map_nodes: run::select_simulated_nodes,
        caveat: run::simulation_caveat,
        ..SimulationModel::new(run::build_scenario)
    },
};

fn new_rule(cluster: &Cluster) -> Result<Box<dyn AvailabilityRule>, InputError> {
    Ok(match cluster.partitions.is_empty() {
        true => Box::new(FailoverRule::new(cluster, rule::KafkaPartition::new)?),
        false => Box::new(topic::MultiPartitionRule::new(cluster)?),
    })
}
