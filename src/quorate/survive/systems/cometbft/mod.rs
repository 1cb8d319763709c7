//! Describes CometBFT for the fault-tolerance analysis: its limits, input formats, quorum rule and simulation model.

crate::model::translations!(crate::survive::systems::cometbft);

mod facts;
mod import;
mod rule;

use super::Descriptor;
use crate::quorum::Stake;
use crate::survive::input::{Format, Sign};
use crate::survive::model::profile::{Design, Profile, Service};
use crate::survive::model::{Attribute, NODES_MAX};
use crate::survive::simulation::{Model, more_than, ruled, stakes};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        aliases: &["tendermint"],
        service: Service::Blocks,
        attributes: &[Attribute::Votes],
        nodes_max: NODES_MAX,
        votes_max: Stake::MAX,
        facts: facts::ALL,
        health: "curl NODE:26657/commit",
        guide: "https://github.com/cometbft/cometbft/blob/main/spec/consensus/consensus.md",
        ..Profile::new("cometbft", "CometBFT", Design::Peers, rule::new)
    },
    formats: &[Format {
        is_large: true,
        ..Format::new(1, Sign::Object { key: "\"validators\"", test: import::is_genesis }, import::read)
    }],
    changes: &[],
    deployment: super::Deployment {
        keywords: &["cometbft", "tendermint"],
        commands: &["curl localhost:26657/validators"],
    },
    model: Model {
        relays: true,
        ..Model::new(|cluster, _, _, _| ruled("tendermint", &more_than((2, 3), &stakes(cluster))?))
    },
};
