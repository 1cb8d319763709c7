//! Describes Patroni for the fault-tolerance analysis: its options, input formats, failover rule and simulation model.

crate::model::translations!(crate::survive::systems::patroni);

mod explanations;
mod facts;
mod import;
mod rule;
mod run;
mod standbys;

use super::SystemDescriptor;
use super::failover::FailoverRule;
use crate::survive::input::{FormatDetector, InputFormat};
use crate::survive::model::options::declare_option;
use crate::survive::model::profile::{ArbiterRole, ReplicationDesign, SystemProfile};
use crate::survive::model::{Attribute, OptionKind};
use crate::survive::simulation::SimulationModel;

pub(super) const DESCRIPTOR: SystemDescriptor = SystemDescriptor {
    profile: SystemProfile {
        arbiters: ArbiterRole::Controller("store"),
        node_attributes: &[
            Attribute::Arbiter,
            Attribute::Host,
            Attribute::Priority,
            Attribute::Sync,
            Attribute::NoSync,
            Attribute::Lag,
        ],
        options: &[
            declare_option("synchronous_mode", OptionKind::Choice(&["off", "on", "quorum"])),
            declare_option("synchronous_mode_strict", OptionKind::Flag),
            declare_option(
                "synchronous_commit",
                OptionKind::Choice(&["on", "local", "off", "remote_write", "remote_apply"]),
            ),
            declare_option("failsafe_mode", OptionKind::Flag),
            declare_option("ttl", OptionKind::Number),
            declare_option("maximum_lag_on_failover", OptionKind::Number),
            declare_option("synchronous_node_count", OptionKind::Number),
            declare_option(standbys::StandbyNames::OPTION, OptionKind::Text),
            declare_option("pause", OptionKind::Flag),
        ],
        assumption_kinds: facts::ALL,
        nodes_max: 16,
        health_command: "patronictl list",
        recovery_guide_url: "https://patroni.readthedocs.io/en/latest/patronictl.html#patronictl-failover",
        ..SystemProfile::new(
            "postgresql-patroni",
            "Patroni",
            ReplicationDesign::ExternalFailover,
            |cluster| Ok(Box::new(FailoverRule::new(cluster, rule::PatroniFailover::new)?)),
        )
    },
    input_formats: &[InputFormat {
        is_partial_input: import::has_dynamic_config,
        // This format is tried before etcd's, because the input may include the member list of an etcd store.
        ..InputFormat::new(2, FormatDetector::Line(import::has_members), import::parse_cluster)
    }],
    quorum_change_keywords: &[
        "pause",
        "resume",
        "edit config",
        "patch",
        "xpatch",
        "reinit",
        "reinitialize",
        "switchover",
        "failover",
        "alter system",
        "member add",
        "member remove",
        "member promote",
    ],
    deployment_hint: super::DeploymentHint {
        keywords: &["patroni", "spilo", "zalan.do", "crunchydata", "perconapg", "stackgres"],
        commands: &["patronictl list", "patronictl show-config"],
    },
    simulation_model: SimulationModel {
        map_nodes: run::select_simulated_nodes,
        ..SimulationModel::new(run::build_scenario)
    },
};
