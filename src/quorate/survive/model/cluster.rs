//! The description of a real cluster: its system, nodes and sites.

use super::partitions::TopicPartition;
use crate::model::Span;
use crate::quorum::Stake;
use serde_json::{Map, Value};

/// A real distributed system whose quorum rule Quorate models.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum System {
    /// etcd.
    Etcd,
    /// ZooKeeper.
    ZooKeeper,
    /// A MongoDB replica set.
    MongoDb,
    /// Galera, as in MariaDB and Percona XtraDB Cluster.
    Galera,
    /// corosync's votequorum, as in Pacemaker and Proxmox.
    Corosync,
    /// Cassandra.
    Cassandra,
    /// CometBFT.
    CometBft,
    /// Consul servers, with autopilot.
    Consul,
    /// Kafka's KRaft controller quorum.
    KRaft,
    /// ScyllaDB, which uses the same quorum rule as Cassandra.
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
pub struct Member {
    /// The node's name, which must be unique among nodes and sites.
    pub name: String,
    /// The index of its site in [`Cluster::sites`], if it has one. For Cassandra, a site is a data centre.
    pub site: Option<usize>,
    /// The node's votes, weight or voting power.
    pub votes: Stake,
    /// Whether it votes without holding data: an arbiter, `garbd`, a quorum device or a sentinel.
    pub arbiter: bool,
    /// Whether it holds data without voting: a learner or an observer.
    pub learner: bool,
    /// Whether the node is running. Some systems, such as etcd, count a voter towards the quorum size even if it
    /// was never started.
    pub started: bool,
    /// Whether the node had joined the cluster before it stopped. This matters only if `started` is false.
    pub(in crate::survive) is_down_after_joining: bool,
    /// The election priority. The highest is preferred, and a member with priority 0 never becomes primary.
    pub priority: f64,
    /// The node's ZooKeeper quorum group.
    pub group: Option<u64>,
    /// The node's Cassandra rack, or an empty string if it has none.
    pub rack: String,
    /// The corosync node ID. It defaults to the node's 1-based position in the list.
    pub id: Option<u64>,
    /// The machine that this node shares with others. It is either a name that they all use or the name of one of
    /// the nodes, and is empty if the node has its own machine.
    pub host: String,
    /// Whether it is currently a synchronous standby.
    pub sync: bool,
    /// Whether it always replicates asynchronously, so that it never acknowledges a commit.
    pub nosync: bool,
    /// Its replication lag, in bytes.
    pub lag: u64,
}

/// The network latency between two sites. It affects simulated runs, but not the failure table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InterSiteLatency {
    /// The indices of the sites.
    pub between: [usize; 2],
    /// The one-way delay.
    pub delay: Span,
}

/// A real cluster, as described by its operator.
#[derive(Clone, Debug, PartialEq)]
pub struct Cluster {
    /// The title of the cluster's failure table, which may be empty.
    pub title: String,
    /// The software that the cluster runs.
    pub system: System,
    /// The cluster's members.
    pub nodes: Vec<Member>,
    /// The names of the sites. A site may be empty.
    pub sites: Vec<String>,
    /// The latencies between sites.
    pub latencies: Vec<InterSiteLatency>,
    /// System-specific settings, with the names that the system uses.
    pub options: Map<String, Value>,
    /// The IDs of facts that are assumed rather than known. A result that one of them could change is
    /// [`Answer::Depends`](super::Answer::Depends).
    pub assumptions: Vec<String>,
    /// Kafka's partitions. If there are none, every server is a replica of a single partition.
    pub(in crate::survive) partitions: Vec<TopicPartition>,
}

impl Member {
    /// Creates a running node with one vote and no site.
    #[must_use]
    pub(crate) fn new(name: impl Into<String>) -> Self {
        Self {
            name: name.into(),
            site: None,
            votes: Stake::new(1),
            arbiter: false,
            learner: false,
            started: true,
            is_down_after_joining: false,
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
    /// Creates a cluster with no sites or options.
    #[must_use]
    pub(crate) fn new(system: System, nodes: Vec<Member>) -> Self {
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
