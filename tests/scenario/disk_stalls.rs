//! A stalled disk holds back writes, and the messages that depend on them, while its node keeps running.

use super::causes::{assert_has, scenario};
use super::parameters::told;
use crate::support::session::Apply;
use quorate::ask::Run;
use quorate::catalogue::PROTOCOLS;
use quorate::model::{NodeId, Span, Time};
use quorate::rounds::{Rounds, VoterResponse};
use quorate::scenario::{Scenario, from_link, to_link};
use quorate::search::Schedules;
use quorate::session::FaultEdit;
use quorate::sim::{FaultKind, Record, RecordDetail, RecordKind};
use quorate::verdict::{RunSummary, ServiceStatus};
use serde_json::{Value, json};

fn stall(node: &str, from: u64, until: u64) -> Value {
    json!({"disk_stall": node, "from": from, "until": until})
}

/// Creates a Raft cluster of two nodes, so that the write at 200 ms needs both disks.
fn pair(disk_ms: u64, faults: &[Value]) -> Scenario {
    scenario(json!({
        "protocol": "raft", "nodes": 2, "leader": "S1", "duration": 1500, "network": {"delay": 10}, "disk": disk_ms,
        "clients": [], "faults": faults, "by_hand": [{"propose": "S1", "write": {"value": "a"}, "at": 200}],
    }))
}

/// Returns the time in ms of the first record of a kind after the write was sent.
fn first(kind: RecordKind, scenario: &Scenario) -> Option<u64> {
    Run::of(scenario)
        .cluster
        .trace()
        .of_kind(kind)
        .map(|(_, record)| record.at().0 / 1_000)
        .find(|ms| *ms > 200)
}

#[test]
fn a_write_waits_for_the_last_stall_while_heartbeats_continue() {
    for (disk_ms, faults) in [
        (0, vec![stall("S1", 150, 900)]),
        // The write is already in flight.
        (20, vec![stall("S1", 210, 900)]),
        (0, vec![stall("S1", 150, 600), stall("S1", 400, 900)]),
        (5, vec![stall("S1", 150, 600), stall("S1", 600, 900)]),
        (0, vec![stall("S1", 190, 900), json!({"pause": "S1", "from": 190, "until": 230})]),
    ] {
        let scenario = pair(disk_ms, &faults);
        assert_eq!(first(RecordKind::Decide, &scenario), Some(900), "{faults:?}");
        assert_eq!(first(RecordKind::Role, &scenario), None, "{faults:?}");
    }
}

#[test]
fn a_pause_with_the_same_interval_also_takes_effect() {
    let scenario = pair(0, &[stall("S2", 205, 300), json!({"pause": "S2", "from": 205, "until": 300})]);
    assert_eq!(
        (first(RecordKind::Pause, &scenario), first(RecordKind::Decide, &scenario)),
        (Some(205), Some(310))
    );
}

#[test]
fn smoke_any_crash_during_a_stall_loses_the_waiting_writes() {
    for flag in ["enabled", "clean", "power_cut"] {
        let entries_after_restart = |stall_end| {
            let crash = json!({"crash": "S2", "from": 300, "until": 350, flag: true});
            let run =
                Run::of(&pair(0, &[stall("S2", 150, stall_end), crash, json!({"crash": "S1", "from": 300})]));
            run.cluster.inspect_last(NodeId(1)).and_then(|node| node.log).expect("a log").last_index().0
        };
        assert_eq!([290, 400].map(entries_after_restart), [2, 1], "{flag}");
    }
}

#[test]
fn an_outage_names_the_disk_and_only_a_permanent_stall_is_stuck() {
    for (fault, service) in [
        (stall("S2", 150, 900), ServiceStatus::Serving),
        (stall("S2", 150, 9_000), ServiceStatus::Serving),
        (json!({"disk_stall": "S2", "from": 150}), ServiceStatus::Stuck),
    ] {
        let run = Run::of(&pair(0, &[fault])).cluster;
        assert_eq!(ServiceStatus::of(&*run), service);
        let outage = &RunSummary::of(&*run).outages[0];
        assert_eq!((outage.start_time(), outage.cause().id()), (Time::ms(150), "disk-stalled"));
    }
}

#[test]
fn a_stall_survives_dragging_and_a_link_and_is_named_as_the_cause() {
    let mut session = told(&pair(0, &[stall("S2", 600, 1_200)]));
    let moved = session.scenario().faults[0].moved_to(Time::ms(150));
    session.apply(FaultEdit::Set(0, moved));
    session.compute_to_completion();
    let (linked, _) = from_link(&to_link(session.scenario(), None)).expect("a link").expect("a scenario");
    assert_eq!(linked, pair(0, &[stall("S2", 150, 750)]));
    assert_has(&super::answers::time_bars(&session)[1], "stalled disk");
}

#[test]
fn a_round_that_waits_equally_long_in_both_runs_is_not_shown() {
    let mut session = told(&scenario(json!({
        "protocol": "raft", "nodes": 3, "leader": "S1", "duration": 1800, "network": {"delay": 10},
        "faults": [stall("S1", 300, 1_400), stall("S2", 700, 1_400)],
    })));
    let moved = session.scenario().faults[1].moved_to(Time::ms(710));
    session.apply(FaultEdit::Set(1, moved));
    session.compute_to_completion();
    let changed = session.what_changed().expect("a comparison");
    assert_eq!(changed.cause.votes_bars, None, "two bars with the same result explain nothing");
}

#[test]
fn smoke_every_protocol_keeps_its_promises_and_recovers() {
    for entry in PROTOCOLS {
        let faults = [stall("S1", 300, 900), stall("S2", 600, 1_100)];
        let scenario = scenario(json!({"protocol": entry.id, "faults": faults}));
        let run = Run::of(&scenario).cluster;
        assert!(!run.violations().iter().any(|one| scenario.promises(one.property.id)), "{}", entry.id);
        assert_ne!(ServiceStatus::of(&*run), ServiceStatus::Stuck, "{}", entry.id);
    }
}

#[test]
fn the_search_adds_stalls_only_if_the_scenario_has_one() {
    let stalls_s1 = |faults: &[Value]| {
        let schedules = Schedules::new(&pair(0, faults), 0);
        (0..30)
            .flat_map(|number| schedules.nth(number).faults)
            .any(|fault| fault.kind == FaultKind::DiskStall { node: NodeId(0) })
    };
    assert!(stalls_s1(&[stall("S2", 150, 900)]) && !stalls_s1(&[]));
}

#[test]
fn a_write_counts_as_acknowledged_only_once_its_reply_leaves() {
    let crash = json!({"crash": "S1", "from": 480, "until": 490});
    for (faults, is_lost) in [
        (vec![stall("S1", 300, 9_000)], false),
        (vec![stall("S1", 300, 900), crash], false),
        // S1 has been replaced by the time it replies.
        (vec![stall("S1", 300, 495)], true),
        // The client has already retried at the new primary.
        (vec![stall("S1", 300, 900)], false),
    ] {
        let scenario = scenario(json!({
            "protocol": "primary-backup", "duration": 1500, "clients": [], "faults": faults,
            "by_hand": [{"propose": "S1", "write": {"value": "a"}, "at": 310}],
        }));
        let run = Run::of(&scenario).cluster;
        assert_eq!(
            run.violations().iter().any(|one| one.property.id == "answered-kept"),
            is_lost,
            "{faults:?}"
        );
    }
}

/// Creates a run with short timeouts and one client, in which S1 leads first.
fn system(protocol: &str, settings: Value, faults: &[Value]) -> Scenario {
    let (nodes, mut all) = match protocol {
        "redis-sentinel" => (6, json!({"down-after-milliseconds": 300, "failover-timeout": 600})),
        "postgresql-patroni" => (4, json!({"ttl": 300, "loop_wait": 100, "retry_timeout": 100})),
        "kafka" => (4, json!({"replica.lag.time.max.ms": 600, "broker.session.timeout.ms": 270})),
        _ => (3, json!({})),
    };
    all.as_object_mut().expect("an object").extend(settings.as_object().expect("an object").clone());
    scenario(json!({
        "protocol": protocol, "nodes": nodes, "leader": "S1", "settings": all, "duration": 3000,
        "network": {"delay": 5}, "clients": [{"start": 300, "think": 50}], "faults": faults,
    }))
}

#[test]
fn a_stalled_leader_behaves_as_in_the_real_system() {
    // Each row says whether the leader is replaced, and whether writes succeed late in the stall.
    for (protocol, settings, is_replaced, is_writable) in [
        ("redis-sentinel", json!({}), false, true),
        ("redis-sentinel", json!({"save": false}), false, true),
        ("redis-sentinel", json!({"appendonly": true}), true, true),
        ("postgresql-patroni", json!({}), false, false),
        ("postgresql-patroni", json!({"synchronous_mode": "on"}), false, false),
        ("kafka", json!({}), false, false),
        ("mysql-semisync", json!({"rpl_semi_sync_source_enabled": true}), false, false),
        ("raft", json!({}), false, true),
        ("raft", json!({"stalled-leader": "hangs", "checkquorum": true}), false, false),
        ("raft", json!({"stalled-leader": "replaced"}), true, true),
    ] {
        let row = format!("{protocol} {settings}");
        let scenario = system(protocol, settings, &[stall("S1", 600, 2_400)]);
        let run = Run::of(&scenario).cluster;
        let summary = RunSummary::of(&*run);
        let is_leader = |record: &Record| matches!(record.detail(), RecordDetail::Role { leads: true, .. });
        let mut leaders = run.trace().records().iter().filter(|record| is_leader(record));
        assert_eq!(leaders.any(|record| record.node != NodeId(0)), is_replaced, "{row}");
        let mut decisions = run.trace().of_kind(RecordKind::Decide).map(|(_, record)| record.at());
        assert_eq!(
            decisions.any(|at| (Time::ms(1_800)..Time::ms(2_400)).contains(&at)),
            is_writable,
            "{row}"
        );
        let outages =
            Vec::from_iter(summary.outages.iter().map(|one| (one.start_time(), one.phases[0].cause.id())));
        let expected = (is_replaced || !is_writable).then_some((Time::ms(600), "disk-stalled"));
        assert_eq!(outages, Vec::from_iter(expected), "{row}");
        assert!(run.violations().is_empty() || protocol == "redis-sentinel" && is_replaced, "{row}");
        assert!(!summary.is_stuck() && scenario.warnings().is_empty(), "{row}");
    }
}

/// Returns the times in ms of the records of a kind.
fn times(kind: RecordKind, scenario: &Scenario) -> Vec<u64> {
    Run::of(scenario).cluster.trace().of_kind(kind).map(|(_, record)| record.at().0 / 1_000).collect()
}

#[test]
fn redis_cannot_promote_a_replica_whose_disk_is_stalled() {
    for settings in [json!({}), json!({"save": false}), json!({"appendonly": true})] {
        let crash = json!({"crash": "S1", "from": 500});
        let with = |faults: &[Value]| Scenario {
            duration: Span::ms(6_000),
            ..system("redis-sentinel", settings.clone(), faults)
        };
        let first_write =
            |scenario: &Scenario| times(RecordKind::Decide, scenario).into_iter().find(|ms| *ms > 500);
        let both = with(&[stall("S2", 490, 3_500), stall("S3", 490, 3_500), crash.clone()]);
        assert!(first_write(&both).is_some_and(|ms| ms >= 3_500), "{settings}");
        let run = Run::of(&both).cluster;
        let mut promotions = run
            .trace()
            .records()
            .iter()
            .filter(|record| matches!(record.detail(), RecordDetail::Role { leads: true, .. }));
        assert!(
            !promotions.any(|record| record.node != NodeId(0) && record.at() < Time::ms(3_500)),
            "{settings}"
        );
        assert_eq!(RunSummary::of(&*run).outages[0].cause().id(), "disk-stalled", "{settings}");
        assert_eq!(both.warnings(), [], "{settings}");
        // The sentinels prefer S2. When it hangs, the next failover promotes S3.
        let one = with(&[stall("S2", 490, 5_900), crash]);
        assert!(first_write(&one).is_some_and(|ms| ms < 3_500), "{settings}");
    }
}

#[test]
fn redis_finishes_no_snapshot_during_a_stall() {
    // With these timeouts, a snapshot is due after 3 s.
    for (stall_end, clean, keeps_data) in
        [(2_900, false, true), (3_100, false, true), (3_300, false, false), (3_300, true, false)]
    {
        let scenario = scenario(json!({
            "protocol": "redis-sentinel", "nodes": 4, "duration": 3400, "network": {"delay": 1},
            "settings": {"down-after-milliseconds": 30}, "clients": [{"think": 10}],
            "faults": [stall("S1", 2_800, stall_end), {"crash": "S1", "from": 3_200, "until": 3_399, "clean": clean}],
        }));
        let run = Run::of(&scenario).cluster;
        let entries = run.inspect_last(NodeId(0)).and_then(|node| node.log).expect("a log").last_index().0;
        assert_eq!(entries > 100, keeps_data, "until {stall_end}: {entries} entries");
        assert_eq!(scenario.warnings(), []);
    }
}

#[test]
fn a_consistent_read_waits_only_behind_a_write_of_a_leader_that_hangs() {
    for (mode, reads, has_write, waits) in [
        ("hangs", "read-index", true, true),
        ("hangs", "log", true, true),
        ("hangs", "read-index", false, false),
        ("hangs", "lease", true, false),
        ("continues", "read-index", true, false),
    ] {
        let write = has_write.then(|| json!({"propose": "S1", "write": {"value": "a"}, "at": 400}));
        let actions =
            Vec::from_iter(write.into_iter().chain([json!({"propose": "S1", "read": {}, "at": 450})]));
        let run = Run::of(&scenario(json!({
            "protocol": "raft", "nodes": 3, "leader": "S1", "duration": 2000, "network": {"delay": 10}, "clients": [],
            "settings": {"stalled-leader": mode, "reads": reads}, "faults": [stall("S1", 300, 1_200)], "by_hand": actions,
        })))
        .cluster;
        let (answered, ..) =
            run.history().operations().last().and_then(|read| read.returned).expect("a reply");
        let expected = if waits { 1_200..1_300 } else { 450..550 };
        assert!(expected.contains(&(answered.0 / 1_000)), "{mode}, {reads}: {answered:?}");
    }
}

#[test]
fn stalled_followers_do_not_depose_a_leader_that_hangs() {
    // The votes leave at 5 ms, and the leader's first entry arrives at 15 ms.
    for (mode, from, is_deposed) in [("hangs", 600, false), ("hangs", 10, false), ("continues", 600, true)] {
        let settings = json!({"stalled-leader": mode, "checkquorum": true, "prevote": from > 10});
        let scenario = system("raft", settings, &[stall("S2", from, 2_400), stall("S3", from, 2_400)]);
        assert_eq!(
            times(RecordKind::Role, &scenario).iter().any(|ms| *ms > 100),
            is_deposed,
            "{mode} from {from}"
        );
        let decisions = times(RecordKind::Decide, &scenario);
        assert!(!decisions.iter().any(|ms| (from + 100..2_400).contains(ms)), "{mode} from {from}");
        assert!(decisions.iter().any(|ms| *ms >= 2_400), "{mode} from {from}");
    }
}

#[test]
fn a_zab_leader_continues_with_the_disks_of_its_followers() {
    let run = Run::of(&scenario(json!({
        "protocol": "zab", "nodes": 3, "duration": 1500, "network": {"delay": 5},
        "faults": [{"disk_stall": "S3", "from": 600}],
    })))
    .cluster;
    assert!(run.inspect_last(NodeId(2)).is_some_and(|node| node.leads));
    assert!(RunSummary::of(&*run).outages.is_empty());
}

#[test]
fn patroni_keeps_its_lease_while_a_new_sync_key_waits_for_the_disk() {
    let faults = [stall("S1", 600, 2_400), json!({"crash": "S2", "from": 700, "until": 2_500})];
    let run = Run::of(&system("postgresql-patroni", json!({"synchronous_mode": "on"}), &faults)).cluster;
    let mut changes = run.trace().of_kind(RecordKind::Role).map(|(_, record)| (record.node, record.at()));
    assert!(!changes.any(|(node, at)| node == NodeId(0) && at > Time::ms(600)));
}

#[test]
fn a_patroni_primary_returns_although_it_published_writes_that_it_lost() {
    let faults = [stall("S1", 600, 1_200), json!({"crash": "S1", "from": 1_000, "until": 1_600})];
    let run = Run::of(&system("postgresql-patroni", json!({"maximum_lag_on_failover": 0}), &faults)).cluster;
    assert_eq!(ServiceStatus::of(&*run), ServiceStatus::Serving);
}

#[test]
fn a_kafka_broker_registers_only_when_its_incarnation_is_on_disk() {
    let faults = [stall("S1", 600, 2_000), json!({"crash": "S1", "from": 700, "until": 1_200})];
    let run = Run::of(&system("kafka", json!({}), &faults)).cluster;
    let mut sent = run.trace().of_kind(RecordKind::Send).map(|(_, record)| (record.node, record.at()));
    assert_eq!(
        sent.find(|(node, at)| *node == NodeId(0) && *at > Time::ms(700)),
        Some((NodeId(0), Time::ms(2_000)))
    );
}

#[test]
fn a_stall_does_not_stop_the_clients_of_a_lock() {
    for protocol in ["lock-service", "majority-lock"] {
        let decisions = |faults: &[Value]| {
            let plain =
                json!({"protocol": protocol, "weights": [1, 1, 1, 0, 0], "duration": 1500, "faults": faults});
            Run::of(&scenario(plain)).cluster.trace().of_kind(RecordKind::Decide).count()
        };
        assert_eq!(decisions(&[stall("S4", 0, 1_400)]), decisions(&[]), "{protocol}");
    }
}

#[test]
fn a_stall_that_differs_from_the_real_system_gives_a_warning() {
    let crash = |from: u64| json!({"crash": "S1", "from": from});
    let semi_sync = json!({"rpl_semi_sync_source_enabled": true, "rpl_semi_sync_source_timeout": 300});
    for (protocol, settings, until, difference) in [
        ("postgresql-patroni", json!({}), 1_200, "failover"),
        ("mysql-semisync", semi_sync.clone(), 950, "asynchronous"),
    ] {
        let warnings =
            |until| system(protocol, settings.clone(), &[stall("S1", 600, until), crash(1_000)]).warnings();
        assert_has(&warnings(until)[0].en, difference);
        assert_eq!(warnings(800), [], "{protocol}");
    }
    let in_a_row = system("mysql-semisync", semi_sync, &[stall("S1", 600, 800), stall("S1", 800, 1_000)]);
    assert_has(&in_a_row.warnings()[0].en, "asynchronous");
}

#[test]
fn a_round_blames_the_disk_only_after_the_request_has_arrived() {
    for (delay, expected) in [(1, VoterResponse::DiskStalled), (100, VoterResponse::Waiting)] {
        let scenario = scenario(json!({
            "protocol": "raft", "nodes": 3, "leader": "S1", "duration": 70, "network": {"delay": 10},
            "faults": [stall("S3", 0, 900), {"slow": {"to": ["S3"], "by": delay}, "from": 0}],
        }));
        let run = Run::of(&scenario).cluster;
        let all = Rounds::from_records(&*run, 0..usize::MAX);
        assert_eq!(all.voter_responses(&all.rounds[1], &*run)[2], (NodeId(2), expected, false));
    }
}
