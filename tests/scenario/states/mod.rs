//! Starting states: exam questions, documents and the editor.

mod against_runs;
mod typing;

use crate::support::session::Apply;
use quorate::catalogue::find;
use quorate::model::{Lang, NodeId, Term, Time};
use quorate::scenario::state::{StartingState, StartingStateCell, StateShorthand};
use quorate::scenario::{
    Parameter, Scenario, from_json, from_json_with_any_state, from_link, from_link_with_any_state, to_link,
};
use quorate::session::{
    Command, Edit, FaultEdit, History, ManualEdit, Playback, Sandbox, Session, SessionLoader, StateEdit,
};
use quorate::sweep::RangeSearch;
use quorate::tell::Reader;
use serde_json::{Value, json};

const FIGURE_7: &str = "1 1 1 4 4 5 5 6 6 6\n(a) 1 1 1 4 4 5 5 6 6\n(b) 1 1 1 4\n(c) 1 1 1 4 4 5 5 6 6 6 6\n\
    (d) 1 1 1 4 4 5 5 6 6 6 7 7\n(e) 1 1 1 4 4 4 4\n(f) 1 1 1 2 2 2 3 3 3 3 3\n";

fn perform(session: &mut Session, command: impl Into<Command>) {
    session.perform(command.into()).expect("an allowed command");
    session.compute_to_completion();
}

/// A sandbox that has been played for a while.
fn sandbox(protocol: &str) -> Session {
    let scenario = Scenario::sandbox(find(protocol).expect("a protocol"));
    let mut session = SessionLoader::live(scenario, Some(Time::ms(500)), || 0.0).finish();
    session.compute_to_completion();
    session
}

fn typed(protocol: &str, text: &str) -> Session {
    let mut session = sandbox(protocol);
    perform(&mut session, StateEdit::Open);
    let rows = StateShorthand::parse(text, session.scenario()).expect(text);
    perform(&mut session, StateEdit::ReplaceRows(rows));
    session
}

fn said(scenario: &Scenario) -> String {
    let text = match StartingState::from_scenario(scenario).analyse() {
        Ok(answers) => answers.details.iter().fold(answers.headline.en, |all, one| all + " " + &one.en),
        Err(violation) => format!("{} {}", violation.invariant.en, violation.detail.en),
    };
    scenario.names(Lang::En).apply(&text)
}

#[track_caller]
fn assert_says(session: &Session, part: &str) {
    let text = said(session.scenario());
    assert!(text.contains(part), "{text}");
}

#[test]
fn a_later_term_beats_a_longer_log() {
    let session = typed("raft", "5 6 7 / 5 8 / 5 8");
    assert_says(&session, "Only S2 and S3 can win an election. Every possible leader has entries 1 to 2, so");
}

#[test]
fn the_winners_of_figure_7_follow_the_weights() {
    let mut session = typed("raft", FIGURE_7);
    assert_says(
        &session,
        "Only S1, S2, S4 and S5 can win an election. Every possible leader has entries 1 to 9",
    );
    perform(&mut session, Playback::Read(Reader { answers: false, ..Reader::default() }));
    perform(&mut session, Edit::Set(Parameter::Weight(NodeId(6)), 3));
    assert_says(
        &session,
        "Only S1, S2, S4, S5 and S6 can win an election. Every possible leader has entries 1 to 5",
    );
    assert!(session.is_state_editor_shown() && session.what_changed().is_none());
}

#[test]
fn only_multi_paxos_runs_from_decreasing_ballots() {
    let mut session = typed("raft", "1 1 3 2 2");
    let violation = StartingState::from_scenario(session.scenario()).analyse().expect_err("terms decrease");
    assert_eq!(violation.cells, [2, 3].map(|position| (NodeId(0), StartingStateCell::Entry(position))));
    session.apply(Playback::Play);
    assert!(session.has_invalid_starting_state() && !session.playback().playing);
    let link = to_link(session.scenario_at_last_edit(), None);
    assert!(from_link(&link).is_err());
    assert_eq!(
        from_link_with_any_state(&link),
        Ok(Some((Scenario::clone(session.scenario_at_last_edit()), None)))
    );

    perform(&mut session, Sandbox::SwitchProtocol(find("multi-paxos").expect("a protocol")));
    assert_eq!(StateShorthand::write(session.scenario()), "1 1 3 2 2 / - / - / - / -");
    assert!(
        session.is_state_editor_shown() && from_link(&to_link(session.scenario_at_last_edit(), None)).is_ok()
    );
    session.apply(Playback::Play);
    assert!(session.playback().playing && !session.is_state_editor_shown());
}

#[test]
fn an_old_entry_on_a_majority_is_overwritten_as_predicted() {
    let mut session = typed("raft", "1 2 / 1 2 / 1 2 / 1 / 1 3");
    let mut leader = session.scenario().state_of(NodeId(0));
    (leader.leader, leader.term, leader.commit) = (true, Some(4), 1);
    perform(&mut session, StateEdit::SetNodeState(NodeId(0), leader));
    assert_says(
        &session,
        "Entry 2 from term 2 is on a quorum, but is not safe: S5 can win and overwrite it.",
    );
    perform(&mut session, StateEdit::Close);
    let seen = session.run().inspect(NodeId(0));
    assert_eq!((seen.leads, seen.epoch, seen.commit.0, seen.last_held().0), (true, 4, 1, 2));
    perform(&mut session, FaultEdit::crash(NodeId(0)));
    perform(&mut session, ManualEdit::Timeout(NodeId(4), 0));
    perform(&mut session, Playback::SeekPast(Time::ms(400)));
    assert_eq!(against_runs::log(session.run(), NodeId(1))[..3], [Term(1), Term(3), Term(5)]);
}

#[test]
fn a_value_is_chosen_only_in_one_ballot() {
    for (text, answer) in [
        ("X@1 / Y@2 / X@3", "No value is chosen."),
        ("X@1 / Y@2 / X@3", "“Y” if it hears from A1 and A2"),
        ("X@1 / Y@2 / X@3", "“X” if it hears from A1 and A3"),
        ("X@1 / Y@2 / X@3", "cannot propose any other value"),
        ("X@1 / Y@2 / Y@2", "“Y” is chosen."),
        ("X@1 / - / X@3", "does not show whether “X” is chosen"),
        ("X@1", "any value if it hears only from A2 and A3"),
        ("X@1 / X@1 / - / - / -", "any value if it hears only from A3, A4 and A5"),
        ("X@1 / X@1 / Y@2", "P2c"),
        ("X@1 / X@2 / Y@4", "P2c"),
        ("X@1 / Y@2 / Z@3", "P2c"),
        ("X@1 / Y@1 / -", "only one value"),
    ] {
        assert_says(&typed("paxos", text), answer);
    }
}

#[test]
fn each_invariant_is_named_and_refuses_the_document() {
    let figure_8 = || json!({"S1": [1, 2], "S2": [1, 2], "S3": [1, 3]});
    let cases: [(Value, Value, &str); 11] = [
        (json!({"S1": [1, null, 1]}), json!({}), "no holes"),
        (json!({"S1": [2]}), json!({"S1": {"term": 1}}), "term after its own"),
        (json!({}), json!({"S1": {"leader": true}, "S2": {"leader": true}}), "Election Safety"),
        (json!({"S2": [1]}), json!({"S1": {"leader": true, "term": 1}}), "Leader Append-Only"),
        (json!({}), json!({"S1": {"term": 2, "voted_for": "S2"}, "S2": {"term": 1}}), "votes for itself"),
        (json!({"S1": [1]}), json!({"S1": {"term": 2, "voted_for": "S2"}}), "at least as up to date"),
        (json!({"S2": [1], "S3": [1]}), json!({"S1": {"leader": true, "term": 2}}), "votes of a quorum"),
        (json!({"S1": [2]}), json!({"S2": {"term": 1}, "S3": {"term": 1}}), "votes of a quorum"),
        (figure_8(), json!({"S1": {"commit": 3}}), "only entries that it has"),
        (figure_8(), json!({"S3": {"commit": 2}}), "stored on a quorum"),
        (figure_8(), json!({"S1": {"commit": 2}}), "Leader Completeness"),
    ];
    for (logs, state, invariant) in cases {
        let text =
            json!({"version": 1, "protocol": "raft", "nodes": 3, "logs": logs, "state": state}).to_string();
        assert!(from_json(&text).expect_err(&text).to_string().contains(invariant), "{text}");
        assert!(
            Session::new(from_json_with_any_state(&text).expect(&text), None).has_invalid_starting_state()
        );
    }
    for protocol in ["paxos", "multi-paxos", "zab"] {
        let text = json!({"version": 1, "protocol": protocol, "state": {"S1": {"term": 1}}}).to_string();
        assert_eq!(from_json(&text).expect_err(protocol).path, "state.S1");
    }
}

#[test]
fn a_leader_that_is_down_neither_votes_nor_wins() {
    let mut session = typed("raft", FIGURE_7);
    perform(&mut session, StateEdit::SetDown(NodeId(0), true));
    let answers = StartingState::from_scenario(session.scenario()).analyse().expect("a valid state");
    assert_eq!(answers.headline.en, "Only S2, S4 and S5 can win an election.");
    assert!(answers.elections.iter().all(|own| !own.voters.contains(NodeId(0))));

    // The mark is part of the question, so it survives a link, a restart in the run, and a new start.
    let (linked, _) =
        from_link(&to_link(session.scenario_at_last_edit(), None)).expect("a link").expect("a scenario");
    assert!(SessionLoader::live(linked, None, || 0.0).finish().is_state_editor_shown());
    perform(&mut session, Playback::SeekPast(Time::ms(1_000)));
    let leader = (0..7).map(NodeId).find(|node| session.run().inspect(*node).leads).expect("a leader");
    assert!([1, 3, 4].contains(&leader.0));
    perform(&mut session, FaultEdit::Recover(NodeId(0)));
    perform(&mut session, Playback::SeekPast(Time::ms(1_001)));
    assert_eq!(against_runs::log(session.run(), NodeId(0)).len(), 10);
    perform(&mut session, Sandbox::StartAgain);
    assert_says(&session, "The election is held without S1");
}

#[test]
fn editing_a_state_leaves_other_faults_alone() {
    let faults = json!([{"crash": "S2", "from": 500}]);
    let text = json!({"version": 1, "protocol": "raft", "nodes": 3, "logs": {"S1": [1]}, "faults": faults})
        .to_string();
    let mut session = Session::new(from_json(&text).expect("a scenario"), None);
    for (action, count) in [(StateEdit::SetDown(NodeId(0), true), 2), (StateEdit::Clear, 1)] {
        perform(&mut session, action);
        assert_eq!(session.scenario().faults.len(), count);
    }
}

#[test]
fn the_editor_takes_over_the_logs_and_undo_brings_the_run_back() {
    let mut session = sandbox("raft");
    perform(&mut session, FaultEdit::crash(NodeId(0)));
    let (before, at) = (session.scenario_at_last_edit().clone(), session.playhead_target());
    let shown = against_runs::log(session.run(), NodeId(1));
    perform(&mut session, StateEdit::Open);
    assert_eq!((&session.scenario().logs[1], session.playhead_target()), (&shown, Time(0)));
    assert!(session.is_state_editor_shown() && session.scenario().faults.is_empty());
    perform(&mut session, History::Undo);
    assert_eq!(
        (session.scenario_at_last_edit(), session.playhead_target(), session.is_state_editor_shown()),
        (&before, at, false)
    );
}

#[test]
fn half_of_the_votes_keep_an_entry_that_has_no_rival() {
    assert_says(&typed("raft", "1 1 / 1 1 / 1 / 1"), "entries 1 to 2, so only that part of the log is safe");
}

#[test]
fn a_leader_gets_a_possible_term_and_belongs_to_its_question() {
    let mut session = typed("raft", FIGURE_7);
    let mut leader = session.scenario().state_of(NodeId(0));
    leader.leader = true;
    perform(&mut session, StateEdit::SetNodeState(NodeId(0), leader));
    assert_eq!((session.has_invalid_starting_state(), session.run().inspect(NodeId(0)).epoch), (false, 8));
    for (text, leads) in
        [(FIGURE_7.replace("(b) 1 1 1 4", "1"), true), ("5 6 7 / 5 8 / 5 8".to_owned(), false)]
    {
        let rows = StateShorthand::parse(&text, session.scenario()).expect("logs");
        perform(&mut session, StateEdit::ReplaceRows(rows));
        assert_eq!(session.scenario().state_of(NodeId(0)).leader, leads);
    }
}

#[test]
fn a_weight_that_contradicts_the_state_is_not_called_unsafe() {
    let text = json!({
        "version": 1, "protocol": "raft", "nodes": 3, "leader": "S3",
        "logs": {"S1": [1], "S2": [1]}, "state": {"S1": {"commit": 1}}
    });
    let scenario = from_json(&text.to_string()).expect("a scenario");
    let mut search = RangeSearch::new(&scenario, Parameter::Weight(NodeId(2)), 1..=5, 10).expect("a range");
    while search.advance() {}
    let last = search.ranges().pop().expect("a range");
    assert_eq!((last.values, &*last.label.en), (2..=5, "impossible starting state"));
}

#[test]
fn a_forgetful_acceptor_keeps_its_starting_state_until_it_restarts() {
    let held = json!({"accepted": {"ballot": 1, "value": "x"}});
    let text = json!({
        "version": 1, "protocol": "paxos", "nodes": 3, "flaws": ["forgets-promise"], "state": {"S1": held, "S2": held}
    });
    let run = against_runs::finished(&from_json(&text.to_string()).expect("a scenario"));
    let decided = run.inspect(NodeId(2)).decided.and_then(|command| command.op.value());
    assert_eq!(decided, quorate::model::Value::parse("x"));
}
