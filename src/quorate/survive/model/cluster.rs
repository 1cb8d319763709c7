//! A real cluster: its system, its nodes and the sites at which they stand.

use super::partitions::Partition;
use crate::model::Span;
use crate::quorum::Stake;
use serde_json::{Map, Value};

/// A system whose quorum rule is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum System {
    /// etcd.
    Etcd,
    /// ZooKeeper.
    ZooKeeper,
    /// A replica set of MongoDB.
    MongoDb,
    /// Galera, as in MariaDB and Percona XtraDB Cluster.
    Galera,
    /// corosync's votequorum, as in Pacemaker and Proxmox.
    Corosync,
    /// Cassandra.
    Cassandra,
    /// CometBFT.
    CometBft,
    /// The servers of Consul, with its autopilot.
    Consul,
    /// The controllers of Kafka.
    KRaft,
    /// ScyllaDB, which has Cassandra's rule.
    ScyllaDb,
    /// Redis or Valkey with Sentinel. The sentinels are arbiters.
    Redis,
    /// MySQL with asynchronous or semi-synchronous replication.
    MySql,
    /// PostgreSQL with Patroni. The arbiters are the members of its configuration store.
    Patroni,
    /// Kafka. The arbiters are its controllers.
    Kafka,
}

/// A node of a cluster.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Member {
    /// Its name, which no other node and no site has.
    pub name: String,
    /// The index of its site in [`Cluster::sites`], if it has one. For Cassandra, a site is a data centre.
    pub site: Option<usize>,
    /// Its votes, weight or voting power.
    pub votes: Stake,
    /// Whether it votes without holding data: an arbiter, `garbd`, a quorum device or a sentinel.
    pub arbiter: bool,
    /// Whether it holds data without voting: a learner or an observer.
    pub learner: bool,
    /// Whether it runs. In some systems, such as etcd, a voter that was added and never started counts all the same.
    pub started: bool,
    /// Whether it had joined the cluster before it stopped. This matters only if `started` is false.
    pub(in crate::survive) down: bool,
    /// The priority as a candidate: the highest is preferred, and a member with 0 never becomes primary.
    pub priority: f64,
    /// ZooKeeper's group.
    pub group: Option<u64>,
    /// Cassandra's rack; empty if it has none.
    pub rack: String,
    /// corosync's node id; by default its number in the list, from 1.
    pub id: Option<u64>,
    /// The machine that it shares with other nodes: a name that they all use, or the name of one of them. Empty if the
    /// node has its own machine.
    pub host: String,
    /// Whether it is currently a synchronous standby.
    pub sync: bool,
    /// Whether it always replicates asynchronously, so that it never acknowledges a commit.
    pub nosync: bool,
    /// Its replication lag, in bytes.
    pub lag: u64,
}

/// The time that a message takes between two sites. It changes runs, and not the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Latency {
    /// The indices of the sites.
    pub between: [usize; 2],
    /// The time in one direction.
    pub delay: Span,
}

/// A cluster, as its operator describes it.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Cluster {
    /// The heading of its table; empty if it has none.
    pub title: String,
    /// The system that it runs.
    pub system: System,
    /// Its nodes.
    pub nodes: Vec<Member>,
    /// The names of the sites. A site may be empty.
    pub sites: Vec<String>,
    /// The latencies between sites.
    pub latencies: Vec<Latency>,
    /// The system's own settings, under their own names.
    pub options: Map<String, Value>,
    /// The IDs of facts that are assumed rather than known. A result that one of them could change is
    /// [`Answer::Depends`](super::Answer::Depends).
    pub assumptions: Vec<String>,
    /// Kafka's partitions. If there are none, every server is a replica of a single partition.
    pub(in crate::survive) partitions: Vec<Partition>,
}

impl Member {
    /// A node with one vote and without a site.
    #[must_use]
    pub fn new(name: impl Into<String>) -> Self {
        Self {
            name: name.into(),
            site: None,
            votes: Stake::new(1),
            arbiter: false,
            learner: false,
            started: true,
            down: false,
            priority: 1.0,
            group: None,
            rack: String::new(),
            id: None,
            host: String::new(),
            sync: false,
            nosync: false,
            lag: 0,
        }
    }
}

impl Cluster {
    /// A cluster without sites and options.
    #[must_use]
    pub fn new(system: System, nodes: Vec<Member>) -> Self {
        Self {
            title: String::new(),
            system,
            nodes,
            sites: Vec::new(),
            latencies: Vec::new(),
            options: Map::new(),
            assumptions: Vec::new(),
            partitions: Vec::new(),
        }
    }
}
