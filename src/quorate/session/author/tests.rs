use super::StoryStepKind;
use crate::model::{Lang, NodeId, Time};
use crate::scenario::{
    Claim, EventPattern, OccurrenceIndex, Parameter, ReaderTask, Scenario, Solution, StoryProblem, StoryStep,
    find, from_json, replay, to_json,
};
use crate::session::tests::{digest, edit};
use crate::session::{Edit, FaultEdit, History, Lesson, Open, Playback, Session, SetupEdit, Side, TextEdit};
use crate::tell::Reader;

/// The scenario that the page opens with, without its story.
fn session() -> Session {
    let scenario = find("raft/leader-crash").expect("a scenario").clone();
    let next = String::new();
    let mut session = Session::new(Scenario { story: Vec::new(), next, ..scenario }, None);
    session.compute_to_completion();
    // The workbench has a reader who cannot answer questions.
    session.apply(Playback::Read(Reader { answers: false, ..Reader::default() }));
    session
}

fn add(session: &mut Session, step: StoryStepKind, at: u64) -> usize {
    session.apply(Playback::Seek(Time::ms(at)));
    let (place, story_step) = session.new_step(step, Lang::En);
    let mut story = session.scenario().story.clone();
    story.insert(place, story_step);
    edit(session, TextEdit::Story(story));
    place
}

/// The claims that the editor of a goal offers at a moment.
fn open_claims(session: &Session, from: u64) -> Vec<Claim> {
    let (scenario, run) = (session.scenario(), session.first().run());
    scenario.open_claims(&OccurrenceIndex::of(&scenario.goal_claims(Time(0)), run), run, Time::ms(from))
}

/// Adds a claim to a goal: no node comes to lead from the time `from` on.
fn ask(session: &mut Session, goal: usize, from: u64) {
    let claims = open_claims(session, from);
    let never = |claim: &&Claim| {
        matches!(claim.what, EventPattern::Role { node: None, .. })
            && (claim.from, claim.at_most) == (Time::ms(from), Some(0))
    };
    let claim = *claims.iter().find(never).expect("somebody leads");
    let mut story = session.scenario().story.clone();
    let ReaderTask::Reach(asked) = &mut story[goal].task else { panic!("a goal") };
    asked.claims.push(claim);
    edit(session, TextEdit::Story(story));
}

fn troubles(session: &Session) -> Vec<(Option<usize>, StoryProblem)> {
    let mut review = session.review().expect("a run that is whole");
    std::iter::repeat_with(|| review(session)).flatten().next().expect("a result")
}

#[test]
fn a_new_step_is_whole_and_stands_where_its_moment_is() {
    let mut session = session();
    assert_eq!(
        [add(&mut session, StoryStepKind::Say, 0), add(&mut session, StoryStepKind::Say, 0)],
        [0, 1],
        "in turn"
    );
    edit(&mut session, TextEdit::Story(Vec::new()));
    let places = [
        add(&mut session, StoryStepKind::Say, 1_252),
        add(&mut session, StoryStepKind::Reach, 1_010),
        add(&mut session, StoryStepKind::Say, 0),
        add(&mut session, StoryStepKind::Ask, 1_000),
        add(&mut session, StoryStepKind::Say, 1_900),
    ];
    assert_eq!(places, [0, 1, 0, 1, 3], "a goal comes last");
    let scenario = session.scenario();
    let said: Vec<&str> = scenario.story.iter().map(|story_step| story_step.say.en.as_str()).collect();
    assert_eq!((said[0], said[1], said[4]), ("Look here.", "What happens next?", "Your turn."));
    assert!(said[2].starts_with("S"), "what the narrator says: {said:?}");
    let ReaderTask::Answer(question) = &scenario.story[1].task else { panic!("a question") };
    assert!(question.right().en.contains("S1"), "what comes next: {question:?}");
    assert_eq!(from_json(&to_json(scenario)).as_ref(), Ok(&**scenario), "it can be shared as it is");
    let told = session.moments_of(&scenario.story);
    assert!(told.iter().all(Option::is_some), "{told:?}");
    assert_eq!(troubles(&session), [(Some(4), StoryProblem::Open)], "nobody has chosen what it asks for");
    ask(&mut session, 4, 1_010);
    assert_eq!(troubles(&session), [(Some(4), StoryProblem::Unsolved)], "nobody has shown how yet");
}

#[test]
fn what_is_changed_while_recording_is_the_solution() {
    let mut session = session();
    let goal = add(&mut session, StoryStepKind::Reach, 1_010);
    session.apply(Lesson::Record(goal));
    assert!(session.recording().is_none(), "nobody can show how nothing is reached");
    ask(&mut session, goal, 1_010);
    let (lesson, before) = (session.scenario().clone(), digest(&session));
    let reached = |session: &Session| {
        session.recording().and_then(|(_, trial)| trial).map(super::GoalProgress::is_reached)
    };
    session.apply(Lesson::Record(goal));
    assert_eq!((reached(&session), session.trial(), session.goal()), (Some(false), None, None));
    assert_eq!(session.can_undo_redo(), (false, false), "the way back is its own");
    // The seed decides which timer runs out first, so it may be changed; the protocol may not.
    let other = &crate::catalogue::PROTOCOLS[1];
    let locked = edit(&mut session, SetupEdit::Protocol(other));
    assert_eq!(locked, Some("protocol"));
    let ReaderTask::Reach(asked) = &lesson.story[goal].task else { panic!("a goal") };
    let claims = asked.claims.clone();
    for seed in 0..200 {
        if reached(&session) == Some(true) {
            break;
        }
        edit(&mut session, SetupEdit::Seed(seed));
        edit(&mut session, Edit::Set(Parameter::Weight(NodeId(4)), seed % 7));
        session.compute_to_completion();
    }
    assert_eq!(reached(&session), Some(true), "{claims:?}");
    session.apply(Lesson::KeepSolution(true));
    assert!(session.recording().is_none() && digest(&session) == before, "the lesson's run is what it was");
    assert_eq!(troubles(&session), []);
    let kept = replay(session.scenario());
    assert!(kept.iter().all(|kept| kept.ok), "and `verify` agrees: {kept:#?}");
    session.apply(History::Undo);
    assert_eq!(session.scenario(), &lesson, "one step back, not one for everything that was tried");
    assert_eq!(troubles(&session), [(Some(goal), StoryProblem::Unsolved)]);
}

#[test]
fn a_recording_that_is_dropped_leaves_nothing() {
    let mut session = session();
    let goal = add(&mut session, StoryStepKind::Reach, 1_010);
    ask(&mut session, goal, 1_010);
    let (lesson, undo) = (session.scenario().clone(), session.can_undo_redo());
    let left: [fn(&mut Session); 3] = [
        |session| session.apply(Lesson::KeepSolution(false)),
        |session| session.apply(Lesson::LeaveGoal),
        |session| session.apply(Lesson::Retell),
    ];
    for leave in left {
        session.apply(Lesson::Record(goal));
        edit(&mut session, Edit::Set(Parameter::Weight(NodeId(0)), 0));
        assert_ne!(session.scenario(), &lesson);
        leave(&mut session);
        assert_eq!((session.scenario(), session.can_undo_redo()), (&lesson, undo));
        assert!(session.recording().is_none());
    }
}

#[test]
fn who_opens_another_scenario_while_recording_finds_the_attempt_again() {
    let mut session = session();
    let goal = add(&mut session, StoryStepKind::Reach, 1_010);
    ask(&mut session, goal, 1_010);
    let (lesson, undo) = (session.scenario().clone(), session.can_undo_redo());
    session.apply(Lesson::Record(goal));
    edit(&mut session, Edit::Set(Parameter::Weight(NodeId(0)), 0));
    let tried = session.scenario().clone();
    let other = find("raft/cap").expect("a scenario");
    session.apply(Open::Scenario(Box::new(other.clone()), None));
    assert_eq!((session.recording_goal_index(), &**session.scenario()), (None, other));
    session.apply(History::Undo);
    session.compute_to_completion();
    assert_eq!((session.recording_goal_index(), session.scenario()), (Some(goal), &tried));
    session.apply(History::Undo);
    assert_eq!(
        (session.recording_goal_index(), session.scenario()),
        (Some(goal), &lesson),
        "its own way back"
    );
    session.apply(Lesson::KeepSolution(false));
    assert_eq!((session.scenario(), session.can_undo_redo().0), (&lesson, undo.0));
    session.apply(History::Redo);
    assert_eq!(&**session.scenario(), other);
}

#[test]
fn a_goal_that_is_still_written_is_kept_and_not_told() {
    let mut session = session();
    add(&mut session, StoryStepKind::Say, 0);
    let goal = add(&mut session, StoryStepKind::Reach, 1_010);
    let lesson = session.scenario().clone();
    assert_eq!(from_json(&to_json(&lesson)).as_ref(), Ok(&*lesson), "a link and a reload keep it");
    let broken: Vec<String> =
        replay(&lesson).into_iter().filter(|kept| !kept.ok).map(|kept| kept.reason.en).collect();
    assert_eq!(broken, ["it has no condition yet"]);
    let mut pupil = Session::new((*lesson).clone(), None);
    pupil.compute_to_completion();
    pupil.apply(Playback::Read(Reader::default()));
    let stops = |session: &Session| session.telling(Lang::En).expect("a sentence").stops;
    assert_eq!((stops(&pupil), lesson.goals().count()), (1, 0));
    pupil.apply(Playback::Tell(1));
    assert_eq!(pupil.goal(), None);
    ask(&mut session, goal, 1_010);
    session.apply(Playback::Read(Reader::default()));
    assert_eq!((stops(&session), session.scenario().goals().count()), (2, 1));
}

#[test]
fn a_step_can_be_told_at_another_moment() {
    let mut session = session();
    for at in [0, 1_000, 1_900] {
        add(&mut session, StoryStepKind::Say, at);
    }
    let first = session.scenario().story[0].clone();
    session.apply(Playback::Seek(Time::ms(1_252)));
    let (place, story) = session.story_with_step_at_playhead(0).expect("a step");
    assert_eq!((place, &story[place].say), (1, &first.say));
    edit(&mut session, TextEdit::Story(story));
    let told = session.moments_of(&session.scenario().story);
    let at: Vec<Time> = told.into_iter().map(|told| told.expect("told").at).collect();
    assert!(at[0] <= Time::ms(1_000) && at[0] < at[1] && at[1] <= Time::ms(1_252) && at[1] < at[2], "{at:?}");
    assert_eq!(troubles(&session), []);
}

#[test]
fn a_lesson_is_told_afresh_and_leads_on() {
    let mut session = session();
    add(&mut session, StoryStepKind::Say, 0);
    add(&mut session, StoryStepKind::Ask, 1_000);
    session.apply(Playback::Read(Reader::default()));
    session.apply(Lesson::Retell);
    session.apply(Playback::Tell(1));
    session.apply(Lesson::Answer(0));
    session.apply(Lesson::Retell);
    session.apply(Playback::Tell(1));
    let asked = session.telling(Lang::En).expect("a question");
    assert!(asked.ask.is_some() && asked.answer.is_none());
    edit(&mut session, TextEdit::Next("raft/cap".into()));
    assert_eq!(session.scenario().leads_to().as_ref(), find("raft/cap"));
    edit(&mut session, TextEdit::Next("raft/nowhere".into()));
    assert_eq!(troubles(&session), [(None, StoryProblem::Nowhere)]);
}

#[test]
fn an_author_changes_the_run_and_keeps_the_words() {
    let scenario = find("raft/leader-crash").expect("a scenario").clone();
    let mut session = Session::new(scenario.clone(), None);
    session.apply(Lesson::Write(true));
    edit(&mut session, FaultEdit::Remove(0));
    session.compute_to_completion();
    assert_eq!((&session.scenario().story, &session.scenario().title), (&scenario.story, &scenario.title));
    assert!(troubles(&session).contains(&(Some(5), StoryProblem::Never)), "{:?}", troubles(&session));
    edit(&mut session, FaultEdit::Add(scenario.faults[0].clone()));
    assert!(!session.is_edited(), "changed back, it is what was opened");
    session.apply(Lesson::Write(false));
    edit(&mut session, FaultEdit::Remove(0));
    assert!(
        session.first().scenario().story.is_empty(),
        "who only tries something does not speak for the author"
    );
}

/// The goal at this step of the open scenario's story.
fn goal_of(session: &Session, place: usize) -> &crate::scenario::Goal {
    session.scenario().goals().find(|(story_step, _)| *story_step == place).expect("a goal").1
}

#[test]
fn a_recording_outlives_a_look_around_and_a_reload() {
    let mut session = session();
    let goal = add(&mut session, StoryStepKind::Reach, 1_010);
    ask(&mut session, goal, 1_010);
    let story = session.scenario().story.clone();
    let wider = goal_of(&session, goal).solution.clone().allowing("faults", true, session.scenario());
    edit(&mut session, TextEdit::Story(with_solution(story, goal, wider)));
    let lesson = session.scenario().clone();
    session.apply(Lesson::Record(goal));
    edit(&mut session, SetupEdit::Seed(77));
    let tried = session.scenario().clone();
    for by in [-1, 1] {
        session.apply(Playback::Tell(by));
        assert_eq!(
            (session.recording_goal_index(), session.scenario()),
            (Some(goal), &tried),
            "only the moment is another"
        );
    }
    // After a reload, the page opens the scenario that the address contains.
    let mut again = Session::new((*tried).clone(), None);
    again.apply(Open::MadeFrom(Box::new((**session.origin()).clone())));
    again.apply(Lesson::RecordOn(goal));
    for session in [&mut session, &mut again] {
        session.compute_to_completion();
        assert_eq!(session.recording_goal_index(), Some(goal));
        session.apply(Lesson::KeepSolution(true));
        let fields: Vec<&str> = goal_of(session, goal).solution.fields().collect();
        assert_eq!(fields, ["faults", "seed", "weights"], "what viewers could change they still can");
        assert_eq!(
            (session.scenario().story.len(), session.scenario().seed),
            (lesson.story.len(), lesson.seed)
        );
    }
    let mut other = Session::new((*tried).clone(), None);
    other.apply(Lesson::RecordOn(goal));
    assert_eq!(other.recording_goal_index(), None, "without its lesson there is no goal");
}

#[test]
fn a_new_goal_allows_only_what_its_solution_touches() {
    let mut session = session();
    let goal = add(&mut session, StoryStepKind::Reach, 1_010);
    ask(&mut session, goal, 1_010);
    for (change, field) in
        [(SetupEdit::Seed(77).into(), "seed"), (Edit::Set(Parameter::Weight(NodeId(4)), 7), "weights")]
    {
        session.apply(Lesson::Record(goal));
        edit(&mut session, change);
        session.apply(Lesson::KeepSolution(true));
        session.compute_to_completion();
        assert_eq!(goal_of(&session, goal).solution.fields().collect::<Vec<_>>(), [field]);
    }
}

fn with_solution(mut story: Vec<StoryStep>, place: usize, solution: Solution) -> Vec<StoryStep> {
    if let ReaderTask::Reach(goal) = &mut story[place].task {
        goal.solution = solution;
    }
    story
}

#[test]
fn a_goal_is_about_the_first_protocol_whichever_is_looked_at() {
    let mut session = session();
    let abd = crate::catalogue::PROTOCOLS.iter().find(|entry| entry.spec.id == "abd").expect("a protocol");
    edit(&mut session, SetupEdit::Beside(Some(abd)));
    session.compute_to_completion();
    let open = |session: &Session| open_claims(session, 1_010);
    let claims = open(&session);
    session.apply(Playback::Look(Side::Second));
    assert_eq!(open(&session), claims);
    assert!(claims.iter().any(|claim| claim.text(session.scenario().spec()).en.contains("“leader”")));
    for claim in claims {
        assert!(
            !claim.text(session.run().spec()).en.is_empty(),
            "ABD has no leader, but there is a sentence"
        );
    }
}
