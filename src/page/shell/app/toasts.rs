//! Toast messages: notifications, errors and the notice that a run is large.

use crate::controls::icons::{Icon, icon};
use crate::host::Host;
use crate::platform::dom;
use crate::words;
use quorate::model::Lang;
use quorate::scenario::Scenario;
use std::rc::Rc;
use yew::prelude::*;

/// How long a notification is shown.
const STAYS_MS: i32 = 7_000;
/// The ID of the large-run notice. Other toasts get their IDs from [`Host::gesture`], which starts at 1.
const LARGE: u32 = 0;

struct Toast {
    id: u32,
    text: AttrValue,
    /// For an error, the scenario revision at the time. The toast stays until the scenario is edited.
    about: Option<Rc<Scenario>>,
    /// The scenario as it was opened. The toast is removed when another scenario is opened.
    opened: Rc<Scenario>,
    retry: Option<Callback<()>>,
}

/// The toasts that are currently shown.
pub(super) struct Toasts {
    list: Vec<Toast>,
    /// Whether the large-run notice is open, or `None` if the run is not large.
    large: Option<bool>,
    /// Called with the ID of the toast to close.
    on_close: Callback<u32>,
}

impl Toasts {
    pub(super) const fn new(on_close: Callback<u32>) -> Self {
        Self { list: Vec::new(), large: None, on_close }
    }

    /// Shows a message for a few seconds.
    pub(super) fn notify(&mut self, host: &Host, text: AttrValue) {
        let (id, on_close) = (self.add(host, text, None, None), self.on_close.clone());
        dom::after(STAYS_MS, move || on_close.emit(id));
    }

    /// Shows a message until it is closed or the scenario changes.
    pub(super) fn complain(&mut self, host: &Host, text: AttrValue, retry: Option<Callback<()>>) {
        self.add(host, text, Some(host.read(|session| Rc::clone(session.revision()))), retry);
    }

    fn add(
        &mut self,
        host: &Host,
        text: AttrValue,
        about: Option<Rc<Scenario>>,
        retry: Option<Callback<()>>,
    ) -> u32 {
        let id = host.gesture();
        self.list.retain(|toast| toast.text != text);
        self.list.push(Toast {
            id,
            text,
            about,
            retry,
            opened: host.read(|session| Rc::clone(session.opened())),
        });
        id
    }

    pub(super) fn close(&mut self, id: u32) {
        self.list.retain(|toast| toast.id != id);
        self.large = self.large.map(|is_open| is_open && id != LARGE);
    }

    /// Removes messages about another scenario, and opens the notice when the run has become large.
    pub(super) fn follow(&mut self, host: &Host) {
        host.read(|session| {
            self.list
                .retain(|toast| toast.about.as_ref().is_none_or(|it| Rc::ptr_eq(it, session.revision())));
            self.list.retain(|toast| Rc::ptr_eq(&toast.opened, session.opened()));
            if session.is_large() {
                self.large.get_or_insert(true);
            } else if session.computing().is_none() {
                self.large = None;
            }
        });
    }

    pub(super) fn view(&self, lang: Lang) -> Html {
        let large = (self.large == Some(true)).then(|| (LARGE, words::LARGE_RUN.get(lang).into(), None));
        let toast = |(id, text, retry): (u32, AttrValue, Option<Callback<()>>)| {
            let retry = retry.map(|retry| {
                self.on_close.reform(move |_: MouseEvent| {
                    retry.emit(());
                    id
                })
            });
            let onclick = self.on_close.reform(move |_: MouseEvent| id);
            html! {
                <p key={id} class="toast">
                    <span>{ text }</span>
                    if let Some(onclick) = retry { <button class="btn retry" type="button" {onclick}>{ words::FETCH_AGAIN.get(lang) }</button> }
                    <button class="btn icon-only" type="button" aria-label={words::CLOSE.get(lang)} {onclick}>{ icon(Icon::Close) }</button>
                </p>
            }
        };
        large
            .into_iter()
            .chain(self.list.iter().map(|toast| (toast.id, toast.text.clone(), toast.retry.clone())))
            .map(toast)
            .collect()
    }
}
