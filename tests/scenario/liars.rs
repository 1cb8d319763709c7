//! Nodes that lie: by running twice, by changing their messages, and to clients.

use crate::support::session::Apply;
use crate::support::systems;
use quorate::catalogue::PROTOCOLS;
use quorate::draw::{ClusterDiagram, DiagramInput, TapTarget};
use quorate::model::{Forgery, Lang, Lie, NodeId, Time};
use quorate::scenario::{InputError, Scenario, find, from_json, replay, to_json};
use quorate::search::{Finder, FinderStatus, Options, Schedules};
use quorate::session::{History, Lesson, ManualEdit, Session, SetupEdit, TopologyEdit};
use quorate::sim::{Frame, Progress, RunPosition};
use serde_json::{Value, json};

fn read(more: Value) -> Result<Scenario, InputError> {
    let mut document =
        json!({"version": 1, "protocol": "raft", "nodes": 3, "duration": 1000, "liars": [{"twin": "S1"}]});
    document.as_object_mut().expect("an object").extend(more.as_object().expect("an object").clone());
    from_json(&document.to_string())
}

/// Asserts that a scenario's claims hold, and that it is read again as it is written.
fn holds(more: Value) -> Scenario {
    let scenario = read(more).expect("a scenario");
    for kept in replay(&scenario) {
        assert!(kept.ok, "{} {}", kept.text.en, kept.reason.en);
    }
    assert_eq!(from_json(&to_json(&scenario)).as_ref(), Ok(&scenario));
    scenario
}

#[test]
fn smoke_a_node_and_its_twin_count_once() {
    holds(json!({
        "faults": [{"partition": [["S1", "S1'"]], "from": 0}],
        "claims": [{"role": "leader", "node": "S1", "at_most": 0}, {"role": "leader", "node": "S1'", "at_most": 0}],
    }));
    holds(json!({
        "nodes": 5,
        "faults": [{"partition": [["S1", "S1'", "S2"]], "from": 0}],
        "by_hand": [{"timeout": "S2", "timer": "Election", "at": 10}],
        "claims": [{"rule": "GrantVote", "node": "S1'"}, {"role": "leader", "node": "S2", "at_most": 0}],
    }));
}

#[test]
fn only_what_honest_nodes_do_breaks_a_property() {
    let elect = |node| json!({"timeout": node, "timer": "Election", "at": 10});
    let scenario = holds(json!({
        "duration": 100, "clients": [],
        "faults": [{"partition": [["S1", "S2"]], "from": 0}],
        "by_hand": [elect("S1"), elect("S1'")],
        "claims": [
            {"role": "leader", "node": "S1"}, {"role": "leader", "node": "S1'"},
            {"violated": "election-safety", "at_most": 0},
        ],
    }));
    assert!(!scenario.promises("election-safety"));
}

#[test]
fn a_check_that_needs_the_liars_state_says_that_it_is_left_out() {
    let mut run = read(json!({"protocol": "paxos"})).expect("a scenario").run();
    while run.advance(10_000) == Progress::Running {}
    let left_out: Vec<&str> = run.undecided().iter().map(|doubt| doubt.property.id).collect();
    assert!(!left_out.is_empty() && !left_out.contains(&"agreement"), "{left_out:?}");
}

#[test]
fn a_twin_has_the_name_of_its_node_and_one_that_does_not_exist_is_refused() {
    let crash = |node| json!([{"crash": node, "from": 5}]);
    let named = holds(json!({"names": ["Mallory"], "faults": crash("Mallory’")}));
    holds(json!({"claims": [{"decided": "S1'", "at_most": 1000}]}));
    assert!(to_json(&named).contains(r#""crash":"Mallory'""#));
    assert_eq!(named.names(Lang::En).of(NodeId(3)), "Mallory′");
    for (more, path) in [
        (json!({"faults": crash("S2'")}), "faults[0].crash"),
        (json!({"faults": crash("S4")}), "faults[0].crash"),
        (json!({"liars": [{"twin": "S1"}, {"twin": "S1"}]}), "liars[1]"),
        (json!({"liars": [{"twin": "S1'"}]}), "liars[0].twin"),
        (json!({"nodes": 101}), "liars"),
        (json!({"learners": ["S1'"]}), "learners"),
        (json!({"arbiters": ["S1'"]}), "arbiters"),
        (json!({"sites": {"East": ["S1'"]}}), "sites.East"),
    ] {
        assert_eq!(read(more).expect_err(path).path, path);
    }
}

#[test]
fn every_protocol_runs_and_is_drawn_with_twins() {
    for entry in PROTOCOLS {
        let liars = json!([{"twin": "S4"}, {"twin": "S1"}]);
        let settings = systems::short_time_outs(entry.id);
        let base = read(json!({"protocol": entry.id, "nodes": 5, "liars": liars, "settings": settings}))
            .expect(entry.id);
        let schedules = Schedules::new(&base, 1);
        for scenario in (0..16).map(|number| schedules.nth(number)) {
            assert_eq!(from_json(&to_json(&scenario)).as_ref(), Ok(&scenario));
            assert!(
                scenario.twins == base.twins
                    && scenario.weights == base.weights
                    && scenario.changes.is_empty()
            );
            let (mut run, mut frame, layout) = (scenario.run(), Frame::default(), scenario.layout());
            while run.advance(10_000) == Progress::Running {}
            run.seek(RunPosition::Time(Time(scenario.duration.0 / 2)));
            run.frame(&mut frame);
            let (sight, mut stage) = (
                DiagramInput::new(&layout, &*run, &frame, Lang::En, (900.0, 600.0)),
                ClusterDiagram::default(),
            );
            stage.set(&sight);
            assert!(stage.area(&sight, TapTarget::Node(NodeId(6))).is_some(), "{}", entry.id);
        }
    }
}

#[test]
fn the_search_finds_the_sides_on_which_a_twin_breaks_raft() {
    let options = Options { schedules: Some(3_000), ..Options::default() };
    let mut finder = Finder::new(&read(json!({})).expect("a scenario"), options);
    while finder.advance(100_000) == FinderStatus::Running {}
    assert_eq!(finder.found().expect("a failure").scenario.twins, [NodeId(0)]);
}

#[test]
fn twins_come_and_go_with_what_names_them() {
    let story = find("raft/one-liar").expect("a story");
    let mut session = Session::new(story.clone(), None);
    session.apply(Lesson::Write(true));
    let is_readable =
        |session: &Session| from_json(&to_json(session.scenario())).as_ref() == Ok(&**session.scenario());
    for node in [1, 1, 3] {
        session.perform(TopologyEdit::Twin(NodeId(node)).into()).expect("a change");
    }
    session.apply(ManualEdit::Timeout(NodeId(4), 0));
    assert!(session.scenario().twins == [NodeId(0), NodeId(1)] && is_readable(&session));
    session.perform(TopologyEdit::Honest.into()).expect("a change");
    assert!(session.scenario().twins.is_empty() && is_readable(&session));
    assert_eq!(session.scenario().manual_actions, story.manual_actions);
    session.apply(History::Undo);
    session.apply(SetupEdit::Nodes(5));
    assert!(session.scenario().twins.is_empty() && is_readable(&session));
    assert_eq!(session.scenario().manual_actions, story.manual_actions, "no new node inherits from a twin");
}

#[test]
fn a_changed_message_arrives_changed_and_is_marked_in_the_trace() {
    let scenario = holds(json!({
        "duration": 100,
        "by_hand": [{"timeout": "S1", "timer": "Election", "at": 10}],
        "lies": [{"from": "S1", "to": "S2", "kind": "RequestVote", "change": "later"}],
    }));
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    let lines: Vec<String> =
        run.trace().records().iter().map(|record| run.trace().line(record, run.spec())).collect();
    let sent = |to: &str| {
        lines.iter().find(|line| line.contains(&format!("S1 → {to} RequestVote"))).expect("a request")
    };
    assert!(sent("S2").contains("term=2") && sent("S2").ends_with(" lie"), "{}", sent("S2"));
    assert!(sent("S3").contains("term=1") && !sent("S3").ends_with(" lie"), "{}", sent("S3"));
}

#[test]
fn a_message_that_a_liar_could_not_have_signed_is_refused() {
    let lie = |from, kind| json!({"protocol": "tendermint", "lies": [{"from": from, "to": "S3", "kind": kind, "change": "value"}]});
    holds(lie("S1'", "Prevote"));
    for (more, path, said) in [
        (lie("S2", "Prevote"), "lies[0].from", "liar"),
        (lie("S2'", "Prevote"), "lies[0].from", "S2'"),
        (lie("S1", "Gossip"), "lies[0].kind", "itself signs"),
        (json!({"lies": [{"answers": "S2"}]}), "lies[0].answers", "liar"),
    ] {
        let refusal = read(more).expect_err(path);
        assert!(refusal.path == path && refusal.to_string().contains(said), "{refusal}");
    }
}

#[test]
fn every_protocol_runs_with_every_message_of_a_liar_changed() {
    for (entry, (_, how)) in PROTOCOLS.iter().flat_map(|entry| Forgery::NAMED.map(|how| (entry, how))) {
        for liar in [0, 2].map(NodeId) {
            let mut scenario =
                read(json!({"protocol": entry.id, "nodes": 5, "liars": [{"twin": liar.to_string()}]}))
                    .expect(entry.id);
            scenario.settings = systems::plain(entry, 5).settings;
            let kinds = entry.spec.messages.iter().map(|word| word.name);
            let lies = kinds.flat_map(|kind| {
                [(0, 1), (1, 1), (1, 2), (3, 3), (4, 1)].map(|(to, nth)| Lie::Message {
                    from: liar,
                    to: NodeId(to),
                    kind,
                    nth,
                    how,
                })
            });
            scenario.lies =
                lies.chain([Lie::Answers { from: liar }]).filter(|lie| scenario.can_tell(*lie)).collect();
            let mut run = scenario.run();
            while run.advance(10_000) == Progress::Running {}
            let broken = run.violations().iter().find(|violation| scenario.promises(violation.property.id));
            assert_eq!(broken, None, "{}, {how:?}", entry.id);
        }
    }
}

#[test]
fn lies_are_told_and_retracted_and_go_with_their_liar() {
    let mut session = Session::new(read(json!({"protocol": "pbft", "nodes": 4})).expect("a scenario"), None);
    let lie = |from| Lie::Message {
        from: NodeId(from),
        to: NodeId(1),
        kind: "Prepare",
        nth: 1,
        how: Forgery::Value,
    };
    for told in [lie(4), lie(4), lie(2), Lie::Answers { from: NodeId(0) }] {
        _ = session.perform(TopologyEdit::Tell(told).into());
    }
    assert_eq!(session.scenario().lies, [lie(4), Lie::Answers { from: NodeId(0) }]);
    session.perform(TopologyEdit::Retract(Lie::Answers { from: NodeId(0) }).into()).expect("a change");
    assert_eq!(from_json(&to_json(session.scenario())).expect("a scenario").lies, [lie(4)]);
    session.perform(TopologyEdit::Honest.into()).expect("a change");
    assert_eq!(session.scenario().lies, []);
}
