//! Controls: they take values and report changes by callbacks. Each change has the number of its gesture, so
//! that a whole drag is undone at once.

pub(crate) mod book;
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
mod nodes;
mod number;
mod range;
mod scale;
mod slider;
mod virtual_list;

pub(crate) use choice::{Picker, Segments, Toggle};
pub(crate) use copy_box::CopyBox;
pub(crate) use dialog::Dialog;
pub(crate) use filled::Filled;
pub(crate) use lang::LangButton;
pub(crate) use matrix::LinkMatrix;
pub(crate) use nodes::NodeChecks;
pub(crate) use number::NumberBox;
pub(crate) use range::RangeSlider;
pub(crate) use scale::Scale;
pub(crate) use slider::Slider;
pub(crate) use virtual_list::{Axis, use_virtual_list};

use crate::platform::dom;
use std::cell::Cell;
use std::rc::Rc;

/// Changes closer together than this, in ms, belong to the same gesture.
const PAUSE_MS: f64 = 800.0;

/// Numbers the gestures of a control.
#[derive(Clone, Default)]
pub(crate) struct Gestures(Rc<Cell<(u32, f64, bool)>>);

thread_local! {
    // Counts down, so that the numbers never collide with those of `Host::gesture`, which count up.
    static NEXT: Cell<u32> = const { Cell::new(u32::MAX) };
}

impl Gestures {
    /// Begins a new gesture when the pointer goes down.
    pub(crate) fn down(&self) {
        self.0.set((fresh(), dom::now_ms(), true));
    }

    /// Notes that the pointer is up again.
    pub(crate) fn up(&self) {
        let (id, last, _) = self.0.get();
        self.0.set((id, last, false));
    }

    /// The number of the gesture to which a change at this moment belongs.
    pub(crate) fn now(&self) -> u32 {
        let (id, last, held) = self.0.get();
        let now = dom::now_ms();
        let id = if id == 0 || (!held && now - last > PAUSE_MS) { fresh() } else { id };
        self.0.set((id, now, held));
        id
    }
}

fn fresh() -> u32 {
    NEXT.with(|next| {
        let id = next.get();
        next.set(id.wrapping_sub(1));
        id
    })
}

/// The value of an input element.
pub(crate) fn input_value(event: &web_sys::Event) -> String {
    use wasm_bindgen::JsCast;
    let target = event.target();
    let input = target.as_ref().and_then(|target| target.dyn_ref::<web_sys::HtmlInputElement>());
    input.map(web_sys::HtmlInputElement::value).unwrap_or_default()
}

/// Whether an arrow key increases the value or decreases it; `None` for other keys.
fn arrow(event: &web_sys::KeyboardEvent) -> Option<bool> {
    if event.alt_key() || event.ctrl_key() || event.meta_key() {
        return None;
    }
    match event.key().as_str() {
        "ArrowRight" | "ArrowUp" => Some(true),
        "ArrowLeft" | "ArrowDown" => Some(false),
        _ => None,
    }
}
