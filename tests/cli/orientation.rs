//! Finding one's way in the command: its help, like options, and files given to the wrong subcommand.
#![cfg(feature = "cli")]

use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// A folder with these files.
fn folder(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("orientation-{name}"));
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder");
    files.iter().for_each(|(name, text)| fs::write(folder.join(name), text).expect("a file"));
    folder
}

/// The exit code, the output and the errors.
fn ran(folder: &Path, line: &str) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorate"));
    let output = command.args(line.split(' ')).current_dir(folder).stdin(Stdio::null()).output();
    let output = output.expect("the command runs");
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    (output.status.code().expect("a code"), text(output.stdout), text(output.stderr))
}

#[test]
fn help_has_one_line_for_each_subcommand_in_groups() {
    let here = folder("help", &[]);
    let (_, help, _) = ran(&here, "--help");
    assert!(help.contains("\n\nWatch a run:\n  serve "), "{help}");
    let (groups, _) = help.split_once("\nOptions:").expect("options");
    let lines: Vec<_> = groups.lines().filter_map(|line| line.strip_prefix("  ")).collect();
    assert!(lines.iter().all(|line| line.len() <= 98), "{help}");
    let mut listed: Vec<_> = lines.iter().filter_map(|line| line.split(' ').next()).collect();
    let whole = quorate::cli::full_command();
    let mut all: Vec<_> = whole.get_subcommands().map(|own| own.get_name()).chain(["help"]).collect();
    assert_eq!(listed[listed.len() - 2..], ["completions", "help"]);
    assert!(groups.contains("Other:\n  completions "), "a subcommand has no group: {help}");
    listed.sort_unstable();
    all.sort_unstable();
    assert_eq!(listed, all);
}

#[test]
fn like_options_are_spelled_alike() {
    for subcommand in quorate::cli::full_command().get_subcommands() {
        for option in subcommand.get_arguments() {
            assert_eq!(option.get_short() == Some('o'), option.get_long() == Some("out"), "{option}");
        }
    }
    let here = folder("options", &[]);
    let picture = ran(&here, "render vote/weights-decide").1;
    for option in ["-o", "--out"] {
        assert_eq!(ran(&here, &format!("render vote/weights-decide {option} a{option}")).0, 0);
        assert_eq!(fs::read_to_string(here.join(format!("a{option}"))).expect("a picture"), picture);
    }
    assert_eq!(ran(&here, "find vote/weights-decide --flaw counts-heads -o found.json").0, 1);
    assert_eq!(ran(&here, "verify found.json").0, 0);
    let lines = ran(&here, "sweep vote/weights-decide --json");
    assert!(lines.1.starts_with('{') && lines == ran(&here, "sweep vote/weights-decide --lines"));
}

#[test]
fn a_file_of_another_kind_gets_one_sentence_with_its_subcommand() {
    let lesson = quorate::scenario::find("primary-backup/split-brain").expect("a lesson");
    let lesson = quorate::scenario::to_json(lesson);
    let runs = ["run", "tell", "render", "find", "sweep", "compare", "explore", "link", "test", "verify"];
    let others = ["check", "survive", "quorum", "grade primary-backup/split-brain"];
    let all = [&runs[..], &others].concat();
    let no_runs = |own: &str| others.into_iter().filter(|other| *other != own).collect::<Vec<_>>();
    let cases = [
        ("run.json", r#"{"version": 1, "protocol": "raft"}"#, "verify", no_runs("quorum")),
        ("lesson.json", &lesson, "grade", no_runs("quorum")),
        ("node.js", "export function onStart(node) {}", "test", others.to_vec()),
        (
            "run.jsonl",
            r#"{"recording": 1, "system": "Ping", "nodes": ["a"]}"#,
            "check",
            [&others[..], &["verify"]].concat(),
        ),
        (
            "cluster.json",
            r#"{"system": "etcd", "nodes": [{"name": "a"}]}"#,
            "survive",
            [&others[..], &["test", "verify"]].concat(),
        ),
        (
            "zoo.cfg",
            "server.1=a:2888:3888\nserver.2=b:2888:3888\n",
            "survive",
            [&others[..], &["verify"]].concat(),
        ),
        ("history.edn", "{:process 0, :type :invoke, :f :read, :value nil}\n", "check", all.clone()),
        ("history.jsonl", r#"{"process": 0, "type": "invoke", "f": "read"}"#, "check", all.clone()),
        ("history.txt", "0 :invoke :read nil\n0 :ok :read 2\n", "check", all.clone()),
        ("node.py", "import sys\n", "exec", all.clone()),
        ("votes.json", r#"{"majority": {"n": 5}}"#, "quorum", all.clone()),
        ("page.md", "# Raft\n\n```quorate\nraft/leader-crash\n```\n", "verify", all.clone()),
        ("class.csv", "name,link\nAnna,https://example.org/#s=1.abc\n", "grade", all.clone()),
    ];
    let here = folder("kinds", &cases.each_ref().map(|(name, text, ..)| (*name, *text)));
    let mut wrong = Vec::new();
    for (name, _, right, subcommands) in cases {
        let is_own = |subcommand: &str| subcommand.starts_with(right) && name != "lesson.json";
        for subcommand in subcommands.into_iter().filter(|subcommand| !is_own(subcommand)) {
            let (code, output, errors) = ran(&here, &format!("{subcommand} {name}"));
            let is_named = errors.contains(name) && errors.contains(&format!("`quorate {right}"));
            if !(code == 2 && output.is_empty() && errors.lines().count() == 1 && is_named) {
                wrong.push(format!("{subcommand} {name}: {code} {errors}"));
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
    let (_, output, errors) = ran(&here, "verify node.js");
    assert!(
        output.contains("node.js") && errors.contains("`quorate test`"),
        "it is replayed: {output}{errors}"
    );
    fs::write(here.join("link.txt"), "#scenario=raft/leader-crash\n").expect("a file");
    assert!(ran(&here, "check link.txt").2.contains("`quorate run LINK`"));
    for line in ["check raft/leader-crash", "survive #scenario=raft/leader-crash", "check run.json --lang zh"]
    {
        assert!(ran(&here, line).2.contains("`quorate verify`"), "{line}");
    }
}

#[test]
fn quorum_analyses_a_scenario_with_its_weights_rule_and_names() {
    let votes = r#"{"version": 1, "protocol": "paxos", "weights": [2, 1, 1], "names": ["a", "b", "c"],
        "thresholds": {"prepare": 2, "accept": 2}}"#;
    let rule = r#"{"version": 1, "protocol": "paxos", "weights": [1, 1, 1, 1],
        "quorums": {"prepare": "S1*S2 + S3*S4", "accept": "dual"}}"#;
    let mixed = r#"{"version": 1, "protocol": "paxos", "weights": [1, 1, 1], "quorums": {"prepare": "S1"}}"#;
    let broken = r#"{"version": 1, "protocol": "raft", "weights": "many"}"#;
    let here = folder("quorum", &[("votes", votes), ("rule", rule), ("mixed", mixed), ("broken", broken)]);
    let answers = |what: &str| -> Vec<Value> {
        let (code, output, errors) = ran(&here, &format!("quorum {what}"));
        assert_eq!(code, i32::from(output.contains("\"valid\":false")), "{errors}");
        output.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect()
    };
    let votes = &answers("votes")[0];
    assert_eq!(votes["phases"], json!({"read": "prepare", "write": "accept"}));
    assert_eq!((&votes["valid"], &votes["votes"]), (&json!(false), &json!({"a": 2, "b": 1, "c": 1})));
    assert_eq!(votes["min_read_quorums"], json!([["a"], ["b", "c"]]));
    let rule = &answers("rule")[0];
    assert_eq!(
        (&rule["valid"], &rule["min_read_quorums"]),
        (&json!(true), &json!([["S1", "S2"], ["S3", "S4"]]))
    );
    let mixed = &answers("mixed")[0];
    assert!(mixed["valid"] == false && mixed["rule_holds"].is_null(), "{mixed}");

    assert!(answers("cluster/two-sites")[0]["valid"].is_boolean());
    assert!(ran(&here, "quorum raft/leader-crsh").2.contains("similar names: raft/leader-crash"));
    let named = answers("raft/leader-crash");
    let raft = quorate::scenario::find("raft/leader-crash").expect("a scenario");
    assert_eq!(named.len(), raft.spec().must_meet.len());
    let linked = answers(&quorate::scenario::to_link(raft, None));
    assert_eq!(linked[0]["min_write_quorums"], named[0]["min_write_quorums"]);
    let (code, _, errors) = ran(&here, "quorum version-store/siblings");
    assert!(code == 2 && errors.contains("each key has its own replicas"), "{errors}");
    let (code, _, errors) = ran(&here, "quorum broken");
    assert!(code == 2 && errors.contains("weights") && !errors.contains("expected one of"), "{errors}");
}

#[test]
fn smoke_new_starts_a_valid_scenario_and_never_overwrites() {
    let here = folder("new", &[("mine.json", "mine")]);
    for from in quorate::catalogue::PROTOCOLS.iter().map(|entry| entry.id).chain(["raft/leader-crash"]) {
        let file = from.replace('/', "-") + ".json";
        assert_eq!(ran(&here, &format!("new {file} --from {from}")).0, 0);
        let (code, out, errors) = ran(&here, &format!("verify {file}"));
        assert!(code == 0 && !errors.contains("warning"), "{out}{errors}");
    }
    assert_eq!([ran(&here, "new mine.json").0, ran(&here, "new other --from raft").0], [2, 2]);
    assert_eq!(fs::read_to_string(here.join("mine.json")).expect("a file"), "mine");
}

#[test]
fn commands_warn_once_about_unnamed_nodes_and_a_broken_story() {
    let document = r#"{"version": 1, "protocol": "raft", "duration": 100,
        "names": ["a", "b"], "story": [{"when": {"at": 200}, "say": "Look."}]}"#;
    let here = folder("warnings", &[("my.json", document), ("told.json", &document.replace("200", "50"))]);
    for command in ["run", "tell", "render", "link", "unlink", "compare --protocols raft"] {
        let (code, _, errors) = ran(&here, &format!("{command} my.json"));
        let count = |field| errors.matches(&format!("quorate: warning: my.json: `{field}`")).count();
        assert_eq!((code, count("names"), count("story[0].when")), (0, 1, 1), "{command}: {errors}");
    }
    let (code, out, errors) = ran(&here, "verify told.json");
    assert_eq!((code, out.lines().count(), errors.as_str()), (2, 1, ""), "{out}");
    assert!(out.starts_with("no verdict told.json:2: `names`"), "{out}");
}

#[test]
fn smoke_settings_are_listed_with_their_values() {
    let all: Value =
        serde_json::from_str(&ran(&folder("settings", &[]), "protocols --json").1).expect("JSON");
    let election = all[0]["settings"].as_array().into_iter().flatten().find(|one| one["id"] == "election");
    let values = &election.expect("a setting of Raft")["values"];
    assert_eq!([&values["type"], &values["default"]], [&json!("range"), &json!([150, 300])]);
}

#[test]
fn a_cluster_keeps_its_title() {
    let here =
        folder("title", &[("c.json", r#"{"title": "Orders", "system": "etcd", "nodes": [{"name": "a"}]}"#)]);
    for line in ["survive c.json", "survive c.json --cluster", "unlink c.json"] {
        assert!(ran(&here, line).1.contains("Orders"), "{line}");
    }
}

#[test]
fn run_explains_the_ids_of_named_values() {
    let document = r#"{"version": 1, "protocol": "paxos", "clients": [],
        "by_hand": [{"propose": "S1", "write": {"value": "x=42"}, "at": 1}]}"#;
    let here = folder("legend", &[("my.json", document)]);
    let (code, out, errors) = ran(&here, "run my.json");
    assert!(code == 0 && out.contains("manuala") && errors.contains("manuala = “x=42”"), "{errors}");
    assert!(ran(&here, "unlink my.json").1.contains("x=42"));
}
