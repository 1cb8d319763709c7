//! The real-world systems listed in the book.

/// Pairs each real-world system with the ID of the scenario that models it most closely.
pub const CLOSEST_SCENARIOS: [(&str, &str); 12] = [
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
