//! The search results from the book.

use crate::controls::book;
use crate::platform::dom;
use crate::words;
use quorate::lookup::{BookHeading, BookIndex};
use quorate::model::Lang;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The most headings that are listed, so that the scenarios below them stay in view.
const HEADINGS_MAX: usize = 3;

#[derive(PartialEq, Properties)]
pub(super) struct BookResultsProps {
    pub(super) query: AttrValue,
    pub(super) lang: Lang,
    /// The other results.
    pub(super) children: Html,
}

/// Lists the headings that match a query, if the book is served with the page. They come before the other results
/// only if their titles or topics match.
#[component]
pub(super) fn BookResults(BookResultsProps { query, lang, children }: &BookResultsProps) -> Html {
    let (index, base) = (use_state(|| None::<Rc<BookIndex>>), book::base_url(*lang));
    let setter = index.setter();
    use_effect_with(base.clone(), move |base| {
        let list = base.as_ref().map(|base| format!("{base}headings.txt"));
        spawn_local(async move {
            if let Some(list) = list {
                setter.set(dom::fetch_text(&list).await.map(|list| Rc::new(BookIndex::parse(&list))));
            }
        });
    });
    let titled = index.as_ref().map(|index| index.search_titles(query)).unwrap_or_default();
    let others = index
        .as_ref()
        .filter(|_| titled.is_empty())
        .map(|index| index.search_texts(query))
        .unwrap_or_default();
    let base = base.unwrap_or_default();
    let item = |BookHeading { address, title, chapter }: &BookHeading| {
        html! { <li><a href={format!("{base}{address}")} target="_blank">{ title }</a>{ " " }<small>{ chapter }</small></li> }
    };
    let list = |found: Vec<&BookHeading>| {
        html! {
            <nav class="gallery-book" aria-label={words::GALLERY_IN_BOOK.get(*lang)} hidden={found.is_empty()}>
                <b>{ words::GALLERY_IN_BOOK.get(*lang) }</b>
                <ul>{ for found.into_iter().take(HEADINGS_MAX).map(item) }</ul>
            </nav>
        }
    };
    html! { <>{ list(titled) }{ children.clone() }{ list(others) }</> }
}
