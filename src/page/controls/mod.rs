//! Reusable controls, which take their values as props and report changes through callbacks. Each change carries a
//! gesture ID, so that a whole drag is undone in one step.

pub(crate) mod book;
pub(crate) mod handle;
pub(crate) mod icons;
pub(crate) mod progress;
pub(crate) mod stepper;
pub(crate) mod terms;

mod choice;
mod copy_box;
mod dialog;
mod fill_bar;
mod image_buttons;
mod lang;
mod matrix;
mod menu;
mod nodes;
mod number;
mod scale;
mod slider;
mod text_box;
mod time;
mod virtual_list;

pub(crate) use choice::{Picker, SegmentedControl, Toggle};
pub(crate) use copy_box::CopyBox;
pub(crate) use dialog::Dialog;
pub(crate) use fill_bar::FillBar;
pub(crate) use image_buttons::{ImageButtons, ImageSource};
pub(crate) use lang::LangButton;
pub(crate) use matrix::LinkMatrix;
pub(crate) use menu::Menu;
pub(crate) use nodes::NodeCheckboxes;
pub(crate) use number::NumberBox;
pub(crate) use scale::SliderScale;
pub(crate) use slider::Slider;
pub(crate) use text_box::TextBox;
pub(crate) use time::{TimeInput, render_time_range};
pub(crate) use virtual_list::{ScrollAxis, use_virtual_list};

use crate::host::Host;
use crate::platform::dom;
use std::cell::Cell;
use yew::{Callback, Html, TargetCast as _, UseStateHandle, html};

/// Changes closer together than this, in ms, belong to the same gesture.
const GESTURE_GAP_MS: f64 = 800.0;
/// The time, in ms, within which another arrow key press continues from the value that the previous press set,
/// because that value may not be rendered yet.
const KEY_REPEAT_WINDOW_MS: f64 = 400.0;

/// Renders text, formatting the parts in backticks as code.
pub(crate) fn render_inline_code(text: &str) -> Html {
    let piece = |(index, piece): (usize, &str)| match index % 2 {
        0 => Html::from(piece),
        _ => html! { <code>{ piece }</code> },
    };
    text.split('`').enumerate().map(piece).collect()
}

/// Groups a control's changes into gestures, and assigns an ID to each gesture.
pub(crate) struct GestureIdTracker {
    host: Host,
    /// The ID of the last gesture (0 if there is none), the time of its last change, and whether the pointer is down.
    last_gesture: Cell<(u32, f64, bool)>,
}

impl GestureIdTracker {
    pub(crate) fn new(host: &Host) -> Self {
        Self { host: host.clone(), last_gesture: Cell::default() }
    }

    /// Begins a new gesture when the pointer goes down.
    pub(crate) fn on_pointer_down(&self) {
        self.last_gesture.set((self.host.new_gesture_id(), dom::now_ms(), true));
    }

    pub(crate) fn on_pointer_up(&self) {
        let (id, last, _) = self.last_gesture.get();
        self.last_gesture.set((id, last, false));
    }

    /// Returns the gesture ID for a change made now. A pause with the pointer up starts a new gesture.
    pub(crate) fn current_id(&self) -> u32 {
        let (id, last, is_pointer_down) = self.last_gesture.get();
        let now = dom::now_ms();
        let id = if id == 0 || (!is_pointer_down && now - last > GESTURE_GAP_MS) {
            self.host.new_gesture_id()
        } else {
            id
        };
        self.last_gesture.set((id, now, is_pointer_down));
        id
    }
}

/// Returns the value of the input element that an event targets.
pub(crate) fn input_value(event: &web_sys::Event) -> String {
    event.target_dyn_into::<web_sys::HtmlInputElement>().map(|input| input.value()).unwrap_or_default()
}

/// Returns `Some(true)` for an arrow key that increases a value, `Some(false)` for one that decreases it, and
/// `None` for other keys.
pub(crate) fn arrow_key_increases(event: &web_sys::KeyboardEvent) -> Option<bool> {
    if event.alt_key() || event.ctrl_key() || event.meta_key() {
        return None;
    }
    match event.key().as_str() {
        "ArrowRight" | "ArrowUp" => Some(true),
        "ArrowLeft" | "ArrowDown" => Some(false),
        _ => None,
    }
}

/// Returns a callback that applies `edit` to a copy of a component's state, and stores the result.
pub(crate) fn edit_state<S: Clone + 'static, T: 'static>(
    state: &UseStateHandle<S>,
    edit: impl Fn(&mut S, T) + 'static,
) -> Callback<T> {
    let state = state.clone();
    Callback::from(move |input| {
        let mut next = S::clone(&state);
        edit(&mut next, input);
        state.set(next);
    })
}
