//! The interface of a scripted node.

use crate::support::runs::finished;
use quorate::model::{Lang, NodeId, Time};
use quorate::scenario::{Scenario, from_json, to_json};
use quorate::script::{defect, line_of};
use quorate::sim::{RunPosition, SimulatedRun};
use serde_json::{Value, json};

/// Three nodes for 200 ms, without clients. Its document is read again as it is written.
pub fn scenario(source: &str, more: Value) -> Scenario {
    let mut document = json!({
        "version": 1, "protocol": "script", "script": source,
        "weights": [1, 1, 1], "duration": 200, "clients": [], "network": {"delay": 10},
    });
    document.as_object_mut().expect("an object").extend(more.as_object().expect("an object").clone());
    let scenario = from_json(&document.to_string()).unwrap_or_else(|refusal| panic!("{refusal}"));
    assert_eq!(from_json(&to_json(&scenario)).as_ref(), Ok(&scenario));
    scenario
}

fn run(source: &str, more: Value) -> Box<dyn SimulatedRun> {
    finished(&scenario(source, more))
}

pub fn lines(run: &dyn SimulatedRun) -> Vec<String> {
    run.trace().records().iter().map(|record| run.trace().line(record, run.spec())).collect()
}

/// What S1 has printed.
fn printed(run: &dyn SimulatedRun) -> Vec<String> {
    let text = |line: &String| Some(line.split_once("S1 : Print ")?.1.splitn(3, ' ').last()?.to_owned());
    lines(run).iter().filter_map(text).collect()
}

#[test]
fn a_crash_keeps_only_the_disk() {
    let source = "let global = 0;
        export function start(node) {
          node.disk.n = (node.disk.n ?? 0) + 1;
          node.state.n = (node.state.n ?? 0) + 1;
          console.log(node.disk.n, node.state.n, ++global, node.now);
        }";
    let faults = json!([{"crash": "S1", "from": 10, "until": 20}, {"crash": "S1", "from": 30, "until": 40, "amnesia": true}]);
    assert_eq!(printed(&*run(source, json!({"faults": faults}))), ["1 1 1 0", "2 1 1 20", "1 1 1 40"]);
}

#[test]
fn a_message_waits_for_a_write_that_comes_later_in_its_step() {
    let source = "export function start(node) { node.send('S1', {type: 'hi'}); node.disk.sent = true; }
        export function message(node, from) { console.log(from, node.now); }";
    let run = run(source, json!({"disk": 5, "faults": [{"crash": "S3", "from": 2}]}));
    assert_eq!(printed(&*run), ["S1 5", "S2 15"]);
}

#[test]
fn quorums_follow_weights_rules_and_changes() {
    let source = "export function timer(node) { console.log(node.isQuorum(['S1', 'S1']), node.isQuorum(new Set(['S2', 'S3']))); }
        export function start(node) { node.setTimer('look', 50); }";
    for (more, expected) in [
        (json!({}), "false true"),
        (json!({"weights": [3, 1, 1]}), "true false"),
        (json!({"quorums": {"quorum": "S1 + S2*S3"}}), "true true"),
        (json!({"changes": [{"at": 20, "by": "hand", "weights": [3, 1, 1]}]}), "true false"),
    ] {
        assert_eq!(printed(&*run(source, more.clone())), [expected], "{more}");
    }
}

#[test]
fn timers_may_have_computed_names_and_only_run_out_if_they_are_set() {
    let source = "export function start(node) {
          for (const n of [1, 2, 3]) node.setTimer(`retry ${n}`, 10 * n);
          node.cancelTimer('retry 2');
          node.setTimer('once', 5);
        }
        export function timer(node, name) { console.log(name, node.now); }";
    let run = run(source, json!({"by_hand": [{"timeout": "S1", "timer": "once", "at": 50}]}));
    assert_eq!(printed(&*run), ["once 5", "retry 1 10", "retry 3 30"]);
}

#[test]
fn timer_names_are_preserved_after_the_name_cache_is_full() {
    let source = r#"const nameAt = (ms) => ['__proto__', 'toString', '1', 1][ms] ?? `"${ms % 60}"`.repeat(20);
        export const start = (node) => node.setTimer(nameAt(node.now), 1);
        export function timer(node, name) {
          console.log(name === nameAt(node.now - 1));
          if (node.now < 120) start(node);
        }"#;
    assert_eq!(printed(&*run(source, json!({}))), ["true"; 120]);
}

#[test]
fn a_rewind_shows_the_state_of_code_that_awaits() {
    let source = "let wake;
        export async function start(node) {
          for (node.state.seen = new Set(); ; node.state.seen.add(node.now)) {
            node.setTimer('tick', 10);
            await new Promise((done) => (wake = done));
          }
        }
        export const timer = () => wake();";
    let mut run = run(source, json!({}));
    for (ms, seen) in [(35, "[10,20,30]"), (15, "[10]"), (25, "[10,20]")] {
        run.seek(RunPosition::Time(Time::ms(ms)));
        assert_eq!(run.variables(NodeId(1)), [("seen".to_owned(), seen.to_owned(), false)]);
    }
}

#[test]
fn records_know_their_lines() {
    let source = "export function request(node, id) {
          node.send('S2', {type: 'pass', id});
        }
        export function message(node, from, {id}) {
          node.setTimer('later', 5);
          node.show({role: 'leader', term: 1});
          node.reply(id, {});
        }";
    let run = run(source, json!({"clients": [{"target": "S1", "limit": 1}]}));
    for (text, line) in
        [("S1 → S2 pass", 2), ("S2 ← S1 pass", 2), ("! later", 5), ("⇨ leader", 6), ("c1 ← S2", 7)]
    {
        let place = lines(&*run).iter().position(|own| own.contains(text)).expect(text);
        assert_eq!(line_of(&*run, place), Some(line), "{text}");
    }
}

#[test]
fn a_mistake_stops_its_node_with_one_sentence_and_only_prints_are_left() {
    for (mistake, words) in [
        ("null.x", "TypeError"),
        ("throw new Error('{node} \\x1b[2J')", "Error: {node}  [2J"),
        ("node.send('S4', {})", "\"S4\" is not in `node.nodes`"),
        ("node.broadcast('hi')", "a message must be an object"),
        ("node.broadcast({votes: new Set()})", "cannot contain a Set or Map"),
        ("node.broadcast({text: 'x'.repeat(70000)})", "larger than 64 KB"),
        ("node.setTimer('t')", "`setTimer` expects"),
        ("node.setTimer('t', 9, 1)", "[9,1]"),
        ("for (let n = 0; n < 101; n++) node.setTimer(n, 5)", "more than 100 timers"),
        ("for (let n = 0; n < 2001; n++) node.say(n)", "more than 2000 times"),
        ("node.isQuorum(2)", "`isQuorum` expects"),
        ("node.reply(7, {})", "expects a request ID"),
        ("node.reply('c1.1:read', {value: 3})", "a read must return"),
        ("node.reply('c1.1:read', {vaule: 'a'})", "a reply must be"),
    ] {
        let source = format!(
            "export function start(node) {{ console.log('before'); node.broadcast({{}});\n{mistake}; }}"
        );
        let run = run(&source, json!({}));
        let (line, violation) = defect(&*run).expect(mistake);
        let sentence = violation.witness.sentence(Lang::En);
        assert!(
            line == 2 && sentence.starts_with("S1 stopped at line 2: ") && sentence.contains(words),
            "{sentence}"
        );
        assert_eq!(printed(&*run), ["before"], "{mistake}");
        assert!(lines(&*run).iter().all(|line| !line.contains('→')), "{mistake}");
    }
}

#[test]
fn a_mistake_that_is_no_single_call_stops_its_node_too() {
    for (source, words) in [
        ("function start() {}", "with `export function`"),
        (
            "export function start() {}\nfunction timer() {}",
            "line 2: `function timer` is missing the `export`",
        ),
        ("export const start = (node) => node.show({term: node.disk.term + 1})", "NaN"),
        ("export const start = (node) => { node.disk.votes = new Set() }", "`node.disk` is stored as JSON"),
        ("export const start = (node) => { node.disk.x = 'x'.repeat(300000) }", "larger than 256 KB"),
        ("export const start = (node) => node.setTimer('t', 0), timer = start", "time cannot advance"),
        (
            "export const request = (node, id) => node.reply(id, {redirect: node.others[0]})",
            "time cannot advance",
        ),
    ] {
        let run = run(source, json!({"clients": [{}], "network": {"clients": 0}}));
        let sentence = defect(&*run).expect(source).1.witness.sentence(Lang::En);
        assert!(sentence.contains(words), "{sentence}");
    }
}

#[test]
fn what_is_shown_or_answered_is_checked() {
    let shows = |facts| format!("export const start = (node) => node.show({facts})");
    for (source, expected) in [
        (shows("{role: 'leader', term: 1}"), &["election-safety"][..]),
        (shows("{role: 'leader', term: +node.me[1]}"), &[]),
        (shows("{decided: node.me}"), &["agreement"]),
        (shows("{decided: {any: 1}}"), &[]),
        (shows("{}") + "\n/*\nfunction timer() {}\n*/\nfunction message() {}\nconst own = {message};", &[]),
        (shows("{log: [{by: node.me}]}"), &[]),
        (shows("{log: [{by: node.me}], commit: 1}"), &["agreement"]),
        (shows("{log: [{by: node.me, term: 1}]}"), &["log-matching"]),
        ("export const request = (node, id) => node.reply(id, {})".into(), &["linearizable"]),
        ("export const request = (node, id) => node.reply(id, {refused: true})".into(), &[]),
    ] {
        let run = run(&source, json!({"duration": 2000, "clients": [{"reads": 50}]}));
        let broken: Vec<_> = run.violations().iter().map(|violation| violation.property.id).collect();
        assert_eq!(broken, expected, "{source}");
    }
}
