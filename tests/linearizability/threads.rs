//! Checking keys on several threads changes neither the verdict, nor its witness, nor the work that is counted.

use quorate::check::linear::{Budget, Limit, LinearizabilityVerdict};
use quorate::history::{History, read};
use serde_json::{Value, json};
use std::collections::VecDeque;

const KEYS: usize = 10;
const CLIENTS: usize = 12;

/// A history of registers, appended strings or queues. The keys differ in size and in how often values repeat, so
/// some need no search and others a long one. With an odd seed, a few responses are wrong.
fn history(seed: u64) -> History {
    let mut state = seed;
    let mut below = |bound: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % bound
    };
    let functions = [["write", "read"], ["append", "read"], ["enqueue", "dequeue"]][seed as usize % 3];
    let mut lines = Vec::new();
    for key in 0..KEYS {
        let (mut left, values, clients) = (10 + below(40), [2, 4, 10_000][below(3)], 2 + below(CLIENTS));
        let (mut contents, mut pending) = (VecDeque::<String>::new(), vec![Value::Null; clients]);
        while left > 0 || pending.iter().any(Value::is_object) {
            let process = below(clients);
            let event = &mut pending[process];
            if event.is_null() && left > 0 {
                left -= 1;
                let kind = below(2);
                let (f, value) = (functions[kind], (kind == 0).then(|| format!("v{};", below(values))));
                *event = json!({"process": process, "type": "invoke", "f": f, "key": key, "value": value});
                lines.push(event.to_string());
            } else if event["type"] == "invoke" {
                event["type"] = json!(if below(30) == 0 { "info" } else { "ok" });
                match event["value"].as_str().map(str::to_owned) {
                    Some(value) if event["f"] == "write" => contents = [value].into(),
                    Some(value) => contents.push_back(value),
                    None if seed % 2 == 1 && below(50) == 0 => {}
                    None if event["f"] == "dequeue" => event["value"] = json!(contents.pop_front()),
                    None => event["value"] = json!(contents.iter().cloned().reduce(|all, next| all + &next)),
                }
            } else if event.is_object() {
                lines.push(event.take().to_string());
            }
        }
    }
    read(lines.join("\n").as_bytes(), None, None).expect("a history")
}

#[test]
fn findings_do_not_depend_on_the_number_of_threads() {
    let mut seen = Vec::new();
    for seed in 0..12 {
        let history = history(seed);
        for (looks, words) in [(0, 0), (500, 1 << 20), (2_000, 1 << 20), (10_000, 200), (30_000, 1 << 20)] {
            let budget = Budget { looks, words };
            let expected = history.examine(budget);
            for threads in [1, 2, 64] {
                assert_eq!(
                    history.examine_parallel(threads, budget),
                    expected,
                    "{seed}, {budget:?}, {threads}"
                );
            }
            seen.push(expected);
        }
    }
    assert!(
        seen.iter().any(|found| matches!(found.checked.verdict, LinearizabilityVerdict::Linearizable { .. }))
    );
    assert!(seen.iter().any(|found| found.failures.len() > 1));
    for limit in [Limit::Looks, Limit::Memory] {
        assert!(seen.iter().any(|found| found.checked.limit == Some(limit)), "{limit:?}");
    }
}
