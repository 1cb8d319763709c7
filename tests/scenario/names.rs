//! The names of nodes, clients, values and roles: they stand wherever ids may, unfit ones are refused,
//! and they stay text in a picture.

use crate::support::session::Apply;
use quorate::ask::Run;
use quorate::draw::{Picture, PictureContent, PictureSubject, Theme};
use quorate::model::{Lang, NodeId};
use quorate::scenario::{InputError, Scenario, find, from_json, gallery, replay, to_json};
use quorate::session::{Session, SetupEdit};
use quorate::sim::Frame;
use quorate::sweep::{Axis, Sweep};
use serde_json::{Value, json};

fn named(names: Value, node: &str) -> Result<Scenario, InputError> {
    let document = json!({
        "version": 1, "protocol": "raft", "nodes": 3, "duration": 900, "names": names,
        "by_hand": [{"timeout": node, "timer": "Election", "at": 10}],
        "faults": [{"crash": node, "from": 300}],
        "claims": [{"role": "leader", "node": node, "by": 100}],
    });
    from_json(&document.to_string())
}

#[test]
fn an_unfit_name_gets_one_sentence() {
    for (name, expected) in [
        ("n".repeat(25).as_str(), "24"),
        ("FRA", "a name that is not used by another node"),
        ("<b>ams</b>", "made of letters, digits"),
        ("S3", "a name that cannot be confused with another node"),
        ("s3", "a name that cannot be confused with another node"),
        ("majority", "a name that cannot be confused with another node"),
    ] {
        let refusal = named(json!(["fra", name]), "S1").expect_err(name).to_string();
        assert!(refusal.starts_with("`names[1]` ") && refusal.contains(expected), "{refusal}");
        assert!(refusal.ends_with('.') && refusal.lines().count() == 1, "{refusal}");
    }
}

#[test]
fn smoke_a_name_stands_for_its_node_in_faults_and_claims() {
    let [by_name, by_id] =
        ["东京", "S2"].map(|node| named(json!(["fra-1", "东京"]), node).expect("a scenario"));
    assert_eq!(by_name, by_id);
    assert_eq!(replay(&by_name).iter().map(|kept| kept.ok).collect::<Vec<_>>(), [true]);
    let written: Value = serde_json::from_str(&to_json(&by_id)).expect("JSON");
    assert_eq!([&written["faults"][0]["crash"], &written["claims"][0]["node"]], ["东京"; 2]);
}

/// A recording's names, and those that a program sets, are not restricted to letters.
#[test]
fn markup_in_a_name_stays_text() {
    let mut scenario = named(json!([]), "S1").expect("a scenario");
    scenario.names = vec!["<i>&".into()];
    let (run, mut frame) = (Run::of(&scenario).cluster, Frame::default());
    run.frame(&mut frame);
    let picture = Picture {
        show: PictureContent::Both,
        theme: Theme::Light,
        lang: Lang::En,
        width: 1_000.0,
        has_ground: true,
    };
    let svg = picture.draw(&PictureSubject { scenario: &scenario, run: &*run, frame: &frame, stop: None });
    let document = roxmltree::Document::parse(&svg).expect("well-formed XML");
    assert!(document.descendants().any(|node| node.text() == Some("<i>&")));
    assert!(document.descendants().all(|node| node.tag_name().name() != "i"));
}

#[test]
fn solutions_and_sweeps_go_on_working_when_nodes_are_named() {
    let document = json!({
        "version": 1, "protocol": "raft", "nodes": 3, "duration": 900, "names": ["fra"], "clocks": {"S1": {"offset": 5}},
        "story": [{"say": "Stop the first node.", "goal": [{"role": "leader", "node": "fra", "at_most": 0}],
                   "solution": {"faults": [{"crash": "fra", "from": 0}]}}],
    });
    let lesson = from_json(&document.to_string()).expect("a lesson");
    let lesson =
        from_json(&to_json(&lesson.with_name(NodeId(0), "ams").expect("a free name"))).expect("a lesson");
    let (_, goal) = lesson.goals().next().expect("a goal");
    assert_eq!(lesson.solved(goal).map(|solved| solved.faults.len()), Some(1));
    for path in ["clocks.S1.offset=7", "clocks.ams.offset=7"] {
        let sweep = Sweep::new(&lesson, vec![Axis::parse(path).expect("an axis")], 1, None).expect(path);
        assert_eq!(sweep.scenario(0).expect("a run").1.clocks[0].offset, 7_000);
    }
}

fn raft(mut document: Value) -> Result<Scenario, InputError> {
    (document["version"], document["protocol"]) = (1.into(), "raft".into());
    from_json(&document.to_string())
}

fn sentinel_names() -> Scenario {
    raft(json!({
        "names": ["M1", "R2", "R3", "S1", "S2", "S3"],
        "words": {"leader": {"en": "owner", "zh": "主节点"}, "follower": "secondary", "manual_client": "Bob", "keep": ["Audi S4"]},
        "clocks": {"M1": {"offset": 1}, "S1": {"offset": 2}},
        "quorums": {"elect": "majority(M1, R2, S1)", "commit": "dual"},
        "clients": [{"name": "C1", "values": ["pizza", "42"], "limit": 2}],
        "by_hand": [{"propose": "S1", "write": {"value": "Pad Thai"}, "at": 500}],
        "story": [{"say": "S2 and S3 agree on a leader, “a”, c1 and an Audi S4."}],
    }))
    .expect("a scenario")
}

#[test]
fn a_name_takes_precedence_over_an_id_and_survives_saving() {
    let scenario = sentinel_names();
    assert_eq!(
        (scenario.weights.len(), scenario.clocks[0].offset, scenario.clocks[3].offset),
        (6, 1_000, 2_000)
    );
    assert_eq!(from_json(&to_json(&scenario)).expect("a scenario"), scenario);
    assert!(raft(json!({"names": ["", "S1"]})).is_err(), "the first node is still called S1");
    assert!(scenario.with_name(NodeId(4), "other").is_err(), "the story's S2 would become the second node");
}

#[test]
fn generated_text_gets_the_names_and_an_authors_text_does_not() {
    let scenario = sentinel_names();
    for (lang, text, shown) in [
        (Lang::En, "S1 and S4 need a leader and followers.", "M1 and S1 need an owner and secondaries."),
        (
            Lang::En,
            "Client 1 wrote “a” to a log; c2 read x = c.",
            "C1 wrote “pizza” to a log; Bob read x = 42.",
        ),
        (
            Lang::En,
            "Leader Completeness, unclean.leader.election",
            "Leader Completeness, unclean.leader.election",
        ),
        (Lang::Zh, "领导者写入 a：领导者完整性", "主节点写入 pizza：领导者完整性"),
    ] {
        assert_eq!(scenario.names(lang).apply(text), shown);
    }
    let sentence = scenario.story[0].say.get(Lang::En);
    assert_eq!(scenario.names(Lang::En).apply(&scenario.mark_as_authored(sentence)), sentence);
    assert_eq!(scenario.warnings(), []);
}

#[test]
fn names_change_no_run_and_stay_with_their_client() {
    let clients = json!([{"name": "Ann", "values": ["tea"], "limit": 1}, {"name": "Bo", "values": ["rice", "soup"], "limit": 2}]);
    let scenario = raft(json!({"clients": clients})).expect("a scenario");
    assert_eq!(
        scenario.plan(),
        raft(json!({"clients": [{"limit": 1}, {"limit": 2}]})).expect("a scenario").plan()
    );
    let (run, names) = (Run::of(&scenario).cluster, scenario.names(Lang::En));
    let written = run
        .history()
        .requested()
        .iter()
        .filter(|command| names.client_name(command.request.client) == Some("Bo"));
    assert_eq!(
        written.filter_map(|command| Some(names.value_name(command.op.value()?))).collect::<Vec<_>>(),
        ["rice", "soup"]
    );
    let mut session = Session::new(scenario.clone(), None);
    session.apply(SetupEdit::Clients(scenario.clients[1..].to_vec()));
    let saved: Value = serde_json::from_str(&to_json(session.scenario())).expect("JSON");
    assert_eq!(saved["clients"], json!([clients[1]]));
}

#[test]
fn ambiguous_names_of_clients_and_values_are_refused() {
    for (clients, path) in [
        (json!([{"name": "Ann"}, {"name": "Ann"}]), "clients[1].name"),
        (json!([{"name": "c2"}]), "clients[0].name"),
        (json!([{"values": ["tea", "tea"]}]), "clients[0].values[1]"),
        (json!([{"values": ["b"]}]), "clients[0].values[0]"),
    ] {
        assert_eq!(raft(json!({"clients": clients})).expect_err(path).path, path);
    }
}

#[test]
fn the_gallery_has_no_warnings_even_after_a_node_is_renamed() {
    for (id, scenario) in gallery() {
        assert_eq!(scenario.warnings(), [], "{id}");
    }
    let renamed =
        find("raft/leader-crash").expect("a story").with_name(NodeId(0), "fra").expect("a free name");
    assert_eq!(from_json(&to_json(&renamed)).expect("a scenario").warnings(), []);
}

#[test]
fn only_the_authors_own_names_get_a_warning() {
    let mut document = json!({"version": 1, "protocol": "kafka", "nodes": 4, "title": "S4 elects S2"});
    let scenario = from_json(&document.to_string()).expect("a scenario");
    assert_eq!(scenario.names(Lang::En).of(NodeId(3)), "Controller");
    assert_eq!(scenario.warnings(), []);
    document["names"] = json!(["", "Bank", ""]);
    let warnings = from_json(&document.to_string()).expect("a scenario").warnings();
    assert!(warnings.len() == 1 && warnings[0].en.contains("is read as the node “Bank”"), "{warnings:?}");
}
