//! The settings and faults that the oracle has no row for. The outcomes are worked out from the systems' sources.

use super::rows::differences;
use serde_json::{Value, json};

/// Plays events, each a few words, on the servers A, B and C, and compares the outcome.
fn holds(system: &str, options: Value, events: &[&str], mut outcome: Value) {
    let mut setup = json!({"nodes": ["A", "B", "C"], "primary": "A", "options": options});
    match system {
        "redis-sentinel" => setup["sentinels"] = json!(["s1", "s2", "s3"]),
        "mysql-semisync" => {}
        _ => setup["controller"] = json!("X"),
    }
    let event = |event: &&str| match event.split(' ').collect::<Vec<_>>()[..] {
        [what @ ("write" | "read"), id, at] => json!({"do": what, "id": id, "at": at}),
        ["cut", one, ref others @ ..] => json!({"do": "cut", "between": [[one], others]}),
        ["wait", seconds] => json!({"do": "wait", "seconds": seconds.parse::<f64>().expect("seconds")}),
        ["flood", id, at] => json!({"do": "write", "id": id, "at": at, "bytes": 4_000_000}),
        ["follow", node, of] => json!({"do": "follow", "nodes": [node], "of": of}),
        ["freeze", node] => json!({"do": "pause", "nodes": [node], "only": "agent"}),
        ["unplug", node, lost] => json!({"do": "crash", "nodes": [node], "loses": [lost]}),
        [what, ref nodes @ ..] => json!({"do": what, "nodes": nodes}),
        [] => unreachable!(),
    };
    outcome.as_object_mut().expect("an outcome").entry("acknowledged_lost").or_insert(json!([]));
    let row = json!({"id": events.join(", "), "system": system, "setup": setup,
        "events": events.iter().map(event).collect::<Value>(), "outcome": outcome});
    assert_eq!(differences(&row), [""; 0]);
}

#[test]
fn a_sentinel_prefers_priority_to_offset_and_passes_over_a_replica_that_was_long_cut_off() {
    let preferring_b = json!({"down-after-milliseconds": 3000, "repl-timeout": 3, "repl-ping-replica-period": 1,
        "replica-priority": {"B": 10}});
    let after = |cut: &'static str| ["cut A B", "write w1 A", cut, "crash A", "settle"];
    let lost = json!({"promoted": ["B"], "acknowledged_lost": ["w1"]});
    holds("redis-sentinel", preferring_b.clone(), &after("wait 10"), lost);
    holds("redis-sentinel", preferring_b, &after("wait 60"), json!({"promoted": ["C"]}));
    let none = json!({"promoted": [], "writable_at_end": false});
    holds("redis-sentinel", json!({"replica-priority": 0}), &["crash A", "settle"], none);
}

#[test]
fn redis_keeps_over_a_quick_restart_what_is_in_a_file() {
    let after = |end: &'static str| ["write w1 A", end, "restart A", "settle"];
    holds(
        "redis-sentinel",
        json!({}),
        &after("crash A"),
        json!({"acknowledged_lost": ["w1"], "promoted": []}),
    );
    holds("redis-sentinel", json!({}), &after("stop A"), json!({"promoted": []}));
    holds("redis-sentinel", json!({"appendonly": "yes"}), &after("crash A"), json!({"promoted": []}));
}

#[test]
fn mysql_shows_a_waiting_write_only_after_commit_and_waits_again_once_replicas_have_caught_up() {
    for (point, seen) in [("AFTER_SYNC", json!([])), ("AFTER_COMMIT", json!(["w1"]))] {
        let options = json!({"rpl_semi_sync_source_enabled": true, "rpl_semi_sync_source_wait_point": point,
            "rpl_semi_sync_source_wait_for_replica_count": 2});
        let events = [
            "cut A B",
            "write w1 A",
            "read r1 A",
            "settle",
            "write w2 A",
            "heal",
            "settle",
            "cut A B",
            "write w3 A",
        ];
        let outcome = json!({"writes": {"w1": "ack", "w2": "ack", "w3": "waits"}, "reads": {"r1": seen}});
        holds("mysql-semisync", options, &events, outcome);
    }
}

#[test]
fn a_primary_in_failsafe_mode_outlives_its_lease_while_all_members_answer() {
    let options = json!({"failsafe_mode": true});
    let outcome = |fate: &str| json!({"writes": {"w1": fate}, "promoted": [], "two_primaries": false});
    holds("postgresql-patroni", options.clone(), &["cut A X", "settle", "write w1 A"], outcome("ack"));
    holds("postgresql-patroni", options, &["crash X C", "settle", "write w1 A"], outcome("refused"));
}

#[test]
fn synchronous_modes_fence_a_frozen_primary_and_promote_no_standby_that_may_lack_a_write() {
    let frozen = json!({"writes": {"w1": "waits"}, "promoted": ["B", "C"], "two_primaries": false});
    for mode in ["on", "quorum"] {
        holds(
            "postgresql-patroni",
            json!({"synchronous_mode": mode}),
            &["freeze A", "settle", "write w1 A"],
            frozen.clone(),
        );
        let none = json!({"promoted": [], "only_on_down_nodes": ["w1"], "writable_at_end": false});
        holds(
            "postgresql-patroni",
            json!({"synchronous_mode": mode}),
            &["cut A C", "write w1 A", "crash A B", "settle"],
            none,
        );
    }
}

#[test]
fn a_clean_stop_hands_over_at_once() {
    for system in ["postgresql-patroni", "kafka"] {
        let events = ["write w1 A", "stop A", "wait 6", "write w2 primary", "wait 1"];
        holds(
            system,
            json!({}),
            &events,
            json!({"writes": {"w1": "ack", "w2": "ack"}, "promoted": ["B", "C"]}),
        );
    }
}

#[test]
fn a_broker_that_lost_power_is_not_eligible() {
    let options = json!({"min.insync.replicas": 3, "eligible.leader.replicas.version": 1});
    let events = ["write w1 A", "cut A B C", "unplug B w1", "settle", "restart B", "settle"];
    holds("kafka", options.clone(), &events, json!({"isr": ["A"], "eligible": ["C"]}));
    holds("kafka", options, &[&events[..], &["crash A", "settle"]].concat(), json!({"promoted": ["C"]}));
}

#[test]
fn a_write_is_lost_when_an_earlier_primary_is_promoted_again() {
    let events = ["crash A C", "settle", "write w1 B", "crash B", "restart A", "settle", "write w2 A"];
    let lost = json!({"writes": {"w1": "ack", "w2": "ack"}, "acknowledged_lost": ["w1"], "promoted": ["A"], "two_primaries": false});
    holds("redis-sentinel", json!({"down-after-milliseconds": 3000}), &events, lost);
    let events = [
        "crash A",
        "promote C",
        "write w1 C",
        "crash C",
        "promote B",
        "write w2 B",
        "restart C",
        "follow C B",
    ];
    holds(
        "mysql-semisync",
        json!({}),
        &events,
        json!({"acknowledged_lost": ["w1"], "promoted": ["B"], "diverged": true}),
    );
}

#[test]
fn redis_counts_no_replica_whose_link_has_timed_out() {
    let options = json!({"min-replicas-to-write": 1, "repl-timeout": 3, "repl-ping-replica-period": 1});
    holds(
        "redis-sentinel",
        options,
        &["cut A B C", "wait 6", "write w1 A"],
        json!({"writes": {"w1": "refused"}}),
    );
}

#[test]
fn patroni_fits_its_loop_into_the_lease_and_publishes_its_position_when_it_stops() {
    let events = ["cut A B C X", "wait 11", "write w1 A"];
    holds("postgresql-patroni", json!({"ttl": 20}), &events, json!({"writes": {"w1": "refused"}}));
    let events = ["cut A B C", "flood w1 A", "stop A", "settle"];
    holds("postgresql-patroni", json!({}), &events, json!({"promoted": [], "writable_at_end": false}));
}

#[test]
fn a_leader_hands_over_only_to_a_candidate_that_it_reaches() {
    holds(
        "postgresql-patroni",
        json!({}),
        &["write w1 A", "promote C", "settle"],
        json!({"promoted": ["C"]}),
    );
    let events = ["cut A C", "write w1 A", "promote C", "settle"];
    holds("postgresql-patroni", json!({}), &events, json!({"promoted": [], "writable_at_end": true}));
}

#[test]
fn a_clean_stop_does_not_hide_a_power_cut_from_the_controller() {
    let options = json!({"min.insync.replicas": 3, "eligible.leader.replicas.version": 1});
    let events = [
        "write w1 A",
        "cut A B C",
        "settle",
        "cut B X",
        "unplug B w1",
        "restart B",
        "stop B",
        "crash A",
        "heal",
        "restart B",
        "settle",
    ];
    holds("kafka", options, &events, json!({"promoted": ["C"]}));
}

#[test]
fn a_choice_may_be_written_as_its_system_writes_it() {
    let read = |protocol: &str, settings: Value| {
        let document = json!({"version": 1, "protocol": protocol, "settings": settings});
        quorate::scenario::from_json(&document.to_string()).expect("a scenario")
    };
    assert_eq!(read("kafka", json!({"acks": 1})), read("kafka", json!({"acks": "1"})));
    let mode = |mode: Value| read("postgresql-patroni", json!({"synchronous_mode": mode}));
    assert_eq!(mode(json!(true)), mode(json!("on")));
}

#[test]
fn patroni_starts_on_the_first_timeline() {
    let story = quorate::scenario::find("postgresql-patroni/fence").expect("a story");
    let mut run = quorate::ask::Run::of(story).cluster;
    run.seek(quorate::sim::RunPosition::Time(quorate::model::Time::ms(200)));
    let first = quorate::model::NodeId(0);
    let seen = run.inspect(first);
    assert_eq!((seen.leads, seen.epoch), (true, quorate::model::Ballot::new(1, first).bits()));
}

#[test]
fn a_standby_copies_from_the_start_with_the_real_time_outs() {
    let write = json!({"propose": "S1", "write": {"value": "a"}, "at": 200});
    let fields = json!({"nodes": 3, "duration": 400, "clients": [], "by_hand": [write]});
    let run = quorate::ask::Run::of(&super::documents::read("postgresql-patroni", fields)).cluster;
    let log = run.inspect_last(quorate::model::NodeId(1)).and_then(|seen| seen.log).expect("a standby");
    assert_eq!(log.last_index().0, 1);
}

#[test]
fn kafka_says_why_it_elects_nobody_while_it_has_a_leader() {
    let fields = json!({"nodes": 4, "duration": 400, "by_hand": [{"timeout": "S2", "timer": "Promote", "at": 200}],
        "claims": [{"rule": "RefuseElection"}, {"role": "leader", "node": "S2", "at_most": 0}]});
    assert!(quorate::scenario::replay(&super::documents::read("kafka", fields)).iter().all(|claim| claim.ok));
}

#[test]
fn a_write_that_a_failover_loses_is_lost_although_a_node_is_down() {
    let story = quorate::scenario::find("mysql-semisync/timeout").expect("a story");
    let run = quorate::ask::Run::of(story).cluster;
    assert_eq!(quorate::sweep::RunOutcome::of(&*run), quorate::sweep::RunOutcome::Lost);
}
