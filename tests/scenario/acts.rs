//! What a person does on the picture becomes a fault on the timeline, or a name.

use crate::support::session::Apply;
use quorate::ask::Run;
use quorate::model::{Key, Lang, NodeId, NodeSet, Span, Time};
use quorate::scenario::{Parameter, Scenario, find, from_json};
use quorate::session::{
    Command, Edit, FaultEdit, History, Lesson, ManualEdit, MessageAction, Playback, Rejected, Session,
};
use quorate::sim::{Fault, FaultKind, ManualAction, MessageName, MessageSelector};
use quorate::tell::Narration;

fn session() -> Session {
    let scenario = from_json(r#"{"version": 1, "protocol": "raft", "nodes": 5, "duration": 1000}"#);
    Session::new(scenario.expect("a scenario"), None)
}

fn act<E: Into<Edit>>(session: &mut Session, at: u64, edits: impl FnOnce(&Session) -> Vec<E>) {
    session.apply(Playback::Seek(Time::ms(at)));
    session.tick(0.0, || true);
    for edit in edits(session) {
        session.apply(Command::edit(edit, None));
    }
    session.tick(0.0, || true);
}

/// The side, start and end of each partition.
fn partitions(session: &Session) -> Vec<(NodeSet, Time, Option<Time>)> {
    let faults = session.scenario().faults.iter();
    let side = |kind: &FaultKind| {
        if let FaultKind::Partition { groups } = kind { groups[0] } else { panic!("{kind:?}") }
    };
    faults.map(|fault| (side(&fault.kind), fault.from, fault.until)).collect()
}

#[test]
fn a_split_replaces_the_present_one_and_mending_ends_it() {
    let (mut session, all) = (session(), NodeSet::full(5));
    let [two, one] = [0b11, 0b100].map(NodeSet::from_bits);
    // A fault begins after the events that are on show.
    let after = |ms| Time(Time::ms(ms).0 + 1);
    assert!(session.edits_to_partition(all).is_empty() && session.edits_to_repair_links(two, one).is_empty());
    act(&mut session, 200, |session| session.edits_to_partition(all.minus(two)));
    assert_eq!(partitions(&session), [(two, after(200), None)]);
    act(&mut session, 400, |session| session.edits_to_partition(one));
    act(&mut session, 500, |session| {
        session.edits_to_repair_links(NodeSet::only(NodeId(0)), NodeSet::only(NodeId(1)))
    });
    act(&mut session, 600, Session::edits_to_heal_partition);
    let expected = [(two, after(200), Some(Time::ms(400))), (one, after(400), Some(Time::ms(600)))];
    assert_eq!(partitions(&session), expected);
    act(&mut session, 700, |session| session.edits_to_partition(two));
    act(&mut session, 700, Session::edits_to_heal_partition);
    assert_eq!(partitions(&session), expected, "a partition that is healed at once leaves nothing");
}

#[test]
fn a_node_is_renamed_unless_the_name_is_taken_or_edits_are_restricted() {
    let mut session = session();
    let name = |session: &Session, node| session.scenario().names(Lang::En).of(NodeId(node));
    session.perform(Edit::Rename(NodeId(1), " ams ".into()).into()).expect("a free name");
    assert!(session.perform(Edit::Rename(NodeId(2), "ams".into()).into()).is_err());
    assert_eq!([1, 2].map(|node| name(&session, node)), ["ams", "S3"]);
    session.perform(Edit::Rename(NodeId(1), "".into()).into()).expect("no name");
    assert_eq!(name(&session, 1), "S2");
    session.allow(vec!["faults"]);
    let result = session.perform(Edit::Rename(NodeId(1), "ams".into()).into());
    assert_eq!((name(&session, 1).as_str(), result), ("S2", Err(Rejected::Locked("names"))));
}

#[test]
fn an_intervention_is_moved_in_its_place_and_a_drop_goes_to_another_message() {
    let mut session = session();
    act(&mut session, 500, |_| vec![ManualEdit::Write(NodeId(0), Key(0), None)]);
    let flying = (600..700).find_map(|at| {
        act(&mut session, at, |_| Vec::<Edit>::new());
        Some((at, session.frame().flights.first()?.name()))
    });
    let (at, name) = flying.expect("a message in flight");
    act(&mut session, at, |_| vec![ManualEdit::Touch(name, MessageAction::Drop)]);
    let before = session.scenario().manual_actions.clone();
    let shift = |session: &mut Session, place: usize, by: i64, is_step: bool| {
        session.apply(Command::edit(ManualEdit::Move { place, hand: before[place], by, is_step }, Some(1)));
        session.tick(0.0, || true);
        session.scenario().manual_actions.clone()
    };
    let dropped = |hands: &[ManualAction]| match hands[1].message() {
        Some(MessageSelector::Named(other)) if MessageName { nth: name.nth, ..other } == name => other.nth,
        other => panic!("{other:?}"),
    };
    let hands = shift(&mut session, 0, -100_000, false);
    assert_eq!((hands[0].at(), hands[1]), (Some(Time::ms(400)), before[1]));
    assert_eq!(dropped(&shift(&mut session, 1, 1, true)), name.nth + 1);
    assert_eq!(dropped(&shift(&mut session, 1, -1, true)), name.nth - 1);
    assert!(dropped(&shift(&mut session, 1, 200_000, false)) > name.nth + 1);
    let (scenario, trace) = (session.scenario(), session.run().trace());
    let mut journeys = scenario.start_message_search(trace);
    assert!(journeys.follow(trace, scenario.spec(), usize::MAX));
    assert!(
        scenario.manual_action_times(trace, &journeys).iter().all(Option::is_some),
        "both still have an effect"
    );
    session.apply(History::Undo);
    assert_eq!(session.scenario().manual_actions, before);
    session.allow(vec!["faults"]);
    assert_eq!(shift(&mut session, 0, 50_000, false), before);
}

#[test]
fn mending_leaves_the_other_links_as_they_are() {
    let (mut session, all) = (session(), NodeSet::full(5));
    let [s1, s2, s3, far] = [0b1, 0b10, 0b100, 0b11000].map(NodeSet::from_bits);
    let cut_off =
        |session: &Session| session.frame().nodes.iter().map(|node| node.unreachable).collect::<Vec<_>>();
    let now = |session: &mut Session, at| {
        act(session, at, |_| Vec::<Edit>::new());
        cut_off(session)
    };
    act(&mut session, 100, |session| session.edits_to_partition(far));
    let split = now(&mut session, 150);
    act(&mut session, 200, |_| vec![FaultEdit::permanent(FaultKind::Partition { groups: vec![s1] })]);
    act(&mut session, 300, |session| session.edits_to_repair_links(s1, all.minus(s1)));
    assert_eq!(now(&mut session, 350), split, "S1 rejoins its side");
    act(&mut session, 400, |_| vec![FaultEdit::permanent(FaultKind::Cut { from: s1.or(s2), to: s3 })]);
    act(&mut session, 500, Session::edits_to_heal_partition);
    act(&mut session, 600, |session| session.edits_to_repair_links(s3, s1));
    let none = NodeSet::EMPTY;
    assert_eq!(now(&mut session, 650), [none, s3, none, none, none]);
}

#[test]
fn a_split_late_in_a_story_is_told_with_what_follows() {
    let mut scenario = find("raft/in-both").expect("a scenario of the gallery").without_annotations();
    scenario.duration = Span::ms(3_000);
    let kind = FaultKind::Partition { groups: vec![NodeSet::from_bits(0b110)] };
    scenario.faults.push(Fault::new(kind, Time::ms(800), None));
    let run = Run::of(&scenario).cluster;
    let tale = Narration::of(&scenario, &[], true, &*run);
    let later = tale.steps().iter().filter(|stop| stop.at >= Time::ms(800));
    let said: Vec<String> = later.map(|stop| stop.caption(&scenario, &*run, Lang::En).text).collect();
    assert_eq!(
        said[0],
        "The network is partitioned: S2 and S3 | S1, S4 and S5. Writes are unavailable because there is no \
         working leader."
    );
    assert!(said.iter().any(|said| said.contains("becomes the leader of term")), "{said:?}");
    assert!(
        said.contains(&"S2 and S3 are cut off from S1, S4 and S5 and fall behind.".to_owned()),
        "{said:?}"
    );
}

#[test]
fn a_cut_within_a_partition_is_not_told() {
    let mut scenario = find("raft/in-both").expect("a scenario of the gallery").without_annotations();
    let tells_cut = |scenario: &Scenario| {
        let run = Run::of(scenario).cluster;
        let tale = Narration::of(scenario, &[], true, &*run);
        tale.steps()
            .iter()
            .any(|stop| stop.caption(scenario, &*run, Lang::En).text.contains("The link from S1"))
    };
    assert!(tells_cut(&scenario));
    let kind = FaultKind::Partition { groups: vec![NodeSet::from_bits(0b11)] };
    scenario.faults.push(Fault::new(kind, Time::ms(250), None));
    assert!(!tells_cut(&scenario));
}

#[test]
fn a_hold_that_is_dragged_gets_an_end_and_keeps_its_start() {
    let document = r#"{"version": 1, "protocol": "raft", "duration": 500,
        "by_hand": [{"hold": {"from": "S1", "to": "S2", "kind": "RequestVote"}, "at": 15}]}"#;
    let mut session = Session::new(from_json(document).expect("a scenario"), None);
    act(&mut session, 0, |_| Vec::<Edit>::new());
    let held = session.scenario().manual_actions[0];
    session
        .apply(Command::edit(ManualEdit::Move { place: 0, hand: held, by: -10_000, is_step: true }, Some(1)));
    assert_eq!(session.scenario().manual_actions, [held]);
    session
        .apply(Command::edit(ManualEdit::Move { place: 0, hand: held, by: 50_000, is_step: false }, Some(2)));
    let message = held.message().expect("a message");
    let ended = ManualAction::Hold { message, at: Time::ms(15), until: Some(Time::ms(65)) };
    assert_eq!(session.scenario().manual_actions, [ended]);
}

#[test]
fn a_reached_goal_shows_the_moment_that_proves_it() {
    let lesson = crate::support::session::tour_with_goals();
    let (mut session, (beat, _)) =
        (Session::new(lesson.clone(), None), lesson.goals().last().expect("a goal"));
    act(&mut session, 0, |_| Vec::<Edit>::new());
    session.apply(Lesson::Try(beat));
    act(&mut session, 0, |_| vec![Edit::Set(Parameter::Threshold(Some(0)), 2)]);
    assert!(session.trial().is_some_and(|(_, trial)| trial.is_reached()));
    assert_eq!(session.frame().at, session.run().violations()[0].at);
}
