//! Critical paths, the lengths of outages, and their ranges in other runs.

use crate::support::fuzz::fuzz;
use crate::support::runs::{any_configured_run, finished};
use quorate::catalogue::PROTOCOLS;
use quorate::compare::RunMetrics;
use quorate::critical_path::{OutageRange, Part, PartKind, TimeBar, TimedRun};
use quorate::model::{Lang, OutageCause, Span, Time};
use quorate::scenario::{Scenario, find, from_json};
use quorate::sim::{InputKind, RecordDetail, RecordKind, SimulatedRun};
use quorate::verdict::{Outage, RunSummary};
use serde_json::{Value, json};
use std::cell::RefCell;
use std::collections::BTreeSet;

fn scenario(mut document: Value) -> Scenario {
    document["version"] = json!(1);
    from_json(&document.to_string()).expect("a scenario")
}

fn outages(document: Value) -> Vec<Outage> {
    RunSummary::of(&*finished(&scenario(document))).outages.clone()
}

fn spans(outages: &[Outage]) -> Vec<(u64, u64)> {
    outages.iter().map(|outage| (outage.start_time().0 / 1_000, outage.until.0 / 1_000)).collect()
}

/// Returns the bar of the longest outage, or else of the last write, and the outage's range.
fn main_bar(scenario: &Scenario) -> (TimeBar, Option<OutageRange>) {
    let run = finished(scenario);
    let summary = RunSummary::of(&*run);
    let timed = TimedRun::new(scenario, &*run, &summary).expect("a simulation");
    let (bar, outage) = timed.bar_at(None).expect("a bar");
    (bar, outage.and_then(|outage| timed.range(outage)?.finish()))
}

fn text(document: Value) -> String {
    main_bar(&scenario(document)).0.describe_parts(Lang::En)
}

fn longest(parts: &[Part]) -> &Part {
    parts.iter().max_by_key(|part| part.length()).expect("a part")
}

#[test]
fn smoke_a_failover_is_the_election_timeout_and_one_round_of_votes() {
    let (bar, range) = main_bar(find("raft/leader-crash").expect("a scenario"));
    assert_eq!((bar.length(), bar.end() - bar.until), (Span(240_482), Span(161_611)));
    assert_eq!(
        bar.describe_parts(Lang::En),
        "AppendEntries to S3 8.6 ms + S3’s election timeout 209 ms + RequestVote to S2 9.3 ms + VoteGranted from S2 14 ms; \
         then the client’s own timeout 158 ms + redirect 2 ms + request 1 ms + reply 1 ms"
    );
    assert_eq!(longest(&bar.parts).setting, Some("election"));
    // No election timeout is shorter than 150 ms, and the last heartbeat is at most 50 ms old.
    let range = range.expect("a range");
    assert!(range.runs == 30 && range.least > Span::ms(100) && range.least < Span::ms(200), "{range:?}");
    assert!(range.most > Span::ms(300) && !range.has_open_outage, "{range:?}");
}

#[test]
fn a_write_names_the_deciding_vote_with_its_site_and_disk() {
    let sites = json!({"East": ["S1"], "West": ["S2"], "Europe": ["S3"]});
    let latencies = json!([
        {"between": ["East", "West"], "delay": 30},
        {"between": ["East", "Europe"], "delay": 50},
        {"between": ["West", "Europe"], "delay": 70},
    ]);
    let clients = json!([{"start": 600, "limit": 1, "target": "S1"}]);
    let document = json!({"protocol": "raft", "nodes": 3, "leader": "S1", "sites": sites, "latencies": latencies, "disk": 4, "clients": clients});
    assert_eq!(
        text(document),
        "request 1 ms + AppendEntries to S2 in West 30 ms + S2’s disk write 4 ms + Appended from S2 in West 30 ms + reply 1 ms"
    );
}

#[test]
fn a_pause_is_told_apart_from_the_message_that_it_holds() {
    let clients = json!([{"start": 100, "limit": 1, "target": "S1", "retry": 1000}]);
    let faults = json!([{"pause": "S2", "from": 50, "until": 140}, {"crash": "S3", "from": 50}]);
    let scenario = scenario(
        json!({"protocol": "raft", "nodes": 3, "leader": "S1", "network": {"delay": 10}, "clients": clients, "faults": faults}),
    );
    let run = finished(&scenario);
    let held = (1..=run.trace().events())
        .filter_map(|event| run.trace().link(event))
        .filter(|link| link.held_by.is_some());
    let held = Vec::from_iter(held.map(|link| (link.held_by, run.trace().time_of(link.event))));
    assert!(!held.is_empty() && held.iter().all(|own| *own == (Some(0), Some(Time::ms(140)))), "{held:?}");
    let summary = RunSummary::of(&*run);
    let bar = TimedRun::new(&scenario, &*run, &summary).expect("a simulation").write(&summary.requests[0]);
    assert_eq!(
        bar.describe_parts(Lang::En),
        "request 1 ms + AppendEntries to S2 10 ms + S2 is paused 29 ms + Appended from S2 10 ms + reply 1 ms"
    );
}

#[test]
fn elections_without_a_quorum_are_blamed_on_the_fault() {
    let faults = json!([{"crash": "S1", "from": 500}, {"crash": "S2", "from": 500, "until": 2000}]);
    let (bar, _) =
        main_bar(&scenario(json!({"protocol": "raft", "nodes": 3, "leader": "S1", "faults": faults})));
    assert_eq!(bar.parts[0].describe(Lang::En), "no quorum until S2 restarts 1500 ms");
}

#[test]
fn split_votes_are_failed_elections_and_many_are_folded() {
    let names = (1..=40).flat_map(|seed| {
        let faults = json!([{"crash": "S1", "from": 500}]);
        let document = json!({"protocol": "raft", "nodes": 3, "leader": "S1", "seed": seed, "duration": 6000,
            "network": {"delay": 10}, "settings": {"election": [150, 165]}, "clients": [], "faults": faults});
        let scenario = scenario(document);
        let run = finished(&scenario);
        let summary = RunSummary::of(&*run);
        let bar =
            TimedRun::new(&scenario, &*run, &summary).expect("a simulation").outage(&summary.outages[0]);
        assert!(bar.parts.len() <= 7, "{bar:?}");
        bar.parts.into_iter().map(|part| part.name.en)
    });
    let names = BTreeSet::from_iter(names);
    assert!(names.contains("failed election"), "{names:?}");
    assert!(names.iter().any(|name| name.ends_with(" × failed election")), "{names:?}");
}

#[test]
fn a_polled_deadline_is_named_by_its_setting() {
    for (protocol, nodes, node, setting) in [
        ("redis-sentinel", 6, "S1", "down-after-milliseconds"),
        ("postgresql-patroni", 4, "S1", "ttl"),
        ("dynamic-voting", 3, "S3", "suspect"),
    ] {
        let (from, duration) = if setting == "suspect" { (1_000, 3_000) } else { (15_000, 70_000) };
        let faults = json!([{"crash": node, "from": from}]);
        let document = json!({"protocol": protocol, "nodes": nodes, "duration": duration, "clients": [], "faults": faults});
        let (bar, _) = main_bar(&scenario(document));
        assert_eq!(longest(&bar.parts).setting, Some(setting), "{}", bar.describe_parts(Lang::En));
    }
}

#[test]
fn timers_name_settings_and_rules_that_exist() {
    let specs = || PROTOCOLS.iter().map(|entry| entry.spec);
    for spec in specs() {
        let has_setting = |id: &&str| spec.settings.iter().any(|setting| setting.id == *id);
        for timer in spec.timers {
            assert!(
                timer.settings.is_empty() || timer.settings.iter().any(has_setting),
                "{} {}",
                spec.id,
                timer.name
            );
            for deadline in timer.polls {
                let has_rule = spec.rules.iter().any(|rule| deadline.rules.contains(&rule.name));
                assert!(has_setting(&deadline.setting) && has_rule, "{} {}", spec.id, timer.name);
            }
        }
    }
}

#[test]
fn a_restarted_kafka_broker_blocks_writes_until_the_isr_shrinks() {
    let settings = json!({"replica.lag.time.max.ms": 300, "broker.session.timeout.ms": 270});
    for clients in [json!([]), json!([{"start": 240, "limit": 1, "target": "S1", "retry": 5000}])] {
        let document = json!({"protocol": "kafka", "nodes": 3, "settings": settings, "duration": 1000,
            "network": {"delay": 10}, "clients": clients, "faults": [{"crash": "S2", "from": 225, "until": 235}]});
        assert_eq!(spans(&outages(document)), [(225, 470)]);
    }
}

#[test]
fn a_write_that_still_waits_lengthens_an_outage() {
    let document = |clients: Value| {
        json!({"protocol": "tendermint", "nodes": 4, "duration": 2000, "network": {"delay": 5}, "clients": clients,
            "faults": [{"partition": [["S1"], ["S2"], ["S3"], ["S4"]], "from": 1000, "until": 1120}]})
    };
    let found = outages(document(json!([{"start": 1121, "limit": 1, "target": "S1", "retry": 5000}])));
    assert_eq!(found.len(), 1, "{found:?}");
    assert!(found[0].phases.iter().any(|phase| phase.cause == OutageCause::Recovering), "{found:?}");
    assert!(found[0].until > Time::ms(1_140), "{found:?}");
}

#[test]
fn each_turn_of_a_dead_tendermint_proposer_is_an_outage() {
    let document = json!({"protocol": "tendermint", "nodes": 4, "settings": {"propose": 3000, "vote": 1000, "growth": 500},
        "duration": "20s", "clients": [{"retry": "10s", "target": "S1"}], "faults": [{"crash": "S2", "from": 1000}]});
    let found = outages(document.clone());
    assert_eq!(found.len(), 5, "{found:?}");
    for outage in &found[..4] {
        assert_eq!(outage.cause().id(), "no-proposal");
        assert!((4_000..4_200).contains(&(outage.length().0 / 1_000)), "{outage:?}");
    }
    assert_eq!(longest(&main_bar(&scenario(document)).0.parts).setting, Some("propose"));
}

#[test]
fn idle_time_before_a_recovery_that_needs_a_write_is_no_outage() {
    let etcd = json!({"protocol": "raft", "leader": "S1", "settings": {"stalled-leader": "replaced"}});
    let mysql = json!({"protocol": "mysql-semisync", "nodes": 2, "settings": {"rpl_semi_sync_source_enabled": true, "rpl_semi_sync_source_timeout": 300}});
    let pbft = json!({"protocol": "pbft", "nodes": 4});
    for (mut document, fault, node) in
        [(etcd, "disk_stall", "S1"), (mysql, "crash", "S2"), (pbft, "pause", "S1")]
    {
        let mut found = |until: u64, clients: Value| {
            document["duration"] = json!(4000);
            document["clients"] = clients;
            document["faults"] = json!([{fault: node, "from": 300, "until": until}]);
            spans(&outages(document.clone()))
        };
        assert_eq!(found(3300, json!([])), [], "{fault}");
        assert_eq!(
            found(400, json!([]))[0],
            (300, 400),
            "{fault}: a write would wait for all of a short fault"
        );
        let late = found(3300, json!([{"start": 2000, "limit": 1}]));
        assert!(matches!(late[..], [(2000, 2100..2900)]), "{fault}: {late:?}");
    }
}

#[test]
fn idle_time_is_only_removed_before_a_recovery_that_waits_for_a_request() {
    let etcd = |clients: Value, faults: Value| {
        spans(&outages(
            json!({"protocol": "raft", "leader": "S1", "nodes": 3, "seed": 4, "duration": 4000, "network": {"delay": 30},
            "settings": {"stalled-leader": "replaced"}, "clients": clients, "faults": faults}),
        ))
    };
    assert_eq!(
        etcd(json!([]), json!([{"crash": "S1", "from": 500}])),
        [(500, 1283)],
        "an election needs no write"
    );
    let faults =
        json!([{"crash": "S3", "from": 50, "until": 200}, {"disk_stall": "S1", "from": 300, "until": 3300}]);
    assert_eq!(
        etcd(json!([{"start": 100, "limit": 1, "target": "S3", "retry": 5000}]), faults),
        [],
        "the write was lost"
    );

    let pbft = |clients: Value, faults: Value| {
        spans(&outages(
            json!({"protocol": "pbft", "nodes": 4, "duration": 4000, "network": {"delay": 10}, "clients": clients, "faults": faults}),
        ))
    };
    assert_eq!(
        pbft(json!([{"start": 100, "reads": 100}]), json!([{"crash": "S1", "from": 500}])),
        [(500, 781)]
    );
    let faults = json!([{"crash": "S1", "from": 100}, {"crash": "S2", "from": 500, "until": 800}]);
    assert_eq!(pbft(json!([]), faults), [(500, 4000)], "the primary is still dead when the quorum returns");
    let clients =
        json!([{"start": 500, "limit": 1, "target": "S2"}, {"start": 3000, "limit": 1, "target": "S3"}]);
    assert_eq!(
        pbft(clients, json!([{"crash": "S1", "from": 515}])),
        [(3000, 3221)],
        "the first write succeeds"
    );

    let clients =
        json!([{"start": 100, "limit": 1, "target": "S1"}, {"start": 9000, "limit": 1, "target": "S1"}]);
    let tendermint = spans(&outages(
        json!({"protocol": "tendermint", "nodes": 4, "duration": 12000, "network": {"delay": 10},
        "settings": {"idle": 10000}, "clients": clients, "faults": [{"crash": "S2", "from": 50}]}),
    ));
    assert!(matches!(tendermint[..], [(9000.., ..9200)]), "{tendermint:?}");
}

#[test]
fn after_an_outage_nothing_waits_for_a_reply_until_a_write_is_sent() {
    let faults = json!([{"crash": "S1", "from": 500, "until": 900}, {"crash": "S2", "from": 1500, "until": 1550}, {"crash": "S3", "from": 1500, "until": 1550}]);
    let scenario = scenario(json!({"protocol": "raft", "leader": "S1", "nodes": 3, "duration": 3000,
        "network": {"delay": 10}, "clients": [{"start": 2500, "limit": 1}], "faults": faults}));
    let run = finished(&scenario);
    let summary = RunSummary::of(&*run);
    let bar = TimedRun::new(&scenario, &*run, &summary).expect("a simulation").outage(&summary.outages[0]);
    assert_eq!((bar.then[0].kind, bar.then[0].until), (PartKind::Client, Time(2_500_000)), "{bar:?}");
}

#[test]
fn a_short_pause_is_not_blamed_for_other_waits() {
    let document = |network: Value, start: u64, from: u64| {
        json!({"protocol": "raft", "seed": 4, "leader": "S1", "nodes": 3, "duration": 1500, "network": network,
            "settings": {"election": [1000, 2000]}, "clients": [{"start": start, "limit": 1, "target": "S1", "retry": 5000}],
            "faults": [{"pause": "S1", "from": from, "until": from + 20}]})
    };
    assert_eq!(spans(&outages(document(json!({"delay": 10, "loss": 0.1}), 505, 480))), [(480, 500)]);
    let scenario = scenario(document(json!({"delay": 100}), 400, 550));
    let run = finished(&scenario);
    let summary = RunSummary::of(&*run);
    let bar = TimedRun::new(&scenario, &*run, &summary).expect("a simulation").write(&summary.requests[0]);
    assert!(bar.parts.iter().all(|part| part.kind != PartKind::Fault), "{bar:?}");
}

#[test]
fn a_dead_client_blocks_writes_until_its_lock_is_granted_again() {
    let clients = json!([{"start": 400, "limit": 1, "target": "S4", "retry": 2000}, {"start": 430, "limit": 1, "target": "S5", "retry": 2000}]);
    let mut document = json!({"protocol": "lock-service", "weights": [1, 1, 1, 0, 0, 0], "settings": {"work": 160}, "duration": 1750,
        "network": {"fifo": true}, "clients": clients, "faults": [{"crash": "S4", "from": 500}, {"crash": "S2", "from": 600}]});
    assert_eq!(spans(&outages(document.clone())), [(500, 1277)]);
    assert_eq!(longest(&main_bar(&scenario(document.clone())).0.parts).setting, Some("lease"));
    let mut second_lock = document.clone();
    let client = json!({"start": 1600, "limit": 1, "target": "S5", "key": "y"});
    second_lock["clients"].as_array_mut().expect("clients").push(client);
    assert_eq!(spans(&outages(second_lock.clone())), [(500, 1277)]);
    second_lock["clients"][2]["start"] = json!(1270);
    assert!(matches!(spans(&outages(second_lock))[..], [(500, 1270..)]), "the past stays as it was");
    // The new leader only counts the rest of the lease from the next request on.
    document["clients"].as_array_mut().expect("clients").pop();
    assert_eq!(spans(&outages(document)), [(500, 1750)]);
}

#[test]
fn a_cluster_that_never_answers_is_unavailable_and_slow() {
    let clients = json!([{"start": 20, "limit": 1, "target": "S2", "asks": "pair", "retry": 3000}]);
    let scenario = scenario(
        json!({"protocol": "two-phase-commit", "nodes": 3, "duration": 2600, "network": {"delay": 10},
        "clients": clients, "faults": [{"crash": "S1", "from": 45}]}),
    );
    let metrics = RunMetrics::of(&*finished(&scenario));
    assert_eq!((metrics.unavailable_us, metrics.median_us), (2_555_000, Some(2_580_000)));
    assert_eq!(metrics.format_latencies(|us| us.to_string()).expect("latencies")[1], "≥ 2580000");
    let (bar, range) = main_bar(&scenario);
    assert_eq!(
        (bar.is_open, bar.describe_parts(Lang::En), range),
        (true, "no coordinator 2555 ms".to_owned(), None)
    );
}

#[test]
fn round_trips_are_counted_when_everything_happens_at_one_instant() {
    let scenario = scenario(
        json!({"protocol": "raft", "leader": "S1", "duration": 300, "network": {"delay": 0, "clients": 0},
        "clients": [{"think": 0, "start": 5, "limit": 3000}]}),
    );
    assert_eq!(RunMetrics::of(&*finished(&scenario)).in_a_row, Some(2));
}

#[test]
fn patroni_fails_over_within_the_lease_and_one_loop() {
    let document = json!({"protocol": "postgresql-patroni", "nodes": 3, "duration": "90s", "clients": [],
        "faults": [{"crash": "S1", "from": "25s"}]});
    let range = main_bar(&scenario(document)).1.expect("a range");
    // The lease has 20 to 30 s left, the standby's loop takes up to 10 s, and it waits 2 s for the dead primary.
    let [least, most] = [range.least, range.most].map(|length| length.0 / 1_000_000);
    assert!(range.runs == 30 && (22..26).contains(&least) && (37..=42).contains(&most), "{range:?}");
}

/// Checks a part against the records of the trace, without the links.
fn is_recorded(part: &Part, run: &dyn SimulatedRun) -> bool {
    let (trace, Some(event)) = (run.trace(), part.event) else { return part.kind == PartKind::Fault };
    let first = trace.event(event).first();
    let is = |kind: RecordKind| first.is_some_and(|first| first.kind == kind);
    let is_held = trace.link(event).is_some_and(|link| link.held_by.is_some());
    let is_on_time = trace.time_of(event).is_some_and(|at| at == part.until || is_held && at > part.until);
    is_on_time
        && match part.kind {
            PartKind::Message => {
                first.and_then(|first| trace.sending(first)).is_some_and(|sent| sent.at() <= part.from)
            }
            PartKind::Timer => {
                is(RecordKind::Timer) || trace.event(event).iter().any(|record| record.rule().is_some())
            }
            PartKind::Disk => is(RecordKind::Written),
            PartKind::Client => !is(RecordKind::Arrive) && !is(RecordKind::Timer),
            PartKind::Fault => is_held || trace.link(event).is_none(),
        }
}

/// Checks every link of a run against what the records say about both of its ends.
fn assert_links_are_real(run: &dyn SimulatedRun) {
    let trace = run.trace();
    for link in (1..=trace.events()).filter_map(|event| trace.link(event)) {
        let (own, cause) = (trace.event(link.event), trace.event(link.cause));
        assert!(link.cause < link.event && trace.time_of(link.cause).is_some(), "{link:?}");
        let is_at_node = trace.link(link.cause).is_none_or(|earlier| earlier.node == link.node);
        let is_call = cause.iter().any(|record| record.kind == RecordKind::Call && record.node == link.node);
        let is_real = match link.input {
            InputKind::Message => own
                .first()
                .and_then(|first| first.sent())
                .is_none_or(|sent| trace.event_of(sent) == link.cause),
            InputKind::Timer(timer) => is_at_node && own[0].detail() == RecordDetail::Timer { timer },
            InputKind::DiskWrite => is_at_node && own[0].kind == RecordKind::Written,
            InputKind::Request => is_call,
            InputKind::Reply => is_at_node,
            InputKind::ClientTimeout => cause.iter().any(|record| record.kind == RecordKind::Call),
        };
        assert!(is_real, "{link:?}");
    }
}

#[test]
fn parts_add_up_and_are_links_of_the_trace() {
    let (protocols, kinds) = (RefCell::new(BTreeSet::new()), RefCell::new(BTreeSet::new()));
    fuzz(300, any_configured_run, |text, random| {
        let mut document: Value = serde_json::from_str(text).expect("JSON");
        document["disk"] = json!(random.below(2) * 3);
        let scenario = scenario(document);
        let run = finished(&scenario);
        let summary = RunSummary::of(&*run);
        assert_links_are_real(&*run);
        protocols.borrow_mut().insert(scenario.entry.id);
        for (bar, outage) in TimedRun::new(&scenario, &*run, &summary).expect("a simulation").bars() {
            let total: u64 = bar.parts.iter().map(|part| part.length().0).sum();
            assert_eq!(total, bar.length().0, "{bar:?}");
            let mut at = bar.from;
            for part in bar.parts.iter().chain(&bar.then) {
                assert!(
                    part.from == at && part.from < part.until && !part.name.zh.is_empty(),
                    "{part:?} in {bar:?}"
                );
                assert!(is_recorded(part, &*run), "{part:?} in {bar:?}");
                kinds.borrow_mut().insert(part.kind.id());
                at = part.until;
            }
            let mut writes =
                summary.requests.iter().filter(|one| one.is_write() && one.operation.called >= bar.from);
            let is_whole_cluster = outage.is_some() && summary.shards.len() == 1;
            assert!(
                !is_whole_cluster || writes.all(|one| one.succeeded_at().is_none_or(|at| at > bar.until)),
                "{bar:?}"
            );
        }
    });
    assert_eq!((protocols.into_inner().len(), kinds.into_inner().len()), (PROTOCOLS.len(), 5));
}
