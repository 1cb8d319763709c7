//! A script reaches nothing, and is stopped at its limits. The browser's tests run `stopped.json` too.

use quorate::ask::Run;
use quorate::course::Test;
use quorate::model::Lang;
use quorate::scenario::{Scenario, from_json, to_json, to_link};
use quorate::script::sandbox::{DEPTH_MAX, Interpreter, STEPS_MAX, install};
use serde_json::json;
use std::collections::BTreeMap;
use std::path::Path;
use std::process::{Command, Output};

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
                sentence.starts_with("S1 stopped at line 3") && sentence.contains(&cause),
                "{code}: {sentence}"
            );
            assert!(trace(2, &source).contains("alive"), "{code}");
        }
    }
}

#[test]
fn code_outside_of_handlers_has_the_same_limits() {
    for (code, expected) in [
        ("for (;;) {}", "line 2: a single step took too long"),
        ("(async () => { for (;;) await 1; })();", "took too long"),
        ("let = = 1;", "line 2: SyntaxError"),
        ("import 'os';", "could not load module"),
        ("await import('std');", "could not load module"),
        ("await new Promise(() => {});", "never resolves"),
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
    assert!(defect(45, source).contains("exceeded the memory limit"));
    assert!(run(3, source).cluster.violations().is_empty(), "the memory is given back");
}

#[test]
fn memory_counts_in_the_event_that_takes_it() {
    let source = "export const start = (node) => node.setTimer('fill', 1);
        export function timer(node) { node.state.kept = 'x'.repeat(1000).repeat(14000); node.say('filled'); }";
    let filled = trace(45, source).lines().filter(|event| event.contains("filled")).count();
    // Each of 101 nodes could still take its 2 MiB.
    assert!((20..=(310 << 20) / 14_000_000).contains(&filled), "{filled}");
}

#[test]
fn a_chain_of_iterators_is_nested_too_deeply() {
    for (link, call) in [("drop(0)", "next"), ("map(Number)", "return")] {
        let source = format!(
            "export function start() {{
              let rest = [1].values();
              for (let n = 0; n < 5e4; n++) rest = rest.{link};
              rest.{call}();
            }}"
        );
        assert!(defect(1, &source).contains("nested too deeply"), "{call}");
    }
    assert_says("[1, 2, 3].values().drop(1).map((n) => 2 * n).take(1).toArray()", "4");
}

/// Runs the command in a folder with these files.
fn command(arguments: &[&str], files: &[(&str, &str)]) -> Output {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("sandbox");
    std::fs::create_dir_all(&folder).expect("a folder");
    files.iter().for_each(|(name, text)| std::fs::write(folder.join(name), text).expect("a file"));
    Command::new(env!("CARGO_BIN_EXE_quorate"))
        .args(arguments)
        .current_dir(folder)
        .output()
        .expect("the command")
}

#[test]
fn no_chain_of_objects_overflows_the_stack_of_the_command() {
    let source = "export function start() {
          const links = new WeakMap();
          let first = {};
          for (let n = 0, last = first; n < 6e4; n++) links.set(last, (last = {}));
          first = null;
        }";
    let document = json!({"version": 1, "protocol": "script", "nodes": 1, "script": source}).to_string();
    for arguments in [&["run", "chain.json"][..], &["sweep", "chain.json", "--seeds", "2"]] {
        let output = command(arguments, &[("chain.json", &document)]);
        assert_eq!(output.status.code(), Some(0), "{output:?}");
    }
}

const LEADS: &str = "export const start = (node) => node.show({role: 'leader', term: 1})";

/// A lesson whose goal is a leader, and a class list in which Bob hands in this script.
fn class_with(bobs: &str) -> (Scenario, String) {
    let story = json!([{"say": "Lead.", "goal": [{"role": "leader"}], "solution": {"script": LEADS}}]);
    let lesson = super::node::scenario(
        "export const start = (node) => node.show({role: 'follower'})",
        json!({"weights": [1], "story": story}),
    );
    let row = |(name, source): (&str, &str)| {
        let link = to_link(&lesson.with_script(source).expect("a short source"), None);
        format!("{name},https://example.org/#{}\n", link.trim_start_matches('#'))
    };
    let list = [("Ann", LEADS), ("Bob", bobs), ("Zed", &format!("{LEADS};"))].map(row).concat();
    (lesson, list)
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn a_stuck_built_in_leaves_one_attempt_undecided_and_the_class_is_graded() {
    let (lesson, list) = class_with("export const start = () => Array(99).fill(Array(4e9)).flat()");
    let files = [("lesson.json", &*to_json(&lesson)), ("class.csv", &list)];
    let output = command(&["grade", "lesson.json", "class.csv", "--csv"], &files);
    assert_eq!(String::from_utf8_lossy(&output.stdout), "\"Ann\",1\n\"Bob\",\n\"Zed\",1\n", "{output:?}");
    assert!(
        String::from_utf8_lossy(&output.stderr).contains("Bob: an attempt could not be graded"),
        "{output:?}"
    );
}

/// An interpreter on a machine so slow that the clock stops every script.
struct Slow;

impl Interpreter for Slow {
    fn open(&self, _: &str, _: &str, _: &str, _: &[u32]) -> Result<u32, String> {
        Err("clock 1".to_owned())
    }

    fn call(&self, _: u32, _: &str) -> Result<String, String> {
        unreachable!("no realm opens")
    }

    fn bytes(&self, _: u32) -> usize {
        0
    }

    fn close(&self, _: u32) {}
}

#[test]
fn a_stop_by_the_clock_neither_passes_nor_fails() {
    let on_slow_machine = || {
        install(Slow);
        let (lesson, list) = class_with(LEADS);
        let mut test = Test::new(&lesson);
        while test.advance() {}
        let report = test.report();
        assert!(report.checks.iter().all(|check| check.passed.is_none()), "{report:?}");
        let stop = report.failure.expect("the run that was stopped");
        assert!(stop.is_undecided && stop.sentence.get(Lang::En).contains("inconclusive"));
        assert!(stop.document.contains("Test inconclusive"), "{}", stop.document);
        let grades = quorate::class::Grading::new(lesson, "class", &list).expect("a list").finish();
        assert_eq!(grades.problems.len(), 3);
        assert!(grades.people.iter().all(|person| grades.points(person).is_none()));
    };
    std::thread::spawn(on_slow_machine).join().expect("its assertions hold");
}
