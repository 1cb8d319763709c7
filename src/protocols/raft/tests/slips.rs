//! Tests in which each message is late or repeated, and in which each server crashes between any two effects.

use super::*;
use crate::model::{Key, Op, Value};
use crate::quorum::Rule;
use crate::rig::FaultInjectionTest;

const X: Key = Key(0);
const ASKS: &[Op] = &[
    Op::Write { key: X, value: Value(1) },
    Op::Cas { key: X, expect: Value(1), value: Value(2) },
    Op::Reweigh { to: 0 },
    Op::Acquire { key: X },
    Op::Read { key: X },
];

/// Three servers with a vote and a learner, to which a change gives the vote of S1. Snapshots are taken now
/// and then.
fn four() -> Rig<Raft> {
    let later = [Rule::new(&[0, 1, 1, 1], &[2, 2])];
    let snapshots = |settings: &mut Settings| settings.set("snapshot-every", SettingValue::Number(3));
    Rig::with_planned_configs(&[1, 1, 1, 0], &[2, 2], &later, snapshots)
        .watch_all()
        .after_each(Raft::assert_invariants)
}

fn beat_all(rig: &mut Rig<Raft>) {
    rig.ids().for_each(|node| rig.fire(node, Timer::Heartbeat));
}

#[test]
fn no_slip_breaks_anything_and_everybody_is_answered() {
    let play = FaultInjectionTest {
        cluster: four,
        requests: ASKS,
        script: &[
            |rig| rig.fire(s(1), Timer::Election),
            Rig::deliver_all,
            |rig| (0..2).for_each(|place| rig.request_at_leader(place, ASKS[place])),
            |rig| rig.deliver_among(&[s(1), s(2)]),
            |rig| rig.fire(s(3), Timer::Election),
            |rig| rig.deliver_among(&[s(2), s(3)]),
            |rig| rig.fire(s(2), Timer::Election),
            Rig::deliver_all,
            |rig| rig.request_at_leader(2, ASKS[2]),
            |rig| rig.deliver_among(&[s(1), s(2), s(4)]),
            beat_all,
            Rig::deliver_all,
            |rig| (3..5).for_each(|place| rig.request_at_leader(place, ASKS[place])),
            |rig| rig.ids().for_each(|node| rig.fire(node, Timer::Transfer)),
            Rig::deliver_all,
        ],
        recovery_step: |rig| {
            rig.deliver_all();
            for node in rig.ids() {
                if rig.timer(node, Timer::Transfer).is_some() {
                    rig.timeout(node, Timer::Transfer);
                }
            }
            // A server that lacks entries is not elected. Then the next one stands for election.
            for node in rig.ids() {
                if !rig.ids().any(|node| leads(rig, node)) {
                    rig.fire(node, Timer::Election);
                    rig.deliver_all();
                }
            }
            beat_all(rig);
            rig.deliver_all();
        },
    };
    play.run_with_each_fault(500);
}
