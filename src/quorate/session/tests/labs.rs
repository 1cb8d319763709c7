//! Two labs side by side: another protocol, or a fork.

use super::*;

#[test]
fn two_labs_go_by_one_clock() {
    let mut session = settled(two(2_000), 700);
    assert_eq!((at(&session, Side::First), at(&session, Side::Second)), (Time::ms(700), Time::ms(700)));
    session.apply(Playback::SetSpeed(Speed::Ratio(1.0)));
    session.apply(Playback::Play);
    session.tick(50.0, || true);
    assert_eq!((at(&session, Side::First), at(&session, Side::Second)), (Time::ms(750), Time::ms(750)));
    session.apply(Playback::Seek(Time::ms(90)));
    assert_eq!((at(&session, Side::First), at(&session, Side::Second)), (Time::ms(90), Time::ms(90)));
    // A step goes to the next event of either run, and back the same way.
    let mut stops = Vec::new();
    for _ in 0..12 {
        session.apply(Playback::Step(1));
        stops.push(at(&session, Side::First));
        assert_eq!(at(&session, Side::First), at(&session, Side::Second));
    }
    assert!(stops.is_sorted() && stops[0] > Time::ms(90), "{stops:?}");
    session.apply(Playback::Step(-1));
    assert!(at(&session, Side::First) <= stops[11]);
}

#[test]
fn faults_and_clients_are_those_of_both_and_settings_of_one() {
    let mut session = settled(two(1_000), 0);
    edit(&mut session, FaultEdit::Add(loss(10)));
    for side in [Side::First, Side::Second] {
        assert_eq!(session.lab(side).expect("a lab").run().plan().faults.len(), 1);
    }
    let digest = |session: &Session, side| session.lab(side).expect("a lab").run().trace().digest();
    let before = digest(&session, Side::First);
    session.apply(Playback::Look(Side::Second));
    assert_eq!(session.run().spec().id, PROTOCOLS[1].spec.id);
    let flaw = PROTOCOLS[1].spec.flaws[0].id;
    edit(&mut session, SetupEdit::Flaw(flaw, true));
    edit(&mut session, Edit::Set(Parameter::Threshold(Some(0)), 2));
    session.compute_to_completion();
    assert_eq!(digest(&session, Side::First), before, "the first is as it was");
    let beside = session.scenario().beside.as_ref().expect("two");
    assert!(beside.settings.flaw(flaw) && beside.thresholds[0] == 2);
    assert!(session.scenario().settings.flaws().next().is_none());
    session.apply(History::Undo);
    session.apply(History::Undo);
    assert_eq!(session.focus(), Side::Second);
    edit(&mut session, SetupEdit::Nodes(7));
    session.compute_to_completion();
    assert!(session.displayed_runs().all(|lab| lab.frame().nodes.len() == 7));
}

#[test]
fn a_second_lab_comes_and_goes_with_the_moment_kept() {
    let mut session = settled(Scenario { duration: Span::ms(800), ..Scenario::plain(&PROTOCOLS[0], 5) }, 300);
    edit(&mut session, SetupEdit::Beside(Some(&PROTOCOLS[1])));
    session.compute_to_completion();
    assert_eq!((at(&session, Side::First), at(&session, Side::Second)), (Time::ms(300), Time::ms(300)));
    assert_eq!(from_json(&to_json(session.scenario())).as_ref(), Ok(&**session.scenario()), "links carry it");
    session.apply(Playback::Look(Side::Second));
    session.apply(History::Undo);
    assert!(session.lab(Side::Second).is_none() && session.focus() == Side::First);
    session.apply(History::Redo);
    session.compute_to_completion();
    assert_eq!(at(&session, Side::Second), Time::ms(300));
    session.apply(Playback::Look(Side::Second));
    edit(&mut session, SetupEdit::Protocol(&PROTOCOLS[2]));
    let beside = session.scenario().beside.as_ref().map(|beside| beside.entry);
    assert_eq!((session.scenario().entry, beside), (&PROTOCOLS[0], Some(&PROTOCOLS[2])));
    edit(&mut session, SetupEdit::Beside(None));
    assert!(session.lab(Side::Second).is_none() && session.frame().at == Time::ms(300));
}

#[test]
fn both_are_awaited_before_they_are_played() {
    let mut session = Session::new(two(60_000), None);
    session.apply(Playback::Seek(Time::ms(50_000)));
    session.compute_to_completion();
    assert_eq!((at(&session, Side::First), at(&session, Side::Second)), (Time::ms(50_000), Time::ms(50_000)));
}

#[test]
fn a_fork_is_changed_alone_and_undone() {
    let scenario = crate::scenario::find("raft/leader-crash").expect("a scenario").clone();
    let mut session = Session::new(scenario, None);
    session.compute_to_completion();
    edit(&mut session, SetupEdit::Fork);
    session.apply(Playback::Look(Side::Second));
    session.compute_to_completion();
    let first = session.first().run().trace().digest();
    assert_eq!(digest(&session), first, "nothing was changed yet");
    let later = session.focused().scenario().faults[0].moved_to(Time::ms(1_400));
    edit(&mut session, FaultEdit::Set(0, later));
    edit(&mut session, Edit::Set(Parameter::Weight(NodeId(1)), 3));
    session.compute_to_completion();
    assert_eq!(session.first().run().trace().digest(), first);
    let parted = session.first().run().trace().first_difference_time(session.run().trace());
    assert!(
        parted.is_some_and(|at| at < Time::ms(1_010)),
        "another weight counts from the first vote on: {parted:?}"
    );
    edit(&mut session, SetupEdit::Nodes(3));
    assert_eq!(session.focused().scenario().weights.len(), 3);
    session.apply(History::Undo);
    session.apply(History::Undo);
    session.compute_to_completion();
    let parted = session.first().run().trace().first_difference_time(session.run().trace());
    assert_eq!(parted, Some(Time::ms(1_010)), "the crash of the first run");
    edit(&mut session, SetupEdit::Beside(None));
    assert_eq!(session.scenario().beside, None);
}

#[test]
fn both_sides_of_a_fork_keep_what_is_theirs() {
    let plain = |id| crate::catalogue::find(id).expect("a protocol");
    let scenario = Scenario { duration: Span::ms(400), ..Scenario::plain(plain("raft"), 5) };
    let mut session = Session::new(scenario, None);
    edit(&mut session, Edit::Set(Parameter::Weight(NodeId(0)), 3));
    edit(&mut session, SetupEdit::Fork);
    session.apply(Playback::Look(Side::Second));
    edit(&mut session, Edit::Set(Parameter::Weight(NodeId(4)), 9));
    edit(&mut session, SetupEdit::Nodes(7));
    assert_eq!(session.first().scenario().weights, [3, 1, 1, 1, 1, 1, 1]);
    assert_eq!(session.focused().scenario().weights, [3, 1, 1, 1, 9, 1, 1]);
    // Beside another protocol it is no fork, and the document can be read again.
    edit(&mut session, SetupEdit::Protocol(plain("zab")));
    assert_eq!(session.scenario().fork(), None);
    assert_eq!(from_json(&to_json(session.scenario())).as_ref(), Ok(&**session.scenario()));
}

#[test]
fn a_fork_drops_delays_of_messages_that_nobody_sends() {
    let text = r#"{"version":1,"protocol":"raft","beside":"paxos","network":{"delays":{"Prepare":5,"RequestVote":7}}}"#;
    let mut session = Session::new(from_json(text).expect("a scenario"), None);
    edit(&mut session, SetupEdit::Fork);
    let text = to_json(session.scenario());
    assert!(text.contains("RequestVote") && !text.contains("Prepare"), "{text}");
    assert_eq!(from_json(&text).as_ref(), Ok(&**session.scenario()));
}

#[test]
fn undo_stays_on_its_side_of_a_fork() {
    let mut session = Session::new(brief("raft", 3), None);
    edit(&mut session, SetupEdit::Fork);
    for (side, weight) in [(Side::First, 2), (Side::Second, 3), (Side::First, 4), (Side::Second, 5)] {
        session.apply(Playback::Look(side));
        edit(&mut session, Edit::Set(Parameter::Weight(NodeId(0)), weight));
    }
    for (side, action, weights) in [
        (Side::First, History::Undo, (2, Some(5))),
        (Side::First, History::Undo, (1, Some(5))),
        (Side::First, History::Undo, (1, Some(5))),
        (Side::First, History::Redo, (2, Some(5))),
        (Side::Second, History::Undo, (2, Some(3))),
        (Side::Second, History::Undo, (2, Some(1))),
        (Side::First, History::Undo, (1, Some(1))),
        (Side::First, History::Undo, (1, None)),
    ] {
        session.apply(Playback::Look(side));
        session.apply(action);
        let scenario = session.scenario();
        assert_eq!((scenario.weights[0], scenario.fork().map(|fork| fork.weights[0])), weights);
    }
}

#[test]
fn a_fault_that_only_the_fork_has_can_be_selected() {
    let mut session = Session::new(brief("raft", 3), None);
    edit(&mut session, SetupEdit::Fork);
    session.apply(Playback::Look(Side::Second));
    edit(&mut session, FaultEdit::crash(NodeId(0)));
    session.apply(Playback::Select(Selection::Fault(0)));
    edit(&mut session, FaultEdit::Enable(0, false));
    assert_eq!(session.selection(), Selection::Fault(0));
    session.apply(Playback::Look(Side::First));
    assert_eq!(session.selection(), Selection::Nothing);
}
