//! The descriptor of Redis.

crate::model::translations!(crate::survive::systems::redis);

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
        arbiters: Arbiters::Monitors("sentinel-"),
        attributes: &[Attribute::Arbiter, Attribute::Host, Attribute::Priority],
        options: &[
            option("min-replicas-to-write", OptionKind::Number),
            option("min-replicas-max-lag", OptionKind::Number),
            option("quorum", OptionKind::Number),
            option("down-after-milliseconds", OptionKind::Number),
            option("wait", OptionKind::Number),
            option("appendonly", OptionKind::Flag),
        ],
        nodes_max: 16,
        ..Profile::new("redis-sentinel", "Redis", Design::Failover, new_rule, recovery)
    },
    formats: &[Format {
        is_part: import::is_part,
        is_private: true,
        ..Format::new(4, Sign::Line(import::is_config), import::read)
    }],
    changes: &[],
    model: Model {
        ids: failover::run::ids,
        time_scale: Some("down-after-milliseconds"),
        ..Model::new(run::of)
    },
};

fn new_rule(cluster: &Cluster) -> Result<Box<dyn Rule>, Refusal> {
    Ok(Box::new(Failover::new(cluster, rule::Redis::new)?))
}

fn recovery() -> Words {
    words!(
        "If the primary is gone for good, `SENTINEL FAILOVER` or `REPLICAOF NO ONE` promotes a \
                 replica without a vote: the writes that it missed are lost."
    )
}
