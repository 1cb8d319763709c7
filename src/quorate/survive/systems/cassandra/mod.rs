//! The descriptor of Cassandra.

crate::model::translations!(crate::survive::systems::cassandra);

use super::SystemDescriptor;
use crate::survive::model::options::declare_option;
use crate::survive::model::profile::{ReplicationDesign, SystemProfile};
use crate::survive::model::{Attribute, OptionKind};
use crate::survive::simulation::SimulationModel;

pub(in crate::survive) mod rule;
mod run;

pub(super) const DESCRIPTOR: SystemDescriptor = SystemDescriptor {
    profile: SystemProfile {
        node_attributes: &[Attribute::Rack],
        options: &[
            declare_option("replication", OptionKind::PerSite),
            declare_option("consistency", OptionKind::Choice(rule::CONSISTENCY_LEVELS)),
        ],
        option_aliases: &[
            ("rf", "replication"),
            ("replication_factor", "replication"),
            ("level", "consistency"),
            ("consistency_level", "consistency"),
        ],
        nodes_max: 500,
        counts_towards_quorum: |node| node.started,
        health_command: "nodetool status",
        recovery_guide_url: "https://cassandra.apache.org/doc/latest/cassandra/managing/operating/topo_changes.html",
        ..SystemProfile::new("cassandra", "Cassandra", ReplicationDesign::TokenRing, rule::new)
    },
    input_formats: &[],
    quorum_change_keywords: &[],
    deployment_hint: super::DeploymentHint { keywords: &["cassandra", "k8ssandra"], commands: &[] },
    simulation_model: SimulationModel::new(run::build_scenario),
};
