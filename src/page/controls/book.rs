//! The links to the book.

use crate::platform::dom;
use crate::words;
use quorate::model::Lang;
use yew::prelude::*;

/// A link to the book in this language; nothing unless it is served beside the page.
pub(crate) fn link(class: &'static str, lang: Lang) -> Html {
    html! {
        if let Some(href) = address(lang) {
            <a {class} {href} target="_blank" title={words::BOOK_HELP.get(lang)}>{ words::BOOK.get(lang) }</a>
        }
    }
}

/// A link to the essay on quorums, if the book is there.
pub(crate) fn essay(class: &'static str, lang: Lang) -> Option<Html> {
    let href = address(lang)? + "quorums.html";
    Some(html! { <a {class} {href} target="_blank">{ words::ESSAY.get(lang) }</a> })
}

/// The folder of the book in this language, if it is there.
pub(crate) fn address(lang: Lang) -> Option<String> {
    dom::has("[data-book]")
        .then(|| if lang == Lang::En { "book/".to_owned() } else { format!("book/{}/", lang.code()) })
}
