//! Tests of snapshots, which replace slots by a state.

use super::*;
use crate::model::Index;

fn base(rig: &Rig<MultiPaxos>, node: NodeId) -> u32 {
    rig.node(node).node.durable.log.base().index.0
}

/// S1 leads, and S1 and S2 have compacted slots that S3 has missed.
fn compacted() -> Rig<MultiPaxos> {
    let mut rig = cluster(3, number("snapshot", 4));
    settled(&mut rig, s(1));
    for value in 0..10 {
        rig.request(s(1), write(value));
        rig.drop_to(s(3));
        rig.deliver_all();
    }
    rig.timeout(s(1), Timer::Heartbeat);
    rig.drop_to(s(3));
    rig.deliver_all();
    assert_eq!((base(&rig, s(1)), base(&rig, s(2)), chosen(&rig, s(2))), (8, 8, 10));
    rig
}

#[test]
fn a_follower_behind_the_compaction_gets_the_state() {
    let mut rig = compacted();
    beat(&mut rig, s(1));
    assert_eq!(
        (rig.times_fired(s(1), "SendSnapshot"), rig.times_fired(s(3), "InstallSnapshot"), chosen(&rig, s(3))),
        (1, 1, 8)
    );
    beat(&mut rig, s(1));
    assert_eq!((chosen(&rig, s(3)), base(&rig, s(3))), (10, 8));
    assert_eq!(rig.node(s(3)).node.machine, rig.node(s(1)).node.machine);
    assert_eq!(rig.node(s(3)).node.durable.log.iter_from(Index(1)).count(), 2);
}

#[test]
fn a_restart_begins_with_the_snapshot() {
    let mut rig = compacted();
    rig.crash(s(2));
    rig.restart(s(2));
    assert_eq!((base(&rig, s(2)), chosen(&rig, s(2))), (8, 8));
    beat(&mut rig, s(1));
    assert_eq!(rig.node(s(2)).node.machine, rig.node(s(1)).node.machine);
}

/// If the nodes that promise have compacted slots that a candidate needs, their promises count only after the
/// candidate has installed their state.
#[test]
fn a_candidate_behind_the_compaction_installs_it_first() {
    let mut rig = compacted();
    rig.crash(s(1));
    rig.timeout(s(3), Timer::Election);
    // The ballot of S1 is not lower, so the first attempt is refused.
    rig.deliver_all();
    if !rig.inspect(s(3)).leads {
        rig.timeout(s(3), Timer::Election);
        rig.deliver(s(3), s(2));
        assert_eq!(rig.in_flight_names(s(2), s(3)), ["Snapshot", "Promise"]);
        // The promise arrives before the snapshot.
        let snapshot = rig.take_message(s(2), s(3));
        rig.deliver(s(2), s(3));
        assert_eq!((rig.times_fired(s(3), "AwaitSnapshot"), rig.inspect(s(3)).leads), (1, false));
        rig.inject(s(2), s(3), snapshot);
        rig.deliver_all();
    }
    assert!(rig.inspect(s(3)).leads);
    rig.request(s(3), write(50));
    rig.deliver_all();
    assert_eq!((chosen(&rig, s(3)), rig.violated_properties()), (11, vec![]));
    beat(&mut rig, s(3));
    assert_eq!(rig.node(s(3)).node.machine, rig.node(s(2)).node.machine);
}

#[test]
fn a_leader_that_proposes_in_slots_that_are_gone_is_told_yes() {
    let mut rig = compacted();
    let new = ballot(9, s(3));
    rig.inject(s(3), s(2), Accept { ballot: new, slot: Index(3), command: command(3), chosen: Index(0) });
    assert_eq!(rig.take_message(s(2), s(3)), Accepted { ballot: new, slot: Index(3) }.into());
    assert_eq!((rig.node(s(2)).node.promised(), rig.times_fired(s(2), "AcceptAgain")), (new, 1));
}

#[test]
fn what_it_holds_beyond_a_snapshot_stays() {
    let mut rig = compacted();
    let accept = |slot| Accept { ballot: ballot(1, s(1)), slot, command: command(slot.0), chosen: Index(0) };
    rig.inject(s(1), s(3), accept(Index(9)));
    rig.inject(s(1), s(3), accept(Index(12)));
    rig.drop_all();
    rig.inject(s(3), s(2), Learn { ballot: ballot(1, s(1)), first: Index(1) });
    rig.deliver_all();
    let disk = &rig.node(s(3)).node.durable;
    assert_eq!((disk.log.base().index, disk.log.last_index(), chosen(&rig, s(3))), (Index(8), Index(9), 8));
    assert_eq!(disk.beyond.keys().copied().collect::<Vec<_>>(), [Index(12)]);
}
