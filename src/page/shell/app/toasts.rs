//! Toast messages: notifications, errors, the notice that a run is large and the question about an ambiguous file.

use crate::controls::icons::{Icon, icon};
use crate::host::{Host, ToastButton};
use crate::platform::dom;
use crate::words;
use quorate::model::Lang;
use quorate::scenario::{LocalizedText, Scenario};
use quorate::session::{Open, Session};
use std::rc::{Rc, Weak};
use yew::prelude::*;

/// How long a notification is shown.
const TOAST_DURATION_MS: i32 = 7_000;
/// The ID of the large-run notice. Other toasts get their IDs from [`Host::new_gesture_id`], which starts at 1.
const LARGE_RUN_TOAST_ID: u32 = 0;
const QUESTION_TOAST_ID: u32 = u32::MAX;

struct Toast {
    id: u32,
    text: AttrValue,
    /// For an error, the scenario revision at the time. The toast stays until the scenario is edited.
    error_revision: Option<Rc<Scenario>>,
    /// The scenario as it was opened. The toast is removed when another scenario is opened.
    opened_scenario: Rc<Scenario>,
    button: Option<ToastButton>,
}

/// An ambiguity of the scenario's file, with a button for each reading. It stays through edits.
struct Question {
    text: LocalizedText,
    answers: Vec<(LocalizedText, Callback<MouseEvent>)>,
}

/// The toasts that are currently shown.
pub(super) struct Toasts {
    list: Vec<Toast>,
    /// Whether the large-run notice is open, or `None` if the run is not large.
    is_large_run_notice_open: Option<bool>,
    question: Option<Question>,
    /// The scenario revision from which `question` was taken.
    question_revision: Weak<Scenario>,
    pub(super) is_question_closed: bool,
    /// Called with the ID of the toast to close.
    on_close: Callback<u32>,
}

impl Toasts {
    pub(super) const fn new(on_close: Callback<u32>) -> Self {
        Self {
            list: Vec::new(),
            is_large_run_notice_open: None,
            question: None,
            question_revision: Weak::new(),
            is_question_closed: false,
            on_close,
        }
    }

    /// Shows a message for a few seconds.
    pub(super) fn notify(&mut self, host: &Host, text: AttrValue) {
        let (id, on_close) = (self.add(host, text, None, None), self.on_close.clone());
        dom::run_after(TOAST_DURATION_MS, move || on_close.emit(id));
    }

    /// Shows a message until it is closed or the scenario changes.
    pub(super) fn show_error(&mut self, host: &Host, text: AttrValue, button: Option<ToastButton>) {
        self.add(host, text, Some(host.read(|session| Rc::clone(session.scenario_at_last_edit()))), button);
    }

    /// Asks about the scenario's first ambiguity, if the scenario has changed.
    pub(super) fn update_question(&mut self, host: &Host) {
        let revision = host.read(|session| Rc::downgrade(session.scenario_at_last_edit()));
        if self.question_revision.ptr_eq(&revision) {
            return;
        }
        let answer = |(label, reading): (LocalizedText, Scenario)| {
            let host = host.clone();
            (label, Callback::from(move |_| host.perform(Open::Scenario(Box::new(reading.clone()), None))))
        };
        self.question_revision = revision;
        self.question = host.read(Session::ambiguity).map(|open| Question {
            text: open.notice,
            answers: open.readings.into_iter().map(answer).collect(),
        });
    }

    fn add(
        &mut self,
        host: &Host,
        text: AttrValue,
        error_revision: Option<Rc<Scenario>>,
        button: Option<ToastButton>,
    ) -> u32 {
        let id = host.new_gesture_id();
        self.list.retain(|toast| toast.text != text);
        self.list.push(Toast {
            id,
            text,
            error_revision,
            button,
            opened_scenario: host.read(|session| Rc::clone(session.opened())),
        });
        id
    }

    pub(super) fn close(&mut self, id: u32) {
        self.list.retain(|toast| toast.id != id);
        self.is_question_closed |= id == QUESTION_TOAST_ID;
        self.is_large_run_notice_open =
            self.is_large_run_notice_open.map(|is_open| is_open && id != LARGE_RUN_TOAST_ID);
    }

    /// Removes messages about another scenario, and opens the notice when the run has become large.
    pub(super) fn on_session_change(&mut self, host: &Host) {
        host.read(|session| {
            self.list.retain(|toast| {
                toast.error_revision.as_ref().is_none_or(|it| Rc::ptr_eq(it, session.scenario_at_last_edit()))
            });
            self.list.retain(|toast| Rc::ptr_eq(&toast.opened_scenario, session.opened()));
            if session.is_large() {
                self.is_large_run_notice_open.get_or_insert(true);
            } else if session.computing().is_none() {
                self.is_large_run_notice_open = None;
            }
        });
    }

    pub(super) fn view(&self, lang: Lang) -> Html {
        let large = (self.is_large_run_notice_open == Some(true))
            .then(|| (LARGE_RUN_TOAST_ID, words::LARGE_RUN.get(lang).into(), Vec::new()));
        let question = self.question.iter().filter(|_| !self.is_question_closed).map(|question| {
            let own = |text: &LocalizedText| AttrValue::from(text.get(lang).to_owned());
            let buttons = question.answers.iter().map(|(label, onclick)| (own(label), onclick.clone()));
            (QUESTION_TOAST_ID, own(&question.text), buttons.collect())
        });
        let listed = self.list.iter().map(|toast| {
            let id = toast.id;
            let button = toast.button.clone().map(|(label, on_press)| {
                let onclick = self.on_close.reform(move |_: MouseEvent| {
                    on_press.emit(());
                    id
                });
                (label, onclick)
            });
            (id, toast.text.clone(), Vec::from_iter(button))
        });
        let toast = |(id, text, buttons): (u32, AttrValue, Vec<(AttrValue, Callback<MouseEvent>)>)| {
            let buttons = buttons.into_iter().map(|(label, onclick)| {
                html! { <button class="btn retry" type="button" {onclick}>{ label }</button> }
            });
            let onclick = self.on_close.reform(move |_: MouseEvent| id);
            html! {
                <p key={id} class={classes!("toast", (id == QUESTION_TOAST_ID).then_some("ambiguity"))}>
                    <span>{ text }</span>
                    { for buttons }
                    <button class="btn icon-only" type="button" aria-label={words::CLOSE.get(lang)} {onclick}>{ icon(Icon::Close) }</button>
                </p>
            }
        };
        large.into_iter().chain(listed).chain(question).map(toast).collect()
    }
}
