//! A failure names the step that went wrong, the rule that it breaks and the line of the script.

use crate::support::runs::finished;
use quorate::course::{EXERCISES, Test, TestFailure};
use quorate::model::Lang;
use quorate::scenario::{Scenario, from_json};
use quorate::tell::{Narration, faulty_event_and_line};
use serde_json::{Value, json};

fn solution(id: &str) -> String {
    let exercise = EXERCISES.iter().find(|exercise| exercise.id == id).expect("an exercise");
    exercise.solution(Lang::En).script().expect("a script").to_owned()
}

pub(super) fn mutant(id: &str, old: &str, new: &str) -> String {
    assert!(solution(id).contains(old), "{old}");
    solution(id).replace(old, new)
}

pub(super) fn scenario(source: &str, fields: Value) -> Scenario {
    let mut document = json!({
        "version": 1, "protocol": "script", "script": source, "nodes": 3, "clients": [], "network": {"delay": 10},
    });
    for (name, value) in fields.as_object().expect("an object") {
        document[name] = value.clone();
    }
    from_json(&document.to_string()).expect("a scenario")
}

/// The narration, with one line for each stop.
pub(super) fn narration(scenario: &Scenario, lang: Lang) -> String {
    let run = finished(scenario);
    let tale = Narration::of(scenario, &[], false, &*run);
    let captions = tale.steps().iter().map(|stop| stop.caption(scenario, &*run, lang));
    Vec::from_iter(captions.map(|caption| format!("{} {}", caption.text, caption.small))).join("\n")
}

pub(super) fn code(source: &str, line: Option<u32>) -> &str {
    line.and_then(|line| source.lines().nth(line as usize - 1)).unwrap_or_default()
}

/// A longer append overtakes a shorter one on the way to S2, which then becomes the leader.
fn late_append(source: &str) -> Scenario {
    let fields = json!({
        "duration": 250, "timers": "by-hand", "claims": [{"violated": "leader-completeness"}],
        "faults": [
            {"partition": [["S3"]], "from": 55, "until": 150},
            {"slow": {"from": ["S1"], "to": ["S2"], "by": 50}, "from": 59, "until": 65},
            {"crash": "S1", "from": 140},
        ],
        "by_hand": [
            {"timeout": "S1", "timer": "election", "at": 10},
            {"propose": "S1", "write": {"value": "a"}, "at": 60},
            {"propose": "S1", "write": {"value": "b"}, "at": 70},
            {"timeout": "S2", "timer": "election", "at": 160},
        ],
    });
    scenario(source, fields)
}

fn truncating() -> String {
    mutant("log", "let position = body.prev;", "let position = (log.length = body.prev);")
}

#[test]
fn the_removal_of_a_committed_entry_is_narrated_with_any_message_names() {
    for source in [truncating(), truncating().replace("\"append", "\"m").replace("entries", "items")] {
        let scenario = late_append(&source);
        let told = narration(&scenario, Lang::En);
        assert!(
            told.contains("S2 removes entry 3 (“b”, term 1) from its log. S1 committed that entry at 91 ms."),
            "{told}"
        );
        assert!(narration(&scenario, Lang::Zh).contains("S2 从日志中删除了条目 3"));
        assert!(
            code(&source, faulty_event_and_line(&scenario, &*finished(&scenario)).map(|(_, line)| line))
                .contains("log.length = body.prev")
        );
    }
}

#[test]
fn a_script_without_an_exercise_gets_facts_but_no_rule() {
    let told = narration(&late_append(&truncating().replace("// exercise: log", "")), Lang::En);
    assert!(told.contains("S2 removes entry 3") && !told.contains("Rule:"), "{told}");
}

#[test]
fn fixed_code_is_not_expected_to_repeat_the_violation() {
    let told = narration(&late_append(&solution("log")), Lang::En);
    assert!(!told.contains("Rule:") && !told.contains("Expected:"), "{told}");
}

/// A run with a change of leader, and a claim that no script can meet.
fn unmet(source: &str, seed: u32) -> String {
    let fields = json!({
        "duration": 2000, "seed": seed, "claims": [{"answered": "anyone", "at_least": 99}],
        "clients": [{"start": 500, "limit": 4, "reads": 40, "think": 20, "retry": 100}],
        "faults": [{"crash": "S1", "from": 900, "until": 1300}],
    });
    narration(&scenario(source, fields), Lang::En)
}

#[test]
fn correct_solutions_are_not_blamed_for_a_missed_deadline() {
    let others = [include_str!("other-election.js"), include_str!("other-log.js")].map(str::to_owned);
    for source in ["election", "log", "reads"].map(solution).into_iter().chain(others) {
        for seed in 0..4 {
            let told = unmet(&source, seed);
            assert!(!told.contains("Rule:"), "{told}");
            assert!(told.lines().last().is_some_and(|last| last.starts_with("Expected: ")), "{told}");
        }
    }
}

#[test]
fn a_missed_deadline_names_the_step_that_prevents_progress() {
    for (id, old, new, fact) in [
        ("election", "node.setTimer(\"heartbeat\", 50);", "", "no timer running"),
        ("election", "if (body.term === disk.term) follow(node);", "", "starts an election only"),
        ("election", "node.isQuorum(votes))", "false)", "does not become the leader"),
        ("log", "body.last >= ", "body.last > ", "does not vote for"),
        ("log", "node.isQuorum([node.me, ...peers])", "false", "does not commit entry 1"),
        ("log", "commitTo(node, Math.min(body.commit, position));", "", "leaves its commit index at 0"),
        ("log", "state.waiting.add(id);", "", "never replies to the client"),
    ] {
        let told = unmet(&mutant(id, old, new), 0);
        assert!(told.contains(fact), "{old}: {told}");
    }
}

pub(super) fn failure_of(source: &str) -> TestFailure {
    let mut test = Test::sample(&Scenario::of_script(source).expect("a script"), 0, 0);
    while test.advance() {}
    test.report().failure.expect("a failure")
}

#[test]
fn a_refusal_in_an_unknown_form_is_not_reported_as_a_vote() {
    let elections = ["voted: granted }", "granted: +granted }", "answer: granted ? 'yes' : 'no' }"]
        .map(|field| mutant("election", " && body.granted", "").replace("granted }", field));
    let vote = mutant("weighted-vote", "body.granted && body.value === node.state.value", "node.state.votes")
        .replace("granted: vote(node, body.value)", "choice: (node.disk.vote ??= body.value)");
    for source in elections.into_iter().chain([vote]) {
        let why = failure_of(&source).sentence.en;
        assert!(!why.contains(" votes for ") && !why.contains(" supports "), "{why}");
    }
}

#[test]
fn a_second_vote_is_recognised_without_a_boolean_field() {
    let source = mutant("election", "disk.votedFor = from;", "")
        .replace("granted }", "answer: granted ? 'yes' : 'no' }")
        .replace("body.granted", "body.answer === 'yes'");
    let why = failure_of(&source).sentence.en;
    assert!(why.contains("although it voted for"), "{why}");
}

#[test]
fn a_run_that_ends_at_a_wrong_reply_misses_no_deadline() {
    let source = mutant("weighted-vote", "node.state.id, {}", "node.state.id, { refused: true }");
    let failed = from_json(&failure_of(&source).document).expect("a document");
    let told = narration(&failed, Lang::En);
    assert!(told.lines().last().is_some_and(|last| last.contains("rejected the write")), "{told}");
    let told = narration(&failed.with_script(&solution("weighted-vote")).expect("a scenario"), Lang::En);
    assert!(!told.contains("Expected:") && !told.contains("Rule:"), "{told}");
}

/// Tests a mutant. The failure starts with the fact, the narrator repeats it, and its line contains this code.
fn assert_explained([id, old, new, fact, line]: [&str; 5]) {
    let source = mutant(id, old, new);
    let mut test = Test::new(&Scenario::of_script(&source).expect("a script"));
    while test.advance() {}
    let failure = test.report().failure.expect("a failure");
    let first = quorate::tell::first_sentence(&failure.sentence.en);
    assert!(first.starts_with("At ") && first.contains(fact), "{old}: {}", failure.sentence.en);
    assert!(code(&source, failure.line).contains(line), "{old}: {:?}", failure.line);
    let told = narration(&from_json(&failure.document).expect("a document"), Lang::En);
    assert!(told.lines().any(|stop| stop.contains(fact) && stop.contains("Rule: ")), "{told}");
}

#[test]
fn a_failed_test_starts_with_the_wrong_step() {
    [
        ["register", "??= {}", "= {}", "restarts without the value", ""],
        ["register", "values[op.key] !== op.from", "false", "success instead of a rejection", "node.reply"],
        ["register", "node.reply(id, { value: values[op.key] ?? null });", "", "never replies", ""],
        ["weighted-vote", "vote ??= value", "vote = value", "although it voted for", ""],
        ["election", "body.term > disk.term", "body.term >= disk.term", "steps down in term", ""],
        ["election", " && body.granted", "", "with votes only from", "node.isQuorum"],
    ]
    .into_iter()
    .for_each(assert_explained);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn mistakes_that_violate_the_same_property_get_different_explanations() {
    [
        ["log", "granted &&=", "const isUpToDate =", "less up to date", "\"vote\""],
        ["log", "log ??= []", "log = []", "when it restarts", "log = []"],
        ["log", "match: {}", "match: state.match ?? {}", "acknowledged only by", "node.isQuorum"],
        ["log", "if (termAt(node, end) !== disk.term) return;", "", "from an earlier term", "node.isQuorum"],
        ["reads", "node.state.round += 1;", "", "confirmed only by", "node.reply"],
        [
            "reads",
            "termAt(node, state.commit) !== disk.term",
            "false",
            "before it has committed",
            "node.reply",
        ],
    ]
    .into_iter()
    .for_each(assert_explained);
}
