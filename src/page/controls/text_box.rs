//! A field for one line of text.

use super::input_value;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct TextBoxProps {
    pub(crate) value: AttrValue,
    /// Receives the text when the user presses Enter or leaves the field.
    pub(crate) on_change: Callback<String>,
    /// The accessible name, unless the field is inside a `<label>`.
    #[prop_or_default]
    pub(crate) label: Option<AttrValue>,
    #[prop_or_default]
    pub(crate) placeholder: Option<AttrValue>,
    /// The ID of a `<datalist>` with suggestions.
    #[prop_or_default]
    pub(crate) list: Option<AttrValue>,
    #[prop_or_default]
    pub(crate) maxlength: Option<AttrValue>,
    #[prop_or_default]
    pub(crate) class: Classes,
}

#[component]
pub(crate) fn TextBox(props: &TextBoxProps) -> Html {
    // Yew resets an input to its `value` on every render, which would erase the text being typed.
    let draft = use_state(|| None::<AttrValue>);
    let set_draft = Callback::from(draft.setter());
    let oninput = set_draft.reform(|event: InputEvent| Some(input_value(&event).into()));
    let onblur = set_draft.reform(|_| None);
    let onchange = props.on_change.reform(move |event: Event| {
        let text = input_value(&event);
        set_draft.emit(None);
        text
    });
    html! {
        <input
            type="text"
            class={props.class.clone()}
            aria-label={props.label.clone()}
            placeholder={props.placeholder.clone()}
            list={props.list.clone()}
            maxlength={props.maxlength.clone()}
            spellcheck="false"
            autocomplete="off"
            autocapitalize="off"
            value={draft.as_ref().unwrap_or(&props.value).clone()}
            {oninput}
            {onchange}
            {onblur}
        />
    }
}
