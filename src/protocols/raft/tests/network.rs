//! Tests with messages that are lost, repeated, delayed and reordered.

use super::*;
use crate::model::Index;

fn three() -> Rig<Raft> {
    let mut rig = cluster(3, |_| {});
    settled(&mut rig, s(1));
    rig
}

#[test]
fn under_load_a_commit_takes_two_messages_a_follower() {
    let mut rig = cluster(5, |_| {});
    settled(&mut rig, s(1));
    let mut delivered = 0;
    for value in 0..10 {
        rig.request(s(1), write(value));
    }
    while !rig.in_flight().is_empty() {
        rig.deliver_at(0);
        delivered += 1;
    }
    assert_eq!(delivered, 10 * 2 * 4);
    assert_eq!(rig.inspect(s(1)).commit, Index(11));
    assert_eq!(rig.inspect(s(5)).commit, Index(1), "until the next append or heartbeat");
    beat(&mut rig, s(1));
    assert_eq!(rig.inspect(s(5)).commit, Index(11));
}

#[test]
fn a_doubled_append_changes_nothing() {
    let mut rig = three();
    rig.request(s(1), write(0));
    rig.duplicate(s(1), s(2));
    rig.deliver_all();
    assert_eq!((rig.times_fired(s(2), "Append"), rig.times_fired(s(2), "HaveAlready")), (2, 1));
    assert_eq!(terms(&rig, s(2)), [1, 1]);
    assert_eq!(rig.violated_properties(), [] as [&str; 0]);
}

#[test]
fn reordered_appends_are_repaired() {
    let mut rig = three();
    for value in 0..5 {
        rig.request(s(1), write(value));
    }
    for _ in 0..5 {
        let last = rig.in_flight().iter().rposition(|parcel| parcel.to == s(2)).expect("on its way");
        rig.deliver_at(last);
    }
    assert_eq!(rig.times_fired(s(2), "RefuseGap"), 4);
    rig.deliver_all();
    // All entries have arrived. The leader has ignored later refusals.
    assert_eq!(terms(&rig, s(2)), [1; 6]);
    assert_eq!(rig.times_fired(s(1), "BackUp"), 1);
    assert_eq!(rig.inspect(s(1)).commit, Index(6));
}

/// In each round, all messages are delivered in reverse order. Without early appends being kept, only one
/// entry would be appended in a round.
#[test]
fn small_appends_that_overtake_each_other_leave_nobody_behind() {
    let mut rig = cluster(3, |settings| settings.set("batch", SettingValue::Number(1)));
    settled(&mut rig, s(1));
    for round in 0..40 {
        for value in 0..3 {
            rig.request(s(1), write(3 * round + value));
        }
        for place in (0..rig.in_flight().len()).rev() {
            rig.deliver_at(place);
        }
    }
    let behind = terms(&rig, s(1)).len() - terms(&rig, s(2)).len();
    assert!(behind <= 6, "{behind} of 121 entries");
    assert!(rig.times_fired(s(2), "FitsNow") > 40);
    assert_eq!(rig.violated_properties(), [] as [&str; 0]);
}

#[test]
fn a_lost_append_is_sent_again_after_a_heartbeat() {
    let mut rig = three();
    rig.request(s(1), write(0));
    rig.drop_to(s(2));
    rig.deliver_all();
    beat(&mut rig, s(1));
    assert_eq!(terms(&rig, s(2)), [1], "not yet suspected: it was sent since the last heartbeat");
    beat(&mut rig, s(1));
    assert_eq!(terms(&rig, s(2)), [1, 1]);
    assert_eq!(rig.times_fired(s(1), "Suspect"), 1);
}

#[test]
fn a_lost_answer_does_not_stop_the_leader() {
    let mut rig = three();
    rig.request(s(1), write(0));
    rig.deliver(s(1), s(2));
    rig.deliver(s(1), s(3));
    rig.drop_to(s(1));
    assert_eq!(rig.inspect(s(1)).commit, Index(1));
    for _ in 0..2 {
        beat(&mut rig, s(1));
    }
    assert_eq!(rig.inspect(s(1)).commit, Index(2));
}

#[test]
fn a_delayed_append_truncates_nothing_that_came_after_it() {
    for flawed in [false, true] {
        let mut rig = cluster(3, |settings| settings.set_flaw("truncates-always", flawed));
        settled(&mut rig, s(1));
        rig.request(s(1), write(0));
        let late =
            rig.in_flight().iter().find(|parcel| parcel.to == s(2)).expect("on its way").message.clone();
        rig.deliver_all();
        rig.request(s(1), write(1));
        rig.drop_to(s(3));
        rig.deliver_all();
        assert_eq!((rig.inspect(s(1)).commit, terms(&rig, s(2))), (Index(3), vec![1, 1, 1]));
        rig.inject(s(1), s(2), late);
        // The answer acknowledges the entries of the append, not the whole log.
        let answer = rig.take_message(s(2), s(1));
        assert_eq!(
            answer,
            Appended { term: Term(1), matched: Index(2), beat: false, repeats: false, round: 0 }.into()
        );
        assert_eq!(terms(&rig, s(2)).len(), if flawed { 2 } else { 3 });
        rig.crash(s(1));
        rig.timeout(s(3), Timer::Election);
        rig.deliver_all();
        let broken: &[&str] = if flawed { &["leader-completeness", "state-machine-safety"] } else { &[] };
        assert_eq!(rig.violated_properties(), broken);
        assert_eq!(leads(&rig, s(3)), flawed);
    }
}

#[test]
fn a_heartbeat_does_not_commit_what_it_has_not_verified() {
    let mut rig = cluster(3, |_| {});
    // S3 has an entry of its own at index 2 when the leader's commit index passes 2.
    rig.restart_with_disk(s(3), disk(1, &[1, 1]));
    rig.restart_with_disk(s(1), disk(1, &[1]));
    rig.restart_with_disk(s(2), disk(1, &[1]));
    elect(&mut rig, s(1), &[s(2)]);
    rig.drop_to(s(3));
    rig.deliver_all();
    assert_eq!(rig.inspect(s(1)).commit, Index(2));
    let term = term(&rig, s(1));
    let (term, entries) = (Term(term), Entries::None);
    let beat =
        AppendEntries { term, prev: entry(1, 1), acknowledged: true, commit: Index(2), entries, round: 0 };
    rig.inject(s(1), s(3), beat);
    assert_eq!(rig.inspect(s(3)).commit, Index(1));
}

#[test]
fn answers_of_the_past_are_seen_and_ignored() {
    let mut rig = three();
    let (term, round) = (Term(1), 0);
    let old: [Message; 3] = [
        Voted { term, granted: true, last: entry(0, 0) }.into(),
        Appended { term, matched: Index(1), beat: false, repeats: false, round }.into(),
        Rejected { term, prev_index: Index(3), acknowledged: false, hint: entry(1, 1), round }.into(),
    ];
    rig.timeout(s(2), Timer::Election);
    rig.deliver_all();
    assert!(leads(&rig, s(2)));
    for message in old {
        rig.inject(s(3), s(2), message);
    }
    assert_eq!(rig.times_fired(s(2), "IgnoreStale"), 3);
    rig.inject(s(3), s(2), Voted { term: Term(2), granted: true, last: entry(0, 0) });
    assert!(rig.times_fired(s(2), "IgnoreLateVote") > 0);
    let before = rig.times_fired(s(1), "IgnoreAnswer");
    rig.inject(
        s(3),
        s(1),
        Appended { term: Term(2), matched: Index(1), beat: true, repeats: false, round: 0 },
    );
    assert_eq!(rig.times_fired(s(1), "IgnoreAnswer"), before + 1);
    // A leader of an earlier term is told the present term.
    let (term, entries) = (Term(1), Entries::None);
    let stale =
        AppendEntries { term, prev: entry(0, 0), acknowledged: true, commit: Index(0), entries, round: 0 };
    rig.inject(s(3), s(1), stale);
    assert_eq!(rig.in_flight_names(s(1), s(3)), ["Rejected"]);
}

#[test]
fn a_follower_that_was_away_catches_up_in_batches() {
    let mut rig = three();
    rig.crash(s(3));
    for value in 0..200 {
        rig.request(s(1), write(value));
    }
    rig.deliver_all();
    assert_eq!(rig.inspect(s(1)).commit, Index(201));
    rig.restart(s(3));
    for _ in 0..3 {
        beat(&mut rig, s(1));
    }
    assert_eq!(terms(&rig, s(3)).len(), 201);
    assert_eq!(rig.times_fired(s(3), "Append"), 1 + 4, "200 entries in batches of 64");
    assert_eq!(rig.inspect(s(3)).commit, Index(201));
}

#[test]
fn a_follower_whose_disk_is_lost_is_filled_again() {
    let mut rig = three();
    for value in 0..3 {
        rig.request(s(1), write(value));
    }
    rig.deliver_all();
    rig.restart_with_disk(s(3), Durable::default());
    for _ in 0..2 {
        beat(&mut rig, s(1));
    }
    assert_eq!(rig.times_fired(s(1), "FollowerLost"), 1);
    assert_eq!((terms(&rig, s(3)).len(), rig.inspect(s(3)).commit), (4, Index(4)));
}

/// S2 refuses an append that arrived too early. Then it gets the missing entries.
#[test]
fn a_late_refusal_is_no_lost_disk() {
    let mut rig = three();
    rig.request(s(1), write(0));
    rig.request(s(1), write(1));
    let second = rig.in_flight().iter().rposition(|parcel| parcel.to == s(2)).expect("on its way");
    rig.deliver_at(second);
    let late = rig.take_message(s(2), s(1));
    rig.deliver_all();
    for _ in 0..2 {
        rig.inject(s(2), s(1), late.clone());
        rig.deliver_all();
    }
    assert_eq!((rig.times_fired(s(1), "FollowerLost"), rig.times_fired(s(1), "IgnoreRefusal")), (0, 2));
    beat(&mut rig, s(1));
    beat(&mut rig, s(1));
    assert_eq!(terms(&rig, s(2)), [1, 1, 1]);
}
