//! Describes MongoDB for the fault-tolerance analysis: its options, input formats, quorum rule and simulation model.

crate::model::translations!(crate::survive::systems::mongodb);

mod facts;
mod import;
mod rule;
mod run;
mod shell;
mod status;

use super::Descriptor;
use crate::survive::input::{Format, Sign};
use crate::survive::model::options::option;
use crate::survive::model::profile::{Design, Profile};
use crate::survive::model::{Attribute, OptionKind};
use crate::survive::simulation::Model;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        attributes: &[Attribute::Arbiter, Attribute::Learner, Attribute::Priority],
        options: &[option("w", OptionKind::Choice(&["majority", "1"]))],
        nodes_max: 50,
        voters_max: Some(rule::VOTERS_MAX),
        // Since 5.0, a member with data is `newlyAdded`, and has no vote, until it has become a secondary.
        counts: |node| node.started || node.down || node.arbiter,
        facts: facts::ALL,
        health: "rs.status()",
        guide: "https://www.mongodb.com/docs/manual/tutorial/reconfigure-replica-set-with-unavailable-members/",
        ..Profile::new("mongodb", "MongoDB", Design::Election, rule::new)
    },
    formats: &[Format::new(4, Sign::Object { key: "arbiterOnly", test: import::is_object }, import::read)],
    changes: &["defaultwriteconcern", "replsetreconfig"],
    deployment: super::Deployment {
        keywords: &["mongo", "psmdb", "replicasetname"],
        commands: &["rs.conf()"],
    },
    model: Model { caveat: run::caveat, relays: true, ..Model::new(run::of) },
};
