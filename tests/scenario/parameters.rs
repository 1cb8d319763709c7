//! Setting weights, thresholds and times of faults in a session, and what is said about it.

use crate::support::session::Apply;
use quorate::model::{Lang, NodeId, Time};
use quorate::scenario::{Parameter, Scenario, View, find, from_json, from_link, to_link};
use quorate::session::{Command, Edit, History, Lesson, Playback, Session, SetupEdit, Side, VotesEdit};
use quorate::tell::Reader;

pub(super) const S1: Parameter = Parameter::Weight(NodeId(0));

/// A session in which the story is told.
pub(super) fn told(scenario: &Scenario) -> Session {
    let mut session = Session::new(scenario.clone(), None);
    session.apply(Playback::Read(Reader { answers: true, ..Reader::default() }));
    session.compute_to_completion();
    session
}

fn in_both() -> Session {
    told(find("raft/in-both").expect("a scenario"))
}

pub(super) fn set(session: &mut Session, parameter: Parameter, value: u64) {
    session.perform(Edit::Set(parameter, value).into()).expect("no refusal");
    session.compute_to_completion();
}

pub(super) fn headline(session: &Session) -> &str {
    &session.what_changed_for_headline().expect("an answer").headline.en
}

/// The headline, followed by its cost.
pub(super) fn reply(session: &Session) -> String {
    session.reply(Side::First, Lang::En).expect("a reply")
}

#[test]
fn a_majority_follows_the_weights_unless_the_thresholds_are_locked() {
    let mut session = in_both();
    set(&mut session, S1, 3);
    assert_eq!(session.scenario().thresholds, [4, 4]);
    assert_eq!(
        reply(&session),
        "The cluster tolerates 1 crash instead of 2. The gain: the smallest quorum has 2 nodes instead of 3."
    );
    session.apply(History::Undo);
    session.allow(vec!["weights"]);
    set(&mut session, S1, 3);
    assert_eq!(session.scenario().thresholds, [3, 3]);
    assert_eq!(reply(&session), "Quorums no longer overlap, so this configuration is unsafe.");
}

#[test]
fn no_weights_make_majorities_miss_each_other() {
    for scenario in
        super::first_stories().into_iter().filter(|scenario| scenario.find_disjoint_quorums().is_none())
    {
        let mut changed = scenario.clone();
        for (node, weight) in [(0, 9), (1, 0), (2, 4), (0, 2), (1, 200)] {
            let node = node % scenario.weights.len() as u8;
            changed = Parameter::Weight(NodeId(node)).with(&changed, weight).expect("a node");
            assert!(changed.find_disjoint_quorums().is_none(), "{} with {:?}", scenario.id, changed.weights);
        }
    }
}

#[test]
fn a_pinned_threshold_stays_also_where_it_is_a_majority_by_chance_and_in_a_link() {
    let mut session = in_both();
    set(&mut session, Parameter::Threshold(Some(0)), 4);
    set(&mut session, S1, 3);
    assert_eq!(session.scenario().thresholds, [4, 4]);
    let (linked, _) =
        from_link(&to_link(session.scenario(), None)).expect("a valid link").expect("a scenario");
    for mut session in [session, told(&linked)] {
        set(&mut session, S1, 5);
        assert_eq!(session.scenario().thresholds, [4, 5]);
        assert_eq!(
            session.what_changed_for_headline().map(|told| (told.comparison.is_alarming(), told.view)),
            Some((true, View::Quorums))
        );
        session.perform(VotesEdit::ResetThresholds.into()).expect("no refusal");
        set(&mut session, S1, 7);
        assert_eq!(session.scenario().thresholds, [6, 6]);
    }
}

#[test]
fn a_written_threshold_is_pinned_and_so_is_every_one_in_a_goal_or_where_only_weights_may_change() {
    let written = from_json(r#"{"version": 1, "protocol": "raft", "thresholds": {"commit": 3}}"#);
    let (mut in_goal, mut embedded) = (told(&crate::support::session::tour_with_goals()), in_both());
    in_goal.apply(Lesson::Try(9));
    embedded.allow(vec!["weights"]);
    for (mut session, thresholds) in
        [(told(&written.expect("a scenario")), [4, 3]), (in_goal, [3, 3]), (embedded, [3, 3])]
    {
        let foretold = S1.with(&session.scenario_for_sweep(), 3).expect("a node");
        set(&mut session, S1, 3);
        assert_eq!(session.scenario().thresholds, thresholds);
        assert_eq!(foretold, session.scenario().without_annotations());
    }
}

#[test]
fn the_second_protocol_follows_too_and_a_fork_alone() {
    let mut session = in_both();
    session.apply(SetupEdit::Beside(quorate::catalogue::find("multi-paxos")));
    set(&mut session, S1, 3);
    assert_eq!(session.scenario().swapped().expect("a second protocol").thresholds, [4, 4]);
    let mut session = in_both();
    session.apply(SetupEdit::Fork);
    session.apply(Playback::Look(Side::Second));
    set(&mut session, S1, 3);
    let fork = session.scenario().swapped().expect("a fork");
    assert_eq!((&session.scenario().thresholds[..], &fork.thresholds[..]), (&[3, 3][..], &[4, 4][..]));
}

#[test]
fn a_lowered_threshold_is_answered_with_what_broke_at_its_moment() {
    let mut session = in_both();
    set(&mut session, Parameter::Threshold(None), 2);
    assert_eq!(headline(&session), "3 acknowledged writes are lost (“a”, “b”, “c”).");
    assert_eq!(session.frame().at, session.run().violations()[0].at);
}

#[test]
fn a_moved_crash_is_told_until_the_run_moves_on_and_undo_returns_to_the_story() {
    let mut session = in_both();
    session.apply(Playback::Tell(2));
    let place = (session.frame().at, session.narration_step_index());
    set(&mut session, Parameter::Start(1), 314_000);
    assert_eq!(headline(&session), "Write “c” times out and needs a retry.");
    assert!((Time::ms(314)..Time::ms(500)).contains(&session.frame().at));
    session.apply(Playback::Tell(1));
    assert_eq!(session.what_changed_for_headline(), None);
    session.apply(History::Undo);
    session.compute_to_completion();
    assert_eq!((session.frame().at, session.narration_step_index()), place);
}

#[test]
fn the_playhead_of_the_workbench_stays() {
    let mut session = Session::new(find("raft/in-both").expect("a scenario").clone(), Some(Time::ms(900)));
    session.apply(Playback::Read(Reader { answers: false, ..Reader::default() }));
    set(&mut session, Parameter::Start(1), 314_000);
    assert_eq!(session.frame().at, Time::ms(900));
    let reply = session.reply(Side::First, Lang::En);
    let expected = "Write “c” times out and needs a retry.";
    assert_eq!(reply.as_deref(), Some(expected));
}

#[test]
fn every_value_leaves_a_scenario_that_can_be_read_and_undone() {
    let parameters =
        [Parameter::Fault(1), Parameter::Start(1), Parameter::End(1), S1, Parameter::Threshold(None)];
    for (parameter, value) in parameters.into_iter().flat_map(|own| [(own, 0), (own, u64::MAX)]) {
        let mut session = in_both();
        set(&mut session, parameter, value);
        let (linked, _) =
            from_link(&to_link(session.scenario(), None)).expect("a valid link").expect("a scenario");
        assert_eq!(linked, **session.scenario(), "{parameter:?} = {value}");
        assert!(!headline(&session).is_empty());
        session.apply(History::Undo);
        assert!(!session.is_edited());
    }
    for missing in [Parameter::Start(2), Parameter::Weight(NodeId(5)), Parameter::Threshold(Some(2))] {
        let mut session = in_both();
        set(&mut session, missing, 1);
        assert!(!session.is_edited());
    }
}

#[test]
fn a_released_pin_stays_released_at_the_opened_weights() {
    let document =
        r#"{"version": 1, "protocol": "raft", "nodes": 5, "thresholds": {"elect": 3, "commit": 3}}"#;
    let mut session = told(&from_json(document).expect("a scenario"));
    set(&mut session, S1, 3);
    session.perform(VotesEdit::ResetThresholds.into()).expect("no refusal");
    set(&mut session, S1, 1);
    set(&mut session, S1, 3);
    assert_eq!(session.scenario().thresholds, [4, 4]);
}

#[test]
fn each_side_of_a_fork_has_its_own_pins() {
    let mut session = told(&find("raft/in-both").expect("a scenario").forked());
    session.apply(Playback::Look(Side::Second));
    set(&mut session, Parameter::Threshold(None), 4);
    session.apply(Playback::Look(Side::First));
    set(&mut session, S1, 5);
    let scenario = session.scenario();
    assert_eq!(scenario.thresholds, [5, 5]);
    assert_eq!(scenario.beside.as_ref().expect("a fork").thresholds, [4, 4]);
}

#[test]
fn the_pins_of_a_fork_are_undone_and_linked_with_their_side() {
    let forked = find("raft/in-both").expect("a scenario").without_annotations().forked();
    let mut session = Session::new(forked.clone(), None);
    let pins = |scenario: &Scenario| {
        [scenario.is_threshold_pinned(0), scenario.swapped().expect("a fork").is_threshold_pinned(0)]
    };
    session.apply(Playback::Look(Side::Second));
    set(&mut session, Parameter::Threshold(None), 4);
    session.apply(Playback::Look(Side::First));
    set(&mut session, S1, 2);
    session.apply(Playback::Look(Side::Second));
    session.apply(History::Undo);
    assert_eq!(pins(session.scenario()), [false, false]);
    for (side, expected) in [(Side::Second, [false, true]), (Side::First, [true, false])] {
        let mut session = Session::new(forked.clone(), None);
        // Otherwise the mark's way back would lead to the scenario as it was opened.
        session.apply(SetupEdit::Seed(9));
        session.apply(Playback::Look(side));
        set(&mut session, Parameter::Threshold(None), 4);
        set(&mut session, Parameter::Threshold(None), 3);
        let (linked, _) = from_link(&to_link(session.scenario(), None)).expect("a link").expect("a scenario");
        assert_eq!([pins(session.scenario()), pins(&linked)], [expected; 2]);
    }
}

#[test]
fn a_swipe_that_reaches_a_goal_is_played_first() {
    let swiped = || {
        let mut session = told(&crate::support::session::tour_with_goals());
        session.apply(Playback::SeekPast(Time::ms(800)));
        session.apply(Lesson::Try(8));
        for edit in session.edits_to_partition([NodeId(1), NodeId(2)].into_iter().collect()) {
            session.apply(Command::edit(edit, Some(1)));
        }
        assert!(session.is_playing_to_goal() && session.frame().at < Time::ms(810));
        session
    };
    let (mut watched, mut frames) = (swiped(), 0);
    while watched.is_playing_to_goal() {
        watched.tick(20.0, || true);
        frames += 1;
    }
    assert!((190..220).contains(&frames), "{frames}");
    let mut skipped = swiped();
    skipped.apply(Playback::Tell(1));
    for session in [&watched, &skipped] {
        assert!(!session.playback().playing && session.trial().is_some_and(|(_, trial)| trial.is_reached()));
        assert!(session.frame().at > Time::ms(1_350) && session.frame().at == watched.frame().at);
    }
    let mut sought = swiped();
    sought.apply(Playback::Seek(Time::ms(2_000)));
    sought.tick(20.0, || true);
    assert_eq!(sought.frame().at, Time::ms(2_000));
    let mut undone = swiped();
    undone.apply(History::Undo);
    assert!(!undone.playback().playing && undone.trial().is_some_and(|(_, trial)| !trial.is_reached()));
}

#[test]
fn every_first_story_ends_with_a_goal_for_the_votes_or_a_fault() {
    // Raft's leads to the levels instead.
    for scenario in super::first_stories().into_iter().filter(|own| own.next != "levels/1") {
        let (beat, goal) = scenario.goals().last().expect("a goal");
        // Without quorums, the deciding setting stands in the place of the votes, and a lossy network puts it to the test.
        let has_setting = scenario.thresholds.is_empty() && scenario.entry.deciding.is_some();
        let is_control = |field| {
            ["weights", "thresholds", "faults"].contains(&field)
                || has_setting && ["settings", "network"].contains(&field)
        };
        assert!(
            beat + 1 == scenario.story.len() && goal.solution.fields().all(is_control),
            "{}",
            scenario.id
        );
        let deciding = scenario.entry.deciding;
        assert!(deciding.is_none_or(|id| scenario.spec().settings.iter().any(|setting| setting.id == id)));
    }
}

#[test]
fn steps_of_the_same_votes_are_compared_with_the_run_before_the_first() {
    for id in ["caspaxos/without-a-log", "replicated-commit/coordinator-crash", "raft/in-both"] {
        let scenario = find(id).expect("a scenario");
        let (mut stepped, mut at_once) = (told(scenario), told(scenario));
        set(&mut stepped, S1, 2);
        set(&mut stepped, S1, 3);
        set(&mut at_once, S1, 3);
        assert_eq!(stepped.what_changed(), at_once.what_changed(), "{id}");
    }
}

#[test]
fn a_moved_fault_is_shown_while_the_request_that_it_meets_is_the_latest() {
    let mut session = in_both();
    set(&mut session, Parameter::Start(1), 211_000);
    let [_, edited] = super::answers::time_bars(&session);
    assert!(edited.contains("timeout"), "{edited}");
    assert!((Time::ms(211)..Time::ms(300)).contains(&session.frame().at));
    let mut session = told(find("two-phase-commit/both-or-neither").expect("a scenario"));
    set(&mut session, Parameter::Start(0), 335_000);

    assert_eq!(headline(&session), "Transactions no longer abort.");
    assert_eq!(super::causes::bars(&session)[1].period.1, session.frame().at);
}

#[test]
fn a_step_back_to_the_original_leaves_nothing_to_compare() {
    let mut session = told(find("raft/two-leaders").expect("a scenario"));
    set(&mut session, Parameter::Threshold(Some(0)), 5);
    assert!(headline(&session).starts_with("No write is lost in this run"), "{}", headline(&session));
    set(&mut session, Parameter::Threshold(Some(0)), 4);
    assert_eq!(session.what_changed(), None);
}
