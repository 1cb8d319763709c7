//! Quorums figures: what they say about failures, taps and picked groups, and the order of their sites.

use quorate::ask::Run;
use quorate::catalogue::PROTOCOLS;
use quorate::figure::{Figure, OutcomeStatement, QuorumPicture};
use quorate::model::{Lang, NodeSet, Time};
use quorate::scenario::{Scenario, View, from_json, from_link, to_json, to_link};
use quorate::sim::{Frame, RunPosition};

const AURORA: &str = r#""nodes": 6, "thresholds": {"read": 3, "write": 4},
    "sites": {"AZ-a": ["S1", "S2"], "AZ-b": ["S3", "S4"], "AZ-c": ["S5", "S6"]},
    "faults": [{"crash": "AZ-a", "from": 300}, {"crash": "S3", "from": 500}]"#;

fn read(protocol: &str, fields: &str) -> Scenario {
    from_json(&format!(r#"{{"version": 1, "protocol": "{protocol}", "duration": 1000, {fields}}}"#))
        .expect(fields)
}

fn figure(scenario: &Scenario, vary: &str) -> Figure {
    Figure::new(scenario, vary, View::Quorums).expect(vary)
}

fn statement(figure: &Figure, index: usize) -> OutcomeStatement {
    let scenario = figure.scenario(index);
    figure.describe_outcome(&scenario, &*Run::of(&scenario).cluster)
}

fn tapped(scenario: &Scenario, ask: impl Fn(&QuorumPicture) -> Option<OutcomeStatement>) -> String {
    let (mut run, mut frame) = (Run::of(scenario).cluster, Frame::default());
    run.seek(RunPosition::Time(Time::ms(900)));
    run.frame(&mut frame);
    ask(&QuorumPicture::new(scenario, &*run, &frame))
        .map(|said| said.sentence.get(Lang::En).to_owned())
        .unwrap_or_default()
}

#[test]
fn each_phase_is_counted_at_the_moment_that_is_drawn() {
    let aurora = figure(&read("abd", AURORA), "faults[1]=off,on");
    let [zone, more] = [0, 1].map(|index| statement(&aurora, index));
    assert_eq!(more.sentence.get(Lang::En), "3 of 6 nodes are up: enough to read (3), too few to write (4).");
    assert_eq!([&zone, &more].map(|one| one.label.get(Lang::En)), ["read and write", "read only"]);
    assert_ne!(zone.tone, more.tone);
    let earlier = statement(&aurora.with_time(Some(Time::ms(400))), 1);
    assert!(earlier.sentence.get(Lang::En).starts_with("4 of 6 nodes are up"), "{earlier:?}");
}

#[test]
fn a_tap_takes_a_node_down_or_brings_it_back() {
    let after =
        |bits| tapped(&read("abd", AURORA), |picture| picture.describe_survivors(NodeSet::from_bits(bits)));
    assert_eq!(after(0b0100), "4 of 6 nodes are up: enough to read (3) and write (4).");
    assert_eq!(after(0b1000), "2 of 6 nodes are up: too few to read (3) or write (4).");
}

#[test]
fn no_protocol_has_a_quorum_without_nodes() {
    for entry in PROTOCOLS {
        let said =
            tapped(&read(entry.id, r#""nodes": 6"#), |picture| picture.describe_survivors(NodeSet::full(6)));
        assert!(said.is_empty() || said.contains("0 of") && !said.contains("enough"), "{}: {said}", entry.id);
    }
}

#[test]
fn only_votes_that_can_be_gathered_count() {
    for (fields, fault, expected) in [
        (r#""nodes": 4"#, r#""partition": [["S1", "S2"]]"#, "2 of 4 nodes: too few for a quorum (3)"),
        (r#""nodes": 2"#, r#""cut": {"from": ["S1"], "to": ["S2"]}"#, "1 of 2 nodes: too few"),
        (r#""nodes": 3"#, r#""pause": "S2""#, "2 of 3 nodes are up: enough"),
        (r#""weights": [3, 1, 1]"#, r#""crash": "S1""#, "with 2 of 5 votes: too few"),
        (
            r#""thresholds": {"elect": 2, "commit": 2}"#,
            r#""partition": [["S1", "S2"]]"#,
            "each have a quorum",
        ),
        (r#""thresholds": {"elect": 2, "commit": 2}"#, r#""crash": "S1""#, "can miss each other"),
    ] {
        let scenario = read("raft", &format!(r#"{fields}, "faults": [{{{fault}, "from": 400}}]"#));
        let said = statement(&figure(&scenario, "none"), 0).sentence;
        assert!(said.get(Lang::En).contains(expected), "{fault}: {said:?}");
    }
}

#[test]
fn two_picked_majorities_share_a_node_but_smaller_quorums_need_not() {
    let after = |size: u32, bits| {
        let scenario = read("raft", &format!(r#""thresholds": {{"elect": {size}, "commit": {size}}}"#));
        tapped(&scenario, |picture| picture.describe_groups([NodeSet::EMPTY, NodeSet::from_bits(bits)]))
    };
    assert_eq!(
        after(3, 0b100),
        "Group B is not a quorum yet, and every node that it could add is in group A."
    );
    assert_eq!(after(3, 0b101), "Both groups are quorums, and they share S1.");
    assert_eq!(after(2, 0), "Both groups are quorums, and they share no node.");
}

#[test]
fn sites_keep_their_written_order_which_does_not_change_the_run() {
    let with = |sites: &str| {
        let latency = r#""latencies": [{"between": ["West", "East"], "delay": [20, 30]}]"#;
        read("raft", &format!(r#""nodes": 3, "names": ["rabbit@a"], "sites": {{{sites}}}, {latency}"#))
    };
    let written = with(r#""West": ["S3"], "East": ["rabbit@a"], "North": ["S2"]"#);
    let saved = from_json(&to_json(&written)).expect("a document");
    let (linked, _) = from_link(&to_link(&written, None)).expect("a link").expect("a scenario");
    for scenario in [saved, linked, figure(&written, "weights[0]=1..3").scenario(2)] {
        assert!(scenario.sites.iter().map(|site| &site.name).eq(["West", "East", "North"]));
    }
    let sorted = with(r#""East": ["S1"], "North": ["S2"], "West": ["S3"]"#);
    let [one, other] = [written, sorted].map(|scenario| Run::of(&scenario).cluster);
    assert!(one.trace().records().iter().eq(other.trace().records().iter()));
}

#[test]
fn a_handout_has_the_document_that_stored_answers_refer_to() {
    let with = |sites| to_json(&read("raft", &format!(r#""sites": {sites}, "handout": {{}}"#)));
    assert_eq!(with(r#"{"A": ["S2"], "B": ["S1"]}"#), with(r#"{"B": ["S1"], "A": ["S2"]}"#));
}
