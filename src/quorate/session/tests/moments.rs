//! Computing, playing, and going from one moment to another.

use super::*;

#[test]
fn a_change_keeps_the_moment() {
    let mut session = settled(long(), 1_000);
    edit(&mut session, SetupEdit::Seed(7));
    session.compute_to_completion();
    assert_eq!(session.frame().at, Time::ms(1_000));
    edit(&mut session, SetupEdit::Nodes(7));
    session.compute_to_completion();
    assert_eq!(session.frame().at, Time::ms(1_000));
    assert_eq!(session.frame().nodes.len(), 7);
}

#[test]
fn the_old_run_stays_on_show_while_the_new_one_is_computed() {
    let mut session = settled(long(), 1_000);
    let before = digest(&session);
    edit(&mut session, SetupEdit::Seed(7));
    assert!(session.computing().is_some());
    session.tick(16.0, || false);
    assert_eq!((digest(&session), session.frame().at), (before, Time::ms(1_000)));
    session.compute_to_completion();
    assert_ne!(digest(&session), before);
    assert_eq!(digest(&session), digest(&settled(Scenario { seed: 7, ..long() }, 0)));
}

#[test]
fn what_is_played_meanwhile_is_kept() {
    let mut session = settled(long(), 1_000);
    session.apply(Playback::SetSpeed(Speed::Ratio(1.0)));
    session.apply(Playback::Play);
    edit(&mut session, SetupEdit::Seed(7));
    while session.frame().at < Time::ms(1_400) {
        session.tick(50.0, || false);
        assert!(session.computing().is_some());
    }
    let at = session.frame().at;
    session.compute_to_completion();
    assert_eq!(session.frame().at, at);
    assert!(session.playback().playing);
}

#[test]
fn a_step_meanwhile_is_kept_and_so_is_a_seek() {
    let mut session = settled(long(), 1_000);
    edit(&mut session, SetupEdit::Seed(7));
    session.apply(Playback::Jump(3));
    let at = session.frame().at;
    assert!(at > Time::ms(1_000));
    edit(&mut session, SetupEdit::Seed(8));
    session.apply(Playback::Seek(Time::ms(2_000)));
    session.compute_to_completion();
    assert_eq!(session.frame().at, Time::ms(2_000));
}

#[test]
fn a_seek_beyond_what_is_computed_lands_there() {
    let mut session = Session::new(long(), None);
    assert!(session.run().computed() < Time::ms(50_000), "computed at once");
    session.apply(Playback::Seek(Time::ms(50_000)));
    session.compute_to_completion();
    assert_eq!(session.frame().at, Time::ms(50_000));
    // The same while a longer run is being computed, and is then played from there.
    edit(&mut session, SetupEdit::Duration(Span::ms(90_000)));
    session.apply(Playback::Seek(Time::ms(80_000)));
    session.apply(Playback::Play);
    session.tick(16.0, || false);
    session.compute_to_completion();
    assert_eq!(session.frame().at, Time::ms(80_000));
    session.tick(16.0, || false);
    assert!(session.frame().at > Time::ms(80_000));
}

#[test]
fn a_moment_is_shown_as_soon_as_it_is_computed() {
    let mut session = Session::new(Scenario { duration: Span::ms(600_000), ..long() }, None);
    let beyond = session.run().computed() + Span::ms(200);
    session.apply(Playback::Seek(beyond));
    while session.frame().at < beyond {
        session.tick(16.0, || false);
    }
    assert!(session.computing().is_some());
    assert_eq!(session.frame().at, beyond);
}

#[test]
fn play_at_the_end_starts_again_whether_or_not_the_run_was_cut_short() {
    let mut session = settled(short(), 400);
    // Both ways in which a computation can end.
    for progress in [Progress::Done, Progress::TooLong] {
        session.first_run.progress = progress;
        session.apply(Playback::Seek(Time::ms(400)));
        session.apply(Playback::Play);
        assert_eq!(session.frame().at, Time(0));
        session.apply(Playback::Pause);
    }
    session.apply(Playback::SetSpeed(Speed::Ratio(f64::INFINITY)));
    session.apply(Playback::Play);
    session.tick(100.0, || true);
    assert!(session.frame().at == Time::ms(400) && !session.playback().playing);
}

#[test]
fn playing_waits_at_the_end_for_a_longer_run() {
    let mut session = settled(Scenario { duration: Span::ms(20_000), ..long() }, 20_000);
    edit(&mut session, SetupEdit::Duration(Span::ms(60_000)));
    session.apply(Playback::Play);
    session.tick(16.0, || false);
    assert!(session.computing().is_some() && session.playback().playing);
    assert_eq!(session.frame().at, Time::ms(20_000));
}

#[test]
fn a_step_forward_never_goes_back() {
    let mut session = settled(short(), 400);
    session.apply(Playback::Step(1));
    assert_eq!(session.frame().at, Time::ms(400));
    session.apply(Playback::Step(-1));
    assert!(session.frame().at < Time::ms(400));
}

#[test]
fn a_moment_far_from_a_checkpoint_is_reached_in_several_ticks() {
    let text = r#"{"version": 1, "protocol": "paxos-commit", "nodes": 101, "duration": 400, "clients": [{"every": 5, "keys": 100}]}"#;
    let mut session = settled(from_json(text).expect("a scenario"), 0);
    let mut times = (300..400).rev().map(Time::ms);
    let far = times
        .find(|at| session.first_run.intermediate_seek_target(RunPosition::Time(*at)).is_some())
        .expect("few checkpoints");
    session.apply(Playback::Seek(far));
    assert!(session.frame().at < far && session.is_seek_pending());
    assert_eq!(session.playhead_target(), far);
    while session.is_busy() {
        session.tick(16.0, || false);
    }
    let event = session.run().trace().events_until(far);
    assert_eq!((session.frame().at, session.frame().event), (far, event));

    // A step back starts from the checkpoint again, and ends at its event.
    session.apply(Playback::SeekRecord(session.run().trace().records_until(event - 2)));
    assert!(session.is_seek_pending());
    // A step on the way there must not count from the place where the session rests.
    session.apply(Playback::Step(-1));
    session.compute_to_completion();
    assert_eq!(session.frame().event, event - 1);
}

#[test]
fn on_a_slow_machine_actions_do_less_at_once_and_end_at_the_same_moment() {
    let (mut quick, mut slow) = (settled(two(3_000), 3_000), slowly(two(3_000), Some(Time::ms(3_000))));
    let shorter = SetupEdit::Duration(Span::ms(1_000));
    quick.apply(shorter.clone());
    slow.apply(shorter);
    assert!(!quick.is_seek_pending() && quick.computing().is_none());
    assert!(slow.computing().is_some());
    slow.compute_to_completion();
    for side in [Side::First, Side::Second] {
        let shown = |session: &Session| session.lab(side).map(|lab| lab.run.moment());
        assert_eq!(shown(&slow), shown(&quick));
    }
}

#[test]
fn why_has_the_same_answer_on_a_slow_machine_and_while_the_run_is_computed() {
    let at = Time::ms(20_000);
    let mut quick = settled(long(), 20_000);
    let leader = quick.frame().nodes.iter().find(|node| node.leads).expect("a leader").id;
    let answer = |session: &mut Session| {
        session.apply(Command::Explain(ExplanationTopic::Node(leader)));
        session.compute_to_completion();
        session.why().expect("an answer").text(session.run().spec(), Lang::En)
    };
    let expected = answer(&mut quick);
    assert!(!expected.contains("too long"), "{expected}");
    assert_eq!(answer(&mut slowly(long(), Some(at))), expected);
    let mut early = Session::new(long(), Some(at));
    assert!(early.computing().is_some());
    early.apply(Command::Explain(ExplanationTopic::Node(leader)));
    assert_eq!((early.question(), early.why()), (Some(ExplanationTopic::Node(leader)), None));
    assert_eq!(answer(&mut early), expected);
}

#[test]
fn a_run_is_large_once_it_has_too_many_records_to_be_told() {
    assert!(!settled(long(), 0).is_large());
    let text = r#"{"version": 1, "protocol": "raft", "duration": 15000, "clients": [{"every": 1}]}"#;
    let session = settled(from_json(text).expect("a scenario"), 0);
    assert!(session.run().trace().records().len() > crate::scenario::TOLD_MAX && session.is_large());
}

#[test]
fn the_way_to_a_moment_leads_over_events_without_records() {
    let text = r#"{"version": 1, "protocol": "raft", "duration": 3000, "clients": [{"every": 5}],
        "faults": [{"pause": "S2", "from": 100, "until": 2900}]}"#;
    let mut session = slowly(from_json(text).expect("a scenario"), None);
    for at in (300..2_900).step_by(97).map(Time::ms) {
        session.apply(Playback::Seek(at));
        (0..256).for_each(|_| _ = session.tick(16.0, || false));
        assert_eq!((session.frame().at, session.is_seek_pending()), (at, false));
    }
}
