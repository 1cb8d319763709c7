//! What is done to a run by hand.

use super::*;

/// The records of the first `events` events, without the times that messages in flight still need.
fn shown(session: &Session, events: u32) -> Vec<Record> {
    let (trace, spec) = (session.run().trace(), session.run().spec());
    let plain = |record: &Record| {
        let Some(message) = record.sends() else { return *record };
        let name = trace.message(record, spec).expect("a message");
        Record::new(record.at(), record.node, RecordDetail::Send { message, takes: Span(0) }).about(name)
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
            session.apply(Playback::Step(3));
            let at = session.frame().at;
            let events = session.run().moment().1;
            let before = shown(&session, events);
            let mut edits: Vec<Edit> = vec![
                FaultEdit::crash(node).into(),
                FaultEdit::CrashUnsent(node).into(),
                FaultEdit::pause(node).into(),
                FaultEdit::Start {
                    kind: FaultKind::Cut { from: cut, to: NodeSet::full(5) },
                    duration: Some(Span::ms(50)),
                    is_selected: true,
                }
                .into(),
                FaultEdit::Start {
                    kind: FaultKind::loss(1_000_000),
                    duration: Some(Span::ms(50)),
                    is_selected: true,
                }
                .into(),
                ManualEdit::Timeout(node, 0).into(),
                ManualEdit::PutOff(node, 0, Span::ms(50)).into(),
                ManualEdit::Write(node, Key(1), Some(Value(3))).into(),
                ManualEdit::Read(node, Key(0)).into(),
            ];
            let touched = session.frame().flights.first().map(InFlightMessage::name);
            let touches = [
                MessageAction::Drop,
                MessageAction::Deliver,
                MessageAction::Hold,
                MessageAction::Delay(Span::ms(5)),
            ];
            edits.extend(
                touched
                    .into_iter()
                    .flat_map(|name| touches.map(|touch| ManualEdit::Touch(name, touch).into())),
            );
            for change in edits {
                let told = format!("{protocol} at {at}: {change:?}");
                edit(&mut session, change);
                session.compute_to_completion();
                assert!(session.is_edited(), "{told}");
                assert!(shown(&session, events) == before, "{told}");
                assert!(session.frame().at <= at + Span(1), "{told}");
                session.apply(History::Undo);
                session.compute_to_completion();
                session.apply(Playback::Seek(at));
            }
        }
    }
}

/// A run of two-phase commit when its coordinator decides, with the messages that it sends then.
fn decided() -> (Session, NodeId, Vec<MessageName>) {
    let mut session = settled(even("two-phase-commit"), 0);
    let trace = session.run().trace();
    let place =
        trace.records().iter().position(|record| record.kind == RecordKind::Decide).expect("a decision");
    let decision = trace.records()[place];
    session.apply(Playback::SeekRecord(place));
    let sent = last_sent_messages(&session.frame().flights, decision.node).collect();
    (session, decision.node, sent)
}

#[test]
fn a_coordinator_that_crashes_having_decided_has_decided() {
    let (mut session, node, sent) = decided();
    assert!(sent.len() > 1, "it tells the others");
    let ends = |session: &Session| {
        let (trace, spec) = (session.run().trace(), session.run().spec());
        let of = |record: &&Record| {
            matches!(record.kind, RecordKind::Arrive | RecordKind::Vanish)
                && trace.message(record, spec).is_some_and(|name| sent.contains(&name))
        };
        trace.records().iter().filter(of).map(|record| record.kind).collect::<Vec<_>>()
    };
    for (change, end) in
        [(FaultEdit::crash(node), RecordKind::Arrive), (FaultEdit::CrashUnsent(node), RecordKind::Vanish)]
    {
        edit(&mut session, change);
        session.compute_to_completion();
        assert_eq!(session.frame().nodes[node.index()].health, Health::Crashed, "it is on show");
        assert!(session.run().trace().records().iter().any(|record| record.kind == RecordKind::Decide));
        assert_eq!(ends(&session), vec![end; sent.len()]);
        session.apply(History::Undo);
        session.compute_to_completion();
    }
}

#[test]
fn a_held_message_stands_still_until_it_is_let_go() {
    let (mut session, _, sent) = decided();
    let name = sent[0];
    let flight =
        |session: &Session| session.frame().flights.iter().copied().find(|flight| flight.name() == name);
    let arrives = flight(&session).expect("in flight").arrives;
    session.apply(Playback::Seek(Time(arrives.0 - 4_000)));
    let place = flight(&session).expect("in flight").progress(session.frame().at);
    let held_at = session.frame().at;
    edit(&mut session, ManualEdit::Touch(name, MessageAction::Hold));
    session.compute_to_completion();
    session.apply(Playback::Seek(Time(arrives.0 + 96_000)));
    let held = flight(&session).expect("still there");
    assert!(held.is_held(session.frame().at) && (held.progress(session.frame().at) - place).abs() < 1e-3);
    edit(&mut session, ManualEdit::Touch(name, MessageAction::Release));
    session.compute_to_completion();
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
    edit(&mut session, ManualEdit::PutOff(NodeId(2), code, Span::ms(80)));
    session.compute_to_completion();
    assert_eq!(timer(&session).1.fires_at, before.fires_at + Span::ms(80));
}

#[test]
fn the_list_knows_what_is_touched_now_and_what_hits_nothing_any_more() {
    let (mut session, node, sent) = decided();
    let at = session.frame().at;
    for change in [
        ManualEdit::Touch(sent[0], MessageAction::Drop),
        ManualEdit::Touch(MessageName { nth: 900, ..sent[0] }, MessageAction::Drop),
        ManualEdit::Timeout(NodeId(1), 0),
        ManualEdit::Write(NodeId(1), Key(0), None),
    ] {
        edit(&mut session, change);
        session.compute_to_completion();
    }
    let found = hits(&session);
    assert_eq!((found[0], found[1]), (Some(at), None));
    assert!(found[2].is_some() && found[3].is_some());
    // A node that is down has no timers, and sends no message that could be dropped.
    let end = Some(Time::ms(600));
    let crash = |node| Fault::new(FaultKind::crash(node), Time(0), end);
    edit(&mut session, FaultEdit::Add(crash(node)));
    edit(&mut session, FaultEdit::Add(crash(NodeId(1))));
    session.compute_to_completion();
    assert_eq!(hits(&session)[..3], [None; 3]);
}

#[test]
fn a_touch_that_changes_nothing_is_told_from_one_that_does() {
    let (mut session, _, sent) = decided();
    let at = session.frame().at;
    let hit = |session: &Session, touch| {
        let mut session = settled((**session.scenario()).clone(), 0);
        session.apply(Playback::Seek(at));
        edit(&mut session, ManualEdit::Touch(sent[0], touch));
        session.compute_to_completion();
        *hits(&session).last().expect("an intervention")
    };
    let touches =
        [MessageAction::Deliver, MessageAction::Delay(Span::ms(5)), MessageAction::Duplicate(Span::ms(5))];
    assert_eq!(touches.map(|touch| hit(&session, touch)), [Some(at); 3]);
    // A message that never arrives is neither delivered, nor late, nor doubled.
    let (node, until) = (sent[0].to, Some(Time::ms(600)));
    edit(&mut session, FaultEdit::Add(Fault::new(FaultKind::crash(node), at, until)));
    session.compute_to_completion();
    assert_eq!(touches.map(|touch| hit(&session, touch)), [None; 3]);
}
