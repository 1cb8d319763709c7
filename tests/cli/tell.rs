//! `quorate tell` with an original.
#![cfg(feature = "cli")]

use super::commands::{code, fed, out};
use quorate::model::NodeId;
use quorate::scenario::{Parameter, find, original_link_param, to_json, to_link};

#[test]
fn an_edit_is_answered_with_an_original_and_in_a_link() {
    let original = find("raft/partitioned-leader").expect("a scenario");
    let edited = Parameter::Weight(NodeId(0)).with(&original.without_annotations(), 3).expect("a node");
    let answer =
        out(&fed(&["tell", "-", "--original", "raft/partitioned-leader"], to_json(&edited).as_bytes()));
    let lines = Vec::from_iter(answer.lines());
    assert_eq!(
        lines[..2],
        ["S1 and S2 now keep committing while they are cut off.", "You changed the votes of S1."]
    );
    assert!(lines[2].starts_with("The cost: "), "{answer}");
    assert!(lines[5].starts_with("Original: ") && lines[5].contains("2 of 5 ✗"), "{answer}");
    assert!(lines[6].starts_with("Yours: ") && lines[6].contains("4 of 7 ✓"), "{answer}");

    let link = format!("https://example.org/#{}{}", to_link(&edited, None), original_link_param(original));
    assert_eq!(out(&fed(&["tell", &link], b"")), answer);
}

#[test]
fn scenarios_that_cannot_be_compared_are_refused() {
    for original in ["raft/in-both", "paxos/adopts"] {
        let output = fed(&["tell", "raft/in-both", "--original", original], b"");
        assert_eq!((code(&output), out(&output)), (2, String::new()));
        assert!(String::from_utf8_lossy(&output.stderr).contains("there is nothing to compare"));
    }
}

#[test]
fn a_line_break_in_a_story_does_not_look_like_another_step() {
    let story = r#"{"version": 1, "protocol": "raft", "story": [{"say": "First.\nSecond."}]}"#;
    let told = out(&fed(&["tell", "-"], story.as_bytes()));
    assert!(told.contains(&format!("First.\n{:29}Second.", "")), "{told}");
}

#[test]
fn the_prose_in_a_source_is_translated() {
    let told = out(&fed(&["tell", "-", "--lang", "zh"], br#"{"version": 1, "protocol": "mysql-semisync"}"#));
    assert!(told.contains("日志传送") && !told.contains("log shipping"), "{told}");
}
