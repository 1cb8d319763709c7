//! Tests in which each message is late or repeated, and in which each node crashes between any two effects.

use super::*;
use crate::model::Key;
use crate::rig::FaultInjectionTest;

const X: Key = Key(0);
const ASKS: &[Op] = &[
    Op::Write { key: X, value: Value(1) },
    Op::Cas { key: X, expect: Value(1), value: Value(2) },
    Op::Cas { key: X, expect: Value(2), value: Value(3) },
    Op::Acquire { key: X },
    Op::Read { key: X },
];

fn beat_all(rig: &mut Rig<MultiPaxos>) {
    rig.ids().for_each(|node| rig.fire(node, Timer::Heartbeat));
}

#[test]
fn no_slip_breaks_anything_and_everybody_is_answered() {
    let play = FaultInjectionTest {
        cluster: || cluster(3, number("snapshot", 2)),
        requests: ASKS,
        script: &[
            |rig| rig.fire(s(1), Timer::Election),
            Rig::deliver_all,
            |rig| (0..3).for_each(|place| rig.request_at_leader(place, ASKS[place])),
            |rig| rig.deliver_among(&[s(1), s(2)]),
            |rig| rig.fire(s(3), Timer::Election),
            |rig| rig.deliver_among(&[s(2), s(3)]),
            |rig| rig.request_at_leader(3, ASKS[3]),
            Rig::deliver_all,
            |rig| rig.fire(s(2), Timer::Election),
            Rig::deliver_all,
            |rig| rig.request_at_leader(4, ASKS[4]),
            beat_all,
            Rig::deliver_all,
        ],
        recovery_step: |rig| {
            rig.deliver_all();
            for node in rig.ids() {
                if !rig.ids().any(|node| rig.inspect(node).leads) {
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
