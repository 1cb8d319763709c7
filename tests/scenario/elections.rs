//! Elections are counted as the trace shows them, and are needless only if the deposed leader was healthy.

use quorate::catalogue::PROTOCOLS;
use quorate::scenario::{Scenario, from_json, read};
use quorate::sim::{Progress, RecordDetail, RecordKind, SimulatedRun};
use quorate::sweep::{Axis, Sweep, SweepMetric, group_samples};
use quorate::verdict::ElectionCount;

/// Five Raft nodes whose first leader is S1.
fn raft(fields: &str) -> Scenario {
    let base = r#""version": 1, "protocol": "raft", "nodes": 5, "leader": "S1", "duration": 5000,
        "network": {"delay": {"uniform": [8, 14]}}"#;
    from_json(&format!("{{{base}, {fields}}}")).expect("a scenario")
}

fn whole(scenario: &Scenario) -> Box<dyn SimulatedRun> {
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    run
}

fn count(scenario: &Scenario) -> (u32, u32) {
    ElectionCount::of(&*whole(scenario)).map(|count| (count.total, count.needless)).expect("a count")
}

/// Returns the won and the needless elections of a Raft run, after checking that every finished term counts once.
fn won_and_needless(scenario: &Scenario) -> (u32, u32) {
    let run = whole(scenario);
    let roles = run.trace().of_kind(RecordKind::Role).filter_map(|(_, record)| {
        if let RecordDetail::Role { epoch, leads, .. } = record.detail() {
            Some((epoch, leads))
        } else {
            None
        }
    });
    let roles = Vec::from_iter(roles);
    let ((term, is_won), (total, needless)) = (*roles.iter().max().expect("a role"), count(scenario));
    assert_eq!(total, term - u32::from(!is_won));
    (roles.iter().filter(|(_, leads)| *leads).count() as u32, needless)
}

#[test]
fn only_a_leader_that_runs_and_reaches_a_quorum_is_deposed_needlessly() {
    for (fields, expected) in [
        (r#""faults": []"#, (1, 0)),
        (r#""faults": [{"crash": "S1", "from": 1000}]"#, (2, 0)),
        (r#""faults": [{"crash": "S1", "from": 1000, "until": 1001}]"#, (2, 0)),
        (r#""faults": [{"pause": "S1", "from": 1000, "until": 1400}]"#, (2, 0)),
        (r#""faults": [{"partition": [["S1", "S2"]], "from": 1000}]"#, (2, 0)),
        (r#""faults": [{"partition": [["S5"]], "from": 1000, "until": 2000}]"#, (2, 1)),
        (r#""priorities": {"S3": 5}"#, (2, 0)),
    ] {
        assert_eq!(won_and_needless(&raft(fields)), expected, "{fields}");
    }
    let (total, needless) = won_and_needless(&raft(r#""settings": {"heartbeat": 500}, "clients": []"#));
    assert!(total > 5 && needless == total - 1, "{total} {needless}");
    // Here S2 stands for term 23 just before S4 wins term 22.
    let overtaken = r#"{"version": 1, "protocol": "raft", "seed": 6, "duration": 9000, "settings": {"heartbeat": 500},
        "network": {"delay": {"uniform": [18, 24]}, "clients": 10}, "clients": [{"start": 230, "think": 900}]}"#;
    assert_eq!(won_and_needless(&from_json(overtaken).expect("a scenario")), (32, 31));
}

#[test]
fn a_healthy_sandbox_has_no_needless_election_and_no_count_without_a_stable_leader() {
    for entry in PROTOCOLS {
        let run = whole(&read(&format!("{}/sandbox", entry.id)).expect("a sandbox"));
        let has_leader = run.spec().roles.iter().any(|role| role.is_stable_leader());
        assert_eq!(
            ElectionCount::of(&*run).map(|count| count.needless),
            has_leader.then_some(0),
            "{}",
            entry.id
        );
    }
}

#[test]
fn a_change_of_members_is_not_needless_but_a_lease_lost_to_slow_links_is() {
    let with_faults = |protocol: &str, faults: &str| {
        let faults = from_json(&format!(r#"{{"version": 1, "protocol": "raft", "faults": {faults}}}"#))
            .expect("faults")
            .faults;
        count(&Scenario { faults, ..read(&format!("{protocol}/sandbox")).expect("a sandbox") })
    };
    assert_eq!(with_faults("dynamic-voting", r#"[{"crash": "S1", "from": 1000, "until": 1400}]"#), (3, 0));
    let slow = r#"[{"slow": {"from": ["S1"], "to": ["S4"], "by": 400}, "from": 1000}]"#;
    assert_eq!(with_faults("postgresql-patroni", slow), (2, 1));
}

#[test]
fn a_sweep_over_the_election_timeout_agrees_with_the_trace() {
    for fault in [r#"{"pause": "S1", "from": 2000, "until": 2300}"#, r#"{"crash": "S1", "from": 2000}"#] {
        let scenario = raft(&format!(r#""settings": {{"heartbeat": 50}}, "faults": [{fault}]"#));
        let axis = Axis::parse("settings.election=200-400, 300-600, 400-800, 700ms-1.4s").expect("an axis");
        let sweep = Sweep::new(&scenario, vec![axis], 30, None).expect("a sweep");
        let samples = Vec::from_iter((0..sweep.run_count()).map(|point| sweep.run(point).expect("a run")));
        for sample in &samples {
            let run = whole(&sweep.scenario(sample.point).expect("a scenario").1);
            let roles = run.trace().of_kind(RecordKind::Role).map(|(_, record)| record);
            let won = Vec::from_iter(roles.filter(|record| record.leads()));
            let wins = Vec::from_iter(won.iter().map(|record| record.at()));
            let RecordDetail::Role { epoch: terms, .. } = won.last().expect("a win").detail() else {
                unreachable!()
            };
            assert_eq!((sample.figures.elections, sample.figures.needless_elections), (Some(terms), Some(0)));
            if fault.contains("crash") {
                let outage = SweepMetric::Outage.of(&sample.figures).expect("a length");
                assert!((outage - (wins[1].as_ms() - 2_000.0)).abs() < 1e-6, "{outage}");
            }
        }
        let ranges = |metric| {
            Vec::from_iter(
                group_samples(samples.clone()).iter().filter_map(|group| group.metric_range(metric)),
            )
        };
        if fault.contains("pause") {
            let is_deposed = Vec::from_iter(
                ranges(SweepMetric::Elections).into_iter().map(|range| range.map(|count| count > 1.0)),
            );
            assert_eq!(is_deposed, [[true, true], [false, true], [false, false], [false, false]]);
        } else {
            let mut outages = ranges(SweepMetric::Outage).into_iter().zip([200.0, 300.0, 400.0, 700.0]);
            assert!(outages.all(|([least, most], timeout)| timeout - 50.0 < least && least < most));
        }
    }
}

#[test]
fn a_sweep_times_only_the_crashes_that_need_an_election() {
    let scenario = raft(
        r#""faults": [{"crash": "S1", "from": 1000}], "sweep": {"seeds": 3, "from": {"fault": "crash"},
        "to": {"role": "leader"}, "vary": {"faults[0].crash": ["S1", "S2"], "faults[0].from": [1, 1000]}}"#,
    );
    let sweep = Sweep::of(&scenario, scenario.sweep.as_deref().expect("a sweep")).expect("valid");
    let groups = group_samples((0..sweep.run_count()).map(|point| sweep.run(point).expect("a run")));
    let counted = Vec::from_iter(groups.iter().map(|own| (own.without_election, own.mean().is_some())));
    // At 1 ms, nobody leads yet, so even the crash of a follower is followed by an election.
    assert_eq!(counted, [(0, true), (0, true), (0, true), (3, false)]);
}
