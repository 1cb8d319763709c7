//! Faults on one node's links, or on a single link, are named as such.

use super::*;
use quorate::scenario::NetworkCondition;
use quorate::sim::{Delay, FaultKind};

const ALL: NodeSet = NodeSet::full(5);

fn start(session: &mut Session, kind: &FaultKind) {
    act(session, Edit::Faults(vec![FaultEdit::permanent(kind.clone())]));
}

fn slow(node: NodeId) -> FaultKind {
    FaultKind::Slow { from: NodeSet::only(node), to: ALL, extra: Delay::Constant(Span::ms(100).0) }
}

#[test]
fn writes_do_not_wait_for_a_slow_or_lossy_follower() {
    for (has_regions, node) in
        [false, true].into_iter().flat_map(|has| ALL.iter().map(move |node| (has, node)))
    {
        let lossy = FaultKind::Loss { links: Some((NodeSet::only(node), ALL)), ppm: 500_000 };
        for (kind, clause) in [(slow(node), "are slow"), (lossy, "drop 50% of packets")] {
            let mut session = sandbox("raft");
            act(&mut session, Sandbox::SetRegions(has_regions));
            session.apply(Playback::Play);
            play(&mut session, 800);
            let (first, before) =
                (leader(&session), status(&session).facts.figures.write_time.expect("a write"));
            if first == node {
                continue;
            }
            start(&mut session, &kind);
            play(&mut session, 1_500);
            assert_eq!(
                text(&session),
                format!("{first} leads, and writes succeed. Links from {node} {clause}.")
            );
            let after = status(&session).facts.figures.write_time.expect("a write");
            assert!(after.as_ms() < before.as_ms() + 20.0, "{kind:?}: {before:?}, then {after:?}");
            let repair = session.edits_to_restore_senders(&kind);
            act(&mut session, Edit::Faults(repair));
            play(&mut session, 100);
            assert_eq!((leader(&session), &status(&session).facts.faults[..]), (first, &[][..]));
        }
    }
}

#[test]
fn the_sliders_leave_the_faults_of_one_node_alone() {
    let mut session = sandbox("raft");
    play(&mut session, 800);
    start(&mut session, &slow(NodeId(3)));
    start(&mut session, &FaultKind::Loss { links: Some((NodeSet::only(NodeId(4)), ALL)), ppm: 500_000 });
    assert_eq!(NetworkCondition::Loss.value_at(session.scenario(), session.frame().at), 0);
    act(&mut session, Edit::Condition(NetworkCondition::Delay, 10));
    play(&mut session, 100);
    let said = text(&session);
    assert!(
        ["Links from S4 are slow.", "Links from S5 drop 50%", "take 10 ms longer"]
            .iter()
            .all(|part| said.contains(part)),
        "{said}"
    );
}

#[test]
fn a_single_broken_link_is_no_partition() {
    let mut session = sandbox("raft");
    play(&mut session, 800);
    let (from, to) = (NodeSet::only(NodeId(3)), NodeSet::only(leader(&session)));
    start(&mut session, &FaultKind::Cut { from, to });
    play(&mut session, 1_000);
    assert_eq!(text(&session), "S2 leads, and writes succeed. S4 cannot reach S2.");
}

#[test]
fn loss_is_written_as_a_number_unless_it_is_limited() {
    for (given, written) in [
        ("0.5", "0.5"),
        (r#"{"rate": 0.5}"#, "0.5"),
        (r#"{"to": ["S2"], "rate": 0.5}"#, r#"{"to":["S2"],"rate":0.5}"#),
    ] {
        let document =
            format!(r#"{{"version": 1, "protocol": "raft", "faults": [{{"loss": {given}, "from": 0}}]}}"#);
        let json = to_json(&from_json(&document).expect("a scenario"));
        assert!(json.contains(&format!(r#""loss":{written},"#)), "{json}");
    }
}
