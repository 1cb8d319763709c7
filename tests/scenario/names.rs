//! The names of nodes: they stand wherever ids may, unfit ones are refused, and they stay text in a picture.

use quorate::ask::Run;
use quorate::draw::{Picture, Seen, Show, Theme};
use quorate::model::{Lang, NodeId};
use quorate::scenario::{Refusal, Scenario, from_json, replay, to_json};
use quorate::sim::Frame;
use quorate::sweep::{Axis, Sweep};
use serde_json::{Value, json};

fn named(names: Value, node: &str) -> Result<Scenario, Refusal> {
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
fn a_name_stands_for_its_node_in_faults_and_claims() {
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
    let picture =
        Picture { show: Show::Both, theme: Theme::Light, lang: Lang::En, width: 1_000.0, has_ground: true };
    let svg = picture.draw(&Seen { scenario: &scenario, run: &*run, frame: &frame, stop: None, won: None });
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
