//! Describes CometBFT for the fault-tolerance analysis: its limits, input formats, quorum rule and simulation model.

crate::model::translations!(crate::survive::systems::cometbft);

mod facts;
mod import;
mod rule;

use super::SystemDescriptor;
use crate::quorum::Stake;
use crate::survive::input::{FormatDetector, InputFormat};
use crate::survive::model::profile::{ReplicationDesign, ServiceKind, SystemProfile};
use crate::survive::model::{Attribute, NODES_MAX};
use crate::survive::simulation::{
    SimulationModel, effective_stakes, rule_above_fraction, scenario_with_quorum_rule,
};

pub(super) const DESCRIPTOR: SystemDescriptor = SystemDescriptor {
    profile: SystemProfile {
        aliases: &["tendermint"],
        service: ServiceKind::Blocks,
        node_attributes: &[Attribute::Votes],
        nodes_max: NODES_MAX,
        votes_max: Stake::MAX,
        assumption_kinds: facts::ALL,
        health_command: "curl NODE:26657/commit",
        recovery_guide_url: "https://github.com/cometbft/cometbft/blob/main/spec/consensus/consensus.md",
        ..SystemProfile::new("cometbft", "CometBFT", ReplicationDesign::EqualPeers, rule::new)
    },
    input_formats: &[InputFormat {
        allows_large_input: true,
        ..InputFormat::new(
            1,
            FormatDetector::Object { key: "\"validators\"", test: import::is_genesis },
            import::parse_cluster,
        )
    }],
    quorum_change_keywords: &[],
    deployment_hint: super::DeploymentHint {
        keywords: &["cometbft", "tendermint"],
        commands: &["curl localhost:26657/validators"],
    },
    simulation_model: SimulationModel {
        relays_messages: true,
        ..SimulationModel::new(|cluster, _, _, _| {
            scenario_with_quorum_rule("tendermint", &rule_above_fraction((2, 3), &effective_stakes(cluster))?)
        })
    },
};
