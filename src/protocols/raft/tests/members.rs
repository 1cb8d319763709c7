//! Tests of changes of the weights: joint consensus, learners, changes in one step where that is safe, and
//! flaws.

use super::*;
use crate::model::{ActiveConfiguration, Index, Op, Outcome, Span, SpanRange};
use crate::quorum::Rule;

/// First three servers with a vote and two learners. The planned configurations move the votes to other
/// servers.
fn shifted(tune: impl FnOnce(&mut Settings)) -> Rig<Raft> {
    let later = [Rule::new(&[0, 0, 1, 1, 1], &[2, 2]), Rule::new(&[1, 1, 1, 1, 0], &[3, 3])];
    Rig::with_planned_configs(&[1, 1, 1, 0, 0], &[2, 2], &later, tune)
        .watch_all()
        .after_each(Raft::assert_invariants)
}

fn in_force(rig: &Rig<Raft>, node: NodeId) -> ActiveConfiguration {
    use crate::model::Protocol;
    rig.node(node).in_force()
}

const JOINT: ActiveConfiguration = ActiveConfiguration { now: 0, next: Some(1) };
const NEW: ActiveConfiguration = ActiveConfiguration { now: 1, next: None };

#[test]
fn a_change_goes_through_a_joint_configuration_and_a_leader_without_a_vote_leaves() {
    let mut rig = shifted(|_| {});
    settled(&mut rig, s(1));
    let id = rig.request(s(1), Op::Reweigh { to: 0 });
    assert_eq!(
        (in_force(&rig, s(1)), in_force(&rig, s(2))),
        (JOINT, ActiveConfiguration::default()),
        "when appended"
    );
    // A majority of the old configuration is not enough.
    rig.deliver_among(&[s(1), s(2)]);
    assert_eq!(rig.inspect(s(1)).commit, Index(1));
    assert_eq!(in_force(&rig, s(2)), JOINT);
    rig.deliver_all();
    assert_eq!(rig.reply(id), Some(Outcome::Done));
    assert!(!leads(&rig, s(1)), "S1 has no vote any more");
    for rule in ["BeginJoint", "FinishJoint", "FinishChange", "LeaveOffice"] {
        assert_eq!(rig.times_fired(s(1), rule), 1, "{rule}");
    }
    for node in rig.ids() {
        assert_eq!(in_force(&rig, node), NEW);
    }
    // In the new configuration, S4 and S5 are a quorum.
    elect(&mut rig, s(4), &[s(5)]);
    rig.deliver_all();
    beat(&mut rig, s(4));
    assert_eq!(rig.inspect(s(1)).commit, rig.inspect(s(4)).commit, "a learner still gets the log");
    rig.fire(s(1), Timer::Election);
    assert_eq!(rig.times_fired(s(1), "StayLearner"), 1);
    assert_eq!(rig.violated_properties(), [] as [&str; 0]);
}

#[test]
fn a_server_that_never_catches_up_stands_in_the_way_of_no_other_change() {
    // The first change gives S5 a vote, but S5 is down. The second one gives it to S4, which is up.
    let later = [Rule::new(&[1, 1, 1, 0, 1], &[3, 3]), Rule::new(&[1, 1, 1, 1, 0], &[3, 3])];
    let mut rig = Rig::<Raft>::with_planned_configs(&[1, 1, 1, 0, 0], &[2, 2], &later, |_| {})
        .watch_all()
        .after_each(Raft::assert_invariants);
    settled(&mut rig, s(1));
    rig.crash(s(5));
    rig.request(s(1), write(7));
    rig.deliver_all();
    rig.request(s(1), Op::Reweigh { to: 0 });
    rig.deliver_all();
    assert_eq!((rig.times_fired(s(1), "AwaitLearner"), rig.times_fired(s(1), "BeginAtOnce")), (1, 0));
    let other = rig.request(s(1), Op::Reweigh { to: 1 });
    rig.deliver_all();
    assert_eq!((rig.times_fired(s(1), "GiveWay"), rig.times_fired(s(1), "OneChangeAtATime")), (1, 0));
    assert_eq!(rig.reply(other), Some(Outcome::Done));
}

/// The client has asked twice when the leader gives up the change. Its second request has no effect any more.
#[test]
fn a_change_that_was_refused_is_not_made() {
    let short = SettingValue::Range(SpanRange { least: Span::ms(20), most: Span::ms(20) });
    let later = [Rule::new(&[1, 1, 1, 1], &[3, 3])];
    let mut rig =
        Rig::<Raft>::with_planned_configs(&[1, 1, 1, 0], &[2, 2], &later, |set| set.set("election", short))
            .watch_all()
            .after_each(Raft::assert_invariants);
    settled(&mut rig, s(1));
    rig.crash(s(4));
    rig.request(s(1), write(7));
    rig.deliver_all();
    let id = rig.request(s(1), Op::Reweigh { to: 0 });
    assert_eq!(rig.times_fired(s(1), "AwaitLearner"), 1);
    // Time passes.
    (0..60).for_each(|_| beat(&mut rig, s(1)));
    for _ in 0..2 {
        rig.request_as(s(1), id, Op::Reweigh { to: 0 });
        assert_eq!(rig.reply(id), Some(Outcome::Refused));
    }
    assert_eq!(rig.times_fired(s(1), "GiveUpLearner"), 2);
    rig.restart(s(4));
    (0..3).for_each(|_| beat(&mut rig, s(1)));
    assert_eq!(in_force(&rig, s(1)), ActiveConfiguration::default());
    // A new request for the same change succeeds.
    let anew = rig.request(s(1), Op::Reweigh { to: 0 });
    rig.deliver_all();
    assert_eq!(rig.reply(anew), Some(Outcome::Done));
}

/// A server that a change has removed, and one that never had a vote, hear no leader any more. They do not
/// send clients to a leader that may be gone.
#[test]
fn a_learner_that_hears_no_leader_names_none() {
    let mut rig = shifted(|_| {});
    settled(&mut rig, s(1));
    rig.request(s(1), Op::Reweigh { to: 0 });
    rig.deliver_all();
    elect(&mut rig, s(4), &[s(5)]);
    rig.deliver_all();
    beat(&mut rig, s(4));
    for removed in [s(1), s(2)] {
        let id = rig.request(removed, write(1));
        assert_eq!(rig.reply(id), Some(Outcome::Redirect(Some(s(4)))));
        rig.timeout(removed, Timer::Election);
        let id = rig.request(removed, write(1));
        assert_eq!(rig.reply(id), Some(Outcome::Redirect(None)));
    }
    assert_eq!(rig.violated_properties(), [] as [&str; 0]);
}

#[test]
fn the_next_leader_finishes_a_change() {
    let mut rig = shifted(|_| {});
    settled(&mut rig, s(1));
    let id = rig.request(s(1), Op::Reweigh { to: 0 });
    rig.deliver_where(|parcel| parcel.to != s(1));
    rig.crash(s(1));
    // All other servers have the joint configuration, so quorums of both configurations have to elect.
    elect(&mut rig, s(3), &[s(2), s(4)]);
    rig.deliver_all();
    beat(&mut rig, s(3));
    assert_eq!(rig.times_fired(s(3), "FinishJoint"), 1);
    assert!(leads(&rig, s(3)));
    assert_eq!(in_force(&rig, s(3)), NEW);
    assert_eq!(rig.reply(id), None);
    rig.request_as(s(3), id, Op::Reweigh { to: 0 });
    assert_eq!(rig.reply(id), Some(Outcome::Done));
    assert_eq!(rig.times_fired(s(3), "BeginJoint"), 0);
}

#[test]
fn a_leader_that_removes_itself_stands_again_after_a_restart() {
    // S3 gets a vote, becomes the leader, and then loses its vote.
    let later = [Rule::new(&[0, 1, 1], &[2, 2]), Rule::new(&[1, 1, 0], &[2, 2])];
    let mut rig = Rig::<Raft>::with_planned_configs(&[1, 1, 0], &[2, 2], &later, |_| {})
        .watch_all()
        .after_each(Raft::assert_invariants);
    settled(&mut rig, s(1));
    rig.request(s(1), Op::Reweigh { to: 0 });
    rig.deliver_all();
    elect(&mut rig, s(3), &[s(2)]);
    rig.deliver_all();
    beat(&mut rig, s(3));
    // S3 commits the joint configuration. When it crashes, it is the only server with the last configuration.
    rig.request(s(3), Op::Reweigh { to: 1 });
    while rig.times_fired(s(3), "FinishJoint") == 0 {
        rig.deliver_at(0);
    }
    rig.crash(s(3));
    rig.drop_all();
    rig.restart(s(3));
    assert_eq!((in_force(&rig, s(3)).now, rig.inspect(s(3)).commit), (2, Index(0)));
    // The others need the vote of S3, and their logs are shorter.
    elect(&mut rig, s(3), &[s(1), s(2)]);
    rig.deliver_all();
    assert_eq!((rig.times_fired(s(3), "StayLearner"), rig.times_fired(s(3), "LeaveOffice")), (0, 1));
    rig.timeout(s(3), Timer::Election);
    assert_eq!(rig.times_fired(s(3), "StayLearner"), 1, "now it knows");
    assert_eq!(rig.violated_properties(), [] as [&str; 0]);
}

#[test]
fn a_change_that_was_not_committed_is_rolled_back() {
    let mut rig = shifted(|_| {});
    settled(&mut rig, s(1));
    rig.request(s(1), Op::Reweigh { to: 0 });
    rig.drop_all();
    rig.crash(s(1));
    elect(&mut rig, s(2), &[s(3)]);
    rig.restart(s(1));
    assert_eq!(in_force(&rig, s(1)), JOINT, "as its log has it");
    rig.deliver_all();
    beat(&mut rig, s(2));
    assert_eq!(rig.times_fired(s(1), "RollBackChange"), 1);
    assert_eq!(in_force(&rig, s(1)), ActiveConfiguration::default());
}

#[test]
fn changes_wait_for_each_other_for_learners_and_for_an_entry_of_the_leaders_term() {
    let mut rig = shifted(|_| {});
    elect(&mut rig, s(1), &[s(2)]);
    let early = rig.request(s(1), Op::Reweigh { to: 0 });
    assert_eq!(rig.times_fired(s(1), "AwaitOwnCommit"), 1);
    assert_eq!(rig.times_fired(s(1), "BeginJoint"), 0);
    // The learners lack the entries that the others commit.
    rig.deliver_among(&[s(1), s(2)]);
    assert_eq!(rig.inspect(s(1)).commit, Index(1));
    assert_eq!(rig.times_fired(s(1), "BeginJoint"), 0);
    rig.request_as(s(1), early, Op::Reweigh { to: 0 });
    assert_eq!(rig.times_fired(s(1), "AwaitLearner"), 1);
    // A change that still waits gives way to another one. A client may ask for it again.
    let other = rig.request(s(1), Op::Reweigh { to: 1 });
    assert_eq!((rig.reply(early), rig.reply(other)), (Some(Outcome::Redirect(None)), None));
    rig.request_as(s(1), early, Op::Reweigh { to: 0 });
    assert_eq!((rig.reply(other), rig.times_fired(s(1), "GiveWay")), (Some(Outcome::Redirect(None)), 2));
    rig.deliver_all();
    assert_eq!(rig.times_fired(s(1), "BeginJoint"), 1);
    assert_eq!(rig.reply(early), Some(Outcome::Done));
    let none = rig.request(s(1), Op::Reweigh { to: 9 });
    assert_eq!(rig.reply(none), Some(Outcome::Redirect(None)), "S1 does not lead any more");
    elect(&mut rig, s(3), &[s(4)]);
    let none = rig.request(s(3), Op::Reweigh { to: 9 });
    assert_eq!(rig.reply(none), Some(Outcome::Refused));
}

#[test]
fn one_step_is_taken_only_where_all_quorums_meet() {
    let mut rig = shifted(|settings| settings.set("change", SettingValue::Choice(1)));
    settled(&mut rig, s(1));
    rig.request(s(1), Op::Reweigh { to: 1 });
    assert_eq!(
        (rig.times_fired(s(1), "BeginAtOnce"), in_force(&rig, s(1))),
        (1, ActiveConfiguration { now: 2, next: None })
    );
    rig.deliver_all();
    beat(&mut rig, s(1));
    // The change is from {S1, S2, S3, S4} to {S3, S4, S5}. Quorums such as S1, S2 and S3, and S4 and S5, do
    // not intersect.
    rig.request(s(1), Op::Reweigh { to: 0 });
    assert_eq!(rig.times_fired(s(1), "BeginJoint"), 1);
    rig.deliver_all();
    assert_eq!(in_force(&rig, s(3)), NEW);
}

#[test]
fn a_single_step_between_any_weights_loses_what_was_committed() {
    let mut rig = shifted(flaw("single-step"));
    settled(&mut rig, s(3));
    rig.request(s(3), Op::Reweigh { to: 0 });
    rig.deliver_among(&[s(3), s(4)]);
    assert_eq!((rig.times_fired(s(3), "BeginBlindly"), rig.inspect(s(3)).commit), (1, Index(2)));
    rig.crash(s(3));
    // S1 and S2 do not know of the change, and are a majority in the configuration that they know.
    elect(&mut rig, s(1), &[s(2)]);
    assert_eq!(rig.violated_properties(), ["leader-completeness"]);
    assert!(rig.violations()[0].witness.quorums.is_some(), "of the two rules");
}

/// Four servers with a vote. Each of two changes gives a vote to another server (the litmus test
/// raft-member-two-adds).
fn two_adds(tune: impl FnOnce(&mut Settings)) -> Rig<Raft> {
    let later = [Rule::new(&[1, 1, 1, 1, 1, 0], &[3, 3]), Rule::new(&[1, 1, 1, 1, 0, 1], &[3, 3])];
    let rig = Rig::with_planned_configs(&[1, 1, 1, 1, 0, 0], &[3, 3], &later, tune);
    let mut rig = rig.watch_with_preloaded_disks().after_each(Raft::assert_invariants);
    for node in rig.ids() {
        rig.restart_with_disk(node, disk(1, &[1; 5]));
    }
    rig.drop_all();
    rig
}

#[test]
fn two_adds_before_an_own_term_commit_lose_what_was_committed() {
    let mut rig = two_adds(flaw("early-change"));
    // 1: a appends {a, b, c, d, u} on itself and u alone, and crashes.
    elect(&mut rig, s(1), &[s(2), s(3)]);
    rig.request(s(1), Op::Reweigh { to: 0 });
    rig.deliver_among(&[s(1), s(5)]);
    assert_eq!((rig.times_fired(s(1), "BeginTooEarly"), rig.inspect(s(1)).commit), (1, Index(0)));
    rig.crash(s(1));
    rig.drop_all();
    // 2: d is elected by b, c and itself and commits {a, b, c, d, v} with c and v.
    rig.timeout(s(4), Timer::Election);
    elect(&mut rig, s(4), &[s(2), s(3)]);
    rig.request(s(4), Op::Reweigh { to: 1 });
    rig.deliver_among(&[s(3), s(4), s(6)]);
    assert_eq!(rig.inspect(s(4)).commit, Index(7));
    rig.crash(s(4));
    rig.drop_all();
    assert_eq!(rig.violated_properties(), [] as [&str; 0]);
    // 3: a wins with b and u, a quorum of its own configuration.
    rig.restart(s(1));
    rig.timeout(s(1), Timer::Election);
    elect(&mut rig, s(1), &[s(2), s(5)]);
    assert_eq!(rig.violated_properties(), ["leader-completeness"]);
}

#[test]
fn with_the_rule_of_2015_the_first_add_is_put_off() {
    let mut rig = two_adds(|settings| settings.set("change", SettingValue::Choice(1)));
    elect(&mut rig, s(1), &[s(2), s(3)]);
    rig.request(s(1), Op::Reweigh { to: 0 });
    rig.deliver_among(&[s(1), s(5)]);
    assert_eq!((rig.times_fired(s(1), "AwaitOwnCommit"), rig.times_fired(s(1), "BeginAtOnce")), (1, 0));
    assert_eq!(in_force(&rig, s(5)), ActiveConfiguration::default());
    rig.deliver_all();
    assert_eq!(rig.times_fired(s(1), "BeginAtOnce"), 1);
}
