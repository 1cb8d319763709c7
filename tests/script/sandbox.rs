//! A script reaches nothing, and is stopped at its limits. The browser's tests run `stopped.json` too.

use quorate::ask::Run;
use quorate::model::Lang;
use quorate::scenario::from_json;
use quorate::script::sandbox::{DEPTH_MAX, STEPS_MAX};
use serde_json::json;
use std::collections::BTreeMap;

fn run(nodes: usize, source: &str) -> Run {
    let document = json!({ "version": 1, "protocol": "script", "nodes": nodes, "script": source });
    Run::of(&from_json(&document.to_string()).expect("a scenario"))
}

fn trace(nodes: usize, source: &str) -> String {
    run(nodes, source).events(Lang::En).map(|event| format!("{event}\n")).collect()
}

/// The sentence for the first node that is stopped.
fn defect(nodes: usize, source: &str) -> String {
    let run = run(nodes, source);
    let (_, violation) = quorate::script::defect(&*run.cluster).expect(source);
    violation.witness.sentence(Lang::En)
}

fn assert_says(expression: &str, expected: &str) {
    let trace = trace(1, &format!("export const start = (node) => node.say(`<${{{expression}}}>`);"));
    assert!(trace.contains(&format!("<{expected}>")), "{trace}");
}

#[test]
fn a_limit_or_an_error_stops_its_node_in_its_line_and_no_other() {
    let cases: BTreeMap<String, Vec<String>> =
        serde_json::from_str(include_str!("stopped.json")).expect("a table");
    for (cause, codes) in cases {
        for code in codes {
            let source = format!(
                "export function start(node) {{\n if (node.me !== 'S1') return node.say('alive');\n {code}\n}}"
            );
            let sentence = defect(2, &source);
            assert!(
                sentence.starts_with("S1 is stopped in line 3") && sentence.contains(&cause),
                "{code}: {sentence}"
            );
            assert!(trace(2, &source).contains("alive"), "{code}");
        }
    }
}

#[test]
fn code_outside_of_handlers_has_the_same_limits() {
    for (code, expected) in [
        ("for (;;) {}", "line 2: a single step takes too long"),
        ("(async () => { for (;;) await 1; })();", "takes too long"),
        ("let = = 1;", "line 2: SyntaxError"),
        ("import 'os';", "could not load module"),
        ("await import('std');", "could not load module"),
        ("await new Promise(() => {});", "never ends"),
    ] {
        let sentence = defect(1, &format!("export function start() {{}}\n{code}"));
        assert!(sentence.contains(expected), "{code}: {sentence}");
    }
}

#[test]
fn the_globals_are_those_of_the_language() {
    let known = "Array AsyncDisposableStack BigInt Boolean Date DisposableStack Function Infinity Iterator JSON Map \
        Math NaN Number Object Promise Reflect RegExp Set String Symbol WeakMap WeakSet clearInterval clearTimeout \
        decodeURI decodeURIComponent encodeURI encodeURIComponent escape eval globalThis isFinite isNaN parseFloat \
        parseInt queueMicrotask setInterval setTimeout undefined unescape";
    let is_new = format!("(name) => !name.endsWith('Error') && !'{known}'.split(' ').includes(name)");
    assert_says(&format!("Object.getOwnPropertyNames(globalThis).filter({is_new})"), "console");
}

#[test]
fn a_script_within_the_limits_goes_on() {
    let depth = format!("(function count(n) {{ return n ? 1 + count(n - 1) : 0; }})({DEPTH_MAX})");
    assert_says(&depth, &DEPTH_MAX.to_string());
    let rounds = STEPS_MAX / 3;
    assert_says(
        &format!("(() => {{ let n = 0; while (n < {rounds}) n++; return n; }})()"),
        &rounds.to_string(),
    );
    assert_says("'x'.repeat(12e6).length", "12000000");
    assert_says("(() => { try { throw null; } catch { return Math.pow(2, -3); } })()", "0.125");
}

#[test]
fn nodes_share_nothing() {
    let trace =
        trace(3, "export const start = (node) => node.say(`seen ${Math.seen = (Math.seen ?? 0) + 1}`);");
    assert!(trace.contains("seen 1") && !trace.contains("seen 2"), "{trace}");
}

#[test]
fn all_nodes_together_have_a_limit_of_memory() {
    let source = "const kept = 'x'.repeat(1000).repeat(14000); export const start = () => kept;";
    assert!(defect(45, source).contains("more memory"));
    assert!(run(3, source).cluster.violations().is_empty(), "the memory is given back");
}
