//! Documents contain no addresses, and errors contain no passwords.

use quorate::scenario;
use quorate::survive::{CLUSTER_PRESETS, Cluster, answer, from_json, import};
use serde_json::{Value, json};

fn private_clusters() -> [Value; 3] {
    [
        json!({"system": "kafka", "title": "Orders (10.1.2.0/24) on db.corp.example, 位于10.1.2.9的集群",
            "nodes": [{"name": "10.1.2.3", "site": "east.corp.example"},
                {"name": "b.corp.example", "site": "10.1.2.0/24", "host": "10.1.2.4"},
                {"name": "b.other.corp.example", "site": "10.1.2.0/24", "host": "[fd00::5]:9092"},
                {"name": "host1", "arbiter": true, "host": "10.1.2.3"}],
            "latencies": [{"between": ["east.corp.example", "10.1.2.0/24"], "delay": 3}],
            "assumptions": ["unused:db.corp.example", "unused:zookeeper.connect"],
            "partitions": [{"topic": "cdc.db7.corp.example", "partition": 0, "leader": "b.corp.example",
                "replicas": ["10.1.2.3", "b.corp.example", "b.other.corp.example"], "lagging": ["10.1.2.3"]}]}),
        json!({"system": "postgresql-patroni", "assumptions": ["lag:pg2.corp.example"],
            "nodes": [{"name": "postgres://root:secret@pg1"}, {"name": "pg2.corp.example"}, {"name": "ip-10-1-2-3"},
                {"name": "root:secret@store", "arbiter": true}],
            "options": {"synchronous_standby_names": "FIRST 1 (\"PG2.corp.example\", \"10.1.2.9\")"}}),
        json!({"system": "cassandra", "options": {"replication": {"dc.corp.example": 2}},
            "nodes": [{"name": "a", "site": "dc.corp.example", "rack": "10.1.2.0"},
                {"name": "b", "site": "dc.corp.example", "rack": "10.1.3.0"},
                {"name": "c", "site": "dc.corp.example", "rack": "10.1.3.0"}]}),
    ]
}

#[test]
fn no_field_of_a_typed_cluster_carries_an_address_into_a_document() {
    for typed in private_clusters() {
        let cluster = Cluster::from_value(&typed).expect("a cluster");
        let rows = cluster.survey().rows;
        let runs = rows.iter().filter_map(|row| cluster.run(&row.steps, row.leader).ok());
        let documents = runs.chain([cluster.initial_scenario(None)]).map(|run| scenario::to_json(&run));
        for text in documents.chain([cluster.to_value().to_string()]) {
            for private in ["10.1", "10-1", "corp", "fd00", "root", "secret"] {
                assert!(!text.contains(private), "{private} in {text}");
            }
        }
    }
}

#[test]
fn a_redacted_cluster_has_the_same_results() {
    for typed in private_clusters() {
        let cluster = Cluster::from_value(&typed).expect("a cluster");
        let saved = Cluster::from_value(&cluster.to_value()).expect("distinct names");
        let results = |own: &Cluster| {
            let rows = own.survey().rows.into_iter();
            Vec::from_iter(rows.map(|row| (row.steps, row.outcome, row.loses_writes, row.depends_on.len())))
        };
        assert_eq!(results(&saved), results(&cluster));
        assert_eq!(saved.to_value(), cluster.to_value());
    }
}

#[test]
fn ordinary_names_and_titles_are_kept() {
    let typed = json!({"system": "cassandra", "title": "Orders: v4.1.3, RF=3 (2027-01-05, 9:30) 订单库",
        "nodes": [{"name": "1", "site": "St. Louis, MO", "rack": "2"}, {"name": "节点二", "site": "us-east-1a"}],
        "assumptions": ["unsynced:writeConcernMajorityJournalDefault", "unused:watchdog.mode"]});
    assert_eq!(Cluster::from_value(&typed).expect("a cluster").to_value(), typed);
}

#[test]
fn an_imported_topic_keeps_its_name_only_outside_documents() {
    let text = "Topic: cdc.db7.corp.example Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2";
    assert!(answer(text, "").expect("a table")["rows"].to_string().contains("cdc.db7.corp.example"));
    assert_eq!(import(text).expect("a cluster").cluster.to_value()["partitions"][0]["topic"], "topic-1");
}

#[test]
fn a_saved_scenario_keeps_the_addresses_that_it_has() {
    let cluster = json!({"system": "etcd", "nodes": [{"name": "10.1.2.3"}]});
    let saved = json!({"version": 1, "protocol": "raft", "nodes": 1, "cluster": cluster});
    assert_eq!(from_json(&saved.to_string()).expect("a scenario").cluster.as_deref(), Some(&cluster));
}

#[test]
fn an_error_does_not_quote_a_password() {
    let login = "https://root:hunter2@db1:2379";
    let with = |field: &str, value: Value| {
        let mut cluster = json!({"system": "etcd", "nodes": [{"name": "a"}]});
        cluster[field] = value;
        answer(&cluster.to_string(), "")
    };
    let named = json!({"system": "etcd", "nodes": [{"name": login}]}).to_string();
    for result in [
        with("nodes", json!([login])),
        with("nodes", json!([{"name": login}, {"name": login}])),
        with("nodes", json!([{"name": "a", login: 1}])),
        with("nodes", json!([{"name": "a", "votes": "hunter2"}])),
        with("system", json!("hunter2")),
        with("version", json!("hunter2")),
        with("options", json!({"password": 2_020_202})),
        with("assumptions", json!(["hunter2"])),
        answer(&named, r#"{"steps": [{"lose": ["b"]}]}"#),
        answer(&named, r#"{"steps": [{"lose": ["root:hunter2@db2"]}]}"#),
    ] {
        let said = result.expect_err("an error").to_string();
        assert!(!said.contains("hunter2") && !said.contains("2020202"), "{said}");
    }
}

#[test]
fn a_generated_scenario_reads_as_it_runs() {
    let like_ids = r#"{"system": "etcd",
        "nodes": [{"name": "S2"}, {"name": "a", "site": "Amazon S3"}, {"name": "b", "site": "x"}]}"#;
    for text in CLUSTER_PRESETS.iter().map(|own| own.document).chain([like_ids]) {
        let cluster = Cluster::from_json(text).expect("a cluster");
        for run in cluster.survey().rows.iter().filter_map(|row| cluster.run(&row.steps, row.leader).ok()) {
            assert_eq!(from_json(&scenario::to_json(&run)).expect("a scenario").warnings(), [], "{text}");
        }
    }
}
