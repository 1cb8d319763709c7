//! The button that switches the interface language.

use quorate::model::Lang;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct LangButtonProps {
    pub(crate) lang: Lang,
    pub(crate) on_lang: Callback<Lang>,
}

/// A button for the next language, labelled in that language.
#[component]
pub(crate) fn LangButton(props: &LangButtonProps) -> Html {
    let next = props.lang.next();
    let (short, label) = next.label();
    let click = props.on_lang.reform(move |_: MouseEvent| next);
    html! {
        <button class="btn lang" type="button" lang={next.tag()} aria-label={label} title={label} onclick={click}>
            { short }
        </button>
    }
}
