//! Tests with messages that are lost, late, repeated or invalid, and with nodes that restart.

use super::*;
use crate::model::Index;

#[test]
fn a_deposed_leader_is_refused_and_steps_down() {
    let mut rig = cluster(3, |_| {});
    settled(&mut rig, s(1));
    elect(&mut rig, s(2), &[s(3)]);
    rig.drop_all();
    let id = rig.request(s(1), write(0));
    rig.deliver(s(1), s(3));
    rig.deliver(s(3), s(1));
    assert!(!rig.inspect(s(1)).leads);
    assert_eq!((rig.times_fired(s(3), "Refuse"), rig.times_fired(s(1), "StepDown")), (1, 1));
    rig.drop_all();
    beat(&mut rig, s(2));
    rig.request_as(s(1), id, write(0));
    assert_eq!(rig.reply(id), Some(Outcome::Redirect(Some(s(2)))));
}

#[test]
fn a_follower_asks_for_what_it_missed() {
    let mut rig = cluster(3, |_| {});
    settled(&mut rig, s(1));
    for value in 0..70 {
        rig.request(s(1), write(value));
        rig.drop_to(s(3));
        rig.deliver_all();
    }
    rig.request(s(1), write(99));
    rig.deliver_all();
    assert_eq!((chosen(&rig, s(3)), rig.node(s(3)).node.durable.beyond.len()), (0, 1));
    beat(&mut rig, s(1));
    // S3 needs two answers, as each contains at most 64 slots.
    assert_eq!((rig.times_fired(s(3), "AskChosen"), rig.times_fired(s(3), "LearnChosen")), (2, 2));
    assert_eq!((chosen(&rig, s(3)), rig.node(s(3)).node.durable.beyond.len()), (71, 0));
    assert_eq!(rig.node(s(3)).node.machine, rig.node(s(1)).node.machine);
}

#[test]
fn what_was_accepted_in_another_ballot_is_not_taken_for_chosen() {
    let mut rig = cluster(3, |_| {});
    elect(&mut rig, s(1), &[s(3)]);
    rig.drop_all();
    rig.request(s(1), write(0));
    rig.deliver(s(1), s(3));
    rig.drop_all();
    // S3 has S1's command in slot 1. With S1's help, another command of S2 is chosen there.
    rig.crash(s(1));
    rig.restart_with_disk(s(1), Durable::default());
    elect(&mut rig, s(2), &[s(1)]);
    rig.drop_all();
    rig.request(s(2), write(1));
    rig.drop_to(s(3));
    rig.deliver_all();
    assert_eq!(chosen(&rig, s(2)), 1);
    beat(&mut rig, s(2));
    assert_eq!((rig.times_fired(s(3), "AskChosen"), chosen(&rig, s(3))), (1, 1));
    assert_eq!(rig.node(s(3)).node.machine, rig.node(s(2)).node.machine);
}

#[test]
fn a_node_that_comes_back_knows_its_promise_its_slots_and_what_was_chosen() {
    let mut rig = cluster(3, |_| {});
    settled(&mut rig, s(1));
    for value in 0..4 {
        rig.request(s(1), write(value));
        rig.deliver_all();
    }
    // With each acceptance, the node also writes the last slot up to which it knows all to be chosen at that
    // time.
    rig.crash(s(2));
    rig.restart(s(2));
    assert_eq!((chosen(&rig, s(2)), rig.node(s(2)).node.last_filled_slot()), (2, Index(4)));
    beat(&mut rig, s(1));
    assert_eq!((chosen(&rig, s(2)), rig.times_fired(s(2), "AskChosen")), (4, 0));
    // A node never uses a ballot twice.
    settled(&mut rig, s(3));
    rig.crash(s(3));
    rig.restart(s(3));
    settled(&mut rig, s(3));
    assert_eq!(rig.node(s(3)).node.promised(), ballot(3, s(3)));
}

#[test]
fn doubled_and_late_messages_change_nothing() {
    let mut rig = cluster(3, |_| {});
    rig.timeout(s(1), Timer::Election);
    rig.duplicate(s(1), s(2));
    rig.deliver(s(1), s(2));
    rig.deliver(s(1), s(2));
    assert_eq!(rig.times_fired(s(2), "PromiseAgain"), 1);
    rig.deliver_all();
    rig.request(s(1), write(0));
    rig.duplicate(s(1), s(2));
    rig.duplicate(s(1), s(2));
    rig.deliver_all();
    assert_eq!((rig.times_fired(s(2), "AcceptAgain"), rig.times_fired(s(1), "Choose")), (2, 1));
    // A proposal of a node that does not own the ballot, an answer to an old ballot, and a timer that was
    // never set.
    let odd = Accept { ballot: ballot(9, s(3)), slot: Index(0), command: command(0), chosen: Index(7) };
    rig.inject(s(2), s(1), odd.clone());
    assert_eq!(rig.times_fired(s(1), "IgnoreStranger"), 1);
    rig.inject(s(3), s(1), Accepted { ballot: ballot(1, s(2)), slot: Index(1) });
    rig.inject(s(3), s(1), Heard { ballot: ballot(1, s(1)), at: 5 });
    rig.inject(s(3), s(1), Chosen { ballot: ballot(1, s(1)), slots: held(ballot(1, s(1)), []) });
    assert_eq!(rig.times_fired(s(1), "IgnoreLate"), 5, "the doubled promise and the third, too");
    rig.fire(s(2), Timer::Heartbeat);
    rig.fire(s(1), Timer::Election);
    assert_eq!((rig.times_fired(s(2), "IgnoreTimer"), rig.times_fired(s(1), "IgnoreTimer")), (1, 1));
    // Slot 0, slots that are much too high, and an empty answer.
    rig.inject(s(3), s(1), odd);
    let far = Accept {
        ballot: ballot(9, s(3)),
        slot: Index(u32::MAX),
        command: command(0),
        chosen: Index(u32::MAX),
    };
    rig.inject(s(3), s(2), far);
    rig.inject(s(3), s(2), Learn { ballot: ballot(9, s(3)), first: Index(u32::MAX) });
    rig.inject(s(3), s(2), Chosen { ballot: ballot(9, s(3)), slots: held(ballot(9, s(3)), []) });
    assert_eq!((rig.times_fired(s(2), "NothingToTell"), rig.times_fired(s(2), "KnewChosen")), (1, 1));
    assert_eq!(rig.times_fired(s(2), "RefuseFar"), 1);
}

/// All nodes hear this leader, but it hears none of them. As long as it leads, no other node stands for
/// election.
#[test]
fn a_leader_that_gets_nothing_accepted_makes_room() {
    let mut rig = cluster(3, |_| {});
    settled(&mut rig, s(1));
    rig.request(s(1), write(0));
    for beats in 0..8 {
        assert!(rig.inspect(s(1)).leads, "{beats}");
        rig.timeout(s(1), Timer::Heartbeat);
        rig.deliver_where(|parcel| parcel.to != s(1));
        rig.drop_to(s(1));
    }
    assert_eq!((rig.times_fired(s(1), "MakeRoom"), rig.inspect(s(1)).leads), (1, false));
    assert!(rig.timer(s(1), Timer::Election).is_some() && rig.timer(s(1), Timer::Heartbeat).is_none());
    settled(&mut rig, s(2));
    beat(&mut rig, s(2));
    assert_eq!(chosen(&rig, s(1)), 1);
}

/// A node of weight 0 gets all messages, but does not count.
#[test]
fn a_node_without_weight_follows_and_does_not_count() {
    let mut rig = Rig::<MultiPaxos>::new(&[1, 1, 0], &[2, 2], |_| {}).watch_all();
    rig.timeout(s(1), Timer::Election);
    rig.deliver(s(1), s(3));
    rig.deliver(s(3), s(1));
    assert!(!rig.inspect(s(1)).leads);
    rig.deliver_all();
    rig.request(s(1), write(0));
    rig.deliver_all();
    beat(&mut rig, s(1));
    assert_eq!(chosen(&rig, s(3)), 1);
}

/// S3 can send, but not receive. It deposes a leader once, but not again with each time-out.
#[test]
fn a_candidate_asks_in_the_same_ballot_until_somebody_outbids_it() {
    let mut rig = cluster(3, |_| {});
    settled(&mut rig, s(1));
    rig.timeout(s(3), Timer::Election);
    rig.deliver(s(3), s(1));
    assert!(!rig.inspect(s(1)).leads);
    rig.drop_to(s(3));
    elect(&mut rig, s(1), &[s(2)]);
    for _ in 0..5 {
        rig.timeout(s(3), Timer::Election);
        rig.deliver_among(&[s(1), s(2)]);
        while rig.try_deliver(s(3), s(1)) || rig.try_deliver(s(3), s(2)) {}
        rig.drop_to(s(3));
    }
    assert!(rig.inspect(s(1)).leads);
    assert_eq!((rig.times_fired(s(3), "Prepare"), rig.times_fired(s(3), "PrepareAgain")), (1, 5));
    // Once S3 can receive again, it hears of the higher ballot, and is elected if necessary.
    rig.timeout(s(3), Timer::Election);
    rig.deliver_all();
    assert_eq!(rig.times_fired(s(3), "HearHigher"), 1);
    settled(&mut rig, s(3));
}
