//! The menu with the commands that have no room in the header on a phone.

use super::header::{HeaderProps, theme_click, theme_words};
use super::tools::{Group, offered};
use crate::controls::icons::{Icon, icon};
use crate::controls::{Dialog, LangButton, book};
use crate::host::Shown;
use crate::host::mode::Mode;
use crate::words;
use quorate::model::Text;
use quorate::session::Action;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct MenuProps {
    pub(crate) header: HeaderProps,
    pub(crate) on_close: Callback<()>,
}

#[component]
pub(crate) fn Menu(props: &MenuProps) -> Html {
    let MenuProps { header, on_close } = props;
    let lang = header.lang;
    let go = |name: Text, which: Shown| {
        html! { <button class="btn" type="button" onclick={header.host.shows(which)}>{ name.get(lang) }</button> }
    };
    let tools = |group| offered(group).map(|tool| go(tool.name, tool.shown)).collect::<Html>();
    let see = |mode: Mode| {
        let (on_mode, on_close) = (header.on_mode.clone(), on_close.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            on_close.emit(());
            on_mode.emit(mode);
        });
        html! { <button class="btn" type="button" {onclick}>{ mode.text().get(lang) }</button> }
    };
    let act = |name: Text, mark: Icon, enabled: bool, action: Action| {
        let host = header.host.clone();
        html! { <button class="btn" type="button" disabled={!enabled} onclick={Callback::from(move |_: MouseEvent| host.act(action.clone()))}>{ icon(mark) }{ name.get(lang) }</button> }
    };
    let ((undo, redo), edited) = header.host.read(|session| (session.can_undo_redo(), session.is_edited()));
    let (theme_icon, theme_name) = theme_words(header.host.theme());
    html! {
        <Dialog title={words::MORE.get(lang)} {lang} on_close={on_close.clone()}>
            <div class="menu">
                { see(Mode::Watch) }
                { tools(Group::Open) }
                { book::link("btn", lang) }
                <div class="menu-group">{ tools(Group::Search) }</div>
                { tools(Group::Publish) }
                { act(words::UNDO, Icon::Undo, undo, Action::Undo) }
                { act(words::REDO, Icon::Redo, redo, Action::Redo) }
                { act(words::EDITED_HELP, Icon::Close, edited, Action::Revert) }
                <LangButton {lang} on_lang={header.on_lang.clone()} />
                <button class="btn" type="button" onclick={theme_click(header)}>{ icon(theme_icon) }{ theme_name.get(lang) }</button>
                { go(words::KEYS_HELP, Shown::Keys) }
            </div>
        </Dialog>
    }
}
