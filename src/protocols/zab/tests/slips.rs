//! Tests in which each message is late or repeated, and in which each server crashes between any two effects.

use super::*;
use crate::model::{Key, Op, SettingValue, Value};
use crate::rig::FaultInjectionTest;

const X: Key = Key(0);
const ASKS: &[Op] = &[
    Op::Write { key: X, value: Value(1) },
    Op::Cas { key: X, expect: Value(1), value: Value(2) },
    Op::Cas { key: X, expect: Value(2), value: Value(3) },
    Op::Acquire { key: X },
    Op::Read { key: X },
];

/// Lets every running timer run out, except those that would end a working connection.
fn tick(rig: &mut Rig<Zab>) {
    for node in rig.ids() {
        for timer in [Timer::Notify, Timer::Settle, Timer::Tick] {
            if rig.timer(node, timer).is_some() {
                rig.timeout(node, timer);
                rig.deliver_all();
            }
        }
    }
}

#[test]
fn no_slip_breaks_anything_and_everybody_is_answered() {
    let play = FaultInjectionTest {
        cluster: || cluster(3, |settings| settings.set("snapshot", SettingValue::Number(2))),
        requests: ASKS,
        script: &[
            Rig::deliver_all,
            tick,
            |rig| (0..3).for_each(|place| rig.request_at_leader(place, ASKS[place])),
            |rig| rig.deliver_among(&[s(2), s(3)]),
            |rig| rig.fire(s(3), Timer::Contact),
            |rig| rig.deliver_among(&[s(1), s(3)]),
            |rig| rig.fire(s(2), Timer::Contact),
            Rig::deliver_all,
            tick,
            |rig| rig.request_at_leader(3, ASKS[3]),
            tick,
            |rig| rig.request_at_leader(4, ASKS[4]),
            Rig::deliver_all,
        ],
        recovery_step: |rig| {
            let heard = |rig: &Rig<Zab>, node| rig.times_fired(node, "HearPing");
            let before: Vec<usize> = rig.ids().map(|node| heard(rig, node)).collect();
            tick(rig);
            tick(rig);
            for (node, before) in rig.ids().zip(before) {
                // A leader checks which servers it has heard from. A follower that has heard from its leader
                // continues to wait.
                if rig.timer(node, Timer::Contact).is_some() && heard(rig, node) == before {
                    rig.timeout(node, Timer::Contact);
                }
            }
            rig.deliver_all();
        },
    };
    play.run_with_each_fault(500);
}
