//! The descriptor of etcd.

crate::model::translations!(crate::survive::systems::etcd);

mod import;

use super::raft::{Dialect, Raft};
use super::{Descriptor, raft};
use crate::scenario::{Refusal, Words, words};
use crate::survive::input::{Format, Sign};
use crate::survive::model::profile::{Design, Profile};
use crate::survive::model::rule::Rule;
use crate::survive::model::{Attribute, Cluster};

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        attributes: &[Attribute::Learner],
        ..Profile::new("etcd", "etcd", Design::Election, new_rule, recovery)
    },
    formats: &[
        Format::new(2, Sign::Object { key: "\"peerURLs\"", test: import::is_json }, import::read_json),
        Format::new(9, Sign::Line(import::is_list), import::read_lines),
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
    model: raft::MODEL,
};

fn new_rule(cluster: &Cluster) -> Result<Box<dyn Rule>, Refusal> {
    Ok(Box::new(Raft::new(cluster, DIALECT, None)))
}

/// A learner rejects client requests (`isRPCSupportedForLearner`).
const DIALECT: Dialect =
    Dialect { learners_serve: false, pre_vote_since: Some("etcd 3.5"), ..Dialect::new(notes) };

fn notes(_: &Cluster) -> Vec<Words> {
    vec![words!(
        "Reads are linearizable ones; any member that is up answers serializable reads, perhaps with \
                 old data."
    )]
}

fn recovery() -> Words {
    words!(
        "If the others are gone for good, `--force-new-cluster` makes one survivor a cluster: the \
                 writes that it missed are lost, and old members that return out of its reach run on as a \
                 second cluster."
    )
}
