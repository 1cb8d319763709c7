//! Story steps that are placed at a time, at a message or at a change of weights.

use crate::support::session::Apply;
use quorate::ask::Run;
use quorate::model::{Lang, NodeId, Time};
use quorate::scenario::{InputError, Scenario, from_json, locate_story_steps, to_json};
use quorate::session::{Playback, Session, SetupEdit};
use quorate::sim::Frame;
use quorate::tell::{Narration, NarrationSubject};
use serde_json::{Value, json};

/// S1 starts an election at 20 ms and is cut off at 700 ms. Each message takes 10 ms.
fn story(field: &str, cues: &[Value]) -> Result<Scenario, InputError> {
    let story: Vec<Value> = cues.iter().map(|cue| json!({field: cue, "say": "Look."})).collect();
    let document = json!({"version": 1, "protocol": "raft", "nodes": 3, "duration": 800, "clients": [],
        "network": {"delay": 10}, "disk": 0, "by_hand": [{"timeout": "S1", "timer": "Election", "at": 20}],
        "changes": [{"at": 300, "weights": [2, 1, 1]}, {"at": 500, "weights": [1, 1, 1], "by": "hand"}],
        "faults": [{"partition": [["S1"]], "from": 700}], "story": story});
    from_json(&document.to_string())
}

#[test]
fn steps_are_placed_and_survive_saving() {
    let cues = [
        json!({"at": 5}),
        json!({"message": "RequestVote", "to": "S3"}),
        json!({"change": 1}),
        json!({"change": 2}),
        json!({"at": 800}),
    ];
    for (field, expected) in [
        ("when", [5_000, 25_000, 342_000, 500_000, 800_000]),
        ("before", [4_999, 19_999, 299_999, 499_999, 799_999]),
    ] {
        let scenario = story(field, &cues).expect("a scenario");
        let places = locate_story_steps(&scenario.story, scenario.start, &*Run::of(&scenario).cluster);
        assert_eq!(places.iter().flatten().map(|told| told.at.0).collect::<Vec<_>>(), expected);
        assert_eq!(from_json(&to_json(&scenario)).as_ref(), Ok(&scenario));
        let mut smaller = Session::new(scenario, None);
        smaller.apply(SetupEdit::Nodes(2));
        let unfit: Vec<usize> = smaller.scenario().story.iter().map(|step| step.unfit.len()).collect();
        assert_eq!(unfit, [0, 1, 0, 0, 0], "only the step about S3 is marked");
    }
}

#[test]
fn the_message_is_in_flight_even_if_it_is_a_lost_heartbeat() {
    let heartbeat = |after: u32| json!({"message": "Heartbeat", "to": "S3", "after": after});
    let scenario = story("when", &[heartbeat(0), heartbeat(0), heartbeat(700)]).expect("a scenario");
    let (mut run, mut frame) = (Run::of(&scenario).cluster, Frame::default());
    let mut numbers = Vec::new();
    for stop in Narration::of(&scenario, &scenario.story, true, &*run).steps() {
        run.seek(stop.moment(&*run));
        run.frame(&mut frame);
        let message = stop.anchor_message(&scenario, &frame).expect("a message in flight");
        assert_eq!(message.to, NodeId::at(2));
        numbers.push(message.nth);
    }
    assert!(numbers.len() == 3 && numbers.is_sorted_by(|one, other| one < other), "{numbers:?}");
}

#[test]
fn seeking_distinguishes_steps_with_no_event_between_them() {
    let scenario = story("when", &[3, 6, 9].map(|at| json!({"at": at}))).expect("a scenario");
    let mut session = super::parameters::told(&scenario);
    for (at, beat) in [(9, 2), (5, 0), (6, 1), (8, 1)] {
        session.apply(Playback::Seek(Time::ms(at)));
        assert_eq!(
            session.telling(Lang::En).expect("a step").stop.said,
            NarrationSubject::StoryStep(beat),
            "at {at} ms"
        );
    }
}

#[test]
fn a_step_that_cannot_be_placed_is_reported_with_its_reason() {
    for (cue, reason) in [
        (json!({"at": 900}), "the run ends at 800 ms"),
        (json!({"at": 50}), "the story is already at 100 ms"),
        (json!({"change": 3}), "`changes` has no such entry"),
        (json!({"message": "RequestVote", "from": "S1"}), "S1 sends RequestVote, but this never happens"),
    ] {
        let scenario = story("when", &[json!({"at": 100}), cue]).expect("a scenario");
        let why = scenario.story_warning(&*Run::of(&scenario).cluster).expect("a warning").en;
        assert!(why.starts_with("`story[1].when`") && why.contains(reason), "{why}");
    }
    let refusal = story("when", &[json!({"message": "Hello"})]).expect_err("no such message");
    assert_eq!(refusal.path, "story[0].when.message");
}
