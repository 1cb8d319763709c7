//! The header of the workbench: title and status of the properties, and below them a bar with the tools.

use super::tools::{Group, Tool, offered};
use crate::controls::icons::{Icon, brand, icon};
use crate::controls::{LangButton, book};
use crate::dialogs::search::SearchChip;
use crate::host::mode::Mode;
use crate::host::searches::Searches;
use crate::host::{Host, Shown, Theme};
use crate::inspector::ChecksPill;
use crate::words::{self, say, title};
use quorate::model::{Lang, Text};
use quorate::session::{Action, Session, Side};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct HeaderProps {
    pub(crate) host: Host,
    pub(crate) version: u32,
    pub(crate) lang: Lang,
    pub(crate) searches: Searches,
    pub(crate) on_mode: Callback<Mode>,
    pub(crate) on_lang: Callback<Lang>,
    pub(crate) on_theme: Callback<Theme>,
}

#[component]
pub(crate) fn Header(props: &HeaderProps) -> Html {
    let HeaderProps { host, lang, .. } = props;
    let lang = *lang;
    let (protocol, title, edited, (undo, redo), progress) = host.read(|session| {
        let labs = [Side::First, Side::Second].into_iter().filter_map(|side| session.lab(side));
        let protocol = labs.map(|lab| lab.run().spec().name.get(lang)).collect::<Vec<_>>().join(" | ");
        (
            protocol,
            title(session, lang),
            session.is_edited(),
            session.can_undo_redo(),
            progress(session, lang),
        )
    });
    let act = |action: Action| {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| host.act(action.clone()))
    };
    // A reader who tries to reach a goal returns to the story instead of writing a lesson.
    let is_reader = host.read(|session| session.goal().is_some());
    let [lesson, lesson_help] = if is_reader {
        [words::BACK_TO_LESSON; 2]
    } else {
        [words::lesson::LESSON, words::lesson::LESSON_HELP]
    }
    .map(|text| text.get(lang));
    let small = |which: Icon, name: Text, click: Callback<MouseEvent>, enabled: bool| {
        let name = name.get(lang);
        html! { <button class="btn icon-only" type="button" disabled={!enabled} aria-label={name} title={name} onclick={click}>{ icon(which) }</button> }
    };
    let see = |mode: Mode| {
        let onclick = props.on_mode.reform(move |_: MouseEvent| mode);
        html! { <button class="btn" type="button" {onclick}>{ mode.text().get(lang) }</button> }
    };
    let tool = |tool: Tool| {
        let (name, class) = tool.in_bar?;
        let class = classes!("btn", tool.simulates.then_some("simulates"), class);
        Some(
            html! { <button key={name.en} {class} type="button" onclick={host.shows(tool.shown)}>{ name.get(lang) }</button> },
        )
    };
    let tools = |group| offered(group).filter_map(tool).collect::<Html>();
    let show_search = {
        let host = host.clone();
        Callback::from(move |kind| host.show(Shown::Search(kind)))
    };
    let edited = edited.then(|| {
        html! { <button class="pill edited" type="button" title={words::EDITED_HELP.get(lang)} onclick={act(Action::Revert)}>{ words::EDITED.get(lang) }</button> }
    });
    let (theme_icon, theme_name) = theme_words(host.theme());
    html! {
        <header class="header">
            <h1 class="brand" aria-label={words::APP.get(lang)}>{ brand() }<span>{ words::APP.get(lang) }</span></h1>
            <div class="crumb">
                <span class="crumb-protocol">{ protocol }</span>
                <span class="crumb-between" aria-hidden="true">{ "›" }</span>
                <b class="crumb-title" title={title.clone()}>{ title.clone() }</b>
                <span class="crumb-edited">{ edited }</span>
                <button class="btn small crumb-lesson" id="write-lesson" type="button" aria-label={lesson} title={lesson_help} onclick={host.shows(Shown::Lesson)}>{ icon(Icon::Pencil) }<span>{ lesson }</span></button>
            </div>
            <span class="computing-slot" role="status">{ progress }</span>
            <span class="search-slot"><SearchChip {lang} searches={props.searches.clone()} on_show={show_search} /></span>
            <span class="checks-slot"><ChecksPill host={host.clone()} version={props.version} {lang} /></span>
            <span class="header-modes">
                { see(Mode::Watch) }
                { see(Mode::Present) }
                <button class="btn primary" type="button" onclick={host.shows(Shown::Share)}>{ words::SHARE.get(lang) }</button>
            </span>
            <div class="header-tools" role="group" aria-label={words::TOOLS.get(lang)}>
                <span>{ tools(Group::Open) }</span>
                <span>{ tools(Group::Search) }</span>
                <span>
                    { tools(Group::Publish) }
                    { book::link("btn book-button", lang) }
                </span>
                <span>
                    { small(Icon::Undo, words::UNDO, act(Action::Undo), undo) }
                    { small(Icon::Redo, words::REDO, act(Action::Redo), redo) }
                    <LangButton {lang} on_lang={props.on_lang.clone()} />
                    { small(theme_icon, theme_name, theme_click(props), true) }
                    { small(Icon::Help, words::KEYS_HELP, host.shows(Shown::Keys), true) }
                </span>
            </div>
            <span class="header-more">{ small(Icon::More, words::MORE, host.shows(Shown::Menu), true) }</span>
        </header>
    }
}

/// The progress of the computation, or a note that the run was too long.
fn progress(session: &Session, lang: Lang) -> Html {
    match session.computing() {
        Some(part) if part < 1.0 => {
            let percent = format!("{:.0}", part * 100.0);
            html! { <span class="pill computing">{ say(words::COMPUTING, lang, &[("n", &percent)]) }</span> }
        }
        None if session.is_cut_short() => {
            let at = words::moment(session.run().computed());
            let text = say(words::CUT_SHORT, lang, &[("at", &at)]);
            html! { <span class="pill later">{ text }</span> }
        }
        Some(_) | None => html! { <span /> },
    }
}

/// The icon and the name of a theme.
pub(crate) const fn theme_words(theme: Theme) -> (Icon, Text) {
    match theme {
        Theme::Auto => (Icon::Contrast, words::THEME_AUTO),
        Theme::Light => (Icon::Sun, words::THEME_LIGHT),
        Theme::Dark => (Icon::Moon, words::THEME_DARK),
    }
}

/// Switches to the next theme.
pub(crate) fn theme_click(props: &HeaderProps) -> Callback<MouseEvent> {
    let on_theme = props.on_theme.clone();
    let next = match props.host.theme() {
        Theme::Auto => Theme::Light,
        Theme::Light => Theme::Dark,
        Theme::Dark => Theme::Auto,
    };
    Callback::from(move |_: MouseEvent| on_theme.emit(next))
}
