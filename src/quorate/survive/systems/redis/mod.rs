//! Describes Redis for the fault-tolerance analysis: its options, input formats, failover rule and simulation model.

crate::model::translations!(crate::survive::systems::redis);

mod access;
mod entries;
mod facts;
mod files;
mod import;
mod rule;
mod run;
#[cfg(test)]
mod tests;
mod topology;

use super::SystemDescriptor;
use super::failover::FailoverRule;
use crate::survive::input::{FormatDetector, InputFormat};
use crate::survive::model::options::declare_option;
use crate::survive::model::profile::{ArbiterRole, ReplicationDesign, SystemProfile};
use crate::survive::model::{Attribute, OptionKind};
use crate::survive::simulation::SimulationModel;

pub(super) const DESCRIPTOR: SystemDescriptor = SystemDescriptor {
    profile: SystemProfile {
        arbiters: ArbiterRole::Monitors("sentinel-"),
        node_attributes: &[Attribute::Arbiter, Attribute::Host, Attribute::Priority],
        options: &[
            declare_option("min-replicas-to-write", OptionKind::Number),
            declare_option("min-replicas-max-lag", OptionKind::Number),
            declare_option("quorum", OptionKind::Number),
            declare_option("down-after-milliseconds", OptionKind::Number),
            declare_option("wait", OptionKind::Number),
            declare_option("appendonly", OptionKind::Flag),
        ],
        nodes_max: 16,
        assumption_kinds: facts::ALL,
        option_aliases: &[
            ("min-slaves-to-write", "min-replicas-to-write"),
            ("min-slaves-max-lag", "min-replicas-max-lag"),
        ],
        health_command: facts::STATUS_COMMAND,
        recovery_guide_url: "https://redis.io/topics/sentinel",
        ..SystemProfile::new("redis-sentinel", "Redis", ReplicationDesign::ExternalFailover, |cluster| {
            Ok(Box::new(FailoverRule::new(cluster, rule::RedisFailover::new)?))
        })
    },
    input_formats: &[InputFormat {
        is_partial_input: import::has_redis_settings,
        ..InputFormat::new(5, FormatDetector::Line(import::is_config), import::parse_cluster)
    }],
    quorum_change_keywords: &[
        "sentinel failover",
        "sentinel remove",
        "sentinel reset",
        "replicaof no one",
        "slaveof no one",
        "shutdown",
    ],
    deployment_hint: super::DeploymentHint {
        keywords: &["redis", "sentinel", "valkey"],
        commands: &["SENTINEL masters", "SENTINEL replicas <name>", "cat sentinel.conf redis.conf"],
    },
    simulation_model: SimulationModel {
        map_nodes: super::failover::run::order_servers_first,
        time_scale_option: Some("down-after-milliseconds"),
        ..SimulationModel::new(run::build_scenario)
    },
};
