//! The short cuts that keep long and crowded runs quick come to the same as the plain way.

use quorate::ask::Run;
use quorate::model::{NodeId, NodeSet, Time};
use quorate::scenario::{Scenario, from_json};
use quorate::sim::RecordKind;
use quorate::view::LaneHistory;

fn raft(fields: &str) -> Scenario {
    from_json(&format!(r#"{{"version": 1, "protocol": "raft", {fields}}}"#)).expect("a scenario")
}

#[test]
fn selected_records_are_those_of_the_kinds_and_rules() {
    let run = Run::of(&raft(r#""duration": 600"#)).cluster;
    let (trace, rules) = (run.trace(), [true, false].repeat(128));
    let is_wanted = |place: &usize| {
        let record = &trace.records()[*place];
        record.kind == RecordKind::Role || record.rule().is_some_and(|rule| rule.code % 2 == 0)
    };
    let plain: Vec<usize> = (12..200).filter(is_wanted).collect();
    assert!(plain.len() > 5);
    assert_eq!(trace.select(12..200, &[RecordKind::Role], &rules), plain);
}

#[test]
fn lanes_are_the_same_when_read_in_pieces() {
    let run = Run::of(&raft(r#""faults": [{"crash": "S1", "from": 300, "until": 700}]"#)).cluster;
    let (mut whole, mut pieces) = (LaneHistory::default(), LaneHistory::default());
    whole.follow(&*run);
    while !pieces.read_new_records_up_to(&*run, 7) {}
    for node in NodeId::all(whole.nodes()) {
        assert_eq!(pieces.lane(node, Time(0), run.end()), whole.lane(node, Time(0), run.end()));
    }
    assert_eq!(pieces.decided(Time(0), run.end()), whole.decided(Time(0), run.end()));
}

#[test]
fn the_quorum_value_of_a_system_is_the_largest_that_a_quorum_reaches() {
    let rule = raft(r#""nodes": 4, "quorums": {"grid": {"rows": 2, "columns": 2}}"#).rule();
    for digits in 0..1 << 8 {
        let values: Vec<u32> = (0..4).map(|node| digits >> (2 * node) & 3).collect();
        let reach = |least| NodeId::all(4).filter(|node| values[node.index()] >= least).collect::<NodeSet>();
        assert_eq!(
            Some(rule.quorum_value(0, &values)),
            (0..4).rfind(|least| rule.is_quorum(0, reach(*least)))
        );
    }
}
