//! A slider for a single value.

use super::{GestureIdTracker, KEY_REPEAT_WINDOW_MS, SliderScale, arrow_key_increases, input_value};
use crate::host::Host;
use crate::platform::dom::{self, use_css_property};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// How far a finger moves sideways before it drags the slider.
const DRAG_START_PX: i32 = 6;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct SliderProps {
    pub(crate) host: Host,
    /// Accessible name.
    pub(crate) label: AttrValue,
    /// The slider's current value.
    pub(crate) value: u64,
    /// How positions map to values.
    pub(crate) scale: SliderScale,
    /// The value as text for screen readers.
    pub(crate) text: AttrValue,
    /// Called with the new value, and the gesture ID that groups a drag into one undo step.
    pub(crate) on_change: Callback<(u64, u32)>,
}

#[component]
pub(crate) fn Slider(props: &SliderProps) -> Html {
    let gestures = use_memo((), |()| GestureIdTracker::new(&props.host));
    let filled = (props.scale.filled_fraction(props.value) * 1e4).round() as u32;
    let node = use_css_property("--fill", format!("{}%", f64::from(filled) / 100.0));
    // The result and time of the last key press, because keys can repeat faster than the panel renders.
    let typed = use_mut_ref(|| (0, f64::MIN));
    let (least, most) = props.scale.position_bounds();
    // A browser moves the thumb as soon as a finger lands, although it may be about to scroll. So a touch counts only
    // once it has moved sideways or is lifted. This is where it landed, until then.
    let undecided_touch = use_mut_ref(|| None::<(i32, i32)>);
    // The position that has not been reported yet. The element's own is reset by every render.
    let pending = use_mut_ref(|| None);
    let commit = {
        let (gestures, scale, on_change) = (gestures.clone(), props.scale, props.on_change.clone());
        let (touch, pending) = (undecided_touch.clone(), pending.clone());
        Callback::from(move |()| {
            let position = pending.borrow_mut().take_if(|_| touch.borrow().is_none());
            if let Some(position) = position {
                on_change.emit((scale.value_at(position), gestures.current_id()));
            }
        })
    };
    let oninput = {
        let pending = pending.clone();
        commit.reform(move |event: InputEvent| *pending.borrow_mut() = input_value(&event).parse().ok())
    };
    let onpointermove = {
        let touch = undecided_touch.clone();
        commit.reform(move |event: PointerEvent| {
            touch.borrow_mut().take_if(|(x, y)| {
                (event.client_x() - *x).abs() > (event.client_y() - *y).abs().max(DRAG_START_PX)
            });
        })
    };
    let position = props.scale.position_of(props.value).to_string();
    let onpointercancel = {
        let (touch, node, position) = (undecided_touch.clone(), node.clone(), position.clone());
        move |_| {
            pending.take();
            if let Some(input) = node.cast::<HtmlInputElement>().filter(|_| touch.take().is_some()) {
                input.set_value(&position);
            }
        }
    };
    let onkeydown = {
        let (gestures, scale, on_change) = (gestures.clone(), props.scale, props.on_change.clone());
        let value = props.value;
        Callback::from(move |event: KeyboardEvent| {
            let Some(is_up) = arrow_key_increases(&event) else { return };
            event.prevent_default();
            let (last, now) = (*typed.borrow(), dom::now_ms());
            let next =
                scale.next_value(if now - last.1 < KEY_REPEAT_WINDOW_MS { last.0 } else { value }, is_up);
            *typed.borrow_mut() = (next, now);
            on_change.emit((next, gestures.current_id()));
        })
    };
    let onpointerdown = {
        let (gestures, touch) = (gestures.clone(), undecided_touch.clone());
        move |event: PointerEvent| {
            touch.replace((event.pointer_type() == "touch").then(|| (event.client_x(), event.client_y())));
            gestures.on_pointer_down();
        }
    };
    let onpointerup = move |_| {
        undecided_touch.take();
        commit.emit(());
        gestures.on_pointer_up();
    };
    html! {
        <input
            ref={node}
            class="slider"
            type="range"
            // Without `tabindex`, Safari does not focus the slider on a click, so the outcome bar never appears.
            tabindex="0"
            min={least.to_string()}
            max={most.to_string()}
            step="1"
            value={position}
            aria-label={props.label.clone()}
            aria-valuetext={props.text.clone()}
            {oninput}
            {onkeydown}
            {onpointerdown}
            {onpointermove}
            {onpointercancel}
            {onpointerup}
        />
    }
}
