//! A failure marks a line only if that line broke the rule, and not if its node acted correctly on a false message.

use super::causes::{code, failure_of, mutant, narration, scenario};
use crate::support::runs::finished;
use quorate::model::Lang;
use quorate::scenario::Scenario;
use quorate::tell::faulty_event_and_line;
use serde_json::json;

const LAST_TERM: &str = "lastLogTerm: this.termOf(this.lastIndex)";

/// A solution with the names of the Raft paper, after a change.
fn paper(old: &str, new: &str) -> String {
    let source = include_str!("paper-log.js");
    assert!(source.contains(old), "{old}");
    source.replace(old, new)
}

fn marked(scenario: &Scenario) -> &str {
    code(
        scenario.script().expect("a script"),
        faulty_event_and_line(scenario, &*finished(scenario)).map(|(_, line)| line),
    )
}

fn assert_told(scenario: &Scenario, parts: &[&str]) {
    let told = narration(scenario, Lang::En);
    assert!(parts.iter().all(|part| told.contains(part)), "{told}");
}

/// S3 is cut off from this time, misses a write, and then asks for votes.
fn outdated_candidate(source: &str, from: u32) -> Scenario {
    let fields = json!({
        "duration": 220, "timers": "by-hand", "faults": [{"partition": [["S3"]], "from": from, "until": 150}],
        "by_hand": [
            {"timeout": "S1", "timer": "election", "at": 10},
            {"propose": "S1", "write": {"value": "p"}, "at": 70},
            {"timeout": "S3", "timer": "election", "at": 100},
            {"timeout": "S3", "timer": "election", "at": 160},
        ],
    });
    scenario(source, fields)
}

#[test]
fn a_candidate_that_overstates_its_log_is_blamed_instead_of_the_voter() {
    let term = outdated_candidate(&paper(LAST_TERM, "lastLogTerm: this.d.currentTerm"), 0);
    assert_told(
        &term,
        &["S3 sends “lastLogTerm: 2” to S1, although S3’s log is empty.", "RequestVoteReply ✓"],
    );
    let index =
        outdated_candidate(&paper("lastLogIndex: this.lastIndex", "lastLogIndex: this.lastIndex + 1"), 60);
    assert_told(&index, &["S3 sends “lastLogIndex: 2” to S1"]);
    assert!([term, index].iter().all(|run| marked(run).contains("broadcast")));
}

#[test]
fn a_voter_that_is_told_the_truth_is_blamed_with_any_field_names() {
    let source = paper(" && upToDate", "");
    let from_zero = source.replace("lastLogIndex: this.lastIndex", "lastLogIndex: this.lastIndex - 1");
    for source in [source.replace("lastLogTerm", "t").replace("lastLogIndex", "n"), from_zero, source] {
        assert!(marked(&outdated_candidate(&source, 60)).contains("RequestVoteReply"));
    }
}

#[test]
fn a_request_that_cannot_be_read_is_quoted_and_no_line_is_marked() {
    let run = outdated_candidate(&paper(LAST_TERM, "t: this.d.currentTerm").replace("lastLogTerm", "t"), 0);
    assert_told(&run, &["\"t\":2", "The mistake may also be in S3’s message."]);
    assert_eq!(marked(&run), "");
}

#[test]
fn entries_that_are_kept_after_a_conflict_are_named() {
    let fields = json!({
        "nodes": 5, "duration": 70, "timers": "by-hand",
        "faults": [{"partition": [["S1", "S2"]], "from": 35, "until": 43}],
        "by_hand": [
            {"timeout": "S1", "timer": "election", "at": 10},
            {"propose": "S1", "write": {"value": "c"}, "at": 43},
            {"timeout": "S3", "timer": "election", "at": 35},
            {"delay": {"from": "S3", "to": "S2", "kind": "AppendEntries"}, "by": 2},
        ],
    });
    let run = scenario(&paper("log.length = index - 1", "log[index - 1] = entry"), fields);
    assert_told(
        &run,
        &["but keeps entry 2 (“c”, term 1)", "S1 has “∅” from term 2 and S2 has “∅” from term 1"],
    );
    assert!(marked(&run).contains("log[index - 1] = entry"));
}

/// Each row has a change to the solution, the false field, and code in the marked line.
fn assert_traced(rows: &[[&str; 4]]) {
    for [old, new, field, line] in rows {
        let source = mutant("log", old, new);
        let failure = failure_of(&source);
        let why = &failure.sentence.en;
        assert!(why.contains(&format!(" sends “{field}: ")), "{new}: {why}");
        assert!(code(&source, failure.line).contains(line), "{new}: {:?}", failure.line);
    }
}

#[test]
fn a_false_commit_index_or_acknowledgement_is_traced_to_its_sender() {
    assert_traced(&[
        ["entries,\n    commit,", "entries,\n    commit: log.length,", "commit", "commit: "],
        ["ok: true, position", "ok: true, position: position + 1", "position", "ok: true"],
    ]);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn other_false_fields_are_traced_to_their_senders() {
    assert_traced(&[
        ["prevTerm: termAt(node, prev)", "prevTerm: term", "prevTerm", "prevTerm: term"],
        ["slice(prev, ", "slice(prev + 1, ", "prev", "node.send(peer"],
        ["entries,\n    commit,", "entries,\n    commit: 0,", "commit", "commit: "],
        ["lastTerm: termAt(node, last)", "lastTerm: 0", "lastTerm", "lastTerm: 0"],
        ["ok: true, position", "ok: true, position: body.prev", "position", "ok: true"],
    ]);
}

#[test]
fn an_acceptor_is_not_marked_for_a_value_that_the_proposer_should_have_adopted() {
    let source = include_str!("other-paxos.js").replace("accepted: disk.accepted", "accepted: null");
    let failure = failure_of(&source);
    assert_eq!(
        (failure.property.as_deref(), failure.line),
        (Some("agreement"), None),
        "{}",
        failure.sentence.en
    );
}

#[test]
fn a_false_field_is_marked_where_it_is_set_and_not_in_a_helper_that_sends_it() {
    let source = paper(LAST_TERM, "lastLogTerm: 9").replace("this.node.broadcast(", "toAll(this.node, ")
        + "function toAll(node, body) { node.broadcast(body); }";
    assert!(marked(&outdated_candidate(&source, 0)).contains("lastLogTerm: 9"));
}

#[test]
fn a_helper_that_sends_all_messages_is_not_marked_for_a_wrong_vote() {
    let source = paper(" && upToDate", "").replace("this.node.send(", "post(this.node, ")
        + "function post(node, to, body) { node.send(to, body); }";
    let run = outdated_candidate(&source, 0);
    assert_told(&run, &["whose log is less up to date"]);
    assert_eq!(marked(&run), "");
}

#[test]
fn a_second_vote_is_marked_only_if_the_candidates_gave_their_own_names() {
    let named = mutant("election", "?? from) === from", "?? body.candidateId) === body.candidateId");
    for (name, vote, is_marked) in [
        ("node.id", "body.candidateId", false),
        ("'S1'", "body.candidateId", false),
        ("node.me", "null", true),
    ] {
        let source = named
            .replace("\"ask\", term", &format!("\"ask\", candidateId: {name}, term"))
            .replace("votedFor = from", &format!("votedFor = {vote}"));
        let failure = failure_of(&source);
        let why = &failure.sentence.en;
        assert_eq!(failure.line.is_some(), is_marked, "{why}");
        assert_eq!(why.contains("The mistake may also be in"), !is_marked, "{why}");
    }
}

#[test]
fn a_voter_is_not_marked_if_the_candidate_uses_another_field_name() {
    let failure = failure_of(&paper("lastLogTerm: ", "lastTerm: "));
    assert_eq!(failure.line, None, "{}", failure.sentence.en);
}

#[test]
fn a_false_shorthand_field_is_marked_at_its_variable() {
    let source = paper(LAST_TERM, "lastLogTerm")
        .replace("this.node.broadcast(", "const lastLogTerm = 9;\nthis.node.broadcast(");
    assert!(marked(&outdated_candidate(&source, 0)).contains("lastLogTerm = 9"));
}
