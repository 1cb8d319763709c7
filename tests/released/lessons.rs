//! What a class has handed in for a released lesson is graded by that release's tasks.
//!
//! `QUORATE_BLESS=1 cargo test --test all released::lessons::editions` writes the editions that grading needs.

use super::{frozen, text, values};
use crate::support::session::Apply;
use quorate::class::{Grades, Grading, LessonSource, StudentWork, original_lesson};
use quorate::scenario::{Scenario, find, from_json, from_link, goal_link_params, to_link};
use quorate::session::{Lesson, Open, SessionLoader};
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

const EDITIONS: &str = "src/quorate/class/editions.jsonl";

/// Each released lesson with its line, the newest release first. A line that several releases share appears once.
fn lessons() -> Vec<(String, Scenario)> {
    let all: String = frozen("lessons.jsonl").iter().map(|file| text(file)).collect();
    let mut seen = BTreeSet::new();
    all.lines()
        .filter(|line| seen.insert(*line))
        .map(|line| (line.to_owned(), from_json(line).expect("a lesson")))
        .collect()
}

fn today(id: &str) -> &'static Scenario {
    find(id).unwrap_or_else(|| panic!("the gallery lacks {id}"))
}

/// The oldest edition of a lesson.
fn released(id: &str) -> Scenario {
    let mut all = lessons().into_iter().map(|(_, lesson)| lesson);
    all.rfind(|lesson| lesson.id == id).expect("a released lesson")
}

fn grades(lesson: &Scenario, list: &str) -> Grades {
    Grading::new(lesson.clone(), "class.csv", list).expect("a list").finish()
}

/// The link of a student who has answered all questions rightly, and has solved the first goals.
fn handed_in(lesson: &Scenario, goals: usize) -> String {
    work_on(lesson.handed_out(true).signed("Ann"), lesson, goals)
}

fn work_on(copy: Scenario, lesson: &Scenario, goals: usize) -> String {
    let mut work = StudentWork::new(&copy);
    for (beat, question) in lesson.questions() {
        work.answer(beat, question.answers.iter().position(|(_, is_right)| *is_right));
    }
    for (beat, goal) in lesson.goals().take(goals) {
        work.attempt(&copy, beat, &copy.solved(goal).expect("a scenario"), true);
    }
    work.link(&copy)
}

/// The link to each goal's solution, as the page shares it: it names the lesson, but not the release.
fn solutions(lesson: &Scenario) -> Vec<String> {
    let name = format!("#scenario={}", lesson.id);
    let link = |(beat, goal)| {
        to_link(&lesson.solved(goal).expect("a scenario"), None) + &goal_link_params(&name, beat)
    };
    lesson.goals().map(link).collect()
}

fn rows(name: &str, links: &[String]) -> String {
    links.iter().map(|link| format!("{name},https://example.org/{link}\n")).collect()
}

/// One row with all links of a student. Links that do not name their goal are not merged across rows.
fn row(name: &str, links: &[String]) -> String {
    format!("{name},{}\n", links.join(" "))
}

fn marks(grades: &Grades) -> Vec<Vec<bool>> {
    grades.people.iter().map(|person| person.goals_reached().collect()).collect()
}

/// Whether a lesson has the run and the tasks of another one, so that it grades the work on that one's handout.
fn stands_for(lesson: &Scenario, other: &Scenario) -> bool {
    // Without its name it is a teacher's own, which no edition replaces.
    let alone = Scenario { id: String::new(), ..lesson.clone() };
    grades(&alone, &rows("Ann", &[handed_in(other, 0)])).problems.is_empty()
}

#[test]
fn editions_are_the_released_lessons_that_have_changed() {
    let mut editions: Vec<(String, Scenario)> = Vec::new();
    for (line, lesson) in lessons() {
        let later = editions.iter().map(|(_, edition)| edition).filter(|edition| edition.id == lesson.id);
        if !later.chain([today(&lesson.id)]).any(|later| stands_for(later, &lesson)) {
            editions.push((line + "\n", lesson));
        }
    }
    let derived: String = editions.into_iter().map(|(line, _)| line).collect();
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(EDITIONS);
    if std::env::var_os("QUORATE_BLESS").is_some() {
        fs::write(&file, &derived).expect("the file is written");
    }
    assert!(text(&file) == derived, "{EDITIONS} is outdated: run this test with QUORATE_BLESS=1");
}

#[test]
fn the_solutions_of_a_released_lesson_reach_all_its_goals() {
    for (_, lesson) in lessons().into_iter().filter(|(_, lesson)| lesson.goals().next().is_some()) {
        let named = solutions(&lesson);
        let bare: Vec<_> = named.iter().filter_map(|link| Some(link.split_once('&')?.0.to_owned())).collect();
        for list in [rows("Ann", &named), row("Ann", &bare)] {
            let grades = grades(today(&lesson.id), &list);
            assert_eq!(marks(&grades), [vec![true; named.len()]], "{}: {:?}", lesson.id, grades.problems);
        }
    }
}

#[test]
fn the_page_opens_a_released_solution_with_its_goal_reached() {
    for (_, lesson) in lessons() {
        for ((beat, _), link) in lesson.goals().zip(solutions(&lesson)) {
            let (copy, _) = from_link(&link).ok().flatten().expect("a scenario");
            let mut starting = SessionLoader::new(copy, None, || 0.0);
            while starting.advance() {}
            let mut session = starting.finish();
            session.apply(Open::MadeFrom(Box::new(original_lesson(&link, None).expect("a lesson"))));
            session.apply(Lesson::Try(beat));
            session.tick(0.0, || true);
            let trial = session.trial().map(|(_, trial)| (trial.step, trial.is_reached()));
            assert_eq!(trial, Some((beat, true)), "{}", lesson.id);
        }
    }
}

#[test]
fn a_stored_attempt_keeps_its_edition() {
    let own = today("average/five-numbers");
    for lesson in [&released(&own.id), own] {
        for link in solutions(lesson) {
            assert_eq!(original_lesson(&link, Some(own.clone())).as_ref(), Some(lesson));
        }
    }
}

#[test]
fn a_student_whose_edition_is_outvoted_is_named() {
    let lesson = today("average/five-numbers");
    let (own, earlier) = (solutions(lesson), solutions(&released(&lesson.id)));
    let grades = grades(lesson, &[rows("Ann", &own), rows("Bo", &own), rows("Cy", &earlier)].concat());
    let named =
        grades.problems.iter().filter(|problem| problem.why.en.contains("higher against another version"));
    assert_eq!(named.map(|problem| &problem.name).collect::<Vec<_>>(), ["Cy"]);
}

#[test]
fn a_mixed_list_gives_the_same_points_in_the_page_and_names_who_loses_any() {
    let (lesson, earlier) = (today("average/five-numbers"), released("average/five-numbers"));
    let handed = |of: &Scenario| {
        let work = work_on(of.handed_out(false).signed("Ann"), of, usize::MAX);
        [(vec![work], of.goals().count() + of.questions().count()), (solutions(of), of.goals().count())]
    };
    let ([work, links], [old_work, old_links]) = (&handed(lesson), &handed(&earlier));
    let points = |grades: &Grades| grades.people.iter().map(|one| grades.points(one)).collect::<Vec<_>>();
    let classes = [
        &[work, old_links, old_links][..],
        &[old_work, work],
        &[links, old_links],
        &[old_work, old_work, links],
    ];
    for (mix, class) in classes.into_iter().enumerate() {
        let list: String =
            ["Ann", "Bo", "Cy"].iter().zip(class).map(|(name, (links, _))| rows(name, links)).collect();
        let command = grades(lesson, &list);
        for open in [lesson, today("raft/leader-crash")] {
            let page =
                Grading::new(open.clone(), "class.csv", &list).expect("a list").with_lesson_inference();
            assert_eq!(points(&page.finish()), points(&command), "mix {mix}, with {} open", open.id);
        }
        for grades in [command, grades(&lesson.handed_out(false), &list)] {
            for (person, (got, (_, earned))) in points(&grades).into_iter().zip(class).enumerate() {
                let is_named = grades.problems.iter().any(|problem| problem.person == person);
                assert!(got == Some(*earned) || is_named, "mix {mix}: {got:?} of {earned} for {person}");
            }
        }
    }
}

#[test]
fn the_work_on_a_released_handout_gets_all_points() {
    for (_, lesson) in lessons() {
        let grades = grades(today(&lesson.id), &rows("Ann", &[handed_in(&lesson, usize::MAX)]));
        let all = lesson.goals().count() + lesson.questions().count();
        assert_eq!(grades.points(&grades.people[0]), Some(all), "{}: {:?}", lesson.id, grades.problems);
    }
}

#[test]
fn one_answer_to_a_removed_goal_tells_the_edition_of_a_class() {
    let links = solutions(&released("average/five-numbers"));
    let list = [rows("Ann", &links[..1]), rows("Bo", &links[..1]), rows("Cy", &links[2..])].concat();
    let lesson = today("average/five-numbers");
    // The page lets the links choose the lesson, and the command does not.
    let in_page = Grading::new(lesson.clone(), "class.csv", &list).expect("a list").with_lesson_inference();
    for grades in [grades(lesson, &list), in_page.finish()] {
        assert_eq!(grades.source, LessonSource::Edition);
        assert_eq!(marks(&grades), [[true, false, false], [true, false, false], [false, false, true]]);
    }
}

#[test]
fn a_mistake_that_fits_an_earlier_edition_changes_nobody_else_s_grade() {
    let lesson = today("vote/weights-decide");
    let crash = from_json(r#"{"version": 1, "protocol": "vote", "faults": [{"crash": "S5", "from": 1}]}"#);
    let mistake = Scenario { faults: crash.expect("a document").faults, ..lesson.without_annotations() };
    let bare = to_link(&mistake, None);
    let (beat, _) = lesson.goals().next().expect("a goal");
    let named = bare.clone() + &goal_link_params("#scenario=vote/weights-decide", beat);
    let zed = rows("Zed", &[bare, named]);
    assert_eq!(grades(lesson, &zed).source, LessonSource::Edition, "only an earlier goal allows the crash");
    let right = solutions(lesson);
    for solved in 0..=right.len() {
        let grades = grades(lesson, &(rows("Ann", &right) + &rows("Zed", &right[..solved]) + &zed));
        assert_eq!(grades.source, LessonSource::Given, "beside {solved} right answers");
        assert_eq!(marks(&grades)[0], [true, true]);
    }
}

#[test]
fn attempts_that_only_todays_lesson_allows_outvote_one_answer_to_a_removed_goal() {
    let lesson = today("average/five-numbers");
    let bare = |link: &String| link.split('&').next().expect("a link").to_owned();
    let crash =
        from_json(r#"{"version": 1, "protocol": "average", "faults": [{"crash": "S5", "from": 1799}]}"#);
    let missed = Scenario { faults: crash.expect("a document").faults, ..lesson.without_annotations() };
    let own = [bare(solutions(lesson).last().expect("a goal")), to_link(&missed, None)];
    let removed = [bare(&solutions(&released("average/five-numbers"))[0])];
    assert_eq!(grades(lesson, &rows("Cy", &removed)).source, LessonSource::Edition);
    let list = [row("Ann", &own), row("Bo", &own), row("Cy", &removed)].concat();
    assert_eq!(grades(lesson, &list).source, LessonSource::Given);
}

#[test]
fn answers_to_todays_lesson_are_graded_by_it() {
    for (_, lesson) in lessons().iter().filter(|(_, lesson)| !stands_for(today(&lesson.id), lesson)) {
        let own = today(&lesson.id);
        for link in solutions(own) {
            assert_eq!(grades(own, &rows("Ann", &[link])).source, LessonSource::Given, "{}", own.id);
        }
    }
}

#[test]
fn a_missed_goal_of_an_edition_is_shown_as_attempted() {
    let lesson = released("average/five-numbers");
    let (beat, _) = lesson.goals().last().expect("a goal");
    let link = to_link(&lesson.without_annotations(), None)
        + &goal_link_params("#scenario=average/five-numbers", beat);
    let grades = grades(today(&lesson.id), &rows("Ann", &[link]));
    let attempts = grades.people[0].attempts.iter().map(|attempt| Some(attempt.as_ref()?.is_reached));
    assert_eq!(attempts.collect::<Vec<_>>(), [None, None, Some(false)]);
}

/// A class list, and the grades that its release gave.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Class {
    list: String,
    /// A document, or the name of a lesson of the gallery.
    lesson: String,
    people: BTreeMap<String, Grade>,
}

/// The goals reached, the answers, and the points.
type Grade = (Vec<bool>, Vec<Option<usize>>, Option<usize>);

#[test]
fn classes_keep_their_grades() {
    for file in frozen("classes.jsonl") {
        let beside = |name: &str| text(&file.with_file_name(name));
        for Class { list, lesson, people } in values(&text(&file)) {
            let lesson = find(&lesson).cloned().or_else(|| from_json(&beside(&lesson)).ok());
            let grades = grades(&lesson.expect("a lesson"), &beside(&list));
            let today = grades.people.iter().map(|one| {
                (one.name.clone(), (one.goals_reached().collect(), one.answers.clone(), grades.points(one)))
            });
            assert_eq!(today.collect::<BTreeMap<_, _>>(), people, "{list}: {:?}", grades.problems);
        }
    }
}

/// A handout's link, and the key under which its release stored a student's work on it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct WorkKey {
    lesson: String,
    student: String,
    key: String,
    handout: String,
}

#[test]
fn smoke_handouts_keep_the_keys_of_their_students_work() {
    for file in frozen("keys.jsonl") {
        for WorkKey { lesson, student, key, handout } in values(&text(&file)) {
            let (handout, _) = from_link(&handout).ok().flatten().expect("a handout");
            assert_eq!(StudentWork::key(&handout.signed(&student)), key, "{lesson}");
        }
    }
}

/// The key is a hash of the handout as it is written today.
#[test]
fn stored_work_is_found_by_its_handout() {
    let mut found = 0;
    for file in frozen("storage.json") {
        let items: BTreeMap<String, String> = values(&text(&file)).remove(0);
        let Some(student) = items.get("quorate.student") else { continue };
        let (handout, _) = from_link(&items["quorate.session"]).ok().flatten().expect("a handout");
        let handout = handout.signed(student);
        let stored =
            items.get(&format!("quorate.work.{}", StudentWork::key(&handout))).expect("the same key");
        assert_eq!(StudentWork::unpacked(stored).map(|work| work.score(&handout)), Some(100.0));
        found += 1;
    }
    assert!(found > 0);
}
