//! Where a real system differs from the plain rule that it is known by.

use crate::survive::answer;
use crate::survive::model::{Cluster, System};
use serde_json::{Value, json};

/// A document with a node for each word, whose first letter is its site.
fn document(system: &str, names: &str, options: Value) -> Value {
    let node = |name: &str| json!({"name": name, "site": name[..1].to_uppercase()});
    json!({"system": system, "nodes": names.split(' ').map(node).collect::<Vec<_>>(), "options": options})
}

fn after(document: &Value, steps: &[&str]) -> Value {
    let step = |lost: &&str| json!({"lose": lost.split(',').collect::<Vec<_>>()});
    let steps: Vec<Value> = steps.iter().map(step).collect();
    answer(&document.to_string(), &json!({ "steps": steps }).to_string()).expect("an answer")
}

#[test]
fn each_system_keeps_its_name_and_has_its_own_words() {
    for (system, name) in [("consul", "Consul"), ("kraft", "KRaft"), ("scylladb", "ScyllaDB")] {
        let document = document(system, "a1 b1 c1", json!({}));
        assert_eq!(Cluster::from_value(&document).expect("a cluster").to_value()["system"], system);
        let said = answer(&document.to_string(), "").expect("an answer").to_string();
        assert!(said.contains(&format!("{name} needs")), "{said}");
        assert!(["etcd", "serializable", "Cassandra"].iter().all(|other| !said.contains(other)), "{said}");
    }
}

#[test]
fn autopilot_removes_dead_servers_while_there_is_a_leader() {
    let tally = |options, steps: &[&str]| {
        let after = after(&document("consul", "a1 a2 a3 a4 a5", options), steps);
        json!([after["writes"], after["have"], after["of"]])
    };
    let in_turn = ["a1", "a2", "a3"];
    assert_eq!(tally(json!({}), &in_turn), json!(["yes", 2, 3]));
    assert_eq!(tally(json!({}), &["a1,a2,a3"]), json!(["no", 2, 5]));
    assert_eq!(tally(json!({}), &["a1,a2,a3", "a4"]), json!(["no", 1, 5]));
    assert_eq!(tally(json!({"min_quorum": 4}), &in_turn), json!(["no", 2, 4]));
    assert_eq!(tally(json!({"cleanup_dead_servers": false}), &in_turn), json!(["no", 2, 5]));
}

#[test]
fn two_node_stays_on_in_a_larger_cluster() {
    let grown = document("corosync", "a1 a2 b1 b2 b3", json!({"two_node": 1}));
    assert_eq!(after(&grown, &["A..B"])["verdict"], "stays active on both sides");
    assert_eq!(after(&grown, &["A"])["need"], 3);
    assert_eq!(after(&grown, &["B"])["need"], 1);
    assert!(after(&grown, &["A"])["notes"].to_string().contains("remove it"));
}

#[test]
fn a_node_that_has_not_joined_counts_only_in_some_systems() {
    for (system, writes) in [("etcd", "no"), ("mongodb", "yes"), ("cassandra", "yes"), ("consul", "yes")] {
        let mut added = document(system, "a1 a2 a3 a4", json!({}));
        added["nodes"][0]["started"] = false.into();
        assert_eq!(after(&added, &["a4"])["writes"], writes, "{system}");
    }
}

#[test]
fn a_cluster_in_which_nothing_has_started_has_one_row_and_no_advice() {
    for system in System::ALL {
        let mut new = document(system.id(), "a1 b1 c1", json!({}));
        (0..3).for_each(|node| new["nodes"][node]["started"] = false.into());
        if system.has_external_failover() {
            // Without a server that runs, there is no primary to ask about.
            assert_eq!(answer(&new.to_string(), "").expect_err("no primary").path, "nodes");
            continue;
        }
        let said = answer(&new.to_string(), "").expect("an answer");
        assert_eq!(
            (said["rows"].as_array().map(Vec::len), &said["rows"][0]["writes"]),
            (Some(1), &json!("no"))
        );
        assert!(said["advice"].is_null(), "{said}");
        let said = format!("{said} {}", after(&new, &["a1"]));
        assert!(!said.contains("of 0") && !said.contains("of the 0"), "{said}");
    }
}

#[test]
fn the_notes_say_where_a_system_differs_from_its_kin() {
    for (system, options, note) in [
        ("galera", json!({}), "`pc.recovery`"),
        ("kraft", json!({}), "since Kafka 4.0"),
        ("consul", json!({}), "`consul leave`"),
        ("scylladb", json!({"consistency": "EACH_QUORUM"}), "only for writes"),
    ] {
        let notes = after(&document(system, "a1 b1 c1", options), &["a1"])["notes"].to_string();
        assert!(notes.contains(note), "{notes}");
    }
    let galera = document("galera", "a1 a2", json!({})).to_string();
    let said = answer(&galera, r#"{"steps": [{"stop": ["A"]}]}"#).expect("an answer");
    assert!(said["why"].to_string().contains("must bootstrap"), "{said}");
}

#[test]
fn a_learner_of_etcd_takes_no_writes() {
    let mut cluster = document("etcd", "a1 b1 b2 c1", json!({}));
    cluster["nodes"][3]["learner"] = true.into();
    assert_eq!(after(&cluster, &["A..B"])["sites"], json!(["B"]));
}

#[test]
fn those_who_are_named_for_a_fork_can_cause_one() {
    for (heaviest, who) in [(75, "a1 and a2."), (76, "a1.")] {
        let mut chain = document("cometbft", "a1 a2 a3 a4", json!({}));
        (0..4).for_each(|node| chain["nodes"][node]["votes"] = [heaviest, 25, 25, 25][node].into());
        let notes = after(&chain, &["a4"])["notes"].to_string();
        assert!(notes.contains(&format!("can cause it: {who}")), "{notes}");
    }
}

#[test]
fn the_risk_of_recovery_ends_with_the_same_guide_in_both_languages() {
    for system in System::ALL {
        let advice = crate::survive::model::durability::describe_recovery_risk(*system);
        let (_, page) = advice.en.rsplit_once("See https://").unwrap_or_else(|| panic!("{system:?}"));
        assert!(page.contains('/') && !page.contains(' '), "{}", advice.en);
        assert!(advice.get(crate::model::Lang::Zh).contains(page.trim_end_matches('.')), "{page}");
    }
}
