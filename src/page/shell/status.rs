//! The status area of the header. It shows background searches and, in the Details view, the progress, the verdict
//! and the undo, redo and revert buttons.

use crate::controls::icons::{Icon, icon};
use crate::dialogs::search::SearchChip;
use crate::host::searches::Searches;
use crate::host::{DialogKind, PanelProps};
use crate::inspector::VerdictButton;
use crate::words::{self, localize};
use quorate::model::{Lang, Text};
use quorate::session::{History, Session};
use yew::prelude::*;

pub(super) fn render_status(panel: &PanelProps, searches: &Searches) -> Html {
    let (host, lang) = (&panel.host, panel.lang);
    let on_show = {
        let host = host.clone();
        move |kind| host.show_dialog(DialogKind::Search(kind))
    };
    let act = |command: History| host.perform_on_click(command.into());
    let small = |which: Icon, name: Text, command: History, is_enabled: bool| {
        let name = name.get(lang);
        html! { <button class="btn quiet icon-only not-phone" type="button" disabled={!is_enabled} aria-label={name} title={name} onclick={act(command)}>{ icon(which) }</button> }
    };
    let (is_edited, (undo, redo)) = host.read(|session| (session.is_edited(), session.can_undo_redo()));
    html! {
        <>
            <span class="search-slot"><SearchChip {lang} searches={searches.clone()} {on_show} /></span>
            if !host.is_narrated() {
                <span class="computing-slot" role="status">{ host.read(|session| render_progress(session, lang)) }</span>
                <span class="not-phone">if is_edited {
                    <button class="pill edited" type="button" title={words::EDITED_HELP.get(lang)} onclick={act(History::Revert)}>{ words::EDITED.get(lang) }</button>
                }</span>
                <span class="checks-slot"><VerdictButton ..panel.clone() /></span>
                { small(Icon::Undo, words::UNDO, History::Undo, undo) }
                <span class="redo not-phone">{ small(Icon::Redo, words::REDO, History::Redo, redo) }</span>
            }
        </>
    }
}

/// Renders the progress of the computation, or a note that the run was too long.
fn render_progress(session: &Session, lang: Lang) -> Html {
    match session.computing() {
        Some(part) if part < 1.0 => {
            let percent = format!("{:.0}", part * 100.0);
            html! { <span class="pill computing">{ localize(words::COMPUTING, lang, &[("n", &percent)]) }</span> }
        }
        None if session.has_reached_live_limit() => {
            html! { <span class="pill later">{ words::RUN_FULL.get(lang) }</span> }
        }
        None if session.is_cut_short() => {
            let at = words::format_time(session.run().computed());
            let text = localize(words::CUT_SHORT, lang, &[("at", &at)]);
            html! { <span class="pill later">{ text }</span> }
        }
        Some(_) | None => html! { <span /> },
    }
}
