//! The student's dialog, which shows their name, their progress and the link that they hand in.

use super::scorm::Lms;
use super::{BodyProps, desk, is_signed, signing, words};
use crate::controls::CopyBox;
use crate::controls::icons::{Icon, icon};
use crate::host::{Host, Shown, Step, storage, student};
use crate::platform::dom;
use crate::script::homework;
use crate::words::{number, say};
use quorate::model::Lang;
use quorate::scenario::{STUDENT_MAX, Scenario, to_link};
use quorate::session::Action;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const NAME: &str = "student";

#[component]
pub(super) fn HandIn(props: &BodyProps) -> Html {
    let (host, lang) = (&props.panel.host, props.panel.lang);
    let handout = host.read(|session| Rc::clone(session.opened()));
    let name = || html! { <div><Name ..props.clone() /></div> };
    let is_own = student::is_working(host);
    if !host.read(is_signed) || !is_own && host.read(homework::handout).is_some() {
        return name();
    }
    let student = handout.handout.as_ref().map_or("", |handout| &handout.student);
    let rename = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| {
            signing::sign_out(&host);
            host.show(Shown::Class(Step::HandIn));
        })
    };
    let lead = html! {
        <p class="lead">
            { say(words::SIGNED, lang, &[("student", student)]) }{ " " }
            if Lms::find().is_none() {
                <button class="text-button" type="button" onclick={rename}>{ words::RENAME.get(lang) }</button>
            }
        </p>
    };
    if let Some(work) = homework::work(host) {
        return html! { <div class="share">{ lead }{ code(host, &work, lang) }</div> };
    }
    let Some((work, is_reported)) = desk::work(host) else { return name() };
    let unanswered = |beat| if work.is_skipped(beat) { words::SKIPPED } else { words::UNANSWERED };
    let questions = handout.questions().map(|(beat, _)| (beat, [unanswered(beat), words::ANSWERED]));
    let goals = handout.goals().map(|(beat, _)| (beat, [words::UNREACHED, words::REACHED]));
    let mut tasks: Vec<_> = questions.chain(goals).collect();
    tasks.sort_by_key(|(beat, _)| *beat);
    let tasks = tasks.into_iter().map(|(beat, states)| {
        let is_done = work.is_done(beat) && !work.is_skipped(beat);
        let question = handout.questions().find(|(own, _)| *own == beat);
        let answer = question.and_then(|(_, question)| question.answers.get(work.first_answer(beat)?));
        let attempt = work.attempted(&handout, beat).filter(|_| is_own);
        // A tick beside a wrong answer would read as “correct”.
        let is_wrong = answer.is_some_and(|(_, is_right)| !is_right);
        let state = if is_wrong { words::INCORRECT } else { states[usize::from(is_done)] };
        let is_good = is_done && !is_wrong;
        html! {
            <li key={beat} class={is_good.then_some("good")}>
                { icon(if is_good { Icon::Check } else { Icon::Dash }) }
                <span>
                    { host.authored(handout.story[beat].say.get(lang)) }
                    if let Some((answer, _)) = answer { <b>{ host.authored(answer.get(lang)) }</b> }
                    if let Some(attempt) = attempt { { reopen(props, beat, attempt) } }
                </span>
                <small>{ state.get(lang) }</small>
            </li>
        }
    });
    if !is_own {
        return html! {
            <div class="share">
                <p class="lead">{ say(words::PROGRESS_OF, lang, &[("student", student)]) }</p>
                <ul class="class-tasks">{ for tasks }</ul>
                { name() }
            </div>
        };
    }
    html! {
        <div class="share">
            { lead }
            if desk::is_unsaved(host) { { not_saved(lang) } }
            <ul class="class-tasks">{ for tasks }</ul>
            if Lms::find().is_some_and(|lms| !lms.is_for_credit()) {
                <p>{ words::NO_CREDIT.get(lang) }</p>
            } else if is_reported {
                <p>{ say(words::REPORTED, lang, &[("score", &number(work.score(&handout).round(), 0))]) }</p>
            } else {
                <CopyBox label={words::YOUR_LINK} text={format!("{}{}", dom::base_address(), work.link(&handout))} {lang} lines=2 />
                <p class="hint">{ words::YOUR_LINK_HELP.get(lang) }</p>
            }
        </div>
    }
}

/// Renders a button that reopens the student's saved attempt at a goal.
fn reopen(props: &BodyProps, beat: usize, attempt: Scenario) -> Html {
    let (host, on_close) = (props.panel.host.clone(), props.on_close.clone());
    let onclick = move |_| {
        let handout = host.read(|session| (**session.opened()).clone());
        host.act(Action::Open(Box::new(attempt.clone()), None));
        host.act(Action::MadeFrom(Box::new(handout)));
        host.act(Action::Try(beat));
        on_close.emit(());
    };
    html! { <button class="text-button" type="button" {onclick}>{ words::OPEN_ATTEMPT.get(props.panel.lang) }</button> }
}

fn not_saved(lang: Lang) -> Html {
    html! { <p class="class-problems" role="alert">{ words::NOT_SAVED.get(lang) }</p> }
}

/// Renders the test status of an exercise's code, and the link to hand in.
fn code(host: &Host, work: &Scenario, lang: Lang) -> Html {
    let (title, is_passed) = match homework::progress(host) {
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
            <CopyBox label={words::YOUR_CODE} text={dom::base_address() + &to_link(work, None)} {lang} lines=2 />
            <p class="hint">{ words::YOUR_LINK_HELP.get(lang) }</p>
        </>
    }
}

/// Asks for the student's name. The field is not prefilled, because the previous name may be another student's.
#[component]
fn Name(props: &BodyProps) -> Html {
    let (host, lang) = (&props.panel.host, props.panel.lang);
    let input = use_node_ref();
    let has_room = use_memo((), |()| storage::has_room());
    use_effect_with((), |()| dom::select_soon(NAME.to_owned()));
    let onsubmit = {
        let (host, input, on_close) = (host.clone(), input.clone(), props.on_close.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let student = input.cast::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default();
            signing::sign(&host, &student);
            on_close.emit(());
            dom::focus_soon("go-on".to_owned());
        })
    };
    html! {
        <form class="share" {onsubmit}>
            <p class="lead">{ if host.read(homework::handout).is_some() { words::WHO_CODES } else { words::WHO_LEAD }.get(lang) }</p>
            if *has_room { <p class="lead">{ words::KEEP_LINK.get(lang) }</p> } else { { not_saved(lang) } }
            <div class="note">
                <label for={NAME}>{ words::YOUR_NAME.get(lang) }</label>
                <input ref={input} id={NAME} class="text-box" type="text" autocomplete="off" required=true pattern=".*\\S.*" maxlength={STUDENT_MAX.to_string()} />
            </div>
            <div class="buttons"><button class="btn primary" type="submit">{ words::BEGIN.get(lang) }</button></div>
        </form>
    }
}
