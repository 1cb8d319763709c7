//! Runs about which Quorate once said something misleading, each with what is true of it.

use quorate::ask::{self, Run};
use quorate::model::{Lang, NodeId, Time};
use quorate::scenario::{Parameter, Scenario, find, from_json, to_json};
use quorate::sweep::{OutcomeRange, RangeSearch, RunOutcome};
use quorate::tell::Narration;
use quorate::verdict::{RequestStatus, RunSummary};
use serde_json::{Value, json};
use std::ops::RangeInclusive;
use std::sync::Arc;

fn read(mut document: Value) -> Scenario {
    document["version"] = json!(1);
    from_json(&document.to_string()).expect("a scenario")
}

fn summary(document: Value) -> Arc<RunSummary> {
    RunSummary::of(&*Run::of(&read(document)).cluster)
}

/// Each outage with its ends in whole ms, and its cause.
fn outages(summary: &RunSummary) -> Vec<(u64, u64, &'static str)> {
    summary
        .outages
        .iter()
        .map(|outage| (outage.start_time().0 / 1_000, outage.until.0 / 1_000, outage.cause().id()))
        .collect()
}

fn narration(document: Value) -> String {
    let scenario = read(document);
    let run = Run::of(&scenario).cluster;
    let captions = Narration::of(&scenario, &[], true, &*run)
        .steps()
        .to_vec()
        .into_iter()
        .map(|stop| stop.caption(&scenario, &*run, Lang::En));
    captions.map(|caption| format!("{} {}\n", caption.text, caption.small)).collect()
}

fn ranges(
    document: Value,
    parameter: Parameter,
    values: RangeInclusive<u64>,
    tries: usize,
) -> Vec<OutcomeRange> {
    let mut search = RangeSearch::new(&read(document), parameter, values, tries).expect("a valid range");
    while search.advance() {}
    search.ranges()
}

fn crashes(nodes: &[&str], from: u32) -> Vec<Value> {
    nodes.iter().map(|node| json!({"crash": node, "from": from})).collect()
}

fn patroni(faults: Vec<Value>) -> Value {
    json!({"protocol": "postgresql-patroni", "nodes": 4, "settings": {"ttl": 300, "loop_wait": 100, "retry_timeout": 100}, "faults": faults})
}

fn mysql(fault: Value) -> Value {
    json!({"protocol": "mysql-semisync", "nodes": 2, "clients": [{"target": "S1", "retry": 500, "think": 150}], "faults": [fault],
        "settings": {"rpl_semi_sync_source_enabled": true, "rpl_semi_sync_source_timeout": 300}})
}

fn kafka(faults: Value, minimum: u32) -> Value {
    json!({"protocol": "kafka", "nodes": 4, "duration": 6000, "faults": faults,
        "settings": {"replica.lag.time.max.ms": 300, "broker.session.timeout.ms": 270, "min.insync.replicas": minimum}})
}

#[test]
fn a_write_on_the_disk_of_a_crashed_node_is_not_lost() {
    let raft = [vec![json!({"partition": [["S3"]], "from": 300})], crashes(&["S1", "S2"], 1000)].concat();
    let zab = [vec![json!({"partition": [["S1"]], "from": 1200})], crashes(&["S2", "S3"], 2200)].concat();
    for document in [
        json!({"protocol": "raft", "nodes": 3, "leader": "S1", "faults": raft}),
        json!({"protocol": "zab", "nodes": 3, "duration": 4000, "faults": zab}),
    ] {
        let options = json!({"protocols": [document["protocol"]]}).to_string();
        let rows = ask::compare(&read(document), &options).expect("a comparison");
        assert_eq!((&rows[0]["lost"], &rows[0]["outcome"]), (&json!(0), &json!("stuck")), "{rows}");
        assert_eq!(rows[0]["outages"][0]["cause"], "no-quorum");
    }
}

#[test]
fn a_write_that_no_disk_has_is_lost_although_its_nodes_are_down() {
    let faults = ["S1", "S2", "S3"].map(|node| json!({"crash": node, "from": 1000, "amnesia": true}));
    let summary = summary(json!({"protocol": "raft", "nodes": 3, "faults": faults}));
    let acknowledged = summary.requests.iter().filter_map(|request| request.succeeded_at()).count();
    assert!(acknowledged > 5 && summary.lost_values().len() == acknowledged, "{summary:?}");
}

#[test]
fn a_write_that_the_last_primary_has_is_not_lost() {
    let write = |value: &str, at: u32| json!({"propose": "S1", "write": {"value": value}, "at": at});
    let summary = summary(
        json!({"protocol": "redis-sentinel", "nodes": 6, "duration": 2400, "network": {"delay": 10}, "clients": [],
        "settings": {"down-after-milliseconds": 300, "failover-timeout": 600, "min-replicas-max-lag": 100, "repl-ping-replica-period": 100, "save": false},
        "faults": [{"crash": "S1", "from": 400, "until": 770}], "by_hand": [write("p", 120), write("q", 220)]}),
    );
    assert_eq!((summary.lost_values(), summary.can_detect_lost_writes), (vec![], true));
    assert_ne!(summary.verdict.outcome(), RunOutcome::Lost);
}

#[test]
fn a_restart_of_the_last_leader_undoes_no_loss() {
    for (id, leader, at) in [
        ("postgresql-patroni/alone", "S2", 2980),
        ("primary-backup/last-write", "S3", 1180),
        ("raft/votes-without-log", "S5", 980),
    ] {
        let mut document: Value =
            serde_json::from_str(&to_json(&find(id).expect("a scenario").without_annotations()))
                .expect("JSON");
        let faults = document["faults"].as_array_mut().expect("faults");
        let crash = faults.iter_mut().find(|fault| fault["crash"] == "S1").expect("a crash");
        crash.as_object_mut().expect("a fault").remove("until");
        let lost = summary(document.clone()).lost_values();
        document["faults"]
            .as_array_mut()
            .expect("faults")
            .push(json!({"crash": leader, "from": at, "until": at + 10}));
        assert!(!lost.is_empty() && summary(document).lost_values() == lost, "{id}");
    }
}

#[test]
fn packet_loss_cuts_no_link_that_behaves_like_tcp() {
    let mut document = kafka(json!([{"loss": 1, "from": 500}]), 1);
    document["clients"] = json!([]);
    assert!(outages(&summary(document.clone())).iter().all(|outage| outage.2 != "controller-unreachable"));
    assert!(narration(document).contains("TCP retransmits them"));
}

#[test]
fn a_large_cluster_that_replaces_its_leader_is_decided() {
    let document =
        json!({"protocol": "pbft", "nodes": 40, "duration": 1200, "faults": crashes(&["S1"], 500)});
    assert_eq!(summary(document).verdict.outcome(), RunOutcome::Fine);
}

#[test]
fn an_ending_says_that_a_loss_cannot_be_noticed() {
    let faults =
        ["S1", "S2", "S3"].map(|node| json!({"crash": node, "from": 800, "until": 1000, "amnesia": true}));
    let told =
        narration(json!({"protocol": "vote", "nodes": 3, "clients": [{"limit": 8}], "faults": faults}));
    assert!(
        told.contains("with an empty disk") && told.contains("For this protocol, Quorate does not check"),
        "{told}"
    );
}

#[test]
fn a_cluster_without_a_running_server_is_stuck() {
    let summary = summary(patroni(crashes(&["S1", "S2", "S3"], 800)));
    assert_eq!(
        (summary.verdict.outcome(), outages(&summary)),
        (RunOutcome::Stuck, vec![(800, 3000, "no-server-running")])
    );
}

#[test]
fn a_primary_that_will_lose_its_lease_after_the_run_is_stuck() {
    let summary = summary(patroni(crashes(&["S4"], 2990)));
    assert_eq!(
        (summary.verdict.outcome(), outages(&summary)),
        (RunOutcome::Stuck, vec![(2999, 3000, "controller-unreachable")])
    );
}

#[test]
fn a_fault_that_ends_after_the_run_leaves_nothing_stuck() {
    let faults = ["S1", "S2"].map(|node| json!({"crash": node, "from": 1000, "until": 60_000}));
    let summary = summary(json!({"protocol": "raft", "nodes": 3, "duration": 6000, "faults": faults}));
    assert_eq!(
        (summary.verdict.outcome(), outages(&summary)),
        (RunOutcome::Fine, vec![(1000, 6000, "no-quorum")])
    );
}

#[test]
fn continuing_a_run_changes_neither_its_trace_nor_its_standings() {
    let run = Run::of(find("paxos/duel").expect("a scenario")).cluster;
    let before = (run.trace().digest(), run.standings(), run.history().operations().len());
    let summary = RunSummary::of(&*run);
    assert_eq!(
        (summary.verdict.outcome(), summary.outages[0].cause().id()),
        (RunOutcome::Stuck, "competing-proposers")
    );
    assert_eq!((run.trace().digest(), run.standings(), run.history().operations().len()), before);
    assert!(Arc::ptr_eq(&summary, &RunSummary::of(&*run)), "it is computed once");
}

#[test]
fn three_phase_commit_is_not_stuck_without_its_coordinator() {
    let document = json!({"protocol": "three-phase-commit", "nodes": 3, "clients": [{"asks": "pair", "target": "S2"}], "faults": crashes(&["S1"], 2700)});
    assert_eq!(summary(document).verdict.outcome(), RunOutcome::Fine);
    let once = json!({"protocol": "three-phase-commit", "nodes": 3, "duration": 1500, "network": {"delay": 10}, "faults": crashes(&["S1"], 45),
        "clients": [{"start": 40, "limit": 1, "target": "S2", "asks": "pair", "retry": 3000}]});
    let found = ranges(once, Parameter::Fault(0), 0..=48_000, 400);
    assert_eq!(
        Vec::from_iter(found.iter().map(|range| (range.outcome, range.label.en.as_str()))),
        [(RunOutcome::Fine, "transactions abort")]
    );
}

#[test]
fn each_outage_has_its_cause_and_needs_no_client() {
    let in_both = RunSummary::of(&*Run::of(find("raft/in-both").expect("a scenario")).cluster);
    assert_eq!(outages(&in_both), [(330, 517, "no-leader")]);
    let two = json!([{"crash": "S2", "from": 500}, {"crash": "S3", "from": 500}]);
    // With a short timeout, the first write would make the source continue without its replica.
    let mut patient = mysql(json!({"crash": "S2", "from": 500}));
    patient["settings"]["rpl_semi_sync_source_timeout"] = json!("60s");
    for (mut document, cause) in [
        (json!({"protocol": "raft", "weights": [3, 1, 1], "faults": crashes(&["S1"], 800)}), "no-quorum"),
        (json!({"protocol": "dynamic-voting", "nodes": 3, "faults": two}), "no-quorum"),
        (
            json!({"protocol": "two-phase-commit", "nodes": 3, "faults": crashes(&["S1"], 800)}),
            "blocked-on-coordinator",
        ),
        (patient, "waiting-for-replica"),
        (mysql(json!({"crash": "S1", "from": 500})), "no-leader"),
        (kafka(two.clone(), 2), "too-few-in-sync-replicas"),
        (patroni(crashes(&["S4"], 800)), "controller-unreachable"),
    ] {
        document["clients"] = json!([]);
        let summary = summary(document.clone());
        assert!(
            matches!(outages(&summary)[..], [(500.., until, own)] if (until, own) == (summary.end.0 / 1_000, cause)),
            "{document}: {:?}",
            outages(&summary)
        );
    }
}

#[test]
fn start_up_averaging_a_decided_value_and_a_held_lock_are_no_outages() {
    let all = crashes(&["S1", "S2", "S3"], 1500);
    for document in [
        json!({"protocol": "raft"}),
        json!({"protocol": "average", "faults": all}),
        json!({"protocol": "paxos", "faults": all, "clients": [{"limit": 1}]}),
        json!({"protocol": "majority-lock", "clients": [{}, {}]}),
    ] {
        assert_eq!(outages(&summary(document.clone())), [], "{document}");
    }
}

#[test]
fn each_shard_has_its_own_outages_and_leaders() {
    let document = json!({"protocol": "replicated-commit", "nodes": 6, "duration": 1300, "network": {"delay": 10}, "faults": crashes(&["S1"], 100),
        "clients": [{"start": 120, "limit": 1, "target": "S1", "asks": "pair", "retry": 500}],
        "by_hand": (["S1", "S4"].map(|node| json!({"timeout": node, "timer": "Election", "at": 20})))});
    let summary = summary(document.clone());
    let [outage] = &summary.outages[..] else { panic!("{:?}", summary.outages) };
    let successor = summary.leaders.iter().find(|leader| leader.from.0 == outage.until).expect("a successor");
    assert!(
        outage.shard.len() == 3 && outage.shard.contains(NodeId(0)) && outage.shard.contains(successor.node)
    );
    let found = ranges(document, Parameter::Fault(0), 32_000..=35_000, 400);
    assert!(found.iter().all(|range| !range.description.en.contains("lead")), "{found:?}");
}

#[test]
fn a_redirect_is_no_retry_and_a_late_reply_is_no_first_try() {
    let summary = summary(
        json!({"protocol": "raft", "nodes": 3, "leader": "S1", "clients": [{"target": "S2", "start": 300}],
        "faults": crashes(&["S1"], 1000)}),
    );
    let first = &summary.requests[0];
    assert_eq!((first.operation.tries, first.outcome), (2, RequestStatus::Succeeded));
    let retried: Vec<_> = summary
        .requests
        .iter()
        .filter(|request| request.outcome == RequestStatus::SucceededAfterRetry)
        .collect();
    assert!(matches!(retried[..], [one] if one.first_timeout_at > Some(Time::ms(1000))), "{retried:?}");
}

#[test]
fn no_fine_range_contains_a_crash_that_loses_a_write() {
    let mut document = patroni(crashes(&["S1"], 1000));
    document["clients"] = json!([{"think": 300, "target": "S1"}]);
    let at = |found: &[OutcomeRange], value: u64| {
        found.iter().find(|range| range.values.contains(&value)).expect("a range").clone()
    };
    let all = ranges(document.clone(), Parameter::Fault(0), 0..=3_000_000, 1_000);
    assert!(
        all.iter().all(|range| range.is_examined) && at(&all, 506_000).outcome == RunOutcome::Lost,
        "{all:?}"
    );
    let some = ranges(document, Parameter::Fault(0), 0..=3_000_000, 20);
    let far = at(&some, 506_000);
    assert_eq!(
        (far.outcome, far.is_examined, far.color_class),
        (RunOutcome::Undecided, false, "tone-unknown")
    );
}

#[test]
fn a_label_says_only_what_happens_in_its_runs() {
    let document = json!({"protocol": "raft", "nodes": 3, "duration": 1500, "network": {"delay": 10},
        "clients": [{"start": 500, "limit": 1, "target": "S1", "retry": 600}], "faults": [{"crash": "S1", "from": 505, "until": 900}],
        "by_hand": [{"timeout": "S1", "timer": "Election", "at": 20}]});
    let found = ranges(document, Parameter::End(0), 520_000..=1_000_000, 400);
    assert_eq!(
        Vec::from_iter(found.iter().map(|range| range.label.en.as_str())),
        ["a write arrives but times out"]
    );
}

#[test]
fn a_warning_of_a_fork_names_the_node_that_would_have_to_lie() {
    let document = json!({"protocol": "tendermint", "weights": [20, 31, 17, 13], "names": ["Liar", "Big", "Mid", "Low"],
        "liars": [{"twin": "Liar"}], "duration": 600});
    let found = ranges(document, Parameter::Weight(NodeId(0)), 1..=6, 400);
    assert_eq!(
        Vec::from_iter(found.iter().map(|range| range.label.en.as_str())),
        ["Big alone has enough votes to fork the log by lying"]
    );
}

#[test]
fn an_outage_is_narrated_with_its_cause_and_its_end() {
    let told = narration(
        json!({"protocol": "raft", "weights": [3, 1, 1], "faults": [{"crash": "S1", "from": 800, "until": 2200}]}),
    );
    let start = "S1 crashes. Writes are unavailable because there is no quorum (votes reachable: 2, needed: 3). The outage lasts 1400 ms.";
    assert!(told.contains(start) && told.contains("Writes are available again after 1400 ms."), "{told}");
}

#[test]
fn a_stuck_ending_is_narrated_with_the_faults_that_cause_it() {
    let told = narration(
        json!({"protocol": "pbft", "nodes": 4, "faults": [{"crash": "S3", "from": 600}, {"crash": "S4", "from": 900}]}),
    );
    assert!(
        told.contains("S4 crashes. Writes are unavailable because there is no quorum")
            && told.contains("The cluster is stuck"),
        "{told}"
    );
    let told = narration(kafka(
        json!([{"partition": [["S4"]], "from": 500}, {"partition": [["S2"]], "from": 600}]),
        1,
    ));
    assert!(
        told.contains("has received no reply: the network is partitioned, and S2 cannot exchange messages"),
        "{told}"
    );
}

#[test]
fn the_fallback_to_asynchronous_replication_is_narrated_and_no_belief_is_a_fact() {
    let told = narration(mysql(json!({"partition": [["S2"]], "from": 500})));
    assert!(told.contains("times out waiting for its replicas"), "{told}");
    let told = narration(mysql(json!({"cut": {"from": ["S2"]}, "from": 500})));
    assert!(
        told.contains("no replica has confirmed the write.") && !told.contains("No other node has it"),
        "{told}"
    );
}

#[test]
fn a_lock_is_released_before_the_next_client_is_said_to_hold_it() {
    let client = |node: &str, start: u32| json!({"target": node, "limit": 1, "start": start, "retry": 2000});
    for protocol in ["majority-lock", "lock-service"] {
        for weights in [json!([1, 1, 1, 0, 0, 0]), json!([1, 1, 1, 1, 1, 1])] {
            let told = narration(
                json!({"protocol": protocol, "weights": weights, "clients": [client("S4", 400), client("S5", 420)]}),
            );
            let holds: Vec<&str> = told.split("acquires the lock with token").collect();
            assert!(holds.len() == 3 && holds[1].contains("releases the lock"), "{told}");
        }
    }
}

#[test]
fn erasing_every_disk_loses_writes_also_without_a_log() {
    let faults =
        ["S1", "S2", "S3"].map(|node| json!({"crash": node, "from": 800, "until": 1000, "amnesia": true}));
    for protocol in ["abd", "caspaxos", "paxos", "two-phase-commit", "version-store"] {
        let summary =
            summary(json!({"protocol": protocol, "nodes": 3, "clients": [{"limit": 1}], "faults": faults}));
        assert_eq!(
            (summary.verdict.outcome(), summary.lost_values().len()),
            (RunOutcome::Lost, 1),
            "{protocol}"
        );
    }
}

#[test]
fn a_range_that_only_loses_a_write_is_red() {
    let document = json!({"protocol": "raft", "nodes": 1, "duration": 1500, "clients": [{"limit": 1, "start": 400}],
        "faults": [{"crash": "S1", "from": 800, "until": 810, "amnesia": true}]});
    let found = ranges(document, Parameter::Fault(0), 700_000..=900_000, 20);
    assert_eq!(
        Vec::from_iter(found.iter().map(|range| (range.outcome, range.color_class))),
        [(RunOutcome::Lost, "tone-bad")]
    );
}

#[test]
fn a_script_without_clients_is_not_fine_without_a_quorum() {
    let script = Scenario::of_script(include_str!("../script/other-election.js")).expect("a scenario");
    for (down, outcome) in [(1, RunOutcome::Fine), (2, RunOutcome::Undecided), (3, RunOutcome::Stuck)] {
        let document = json!({"protocol": "script", "script": script.script(), "nodes": 3, "clients": [], "duration": 1500,
            "faults": crashes(&["S1", "S2", "S3"][..down], 800)});
        assert_eq!(summary(document.clone()).verdict.outcome(), outcome);
        assert!(!narration(document).contains("is not stuck"), "nothing was tried");
    }
}

#[test]
fn a_short_run_is_stuck_if_its_fault_takes_effect_later_or_on_another_key() {
    for document in [
        json!({"protocol": "redis-sentinel", "faults": [{"partition": [["S2", "S3"]], "from": 800}],
            "settings": {"min-replicas-to-write": 1, "down-after-milliseconds": 200, "failover-timeout": 500}}),
        json!({"protocol": "version-store", "nodes": 6, "settings": {"sloppy": false}, "clients": [{"keys": 6}], "duration": 505,
            "faults": crashes(&["S4", "S5"], 500)}),
    ] {
        assert_eq!(summary(document.clone()).verdict.outcome(), RunOutcome::Stuck, "{document}");
    }
}

#[test]
fn a_large_cluster_without_a_quorum_is_stuck() {
    let faults = Vec::from_iter((1..=15).map(|node| json!({"crash": format!("S{node}"), "from": 300})));
    let summary = summary(json!({"protocol": "pbft", "nodes": 40, "duration": 500, "faults": faults}));
    assert_eq!(summary.verdict.outcome(), RunOutcome::Stuck);
}

#[test]
fn messages_that_are_still_delayed_leave_nothing_stuck() {
    let faults = json!([{"slow": {"by": 5000}, "from": 800, "until": 2500}]);
    assert_eq!(
        summary(json!({"protocol": "zab", "nodes": 3, "faults": faults})).verdict.outcome(),
        RunOutcome::Fine
    );
}

#[test]
fn writes_that_keep_timing_out_at_every_node_show_an_outage() {
    let found = outages(&summary(
        json!({"protocol": "abd", "duration": 6000, "faults": [{"loss": 0.95, "from": 800, "until": 4000}]}),
    ));
    assert_eq!(found, [(845, 3345, "message-loss")], "a write that is sent at 3345 ms succeeds");
}

#[test]
fn slow_writes_are_no_outage_but_their_timeouts_are_narrated() {
    let document = json!({"protocol": "two-phase-commit", "duration": 1000, "clients": [{"retry": 5}]});
    assert_eq!(outages(&summary(document.clone())), []);
    assert!(narration(document).contains("requests did not get a reply in time"));
}

#[test]
fn a_slow_first_election_is_no_outage() {
    for election in [[1500, 3000], [3000, 4000]] {
        let document = json!({"protocol": "raft", "duration": 2500, "settings": {"election": election},
            "faults": [{"crash": "S5", "from": 10, "until": 20}]});
        assert_eq!(outages(&summary(document)), []);
    }
}

#[test]
fn a_crash_during_start_up_is_an_outage_if_it_delays_the_first_leader() {
    let faults = json!([{"crash": "S1", "from": 0, "until": 2000}]);
    for protocol in ["kafka", "redis-sentinel", "mysql-semisync", "postgresql-patroni"] {
        let found = outages(&summary(json!({"protocol": protocol, "faults": faults})));
        assert!(matches!(found[..], [(0, 2000.., "no-leader")]), "{protocol}: {found:?}");
    }
    assert_eq!(outages(&summary(json!({"protocol": "raft", "faults": faults}))), []);
}

#[test]
fn no_recovery_is_narrated_while_a_fault_lasts() {
    let faults = ["S1", "S2", "S3"].map(|node| json!({"crash": node, "from": 0, "until": 600_000}));
    let told = narration(json!({"protocol": "raft", "nodes": 5, "duration": 6000, "faults": faults}));
    assert!(told.contains("2 of the 3 votes") && !told.contains("can still make progress"), "{told}");
    let faults =
        json!([{"partition": [["S1"]], "from": 500, "until": 900}, {"partition": [["S1"]], "from": 700}]);
    let told = narration(json!({"protocol": "raft", "faults": faults}));
    assert!(told.contains("is still partitioned") && !told.contains("The network heals"), "{told}");
}

#[test]
fn an_attempt_at_a_goal_is_narrated_with_its_outages() {
    let scenario = read(
        json!({"protocol": "raft", "weights": [3, 1, 1], "faults": [{"crash": "S1", "from": 800, "until": 2200}]}),
    );
    let run = Run::of(&scenario).cluster;
    let tale = Narration::plain(&scenario, &*run);
    let told: String =
        tale.steps().iter().map(|stop| stop.caption(&scenario, &*run, Lang::En).text).collect();
    assert!(told.contains("S1 is down. Writes are unavailable (votes reachable: 2, needed: 3)."), "{told}");
    assert!(told.contains("S1 is back up. Writes are available again after 1400 ms."), "{told}");
}

#[test]
fn the_ranges_of_a_weight_show_where_one_crash_is_too_many() {
    let mut search =
        RangeSearch::new(find("raft/in-both").expect("a scenario"), Parameter::Weight(NodeId(0)), 0..=5, 400)
            .expect("a range");
    while search.advance() {}
    let label = |weight| {
        search.ranges().into_iter().find(|range| range.values.contains(&weight)).expect("a range").label.en
    };
    assert_eq!([1, 5].map(label), ["the cluster tolerates 2 crashes", "a single crash can stop the cluster"]);
}

#[test]
fn a_write_that_only_reaches_the_store_has_not_arrived() {
    let summary = summary(patroni(crashes(&["S1", "S2", "S3"], 0)));
    let timed_out: Vec<_> =
        summary.requests.iter().filter(|request| request.first_timeout_at.is_some()).collect();
    assert!(timed_out.len() > 4 && timed_out.iter().all(|request| request.is_undelivered), "{timed_out:?}");
}
