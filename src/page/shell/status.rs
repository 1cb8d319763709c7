//! The status area of the header. It shows background searches and, in the Details view, the progress, the verdict
//! and the button that reverts the edits.

use crate::dialogs::search::SearchChip;
use crate::host::searches::Searches;
use crate::host::{DialogKind, PanelProps};
use crate::inspector::VerdictButton;
use crate::words::{self, localize};
use quorate::model::Lang;
use quorate::session::{History, Session};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct HeaderStatusProps {
    pub(super) panel: PanelProps,
    pub(super) searches: Searches,
}

#[component]
pub(super) fn HeaderStatus(HeaderStatusProps { panel, searches }: &HeaderStatusProps) -> Html {
    let (host, lang) = (&panel.host, panel.lang);
    let on_show = host.callback(|host, kind| host.show_dialog(DialogKind::Search(kind)));
    html! {
        <>
            <span class="search-slot"><SearchChip {lang} searches={searches.clone()} {on_show} /></span>
            if !host.is_narrated() {
                <span class="computing-slot" role="status">{ host.read(|session| render_progress(session, lang)) }</span>
                <span class="not-phone">if host.read(Session::is_edited) {
                    <button class="pill edited" type="button" title={words::EDITED_HELP.get(lang)} onclick={host.perform_on_click(History::Revert.into())}>{ words::EDITED.get(lang) }</button>
                }</span>
                <span class="checks-slot"><VerdictButton ..panel.clone() /></span>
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
