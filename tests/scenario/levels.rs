//! The eight levels: each can be solved, its opponent judges as a much finer sweep does, and a class can be graded.

use crate::support::session::Apply;
use quorate::class::{Grading, StudentWork};
use quorate::model::{Lang, NodeId, Span};
use quorate::scenario::{
    Attacks, Goal, GoalTrial, LEVEL_COUNT, Parameter, Scenario, from_json, from_link, gallery_summary,
    grade_goals, level_id, levels_lesson, read, to_json, to_link,
};
use quorate::session::{Edit, FaultEdit, History, Lesson, Open, Playback, Rejected, Session};
use quorate::sim::{FaultKind, RandomSource, RandomStream};
use quorate::tell::Reader;
use quorate::verdict::Judgement;
use serde_json::{Value, json};

fn level(number: usize) -> Scenario {
    read(&level_id(number - 1)).expect("a level")
}

fn goal(level: &Scenario, step: usize) -> &Goal {
    level.goals().nth(step).expect("a goal").1
}

/// Returns the level with a repair, which is written as a solution.
fn repaired(level: &Scenario, repair: &Value) -> Scenario {
    let mut document: Value = serde_json::from_str(&to_json(level)).expect("JSON");
    document["story"][1]["solution"] = repair.clone();
    let other = from_json(&document.to_string()).expect("a lesson");
    let copy = other.solved(goal(&other, 1)).expect("a scenario");
    assert_eq!(level.first_forbidden_change(goal(level, 1), &copy), None, "{}: {repair}", level.id);
    copy
}

/// Returns every setting of a level's choices and thresholds. Its weights are sampled: all small values of one, and
/// `random` sets of all five.
fn repairs(level: &Scenario, random: usize) -> Vec<Value> {
    let goal = goal(level, 1);
    let mut all = vec![json!({})];
    if goal.allows("thresholds") {
        let pairs = (1..=5).flat_map(|elect| (1..=5).map(move |commit| (elect, commit)));
        all =
            pairs.map(|(elect, commit)| json!({"thresholds": {"elect": elect, "commit": commit}})).collect();
    }
    if goal.allows("weights") {
        let mut dice = RandomStream::of(1, RandomSource::Sweep, 0, 0);
        let sets = (0..random).map(|_| [(); 5].map(|()| 1 + (dice.unit() * 4.0) as u8));
        let near = [[2, 2, 2, 1, 1], [3, 3, 3, 1, 1], [1, 1, 1, 2, 2]];
        let all_sets = (1..=4).map(|first| [first, 1, 1, 1, 1]).chain(near).chain(sets);
        all = all_sets.map(|weights| json!({ "weights": weights })).collect();
    }
    if goal.choices.is_empty() {
        return all;
    }
    let with_choice = |number: usize| {
        all.iter().cloned().map(move |mut repair| {
            repair["choice"] = number.into();
            repair
        })
    };
    (1..=goal.choices.len()).flat_map(with_choice).collect()
}

/// Checks that a repair survives its attacks exactly if it survives twelve times as many, over twice the time and with more seeds.
fn compare_with_a_finer_sweep(random: usize) {
    for level in (1..=LEVEL_COUNT).map(level) {
        let own = goal(&level, 1);
        let attacks = own.attacks.clone().expect("an opponent");
        let (repeat, every, seeds) = (4 * attacks.repeat, Span(attacks.every.0 / 2 + 37), 3 * attacks.seeds);
        let finer = Goal { attacks: Some(Attacks { repeat, every, seeds, ..attacks }), ..own.clone() };
        let survives = |goal: &Goal, copy: &Scenario| {
            let mut trial = GoalTrial::new(&level, goal, copy).expect("valid attacks");
            while !trial.advance() && trial.simplest_defeat().is_none() {}
            trial.is_passed()
        };
        let mut beaten = 0;
        for repair in repairs(&level, random) {
            let copy = repaired(&level, &repair);
            let verdict = survives(own, &copy);
            assert_eq!(verdict, survives(&finer, &copy), "{}: {repair}", level.id);
            beaten += usize::from(!verdict);
        }
        // One of them is the level as it begins.
        assert!(beaten >= 4, "{} has only {beaten} wrong repairs", level.id);
    }
}

#[test]
fn each_repair_is_judged_as_a_much_finer_sweep_judges_it() {
    compare_with_a_finer_sweep(2);
}

#[test]
#[ignore = "slow: hundreds of sweeps"]
fn many_more_weights_are_judged_as_a_much_finer_sweep_judges_them() {
    compare_with_a_finer_sweep(60);
}

#[test]
fn each_level_is_solved_by_its_solutions_and_is_told_briefly_in_both_languages() {
    for (number, level) in (1..=LEVEL_COUNT).map(|number| (number, level(number))) {
        let verification = level.verify();
        assert_eq!(verification.judgement(), Judgement::Passed, "{}: {:?}", level.id, verification.results);
        assert_eq!((level.story.len(), level.goals().count()), (2, 2));
        assert!(goal(&level, 0).fault_limit.is_some_and(|most| most <= 2));
        assert_eq!(
            level.leads_to().and_then(|next| next.level_index()),
            (number < LEVEL_COUNT).then_some(number)
        );
        for (step, own) in level.goals() {
            let solved = level.solved(own).expect("a scenario");
            assert_eq!(grade_goals(&level, &solved), [step == 0, step == 1], "{}", level.id);
            let said = &level.story[step];
            assert!(format!("{} {}", said.say.en, said.more.en).split(' ').count() <= 40, "{}", level.id);
            let labels = own.choices.iter().map(|choice| &choice.say);
            for text in [&said.say, &said.more, &own.hint, &own.why].into_iter().chain(labels) {
                assert!(text.en.split(' ').count() <= 40 && !text.zh.is_ascii(), "{text:?}");
            }
        }
        assert!(Lang::ALL.iter().all(|lang| gallery_summary(&level.id, *lang).is_some()), "{}", level.id);
        assert_eq!(to_link(&level, None), format!("#scenario=levels/{number}"));
    }
    let copy = from_json(&to_json(&level(6))).expect("a scenario");
    assert_eq!(copy.level_index(), None, "a teacher may start from the file of a level");
    let (tour, _) = from_link("#levels").expect("a link").expect("a scenario");
    assert_eq!(tour.leads_to(), Some(level(1)));
}

fn opened(number: usize) -> Session {
    let mut session = Session::new(level(number), None);
    session.apply(Playback::Read(Reader { answers: true, ..Reader::default() }));
    session.compute_to_completion();
    session
}

fn act(session: &mut Session, command: impl Into<quorate::session::Command>) {
    session.perform(command.into()).expect("it is allowed");
    while session.is_busy() {
        session.tick(50.0, || true);
    }
}

fn crash(node: u8) -> Edit {
    Edit::Faults(vec![FaultEdit::permanent(FaultKind::crash(NodeId(node)))])
}

fn is_reached(session: &Session) -> bool {
    session.trial().is_some_and(|(_, trial)| trial.is_reached())
}

#[test]
fn a_second_fault_replaces_the_first_even_after_the_run_has_ended() {
    let mut session = opened(1);
    act(&mut session, crash(1));
    assert!(!is_reached(&session));
    act(&mut session, Playback::Seek(session_end(1)));
    // The keyboard and the inspector ask for a brief crash.
    act(&mut session, FaultEdit::crash(NodeId(0)));
    assert!(is_reached(&session) && matches!(&session.scenario().faults[..], [own] if own.until.is_none()));
    let pause = Edit::Faults(vec![FaultEdit::pause(NodeId(0))]);
    assert_eq!(opened(1).perform(pause.into()), Err(Rejected::Locked("faults")));
}

fn session_end(number: usize) -> quorate::model::Time {
    quorate::model::Time(level(number).duration.0)
}

#[test]
fn the_simplest_winning_attack_is_played_and_an_edit_withdraws_the_verdict() {
    let mut session = opened(4);
    act(&mut session, Lesson::Try(1));
    let report =
        |session: &Session| session.trial().and_then(|(_, trial)| trial.attacks.clone()).expect("a report");
    let weigh = |weight| Edit::Set(Parameter::Weight(NodeId(0)), weight);
    act(&mut session, weigh(4));
    assert_eq!(session.scenario().thresholds, [5, 5]);
    act(&mut session, Lesson::Attack);
    let (marks, defeat) = (report(&session).marks, report(&session).defeat.expect("a defeat"));
    assert_eq!((marks.len(), marks.iter().filter(|mark| **mark == Some(false)).count()), (28, 3));
    assert_eq!(defeat.headline.en, "Beaten: S1 is down.");
    assert!(defeat.reason.en.contains("votes reachable: 4, needed: 5"), "{defeat:?}");
    assert_eq!((session.scenario().faults.len(), session.frame().at), (1, defeat.at));
    act(&mut session, weigh(3));
    assert_eq!(session.scenario().thresholds, [4, 4]);
    assert!(report(&session).marks.is_empty() && !is_reached(&session), "it has not been attacked");
    act(&mut session, Lesson::Attack);
    assert!(is_reached(&session) && report(&session).defeat.is_none());
    assert!(grade_goals(&level(4), session.scenario())[1]);
    act(&mut session, History::Undo);
    assert!(!is_reached(&session) && report(&session).marks.is_empty());
}

#[test]
fn a_choice_keeps_the_weights_and_may_change_the_protocol() {
    let mut session = opened(5);
    act(&mut session, Lesson::Try(1));
    (0..3).for_each(|node| act(&mut session, Edit::Set(Parameter::Weight(NodeId(node)), 3)));
    act(&mut session, Lesson::Attack);
    assert!(!is_reached(&session), "a weight does not make a leader");
    act(&mut session, Lesson::Choose(1));
    act(&mut session, Edit::Set(Parameter::Weight(NodeId(0)), 4));
    assert_eq!(session.scenario().thresholds, [7, 7]);
    act(&mut session, History::Undo);
    act(&mut session, Lesson::Attack);
    assert!(is_reached(&session) && session.trial().is_some_and(|(_, trial)| trial.choice == Some(1)));
    let mut session = opened(6);
    act(&mut session, Lesson::Try(1));
    act(&mut session, Lesson::Attack);
    act(&mut session, Lesson::Choose(2));
    assert_eq!(session.scenario().faults, [], "the loss of DC1 would now be that of two sites");
    act(&mut session, Open::Scenario(Box::new(level(2)), None));
    assert_eq!((session.goal(), session.can_undo_redo()), (Some(0), (false, false)));
    act(&mut session, Lesson::Try(1));
    act(&mut session, Lesson::Attack);
    act(&mut session, Lesson::Choose(4));
    act(&mut session, Lesson::Attack);
    assert!(is_reached(&session) && session.scenario().entry.id == "raft");
}

#[test]
fn all_levels_are_handed_out_and_graded_as_one_lesson() {
    let first = level(1).handed_out_with_all_levels().signed("Ann");
    let first = from_link(&to_link(&first, None)).expect("a link").expect("a handout").0;
    let mut all = StudentWork::new(&first);
    for (index, handout) in std::iter::successors(Some(first.clone()), Scenario::leads_to).enumerate() {
        let (own, mut work) = (level(index + 1), StudentWork::new(&handout));
        assert!(handout.goals().all(|(_, goal)| !goal.solution.is_recorded()));
        for (step, goal) in own.goals() {
            // The browser claims a success for a wrong repair of the fourth level.
            let is_wrong = (index, step) == (3, 1);
            let copy = match is_wrong {
                true => repaired(&own, &json!({"weights": [4, 1, 1, 1, 1]})),
                false => own.solved(goal).expect("a scenario"),
            };
            work.attempt(&handout, step, &copy, true);
        }
        all.merge_level(index, &work);
    }
    let list = format!("Ann,https://example.org/{}", all.link(&first));
    let named = Grading::new(levels_lesson().expect("a lesson"), "class.csv", &list).expect("a list");
    let in_page = Grading::new(level(3), "class.csv", &list).expect("a list").with_lesson_inference();
    for grades in [named.finish(), in_page.finish()] {
        let marks = Vec::from_iter(grades.people[0].goals_reached());
        assert_eq!(marks, Vec::from_iter((0..16).map(|goal| goal != 7)), "{:?}", grades.problems);
        let last = grades.people[0].attempts[15].as_ref().expect("an attempt");
        assert!(last.link.ends_with("&goal=1&of=levels/8"), "{}", last.link);
    }
}
