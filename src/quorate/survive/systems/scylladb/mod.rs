//! Describes ScyllaDB for the fault-tolerance analysis. It shares Cassandra's quorum rule.

use super::{Descriptor, cassandra};
use crate::survive::model::profile::Profile;

pub(super) const DESCRIPTOR: Descriptor = Descriptor {
    profile: Profile {
        id: "scylladb",
        name: "ScyllaDB",
        guide: "https://github.com/scylladb/scylladb/blob/master/docs/troubleshooting/handling-node-failures.rst",
        ..cassandra::DESCRIPTOR.profile
    },
    deployment: super::Deployment { keywords: &["scylla"], commands: &[] },
    ..cassandra::DESCRIPTOR
};
