//! Checks the strategy in a report. The workspace's `tests/simulator/quorum_oracle.rs` checks the other fields.

use super::spec::RuleQuery;
use serde_json::{Value, json};

#[test]
fn a_strategy_is_told_or_why_there_is_none() {
    let seen = |line: &str| RuleQuery::parse(line).expect("a question").report().expect("small enough");
    let rows = seen(r#"{"expr": "reads=a*b+c*d writes=dual", "strategy": {"reads": 1}}"#);
    let half = |quorum: [&str; 2]| json!({ "quorum": quorum, "share": 0.5 });
    assert_eq!(rows["strategy"]["reads"], json!([half(["a", "b"]), half(["c", "d"])]));
    assert_eq!((&rows["strategy"]["load"], &rows["strategy"]["capacity"]), (&json!(0.5), &json!(2.0)));
    assert_eq!(rows.get("no_strategy"), None);
    let none = seen(r#"{"majority": {"n": 5}, "strategy": {"most": {"network": 2.5}}}"#);
    assert_eq!((&none["strategy"], none.get("no_strategy")), (&Value::Null, None), "three are needed");

    let votes: Vec<u32> = (0..=100).collect();
    let half = votes.iter().sum::<u32>() / 2 + 1;
    let large = seen(&json!({ "weighted": { "votes": votes, "r": half, "w": half } }).to_string());
    assert_eq!((&large["valid"], &large["load"]["0.5"]), (&json!(true), &Value::Null));
    assert!(
        large["no_strategy"].as_str().is_some_and(|why| why.contains("too large")),
        "{}",
        large["no_strategy"]
    );
}
