use crate::model::{Lang, NodeId, Time};
use crate::scenario::Parameter;
use crate::session::Side;
use crate::session::tests::{digest, edit, slowly};
use crate::session::{Command, Edit, History, Lesson, Playback, QuestionResponse, Session, SetupEdit};
use crate::tell::Reader;

/// Plays a run as the page does, at 60 frames a second, and answers questions at once. Returns each sentence
/// with the ms for which it stayed and the time at which it came.
fn watched(session: &mut Session) -> Vec<(String, f64, Time)> {
    const FRAME_MS: f64 = 1_000.0 / 60.0;
    let mut said: Vec<(String, f64, Time)> = Vec::new();
    session.apply(Playback::Play);
    while session.playback().playing {
        session.tick(FRAME_MS, || true);
        let telling = session.telling(Lang::En).expect("something is told");
        let asks = telling.ask.is_some() && telling.answer.is_none();
        if asks {
            session.apply(Lesson::Answer(0));
        }
        // A question stays until it is answered.
        let passed = if asks { f64::INFINITY } else { FRAME_MS };
        match said.last_mut().filter(|(text, ..)| *text == telling.caption.text) {
            Some((_, ms, _)) => *ms += passed,
            None => said.push((telling.caption.text, passed, session.frame().at)),
        }
    }
    said
}

#[test]
fn the_first_minute_comes_to_its_crash_and_every_sentence_can_be_read() {
    let scenario = crate::scenario::find("raft/in-both").expect("a scenario").clone();
    let crash = scenario.faults[0].from;
    let mut session = Session::new(scenario, None);
    let said = watched(&mut session);
    let mut again = Session::new((**session.origin()).clone(), None);
    again.apply(Playback::Play);
    let mut until_crash = 0.0;
    while again.frame().at < crash {
        again.tick(10.0, || true);
        // The time that a reader thinks about the question is not counted.
        again.apply(Lesson::Answer(0));
        until_crash += 10.0;
    }
    assert!(until_crash < 30_000.0, "{until_crash} ms: {said:#?}");
    // The first sentence is read before playing begins, and the last one waits for the reader.
    for (text, ms, _) in &said[1..said.len() - 1] {
        assert!(*ms >= crate::tell::reading_ms(text), "{ms} ms: {text}");
    }
    assert_eq!(session.origin().leads_to().and_then(|next| next.level_index()), Some(0));
}

#[test]
fn a_goal_is_reached_by_what_it_allows_and_by_nothing_else() {
    let scenario = crate::scenario::find("raft/leader-crash").expect("a scenario").clone();
    let mut session = Session::new(scenario, None);
    watched(&mut session);
    let locked = edit(&mut session, SetupEdit::Seed(4));
    assert_eq!(locked, Some("seed"));
    assert!(!session.is_edited(), "what the goal does not allow stays");
    let locked = edit(&mut session, Edit::Set(Parameter::Weight(NodeId(1)), 1));
    assert!(locked.is_none() && session.trial().expect("a goal").1.is_reached());
    // The original run is simulated again over the next frames.
    while session.has_work() {
        session.tick(0.0, || true);
    }
    let reply = session.reply(Side::First, Lang::En).expect("an answer");
    assert_eq!(reply, "The outage lasts 628 ms instead of 240 ms.");
    session.apply(Playback::Tell(1));
    let (_, trial) = session.trial().expect("the next goal");
    assert!(!session.is_edited() && trial.number == (1, 2) && !trial.is_reached());
    session.apply(Lesson::Solve);
    let shown = |session: &Session| session.trial().map(|(_, trial)| (trial.is_reached(), trial.is_shown));
    assert_eq!(shown(&session), Some((true, true)), "that was not the reader");
    session.apply(History::Revert);
    assert_eq!(shown(&session), Some((false, false)));
}

#[test]
fn the_run_waits_for_an_answer() {
    let scenario = crate::scenario::find("raft/leader-crash").expect("a scenario").clone();
    let mut session = Session::new(scenario, None);
    session.apply(Playback::Play);
    while session.playback().playing {
        session.tick(16.0, || true);
    }
    let asked = session.telling(Lang::En).expect("a question");
    assert!(asked.ask.is_some() && asked.answer.is_none());
    session.apply(Lesson::Answer(99));
    assert!(!session.playback().playing, "there is no such answer");
    let moment = session.run().moment();
    for on in [Playback::Jump(1), Playback::Step(1), Playback::Seek(session.run().end())] {
        session.apply(on);
        assert_eq!(session.run().moment(), moment, "{on:?}: what comes after it is hidden");
    }
    let (asked_at, later) = (session.frame().at, Time::ms(1_300));
    session.apply(Playback::SeekPast(later));
    assert_eq!(session.frame().at, later, "a page around the run may go anywhere");
    session.apply(Playback::Seek(asked_at));
    session.apply(Lesson::Answer(1));
    let told = session.telling(Lang::En).expect("what is said to it");
    assert!(
        session.playback().playing
            && told.answer == Some(QuestionResponse::Given(1))
            && told.caption.text != asked.caption.text
    );
}

#[test]
fn a_goal_is_left_without_losing_the_story() {
    let scenario = crate::scenario::find("raft/leader-crash").expect("a scenario").clone();
    let mut session = Session::new(scenario, None);
    watched(&mut session);
    let at = session.frame().at;
    edit(&mut session, Edit::Set(Parameter::Weight(NodeId(4)), 2));
    session.apply(Playback::Tell(1));
    assert!(session.trial().is_some(), "what was tried is not lost by a key");
    session.apply(Playback::Replay);
    session.tick(16.0, || true);
    session.apply(Lesson::LeaveGoal);
    assert!(session.trial().is_none() && !session.is_edited() && session.frame().at == at);
    session.apply(Playback::Tell(1));
    assert_eq!(session.trial().expect("the next goal").1.number, (1, 2));
    // Undone from a change that this goal does not allow, the scenario is no longer an attempt at it.
    session.apply(History::Undo);
    assert!(session.trial().is_none_or(|(_, trial)| !trial.is_reached()));
}

#[test]
fn who_cannot_answer_is_not_asked() {
    let scenario = crate::scenario::find("raft/leader-crash").expect("a scenario").clone();
    let mut session = Session::new(scenario, None);
    session.apply(Playback::Read(Reader { answers: false, ..Reader::default() }));
    let said = watched(&mut session);
    assert!(session.trial().is_none() && session.frame().at == session.run().end(), "{said:#?}");
}

#[test]
fn a_run_that_is_checked_again_is_told_on_from_the_same_stop() {
    let scenario = crate::scenario::find("raft/leader-crash").expect("a scenario").clone();
    let mut session = Session::new(scenario, None);
    session.compute_to_completion();
    session.apply(Playback::Tell(1));
    let seen = |session: &Session| {
        let telling = session.telling(Lang::En).map(|telling| (telling.place, telling.caption.text));
        (session.frame().at, session.frame().event, telling, digest(session))
    };
    let before = seen(&session);
    session.apply(Playback::Check);
    session.compute_to_completion();
    assert_eq!(seen(&session), before);
}

#[test]
fn who_starts_late_in_a_story_is_not_led_back() {
    let scenario = crate::scenario::find("raft/leader-crash").expect("a scenario").clone();
    let mut session = Session::new(scenario, None);
    session.compute_to_completion();
    session.apply(Playback::SeekPast(Time::ms(1_800)));
    session.apply(Playback::Play);
    let mut last = session.frame().at;
    for _ in 0..400 {
        session.tick(50.0, || false);
        assert!(session.frame().at >= last, "from {last:?} to {:?}", session.frame().at);
        last = session.frame().at;
    }
    assert!(last > Time::ms(1_800));
}

#[test]
fn every_lesson_is_told_alike_on_a_slow_machine() {
    let seen = |session: &Session| {
        let caption = session.telling(Lang::En).map(|telling| telling.caption.text);
        (caption, session.frame().at, session.trial().map(|(_, trial)| trial.clone()))
    };
    for (id, _) in crate::catalogue::PROTOCOLS.iter().filter_map(|entry| entry.scenarios.first()) {
        let lesson = crate::scenario::find(id).expect("a scenario");
        let mut both = [Session::new(lesson.clone(), None), slowly(lesson.clone(), None)];
        for turn in 0..lesson.story.len() + 2 {
            // Each goal is solved, and then left by going on or, every third time, by giving up.
            let leaves =
                if turn % 3 == 0 { Command::from(Lesson::LeaveGoal) } else { Playback::Pause.into() };
            for action in [Lesson::Solve.into(), leaves, Playback::Tell(1).into()] {
                for session in &mut both {
                    session.apply(action.clone());
                    session.compute_to_completion();
                }
                assert_eq!(seen(&both[0]), seen(&both[1]), "{id}, turn {turn}: {action:?}");
            }
        }
    }
}

#[test]
fn on_a_slow_machine_a_goal_stays_on_show_and_no_key_is_lost() {
    let scenario = crate::scenario::find("raft/leader-crash").expect("a scenario").clone();
    let mut session = slowly(scenario, None);
    watched(&mut session);
    edit(&mut session, Edit::Set(Parameter::Weight(NodeId(4)), 2));
    assert!(session.computing().is_some() && session.trial().is_some());
    session.compute_to_completion();
    // A presenter goes on without having reached the goal.
    session.apply(Lesson::LeaveGoal);
    session.apply(Playback::Tell(1));
    assert!(session.computing().is_some());
    session.compute_to_completion();
    assert_eq!(session.trial().expect("the next goal").1.number, (1, 2));
}
