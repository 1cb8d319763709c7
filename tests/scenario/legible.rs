//! The picture can be read at every size, and shows only what holds.

use quorate::ask::Run;
use quorate::draw::{ClusterDiagram, DiagramInput, Shape};
use quorate::model::{Lang, Time};
use quorate::scenario::{Scenario, View, find, from_json};
use quorate::sim::{Frame, RunPosition, SimulatedRun};
use quorate::tell::Narration;

/// The pictures of a phone, a laptop and a slide, each with its zoom.
const SIZES: [((f64, f64), f64); 3] =
    [((390.0, 404.0), 1.15), ((895.0, 380.0), 1.29), ((720.0, 370.0), 1.15)];

/// All shapes of a moment as a story shows it, and the zoom.
fn shapes(
    scenario: &Scenario,
    run: &mut dyn SimulatedRun,
    moment: RunPosition,
    look: impl FnOnce(&mut DiagramInput),
) -> (Vec<Shape>, f64) {
    fn collect(shape: &Shape, all: &mut Vec<Shape>) {
        all.push(shape.clone());
        shape.inside.iter().for_each(|inner| collect(inner, all));
    }
    let (layout, mut frame, mut stage, mut all) =
        (scenario.layout(), Frame::default(), ClusterDiagram::default(), Vec::new());
    run.seek(moment);
    run.frame(&mut frame);
    let mut sight = DiagramInput::new(&layout, run, &frame, Lang::En, SIZES[1].0);
    (sight.is_told, sight.has_votes_beside, sight.zoom) = (true, true, SIZES[1].1);
    look(&mut sight);
    stage.set(&sight);
    collect(&stage.still_image(&sight), &mut all);
    (all, stage.drawing().zoom)
}

fn at(id: &str, us: u64) -> Vec<Shape> {
    let scenario = find(id).expect("a scenario");
    shapes(scenario, &mut *Run::of(scenario).cluster, RunPosition::Time(Time(us)), |_| ()).0
}

fn count(shapes: &[Shape], text: &str) -> usize {
    shapes.iter().filter(|shape| shape.text.contains(text)).count()
}

fn attribute<'a>(shape: &'a Shape, name: &str) -> Option<&'a str> {
    shape.attributes.iter().find(|(own, _)| *own == name).map(|(_, value)| value.as_str())
}

fn assert_legible((shapes, zoom): &(Vec<Shape>, f64), place: &str) {
    for shape in shapes.iter().filter(|shape| !shape.text.is_empty()) {
        let size: f64 = attribute(shape, "font-size").and_then(|size| size.parse().ok()).expect("a size");
        assert!(size * zoom >= 11.0, "{place}: {} has {} px", shape.text, size * zoom);
    }
}

#[test]
fn no_text_of_a_first_story_is_under_11_px_and_every_node_keeps_its_name() {
    for scenario in super::first_stories() {
        let mut run = Run::of(scenario).cluster;
        for stop in Narration::of(scenario, &scenario.story, true, &*run).steps() {
            let moment = stop.moment(&*run);
            for ((size, zoom), lang) in SIZES.into_iter().zip([Lang::En, Lang::Zh].into_iter().cycle()) {
                for (_, view) in View::NAMED {
                    let look = |sight: &mut DiagramInput| {
                        (sight.size, sight.zoom, sight.lang, sight.view) = (size, zoom, lang, view)
                    };
                    let (drawn, place) = (
                        shapes(scenario, &mut *run, moment, look),
                        format!("{}, {size:?}, {view:?}", scenario.id),
                    );
                    assert_legible(&drawn, &place);
                    let names = drawn.0.iter().filter(|shape| shape.class.contains("node-name"));
                    assert!(view == View::Sequence || names.count() == scenario.instances(), "{place}");
                }
            }
        }
    }
}

#[test]
fn many_nodes_in_a_small_picture_lose_their_names_before_these_shrink() {
    for (protocol, nodes) in [("raft", 15), ("raft", 101), ("tendermint", 40), ("paxos-commit", 30)] {
        let document =
            format!(r#"{{"version": 1, "protocol": "{protocol}", "nodes": {nodes}, "duration": 400}}"#);
        let scenario = from_json(&document).expect("a scenario");
        let mut run = Run::of(&scenario).cluster;
        for size in [(390.0, 404.0), (300.0, 160.0)] {
            let look = |sight: &mut DiagramInput| (sight.size, sight.has_votes_beside) = (size, false);
            let drawn = shapes(&scenario, &mut *run, RunPosition::Time(Time::ms(350)), look);
            assert_legible(&drawn, &document);
            assert_eq!(
                drawn.0.iter().filter(|shape| shape.class == "node-body").count(),
                nodes,
                "{document}"
            );
        }
    }
}

#[test]
fn an_earlier_quorum_is_drawn_only_while_it_is_the_point() {
    assert_eq!(count(&at("raft/in-both", 520_000), "earlier: stored c"), 1);
    assert_eq!(count(&at("raft/in-both", 800_000), "earlier"), 0);
    let lock = at("majority-lock/two-clients", 155_451);
    assert_eq!([count(&lock, "granted to Client A"), count(&lock, "granted to Client B")], [0, 1]);
}

#[test]
fn two_sides_have_one_wall() {
    let shapes = at("version-store/siblings", 155_059);
    let wall = shapes.iter().find(|shape| shape.class == "sc-wall").and_then(|wall| attribute(wall, "d"));
    assert_eq!(wall.map(|way| way.matches('M').count()), Some(1));
}

#[test]
fn a_wall_ends_before_the_logs() {
    for (id, ms) in [("redis-sentinel/wait", 1_100), ("kafka/last-replica", 1_550)] {
        let scenario = find(id).expect("a scenario");
        for (axis, (size, zoom)) in [(1, SIZES[0]), (0, SIZES[1])] {
            let look = |sight: &mut DiagramInput| (sight.size, sight.zoom) = (size, zoom);
            let (all, _) =
                shapes(scenario, &mut *Run::of(scenario).cluster, RunPosition::Time(Time::ms(ms)), look);
            let wall =
                all.iter().find(|shape| shape.class == "sc-wall").and_then(|wall| attribute(wall, "d"));
            let numbers =
                wall.expect("a wall").split(['M', 'L', ' ', ',']).filter_map(|part| part.parse::<f64>().ok());
            let end = numbers.skip(axis).step_by(2).reduce(f64::max).expect("its ends");
            let head = all
                .iter()
                .find(|shape| shape.text == "log")
                .and_then(|head| attribute(head, ["x", "y"][axis]));
            assert!(end < head.expect("the logs").parse().expect("a number"), "{id} in {size:?}: {end}");
        }
    }
}

#[test]
fn a_broadcast_has_one_label_and_rivals_their_own_colours() {
    assert_eq!(count(&at("tendermint/stakes", 150_000), "precommit nil"), 1);
    let election = at("raft/in-both", 25_000);
    assert_eq!(count(&election, "vote? term 1"), 2);
    let candidates: Vec<_> = election.iter().filter(|shape| shape.class.contains("rank-1")).collect();
    assert!(matches!(candidates[..], [one, other] if one.class != other.class), "{candidates:?}");
}

#[test]
fn signed_votes_and_a_primary_component_are_drawn_as_quorums() {
    let tally = at("tendermint/stakes", 150_000);
    assert_eq!([count(&tally, "precommits for nil"), count(&tally, "signed at")], [1, 0]);
    let shrunk = at("dynamic-voting/in-turn", 2_600_000);
    assert_eq!([count(&shrunk, "last primary component"), count(&shrunk, "2 of 5 nodes")], [1, 1]);
}

#[test]
fn both_primary_components_of_a_split_brain_are_drawn() {
    let scenario = find("dynamic-voting/half-is-enough").expect("a scenario");
    let mut run = Run::of(scenario).cluster;
    let moment = RunPosition::Event(run.violations()[0].event);
    let (shapes, _) = shapes(scenario, &mut *run, moment, |_| ());
    assert_eq!([count(&shapes, "last primary component"), count(&shapes, "no overlap")], [2, 1]);
}

#[test]
fn a_paused_leader_of_an_earlier_component_is_no_split_brain() {
    let document = r#"{"version": 1, "protocol": "dynamic-voting", "duration": 5000, "faults": [
        {"crash": "S4", "from": 300, "until": 1300}, {"crash": "S5", "from": 300, "until": 1300},
        {"pause": "S1", "from": 1200}, {"crash": "S2", "from": 2300}, {"crash": "S3", "from": 3300}]}"#;
    let scenario = quorate::scenario::from_json(document).expect("a document");
    let mut run = Run::of(&scenario).cluster;
    let (shapes, _) = shapes(&scenario, &mut *run, RunPosition::Time(Time::ms(4_800)), |_| ());
    assert_eq!([count(&shapes, "last primary component"), count(&shapes, "no overlap")], [1, 0]);
}

#[test]
fn a_double_vote_is_named() {
    let scenario = find("raft/forgets-vote").expect("a scenario");
    let mut run = Run::of(scenario).cluster;
    let moment = RunPosition::Event(run.violations()[0].event);
    let (shapes, _) = shapes(scenario, &mut *run, moment, |_| ());
    assert_eq!([count(&shapes, "voted twice"), count(&shapes, "no overlap")], [1, 0]);
}

#[test]
fn a_dropped_message_leaves_a_cross() {
    let crosses = |drop: &str| {
        let document = format!(
            r#"{{"version": 1, "protocol": "raft", "nodes": 3, "duration": 100, "network": {{"delay": 10}}, "clients": [],
                "by_hand": [{{"timeout": "S1", "timer": "Election", "at": 10}}{drop}]}}"#
        );
        let scenario = from_json(&document).expect("a scenario");
        let (shapes, _) =
            shapes(&scenario, &mut *Run::of(&scenario).cluster, RunPosition::Time(Time::ms(16)), |_| ());
        shapes.iter().filter(|shape| attribute(shape, "stroke-width") == Some("2.4")).count()
    };
    assert_eq!(
        crosses(r#", {"drop": {"from": "S1", "to": "S3", "kind": "RequestVote"}, "at": 15}"#),
        crosses("") + 1
    );
}
