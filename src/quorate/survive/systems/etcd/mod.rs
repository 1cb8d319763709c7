//! Describes etcd for the fault-tolerance analysis: its input formats, quorum rule and simulation model.

crate::model::translations!(crate::survive::systems::etcd);

mod endpoints;
mod facts;
mod import;

pub(super) use import::members_with_urls;

use super::Descriptor;
use super::raft::{self, Dialect};
use crate::scenario::{Words, words};
use crate::survive::input::{Format, Sign};
use crate::survive::model::profile::{Design, Profile};
use crate::survive::model::{Attribute, Cluster};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        attributes: &[Attribute::Learner],
        facts: facts::ALL,
        health: "etcdctl endpoint health --cluster",
        guide: "https://etcd.io/docs/v3.6/op-guide/recovery/",
        ..Profile::new("etcd", "etcd", Design::Election, |cluster| Ok(raft::rule(cluster, DIALECT, None)))
    },
    formats: &[
        Format::new(3, Sign::Object { key: "\"peerURLs\"", test: import::is_json }, import::read),
        Format::new(9, Sign::Line(import::is_list), import::read),
    ],
    changes: &[
        "member add",
        "member remove",
        "member promote",
        "added to cluster",
        "learner to cluster",
        "removed from cluster",
        "promoted in cluster",
        "pre vote false",
        "force new cluster",
        "snapshot restore",
    ],
    deployment: super::Deployment { keywords: &["etcd"], commands: &["etcdctl member list"] },
    model: raft::MODEL,
};

/// etcd's variant of Raft, in which a learner rejects client requests (`isRPCSupportedForLearner`).
const DIALECT: Dialect = Dialect { learners_serve: false, ..Dialect::new(notes) };

fn notes(_: &Cluster) -> Vec<Words> {
    vec![words!(
        "The results apply to linearizable reads. Any running member still serves serializable reads, which may return stale data."
    )]
}
