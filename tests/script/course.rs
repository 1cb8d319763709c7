//! The course: solutions pass, and skeletons and the typical mistakes of `mistakes.json` fail in short runs.

use quorate::course::{EXERCISES, Exercise, Test, TestFailure, TestReport, example, exercise_of};
use quorate::model::Lang;
use quorate::scenario::{Scenario, find, from_json, from_link, replay, to_link};
use quorate::search::{Finder, FinderStatus, Options};
use quorate::sim::Progress;
use quorate::tell::Narration;
use serde::Deserialize;
use std::collections::BTreeMap;

#[derive(Deserialize)]
struct Mistake {
    exercise: String,
    name: String,
    /// `None`: it is safe, but misses a requirement.
    violates: Option<String>,
    /// Whether it shows only after more than a batch of writes, which no short run has.
    #[serde(default)]
    needs_backlog: bool,
    /// The most sentences of its run, if it needs more nodes than the others.
    sentences: Option<usize>,
    /// Texts of the solution, each with its replacement.
    replace: Vec<[String; 2]>,
}

fn mistakes(id: &str) -> Vec<Mistake> {
    let mut all: Vec<Mistake> = serde_json::from_str(include_str!("mistakes.json")).expect("a list");
    all.retain(|mistake| mistake.exercise == id);
    assert!(all.len() >= 5, "{id}");
    all
}

pub(super) fn exercise(id: &str) -> &'static Exercise {
    EXERCISES.iter().find(|exercise| exercise.id == id).expect("an exercise")
}

fn source(scenario: &Scenario) -> &str {
    scenario.script().expect("a script")
}

pub(super) fn changed(scenario: &Scenario, replace: &[[impl AsRef<str>; 2]]) -> Scenario {
    let source = replace.iter().fold(source(scenario).to_owned(), |source, [old, new]| {
        assert!(source.contains(old.as_ref()), "{}", old.as_ref());
        source.replace(old.as_ref(), new.as_ref())
    });
    scenario.with_script(&source).expect("a scenario")
}

fn tested(scenario: &Scenario) -> TestReport {
    let mut test = Test::new(scenario);
    while test.advance() {}
    test.report()
}

fn assert_passes(scenario: &Scenario) {
    let report = tested(scenario);
    assert_eq!(report.failure, None);
    assert!(report.checks.iter().all(|check| check.passed == Some(true)));
    assert_eq!(report.tried, report.total);
}

/// The failure of a script. It has that script, and a true claim of a violation or else a false claim.
fn failure(scenario: &Scenario, name: &str) -> (TestFailure, Scenario) {
    let report = tested(scenario);
    assert!(report.checks.iter().any(|check| check.passed == Some(false)), "{name} passes");
    let failure = report.failure.expect("a failure");
    let run = from_json(&failure.document).expect("a document");
    assert_eq!(run.script(), scenario.script(), "{name}");
    assert_eq!(replay(&run).iter().all(|kept| kept.ok), failure.property.is_some(), "{name}");
    (failure, run)
}

fn sentences(scenario: &Scenario) -> Vec<String> {
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    let tale = Narration::of(scenario, &[], false, &*run);
    tale.steps().iter().map(|stop| stop.caption(scenario, &*run, Lang::En).text).collect()
}

/// The solution passes, and each mistake fails. Violations, which are shrunk, are told in at most so many sentences.
fn assert_judged(id: &str, most: usize) {
    let solution = exercise(id).solution(Lang::En);
    assert_passes(&solution);
    for Mistake { name, violates, needs_backlog, sentences: own, replace, .. } in mistakes(id) {
        let (failure, run) = failure(&changed(&solution, &replace), &name);
        assert_eq!(failure.property, violates, "{name}: {}", failure.sentence.en);
        let told = sentences(&run);
        assert!(
            violates.is_none() || needs_backlog || told.len() <= own.unwrap_or(most),
            "{name}: {told:#?}"
        );
    }
}

#[test]
fn registers_are_judged() {
    assert_judged("register", 12);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn votes_are_judged() {
    assert_judged("weighted-vote", 16);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn elections_are_judged() {
    assert_judged("election", 16);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn logs_are_judged() {
    assert_judged("log", 44);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn reads_are_judged() {
    assert_judged("reads", 44);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn solutions_survive_the_general_search() {
    for exercise in EXERCISES {
        let options = Options { schedules: Some(4), ..Options::default() };
        let mut finder = Finder::new(&exercise.solution(Lang::En), options);
        while finder.advance(10_000) == FinderStatus::Running {}
        assert_eq!(finder.found(), None, "{}", exercise.id);
    }
}

#[test]
fn skeletons_run_without_a_defect_and_fail() {
    for exercise in EXERCISES {
        let (failure, _) = failure(&exercise.skeleton(Lang::Zh), exercise.id);
        assert_ne!(failure.property.as_deref(), Some("well-behaved"), "{}", failure.sentence.en);
    }
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn an_election_of_another_design_is_judged_alike() {
    let other = Scenario::of_script(include_str!("other-election.js")).expect("a scenario");
    assert_passes(&other);
    assert_passes(&changed(&other, &[[r#""leader""#, r#""Leader""#]]));
    let forgetful = changed(&other, &[["node.disk.choices", "node.state.choices"]]);
    assert_eq!(failure(&forgetful, "forgetful").0.property.as_deref(), Some("election-safety"));
}

/// A solution that is built differently from the reference.
fn other_solution(id: &str) -> Scenario {
    let log = include_str!("other-log.js");
    let source = match id {
        "register" => include_str!("other-register.js"),
        "weighted-vote" => include_str!("other-weighted-vote.js"),
        "election" => include_str!("other-election.js"),
        "log" => log,
        _ => &log.replace("exercise: log", "exercise: reads").replace("IN_LOG = true", "IN_LOG = false"),
    };
    assert_eq!(exercise_of(source), Some(exercise(id)));
    Scenario::of_script(source).expect("a scenario")
}

/// The sentence with which a script fails its checks, its directed schedules and some random ones.
fn sampled(scenario: &Scenario, seed: u32, schedules: u32) -> Option<String> {
    let mut test = Test::sample(scenario, seed, schedules);
    while test.advance() {}
    test.report().failure.map(|failure| failure.sentence.en)
}

/// Each seed runs all checks. Together they try about as many random schedules as one test.
#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn both_solutions_of_each_exercise_pass_on_twenty_seeds() {
    for exercise in EXERCISES {
        for (name, solution) in
            [("reference", exercise.solution(Lang::En)), ("other", other_solution(exercise.id))]
        {
            for seed in 0..20 {
                assert_eq!(sampled(&solution, seed, 16), None, "{}, {name}, seed {seed}", exercise.id);
            }
        }
    }
}

#[test]
fn a_leader_may_resume_its_term_after_a_restart() {
    let resumes = [
        [
            "??= 0;\n  follow(node);",
            "??= 0; if (node.disk.led === node.disk.term) lead(node); else follow(node);",
        ],
        ["role = \"leader\";", "role = \"leader\"; node.disk.led = node.disk.term;"],
    ];
    assert_eq!(sampled(&changed(&exercise("election").solution(Lang::En), &resumes), 0, 0), None);
}

/// With the first seed of one check, the given election splits its vote four times in a row.
#[test]
fn bad_luck_with_one_seed_is_no_failure() {
    let waits = [["round });\n  replicate(node);", "round });"]];
    assert_eq!(sampled(&changed(&exercise("reads").solution(Lang::En), &waits), 0, 0), None);
}

/// One timer ticks, and the node looks at its clock. Its elections are slow, but take less than the second allowed.
#[test]
fn a_node_with_one_ticking_timer_is_judged_alike() {
    let source = exercise("reads").solution(Lang::En).script().expect("a script").to_owned();
    let source = source
        .replace(r#"node.setTimer("election", 150, 300);"#, "arm(node);")
        .replace(r#"node.setTimer("heartbeat", 50);"#, "node.state.due = node.now + 50;")
        .replace(r#"node.cancelTimer("heartbeat");"#, "")
        .replace(r#"node.cancelTimer("election");"#, "")
        + "function arm(node) { node.state.due = node.now + 500 + 60 * node.nodes.indexOf(node.me); }";
    let ticks = [
        ["export function start(node) {", r#"export function start(node) { node.setTimer("tick", 1, 20);"#],
        [
            r#"if (name === "election") campaign(node);"#,
            r#"node.setTimer("tick", 15, 25); if (node.now < node.state.due) return;
               if (node.state.role !== "leader") campaign(node);"#,
        ],
    ];
    let right = changed(&Scenario::of_script(&source).expect("a scenario"), &ticks);
    assert_eq!(sampled(&right, 0, 0), None);
    let wrong = changed(&right, &[["termAt(node, state.commit) !== disk.term", "state.commit === 0"]]);
    assert!(sampled(&wrong, 0, 0).is_some_and(|why| why.contains("No order")));
}

#[test]
fn a_log_with_pre_votes_is_judged_alike() {
    let right = variant(&exercise("log").solution(Lang::En), &["pre-vote"]);
    assert_eq!(sampled(&right, 0, 0), None);
    assert!(sampled(&variant(&right, &["commits old terms"]), 0, 0).is_some());
}

/// A script with some of the designs and mistakes in `variants.json`.
pub(super) fn variant(scenario: &Scenario, names: &[&str]) -> Scenario {
    let all: BTreeMap<String, Vec<[String; 2]>> =
        serde_json::from_str(include_str!("variants.json")).expect("a map");
    names.iter().fold(scenario.clone(), |scenario, name| changed(&scenario, &all[*name]))
}

/// A mistake fails without random schedules. `sign` is the violated property, or a part of the failure's text.
fn assert_caught(solution: &Scenario, design: &[&str], mistake: &str, sign: &str) {
    let mut test = Test::sample(&variant(&variant(solution, design), &[mistake]), 0, 0);
    while test.advance() {}
    let failure = test.report().failure.unwrap_or_else(|| panic!("{design:?}: “{mistake}” passes"));
    let TestFailure { property, sentence, document, .. } = failure;
    assert!(
        property.as_deref() == Some(sign) || sentence.en.contains(sign),
        "{design:?}, {mistake}: {}",
        sentence.en
    );
    from_json(&document).expect("a document");
}

const LOG_DESIGNS: [&[&str]; 5] = [
    &["batch 64"],
    &["polls", "batch 500"],
    &["counts ticks", "batch 1"],
    &["pre-vote"],
    &["no no-op", "batch Infinity"],
];

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn correct_logs_pass_in_every_design() {
    for design in LOG_DESIGNS {
        let right = variant(&exercise("log").solution(Lang::En), design);
        for seed in 0..2 {
            assert_eq!(sampled(&right, seed, 16), None, "{design:?}, seed {seed}");
        }
    }
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn wrong_logs_fail_in_every_design() {
    let solution = exercise("log").solution(Lang::En);
    for design in LOG_DESIGNS {
        assert_caught(&solution, design, "needs term and length", "even if that log is shorter");
        assert_caught(&solution, design, "steps down without a timer", "must restart its election timer");
        assert_caught(&solution, design, "ignores empty appends", "including the last one");
        assert_caught(&solution, design, "redirects logged writes", "linearizable");
        assert_caught(&solution, design, "commits old terms", "leader-completeness");
    }
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn a_second_vote_is_found_in_every_design() {
    let solution = exercise("election").solution(Lang::En);
    for design in [["polls"], ["counts ticks"], ["pre-vote"]] {
        assert_eq!(sampled(&variant(&solution, &design), 0, 16), None, "{design:?}");
        assert_caught(&solution, &design, "forgets its vote in a crash", "election-safety");
        assert_caught(&solution, &design, "forgets its vote at a heartbeat", "election-safety");
    }
}

#[test]
fn a_bare_quorum_with_unequal_logs_must_elect_a_leader() {
    assert_caught(
        &exercise("log").solution(Lang::En),
        &[],
        "needs term and length",
        "even if that log is shorter",
    );
}

#[test]
fn a_second_vote_is_found_in_a_node_that_polls() {
    assert_caught(
        &exercise("election").solution(Lang::En),
        &["polls"],
        "forgets its vote in a crash",
        "election-safety",
    );
}

#[test]
fn a_candidate_must_follow_the_leader_of_its_term() {
    let solution = exercise("election").solution(Lang::En);
    for design in [&[][..], &["polls"], &["counts ticks"], &["pre-vote"]] {
        assert_eq!(sampled(&variant(&solution, design), 0, 0), None, "{design:?}");
        assert_caught(&solution, design, "stays a candidate", "remains a candidate after it hears from");
    }
}

#[test]
fn the_winner_of_a_contested_election_must_not_be_deposed() {
    let solution = exercise("election").solution(Lang::En);
    assert_caught(&solution, &[], "follows only its choice", "starts an election only");
    assert_caught(&solution, &[], "yields to a late rival", "steps down in term");
    assert_caught(&solution, &[], "yields to a late refusal", "steps down in term");
    assert_caught(&solution, &[], "stands again when refused", "without waiting for a timeout");
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn correct_elections_pass_in_every_design_on_many_seeds() {
    let solution = exercise("election").solution(Lang::En);
    let designs = ["polls", "counts ticks", "pre-vote"].map(|design| variant(&solution, &[design]));
    let styles = [
        ["150, 300", "150, 600"],
        ["150, 300", "300, 500"],
        ["150, 300", "200 + 180 * node.nodes.indexOf(node.me)"],
        ["from;\n      follow(node);", "from;"],
        ["\"election\");\n  heartbeat(node);", "\"election\"); node.setTimer(\"heartbeat\", 50);"],
        [
            "if (isCurrent && body.granted)",
            "if (isCurrent && !body.granted) follow(node); else if (isCurrent)",
        ],
    ];
    for (place, right) in
        designs.into_iter().chain(styles.map(|style| changed(&solution, &[style]))).enumerate()
    {
        for seed in 0..30 {
            assert_eq!(sampled(&right, seed, 0), None, "design {place}, seed {seed}");
        }
    }
}

#[test]
fn a_large_backlog_excuses_a_limit_but_not_an_exception() {
    let with = |code: &str| {
        let new = format!("if (log.length - prev > 100) {code}; const entries =");
        sampled(&changed(&exercise("log").solution(Lang::En), &[["const entries =", new.as_str()]]), 0, 0)
    };
    assert!(with("log.slise()").is_some_and(|why| why.contains("TypeError")));
    assert_eq!(with("for (;;)"), None);
}

#[test]
fn an_acknowledgement_requires_a_decision() {
    let early = [[
        "votes.push(voter);",
        "if (votes.push(voter) === 3 && !node.isQuorum(votes)) node.reply(node.state.id, {});",
    ]];
    let why = sampled(&changed(&exercise("weighted-vote").solution(Lang::En), &early), 0, 0);
    assert!(why.as_ref().is_some_and(|why| why.contains("no node reported a decision")), "{why:?}");
}

fn paxos() -> Scenario {
    Scenario::of_script(include_str!("other-paxos.js")).expect("a scenario")
}

#[test]
fn a_promise_counts_only_in_its_own_round() {
    assert_eq!(sampled(&paxos(), 0, 16), None);
    assert_caught(&paxos(), &[], "counts an old promise", "agreement");
    assert_caught(&paxos(), &[], "keeps old promises", "agreement");
}

#[test]
fn replies_must_match_the_decision() {
    assert_caught(&paxos(), &[], "acknowledges every write", "acknowledged the write of “b”");
    assert_caught(&paxos(), &[], "rejects every write", "rejected the write of “a”");
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn a_flood_is_shown_only_if_nothing_else_fails() {
    assert_caught(&paxos(), &[], "floods", "too many messages");
}

#[test]
fn a_flood_does_not_hide_a_violation() {
    assert_caught(&paxos(), &["floods"], "counts an old promise", "agreement");
}

#[test]
fn one_entry_with_each_heartbeat_is_enough() {
    let slow = changed(&exercise("log").solution(Lang::En), &[["prev + 32", "prev + 1"]]);
    assert_eq!(sampled(&slow, 0, 0), None);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn a_whole_test_has_a_limit_of_steps() {
    let busy = [[
        "export function start(node) {",
        "export function timer(node) { for (let i = 0; i < 300000; i++); node.setTimer('t', 1); }
         export function start(node) { node.setTimer('t', 1);",
    ]];
    let why = sampled(&changed(&exercise("register").solution(Lang::En), &busy), 0, u32::MAX);
    assert!(why.as_ref().is_some_and(|why| why.contains("does too much work")), "{why:?}");
}

#[test]
fn failures_say_what_happened() {
    let said = |id, old, new| {
        sampled(&changed(&exercise(id).solution(Lang::En), &[[old, new]]), 0, 0).expect("a failure")
    };
    let assert_has = |sentence: String, parts: &[&str]| {
        assert!(parts.iter().all(|part| sentence.contains(part)), "{sentence}");
    };
    assert_has(
        said("register", "??= {}", "= {}"),
        &["Client 1 wrote “a” to x", "S1 restarted", "Client 2 then read x and found no value"],
    );
    assert_has(
        said("register", "op.to;\n    node.reply(id, {});", "op.to;"),
        &["asked to compare-and-set x from", "was still waiting for a reply"],
    );
    assert_has(
        said("weighted-vote", "decide(node, body.value);", ""),
        &["S2 reports no decision, S3 has decided “a”"],
    );
    let deaf = said("election", "if (body.term > ", "if (state.role === 'leader') return; if (body.term > ");
    assert_has(deaf, &["S1 is the leader of term 1"]);
}

#[test]
fn a_forgotten_vote_is_told_step_by_step_and_the_solution_mends_its_run() {
    let solution = exercise("election").solution(Lang::En);
    let (_, run) = failure(&changed(&solution, &[["disk.votedFor", "state.votedFor"]]), "forgetful");
    let told = sentences(&run);
    let count = |part| told.iter().filter(|sentence| sentence.contains(part)).count();
    let parts = [" sends “vote", " crashes", "although it voted for", "becomes the leader"];
    assert_eq!(parts.map(count), [1, 1, 1, 2], "{told:#?}");
    let ended = crate::support::runs::finished(&run);
    let leaders = run.nodes().filter(|node| ended.inspect_last(*node).is_some_and(|seen| seen.leads));
    assert_eq!(leaders.count(), 2, "the last picture has both");
    let mended = run.with_script(source(&solution)).expect("a scenario");
    assert!(replay(&mended).iter().any(|kept| !kept.ok), "the violation is gone");
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn code_without_an_exercise_is_tested_around_its_scenario() {
    let example = example(Lang::En);
    assert_passes(&example);
    let stale = changed(&example, &[["if (node.me !== ", r#"if (op.f !== "read" && node.me !== "#]]);
    let (failure, run) = failure(&stale, "reading copies");
    assert_eq!(failure.property.as_deref(), Some("linearizable"));
    assert!(tested(&run).failure.is_some());
    assert_passes(&run.with_script(source(&example)).expect("a scenario"));
}

#[test]
fn exercises_open_by_name_with_the_same_code_in_each_language() {
    let lines = |scenario: &Scenario, comments: bool| -> Vec<String> {
        let all = source(scenario).lines().skip(1);
        all.filter(|line| line.trim().starts_with("//") == comments).map(str::to_owned).collect()
    };
    for exercise in EXERCISES {
        let skeletons = [Lang::En, Lang::Zh].map(|lang| exercise.skeleton(lang));
        let solutions = [Lang::En, Lang::Zh].map(|lang| exercise.solution(lang));
        for ([en, zh], end) in [(skeletons, ""), (solutions, "-solved")] {
            assert_eq!(lines(&en, false), lines(&zh, false));
            assert_eq!(lines(&zh, true).iter().find(|comment| comment.is_ascii()), None);
            assert_eq!(source(&en).contains("TODO"), end.is_empty());
            for (scenario, lang) in [(en, ""), (zh, "-zh")] {
                let (name, link) = (format!("script/{}{end}{lang}", exercise.id), to_link(&scenario, None));
                assert_eq!(link, format!("#scenario={name}"));
                assert_eq!(find(&name), Some(&scenario));
                assert_eq!(exercise_of(source(&scenario)), Some(exercise));
                assert_eq!(from_link(&link), Ok(Some((scenario, None))));
            }
        }
    }
}

#[test]
#[cfg(feature = "cli")]
fn smoke_the_command_prints_a_skeleton_tests_it_and_writes_the_failure() {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("course");
    _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).expect("a folder");
    let ran = |line: &str, code: i32| {
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_quorate"));
        let output = command.args(line.split(' ')).current_dir(&folder).output().expect("it runs");
        let text = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
        assert_eq!(output.status.code(), Some(code), "{line}: {text}");
        text
    };
    let write = |source: &str| std::fs::write(folder.join("node.js"), source).expect("a file");
    write(&ran("exercise register", 0));
    assert!(ran("test node.js --out failure.json", 1).contains("✗ A write survives a crash"));
    assert!(ran("tell failure.json", 0).contains("S1 crashes"));
    write(&ran("exercise register --solution", 0));
    assert!(ran("test node.js", 0).contains("Passed"));
    assert!(ran("test node.js --out ./node.js", 2).contains("would overwrite"));
    assert!(!ran("run node.js", 0).contains("S2"), "it runs in its exercise, on one node");
    assert!(ran("find node.js --out node.js", 2).contains("would overwrite"));
    ran("verify node.js", 0);
    write("// Exercise: elction\nexport function start() {}");
    assert!(ran("test node.js", 2).contains("not “elction”"));
    assert!(ran("test raft/leader-crash", 2).contains("this scenario has no script"));
}
