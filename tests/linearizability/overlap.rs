//! Runs with many overlapping operations: violations for other keys or at later times are still found, and
//! what cannot be decided is reported as such.

use quorate::check::LINEARIZABLE;
use quorate::scenario::{Claim, ClaimResult, Scenario, from_json, replay};
use quorate::sim::Progress;
use serde_json::{Value, json};

fn scenario(document: &Value) -> Scenario {
    from_json(&document.to_string()).expect("a document")
}

#[track_caller]
fn keeps_its_claims(document: &Value) {
    let kept = replay(&scenario(document));
    assert!(!kept.is_empty() && kept.iter().all(|kept| kept.ok), "{kept:?}");
}

#[test]
fn a_read_that_waited_long_does_not_hide_later_stale_ones() {
    keeps_its_claims(&json!({
        "version": 1,
        "protocol": "raft",
        "nodes": 3,
        "duration": 3000,
        "network": {"delay": 10},
        "flaws": ["local-reads"],
        "clients": [
            {"target": "S1", "reads": 0, "think": 0, "start": 200, "retry": 200},
            {"target": "S1", "reads": 0, "think": 0, "start": 200, "retry": 200},
            {"target": "S3", "local": true, "reads": 100, "start": 310, "think": 20, "retry": 200},
            {"target": "S1", "local": true, "reads": 100, "start": 1500, "think": 20, "retry": 2000}
        ],
        "by_hand": [{"timeout": "S1", "timer": "Election", "at": 20}],
        "faults": [
            {"partition": [["S3"]], "from": 300, "until": 800},
            {"partition": [["S1"]], "from": 1500, "until": 2200}
        ],
        "claims": [{"violated": "linearizable"}],
        "settings": {"prevote": true}
    }));
}

/// A dozen writes of y overlap, one of them a compare-and-set; then a read of x is stale.
#[test]
fn what_overlaps_on_one_key_does_not_hide_another() {
    let write =
        |key: &str, value: &str| json!({"propose": "S1", "write": {"key": key, "value": value}, "at": 150});
    let mut by_hand = vec![
        json!({"timeout": "S1", "timer": "Election", "at": 20}),
        json!({"propose": "S1", "write": {"value": "a"}, "at": 100}),
        json!({"propose": "S1", "cas": {"key": "y", "expect": "f", "value": "z"}, "at": 150}),
        json!({"timeout": "S3", "timer": "Election", "at": 350}),
        json!({"propose": "S3", "write": {"value": "b"}, "at": 400}),
        json!({"propose": "S1", "read": {}, "at": 500}),
    ];
    by_hand
        .extend(["a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l"].map(|value| write("y", value)));
    keeps_its_claims(&json!({
        "version": 1,
        "protocol": "raft",
        "nodes": 3,
        "duration": 900,
        "network": {"delay": 10},
        "flaws": ["local-reads"],
        "clients": [],
        "by_hand": by_hand,
        "faults": [{"partition": [["S1"]], "from": 300}],
        "claims": [{"violated": "linearizable"}]
    }));
}

/// Two values are repeatedly written and compared while all operations overlap. Until more is read, the first
/// answers cannot be judged.
#[test]
fn what_is_not_decided_is_neither_true_nor_broken() {
    let asked = |n: u32| match n % 4 {
        0 => json!({"propose": "S1", "cas": {"expect": "a", "value": "b"}, "at": 150}),
        1 => json!({"propose": "S1", "write": {"value": "a"}, "at": 150}),
        2 => json!({"propose": "S1", "cas": {"expect": "b", "value": "a"}, "at": 150}),
        _ => json!({"propose": "S1", "write": {"value": "b"}, "at": 150}),
    };
    let mut by_hand = vec![json!({"timeout": "S1", "timer": "Election", "at": 20})];
    by_hand.extend((0..40).map(asked));
    let document = json!({
        "version": 1,
        "protocol": "raft",
        "nodes": 3,
        "duration": 900,
        "network": {"delay": 10},
        "clients": [],
        "by_hand": by_hand,
        "claims": ["clean", {"violated": "linearizable"}, {"violated": "linearizable", "at_most": 1}]
    });
    let scenario = from_json(&document.to_string()).expect("a document");
    let mut run = scenario.run();
    while run.undecided().is_empty() && run.advance(1) == Progress::Running {}
    assert!(
        run.undecided().iter().any(|doubt| *doubt.property == LINEARIZABLE) && run.violations().is_empty()
    );
    // The rest of the run is not computed, which alone would leave every claim undecided.
    let so_far = |claim: &Claim| Claim { by: Some(run.computed()), ..*claim }.check(&*run);
    let kept: Vec<ClaimResult> = scenario.claims.iter().map(so_far).collect();
    assert_eq!(kept.iter().map(|kept| kept.ok).collect::<Vec<_>>(), [false, false, true]);
    assert!(kept[0].reason.en.starts_with("inconclusive") && kept[0].reason.zh.starts_with("无法判定"));
}

/// The more has to be tried to judge an answer, the less is computed between two looks at the clock.
#[test]
fn what_takes_long_to_judge_counts_for_more() {
    let run = |writes: u32| {
        let document = json!({
            "version": 1,
            "protocol": "paxos-commit",
            "weights": [5, 1, 1],
            "duration": 250,
            "clients": [{"window": 500, "think": 0, "reads": 50, "cas": writes, "keys": 1}]
        });
        let mut run = from_json(&document.to_string()).expect("a document").run();
        let mut slices = 0;
        while run.advance(512) == Progress::Running {
            slices += 1;
        }
        512.0 * f64::from(slices) / f64::from(run.trace().events() + run.trace().records().len() as u32)
    };
    let (some, none) = (run(50), run(0));
    assert!(some > 1.2 * none, "{some} {none}");
}
