//! Every intent in a recording, in a goal and with undo.

use super::*;
use crate::scenario::Parameter;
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

/// An intent of each kind that changes the lesson.
fn samples() -> Vec<Intent> {
    let cluster = survive::Cluster::new(survive::System::Etcd, ["a", "b", "c"].map(Member::new).to_vec());
    let hand = lesson("seed").manual_actions[0];
    vec![
        Intent::Act(Action::Edit(Edit::Crash(NodeId(1)), None)),
        Intent::Rename(NodeId(0), "ams".into()),
        Intent::Arrange(TopologyEdit::Put(NodeSet::only(NodeId(0)), "Paris".into())),
        Intent::StopCleanly(NodeId(2)),
        Intent::Fail(crate::sim::FaultKind::Crash {
            node: NodeId(2),
            amnesia: false,
            shutdown: crate::sim::Shutdown::PowerLoss,
        }),
        Intent::SetCluster(Box::new(cluster)),
        Intent::SetScript("export function start(node) {}".into()),
        Intent::MoveIntervention { place: 0, hand, by: 10_000, is_step: false, gesture: 1 },
        Intent::Set { parameter: Parameter::Start(0), value: 250_000, gesture: None },
        Intent::Unpin,
        Intent::EditStartingState(crate::session::StateEditorAction::SetLogEntry(
            NodeId(0),
            0,
            crate::model::Term(1),
        )),
        Intent::Live(LiveIntent::ApplyEdits(vec![Edit::Crash(NodeId(1))])),
    ]
}

/// What an intent does where changes are restricted.
enum Restricted {
    /// It is refused.
    Refused,
    /// It is refused, except in a goal that allows this field.
    Needs(&'static str),
    /// It opens another scenario, which is always possible.
    Opens,
}

/// A new intent needs an arm here, and one of the [`samples`].
const fn restricted(intent: &Intent) -> Restricted {
    match intent {
        Intent::Act(_) | Intent::Live(_) | Intent::StopCleanly(_) | Intent::Fail(..) | Intent::Set { .. } => {
            Restricted::Needs("faults")
        }
        // It needs an earlier edit, so `tests/scenario/what_changed.rs` has its cases.
        Intent::Revert(_) => Restricted::Refused,
        Intent::SeekToLastStoryStep => panic!("it only moves the playhead"),
        Intent::EditStartingState(_) => Restricted::Needs("logs"),
        Intent::Unpin => Restricted::Needs("thresholds"),
        Intent::MoveIntervention { .. } => Restricted::Needs("by_hand"),
        Intent::Rename(..) | Intent::Arrange(_) | Intent::SetScript(_) => Restricted::Refused,
        Intent::SetCluster(_) => Restricted::Opens,
    }
}

/// Whether an intent changes the scenario. Undo and redo must then work; otherwise the session must say what is fixed.
fn changes(session: &mut Session, intent: &Intent) -> bool {
    let state = |session: &mut Session| {
        session.compute_to_completion();
        (Rc::clone(session.scenario()), digest(session))
    };
    let before = state(session);
    session.perform(intent.clone()).expect("a valid intent");
    let after = state(session);
    let is_changed = after != before;
    assert_eq!(session.take_rejected_field().is_none(), is_changed, "{intent:?}");
    assert_eq!(session.can_undo_redo(), (is_changed, false), "{intent:?}");
    if is_changed {
        for (action, expected) in [(Action::Undo, before), (Action::Redo, after)] {
            session.apply(action);
            assert!(state(session) == expected, "{intent:?}");
        }
    }
    is_changed
}

#[test]
fn every_intent_keeps_to_a_recording_and_a_goal_and_can_be_undone() {
    let recording = br#"{"recording": 1, "system": "Toy", "nodes": ["a", "b", "c"]}"#;
    let recording = crate::history::recording::read(recording).expect("a recording");
    for intent in &samples() {
        assert!(changes(&mut settled(lesson("seed"), 100), intent), "{intent:?}");

        let opens = matches!(restricted(intent), Restricted::Opens);
        assert_eq!(changes(&mut settled(recording.clone(), 0), intent), opens, "{intent:?} in a recording");

        for field in ["seed", "faults", "by_hand", "thresholds"] {
            let mut session = settled(lesson(field), 100);
            session.apply(Action::Try(0));
            assert_eq!(session.goal(), Some(0));
            let may = opens || matches!(restricted(intent), Restricted::Needs(own) if own == field);
            assert_eq!(changes(&mut session, intent), may, "{intent:?} in a goal for `{field}`");
            assert_eq!(session.goal().is_none(), opens, "{intent:?} in a goal for `{field}`");
        }
    }
}

#[test]
fn a_clean_stop_is_selected_unless_it_is_refused() {
    let mut session = settled(short(), 100);
    session.stop_cleanly(NodeId(1));
    assert_eq!(session.selection(), Selection::Fault(0));
    session.apply(Action::Select(Selection::Nothing));
    session.allow(Vec::new());
    session.stop_cleanly(NodeId(2));
    assert_eq!((session.selection(), session.scenario().faults.len()), (Selection::Nothing, 1));
}
