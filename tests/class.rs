//! A lesson goes to a class and comes back as grades.

use quorate::class::{Grades, Grading, LessonSource, StudentWork, is_class_list, scorm_manifest};
use quorate::course::{EXERCISES, scenario_of};
use quorate::model::Lang;
use quorate::scenario::{
    LocalizedText, ReaderTask, Scenario, find, from_json, from_link, gallery, goal_link_params, lesson_of,
    replay, to_json, to_link,
};
use quorate::verdict::Judgement;

const SITE: &str = "https://example.org/";

fn lesson() -> &'static Scenario {
    find("raft/leader-crash").expect("a lesson of the gallery")
}

/// The work of a student who reaches the first goals as the teacher does, and always picks the same answer.
fn work(lesson: &Scenario, copy: &Scenario, goals: usize, answer: Option<usize>) -> StudentWork {
    let mut work = StudentWork::new(copy);
    copy.questions().for_each(|(beat, _)| work.answer(beat, answer));
    for (beat, goal) in lesson.goals().take(goals) {
        work.attempt(copy, beat, &copy.solved(goal).expect("a scenario"), true);
    }
    work
}

fn link(varies: bool, student: &str, goals: usize, answer: Option<usize>) -> String {
    let copy = lesson().handed_out(varies).signed(student);
    format!("{SITE}{}", work(lesson(), &copy, goals, answer).link(&copy))
}

fn grades(list: &str) -> Grades {
    Grading::new(lesson().clone(), "class.csv", list).expect("a list").finish()
}

fn reached(grades: &Grades) -> Vec<Option<usize>> {
    let count =
        |person: &quorate::class::Person| person.goals_reached().filter(|is_reached| *is_reached).count();
    grades.people.iter().map(|person| person.is_graded.then(|| count(person))).collect()
}

fn right() -> usize {
    let (_, question) = lesson().questions().next().expect("a question");
    question.answers.iter().position(|(_, right)| *right).expect("a right answer")
}

#[test]
fn every_lesson_of_the_gallery_can_be_handed_out_solved_and_graded() {
    let mut lessons = 0;
    for (id, lesson) in gallery().iter().filter(|(_, lesson)| lesson.goals().next().is_some()) {
        let copy = lesson.handed_out(true).signed("Ann Lee");
        assert_eq!(from_json(&to_json(&copy)).as_ref(), Ok(&copy), "{id}");
        assert!(copy.goals().all(|(_, goal)| !goal.solution.is_recorded()), "{id}");
        assert!(copy.goals().all(|(_, goal)| goal.why.en.is_empty()) && copy.next.is_empty(), "{id}");
        assert!(replay(&copy).iter().all(|kept| kept.ok), "{id}: the story stays true");
        assert_eq!(copy.signed(""), lesson.handed_out(true), "{id}");
        let list = format!("Ann Lee,{SITE}{}", work(lesson, &copy, usize::MAX, None).link(&copy));
        let grades = Grading::new(lesson.clone(), "list", &list).expect("a list").finish();
        assert_eq!(reached(&grades), [Some(lesson.goals().count())], "{id}: {:?}", grades.problems);
        lessons += 1;
    }
    assert!(lessons >= 16, "{lessons}");
}

#[test]
fn the_table_has_goals_answers_identical_work_and_each_run() {
    let (all, wrong) = (lesson().goals().count(), (right() + 1) % 2);
    let rows = [
        ("Ann", link(false, "Ann", all, Some(right()))),
        ("Bob", link(false, "Bob", 1, Some(wrong))),
        ("=Cy", link(false, "Cyrus", all, Some(right()))),
        ("Di", link(false, "Di", 0, None)),
        ("Ed", "I lost it".to_owned()),
    ];
    let list: String =
        rows.iter().map(|(name, link)| format!("2026/01/02 10:00,{name},\"{link}\"\r\n")).collect();
    let list = format!("Timestamp,Your name,Link\r\n{list}");
    assert!(is_class_list(&list) && !is_class_list(&to_json(lesson())));
    let grades = grades(&list);
    assert_eq!(reached(&grades), [Some(all), Some(1), Some(all), Some(0), None]);
    let of_each =
        |of: fn(&quorate::class::Person) -> Option<usize>| grades.people.iter().map(of).collect::<Vec<_>>();
    assert_eq!(of_each(|person| person.answers[0]), [Some(right()), Some(wrong), Some(right()), None, None]);
    assert_eq!(of_each(|person| person.group), [Some(1), None, Some(1), None, None]);
    assert_eq!(grades.people[2].signed, "Cyrus");
    assert_eq!((grades.problems.len(), grades.problems[0].line), (1, 6));

    let run = &grades.people[1].attempts[0].as_ref().expect("an attempt").link;
    let solved = lesson().solved(lesson().goals().next().expect("a goal").1).expect("a scenario");
    assert_eq!(
        from_link(run).expect("a link").map(|(copy, _)| copy.without_annotations()),
        Some(solved.without_annotations())
    );
    assert_eq!(lesson_of(run).as_ref(), Some(lesson()));

    let csv = grades.csv(Lang::En);
    let lines: Vec<&str> = csv.lines().collect();
    assert!(lines[0].starts_with("\u{feff}name,id,name in the link,goal 1,"), "{csv}");
    assert!(lines[2].starts_with("Bob,,,1,0,") && lines[3].starts_with("\"'=Cy\",,Cyrus,1,1,"), "{csv}");
    assert!(lines[1].ends_with(&format!(",{},1,", all + lesson().questions().count())), "{csv}");
}

#[test]
fn a_copied_link_does_not_pass_if_the_lesson_varies() {
    let (ann, bob) = (lesson().handed_out(true).signed("Ann Lee"), lesson().handed_out(true).signed("Bob"));
    assert!(ann.names.len() == 5 && ann.names != bob.names, "{:?}", ann.names);
    assert_eq!(ann.names, lesson().handed_out(true).signed(" ann  LEE ").names);
    let (own, (beat, goal)) = (link(true, "Ann Lee", 1, None), lesson().goals().next().expect("a goal"));
    let mut renamed = ann.clone();
    renamed.handout.as_mut().expect("a handout").student = "Bob".to_owned();
    let attempt = ann.solved(goal).expect("a scenario");
    let copied = [
        own.clone(),
        format!("{SITE}{}", to_link(&attempt, None)),
        format!("{SITE}{}", work(lesson(), &ann, 1, None).link(&bob)),
        format!("{SITE}{}", work(lesson(), &renamed, 1, None).link(&renamed)),
        format!("{SITE}{}{}", to_link(&attempt, None), goal_link_params(&to_link(&bob, None), beat)),
    ];
    for copied in copied {
        let grades = grades(&format!("name,link\n\"Lee, Ann\",{own}\nBob,{copied}\n"));
        assert_eq!(reached(&grades), [Some(1), None], "{:?}", grades.problems);
    }
    let group = link(true, "Ann Bob", 1, None);
    assert_eq!(reached(&grades(&format!("Ann,{group}\nBob,{group}\n"))), [None; 2]);
    let mut taken = StudentWork::new(&bob);
    taken.attempt(&bob, beat, &attempt, true);
    assert!(!taken.is_done(beat), "nor does it when it is opened in the copier's page");
    // Without names in the list, a link counts unless two hand it in.
    assert_eq!(reached(&grades(&format!("email,link\nal@example.org,{own}\n"))), [Some(1)]);
    assert_eq!(
        reached(&grades(&format!("email,link\nal@example.org,{own}\nb@example.org,{own}\n"))),
        [None; 2]
    );
    assert_eq!(grades(&format!("{own}\n")).people[0].name, "Ann Lee");
}

#[test]
fn a_copier_costs_the_owner_nothing() {
    let own = link(true, "Ann Lee", 1, None);
    assert_eq!(reached(&grades(&format!("name,link\nAnn Marie Lee,{own}\nCy,{own}\n"))), [Some(1), None]);
    // Microsoft Forms has the account's name beside the one that was typed.
    let rows = [
        ("al@example.org", "Ann Lee", "Ann Lee"),
        ("cy@example.org", "Cy", "Ann Lee"),
        ("anonymous", "", "Di"),
    ];
    let rows = rows
        .map(|(mail, account, typed)| format!("1,1/2/26 9:00,1/2/26 9:05,{mail},{account},{typed},{own}\n"));
    let grades =
        grades(&format!("ID,Start time,Completion time,Email,Name,Your name,Link\n{}", rows.concat()));
    assert_eq!(grades.people.iter().map(|person| &person.name).collect::<Vec<_>>(), ["Ann Lee", "Cy", "Di"]);
    assert_eq!(reached(&grades), [Some(1), None, None]);
    let row = format!("9:00,9:05,al@example.org,s1234567,Ann Lee,{own}");
    assert!(
        self::grades(&format!("Start time,Completion time,Email,Name,Your name,Link\n{row}")).people[0]
            .is_graded
    );
}

#[test]
fn a_name_may_be_typed_with_or_without_accents_and_hyphens() {
    let signed = |listed: &str, student: &str| {
        grades(&format!("name,link\n{listed},{}\n", link(true, student, 0, None))).people[0].is_graded
    };
    assert!(
        signed("José García", "Jose Garcia") && signed("Jose\u{301}", "José") && signed("Lukasz", "Łukasz")
    );
    assert!(signed("Mary-Jane Li", "Li Mary Jane") && signed("王 芳", "王芳"));
    assert!(signed("Nguyễn", "Nguyên") && !signed("René Li", "Rena Li") && !signed("王芳", "王方"));
}

#[test]
fn a_student_has_one_vote_on_what_was_handed_out_however_many_links_they_paste() {
    let other = find("raft/in-both").expect("a lesson").handed_out(false).signed("Cy");
    let of_other = format!("{SITE}{}", StudentWork::new(&other).link(&other));
    for (varies, odd) in
        [(true, link(false, "Ann", 1, None)), (false, link(true, "Cy", 1, None)), (false, of_other)]
    {
        let (ann, bob) = (link(varies, "Ann", 1, None), link(varies, "Bob", 1, None));
        let list = format!("name,id,link\nAnn,1,{ann}\nBob,2,{bob}\nCy,3,{odd} {odd} {odd}\nCy,3,{odd}\n");
        let grades =
            Grading::new(lesson().clone(), "list", &list).expect("a list").with_lesson_inference().finish();
        assert_eq!((grades.source, &reached(&grades)[..2]), (LessonSource::Given, &[Some(1); 2][..]));
        assert!(!varies || !grades.people[2].is_graded);
    }
}

#[test]
fn nothing_that_a_link_says_of_itself_is_believed() {
    let copy = lesson().handed_out(false).signed("Eve");
    let (beat, _) = copy.goals().next().expect("a goal");
    let mut boast = StudentWork::new(&copy);
    let missed = Scenario { weights: vec![3, 3, 1, 1, 1], ..copy.untold() };
    assert_eq!(quorate::scenario::grade_goals(lesson(), &missed).first(), Some(&false));
    boast.attempt(&copy, beat, &missed, true);
    let graded = grades(&format!("Eve,{SITE}{}", boast.link(&copy)));
    assert_eq!(graded.people[0].attempts[0].as_ref().map(|attempt| attempt.is_reached), Some(false));

    let mut easy = copy.clone();
    if let ReaderTask::Reach(goal) = &mut easy.story[beat].task {
        goal.claims = vec![quorate::scenario::Claim::CLEAN];
    }
    let whole = link(false, "Eve", 1, None);
    for (link, why) in [
        (format!("{SITE}{}", boast.link(&easy)), "a different lesson"),
        (format!("{SITE}{}", to_link(&copy, None)), "but no answers"),
        (whole[..whole.len() - 9].to_owned(), "truncated"),
    ] {
        let graded = grades(&format!("Eve,{link}"));
        assert_eq!(reached(&graded), [None]);
        assert!(graded.problems[0].why.en.contains(why), "{:?}", graded.problems);
    }
    let led = Scenario { leader: Some(quorate::model::NodeId(2)), ..copy.untold() };
    assert_eq!(copy.first_forbidden_change(copy.goals().next().expect("a goal").1, &led), Some("leader"));
}

#[test]
fn the_first_answer_and_a_reached_goal_stay() {
    let copy = lesson().handed_out(false).signed("Ann");
    let mut done = work(lesson(), &copy, 1, Some(right()));
    let before = done.clone();
    copy.questions().for_each(|(beat, _)| done.answer(beat, None));
    let (beat, _) = copy.goals().next().expect("a goal");
    done.attempt(&copy, beat, &Scenario { weights: vec![2; 5], ..copy.untold() }, false);
    assert_eq!(done, before);
    let (asked, _) = copy.questions().next().expect("a question");
    assert!(!done.is_skipped(asked) && work(lesson(), &copy, 0, None).is_skipped(asked));
    let mut stored = work(lesson(), &copy, 0, Some(right()));
    stored.merge(&work(lesson(), &copy, 1, None));
    assert_eq!(stored, before, "also if another tab has stored them");
    let brief = StudentWork::unpacked(&done.packed_within(0)).expect("work");
    assert!(brief != done && brief.score(&copy) == done.score(&copy) && done.score(&copy) > 0.0);
    let (first, second) = (link(false, "Ann", 0, None), link(false, "Ann", 1, Some(right())));
    let list = format!("name,id,link\nAnn,7,{first}\nAnn,7,{second}");
    let person = &grades(&list).people[0];
    assert_eq!((person.answers[0], person.goals_reached().next()), (None, Some(true)));
}

#[test]
fn the_links_name_the_lesson_if_another_one_is_open() {
    let list = format!("Ann,{}\nBob,{}", link(true, "Ann", 1, None), link(true, "Bob", 0, None));
    for (open, source) in [("raft/in-both", LessonSource::Links), ("raft/leader-crash", LessonSource::Given)]
    {
        let open = find(open).expect("a scenario").clone();
        let grades = Grading::new(open, "list", &list).expect("a list").with_lesson_inference().finish();
        assert_eq!((grades.source, reached(&grades)), (source, vec![Some(1), Some(0)]));
        assert_eq!((&grades.lesson.title, grades.lesson.names.len()), (&lesson().title, 0));
    }
}

fn names(grades: &Grades) -> Vec<&str> {
    grades.people.iter().map(|person| person.name.as_str()).collect()
}

#[test]
fn no_row_is_joined_to_the_link_above_it() {
    let (none, one) = (link(false, "Al", 0, None), link(false, "Bob", 1, None));
    let bare = format!("{SITE}{}", to_link(lesson(), None));
    for name in ["Q&A", "AT&T lab", "x=y", "&co", "P=NP&co", "7", "Wolfeschlegelsteinhausenbergerdorff"] {
        for (above, gap) in [(&none, ","), (&none, " "), (&bare, ";"), (&format!("{bare}&t=1"), "\t")] {
            let grades = grades(&format!("Ann{gap}{above}\n{name}{gap}{one}\nCy{gap}{above}\r{name}2\n"));
            assert_eq!(names(&grades), ["Ann", name, "Cy", &format!("{name}2")]);
            assert_eq!(reached(&grades), [Some(0), Some(1), Some(0), None], "{name}");
        }
    }
    let numbered = grades(&format!("1,{one}\n2,{one}\n"));
    assert_eq!(names(&numbered), ["1", "2"], "a number is a name, also on the line of that number");
}

#[test]
fn no_name_completes_a_truncated_link() {
    let whole = link(false, "Ann", 0, None);
    let (cut, last) = whole.split_at(whole.len() - 1);
    for name in ["", "l", "lex", "lexandra", "lexandrina", "lexandrovich"].map(|rest| format!("{last}{rest}"))
    {
        assert_eq!(names(&grades(&format!("Ann,{cut}\n{name},{whole}\n"))), ["Ann", &name]);
    }
}

#[test]
fn a_link_may_be_wrapped_within_its_fields() {
    let (beat, goal) = lesson().goals().next().expect("a goal");
    let run = to_link(&lesson().solved(goal).expect("a scenario"), None);
    let attempt =
        format!("{SITE}{run}&t=100&open=workbench{}", goal_link_params(&to_link(lesson(), None), beat));
    for (link, goals, letters) in [(attempt, 1, 50), (link(false, "Al", 0, None), 0, 9)] {
        let fields = link.find('&').expect("a field");
        let places = fields - 3..fields + letters;
        let rows = |place| format!("Ann {place},{}\n{}\nQ&A {place}\n", &link[..place], &link[place..]);
        let grades = grades(&places.clone().map(rows).collect::<String>());
        assert_eq!(reached(&grades), [Some(goals), None].repeat(places.len()), "{:?}", names(&grades));
    }
}

#[test]
fn a_submission_time_does_not_suggest_a_second_student() {
    let ann = link(false, "Ann", 1, None);
    let grades = grades(&format!("Submission time,Email,Name,Link\n2026-03-01,ann@example.org,Ann,{ann}\n"));
    assert_eq!((names(&grades), grades.problems.len()), (vec!["Ann"], 0));
    assert!(!grades.csv(Lang::En).contains("another student"));
}

#[test]
fn two_students_never_become_one_in_silence() {
    let (ida, max) = (link(false, "Ida", 0, None), link(false, "Max", 1, None));
    for (list, marks, why) in [
        (format!("Ida {ida} Max {max}"), &[None][..], "“Max” may be another student"),
        (format!("Ida,{max} {ida}"), &[Some(0)], "under the name “Max”"),
        (format!("Ida,{max}\nMax,{max}"), &[None, Some(1)], "only counts for that student"),
        (format!("Ida,{max}\nMax,"), &[None, None], "only counts for that student"),
        (format!("email,link\na@b.org,{max}\nc@b.org,{max}"), &[None, None], "several students submitted"),
        (format!("Max,{}\nMax,{max}", link(false, "Max", 0, None)), &[Some(0), Some(1)], "graded separately"),
        (format!("name,id,link\nIda,7,{ida}\n,7,{max}"), &[Some(0), Some(1)], "graded separately"),
    ] {
        let grades = grades(&list);
        assert_eq!((reached(&grades).as_slice(), grades.judgement()), (marks, Judgement::NoVerdict), "{why}");
        assert!(grades.problems[0].why.en.contains(why), "{:?}", grades.problems);
    }
    let merged = grades(&format!("name,id,link\nIda Berg,7,{ida}\nberg ida,7,{ida}"));
    assert_eq!((reached(&merged), merged.judgement()), (vec![Some(0)], Judgement::Passed));
    for id in ["N/A", "-", "000", "无"] {
        let grades = grades(&format!("name,id,link\nIda,{id},{ida}\n,{id},{max}"));
        assert_eq!((names(&grades), reached(&grades)), (vec!["Ida", "Max"], vec![Some(0), Some(1)]), "{id}");
    }
}

#[test]
fn a_manifest_is_xml_without_controls_whatever_the_title() {
    let odd = "\0\u{8}\u{1b}\u{7f}\u{9b}\u{61c}\u{200f}\u{2028}\u{202e}\u{2066}\u{ffff}";
    let title = format!("R&D{odd}\n\"</title>]]> 投票");
    let handout = Scenario { title: LocalizedText::new(&title, &title), ..lesson().handed_out(true) };
    let manifest = scorm_manifest(&handout, Lang::Zh);
    assert!(!manifest.contains(|letter| odd.contains(letter)), "{manifest:?}");
    let xml = roxmltree::Document::parse(&manifest).expect("XML");
    let titles = xml.descendants().filter(|node| node.has_tag_name("title")).map(|node| node.text());
    assert_eq!(titles.collect::<Vec<_>>(), [Some("R&D \"</title>]]> 投票"); 2]);
}

#[test]
fn an_answer_to_other_goals_for_the_same_run_is_named() {
    let (beat, _) = lesson().goals().next().expect("a goal");
    let mut other = Scenario { id: String::new(), ..lesson().clone() };
    if let ReaderTask::Reach(goal) = &mut other.story[beat].task {
        goal.claims = vec![quorate::scenario::Claim::CLEAN];
    }
    let run = to_link(&Scenario { weights: vec![3, 3, 1, 1, 1], ..lesson().untold() }, None);
    let row = |name, of| format!("{name},{SITE}{run}{}\n", goal_link_params(&to_link(of, None), beat));
    let grades = grades(&(row("Ann", lesson()) + &row("Bob", &other)));
    assert_eq!(reached(&grades), [Some(0), None]);
    assert!(grades.problems[0].why.en.contains("a different lesson"), "{:?}", grades.problems);
}

/// The link that a student hands in for an exercise.
fn code_link(student: &str, code: &str) -> String {
    let work = scenario_of(code, Lang::En).expect("a scenario").handed_out(false).signed(student);
    format!("{SITE}{}", to_link(&work, None))
}

#[test]
fn an_exercise_is_graded_by_its_test() {
    let (skeleton, solution) = (EXERCISES[0].skeleton(Lang::En), EXERCISES[0].solution(Lang::En));
    let [wrong, right] = [&skeleton, &solution].map(|scenario| scenario.script().expect("code"));
    let other = EXERCISES[1].solution(Lang::En);
    let rows = [
        ("Ann", code_link("Ann", right)),
        ("Ann", code_link("Ann", wrong)),
        ("Bob", code_link("Bob", wrong)),
        ("Cy", format!("{SITE}{}", to_link(&solution, None))),
        ("Di", format!("{SITE}{}", to_link(&other, None))),
        ("Ed", code_link("Ed", other.script().expect("code"))),
        ("Flo", code_link("Flo", &right.replace("// exercise:", "//"))),
        ("Gus", code_link("", wrong)),
    ];
    let list = rows.map(|(name, link)| format!("{name},{name}@example.org,{link}\n")).concat();
    let list = format!("name,email,link\n{list}");
    let grades =
        Grading::new(lesson().clone(), "list", &list).expect("a list").with_lesson_inference().finish();
    assert_eq!((grades.source, &grades.lesson.title), (LessonSource::Links, &skeleton.title));
    assert_eq!(reached(&grades), [Some(1), Some(0), Some(1), None, None, None, None]);
    let groups: Vec<_> = grades.people.iter().take(3).map(|person| person.group).collect();
    assert_eq!(groups, [Some(1), None, Some(1)]);
    let causes =
        ["a different exercise", "a different exercise", "does not specify an exercise", "but no answers"];
    assert_eq!(grades.problems.len(), causes.len(), "{:?}", grades.problems);
    for (problem, cause) in grades.problems.iter().zip(causes) {
        assert!(problem.why.en.contains(cause), "{problem:?}");
    }
    let link = &grades.people[1].attempts[0].as_ref().expect("an attempt").link;
    let (failure, _) = from_link(link).expect("a link").expect("a scenario");
    assert!(failure.title.en.starts_with("Test failed") && failure.script() == Some(wrong));
    assert_eq!(failure.handout.map(|handout| handout.student).as_deref(), Some("Bob"));
    assert!(grades.people[0].failed_checks.is_empty() && !grades.people[1].failed_checks.is_empty());
    assert!(grades.csv(Lang::En).contains(",test,points of 1,"));
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn code_that_has_failed_before_the_clock_stops_it_gets_its_mark() {
    // The first check has five requests, and none is answered. `encodeURI` is slow, but counts as one step.
    let code = "// exercise: register
        let requests = 0;
        const text = 'x'.repeat(15000);
        export function request() { if (++requests > 5) for (;;) encodeURI(text); }";
    let list = format!("Ann,{}\n", code_link("Ann", code));
    let grades = Grading::new(EXERCISES[0].skeleton(Lang::En), "list", &list).expect("a list").finish();
    assert_eq!(reached(&grades), [Some(0)], "{:?}", grades.problems);
    let link = &grades.people[0].attempts[0].as_ref().expect("an attempt").link;
    let (failure, _) = from_link(link).expect("a link").expect("a scenario");
    assert!(failure.title.en.contains("Every type of request receives a reply"), "{:?}", failure.title);
}

#[test]
fn code_whose_test_does_not_finish_gets_no_mark_and_the_others_do() {
    let skeleton = EXERCISES[0].skeleton(Lang::En);
    let code = skeleton.script().expect("code");
    let list = format!("Ann,{}\nBob,{}", code_link("Ann", &format!("{code}//")), code_link("Bob", code));
    let mut grading = Grading::new(skeleton.clone(), "list", &list).expect("a list");
    while grading.next_untested_script().is_none() {
        assert!(!grading.advance());
    }
    grading.record_test_report(&grading.next_untested_script().expect("Ann's code"), None);
    let grades = grading.finish();
    assert_eq!(reached(&grades), [None, Some(0)]);
    assert_eq!(grades.problems[0].why.en, "the tests for this code did not finish.");
}

#[test]
fn graded_code_keeps_the_name_of_its_author() {
    let skeleton = EXERCISES[0].skeleton(Lang::En);
    let list = format!("Bob,{}", code_link("Ann", skeleton.script().expect("code")));
    let grades = Grading::new(skeleton, "list", &list).expect("a list").finish();
    let link = &grades.people[0].attempts[0].as_ref().expect("an attempt").link;
    let (run, _) = from_link(link).expect("a link").expect("a scenario");
    assert_eq!(run.handout.expect("a handout").student, "Ann");
}
