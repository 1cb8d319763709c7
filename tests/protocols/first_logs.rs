//! Logs that nodes start with, in every protocol that keeps one.

use quorate::catalogue::PROTOCOLS;
use quorate::model::{Index, Term, Time, Violation};
use quorate::scenario::{Scenario, from_json, to_json};
use quorate::sim::{Progress, RandomSource, RandomStream, RunPosition, SimulatedRun, random_faults};
use serde_json::{Value, json};

/// The logs of Figure 7 of the Raft paper.
const FIGURE_7: &str = r#"{"version": 1, "protocol": "raft", "nodes": 7,
  "logs": {
    "S1": [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    "S2": [1, 1, 1, 4, 4, 5, 5, 6, 6],
    "S3": [1, 1, 1, 4],
    "S4": [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    "S5": [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    "S6": [1, 1, 1, 4, 4, 4, 4],
    "S7": [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]
  }}"#;

fn finished(scenario: &Scenario) -> Box<dyn SimulatedRun> {
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    run.seek(RunPosition::Time(run.end()));
    run
}

/// The first violation of a property that the protocol promises.
fn broken(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<Violation> {
    run.violations().iter().find(|violation| scenario.promises(violation.property.id)).cloned()
}

fn with_figure_7() -> impl Iterator<Item = Scenario> {
    let logs = from_json(FIGURE_7).expect("a scenario").logs;
    let entries = PROTOCOLS.iter().filter(|entry| crate::support::folders::is_chosen(entry.id));
    entries.map(move |entry| {
        let mut scenario = Scenario { logs: logs.clone(), ..Scenario::plain(entry, 7) };
        // Protocols with clients among their nodes give these no votes.
        let usual = from_json(entry.scenarios[0].1).expect("a scenario").weights;
        if usual.contains(&0) {
            scenario.weights = vec![1, 1, 1, 1, 1, 0, 0];
            scenario.thresholds = entry.spec.default_thresholds(&scenario.weights);
        }
        scenario
    })
}

#[test]
fn a_protocol_takes_logs_if_it_keeps_one() {
    for scenario in with_figure_7() {
        let (run, id) = (scenario.run(), scenario.entry.id);
        let last = run.log(scenario.nodes().next().expect("a node")).map(|log| log.last_index());
        // An entry without its quorum of signatures cannot be in a log that tolerates liars.
        // Nor do the failover systems take one: its terms would have to be epochs that their controller has recorded.
        let starts_empty =
            scenario.spec().byzantine.is_some() || crate::support::systems::is_system(scenario.entry);
        let empty = starts_empty.then_some(Index(0));
        assert_eq!(last, scenario.entry.takes_logs.then_some(Index(10)).or(empty), "{id}");
        let read = from_json(&to_json(&scenario)).unwrap_or_else(|refusal| panic!("{id}: {refusal}"));
        assert_eq!(read.logs == scenario.logs, scenario.entry.takes_logs, "{id}");
    }
}

#[test]
fn different_logs_become_equal() {
    for scenario in with_figure_7().filter(|scenario| scenario.entry.takes_logs) {
        let (run, id) = (finished(&scenario), scenario.entry.id);
        assert_eq!(broken(&scenario, &*run), None, "{id}");
        assert!(run.history().operations().iter().any(|request| request.returned.is_some()), "{id}");
        for node in scenario.nodes() {
            let (seen, first) = (run.inspect(node), scenario.nodes().next());
            let other = seen.group.iter().next().or(first).and_then(|other| run.log(other));
            if let Some((log, other)) = seen.log.zip(other) {
                // The last entries may still be on their way.
                let front = log.last_index().min(other.last_index());
                assert!(
                    front >= other.last_index() - 2 && log.chain(front) == other.chain(front),
                    "{id}: {node}"
                );
            }
        }
    }
}

/// Logs that a series of leaders leaves behind. Each begins with the front of an earlier one's log.
fn drawn_logs(seed: u64, nodes: usize) -> Vec<Vec<Term>> {
    let mut dice = RandomStream::of(seed, RandomSource::Storm, 0, 0);
    let mut leaders = vec![Vec::new()];
    let mut front = |leaders: &[Vec<Term>]| {
        let log = &leaders[dice.below(leaders.len() as u64) as usize];
        log[..log.len().saturating_sub(dice.below(3) as usize)].to_vec()
    };
    for term in 1..=5 {
        leaders.push([front(&leaders), vec![Term(term); 3]].concat());
    }
    (0..nodes).map(|_| front(&leaders)).collect()
}

#[test]
fn any_logs_are_repaired_in_time() {
    for mut scenario in with_figure_7().filter(|scenario| scenario.entry.takes_logs) {
        for seed in 0..20 {
            (scenario.seed, scenario.logs) = (seed, drawn_logs(seed, 7));
            let mut document: Value = serde_json::from_str(&to_json(&scenario)).expect("JSON");
            document["claims"] = json!(["clean", {"stuck": "anything", "at_most": 0}]);
            let claiming = from_json(&document.to_string()).unwrap_or_else(|refusal| panic!("{refusal}"));
            let run = finished(&claiming);
            assert!(claiming.claims.iter().all(|claim| claim.check(&*run).ok), "{document}");
        }
    }
}

#[test]
fn storms_break_no_promise() {
    for mut scenario in with_figure_7().filter(|scenario| scenario.entry.takes_logs) {
        for seed in 0..20 {
            scenario.faults = random_faults(seed, 7, 10, Time(0), Time::ms(2_000));
            scenario.seed = seed;
            assert_eq!(broken(&scenario, &*finished(&scenario)), None, "{}, seed {seed}", scenario.entry.id);
        }
    }
}

#[test]
fn impossible_logs_are_refused() {
    let read = |protocol: &str, logs: &str| {
        from_json(&format!(r#"{{"version": 1, "protocol": "{protocol}", "logs": {logs}}}"#))
    };
    for (protocol, logs, said) in [
        ("abd", r#"{"S1": [1]}"#, "has no log"),
        ("raft", r#"{"S1": [2, 1]}"#, "non-decreasing terms, but got 1 after 2"),
        ("raft", r#"{"S1": [0]}"#, "logs.S1[0]"),
        ("raft", r#"{"S9": [1]}"#, "S9"),
        ("raft", r#"{"S1": [1, 3], "S4": [2, 3]}"#, "S1 and S4 that differ before term 3"),
        ("zab", r#"{"S1": [1, 2], "S2": [1, 1, 2]}"#, "differ before term 2"),
    ] {
        let refusal = read(protocol, logs).expect_err(logs).to_string();
        assert!(refusal.contains(said), "{refusal}");
    }
    assert_eq!(read("zab", r#"{"S2": [1], "S3": []}"#).expect("a scenario").logs, [vec![], vec![Term(1)]]);
}
