//! The descriptor of ZooKeeper.

crate::model::translations!(crate::survive::systems::zookeeper);

mod import;
mod rule;
mod run;

use super::Descriptor;
use crate::quorum::Stake;
use crate::scenario::{Refusal, Words, words};
use crate::survive::input::{Format, Sign};
use crate::survive::model::profile::{Design, Profile};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Attribute, Cluster};
use crate::survive::simulation::Model;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        attributes: &[Attribute::Votes, Attribute::Learner, Attribute::Group],
        votes_max: Stake::MAX,
        ..Profile::new("zookeeper", "ZooKeeper", Design::Election, new_rule, recovery)
    },
    formats: &[Format::new(13, Sign::Line(import::is_config), import::read)],
    changes: &[],
    model: Model { ids: run::ids, ..Model::new(run::of) },
};

fn new_rule(cluster: &Cluster) -> Result<Box<dyn Rule>, Refusal> {
    Ok(Box::new(rule::ZooKeeper::new(cluster)?))
}

fn recovery() -> Words {
    words!(
        "If the others are gone for good, the admin command `restore` (since 3.9) loads the same \
                 snapshot into every server: the writes after that snapshot are lost."
    )
}
