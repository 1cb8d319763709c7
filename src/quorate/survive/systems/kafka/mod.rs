//! Describes Kafka for the fault-tolerance analysis: its options, input formats, failover rule and simulation model.

crate::model::translations!(crate::survive::systems::kafka);

mod describe;
mod ensemble;
mod facts;
mod import;
mod rule;
mod run;
mod servers;
#[cfg(test)]
mod tests;
mod topic;

use super::Descriptor;
use super::failover::Failover;
use crate::scenario::Refusal;
use crate::survive::input::{Format, Sign};
use crate::survive::model::options::option;
use crate::survive::model::profile::{Arbiters, Design, Profile};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Attribute, Cluster, OptionKind};
use crate::survive::simulation::Model;

/// The maximum number of brokers and controllers together.
const NODES_MAX: usize = 64;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        arbiters: Arbiters::Controller("controller"),
        attributes: &[Attribute::Arbiter, Attribute::Host],
        options: &[
            option(rule::ACKS, OptionKind::Choice(&["all", "1"])),
            option(rule::MIN_ISR, OptionKind::Number),
            option(rule::UNCLEAN, OptionKind::Flag),
        ],
        has_partitions: true,
        nodes_max: NODES_MAX,
        facts: facts::ALL,
        health: facts::DESCRIBE,
        guide: "https://cwiki.apache.org/confluence/display/KAFKA/KIP-460%3A+Admin+Leader+Election+RPC",
        ..Profile::new("kafka", "Kafka", Design::Failover, new_rule)
    },
    formats: &[Format {
        is_part: import::is_part,
        ..Format::new(6, Sign::Line(describe::is_description), import::read)
    }],
    changes: &[
        "alter",
        "reassign partitions",
        "election type",
        "add controller",
        "remove controller",
        "acks 0",
        "acks 1",
    ],
    deployment: super::Deployment { keywords: &["kafka", "strimzi"], commands: &["kafka-topics --describe"] },
    model: Model { cast: run::cast, caveat: run::caveat, ..Model::new(run::of) },
};

fn new_rule(cluster: &Cluster) -> Result<Box<dyn Rule>, Refusal> {
    Ok(match cluster.partitions.is_empty() {
        true => Box::new(Failover::new(cluster, rule::Kafka::new)?),
        false => Box::new(topic::Topics::new(cluster)?),
    })
}
