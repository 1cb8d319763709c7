//! A number input. It commits its value when the user has finished typing, not on every keystroke. If the value is
//! invalid, it shows the allowed range.

use super::input_value;
use crate::platform::dom::Timeout;
use crate::words::format_number;
use yew::prelude::*;

/// How long a number input shows its allowed range after an invalid entry, in ms.
const RANGE_HINT_DURATION_MS: i32 = 5_000;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct NumberBoxProps {
    pub(crate) label: AttrValue,
    /// The value, or `None` if the box is empty.
    pub(crate) value: Option<f64>,
    pub(crate) min: f64,
    pub(crate) max: f64,
    #[prop_or(1.0)]
    pub(crate) step: f64,
    #[prop_or_default]
    pub(crate) placeholder: AttrValue,
    /// Called with the new value, or with `None` if the box was cleared.
    pub(crate) on_change: Callback<Option<f64>>,
    #[prop_or_default]
    pub(crate) class: Classes,
}

#[component]
pub(crate) fn NumberBox(props: &NumberBoxProps) -> Html {
    // The text being typed, kept here so that an update of the panel does not remove it.
    let draft = use_state(|| None::<String>);
    let is_invalid = use_state(|| false);
    {
        let invalid_flag = is_invalid.clone();
        use_effect_with(*is_invalid, move |is_invalid| {
            let timeout =
                is_invalid.then(|| Timeout::new(RANGE_HINT_DURATION_MS, move || invalid_flag.set(false)));
            move || drop(timeout)
        });
    }
    let shown = draft
        .as_ref()
        .cloned()
        .unwrap_or_else(|| props.value.map_or_else(String::new, |value| format_number(value, 3)));
    let oninput = {
        let (draft, is_invalid) = (draft.clone(), is_invalid.clone());
        Callback::from(move |event: InputEvent| {
            draft.set(Some(input_value(&event)));
            is_invalid.set(false);
        })
    };
    let onchange = {
        let (draft, on_change, was) = (draft.clone(), props.on_change.clone(), props.value);
        let is_invalid = is_invalid.clone();
        let (min, max) = (props.min, props.max);
        Callback::from(move |event: Event| {
            let text = input_value(&event);
            let value = text.trim().parse::<f64>().ok().filter(|value| value.is_finite());
            draft.set(None);
            is_invalid
                .set(value.is_none_or(|value| !(min..=max).contains(&value)) && !text.trim().is_empty());
            if text.trim().is_empty() {
                on_change.emit(None);
            } else if let Some(value) = value.map(|value| value.clamp(min, max))
                && Some(value) != was
            {
                on_change.emit(Some(value));
            }
        })
    };
    let onblur = Callback::from(move |_: FocusEvent| draft.set(None));
    html! {
        <>
        <input
            class={classes!("number", props.class.clone())}
            type="number"
            inputmode="decimal"
            min={props.min.to_string()}
            max={props.max.to_string()}
            step={props.step.to_string()}
            value={shown}
            placeholder={props.placeholder.clone()}
            aria-label={props.label.clone()}
            {oninput}
            {onchange}
            {onblur}
        />
        if *is_invalid {
            <small class="number-range" role="alert">{ format!("{} – {}", format_number(props.min, 0), format_number(props.max, 0)) }</small>
        }
        </>
    }
}
