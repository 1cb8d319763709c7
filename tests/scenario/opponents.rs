//! Goals with an opponent, choices or fault limits, and the claims about outages and slow writes.

use quorate::scenario::{Scenario, from_json, grade_goals, replay, to_json};
use quorate::verdict::Judgement;
use serde_json::{Value, json};

fn scenario(mut document: Value) -> Result<Scenario, String> {
    for (name, value) in [("version", json!(1)), ("protocol", json!("raft")), ("duration", json!(1500))] {
        document[name] = value;
    }
    from_json(&document.to_string()).map_err(|error| error.to_string())
}

/// A lesson in which S1 is too heavy, with some fields of its goal replaced.
fn lesson(fields: &Value) -> Result<Scenario, String> {
    let mut step = json!({
        "say": "Fix it.", "goal": [{"outage": 800, "at_most": 0}], "solution": {"weights": [1, 1, 1]},
        "attacks": {"faults": [[{"crash": "S1", "from": 300}]], "repeat": 2},
    });
    let own = step.as_object_mut().expect("an object");
    own.extend(fields.as_object().expect("an object").clone());
    own.retain(|_, value| !value.is_null());
    scenario(json!({"weights": [3, 1, 1], "leader": "S1", "story": [step]}))
}

fn failures(lesson: &Scenario) -> String {
    let failed = replay(lesson).into_iter().filter(|result| !result.ok);
    failed.map(|result| format!("{} {}", result.text.en, result.reason.en)).collect()
}

#[test]
fn outages_and_slow_writes_are_counted_when_they_exceed_their_limit() {
    let holds = |faults: &Value, claim: Value| {
        let document = json!({"nodes": 3, "leader": "S1", "network": {"delay": 10}, "faults": faults, "claims": [claim]});
        replay(&scenario(document).expect("a scenario"))[0].ok
    };
    let (calm, crash) = (json!([]), json!([{"crash": "S1", "from": 500}]));
    assert!(holds(&calm, json!({"outage": 0, "at_most": 0})));
    assert!(holds(&crash, json!({"outage": 100, "from": 600, "by": 600})));
    assert!(holds(&crash, json!({"outage": 600, "at_most": 0})));
    // A write takes two links between nodes, and two to the client.
    assert!(holds(&calm, json!({"slow_write": 21, "from": 300})));
    assert!(holds(&calm, json!({"slow_write": 22, "from": 300, "at_most": 0})));
    // The run ends too early to show how long this outage lasts, but it never ends.
    let late = json!([{"crash": "S1", "from": 1400}, {"crash": "S2", "from": 1400}]);
    assert!(holds(&late, json!({"outage": 5000})));
}

#[test]
fn verify_and_grade_judge_a_goal_by_its_attacks() {
    let own = lesson(&json!({})).expect("a lesson");
    assert_eq!(own.verify().judgement(), Judgement::Passed, "{}", failures(&own));
    assert_eq!(from_json(&to_json(&own)).as_ref(), Ok(&own));
    let grade = |copy: Value| grade_goals(&own, &scenario(copy).expect("a copy"))[0];
    assert!(grade(json!({"nodes": 3, "leader": "S1"})));
    assert!(grade(
        json!({"nodes": 3, "leader": "S1", "seed": 9, "faults": [{"partition": [["S1"], ["S2"]], "from": 0}]})
    ));
    assert!(!grade(json!({"weights": [2, 1, 1], "leader": "S1"})));
    assert!(!grade(json!({"weights": [3, 1, 1, 9], "leader": "S1"})), "no attack knows of a new node");
    assert!(!grade(json!({"weights": [2, 1, 1], "leader": "S1", "thresholds": {"elect": 2, "commit": 2}})));
    for (fields, expected) in [
        (json!({"solution": {"weights": [2, 1, 1]}}), "`story[0].solution`: The goal is reached. it is not"),
        (json!({"solution": {"weights": [1, 1, 1, 1]}}), "it changes `nodes`"),
        (json!({"attacks": {"faults": [[{"crash": "S2", "from": 300}]]}}), "already reached"),
        (
            json!({"attacks": {"faults": [[{"crash": "S9", "from": 300}]]}}),
            "`story[0].attacks.faults[0][0].crash`",
        ),
        (
            json!({"attacks": {"faults": [[{"crash": "S1", "from": 1495}]], "repeat": 2}}),
            "a fault at 1505 ms",
        ),
        (json!({"choices": [{"say": "A"}, {"say": "B", "set": {"leader": "S7"}}]}), "choices[1].set.leader"),
        (json!({"choices": [{"say": "A"}, {"say": "B"}], "solution": {"choice": 3}}), "solution.choice"),
    ] {
        let said = failures(&lesson(&fields).expect("it opens"));
        assert!(said.contains(expected), "{fields}: {said}");
    }
}

#[test]
fn a_goal_that_contradicts_its_attacks_is_refused_with_the_place() {
    for (fields, place) in [
        (json!({"attacks": {"faults": [[], []], "repeat": 101}}), "story[0].attacks.repeat"),
        (json!({"attacks": {"faults": [[]], "repeat": 20, "seeds": 11}}), "story[0].attacks.seeds"),
        (json!({"solution": {"faults": []}}), "story[0].solution"),
        (
            json!({"choices": [{"say": "A"}, {"say": "B", "set": {"weights": [1, 1, 1]}}]}),
            "story[0].solution",
        ),
        (json!({"fault_limit": 1}), "story[0].fault_limit"),
        (json!({"attacks": null, "fault_kinds": ["meteor"]}), "story[0].fault_kinds[0]"),
    ] {
        let refusal = lesson(&fields).expect_err("it is refused");
        assert!(refusal.contains(place), "{fields}: {refusal}");
    }
}

#[test]
fn faults_beyond_the_limits_earn_no_point() {
    let (one, two) = (json!({"crash": "S1", "from": 300}), json!({"crash": "S2", "from": 300}));
    let limited = |faults: Value| {
        let fields = json!({
            "attacks": null, "goal": [{"outage": 800}], "fault_limit": 1, "fault_kinds": ["crash"],
            "solution": {"faults": faults},
        });
        lesson(&fields).expect("a lesson")
    };
    let own = limited(json!([one]));
    assert_eq!(failures(&own), "");
    for faults in [json!([one, two]), json!([{"partition": [["S1"], ["S2"]], "from": 300}, one])] {
        let other = limited(faults);
        let copy = other.solved(other.goals().next().expect("a goal").1).expect("a scenario");
        assert_eq!(grade_goals(&own, &copy), [false]);
        assert!(failures(&other).contains("`fault_limit`"), "{}", failures(&other));
    }
}
