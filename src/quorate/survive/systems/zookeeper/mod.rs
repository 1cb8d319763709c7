//! Describes ZooKeeper for the fault-tolerance analysis: its limits, input formats, quorum rule and simulation model.

crate::model::translations!(crate::survive::systems::zookeeper);

mod facts;
pub(super) mod import;
mod rule;
mod run;
mod status;

use super::SystemDescriptor;
use crate::quorum::Stake;
use crate::survive::input::{FormatDetector, InputFormat};
use crate::survive::model::Attribute;
use crate::survive::model::profile::{ReplicationDesign, SystemProfile};
use crate::survive::simulation::SimulationModel;

pub(super) const DESCRIPTOR: SystemDescriptor = SystemDescriptor {
    profile: SystemProfile {
        node_attributes: &[Attribute::Votes, Attribute::Learner, Attribute::Group],
        votes_max: Stake::MAX,
        assumption_kinds: facts::ALL,
        health_command: "echo mntr | nc LEADER 2181",
        recovery_guide_url: "https://zookeeper.apache.org/doc/current/zookeeperAdmin.html",
        ..SystemProfile::new("zookeeper", "ZooKeeper", ReplicationDesign::ElectedLeader, rule::new)
    },
    input_formats: &[InputFormat::new(13, FormatDetector::Line(import::is_config), import::parse_cluster)],
    quorum_change_keywords: &[],
    deployment_hint: super::DeploymentHint {
        keywords: &["zookeeper", "ticktime"],
        commands: &["zkCli.sh config"],
    },
    simulation_model: SimulationModel {
        map_nodes: run::order_leader_last,
        ..SimulationModel::new(run::build_scenario)
    },
};
