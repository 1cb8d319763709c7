//! The time that a cluster is without a leader, against published measurements: Figure 16 of the Raft paper
//! (extended version), and the wide-area simulation in Ongaro's dissertation. Also, when a learner gets its vote.
//!
//! `cargo test --test all raft:: -- --nocapture --test-threads 1` prints our figures beside theirs.

use quorate::model::NodeId;
use quorate::scenario::{Scenario, from_json, replay};
use quorate::sim::{Progress, Record, RecordKind};
use serde_json::{Value, json};

/// The same number as in the paper.
const TRIALS: u64 = 1_000;

/// A published distribution in ms: median, mean and 90th percentile.
struct Curve {
    name: &'static str,
    median: f64,
    mean: f64,
    tenth: f64,
}

/// The allowed relative deviations from these values.
const FIGURE_16: [f64; 3] = [0.15, 0.15, 0.30];
const WIDE_AREA: [f64; 3] = [0.03; 3];

/// A number between 0 and 1, different for each trial.
fn share(trial: u64) -> f64 {
    // Multiples of the golden ratio are spread evenly.
    (trial as f64 * 0.618_033_988_749_895).fract()
}

fn read(mut document: Value, trial: u64) -> Scenario {
    document["version"] = json!(1);
    document["protocol"] = json!("raft");
    document["seed"] = json!(trial + 1);
    document["clients"] = json!([]);
    from_json(&document.to_string()).unwrap_or_else(|refusal| panic!("{refusal}"))
}

/// The time of the first matching record, in ms; `None` if the run ends without one.
fn first(scenario: &Scenario, is_it: impl Fn(&Record, &[Record]) -> bool) -> Option<f64> {
    let mut run = scenario.run();
    let mut seen = 0;
    loop {
        let progress = run.advance(200);
        let records = run.trace().records();
        if let Some(record) = records[seen..].iter().find(|record| is_it(record, records)) {
            return Some(record.at().0 as f64 / 1_000.0);
        }
        if progress != (Progress::Running {}) {
            return None;
        }
        seen = records.len();
    }
}

/// The time until a new leader is heard after the leader of five nodes crashed between two heartbeats. A
/// message takes 2 to 4 ms, a disk write 8 ms. As in the paper, the logs of the others have different
/// lengths, so that two of them cannot win: of the last three entries S2 has all, S3 lacks one, S4 lacks two,
/// and S5 has none.
fn without_a_leader(least: f64, most: f64, trial: u64) -> Option<f64> {
    let heartbeat = least / 2.0;
    let crash = 1_100.0 + heartbeat * share(trial);
    let scenario = read(
        json!({
            "settings": { "election": [least, most], "heartbeat": heartbeat },
            "duration": 600_000, "network": { "delay": { "uniform": [2, 4] } }, "disk": 8,
            "faults": [
                { "cut": { "from": ["S1"], "to": ["S5"] }, "from": 850, "until": 859 },
                { "cut": { "from": ["S1"], "to": ["S4"] }, "from": 860, "until": 869 },
                { "cut": { "from": ["S1"], "to": ["S3"] }, "from": 870, "until": 879 },
                // Prevents the leader from learning what the others lack.
                { "cut": { "from": ["S3", "S4", "S5"], "to": ["S1"] }, "from": 850, "until": crash },
                { "crash": "S1", "from": crash },
            ],
            "by_hand": [
                { "timeout": "S1", "timer": "Election", "at": 1 },
                { "propose": "S1", "write": { "value": "b" }, "at": 850.001 },
                { "propose": "S1", "write": { "value": "c" }, "at": 860.001 },
                { "propose": "S1", "write": { "value": "d" }, "at": 870.001 },
            ],
        }),
        trial,
    );
    let appends = |code: u8| scenario.spec().messages[usize::from(code)].name.starts_with("AppendEntries");
    let heard = first(&scenario, |record, records| {
        let sent = || record.sent().and_then(|sent| records[sent].sends());
        record.kind == RecordKind::Arrive
            && record.at().0 as f64 > crash * 1_000.0
            && ![record.node, NodeId(0)].contains(&record.peer)
            && sent().is_some_and(|message| appends(message.code))
    });
    heard.map(|heard| heard - crash)
}

/// The time until a leader is elected among four of five nodes, with delays of 30 to 40 ms.
fn over_a_wide_area(trial: u64) -> Option<f64> {
    let scenario = read(
        json!({
            "settings": { "election": [300, 600], "heartbeat": 100 },
            "duration": 60_000, "network": { "delay": { "uniform": [30, 40] } },
            "faults": [{ "crash": "S1", "from": 0 }],
        }),
        trial,
    );
    let leads = |code: u8| scenario.spec().roles[usize::from(code)].name.en == "leader";
    first(&scenario, |record, _| record.role().is_some_and(leads))
}

/// Runs the trials for a published distribution, and compares the results.
fn compare(curve: &Curve, tolerances: [f64; 3], times: f64, trial: impl Fn(u64) -> Option<f64>) {
    let trials = (TRIALS as f64 * times) as u64;
    let mut all: Vec<f64> = (0..trials).map(|at| trial(at).expect("a leader")).collect();
    all.sort_by(f64::total_cmp);
    let of = |share: f64| all[(trials as f64 * share) as usize];
    let ours = [of(0.5), all.iter().sum::<f64>() / trials as f64, of(0.9)];
    println!(
        "{}: {trials} trials, median {:.0}, mean {:.0}, q90 {:.0}",
        curve.name, ours[0], ours[1], ours[2]
    );
    let theirs = [curve.median, curve.mean, curve.tenth];
    for ((ours, theirs), tolerance) in ours.into_iter().zip(theirs).zip(tolerances) {
        let off = ours / theirs - 1.0;
        assert!(off.abs() <= tolerance, "{}: {ours:.1} instead of {theirs}", curve.name);
    }
}

#[test]
fn time_outs_from_150_to_155_ms() {
    let curve = Curve { name: "150–155 ms", median: 287.3, mean: 345.1, tenth: 609.4 };
    compare(&curve, FIGURE_16, 1.0, |trial| without_a_leader(150.0, 155.0, trial));
}

#[test]
fn time_outs_from_150_to_200_ms() {
    let curve = Curve { name: "150–200 ms", median: 146.5, mean: 156.0, tenth: 193.5 };
    compare(&curve, FIGURE_16, 1.0, |trial| without_a_leader(150.0, 200.0, trial));
}

#[test]
fn time_outs_from_150_to_300_ms() {
    let curve = Curve { name: "150–300 ms", median: 171.3, mean: 180.7, tenth: 244.3 };
    compare(&curve, FIGURE_16, 1.0, |trial| without_a_leader(150.0, 300.0, trial));
}

/// Without a spread, all timers run out together, so no election succeeds. In the paper this lasted from ten
/// seconds to nine minutes, until an irregularity of the machines helped a candidate; the simulator has none.
#[test]
fn equal_time_outs_elect_nobody() {
    for trial in 0..5 {
        assert_eq!(without_a_leader(150.0, 150.0, trial), None, "trial {trial}");
    }
}

#[test]
fn over_a_wide_area_with_one_server_failed() {
    let curve = Curve { name: "wide area", median: 423.3, mean: 468.6, tenth: 563.0 };
    compare(&curve, WIDE_AREA, 10.0, over_a_wide_area);
}

#[test]
fn a_learner_gets_a_vote_only_while_it_is_available() {
    let down = |until: u64| json!({"crash": "S4", "from": 300, "until": until});
    let cut_off = json!({"partition": [["S4"]], "from": 300});
    let paused = json!({"pause": "S4", "from": 300});
    let new_leader = json!({"crash": "S1", "from": 600, "until": 1_200});
    // Nothing is written, so the learner's log stays complete. Each row says when it gets its vote, if ever.
    for (faults, begins) in [
        (vec![], Some(1_500)),
        (vec![down(1_000)], Some(1_500)),
        (vec![down(2_000)], Some(2_000)),
        (vec![down(4_500)], None),
        (vec![cut_off], None),
        (vec![paused], None),
        (vec![down(4_500), new_leader], None),
    ] {
        for (method, rule) in [("joint", "BeginJoint"), ("single", "BeginAtOnce")] {
            let claims = match begins {
                Some(at) => json!([{"rule": rule, "from": at, "by": at + 100}, {"rule": "FinishChange"}]),
                None => {
                    json!([{"rule": rule, "at_most": 0}, {"rule": "GiveUpLearner"}])
                }
            };
            let document = json!({
                "version": 1, "protocol": "raft", "weights": [1, 1, 1, 0], "leader": "S1", "duration": 5000,
                "network": {"delay": 10}, "clients": [], "settings": {"change": method}, "faults": faults,
                "changes": [{"at": 1500, "by": "log", "weights": [1, 1, 1, 1]}], "claims": claims,
            });
            for claim in replay(&from_json(&document.to_string()).expect("a scenario")) {
                assert!(claim.ok, "{faults:?}, {method}: {} {}", claim.text.en, claim.reason.en);
            }
        }
    }
}
