//! The descriptor of KRaft.

crate::model::translations!(crate::survive::systems::kraft);

mod import;

use super::raft::{Dialect, Raft};
use super::{Descriptor, raft};
use crate::scenario::{Refusal, Words, words};
use crate::survive::input::{Format, Sign};
use crate::survive::model::profile::{Design, Profile};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Attribute, Cluster};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        attributes: &[Attribute::Learner],
        ..Profile::new("kraft", "KRaft", Design::Election, new_rule, recovery)
    },
    formats: &[Format::new(12, Sign::Line(import::is_config), import::read)],
    changes: &["add controller", "remove controller"],
    model: raft::MODEL,
};

fn new_rule(cluster: &Cluster) -> Result<Box<dyn Rule>, Refusal> {
    Ok(Box::new(Raft::new(cluster, DIALECT, None)))
}

const DIALECT: Dialect = Dialect {
    pre_vote_since: Some("Kafka 4.0"),
    unstarted: || {
        words!("A controller in `controller.quorum.voters` counts, started or not; an observer does not.")
    },
    data_at_risk: || words!("can lose all if disks return empty"),
    data_caveat: || {
        Some(words!("No row loses an acknowledged write, unless controllers return with empty disks."))
    },
    ..Dialect::new(notes)
};

fn notes(_: &Cluster) -> Vec<Words> {
    vec![words!(
        "The answers are for Kafka's controllers: without their quorum no metadata changes, and \
                 no partition gets a new leader. The replicas of topics are not modelled."
    )]
}

fn recovery() -> Words {
    words!(
        "KRaft has no supported way to force a survivor: controllers that return with empty disks can elect \
             one of themselves, and erase all metadata."
    )
}
