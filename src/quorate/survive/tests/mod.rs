//! The ready-made clusters, the refusals and the forms of the answer. `random` holds the rules against `plain`.

mod advice;
mod assumptions;
mod durability;
mod hosts;
mod plain;
pub(super) mod random;
mod systems;

use crate::model::Lang;
use crate::survive::model::finding::AvailabilityVerdict;
use crate::survive::model::{Cluster, FailedComponent, FailureStep};
use crate::survive::{CLUSTER_PRESETS, answer};
use serde_json::{Value, json};

fn ready(id: &str) -> &'static str {
    CLUSTER_PRESETS.iter().find(|ready| ready.id == id).expect("a ready-made cluster").document
}

#[test]
fn the_usual_questions_get_the_usual_advice() {
    for (id, expected) in [
        ("two-sites", "Move fra-3 to a new site, so that the cluster survives the loss of any one site."),
        ("two-sites-and-witness", ""),
        ("four-members", "Add a node, so that the cluster survives the loss of any 2 nodes."),
        (
            "primary-secondary-arbiter",
            "Make arbiter a voting node with data, so that the cluster survives the loss of any one node.",
        ),
    ] {
        let advice = Cluster::from_json(ready(id)).expect(id).survey().advice;
        assert_eq!(
            advice
                .map(|advice| advice.text.en)
                .unwrap_or_default()
                .split_inclusive('.')
                .next()
                .unwrap_or_default(),
            expected
        );
    }
}

#[test]
fn two_nodes_that_rest_on_fencing_are_advised_a_quorum_device() {
    let nodes = json!([{"name": "a", "site": "east"}, {"name": "b", "site": "west"}]);
    let document = json!({"system": "corosync", "nodes": nodes, "options": {"two_node": 1}});
    let advice = Cluster::from_value(&document).expect("a cluster").survey().advice.expect("advice");
    assert!(
        advice.text.en.starts_with("Add a quorum device at a new site, and remove two_node"),
        "{advice:?}"
    );
}

#[test]
fn a_node_that_is_cut_off_from_the_quorum_device_does_not_count_its_vote() {
    let nodes = ["a1", "a2", "b1", "b2"].map(|name| json!({"name": name, "site": name[..1].to_uppercase()}));
    let device = json!({"name": "q", "site": "C", "arbiter": true});
    let document = json!({"system": "corosync", "nodes": ([&nodes[..], &[device]].concat())});
    let cluster = Cluster::from_value(&document).expect("a cluster");
    let after = |losses| cluster.build_rule().expect("a rule").evaluate(&[FailureStep::lose(losses)]).verdict;
    assert_eq!(after(vec![FailedComponent::Link(0, 2)]), AvailabilityVerdict::Available);
    assert_eq!(
        after(vec![FailedComponent::Link(0, 2), FailedComponent::Node(1), FailedComponent::Node(3)]),
        AvailabilityVerdict::AvailableOnOneSide
    );
}

#[test]
fn every_ready_made_cluster_has_a_short_table_without_gaps_in_its_texts() {
    for ready in CLUSTER_PRESETS {
        let survey = Cluster::from_json(ready.document).expect(ready.id).survey();
        assert!((2..=18).contains(&survey.rows.len()), "{}", survey.to_text(Lang::En));
        assert!(Lang::ALL.iter().all(|lang| !survey.to_text(*lang).contains('{')), "{}", ready.id);
    }
}

#[test]
fn over_a_cut_link_it_can_matter_who_led() {
    let writes = |system: &str, nodes: Value, steps: &[&str]| {
        let steps: Vec<Value> =
            steps.iter().map(|lost| json!({"lose": lost.split(',').collect::<Vec<_>>()})).collect();
        let document = json!({"system": system, "nodes": nodes}).to_string();
        answer(&document, &json!({ "steps": steps }).to_string()).expect("an answer")["writes"].clone()
    };
    let at = |name: &str| json!({"name": name, "site": name[..1].to_uppercase()});
    let four = json!(["a1", "a2", "b1", "c1"].map(at));
    // a2 may have an entry that b1 lacks, and only b1 reaches a majority.
    assert_eq!(writes("etcd", four.clone(), &["A..C,a1"]), "depends");
    assert_eq!(writes("etcd", four, &["a1", "A..C"]), "yes");
    // a1 hears of C through b1.
    let mut five = json!(["a1", "b1", "c1", "c2", "c3"].map(at));
    (1..5).for_each(|node| five[node]["priority"] = 0.into());
    assert_eq!(writes("mongodb", five, &["A..C"]), "depends");
}

#[test]
fn a_row_says_in_json_whether_it_is_a_split_brain() {
    let nodes = ["a", "b", "c"].map(|name| json!({"name": name, "site": name.to_uppercase()}));
    let document =
        json!({"system": "corosync", "nodes": nodes, "options": {"two_node": 1, "expected_votes": 2}});
    let cluster = Cluster::from_value(&document).expect("a cluster");
    let survey = cluster.survey();
    assert!(survey.rows.iter().any(|row| row.is_split_brain));
    let said = survey.to_json(&cluster, Lang::En);
    for (index, row) in survey.rows.iter().enumerate() {
        assert_eq!(said["rows"][index]["split_brain"], row.is_split_brain);
    }
}

#[test]
fn steps_are_answered_one_by_one() {
    let steps = json!({"steps": [{"stop": ["db-1", "db-2", "db-3"]}, {"lose": ["db-4"]}]});
    let after = answer(ready("five-galera-nodes"), &steps.to_string()).expect("an answer");
    assert_eq!(
        [&after["steps"][0]["writes"], &after["writes"], &after["elects"]],
        [&json!("yes"), &json!("no"), &Value::Null]
    );
    let galera = Cluster::from_json(ready("five-galera-nodes")).expect("a cluster");
    let steps = [galera.parse_failure_step("db-1, db-2, db-3", true).expect("three nodes")];
    assert!(
        galera
            .outcome_after_steps_text(&steps, true, Lang::En)
            .expect("a line")
            .contains("db-3: keeps writing.")
    );
    let rack = answer(ready("three-racks"), r#"{"steps": [{"lose": ["a"]}, {"lose": ["Frankfurt/b"]}]}"#)
        .expect("an answer");
    assert_eq!([&rack["steps"][0]["have"], &rack["have"], &rack["need"]], [2, 1, 2]);
    let unknown = answer(ready("two-sites"), r#"{"steps": [{"lose": ["Rome"]}]}"#).expect_err("no such site");
    assert_eq!(unknown.path, "steps[0].lose[0]");
}

#[test]
fn stakes_are_exact() {
    let cluster = |last: u64| {
        let votes = [1 << 60, 1 << 60, last].map(|votes: u64| votes.to_string());
        let nodes: Vec<Value> = ["a", "b", "c"]
            .iter()
            .zip(votes)
            .map(|(name, votes)| json!({"name": name, "votes": votes}))
            .collect();
        answer(&json!({"system": "cometbft", "nodes": nodes}).to_string(), r#"{"steps": [{"lose": ["c"]}]}"#)
            .expect("an answer")
    };
    assert_eq!(cluster(1 << 60)["writes"], "no");
    assert_eq!(cluster((1 << 60) - 1)["writes"], "yes");
    assert_eq!(cluster(1 << 60)["need"], "2305843009213693953");
}

#[test]
fn sites_can_be_given_afterwards_but_not_twice() {
    let mut cluster = Cluster::from_json(ready("four-members")).expect("a cluster");
    cluster.assign_site("east=etcd-1, etcd-2").expect("two nodes");
    assert_eq!(cluster.nodes_at_site(Some(0)).count(), 2);
    assert!(["west=etcd-1", "west=etcd-9", "west"].iter().all(|wrong| cluster.assign_site(wrong).is_err()));
}

#[test]
fn an_unknown_name_is_refused_with_the_names_that_there_are() {
    let text = "controller.quorum.voters=1@a.example:9093,2@10.0.0.2:9093";
    let mut cluster = crate::survive::import(text).expect("a cluster").cluster;
    let plain = cluster.loss("b").expect_err("no node").to_string();
    assert!(plain.contains("a node (a, controller-2), but got"), "{plain}");
    for error in [cluster.loss("a.example").map(drop), cluster.assign_site("east=10.0.0.2")] {
        let said = error.expect_err("an address").to_string();
        assert!(said.contains("(a, controller-2; an address must appear in the input"), "{said}");
    }
}

#[test]
fn a_mistake_is_refused_with_its_place() {
    let named = |mut node: Value| {
        node["name"] = node.get("name").cloned().unwrap_or(json!("b"));
        node
    };
    for (system, second, options, path) in [
        ("redis", json!({}), json!({}), "system"),
        ("etcd", json!({"name": "a", "site": "west"}), json!({}), "nodes[1].name"),
        ("etcd", json!({"name": "east"}), json!({}), "nodes[1].name"),
        ("etcd", json!({"name": "\u{1b}[2J"}), json!({}), "nodes[1].name"),
        ("etcd", json!({"votes": 2}), json!({}), "nodes[1].votes"),
        ("etcd", json!({"arbiter": true}), json!({}), "nodes[1].arbiter"),
        ("zookeeper", json!({"group": 1}), json!({}), "nodes[0].group"),
        ("mongodb", json!({}), json!({"w": 2}), "options.w"),
        ("galera", json!({"votes": 256}), json!({}), "nodes[1].votes"),
        ("galera", json!({}), json!({"pc.ignore_sb": true}), "options.pc.ignore_sb"),
        ("corosync", json!({}), json!({"allow_downscale": 1}), "options.allow_downscale"),
        ("corosync", json!({"arbiter": true}), json!({"two_node": 1}), "options.two_node"),
        ("corosync", json!({"id": 1}), json!({}), "nodes[1].id"),
        ("corosync", json!({}), json!({"auto_tie_breaker_node": 7}), "options.auto_tie_breaker_node"),
        ("scylladb", json!({"site": "east"}), json!({"rf": {"west": 3}}), "options.replication.west"),
        ("cassandra", json!({}), json!({"level": "ANY"}), "options.consistency"),
        ("cometbft", json!({"votes": "1152921504606846977"}), json!({}), "nodes[1].votes"),
    ] {
        let nodes = [json!({"name": "a", "site": "east"}), named(second)];
        let document = json!({"system": system, "nodes": nodes, "options": options});
        let refusal = Cluster::from_value(&document).expect_err(path);
        assert_eq!(refusal.path, path, "{refusal}");
        assert!(!refusal.to_string().contains(char::is_control), "{refusal}");
    }
}
