//! The real systems that the fault-tolerance analysis supports, with one module each. `raft` and `failover` contain
//! the rules that several systems share.

pub(super) mod cassandra;
mod cometbft;
mod consul;
mod corosync;
mod etcd;
mod failover;
mod galera;
mod kafka;
mod kraft;
mod mongodb;
mod mysql;
mod patroni;
mod raft;
mod redis;
mod scylladb;
mod zookeeper;

use crate::survive::input::InputFormat;
use crate::survive::model::System;
use crate::survive::model::profile::SystemProfile;
use crate::survive::simulation::SimulationModel;

/// Everything that the analysis knows about one system, including its quorum rule, input formats and simulation model.
pub(super) struct SystemDescriptor {
    pub profile: SystemProfile,
    pub input_formats: &'static [InputFormat],
    /// Commands and settings that affect the quorum but are not imported, in lower case with spaces for punctuation.
    pub quorum_change_keywords: &'static [&'static str],
    pub deployment_hint: DeploymentHint,
    pub simulation_model: SimulationModel,
}

/// The hint for a user who provides Helm values, a manifest or a Compose file instead of output from the running
/// cluster.
pub(super) struct DeploymentHint {
    /// Lower-case words that identify the system in a deployment file.
    pub keywords: &'static [&'static str],
    /// The commands whose output describes the running cluster. Empty if the system has no importer.
    pub commands: &'static [&'static str],
}

impl System {
    /// All supported systems.
    pub const ALL: &[Self] = &[
        Self::Etcd,
        Self::ZooKeeper,
        Self::MongoDb,
        Self::Galera,
        Self::Corosync,
        Self::Cassandra,
        Self::CometBft,
        Self::Consul,
        Self::KRaft,
        Self::ScyllaDb,
        Self::Redis,
        Self::MySql,
        Self::Patroni,
        Self::Kafka,
    ];

    pub(super) const fn descriptor(self) -> &'static SystemDescriptor {
        match self {
            Self::Etcd => &etcd::DESCRIPTOR,
            Self::ZooKeeper => &zookeeper::DESCRIPTOR,
            Self::MongoDb => &mongodb::DESCRIPTOR,
            Self::Galera => &galera::DESCRIPTOR,
            Self::Corosync => &corosync::DESCRIPTOR,
            Self::Cassandra => &cassandra::DESCRIPTOR,
            Self::CometBft => &cometbft::DESCRIPTOR,
            Self::Consul => &consul::DESCRIPTOR,
            Self::KRaft => &kraft::DESCRIPTOR,
            Self::Redis => &redis::DESCRIPTOR,
            Self::MySql => &mysql::DESCRIPTOR,
            Self::Patroni => &patroni::DESCRIPTOR,
            Self::Kafka => &kafka::DESCRIPTOR,
            Self::ScyllaDb => &scylladb::DESCRIPTOR,
        }
    }

    pub(super) const fn profile(self) -> &'static SystemProfile {
        &self.descriptor().profile
    }
}
