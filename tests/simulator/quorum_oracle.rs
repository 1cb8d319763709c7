//! Checks every field of `tests/oracles/quorums.jsonl`: answers about quorum systems that were computed by
//! quoracle (Whittaker and others 2021) or taken from papers.
#![cfg(feature = "strategies")]

use crate::support::oracles;
use quorate::quorum::spec::RuleQuery;
use serde_json::Value;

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

#[test]
fn smoke_every_field_is_answered() {
    let (lines, mut wrong) = (oracles::lines("quorums.jsonl"), Vec::new());
    for line in &lines {
        let expected: Value = serde_json::from_str(line).expect("the oracle is JSON");
        let seen = RuleQuery::parse(line).expect("a question").report().expect("small enough");
        for (key, expected) in expected.as_object().expect("an object") {
            if !seen.get(key).is_some_and(|seen| same(seen, expected)) {
                wrong.push(format!("{}: {key}: {:?}, not {expected}", seen["id"], seen.get(key)));
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
    if oracles::named_folder().is_none() {
        assert_eq!(lines.len(), 15);
    }
}
