//! The command-line program, run as from a shell.
#![cfg(feature = "cli")]

use quorate::scenario::{Scenario, from_json, gallery, to_json, to_json_pretty, to_link};
use serde_json::Value;
use std::fs;
use std::io::{ErrorKind, Read, Write};
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};

fn quorate(args: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorate"));
    command.args(args).stdin(Stdio::null());
    command
}

fn ran(args: &[&str]) -> Output {
    quorate(args).output().expect("the command runs")
}

pub(super) fn fed(args: &[&str], input: &[u8]) -> Output {
    let mut command = quorate(args);
    command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the command runs");
    // The program refuses an input that is too long before it has read all of it.
    if let Err(error) = child.stdin.take().expect("an input").write_all(input) {
        assert_eq!(error.kind(), ErrorKind::BrokenPipe);
    }
    child.wait_with_output().expect("the command ends")
}

pub(super) fn out(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).expect("UTF-8")
}

fn err(output: &Output) -> String {
    String::from_utf8(output.stderr.clone()).expect("UTF-8")
}

pub(super) fn code(output: &Output) -> i32 {
    output.status.code().expect("an exit code")
}

/// Writes a file for this test.
fn file(name: &str, text: &str) -> String {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&path, text).expect("the file is written");
    path.display().to_string()
}

fn first() -> (&'static str, &'static Scenario) {
    let (id, scenario) = &gallery()[0];
    (id, scenario)
}

fn trace(scenario: &Scenario) -> String {
    let mut run = scenario.run();
    while run.advance(10_000) == quorate::sim::Progress::Running {}
    let trace = run.trace();
    trace.records().iter().map(|record| trace.line(record, scenario.spec()) + "\n").collect()
}

#[test]
fn smoke_run_prints_the_lines_of_the_library_whatever_the_source() {
    let (id, scenario) = first();
    let expected = trace(scenario);
    let path = file("run.json", &to_json_pretty(scenario));
    for source in
        [id, &path, &to_link(scenario, None), &format!("https://example.org/{}", to_link(scenario, None))]
    {
        let output = ran(&["run", source]);
        assert_eq!(
            (code(&output), out(&output), err(&output)),
            (0, expected.clone(), String::new()),
            "{source}"
        );
    }
    let output = fed(&["run", "-", "--lang", "zh"], to_json(scenario).as_bytes());
    assert_eq!((code(&output), out(&output)), (0, expected));
}

#[test]
fn run_takes_another_seed_and_another_end() {
    let (id, scenario) = first();
    let output = ran(&["run", id, "--seed", "18446744073709551615", "--until", "250.5"]);
    let changed = Scenario { seed: u64::MAX, duration: quorate::model::Span(250_500), ..scenario.clone() };
    assert_eq!(out(&output), trace(&changed));
    let output = ran(&["run", id, "--until", "-1"]);
    assert_eq!(code(&output), 2);
    assert_eq!(err(&output), "quorate: --until must be between 10 and 600000 ms, not -1.\n");
    let output = ran(&["run", id, "--until", "1e300"]);
    assert_eq!(err(&output), "quorate: --until must be between 10 and 600000 ms, not 1e300.\n");
}

#[test]
fn run_says_which_setting_gave_up_a_violated_promise() {
    let said = err(&ran(&["run", "postgresql-patroni/fence", "--digest"]));
    assert!(
        said.contains("This property is not guaranteed in this run: commits do not wait for a standby."),
        "{said}"
    );
    let said = err(&ran(&["run", "redis-sentinel/wait", "--digest"]));
    assert!(
        said.contains("not guaranteed in this run: a promoted replica or a restarted primary may be missing"),
        "{said}"
    );
}

#[test]
fn run_as_json_tells_the_same_events() {
    for (id, scenario) in gallery() {
        let output = ran(&["run", id, "--json", "--until", "400"]);
        let short = Scenario { duration: quorate::model::Span::ms(400), ..scenario.clone() };
        let (output, lines) = (out(&output), trace(&short));
        assert_eq!(output.lines().count(), lines.lines().count());
        let mut event = 1;
        for (object, line) in output.lines().zip(lines.lines()) {
            let object: Value = serde_json::from_str(object).expect("JSON");
            assert_eq!(object["line"], line);
            assert!(line.starts_with(&format!("{:.3} ", object["at"].as_f64().expect("a time"))), "{object}");
            let now = object["event"].as_u64().expect("an event");
            assert!(now >= event, "{object}");
            event = now;
            if object["kind"] == "because" {
                assert!(object["why"].as_str().is_some_and(|why| !why.contains('{')), "{object}");
            }
        }
    }
}

#[test]
fn smoke_run_gives_the_fingerprint_that_is_compared_everywhere() {
    let table = include_str!("../golden/digests.txt");
    for (id, _) in gallery().iter().step_by(20) {
        let digest = out(&ran(&["run", id, "--digest"]));
        let line = table.lines().find(|line| line.starts_with(&format!("{id} "))).expect("a line for each");
        assert!(line.contains(&format!(" records={} ", digest.trim_end())), "{line}: {digest}");
    }
}

#[test]
fn smoke_verify_holds_the_whole_gallery() {
    let output = ran(&["verify"]);
    let lines: Vec<String> = out(&output).lines().map(str::to_owned).collect();
    assert_eq!((code(&output), lines.len(), err(&output)), (0, gallery().len(), String::new()), "{lines:?}");
    assert!(lines.iter().all(|line| line.starts_with("ok ")), "{lines:?}");
}

#[test]
fn smoke_verify_tells_each_broken_claim_in_a_line() {
    let text = r#"{"version": 1, "protocol": "raft", "claims": ["clean", {"violated": "anything"}, {"role": "leader", "by": 0}]}"#;
    let path = file("broken.json", text);
    let (id, _) = first();
    let output = ran(&["verify", &path, id]);
    let text = out(&output);
    let lines: Vec<&str> = text.lines().collect();
    assert_eq!((code(&output), lines.len()), (1, 3), "{text}");
    assert_eq!(
        lines[0],
        format!("broken {path}:1: a property is violated: at least once. — it did not happen")
    );
    assert!(lines[1].contains("a node becomes “leader”: at least once by 0 ms."), "{text}");
    assert!(lines[2].starts_with(&format!("ok {id}: ")), "{text}");
    let output = ran(&["verify", &path, "--lang", "zh"]);
    assert!(out(&output).starts_with("不成立 "), "{}", out(&output));
}

#[test]
fn smoke_a_class_is_graded_in_a_line_a_person() {
    let lesson = &Scenario { id: String::new(), ..crate::support::session::tour_with_goals() };
    let id = &file("three-goals.json", &quorate::scenario::to_json(lesson));
    let links: Vec<String> =
        lesson.goals().map(|(_, goal)| to_link(&lesson.solved(goal).expect("a scenario"), None)).collect();
    let base = "https://example.org/quorate/";
    let other = to_link(&Scenario { seed: 99, ..lesson.clone() }, None);
    let class = format!(
        "name,link\n# Monday's group\n\"Doe, \"\"Jo\"\"\",{base}{},{}\nAnna,hello\n\n{}\nBo\t{other}\n",
        links[0],
        links[1],
        to_link(lesson, None)
    );
    let class = file("class.csv", &class);
    let graded = ran(&["grade", id, &class]);
    assert_eq!((out(&graded).as_str(), code(&graded)), ("✓✓· Doe, \"Jo\"\n??? Anna\n··· 6\n??? Bo\n", 2));
    let said = err(&graded);
    assert!(said.contains("class.csv:4: Anna: “hello” is not a link to a scenario.\n"), "{said}");
    let another = "class.csv:7: Bo: this submission does not count for any goal in the lesson, because `seed` was changed.\n";
    assert!(said.ends_with(another), "{said}");
    let table = ran(&["grade", id, &class, "--csv"]);
    assert_eq!(out(&table), "\"Doe, \"\"Jo\"\"\",1,1,0\n\"Anna\",,,\n\"6\",0,0,0\n\"Bo\",,,\n");
    std::fs::write(&class, [0xff, 0xfe, 0, 0]).expect("a file");
    let refused = ran(&["grade", id, &class]);
    let told = format!(
        "quorate: {class}: this file is UTF-32. Save it as UTF-8 plain text, or as CSV if it is a table.\n"
    );
    assert_eq!((code(&refused), err(&refused)), (2, told));
}

#[test]
fn smoke_a_bad_document_is_told_in_one_line_and_the_others_are_still_verified() {
    let path = file(
        "bad.json",
        r#"{"version": 1, "protocol": "raft", "faults": [{"crash": "S1", "from": 9, "until": 9}]}"#,
    );
    let (id, _) = first();
    let output = ran(&["verify", &path, id]);
    assert_eq!(code(&output), 2);
    assert!(out(&output).ends_with(&format!("; could not check {path}\n")), "{}", out(&output));
    assert_eq!(
        err(&output),
        format!("quorate: {path}:1:83: `faults[0].until` must be a time after `from` (9 ms), but got 9.\n")
    );
    assert!(out(&output).starts_with(&format!("ok {id}: ")));
    let output = ran(&["verify", &path, "--lang", "zh"]);
    assert_eq!(
        err(&output),
        format!("quorate: {path}:1:83: `faults[0].until` 应为晚于 `from`（9 ms）的时间，而不是 9。\n")
    );
}

#[test]
fn a_source_that_is_not_there_is_told() {
    for (source, told) in [
        ("nowhere.json", "quorate: nowhere.json: no such file or gallery scenario; run `quorate list`"),
        (
            "raft/leader-crsh",
            "quorate: raft/leader-crsh: no such file or gallery scenario; similar names: raft/leader-crash, ",
        ),
        ("https://example.org/", "quorate: https://example.org/: no such file"),
        ("https://example.org/#top", "quorate: link: the URL does not contain a scenario."),
        ("#s=1.zzz", "quorate: link: The link is cut off or damaged."),
        (env!("CARGO_MANIFEST_DIR"), concat!("quorate: ", env!("CARGO_MANIFEST_DIR"))),
    ] {
        let output = ran(&["run", source]);
        assert_eq!((code(&output), out(&output)), (2, String::new()), "{source}");
        assert!(err(&output).starts_with(told) && err(&output).lines().count() == 1, "{}", err(&output));
    }
    let output = fed(&["run", "-"], &[0x1f, 0x8b]);
    assert_eq!(
        (code(&output), err(&output).as_str()),
        (
            2,
            "quorate: standard input: this file is a gzip archive. Save it as UTF-8 plain text, or as CSV if it is a table.\n"
        )
    );
    let output = fed(&["run", "-"], " ".repeat(300 << 10).as_bytes());
    assert!(err(&output).contains("must be at most 256 KB of JSON"), "{}", err(&output));
}

#[test]
fn smoke_quorum_answers_every_good_line_and_tells_every_bad_one() {
    let input = concat!(
        r#"{"threshold": {"n": 5, "r": 3, "w": 3}}"#,
        "\n\n",
        r#"{"id": "w", "spec": {"weighted": {"votes": [2, 1, 1], "r": 2, "w": 3}}, "nodes": ["a", "b", "c"]}"#,
        "\n",
        r#"{"threshold": {"n": 0, "r": 1, "w": 1}}"#,
        "\n",
        "{\n",
        r#"{"threshold": {"n": 3, "r": 1, "w": 3}}"#,
    );
    let output = fed(&["quorum"], input.as_bytes());
    let text = out(&output);
    let rows: Vec<&str> = input.lines().collect();
    let expected: Vec<String> = [rows[0], rows[2], rows[5]]
        .iter()
        .map(|row| quorate::ask::quorum(row).expect("a row").to_string())
        .collect();
    assert_eq!(text.lines().collect::<Vec<_>>(), expected);
    assert_eq!(code(&output), 2);
    let told = err(&output);
    let told: Vec<&str> = told.lines().collect();
    assert_eq!(
        told[0],
        "quorate: standard input:4: threshold.n: expected a whole number from 1 to 1000, found 0."
    );
    assert!(
        told.len() == 2 && told[1].starts_with("quorate: standard input:5: line: expected a JSON object"),
        "{told:?}"
    );

    let path = file("rows.jsonl", rows[0]);
    let output = ran(&["quorum", "nowhere.jsonl", &path]);
    assert_eq!((code(&output), out(&output)), (2, expected[0].clone() + "\n"));
    let output = ran(&["quorum", &path]);
    assert_eq!((code(&output), err(&output)), (0, String::new()));
}

#[test]
fn smoke_a_link_and_its_document_turn_into_each_other() {
    let (id, scenario) = first();
    let output = ran(&["link", id, "--at", "120", "--base", "https://example.org/q/#old"]);
    assert_eq!(out(&output), format!("https://example.org/q/#scenario={id}&t=120\n"));
    let changed = Scenario { seed: 12, ..scenario.clone() };
    let path = file("changed.json", &to_json(&changed));
    let link = out(&ran(&["link", &path]));
    assert_eq!(link.trim_end(), to_link(&changed, None));
    let document = out(&ran(&["unlink", &format!("https://example.org/q/?lang=zh{}", link.trim_end())]));
    assert_eq!(document, to_json_pretty(&changed));
    assert_eq!(from_json(&document).expect("a document"), changed);
}

#[test]
fn smoke_schema_prints_the_published_one() {
    assert_eq!(out(&ran(&["schema"])), include_str!("../../www/scenario.schema.json"));
}

#[test]
fn help_has_exit_codes_and_examples() {
    let output = ran(&["--help"]);
    let text = out(&output);
    assert!(code(&output) == 0 && text.contains("Exit codes:") && text.contains("quorate verify"), "{text}");
    assert_eq!(code(&ran(&["dance"])), 2);
}

#[test]
fn a_reader_that_has_seen_enough_ends_the_run_in_peace() {
    let (id, _) = first();
    let mut command = quorate(&["run", id, "--until", "60000"]);
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the command runs");
    let mut some = [0; 64];
    child.stdout.take().expect("an output").read_exact(&mut some).expect("a line");
    let output = child.wait_with_output().expect("the command ends");
    assert_eq!((code(&output), err(&output)), (0, String::new()));
}

#[test]
fn a_reader_that_has_seen_enough_does_not_hide_a_broken_claim() {
    let (_, scenario) = first();
    let impossible = r#"{ "decided": "anywhere", "at_least": 1000000 }"#;
    let text = to_json(&Scenario { claims: Vec::new(), ..scenario.clone() });
    let text = text.replacen('{', &format!("{{ \"claims\": [{impossible}],"), 1);
    let path = file("impossible.json", &text);
    let mut command = quorate(&["verify", &path, &path]);
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the command runs");
    drop(child.stdout.take());
    let output = child.wait_with_output().expect("the command ends");
    assert_eq!((code(&output), err(&output)), (1, String::new()));
}

#[test]
fn a_file_is_read_whatever_its_name() {
    let (_, scenario) = first();
    let path = file("draft #2.json", &to_json(scenario));
    let output = ran(&["run", &path]);
    assert_eq!((code(&output), out(&output)), (0, trace(scenario)));
}

#[cfg(target_os = "linux")]
#[test]
fn output_that_cannot_be_written_is_told() {
    let full = fs::OpenOptions::new().write(true).open("/dev/full").expect("the full device");
    let output = quorate(&["schema"]).stdout(full).output().expect("the command runs");
    assert_eq!(code(&output), 3);
    assert!(err(&output).starts_with("quorate: "), "{}", err(&output));
}

#[test]
fn smoke_check_tells_linearizable_histories_from_others() {
    let log = |lines: &[&str]| {
        lines
            .iter()
            .map(|line| format!("INFO  jepsen.util - {}\n", line.replace(' ', "\t")))
            .collect::<String>()
    };
    let fine = log(&["0 :invoke :write 4", "0 :ok :write 4", "1 :invoke :read nil", "1 :ok :read 4"]);
    let stale = log(&["0 :invoke :write 4", "0 :ok :write 4", "1 :invoke :read nil", "1 :ok :read nil"]);
    let (fine, stale, none) =
        (file("fine.log", &fine), file("stale.log", &stale), file("none.log", "a diary\n"));

    let output = ran(&["check", &fine]);
    let answer: Value = serde_json::from_str(&out(&output)).expect("JSON");
    assert_eq!(code(&output), 0, "{}", err(&output));
    assert_eq!((&answer["verdict"], &answer["format"]), (&"linearizable".into(), &"etcd".into()));
    assert_eq!((&answer["model"], &answer["operations"]), (&"cas-register".into(), &2.into()));
    assert!(answer["configurations"].as_u64().is_some() && answer["ms"].as_f64().is_some(), "{answer}");

    // One line per file; an invalid file is reported and skipped.
    let output = ran(&["check", &stale, &none, &fine]);
    let answers: Vec<Value> =
        out(&output).lines().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    assert_eq!((code(&output), answers.len()), (2, 2));
    assert!(err(&output).contains("none.log: Line 1: expected a history"), "{}", err(&output));
    assert_eq!(answers[0]["verdict"], "not linearizable");
    assert_eq!(answers[0]["unordered"].as_array().map(Vec::len), Some(2));
    assert_eq!(
        answers[0]["sentence"],
        "P1 read nil (lines 3–4). No order of the operations explains this result, given that P0 wrote 4 (lines 1–2)."
    );
    // The exhausted limit is named. This needs a history whose operations overlap in too many ways.
    let events = ["invoke", "ok"].into_iter().flat_map(|kind| (0..50).map(move |n| (kind, n)));
    let swaps = events.map(|(kind, n)| {
        let (expect, value) = (n % 4, n / 4 % 4);
        format!(r#"{{"process": {n}, "type": "{kind}", "f": "cas", "value": [{expect}, {value}]}}"#) + "\n"
    });
    let swaps = "{\"model\": \"cas-register\", \"initial\": 0}\n".to_owned() + &swaps.collect::<String>();
    let swaps = file("swaps.jsonl", &swaps);
    for flag in ["--budget", "--memory"] {
        let output = ran(&["check", &swaps, flag, "0"]);
        assert_eq!(code(&output), 2);
        assert!(err(&output).contains(&format!("Use {flag} to raise the limit")), "{}", err(&output));
    }
    let output = ran(&["--lang", "zh", "check", &stale]);
    assert_eq!(code(&output), 1);
    assert!(out(&output).contains("没有任何操作顺序能解释"), "{}", out(&output));

    let edn =
        "{:process 0, :type :invoke, :f :cas, :value [0 1]} {:process 0, :type :ok, :f :cas, :value [0 1]}";
    let args = ["check", "-", "--format", "knossos", "--model", "cas-register", "--initial", "0"];
    let output = fed(&args, edn.as_bytes());
    assert_eq!(code(&output), 0, "{}", err(&output));
    let output = fed(&args[..6], edn.as_bytes());
    assert_eq!(code(&output), 1, "{}", err(&output));
    assert!(
        out(&output).contains("With an initial value of 0 (--initial 0), the history would be linearizable.")
    );
    assert_eq!(code(&fed(&["check", "-", "--format", "jsonl"], edn.as_bytes())), 2);
    // The wildcard hides the lost write, and leaves no reply that tests anything.
    let output = ran(&["check", &stale, "--nil-reads", "any"]);
    assert!(code(&output) == 2 && out(&output).contains(r#""judgement":"no-verdict""#), "{}", out(&output));
    let output = ran(&["check", &fine, "--model", "tree"]);
    assert!(
        code(&output) == 2 && err(&output).contains("expected one of register, cas-register"),
        "{}",
        err(&output)
    );
}

fn explored(args: &[&str]) -> (i32, Value) {
    let output = ran(&[&["explore"], args].concat());
    let text = out(&output);
    (
        code(&output),
        serde_json::from_str(&text).unwrap_or_else(|error| panic!("{error}: {text}{}", err(&output))),
    )
}

#[test]
fn smoke_explore_counts_and_shows_the_shortest_violation() {
    let (code, told) = explored(&["paxos", "--constants", "acceptors=3,values=2,ballots=2"]);
    assert_eq!((code, &told["result"]), (0, &"complete".into()));
    assert_eq!(
        (&told["distinct"], &told["generated"], &told["depth"]),
        (&3_921.into(), &23_563.into(), &17.into())
    );
    assert!(told["states_per_second"].as_f64().is_some_and(|rate| rate > 0.0));

    let pairs = ["paxos", "--constants", "acceptors=4", "--quorums", "{{a1,a2},{a3,a4}}"];
    let (code, told) = explored(&pairs);
    assert_eq!((code, &told["result"]), (1, &"violated".into()));
    assert_eq!(told["violation"]["property"], "one-value");
    assert_eq!(told["violation"]["steps"], 12);
    assert_eq!(told["violation"]["run"].as_array().map(Vec::len), Some(13));

    let (code, told) = explored(&["two-phase", "--constants", "rms=3", "--symmetry"]);
    assert_eq!((code, &told["distinct"]), (0, &80.into()));

    let (code, told) = explored(&["paxos-commit", "--memory", "2", "--lang", "zh"]);
    assert_eq!((code, &told["result"]), (2, &"out-of-memory".into()));
    assert!(told["message"].as_str().is_some_and(|text| text.contains("内存")));
}

#[test]
fn explore_says_what_bounds_leave_out() {
    let bounds = ["--timeouts", "1", "--requests", "0", "--in-flight", "1"];
    let (code, told) = explored(&[&["raft/first-election"][..], &bounds].concat());
    assert_eq!((code, &told["result"]), (2, &"bounded".into()));
    assert_eq!((&told["distinct"], told["outside"].as_u64().is_some_and(|n| n > 0)), (&1.into(), true));
    let properties = told["properties"].as_array().expect("properties");
    assert!(!properties.is_empty() && properties.iter().all(|one| one["holds"].is_null()), "{told}");
    assert!(told["message"].as_str().is_some_and(|text| text.contains("skipped successor states")), "{told}");
    let roomy = ["--timeouts", "1", "--requests", "0", "--in-flight", "64"];
    let (_, told) = explored(&[&["raft/first-election"][..], &roomy].concat());
    assert_eq!((&told["result"], &told["outside"]), (&"complete".into(), &0.into()));
    assert!(told["properties"][0]["holds"].as_bool() == Some(true), "{told}");
}

#[test]
fn explore_opens_what_a_protocol_breaks() {
    let (code, told) = explored(&["vote/counts-heads", "--timeouts", "0", "--requests", "1"]);
    assert_eq!(code, 1, "{told}");
    let document = told["scenario"].to_string();
    let scenario = from_json(&document).expect("a scenario");
    assert!(told["link"].as_str().is_some_and(|link| link.starts_with("#s=")));
    let file = file("found.json", &document);
    assert_eq!(self::code(&ran(&["verify", &file])), 0, "its claim holds: {:?}", scenario.claims);
}

#[test]
fn explore_refuses_in_a_sentence() {
    for (args, sentence) in [
        (
            vec!["paxos", "--constants", "acceptors=0"],
            "acceptors must be a whole number from 1 to 7, not `0`.",
        ),
        (
            vec!["paxos", "--constants", "clowns=2"],
            "Unknown constant `clowns`. Available constants: acceptors, values, ballots, quorums, weights.",
        ),
        (
            vec!["paxos", "--quorums", "a1,a2"],
            "A quorum system must have the form {{a1,a2},{a1,a3}}, with acceptors from a1 to a3, not `a1,a2`.",
        ),
        (
            vec!["paxos", "--constants", "quorums=9"],
            "No quorum exists, because the threshold is higher than the total weight of all acceptors.",
        ),
        (
            vec!["paxos", "--symmetry", "--constants", "acceptors=7,values=2"],
            "Symmetry reduction would need 10080 permutations per state, but the limit is 5040. Use smaller constants or turn symmetry off.",
        ),
        (
            vec!["synod", "--symmetry"],
            "This model has no interchangeable nodes or values. Turn symmetry off to explore it.",
        ),
        (vec!["two-phase", "--quorums", "{{a1}}"], "Unknown constant `quorums`. Available constants: rms."),
    ] {
        let output = ran(&[&["explore"], &args[..]].concat());
        assert_eq!((code(&output), out(&output).as_str()), (2, ""), "{args:?}");
        assert_eq!(err(&output), format!("quorate: {sentence}\n"));
    }
    let output = ran(&["explore", "no-such-thing"]);
    assert_eq!(code(&output), 2);
    assert!(
        err(&output).contains("no such file") && err(&output).contains("Available models: two-phase"),
        "{}",
        err(&output)
    );
    let help = out(&ran(&["explore", "--help"]));
    for model in quorate::explore::MODELS {
        assert!(help.contains(model.id), "{} is in the help", model.id);
    }
}

#[test]
fn smoke_a_recording_is_read_as_it_is_and_refused_otherwise() {
    let etcd = include_bytes!("../../examples/etcd/leader-killed.jsonl");
    for (args, status, wanted) in [
        (&["check", "-"][..], 0, r#""verdict":"linearizable""#),
        (&["run", "-"], 0, "1381.816 S3 → S2 MsgVote term=3 index=12 #1"),
        (&["tell", "-"], 0, "S3 is now leader (term 3)."),
        (&["render", "-", "--at", "1387", "--show", "both"], 0, ">MsgVote<"),
        (&["run", "-", "--seed", "2"], 2, "--seed: a recording cannot be modified"),
        (&["find", "-"], 2, "a recording cannot be modified"),
        (&["link", "-"], 2, "a recording cannot be modified"),
    ] {
        let output = fed(args, etcd);
        assert_eq!(code(&output), status, "{args:?}");
        assert!((out(&output) + &err(&output)).contains(wanted), "{args:?}");
    }
    let broken = fed(&["check", "-"], &[&etcd[..], b"{}"].concat());
    assert!(code(&broken) == 2 && err(&broken).contains("Line 351: `at` is missing"));
}

#[test]
fn a_wrong_argument_is_quoted_with_its_controls_escaped() {
    let (word, shown) = ("a\u{1b}[2J\r\n\u{202e}", r"a\u001b[2J\u000d\u000a\u202e");
    let option = format!("--{word}");
    for args in [&[word][..], &["run", &option], &["run", "x", "--seed", word], &["list", "--lang", word]] {
        let output = ran(args);
        let errors = err(&output);
        assert!(code(&output) == 2 && errors.contains(shown), "{errors}");
        assert!(!errors.contains(['\u{1b}', '\r', '\u{202e}']), "{errors}");
    }
}

#[test]
fn a_specification_is_named_in_any_letter_case() {
    let output = ran(&["explore", "Paxos", "--constants", "acceptors=1"]);
    let answer: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!((code(&output), answer["model"].as_str()), (0, Some("paxos")));
}

#[test]
fn smoke_survive_reads_several_files_and_gives_no_verdict_while_a_fact_is_unknown() {
    let sentinel = file(
        "survive-sentinel.conf",
        "bind 192.0.2.1\nsentinel monitor cart 192.0.2.1 6379 1\nsentinel known-replica cart 192.0.2.2 6379\n\
         sentinel known-sentinel cart 192.0.2.2 26379 a2\n",
    );
    let unknown = ran(&["survive", &sentinel, "--lose", "redis-2"]);
    assert!(code(&unknown) == 2 && out(&unknown).contains("* Likely, unless"), "{}", out(&unknown));
    for (minimum, exit, verdict) in [(0, 0, "keeps writing"), (1, 1, "accepts no writes")] {
        let redis = file("survive-redis.conf", &format!("port 6379\nmin-replicas-to-write {minimum}\n"));
        let known = ran(&["survive", &sentinel, &redis, "--lose", "redis-2"]);
        assert!(
            code(&known) == exit && out(&known).contains(&format!("redis-2: {verdict}")),
            "{}",
            out(&known)
        );
    }
    let cluster = br#"{"system": "galera", "nodes": [{"name": "a"}, {"name": "b"}], "assumptions": ["unused-for-data:x"]}"#;
    assert_eq!(code(&fed(&["survive", "-", "--stop", "b"], cluster)), 2);
}

#[test]
fn a_sweep_warns_about_seconds_without_a_unit() {
    let scenario = br#"{"version": 1, "protocol": "postgresql-patroni", "duration": 100}"#;
    for (vary, warns) in [("settings.ttl=30,60", true), ("settings.ttl=30s,60s", false)] {
        let swept = fed(&["sweep", "-", "--vary", vary], scenario);
        assert_eq!((code(&swept), err(&swept).contains("in seconds")), (0, warns), "{}", err(&swept));
    }
}

#[test]
fn run_prints_rounds_in_the_order_of_their_start() {
    let output = ran(&["run", "raft/in-both", "--format", "rounds"]);
    let text = String::from_utf8(output.stdout).expect("UTF-8");
    let rounds: Vec<Value> = text.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    assert!(rounds.is_sorted_by_key(|round| round["at"].as_f64()));
    let election = r#""node":"S3","message":"RequestVote","result":"won","votes":3,"needed":3,"answers":{"S1":"down","S2":"late","S3":"yes","S4":"yes","S5":"yes"}"#;
    assert!(text.contains(election), "{text}");
}

#[test]
fn list_reports_an_absent_protocol_apart_from_its_table() {
    let output = ran(&["list", "EPaxos"]);
    assert_eq!(code(&output), 0);
    assert!(err(&output).contains("does not simulate EPaxos"), "{}", err(&output));
    assert!(output.stdout.starts_with(b"caspaxos/without-a-log "));
}

#[test]
fn decreasing_terms_are_refused_in_raft_and_run_in_multi_paxos() {
    for (protocol, exit) in [("raft", 2), ("multi-paxos", 0)] {
        let document = format!(r#"{{"version": 1, "protocol": "{protocol}", "logs": {{"S1": [3, 2, 2]}}}}"#);
        for command in ["run", "verify"] {
            let output = fed(&[command, "-"], document.as_bytes());
            assert_eq!(code(&output), exit, "{command} {protocol}: {}", err(&output));
        }
    }
}

#[test]
fn survive_accepts_and_lists_addresses_but_does_not_save_them() {
    let ensemble = b"server.1=10.1.0.1:2888:3888\nserver.2=10.1.0.2:2888:3888\nserver.3=oak.corp:2888:3888\n";
    let survive = |args: &[&str]| fed(&[&["survive", "-"], args].concat(), ensemble);
    let lost = survive(&["--lose", "10.1.0.2", "--stop", "oak.corp"]);
    assert_eq!(lost, survive(&["--lose", "server.2", "--stop", "oak"]));
    assert!(out(&lost).contains("Addresses: 10.1.0.1 = server.1;") && !out(&lost).contains("corp"));
    assert_eq!(code(&survive(&["--site", "east=10.1.0.1,oak.corp", "--lose", "east"])), 1);
    assert!(err(&survive(&["--lose", "10.1.0.9"])).contains("10.1.0.2 = server.2"));
    for args in [["--cluster", "--site", "east=10.1.0.1"], ["--run", "--lose", "10.1.0.1"]] {
        let saved = survive(&args);
        assert!(code(&saved) == 0 && !out(&saved).contains("10.1.0"), "{args:?}");
    }
}

#[test]
fn options_accept_times_with_units() {
    let link = |at| ran(&["link", "raft/first-election", "--at", at]);
    assert_eq!((code(&link("0m0.2s")), link("0m0.2s")), (0, link("200")));
    assert!(err(&link("soon")).contains("such as 1m30s"));
}
