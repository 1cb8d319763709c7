//! A question from the audience is answered live, step by step, and the lesson then continues where it was left.

use super::*;

fn presented(id: &str, steps: usize) -> Session {
    let mut session = Session::new(read(id).expect("a lesson"), None);
    session.set_presented(true);
    settle(&mut session);
    (0..steps).for_each(|_| session.apply(Action::Tell(1)));
    session
}

/// The last step of the first election, which S4 has won.
fn lecture() -> Session {
    presented("raft/first-election", 12)
}

const LEADER: NodeId = NodeId(3);

fn caption(session: &Session) -> String {
    session.live_step().map(|step| format!("{} | {}", step.headline.en, step.detail.en)).unwrap_or_default()
}

/// The captions from the present one to the first that contains a text.
fn captions_until(session: &mut Session, text: &str) -> Vec<String> {
    let mut captions = vec![caption(session)];
    while !caption(session).contains(text) {
        assert!(captions.len() < 60, "no “{text}” in {captions:#?}");
        perform(session, LiveIntent::NextStep);
        assert!(session.what_changed().is_none() && !session.playback().playing);
        captions.push(caption(session));
    }
    captions
}

fn count(captions: &[String], text: &str) -> usize {
    captions.iter().filter(|caption| caption.contains(text)).count()
}

#[test]
fn each_vote_after_a_crash_is_a_step_and_the_old_leader_stays_down() {
    let mut session = lecture();
    act(&mut session, Edit::Crash(LEADER));
    assert_eq!(caption(&session), "S4 crashes. | ");
    captions_until(&mut session, "times out");
    let election = captions_until(&mut session, "becomes the leader");
    assert!(election[0].ends_with("Election, term 2: 1 of 5, needs 3"), "{election:#?}");
    assert_eq!([count(&election, "has not voted yet"), count(&election, "✓")], [3, 0], "{election:#?}");
    session.apply(Action::Play);
    play(&mut session, 3_000);
    assert_eq!(session.frame().nodes[LEADER.index()].health, Health::Crashed);
}

#[test]
fn a_leader_that_is_cut_off_steps_down_only_after_the_network_heals() {
    let mut session = lecture();
    cut_off(&mut session, NodeSet::only(LEADER));
    assert_eq!(count(&captions_until(&mut session, "becomes the leader"), "steps down"), 0);
    let healing = session.healing();
    perform(&mut session, LiveIntent::Act(healing));
    assert!(caption(&session).starts_with("The network heals"), "{}", caption(&session));
    captions_until(&mut session, "S4 steps down");
}

#[test]
fn a_follower_that_is_timed_out_deposes_the_leader_in_a_later_step() {
    let mut session = lecture();
    let timer = session.run().spec().timer("Election").expect("a timer");
    act(&mut session, Edit::Timeout(NodeId(0), timer));
    assert!(caption(&session).starts_with("S1 times out") && session.frame().nodes[LEADER.index()].leads);
    captions_until(&mut session, "S4 steps down");
}

#[test]
fn every_way_back_finds_the_lesson_as_it_was_left() {
    let place = |session: &Session| {
        (session.stop(), session.run().moment(), session.run().trace().digest(), session.can_undo_redo())
    };
    for id in ["raft/split-vote", "raft/partitioned-leader", "raft/figure-8"] {
        let mut session = presented(id, 0);
        for way in
            [Intent::Act(Action::Revert), Intent::Act(Action::Undo), Intent::Live(LiveIntent::PreviousStep)]
        {
            session.apply(Action::Tell(2));
            let before = place(&session);
            act(&mut session, Edit::Crash(NodeId(2)));
            assert_eq!(caption(&session), "S3 crashes. | ", "{id}");
            let now = session.frame().at;
            let mut times =
                session.run().plan().faults.iter().flat_map(|fault| [Some(fault.from), fault.until]);
            assert!(times.all(|at| at <= Some(now)), "{id}");
            session.perform(way).expect("a valid intent");
            assert!(!session.is_live() && !session.is_edited());
            assert_eq!(place(&session), before, "{id}");
        }
    }
}

#[test]
fn an_action_is_a_what_if_without_an_audience() {
    let mut session = lecture();
    session.set_presented(false);
    session.apply(Action::Edit(Edit::Crash(LEADER), None));
    settle(&mut session);
    assert!(!session.is_live() && session.what_changed().is_some());
}

#[test]
fn every_sandbox_has_the_same_steps_in_both_directions() {
    for entry in PROTOCOLS {
        let mut session = live(Scenario::sandbox(entry), None);
        session.set_presented(true);
        act(&mut session, Edit::Crash(NodeId(1)));
        assert!(!session.playback().playing);
        let mut steps = Vec::new();
        while session.live_step().is_some() && steps.len() < 25 {
            steps.push(caption(&session));
            perform(&mut session, LiveIntent::NextStep);
        }
        assert!(steps.len() > 1, "{}: {steps:?}", entry.spec.id);
        for step in steps.iter().rev() {
            perform(&mut session, LiveIntent::PreviousStep);
            assert_eq!(caption(&session), *step, "{}", entry.spec.id);
        }
    }
}

#[test]
fn a_leaders_card_has_the_indices_of_each_follower() {
    let indices = |session: &Session, node| {
        Vec::from_iter(
            session.run().card(node).progress.iter().map(|(to, next, matched)| (to.0, next.0, matched.0)),
        )
    };
    let elected = presented("raft/first-election", 8);
    assert_eq!(indices(&elected, LEADER), [0, 1, 2, 4].map(|node| (node, 1, 0)));
    assert_eq!(indices(&lecture(), LEADER), [0, 1, 2, 4].map(|node| (node, 3, 2)));
    assert_eq!(indices(&elected, NodeId(0)), []);
}
