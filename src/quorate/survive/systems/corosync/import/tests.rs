//! Tests of the importer.

use crate::survive::import;
use crate::survive::import::tests::{COROSYNC, assumed, notes, refusal, summary};
use serde_json::{Value, json};

/// A file whose `quorum` section has its own settings from line 3 on.
fn file(quorum: &str, ids: &[u64]) -> String {
    let nodes: String = ids.iter().map(|id| format!("node {{\nnodeid: {id}\n}}\n")).collect();
    format!("quorum {{\nprovider: corosync_votequorum\n{quorum}\n}}\nnodelist {{\n{nodes}}}")
}

fn options(text: &str) -> Value {
    import(text).expect("a cluster").cluster.options.into()
}

#[test]
fn a_pair_with_a_quorum_device() {
    assert_eq!(summary(COROSYNC), "pve-a 1 id=2, node-1 1 id=1, qdevice 1 arbiter");
    assert_eq!(options(COROSYNC), json!({"algorithm": "ffsplit", "tie_breaker": 2}));
    assert_eq!(notes(COROSYNC), "");
}

#[test]
fn a_device_has_one_vote_fewer_than_there_are_nodes() {
    let lms = file("device {\nmodel: net\nnet {\nalgorithm: lms\n}\n}", &[1, 2, 3]);
    assert_eq!(summary(&lms), "node-1 1, node-2 1, node-3 1, qdevice 2 arbiter");
}

#[test]
fn ids_that_are_addresses_become_their_ranks() {
    let text = file("auto_tie_breaker: 1\nauto_tie_breaker_node: 167772170", &[167_772_170, 167_772_161]);
    assert_eq!(summary(&text), "node-2 1 id=2, node-1 1 id=1");
    assert_eq!(options(&text), json!({"auto_tie_breaker": true, "auto_tie_breaker_node": [2]}));
}

#[test]
fn expected_votes_stand_in_for_a_nodelist() {
    let text = file("expected_votes: 2\ntwo_node: 1\nwait_for_all: 0", &[]);
    assert_eq!(summary(&text), "node-1 1, node-2 1");
    assert_eq!(options(&text), json!({"expected_votes": 2, "two_node": true, "wait_for_all": false}));
    assert_eq!(assumed(&text), "one-vote-each");
}

#[test]
fn settings_outside_of_their_section_are_noted() {
    for stray in ["two_node: 1", "totem {\ntwo_node: 1\n}", "node {\nnodeid: 3\n}"] {
        assert!(notes(&format!("{}\n{stray}", file("", &[1, 2]))).contains("this looks like"), "{stray}");
    }
    assert!(
        notes(&file("", &[1]).replace("nodeid: 1", "quorum_vote: 2")).starts_with("Line 7: this looks like")
    );
}

#[test]
fn two_files_are_not_added_up() {
    let text = format!("{}\n{}", file("two_node: 1", &[1, 2]), file("", &[3]));
    assert_eq!((summary(&text), options(&text)), ("node-3 1 id=3".into(), json!({})));
    assert!(notes(&text).contains("another list"));
}

#[test]
fn settings_that_are_not_modelled_are_noted_or_refused() {
    let heuristics =
        file("device {\nmodel: net\nheuristics {\nmode: on\nexec_ping: ping ${GW}\n}\n}", &[1, 2]);
    assert!(notes(&heuristics).starts_with("Line 6: `device.heuristics.mode` is not modelled"));
    assert!(notes(&file("two_nodes: 1", &[1, 2])).starts_with("Line 3: this looks like"));
    for broken in ["allow_downscale: 1", "two_node: yes", "two_node 1", "auto_tie_breaker_node: 9"] {
        assert_eq!(refusal(&file(broken, &[1, 2])).path, "line 3", "{broken}");
    }
    assert_eq!(refusal(&file("two_node: 1\ndevice {\nmodel: net\n}", &[1, 2])).path, "line 3");
    let ffsplit = "device {\nmodel: net\nnet {\nalgorithm: ffsplit\n}\n";
    assert_eq!(refusal(&file(&format!("{ffsplit}}}"), &[1, 2, 3, 4])).path, "line 6");
    assert_eq!(refusal(&file(&format!("{ffsplit}votes: 2\n}}"), &[1, 2])).path, "line 8");
    assert_eq!(refusal(&file("", &[1, 1])).path, "line 10");
    assert_eq!(refusal("totem {\n}\nnodelist {\nnode {\nnode {\n}\n}").path, "line 4");
}
