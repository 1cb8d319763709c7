//! A question from the audience is answered live, step by step, and the lesson then continues where it was left.

use super::*;
use quorate::session::{MessageAction, Selection};

fn presented(id: &str, steps: usize) -> Session {
    let mut session = Session::new(read(id).expect("a lesson"), None);
    session.set_presented(true);
    settle(&mut session);
    (0..steps).for_each(|_| session.apply(Playback::Tell(1)));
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
        act(session, Lesson::NextStep);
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
    act(&mut session, FaultEdit::crash(LEADER));
    assert_eq!(caption(&session), "S4 crashes. | ");
    let waiting = captions_until(&mut session, "S2 times out");
    assert!(waiting.len() == 3 && waiting[1].contains(" 10 ms for S2"), "{waiting:#?}");
    let election = captions_until(&mut session, "becomes the leader");
    assert!(election[0].ends_with("Election, term 2, as counted by S2: 1 of 5, needs 3"), "{election:#?}");
    assert_eq!([count(&election, "has not voted yet"), count(&election, "✓")], [3, 0], "{election:#?}");
    session.apply(Playback::Play);
    play(&mut session, 3_000);
    assert_eq!(session.frame().nodes[LEADER.index()].health, Health::Crashed);
}

#[test]
fn a_leader_that_is_cut_off_steps_down_only_after_the_network_heals() {
    let mut session = lecture();
    cut_off(&mut session, NodeSet::only(LEADER));
    assert_eq!(count(&captions_until(&mut session, "becomes the leader"), "steps down"), 0);
    let healing = session.edits_to_heal_partition();
    act(&mut session, Edit::Faults(healing));
    assert!(caption(&session).starts_with("The network heals"), "{}", caption(&session));
    captions_until(&mut session, "S4 steps down");
}

#[test]
fn a_follower_that_is_timed_out_deposes_the_leader_in_a_later_step() {
    let mut session = lecture();
    let timer = session.run().spec().timer_code("Election").expect("a timer");
    act(&mut session, ManualEdit::Timeout(NodeId(0), timer));
    assert!(caption(&session).starts_with("S1 times out") && session.frame().nodes[LEADER.index()].leads);
    captions_until(&mut session, "S4 steps down");
}

#[test]
fn the_loser_of_a_contested_election_is_seen_to_give_up() {
    let mut session = lecture();
    let timer = session.run().spec().timer_code("Election").expect("a timer");
    (0..2).for_each(|node| act(&mut session, ManualEdit::Timeout(NodeId(node), timer)));
    let election = captions_until(&mut session, "S1 recognises S2 as the leader");
    assert_eq!([count(&election, "has not voted yet"), count(&election, "rejects")], [3, 5], "{election:#?}");
}

#[test]
fn a_paused_leader_resumes_before_it_learns_of_its_successor() {
    let mut session = lecture();
    act(&mut session, FaultEdit::pause(LEADER));
    captions_until(&mut session, "becomes the leader");
    act(&mut session, FaultEdit::Recover(LEADER));
    assert!(caption(&session).starts_with("S4 resumes") && session.frame().nodes[LEADER.index()].leads);
    captions_until(&mut session, "S4 steps down");
}

#[test]
fn a_vote_that_has_not_been_shown_can_be_prevented_in_the_same_instant() {
    const VOTER: NodeId = NodeId(4);
    for drops in [false, true] {
        // S3 has voted for S4, whose request reaches S5 at the same time.
        let mut session = presented("raft/partitioned-leader", 7);
        let request =
            session.frame().flights.iter().find(|flight| (flight.from, flight.to) == (LEADER, VOTER));
        let request = request.expect("a request").name();
        let (selection, edit, text): (_, Edit, _) = match drops {
            true => (
                Selection::Message(request),
                ManualEdit::Touch(request, MessageAction::Drop).into(),
                "RequestVote from S4 to S5 is dropped.",
            ),
            false => (Selection::Node(VOTER), FaultEdit::crash(VOTER).into(), "S5 crashes."),
        };
        session.apply(Playback::Select(selection));
        act(&mut session, edit);
        let captions = captions_until(&mut session, "times out");
        assert!(captions[0].starts_with(text), "{captions:#?}");
        assert_eq!(
            [count(&captions, "S3 votes"), count(&captions, "becomes the leader")],
            [1, 0],
            "{captions:#?}"
        );
    }
}

#[test]
fn every_way_back_finds_the_lesson_as_it_was_left() {
    let place = |session: &Session| {
        (
            session.narration_step_index(),
            session.run().moment(),
            session.run().trace().digest(),
            session.can_undo_redo(),
        )
    };
    for id in ["raft/split-vote", "raft/partitioned-leader", "raft/figure-8"] {
        let mut session = presented(id, 0);
        for way in [Command::from(History::Revert), History::Undo.into(), Lesson::PreviousStep.into()] {
            session.apply(Playback::Tell(2));
            let before = place(&session);
            act(&mut session, FaultEdit::crash(NodeId(2)));
            assert_eq!(caption(&session), "S3 crashes. | ", "{id}");
            let now = session.frame().at;
            let mut times =
                session.run().plan().faults.iter().flat_map(|fault| [Some(fault.from), fault.until]);
            assert!(times.all(|at| at <= Some(now)), "{id}");
            session.perform(way).expect("an allowed command");
            assert!(!session.is_live() && !session.is_edited());
            assert_eq!(place(&session), before, "{id}");
        }
    }
}

#[test]
fn the_steps_follow_a_read_at_a_cut_off_leader_to_its_reply() {
    let mut session = presented("raft/partitioned-leader", 9);
    act(&mut session, ManualEdit::Read(NodeId(0), Default::default()));
    let captions = captions_until(&mut session, "The client receives the reply from S4");
    assert!(captions[0].starts_with("The client sends “read x” to S1."), "{captions:#?}");
    assert_eq!(
        [count(&captions, "from client 1"), count(&captions, "from client 2")],
        [0, 0],
        "{captions:#?}"
    );
}

#[test]
fn a_weight_starts_a_detour_and_the_client_can_still_be_told_to_write() {
    let mut session = lecture();
    (2..=3).for_each(|weight| weigh(&mut session, 0, weight));
    assert!(session.interrupted_lesson().is_some());
    assert_eq!(caption(&session), "A client asks S4 to change the weights. | ");
    captions_until(&mut session, "completes the change");
    let write = session.edit_to_write(LEADER, Default::default());
    act(&mut session, write);
    assert_eq!(count(&captions_until(&mut session, "needs 4"), "from client 1"), 1);
}

#[test]
fn an_action_is_a_what_if_without_an_audience() {
    let mut session = lecture();
    session.set_presented(false);
    session.apply(FaultEdit::crash(LEADER));
    settle(&mut session);
    assert!(!session.is_live() && session.what_changed().is_some());
}

#[test]
fn every_sandbox_has_the_same_steps_in_both_directions() {
    for entry in PROTOCOLS {
        let mut session = live(Scenario::sandbox(entry), None);
        session.set_presented(true);
        // The client of an atomic commit asks S2, without which nothing would happen.
        act(&mut session, FaultEdit::crash(NodeId(2)));
        assert!(!session.playback().playing);
        let mut steps = Vec::new();
        while session.live_step().is_some() && steps.len() < 25 {
            steps.push(caption(&session));
            act(&mut session, Lesson::NextStep);
        }
        assert!(steps.len() > 1, "{}: {steps:?}", entry.spec.id);
        for step in steps.iter().rev() {
            act(&mut session, Lesson::PreviousStep);
            assert_eq!(caption(&session), *step, "{}", entry.spec.id);
        }
    }
}

#[test]
fn a_leaders_card_has_the_indices_of_each_follower() {
    let indices = |session: &Session, node| {
        Vec::from_iter(
            session
                .run()
                .card(node)
                .follower_progress
                .iter()
                .map(|(to, next, matched)| (to.0, next.0, matched.0)),
        )
    };
    let elected = presented("raft/first-election", 8);
    assert_eq!(indices(&elected, LEADER), [0, 1, 2, 4].map(|node| (node, 1, 0)));
    assert_eq!(indices(&lecture(), LEADER), [0, 1, 2, 4].map(|node| (node, 3, 2)));
    assert_eq!(indices(&elected, NodeId(0)), []);
}

#[test]
fn a_vote_that_is_lost_on_its_way_is_a_step() {
    let mut crashed = presented("raft/first-election", 5);
    act(&mut crashed, FaultEdit::crash(LEADER));
    captions_until(&mut crashed, "from S3 is lost, because S4 is down.");
    let mut isolated = presented("raft/first-election", 5);
    cut_off(&mut isolated, NodeSet::only(LEADER));
    captions_until(&mut isolated, "from S3 to S4 is lost, because the link is cut.");
}
