//! A read-only text box with a copy button.

use super::icons::{Icon, icon};
use crate::platform::dom;
use crate::words;
use quorate::model::{Lang, Text};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct CopyBoxProps {
    pub(crate) label: Text,
    pub(crate) text: AttrValue,
    pub(crate) lang: Lang,
    pub(crate) lines: u32,
}

/// A read-only text box with a button that copies the text and shows whether that succeeded.
#[component]
pub(crate) fn CopyBox(props: &CopyBoxProps) -> Html {
    let lang = props.lang;
    let outcome = use_state(|| None::<bool>);
    {
        let outcome = outcome.clone();
        use_effect_with(props.text.clone(), move |_| outcome.set(None));
    }
    let area = use_node_ref();
    let copy = {
        let (outcome, text, area) = (outcome.clone(), props.text.clone(), area.clone());
        Callback::from(move |_: MouseEvent| {
            let outcome = outcome.clone();
            dom::copy_to_clipboard(&text, move |done| outcome.set(Some(done)));
            // Also select the text, because some systems can paste a selection without a `copy` event.
            if let Some(area) = area.cast::<web_sys::HtmlTextAreaElement>() {
                area.select();
            }
        })
    };
    let label = props.label.get(lang);
    let (mark, word) = match *outcome {
        Some(true) => (Icon::Check, words::COPIED),
        Some(false) | None => (Icon::Copy, words::COPY),
    };
    let status = match *outcome {
        Some(true) => words::COPIED.get(lang),
        Some(false) => words::COPY_FAILED.get(lang),
        None => "",
    };
    html! {
        <div class="copy-box">
            <div class="part-head">
                <h3>{ label }</h3>
                <button class="btn primary" type="button" onclick={copy}>{ icon(mark) }{ word.get(lang) }</button>
            </div>
            <textarea ref={area} readonly=true aria-label={label} rows={props.lines.to_string()} value={&props.text} spellcheck="false" />
            <p class={if *outcome == Some(false) { "hint" } else { "unseen" }} role="status">{ status }</p>
        </div>
    }
}
