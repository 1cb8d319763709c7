//! The course controls around the code editor: the exercise menu, the task description and the student's saved drafts.

use super::{drafts, exercises, homework, source_code, words};
use crate::controls::Picker;
use crate::host::{ClassroomDialog, DialogKind, Host, storage, student};
use crate::platform::dom;
use crate::words::localize;
use quorate::course::Exercise;
use quorate::model::{Lang, Text};
use quorate::session::Open;
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// Renders the exercise menu, or only the exercise's title for homework.
pub(super) fn render_exercise_picker(host: &Host, exercise: Option<&Exercise>, lang: Lang) -> Html {
    let is_open_passed = drafts::has_passed(host, exercise, &host.read(source_code));
    if host.read(homework::current_handout).is_some() {
        return html! { <span>{ exercises::title(exercise, lang) + passed_suffix(is_open_passed) }</span> };
    }
    let option = |listed| {
        let is_passed = if listed == exercise { is_open_passed } else { exercises::is_passed(host, listed) };
        exercises::title(listed, lang) + passed_suffix(is_passed)
    };
    let options: Vec<AttrValue> = exercises::all().map(option).map(AttrValue::from).collect();
    let on_pick = host.callback(|host, index| exercises::open(host, exercises::all().nth(index).flatten()));
    html! { <Picker label={words::EXERCISE.get(lang)} {options} chosen={exercises::index_of(exercise)} {on_pick} /> }
}

const fn passed_suffix(is_passed: bool) -> &'static str {
    if is_passed { " ✓" } else { "" }
}

/// Renders a menu of the saved code other than the current draft, if there is any.
pub(super) fn render_earlier_drafts_picker(
    host: &Host,
    exercise: Option<&'static Exercise>,
    lang: Lang,
) -> Option<Html> {
    let option = |drafts::EarlierDraft { code, replaced_ms }: drafts::EarlierDraft| {
        let date = |ms: f64| js_sys::Date::new(&ms.into()).to_locale_string(lang.tag(), &JsValue::UNDEFINED);
        let name = match replaced_ms {
            Some(ms) => localize(words::REPLACED, lang, &[("when", &String::from(date(ms)))]),
            None => words::HAS_PASSED.get(lang).to_owned(),
        };
        (name + passed_suffix(drafts::has_passed(host, exercise, &code)), code)
    };
    let others = drafts::drafts_in_other_handouts(host, exercise).into_iter();
    let others = others.map(|code| (words::OTHER_HANDOUT.get(lang).to_owned(), code));
    let (names, all): (Vec<String>, Vec<String>) =
        drafts::earlier_drafts(host, exercise).into_iter().map(option).chain(others).unzip();
    if all.is_empty() {
        return None;
    }
    let label = words::EARLIER.get(lang);
    let options: Vec<AttrValue> =
        std::iter::once(label.into()).chain(names.into_iter().map(AttrValue::from)).collect();
    let open = host.read(source_code);
    let chosen = all.iter().position(|code| *code == open).map_or(0, |index| index + 1);
    let on_pick = host.callback(move |host, index: usize| match index.checked_sub(1) {
        Some(index) => exercises::open_with_code(host, exercise, all.get(index).cloned()),
        None => exercises::open(host, exercise),
    });
    Some(html! { <Picker class="code-earlier" {label} {options} {chosen} {on_pick} /> })
}

/// Renders the task description, which is collapsed while a test result needs the space.
pub(super) fn render_task_description(
    host: &Host,
    exercise: Option<&'static Exercise>,
    is_folded: bool,
    lang: Lang,
) -> Html {
    let button = |text: Text, onclick: Callback<MouseEvent>| {
        html! { <button class="text-button" type="button" {onclick}>{ text.get(lang) }</button> }
    };
    let reset = host.callback(move |host, _| {
        let starter = host.read(homework::current_handout).and_then(|handout| {
            storage::load_starter_code(&drafts::homework_storage_key(exercise, &handout))
        });
        if drafts::replace_open_code(
            host,
            exercises::scenario_with_code(exercise, starter, lang).script().unwrap_or_default(),
        ) {
            host.notify(crate::platform::dom::with_platform_keys(words::WAS_RESET.get(lang)));
        }
    });
    let usual =
        host.callback(move |host, _| exercises::open_with_code(host, exercise, Some(host.read(source_code))));
    let solved = exercise.filter(|_| host.read(homework::current_handout).is_none());
    let solve = solved.map(|exercise| host.callback(move |host, _| show_solution(host, exercise)));
    let task = exercise.map_or(words::FREE_TASK, |exercise| exercise.task).get(lang);
    html! {
        <details class="code-task" open={!is_folded}>
            <summary>{ words::TASK.get(lang) }</summary>
            <p>{ crate::controls::render_inline_code(task) }</p>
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
    if drafts::current_draft(host, Some(exercise)).is_none() {
        drafts::save_open_code(host);
    }
    host.perform(Open::Scenario(Box::new(exercise.solution(host.lang())), None));
}

/// Renders a notice if the open code is not saved, is not the student's draft, or has an unknown author.
pub(super) fn render_draft_notice(
    host: &Host,
    exercise: Option<&'static Exercise>,
    lang: Lang,
) -> Option<Html> {
    if let Some(handout) =
        host.read(homework::current_handout).filter(|_| !student::is_own_handout_open(host))
    {
        let text = if handout.student.is_empty() { words::NEEDS_NAME } else { words::NOT_YOURS };
        return Some(html! {
            <p class="code-note">
                <span>{ localize(text, lang, &[("student", &handout.student)]) }</span>
                <button class="btn small" type="button" onclick={host.show_dialog_on_click(DialogKind::Classroom(ClassroomDialog::HandIn))}>{ words::ENTER_NAME.get(lang) }</button>
            </p>
        });
    }
    if drafts::has_save_failed(host) && drafts::current_draft(host, exercise) != Some(host.read(source_code))
    {
        return Some(html! { <p class="code-note"><span>{ words::NOT_STORED.get(lang) }</span></p> });
    }
    let shared = host
        .read(homework::current_handout)
        .and_then(|handout| drafts::legacy_shared_draft(exercise, &handout));
    if shared.is_some_and(|code| {
        code == host.read(source_code) && drafts::current_draft(host, exercise) == Some(code)
    }) {
        return Some(html! { <p class="code-note"><span>{ words::WAS_SHARED.get(lang) }</span></p> });
    }
    // The buttons disappear with the notice, so move the focus to the panel.
    let back = host.callback(move |host, _| {
        exercises::open(host, exercise);
        dom::focus("#code");
    });
    let keep = host.callback(|host, _| {
        drafts::save_open_code(host);
        host.refresh();
        dom::focus("#code");
    });
    drafts::current_draft(host, exercise).filter(|draft| *draft != host.read(source_code)).map(|_| {
        html! {
            <p class="code-note">
                <span>{ words::NOT_DRAFT.get(lang) }</span>
                <button class="btn small" type="button" onclick={back}>{ words::TO_DRAFT.get(lang) }</button>
                <button class="btn small" type="button" onclick={keep}>{ words::AS_DRAFT.get(lang) }</button>
            </p>
        }
    })
}
