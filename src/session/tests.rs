use super::changes::UNDO_MAX;
use super::edit::sent_last;
use super::*;
use crate::catalogue::{self, PROTOCOLS};
use crate::model::{COPIES, Key, NodeId, NodeSet, SettingValue, Span, Value};
use crate::quorum::System;
use crate::scenario::{Quorums, Scenario, Words, from_json, to_json};
use crate::sim::{Detail, Fault, FaultKind, Flight, Health, Intervention, Kind, Loss, MessageName, Record};

/// A run too long to be computed at once.
fn long() -> Scenario {
    Scenario { duration: Span::ms(60_000), ..Scenario::plain(&PROTOCOLS[0], 5) }
}

fn short() -> Scenario {
    Scenario { duration: Span::ms(400), ..Scenario::plain(&PROTOCOLS[0], 3) }
}

/// For each intervention, when it takes effect.
fn hits(session: &Session) -> Vec<Option<Time>> {
    let (scenario, trace) = (session.scenario(), session.run().trace());
    let mut journeys = scenario.journeys(trace);
    journeys.follow(trace, scenario.spec(), usize::MAX);
    scenario.hits_of(trace, &journeys)
}

fn loss(from: u64) -> Fault {
    Fault { kind: FaultKind::Loss { ppm: 1 }, from: Time::ms(from), until: Some(Time::ms(from + 5)) }
}

/// The first message of the run from one node to another.
fn first_message(session: &Session) -> MessageName {
    let trace = session.run().trace();
    let mut names = trace.records().iter().filter_map(|record| trace.message(record, session.run().spec()));
    names.find(|name| name.from != name.to).expect("a message")
}

pub(super) fn edit(session: &mut Session, edit: Edit) {
    session.apply(Action::Edit(edit, None));
}

pub(super) fn digest(session: &Session) -> u64 {
    session.run().trace().digest()
}

/// A session with a completely computed run, at the given time in ms.
fn settled(scenario: Scenario, at: u64) -> Session {
    let mut session = Session::new(scenario, Some(Time::ms(at)));
    session.settle();
    assert_eq!(session.frame().at, Time::ms(at));
    session
}

#[test]
fn a_change_keeps_the_moment() {
    let mut session = settled(long(), 1_000);
    edit(&mut session, Edit::Seed(7));
    session.settle();
    assert_eq!(session.frame().at, Time::ms(1_000));
    edit(&mut session, Edit::Nodes(7));
    session.settle();
    assert_eq!(session.frame().at, Time::ms(1_000));
    assert_eq!(session.frame().nodes.len(), 7);
}

#[test]
fn the_old_run_stays_on_show_while_the_new_one_is_computed() {
    let mut session = settled(long(), 1_000);
    let before = digest(&session);
    edit(&mut session, Edit::Seed(7));
    assert!(session.computing().is_some());
    session.tick(16.0, || false);
    assert_eq!((digest(&session), session.frame().at), (before, Time::ms(1_000)));
    session.settle();
    assert_ne!(digest(&session), before);
    assert_eq!(digest(&session), digest(&settled(Scenario { seed: 7, ..long() }, 0)));
}

#[test]
fn what_is_played_meanwhile_is_kept() {
    let mut session = settled(long(), 1_000);
    session.apply(Action::SetSpeed(Speed::Ratio(1.0)));
    session.apply(Action::Play);
    edit(&mut session, Edit::Seed(7));
    while session.frame().at < Time::ms(1_400) {
        session.tick(50.0, || false);
        assert!(session.computing().is_some());
    }
    let at = session.frame().at;
    session.settle();
    assert_eq!(session.frame().at, at);
    assert!(session.playback().playing);
}

#[test]
fn a_step_meanwhile_is_kept_and_so_is_a_seek() {
    let mut session = settled(long(), 1_000);
    edit(&mut session, Edit::Seed(7));
    session.apply(Action::Jump(3));
    let at = session.frame().at;
    assert!(at > Time::ms(1_000));
    edit(&mut session, Edit::Seed(8));
    session.apply(Action::Seek(Time::ms(2_000)));
    session.settle();
    assert_eq!(session.frame().at, Time::ms(2_000));
}

#[test]
fn a_seek_beyond_what_is_computed_lands_there() {
    let mut session = Session::new(long(), None);
    assert!(session.run().computed() < Time::ms(50_000), "computed at once");
    session.apply(Action::Seek(Time::ms(50_000)));
    session.settle();
    assert_eq!(session.frame().at, Time::ms(50_000));
    // The same while a longer run is being computed, and is then played from there.
    edit(&mut session, Edit::Duration(Span::ms(90_000)));
    session.apply(Action::Seek(Time::ms(80_000)));
    session.apply(Action::Play);
    session.tick(16.0, || false);
    session.settle();
    assert_eq!(session.frame().at, Time::ms(80_000));
    session.tick(16.0, || false);
    assert!(session.frame().at > Time::ms(80_000));
}

#[test]
fn a_moment_is_shown_as_soon_as_it_is_computed() {
    let mut session = Session::new(Scenario { duration: Span::ms(600_000), ..long() }, None);
    let beyond = session.run().computed() + Span::ms(200);
    session.apply(Action::Seek(beyond));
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
        session.first.progress = progress;
        session.apply(Action::Seek(Time::ms(400)));
        session.apply(Action::Play);
        assert_eq!(session.frame().at, Time(0));
        session.apply(Action::Pause);
    }
    session.apply(Action::SetSpeed(Speed::Ratio(f64::INFINITY)));
    session.apply(Action::Play);
    session.tick(100.0, || true);
    assert!(session.frame().at == Time::ms(400) && !session.playback().playing);
}

#[test]
fn playing_waits_at_the_end_for_a_longer_run() {
    let mut session = settled(Scenario { duration: Span::ms(20_000), ..long() }, 20_000);
    edit(&mut session, Edit::Duration(Span::ms(60_000)));
    session.apply(Action::Play);
    session.tick(16.0, || false);
    assert!(session.computing().is_some() && session.playback().playing);
    assert_eq!(session.frame().at, Time::ms(20_000));
}

#[test]
fn a_step_forward_never_goes_back() {
    let mut session = settled(short(), 400);
    session.apply(Action::Step(1));
    assert_eq!(session.frame().at, Time::ms(400));
    session.apply(Action::Step(-1));
    assert!(session.frame().at < Time::ms(400));
}

#[test]
fn undo_takes_back_and_redo_makes_again() {
    let mut session = settled(short(), 0);
    let before = to_json(session.scenario());
    edit(&mut session, Edit::Seed(2));
    edit(&mut session, Edit::Storm);
    let after = to_json(session.scenario());
    session.apply(Action::Undo);
    session.apply(Action::Undo);
    assert_eq!((to_json(session.scenario()), session.is_edited()), (before.clone(), false));
    session.apply(Action::Redo);
    session.apply(Action::Redo);
    assert_eq!(to_json(session.scenario()), after);
    session.apply(Action::Revert);
    assert_eq!(to_json(session.scenario()), before);
    session.apply(Action::Undo);
    assert_eq!(to_json(session.scenario()), after);
}

#[test]
fn what_changes_nothing_is_not_a_change() {
    let mut session = settled(short(), 0);
    edit(&mut session, Edit::Seed(short().seed));
    edit(&mut session, Edit::RemoveFault(3));
    edit(&mut session, Edit::Crash(NodeId(120)));
    session.apply(Action::Revert);
    assert_eq!((session.can_undo_redo(), session.is_edited()), ((false, false), false));
}

#[test]
fn a_gesture_is_taken_back_as_one() {
    let mut session = settled(short(), 0);
    for seed in 2..9 {
        session.apply(Action::Edit(Edit::Seed(seed), Some(1)));
    }
    session.apply(Action::Edit(Edit::Seed(9), Some(2)));
    session.apply(Action::Undo);
    assert_eq!(session.scenario().seed, 8);
    session.apply(Action::Undo);
    assert_eq!((session.scenario().seed, session.can_undo_redo().0), (1, false));
}

#[test]
fn the_way_back_is_bounded() {
    let mut session = settled(short(), 0);
    for seed in 0..UNDO_MAX as u64 {
        edit(&mut session, Edit::Seed(seed + 2));
        session.apply(Action::Open(Box::new(short()), None));
    }
    assert_eq!(session.undo.len(), UNDO_MAX);
}

#[test]
fn a_selected_fault_stays_selected_while_others_come_and_go() {
    let mut session = settled(short(), 0);
    for from in [10, 20, 30] {
        edit(&mut session, Edit::AddFault(loss(from)));
    }
    assert_eq!(session.selection(), Selection::Fault(2));
    session.apply(Action::Select(Selection::Fault(1)));
    edit(&mut session, Edit::RemoveFault(0));
    assert_eq!(session.selection(), Selection::Fault(0));
    session.apply(Action::Undo);
    assert_eq!(session.selection(), Selection::Fault(1));
    session.apply(Action::Redo);
    edit(&mut session, Edit::SetFault(0, loss(40)));
    assert_eq!(session.selection(), Selection::Fault(0));
    edit(&mut session, Edit::RemoveFault(0));
    assert_eq!(session.selection(), Selection::Nothing);
    session.apply(Action::Select(Selection::Fault(7)));
    assert_eq!(session.selection(), Selection::Nothing);
}

#[test]
fn a_message_of_the_old_run_is_not_selected_in_the_new_one() {
    let mut session = settled(long(), 1_000);
    edit(&mut session, Edit::Seed(7));
    session.apply(Action::Select(Selection::Message(first_message(&session))));
    session.settle();
    assert_eq!(session.selection(), Selection::Nothing);
}

#[test]
fn another_scenario_is_not_shown_with_the_run_before() {
    let mut session = settled(long(), 50_000);
    let before = digest(&session);
    session.apply(Action::Open(Box::new(Scenario { seed: 7, ..long() }), Some(Time::ms(40_000))));
    assert_ne!(digest(&session), before);
    assert!(session.frame().at < Time::ms(40_000) && !session.is_edited());
    session.settle();
    assert_eq!(session.frame().at, Time::ms(40_000));
    session.apply(Action::Undo);
    assert!(digest(&session) != before && !session.is_edited(), "the way back computes it again");
    session.settle();
    assert_eq!((digest(&session), session.frame().at), (before, Time::ms(40_000)));
}

#[test]
fn a_value_proposed_by_hand_is_new() {
    let mut session = settled(short(), 0);
    let values = |session: &Session| -> Vec<String> {
        let hands = session.scenario().interventions.iter();
        hands
            .filter_map(|hand| match hand {
                Intervention::Propose { op, .. } => op.value().map(|value| value.to_string()),
                Intervention::Drop { .. }
                | Intervention::Deliver { .. }
                | Intervention::Hold { .. }
                | Intervention::Delay { .. }
                | Intervention::Duplicate { .. }
                | Intervention::Timeout { .. }
                | Intervention::PutOff { .. } => None,
            })
            .collect()
    };
    for step in 0..40 {
        edit(&mut session, Edit::Write(NodeId(0), Key(0), None));
        if step == 4 {
            assert_eq!(values(&session), ["z", "x", "v", "t", "r"], "one client writes the others");
            edit(&mut session, Edit::RemoveIntervention(2));
        }
    }
    let mut all = values(&session);
    all.sort_unstable();
    all.dedup();
    assert_eq!(all.len(), 39);
}

fn two(duration: u64) -> Scenario {
    Scenario { duration: Span::ms(duration), ..Scenario::plain(&PROTOCOLS[0], 5) }.with_beside(&PROTOCOLS[1])
}

fn at(session: &Session, side: Side) -> Time {
    session.lab(side).expect("a lab").frame().at
}

#[test]
fn two_labs_go_by_one_clock() {
    let mut session = settled(two(2_000), 700);
    assert_eq!((at(&session, Side::First), at(&session, Side::Second)), (Time::ms(700), Time::ms(700)));
    session.apply(Action::SetSpeed(Speed::Ratio(1.0)));
    session.apply(Action::Play);
    session.tick(50.0, || true);
    assert_eq!((at(&session, Side::First), at(&session, Side::Second)), (Time::ms(750), Time::ms(750)));
    session.apply(Action::Seek(Time::ms(90)));
    assert_eq!((at(&session, Side::First), at(&session, Side::Second)), (Time::ms(90), Time::ms(90)));
    // A step goes to the next event of either run, and back the same way.
    let mut stops = Vec::new();
    for _ in 0..12 {
        session.apply(Action::Step(1));
        stops.push(at(&session, Side::First));
        assert_eq!(at(&session, Side::First), at(&session, Side::Second));
    }
    assert!(stops.is_sorted() && stops[0] > Time::ms(90), "{stops:?}");
    session.apply(Action::Step(-1));
    assert!(at(&session, Side::First) <= stops[11]);
}

#[test]
fn faults_and_clients_are_those_of_both_and_settings_of_one() {
    let mut session = settled(two(1_000), 0);
    edit(&mut session, Edit::AddFault(loss(10)));
    for side in [Side::First, Side::Second] {
        assert_eq!(session.lab(side).expect("a lab").run().plan().faults.len(), 1);
    }
    let digest = |session: &Session, side| session.lab(side).expect("a lab").run().trace().digest();
    let before = digest(&session, Side::First);
    session.apply(Action::Look(Side::Second));
    assert_eq!(session.run().spec().id, PROTOCOLS[1].spec.id);
    let flaw = PROTOCOLS[1].spec.flaws[0].id;
    edit(&mut session, Edit::Flaw(flaw, true));
    edit(&mut session, Edit::Threshold(0, 2));
    session.settle();
    assert_eq!(digest(&session, Side::First), before, "the first is as it was");
    let beside = session.scenario().beside.as_ref().expect("two");
    assert!(beside.settings.flaw(flaw) && beside.thresholds[0] == 2);
    assert!(session.scenario().settings.flaws().next().is_none());
    session.apply(Action::Undo);
    session.apply(Action::Undo);
    assert_eq!(session.focus(), Side::Second);
    edit(&mut session, Edit::Nodes(7));
    session.settle();
    assert!(session.labs().all(|lab| lab.frame().nodes.len() == 7));
}

#[test]
fn a_second_lab_comes_and_goes_with_the_moment_kept() {
    let mut session = settled(Scenario { duration: Span::ms(800), ..Scenario::plain(&PROTOCOLS[0], 5) }, 300);
    edit(&mut session, Edit::Beside(Some(&PROTOCOLS[1])));
    session.settle();
    assert_eq!((at(&session, Side::First), at(&session, Side::Second)), (Time::ms(300), Time::ms(300)));
    assert_eq!(from_json(&to_json(session.scenario())).as_ref(), Ok(&**session.scenario()), "links carry it");
    session.apply(Action::Look(Side::Second));
    session.apply(Action::Undo);
    assert!(session.lab(Side::Second).is_none() && session.focus() == Side::First);
    session.apply(Action::Redo);
    session.settle();
    assert_eq!(at(&session, Side::Second), Time::ms(300));
    session.apply(Action::Look(Side::Second));
    edit(&mut session, Edit::Protocol(&PROTOCOLS[2]));
    let beside = session.scenario().beside.as_ref().map(|beside| beside.entry);
    assert_eq!((session.scenario().entry, beside), (&PROTOCOLS[0], Some(&PROTOCOLS[2])));
    edit(&mut session, Edit::Beside(None));
    assert!(session.lab(Side::Second).is_none() && session.frame().at == Time::ms(300));
}

#[test]
fn both_are_awaited_before_they_are_played() {
    let mut session = Session::new(two(60_000), None);
    session.apply(Action::Seek(Time::ms(50_000)));
    session.settle();
    assert_eq!((at(&session, Side::First), at(&session, Side::Second)), (Time::ms(50_000), Time::ms(50_000)));
}

#[test]
fn a_changed_copy_says_nothing_of_its_original_until_it_is_it_again() {
    let original = crate::scenario::find("raft/leader-crash").expect("a scenario of the gallery");
    let mut session = Session::new(original.clone(), None);
    let trace = digest(&session);
    edit(&mut session, Edit::Weight(NodeId(4), 9));
    let copy = Rc::clone(session.scenario());
    assert!(
        copy.id.is_empty() && copy.title.en.is_empty() && copy.text.en.is_empty() && copy.claims.is_empty()
    );
    session.apply(Action::Undo);
    assert_eq!((&**session.scenario(), session.is_edited()), (original, false));
    session.apply(Action::Redo);
    assert!(session.is_edited() && session.scenario().title.en.is_empty());
    edit(&mut session, Edit::Weight(NodeId(4), original.weights[4]));
    assert_eq!((&**session.scenario(), session.is_edited()), (original, false), "turned back by hand");
    session.settle();
    edit(&mut session, Edit::Title(Words::new("Mine", "")));
    assert!(session.computing().is_none() && digest(&session) == trace, "words change no run");
    edit(&mut session, Edit::Seed(9));
    assert_eq!(session.scenario().title.en, "Mine");
}

#[test]
fn a_message_that_a_document_has_as_a_number_is_touched_by_its_name_from_the_first_change_on() {
    let document = r#"{"version": 1, "protocol": "raft", "duration": 600, "network": {"delay": 10},
        "by_hand": [{"timeout": "S4", "timer": "Election", "at": 50}, {"duplicate": 2, "by": 3}, {"drop": 9, "at": 85}]}"#;
    let mut session = settled(from_json(document).expect("a document"), 0);
    let dropped = |session: &Session| {
        let trace = session.run().trace();
        let is_it = |record: &&Record| matches!(record.detail(), Detail::Vanish { why: Loss::Hand, .. });
        let lost = trace.records().iter().find(is_it);
        lost.and_then(|lost| trace.message(lost, session.run().spec())).expect("a dropped message")
    };
    let before = dropped(&session);
    // Without the duplicate, the ninth message is another one.
    edit(&mut session, Edit::RemoveIntervention(1));
    session.settle();
    assert_eq!(dropped(&session), before);
    assert_eq!(session.scenario().interventions[1].message(), Some(before.into()));
    session.apply(Action::Undo);
    assert_eq!(to_json(session.scenario()), to_json(&from_json(document).expect("a document")));
}

/// The records of the first `events` events, without the times that messages in flight still need.
fn shown(session: &Session, events: u32) -> Vec<Record> {
    let (trace, spec) = (session.run().trace(), session.run().spec());
    let plain = |record: &Record| {
        let Some(message) = record.sends() else { return *record };
        let name = trace.message(record, spec).expect("a message");
        Record::new(record.at(), record.node, Detail::Send { message, takes: Span(0) }).about(name)
    };
    (1..=events).flat_map(|event| trace.event(event)).map(plain).collect()
}

fn even(protocol: &str) -> Scenario {
    let text =
        format!(r#"{{"version": 1, "protocol": "{protocol}", "duration": 600, "network": {{"delay": 10}}}}"#);
    from_json(&text).expect("a document")
}

#[test]
fn what_is_done_now_comes_after_all_that_is_on_show() {
    let (node, cut) = (NodeId(0), NodeSet::only(NodeId(0)));
    for protocol in ["raft", "two-phase-commit", "paxos"] {
        let mut session = settled(even(protocol), 200);
        for _ in 0..6 {
            session.apply(Action::Step(3));
            let at = session.frame().at;
            let events = session.run().moment().1;
            let before = shown(&session, events);
            let mut edits = vec![
                Edit::Crash(node),
                Edit::CrashUnsent(node),
                Edit::Pause(node),
                Edit::Break(FaultKind::Cut { from: cut, to: NodeSet::full(5) }, Span::ms(50)),
                Edit::Break(FaultKind::Loss { ppm: 1_000_000 }, Span::ms(50)),
                Edit::Timeout(node, 0),
                Edit::PutOff(node, 0, Span::ms(50)),
                Edit::Write(node, Key(1), Some(Value(3))),
                Edit::Read(node, Key(0)),
            ];
            let touched = session.frame().flights.first().map(Flight::name);
            let touches = [Touch::Drop, Touch::Deliver, Touch::Hold, Touch::Delay(Span::ms(5))];
            edits.extend(touched.into_iter().flat_map(|name| touches.map(|touch| Edit::Touch(name, touch))));
            for change in edits {
                let told = format!("{protocol} at {at}: {change:?}");
                edit(&mut session, change);
                session.settle();
                assert!(session.is_edited(), "{told}");
                assert!(shown(&session, events) == before, "{told}");
                assert!(session.frame().at <= at + Span(1), "{told}");
                session.apply(Action::Undo);
                session.settle();
                session.apply(Action::Seek(at));
            }
        }
    }
}

/// A run of two-phase commit when its coordinator decides, with the messages that it sends then.
fn decided() -> (Session, NodeId, Vec<MessageName>) {
    let mut session = settled(even("two-phase-commit"), 0);
    let trace = session.run().trace();
    let place = trace.records().iter().position(|record| record.kind == Kind::Decide).expect("a decision");
    let decision = trace.records()[place];
    session.apply(Action::SeekRecord(place));
    let sent = sent_last(&session.frame().flights, decision.node).collect();
    (session, decision.node, sent)
}

#[test]
fn a_coordinator_that_crashes_having_decided_has_decided() {
    let (mut session, node, sent) = decided();
    assert!(sent.len() > 1, "it tells the others");
    let ends = |session: &Session| {
        let (trace, spec) = (session.run().trace(), session.run().spec());
        let of = |record: &&Record| {
            matches!(record.kind, Kind::Arrive | Kind::Vanish)
                && trace.message(record, spec).is_some_and(|name| sent.contains(&name))
        };
        trace.records().iter().filter(of).map(|record| record.kind).collect::<Vec<_>>()
    };
    for (change, end) in [(Edit::Crash(node), Kind::Arrive), (Edit::CrashUnsent(node), Kind::Vanish)] {
        edit(&mut session, change);
        session.settle();
        assert_eq!(session.frame().nodes[node.index()].health, Health::Crashed, "it is on show");
        assert!(session.run().trace().records().iter().any(|record| record.kind == Kind::Decide));
        assert_eq!(ends(&session), vec![end; sent.len()]);
        session.apply(Action::Undo);
        session.settle();
    }
}

#[test]
fn a_held_message_stands_still_until_it_is_let_go() {
    let (mut session, _, sent) = decided();
    let name = sent[0];
    let flight =
        |session: &Session| session.frame().flights.iter().copied().find(|flight| flight.name() == name);
    let arrives = flight(&session).expect("in flight").arrives;
    session.apply(Action::Seek(Time(arrives.0 - 4_000)));
    let place = flight(&session).expect("in flight").progress(session.frame().at);
    let held_at = session.frame().at;
    edit(&mut session, Edit::Touch(name, Touch::Hold));
    session.settle();
    session.apply(Action::Seek(Time(arrives.0 + 96_000)));
    let held = flight(&session).expect("still there");
    assert!(held.is_held(session.frame().at) && (held.progress(session.frame().at) - place).abs() < 1e-3);
    edit(&mut session, Edit::Touch(name, Touch::Release));
    session.settle();
    let released = flight(&session).expect("on its way again");
    assert!(!released.is_held(session.frame().at + Span(1)));
    let late = released.arrives.0 - arrives.0;
    assert_eq!(
        late / 1_000,
        (Time(arrives.0 + 96_000) - held_at).0 / 1_000,
        "late by as long as it was held"
    );
    assert_eq!(from_json(&to_json(session.scenario())).as_ref(), Ok(&**session.scenario()), "links carry it");
}

#[test]
fn a_timer_that_is_put_off_runs_out_later() {
    let mut session = settled(even("raft"), 50);
    let timer = |session: &Session| session.frame().nodes[2].timer.expect("an election time-out");
    let (code, before) = timer(&session);
    edit(&mut session, Edit::PutOff(NodeId(2), code, Span::ms(80)));
    session.settle();
    assert_eq!(timer(&session).1.fires_at, before.fires_at + Span::ms(80));
}

#[test]
fn the_list_knows_what_is_touched_now_and_what_hits_nothing_any_more() {
    let (mut session, node, sent) = decided();
    let at = session.frame().at;
    for change in [
        Edit::Touch(sent[0], Touch::Drop),
        Edit::Touch(MessageName { nth: 900, ..sent[0] }, Touch::Drop),
        Edit::Timeout(NodeId(1), 0),
        Edit::Write(NodeId(1), Key(0), None),
    ] {
        edit(&mut session, change);
        session.settle();
    }
    let found = hits(&session);
    assert_eq!((found[0], found[1]), (Some(at), None));
    assert!(found[2].is_some() && found[3].is_some());
    // A node that is down has no timers, and sends no message that could be dropped.
    let end = Some(Time::ms(600));
    let crash = |node| Fault { kind: FaultKind::Crash { node, amnesia: false }, from: Time(0), until: end };
    edit(&mut session, Edit::AddFault(crash(node)));
    edit(&mut session, Edit::AddFault(crash(NodeId(1))));
    session.settle();
    assert_eq!(hits(&session)[..3], [None; 3]);
}

#[test]
fn a_touch_that_changes_nothing_is_told_from_one_that_does() {
    let (mut session, _, sent) = decided();
    let at = session.frame().at;
    let hit = |session: &Session, touch| {
        let mut session = settled((**session.scenario()).clone(), 0);
        session.apply(Action::Seek(at));
        edit(&mut session, Edit::Touch(sent[0], touch));
        session.settle();
        *hits(&session).last().expect("an intervention")
    };
    let touches = [Touch::Deliver, Touch::Delay(Span::ms(5)), Touch::Duplicate(Span::ms(5))];
    assert_eq!(touches.map(|touch| hit(&session, touch)), [Some(at); 3]);
    // A message that never arrives is neither delivered, nor late, nor doubled.
    let (node, until) = (sent[0].to, Some(Time::ms(600)));
    edit(
        &mut session,
        Edit::AddFault(Fault { kind: FaultKind::Crash { node, amnesia: false }, from: at, until }),
    );
    session.settle();
    assert_eq!(touches.map(|touch| hit(&session, touch)), [None; 3]);
}

#[test]
fn only_what_is_allowed_is_changed() {
    let mut session = settled(short(), 100);
    session.allow(vec!["weights"]);
    let before = digest(&session);
    edit(&mut session, Edit::Seed(7));
    assert_eq!((session.take_fixed(), digest(&session)), (Some("seed"), before));
    edit(&mut session, Edit::Weight(NodeId(0), 9));
    assert_eq!((session.take_fixed(), session.scenario().weights[0]), (None, 9));
    assert!(session.may_change());
    session.allow(Vec::new());
    edit(&mut session, Edit::Weight(NodeId(0), 1));
    assert_eq!((session.take_fixed(), session.scenario().weights[0]), (Some("weights"), 9));
    assert!(!session.may_change());
}

#[test]
fn a_fork_is_changed_alone_and_undone() {
    let scenario = crate::scenario::find("raft/leader-crash").expect("a scenario").clone();
    let mut session = Session::new(scenario, None);
    session.settle();
    edit(&mut session, Edit::Fork);
    session.apply(Action::Look(Side::Second));
    session.settle();
    let first = session.first().run().trace().digest();
    assert_eq!(digest(&session), first, "nothing was changed yet");
    let later = session.focused().scenario().faults[0].fault.moved_to(Time::ms(1_400));
    edit(&mut session, Edit::SetFault(0, later));
    edit(&mut session, Edit::Weight(NodeId(1), 3));
    session.settle();
    assert_eq!(session.first().run().trace().digest(), first);
    let parted = session.first().run().trace().parts_from(session.run().trace());
    assert!(
        parted.is_some_and(|at| at < Time::ms(1_010)),
        "another weight counts from the first vote on: {parted:?}"
    );
    edit(&mut session, Edit::Nodes(3));
    assert_eq!(session.focused().scenario().weights.len(), 3);
    session.apply(Action::Undo);
    session.apply(Action::Undo);
    session.settle();
    let parted = session.first().run().trace().parts_from(session.run().trace());
    assert_eq!(parted, Some(Time::ms(1_010)), "the crash of the first run");
    edit(&mut session, Edit::Beside(None));
    assert_eq!(session.scenario().beside, None);
}

#[test]
fn both_sides_of_a_fork_keep_what_is_theirs() {
    let plain = |id| crate::catalogue::find(id).expect("a protocol");
    let scenario = Scenario { duration: Span::ms(400), ..Scenario::plain(plain("raft"), 5) };
    let mut session = Session::new(scenario, None);
    edit(&mut session, Edit::Weight(NodeId(0), 3));
    edit(&mut session, Edit::Fork);
    session.apply(Action::Look(Side::Second));
    edit(&mut session, Edit::Weight(NodeId(4), 9));
    edit(&mut session, Edit::Nodes(7));
    assert_eq!(session.first().scenario().weights, [3, 1, 1, 1, 1, 1, 1]);
    assert_eq!(session.focused().scenario().weights, [3, 1, 1, 1, 9, 1, 1]);
    // Beside another protocol it is no fork, and the document can be read again.
    edit(&mut session, Edit::Protocol(plain("zab")));
    assert_eq!(session.scenario().fork(), None);
    assert_eq!(from_json(&to_json(session.scenario())).as_ref(), Ok(&**session.scenario()));
}

#[test]
fn a_fork_drops_delays_of_messages_that_nobody_sends() {
    let text = r#"{"version":1,"protocol":"raft","beside":"paxos","network":{"delays":{"Prepare":5,"RequestVote":7}}}"#;
    let mut session = Session::new(from_json(text).expect("a scenario"), None);
    edit(&mut session, Edit::Fork);
    let text = to_json(session.scenario());
    assert!(text.contains("RequestVote") && !text.contains("Prepare"), "{text}");
    assert_eq!(from_json(&text).as_ref(), Ok(&**session.scenario()));
}

/// A quorum system that the version store can no longer have makes way for votes, so that the document stays valid.
#[test]
fn an_edit_never_leaves_quorums_that_cannot_decide() {
    let entry = catalogue::find("version-store").expect("a protocol");
    let mut session = Session::new(Scenario::plain(entry, 6), None);
    let wheel = Quorums::System(System::Wheel { n: 6 });
    session.apply(Action::Edit(Edit::Quorums(Some(wheel.clone())), None));
    assert_eq!(session.scenario().quorums, Some(wheel), "with a copy on every node");
    session.apply(Action::Edit(Edit::Setting(COPIES, SettingValue::Number(5)), None));
    assert_eq!(session.scenario().quorums, None);
    assert!(from_json(&to_json(session.scenario())).is_ok());
}

fn brief(protocol: &str, nodes: usize) -> Scenario {
    Scenario {
        duration: Span::ms(100),
        ..Scenario::plain(catalogue::find(protocol).expect("a protocol"), nodes)
    }
}

#[test]
fn votes_come_back_with_their_number_of_copies() {
    let mut session = Session::new(brief("version-store", 6), None);
    edit(&mut session, Edit::Setting(COPIES, SettingValue::Number(4)));
    let before = Rc::clone(session.scenario());
    for system in [Some(System::Wheel { n: 6 }), Some(System::Grid { rows: 2, columns: 3 }), None] {
        edit(&mut session, Edit::Quorums(system.map(Quorums::System)));
    }
    assert_eq!(*session.scenario(), before);
}

#[test]
fn undo_stays_on_its_side_of_a_fork() {
    let mut session = Session::new(brief("raft", 3), None);
    edit(&mut session, Edit::Fork);
    for (side, weight) in [(Side::First, 2), (Side::Second, 3), (Side::First, 4), (Side::Second, 5)] {
        session.apply(Action::Look(side));
        edit(&mut session, Edit::Weight(NodeId(0), weight));
    }
    for (side, action, weights) in [
        (Side::First, Action::Undo, (2, Some(5))),
        (Side::First, Action::Undo, (1, Some(5))),
        (Side::First, Action::Undo, (1, Some(5))),
        (Side::First, Action::Redo, (2, Some(5))),
        (Side::Second, Action::Undo, (2, Some(3))),
        (Side::Second, Action::Undo, (2, Some(1))),
        (Side::First, Action::Undo, (1, Some(1))),
        (Side::First, Action::Undo, (1, None)),
    ] {
        session.apply(Action::Look(side));
        session.apply(action);
        let scenario = session.scenario();
        assert_eq!((scenario.weights[0], scenario.fork().map(|fork| fork.weights[0])), weights);
    }
}

#[test]
fn a_fault_that_only_the_fork_has_can_be_selected() {
    let mut session = Session::new(brief("raft", 3), None);
    edit(&mut session, Edit::Fork);
    session.apply(Action::Look(Side::Second));
    edit(&mut session, Edit::Crash(NodeId(0)));
    session.apply(Action::Select(Selection::Fault(0)));
    edit(&mut session, Edit::EnableFault(0, false));
    assert_eq!(session.selection(), Selection::Fault(0));
    session.apply(Action::Look(Side::First));
    assert_eq!(session.selection(), Selection::Nothing);
}

#[test]
fn the_link_of_a_changed_copy_names_its_original() {
    let original = Scenario { title: crate::scenario::Words::new("Mine", "我的"), ..brief("raft", 3) };
    let mut session = Session::new(original.clone(), None);
    edit(&mut session, Edit::Seed(77));
    let linked = titled(session.scenario(), &original);
    assert_eq!([&linked.title.en, &linked.title.zh], ["Mine (variant)", "我的（变体）"]);
    let mut reloaded = Session::new(linked, None);
    reloaded.apply(Action::MadeFrom(Box::new(original)));
    assert_eq!(reloaded.scenario(), session.scenario());
}

#[test]
fn a_moment_far_from_a_checkpoint_is_reached_in_several_ticks() {
    let text = r#"{"version": 1, "protocol": "paxos-commit", "nodes": 101, "duration": 400, "clients": [{"every": 5, "keys": 100}]}"#;
    let mut session = settled(from_json(text).expect("a scenario"), 0);
    let mut times = (300..400).rev().map(Time::ms);
    let far = times
        .find(|at| lab::rest_before(session.run(), Moment::Time(*at)).is_some())
        .expect("few checkpoints");
    session.apply(Action::Seek(far));
    assert!(session.frame().at < far && session.is_awaited());
    assert_eq!(session.wanted(), far);
    while session.is_busy() {
        session.tick(16.0, || false);
    }
    let event = session.run().trace().events_until(far);
    assert_eq!((session.frame().at, session.frame().event), (far, event));

    // A step back starts from the checkpoint again, and ends at its event.
    session.apply(Action::SeekRecord(session.run().trace().records_until(event - 2)));
    assert!(session.is_awaited());
    // A step on the way there must not count from the place where the session rests.
    session.apply(Action::Step(-1));
    session.settle();
    assert_eq!(session.frame().event, event - 1);
}
