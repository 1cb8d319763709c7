//! Describes MySQL for the fault-tolerance analysis: its options, input formats, failover rule and simulation model.

crate::model::translations!(crate::survive::systems::mysql);

mod facts;
mod import;
mod rule;
mod run;
#[cfg(test)]
mod tests;

use super::SystemDescriptor;
use super::failover::FailoverRule;
use crate::survive::input::{FormatDetector, InputFormat};
use crate::survive::model::options::declare_option;
use crate::survive::model::profile::{ReplicationDesign, SystemProfile};
use crate::survive::model::{Attribute, OptionKind};
use crate::survive::simulation::SimulationModel;

const SEMI_SYNC_PREFIX: &str = "rpl_semi_sync_source_";
const SEMI_SYNC_ENABLED: &str = "rpl_semi_sync_source_enabled";
const TIMEOUT: &str = "rpl_semi_sync_source_timeout";
const WAIT_FOR_REPLICA_COUNT: &str = "rpl_semi_sync_source_wait_for_replica_count";
const WAIT_NO_REPLICA: &str = "rpl_semi_sync_source_wait_no_replica";
const WAIT_POINT: &str = "rpl_semi_sync_source_wait_point";
const WAIT_POINTS: &[&str] = &["AFTER_SYNC", "AFTER_COMMIT"];

pub(super) const DESCRIPTOR: SystemDescriptor = SystemDescriptor {
    profile: SystemProfile {
        node_attributes: &[Attribute::Host, Attribute::NoSync],
        options: &[
            declare_option(SEMI_SYNC_ENABLED, OptionKind::Flag),
            declare_option(TIMEOUT, OptionKind::Number),
            declare_option(WAIT_FOR_REPLICA_COUNT, OptionKind::Number),
            declare_option(WAIT_NO_REPLICA, OptionKind::Choice(&["ON", "OFF"])),
            declare_option(WAIT_POINT, OptionKind::Choice(WAIT_POINTS)),
        ],
        nodes_max: 16,
        assumption_kinds: facts::ALL,
        option_aliases: &[
            ("rpl_semi_sync_master_enabled", SEMI_SYNC_ENABLED),
            ("rpl_semi_sync_master_timeout", TIMEOUT),
            ("rpl_semi_sync_master_wait_for_slave_count", WAIT_FOR_REPLICA_COUNT),
            ("rpl_semi_sync_master_wait_no_slave", WAIT_NO_REPLICA),
            ("rpl_semi_sync_master_wait_point", WAIT_POINT),
        ],
        health_command: "SHOW REPLICAS",
        recovery_guide_url: "https://dev.mysql.com/doc/refman/8.4/en/replication-solutions-switch.html",
        ..SystemProfile::new("mysql-semisync", "MySQL", ReplicationDesign::ExternalFailover, |cluster| {
            Ok(Box::new(FailoverRule::new(cluster, rule::MySqlFailover::new)?))
        })
    },
    input_formats: &[InputFormat {
        is_partial_input: import::is_option_file,
        ..InputFormat::new(7, FormatDetector::Line(import::is_config), import::parse_cluster)
    }],
    quorum_change_keywords: &["set global", "set persist", "stop replica", "stop slave", "uninstall plugin"],
    deployment_hint: super::DeploymentHint {
        keywords: &["mysql"],
        commands: &["SHOW VARIABLES", "SHOW REPLICAS"],
    },
    simulation_model: SimulationModel {
        map_nodes: run::select_simulated_nodes,
        ..SimulationModel::new(run::build_scenario)
    },
};
