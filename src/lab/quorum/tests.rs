//! Checks every field of an oracle: answers about quorum systems that were computed by quoracle (Whittaker
//! and others 2021) or taken from papers.

use super::spec::Row;
use serde_json::{Value, json};
use std::path::Path;

/// A copy of the oracle's rows.
const ROWS: &str = include_str!("oracle.jsonl");

/// Compares numbers with a tolerance of 10⁻⁶, which is relative for numbers above 1; all else must be equal.
fn same(seen: &Value, expected: &Value) -> bool {
    match (seen, expected) {
        (Value::Number(seen), Value::Number(expected)) => {
            let (seen, expected) = (seen.as_f64().expect("a number"), expected.as_f64().expect("a number"));
            (seen - expected).abs() <= 1e-6 * expected.abs().max(1.0)
        }
        (Value::Object(seen), Value::Object(expected)) => {
            expected.iter().all(|(key, expected)| seen.get(key).is_some_and(|seen| same(seen, expected)))
        }
        (Value::Array(seen), Value::Array(expected)) => {
            seen.len() == expected.len()
                && seen.iter().zip(expected).all(|(seen, expected)| same(seen, expected))
        }
        _ => seen == expected,
    }
}

/// The number of rows, and a list of the wrong answers.
fn answered(rows: &str) -> (usize, Vec<String>) {
    let mut wrong = Vec::new();
    for line in rows.lines() {
        let expected: Value = serde_json::from_str(line).expect("the oracle is JSON");
        let seen = Row::parse(line).expect("a question").report().expect("small enough");
        for (key, expected) in expected.as_object().expect("an object") {
            if !seen.get(key).is_some_and(|seen| same(seen, expected)) {
                wrong.push(format!("{}: {key}: {:?}, not {expected}", seen["id"], seen.get(key)));
            }
        }
    }
    (rows.lines().count(), wrong)
}

#[test]
fn every_field_is_answered() {
    assert_eq!(answered(ROWS), (15, vec![]));
}

/// Checks the original oracle, because it may have new rows.
#[test]
#[ignore = "needs ../shared/oracles: `cargo xtask test` runs it if that folder is there"]
fn every_field_of_new_rows_is_answered() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../shared/oracles/quorums.jsonl");
    let rows = std::fs::read_to_string(path).expect("the oracle");
    assert_eq!(answered(&rows).1, Vec::<String>::new());
}

#[test]
fn a_strategy_is_told_or_why_there_is_none() {
    let seen = |line: &str| Row::parse(line).expect("a question").report().expect("small enough");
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
