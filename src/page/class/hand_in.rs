//! The student's dialog, which shows their name, their progress and the link that they hand in.

use super::scorm::Lms;
use super::{has_student_name, sign_in, words, work_tracker};
use crate::controls::CopyBox;
use crate::controls::icons::{Icon, icon};
use crate::host::{ClassroomDialog, DialogKind, Host, PanelDialogProps, storage, student};
use crate::platform::dom;
use crate::script::homework;
use crate::words::{format_number, localize};
use quorate::model::Lang;
use quorate::scenario::{STUDENT_NAME_MAX, Scenario, level_id, levels_lesson, read, to_link};
use quorate::session::{Lesson, Open};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const NAME_INPUT_ID: &str = "student";

#[component]
pub(super) fn HandInDialogBody(props: &PanelDialogProps) -> Html {
    let (host, lang) = (&props.panel.host, props.panel.lang);
    let handout = host.read(|session| Rc::clone(session.opened()));
    let name = || html! { <div><StudentNameForm ..props.clone() /></div> };
    let is_own = student::is_own_handout_open(host);
    if !host.read(has_student_name) || !is_own && host.read(homework::current_handout).is_some() {
        return name();
    }
    let student = handout.handout.as_ref().map_or("", |handout| &handout.student);
    let rename = host.callback(|host, _: MouseEvent| {
        sign_in::sign_out(host);
        host.show_dialog(DialogKind::Classroom(ClassroomDialog::HandIn));
    });
    let lead = html! {
        <p class="lead">
            { localize(words::SIGNED, lang, &[("student", student)]) }{ " " }
            if Lms::find().is_none() {
                <button class="text-button" type="button" onclick={rename}>{ words::RENAME.get(lang) }</button>
            }
        </p>
    };
    if let Some(work) = homework::submission(host) {
        return html! { <div class="share">{ lead }{ render_code_submission(host, &work, lang) }</div> };
    }
    let Some((work, is_reported)) = work_tracker::current_work(host) else { return name() };
    let (handout, work, linked) = match handout.is_levels_handout().then(levels_lesson).flatten() {
        // The link opens the first level, whose story steps have the same indices among all levels.
        Some(all) => {
            let first = read(&level_id(0)).map(|first| Rc::new(handout.level_for_same_reader(first)));
            (Rc::new(all), work_tracker::work_on_levels(host), first.unwrap_or_else(|| Rc::clone(&handout)))
        }
        None => (Rc::clone(&handout), work, Rc::clone(&handout)),
    };
    let unanswered = |step| if work.is_skipped(step) { words::SKIPPED } else { words::UNANSWERED };
    let questions = handout.questions().map(|(step, _)| (step, [unanswered(step), words::ANSWERED]));
    let goals = handout.goals().map(|(step, _)| (step, [words::UNREACHED, words::REACHED]));
    let mut tasks: Vec<_> = questions.chain(goals).collect();
    tasks.sort_by_key(|(step, _)| *step);
    let tasks = tasks.into_iter().map(|(step, states)| {
        let is_done = work.is_done(step) && !work.is_skipped(step);
        let question = handout.questions().find(|(own, _)| *own == step);
        let answer = question.and_then(|(_, question)| question.answers.get(work.first_answer(step)?));
        let attempt = work.attempt_scenario(&handout, step).filter(|_| is_own && !linked.is_levels_handout());
        // A tick beside a wrong answer would read as “correct”.
        let is_wrong = answer.is_some_and(|(_, is_right)| !is_right);
        let state = if is_wrong { words::INCORRECT } else { states[usize::from(is_done)] };
        let is_good = is_done && !is_wrong;
        html! {
            <li key={step} class={is_good.then_some("good")}>
                { icon(if is_good { Icon::Check } else { Icon::Dash }) }
                <span>
                    { host.format_author_text(handout.story[step].say.get(lang)) }
                    if let Some((answer, _)) = answer { <b>{ host.format_author_text(answer.get(lang)) }</b> }
                    if let Some(attempt) = attempt { { render_reopen_button(props, step, attempt) } }
                </span>
                <small>{ state.get(lang) }</small>
            </li>
        }
    });
    if !is_own {
        return html! {
            <div class="share">
                <p class="lead">{ localize(words::PROGRESS_OF, lang, &[("student", student)]) }</p>
                <ul class="class-tasks">{ for tasks }</ul>
                { name() }
            </div>
        };
    }
    html! {
        <div class="share">
            { lead }
            if work_tracker::is_unsaved(host) { { render_unsaved_warning(lang) } }
            <ul class="class-tasks">{ for tasks }</ul>
            if Lms::find().is_some_and(|lms| !lms.is_for_credit()) {
                <p>{ words::NO_CREDIT.get(lang) }</p>
            } else if is_reported {
                <p>{ localize(words::REPORTED, lang, &[("score", &format_number(work.score(&handout).round(), 0))]) }</p>
            } else {
                <CopyBox label={words::YOUR_LINK} text={format!("{}{}", dom::base_url(), work.link(&linked))} {lang} lines=2 />
                <p class="hint">{ words::YOUR_LINK_HELP.get(lang) }</p>
            }
        </div>
    }
}

/// Renders a button that reopens the student's saved attempt at a goal.
fn render_reopen_button(props: &PanelDialogProps, story_step: usize, attempt: Scenario) -> Html {
    let (host, on_close) = (props.panel.host.clone(), props.on_close.clone());
    let onclick = move |_| {
        let handout = host.read(|session| (**session.opened()).clone());
        host.perform(Open::Scenario(Box::new(attempt.clone()), None));
        host.perform(Open::MadeFrom(Box::new(handout)));
        host.perform(Lesson::TryOwn(story_step));
        on_close.emit(());
    };
    html! { <button class="text-button" type="button" {onclick}>{ words::OPEN_ATTEMPT.get(props.panel.lang) }</button> }
}

fn render_unsaved_warning(lang: Lang) -> Html {
    html! { <p class="class-problems" role="alert">{ words::NOT_SAVED.get(lang) }</p> }
}

/// Renders the test status of an exercise's code, and the link to hand in.
fn render_code_submission(host: &Host, work: &Scenario, lang: Lang) -> Html {
    let (title, is_passed) = match homework::test_status(host) {
        Ok(progress) => progress,
        Err(why) => return html! { <p role="alert">{ why }</p> },
    };
    html! {
        <>
            <ul class="class-tasks">
                <li class={is_passed.then_some("good")}>
                    { icon(if is_passed { Icon::Check } else { Icon::Dash }) }
                    <span>{ title }</span>
                    <small>{ if is_passed { words::PASSED } else { words::NOT_PASSED }.get(lang) }</small>
                </li>
            </ul>
            <CopyBox label={words::YOUR_CODE} text={dom::base_url() + &to_link(work, None)} {lang} lines=2 />
            <p class="hint">{ words::YOUR_LINK_HELP.get(lang) }</p>
        </>
    }
}

/// Asks for the student's name. The field is not prefilled, because the previous name may be another student's.
#[component]
fn StudentNameForm(props: &PanelDialogProps) -> Html {
    let (host, lang) = (&props.panel.host, props.panel.lang);
    let input = use_node_ref();
    let has_room = use_memo((), |()| storage::has_free_space());
    use_effect_with((), |()| dom::select_text_soon(NAME_INPUT_ID.to_owned()));
    let onsubmit = {
        let (host, input, on_close) = (host.clone(), input.clone(), props.on_close.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let student = input.cast::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default();
            sign_in::sign_in_as(&host, &student);
            on_close.emit(());
            dom::focus_soon("go-on".to_owned());
        })
    };
    html! {
        <form class="share" {onsubmit}>
            <p class="lead">{ if host.read(homework::current_handout).is_some() { words::WHO_CODES } else { words::WHO_LEAD }.get(lang) }</p>
            if *has_room { <p class="lead">{ words::KEEP_LINK.get(lang) }</p> } else { { render_unsaved_warning(lang) } }
            <div class="note">
                <label for={NAME_INPUT_ID}>{ words::YOUR_NAME.get(lang) }</label>
                <input ref={input} id={NAME_INPUT_ID} class="text-box" type="text" autocomplete="off" required=true pattern=".*\\S.*" maxlength={STUDENT_NAME_MAX.to_string()} />
            </div>
            <div class="buttons"><button class="btn primary" type="submit">{ words::BEGIN.get(lang) }</button></div>
        </form>
    }
}
