//! Tests of reads outside the log: the litmus test raft-readindex, and leases.

use super::*;
use crate::model::{Index, Key, Op, Outcome, Value};
use crate::raft::Message;

const READ: Op = Op::Read { key: Key(0) };

fn choose(reads: u8) -> impl FnOnce(&mut Settings) {
    move |settings| settings.set("reads", SettingValue::Choice(reads))
}

fn lets_pass(rig: &mut Rig<Raft>, ms: u32) {
    (0..ms).for_each(|_| rig.fire(s(3), Timer::Quorum));
}

/// S1 is cut off; S2 leads the rest and has committed a later write.
fn deposed(tune: impl FnOnce(&mut Settings)) -> Rig<Raft> {
    let mut rig = cluster(3, tune);
    settled(&mut rig, s(1));
    rig.request(s(1), write(1));
    rig.deliver_all();
    lets_pass(&mut rig, 400);
    elect(&mut rig, s(2), &[s(3)]);
    let id = rig.request(s(2), write(2));
    rig.deliver_among(&[s(2), s(3)]);
    assert_eq!(rig.reply(id), Some(Outcome::Done));
    rig.drop_all();
    rig
}

#[test]
fn a_leader_that_is_cut_off_does_not_answer_a_read_by_read_index() {
    let mut rig = deposed(choose(1));
    let id = rig.request(s(1), READ);
    assert_eq!((rig.reply(id), rig.times_fired(s(1), "HoldRead")), (None, 1));
    rig.deliver_all();
    assert_eq!(rig.reply(id), None, "it has heard of the other");
    assert!(!leads(&rig, s(1)));
    let again = rig.request(s(2), READ);
    rig.deliver_all();
    assert_eq!(rig.reply(again), Some(Outcome::Value(Some(Value(2)))));
}

#[test]
fn without_it_the_answer_is_stale() {
    let mut rig = deposed(flaw("local-reads"));
    let id = rig.request(s(1), READ);
    assert_eq!(rig.reply(id), Some(Outcome::Value(Some(Value(1)))));
    assert_eq!(rig.times_fired(s(1), "ReadLocally"), 1);
}

#[test]
fn a_round_that_began_before_the_read_proves_nothing_for_it() {
    let mut rig = cluster(3, choose(1));
    settled(&mut rig, s(1));
    let first = rig.request(s(1), READ);
    rig.deliver(s(1), s(2));
    let second = rig.request(s(1), READ);
    rig.deliver(s(2), s(1));
    assert_eq!(rig.reply(first), Some(Outcome::Value(None)));
    assert_eq!(rig.reply(second), None, "waits for a round of its own");
    rig.request_as(s(1), second, READ);
    assert_eq!(rig.times_fired(s(1), "AwaitRound"), 1);
    rig.deliver_all();
    assert_eq!(rig.reply(second), Some(Outcome::Value(None)));
    assert_eq!(terms(&rig, s(1)).len(), 1, "nothing of it is in the log");
}

#[test]
fn a_new_leader_reads_only_once_an_entry_of_its_term_is_committed() {
    let mut rig = cluster(3, choose(1));
    elect(&mut rig, s(1), &[s(2)]);
    let id = rig.request(s(1), READ);
    assert_eq!((rig.reply(id), rig.times_fired(s(1), "HoldReadForTerm")), (None, 1));
    rig.deliver_all();
    assert_eq!(rig.reply(id), Some(Outcome::Value(None)));
}

#[test]
fn a_lease_answers_at_once_until_it_is_over() {
    let mut rig = cluster(3, choose(2));
    settled(&mut rig, s(1));
    let id = rig.request(s(1), READ);
    assert_eq!((rig.reply(id), rig.times_fired(s(1), "ReadByLease")), (Some(Outcome::Value(None)), 1));
    rig.drop_all();
    // A lease lasts for 150 ms less a fifth.
    lets_pass(&mut rig, 121);
    let id = rig.request(s(1), READ);
    assert_eq!((rig.reply(id), rig.times_fired(s(1), "HoldRead")), (None, 1));
    let mut rig = deposed(choose(2));
    let id = rig.request(s(1), READ);
    assert_eq!(rig.reply(id), None);
}

#[test]
fn servers_keep_to_a_leader_whose_lease_may_hold() {
    let mut rig = cluster(3, choose(2));
    settled(&mut rig, s(1));
    // A user lets the election timer run out too early.
    rig.fire(s(2), Timer::Election);
    assert_eq!((rig.times_fired(s(2), "KeepPromise"), term(&rig, s(2))), (1, 1));
    // A restarted server does not know whether it has heard the leader, so it waits.
    rig.crash(s(3));
    rig.restart(s(3));
    assert_eq!(rig.times_fired(s(3), "HoldStill"), 1);
    rig.inject(s(2), s(3), RequestVote { term: Term(2), last: entry(1, 9), told: false });
    assert_eq!((rig.times_fired(s(3), "StayBound"), term(&rig, s(3))), (1, 1));
    lets_pass(&mut rig, 150);
    elect(&mut rig, s(2), &[s(3)]);
}

/// A user can let any timer run out at any moment.
#[test]
fn no_timer_ends_a_promise_before_its_time() {
    let mut rig = cluster(3, |settings| {
        settings.set("reads", SettingValue::Choice(2));
        settings.set("prevote", SettingValue::Switch(true));
    });
    settled(&mut rig, s(1));
    for timer in [Timer::Contact, Timer::Election, Timer::Quorum, Timer::Heartbeat] {
        rig.fire(s(2), timer);
        rig.fire(s(3), timer);
    }
    rig.inject(s(3), s(2), PreVote { term: Term(2), last: entry(1, 9) });
    rig.inject(s(3), s(2), RequestVote { term: Term(2), last: entry(1, 9), told: false });
    assert_eq!((rig.times_fired(s(2), "KeepPromise"), rig.times_fired(s(3), "KeepPromise")), (1, 1));
    assert_eq!((rig.disk(s(2)).voted_for, term(&rig, s(2))), (Some(s(1)), 1));
}

/// All kinds of answers that can contain a later term.
fn late_answers(term: Term) -> [Message; 4] {
    let (last, round) = (entry(0, 0), 0);
    [
        PreVoted { term, granted: false }.into(),
        Voted { term, granted: false, last }.into(),
        Appended { term, matched: Index(0), beat: false, repeats: false, round }.into(),
        Rejected { term, prev_index: Index(0), acknowledged: false, hint: last, round }.into(),
    ]
}

/// S2 has answered S1, possibly before a restart. A late answer from S3 then brings S2 into term 2.
fn entered_later(restarts: bool, answer: Message, tune: impl FnOnce(&mut Settings)) -> Rig<Raft> {
    let mut rig = cluster(3, tune);
    settled(&mut rig, s(1));
    if restarts {
        rig.crash(s(2));
        rig.restart(s(2));
    }
    rig.inject(s(3), s(2), answer);
    assert_eq!(term(&rig, s(2)), 2, "the paper's rule holds all the same (§5.1)");
    rig
}

#[test]
fn a_promise_to_a_leader_outlives_its_term() {
    for restarts in [false, true] {
        for answer in late_answers(Term(2)) {
            let mut rig = entered_later(restarts, answer, choose(2));
            // S2 does not vote in that term or in the next one, and does not stand for election itself.
            for term in [Term(2), Term(3)] {
                let last = entry(1, 9);
                rig.inject(s(3), s(2), RequestVote { term, last, told: false });
                rig.inject(s(3), s(2), PreVote { term, last });
            }
            rig.fire(s(2), Timer::Election);
            assert_eq!((rig.times_fired(s(2), "StayBound"), rig.times_fired(s(2), "KeepPromise")), (4, 1));
            assert_eq!((rig.disk(s(2)).voted_for, term(&rig, s(2))), (None, 2));
            lets_pass(&mut rig, 150);
            elect(&mut rig, s(3), &[s(2)]);
        }
    }
}

#[test]
fn a_promise_forgotten_in_a_later_term_lets_the_old_leader_read_the_past() {
    let [_, answer, ..] = late_answers(Term(2));
    let mut rig = entered_later(false, answer, flaw("forgets-promise"));
    rig.inject(s(2), s(3), late_answers(Term(2))[1].clone());
    elect(&mut rig, s(3), &[s(2)]);
    rig.request(s(3), write(2));
    rig.deliver_among(&[s(2), s(3)]);
    let id = rig.request(s(1), READ);
    assert_eq!((rig.reply(id), rig.times_fired(s(1), "ReadByLease")), (Some(Outcome::Value(None)), 1));
}

/// The leader itself releases the servers that have promised it something. After that it has no lease.
#[test]
fn a_promise_does_not_hold_against_the_successor_that_the_leader_chose() {
    let [_, answer, ..] = late_answers(Term(2));
    let mut rig = entered_later(false, answer, choose(2));
    rig.fire(s(1), Timer::Transfer);
    rig.drop_to(s(3));
    rig.inject(s(3), s(2), RequestVote { term: Term(2), last: entry(1, 1), told: true });
    assert_eq!(rig.disk(s(2)).voted_for, Some(s(3)));
    let id = rig.request(s(1), READ);
    assert_eq!(rig.reply(id), Some(Outcome::Redirect(None)), "it hands over");
}

#[test]
fn by_a_lease_on_a_slow_clock_the_answer_is_stale() {
    let mut rig = cluster(3, flaw("lease-drifts"));
    settled(&mut rig, s(1));
    lets_pass(&mut rig, 150);
    elect(&mut rig, s(2), &[s(3)]);
    rig.request(s(2), write(2));
    rig.deliver_among(&[s(2), s(3)]);
    let id = rig.request(s(1), READ);
    assert_eq!(rig.reply(id), Some(Outcome::Value(None)));
    assert_eq!(rig.times_fired(s(1), "ReadByBadLease"), 1);
}
