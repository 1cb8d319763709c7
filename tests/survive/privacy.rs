//! Documents contain no addresses, and errors contain no passwords.

use quorate::ask::Run;
use quorate::scenario;
use quorate::survive::{CLUSTER_PRESETS, Cluster, answer, from_address, from_json, import};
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
fn only_the_patterns_of_addresses_are_removed_from_typed_text() {
    let saved = |word: &str| {
        let typed = json!({"system": "kafka", "title": format!("On ({word}), today"),
            "nodes": [{"name": word}, {"name": "controller", "arbiter": true}],
            "partitions": [{"topic": word, "partition": 0, "replicas": [word]}]});
        Cluster::from_value(&typed).expect(word).to_value().to_string().matches(word).count()
    };
    let text = "us.east etcd-20260105 Node.js v3.5.x 8.0.Final Q3/2026 2026-01-05T10:00:00 orders.v1 env:prod \
        etcd-3.5.12 std::vec Production/Staging/Development/Testing";
    for word in text.split(' ') {
        assert_eq!(saved(word), 4, "{word}");
    }
    let private = "10.0.0.1 ip-10-0-0-1 n_10_0_0_1 [fd00::5]:80 pod-2001-db8--1 http://db root@db db1:5432 db.local \
        Example.COM db.prod.acme 8e9e05c52164694d cosmosvaloper1qqqsyqcyq5rqwzqfpg9scrgwpugpzysn";
    for word in private.split(' ') {
        assert_eq!(saved(word), 0, "{word}");
    }
}

#[test]
fn typed_and_imported_nodes_are_numbered_alike() {
    let typed = r#"{"system": "etcd", "nodes": [{"name": "a.corp.example"}, {"name": "10.1.2.3"}]}"#;
    let saved = Cluster::from_json(typed).expect("a cluster").to_value();
    assert_eq!(saved["nodes"], json!([{"name": "a"}, {"name": "node-2"}]));
}

/// Opens a scenario as a file and as a link, and returns what Quorate writes for it.
fn reopened(document: &Value) -> Value {
    let stored = scenario::from_json(&document.to_string()).expect("a scenario");
    let opened = from_json(&document.to_string()).expect("a scenario");
    let linked = from_address(&scenario::to_link(&stored, None)).expect("a link").expect("a scenario").0;
    assert_eq!(linked, opened);
    assert_eq!(Run::of(&opened).cluster.trace().digest(), Run::of(&stored).cluster.trace().digest());
    serde_json::from_str(&scenario::to_json(&opened)).expect("JSON")
}

#[test]
fn a_cluster_in_a_scenario_is_redacted_like_a_cluster_file() {
    for typed in private_clusters() {
        let saved =
            reopened(&json!({"version": 1, "protocol": "raft", "names": ["my.own.example"], "nodes": 1,
            "cluster": typed, "unfit": [{"cluster": typed}]}));
        let redacted = Cluster::from_value(&typed).expect("a cluster").to_value();
        assert_eq!([&saved["cluster"], &saved["unfit"][0]["cluster"]], [&redacted; 2]);
        assert_eq!(saved["names"], json!(["my.own.example"]));
    }
}

#[test]
fn a_stored_run_still_shows_its_row_after_its_names_are_redacted() {
    let typed = r#"{"system": "etcd", "latencies": [{"between": ["site-1", "west"], "delay": 3}], "nodes": [
        {"name": "node-1", "site": "site-1"}, {"name": "b", "site": "site-1"}, {"name": "c", "site": "west"}]}"#;
    let run = Cluster::from_json(typed).expect("a cluster").initial_scenario(None);
    let stored = scenario::to_json(&run).replace("node-1", "root@db").replace("site-1", "n10.1.2.0");
    let saved = reopened(&serde_json::from_str(&stored).expect("JSON"));
    assert_eq!(from_json(&saved.to_string()), Ok(run));
}

#[test]
fn an_invalid_cluster_in_a_scenario_loses_its_unknown_fields_and_stays_invalid() {
    let cluster = json!({"system": "etcd", "password": "hunter2", "options": {"token": 2_020_202},
        "nodes": [{"name": "a", "host": "10.1.2.3", "login": {"name": "root"}}]});
    let saved = reopened(&json!({"version": 1, "protocol": "raft", "cluster": cluster}));
    let expected = json!({"system": "etcd", "…": "…", "options": {"…": "…"},
        "nodes": [{"name": "a", "host": "…", "…": "…"}]});
    assert_eq!(saved["cluster"], expected);
    assert!(Cluster::from_value(&expected).is_err());
}

#[test]
fn a_cluster_stays_as_written_if_it_has_no_addresses_or_is_in_a_handout() {
    let plain = json!({"system": "ETCD", "nodes": [{"name": "a", "votes": 1}]});
    assert_eq!(reopened(&json!({"version": 1, "protocol": "raft", "cluster": plain}))["cluster"], plain);
    let [private, ..] = private_clusters();
    let handout = json!({"version": 1, "protocol": "raft", "handout": {}, "cluster": private});
    assert_eq!(reopened(&handout)["cluster"], private);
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
