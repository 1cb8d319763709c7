//! Describes Redis for the fault-tolerance analysis: its options, input formats, failover rule and simulation model.

crate::model::translations!(crate::survive::systems::redis);

mod access;
mod entries;
mod facts;
mod files;
mod import;
mod layout;
mod rule;
mod run;
#[cfg(test)]
mod tests;

use super::Descriptor;
use super::failover::Failover;
use crate::survive::input::{Format, Sign};
use crate::survive::model::options::option;
use crate::survive::model::profile::{Arbiters, Design, Profile};
use crate::survive::model::{Attribute, OptionKind};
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
        facts: facts::ALL,
        option_aliases: &[
            ("min-slaves-to-write", "min-replicas-to-write"),
            ("min-slaves-max-lag", "min-replicas-max-lag"),
        ],
        health: facts::STATUS,
        guide: "https://redis.io/topics/sentinel",
        ..Profile::new("redis-sentinel", "Redis", Design::Failover, |cluster| {
            Ok(Box::new(Failover::new(cluster, rule::Redis::new)?))
        })
    },
    formats: &[Format {
        is_part: import::is_part,
        ..Format::new(5, Sign::Line(import::is_config), import::read)
    }],
    changes: &[
        "sentinel failover",
        "sentinel remove",
        "sentinel reset",
        "replicaof no one",
        "slaveof no one",
        "shutdown",
    ],
    deployment: super::Deployment {
        keywords: &["redis", "sentinel", "valkey"],
        commands: &["SENTINEL masters", "SENTINEL replicas <name>", "cat sentinel.conf redis.conf"],
    },
    model: Model {
        cast: super::failover::run::servers_first,
        time_scale: Some("down-after-milliseconds"),
        ..Model::new(run::of)
    },
};
