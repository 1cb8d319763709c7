//! Tests of the importer.

use crate::survive::import;
use crate::survive::import::tests::{ETCD, assumed, notes, refusal, summary};

#[test]
fn every_format_gives_the_same_members() {
    for text in ETCD {
        assert_eq!(summary(text), "fra-1 1, etcd-2 1, ams-2 1 unstarted, par-1 learner");
        assert_eq!(notes(text), "ams-2 was added and has not started, but counts as a voter.");
    }
}

#[test]
fn any_command_that_lists_members_begins_a_list() {
    let row = |id: u8, name: &str| {
        format!("{id}a, started, {name}, http://{name}:2380, http://{name}:2379, false\n")
    };
    let fields = |id: u8, name: &str| {
        format!("\"ID\" : {id}\n\"Name\" : \"{name}\"\n\"PeerURL\" : \"http://{name}:2380\"\n")
    };
    for command in ["# ectl member list", "node1:~ # e member list", "node1 | CHANGED | rc=0 >>"] {
        assert_eq!(summary(&format!("{}{command}\n{}", row(1, "a"), row(2, "b"))), "b 1");
        assert_eq!(summary(&format!("{}{command}\n{}", row(1, "a"), row(1, "a"))), "a 1");
        assert_eq!(summary(&format!("{}{command}\n{}", fields(1, "a"), fields(2, "b"))), "b 1");
    }
}

#[test]
fn formats_without_learners_say_so() {
    let v2 = "1a: name=a peerURLs=http://a:2380 clientURLs=http://a:2379 isLeader=true\n\
              2b[unstarted]: peerURLs=http://10.0.0.2:2380";
    let old = "1a, started, a, http://a:2380, http://a:2379\n2b, unstarted, , http://10.0.0.2:2380, ";
    for text in [v2, old] {
        assert_eq!(summary(text), "a 1, etcd-2 1 unstarted");
        assert!(assumed(text) == "no-learners");
    }
}

fn list(ids: &[u8]) -> String {
    let row = |id| format!("{id}a, started, m{id}, http://h{id}:2380, http://h{id}:2379, false\n");
    ids.iter().map(row).collect()
}

/// Asserts that a text is one cluster of `count` voters, whose only notes are doubts about these lines.
fn assert_doubted(text: &str, count: usize, lines: &[usize]) {
    assert_eq!(assumed(text), if lines.is_empty() { "" } else { "one-cluster" }, "{text}");
    assert_doubt_notes(text, count, lines);
}

fn assert_doubt_notes(text: &str, count: usize, lines: &[usize]) {
    let mut imported = import(text).expect("a cluster");
    imported.notes.retain(|note| !note.en.ends_with("this text was not used."));
    assert_eq!((imported.cluster.nodes.len(), imported.notes.len()), (count, lines.len()), "{text}");
    for (note, line) in imported.notes.iter().zip(lines) {
        assert!(note.en.starts_with(&format!("Line {line}: ")) && note.en.contains("may begin"), "{text}");
    }
}

#[test]
fn a_command_or_a_header_begins_another_list() {
    for between in
        ["$ etcdctl member list\n", "# etcdctl member list\n", "$ ./members\n", "| ID | STATUS |\n"]
    {
        for first in [[1, 2, 3], [3, 4, 5]] {
            let text = list(&first) + between + &list(&[4, 5, 6]);
            assert_eq!(summary(&text), "m4 1, m5 1, m6 1");
            assert!(notes(&text).starts_with("Line 5: another list"), "{text}");
        }
    }
    for text in [ETCD[1], ETCD[2]] {
        let other = text.replace("fra-1", "far-1");
        assert!(notes(&format!("{other}{text}")).contains("another list"), "{text}");
    }
    assert_eq!(notes(&format!("{}$ again\n{}", ETCD[0], ETCD[1])), notes(ETCD[0]));
    let json = |name| format!("{{\"members\": [{{\"name\": \"{name}\", \"peerURLs\": [\"http://x\"]}}]}}\n");
    let text = format!("[{{\"Endpoint\": \"x\"}}]\n{}{}", json("a"), json("b"));
    assert_eq!(summary(&text), "b 1");
    assert!(notes(&text).starts_with("Line 3: another list"));
}

#[test]
fn any_other_gap_is_noted_and_cuts_nothing_off() {
    let ids = [1, 2, 3, 4, 5, 6];
    for between in
        ["", "# Amsterdam", "--More--", "staging:", "-----", "# not started, see etcdctl", "# started, 2024"]
    {
        for (above, all) in [(1, 2), (1, 3), (2, 3), (1, 4), (3, 6)] {
            let text = format!("# Frankfurt\n{}{between}\n{}", list(&ids[..above]), list(&ids[above..all]));
            assert_doubted(&text, all, &[above + 3]);
        }
    }
    assert_doubted(&[1, 2, 3].map(|id| format!("# site\n{}", list(&[id]))).concat(), 3, &[4]);
    assert_eq!(summary(&format!("{}# see https://wiki\n{}", list(&[1]), list(&[2]))), "m1 1, m2 1");
}

#[test]
fn a_sorted_or_redacted_list_is_read_with_a_note() {
    assert_doubted(&list(&[1, 2, 3, 4, 5, 6, 7]), 7, &[]);
    assert_doubted(&list(&[1, 2, 3]).replace("m3", "m1"), 3, &[]);
    assert_doubted(&list(&[3, 1, 2]), 3, &[2]);
    assert_doubted(&list(&[2, 4, 6, 1, 3, 5, 7]), 7, &[4]);
    assert_doubted(&format!("{}\n{}", list(&[8]), list(&[1, 3])), 3, &[3]);
    assert_doubted(&format!("{}\n{}", list(&[2]), list(&[3, 1])), 3, &[3, 4]);
    let redacted = list(&[1, 2, 3]).replace("h1", "xxx").replace("h2", "xxx").replace("h3", "xxx");
    assert_eq!(assumed(&redacted), "one-cluster, one-address");
    assert_doubt_notes(&redacted, 3, &[2]);
}

#[test]
fn rows_that_cannot_be_of_one_cluster_are_refused() {
    let first = list(&[2, 4, 6]);
    for (between, line) in [("", "line 4"), ("\n", "line 5"), ("after:\n", "line 5")] {
        assert_eq!(refusal(&format!("{first}{between}{}", list(&[4, 6, 7]))).path, line);
    }
    assert_eq!(refusal(&format!("{}{}", first.trim_end(), list(&[7, 8, 9]))).path, "line 3");
}

#[test]
fn the_output_of_other_commands_changes_no_vote() {
    let member = "1a, started, a, http://a:2380, http://a:2379, false\n";
    for other in [
        "http://a:2379, 1a, 3.5.9, 20 kB, true, false, 2, 9, 9,\n",
        "| http://a:2379 | 1a | 3.5.9 | 20 kB | true |\n",
        "http://a:2379 is healthy: successfully committed proposal: took = 2ms\n",
    ] {
        for text in [format!("{member}{other}"), format!("{other}{member}")] {
            assert_eq!((summary(&text), notes(&text)), ("a 1".into(), String::new()));
        }
    }
    assert!(
        notes(&format!("{member}Member 2b added to cluster 3c")).starts_with("Line 2: “added to cluster”")
    );
}

#[test]
fn a_cut_or_repeated_line_is_refused() {
    let first = "1a, started, a, http://a:2380, http://a:2379, false";
    for second in [
        first,
        "2b, started, b, http://b:2380, http://b:23\n79, true",
        "2b, started, b, http://b:2380, http://b:2379, tr",
        "2b, startd, b, http://b:2380, http://b:2379, true",
        "8e9e05c52164694d, sta",
        "$ etcdctl member list 2b, started, b, http://b:2380, http://b:2379, false",
        "> | 2b | started | b | http://b:2380 | http://b:2379 | false |",
    ] {
        assert_eq!(refusal(&format!("{first}\n{second}")).path, "line 2", "{second}");
    }
}
