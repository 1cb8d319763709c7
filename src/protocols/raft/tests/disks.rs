//! Tests of restarts between messages that are sent at once and messages that wait for the disk.

use super::*;
use crate::model::Index;

/// Five servers whose disks write only when the test tells them to.
fn slow() -> Rig<Raft> {
    cluster(5, |_| {}).slow_disks()
}

/// Delivers all messages among these servers, and completes all their writes.
fn settle(rig: &mut Rig<Raft>, nodes: &[NodeId]) {
    // The steps are: a request, its write, the answer, its write, and the leader's next message with the
    // result.
    for _ in 0..6 {
        rig.deliver_among(nodes);
        nodes.iter().for_each(|node| rig.complete_write(*node));
    }
}

/// S2 leads term 1, and all have its first entry.
fn led_by_s2() -> Rig<Raft> {
    let mut rig = slow();
    rig.timeout(s(2), Timer::Election);
    settle(&mut rig, &[s(1), s(2), s(3), s(4), s(5)]);
    assert!(leads(&rig, s(2)));
    rig.timeout(s(2), Timer::Heartbeat);
    settle(&mut rig, &[s(1), s(2), s(3), s(4), s(5)]);
    assert!(rig.ids().all(|node| rig.inspect(node).commit == Index(1)));
    rig
}

#[test]
fn a_candidate_asks_while_it_writes_and_leads_when_its_own_vote_is_on_disk() {
    let mut rig = slow();
    rig.timeout(s(1), Timer::Election);
    assert_eq!(rig.in_flight_names(s(1), s(2)), ["RequestVote"]);
    for voter in [s(2), s(3), s(4)] {
        rig.deliver(s(1), voter);
        assert!(rig.in_flight_names(voter, s(1)).is_empty(), "a vote is a promise");
        // The new term and the vote are one write.
        rig.complete_write(voter);
        rig.deliver(voter, s(1));
    }
    assert!(!leads(&rig, s(1)), "it might lead the same term again after a crash");
    rig.complete_write(s(1));
    assert!(leads(&rig, s(1)));
    assert_eq!(rig.in_flight_names(s(1), s(2)), ["AppendEntries"], "it sends while it writes");
}

#[test]
fn votes_for_a_log_that_a_crash_has_cut_short_are_not_counted() {
    let mut rig = led_by_s2();
    // S2, S3 and S4 have the next entry on disk, so it is committed. S1 has received it, but not written it.
    rig.request(s(2), write(7));
    rig.complete_write(s(2));
    for follower in [s(1), s(3), s(4)] {
        rig.deliver(s(2), follower);
    }
    rig.complete_write(s(3));
    rig.complete_write(s(4));
    rig.deliver(s(3), s(2));
    rig.deliver(s(4), s(2));
    assert_eq!(rig.inspect(s(2)).commit, Index(2));
    rig.drop_all();
    // S1 is a valid candidate only because of that entry. Then it loses both the entry and the new term.
    rig.timeout(s(1), Timer::Election);
    for voter in [s(3), s(4), s(5)] {
        rig.deliver(s(1), voter);
        rig.complete_write(voter);
    }
    rig.crash(s(1));
    rig.restart(s(1));
    assert_eq!((rig.disk(s(1)).term, rig.node(s(1)).server.durable.log.last_index()), (Term(1), Index(1)));
    rig.timeout(s(1), Timer::Election);
    rig.complete_write(s(1));
    for voter in [s(3), s(4), s(5)] {
        rig.deliver(voter, s(1));
    }
    assert_eq!(rig.times_fired(s(1), "IgnoreLateVote"), 3);
    assert!(!leads(&rig, s(1)), "its log lacks what is committed");
    settle(&mut rig, &[s(1), s(3), s(4), s(5)]);
    assert!(!leads(&rig, s(1)), "asked for this log, they refuse");
}

#[test]
fn a_leader_counts_itself_when_the_entry_is_on_its_disk() {
    let mut rig = led_by_s2();
    rig.request(s(2), write(7));
    for follower in [s(1), s(3)] {
        rig.deliver(s(2), follower);
        rig.complete_write(follower);
        rig.deliver(follower, s(2));
    }
    assert_eq!(rig.inspect(s(2)).commit, Index(1), "two of five hold it");
    rig.complete_write(s(2));
    assert_eq!(rig.inspect(s(2)).commit, Index(2));
    settle(&mut rig, &[s(2), s(4)]);
    rig.request(s(2), write(8));
    for follower in [s(1), s(3), s(4)] {
        while rig.try_deliver(s(2), follower) {}
        rig.complete_write(follower);
        while rig.try_deliver(follower, s(2)) {}
    }
    assert_eq!(rig.inspect(s(2)).commit, Index(3), "three others are a quorum without it");
    assert_eq!(rig.disk(s(2)).log.last_index(), Index(2));
    // S2 has answered, and loses the entry. The next leader has it.
    rig.crash(s(2));
    rig.restart(s(2));
    rig.drop_all();
    rig.timeout(s(2), Timer::Election);
    settle(&mut rig, &[s(1), s(2), s(3), s(5)]);
    assert!(!leads(&rig, s(2)));
    rig.timeout(s(1), Timer::Election);
    settle(&mut rig, &[s(1), s(2), s(3), s(5)]);
    assert!(leads(&rig, s(1)) && rig.inspect(s(1)).commit == Index(4));
}

#[test]
fn a_heartbeat_reply_that_does_not_wait_acknowledges_only_what_is_on_disk() {
    let mut rig = cluster(3, |settings| settings.set("stalled-leader", SettingValue::Choice(1))).slow_disks();
    // S3 never completes a write, so it does not even have the term on disk.
    rig.timeout(s(1), Timer::Election);
    for _ in 0..6 {
        rig.deliver_all();
        rig.complete_write(s(1));
        rig.complete_write(s(2));
    }
    // S2 receives the second entry, but does not write it.
    rig.request(s(1), write(7));
    rig.complete_write(s(1));
    rig.deliver_all();
    for _ in 0..4 {
        rig.timeout(s(1), Timer::Heartbeat);
        rig.deliver_where(|parcel| parcel.to != s(1));
        assert_eq!(rig.in_flight_names(s(3), s(1)), [] as [&str; 0]);
        let reply = rig.take_message(s(2), s(1));
        assert!(matches!(reply, Message::Appended(Appended { matched: Index(1), .. })), "{reply:?}");
        rig.inject(s(2), s(1), reply.clone());
        rig.inject(s(2), s(1), reply);
        rig.deliver_all();
    }
    assert_eq!((terms(&rig, s(2)).len(), rig.disk(s(2)).log.last_index()), (2, Index(1)));
    assert_eq!(rig.inspect(s(1)).commit, Index(1));
}
