//! Describes corosync for the fault-tolerance analysis: its options, input formats, quorum rule and simulation model.

crate::model::translations!(crate::survive::systems::corosync);

mod facts;
mod import;
mod quorumtool;
mod rule;
mod run;
mod settings;

use super::SystemDescriptor;
use crate::quorum::Stake;
use crate::sim::Shutdown;
use crate::survive::input::{FormatDetector, InputFormat};
use crate::survive::model::options::declare_option;
use crate::survive::model::profile::{ArbiterRole, ReplicationDesign, ServiceKind, SystemProfile};
use crate::survive::model::{Attribute, OptionKind};
use crate::survive::simulation::SimulationModel;

pub(super) const DESCRIPTOR: SystemDescriptor = SystemDescriptor {
    profile: SystemProfile {
        service: ServiceKind::Quorum,
        arbiters: ArbiterRole::QuorumDevice(&["algorithm", "tie_breaker"]),
        node_attributes: &[Attribute::Votes, Attribute::Arbiter],
        options: &[
            declare_option("two_node", OptionKind::Flag),
            declare_option("wait_for_all", OptionKind::Flag),
            declare_option("last_man_standing", OptionKind::Flag),
            declare_option("last_man_standing_window", OptionKind::Number),
            declare_option("auto_tie_breaker", OptionKind::Flag),
            declare_option("auto_tie_breaker_node", LOWEST_OR_HIGHEST),
            declare_option("expected_votes", OptionKind::Number),
            declare_option("algorithm", OptionKind::Choice(&["ffsplit", "lms"])),
            declare_option("tie_breaker", LOWEST_OR_HIGHEST),
        ],
        votes_max: Stake::new(u32::MAX as u128),
        assumption_kinds: facts::ALL,
        health_command: "corosync-quorumtool -s",
        recovery_guide_url: "https://github.com/corosync/corosync/blob/main/man/corosync-quorumtool.8",
        ..SystemProfile::new("corosync", "corosync", ReplicationDesign::EqualPeers, rule::new)
    },
    input_formats: &[
        InputFormat::new(8, FormatDetector::Line(import::is_config), import::parse_cluster),
        InputFormat::new(10, FormatDetector::Line(quorumtool::is_status_output), quorumtool::parse_cluster),
    ],
    quorum_change_keywords: &[
        "pvecm expected",
        "pvecm add",
        "pvecm delnode",
        "pvecm qdevice",
        "quorumtool e",
        "quorumtool v",
        "pcs quorum update",
        "pcs quorum expected votes",
        "quorum device add",
        "quorum device remove",
        "cluster node add",
        "cluster node remove",
    ],
    deployment_hint: super::DeploymentHint { keywords: &["corosync"], commands: &["corosync-quorumtool -s"] },
    simulation_model: SimulationModel {
        // corosync does not lower its expected votes for a node that leaves.
        clean_shutdown_fault: Shutdown::Killed,
        ..SimulationModel::new(run::build_scenario)
    },
};

const LOWEST_OR_HIGHEST: OptionKind = OptionKind::Choice(&["lowest", "highest"]);
