//! Every kind of edit in a recording, in a goal and with undo.

use super::*;
use crate::model::Term;
use crate::scenario::NetworkCondition;
use crate::sim::Shutdown;
use crate::survive::{self, Member};
use serde_json::json;

/// A lesson with a threshold, a fault and an intervention, and a goal for which the reader may change the given field.
fn lesson(field: &str) -> Scenario {
    let solutions =
        json!({"seed": 9, "faults": [{"crash": "S1", "from": 0}], "by_hand": [], "thresholds": {}});
    let document = json!({"version": 1, "protocol": "raft", "nodes": 3, "duration": 400,
        "thresholds": {"commit": 3}, "faults": [{"pause": "S2", "from": 300}],
        "by_hand": [{"timeout": "S1", "timer": "Election", "at": 20}],
        "story": [{"say": "Change it.", "goal": ["clean"], "solution": {field: solutions[field]}}]});
    from_json(&document.to_string()).expect("a lesson")
}

fn clean_shutdown(node: NodeId) -> FaultEdit {
    FaultEdit::permanent(FaultKind::Crash { node, amnesia: false, shutdown: Shutdown::Clean })
}

/// A command of each kind that changes the lesson's run.
fn samples() -> Vec<Command> {
    let cluster = survive::Cluster::new(survive::System::Etcd, ["a", "b", "c"].map(Member::new).to_vec());
    let hand = lesson("seed").manual_actions[0];
    let power_loss = FaultKind::Crash { node: NodeId(2), amnesia: false, shutdown: Shutdown::PowerLoss };
    vec![
        FaultEdit::crash(NodeId(1)).into(),
        Edit::Rename(NodeId(0), "ams".into()).into(),
        TopologyEdit::Put(NodeSet::only(NodeId(0)), "Paris".into()).into(),
        clean_shutdown(NodeId(2)).into(),
        FaultEdit::permanent(power_loss).into(),
        Open::Cluster(Box::new(cluster)).into(),
        Edit::Script("export function start(node) {}".into()).into(),
        Command::edit(ManualEdit::Move { place: 0, hand, by: 10_000, is_step: false }, Some(1)),
        Edit::Set(Parameter::Start(0), 250_000).into(),
        VotesEdit::ResetThresholds.into(),
        StateEdit::SetLogEntry(NodeId(0), 0, Term(1)).into(),
        Edit::Faults(vec![FaultEdit::crash(NodeId(1)), FaultEdit::crash(NodeId(2))]).into(),
        Edit::Condition(NetworkCondition::Loss, 10).into(),
        SetupEdit::Seed(5).into(),
    ]
}

/// What a command does where changes are restricted.
enum Restricted {
    Refused,
    /// It is refused, except in a goal that allows this field.
    Needs(&'static str),
    /// It opens another scenario, which is always possible.
    Opens,
}

/// A new kind of edit needs an arm here, and one of the [`samples`].
const fn restricted(command: &Command) -> Restricted {
    let Command::Edit { edit, .. } = command else { return Restricted::Opens };
    match edit {
        Edit::Fault(_) | Edit::Faults(_) | Edit::Condition(..) | Edit::Set(..) | Edit::Adjust(..) => {
            Restricted::Needs("faults")
        }
        Edit::State(_) => Restricted::Needs("logs"),
        Edit::Votes(_) => Restricted::Needs("thresholds"),
        Edit::Manual(_) => Restricted::Needs("by_hand"),
        Edit::Setup(_) => Restricted::Needs("seed"),
        Edit::Rename(..) | Edit::Topology(_) | Edit::Script(_) => Restricted::Refused,
        Edit::Timing(_) => panic!("it needs a live run"),
        Edit::Text(_) => panic!("it leaves the goal and does not change the run"),
    }
}

/// Whether a command changes the scenario. Undo and redo must then work; otherwise the session must say what is fixed.
fn changes(session: &mut Session, command: &Command) -> bool {
    let state = |session: &mut Session| {
        session.compute_to_completion();
        (Rc::clone(session.scenario()), digest(session))
    };
    let before = state(session);
    let result = session.perform(command.clone());
    let after = state(session);
    let is_changed = after != before;
    let is_locked = matches!(result, Err(Rejected::Locked(_)));
    assert_eq!((result.is_ok(), is_locked), (is_changed, !is_changed), "{command:?}: {result:?}");
    assert_eq!(session.can_undo_redo(), (is_changed, false), "{command:?}");
    if is_changed {
        for (action, expected) in [(History::Undo, before), (History::Redo, after)] {
            session.apply(action);
            assert!(state(session) == expected, "{command:?}");
        }
    }
    is_changed
}

#[test]
fn every_command_keeps_to_a_recording_and_a_goal_and_can_be_undone() {
    let recording = br#"{"recording": 1, "system": "Toy", "nodes": ["a", "b", "c"]}"#;
    let recording = crate::history::recording::read(recording).expect("a recording");
    for command in &samples() {
        assert!(changes(&mut settled(lesson("seed"), 100), command), "{command:?}");

        let opens = matches!(restricted(command), Restricted::Opens);
        assert_eq!(changes(&mut settled(recording.clone(), 0), command), opens, "{command:?} in a recording");

        for field in ["seed", "faults", "by_hand", "thresholds"] {
            let mut session = settled(lesson(field), 100);
            session.apply(Lesson::Try(0));
            assert_eq!(session.goal(), Some(0));
            let may = opens || matches!(restricted(command), Restricted::Needs(own) if own == field);
            assert_eq!(changes(&mut session, command), may, "{command:?} in a goal for `{field}`");
            assert_eq!(session.goal().is_none(), opens, "{command:?} in a goal for `{field}`");
        }
    }
}

#[test]
fn a_clean_stop_is_selected_unless_it_is_refused() {
    let mut session = settled(short(), 100);
    session.apply(clean_shutdown(NodeId(1)));
    assert_eq!(session.selection(), Selection::Fault(0));
    session.apply(Playback::Select(Selection::Nothing));
    session.allow(Vec::new());
    session.apply(clean_shutdown(NodeId(2)));
    assert_eq!((session.selection(), session.scenario().faults.len()), (Selection::Nothing, 1));
}
