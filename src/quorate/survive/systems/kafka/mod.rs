//! The descriptor of Kafka.

crate::model::translations!(crate::survive::systems::kafka);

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
        arbiters: Arbiters::Controller("controller"),
        attributes: &[Attribute::Arbiter, Attribute::Host],
        options: &[
            option("acks", OptionKind::Choice(&["all", "1"])),
            option("min.insync.replicas", OptionKind::Number),
            option("unclean.leader.election.enable", OptionKind::Flag),
        ],
        nodes_max: 16,
        ..Profile::new("kafka", "Kafka", Design::Failover, new_rule, recovery)
    },
    formats: &[Format {
        is_private: true,
        ..Format::new(6, Sign::Line(import::is_description), import::read)
    }],
    changes: &[],
    model: Model { ids: failover::run::ids, ..Model::new(run::of) },
};

fn new_rule(cluster: &Cluster) -> Result<Box<dyn Rule>, Refusal> {
    Ok(Box::new(Failover::new(cluster, rule::Kafka::new)?))
}

fn recovery() -> Words {
    words!(
        "If the ISR is gone for good and the controller works, `kafka-leader-election.sh \
                 --election-type unclean` elects another replica: the records that it missed are lost."
    )
}
