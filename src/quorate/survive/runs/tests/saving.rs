//! Every generated run can be saved and opened again.

use super::*;
use crate::scenario::{from_json, to_json};

fn assert_reads_back(run: &Scenario) {
    let saved = to_json(run);
    let read = from_json(&saved).unwrap_or_else(|refusal| panic!("{refusal} {saved}"));
    assert!(read == *run, "{saved}");
}

fn with_latency(mut cluster: Cluster, ms: u64) -> Cluster {
    cluster.latencies = vec![InterSiteLatency { between: [0, 1], delay: Span::ms(ms) }];
    cluster
}

#[test]
fn the_runs_of_all_systems_read_back_equal() {
    let ready = CLUSTER_PRESETS.iter().map(|ready| Cluster::from_json(ready.document).expect("a cluster"));
    for cluster in ready.chain(clusters(3)) {
        let rows = cluster.survey().rows;
        let runs = rows.iter().filter_map(|row| cluster.run(&row.steps, row.leader).ok());
        runs.for_each(|run| assert_reads_back(&run));
        for ms in [0, 150, 1_000, 6_000, 10_000] {
            with_latency(cluster.clone(), ms).run(&[], None).iter().for_each(assert_reads_back);
        }
    }
}

#[test]
fn the_runs_of_extreme_clusters_read_back_equal() {
    for cluster in [
        cluster("etcd", "a", json!({})),
        cluster("etcd", &"a".repeat(NODES_MAX), json!({})),
        cluster("etcd", "abcdefghijklmnop", json!({})),
        cluster("galera", "aabb", json!({"votes": [255, 254, 0, 200]})),
        cluster("mongodb", "abc", json!({"priority": [1000, 1, 0]})),
        cluster("zookeeper", "aabb", json!({"group": [1, 1, 2, 2]})),
        cluster("cassandra", "aabb", json!({"options": {"replication": 2, "consistency": "EACH_QUORUM"}})),
    ] {
        assert_reads_back(
            &cluster.run(&[FailureStep::lose(vec![FailedComponent::Site(0)])], None).expect("a run"),
        );
    }
}

#[test]
fn a_run_that_exceeds_a_limit_is_refused() {
    let small = cluster("etcd", "abc", json!({}));
    let mut racks = cluster("cassandra", &"a".repeat(17), json!({}));
    racks.nodes.iter_mut().for_each(|node| node.rack = format!("rack-{}", node.name));
    for (field, cluster, steps) in [
        ("`duration`", with_latency(small.clone(), 10_000), Vec::new()),
        ("`settings.", with_latency(small.clone(), 6_000), Vec::new()),
        ("`faults`", small, vec![FailureStep::lose(vec![FailedComponent::Link(0, 1)]); 101]),
        ("`sites`", racks, Vec::new()),
    ] {
        let why = cluster.run(&steps, None).map(drop).expect_err(field).en;
        assert!(why.contains(field), "{why}");
    }
}
