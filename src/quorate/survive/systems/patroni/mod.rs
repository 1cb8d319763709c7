//! Describes Patroni for the fault-tolerance analysis: its options, input formats, failover rule and simulation model.

crate::model::translations!(crate::survive::systems::patroni);

mod clauses;
mod facts;
mod import;
mod rule;
mod run;
mod standbys;

use super::Descriptor;
use super::failover::Failover;
use crate::survive::input::{Format, Sign};
use crate::survive::model::options::option;
use crate::survive::model::profile::{Arbiters, Design, Profile};
use crate::survive::model::{Attribute, OptionKind};
use crate::survive::simulation::Model;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        arbiters: Arbiters::Controller("store"),
        attributes: &[
            Attribute::Arbiter,
            Attribute::Host,
            Attribute::Priority,
            Attribute::Sync,
            Attribute::NoSync,
            Attribute::Lag,
        ],
        options: &[
            option("synchronous_mode", OptionKind::Choice(&["off", "on", "quorum"])),
            option("synchronous_mode_strict", OptionKind::Flag),
            option(
                "synchronous_commit",
                OptionKind::Choice(&["on", "local", "off", "remote_write", "remote_apply"]),
            ),
            option("failsafe_mode", OptionKind::Flag),
            option("ttl", OptionKind::Number),
            option("maximum_lag_on_failover", OptionKind::Number),
            option("synchronous_node_count", OptionKind::Number),
            option(standbys::StandbyNames::OPTION, OptionKind::Text),
            option("pause", OptionKind::Flag),
        ],
        facts: facts::ALL,
        nodes_max: 16,
        health: "patronictl list",
        guide: "https://patroni.readthedocs.io/en/latest/patronictl.html#patronictl-failover",
        ..Profile::new("postgresql-patroni", "Patroni", Design::Failover, |cluster| {
            Ok(Box::new(Failover::new(cluster, rule::Patroni::new)?))
        })
    },
    formats: &[Format {
        is_part: import::is_part,
        // This format is tried before etcd's, because the input may include the member list of an etcd store.
        ..Format::new(2, Sign::Line(import::has_members), import::read)
    }],
    changes: &[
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
    deployment: super::Deployment {
        keywords: &["patroni", "spilo", "zalan.do", "crunchydata", "perconapg", "stackgres"],
        commands: &["patronictl list", "patronictl show-config"],
    },
    model: Model { cast: run::cast, ..Model::new(run::of) },
};
