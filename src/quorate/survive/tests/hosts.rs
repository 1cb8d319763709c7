//! Stores and controllers that share machines with the servers.

use crate::model::Lang;
use crate::survive::{Answer, Cluster, FailureStep};
use serde_json::{Value, json};

/// Three servers, and an arbiter on each of these hosts.
fn document(system: &str, hosts: &[&str]) -> Value {
    let arbiters = hosts
        .iter()
        .zip(1..)
        .map(|(host, id)| json!({"name": format!("q{id}"), "arbiter": true, "host": host}));
    let nodes: Vec<Value> =
        ["a", "b", "c"].map(|name| json!({"name": name})).into_iter().chain(arbiters).collect();
    json!({"system": system, "nodes": nodes})
}

fn steps(cluster: &Cluster, names: &str) -> Vec<FailureStep> {
    names.split(' ').map(|names| cluster.parse_failure_step(names, false).expect(names)).collect()
}

#[test]
fn a_quorum_fails_with_its_hosts() {
    use Answer::{No, Yes};
    for system in ["postgresql-patroni", "kafka"] {
        for (hosts, lost, expected) in [
            (["a", "b", "c"], "a", Yes),
            (["a", "b", "c"], "a..", Yes),
            (["a", "b", "c"], "b,c", No),
            (["a", "b", "c"], "a b", No),
            (["a", "b", "c"], "a,q2", No),
            (["a", "b", "c"], "a,q1", Yes),
            (["a", "a", "b"], "a", No),
            (["x", "y", "z"], "b,c", Yes),
            (["x", "x", "z"], "x,a", No),
        ] {
            let cluster = Cluster::from_value(&document(system, &hosts)).expect("a cluster");
            assert_eq!(cluster.after(&steps(&cluster, lost)).writes, expected, "{system} {hosts:?} {lost}");
            assert_eq!(Cluster::from_json(&cluster.to_pretty_json()), Ok(cluster));
        }
    }
}

#[test]
fn the_table_counts_machines() {
    let cluster = Cluster::from_value(&document("postgresql-patroni", &["a", "b", "c"])).expect("a cluster");
    let survey = cluster.survey();
    assert_eq!(survey.to_json(&cluster, Lang::En)["survives_any"], 1);
    assert!(survey.rows.iter().all(|row| !row.lost.en.contains("q1")));
    assert!(survey.to_text(Lang::En).contains("it needs 2 members and has 1"));
}

#[test]
fn a_single_controller_is_said_to_be_separate() {
    let cluster = Cluster::from_json(super::ready("two-standbys")).expect("a cluster");
    let text =
        cluster.outcome_after_steps_text(&steps(&cluster, "pg-2,pg-3"), true, Lang::En).expect("an answer");
    assert!(text.contains("keeps writing") && text.contains("assumed to run on separate hosts"), "{text}");
}

#[test]
fn the_nodes_of_a_machine_share_a_site() {
    let mut cluster =
        Cluster::from_value(&document("postgresql-patroni", &["a", "b", "c"])).expect("a cluster");
    cluster.assign_site("east=a").expect("a node");
    cluster.move_to_site(1, "east");
    assert_eq!(cluster.nodes_at_site(Some(0)).collect::<Vec<_>>(), [0, 1, 3, 4]);
    assert_eq!(cluster.after(&steps(&cluster, "east")).writes, Answer::No);
    cluster.nodes[3].site = None;
    assert_eq!(cluster.check().expect_err("two sites").path, "nodes[3].host");
}

#[test]
fn a_misspelled_or_indirect_host_is_rejected() {
    for hosts in [["a", "B", "c"], ["a", "b-", "c"], ["a", "q1", "c"]] {
        assert_eq!(
            Cluster::from_value(&document("kafka", &hosts)).expect_err("a wrong host").path,
            "nodes[4].host"
        );
    }
}

#[test]
fn a_later_failure_may_hit_whichever_replica_was_promoted() {
    let cluster = Cluster::from_json(super::ready("three-sentinels")).expect("a cluster");
    for replica in ["redis-2", "redis-3"] {
        let lost = format!("redis-1 sentinel-1,sentinel-2,{replica}");
        assert_eq!(cluster.after(&steps(&cluster, &lost)).writes, Answer::Depends);
    }
}

#[test]
fn a_host_that_is_named_after_its_arbiter_is_lost_as_a_whole() {
    let mut document = document("postgresql-patroni", &["q1"]);
    document["nodes"][0]["host"] = json!("q1");
    assert_eq!(
        Cluster::from_value(&document).expect("a cluster").loss("q1"),
        Ok(crate::survive::FailedComponent::Node(0))
    );
}

#[test]
fn the_tolerance_of_a_large_cluster_is_exact() {
    let node = |id| json!({"name": format!("m{id}"), "nosync": id >= 10, "host": if (6..10).contains(&id) { "h" } else { "" }});
    let options = json!({"rpl_semi_sync_source_enabled": true, "rpl_semi_sync_source_timeout": u32::MAX, "rpl_semi_sync_source_wait_for_replica_count": 2});
    let nodes: Vec<Value> = (0..14).map(node).collect();
    let cluster =
        Cluster::from_value(&json!({"system": "mysql-semisync", "nodes": nodes, "options": options}))
            .expect("a cluster");
    assert_eq!(cluster.after(&steps(&cluster, "m1,m2,m3,m4,m6")).writes, Answer::No);
    assert_eq!(cluster.survey().crashes_tolerated, Some(4));
}

#[test]
fn references_follow_a_server_that_is_renamed_or_moved() {
    let cluster = Cluster::from_value(&document("postgresql-patroni", &["a", "b", "c"])).expect("a cluster");
    let mut cluster = cluster.with_option("synchronous_standby_names", "ANY 1 (b, bb)");
    cluster.rename_node(1, "x");
    cluster.set_host(1, "machine");
    assert_eq!(cluster.options["synchronous_standby_names"], "ANY 1 (x, bb)");
    assert_eq!((cluster.check(), cluster.nodes_failing_with(1)), (Ok(()), vec![1, 4]));
}
