//! Holds the analysis of stakes against an enumeration of all sets, and against that of small weights.

use super::query::StakeQuery;
use super::spec::{self, QuorumQuery, RuleQuery};
use super::{Rule, Stake, small_weights, stake_report, subset_sum};
use crate::model::NodeSet;
use serde_json::{Value, json};

fn drawing(mut state: u64) -> impl FnMut(u128) -> u128 {
    move |below| {
        let mut half = || {
            state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            u128::from(state >> 24)
        };
        (half() << 40 | half()) % below
    }
}

/// Stakes that are unrelated, nearly equal, or of very different sizes.
fn any_stakes(draw: &mut impl FnMut(u128) -> u128, nodes: u128) -> Vec<u128> {
    let style = draw(3);
    let one = |_| match style {
        0 => 1 + draw(1 << 60),
        1 => (draw(4) << 58) + 1 + draw(3),
        _ => 1 << draw(61),
    };
    (0..nodes).map(one).collect()
}

fn sum_of(stakes: &[u128], set: u128) -> u128 {
    stakes.iter().enumerate().filter(|(node, _)| set >> node & 1 == 1).map(|(_, stake)| stake).sum()
}

/// A threshold at which a single unit matters.
fn any_threshold(draw: &mut impl FnMut(u128) -> u128, stakes: &[u128]) -> u128 {
    (sum_of(stakes, draw(1 << stakes.len())) + draw(2)).max(1)
}

fn line(stakes: &[u128], r: u128, w: u128) -> Value {
    let votes: Vec<String> = stakes.iter().map(u128::to_string).collect();
    json!({ "weighted": { "votes": votes, "r": r.to_string(), "w": w.to_string() } })
}

fn report(line: &Value) -> Value {
    QuorumQuery::parse(&line.to_string()).expect("a question").report().expect("an answer")
}

/// The report that is given when there are no small weights.
fn direct(line: &Value) -> Value {
    let fields = spec::parse_json_line(&line.to_string()).expect("an object");
    stake_report::build_report(
        &StakeQuery::parse(&fields, "weighted", &line["weighted"], "").expect("a question"),
    )
    .into()
}

fn is_close(one: &Value, other: &Value) -> bool {
    match one.as_object() {
        Some(fields) => fields.iter().all(|(key, own)| is_close(own, &other[key])),
        None if one.is_f64() => one.as_f64().zip(other.as_f64()).is_some_and(|(a, b)| (a - b).abs() < 1e-9),
        None => one == other,
    }
}

#[test]
fn small_weights_have_the_same_quorums() {
    let mut draw = drawing(1);
    for round in 0..150 {
        let stakes = any_stakes(&mut draw, 1 + round % 7);
        let thresholds = [0; 2].map(|_| any_threshold(&mut draw, &stakes));
        let typed: Vec<Stake> = stakes.iter().copied().map(Stake::new).collect();
        let rule = small_weights(&typed, &thresholds.map(Stake::new)).expect("few nodes have small weights");
        for set in 0..1 << stakes.len() {
            let seen = [0, 1].map(|phase| rule.is_quorum(phase, NodeSet::from_bits(set)));
            assert_eq!(seen, thresholds.map(|own| sum_of(&stakes, set) >= own), "{stakes:?} {thresholds:?}");
        }
    }
}

#[test]
fn weights_are_kept_or_made_small() {
    let small = |stakes: &[u128], threshold| {
        small_weights(&stakes.iter().copied().map(Stake::new).collect::<Vec<_>>(), &[Stake::new(threshold)])
    };
    assert_eq!(small(&[255, 10, 0], 200), Some(Rule::new(&[255, 10, 0], &[200])));
    assert_eq!(small(&[2, 1], 1 << 60), Some(Rule::new(&[2, 1], &[4])));
    assert_eq!(small(&[3_200, 1_500, 901], 2_801), Some(Rule::new(&[1, 0, 0], &[1])));
    assert_eq!(small(&[1 << 60, 1 << 60, 1], (1 << 60) + 1), Some(Rule::majority(3, 1)));
    assert_eq!(small(&[1 << 60; 101], 101 << 59), Some(Rule::majority(101, 1)));
    assert_eq!(small(&[1; 102], 52), None);
}

#[test]
fn subset_sums_as_the_sets_have_them() {
    let mut draw = drawing(2);
    for round in 0..1_000 {
        let stakes = any_stakes(&mut draw, 1 + round % 9);
        let least = any_threshold(&mut draw, &stakes);
        let bits = draw(3) * draw(30);
        let range = least..=least + draw(1 << bits);
        let exists = (0..1 << stakes.len()).any(|set| range.contains(&sum_of(&stakes, set)));
        let found = subset_sum::find_subset_with_table_limit(&stakes, least, *range.end(), 1 << draw(10))
            .expect("few nodes");
        let sum = found.map(|nodes| nodes.iter().map(|node| stakes[*node]).sum());
        assert_eq!(sum.map(|sum| range.contains(&sum)), exists.then_some(true), "{stakes:?} {range:?}");
    }
}

#[test]
fn stakes_and_small_weights_give_the_same_report() {
    let mut draw = drawing(3);
    for round in 0..100 {
        let stakes = any_stakes(&mut draw, 1 + round % 7);
        let r = any_threshold(&mut draw, &stakes);
        let w = if round % 3 == 0 { r } else { any_threshold(&mut draw, &stakes) };
        let line = line(&stakes, r, w);
        let (mut seen, mut usual) = (direct(&line), report(&line));
        for (quorum, phase) in seen["witness"].as_array().into_iter().flatten().zip(["read", "write"]) {
            assert!(usual[format!("min_{phase}_quorums")].as_array().is_some_and(|all| all.contains(quorum)));
        }
        let names = |side: usize| seen["witness"][side].as_array().cloned().unwrap_or_default();
        assert!(names(0).iter().all(|name| !names(1).contains(name)), "{line}");
        for field in
            ["witness", "votes", "total", "r", "w", "rule_holds", "read_rule_holds", "write_rule_holds"]
        {
            (seen[field], usual[field]) = (Value::Null, Value::Null);
        }
        assert!(is_close(&seen, &usual) && is_close(&usual, &seen), "{line}\n{seen}\n{usual}");
    }
}

#[test]
fn what_a_row_takes_gets_the_same_answer() {
    for line in [
        json!({"id": 1, "spec": {"weighted": {"votes": [4, 2, 2, 0], "r": 3, "w": 10_100}}}),
        json!({"threshold": {"n": 2, "r": 1, "w": 2}, "nodes": ["p", "q"], "strategy": {}}),
        json!({"majority": {"n": 4}, "node_params": {"S1": {"latency_ms": 3}}}),
        json!({"grid": {"rows": 2, "columns": 2}}),
    ] {
        assert_eq!(Ok(report(&line)), RuleQuery::parse(&line.to_string()).expect("a question").report());
    }
}

#[test]
fn large_numbers_are_strings() {
    let seen =
        report(&json!({"spec": {"weighted": {"votes": [1u64 << 60, 1u64 << 53], "r": 1, "w": 1u64 << 60}}}));
    assert_eq!(seen["votes"], json!({"S1": "1152921504606846976", "S2": 1u64 << 53}));
    assert_eq!(seen["spec"]["weighted"]["w"], seen["w"]);
    assert_eq!((&seen["valid"], &seen["rule_holds"]), (&json!(false), &json!(false)));
}

#[test]
fn two_hundred_equal_nodes_are_counted() {
    let seen = report(&json!({"threshold": {"n": 200, "r": 100, "w": 101}}));
    assert_eq!(seen["n_min_read_quorums"], "90548514656103281165404177077484163874504589675413336841320");
    assert_eq!(seen["live_sets_with_read_quorum_by_size"][100], seen["n_min_read_quorums"]);
    assert_eq!((&seen["valid"], &seen["every_read_meets_every_read"]), (&json!(true), &json!(false)));
    assert!(is_close(&seen["power"]["write"]["S200"], &json!(0.005)));
}

#[test]
fn what_cannot_be_counted_is_left_out() {
    let mut draw = drawing(4);
    let stakes: Vec<u128> = (0..200).map(|_| draw(1 << 60)).collect();
    let threshold = stakes.iter().sum::<u128>() * 2 / 3 + 1;
    let seen = report(&line(&stakes, threshold, threshold));
    assert_eq!(seen["valid"], true);
    assert!(seen["resilience"].is_u64() && seen["min_write_size"].is_u64());
    for field in report(&line(&[1], 1, 1)).as_object().expect("an object").keys() {
        assert_ne!(seen.get(field).is_some(), seen["left_out"].get(field).is_some(), "{field}");
    }
}

#[test]
fn a_search_that_gives_up_says_so() {
    // All sums are 0 or 1 modulo 4, so none is the half, but the search cannot see that.
    let mut draw = drawing(5);
    let stakes: Vec<u128> = (0..60).map(|node| 4 * draw(1 << 58) + u128::from(node == 0)).collect();
    let half = stakes.iter().sum::<u128>() / 8 * 4 + 2;
    assert_eq!(
        subset_sum::find_subset_with_table_limit(&stakes, half, half, 1 << 8),
        Err(subset_sum::SubsetSearchGaveUp)
    );
}

#[test]
fn what_is_inexact_or_too_large_is_refused() {
    let refusal = |line: &str| QuorumQuery::parse(line).expect_err("a mistake").to_string();
    let vote = |vote: &str| refusal(&format!(r#"{{"weighted": {{"votes": [{vote}], "r": 1, "w": 1}}}}"#));
    for wrong in ["1152921504606846977", "-1", "1.5", "1e18", "9007199254740993.0", r#""+1""#, r#""""#] {
        assert!(
            vote(wrong)
                .starts_with("weighted.votes[0]: expected a whole number from 0 to 1152921504606846976")
        );
    }
    assert!(vote("1e18").contains("in plain digits"));
    assert_eq!(
        vote(&["1"; 1_001].join(",")),
        "weighted.votes: expected a list of 1 to 1000 whole numbers, found 1001"
    );
    assert_eq!(
        refusal(r#"{"majority": {"n": 1001}}"#),
        "majority.n: expected a whole number from 1 to 1000, found 1001"
    );
}
