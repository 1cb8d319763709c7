//! The page header, with the title and the buttons for scenarios, tools, the Details view and sharing. It is the
//! same whether or not the Details view is open.

use crate::class::words::HAND_IN;
use crate::controls::{LangButton, Menu, book};
use crate::host::mode::PageMode;
use crate::host::{ClassroomDialog, DialogKind, PanelProps};
use crate::sandbox;
use crate::watch::PresenterOverlay;
use crate::words::{self, scenario_title};
use quorate::model::Lang;
use quorate::session::Session;
use yew::prelude::*;

/// The DOM ID of the Tools button.
pub(super) const TOOLS_BUTTON_ID: &str = "tools";

#[derive(Clone, PartialEq, Properties)]
pub(super) struct HeaderProps {
    pub(super) panel: PanelProps,
    pub(super) mode: PageMode,
    pub(super) on_mode: Callback<PageMode>,
    pub(super) on_lang: Callback<Lang>,
    pub(super) on_veil: Callback<PresenterOverlay>,
    /// The run status and the tools menu, or `None` until the rest of the page has loaded.
    pub(super) rest: Option<(Html, Html)>,
}

#[component]
pub(super) fn Header(props: &HeaderProps) -> Html {
    let HeaderProps { panel: PanelProps { host, lang, .. }, mode, on_mode, .. } = props;
    let (lang, mode) = (*lang, *mode);
    let (title, is_handout) =
        host.read(|session| (header_title(session, lang), session.opened().handout.is_some()));
    let (status, tools) = props
        .rest
        .clone()
        .unwrap_or_else(|| (Html::default(), html! { <p>{ words::FETCHING.get(lang) }</p> }));
    let on_open = host.callback(|host, ()| {
        host.load_editing_code();
        host.refresh();
    });
    let is_sandbox = host.read(sandbox::is_sandbox_open);
    let is_open = mode == PageMode::Details;
    let other = if is_open { PageMode::Watch } else { PageMode::Details };
    // An assignment is submitted instead of shared.
    let (share, shown) = if is_handout {
        (HAND_IN, DialogKind::Classroom(ClassroomDialog::HandIn))
    } else {
        (words::SHARE, DialogKind::Share)
    };
    let subject =
        match is_sandbox && !is_open && host.read(|session| session.opened().title.get(lang).is_empty()) {
            true => html! { <p class="intro">{ words::INTRO.get(lang) }</p> },
            false => html! { <p title={title.clone()}>{ &title }</p> },
        };
    let to_sandbox = host.callback(|host, _| {
        sandbox::open(host, host.read(|session| session.scenario().entry));
        crate::platform::dom::focus_soon("live-toggle".to_owned());
    });
    html! {
        <header class="top">
            <div class="top-title"><h1>{ words::APP.get(lang) }</h1>{ subject }</div>
            <div class="top-status">{ status }</div>
            if is_sandbox && mode == PageMode::Watch {
                { sandbox::render_tour_button(host, lang) }
                { book::render_essay_link("btn quiet essay", lang) }
            }
            // The buttons that come and go stand first, so that the others keep their places.
            if mode == PageMode::Present {
                <button class="btn quiet not-phone" type="button" onclick={props.on_veil.reform(|_| PresenterOverlay::QrCode)}>{ words::PRESENT_CODE.get(lang) }</button>
                <button class="btn quiet" type="button" onclick={on_mode.reform(|_| PageMode::Watch)}>{ words::PRESENT_END.get(lang) }</button>
            }
            // The language can also be changed in the tools menu.
            if is_sandbox {
                <LangButton {lang} on_lang={&props.on_lang} />
            } else {
                <button class="btn quiet" type="button" onclick={to_sandbox}>{ words::SANDBOX.get(lang) }</button>
            }
            <button class="btn quiet" type="button" onclick={host.show_dialog_on_click(DialogKind::Gallery)}>{ words::SCENARIOS.get(lang) }</button>
            <Menu id={TOOLS_BUTTON_ID} name={words::TOOLS.get(lang)} class="btn quiet" {on_open}>{ tools }</Menu>
            <button class="btn quiet" type="button" disabled={mode == PageMode::Watch && host.read(Session::has_invalid_starting_state)} aria-expanded={is_open.to_string()} onclick={on_mode.reform(move |_| other)}>{ words::DETAILS.get(lang) }</button>
            <button class="btn" type="button" onclick={host.show_dialog_on_click(shown)}>{ share.get(lang) }</button>
        </header>
    }
}

/// Returns the title for the header. This is the lesson's title unless the lesson was edited outside a goal.
fn header_title(session: &Session, lang: Lang) -> String {
    let lesson = (!session.is_edited() || session.goal().is_some()).then_some(session.origin());
    let lesson = lesson.map(|lesson| lesson.title.get(lang).to_owned()).filter(|title| !title.is_empty());
    let title = lesson.unwrap_or_else(|| scenario_title(session, lang));
    // Show who signed the assignment, because the link may come from another student.
    match session.opened().handout.as_ref().map_or("", |handout| &handout.student) {
        "" => title,
        student => format!("{student} · {title}"),
    }
}
