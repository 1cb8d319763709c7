//! Describes ZooKeeper for the fault-tolerance analysis: its limits, input formats, quorum rule and simulation model.

crate::model::translations!(crate::survive::systems::zookeeper);

mod facts;
pub(super) mod import;
mod rule;
mod run;
mod status;

use super::Descriptor;
use crate::quorum::Stake;
use crate::survive::input::{Format, Sign};
use crate::survive::model::Attribute;
use crate::survive::model::profile::{Design, Profile};
use crate::survive::simulation::Model;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        attributes: &[Attribute::Votes, Attribute::Learner, Attribute::Group],
        votes_max: Stake::MAX,
        facts: facts::ALL,
        health: "echo mntr | nc LEADER 2181",
        guide: "https://zookeeper.apache.org/doc/current/zookeeperAdmin.html",
        ..Profile::new("zookeeper", "ZooKeeper", Design::Election, rule::new)
    },
    formats: &[Format::new(13, Sign::Line(import::is_config), import::read)],
    changes: &[],
    deployment: super::Deployment { keywords: &["zookeeper", "ticktime"], commands: &["zkCli.sh config"] },
    model: Model { cast: run::cast, ..Model::new(run::of) },
};
