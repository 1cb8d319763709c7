//! Hand-made schedules, each for a claim of the papers, and random ones.

use super::{Abd, Timer};
use crate::check::linear::{ClientHistoryChecker, Model, OnlineVerdict};
use crate::model::{
    Ballot, ClientId, Command, Key, Op, Outcome, RequestId, SettingValue, Settings, Time, Value,
};
use crate::quorum::Rule;
use crate::rig::{RandomEventMix, Rig, TestRng, s, write};

fn rig(nodes: usize) -> Rig<Abd> {
    Rig::majority(nodes).watch_all()
}

fn tuned(nodes: usize, tune: impl FnOnce(&mut Settings)) -> Rig<Abd> {
    Rig::with_settings(nodes, tune).watch_all()
}

const X: Key = Key(0);
const READ: Op = Op::Read { key: X };

fn tag(rig: &Rig<Abd>, node: u8) -> Ballot {
    rig.disk(s(node)).tagged_value(X).tag
}

/// Delivers all messages that are on their way, and counts them.
fn delivered(rig: &mut Rig<Abd>) -> usize {
    let mut count = 0;
    while !rig.in_flight().is_empty() {
        rig.deliver_at(0);
        count += 1;
    }
    count
}

/// An operation takes two round trips and 4n messages, including those of a node to itself.
#[test]
fn an_operation_takes_two_round_trips_and_four_messages_a_replica() {
    for nodes in [3, 5, 7] {
        let mut rig = rig(nodes);
        for op in [write(0), READ, write(1), READ] {
            let id = rig.request(s(2), op);
            assert_eq!(rig.in_flight().len(), nodes - 1, "the first round sets out");
            assert_eq!(delivered(&mut rig), 4 * (nodes - 1));
            assert!(rig.reply(id).is_some());
        }
        assert_eq!(rig.times_fired(s(2), "WriteBack"), 2);
        assert_eq!(rig.violated_properties(), [""; 0]);
    }
}

#[test]
fn a_single_writer_needs_one_round_trip() {
    let mut rig = tuned(5, |settings| settings.set("single-writer", SettingValue::Switch(true)));
    for value in 0..3 {
        let id = rig.request(s(1), write(value));
        assert_eq!(delivered(&mut rig), 2 * 4);
        assert_eq!(rig.reply(id), Some(Outcome::Done));
    }
    assert_eq!(tag(&rig, 5), Ballot::new(3, s(1)));
    let elsewhere = rig.request(s(2), write(9));
    assert_eq!(rig.reply(elsewhere), Some(Outcome::Redirect(Some(s(1)))));
    let read = rig.request(s(4), READ);
    assert_eq!(delivered(&mut rig), 4 * 4, "a read takes two all the same");
    assert_eq!(rig.reply(read), Some(Outcome::Value(Some(Value(2)))));
}

#[test]
fn a_fast_read_takes_one_round_trip_where_a_write_quorum_agrees_and_two_where_not() {
    let mut rig = tuned(3, |settings| settings.set("fast-reads", SettingValue::Switch(true)));
    rig.request(s(1), write(0));
    rig.deliver_all();
    let read = rig.request(s(2), READ);
    assert_eq!(delivered(&mut rig), 4);
    assert_eq!(rig.reply(read), Some(Outcome::Value(Some(Value(0)))));
    // S1 stores a newer value, and no other node hears of it.
    rig.request(s(1), write(1));
    rig.deliver(s(1), s(2));
    rig.deliver(s(2), s(1));
    rig.drop_all();
    let read = rig.request(s(2), READ);
    rig.deliver_among(&[s(1), s(2)]);
    assert_eq!(rig.reply(read), Some(Outcome::Value(Some(Value(1)))));
    assert_eq!((rig.times_fired(s(2), "ReadAgreed"), rig.times_fired(s(2), "WriteBack")), (1, 1));
}

/// S1's write reaches only S1. Then S2 reads from S1 and itself, and S3 from S2 and itself.
fn two_reads_around_a_write_that_hangs(rig: &mut Rig<Abd>) -> [Option<Outcome>; 2] {
    rig.request(s(1), write(0));
    rig.deliver(s(1), s(2));
    rig.deliver(s(2), s(1));
    rig.drop_all();
    let first = rig.request(s(2), READ);
    rig.deliver_among(&[s(1), s(2)]);
    rig.drop_all();
    let second = rig.request(s(3), READ);
    rig.deliver_among(&[s(2), s(3)]);
    [rig.reply(first), rig.reply(second)]
}

/// The new–old inversion: the second of two reads returns an older value. Writing back prevents it.
#[test]
fn no_read_is_older_than_one_before_it() {
    let new = Some(Outcome::Value(Some(Value(0))));
    let mut sound = rig(3);
    assert_eq!(two_reads_around_a_write_that_hangs(&mut sound), [new, new]);
    let mut flawed = tuned(3, |settings| settings.set_flaw("no-write-back", true));
    assert_eq!(two_reads_around_a_write_that_hangs(&mut flawed), [new, Some(Outcome::Value(None))]);
    // The checker finds the inversion in the clients' calls and answers.
    let mut clients = ClientHistoryChecker::new(Model::Kv);
    let command = |client, op| Command { request: RequestId { client: ClientId(client), seq: 1 }, op };
    clients.called(Time::ms(1), &command(0, write(0)));
    let first = clients.called(Time::ms(2), &command(1, READ));
    clients.returned(Time::ms(3), first, Outcome::Value(Some(Value(0))));
    let second = clients.called(Time::ms(4), &command(2, READ));
    assert_eq!(clients.returned(Time::ms(5), second, Outcome::Value(None)), OnlineVerdict::Not);
}

#[test]
fn two_writes_of_one_node_never_share_a_tag() {
    let mut rig = rig(3);
    rig.request(s(1), write(0));
    rig.request(s(1), write(1));
    rig.deliver_all();
    assert_eq!((tag(&rig, 2), tag(&rig, 3)), (Ballot::new(2, s(1)), Ballot::new(2, s(1))));
    // The same holds before and after a crash: the third write is stored only at S1, which then crashes.
    rig.request(s(1), write(2));
    rig.deliver(s(1), s(2));
    rig.deliver(s(2), s(1));
    rig.drop_all();
    assert_eq!(tag(&rig, 1), Ballot::new(3, s(1)));
    rig.crash(s(1));
    rig.restart(s(1));
    rig.request(s(1), write(3));
    rig.deliver_all();
    assert_eq!(tag(&rig, 3), Ballot::new(4, s(1)));
    assert_eq!(rig.violated_properties(), [""; 0]);
}

#[test]
fn a_minority_may_be_down_for_ever_and_lost_messages_are_sent_again() {
    let mut rig = rig(5);
    rig.crash(s(4));
    rig.crash(s(5));
    let id = rig.request(s(1), write(0));
    rig.drop_all();
    rig.timeout(s(1), Timer::Resend);
    rig.deliver_all();
    assert_eq!(rig.reply(id), Some(Outcome::Done));
    assert_eq!(rig.timer(s(1), Timer::Resend), None);
    rig.fire(s(1), Timer::Resend);
    let cas = rig.request(s(1), Op::Cas { key: X, expect: Value(0), value: Value(1) });
    assert_eq!(rig.reply(cas), Some(Outcome::Refused));
}

/// Writes and reads at random nodes, with lost messages and crashes. The clients' history is checked.
fn stormy(rig: &mut Rig<Abd>, seed: u64, reads: bool) -> OnlineVerdict {
    let (mut clients, mut chance) = (ClientHistoryChecker::new(Model::Kv), TestRng(seed));
    let mut open: Vec<(RequestId, u32)> = Vec::new();
    for turn in 0..30u32 {
        let now = Time::ms(u64::from(turn) * 10);
        let node = s(1 + chance.below(rig.ids().count()) as u8);
        if rig.is_up(node) {
            let op = if reads && chance.below(2) == 0 { READ } else { write(turn) };
            let id = rig.request(node, op);
            let client = Command { request: RequestId { client: ClientId(turn as u16), seq: 1 }, op };
            open.push((id, clients.called(now, &client)));
        }
        let mix = RandomEventMix { request: 0, crash: 8, restart: 30, ..RandomEventMix::default() };
        rig.run_random_steps(seed + u64::from(turn) * 7_919, 14, mix);
        let mut so_far = OnlineVerdict::Linearizable;
        open.retain(|(id, place)| match rig.reply(*id) {
            Some(outcome) => {
                so_far = clients.returned(Time(now.0 + 5_000), *place, outcome);
                false
            }
            None => true,
        });
        if so_far != OnlineVerdict::Linearizable {
            return so_far;
        }
    }
    OnlineVerdict::Linearizable
}

#[test]
fn storms_with_safe_weights_stay_linearizable() {
    for seed in 0..80 {
        let mut chance = TestRng(seed);
        let nodes = 3 + chance.below(3);
        let weights: Vec<u8> = (0..nodes).map(|_| 1 + chance.below(3) as u8).collect();
        let total = Rule::new(&weights, &[]).total().0 as usize;
        let read = 1 + chance.below(total);
        let thresholds = [read as u32, (total - read + 1) as u32];
        let fast = seed % 2 == 0;
        let tune = |settings: &mut Settings| settings.set("fast-reads", SettingValue::Switch(fast));
        let mut rig: Rig<Abd> = Rig::new(&weights, &thresholds, tune).watch_all();
        let so_far = stormy(&mut rig, seed, true);
        assert_ne!(so_far, OnlineVerdict::Not, "seed {seed}: {weights:?} {thresholds:?}");
        assert_eq!(rig.violations(), [], "seed {seed}: {weights:?} {thresholds:?}");
    }
}

#[test]
fn reads_without_write_back_and_quorums_that_miss_each_other_are_caught() {
    let caught = (0..600).any(|seed| {
        let mut rig = tuned(3, |settings| settings.set_flaw("no-write-back", true));
        stormy(&mut rig, seed, true) == OnlineVerdict::Not
    });
    assert!(caught);
    let missed = (0..300).any(|seed| {
        let mut rig: Rig<Abd> = Rig::new(&[1; 4], &[2, 2], |_| {}).watch_all();
        stormy(&mut rig, seed, true) == OnlineVerdict::Not
    });
    assert!(missed);
}

/// A single writer may have had a predecessor, whose writes may still be on their way. So from the first edit
/// of the weights on, a write asks first.
#[test]
fn a_new_single_writer_writes_above_the_old_one() {
    let mut rig = tuned(3, |settings| settings.set("single-writer", SettingValue::Switch(true)));
    for value in 0..3 {
        rig.request(s(1), write(value));
        rig.deliver_all();
    }
    // Two more writes are under way, and no other node has them yet.
    rig.request(s(1), write(3));
    rig.request(s(1), write(4));
    let late: Vec<_> = (0..2).map(|_| rig.take_message(s(1), s(2))).collect();
    rig.drop_all();
    for (writer, weights) in [(2, [0, 1, 1]), (1, [1, 1, 1])] {
        rig.set_weights(&weights, &[2, 2]);
        let first = rig.request(s(writer), write(10 * u32::from(writer)));
        rig.deliver_all();
        // The old writer's messages reach more nodes.
        late.iter().for_each(|store| rig.inject(s(1), s(2), store.clone()));
        let reader = rig.request(s(3), READ);
        rig.deliver_all();
        let second = rig.request(s(writer), write(10 * u32::from(writer) + 1));
        rig.deliver_all();
        assert_eq!([first, second].map(|id| rig.reply(id)), [Some(Outcome::Done); 2]);
        assert!(rig.reply(reader).is_some());
        let read = rig.request(s(3), READ);
        rig.deliver_all();
        assert_eq!(rig.reply(read), Some(Outcome::Value(Some(Value(10 * u32::from(writer) + 1)))));
    }
    assert_eq!(rig.violated_properties(), [""; 0]);
}

#[test]
fn flaw_trusts_own_tag() {
    let mut rig = tuned(3, |settings| {
        settings.set("single-writer", SettingValue::Switch(true));
        settings.set_flaw("trusts-own-tag", true);
    });
    for (node, weights, value) in [(1, [1, 1, 1], 0), (1, [1, 1, 1], 1), (2, [0, 1, 1], 2)] {
        rig.set_weights(&weights, &[2, 2]);
        let id = rig.request(s(node), write(value));
        rig.deliver_all();
        assert_eq!(rig.reply(id), Some(Outcome::Done));
    }
    let read = rig.request(s(3), READ);
    rig.deliver_all();
    assert_eq!(rig.reply(read), Some(Outcome::Value(Some(Value(1)))), "the third was acknowledged");
}

/// The replicas that have answered are a quorum by the edited weights, and no other node is up.
#[test]
fn what_an_operator_makes_a_quorum_ends_what_waits_for_one() {
    let mut rig = rig(3);
    let asked = [rig.request(s(2), write(0)), rig.request(s(2), READ)];
    rig.crash(s(1));
    rig.crash(s(3));
    rig.deliver_all();
    rig.set_weights(&[0, 1, 0], &[1, 1]);
    rig.timeout(s(2), Timer::Resend);
    assert!(asked.iter().all(|id| rig.reply(*id).is_some()));
    assert_eq!(rig.timer(s(2), Timer::Resend), None);
}
