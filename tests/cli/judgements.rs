//! `quorum`, `explore`, `find` and `sweep` pass only if they checked all that they were given.
#![cfg(feature = "cli")]

use super::commands::{code, fed, out};
use serde_json::{Value, json};
use std::io::Write;
use std::process::{Command, Stdio};

/// Runs a command line with `input` on standard input. Returns the exit code, the printed JSON objects and the errors.
fn judged(line: &str, input: &str) -> (i32, Vec<Value>, String) {
    let output = fed(&Vec::from_iter(line.split(' ')), input.as_bytes());
    let objects = out(&output).lines().filter_map(|line| serde_json::from_str(line).ok()).collect();
    (code(&output), objects, String::from_utf8_lossy(&output.stderr).into_owned())
}

fn scenario(protocol: &str, fields: &str) -> String {
    format!(r#"{{"version": 1, "protocol": "{protocol}", {fields}}}"#)
}

fn lines(objects: &[Value]) -> String {
    objects.iter().map(|object| format!("{object}\n")).collect()
}

#[test]
fn smoke_quorum_passes_only_a_valid_system() {
    for (system, exit, judgement) in [
        (r#"{"majority": {"n": 3}}"#, 0, "passed"),
        (r#"{"threshold": {"n": 4, "r": 2, "w": 2}}"#, 1, "failed"),
        (r#"{"threshold": {"n": 3, "r": 4, "w": 2}}"#, 1, "failed"),
    ] {
        let (code, results, _) = judged("quorum", system);
        assert_eq!((code, &results[0]["judgement"]), (exit, &json!(judgement)), "{system}");
        assert_eq!(quorate::ask::quorum(system).as_ref(), Ok(&results[0]));
    }
    let unknown = r#"{"majority": {"n": 3}, "votes": [5, 1, 1]}"#;
    let (code, results, errors) = judged("quorum", unknown);
    assert!(code == 2 && results.is_empty() && errors.contains(":1: votes: "), "{errors}");
    assert_eq!(quorate::ask::quorum(unknown).map_err(|error| error.path), Err("votes".into()));
}

#[test]
fn quorum_judges_every_change_and_the_byzantine_nodes() {
    let change =
        |change: &str| scenario("raft", &format!(r#""nodes": 3, "changes": [{{"at": 400, {change}}}]"#));
    let liars = |votes: u32| {
        let fields = format!(r#""thresholds": {{"prevote": {votes}, "precommit": {votes}}}"#);
        scenario("tendermint", &format!(r#""nodes": 5, {fields}, "liars": [{{"twin": "S1"}}]"#))
    };
    for (document, exit, reason) in [
        (change(r#""weights": [5, 1, 1], "by": "hand""#), 1, "{S2, S3} does not overlap the new quorum {S1}"),
        (change(r#""weights": [5, 1, 1], "by": "log""#), 0, ""),
        (change(r#""weights": [2, 1, 1], "by": "hand""#), 0, ""),
        (change(r#""weights": [1, 1, 1], "thresholds": {"elect": 1}, "by": "log""#), 1, ""),
        (liars(3), 1, "share only Byzantine nodes (S1)"),
        (liars(4), 0, ""),
        (scenario("paxos", r#""flaws": ["forgets-promise"]"#), 2, "A flaw is enabled"),
        (scenario("raft", r#""names": ["a", "b", "c"]"#), 2, "`nodes`"),
        (scenario("raft", r#""beside": {"protocol": "multi-paxos", "thresholds": {"accept": 2}}"#), 1, ""),
        (scenario("two-phase-commit", r#""nodes": 3"#), 2, "does not rely on overlapping quorums"),
    ] {
        let (code, results, errors) = judged("quorum", &document);
        assert!(code == exit && lines(&results).contains(reason), "{document}: {code} {errors}{results:?}");
        assert_eq!(results.iter().any(|result| result["valid"] == false), exit == 1, "{document}");
    }
}

#[test]
fn explore_passes_only_what_it_has_modelled() {
    let crash = r#""faults": [{"crash": "S1", "from": 5, "until": 9}]"#;
    let wipe = r#""faults": [{"crash": "S1", "from": 5, "until": 9, "amnesia": true}]"#;
    for (fields, options, left_out) in [
        (r#""faults": [{"partition": [["S1"]], "from": 5}], "network": {"loss": 0.1}"#, "", None),
        (crash, "", Some("faults")),
        (crash, " --crashes 1", None),
        (wipe, " --crashes 1", Some("faults")),
        (r#""network": {"duplicates": 0.1}"#, "", Some("network")),
        (r#""network": {"duplicates": 0.1}"#, " --duplicates 1", None),
        (r#""faults": [{"crash": "S1", "from": 5, "enabled": false}]"#, "", None),
        (r#""clients": [{"reads": 50}]"#, "", Some("clients")),
        (r#""clients": [{"reads": 50}]"#, " --reads 1", None),
        (r#""liars": [{"twin": "S1"}]"#, "", Some("liars")),
        (r#""logs": {"S1": [1]}"#, "", Some("logs")),
        (r#""changes": [{"at": 9, "weights": [5, 1, 1], "by": "hand"}]"#, "", Some("changes")),
    ] {
        let document = scenario("raft", &format!(r#""nodes": 3, {fields}"#));
        let (code, results, errors) =
            judged(&format!("explore - --requests 0 --timeouts 1{options}"), &document);
        let result = results.first().unwrap_or_else(|| panic!("{document}: {errors}"));
        assert_eq!(result["left_out"], json!(Vec::from_iter(left_out)), "{document}");
        let expected =
            if left_out.is_none() { (0, "passed", json!(true)) } else { (2, "no-verdict", Value::Null) };
        let judgement = result["judgement"].as_str().unwrap_or_default();
        assert_eq!((code, judgement, result["properties"][0]["holds"].clone()), expected, "{document}");
    }
    let (code, results, _) =
        judged("explore - --requests 0 --timeouts 0", &scenario("kafka", r#""seed": 1"#));
    assert!(code == 2 && lines(&results).contains("misses failovers"), "{results:?}");
    let (code, results, errors) = judged("explore paxos --crashes 2", "");
    assert!(code == 2 && results.is_empty() && errors.contains("Use --constants"), "{errors}");
}

#[test]
fn a_search_passes_only_with_all_its_shards() {
    let shard =
        |index| judged(&format!("find raft/first-election --schedules 4 --shard {index}/2"), "").1.remove(0);
    let shards = [shard(0), shard(1)];
    let (code, merged, _) = judged("find --merge -", &lines(&shards));
    assert_eq!((code, &merged[0]["judgement"]), (0, &json!("passed")));
    let (code, merged, _) = judged("find --merge -", &lines(&shards[..1]));
    assert_eq!(
        (code, &merged[0]["judgement"], &merged[0]["missing"]),
        (2, &json!("no-verdict"), &json!(["1/2"]))
    );
    let mut undecided = shards.clone();
    undecided[1]["undecided"] = 1.into();
    assert_eq!(judged("find --merge -", &lines(&undecided)).0, 2);
    let (code, ambiguous, _) =
        judged("find - --schedules 2", &scenario("raft", r#""names": ["a", "b", "c"]"#));
    assert_eq!((code, judged("find --merge -", &lines(&ambiguous)).0), (2, 2));
    assert_eq!(judged("find --merge -", "").0, 2);
    assert_eq!(judged("find raft/first-election --schedules 0", "").0, 2);
}

#[test]
fn a_merged_sweep_has_only_the_runs_of_one_sweep() {
    let shard = |options: &str| judged(&format!("sweep {options} --seeds 2 --lines"), "").1;
    let [first, second] = [0, 1].map(|index| shard(&format!("raft/first-election --shard {index}/2")));
    let merged = |parts: &[&Vec<Value>]| {
        judged("sweep --merge -", &String::from_iter(parts.iter().map(|part| lines(part))))
    };
    assert_eq!(merged(&[&first, &second, &first]).0, 0, "a repeated job does no harm");
    for other in
        ["raft/leader-crash", "raft/first-election --claim clean", "raft/first-election --draw seed=1..9"]
    {
        let (code, _, errors) = merged(&[&first, &shard(&format!("{other} --shard 1/2"))]);
        assert!(
            code == 2 && errors.contains(":2: this run belongs to a different sweep"),
            "{other}: {errors}"
        );
    }
    // Stored lines have no fingerprint.
    let [mut one, mut other] = ["raft/first-election", "raft/leader-crash"].map(shard);
    one.iter_mut().chain(&mut other).for_each(|line| line["sweep"] = "".into());
    assert_eq!((merged(&[&one]).0, merged(&[&one, &other]).0), (0, 2));
}

#[test]
fn a_sweep_with_an_undecided_run_has_no_verdict_unless_a_claim_breaks() {
    let (code, mut runs, _) = judged("sweep raft/first-election --seeds 2 --claim clean --lines", "");
    assert_eq!(code, 0);
    runs[1]["outcome"] = "undecided".into();
    assert_eq!(judged("sweep --merge -", &lines(&runs)).0, 2);
    runs[0]["broken"] = true.into();
    assert_eq!(judged("sweep --merge -", &lines(&runs)).0, 1);
    let ignored_weights = scenario("kafka", r#""weights": [2, 1, 1, 1], "duration": 100"#);
    let (code, runs, _) = judged("sweep - --claim clean --lines", &ignored_weights);
    assert_eq!((code, judged("sweep --merge -", &lines(&runs)).0), (2, 2));
}

#[test]
fn no_command_passes_a_scenario_that_does_not_run_as_it_reads() {
    let three_names = scenario("raft", r#""names": ["a", "b", "c"], "duration": 100"#);
    let script = scenario(
        "script",
        r#""names": ["a", "b", "c"], "clients": [], "script": "export function start() {}""#,
    );
    for (line, document, cause) in [
        ("sweep - --claim clean", three_names.as_str(), "`nodes`"),
        ("explore - --requests 0 --timeouts 0", &three_names, "`nodes`"),
        ("exec - -- true", &three_names, "`nodes`"),
        ("test -", &script, "`nodes`"),
        ("sweep - --vary weights[0]=1,5 --claim clean", &scenario("kafka", r#""duration": 100"#), "weights"),
        (
            "sweep - --claim clean",
            &scenario("raft", r#""timers": "by-hand", "duration": 5000"#),
            "Not checked",
        ),
        (
            "find - --schedules 1",
            &scenario("kafka", r#""nodes": 4, "changes": [{"at": 9, "weights": [5, 1, 1, 1]}]"#),
            "weights",
        ),
        ("quorum", "// Nothing yet.\n", "no quorum system"),
    ] {
        let (code, _, errors) = judged(line, document);
        assert!(code == 2 && errors.contains(cause), "{line}: {code} {errors}");
    }
    for (field, late) in [
        ("faults", r#""faults": [{"crash": "S1", "from": 9000}], "claims": ["clean"]"#),
        ("changes", r#""changes": [{"at": 9000, "weights": [2, 1, 1, 1, 1]}], "claims": ["clean"]"#),
        ("claims", r#""claims": [{"role": "leader", "from": 9000, "at_most": 0}]"#),
    ] {
        let output = fed(&["verify", "-"], scenario("raft", late).as_bytes());
        let cause = format!("`{field}[0]` begins after the run ends");
        assert!(code(&output) == 2 && out(&output).contains(&cause), "{output:?}");
    }
}

#[test]
fn a_closed_pipe_does_not_turn_a_failure_into_a_pass() {
    let stale = r#"[{"process": 0, "type": "invoke", "f": "write", "value": 1}, {"process": 0, "type": "ok", "f": "write", "value": 1},
        {"process": 0, "type": "invoke", "f": "read"}, {"process": 0, "type": "ok", "f": "read", "value": 2}]"#;
    let valid_then_invalid =
        "{\"majority\": {\"n\": 9}}\n".repeat(9) + r#"{"threshold": {"n": 4, "r": 2, "w": 2}}"#;
    let crash = scenario("raft", r#""duration": 100"#);
    for (line, input, exit) in [
        ("quorum", valid_then_invalid.as_str(), 1),
        ("check -", stale, 1),
        (
            "explore - --timeouts 0 --requests 1",
            &quorate::scenario::to_json(&gallery("vote/counts-heads")),
            1,
        ),
        (r#"sweep - --seeds 200 --lines --claim {"role":"leader"}"#, &crash, 1),
        ("sweep - --seeds 200 --lines --claim clean", &crash, 2),
        ("sweep - --seeds 200 --lines", &crash, 0),
    ] {
        let mut command = Command::new(env!("CARGO_BIN_EXE_quorate"));
        command.args(line.split(' ')).stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = command.spawn().expect("the command runs");
        // The command waits for its input, so it writes only after the pipe has closed.
        drop(child.stdout.take());
        child.stdin.take().expect("an input").write_all(input.as_bytes()).expect("it reads");
        assert_eq!(child.wait().expect("the command ends").code(), Some(exit), "{line}");
    }
}

fn gallery(id: &str) -> quorate::scenario::Scenario {
    quorate::scenario::read(id).expect("a scenario")
}
