//! Tests of snapshots, which replace entries of the log.

use super::*;
use crate::model::{Index, Op, Outcome};
use crate::quorum::Rule;

fn every(entries: u32) -> impl FnOnce(&mut Settings) {
    move |settings| settings.set("snapshot-every", SettingValue::Number(entries))
}

fn writes(rig: &mut Rig<Raft>, count: u32) {
    for value in 0..count {
        rig.request(s(1), write(value));
    }
}

#[test]
fn a_follower_that_lags_gets_the_snapshot() {
    let mut rig = cluster(3, every(4));
    settled(&mut rig, s(1));
    writes(&mut rig, 9);
    rig.deliver_among(&[s(1), s(2)]);
    assert_eq!(rig.times_fired(s(1), "TakeSnapshot"), 2);
    let base = rig.node(s(1)).server.durable.log.base();
    assert_eq!(base.index, Index(8));
    rig.drop_all();
    beat(&mut rig, s(1));
    assert_eq!((rig.times_fired(s(1), "SendSnapshot"), rig.times_fired(s(3), "InstallSnapshot")), (1, 1));
    assert_eq!(rig.node(s(3)).server.machine, rig.node(s(1)).server.machine);
    assert_eq!(rig.inspect(s(3)).commit, Index(10));
    assert_eq!(rig.node(s(3)).server.durable.log.base(), base);
    // The same snapshot again changes nothing.
    let snapshot = rig.disk(s(1)).snapshot.clone().expect("a snapshot");
    let before = rig.node(s(3)).clone();
    rig.inject(s(1), s(3), InstallSnapshot { term: Term(1), snapshot });
    assert_eq!((rig.times_fired(s(3), "HaveSnapshot"), rig.node(s(3)) == &before), (1, true));
}

#[test]
fn a_restart_goes_on_from_the_snapshot() {
    let mut rig = cluster(3, every(4));
    settled(&mut rig, s(1));
    writes(&mut rig, 5);
    rig.deliver_all();
    beat(&mut rig, s(1));
    let before = rig.node(s(2)).server.machine.clone();
    rig.crash(s(2));
    rig.restart(s(2));
    assert_eq!(rig.inspect(s(2)).commit, rig.disk(s(2)).log.base().index);
    assert!(rig.inspect(s(2)).commit >= Index(4));
    beat(&mut rig, s(1));
    assert_eq!(rig.node(s(2)).server.machine, before);
    // The server recognises a retry although its entry is compacted away.
    let id = rig.replies()[0].1;
    rig.request_as(s(1), id, write(0));
    assert_eq!((rig.times_fired(s(1), "AnswerRetry"), rig.reply(id)), (1, Some(Outcome::Done)));
}

#[test]
fn late_appends_of_what_is_compacted_change_nothing() {
    let mut rig = cluster(3, every(2));
    settled(&mut rig, s(1));
    rig.request(s(1), write(0));
    rig.duplicate(s(1), s(2));
    rig.deliver(s(1), s(2));
    let late = rig.take_message(s(1), s(2));
    rig.request(s(1), write(1));
    rig.deliver_all();
    beat(&mut rig, s(1));
    let before = rig.node(s(2)).clone();
    assert!(before.server.durable.log.base().index >= Index(2));
    rig.inject(s(1), s(2), late);
    assert_eq!(rig.node(s(2)), &before);
    assert_eq!(rig.violated_properties(), [] as [&str; 0]);
}

#[test]
fn a_snapshot_carries_the_configuration() {
    let later = [Rule::new(&[0, 1, 1, 1], &[2, 2])];
    let mut rig = Rig::<Raft>::with_planned_configs(&[1, 1, 1, 0], &[2, 2], &later, every(2))
        .watch_all()
        .after_each(Raft::assert_invariants);
    settled(&mut rig, s(2));
    rig.request(s(2), Op::Reweigh { to: 0 });
    rig.deliver_among(&[s(2), s(3), s(4)]);
    for value in 0..4 {
        rig.request(s(2), write(value));
    }
    rig.deliver_among(&[s(2), s(3), s(4)]);
    rig.drop_all();
    beat(&mut rig, s(2));
    assert_eq!(rig.times_fired(s(1), "InstallSnapshot"), 1);
    rig.fire(s(1), Timer::Election);
    assert_eq!(rig.times_fired(s(1), "StayLearner"), 1, "as the snapshot says");
    rig.crash(s(1));
    rig.restart(s(1));
    rig.fire(s(1), Timer::Election);
    assert_eq!(rig.times_fired(s(1), "StayLearner"), 2, "as its disk says");
}
