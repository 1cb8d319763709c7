//! Tests of the answers to clients, and that no command is executed twice.

use super::*;
use crate::model::Key;

const X: Key = Key(0);

#[test]
fn a_leader_answers_once_it_is_chosen() {
    let mut rig = cluster(3, |_| {});
    settled(&mut rig, s(1));
    for (op, outcome) in [
        (Op::Write { key: X, value: Value(7) }, Outcome::Done),
        (Op::Read { key: X }, Outcome::Value(Some(Value(7)))),
        (Op::Read { key: Key(1) }, Outcome::Value(None)),
        (Op::Cas { key: X, expect: Value(7), value: Value(8) }, Outcome::Done),
        (Op::Cas { key: X, expect: Value(7), value: Value(9) }, Outcome::Differs),
    ] {
        let id = rig.request(s(1), op);
        assert_eq!(rig.reply(id), None);
        rig.deliver_all();
        assert_eq!(rig.reply(id), Some(outcome), "{op}");
    }
}

#[test]
fn others_redirect() {
    let mut rig = cluster(3, |_| {});
    let id = rig.request(s(2), write(0));
    assert_eq!(rig.reply(id), Some(Outcome::Redirect(None)));
    settled(&mut rig, s(1));
    rig.request_as(s(2), id, write(0));
    assert_eq!(rig.reply(id), Some(Outcome::Redirect(Some(s(1)))));
}

/// Under a stable leader a command takes 2(n − 1) messages and two delays.
#[test]
fn a_command_takes_phase_2_alone() {
    let mut rig = cluster(5, |_| {});
    settled(&mut rig, s(1));
    let id = rig.request(s(1), write(0));
    assert_eq!(rig.in_flight().len(), 4);
    (2..=5).for_each(|node| rig.deliver(s(1), s(node)));
    assert_eq!(rig.in_flight().len(), 4);
    (2..=3).for_each(|node| rig.deliver(s(node), s(1)));
    assert_eq!(rig.reply(id), Some(Outcome::Done));
    rig.deliver_all();
    // The others learn that the command is chosen with the next one.
    assert_eq!(chosen(&rig, s(5)), 0);
    rig.request(s(1), write(1));
    rig.deliver_all();
    assert_eq!((chosen(&rig, s(5)), rig.times_fired(s(5), "HearChosen")), (1, 1));
}

#[test]
fn a_retry_is_proposed_and_executed_once() {
    let mut rig = cluster(3, |_| {});
    settled(&mut rig, s(1));
    let cas = Op::Cas { key: X, expect: Value(1), value: Value(2) };
    rig.request(s(1), write(1));
    let id = rig.request(s(1), cas);
    rig.request_as(s(1), id, cas);
    assert_eq!(rig.times_fired(s(1), "AwaitRetry"), 1);
    rig.deliver_all();
    rig.request_as(s(1), id, cas);
    assert_eq!(rig.times_fired(s(1), "AnswerRetry"), 1);
    assert_eq!(chosen(&rig, s(1)), 2);
    let answers: Vec<Outcome> = rig
        .replies()
        .iter()
        .filter(|(_, request, _)| *request == id)
        .map(|(_, _, outcome)| *outcome)
        .collect();
    assert_eq!(answers, [Outcome::Done, Outcome::Done]);
}

/// A new leader again proposes the commands of the old one, and a retry waits for that.
#[test]
fn a_retry_at_the_next_leader_takes_effect_once() {
    let mut rig = cluster(3, |_| {});
    settled(&mut rig, s(1));
    rig.request(s(1), write(1));
    let cas = Op::Cas { key: X, expect: Value(1), value: Value(2) };
    let id = rig.request(s(1), cas);
    rig.deliver(s(1), s(2));
    rig.deliver(s(1), s(2));
    rig.crash(s(1));
    rig.drop_all();
    elect(&mut rig, s(2), &[s(3)]);
    rig.request_as(s(2), id, cas);
    rig.deliver_all();
    assert_eq!((rig.reply(id), chosen(&rig, s(2))), (Some(Outcome::Done), 2));
    // A restarted node still knows, from its disk, which requests are done.
    beat(&mut rig, s(2));
    rig.restart(s(1));
    beat(&mut rig, s(2));
    rig.crash(s(2));
    rig.restart(s(2));
    elect(&mut rig, s(2), &[s(1), s(3)]);
    rig.deliver_all();
    rig.request_as(s(2), id, cas);
    assert_eq!((rig.reply(id), rig.times_fired(s(2), "AnswerRetry")), (Some(Outcome::Done), 1));
}

/// A new leader does not propose a retry if it has taken the command over from an earlier leader, or if the
/// command was already executed under that leader.
#[test]
fn a_retry_is_not_proposed_beside_what_an_earlier_leader_has_proposed() {
    let mut rig = cluster(3, |_| {});
    settled(&mut rig, s(1));
    let (read, acquire) = (Op::Read { key: X }, Op::Acquire { key: X });
    let (first, second) = (rig.request(s(1), read), rig.request(s(1), acquire));
    rig.deliver(s(1), s(2));
    rig.deliver(s(1), s(2));
    rig.crash(s(1));
    rig.drop_all();
    elect(&mut rig, s(2), &[s(3)]);
    for (id, op) in [(first, read), (second, acquire)] {
        rig.request_as(s(2), id, op);
        assert_eq!(rig.reply(id), None);
    }
    assert_eq!(rig.times_fired(s(2), "AwaitRetry"), 2);
    rig.deliver_all();
    for _ in 0..2 {
        assert_eq!(
            (rig.reply(first), rig.reply(second)),
            (Some(Outcome::Value(None)), Some(Outcome::Refused))
        );
        rig.request_as(s(2), first, read);
        rig.request_as(s(2), second, acquire);
    }
    assert_eq!((chosen(&rig, s(2)), rig.times_fired(s(2), "Propose")), (2, 0));
}

#[test]
fn the_window_bounds_what_is_under_way() {
    let mut rig = cluster(3, number("window", 2));
    settled(&mut rig, s(1));
    let ids: Vec<RequestId> = (0..5).map(|value| rig.request(s(1), write(value))).collect();
    assert_eq!(rig.times_fired(s(1), "AwaitWindow"), 3);
    assert_eq!(rig.in_flight().len(), 4);
    rig.deliver_all();
    assert!(ids.iter().all(|id| rig.reply(*id) == Some(Outcome::Done)));
    assert_eq!(chosen(&rig, s(1)), 5);
}

#[test]
fn a_node_alone_chooses_behind_its_own_write() {
    let mut rig = cluster(1, |_| {});
    rig.timeout(s(1), Timer::Election);
    let id = rig.request(s(1), write(1));
    assert_eq!((rig.reply(id), chosen(&rig, s(1))), (Some(Outcome::Done), 1));
}
