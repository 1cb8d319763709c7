//! The real systems of the book's table.

/// Each system, with the story that is nearest to it.
#[doc(hidden)]
pub const NEAREST: [(&str, &str); 12] = [
    ("etcd", "raft/in-both"),
    ("Consul", "raft/leader-crash"),
    ("ZooKeeper", "zab/primary-order"),
    ("CockroachDB", "replicated-commit/coordinator-crash"),
    ("Spanner", "replicated-commit/snapshot-read"),
    ("Cassandra", "version-store/cassandra"),
    ("GFS", "lock-service/gfs"),
    ("HDFS", "multi-paxos/hdfs"),
    ("Redis", "redis-sentinel/wait"),
    ("MySQL", "mysql-semisync/timeout"),
    ("PostgreSQL", "postgresql-patroni/alone"),
    ("Kafka", "kafka/last-replica"),
];
