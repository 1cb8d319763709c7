//! The course controls around the code editor: the exercise menu, the task description and the student's saved drafts.

use super::{click, drafts, homework, source, ways, words};
use crate::controls::Picker;
use crate::host::{Host, Shown, Step, storage, student};
use crate::platform::dom;
use crate::words::say;
use quorate::course::Exercise;
use quorate::model::{Lang, Text};
use quorate::session::Action;
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// Renders the exercise menu, or only the exercise's title for homework.
pub(super) fn picker(host: &Host, exercise: Option<&Exercise>, lang: Lang) -> Html {
    let is_open_passed = drafts::has_passed(host, exercise, &host.read(source));
    if host.read(homework::handout).is_some() {
        return html! { <span>{ ways::title(exercise, lang) + mark(is_open_passed) }</span> };
    }
    let option = |listed| {
        let is_passed = if listed == exercise { is_open_passed } else { ways::is_passed(host, listed) };
        ways::title(listed, lang) + mark(is_passed)
    };
    let options: Vec<AttrValue> = ways::all().map(option).map(AttrValue::from).collect();
    let host = host.clone();
    let on_pick = Callback::from(move |place| ways::open(&host, ways::all().nth(place).flatten()));
    html! { <Picker label={words::EXERCISE.get(lang)} {options} chosen={ways::place_of(exercise)} {on_pick} /> }
}

const fn mark(is_passed: bool) -> &'static str {
    if is_passed { " ✓" } else { "" }
}

/// Renders a menu of the saved code other than the current draft, if there is any.
pub(super) fn earlier(host: &Host, exercise: Option<&'static Exercise>, lang: Lang) -> Option<Html> {
    let option = |drafts::Earlier { code, replaced_ms }: drafts::Earlier| {
        let date = |ms: f64| js_sys::Date::new(&ms.into()).to_locale_string(lang.tag(), &JsValue::UNDEFINED);
        let name = match replaced_ms {
            Some(ms) => say(words::REPLACED, lang, &[("when", &String::from(date(ms)))]),
            None => words::HAS_PASSED.get(lang).to_owned(),
        };
        (name + mark(drafts::has_passed(host, exercise, &code)), code)
    };
    let others = drafts::of_other_handouts(host, exercise).into_iter();
    let others = others.map(|code| (words::OTHER_HANDOUT.get(lang).to_owned(), code));
    let (names, all): (Vec<String>, Vec<String>) =
        drafts::earlier(host, exercise).into_iter().map(option).chain(others).unzip();
    if all.is_empty() {
        return None;
    }
    let label = words::EARLIER.get(lang);
    let options: Vec<AttrValue> =
        std::iter::once(label.into()).chain(names.into_iter().map(AttrValue::from)).collect();
    let open = host.read(source);
    let chosen = all.iter().position(|code| *code == open).map_or(0, |place| place + 1);
    let host = host.clone();
    let on_pick = Callback::from(move |place: usize| match place.checked_sub(1) {
        Some(place) => ways::open_with(&host, exercise, all.get(place).cloned()),
        None => ways::open(&host, exercise),
    });
    Some(html! { <Picker class="code-earlier" {label} {options} {chosen} {on_pick} /> })
}

/// Renders the task description, which is collapsed while a test result needs the space.
pub(super) fn task(host: &Host, exercise: Option<&'static Exercise>, is_folded: bool, lang: Lang) -> Html {
    let button = |text: Text, onclick: Callback<MouseEvent>| {
        html! { <button class="text-button" type="button" {onclick}>{ text.get(lang) }</button> }
    };
    let reset = click(host, move |host| {
        let starter = host
            .read(homework::handout)
            .and_then(|handout| storage::starter(&drafts::homework_key(exercise, &handout)));
        if drafts::replace(host, ways::with_code(exercise, starter, lang).script().unwrap_or_default()) {
            host.notify(words::WAS_RESET.get(lang));
        }
    });
    let usual = click(host, move |host| ways::open_with(host, exercise, Some(host.read(source))));
    let solved = exercise.filter(|_| host.read(homework::handout).is_none());
    let solve = solved.map(|exercise| click(host, move |host| show_solution(host, exercise)));
    let task = exercise.map_or(words::FREE_TASK, |exercise| exercise.task).get(lang);
    html! {
        <details class="code-task" open={!is_folded}>
            <summary>{ words::TASK.get(lang) }</summary>
            <p>{ crate::controls::with_code(task) }</p>
            if !host.is_embedded() {
                <div class="buttons">
                    { button(words::RESET, reset) }
                    { button(words::USUAL_RUN, usual) }
                    { for solve.map(|solve| button(words::SOLUTION, solve)) }
                </div>
            }
        </details>
    }
}

fn show_solution(host: &Host, exercise: &Exercise) {
    // Save a draft even if nothing has been typed yet, so that the student can return to it.
    if drafts::of(host, Some(exercise)).is_none() {
        drafts::keep(host);
    }
    host.act(Action::Open(Box::new(exercise.solution(host.lang())), None));
}

/// Renders a notice if the open code is not saved, is not the student's draft, or has an unknown author.
pub(super) fn note(host: &Host, exercise: Option<&'static Exercise>, lang: Lang) -> Option<Html> {
    if let Some(handout) = host.read(homework::handout).filter(|_| !student::is_working(host)) {
        let text = if handout.student.is_empty() { words::NEEDS_NAME } else { words::NOT_YOURS };
        return Some(html! {
            <p class="code-note">
                <span>{ say(text, lang, &[("student", &handout.student)]) }</span>
                <button class="btn small" type="button" onclick={host.shows(Shown::Class(Step::HandIn))}>{ words::ENTER_NAME.get(lang) }</button>
            </p>
        });
    }
    if drafts::is_refused(host) && drafts::of(host, exercise) != Some(host.read(source)) {
        return Some(html! { <p class="code-note"><span>{ words::NOT_STORED.get(lang) }</span></p> });
    }
    let shared = host.read(homework::handout).and_then(|handout| drafts::shared(exercise, &handout));
    if shared.is_some_and(|code| code == host.read(source) && drafts::of(host, exercise) == Some(code)) {
        return Some(html! { <p class="code-note"><span>{ words::WAS_SHARED.get(lang) }</span></p> });
    }
    // The buttons disappear with the notice, so move the focus to the panel.
    let back = click(host, move |host| {
        ways::open(host, exercise);
        dom::focus("#code");
    });
    let keep = click(host, |host| {
        drafts::keep(host);
        host.refresh();
        dom::focus("#code");
    });
    drafts::of(host, exercise).filter(|draft| *draft != host.read(source)).map(|_| {
        html! {
            <p class="code-note">
                <span>{ words::NOT_DRAFT.get(lang) }</span>
                <button class="btn small" type="button" onclick={back}>{ words::TO_DRAFT.get(lang) }</button>
                <button class="btn small" type="button" onclick={keep}>{ words::AS_DRAFT.get(lang) }</button>
            </p>
        }
    })
}
