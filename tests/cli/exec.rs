//! `quorate exec`, with real processes.
//!
//! No outcome depends on the speed of the machine: clients make a fixed number of requests, and wait a minute for each.
#![cfg(all(feature = "cli", unix))]
#![allow(clippy::unwrap_used, reason = "a helper that panics fails its test")]

use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::thread::sleep;
use std::time::Duration;

/// Answers `init` in the shell. `answer FIELDS` replies to the request in `$line`; all nodes but n1 then idle.
const HANDSHAKE: &str = r#"
say() { printf '{"src":"n1","dest":"%s","body":{%s}}\n' "$1" "$2"; }
answer() { id=${line#*msg_id\":}; say c1 "\"in_reply_to\":${id%%[!0-9]*},$1"; }
read -r line; say c0 '"type":"init_ok","in_reply_to":1'
case $line in *'"node_id":"n1"'*) ;; *) exec cat >/dev/null;; esac
"#;

/// The reason why a run has no verdict if its clients only write.
const UNTESTED: &str = "No reply shows a written value";

/// A folder with a scenario, in which the command runs.
struct Folder(PathBuf);

struct Ended {
    code: i32,
    answer: Value,
    errors: String,
}

impl Folder {
    fn new(name: &str, mut scenario: Value) -> Self {
        let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("exec").join(name);
        let _ = fs::remove_dir_all(&path);
        fs::create_dir_all(&path).unwrap();
        let usual = json!({"version": 1, "protocol": "raft", "nodes": 2, "duration": 300_000, "clients": write_then_read(1)});
        for (field, value) in usual.as_object().unwrap() {
            scenario.as_object_mut().unwrap().entry(field).or_insert(value.clone());
        }
        fs::write(path.join("s.json"), scenario.to_string()).unwrap();
        Self(path)
    }

    fn command(&self, args: &[&str]) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_quorate"));
        command.args(args).current_dir(&self.0).env("TMPDIR", &self.0).stdin(Stdio::null());
        command
    }

    fn run(&self, args: &[&str]) -> Ended {
        let output = self.command(args).output().unwrap();
        let answer = serde_json::from_slice(&output.stdout).unwrap_or_default();
        Ended {
            code: output.status.code().unwrap(),
            answer,
            errors: String::from_utf8(output.stderr).unwrap(),
        }
    }

    fn exec(&self, program: &[&str]) -> Ended {
        self.run(&[&["exec", "s.json", "--timeout", "120000", "--logs", ".", "--"], program].concat())
    }

    fn example(&self, file: &str) -> Ended {
        let path = format!("{}/examples/maelstrom/{file}", env!("CARGO_MANIFEST_DIR"));
        self.exec(&[if file.ends_with(".py") { "python3" } else { "node" }, &path])
    }

    fn shell(&self, script: &str) -> Ended {
        self.exec(&["sh", "-c", &format!("{HANDSHAKE}{script}")])
    }

    fn read(&self, file: &str) -> String {
        fs::read_to_string(self.0.join(file)).unwrap_or_default()
    }

    /// The events of the recording, which must play.
    fn events(&self) -> Vec<Value> {
        self.run(&["run", "quorate-exec.jsonl", "--digest"]).is(0, "");
        self.read("quorate-exec.jsonl")
            .lines()
            .skip(1)
            .map(|line| serde_json::from_str(line).unwrap())
            .collect()
    }

    fn types(&self) -> String {
        self.events().iter().map(|event| event["type"].as_str().unwrap()).collect::<Vec<_>>().join(" ")
    }
}

impl Ended {
    #[track_caller]
    fn is(&self, code: i32, words: &str) -> &Self {
        assert!(
            self.code == code && self.errors.contains(words),
            "{}: {}{}",
            self.code,
            self.errors,
            self.answer
        );
        self
    }

    #[track_caller]
    fn is_untested(&self) -> &Self {
        let sentence = self.is(2, "").answer["sentence"].as_str().unwrap_or_default();
        assert!(sentence.starts_with(UNTESTED), "{}{}", self.errors, self.answer);
        self
    }
}

fn client(target: &str, reads: u8, limit: u32) -> Value {
    json!({"target": target, "local": true, "reads": reads, "limit": limit, "in_turn": true, "think": 0, "retry": 60_000})
}

fn write_then_read(times: u32) -> Value {
    json!([client("S1", 0, times), client("S2", 100, times)])
}

fn assert_passes_and_check_agrees(file: &str) {
    let mut clients = write_then_read(8);
    clients[0]["cas"] = 50.into();
    let folder = Folder::new(file, json!({"clients": clients, "network": {"duplicates": 0.3}}));
    let ended = folder.example(file);
    ended.is(0, "not exactly reproducible");
    assert_eq!(ended.answer["verdict"], "linearizable");
    assert_eq!(folder.types().matches("invoke").count(), 16);
    folder.run(&["check", "quorate-exec.jsonl"]).is(0, "");
}

#[test]
fn smoke_a_correct_node_in_javascript_passes() {
    assert_passes_and_check_agrees("caspaxos.mjs");
}

#[test]
fn a_correct_node_in_python_passes() {
    assert_passes_and_check_agrees("primary.py");
}

#[test]
fn wrong_nodes_fail_under_each_fault_of_the_network() {
    for (file, mut scenario, fate) in [
        ("stale_reads.py", json!({"faults": [{"partition": [["S1"], ["S2"]], "from": 0}]}), "lost"),
        ("stale_reads.py", json!({"network": {"loss": 1}}), "lost"),
        ("gossip.mjs", json!({"network": {"delay": 60_000}}), "arrives"),
    ] {
        scenario["clients"] = write_then_read(2);
        let folder = Folder::new("wrong", scenario);
        let (ended, checked) = (folder.example(file), folder.run(&["check", "quorate-exec.jsonl"]));
        assert_eq!(ended.is(1, "").answer["sentence"], checked.is(1, "").answer["sentence"]);
        assert!(folder.events().iter().any(|event| event[fate].is_number()));
    }
}

#[test]
fn a_restart_keeps_the_disk_unless_there_is_amnesia() {
    let faults = json!([{"crash": "S1", "from": 0, "until": 20}, {"crash": "S2", "amnesia": true, "from": 0, "until": 20}]);
    let folder = Folder::new("crash", json!({"faults": faults, "clients": [{"limit": 0}]}));
    let script =
        format!(r#"ls "$QUORATE_DATA" >> found; : > "$QUORATE_DATA/${{QUORATE_DATA##*/}}"{HANDSHAKE} cat"#);
    folder.exec(&["sh", "-c", &script]).is(2, "No operation succeeded");
    assert_eq!((folder.read("found"), folder.types()), ("n1\n".into(), "crash crash restart restart".into()));
}

#[test]
fn a_message_within_a_site_is_not_delayed_like_one_between_cities() {
    let scenario = json!({
        "nodes": 4, "sites": {"east": ["S1", "S2"], "west": ["S3"]}, "clients": [client("S1", 0, 1)],
        "latencies": [{"between": ["east", "west"], "delay": 40}],
        // The run ends while they are under way, so the recording has the delays as they were drawn.
        "faults": [{"slow": {"by": 60_000}, "from": 0}],
    });
    let folder = Folder::new("sites", scenario);
    let script = r#"read -r line; for n in n2 n3 n4; do say $n ''; done; answer '"type":"write_ok"'; cat"#;
    folder.shell(script).is_untested();
    let delay_us =
        |event: &Value| Some((event["arrives"].as_f64()? - event["at"].as_f64()? - 60_000.0) * 1e3);
    let delays: Vec<f64> = folder.events().iter().filter_map(delay_us).map(f64::round).collect();
    assert!(matches!(delays[..], [200.0..=600.0, 40_000.0, 8_000.0..=14_000.0]), "{delays:?}");
}

/// Runs nodes that note each start in the file `lives` with the contents of their folder, and do `on_term` at SIGTERM.
/// n1 has a fault for each item, a crash unless it is a pause. Returns its folder, and what the command has said.
fn stopped(name: &str, mut faults: Value, on_term: &str, warm_up: &str) -> (Folder, String) {
    for fault in faults.as_array_mut().unwrap().iter_mut().filter(|fault| fault.get("pause").is_none()) {
        fault["crash"] = "S1".into();
    }
    let folder = Folder::new(name, json!({"faults": faults, "clients": [{"limit": 0}]}));
    let script = format!(
        r#"case $QUORATE_DATA in */n1) echo start $(ls "$QUORATE_DATA") >> lives;; esac
        on_term() {{ echo term >> lives; {on_term}; }}; trap on_term TERM{HANDSHAKE}
        while :; do sleep 0.1; done"#
    );
    let options = ["exec", "s.json", "--timeout", "120000", "--warm-up", warm_up, "--", "sh", "-c", &script];
    let errors = folder.run(&options).is(2, "No operation succeeded").errors.clone();
    (folder, errors)
}

#[test]
fn a_clean_stop_lets_a_node_finish_before_it_restarts() {
    let farewell = r#": > "$QUORATE_DATA/saved"; say n2 '"type":"bye"'; printf '{"cut'; exit 1"#;
    for (amnesia, warm_up, lives) in
        [(false, "0", "start\nterm\nstart saved\n"), (true, "30", "start\nterm\nstart\n")]
    {
        let faults = json!([{"from": 0, "until": 0.001, "clean": true, "amnesia": amnesia}]);
        let (folder, errors) = stopped("clean", faults, farewell, warm_up);
        assert_eq!((folder.read("lives"), folder.types()), (lives.into(), "send crash restart".into()));
        assert!(!errors.contains("SIGTERM"), "{errors}");
    }
}

#[test]
fn a_node_that_ignores_a_clean_stop_gets_one_signal_and_is_killed() {
    let faults =
        json!([{"from": 0, "clean": true}, {"from": 200, "clean": true}, {"pause": "S1", "from": 1}]);
    let (folder, errors) = stopped("stubborn", faults, ":", "0");
    assert_eq!((folder.read("lives"), folder.types()), ("start\nterm\n".into(), "crash".into()));
    assert!(errors.contains("n1 was killed because it did not exit within 5 s of SIGTERM"), "{errors}");
}

#[test]
fn a_plain_crash_and_a_pause_leave_no_time_for_a_clean_stop() {
    let (folder, _) = stopped("plain", json!([{"from": 0}]), "exit", "0");
    assert_eq!(folder.read("lives"), "start\n");
    let faults = json!([{"pause": "S1", "from": 0}, {"from": 1, "clean": true}]);
    let (folder, errors) = stopped("paused", faults, "exit", "0");
    assert_eq!((folder.read("lives"), folder.types()), ("start\n".into(), "pause crash".into()));
    let (_, later) = stopped("cut-short", json!([{"from": 0, "clean": true}, {"from": 1}]), ":", "0");
    assert!(!errors.contains("SIGTERM") && !later.contains("SIGTERM"), "{errors}{later}");
}

#[test]
fn a_clean_stop_waits_for_the_program_behind_a_wrapper() {
    let faults = json!([{"crash": "S1", "from": 0, "clean": true}]);
    let folder = Folder::new("wrapper", json!({"faults": faults, "clients": [{"limit": 0}]}));
    let node =
        format!("trap 'sleep 0.3; echo term >> lives; exit' TERM{HANDSHAKE} while :; do sleep 0.1; done");
    folder.exec(&["sh", "-c", r#"sh -c "$0"; exit"#, &node]).is(2, "No operation succeeded");
    assert_eq!(folder.read("lives"), "term\n");
}

#[test]
fn what_cannot_be_applied_is_refused() {
    let fields = json!({
        "title": "Lies", "liars": [{"twin": "S2"}], "lies": [{"answers": "S2"}], "flaws": ["local-reads"], "seed": 2,
        "start": 5, "network": {"delays": {"AppendEntries": 3}}, "disk": 5, "clients": [{"limit": 0, "asks": "lock"}],
    });
    for (scenario, names) in [
        (fields, "`asks`, `disk`, `flaws`, `liars`, `lies`, `network.delays`"),
        (json!({"faults": [{"jump": {"by": 5}, "from": 0}]}), "`jump`"),
        (json!({"faults": [{"disk_stall": "S1", "from": 0}]}), "`disk_stall`"),
        (json!({"faults": [{"crash": "S1", "power_cut": true, "from": 0}]}), "`power_cut`"),
        (json!({"claims": [{"violated": "linearizable", "at_most": 0}]}), "`claims`"),
    ] {
        Folder::new("unapplied", scenario).shell("cat").is(2, &format!("the scenario uses {names}, which"));
    }
    let folder = Folder::new("uninjected", json!({"faults": [{"crash": "S1", "from": 2_000}]}));
    for (options, cause) in [
        ("s.json --time-limit 2", "the `crash` fault at 2000 ms would not be injected"),
        ("--nodes 1 --nemesis partition", "cannot be partitioned"),
        ("--nemesis partition --nemesis-interval 0.01 --time-limit 600", "would exceed the limit"),
        ("--nemesis-interval 1", "requires --nemesis"),
        ("--concurrency 20n", "asks for 60 clients"),
        ("raft/first-election", "cannot start ./missing"),
    ] {
        folder.run(&Vec::from_iter(format!("exec {options} -- ./missing").split(' '))).is(2, cause);
    }
}

#[test]
fn a_run_in_which_no_write_is_read_has_no_verdict() {
    let mut other_key = client("S2", 100, 2);
    other_key["key"] = "y".into();
    let writer = client("S1", 0, 2);
    for clients in
        [json!([writer, client("S2", 0, 2)]), json!([client("S1", 100, 2)]), json!([writer, other_key])]
    {
        let ended =
            Folder::new("unread", json!({"clients": clients})).exec(&["python3", "-c", &python("pass")]);
        assert_eq!(ended.is_untested().answer["judgement"], "no-verdict");
    }
}

#[test]
fn an_earlier_recording_is_replaced_only_if_it_is_named() {
    let (folder, node) = (Folder::new("earlier", json!({})), python("pass"));
    let run = |note| {
        let ended = folder.exec(&["python3", "-c", &node]);
        assert!(!ended.is(1, note).errors.contains("inconclusive"), "{}", ended.errors);
        folder.read("quorate-exec.jsonl")
    };
    let recordings = [run(""), run("kept as quorate-exec.1.jsonl"), run("kept as quorate-exec.2.jsonl")];
    let names = ["quorate-exec.1.jsonl", "quorate-exec.2.jsonl", "quorate-exec.jsonl"];
    assert_eq!(names.map(|name| folder.read(name)), recordings);
    let options = ["exec", "s.json", "-o", names[2], "--timeout", "120000", "--", "python3", "-c", &node];
    folder.run(&options).is(1, "");
    assert!(folder.read(names[2]) != recordings[2] && !folder.0.join("quorate-exec.3.jsonl").exists());
}

#[test]
fn a_paused_node_answers_when_it_resumes() {
    let faults = json!([{"pause": "S1", "from": 0, "until": 400}]);
    let folder = Folder::new("pause", json!({"faults": faults, "clients": [client("S1", 0, 1)]}));
    let ended = folder.shell(r#"read -r line; answer '"type":"write_ok"'; cat"#);
    ended.is_untested();
    assert_eq!(folder.types().replace(" invoke", ""), "pause resume ok");
}

#[test]
fn errors_keep_their_meaning_and_are_no_pass() {
    let folder = Folder::new("errors", json!({"clients": [client("S1", 0, 5)]}));
    let ended = folder.shell(
        r#"for code in 0 11 13 14 1000; do read -r line; answer '"type":"error","code":'$code; done; cat"#,
    );
    assert_eq!(ended.is(2, "No operation succeeded").answer["verdict"], "not decided");
    assert_eq!(folder.types().replace("invoke ", ""), "info fail info fail info");
}

#[test]
fn an_error_without_a_code_leaves_the_outcome_unknown() {
    let folder = Folder::new("codeless", json!({"clients": [client("S1", 0, 2)]}));
    let ended =
        folder.shell(r#"for type in error write_ok; do read -r line; answer '"type":"'$type'"'; done; cat"#);
    ended.is(2, "n1 sent an error without an integer");
    assert_eq!(folder.types(), "invoke info invoke ok");
}

/// A node in Python with a store of its own, which logs what it gets. `change` may alter the `answer` to a `body`.
fn python(change: &str) -> String {
    format!(
        r#"
import json, sys
store = dict()
for line in sys.stdin:
    print(line, end="", file=sys.stderr, flush=True)
    message = json.loads(line)
    body = message["body"]
    kind, key = body["type"], body.get("key")
    answer = dict(type=kind + "_ok")
    if kind == "write": store[key] = body["value"]
    if kind == "read": answer["value"] = store.get(key)
    if kind == "cas": answer = dict(type="error", code=11)
    if kind != "init": {change}
    answer["in_reply_to"] = body["msg_id"]
    print(json.dumps(dict(src=message["dest"], dest=message["src"], body=answer)), flush=True)"#
    )
}

#[test]
fn one_node_is_a_cluster_whose_clients_count_for_themselves_and_write_zero() {
    let folder =
        Folder::new("alone", json!({"nodes": 1, "clients": [client("S1", 0, 10), client("S1", 100, 10)]}));
    let ended = folder.exec(&["python3", "-c", &python("pass")]);
    assert_eq!(ended.is(0, "this run had no faults.").answer["faults"], 0);
    let got: Vec<Value> = folder.read("n1.log").lines().map(|line| line.parse().unwrap()).collect();
    let of = |client: &str, field: &str| -> Vec<u64> {
        got.iter()
            .filter(|one| one["src"] == client)
            .map(|one| one["body"][field].as_u64().unwrap())
            .collect()
    };
    assert_eq!([of("c1", "msg_id"), of("c2", "msg_id")], [Vec::from_iter(1..=10), Vec::from_iter(1..=10)]);
    assert_eq!(of("c1", "value").iter().filter(|value| **value == 0).count(), 2);
    assert_eq!(folder.types().matches(" ok").count(), 20);
    folder.run(&["render", "quorate-exec.jsonl", "-o", "one.svg"]).is(0, "");
    let forgets = python(r#"answer["value"] = store.get(key) or None"#);
    folder.exec(&["python3", "-c", &forgets]).is(1, "");
}

#[test]
fn a_node_of_another_workload_is_told_so_and_not_convicted() {
    let folder = Folder::new("workloads", json!({"clients": write_then_read(2)}));
    let other = |read: &str, write: &str| format!(r#"answer = {read} if kind == "read" else {write}"#);
    let [unsupported, crashed] = [10, 13].map(|code| format!(r#"dict(type="error", code={code})"#));
    for (change, reason) in [
        (other(r#"dict(type="read_ok", value=[])"#, &unsupported), "it replies to `read` with a list"),
        (other(r#"dict(type="read_ok", messages=[])"#, &crashed), "it replies to `read` with a list"),
        (other(r#"dict(type="read_ok", value=0)"#, &unsupported), "it replies to `write` with error 10"),
        (other(r#"dict(type="read_ok", value=0)"#, &crashed), "Programs written for other workloads"),
        ("sys.exit(1)".to_owned(), "Programs written for other workloads"),
    ] {
        let ended = folder.exec(&["python3", "-c", &python(&change)]);
        ended.is(2, reason).is(2, "lin-kv");
        assert!(ended.answer["verdict"] == "not decided" && ended.answer["stuck"].is_null());
        assert!(!ended.errors.contains("invalid line") && !ended.errors.contains("leader"));
    }
    // A counter that confirms whatever it is asked cannot be told from a wrong store.
    let counter = python(r#"answer["value"] = 0"#);
    let folder = Folder::new("counter", json!({"clients": [client("S1", 0, 3), write_then_read(2)[1]]}));
    folder.exec(&["python3", "-c", &counter]).is(1, "Programs written for other workloads");
    // A write that is refused and then read is a mistake in lin-kv.
    let folder = Folder::new("refuses", json!({"clients": [client("S1", 0, 2), client("S1", 100, 2)]}));
    folder.exec(&["python3", "-c", &python(&other("answer", &unsupported))]).is(1, "");
}

#[test]
fn node_count_names_from_n0_and_the_verdict_names_the_node() {
    let folder = Folder::new("n0", json!({}));
    let node = python("pass");
    let options = ["exec", "s.json", "--node-count", "2", "--timeout", "120000", "--logs", ".", "--"];
    let ended = folder.run(&[&options[..], &["python3", "-c", &node]].concat());
    assert!(ended.is(1, "").answer["sentence"].as_str().unwrap().ends_with("came from n1."));
    assert!(folder.read("n0.log").contains(r#""node_ids":["n0","n1"]"#));
    assert_eq!(
        Value::from_iter(folder.events().iter().map(|one| one["node"].clone())),
        json!(["n0", "n0", "n1", "n1"])
    );
}

#[test]
fn a_picture_shows_the_real_value_and_a_wrong_one_in_red() {
    let folder = Folder::new("red", json!({}));
    let colour = |found: u32| {
        let lines = [
            json!({"recording": 1, "system": "Toy", "nodes": ["n1", "n2"]}),
            json!({"at": 1, "type": "invoke", "process": 1, "node": "n1", "f": "write", "key": 0, "value": 14}),
            json!({"at": 2, "type": "ok", "process": 1, "f": "write"}),
            json!({"at": 8, "type": "invoke", "process": 2, "node": "n2", "f": "read", "key": 0}),
            json!({"at": 10, "type": "ok", "process": 2, "f": "read", "value": found}),
        ];
        fs::write(folder.0.join("r.jsonl"), lines.map(|line| format!("{line}\n")).concat()).unwrap();
        folder.run(&["render", "r.jsonl", "--at", "10", "-o", "r.svg"]).is(0, "");
        let svg = folder.read("r.svg");
        ["wrote 14 ✓".to_owned(), format!("got {found}")].map(|text| {
            let before = svg.split_once(&format!(">{text}<")).unwrap().0;
            let class = before.rsplit("class=\"").next().unwrap().split('"').next().unwrap();
            svg.split_once(&format!(".{class}{{fill:")).unwrap().1[..7].to_owned()
        })
    };
    let (green, red) = ("#1b7047", "#b93329");
    assert_eq!([colour(14), colour(27)], [[green, green], [green, red]]);
}

#[test]
fn the_node_that_answers_a_forwarded_request_is_recorded() {
    let folder = Folder::new("forwarded", json!({"clients": [client("S1", 0, 1), client("S2", 100, 1)]}));
    let forwards = python(
        r#"message["dest"] == "n1" and (print(json.dumps(dict(message, dest="n2")), flush=True), sys.stdin.read())"#,
    );
    folder.exec(&["python3", "-c", &forwards]).is(0, "try --nemesis partition");
    assert_eq!(folder.events().iter().find(|event| event["type"] == "ok").unwrap()["node"], "n2");
}

#[test]
fn the_nemesis_partitions_and_the_rate_spaces_requests() {
    let folder =
        Folder::new("nemesis", json!({"clients": [client("S1", 0, 1_000), client("S1", 100, 1_000)]}));
    let options =
        "exec s.json --nemesis partition --nemesis-interval 0.2 --time-limit 2 --rate 10 --timeout 120000 --";
    let node = python("pass");
    let ended = folder.run(&Vec::from_iter(options.split(' ').chain(["python3", "-c", &node])));
    let types = folder.types();
    assert!(!ended.is(0, "running 2 nodes for 2 s").errors.contains("no faults"));
    assert_eq!(ended.answer["faults"], types.matches("partition").count());
    assert!(types.matches("heal").count() >= 3 && types.matches("invoke").count() <= 30, "{types}");
}

#[test]
fn clients_read_even_if_the_scenario_has_no_reads() {
    let folder = Folder::new("writers", json!({"clients": [{"target": "S1", "think": 0, "retry": 60_000}]}));
    let ended = folder.shell(r#"while read -r line; do answer '"type":"write_ok"'; done"#);
    ended.is(2, "half of their requests are changed to reads").is(2, "`type` must be");
    assert_eq!(folder.events().last().unwrap()["f"], "read");
}

#[test]
fn without_a_scenario_each_of_three_nodes_has_clients() {
    let folder = Folder::new("usual", json!({}));
    let script = format!("{HANDSHAKE} read -r line");
    folder.run(&["exec", "--timeout", "120000", "--", "sh", "-c", &script]).is(2, "running 3 nodes for 10 s");
    let asked = Value::from_iter(folder.events()[..6].iter().map(|event| event["node"].clone()));
    assert_eq!(asked, json!(["n1", "n2", "n3", "n1", "n2", "n3"]));
}

#[test]
fn a_node_can_pass_requests_to_a_service() {
    let mut mixed = client("S1", 30, 20);
    mixed["cas"] = 30.into();
    let folder = Folder::new("service", json!({"clients": [mixed]}));
    let ended = folder.shell(r#"while read -r line; do echo "${line%%n1*}lin-kv${line#*n1}"; done"#);
    assert_eq!(ended.is(0, "").answer["outcomes"]["unknown"], 0);
}

#[test]
fn any_messages_fit_into_the_recording() {
    let folder = Folder::new("kinds", json!({"clients": [client("S1", 0, 1)], "network": {"delay": 60_000}}));
    let script = r#"read -r line; for n in $(seq 2100); do say n2 '"term":-1,"":1,"type":"{'$n'"'; done
        answer '"type":"write_ok"'; cat"#;
    folder.shell(script).is(2, "1100 messages or faults were omitted");
    assert_eq!(folder.types().matches("send").count(), 1_000);
}

#[test]
fn a_node_that_misbehaves_is_named_with_its_last_lines() {
    let folder = Folder::new("defects", json!({}));
    for (script, sentence, shown) in [
        (r"printf 'hi\033[2J\n'", "n1 printed an invalid line (expected one JSON", r"| hi\u001b[2J"),
        ("say n3 ''", "n1 printed an invalid line (`dest`", "| last words"),
        ("say n0 ''", "there is no node n0; use --node-count", "| last words"),
        ("say c1 ''", "n1 printed an invalid line (`in_reply_to`", "| last words"),
        (r#"answer '"type":"cas_ok"'"#, "n1 printed an invalid line (`type`", "| last words"),
        (r"yes | tr -d '\n'", "n1 printed a line of more than 4 MiB", "yyy…"),
        ("yes ''", "n1 is flooding standard output", "| last words"),
        ("yes again >&2", "n1 is flooding standard error", "| again"),
        ("exit 7", "n1 exited unexpectedly (exit status: 7)", "| last words"),
    ] {
        let ended = folder.shell(&format!("read -r line; echo last words >&2; {script}; cat"));
        assert!(ended.is(2, sentence).is(2, shown).errors.len() < 4_000);
        assert!(folder.read("n1.log").starts_with("last words"));
    }
}

#[test]
fn the_cause_in_a_traceback_is_shown_despite_deep_stacks_and_later_logs() {
    let folder = Folder::new("tracebacks", json!({}));
    for (start, frame, end) in [
        (
            "Traceback (most recent call last):",
            "  File \"a.py\", line 1, in f\n    f()\n",
            "  File \"a.py\", line 7, in get\nNoLeader: 3",
        ),
        (
            "/a.js:7\n  log.at(-1).term\n  ^\nTypeError: no term\n    at get (/a.js:7:3)",
            "    at f (/a.js:1:1)\n",
            "",
        ),
        (
            "panic: assignment to entry in nil map\ngoroutine 6 [running]:\nmain.get()\n\t/a.go:7",
            "main.f()\n\t/a.go:1\n",
            "",
        ),
        (
            "Exception in thread \"main\" java.lang.RuntimeException\n\tat A.run(A.java:3)",
            "\tat A.f(A.java:1)\n",
            "Caused by: java.io.IOException: closed\n\tat A.get(A.java:7)",
        ),
        (
            "thread 'main' panicked at a.rs:7:5:\nindex out of bounds\nstack backtrace:",
            "   1: a::f\n      at ./a.rs:1:1\n",
            "",
        ),
    ] {
        let (frames, logs) = (frame.repeat(1_000), "heartbeat\n".repeat(100));
        fs::write(folder.0.join("trace"), format!("{logs}{start}\n{frames}{end}\n{logs}")).unwrap();
        let ended = folder.shell("read -r line; cat trace >&2; exit 1");
        for line in start.lines().chain(end.lines()).chain(["…"]) {
            ended.is(2, &format!("| {line}\n"));
        }
        assert!(ended.errors.lines().count() < 60, "{}", ended.errors);
    }
}

#[test]
fn every_delivered_message_has_a_unique_id_and_its_original_body() {
    let folder = Folder::new("ids", json!({"nodes": 1, "clients": [client("S1", 0, 1)]}));
    let body = r#"{"z":123456789012345678901234567890,"id":1.10}"#;
    let script = format!(
        r#"echo "$line" > got; read -r line; echo "$line" >> got
        echo '{{"id":0,"src":"n1","dest":"n1","body":{body}}}'; say lin-tso '"type":"ts","msg_id":1'
        head -n 2 >> got; answer '"type":"write_ok"'; cat"#
    );
    folder.shell(&script).is_untested();
    let got = folder.read("got");
    let ids = got.lines().map(|line| line.parse::<Value>().unwrap()["id"].as_u64().unwrap());
    assert!(BTreeSet::from_iter(ids).len() == 4 && got.contains(body), "{got}");
}

#[test]
fn concurrency_sets_the_number_of_clients() {
    let folder = Folder::new("concurrency", json!({}));
    // Each client sends its first request at the start. The first one to arrive ends the run.
    let script = HANDSHAKE.replace("exec cat >/dev/null", ":") + "read -r line";
    for (value, clients) in [("1", 1), ("4n", 12), ("32", 32)] {
        folder
            .run(&["exec", "--concurrency", value, "--timeout", "120000", "--", "sh", "-c", &script])
            .is(2, "");
        let names = BTreeSet::from_iter(folder.events().iter().map(|event| event["process"].to_string()));
        assert_eq!(names.len(), clients);
    }
    for bad in ["0", "0n", "n", "-1", "1.5", "2nn"] {
        folder
            .run(&["exec", "--concurrency", bad, "--", "true"])
            .is(2, "expected a positive number of clients");
    }
    folder.run(&["exec", "s.json", "--concurrency", "2n", "--", "true"]).is(2, "--concurrency must be 2");
}

#[test]
fn the_verdict_is_printed_if_the_recording_cannot_be_written() {
    let folder = Folder::new("unwritable", json!({"clients": [client("S1", 0, 1)]}));
    let ended = folder.shell(r#"read -r line; mkdir quorate-exec.jsonl; answer '"type":"write_ok"'; cat"#);
    assert_eq!(ended.is(3, "quorate-exec.jsonl: ").answer["outcomes"]["succeeded"], 1);
    assert!(!ended.errors.contains("to play the recording"));
}

#[test]
fn a_node_that_hangs_is_named() {
    let folder = Folder::new("hangs", json!({}));
    let run = |ms, script: &str| folder.run(&["exec", "s.json", "--timeout", ms, "--", "sh", "-c", script]);
    run("50", "sleep 300").is(2, "n1 did not send `init_ok` within 0.05 s");
    // The limit holds for `init` as well, for which a busy machine needs more.
    let mut runs = ["500", "5000", "50000"].into_iter().map(|ms| run(ms, &format!("{HANDSHAKE} sleep 300")));
    runs.find(|ended| !ended.errors.contains("did not send `init_ok`"))
        .unwrap()
        .is(2, "n1 is not responding. It sent nothing");
}

#[test]
fn bad_arguments_are_refused_and_other_files_are_kept() {
    let folder = Folder::new("arguments", json!({"nodes": 1, "clients": []}));
    let before = folder.read("s.json");
    folder.run(&["exec", "-o", "s.json", "--", "true"]).is(2, "s.json already exists");
    folder.run(&["exec", "-o", "no/such.jsonl", "--", "true"]).is(3, "no/such.jsonl");
    folder.run(&["exec", "--", "./missing"]).is(2, "cannot start ./missing");
    folder.run(&["exec", "--warm-up", "-1", "--", "true"]).is(2, "--warm-up must be");
    folder
        .run(&["exec", "s.json", "--node-count", "2", "--", "true"])
        .is(2, "--node-count is 2, but must be 1 to match");
    for option in ["--rate", "--time-limit", "--nemesis-interval"] {
        for bad in ["0", "-1", "NaN", "1e300"] {
            folder.run(&["exec", option, bad, "--", "true"]).is(2, &format!("{option} must be between"));
        }
    }
    assert_eq!((folder.read("s.json"), fs::read_dir(&folder.0).unwrap().count()), (before, 1));
}

#[track_caller]
fn eventually(holds: impl Fn() -> bool) {
    assert!((0..6_000).any(|_| {
        sleep(Duration::from_millis(10));
        holds()
    }));
}

/// The letter for the state of a process, unless it has ended.
fn state(pid: &str) -> Option<char> {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat")).ok()?;
    stat.rsplit(") ").next()?.chars().next().filter(|state| *state != 'Z')
}

#[test]
#[cfg_attr(not(target_os = "linux"), ignore = "reads /proc")]
fn no_process_is_left_behind() {
    for (signal, code) in [("INT", Some(130)), ("TERM", Some(143)), ("HUP", Some(129)), ("KILL", None)] {
        let folder = Folder::new(signal, json!({"faults": [{"pause": "S1", "from": 0}]}));
        let daemon = if code.is_some() { "(setsid sleep 300 & echo $! >> pids)" } else { "" };
        let script =
            format!("trap '' INT TERM HUP; sleep 300 & echo $$ $! >> pids; {daemon}{HANDSHAKE} wait");
        let mut command =
            folder.command(&["exec", "s.json", "--timeout", "120000", "--", "sh", "-c", &script]);
        let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
        drop((child.stdout.take(), child.stderr.take()));
        let states = || folder.read("pids").split_whitespace().filter_map(state).collect::<String>();
        eventually(|| states().matches('T').count() >= 2);
        Command::new("sh").args(["-c", &format!("kill -s {signal} {}", child.id())]).status().unwrap();
        assert_eq!(child.wait().unwrap().code(), code);
        eventually(|| states().is_empty());
    }
}
