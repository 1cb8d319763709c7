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
mod filled;
mod lang;
mod matrix;
mod menu;
mod nodes;
mod number;
mod range;
mod scale;
mod slider;
mod text_box;
mod virtual_list;

pub(crate) use choice::{Picker, Segments, Toggle};
pub(crate) use copy_box::CopyBox;
pub(crate) use dialog::Dialog;
pub(crate) use filled::Filled;
pub(crate) use lang::LangButton;
pub(crate) use matrix::LinkMatrix;
pub(crate) use menu::Menu;
pub(crate) use nodes::NodeChecks;
pub(crate) use number::NumberBox;
pub(crate) use range::RangeSlider;
pub(crate) use scale::Scale;
pub(crate) use slider::Slider;
pub(crate) use text_box::TextBox;
pub(crate) use virtual_list::{Axis, use_virtual_list};

use crate::host::Host;
use crate::platform::dom;
use std::cell::Cell;
use yew::{Html, html};

/// Changes closer together than this, in ms, belong to the same gesture.
const PAUSE_MS: f64 = 800.0;

/// Renders text, formatting the parts in backticks as code.
pub(crate) fn with_code(text: &str) -> Html {
    let piece = |(place, piece): (usize, &str)| match place % 2 {
        0 => Html::from(piece),
        _ => html! { <code>{ piece }</code> },
    };
    text.split('`').enumerate().map(piece).collect()
}

/// Groups a control's changes into gestures, and assigns an ID to each gesture.
pub(crate) struct Gestures {
    host: Host,
    /// The ID of the last gesture (0 if there is none), the time of its last change, and whether the pointer is down.
    last: Cell<(u32, f64, bool)>,
}

impl Gestures {
    pub(crate) fn new(host: &Host) -> Self {
        Self { host: host.clone(), last: Cell::default() }
    }

    /// Begins a new gesture when the pointer goes down.
    pub(crate) fn down(&self) {
        self.last.set((self.host.gesture(), dom::now_ms(), true));
    }

    pub(crate) fn up(&self) {
        let (id, last, _) = self.last.get();
        self.last.set((id, last, false));
    }

    /// Returns the gesture ID for a change made now. A pause with the pointer up starts a new gesture.
    pub(crate) fn now(&self) -> u32 {
        let (id, last, held) = self.last.get();
        let now = dom::now_ms();
        let id = if id == 0 || (!held && now - last > PAUSE_MS) { self.host.gesture() } else { id };
        self.last.set((id, now, held));
        id
    }
}

/// Returns the value of the input element that an event targets.
pub(crate) fn input_value(event: &web_sys::Event) -> String {
    use wasm_bindgen::JsCast;
    let target = event.target();
    let input = target.as_ref().and_then(|target| target.dyn_ref::<web_sys::HtmlInputElement>());
    input.map(web_sys::HtmlInputElement::value).unwrap_or_default()
}

/// Returns `Some(true)` for an arrow key that increases a value, `Some(false)` for one that decreases it, and
/// `None` for other keys.
pub(crate) fn arrow(event: &web_sys::KeyboardEvent) -> Option<bool> {
    if event.alt_key() || event.ctrl_key() || event.meta_key() {
        return None;
    }
    match event.key().as_str() {
        "ArrowRight" | "ArrowUp" => Some(true),
        "ArrowLeft" | "ArrowDown" => Some(false),
        _ => None,
    }
}
