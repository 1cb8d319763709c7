//! The gallery cards that open a protocol's sandbox.

use crate::host::PanelDialogProps;
use crate::words::{self, localize};
use quorate::catalogue::{Entry, PROTOCOLS};
use quorate::model::Lang;
use yew::prelude::*;

/// Renders the card that opens a protocol's sandbox.
pub(super) fn render_card(props: &PanelDialogProps, entry: &'static Entry) -> Html {
    let (host, lang) = (props.panel.host.clone(), props.panel.lang);
    html! {
        <li key="sandbox">
            <button class="gallery-card" type="button" onclick={move |_| crate::sandbox::open(&host, entry)}>
                <span class="gallery-title"><b>{ localize(words::SANDBOX_OF, lang, &[("protocol", entry.name.get(lang))]) }</b></span>
                <span class="gallery-text">{ words::SANDBOX_TEXT.get(lang) }</span>
            </button>
        </li>
    }
}

/// Renders the sandbox section if the query is empty, or consists of a sandbox keyword and an optional protocol name.
pub(super) fn render_section(props: &PanelDialogProps, query: &str) -> Option<Html> {
    let is_keyword = |word: &&str| {
        let mut keywords = Lang::ALL.iter().flat_map(|lang| words::SANDBOX_KEYWORDS.get(*lang).split(' '));
        keywords.any(|keyword| keyword == *word || word.len() > 3 && keyword.starts_with(word))
    };
    if !query.is_empty() && !query.split_whitespace().any(|word| is_keyword(&word)) {
        return None;
    }
    let name =
        Vec::from_iter(query.split_whitespace().filter(|word| !is_keyword(word) && *word != "cluster"))
            .join(" ");
    let current = props.panel.host.read(|session| session.scenario().entry);
    let entry = match name.is_empty() {
        true => PROTOCOLS.iter().find(|entry| *entry == current).or(PROTOCOLS.first()),
        false => PROTOCOLS.iter().find(|entry| {
            entry.id == name.replace(' ', "-") || entry.name.get(props.panel.lang).to_lowercase() == name
        }),
    };
    Some(super::render_section(
        words::SANDBOX.get(props.panel.lang),
        html! { <ul class="gallery-cards">{ render_card(props, entry?) }</ul> },
    ))
}
