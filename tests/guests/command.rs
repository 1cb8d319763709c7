//! The command of a program with outside protocols.

use serde_json::{Value, json};
use std::fs;
use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

const SCRATCH: &str = env!("CARGO_TARGET_TMPDIR");

/// Runs the command, and returns its exit code and all that it printed.
fn guests(arguments: &str, input: &str) -> (Option<i32>, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_guests"));
    command.args(arguments.split(' ')).current_dir(SCRATCH).env_remove("RUST_BACKTRACE");
    let mut child = command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("it starts");
    child.stdin.take().expect("a pipe").write_all(input.as_bytes()).expect("it reads");
    let ended = child.wait_with_output().expect("it ends");
    (ended.status.code(), String::from_utf8([ended.stdout, ended.stderr].concat()).expect("text"))
}

fn unruly(vice: &str, claims: &Value) -> String {
    json!({ "version": 1, "protocol": "unruly", "nodes": 3, "settings": { "vice": vice }, "clients": [], "claims": claims }).to_string()
}

#[test]
fn a_defect_is_named_and_the_other_nodes_go_on() {
    assert_eq!(guests("verify -", &unruly("none", &json!(["clean"]))).0, Some(0));
    for (vice, sentence) in [
        ("panics", "S2 (Act) panicked: unruly.rs:"),
        ("draws", "S2 (Act) produced different results"),
        ("spins", "S2 (Ask) keeps triggering itself"),
        ("strays", "S2 (Act) refers to a node that is not in the cluster"),
        ("babbles", "two million effects"),
        ("leaps", "number that is too large"),
        ("poses", "not listed under `roles`"),
    ] {
        let (code, said) = guests("verify -", &unruly(vice, &json!(["clean"])));
        assert!(code == Some(1) && said.contains(sentence), "{vice}: {said}");
        let claims = json!([{ "violated": "well-behaved", "by": 100 }, { "role": "after", "node": "S3", "from": 101 }]);
        assert_eq!(guests("verify -", &unruly(vice, &claims)).0, Some(0), "{vice}");
    }
}

#[test]
fn searches_find_defects() {
    for (command, vice, sentence) in [
        ("find -", "panics", "S2 is upset"),
        ("explore -", "panics", "S2 is upset"),
        ("explore -", "spins", "keeps triggering itself"),
        ("find -", "misconfigures", "Protocol::configure panicked"),
        ("find -", "loops", "did not return"),
    ] {
        let (code, said) = guests(command, &unruly(vice, &json!([])));
        assert!(code == Some(1) && said.contains(sentence), "{command} {vice}: {said}");
    }
}

#[test]
fn a_run_that_drowns_in_messages_is_undecided() {
    let (_, said) = guests("sweep - --seeds 2 --lines", &unruly("floods", &json!([])));
    assert!(said.contains(r#""outcome":"undecided""#), "{said}");
    let (code, said) = guests("find - --schedules 3", &unruly("floods", &json!([])));
    assert_eq!(code, Some(2), "{said}");
    let (report, _reason) = said.split_once('\n').expect("a report, and why there is no verdict");
    assert!(
        serde_json::from_str::<Value>(report).expect("a report")["undecided"].as_u64() > Some(0),
        "{said}"
    );
}

#[test]
fn the_commands_of_the_guide_do_what_it_says() {
    assert_eq!(guests("explore ring-election/first --timeouts 2 --requests 0", "").0, Some(0));
    let (code, said) = guests("find ring-election/crash --out two-leaders.json --test two_leaders.rs", "");
    assert_eq!(code, Some(1), "{said}");
    let found = &serde_json::from_str::<Value>(&said).expect("a report")["found"];
    let sentence = found["sentence"].as_str().expect("a sentence");
    assert!(include_str!("../../docs/book/en/own-protocol.md").contains(sentence), "{sentence}");
    assert_eq!(guests(&format!("verify {}", found["link"].as_str().expect("a link")), "").0, Some(0));
    let test = fs::read_to_string(Path::new(SCRATCH).join("two_leaders.rs")).expect("a test");
    assert!(
        test.contains("quorate_kit::Playground::of::<ring_election::Node>().assert_holds(document);"),
        "{test}"
    );
    let document = fs::read_to_string(Path::new(SCRATCH).join("two-leaders.json")).expect("a scenario");
    let failed = std::panic::catch_unwind(|| {
        quorate_kit::Playground::of::<ring_election::Node>().assert_holds(&document)
    });
    assert!(
        failed.expect_err("two leaders").downcast_ref::<String>().is_some_and(|why| why.contains(sentence))
    );
}

#[test]
fn every_command_knows_an_outside_protocol() {
    for (command, part) in [
        ("tell my-protocol/first", "All three servers have now learned the chosen value."),
        ("render tikv-raft/leader-crash --at 400", "leader"),
        ("compare tikv-raft/leader-crash --protocols tikv-raft,raft", "raft"),
        ("sweep ring-election/first --vary nodes=4,5", "nodes"),
        ("explore my-protocol/first --crashes 1", "agreement"),
        ("schema", "ring-election"),
        ("grade --help", "--table"),
    ] {
        let (code, said) = guests(command, "");
        assert!(code == Some(0) && said.contains(part), "{command}: {said}");
    }
}

#[test]
fn a_new_package_has_its_name_and_overwrites_nothing() {
    let folder = Path::new(SCRATCH).join("chain-2");
    let _ = fs::remove_dir_all(&folder);
    assert_eq!(guests("new chain-2", "").0, Some(0));
    for (file, part) in [
        ("src/main.rs", "chain_2::Node"),
        ("src/lib.rs", r#"Spec::named("chain-2", text!("Chain 2"))"#),
        ("scenarios/first.json", "chain-2/first"),
        ("Cargo.toml", "quorate-kit = { path = "),
    ] {
        assert!(fs::read_to_string(folder.join(file)).expect(file).contains(part), "{file}");
    }
    for (name, why) in
        [("chain-2", "new or empty"), ("raft", "taken"), ("loop", "taken"), ("My_2", "lower-case")]
    {
        let (code, said) = guests(&format!("new {name}"), "");
        assert!(code == Some(2) && said.contains(why), "{name}: {said}");
    }
}
