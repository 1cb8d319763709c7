//! Tests of the way in which a new leader uses the reports in the promises: Paxos Made Simple §3.

use super::*;
use crate::model::Index;
use crate::multi_paxos::ChosenSlotsReport;

/// The example of §3: the new leader knows 1–134, 138 and 139, and the promises report 135 and 140.
#[test]
fn a_new_leader_proposes_135_and_140_again_and_fills_136_and_137() {
    let mut rig = cluster(3, |_| {});
    let old = ballot(1, s(1));
    rig.restart_with_disk(s(2), disk(old, (1..=134).chain([138, 139]), 134));
    rig.restart_with_disk(s(3), disk(old, (1..=135).chain([140]), 134));
    rig.crash(s(1));
    rig = rig.with_property_checks(vec![Box::new(Agreement::new(&STATE_MACHINE_SAFETY))]);
    // The last heartbeat of the old leader reports that 138 and 139 are chosen, behind the gap at 135.
    let heartbeat = Heartbeat { ballot: old, chosen: Index(134), behind: 0b1100, at: 0 };
    rig.inject(s(1), s(2), heartbeat);
    assert_eq!(chosen(&rig, s(2)), 134);
    rig.drop_all();

    rig.timeout(s(2), Timer::Election);
    let new = ballot(2, s(2));
    assert_eq!(rig.take_message(s(2), s(3)), Prepare { ballot: new, first: Index(135) }.into());
    rig.inject(s(2), s(3), Prepare { ballot: new, first: Index(135) });
    let promise = rig.take_message(s(3), s(2));
    assert_eq!(
        promise,
        Promise { ballot: new, first: Index(135), chosen: Index(134), slots: held(old, [135, 140]) }.into()
    );
    rig.inject(s(3), s(2), promise);
    assert!(rig.inspect(s(2)).leads);
    let rules = rig.fired_rules(s(2));
    let fired = |rule: &str| rules.iter().filter(|name| **name == rule).count();
    assert_eq!((fired("ProposeAgain"), fired("FillGap"), fired("KnowChosen")), (2, 2, 2));
    let sent = rig.in_flight().iter().filter(|parcel| parcel.to == s(3));
    let proposed: Vec<(u32, Command)> = sent
        .filter_map(|parcel| {
            let Message::Accept(Accept { slot, command, .. }) = parcel.message else { return None };
            Some((slot.0, command))
        })
        .collect();
    assert_eq!(
        proposed,
        [(135, command(135)), (136, Command::NOOP), (137, Command::NOOP), (140, command(140))]
    );

    // 135 and 140 are chosen. So the new leader may execute up to 135, but not 138 to 140, although it knows
    // them.
    rig.deliver(s(2), s(3));
    let (gap, other) = (rig.take_message(s(2), s(3)), rig.take_message(s(2), s(3)));
    rig.deliver(s(2), s(3));
    rig.deliver(s(3), s(2));
    rig.deliver(s(3), s(2));
    assert_eq!(chosen(&rig, s(2)), 135);
    assert_eq!(rig.times_fired(s(2), "ChooseBehindGap"), 1);
    for message in [gap, other] {
        rig.inject(s(2), s(3), message);
        rig.deliver_all();
    }
    assert_eq!(chosen(&rig, s(2)), 140);
    // The next command of a client gets slot 141.
    rig.request(s(2), write(7));
    assert_eq!(rig.inspect(s(2)).log.map(|log| log.last_index()), Some(Index(141)));
    rig.deliver_all();
    assert_eq!((chosen(&rig, s(2)), rig.violated_properties()), (141, vec![]));
}

/// If there are several reports on a slot, the one with the highest ballot counts (P2c).
#[test]
fn the_highest_ballot_of_a_slot_is_proposed_again() {
    let mut rig = cluster(3, |_| {}).with_property_checks(Vec::new());
    let (low, high) = (ballot(1, s(1)), ballot(2, s(3)));
    rig.restart_with_disk(s(2), disk(low, [1, 2], 0));
    let mut other = disk(low, [1], 0);
    let theirs = Entry { term: high.into(), command: command(9) };
    let write = super::super::Write::Hold { slots: Slots::One((Index(2), theirs)), chosen: Index(0) };
    crate::model::Durable::apply(&mut other, &write);
    rig.restart_with_disk(s(3), other);
    // The promise for 1.S1 is no obstacle, but the one for 2.S3 is. The second attempt uses a ballot above
    // both.
    rig.timeout(s(2), Timer::Election);
    rig.deliver_among(&[s(2), s(3)]);
    assert_eq!(rig.times_fired(s(2), "HearHigher"), 1);
    elect(&mut rig, s(2), &[s(3)]);
    let held: Vec<Command> =
        (1..=2).filter_map(|slot| rig.node(s(2)).node.durable.held(Index(slot))).map(|e| e.command).collect();
    assert_eq!(held, [command(1), command(9)]);
    assert_eq!(rig.node(s(2)).node.promised(), ballot(3, s(2)));
}

/// Figure 1 of the Zab paper, which Multi-Paxos allows: slots 27, 28 and 29 of the paper are slots 1 to 3
/// here.
#[test]
fn a_later_command_of_a_leader_may_be_chosen_without_an_earlier_one() {
    let mut rig = cluster(3, |_| {});
    elect(&mut rig, s(1), &[s(3)]);
    rig.drop_all();
    let [a, b] = [write(0), write(1)].map(|op| rig.request(s(1), op));
    rig.drop_all();
    elect(&mut rig, s(2), &[s(3)]);
    let c = rig.request(s(2), write(2));
    rig.drop_to(s(1));
    rig.deliver_among(&[s(2), s(3)]);
    assert_eq!((rig.reply(a), rig.reply(b), rig.reply(c)), (None, None, Some(Outcome::Done)));
    rig.crash(s(2));
    elect(&mut rig, s(3), &[s(1)]);
    rig.deliver_all();
    rig.request(s(3), write(3));
    rig.deliver_all();
    beat(&mut rig, s(3));
    for node in [s(1), s(3)] {
        let values: Vec<Option<Value>> = rig
            .node(node)
            .node
            .durable
            .log
            .iter_from(Index(1))
            .map(|entry| entry.command.op.value())
            .collect();
        // C, B, D: B is chosen without A, although its leader proposed A before it.
        assert_eq!(values, [2, 1, 3].map(|value| Some(Value(value))), "{node}");
        assert_eq!(chosen(&rig, node), 3);
    }
    assert_eq!(rig.violated_properties(), [] as [&str; 0]);
}

/// A command that is chosen behind a gap waits; with the flaw it does not.
#[test]
fn what_is_chosen_behind_a_gap_waits() {
    for skips in [false, true] {
        let mut rig = cluster(3, |settings| settings.set_flaw("skips-gaps", skips));
        settled(&mut rig, s(1));
        let one = rig.request(s(1), write(0));
        rig.drop_all();
        let two = rig.request(s(1), write(1));
        rig.deliver_all();
        let done = Some(Outcome::Done);
        assert_eq!((rig.reply(one), rig.reply(two)), (None, done.filter(|_| skips)));
        assert_eq!(rig.violated_properties(), if skips { vec!["no-gap"] } else { vec![] });
        // Lost proposals are sent again after some time.
        for _ in 0..2 {
            beat(&mut rig, s(1));
        }
        assert_eq!((rig.reply(one), rig.reply(two), chosen(&rig, s(1))), (done, done, 2));
        assert_eq!(rig.decisions().iter().filter(|(node, ..)| *node == s(1)).count(), 2, "once each");
    }
}

/// The flaw: the leader puts new commands into slots in which another command may have been chosen.
#[test]
fn fresh_commands_first_overwrite_what_was_chosen() {
    for fresh in [false, true] {
        let mut rig = cluster(3, |settings| settings.set_flaw("fresh-first", fresh));
        settled(&mut rig, s(1));
        let first = rig.request(s(1), write(0));
        rig.deliver_all();
        assert_eq!((rig.reply(first), chosen(&rig, s(1)), chosen(&rig, s(2))), (Some(Outcome::Done), 1, 0));
        rig.crash(s(1));
        elect(&mut rig, s(2), &[s(3)]);
        rig.request(s(2), write(1));
        rig.deliver_all();
        assert_eq!(rig.violated_properties(), if fresh { vec!["state-machine-safety"] } else { vec![] });
    }
}

/// Two reports of the same leader are combined, in whatever order they arrive. The report of a later leader
/// replaces them.
#[test]
fn what_leaders_say_adds_up() {
    let told = |round, chosen, behind| ChosenSlotsReport { ballot: ballot(round, s(1)), chosen, behind };
    for (one, other, both) in [
        (told(1, Index(4), 0b1100), told(1, Index(6), 0), told(1, Index(6), 0b11)),
        (told(1, Index(6), 0b1), told(1, Index(4), 0b1000), told(1, Index(6), 0b11)),
        (told(1, Index(6), 0b1), told(1, Index(100), 0b10), told(1, Index(100), 0b10)),
        (told(1, Index(6), 0b1), told(2, Index(3), 0), told(2, Index(3), 0)),
    ] {
        let mut rig = cluster(3, |_| {});
        rig.timeout(s(1), Timer::Election);
        for ChosenSlotsReport { ballot, chosen, behind } in [one, other] {
            rig.inject(s(1), s(2), Heartbeat { ballot, chosen, behind, at: 0 });
        }
        assert_eq!(rig.node(s(2)).node.reported_chosen, both);
    }
}
