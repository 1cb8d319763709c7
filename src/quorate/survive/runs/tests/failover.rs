//! Runs of clusters with shared hosts, several controllers, partitions, replica settings and assumptions.

use super::{agrees, writes};
use crate::model::NodeId;
use crate::scenario::{LocalizedText, Scenario};
use crate::survive::model::{Answer, Cluster};
use crate::survive::runs::{compare_settings, reason_not_simulated};
use serde_json::{Value, json};

/// The servers a, b and c, each at its own site, and an arbiter on each of these hosts.
fn colocated(system: &str, hosts: &str, mut document: Value) -> Cluster {
    let servers = ["a", "b", "c"].map(|name| json!({"name": name, "site": format!("dc-{name}")}));
    let arbiter = |(index, host)| json!({"name": format!("q{index}"), "arbiter": true, "host": host});
    document["nodes"] = servers.into_iter().chain(hosts.split(' ').enumerate().map(arbiter)).collect();
    document["system"] = system.into();
    Cluster::from_value(&document).expect("a cluster")
}

fn patroni(options: &Value) -> Cluster {
    colocated("postgresql-patroni", "a b c", json!({"options": options}))
}

fn run(cluster: &Cluster, lost: &str) -> Result<Scenario, LocalizedText> {
    cluster.run(&[cluster.parse_failure_step(lost, false).expect("a step")], None)
}

fn writes_without(cluster: &Cluster, lost: &str) -> bool {
    writes(&run(cluster, lost).expect(lost))
}

#[test]
fn every_row_of_a_colocated_cluster_has_a_run_that_identifies_it() {
    for system in ["postgresql-patroni", "kafka", "redis-sentinel"] {
        for cluster in ["a b c", "a a b"].map(|hosts| colocated(system, hosts, json!({}))) {
            let rows = cluster.survey().rows;
            for row in rows.iter().filter(|row| row.outcome.writes != Answer::Depends) {
                let run = cluster
                    .run(&row.steps, row.leader)
                    .unwrap_or_else(|why| panic!("{system} {}: {}", row.lost.en, why.en));
                assert!(agrees(&cluster, row, &run) && cluster.shows(&run, row), "{system} {}", run.text.en);
                let shown = &rows[cluster.simulated_row_index(&run, &rows).expect("a row")];
                assert!(!cluster.system.has_controller() || shown.steps == row.steps, "{}", run.text.en);
                assert_eq!(cluster.with_sites_of(&run), cluster);
            }
        }
    }
}

#[test]
fn one_node_represents_the_store_until_its_quorum_is_lost() {
    let cluster = patroni(&json!({}));
    assert_eq!(cluster.initial_scenario(None).names, ["a", "b", "c", "store"]);
    assert_eq!(
        ["q0", "q0..", "a", "b,c", "q0,q1"].map(|lost| writes_without(&cluster, lost)),
        [true, true, true, false, false]
    );
}

#[test]
fn moving_a_server_in_a_run_moves_its_whole_host() {
    for system in ["postgresql-patroni", "redis-sentinel"] {
        let cluster = colocated(system, "a b c", json!({}));
        let mut run = cluster.initial_scenario(None);
        run.sites[0].nodes.insert(NodeId(2));
        let moved = cluster.with_sites_of(&run);
        assert_eq!((moved.nodes[2].site, moved.nodes[5].site, moved.check()), (Some(0), Some(0), Ok(())));
    }
}

#[test]
fn a_kafka_run_shows_the_deciding_partition() {
    let partitions = json!([{"topic": "t", "partition": 0, "replicas": ["a", "b"]},
        {"topic": "t", "partition": 1, "replicas": ["c", "b"], "lagging": ["b"]}]);
    let mut cluster = colocated("kafka", "a b c", json!({"partitions": partitions}));
    assert_eq!(run(&cluster, "c").expect("a run").names, ["c", "b", "controller"]);
    assert_eq!(["a", "c"].map(|lost| writes_without(&cluster, lost)), [true, false]);
    cluster.partitions[1].leader = None;
    assert!(
        reason_not_simulated(&cluster.initial_scenario(None)).is_some_and(|why| why.en.contains("no leader"))
    );
}

#[test]
fn a_run_promotes_only_the_standbys_that_patroni_would() {
    let mut cluster = patroni(&json!({}));
    (cluster.nodes[1].priority, cluster.nodes[2].lag) = (0.0, 1 << 30);
    assert!(!writes_without(&cluster, "a"));
    for sync in [1, 2] {
        let mut cluster =
            colocated("postgresql-patroni", "x y z", json!({"options": {"synchronous_mode": "on"}}));
        cluster.nodes[sync].sync = true;
        assert_eq!(["a,b", "a,c"].map(|lost| writes_without(&cluster, lost)), [sync == 2, sync == 1]);
    }
}

#[test]
fn a_row_that_needs_a_missing_setting_has_no_run_and_another_row_opens() {
    let cluster = patroni(&json!({"pause": true}));
    assert!(!writes_without(&cluster, "a"));
    assert!(run(&cluster, "q0,q1").is_err_and(|why| why.en.ends_with("does not fully model `pause`.")));
    assert!(cluster.initial_scenario(None).text.en.starts_with("Without "));
}

#[test]
fn runs_and_comparisons_keep_the_assumptions() {
    let cluster = colocated("postgresql-patroni", "a b c", json!({"assumptions": ["unused:watchdog"]}));
    let run = run(&cluster, "a").expect("a run");
    assert!(writes(&run) && run.text.en.contains("if the assumptions hold"), "{}", run.text.en);
    assert_eq!(run.cluster.as_deref(), Some(&cluster.to_value()));
    let safer = cluster.with_option("synchronous_mode", "on");
    let said =
        compare_settings([(&cluster, &cluster.survey()), (&safer, &safer.survey())]).expect("a comparison");
    assert!(said[2].en.contains("depends on watchdog"), "{said:?}");
}

#[test]
fn a_source_that_no_replica_acknowledges_is_not_shown_writing() {
    let options = json!({"rpl_semi_sync_source_enabled": true, "rpl_semi_sync_source_timeout": u32::MAX});
    let mut cluster = super::cluster("mysql-semisync", "ab", json!({"options": options}));
    cluster.nodes[1].nosync = true;
    assert!(
        reason_not_simulated(&cluster.initial_scenario(None)).is_some_and(|why| why.en.contains("`nosync`"))
    );
}

#[test]
fn a_leader_keeps_writing_if_the_controllers_have_already_lost_their_quorum() {
    for mut cluster in [colocated("kafka", "a b c", json!({})), patroni(&json!({"failsafe_mode": true}))] {
        (cluster.nodes[3].started, cluster.nodes[4].started) = (false, false);
        assert_eq!(["q2", "a", "b"].map(|lost| writes_without(&cluster, lost)), [true, false, false]);
    }
}

#[test]
fn a_demoted_primary_can_vote_in_quorum_mode() {
    let cluster =
        super::cluster("postgresql-patroni", "abbcB", json!({"options": {"synchronous_mode": "quorum"}}));
    assert_eq!(
        cluster.after(&[cluster.parse_failure_step("a..b,n1", false).expect("a step")]).writes,
        Answer::Depends
    );
}
