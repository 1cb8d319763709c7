//! Builds a class's grade table from submissions that were exported from an online form.

use super::{BodyProps, lesson, words};
use crate::controls::icons::{Icon, icon};
use crate::host::sliced::in_slices;
use crate::host::{Host, Shown, Step};
use crate::platform::worker::Job;
use crate::platform::{dom, files};
use crate::script::{self, words::TEST};
use crate::words::{UNREADABLE, say};
use quorate::class::{Attempt, Grades, Grading, Person, Source, exercise_set_by, is_assignable};
use quorate::course::TestReport;
use quorate::model::{Lang, Text};
use quorate::scenario::{Question, Scenario, Words, to_json};
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The maximum size of a file of student submissions, in bytes.
const LIST_MAX: usize = 16 << 20;

/// The interval at which the test of a student's script is polled for its result, in ms.
const POLL_MS: i32 = 50;
/// The number of polls after which the test of a student's script is abandoned. This takes ten minutes, unless the
/// page is suspended.
const POLLS_MAX: usize = 12_000;

/// The most recently opened class list: a unique ID, the file name and the file contents.
#[derive(Default)]
struct List(RefCell<(u32, String, String)>);

/// Shows the grades of a class list, which must be in UTF-8.
pub(crate) fn open_list(host: &Host, file: &web_sys::File) {
    let (host, name, lang) = (host.clone(), file.name(), host.lang());
    if file.size() as usize > LIST_MAX {
        let most = (LIST_MAX >> 20).to_string();
        return host.complain(say(words::TOO_LARGE, lang, &[("name", &name), ("most", &most)]));
    }
    files::read_text(file, move |text| match text {
        None => host.complain(UNREADABLE.get(lang)),
        Some(text) if files::is_archive(&text) => {
            host.complain(say(words::ARCHIVE, lang, &[("name", &name)]))
        }
        Some(text) => {
            host.state::<List>().0.replace((host.gesture(), name, text));
            host.show(Shown::Class(Step::Grades));
        }
    });
}

enum State {
    /// Grading is in progress. Holds the number of graded submissions and the total number.
    Grading((usize, usize)),
    Refused(Words),
    Done(Rc<Grades>),
}

/// Grades the class list, stopping early if `is_waiting` returns `false`.
async fn grade(host: Host, state: UseStateSetter<State>, is_waiting: impl Fn() -> bool) {
    let lesson = (*host.read(lesson)).clone();
    let grading = {
        let list = host.state::<List>();
        let (_, name, text) = &*list.0.borrow();
        Grading::new(lesson, name, text)
    };
    let mut grading = match grading {
        Ok(grading) => grading.or_by_their_lesson(),
        Err(why) => return state.set(State::Refused(why)),
    };
    let mut shown = None;
    let mut step = |grading: &mut Grading| {
        let rows = grading.rows_graded();
        if is_waiting() && shown.replace(rows) != Some(rows) {
            state.set(State::Grading(rows));
        }
        let must_wait = script::waits(grading.lesson()) || grading.untested().is_some();
        (!is_waiting() || must_wait || grading.advance()).then_some(())
    };
    loop {
        in_slices(|| step(&mut grading)).await;
        if !is_waiting() {
            return;
        } else if script::waits(grading.lesson()) {
            if let Err(why) = script::fetch().await {
                return state.set(State::Refused(Words::each(|lang| why.get(lang).to_owned())));
            }
        } else if let Some(scenario) = grading.untested() {
            let report = test(&scenario, &is_waiting).await;
            grading.take_report(&scenario, report.as_ref());
        } else {
            return state.set(State::Done(Rc::new(grading.finish())));
        }
    }
}

/// Tests a student's script in the web worker. Returns `None` if the worker fails or times out, or if `is_waiting`
/// returns `false`.
async fn test(scenario: &Scenario, is_waiting: impl Fn() -> bool) -> Option<TestReport> {
    let news = Rc::new(Cell::new(None));
    let heard = Rc::clone(&news);
    let _job = Job::test(&to_json(scenario), move |said| heard.set(Some(said)))?;
    for _ in (0..POLLS_MAX).take_while(|_| is_waiting()) {
        dom::sleep(POLL_MS).await;
        if let Some(last @ (None | Some((_, false)))) = news.take() {
            return last.map(|(report, _)| report);
        }
    }
    None
}

#[component]
pub(super) fn GradesBody(props: &BodyProps) -> Html {
    let (host, lang) = (props.panel.host.clone(), props.panel.lang);
    let state = use_state(|| State::Grading((0, 0)));
    let setter = state.setter();
    let number = host.state::<List>().0.borrow().0;
    use_effect_with(number, move |_| {
        let wanted = Rc::new(());
        let waiting = Rc::downgrade(&wanted);
        spawn_local(grade(host, setter, move || waiting.strong_count() > 0));
        move || drop(wanted)
    });
    let body = match &*state {
        State::Grading((n, all)) => html! {
            <div>
                <p class="lead">{ say(words::ROWS_GRADED, lang, &[("n", &n.to_string()), ("all", &all.to_string())]) }</p>
                <progress max={all.to_string()} value={n.to_string()} aria-label={words::GRADING.get(lang)} />
            </div>
        },
        State::Refused(why) => html! { <p role="alert">{ why.get(lang) }</p> },
        State::Done(grades) if !is_assignable(&grades.lesson) => {
            html! { <p role="alert">{ words::NO_LESSON.get(lang) }</p> }
        }
        State::Done(grades) => report(grades, lang),
    };
    html! { <div class="class">{ body }</div> }
}

fn numbered(text: Text, index: usize, lang: Lang) -> String {
    say(text, lang, &[("n", &(index + 1).to_string())])
}

fn report(grades: &Rc<Grades>, lang: Lang) -> Html {
    let Grades { lesson, people, problems, warnings, .. } = &**grades;
    let save = {
        let grades = Rc::clone(grades);
        Callback::from(move |_: MouseEvent| {
            _ = dom::save_file("quorate-grades.csv", "text/csv", &grades.csv(lang))
        })
    };
    let title = Some(lesson.title.get(lang)).filter(|title| !title.is_empty());
    let title = title
        .or_else(|| Some(exercise_set_by(lesson)?.title.get(lang)))
        .unwrap_or(lesson.spec().name.get(lang));
    let graded = people.iter().filter(|person| person.is_graded).count();
    let (n, all) = (graded.to_string(), people.len().to_string());
    let source = [(Source::Links, words::BY_LINKS), (Source::Edition, words::BY_EDITION)];
    let source = source.into_iter().find(|(source, _)| *source == grades.source);
    let names = lesson.names(lang);
    let said = |words: &Words| names.authored(words.get(lang));
    let goals = lesson.goals().enumerate().map(|(goal, (beat, _))| {
        let reached = people.iter().filter(|person| person.reached().nth(goal) == Some(true)).count();
        html! {
            <section key={beat}>
                <h3>{ numbered(words::GOAL, goal, lang) }{ lang.marks().colon }{ said(&lesson.story[beat].say) }</h3>
                <ul class="class-bars">{ bar(words::REACHED.get(lang), true, reached, graded) }</ul>
            </section>
        }
    });
    let questions = lesson.questions().enumerate().map(|(number, (beat, question))| {
        let count = |answer| people.iter().filter(|one| one.is_graded && one.answers[number] == answer).count();
        let answers = question.answers.iter().enumerate().map(|(place, (text, is_right))| {
            bar(&format!("{}. {}", letter(place), said(text)), *is_right, count(Some(place)), graded)
        });
        let none = bar(words::UNANSWERED.get(lang), false, count(None), graded);
        html! {
            <section key={beat}>
                <h3>{ numbered(words::QUESTION, number, lang) }{ lang.marks().colon }{ said(&lesson.story[beat].say) }</h3>
                <ul class="class-bars">{ for answers.chain([none]) }</ul>
            </section>
        }
    });
    let is_exercise = exercise_set_by(lesson).is_some();
    let passed = people.iter().filter(|person| person.reached().any(|is_reached| is_reached)).count();
    let test = is_exercise.then(|| {
        html! {
            <section key="test">
                <h3>{ TEST.get(lang) }</h3>
                <ul class="class-bars">{ bar(words::PASSED.get(lang), true, passed, graded) }</ul>
            </section>
        }
    });
    let problems = problems.iter().chain(warnings).map(|problem| {
        let values =
            [("line", &*problem.line.to_string()), ("name", &problem.name), ("why", problem.why.get(lang))];
        html! { <li>{ say(words::PROBLEM, lang, &values) }</li> }
    });
    html! {
        <div>
            <div class="class-head">
                <p class="lead" role="status">
                    { say(words::GRADED, lang, &[("title", title), ("n", &n), ("all", &all)]) }{ lang.marks().space }
                    { source.map(|(_, text)| text.get(lang)) }
                </p>
                <button class="btn primary" type="button" onclick={save}>{ icon(Icon::Download) }{ words::SAVE_CSV.get(lang) }</button>
            </div>
            { table(grades, lang) }
            <p class="hint">{ if is_exercise { words::TESTS_HELP } else { words::TABLE_HELP }.get(lang) }</p>
            <ul class="class-problems">{ for problems }</ul>
            <div class="class-summary">{ for goals.chain(questions).chain(test) }</div>
        </div>
    }
}

/// Returns the letter of a multiple-choice answer, starting with `A` for index 0.
fn letter(place: usize) -> char {
    char::from(b'A' + place as u8)
}

fn bar(label: &str, is_right: bool, count: usize, all: usize) -> Html {
    html! {
        <li class={is_right.then_some("good")}>
            <span>{ label }{ if is_right { " ✓" } else { "" } }</span>
            <progress max={all.max(1).to_string()} value={count.to_string()} aria-hidden="true" />
            <b>{ count }</b>
        </li>
    }
}

fn table(grades: &Grades, lang: Lang) -> Html {
    let (goals, questions) = (grades.goals(), grades.lesson.questions().count());
    let points = say(words::POINTS, lang, &[("all", &(goals + questions).to_string())]);
    let goal = |goal| match exercise_set_by(&grades.lesson) {
        Some(_) => TEST.get(lang).to_owned(),
        None => numbered(words::GOAL, goal, lang),
    };
    let heads = [words::STUDENT.get(lang).to_owned(), points]
        .into_iter()
        .chain((0..goals).map(goal))
        .chain((0..questions).map(|question| numbered(words::QUESTION, question, lang)))
        .chain([words::IDENTICAL.get(lang).to_owned()]);
    html! {
        <div class="class-table" role="region" tabindex="0" aria-label={words::GRADES.get(lang)}>
            <table>
                <thead><tr>{ for heads.map(|head| html! { <th scope="col">{ head }</th> }) }</tr></thead>
                <tbody>{ for grades.people.iter().map(|person| row(grades, person, lang)) }</tbody>
            </table>
        </div>
    }
}

fn row(grades: &Grades, person: &Person, lang: Lang) -> Html {
    let blank = || html! { <td>{ if person.is_graded { "–" } else { "?" } }</td> };
    let attempt = |(goal, attempt): (usize, &Option<Attempt>)| {
        let Some(Attempt { is_reached, link, .. }) = attempt else { return blank() };
        let (reached, missed) = match exercise_set_by(&grades.lesson) {
            Some(_) => (words::CODE_PASSED, words::CODE_FAILED),
            None => (words::RUN_REACHED, words::RUN_MISSED),
        };
        let (class, mark, text) = if *is_reached { ("good", "✓", reached) } else { ("bad", "✗", missed) };
        let name = say(text, lang, &[("name", &person.name), ("n", &(goal + 1).to_string())]);
        let check = person.failure_summary(lang).map(|checks| html! { <small>{ checks }</small> });
        html! { <td><a {class} href={link.clone()} target="_blank" aria-label={name.clone()} title={name}>{ mark }</a>{ check }</td> }
    };
    let answer = |((_, question), answer): ((usize, &Question), &Option<usize>)| {
        let Some(answer) = *answer else { return blank() };
        let (class, mark) = if question.is_right(answer) { ("good", "✓") } else { ("bad", "✗") };
        html! { <td {class}>{ format!("{} {mark}", letter(answer)) }</td> }
    };
    let head = html! {
        <th scope="row">
            { &person.name }
            if !person.id.is_empty() && person.id != person.name { <small>{ &person.id }</small> }
            if !person.signed.is_empty() { <small>{ say(words::SIGNED_AS, lang, &[("student", &person.signed)]) }</small> }
        </th>
    };
    let points = grades.points(person).map_or_else(blank, |points| html! { <td><b>{ points }</b></td> });
    let group = person
        .group
        .map(|group| html! { <span class="pill">{ numbered(words::GROUP, group - 1, lang) }</span> });
    let cells = [head, points]
        .into_iter()
        .chain(person.attempts.iter().enumerate().map(attempt))
        .chain(grades.lesson.questions().zip(&person.answers).map(answer))
        .chain([html! { <td>{ for group }</td> }]);
    html! { <tr>{ for cells }</tr> }
}
