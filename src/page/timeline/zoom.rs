//! The gestures that zoom and pan the timeline in the Details view: the wheel, and two fingers.

use super::TimeAxis;
use crate::platform::dom::Listener;
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

/// A finger on the lanes: its pointer ID, its x coordinate and the time under it.
struct TouchPoint {
    pointer_id: i32,
    x: f64,
    time_us: f64,
}

/// The fingers that have been on the lanes since the first one came down.
#[derive(Default)]
pub(super) struct Pinch(Vec<TouchPoint>);

impl Pinch {
    /// Follows a pointer event at `x`. The events of a pinch do not reach the timeline, which would move the playhead.
    pub(super) fn follow(&mut self, axis: &TimeAxis, event: &PointerEvent, x: f64) {
        let pointer_id = event.pointer_id();
        if event.type_() == "pointerdown" {
            self.0.retain(|_| !event.is_primary());
            self.0.push(TouchPoint { pointer_id, x, time_us: 0.0 });
            self.0.iter_mut().for_each(|finger| finger.time_us = axis.lanes.time(finger.x).0 as f64);
        }
        let Some(finger) = self.0.iter_mut().find(|finger| finger.pointer_id == pointer_id) else { return };
        finger.x = x;
        if let [one, other, ..] = self.0.as_slice() {
            event.stop_propagation();
            axis.on_range.emit(axis.lanes.pinched(
                (one.time_us, other.time_us),
                (one.x, other.x),
                axis.whole,
            ));
        }
    }
}

/// The height of a line, for wheel events whose delta is measured in lines.
const WHEEL_LINE_HEIGHT_PX: f64 = 16.0;

/// Zooms with Ctrl and the wheel; moves the window with a horizontal wheel, or Shift and the wheel. Yew's own
/// wheel events cannot prevent the browser from zooming the page.
#[hook]
pub(super) fn use_wheel_zoom_and_pan(axis: &TimeAxis) {
    let TimeAxis { field: node, lanes, whole: duration_us, on_range: on_window, .. } = axis.clone();
    use_effect_with((lanes, duration_us.to_bits()), move |_| {
        let listener = node.cast::<web_sys::Element>().map(|element| {
            let seen = element.clone();
            Listener::new(&element, "wheel", move |event: web_sys::Event| {
                let Some(event) = event.dyn_ref::<web_sys::WheelEvent>() else { return };
                let unit = if event.delta_mode() == web_sys::WheelEvent::DOM_DELTA_LINE {
                    WHEEL_LINE_HEIGHT_PX
                } else {
                    1.0
                };
                let next = if event.ctrl_key() || event.meta_key() {
                    let x = f64::from(event.client_x()) - seen.get_bounding_client_rect().left();
                    let held = lanes.time(x).0 as f64;
                    lanes.zoomed((event.delta_y() * unit * 0.004).clamp(-0.7, 0.7).exp(), held, duration_us)
                } else {
                    let sideways = if event.shift_key() && event.delta_x() == 0.0 {
                        event.delta_y()
                    } else {
                        event.delta_x()
                    };
                    if sideways == 0.0 || lanes.until - lanes.from >= duration_us {
                        return;
                    }
                    lanes.panned_to(lanes.from + sideways * unit / lanes.pixels_per_us(), duration_us)
                };
                event.prevent_default();
                on_window.emit(next);
            })
        });
        move || drop(listener)
    });
}
