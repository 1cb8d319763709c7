mod commands;
mod hands;
mod labs;
mod moments;
mod rows;

use super::changes::UNDO_MAX;
use super::edit::last_sent_messages;
use super::*;
use crate::catalogue::{self, PROTOCOLS};
use crate::model::{COPIES, Key, NodeId, NodeSet, SettingValue, Span, Value};
use crate::quorum::WellKnownSystem;
use crate::scenario::{LocalizedText, Parameter, Quorums, Scenario, from_json, to_json};
use crate::sim::{
    Fault, FaultKind, Health, InFlightMessage, LossReason, ManualAction, MessageName, Record, RecordDetail,
    RecordKind,
};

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
    let mut journeys = scenario.start_message_search(trace);
    journeys.follow(trace, scenario.spec(), usize::MAX);
    scenario.manual_action_times(trace, &journeys)
}

fn loss(from: u64) -> Fault {
    Fault::new(FaultKind::loss(1), Time::ms(from), Some(Time::ms(from + 5)))
}

/// The first message of the run from one node to another.
fn first_message(session: &Session) -> MessageName {
    let trace = session.run().trace();
    let mut names = trace.records().iter().filter_map(|record| trace.message(record, session.run().spec()));
    names.find(|name| name.from != name.to).expect("a message")
}

impl Session {
    /// Performs a command whose result the test does not need.
    pub(super) fn apply(&mut self, command: impl Into<Command>) {
        _ = self.perform(command.into());
    }
}

/// Performs an edit, and returns the locked field if it is rejected.
pub(super) fn edit(session: &mut Session, edit: impl Into<Edit>) -> Option<&'static str> {
    match session.perform(Command::edit(edit, None)) {
        Ok(_) => None,
        Err(Rejected::Locked(field)) => Some(field),
        Err(Rejected::Invalid(error) | Rejected::InvalidName(error)) => panic!("{error}"),
        Err(Rejected::TooManyChanges) => panic!("too many changes"),
    }
}

pub(super) fn digest(session: &Session) -> u64 {
    session.run().trace().digest()
}

/// A session with completely computed runs, on a machine so slow that 10 ms pass whenever its clock is read.
pub(super) fn slowly(scenario: Scenario, at: Option<Time>) -> Session {
    thread_local!(static NOW: std::cell::Cell<f64> = const { std::cell::Cell::new(0.0) });
    let mut session = SessionLoader::new(scenario, at, || NOW.replace(NOW.get() + 10.0)).finish();
    while session.is_busy() {
        session.tick(16.0, || false);
    }
    session
}

/// A session with a completely computed run, at the given time in ms.
fn settled(scenario: Scenario, at: u64) -> Session {
    let mut session = Session::new(scenario, Some(Time::ms(at)));
    session.compute_to_completion();
    assert_eq!(session.frame().at, Time::ms(at));
    session
}

#[test]
fn undo_takes_back_and_redo_makes_again() {
    let mut session = settled(short(), 0);
    let before = to_json(session.scenario());
    edit(&mut session, SetupEdit::Seed(2));
    edit(&mut session, FaultEdit::AddRandom);
    let after = to_json(session.scenario());
    session.apply(History::Undo);
    session.apply(History::Undo);
    assert_eq!((to_json(session.scenario()), session.is_edited()), (before.clone(), false));
    session.apply(History::Redo);
    session.apply(History::Redo);
    assert_eq!(to_json(session.scenario()), after);
    session.apply(History::Revert);
    assert_eq!(to_json(session.scenario()), before);
    session.apply(History::Undo);
    assert_eq!(to_json(session.scenario()), after);
}

#[test]
fn what_changes_nothing_is_not_a_change() {
    let mut session = settled(short(), 0);
    edit(&mut session, SetupEdit::Seed(short().seed));
    edit(&mut session, FaultEdit::Remove(3));
    edit(&mut session, FaultEdit::crash(NodeId(120)));
    session.apply(History::Revert);
    assert_eq!((session.can_undo_redo(), session.is_edited()), ((false, false), false));
}

#[test]
fn a_gesture_is_taken_back_as_one() {
    let mut session = settled(short(), 0);
    for seed in 2..9 {
        session.apply(Command::edit(SetupEdit::Seed(seed), Some(1)));
    }
    session.apply(Command::edit(SetupEdit::Seed(9), Some(2)));
    session.apply(History::Undo);
    assert_eq!(session.scenario().seed, 8);
    session.apply(History::Undo);
    assert_eq!((session.scenario().seed, session.can_undo_redo().0), (1, false));
}

#[test]
fn the_way_back_is_bounded() {
    let mut session = settled(short(), 0);
    for seed in 0..UNDO_MAX as u64 {
        edit(&mut session, SetupEdit::Seed(seed + 2));
        session.apply(Open::Scenario(Box::new(short()), None));
    }
    assert_eq!(session.undo.len(), UNDO_MAX);
}

#[test]
fn a_selected_fault_stays_selected_while_others_come_and_go() {
    let mut session = settled(short(), 0);
    for from in [10, 20, 30] {
        edit(&mut session, FaultEdit::Add(loss(from)));
    }
    assert_eq!(session.selection(), Selection::Fault(2));
    session.apply(Playback::Select(Selection::Fault(1)));
    edit(&mut session, FaultEdit::Remove(0));
    assert_eq!(session.selection(), Selection::Fault(0));
    session.apply(History::Undo);
    assert_eq!(session.selection(), Selection::Fault(1));
    session.apply(History::Redo);
    edit(&mut session, FaultEdit::Set(0, loss(40)));
    assert_eq!(session.selection(), Selection::Fault(0));
    edit(&mut session, FaultEdit::Remove(0));
    assert_eq!(session.selection(), Selection::Nothing);
    session.apply(Playback::Select(Selection::Fault(7)));
    assert_eq!(session.selection(), Selection::Nothing);
}

#[test]
fn a_message_of_the_old_run_is_not_selected_in_the_new_one() {
    let mut session = settled(long(), 1_000);
    edit(&mut session, SetupEdit::Seed(7));
    session.apply(Playback::Select(Selection::Message(first_message(&session))));
    session.compute_to_completion();
    assert_eq!(session.selection(), Selection::Nothing);
}

#[test]
fn another_scenario_is_not_shown_with_the_run_before() {
    let mut session = settled(long(), 50_000);
    let before = digest(&session);
    session.apply(Open::Scenario(Box::new(Scenario { seed: 7, ..long() }), Some(Time::ms(40_000))));
    assert_ne!(digest(&session), before);
    assert!(session.frame().at < Time::ms(40_000) && !session.is_edited());
    session.compute_to_completion();
    assert_eq!(session.frame().at, Time::ms(40_000));
    session.apply(History::Undo);
    assert!(digest(&session) != before && !session.is_edited(), "the way back computes it again");
    session.compute_to_completion();
    assert_eq!((digest(&session), session.frame().at), (before, Time::ms(40_000)));
}

#[test]
fn a_value_proposed_by_hand_is_new() {
    let mut session = settled(short(), 0);
    let values = |session: &Session| -> Vec<String> {
        let hands = session.scenario().manual_actions.iter();
        hands
            .filter_map(|hand| match hand {
                ManualAction::Propose { op, .. } => op.value().map(|value| value.to_string()),
                ManualAction::Drop { .. }
                | ManualAction::Deliver { .. }
                | ManualAction::Hold { .. }
                | ManualAction::Delay { .. }
                | ManualAction::Duplicate { .. }
                | ManualAction::Timeout { .. }
                | ManualAction::PutOff { .. } => None,
            })
            .collect()
    };
    for step in 0..40 {
        edit(&mut session, ManualEdit::Write(NodeId(0), Key(0), None));
        if step == 4 {
            assert_eq!(values(&session), ["z", "x", "v", "t", "r"], "one client writes the others");
            edit(&mut session, ManualEdit::Remove(2));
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
fn a_changed_copy_displays_nothing_of_its_original_until_it_is_it_again() {
    let original = crate::scenario::find("raft/leader-crash").expect("a scenario of the gallery");
    let mut session = Session::new(original.clone(), None);
    let trace = digest(&session);
    edit(&mut session, Edit::Set(Parameter::Weight(NodeId(4)), 9));
    assert_eq!((&session.scenario().title, &session.scenario().story), (&original.title, &original.story));
    let copy = Rc::clone(session.first().scenario());
    assert!(
        copy.id.is_empty() && copy.title.en.is_empty() && copy.text.en.is_empty() && copy.claims.is_empty()
    );
    session.apply(History::Undo);
    assert_eq!((&**session.scenario(), session.is_edited()), (original, false));
    session.apply(History::Redo);
    assert!(session.is_edited() && session.first().scenario().title.en.is_empty());
    edit(&mut session, Edit::Set(Parameter::Weight(NodeId(4)), original.weights[4].into()));
    assert_eq!((&**session.scenario(), session.is_edited()), (original, false), "turned back by hand");
    session.compute_to_completion();
    edit(&mut session, TextEdit::Title(LocalizedText::new("Mine", "")));
    assert!(session.computing().is_none() && digest(&session) == trace, "words change no run");
    edit(&mut session, SetupEdit::Seed(9));
    assert_eq!(session.scenario().title.en, "Mine");
}

#[test]
fn a_message_that_a_document_has_as_a_number_is_touched_by_its_name_from_the_first_change_on() {
    let document = r#"{"version": 1, "protocol": "raft", "duration": 600, "network": {"delay": 10},
        "by_hand": [{"timeout": "S4", "timer": "Election", "at": 50}, {"duplicate": 2, "by": 3}, {"drop": 9, "at": 85}]}"#;
    let mut session = settled(from_json(document).expect("a document"), 0);
    let dropped = |session: &Session| {
        let trace = session.run().trace();
        let is_it =
            |record: &&Record| matches!(record.detail(), RecordDetail::Vanish { why: LossReason::Hand, .. });
        let lost = trace.records().iter().find(is_it);
        lost.and_then(|lost| trace.message(lost, session.run().spec())).expect("a dropped message")
    };
    let before = dropped(&session);
    // Without the duplicate, the ninth message is another one.
    edit(&mut session, ManualEdit::Remove(1));
    session.compute_to_completion();
    assert_eq!(dropped(&session), before);
    assert_eq!(session.scenario().manual_actions[1].message(), Some(before.into()));
    session.apply(History::Undo);
    assert_eq!(to_json(session.scenario()), to_json(&from_json(document).expect("a document")));
}

#[test]
fn only_what_is_allowed_is_changed() {
    let mut session = settled(short(), 100);
    session.allow(vec!["weights"]);
    let before = digest(&session);
    let locked = edit(&mut session, SetupEdit::Seed(7));
    assert_eq!((locked, digest(&session)), (Some("seed"), before));
    let locked = edit(&mut session, Edit::Set(Parameter::Weight(NodeId(0)), 9));
    assert_eq!((locked, session.scenario().weights[0]), (None, 9));
    assert!(session.may_change());
    session.allow(Vec::new());
    let locked = edit(&mut session, Edit::Set(Parameter::Weight(NodeId(0)), 1));
    assert_eq!((locked, session.scenario().weights[0]), (Some("weights"), 9));
    assert!(!session.may_change());
}

/// A quorum system that the version store can no longer have makes way for votes, so that the document stays valid.
#[test]
fn an_edit_never_leaves_quorums_that_cannot_decide() {
    let entry = catalogue::find("version-store").expect("a protocol");
    let mut session = Session::new(Scenario::plain(entry, 6), None);
    let wheel = Quorums::System(WellKnownSystem::Wheel { n: 6 });
    session.apply(SetupEdit::Quorums(Some(wheel.clone())));
    assert_eq!(session.scenario().quorums, Some(wheel), "with a copy on every node");
    session.apply(SetupEdit::Setting(COPIES, SettingValue::Number(5)));
    assert_eq!(session.scenario().quorums, None);
    assert!(from_json(&to_json(session.scenario())).is_ok());
}

#[test]
fn large_weights_can_be_set_beside_changes_and_a_written_rule() {
    let own =
        format!(r#""quorums": {{"elect": "S1*S2"}}, "changes": [{{"at": 5, "weights": {:?}}}]"#, [1; 101]);
    for fields in
        [format!(r#"{own}, "beside": "zab""#), format!(r#""beside": {{"protocol": "raft", {own}}}"#)]
    {
        let text = format!(r#"{{"version": 1, "protocol": "raft", "nodes": 101, "duration": 10, {fields}}}"#);
        for side in [Side::First, Side::Second] {
            let mut session = Session::new(from_json(&text).expect("a scenario"), None);
            session.apply(Playback::Look(side));
            edit(&mut session, Edit::Set(Parameter::Weight(NodeId(0)), 100));
            assert!(session.is_edited());
            assert_eq!(from_json(&to_json(session.scenario())).as_ref(), Ok(&**session.scenario()));
        }
    }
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
    edit(&mut session, SetupEdit::Setting(COPIES, SettingValue::Number(4)));
    let before = Rc::clone(session.scenario());
    for system in
        [Some(WellKnownSystem::Wheel { n: 6 }), Some(WellKnownSystem::Grid { rows: 2, columns: 3 }), None]
    {
        edit(&mut session, SetupEdit::Quorums(system.map(Quorums::System)));
    }
    assert_eq!(*session.scenario(), before);
}

#[test]
fn the_link_of_a_changed_copy_names_its_original() {
    let original = crate::scenario::find("raft/leader-crash").expect("a scenario of the gallery").clone();
    let mut session = Session::new(original.clone(), None);
    edit(&mut session, SetupEdit::Seed(77));
    let linked = with_variant_title(session.scenario(), &original);
    assert_eq!(
        [&linked.title.en, &linked.title.zh],
        ["The leader crashes mid-replication (variant)", "领导者在复制途中崩溃（变体）"]
    );
    let mut reloaded = Session::new(linked, None);
    reloaded.apply(Open::MadeFrom(Box::new(original)));
    assert_eq!(reloaded.scenario(), session.scenario());
}
