//! The descriptor of Patroni.

crate::model::translations!(crate::survive::systems::patroni);

mod import;
mod rule;
mod run;

use super::failover::Failover;
use super::{Descriptor, failover};
use crate::scenario::{Refusal, Words, words};
use crate::survive::input::{Format, Sign};
use crate::survive::model::options::option;
use crate::survive::model::profile::{Arbiters, Design, Profile};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Attribute, Cluster, OptionKind};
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
        ],
        nodes_max: 16,
        ..Profile::new("postgresql-patroni", "Patroni", Design::Failover, new_rule, recovery)
    },
    formats: &[Format {
        is_part: import::is_part,
        is_private: true,
        ..Format::new(5, Sign::Line(import::is_list), import::read)
    }],
    changes: &[],
    model: Model { ids: failover::run::ids, ..Model::new(run::of) },
};

fn new_rule(cluster: &Cluster) -> Result<Box<dyn Rule>, Refusal> {
    Ok(Box::new(Failover::new(cluster, rule::Patroni::new)?))
}

fn recovery() -> Words {
    words!(
        "If the primary is gone for good and the store works, `patronictl failover` promotes even \
                 a standby that is not synchronous: the commits that it missed are lost."
    )
}
