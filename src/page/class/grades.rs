//! Builds a class's grade table from submissions that were exported from an online form.

use super::{current_lesson, words};
use crate::controls::icons::{Icon, icon};
use crate::host::sliced::run_time_sliced;
use crate::host::{ClassroomDialog, DialogKind, Host, PanelDialogProps};
use crate::platform::dom;
use crate::platform::worker::WorkerHandle;
use crate::script::{self, words::TEST};
use crate::words::localize;
use quorate::class::{
    Attempt, Grades, Grading, GradingProblem, LessonSource, Person, assigned_exercise, is_assignable,
};
use quorate::course::TestReport;
use quorate::model::{Lang, Text};
use quorate::scenario::{DecodedText, LocalizedText, Question, Scenario, to_json};
use quorate::verdict::Judgement;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The maximum size of a file of student submissions, in bytes.
const CLASS_LIST_BYTES_MAX: usize = 16 << 20;

/// The interval at which the test of a student's script is polled for its result, in ms.
const POLL_INTERVAL_MS: i32 = 50;
/// The number of polls after which the test of a student's script is abandoned. This takes ten minutes, unless the
/// page is suspended.
const SCRIPT_TEST_POLLS_MAX: usize = 12_000;

/// The most recently opened class list: a unique ID, the file name and the file contents.
#[derive(Default)]
struct OpenedClassList(RefCell<(u32, String, DecodedText)>);

/// Shows the grades of the class list in the file `name`.
pub(crate) fn open_class_list(host: &Host, name: String, list: DecodedText) {
    if list.text.len() > CLASS_LIST_BYTES_MAX {
        let most = (CLASS_LIST_BYTES_MAX >> 20).to_string();
        return host.show_error(localize(words::TOO_LARGE, host.lang(), &[("name", &name), ("most", &most)]));
    }
    host.shared_state::<OpenedClassList>().0.replace((host.new_gesture_id(), name, list));
    host.show_dialog(DialogKind::Classroom(ClassroomDialog::Grades));
}

enum GradingState {
    /// Grading is in progress. Holds the number of graded submissions and the total number.
    Grading((usize, usize)),
    Failed(LocalizedText),
    Done(Rc<Grades>),
}

/// Grades the class list, stopping early if `is_waiting` returns `false`.
async fn grade_class_list(host: Host, state: UseStateSetter<GradingState>, is_waiting: impl Fn() -> bool) {
    let lesson = (*host.read(current_lesson)).clone();
    let grading = {
        let list = host.shared_state::<OpenedClassList>();
        let (_, name, list) = &*list.0.borrow();
        Grading::from_file(lesson, name, list)
    };
    let mut grading = match grading {
        Ok(grading) => grading.with_lesson_inference(),
        Err(why) => return state.set(GradingState::Failed(why)),
    };
    let mut shown = None;
    let mut step = |grading: &mut Grading| {
        let rows = grading.rows_graded();
        if is_waiting() && shown.replace(rows) != Some(rows) {
            state.set(GradingState::Grading(rows));
        }
        let must_wait =
            script::awaits_interpreter(grading.lesson()) || grading.next_untested_script().is_some();
        (!is_waiting() || must_wait || grading.advance()).then_some(())
    };
    loop {
        run_time_sliced(|| step(&mut grading)).await;
        if !is_waiting() {
            return;
        } else if script::awaits_interpreter(grading.lesson()) {
            if let Err(why) = script::load_script_support().await {
                return state.set(GradingState::Failed(LocalizedText::each(|lang| why.get(lang).to_owned())));
            }
        } else if let Some(scenario) = grading.next_untested_script() {
            let report = test_student_script(&scenario, &is_waiting).await;
            grading.record_test_report(&scenario, report.as_ref());
        } else {
            return state.set(GradingState::Done(Rc::new(grading.finish())));
        }
    }
}

/// Tests a student's script in the web worker. Returns `None` if the worker fails or times out, or if `is_waiting`
/// returns `false`.
async fn test_student_script(scenario: &Scenario, is_waiting: impl Fn() -> bool) -> Option<TestReport> {
    let latest_update = Rc::new(Cell::new(None));
    let update_slot = Rc::clone(&latest_update);
    let _job = WorkerHandle::start_script_test(&to_json(scenario), move |said| update_slot.set(Some(said)))?;
    for _ in (0..SCRIPT_TEST_POLLS_MAX).take_while(|_| is_waiting()) {
        dom::sleep(POLL_INTERVAL_MS).await;
        if let Some(last @ (None | Some((_, false)))) = latest_update.take() {
            return last.map(|(report, _)| report);
        }
    }
    None
}

#[component]
pub(super) fn GradesDialogBody(props: &PanelDialogProps) -> Html {
    let (host, lang) = (props.panel.host.clone(), props.panel.lang);
    let state = use_state(|| GradingState::Grading((0, 0)));
    let setter = state.setter();
    let number = host.shared_state::<OpenedClassList>().0.borrow().0;
    use_effect_with(number, move |_| {
        let wanted = Rc::new(());
        let waiting = Rc::downgrade(&wanted);
        spawn_local(grade_class_list(host, setter, move || waiting.strong_count() > 0));
        move || drop(wanted)
    });
    let body = match &*state {
        GradingState::Grading((n, all)) => html! {
            <div>
                <p class="lead">{ localize(words::ROWS_GRADED, lang, &[("n", &n.to_string()), ("all", &all.to_string())]) }</p>
                <progress max={all.to_string()} value={n.to_string()} aria-label={words::GRADING.get(lang)} />
            </div>
        },
        GradingState::Failed(why) => html! { <p role="alert">{ why.get(lang) }</p> },
        GradingState::Done(grades) if !is_assignable(&grades.lesson) => {
            html! { <p role="alert">{ words::NO_LESSON.get(lang) }</p> }
        }
        GradingState::Done(grades) => render_report(grades, lang),
    };
    html! { <div class="class">{ body }</div> }
}

fn numbered_label(text: Text, index: usize, lang: Lang) -> String {
    localize(text, lang, &[("n", &(index + 1).to_string())])
}

fn render_report(grades: &Rc<Grades>, lang: Lang) -> Html {
    let Grades { lesson, people, problems, warnings, notes, .. } = &**grades;
    let save = {
        let grades = Rc::clone(grades);
        Callback::from(move |_: MouseEvent| {
            _ = dom::save_file("quorate-grades.csv", "text/csv", &grades.csv(lang))
        })
    };
    let title = Some(lesson.title.get(lang)).filter(|title| !title.is_empty());
    let title = title
        .or_else(|| Some(assigned_exercise(lesson)?.title.get(lang)))
        .unwrap_or(lesson.spec().name.get(lang));
    let graded = people.iter().filter(|person| person.is_graded).count();
    let (n, all) = (graded.to_string(), people.len().to_string());
    let source = [(LessonSource::Links, words::BY_LINKS), (LessonSource::Edition, words::BY_EDITION)];
    let source = source.into_iter().find(|(source, _)| *source == grades.source);
    let names = lesson.names(lang);
    let said = |words: &LocalizedText| names.apply_to_authored(words.get(lang));
    let goals = lesson.goals().enumerate().map(|(goal, (step, _))| {
        let reached = people.iter().filter(|person| person.goals_reached().nth(goal) == Some(true)).count();
        html! {
            <section key={step}>
                <h3>{ numbered_label(words::GOAL, goal, lang) }{ lang.marks().colon }{ said(&lesson.story[step].say) }</h3>
                <ul class="class-bars">{ render_count_bar(words::REACHED.get(lang), true, reached, graded) }</ul>
            </section>
        }
    });
    let questions = lesson.questions().enumerate().map(|(number, (step, question))| {
        let count = |answer| people.iter().filter(|one| one.is_graded && one.answers[number] == answer).count();
        let answers = question.answers.iter().enumerate().map(|(index, (text, is_right))| {
            render_count_bar(&format!("{}. {}", answer_letter(index), said(text)), *is_right, count(Some(index)), graded)
        });
        let none = render_count_bar(words::UNANSWERED.get(lang), false, count(None), graded);
        html! {
            <section key={step}>
                <h3>{ numbered_label(words::QUESTION, number, lang) }{ lang.marks().colon }{ said(&lesson.story[step].say) }</h3>
                <ul class="class-bars">{ for answers.chain([none]) }</ul>
            </section>
        }
    });
    let is_exercise = assigned_exercise(lesson).is_some();
    let passed = people.iter().filter(|person| person.goals_reached().any(|is_reached| is_reached)).count();
    let test = is_exercise.then(|| {
        html! {
            <section key="test">
                <h3>{ TEST.get(lang) }</h3>
                <ul class="class-bars">{ render_count_bar(words::PASSED.get(lang), true, passed, graded) }</ul>
            </section>
        }
    });
    let located = |problem: &GradingProblem| {
        let values =
            [("line", &*problem.line.to_string()), ("name", &problem.name), ("why", problem.why.get(lang))];
        localize(words::PROBLEM, lang, &values)
    };
    let notes = notes.iter().map(|note| note.get(lang).to_owned()).chain(warnings.iter().map(located));
    html! {
        <div>
            <div class="class-head">
                <p class="lead" role="status">
                    { localize(words::GRADED, lang, &[("title", title), ("n", &n), ("all", &all)]) }{ lang.marks().space }
                    { source.map(|(_, text)| text.get(lang)) }
                    if grades.judgement() != Judgement::Passed { <b class="bad">{ words::INCOMPLETE.get(lang) }</b> }
                </p>
                <button class="btn primary" type="button" onclick={save}>{ icon(Icon::Download) }{ words::SAVE_CSV.get(lang) }</button>
            </div>
            { render_grade_table(grades, lang) }
            <ul class="class-problems">
                { for problems.iter().map(|problem| html! { <li class="bad">{ located(problem) }</li> }) }
                { for notes.map(|note| html! { <li>{ note }</li> }) }
            </ul>
            <p class="hint">{ if is_exercise { words::TESTS_HELP } else { words::TABLE_HELP }.get(lang) }</p>
            <div class="class-summary">{ for goals.chain(questions).chain(test) }</div>
        </div>
    }
}

/// Returns the letter of a multiple-choice answer, starting with `A` for index 0.
fn answer_letter(index: usize) -> char {
    char::from(b'A' + index as u8)
}

fn render_count_bar(label: &str, is_right: bool, count: usize, all: usize) -> Html {
    html! {
        <li class={is_right.then_some("good")}>
            <span>{ label }{ if is_right { " ✓" } else { "" } }</span>
            <progress max={all.max(1).to_string()} value={count.to_string()} aria-hidden="true" />
            <b>{ count }</b>
        </li>
    }
}

fn render_grade_table(grades: &Grades, lang: Lang) -> Html {
    let (goals, questions) = (grades.goal_count(), grades.lesson.questions().count());
    let points = localize(words::POINTS, lang, &[("all", &(goals + questions).to_string())]);
    let goal = |goal| match assigned_exercise(&grades.lesson) {
        Some(_) => TEST.get(lang).to_owned(),
        None => numbered_label(words::GOAL, goal, lang),
    };
    let heads = [words::STUDENT.get(lang).to_owned(), points]
        .into_iter()
        .chain((0..goals).map(goal))
        .chain((0..questions).map(|question| numbered_label(words::QUESTION, question, lang)))
        .chain([words::IDENTICAL.get(lang).to_owned()]);
    html! {
        <div class="class-table" role="region" tabindex="0" aria-label={words::GRADES.get(lang)}>
            <table>
                <thead><tr>{ for heads.map(|head| html! { <th scope="col">{ head }</th> }) }</tr></thead>
                <tbody>{ for grades.people.iter().map(|person| render_student_row(grades, person, lang)) }</tbody>
            </table>
        </div>
    }
}

fn render_student_row(grades: &Grades, person: &Person, lang: Lang) -> Html {
    let blank = || html! { <td>{ if person.is_graded { "–" } else { "?" } }</td> };
    let attempt = |(goal, attempt): (usize, &Option<Attempt>)| {
        let Some(Attempt { is_reached, link, .. }) = attempt else { return blank() };
        let (reached, missed) = match assigned_exercise(&grades.lesson) {
            Some(_) => (words::CODE_PASSED, words::CODE_FAILED),
            None => (words::RUN_REACHED, words::RUN_MISSED),
        };
        let (class, mark, text) = if *is_reached { ("good", "✓", reached) } else { ("bad", "✗", missed) };
        let name = localize(text, lang, &[("name", &person.name), ("n", &(goal + 1).to_string())]);
        let check = person.failure_summary(lang).map(|checks| html! { <small>{ checks }</small> });
        html! { <td><a {class} href={link.clone()} target="_blank" aria-label={name.clone()} title={name}>{ mark }</a>{ check }</td> }
    };
    let answer = |((_, question), answer): ((usize, &Question), &Option<usize>)| {
        let Some(answer) = *answer else { return blank() };
        let (class, mark) = if question.is_right(answer) { ("good", "✓") } else { ("bad", "✗") };
        html! { <td {class}>{ format!("{} {mark}", answer_letter(answer)) }</td> }
    };
    let head = html! {
        <th scope="row">
            { &person.name }
            if !person.id.is_empty() && person.id != person.name { <small>{ &person.id }</small> }
            if !person.signed.is_empty() { <small>{ localize(words::SIGNED_AS, lang, &[("student", &person.signed)]) }</small> }
        </th>
    };
    let points = grades.points(person).map_or_else(blank, |points| html! { <td><b>{ points }</b></td> });
    let group = person
        .group
        .map(|group| html! { <span class="pill">{ numbered_label(words::GROUP, group - 1, lang) }</span> });
    let cells = [head, points]
        .into_iter()
        .chain(person.attempts.iter().enumerate().map(attempt))
        .chain(grades.lesson.questions().zip(&person.answers).map(answer))
        .chain([html! { <td>{ for group }</td> }]);
    html! { <tr>{ for cells }</tr> }
}
