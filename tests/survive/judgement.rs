//! Whether a cluster passes, fails or gets no verdict after some failures.

use quorate::survive::{CLUSTER_PRESETS, Cluster, answer, import};
use quorate::verdict::Judgement;
use serde_json::{Value, json};

const ZOO: &str = "server.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888\n";
const COROSYNC: &str = include_str!("../../src/quorate/survive/import/samples/corosync.conf");
const TOPIC: &str =
    "Topic: t TopicId: x PartitionCount: 1 ReplicationFactor: 3 Configs: min.insync.replicas=2
Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3
controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093
";

fn after(text: &str, lost: &str) -> Value {
    answer(text, &json!({"steps": [{"lose": [lost]}]}).to_string()).expect(text)
}

/// Returns an etcd cluster with a node for each letter, which is its site. A node with `?` has no site.
fn placed(sites: &str) -> String {
    let node = |(index, site): (usize, char)| match site {
        '?' => json!({"name": format!("n{index}")}),
        _ => json!({"name": format!("n{index}"), "site": site}),
    };
    json!({"system": "etcd", "nodes": Vec::from_iter(sites.char_indices().map(node))}).to_string()
}

#[test]
fn a_node_without_a_site_may_be_at_any_site() {
    for (sites, lost, judgement) in [
        ("ab?", "a", "no-verdict"),
        ("ab?", "n0", "passed"),
        ("abbb?", "a", "passed"),
        ("abbb?", "b", "failed"),
        // The cluster stops only if the two nodes are on different sides.
        ("ab??", "a..b", "no-verdict"),
        ("abc????", "a", "no-verdict"),
    ] {
        let result = after(&placed(sites), lost);
        assert_eq!(result["judgement"], judgement, "{sites} {lost}");
        assert_eq!(result["depends_on"] == json!(["node-sites"]), judgement == "no-verdict");
    }
}

#[test]
fn an_available_cluster_that_can_lose_writes_does_not_pass() {
    let preset = |id| CLUSTER_PRESETS.iter().find(|own| own.id == id).expect(id).document;
    let two_nodes = r#"{"system": "corosync", "options": {"two_node": true},
        "nodes": [{"name": "x", "site": "a"}, {"name": "y", "site": "b"}]}"#;
    for (text, lost, judgement) in [
        (preset("three-sentinels"), "redis-1..", "failed"),
        (preset("three-sentinels"), "redis-2", "passed"),
        (preset("two-standbys"), "pg-1", "failed"),
        (preset("three-brokers"), "broker-1", "passed"),
        (two_nodes, "a..b", "no-verdict"),
    ] {
        let result = after(text, lost);
        assert_eq!([&result["writes"], &result["judgement"]], ["yes", judgement], "{lost}");
    }
    let steps = json!({"steps": [{"lose": ["pg-1"]}, {"stop": ["pg-3"]}]}).to_string();
    assert_eq!(answer(preset("two-standbys"), &steps).expect("an answer")["judgement"], "failed");
}

#[test]
fn a_loss_of_writes_that_is_only_assumed_is_no_failure() {
    let text = r#"{"system": "postgresql-patroni", "assumptions": ["setting:synchronous_mode"],
        "nodes": [{"name": "a"}, {"name": "b"}, {"name": "c"}, {"name": "k", "arbiter": true}]}"#;
    let result = after(text, "a");
    assert_eq!([&result["loses_writes"], &result["judgement"]], ["yes", "no-verdict"]);
}

#[test]
fn dropped_or_assumed_input_prevents_a_verdict() {
    let sentinel =
        "sentinel monitor m oak 6379 1\nsentinel known-replica m elm 6379\nsentinel monitor n fir 6379 1";
    let mysql = r#"{"system": "mysql-semisync", "nodes": [{"name": "a"}, {"name": "b"}],
        "options": {"rpl_semi_sync_source_enabled": true}, "assumptions": ["delayed-flush:sync_binlog"]}"#;
    for (text, lost, id) in [
        (format!("server.1=x:1:2\n$ cat zoo.cfg\n{ZOO}"), "a", "last-list"),
        (format!("{ZOO}$ cat zoo.cfg\nserver.1=x:1:2"), "x", "last-list"),
        (format!("{}{TOPIC}", TOPIC.replace("Isr: 1,2,3", "Isr: 1")), "broker-2", "last-list"),
        (format!("{TOPIC}offsets.topic.replication.factor=1"), "broker-2", "internal-topics"),
        ("server.1=h:1:2\nserver.2=h:3:4\nserver.3=h:5:6".into(), "server.1", "one-address"),
        (sentinel.into(), "server-on-oak", "other-primaries"),
        (mysql.into(), "a", "delayed-flush:sync_binlog"),
    ] {
        let result = after(&text, lost);
        assert_eq!(result["judgement"], "no-verdict", "{text}");
        assert!(result["depends_on"].to_string().contains(id), "{result}");
    }
    assert_eq!(after(mysql, "b")["judgement"], "passed");
}

#[test]
fn copies_of_one_configuration_get_a_verdict() {
    let own_files = ["=a:", "=b:", "=c:"].map(|own| ZOO.replace(own, "=0.0.0.0:")).join("$ cat zoo.cfg\n");
    for (text, lost) in [(own_files, "a"), (TOPIC.repeat(2), "broker-2")] {
        assert_eq!(after(&text, lost)["judgement"], "passed", "{text}");
    }
    assert_eq!(
        import(&COROSYNC.repeat(3)).expect("a cluster").cluster,
        import(COROSYNC).expect("a cluster").cluster
    );
}

#[test]
fn the_table_ticks_the_rows_that_pass() {
    for text in CLUSTER_PRESETS.iter().map(|own| own.document).chain([placed("ab?").as_str()]) {
        let cluster = Cluster::from_json(text).expect("a cluster");
        for row in cluster.survey().rows {
            assert_eq!(
                row.severity_symbol() == '✓',
                cluster.judge(&row.steps) == Judgement::Passed,
                "{row:?}"
            );
        }
    }
}
