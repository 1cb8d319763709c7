//! Describes Consul for the fault-tolerance analysis: its options, input formats, quorum rule and simulation model.

crate::model::translations!(crate::survive::systems::consul);

mod facts;
mod import;
mod run;

use super::SystemDescriptor;
use super::raft::{self, RaftVariant};
use crate::scenario::{InputError, LocalizedText, words};
use crate::survive::input::{FormatDetector, InputFormat};
use crate::survive::model::options::{OptionReader, declare_option};
use crate::survive::model::profile::{ReplicationDesign, SystemProfile};
use crate::survive::model::{Attribute, Cluster, OptionKind};
use crate::survive::simulation::SimulationModel;

pub(super) const DESCRIPTOR: SystemDescriptor = SystemDescriptor {
    profile: SystemProfile {
        node_attributes: &[Attribute::Learner],
        options: &[
            declare_option("cleanup_dead_servers", OptionKind::Choice(&["true", "false"])),
            declare_option("min_quorum", OptionKind::Number),
        ],
        counts_towards_quorum: |node| node.started || node.is_down_after_joining,
        assumption_kinds: facts::ALL,
        health_command: "consul members",
        recovery_guide_url: "https://developer.hashicorp.com/consul/tutorials/datacenter-operations/recovery-outage",
        ..SystemProfile::new("consul", "Consul", ReplicationDesign::ElectedLeader, |cluster| {
            Ok(raft::new_rule(cluster, RaftVariant::new(analysis_notes), autopilot_min_quorum(cluster)?))
        })
    },
    input_formats: &[InputFormat::new(11, FormatDetector::Line(import::is_peer_list), import::parse_cluster)],
    quorum_change_keywords: &[
        "cleanup dead servers",
        "min quorum",
        "remove peer",
        "consul leave",
        "force leave",
        "prevote disabled true",
        "redundancy zone tag",
        "upgrade version tag",
        "peers json",
    ],
    deployment_hint: super::DeploymentHint {
        keywords: &["consul"],
        commands: &["consul operator raft list-peers"],
    },
    simulation_model: SimulationModel::new(run::build_scenario),
};

/// Returns autopilot's `min_quorum` setting, or `None` if autopilot does not remove dead servers.
fn autopilot_min_quorum(cluster: &Cluster) -> Result<Option<u128>, InputError> {
    let options = OptionReader(cluster);
    let removes = match cluster.options.get("cleanup_dead_servers") {
        Some(value) if value.is_boolean() => *value == true,
        _ => options.choice("cleanup_dead_servers")? == "true",
    };
    Ok(removes.then_some(options.number("min_quorum", 0, 0, u32::MAX)?.into()))
}

fn analysis_notes(cluster: &Cluster) -> Vec<LocalizedText> {
    let mut notes = vec![
        words!(
            "The results apply to reads in the default mode. Any running server still serves `stale` reads, which may return outdated data."
        ),
        words!(
            "A stopped server is treated as crashed. In contrast, `consul leave` first removes the server from the voters."
        ),
    ];
    if matches!(autopilot_min_quorum(cluster), Ok(Some(_))) {
        notes.push(words!(
            "While the cluster has a leader, autopilot removes dead servers as long as at least min_quorum voters remain. The results for successive failures assume that this happens between failures."
        ));
    }
    notes
}
