//! The descriptor of MySQL.

crate::model::translations!(crate::survive::systems::mysql);

mod rule;
mod run;

use super::failover::Failover;
use super::{Descriptor, failover};
use crate::scenario::{Refusal, Words, words};
use crate::survive::model::options::option;
use crate::survive::model::profile::{Design, Profile};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Attribute, Cluster, OptionKind};
use crate::survive::simulation::Model;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        attributes: &[Attribute::Host, Attribute::NoSync],
        options: &[
            option("rpl_semi_sync_source_enabled", OptionKind::Flag),
            option("rpl_semi_sync_source_timeout", OptionKind::Number),
            option("rpl_semi_sync_source_wait_for_replica_count", OptionKind::Number),
        ],
        nodes_max: 16,
        ..Profile::new("mysql-semisync", "MySQL", Design::Failover, new_rule, recovery)
    },
    formats: &[],
    changes: &[],
    model: Model { ids: failover::run::ids, ..Model::new(run::of) },
};

fn new_rule(cluster: &Cluster) -> Result<Box<dyn Rule>, Refusal> {
    Ok(Box::new(Failover::new(cluster, rule::MySql::new)?))
}

fn recovery() -> Words {
    words!(
        "If the source is gone for good, a replica that returns first applies its relay log, and `STOP REPLICA` and \
             `RESET REPLICA ALL` then make it the source: the transactions that it missed are lost."
    )
}
