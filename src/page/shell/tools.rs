//! The Tools menu, with the analyses, teaching tools and page settings.

use crate::controls::{LangButton, book};
use crate::host::mode::PageMode;
use crate::host::searches::SearchKind;
use crate::host::{DialogKind, Host, Theme};
use crate::words;
use quorate::model::{Lang, Text};
use quorate::session::History;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ToolsMenuProps {
    pub(super) host: Host,
    pub(super) lang: Lang,
    pub(super) theme: Theme,
    /// Whether the book is served alongside the page. It can become available while the page is open.
    pub(super) has_book: bool,
    /// Whether the run is simulated rather than recorded.
    pub(super) is_simulated: bool,
    /// Whether undo, redo and revert are available.
    pub(super) can_go_back: [bool; 3],
    pub(super) on_mode: Callback<PageMode>,
    pub(super) on_lang: Callback<Lang>,
    pub(super) on_theme: Callback<Theme>,
}

#[component]
pub(super) fn ToolsMenu(props: &ToolsMenuProps) -> Html {
    let (host, lang) = (&props.host, props.lang);
    let item = |name: Text, onclick: Callback<MouseEvent>| {
        html! { <button key={name.en} class="btn" type="button" {onclick}>{ name.get(lang) }</button> }
    };
    let dialog = |name: Text, shown: DialogKind| {
        (props.is_simulated || !dialog_needs_simulation(shown))
            .then(|| item(name, host.show_dialog_on_click(shown)))
    };
    let back =
        [(words::UNDO, History::Undo), (words::REDO, History::Redo), (words::EDITED_HELP, History::Revert)];
    let back = back
        .into_iter()
        .zip(props.can_go_back)
        .filter(|(_, can)| *can)
        .map(|((name, action), _)| item(name, host.callback(move |host, _| host.perform(action))));
    let (colours, next) = match props.theme {
        Theme::Auto => (words::THEME_AUTO, Theme::Light),
        Theme::Light => (words::THEME_LIGHT, Theme::Dark),
        Theme::Dark => (words::THEME_DARK, Theme::Auto),
    };
    // Keep the menu open, because reaching the desired theme may take two clicks.
    let recolour = props.on_theme.reform(move |event: MouseEvent| {
        event.stop_propagation();
        next
    });
    let search = if props.is_simulated { SearchKind::FindCounterexample } else { SearchKind::CheckHistory };
    html! {
        <>
            <div>{ for back }</div>
            <div>
                { dialog(words::ANALYSES, DialogKind::Search(search)) }
                { crate::sandbox::render_state_button(host, lang) }
                { item(words::MODE_PRESENT, props.on_mode.reform(|_| PageMode::Present)) }
                { dialog(words::lesson::WRITE_A_LESSON, DialogKind::LessonEditor) }
            </div>
            <div>
                if props.has_book {
                    { book::render_essay_link("btn", lang) }
                    { book::render_link("btn", lang) }
                }
                <button class="btn" type="button" onclick={recolour}>{ colours.get(lang) }</button>
                { dialog(words::KEYS_HELP, DialogKind::KeyboardShortcuts) }
                <LangButton {lang} on_lang={&props.on_lang} />
            </div>
        </>
    }
}

/// Returns whether a dialog needs a simulated run and is therefore unavailable for a recording.
pub(super) fn dialog_needs_simulation(shown: DialogKind) -> bool {
    matches!(shown, DialogKind::LessonEditor | DialogKind::Embed)
        || matches!(shown, DialogKind::Search(kind) if kind != SearchKind::CheckHistory)
}
