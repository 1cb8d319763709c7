//! Describes KRaft for the fault-tolerance analysis: its input formats, quorum rule and simulation model.

crate::model::translations!(crate::survive::systems::kraft);

pub(super) mod facts;
pub(super) mod import;
pub(super) mod properties;

use super::Descriptor;
use super::raft::{self, Dialect};
use crate::scenario::{Words, words};
use crate::survive::input::{Format, Sign};
use crate::survive::model::profile::{Design, Profile};
use crate::survive::model::{Attribute, Cluster};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        attributes: &[Attribute::Learner],
        facts: &[facts::LAGGING],
        health: "kafka-metadata-quorum describe --replication",
        guide: "https://github.com/apache/kafka/blob/trunk/docs/operations/kraft.md",
        ..Profile::new("kraft", "KRaft", Design::Election, |cluster| Ok(raft::rule(cluster, DIALECT, None)))
    },
    formats: &[Format::new(12, Sign::Line(import::is_config), import::read)],
    changes: &["add controller", "remove controller"],
    deployment: super::Deployment {
        keywords: &["kraft", "kafkanodepool", "controller_quorum"],
        commands: &["kafka-metadata-quorum describe --status"],
    },
    model: raft::MODEL,
};

const DIALECT: Dialect = Dialect {
    data_at_risk: || words!("can lose metadata if disks are replaced"),
    data_caveat: || {
        Some(words!(
            "None of these failures loses an acknowledged write, unless controllers restart with empty disks."
        ))
    },
    ..Dialect::new(notes)
};

fn notes(_: &Cluster) -> Vec<Words> {
    vec![
        words!("Pre-vote is the default since Kafka 4.0."),
        words!(
            "The results apply to Kafka's controllers, not to topic replicas. Without a controller quorum, metadata cannot change and no partition can get a new leader."
        ),
    ]
}
