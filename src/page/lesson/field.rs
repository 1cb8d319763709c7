//! An input that edits a localised text in the current interface language.

use crate::controls::{GestureIdTracker, input_value};
use crate::host::Host;
use crate::words::{lesson as texts, localize};
use quorate::model::Lang;
use quorate::scenario::LocalizedText;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct LocalizedTextInputProps {
    pub(super) host: Host,
    pub(super) id: AttrValue,
    pub(super) label: AttrValue,
    pub(super) lang: Lang,
    pub(super) words: LocalizedText,
    /// The maximum length in characters.
    pub(super) most: usize,
    /// The number of lines. With more than one, the input is a text area.
    #[prop_or(1)]
    pub(super) lines: u32,
    /// Whether the text is required in at least one language.
    #[prop_or_default]
    pub(super) needed: bool,
    /// Whether the label is only read by screen readers.
    #[prop_or_default]
    pub(super) bare: bool,
    /// Called with the updated localised text and the gesture ID.
    pub(super) on_write: Callback<(LocalizedText, u32)>,
}

#[component]
pub(super) fn LocalizedTextInput(props: &LocalizedTextInputProps) -> Html {
    let LocalizedTextInputProps { id, label, lang, words, most, lines, needed, bare, on_write, .. } =
        props.clone();
    let gestures = use_memo((), |()| GestureIdTracker::new(&props.host));
    // The text being typed, which may be newer than the one in the session.
    let draft = use_mut_ref(|| None::<String>);
    // Whether a required text is currently empty. The story keeps the old text until something is typed.
    let blank = use_state_eq(|| false);
    let own = words.own(lang);
    let mut others = words.clone();
    others.own_mut(lang).clear();
    let other = others.get(lang).to_owned();
    let oninput = {
        let (other, blank, draft) = (other.clone(), blank.setter(), Rc::clone(&draft));
        Callback::from(move |event: InputEvent| {
            let area = event.target_dyn_into::<web_sys::HtmlTextAreaElement>();
            let text = area.map_or_else(|| input_value(&event), |area| area.value());
            let is_blank = needed && text.trim().is_empty() && other.trim().is_empty();
            blank.set(is_blank);
            *draft.borrow_mut() = Some(text.clone());
            if !is_blank {
                let mut words = others.clone();
                *words.own_mut(lang) = text;
                on_write.emit((words, gestures.current_id()));
            }
        })
    };
    let onblur = {
        let (blank, draft) = (blank.setter(), Rc::clone(&draft));
        Callback::from(move |_: FocusEvent| {
            *draft.borrow_mut() = None;
            blank.set(false);
        })
    };
    let value = draft.borrow().clone().unwrap_or_else(|| own.clone());
    // An input without a visible label shows the label as its placeholder.
    let placeholder = if bare && other.is_empty() { label.clone() } else { other.into() };
    let is_full = value.chars().count() >= most;
    let most = most.to_string();
    let note = match (*blank, is_full) {
        (true, _) => texts::LESSON_BLANK.get(lang).to_owned(),
        (false, true) => localize(texts::FIELD_FULL, lang, &[("n", &most)]),
        (false, false) => String::new(),
    };
    let input = if lines > 1 {
        html! { <textarea id={id.clone()} rows={lines.to_string()} maxlength={most.clone()} {placeholder} {value} {oninput} {onblur} /> }
    } else {
        html! { <input type="text" id={id.clone()} class="text-box" autocomplete="off" maxlength={most} {placeholder} {value} {oninput} {onblur} /> }
    };
    html! {
        <div class="note">
            <label for={id} class={bare.then_some("unseen")}>{ label }</label>
            { input }
            <small role="status">{ note }</small>
        </div>
    }
}
