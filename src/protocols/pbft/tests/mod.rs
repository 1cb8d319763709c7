//! PBFT in the rig. S1 is the primary of view 0, S2 that of view 1; a liar's votes are handed in by the test.

use super::messages::{PrePrepare, Signed};
use super::store::Write;
use super::*;
use crate::model::{Durable as _, Key, Op, Phase, SettingValue, SignedVote, Value};
use crate::rig::invariants::{assert_corruptions_detected, run_with_byzantine_nodes};
use crate::rig::{FaultInjectionTest, RandomEventMix, Rig, s, write};

/// Four replicas, with a checkpoint after every second request.
fn cluster() -> Rig<Pbft> {
    Rig::new(&[1; 4], &[3; 3], |settings| settings.set("checkpoint", SettingValue::Number(2))).watch_all()
}

fn vote(n: u32, phase: Phase, value: u32) -> SignedVote {
    SignedVote::new(Index(n), 0, phase as u8, Some(Command::empty_block(Value(value))))
}

fn restart(rig: &mut Rig<Pbft>, node: u8) {
    rig.crash(s(node));
    rig.restart(s(node));
}

/// The values that a replica has executed; `None` is a null request.
fn executed(rig: &Rig<Pbft>, node: u8) -> Vec<Option<Value>> {
    rig.disk(s(node)).log.iter_from(Index(1)).map(|entry| entry.command.op.value()).collect()
}

/// The primary goes down, and the others change views.
fn replace_primary(rig: &mut Rig<Pbft>) {
    rig.crash(s(1));
    rig.drop_all();
    (2..=4).for_each(|node| rig.fire(s(node), Timer::View));
    rig.deliver_all();
}

#[test]
fn a_replica_prepares_one_request_for_a_number_and_only_that_of_the_primary() {
    let mut rig = cluster();
    rig.inject(s(2), s(4), PrePrepare { vote: vote(1, PREPARE, 2) });
    rig.inject(s(1), s(4), PrePrepare { vote: vote(1, PREPARE, 1) });
    restart(&mut rig, 4);
    rig.inject(s(1), s(4), PrePrepare { vote: vote(1, PREPARE, 2) });
    rig.inject(s(1), s(4), PrePrepare { vote: vote(5, PREPARE, 3) });
    assert_eq!(rig.disk(s(4)).signed_votes, [vote(1, PREPARE, 1)], "number 5 is above the high water mark");
    assert_eq!(rig.times_fired(s(4), "RefuseSecond"), 1);
}

#[test]
fn a_doubled_vote_counts_once() {
    let mut rig = cluster();
    for from in [1, 1, 1] {
        rig.inject(s(from), s(4), Signed { vote: vote(1, PREPARE, 1) });
    }
    for from in [1, 2, 2, 1] {
        rig.inject(s(from), s(4), Signed { vote: vote(1, COMMIT, 1) });
    }
    assert!(rig.disk(s(4)).prepared.is_empty() && rig.decisions().is_empty());
    rig.inject(s(3), s(4), Signed { vote: vote(1, COMMIT, 1) });
    assert_eq!(executed(&rig, 4), [Some(Value(1))]);
}

#[test]
fn a_replica_that_has_left_a_view_signs_nothing_in_it() {
    let mut rig = cluster();
    rig.inject(s(1), s(4), PrePrepare { vote: vote(1, PREPARE, 1) });
    rig.fire(s(4), Timer::View);
    restart(&mut rig, 4);
    rig.inject(s(2), s(4), Signed { vote: vote(1, PREPARE, 1) });
    rig.inject(s(1), s(4), PrePrepare { vote: vote(2, PREPARE, 2) });
    assert_eq!(rig.disk(s(4)).signed_votes, [vote(1, PREPARE, 1)]);
}

#[test]
fn a_new_view_keeps_what_one_replica_has_prepared_and_fills_the_gap() {
    let mut rig = cluster();
    [3, 4].into_iter().for_each(|to| rig.inject(s(1), s(to), PrePrepare { vote: vote(2, PREPARE, 7) }));
    rig.deliver(s(3), s(4));
    restart(&mut rig, 4);
    replace_primary(&mut rig);
    for node in 2..=4 {
        assert_eq!(executed(&rig, node), [None, Some(Value(7))]);
    }
}

#[test]
fn one_replica_cannot_change_the_view_but_more_than_a_third_can() {
    let mut rig = cluster();
    rig.fire(s(4), Timer::View);
    rig.duplicate(s(4), s(2));
    rig.deliver_all();
    assert_eq!(rig.ids().map(|node| rig.disk(node).view).collect::<Vec<_>>(), [0, 0, 0, 1]);
    rig.fire(s(3), Timer::View);
    rig.deliver_all();
    assert!(rig.ids().all(|node| rig.disk(node).view == 1 && !rig.disk(node).is_changing_view));
}

#[test]
fn a_stable_checkpoint_drops_the_votes_and_a_replica_behind_it_catches_up() {
    let mut rig = cluster();
    rig.crash(s(4));
    (1..=7).for_each(|value| _ = rig.request(s(1), write(value)));
    rig.deliver_all();
    assert_eq!(rig.disk(s(2)).stable_checkpoint, Index(6));
    assert!(rig.disk(s(2)).signed_votes.iter().all(|vote| vote.slot == Index(7)));
    rig.restart(s(4));
    replace_primary(&mut rig);
    rig.timeout(s(4), Timer::Status);
    rig.deliver_all();
    assert_eq!(executed(&rig, 4), (1..=7).map(|value| Some(Value(value))).collect::<Vec<_>>());
    assert!(rig.violations().is_empty());
}

fn tick(rig: &mut Rig<Pbft>) {
    for timer in [Timer::Status, Timer::Status, Timer::View] {
        for node in rig.ids() {
            if rig.timer(node, timer).is_some() {
                rig.timeout(node, timer);
            }
        }
        rig.deliver_all();
    }
}

#[test]
fn no_slip_breaks_anything_and_everybody_is_answered() {
    const ASKS: &[Op] = &[
        Op::Write { key: Key(0), value: Value(1) },
        Op::Cas { key: Key(0), expect: Value(1), value: Value(2) },
    ];
    let script: &[fn(&mut Rig<Pbft>)] = &[
        |rig| rig.request_at_leader(0, ASKS[0]),
        |rig| rig.deliver_where(|parcel| parcel.to != s(2) && (parcel.from == s(1) || parcel.to == s(4))),
        |rig| [2, 3].into_iter().for_each(|node| rig.fire(s(node), Timer::View)),
        |rig| rig.deliver_among(&[s(2), s(3), s(4)]),
        |rig| rig.request_at_leader(1, ASKS[1]),
        Rig::deliver_all,
    ];
    FaultInjectionTest { cluster, requests: ASKS, script, recovery_step: tick }.run_with_each_fault(300);
}

#[test]
fn storms_break_nothing() {
    let mut decisions = 0;
    for seed in 0..40 {
        let mut rig = cluster();
        rig.run_random_steps(
            seed,
            3_000,
            RandomEventMix { request: 10, timeout: 15, ..RandomEventMix::over_slow_disks() },
        );
        assert_eq!(rig.violated_properties(), [] as [&str; 0], "seed {seed}");
        decisions += rig.decisions().len();
    }
    assert!(decisions > 100, "{decisions}");
}

#[test]
fn each_invariant_can_fail() {
    fn later(view: u32, n: u32, phase: Phase) -> SignedVote {
        SignedVote::new(Index(n), view, phase as u8, Some(Command::NOOP))
    }
    // S4 has prepared and committed number 1 in view 0, and again in view 1.
    let mut rig = cluster();
    rig.request(s(1), write(1));
    rig.deliver_all();
    replace_primary(&mut rig);
    assert_corruptions_detected(
        rig.node(s(4)),
        |node| node.assert_invariants(s(4), rig.config()),
        &[
            ("signs twice in a step", |node| node.disk.signed_votes.push(later(1, 1, PREPARE))),
            ("signs in a view that it has left", |node| node.disk.signed_votes.push(later(0, 2, PREPARE))),
            ("signs in a view that has not begun", |node| node.disk.signed_votes.push(later(2, 2, PREPARE))),
            ("signs in a view that has not begun", |node| node.disk.is_changing_view = true),
            ("signs outside the water marks", |node| node.disk.signed_votes.push(later(1, 5, PREPARE))),
            ("signs outside the water marks", |node| node.disk.stable_checkpoint = Index(2)),
            ("commits without a prepared certificate on disk", |node| node.disk.prepared.clear()),
            ("commits without a prepared certificate on disk", |node| {
                node.disk.prepared.insert(Index(1), node.disk.signed_votes[0]);
            }),
            ("does not count its own vote", |node| node.votes = VoteStore::default()),
            ("is prepared for what it has not signed", |node| node.disk.signed_votes.clear()),
            ("keeps votes from before the stable checkpoint", |node| {
                node.disk.apply(&Write::Stable(Index(2)))
            }),
            ("is wrong about being the primary", |node| node.is_primary = true),
            ("does not count its own view change", |node| node.disk.apply(&Write::Leave(2))),
            ("is in a view without its new-view message", |node| node.disk.new_view = None),
            ("has not prepared what the new view carries over", |node| {
                (node.disk.signed_votes, node.disk.prepared) = Default::default();
            }),
        ],
    );
}

#[test]
fn the_invariants_hold_among_liars() {
    run_with_byzantine_nodes::<Pbft>(3);
}
