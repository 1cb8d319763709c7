//! The runs against the table that they show.

mod failover;
mod saving;

use super::client_impact::{keeps_writing, lost_write_count};
use super::*;
use crate::model::{NodeId, Span};
use crate::scenario::{LocalizedText, Scenario};
use crate::survive::CLUSTER_PRESETS;
use crate::survive::model::{Answer, Cluster, FailedComponent, FailureStep, InterSiteLatency, System};
use crate::survive::tests::random::clusters;
use serde_json::json;

fn played(run: &Scenario) -> Box<dyn crate::sim::SimulatedRun> {
    let mut cluster = run.run();
    while cluster.advance(10_000) == Progress::Running {}
    cluster
}

fn writes(run: &Scenario) -> bool {
    keeps_writing(&*played(run))
}

/// Whether a run writes on and loses writes as its row says. Where a survivor would have to be forced, none is lost.
fn agrees(cluster: &Cluster, row: &FailureTableRow, run: &Scenario) -> bool {
    let played = played(run);
    let is_judged = row.loses_writes != Answer::NotApplicable
        && !(row.is_split_brain && row.loses_writes == Answer::Depends);
    // A crashed Redis primary also loses its unsaved writes, but such a row is only about failovers.
    let loses = match cluster.system == System::Redis && row.loses_writes == Answer::Depends {
        true => played.violations().iter().any(|violation| violation.property.id == "writes-kept"),
        false => lost_write_count(&*played) > 0,
    };
    keeps_writing(&*played) == (row.outcome.writes == Answer::Yes)
        && (!is_judged || loses == (row.loses_writes == Answer::Yes))
}

/// A cluster with a node for each letter, which is its site. A capital is an arbiter.
fn cluster(system: &str, sites: &str, more: serde_json::Value) -> Cluster {
    let node = |(place, site): (usize, char)| {
        let mut node = json!({"name": format!("n{place}"), "site": site.to_ascii_lowercase().to_string()});
        if site.is_uppercase() {
            node["arbiter"] = true.into();
        }
        for field in
            ["votes", "group", "priority", "started"].into_iter().filter(|field| more[field].is_array())
        {
            node[field] = more[field][place].clone();
        }
        node
    };
    let options = more.get("options").cloned().unwrap_or(json!({}));
    let document = json!({"system": system, "nodes": sites.chars().enumerate().map(node).collect::<Vec<_>>(), "options": options});
    Cluster::from_value(&document).unwrap_or_else(|refusal| panic!("{refusal} {document}"))
}

#[test]
fn every_row_with_a_sure_answer_opens_a_run_that_shows_it() {
    let ready = CLUSTER_PRESETS.iter().map(|ready| Cluster::from_json(ready.document).expect("a cluster"));
    let mut far = cluster("etcd", "abc", json!({}));
    far.latencies =
        [[0, 1], [0, 2], [1, 2]].map(|between| InterSiteLatency { between, delay: Span::ms(120) }).to_vec();
    let others = [
        far,
        cluster("etcd", "a", json!({})),
        cluster("zookeeper", "aabbc", json!({})),
        cluster("zookeeper", "aaabbbccc", json!({"group": [1, 1, 1, 2, 2, 2, 3, 3, 3]})),
        cluster("zookeeper", "aab", json!({"group": [1, 1, 1], "votes": [3200, 1500, 1901]})),
        cluster("mongodb", "aabbC", json!({"priority": [2.5, 1, 1, 0, 0]})),
        cluster("mongodb", "abc", json!({"priority": [2, 1, 0]})),
        cluster("corosync", "ab", json!({"options": {"last_man_standing": 1, "two_node": 1}})),
        cluster("corosync", "aaaa", json!({"votes": [2, 1, 1, 1], "options": {"last_man_standing": 1}})),
        cluster("galera", "aaaa", json!({"started": [true, true, false, false]})),
        cluster("galera", "abC", json!({})),
        cluster("galera", "aabb", json!({"votes": [255, 254, 0, 200]})),
        cluster("corosync", "aabb", json!({"options": {"auto_tie_breaker": 1}})),
        cluster("corosync", "ab", json!({"options": {"two_node": 1}})),
        cluster("corosync", "aaaaa", json!({"options": {"last_man_standing": 1}})),
        cluster("cassandra", "aaabbb", json!({"options": {"replication": 3, "consistency": "LOCAL_QUORUM"}})),
        cluster("cassandra", "aaabbb", json!({"options": {"replication": 3, "consistency": "EACH_QUORUM"}})),
        cluster("cassandra", "aaa", json!({"options": {"consistency": "ONE"}})),
        cluster("mongodb", "abc", json!({"options": {"w": 1}})),
        cluster("redis-sentinel", "abcABC", json!({})),
        cluster("redis-sentinel", "aabABB", json!({"options": {"wait": 1, "min-replicas-to-write": 1}})),
        cluster("mysql-semisync", "abc", json!({"options": {"rpl_semi_sync_source_enabled": true}})),
        cluster("postgresql-patroni", "abC", json!({"options": {"synchronous_mode": "on"}})),
        cluster("postgresql-patroni", "abC", json!({})),
        cluster("kafka", "abcC", json!({"options": {"acks": 1}})),
        cluster("cassandra", "aaaab", json!({"options": {"replication": {"a": 3, "b": 1}}})),
    ];
    let mut wrong = Vec::new();
    for cluster in ready.chain(others) {
        for row in cluster.survey().rows {
            let run = match cluster.run(&row.steps, row.leader) {
                Ok(run) => run,
                // Only a row that rests on corosync's memory has none.
                Err(why) if cluster.system == System::Corosync && row.group == FailureCategory::Order => {
                    assert!(why.en.starts_with("No simulation shows this row"), "{}", why.en);
                    continue;
                }
                Err(why) => panic!("{}: {}", row.lost.en, why.en),
            };
            assert!(cluster.shows(&run, &row), "{}", row.lost.en);
            if row.outcome.writes != Answer::Depends && !agrees(&cluster, &row, &run) {
                wrong.push(format!("{}: {} in {}", row.lost.en, row.verdict.en, cluster.to_value()));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn two_node_with_three_nodes_has_one_leader_on_each_side_and_opens_with_its_split_brain() {
    let grown = cluster("corosync", "abb", json!({"options": {"two_node": 1}}));
    let rows = grown.survey().rows;
    for row in rows.iter().filter(|row| row.outcome.writes == Answer::Yes) {
        let run = grown.run(&row.steps, row.leader).expect("a run");
        let mut played = run.run();
        while played.advance(10_000) == Progress::Running {}
        let leaders = run.nodes().filter(|node| played.inspect_last(*node).is_some_and(|seen| seen.leads));
        assert_eq!(leaders.count(), 1 + usize::from(row.is_split_brain), "{}", row.lost.en);
        assert!(row.is_split_brain || played.violations().is_empty(), "{}", row.lost.en);
    }
    assert!(
        rows[grown.simulated_row_index(&grown.initial_scenario(None), &rows).expect("a row")].is_split_brain
    );
}

#[test]
fn a_run_that_cannot_relay_says_so() {
    let galera = cluster("galera", "abC", json!({"votes": [2, 1, 1]}));
    let run = galera.run(&[FailureStep::lose(vec![FailedComponent::Link(0, 1)])], None).expect("a run");
    assert!(run.text.en.ends_with("may drop a node that Galera keeps."), "{}", run.text.en);
}

#[test]
fn a_run_says_what_it_is() {
    let heavy = cluster("zookeeper", "aab", json!({"group": [1, 1, 1], "votes": [3200, 1500, 1901]}));
    let run = heavy.run(&[], None).expect("a run");
    assert_eq!(
        run.text.en,
        "The simulation uses a model of ZooKeeper with Quorate's own timeouts. The simulation uses different weights that produce the same quorums."
    );
    assert_eq!(run.title.en, "Zab with ZooKeeper's votes");
    let lost = heavy.run(&[FailureStep::lose(vec![FailedComponent::Site(0)])], None).expect("a run").text.en;
    assert!(lost.starts_with("Without a: stops. ") && lost.ends_with("produce the same quorums."), "{lost}");
    let scylla = cluster("scylladb", "aaa", json!({})).run(&[], None).expect("a run").title.en;
    assert!(scylla.ends_with("with ScyllaDB's QUORUM"), "{scylla}");
    let validators = cluster("cometbft", "abc", json!({}));
    assert_eq!(validators.run(&[], None).expect("a run").title.en, "Tendermint with CometBFT's votes");
    assert_eq!(validators.initial_scenario(None).cluster.as_deref(), Some(&validators.to_value()));
}

#[test]
fn names_that_no_scenario_may_have_survive_a_move() {
    let document = json!({"system": "etcd", "nodes": [
        {"name": "S3", "site": "Frankfurt (Main) / hall 12, east wing"}, {"name": "17", "site": "<b>"}, {"name": "majority"},
    ]});
    let cluster = Cluster::from_value(&document).expect("a cluster");
    let mut run = cluster.initial_scenario(None);
    assert_eq!(cluster.with_sites_of(&run), cluster);
    run.sites[0].nodes.insert(NodeId(2));
    assert_eq!(cluster.with_sites_of(&run).nodes[2].site, Some(0));
}

#[test]
fn a_run_opens_when_a_write_has_just_succeeded() {
    let run = cluster("etcd", "aabbc", json!({})).initial_scenario(None);
    let mut played = run.run();
    while played.advance(10_000) == Progress::Running {}
    let at = initial_playhead_time(&run);
    assert!(
        at >= steady_state_time(&run)
            && client_impact::successful_writes(&*played).iter().any(|(own, _)| *own == at)
    );
    let stopped = cluster("etcd", "aaabb", json!({})).initial_scenario(None);
    assert_eq!(initial_playhead_time(&stopped), steady_state_time(&stopped));
}

#[test]
fn long_names_stay_apart_by_their_ends() {
    let name = |number| format!("etcdproductioneucentralnode{number}");
    let nodes = [1, 2, 3].map(|number| json!({"name": name(number)}));
    let run = Cluster::from_value(&json!({"system": "etcd", "nodes": nodes}))
        .expect("a cluster")
        .initial_scenario(None);
    assert_eq!(run.names, [1, 2, 3].map(|number| format!("etcdproduct..entralnode{number}")));
}

#[test]
fn a_site_that_is_renamed_node_by_node_keeps_its_latencies() {
    let mut moved = cluster("etcd", "aab", json!({}));
    moved.latencies = vec![InterSiteLatency { between: [0, 1], delay: Span::ms(12) }];
    moved.move_to_site(0, "east");
    moved.move_to_site(1, "east");
    assert_eq!(moved.sites, ["b", "east"]);
    assert_eq!(moved.latencies, [InterSiteLatency { between: [1, 0], delay: Span::ms(12) }]);
}

/// Plays each row with a sure answer of this many random clusters, and judges it by what its clients were told.
fn rows_and_runs_agree(count: usize) {
    let (mut wrong, mut played, mut without_run, mut without_loss) = (Vec::new(), 0, 0, 0);
    for (number, mut cluster) in clusters(count.div_ceil(System::ALL.len())).into_iter().enumerate() {
        if cluster.system == System::MongoDb && number % 3 == 0 {
            cluster.options.insert("w".into(), 1.into());
        }
        for row in cluster.survey().rows.iter().filter(|row| row.outcome.writes != Answer::Depends) {
            match cluster.run(&row.steps, row.leader) {
                Ok(run) if agrees(&cluster, row, &run) => played += 1,
                Err(why)
                    if why.en.contains("does not fully model")
                        || why.en.contains("a different partition") =>
                {
                    without_run += 1
                }
                Err(why) if why.en.contains("loss depends on timing") => without_loss += 1,
                Err(why)
                    if why.en.starts_with("No simulation shows this row")
                        && !cluster.system.has_external_failover() =>
                {
                    without_run += 1
                }
                Err(why) if why.en.starts_with("This cluster cannot be simulated") => {}
                other => {
                    let text = other.map_or_else(|why| why, |run| run.text).en;
                    wrong.push(format!(
                        "{text} {:?} {:?} {}",
                        row.loses_writes,
                        row.steps,
                        cluster.to_value()
                    ));
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{} of {played}:\n{}", wrong.len(), wrong.join("\n"));
    assert!(without_loss * 300 < played, "{without_loss} of {played} runs cannot show their loss");
    assert!(without_run * 20 < played, "{without_run} rows have no run, and {played} have one");
}

#[test]
fn the_rows_of_random_clusters_agree_with_their_runs() {
    rows_and_runs_agree(98);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn the_rows_of_2800_random_clusters_agree_with_their_runs() {
    rows_and_runs_agree(2_800);
}

#[test]
fn a_primary_that_writes_alone_steps_down_without_a_majority() {
    let set = cluster("mongodb", "aabbb", json!({"options": {"w": 1}}));
    let run = set.run(&[FailureStep::lose(vec![FailedComponent::Site(1)])], Some(0)).expect("a run");
    assert!(!writes(&run) && run.text.en.contains("wait for a majority"), "{}", run.text.en);
    assert_eq!(set.run(&[], None).expect("a run").thresholds, [3, 1]);
}

#[test]
fn a_data_centre_with_too_few_nodes_for_its_level_takes_no_writes() {
    let options = json!({"options": {"replication": 5, "consistency": "LOCAL_QUORUM"}});
    let run = cluster("cassandra", "aaabb", options)
        .run(&[FailureStep::lose(vec![FailedComponent::Site(0)])], None);
    assert!(!writes(&run.expect("a run")));
}

#[test]
fn a_row_that_rests_on_a_relay_has_no_run() {
    let galera = cluster("galera", "abCc", json!({"votes": [2, 2, 1, 4]}));
    let steps = [FailureStep::lose(vec![FailedComponent::Link(0, 1), FailedComponent::Node(3)])];
    assert_eq!(galera.after(&steps).writes, Answer::Yes);
    assert!(galera.run(&steps, None).is_err_and(|why| why.en.contains("Galera relays")));
}

#[test]
fn a_row_that_rests_on_autopilot_has_no_run() {
    let consul = cluster("consul", "aaaaa", json!({}));
    let (rows, mut without_run) = (consul.survey().rows, Vec::new());
    for row in &rows {
        if let Err(why) = consul.run(&row.steps, row.leader) {
            assert_eq!(
                why.en,
                "No simulation shows this row, because the model has no autopilot to remove dead servers."
            );
            without_run.push(row.lost.en.to_string());
        }
    }
    assert_eq!(without_run, ["n4, then n3, then n2", "n4, then n3, then n2, then n1"]);
    let fixed = cluster("consul", "aaaaa", json!({"options": {"cleanup_dead_servers": false}}));
    assert!(rows.iter().all(|row| fixed.run(&row.steps, row.leader).is_ok()));
}

#[test]
fn only_a_scenario_that_stands_for_a_cluster_without_runs_lacks_one() {
    let carried = Some(Arc::new(cluster("etcd", "abc", json!({})).to_value()));
    assert_eq!(
        reason_not_simulated(&Scenario { cluster: carried, ..Scenario::plain(&PROTOCOLS[0], 3) }),
        None
    );
    let small = cluster("cassandra", "aaab", json!({"options": {"consistency": "EACH_QUORUM"}}));
    let bare = Scenario { text: LocalizedText::default(), ..small.initial_scenario(None) };
    assert!(reason_not_simulated(&bare).is_some_and(|why| why.en.contains("too few nodes")));
}

#[test]
fn a_sentinel_cluster_opens_with_a_lost_write_and_its_advice_shortens_the_window() {
    let lost = |cluster: &Cluster| {
        let (run, rows) = (cluster.initial_scenario(None), cluster.survey().rows);
        assert_eq!(rows[cluster.simulated_row_index(&run, &rows).expect("a row")].lost.en, "all links of n0");
        let count = lost_write_count(&*played(&run));
        assert!(
            describe_client_impact(&*played(&run)).expect("figures").en.ends_with(&format!("lost: {count}."))
        );
        count
    };
    let plain = cluster("redis-sentinel", "abcABC", json!({}));
    let advice = plain.survey().data_advice.expect("advice");
    assert!(advice.text.en.starts_with("Set min-replicas-to-write to 1 and min-replicas-max-lag to 10"));
    let mut shorter = advice.cluster.clone();
    shorter.options.insert("min-replicas-max-lag".into(), 3.into());
    let counts = [&plain, &advice.cluster, &shorter].map(lost);
    assert!(counts[0] > 5 * counts[1] && counts[1] > counts[2] && counts[2] > 0, "{counts:?}");
}

#[test]
fn a_replica_set_opens_with_the_site_that_stops_it_even_if_another_row_loses_a_write() {
    let set = cluster("mongodb", "abb", json!({"options": {"w": 1}}));
    let rows = set.survey().rows;
    assert!(example_data_loss_row(&rows).is_some());
    assert_eq!(
        rows[set.simulated_row_index(&set.initial_scenario(None), &rows).expect("a row")].lost.en,
        "b"
    );
}

#[test]
fn the_run_of_redis_has_its_two_time_outs_on_one_scale_and_its_persistence() {
    let options = json!({"down-after-milliseconds": 5000, "min-replicas-to-write": 1, "appendonly": true});
    let set =
        cluster("redis-sentinel", "abcABC", json!({"options": options})).initial_scenario(None).settings;
    assert_eq!(set.span("min-replicas-max-lag").0, 2 * set.span("down-after-milliseconds").0);
    assert!(set.switch("appendonly"));
}

#[test]
fn a_replica_that_no_sentinel_reaches_does_not_follow_the_promoted_one() {
    let nodes = json!([{"name": "n0", "site": "b"}, {"name": "n1", "site": "b"}, {"name": "n2"},
        {"name": "n3", "site": "a", "arbiter": true}]);
    let document = json!({"system": "redis-sentinel", "sites": ["a", "b"], "nodes": nodes,
        "options": {"min-replicas-to-write": 1, "quorum": 1}});
    let cluster = Cluster::from_value(&document).expect("a cluster");
    let rows = cluster.survey().rows;
    let row = rows
        .iter()
        .find(|row| row.steps[0].losses == [FailedComponent::Link(0, 1), FailedComponent::Node(0)])
        .expect("a row");
    assert_eq!(row.outcome.writes, Answer::No);
    assert!(agrees(&cluster, row, &cluster.run(&row.steps, row.leader).expect("a run")));
}

#[test]
fn a_change_of_settings_is_told_with_what_was_lost_before() {
    let told = |old: &Cluster, new: &Cluster| {
        let paragraphs = compare_settings([(old, &old.survey()), (new, &new.survey())])?;
        Some(paragraphs.into_iter().map(|words| words.en).collect::<Vec<_>>())
    };
    let advised = |cluster: &Cluster| cluster.survey().data_advice.expect("advice").cluster;
    let plain = cluster("redis-sentinel", "abcABC", json!({}));
    let [before, now] =
        [&plain, &advised(&plain)].map(|own| lost_write_count(&*played(&own.initial_scenario(None))));
    let said = told(&plain, &advised(&plain)).expect("a comparison");
    assert_eq!(
        said[0],
        format!(
            "If you lose all links of n0, the number of writes lost in the simulation changes from {before} to {now}."
        )
    );
    assert!(said[1].starts_with("Before: ") && said[1].contains("however long"), "{said:?}");
    assert!(said[2].starts_with("Now: ") && said[2].contains("about 10 s") && said.len() == 3, "{said:?}");
    let [slow, quick] = [30_000, 5_000].map(|ms| {
        let options = json!({"min-replicas-to-write": 1, "down-after-milliseconds": ms});
        cluster("redis-sentinel", "abcABC", json!({"options": options}))
    });
    assert_eq!(told(&slow, &quick).expect("a comparison")[0], "If you lose all links of n0:");
    assert_eq!([told(&plain, &plain), told(&plain, &advised(&plain).add(None))], [None, None]);
    for safe in [
        cluster("postgresql-patroni", "abC", json!({})),
        cluster("kafka", "abcC", json!({"options": {"acks": 1}})),
        cluster("mongodb", "abc", json!({"options": {"w": 1}})),
        cluster("cassandra", "aaa", json!({"options": {"consistency": "ONE"}})),
    ] {
        let said = told(&safe, &advised(&safe)).expect("a comparison");
        assert!(said[2].starts_with("Now: The cluster loses no ") && !said[0].contains("from 0"), "{said:?}");
    }
    // Another row still loses a write.
    let mysql = cluster("mysql-semisync", "abc", json!({}));
    let said = told(&mysql, &advised(&mysql)).expect("a comparison");
    assert_eq!(said.last(), Some(&advised(&mysql).survey().data.en));
}
