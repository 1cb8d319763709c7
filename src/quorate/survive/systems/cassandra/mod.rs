//! The descriptor of Cassandra.

crate::model::translations!(crate::survive::systems::cassandra);

use super::Descriptor;
use crate::survive::model::options::option;
use crate::survive::model::profile::{Design, Profile};
use crate::survive::model::{Attribute, OptionKind};
use crate::survive::simulation::Model;

pub(in crate::survive) mod rule;
mod run;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        attributes: &[Attribute::Rack],
        options: &[
            option("replication", OptionKind::PerSite),
            option("consistency", OptionKind::Choice(rule::LEVELS)),
        ],
        option_aliases: &[
            ("rf", "replication"),
            ("replication_factor", "replication"),
            ("level", "consistency"),
            ("consistency_level", "consistency"),
        ],
        nodes_max: 500,
        counts: |node| node.started,
        health: "nodetool status",
        guide: "https://cassandra.apache.org/doc/latest/cassandra/managing/operating/topo_changes.html",
        ..Profile::new("cassandra", "Cassandra", Design::TokenRing, rule::new)
    },
    formats: &[],
    changes: &[],
    deployment: super::Deployment { keywords: &["cassandra", "k8ssandra"], commands: &[] },
    model: Model::new(run::of),
};
