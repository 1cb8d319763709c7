//! The descriptor of ScyllaDB, which shares Cassandra's rule.

crate::model::translations!(crate::survive::systems::scylladb);

use super::{Descriptor, cassandra};
use crate::scenario::{Words, words};
use crate::survive::model::profile::Profile;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile { id: "scylladb", name: "ScyllaDB", recovery, ..cassandra::DESCRIPTOR.profile },
    deployment: super::Deployment { keywords: &["scylla"], commands: &[] },
    ..cassandra::DESCRIPTOR
};

fn recovery() -> Words {
    words!(
        "Replacing or removing a node requires a Raft quorum. If that quorum is permanently lost, make sure that the failed nodes cannot return, then follow the manual recovery procedure for your version. Writes that existed only on those nodes are lost. See https://github.com/scylladb/scylladb/blob/master/docs/troubleshooting/handling-node-failures.rst"
    )
}
