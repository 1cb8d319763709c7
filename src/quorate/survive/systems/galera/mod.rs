//! Describes Galera for the fault-tolerance analysis: its limits, quorum rule and simulation model.

crate::model::translations!(crate::survive::systems::galera);

mod rule;
mod run;

use super::SystemDescriptor;
use crate::quorum::Stake;
use crate::survive::model::Attribute;
use crate::survive::model::profile::{ReplicationDesign, SystemProfile};
use crate::survive::simulation::SimulationModel;

pub(super) const DESCRIPTOR: SystemDescriptor = SystemDescriptor {
    profile: SystemProfile {
        node_attributes: &[Attribute::Votes, Attribute::Arbiter],
        votes_max: Stake::new(255),
        counts_towards_quorum: |node| node.started,
        health_command: "SHOW STATUS LIKE 'wsrep_cluster%'",
        recovery_guide_url: "https://mariadb.com/docs/galera-cluster/high-availability/resetting-the-quorum-cluster-bootstrap",
        ..SystemProfile::new("galera", "Galera", ReplicationDesign::EqualPeers, rule::new)
    },
    input_formats: &[],
    quorum_change_keywords: &[],
    deployment_hint: super::DeploymentHint { keywords: &["galera", "xtradb", "pxc"], commands: &[] },
    simulation_model: SimulationModel {
        caveat: run::simulation_caveat,
        relays_messages: true,
        ..SimulationModel::new(run::build_scenario)
    },
};
