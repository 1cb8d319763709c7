//! Tests of difficult cases, one by one, and random schedules.

use super::messages::{Decision, Prepare};
use super::{Message, PaxosCommit, ThreePhase, Timer, TransactionInfo, TwoPhase};
use crate::catalogue;
use crate::check::COMMIT_AGREEMENT;
use crate::model::{
    Ballot, Command, Key, NodeId, Op, Outcome, Protocol, SettingValue, Settings, Span, SpanRange, Value,
};
use crate::rig::{RandomEventMix, Rig, TestRng, s, write};
use std::collections::BTreeMap;

/// A coordinator and the given number of managers.
fn rig<P: Protocol>(managers: usize, tune: impl FnOnce(&mut Settings)) -> Rig<P> {
    let weights = vec![1; managers + 1];
    let thresholds = vec![weights.len() as u32; P::SPEC.phases.len()];
    Rig::new(&weights, &thresholds, tune).watch_guaranteed()
}

/// Three acceptors, and two managers on nodes of their own.
fn paxos(tune: impl FnOnce(&mut Settings)) -> Rig<PaxosCommit> {
    Rig::new(&[1, 1, 1, 0, 0], &[2, 2], tune).watch_guaranteed()
}

fn pair(a: u8, b: u8, value: u32) -> Op {
    Op::Pair { a: Key(a), b: Key(b), value: Value(value) }
}

fn value<P: Protocol>(rig: &Rig<P>, node: NodeId, key: u8) -> Option<Value> {
    rig.inspect(node).stored.iter().find(|stored| stored.key == Key(key)).map(|stored| stored.value)
}

#[test]
fn both_shards_or_neither() {
    let mut rig = rig::<TwoPhase>(2, |_| {});
    let id = rig.request(s(2), pair(0, 1, 7));
    rig.deliver_all();
    assert_eq!(rig.reply(id), Some(Outcome::Done));
    assert_eq!((value(&rig, s(2), 0), value(&rig, s(3), 1)), (Some(Value(7)), Some(Value(7))));
    let mut rig = super::tests::rig::<TwoPhase>(2, |set| set.set("no_voters", SettingValue::Number(1)));
    let id = rig.request(s(2), pair(0, 1, 7));
    rig.deliver_all();
    assert_eq!(rig.reply(id), Some(Outcome::Refused));
    assert_eq!((value(&rig, s(2), 0), value(&rig, s(3), 1)), (None, None));
    assert_eq!(rig.violations(), []);
}

#[test]
fn a_key_has_one_manager_and_others_send_there() {
    let mut rig = rig::<TwoPhase>(3, |_| {});
    for (node, key, owner) in [(1, 0, 2), (1, 1, 3), (3, 2, 4), (4, 3, 2)] {
        let id = rig.request(s(node), Op::Write { key: Key(key), value: Value(1) });
        assert_eq!(rig.reply(id), Some(Outcome::Redirect(Some(s(owner)))));
    }
    let id = rig.request(s(2), Op::Cas { key: Key(0), expect: Value(0), value: Value(1) });
    assert_eq!(rig.reply(id), Some(Outcome::Refused));
}

/// S1 keeps the register and does not answer, so S2 refuses the request. The client's first message reaches
/// S1 after all, but the request is not carried out, whether or not S2 has restarted since.
#[test]
fn what_is_refused_in_anothers_place_is_never_committed() {
    for restarts in [false, true] {
        let short = SettingValue::Range(SpanRange { least: Span::ms(1), most: Span::ms(1) });
        let tune = |set: &mut Settings| ["retry", "doubt"].iter().for_each(|id| set.set(id, short));
        let mut rig = Rig::<PaxosCommit>::new(&[1; 3], &[2, 2], tune).watch_guaranteed();
        let id = rig.request(s(2), write(1));
        assert_eq!(rig.reply(id), Some(Outcome::Redirect(Some(s(1)))));
        rig.request_as(s(2), id, write(1));
        assert_eq!(rig.in_flight_names(s(2), s(1)), ["Seek"]);
        // Time passes.
        (0..4).for_each(|_| rig.fire(s(3), Timer::Doubt));
        rig.request_as(s(2), id, write(1));
        assert_eq!((rig.reply(id), rig.times_fired(s(2), "RefuseForGood")), (Some(Outcome::Refused), 1));
        if restarts {
            rig.crash(s(2));
            rig.restart(s(2));
        }
        rig.request_as(s(1), id, write(1));
        rig.deliver_all();
        assert_eq!((rig.times_fired(s(1), "Begin"), rig.times_fired(s(2), "VoteNo")), (1, 1));
        assert!(rig.decisions().iter().all(|(_, _, command)| *command == Command::NOOP));
        assert_eq!(rig.reply(id), Some(Outcome::Refused));
        assert_eq!(rig.violations(), []);
    }
}

/// S1 has many requests for one register. S2 refuses none of them, however long they wait.
#[test]
fn who_stands_in_line_is_not_refused_by_others() {
    let short = SettingValue::Range(SpanRange { least: Span::ms(1), most: Span::ms(1) });
    let tune = |set: &mut Settings| ["retry", "doubt"].iter().for_each(|id| set.set(id, short));
    let mut rig = Rig::<PaxosCommit>::new(&[1; 3], &[2, 2], tune).watch_guaranteed();
    rig.request(s(1), write(1));
    let id = rig.request(s(1), write(2));
    for _ in 0..4 {
        rig.request_as(s(2), id, write(2));
        rig.deliver_where(|parcel| matches!(parcel.message, Message::Seek(_) | Message::Found(_)));
        (0..4).for_each(|_| rig.fire(s(3), Timer::Doubt));
    }
    assert_eq!((rig.times_fired(s(1), "HaveRequest"), rig.times_fired(s(2), "RefuseForGood")), (2, 0));
    rig.deliver_all();
    assert_eq!(rig.reply(id), Some(Outcome::Done));
    assert_eq!(rig.violations(), []);
}

/// S1 is paused with requests in its line, and S2 refuses them. S1 hears of it, and begins none of them.
#[test]
fn what_others_have_refused_leaves_the_line() {
    let short = SettingValue::Range(SpanRange { least: Span::ms(1), most: Span::ms(1) });
    let tune = |set: &mut Settings| ["retry", "doubt"].iter().for_each(|id| set.set(id, short));
    let mut rig = Rig::<PaxosCommit>::new(&[1; 3], &[2, 2], tune).watch_guaranteed();
    rig.request(s(1), write(1));
    let waiting = [2, 3, 4].map(|value| rig.request(s(1), write(value)));
    for _ in 0..3 {
        waiting.iter().for_each(|id| rig.request_as(s(2), *id, write(2)));
        (0..4).for_each(|_| rig.fire(s(3), Timer::Doubt));
    }
    assert_eq!(rig.times_fired(s(2), "RefuseForGood"), 3);
    rig.deliver_where(|parcel| matches!(parcel.message, Message::Drop(_)));
    rig.deliver_all();
    assert_eq!((rig.times_fired(s(1), "DropRequest"), rig.times_fired(s(1), "Begin")), (3, 1));
    assert_eq!(rig.violations(), []);
}

fn weights_changed_by_hand_move_no_data<P: Protocol>(began: &[u8], edited: &[u8]) {
    let mut rig = Rig::<P>::new(began, &vec![2; P::SPEC.phases.len()], |_| {}).watch_guaranteed();
    let last = NodeId::at(began.len() - 1);
    let id = rig.request(last, Op::Write { key: Key(1), value: Value(7) });
    rig.deliver_all();
    assert_eq!(rig.reply(id), Some(Outcome::Done));
    rig.set_weights(edited, &vec![2; P::SPEC.phases.len()]);
    let id = rig.request(last, Op::Read { key: Key(1) });
    assert_eq!(rig.reply(id), Some(Outcome::Value(Some(Value(7)))), "{}", P::SPEC.id);
    let id = rig.request(last, pair(1, 0, 8));
    rig.deliver_all();
    assert_eq!(rig.reply(id), Some(Outcome::Done), "{}", P::SPEC.id);
    assert_eq!(rig.violations(), []);
}

#[test]
fn who_manages_what_is_settled_when_the_run_begins() {
    weights_changed_by_hand_move_no_data::<TwoPhase>(&[1, 1, 1], &[1, 0, 0]);
    weights_changed_by_hand_move_no_data::<ThreePhase>(&[1, 1, 1], &[1, 0, 0]);
    weights_changed_by_hand_move_no_data::<PaxosCommit>(&[1, 1, 1, 0, 0], &[1, 1, 1, 0, 1]);
}

#[test]
fn what_is_not_in_the_log_is_presumed_to_be_aborted() {
    let mut rig = rig::<TwoPhase>(3, |_| {});
    let id = rig.request(s(2), write(1));
    rig.deliver(s(2), s(1));
    rig.deliver_all_but_votes();
    rig.crash(s(1));
    rig.drop_all();
    rig.timeout(s(3), Timer::Doubt);
    rig.deliver_all();
    assert_eq!(rig.inspect(s(3)).transactions.len(), 1, "nobody can tell");
    rig.restart(s(1));
    rig.timeout(s(3), Timer::Doubt);
    rig.deliver_all();
    assert_eq!(rig.inspect(s(3)).transactions.len(), 0);
    rig.timeout(s(2), Timer::Doubt);
    rig.deliver_all();
    assert_eq!(rig.reply(id), Some(Outcome::Refused));
    assert_eq!(rig.violations(), []);
}

impl Rig<TwoPhase> {
    /// Lets the managers prepare, but delivers none of their votes.
    fn deliver_all_but_votes(&mut self) {
        self.deliver_where(|parcel| !matches!(parcel.message, Message::Vote(_)));
    }
}

/// The first message of a transaction arrives after the answer that the transaction is aborted: it opens
/// nothing.
#[test]
fn a_late_beginning_opens_nothing() {
    for restarts in [false, true] {
        let mut rig = rig::<TwoPhase>(2, |_| {});
        let id = rig.request(s(2), write(1));
        let begin = rig.take_message(s(2), s(1));
        rig.timeout(s(2), Timer::Doubt);
        rig.deliver_all();
        assert_eq!(rig.reply(id), Some(Outcome::Refused), "presumed");
        if restarts {
            rig.crash(s(1));
            rig.restart(s(1));
        }
        rig.inject(s(2), s(1), begin);
        rig.deliver_all();
        assert!(rig.decisions().iter().all(|(_, _, command)| *command == Command::NOOP));
        assert_eq!(rig.violations(), []);
    }
}

/// A coordinator was down while no transaction was under way. No later transaction is aborted for that:
/// managers hear that the coordinator has restarted, and remember it.
#[test]
fn a_coordinator_that_is_back_aborts_nothing_that_begins_then() {
    let mut rig = rig::<TwoPhase>(3, |_| {});
    rig.crash(s(1));
    rig.restart(s(1));
    rig.deliver_all();
    let done = |rig: &mut Rig<TwoPhase>, manager: u8| {
        let id = rig.request(s(manager), Op::Write { key: Key(manager - 2), value: Value(1) });
        rig.deliver_all();
        assert_eq!(rig.reply(id), Some(Outcome::Done), "S{manager}");
    };
    done(&mut rig, 2);
    // A manager still knows it after a restart.
    rig.crash(s(3));
    rig.restart(s(3));
    done(&mut rig, 3);
    assert_eq!(rig.times_fired(s(1), "PresumeAbort"), 0);
    // A message that the coordinator sent before its restart arrives late.
    rig.request(s(2), write(2));
    rig.deliver_where(|parcel| !matches!(parcel.message, Message::Decision(_)));
    let late = rig.take_message(s(1), s(4));
    rig.crash(s(1));
    rig.restart(s(1));
    rig.deliver_all();
    rig.inject(s(1), s(4), late);
    done(&mut rig, 4);
    assert_eq!(rig.times_fired(s(1), "PresumeAbort"), 0);
    assert_eq!(rig.violations(), []);
}

/// The message that the coordinator has restarted is lost. One transaction is aborted for that reason, and
/// its abort tells the manager of the restart.
#[test]
fn what_takes_the_coordinator_to_be_in_an_earlier_life_is_aborted() {
    let mut rig = rig::<TwoPhase>(2, |set| set.set("touched_only", SettingValue::Switch(true)));
    rig.crash(s(1));
    rig.restart(s(1));
    rig.drop_all();
    for outcome in [Outcome::Refused, Outcome::Done] {
        let id = rig.request(s(2), write(1));
        rig.deliver_all();
        assert_eq!(rig.reply(id), Some(outcome));
    }
    assert_eq!((rig.times_fired(s(1), "PresumeAbort"), rig.violations()), (1, &[] as _));
}

/// A manager that has seen a transaction of another manager gives its own a higher number. So if two
/// transactions conflict, and one began with knowledge of the other, the other is the older one.
#[test]
fn what_begins_later_is_the_younger() {
    let mut rig = rig::<TwoPhase>(2, |_| {});
    for value in 0..3 {
        rig.request(s(2), write(value));
        rig.deliver_all();
    }
    let first = rig.request(s(2), pair(0, 1, 7));
    rig.deliver(s(2), s(1));
    rig.deliver(s(1), s(3));
    assert_eq!(rig.inspect(s(3)).transactions.len(), 1);
    let second = rig.request(s(3), pair(1, 0, 8));
    rig.deliver_all();
    assert_eq!([first, second].map(|id| rig.reply(id)), [Some(Outcome::Done); 2]);
    let began = rig.inspect(s(3)).epoch;
    assert!(Ballot::from_bits(began) > Ballot::new(4, s(2)), "{began}");
    let rounds: Vec<u32> = rig.ids().map(|node| rig.disk(node).round).collect();
    assert_eq!(rounds[1], rounds[2], "{rounds:?}");
    assert_eq!(rig.violations(), []);
}

/// A decision wakes only those waiting requests that can go on, however many wait for the lock.
#[test]
fn a_lock_that_is_freed_wakes_whoever_takes_it() {
    let mut rig = rig::<TwoPhase>(2, |_| {});
    let read = Op::Read { key: Key(0) };
    let asked = [write(0), read, read, write(1), read, write(2), write(3)].map(|op| rig.request(s(2), op));
    // A client that asks again does not wait a second time.
    rig.request_as(s(2), asked[3], write(1));
    let waits = |rig: &Rig<TwoPhase>| ["BeginWaits", "ReadWaits"].map(|rule| rig.times_fired(s(2), rule));
    assert_eq!(waits(&rig), [4, 3]);
    rig.deliver_all();
    assert!(asked.iter().all(|id| rig.reply(*id).is_some()));
    assert_eq!(waits(&rig), [4, 3], "nobody is told to wait again");
    assert_eq!(value(&rig, s(2), 0), Some(Value(3)));
    assert_eq!(rig.violations(), []);
}

/// Two nodes ask for the same vote while a lock is taken. Both get the same vote: a transaction does not
/// block itself.
#[test]
fn whoever_waits_for_two_that_ask_votes_once() {
    let mut rig = rig::<ThreePhase>(3, |_| {});
    rig.request(s(3), pair(1, 2, 9));
    let (tx, command) = (Ballot::new(1, s(2)), Command { op: pair(0, 1, 7), ..Command::NOOP });
    let deal = TransactionInfo { command, parties: [s(2), s(3)].into_iter().collect(), coordinator: s(1) };
    for asks in [1, 4] {
        rig.inject(s(asks), s(3), Prepare { tx, deal });
    }
    assert_eq!(rig.times_fired(s(3), "LockWaits"), 2);
    rig.deliver_all();
    let votes = ["VoteYes", "RepeatVote", "LockDies"].map(|rule| rig.times_fired(s(3), rule));
    assert_eq!(votes, [1, 1, 0]);
    assert!(rig.inspect(s(3)).transactions.iter().any(|known| known.id == tx));
    assert_eq!(rig.violations(), []);
}

#[test]
fn a_commit_in_the_log_is_told_until_all_have_it() {
    let mut rig = rig::<TwoPhase>(3, |_| {});
    rig.request(s(2), write(1));
    rig.deliver_where(|parcel| !matches!(parcel.message, Message::Decision(_)));
    assert_eq!(rig.disk(s(1)).commits.len(), 1);
    rig.drop_all();
    rig.crash(s(1));
    rig.restart(s(1));
    rig.drop_to(s(4));
    rig.deliver_all();
    assert_eq!(rig.disk(s(1)).commits.len(), 1, "S4 has not acknowledged it");
    rig.timeout(s(4), Timer::Doubt);
    rig.deliver_all();
    assert_eq!(rig.disk(s(1)).commits.len(), 0, "and now it is forgotten");
    assert_eq!(rig.violations(), []);
}

/// A manager that gets no answer asks the coordinator with which it began, even if other nodes have told it
/// outcomes since.
#[test]
fn a_transaction_has_one_coordinator() {
    for flawed in [false, true] {
        let mut rig = rig::<ThreePhase>(3, |set| set.set_flaw("asks-another", flawed));
        rig.request(s(2), write(1));
        rig.deliver_all();
        let asked = rig.request(s(3), Op::Write { key: Key(1), value: Value(2) });
        // The answer to a question about the first transaction arrives when the second is under way.
        let tx = Ballot::new(1, s(2));
        rig.inject(s(4), s(3), Decision { tx, commit: true, era: 1, aside: false });
        rig.timeout(s(3), Timer::Doubt);
        let begun = |rig: &Rig<ThreePhase>, node| {
            rig.in_flight_names(s(3), s(node)).into_iter().filter(|name| *name == "BeginCommit").count()
        };
        let (first, other) = (begun(&rig, 1), begun(&rig, 4));
        assert_eq!((first, other), if flawed { (1, 1) } else { (2, 0) });
        rig.deliver_all();
        assert_eq!(rig.reply(asked), Some(Outcome::Done));
    }
}

/// A vote was lost. Decisions on other transactions do not extend the time limit of its transaction.
#[test]
fn a_lost_vote_costs_its_own_transaction_its_own_time() {
    let mut rig = rig::<TwoPhase>(3, |set| set.set("touched_only", SettingValue::Switch(true)));
    let lost = rig.request(s(2), pair(0, 1, 7));
    rig.deliver(s(2), s(1));
    rig.deliver(s(1), s(3));
    rig.drop_all();
    let whole = rig.timer(s(1), Timer::Retry).expect("it waits");
    for value in 0..5 {
        let id = rig.request(s(4), Op::Write { key: Key(2), value: Value(value) });
        rig.deliver_all();
        assert_eq!(rig.reply(id), Some(Outcome::Done));
        assert_eq!(rig.timer(s(1), Timer::Retry), Some(whole), "nothing sets the timer anew");
    }
    // The next transaction in turn gets the rest of its own time.
    let next = rig.request(s(4), Op::Write { key: Key(2), value: Value(9) });
    rig.deliver(s(4), s(1));
    rig.drop_all();
    rig.request(s(3), Op::Read { key: Key(1) });
    rig.timeout(s(1), Timer::Retry);
    let rest = rig.timer(s(1), Timer::Retry).expect("it waits for the next");
    assert!(rest.most < whole.most, "{rest:?}");
    rig.deliver_all();
    assert_eq!(rig.reply(lost), Some(Outcome::Refused));
    rig.timeout(s(1), Timer::Retry);
    rig.deliver_all();
    assert!(rig.reply(next).is_some());
    assert_eq!(rig.violations(), []);
}

/// The coordinator is a manager, too, and votes no: the others hear of it at once.
#[test]
fn a_coordinator_that_votes_no_tells_the_others() {
    fn check<P: Protocol<Timer = Timer>>() {
        let mut rig = rig::<P>(2, |set| set.set("layout", SettingValue::Choice(1)));
        // S1 holds x for a transaction of its own; a younger one needs it.
        let first = rig.request(s(1), pair(0, 1, 1));
        let second = rig.request(s(2), pair(1, 0, 2));
        rig.deliver_all();
        assert_eq!(doubts(&rig), 0, "{}: nobody waits to be told", P::SPEC.id);
        assert!([first, second].iter().all(|id| rig.reply(*id).is_some()), "{}", P::SPEC.id);
        assert_eq!(rig.violations(), []);
    }
    check::<TwoPhase>();
    check::<ThreePhase>();
}

/// Two transactions take the same two locks in opposite orders: the younger one dies, and neither waits for
/// ever.
#[test]
fn transactions_that_cross_do_not_deadlock() {
    for never_waits in [0, 1] {
        let mut rig = rig::<TwoPhase>(2, |set| {
            set.set("conflict", SettingValue::Choice(never_waits));
            set.set("touched_only", SettingValue::Switch(true));
        });
        let one = rig.request(s(2), pair(0, 1, 1));
        let other = rig.request(s(3), pair(1, 0, 2));
        let read = rig.request(s(2), Op::Read { key: Key(0) });
        assert_eq!(rig.reply(read), None, "the lock is taken");
        rig.deliver_all();
        let done = [one, other].map(|id| rig.reply(id));
        assert!(done.iter().all(Option::is_some), "{done:?}");
        if never_waits == 0 {
            assert_eq!(done, [Some(Outcome::Done), Some(Outcome::Refused)]);
        }
        assert!(matches!(rig.reply(read), Some(Outcome::Value(_))), "the lock is free");
        assert_eq!(value(&rig, s(2), 0), value(&rig, s(3), 1));
        assert_eq!(rig.violations(), []);
    }
}

#[test]
fn a_retry_is_the_same_transaction() {
    let mut rig = rig::<TwoPhase>(2, |_| {});
    let id = rig.request(s(2), write(1));
    rig.request_as(s(2), id, write(1));
    rig.deliver_all();
    rig.request(s(2), write(2));
    rig.deliver_all();
    rig.request_as(s(2), id, write(1));
    rig.deliver_all();
    assert_eq!((rig.reply(id), value(&rig, s(2), 0)), (Some(Outcome::Done), Some(Value(2))));
}

#[test]
fn any_acceptor_finds_out_what_was_voted() {
    let mut rig = paxos(|_| {});
    let id = rig.request(s(4), pair(0, 1, 1));
    rig.deliver_all();
    assert_eq!(rig.reply(id), Some(Outcome::Done));
    let id = rig.request(s(4), pair(0, 1, 2));
    // S1 crashes when S2 has accepted both votes.
    rig.deliver_where(|parcel| !matches!(parcel.message, Message::Accepted(_) | Message::Decision(_)));
    rig.crash(s(1));
    rig.drop_all();
    rig.timeout(s(2), Timer::Retry);
    rig.deliver_all();
    assert_eq!(rig.reply(id), Some(Outcome::Done), "both votes were accepted");
    assert_eq!(value(&rig, s(5), 1), Some(Value(2)));
    let id = rig.request(s(4), pair(0, 1, 3));
    rig.deliver_all();
    assert_eq!(rig.reply(id), Some(Outcome::Done), "S2 leads now");
    assert_eq!(rig.violations(), []);
}

#[test]
fn where_nothing_is_accepted_the_new_leader_proposes_aborted() {
    let mut rig = paxos(|_| {});
    let id = rig.request(s(4), pair(0, 1, 1));
    rig.crash(s(1));
    rig.deliver_all();
    rig.timeout(s(2), Timer::Retry);
    rig.deliver_all();
    assert_eq!(rig.times_fired(s(2), "ProposeRest"), 1);
    assert_eq!(rig.reply(id), Some(Outcome::Refused));
    assert_eq!(rig.violations(), []);
}

/// Lets all nodes restart and all messages arrive, so that every outstanding answer has to come.
fn calm<P: Protocol<Timer = Timer>>(rig: &mut Rig<P>) {
    let nodes: Vec<_> = rig.ids().collect();
    for node in &nodes {
        if !rig.is_up(*node) {
            rig.restart(*node);
        }
    }
    for _ in 0..80 {
        for node in &nodes {
            rig.deliver_all();
            for timer in [Timer::Retry, Timer::Doubt] {
                if rig.timer(*node, timer).is_some() {
                    rig.timeout(*node, timer);
                }
            }
        }
    }
    rig.deliver_all();
}

fn doubts<P: Protocol>(rig: &Rig<P>) -> usize {
    rig.ids().map(|node| rig.inspect(node).transactions.len()).sum()
}

fn storms<P: Protocol<Timer = Timer>>(seeds: u64, make: impl Fn(&mut TestRng) -> Rig<P>) {
    let mut met = 0;
    for seed in 0..seeds {
        let mut rig = make(&mut TestRng(seed));
        rig.run_random_steps(seed, 400, STORM);
        calm(&mut rig);
        assert_eq!(rig.violations(), [], "seed {seed}");
        assert_eq!(doubts(&rig), 0, "seed {seed}: somebody stays in doubt");
        met += met_twice(&rig);
    }
    assert!(met > seeds, "{met}: transactions hardly ever meet on two registers");
}

/// Operations on one register and on two: only transactions that conflict can violate serialisability.
const STORM: RandomEventMix = RandomEventMix {
    deliver: 800,
    lose: 60,
    duplicate: 40,
    timeout: 60,
    crash: 6,
    restart: 12,
    request: 20,
    change_config: 0,
    write_pair: 50,
    complete_write: 0,
};

/// The number of pairs of committed transactions that write the same two registers, directly one after the
/// other.
fn met_twice<P: Protocol>(rig: &Rig<P>) -> u64 {
    let mut before: BTreeMap<[Option<Key>; 2], Command> = BTreeMap::new();
    let mut met = 0;
    for (_, _, command) in rig.decisions().iter().filter(|(.., command)| command.op.writes()[1].is_some()) {
        let mut keys = command.op.writes();
        keys.sort_unstable();
        met += u64::from(before.insert(keys, *command).is_some_and(|earlier| earlier != *command));
    }
    met
}

fn anything(chance: &mut TestRng, set: &mut Settings) {
    set.set("touched_only", SettingValue::Switch(chance.below(2) == 0));
    set.set("layout", SettingValue::Choice(chance.below(2) as u8));
    set.set("conflict", SettingValue::Choice(chance.below(2) as u8));
}

#[test]
fn two_phases_in_a_storm() {
    storms(1_500, |chance| rig::<TwoPhase>(2 + chance.below(3), |set| anything(chance, set)));
}

#[test]
fn paxos_commit_in_a_storm() {
    storms(1_500, |chance| {
        let weights = [[1, 1, 1, 0, 0], [1, 1, 1, 1, 1], [2, 1, 1, 0, 0]][chance.below(3)];
        let total: u32 = weights.iter().map(|weight| u32::from(*weight)).sum();
        let accept = 1 + chance.below(total as usize) as u32;
        Rig::<PaxosCommit>::new(&weights, &[total - accept + 1, accept], |set| {
            anything(chance, set);
            set.set("variant", SettingValue::Choice(chance.below(2) as u8));
        })
        .watch_guaranteed()
    });
}

/// Agreement is not promised if timers can run out at any moment; all other properties are.
#[test]
fn three_phases_in_a_storm() {
    for seed in 0..1_000 {
        let mut rig = rig::<ThreePhase>(3, |set| anything(&mut TestRng(seed), set));
        rig.run_random_steps(seed, 400, STORM);
        calm(&mut rig);
        assert_eq!(rig.violations(), [], "seed {seed}");
    }
}

#[test]
fn every_flaw_breaks_what_it_names() {
    fn caught<P: Protocol<Timer = Timer>>(make: impl Fn(&mut Settings) -> Rig<P>) {
        // If timers can run out at any moment, properties that depend on time may fail without the flaw.
        let entry = catalogue::find(P::SPEC.id).expect("registered");
        for flaw in P::SPEC.flaws.iter().filter(|flaw| entry.unpromised(flaw.breaks).is_none()) {
            let mut settings = Settings::defaults(P::SPEC.settings);
            settings.set_flaw(flaw.id, true);
            let mix = RandomEventMix {
                crash: 25,
                restart: 60,
                request: 60,
                timeout: 80,
                ..RandomEventMix::default()
            };
            let found = (0..3_000).any(|seed| {
                let mut rig = make(&mut settings.clone());
                rig.run_random_steps(seed, 300, mix);
                rig.violated_properties().contains(&flaw.breaks)
            });
            assert!(found, "{}: {} does not break {}", P::SPEC.id, flaw.id, flaw.breaks);
        }
    }
    caught(|flawed| rig::<TwoPhase>(2, |set| set.clone_from(flawed)));
    caught(|flawed| rig::<ThreePhase>(2, |set| set.clone_from(flawed)));
    caught(|flawed| paxos(|set| set.clone_from(flawed)));
}

/// Quorums of acceptors that need not intersect: a new leader does not hear which value was chosen.
#[test]
fn acceptors_that_need_not_meet_break_agreement() {
    let mix = RandomEventMix { crash: 25, restart: 60, timeout: 80, ..RandomEventMix::default() };
    let broken = (0..2_000).any(|seed| {
        let mut rig = Rig::<PaxosCommit>::new(&[1, 1, 1, 0, 0], &[1, 1], |_| {}).watch_guaranteed();
        rig.run_random_steps(seed, 300, mix);
        rig.violated_properties().contains(&COMMIT_AGREEMENT.id)
    });
    assert!(broken);
}
