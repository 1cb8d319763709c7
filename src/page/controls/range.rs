//! A slider for a range, with two thumbs that cannot pass each other.

use super::{GestureIdTracker, SliderScale, arrow_key_increases, input_value};
use crate::host::Host;
use crate::platform::dom;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct RangeSliderProps {
    pub(crate) host: Host,
    /// Accessible name of the lower thumb.
    pub(crate) low_label: AttrValue,
    /// Accessible name of the upper thumb.
    pub(crate) high_label: AttrValue,
    pub(crate) low: u64,
    pub(crate) high: u64,
    /// How positions map to values.
    pub(crate) scale: SliderScale,
    /// The range's lower bound as text for screen readers. `high_text` holds the upper bound.
    pub(crate) low_text: AttrValue,
    pub(crate) high_text: AttrValue,
    /// Called with the new lower and upper bounds, and the gesture ID that groups a drag into one undo step.
    pub(crate) on_change: Callback<((u64, u64), u32)>,
}

#[component]
pub(crate) fn RangeSlider(props: &RangeSliderProps) -> Html {
    let node = use_node_ref();
    let gestures = use_memo((), |()| GestureIdTracker::new(&props.host));
    let part = |value| (props.scale.filled_fraction(value) * 1e4).round() as u32;
    {
        let node = node.clone();
        use_effect_with((part(props.low), part(props.high)), move |(low, high)| {
            dom::set_css_property(&node, "--from", &format!("{}%", f64::from(*low) / 100.0));
            dom::set_css_property(&node, "--to", &format!("{}%", f64::from(*high) / 100.0));
        });
    }
    let set = |lower: bool| {
        let (gestures, on_change) = (gestures.clone(), props.on_change.clone());
        let (low, high) = (props.low, props.high);
        move |value: u64| {
            let range = if lower { (value.min(high), high) } else { (low, value.max(low)) };
            on_change.emit((range, gestures.current_id()));
        }
    };
    let changed = |lower: bool| {
        let (set, scale) = (set(lower), props.scale);
        Callback::from(move |event: InputEvent| {
            if let Ok(position) = input_value(&event).parse() {
                set(scale.value_at(position));
            }
        })
    };
    let pressed = |lower: bool| {
        let (set, scale) = (set(lower), props.scale);
        let value = if lower { props.low } else { props.high };
        Callback::from(move |event: KeyboardEvent| {
            let Some(is_up) = arrow_key_increases(&event) else { return };
            event.prevent_default();
            set(scale.next_value(value, is_up));
        })
    };
    let onpointerdown = {
        let gestures = gestures.clone();
        Callback::from(move |_: PointerEvent| gestures.on_pointer_down())
    };
    let onpointerup = {
        let gestures = gestures.clone();
        Callback::from(move |_: PointerEvent| gestures.on_pointer_up())
    };
    let (least, most) = props.scale.position_bounds();
    let thumb = |lower: bool| {
        let (value, label, text) = if lower {
            (props.low, &props.low_label, &props.low_text)
        } else {
            (props.high, &props.high_label, &props.high_text)
        };
        // If both thumbs are at the upper end, the lower one must lie on top, or it could not be moved.
        let above = lower && props.scale.filled_fraction(props.low) > 0.5;
        html! {
            <input
                class={classes!("slider", "thumb-only", above.then_some("above"))}
                type="range"
                min={least.to_string()}
                max={most.to_string()}
                step="1"
                value={props.scale.position_of(value).to_string()}
                aria-label={label.clone()}
                aria-valuetext={text.clone()}
                oninput={changed(lower)}
                onkeydown={pressed(lower)}
                onpointerdown={onpointerdown.clone()}
                onpointerup={onpointerup.clone()}
            />
        }
    };
    html! {
        <span ref={node} class="range-slider">
            <span class="range-track" />
            { thumb(true) }
            { thumb(false) }
        </span>
    }
}
