//! Describes ScyllaDB for the fault-tolerance analysis. It shares Cassandra's quorum rule.

use super::{SystemDescriptor, cassandra};
use crate::survive::model::profile::SystemProfile;

pub(super) const DESCRIPTOR: SystemDescriptor = SystemDescriptor {
    profile: SystemProfile {
        id: "scylladb",
        name: "ScyllaDB",
        recovery_guide_url: "https://github.com/scylladb/scylladb/blob/master/docs/troubleshooting/handling-node-failures.rst",
        ..cassandra::DESCRIPTOR.profile
    },
    deployment_hint: super::DeploymentHint { keywords: &["scylla"], commands: &[] },
    ..cassandra::DESCRIPTOR
};
