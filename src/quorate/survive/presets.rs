//! Built-in example clusters for common deployments.

use crate::model::Text;

/// A built-in example cluster.
#[derive(Clone, Copy, Debug)]
pub struct ClusterPreset {
    /// The ID used on the command line and in links.
    pub id: &'static str,
    /// The display name.
    pub name: Text,
    /// The cluster file, which [`Cluster::from_json`](super::Cluster::from_json) parses.
    pub document: &'static str,
}

/// All built-in example clusters.
pub const CLUSTER_PRESETS: &[ClusterPreset] = &[
    ClusterPreset {
        id: "two-sites",
        name: text!("Two sites"),
        document: r#"{"system": "etcd", "nodes": [
            {"name": "fra-1", "site": "Frankfurt"},
            {"name": "fra-2", "site": "Frankfurt"},
            {"name": "fra-3", "site": "Frankfurt"},
            {"name": "ams-1", "site": "Amsterdam"},
            {"name": "ams-2", "site": "Amsterdam"}],
            "latencies": [
            {"between": ["Frankfurt", "Amsterdam"], "delay": 7}]}"#,
    },
    ClusterPreset {
        id: "two-sites-and-witness",
        name: text!("Two sites and a witness"),
        document: r#"{"system": "etcd", "nodes": [
            {"name": "fra-1", "site": "Frankfurt"},
            {"name": "fra-2", "site": "Frankfurt"},
            {"name": "ams-1", "site": "Amsterdam"},
            {"name": "ams-2", "site": "Amsterdam"},
            {"name": "par-1", "site": "Paris"}],
            "latencies": [
            {"between": ["Frankfurt", "Amsterdam"], "delay": 7},
            {"between": ["Frankfurt", "Paris"], "delay": 10},
            {"between": ["Amsterdam", "Paris"], "delay": 9}]}"#,
    },
    ClusterPreset {
        id: "three-sites",
        name: text!("Three sites"),
        document: r#"{"system": "etcd", "nodes": [
            {"name": "fra-1", "site": "Frankfurt"},
            {"name": "ams-1", "site": "Amsterdam"},
            {"name": "par-1", "site": "Paris"}],
            "latencies": [
            {"between": ["Frankfurt", "Amsterdam"], "delay": 7},
            {"between": ["Frankfurt", "Paris"], "delay": 10},
            {"between": ["Amsterdam", "Paris"], "delay": 9}]}"#,
    },
    ClusterPreset {
        id: "four-members",
        name: text!("Four members"),
        document: r#"{"system": "etcd", "nodes": [
            {"name": "etcd-1"},
            {"name": "etcd-2"},
            {"name": "etcd-3"},
            {"name": "etcd-4"}]}"#,
    },
    ClusterPreset {
        id: "primary-secondary-arbiter",
        name: text!("Primary, secondary and arbiter"),
        document: r#"{"system": "mongodb", "nodes": [
            {"name": "mongo-1", "site": "Frankfurt", "priority": 2},
            {"name": "mongo-2", "site": "Amsterdam"},
            {"name": "arbiter", "site": "Paris", "arbiter": true}],
            "latencies": [
            {"between": ["Frankfurt", "Amsterdam"], "delay": 7},
            {"between": ["Frankfurt", "Paris"], "delay": 10},
            {"between": ["Amsterdam", "Paris"], "delay": 9}]}"#,
    },
    ClusterPreset {
        id: "two-nodes-and-device",
        name: text!("Two nodes and a quorum device"),
        document: r#"{"system": "corosync", "nodes": [
            {"name": "pve-1", "site": "Frankfurt"},
            {"name": "pve-2", "site": "Amsterdam"},
            {"name": "qdevice", "site": "Paris", "arbiter": true}],
            "latencies": [
            {"between": ["Frankfurt", "Amsterdam"], "delay": 7},
            {"between": ["Frankfurt", "Paris"], "delay": 10},
            {"between": ["Amsterdam", "Paris"], "delay": 9}],
            "options": {"algorithm": "ffsplit"}}"#,
    },
    ClusterPreset {
        id: "three-racks",
        name: text!("Three racks"),
        document: r#"{"system": "cassandra", "nodes": [
            {"name": "cass-1", "site": "Frankfurt", "rack": "a"},
            {"name": "cass-2", "site": "Frankfurt", "rack": "a"},
            {"name": "cass-3", "site": "Frankfurt", "rack": "b"},
            {"name": "cass-4", "site": "Frankfurt", "rack": "b"},
            {"name": "cass-5", "site": "Frankfurt", "rack": "c"},
            {"name": "cass-6", "site": "Frankfurt", "rack": "c"}],
            "options": {"replication": 3, "consistency": "QUORUM"}}"#,
    },
    ClusterPreset {
        id: "five-galera-nodes",
        name: text!("Five Galera nodes"),
        document: r#"{"system": "galera", "nodes": [
            {"name": "db-1"},
            {"name": "db-2"},
            {"name": "db-3"},
            {"name": "db-4"},
            {"name": "db-5"}]}"#,
    },
    ClusterPreset {
        id: "validators",
        name: text!("A few validators"),
        document: r#"{"system": "cometbft", "nodes": [
            {"name": "Alder", "votes": 40},
            {"name": "Birch", "votes": 25},
            {"name": "Cedar", "votes": 15},
            {"name": "Elm", "votes": 12},
            {"name": "Fir", "votes": 8}]}"#,
    },
    ClusterPreset {
        id: "three-sentinels",
        name: text!("Redis with three sentinels"),
        document: r#"{"system": "redis-sentinel", "nodes": [
            {"name": "redis-1"},
            {"name": "redis-2"},
            {"name": "redis-3"},
            {"name": "sentinel-1", "arbiter": true},
            {"name": "sentinel-2", "arbiter": true},
            {"name": "sentinel-3", "arbiter": true}],
            "options": {"quorum": 2}}"#,
    },
    ClusterPreset {
        id: "semi-synchronous",
        name: text!("Semi-synchronous MySQL"),
        document: r#"{"system": "mysql-semisync", "nodes": [
            {"name": "db-1"},
            {"name": "db-2"},
            {"name": "db-3"}],
            "options": {"rpl_semi_sync_source_enabled": true}}"#,
    },
    ClusterPreset {
        id: "two-standbys",
        name: text!("Patroni with two standbys"),
        document: r#"{"system": "postgresql-patroni", "nodes": [
            {"name": "pg-1"},
            {"name": "pg-2"},
            {"name": "pg-3"},
            {"name": "etcd", "arbiter": true}]}"#,
    },
    ClusterPreset {
        id: "three-brokers",
        name: text!("A partition on three brokers"),
        document: r#"{"system": "kafka", "nodes": [
            {"name": "broker-1"},
            {"name": "broker-2"},
            {"name": "broker-3"},
            {"name": "controller", "arbiter": true}],
            "options": {"min.insync.replicas": 2}}"#,
    },
];
