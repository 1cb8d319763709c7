//! Timeline gestures. Dragging moves the playhead, and the wheel or two fingers zoom and pan.

use super::painter::LanePainter;
use crate::canvas::surface::NonPassiveListener;
use crate::host::Host;
use crate::platform::dom;
use quorate::model::{Lang, Time};
use quorate::session::{Playback, Selection};
use quorate::view::Lanes;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

/// The state of a mouse drag or touch gesture on the timeline.
#[derive(Default)]
pub(super) struct DragState {
    /// The playhead's position before the drag began.
    playhead_before_drag: Option<Time>,
    touches: Vec<TouchPoint>,
}

/// A touch point: its pointer ID, its x coordinate and the time under it.
struct TouchPoint {
    pointer_id: i32,
    x: f64,
    time_us: f64,
}

/// Moves the playhead with the pointer.
#[derive(Clone)]
pub(super) struct Scrubber {
    pub(super) host: Host,
    pub(super) painter: Rc<RefCell<LanePainter>>,
    pub(super) container: NodeRef,
    pub(super) scroll_area: NodeRef,
    pub(super) drag: Rc<RefCell<DragState>>,
    pub(super) on_range_change: Callback<(f64, f64)>,
}

impl Scrubber {
    /// The position of the pointer on the lanes, with scrolling taken into account.
    fn pointer_position(&self, event: &PointerEvent) -> Option<(f64, f64)> {
        let scroll = self.scroll_area.cast::<web_sys::Element>()?;
        let frame = scroll.get_bounding_client_rect();
        let x = f64::from(event.client_x()) - frame.left();
        Some((x, f64::from(event.client_y()) - frame.top() + f64::from(scroll.scroll_top())))
    }

    pub(super) fn on_pointer_down(&self, event: &PointerEvent) {
        let Some((x, y)) = self.pointer_position(event).filter(|_| event.button() == 0) else { return };
        let left = self.painter.borrow().lanes.map_or(0.0, |lanes| lanes.left);
        if x < left - 12.0 {
            // A click on a lane's name selects the node.
            let node = self.painter.borrow().lanes.and_then(|lanes| lanes.node(y));
            if let Some(node) = node {
                self.host.perform(Playback::Select(Selection::Node(node)));
            }
            return;
        }
        if let Some(field) = self.container.cast::<web_sys::Element>() {
            let _ = field.set_pointer_capture(event.pointer_id());
        }
        if event.pointer_type() == "touch" && self.add_touch(event.pointer_id(), x) {
            return;
        }
        self.drag.borrow_mut().playhead_before_drag = Some(self.host.read(|session| session.frame().at));
        self.host.perform(Playback::Pause);
        self.seek(x, y);
    }

    /// Registers a touch and returns whether several fingers are down. A second finger starts a pinch, which
    /// restores the playhead's position from before the first touch.
    fn add_touch(&self, pointer_id: i32, x: f64) -> bool {
        let mut drag = self.drag.borrow_mut();
        drag.touches.push(TouchPoint { pointer_id, x, time_us: 0.0 });
        if let (2.., Some(lanes)) = (drag.touches.len(), self.painter.borrow().lanes) {
            drag.touches.iter_mut().for_each(|finger| finger.time_us = lanes.time(finger.x).0 as f64);
        }
        let before = if drag.touches.len() > 1 { drag.playhead_before_drag.take() } else { None };
        let is_many = drag.touches.len() > 1;
        drop(drag);
        if let Some(before) = before {
            self.host.perform(Playback::Seek(before));
        }
        is_many
    }

    /// Returns the new visible time range (start and end in µs) after one finger of a pinch gesture has moved to `x`.
    fn range_after_pinch(&self, pointer: i32, x: f64) -> Option<(f64, f64)> {
        let mut drag = self.drag.borrow_mut();
        drag.touches.iter_mut().find(|finger| finger.pointer_id == pointer)?.x = x;
        let [one, other, ..] = drag.touches.as_slice() else { return None };
        let duration_us = self.host.read(|session| session.run().end().0 as f64);
        let lanes = self.painter.borrow().lanes?;
        Some(lanes.pinched((one.time_us, other.time_us), (one.x, other.x), duration_us))
    }

    fn seek(&self, x: f64, y: f64) {
        let end = self.host.read(|session| session.run().end());
        let at = self.painter.borrow().time_at(x, y, end);
        self.host.perform(Playback::Seek(at));
    }

    pub(super) fn on_pointer_move(&self, event: &PointerEvent) {
        let Some((x, _)) = self.pointer_position(event) else { return };
        if let Some(window) = self.range_after_pinch(event.pointer_id(), x) {
            self.on_range_change.emit(window);
        } else if self.drag.borrow().playhead_before_drag.is_some() {
            // Pass a y coordinate far from all markers so that the playhead does not snap to them during a drag.
            self.seek(x, f64::MIN);
        }
    }

    pub(super) fn on_pointer_up(&self, event: &PointerEvent) {
        let mut drag = self.drag.borrow_mut();
        drag.playhead_before_drag = None;
        drag.touches.retain(|finger| finger.pointer_id != event.pointer_id());
    }

    /// Shows a description of what is under the pointer.
    pub(super) fn update_tooltip(&self, event: &PointerEvent, tip: &NodeRef, lang: Lang) {
        let Some((x, y)) = self.pointer_position(event) else { return };
        let tooltip =
            self.host.read(|session| self.painter.borrow().tooltip_at(&self.host, x, y, session.run(), lang));
        show_tip(tip, x, tooltip.as_deref());
    }
}

/// Shows a tooltip next to an x coordinate on the timeline, or hides it if `text` is `None`.
pub(super) fn show_tip(tip: &NodeRef, x: f64, text: Option<&str>) {
    let (Some(element), Some(text)) = (tip.cast::<web_sys::HtmlElement>(), text) else {
        dom::set_css_property(tip, "opacity", "0");
        return;
    };
    element.set_text_content(Some(text));
    let room = element.offset_parent().map_or(0.0, |parent| f64::from(parent.client_width()));
    let wide = f64::from(element.offset_width());
    let left = if x + wide + 22.0 > room { x - wide - 12.0 } else { x + 12.0 };
    dom::set_css_property(tip, "transform", &format!("translateX({:.0}px)", left.max(0.0)));
    dom::set_css_property(tip, "opacity", "1");
}

/// The height of a line, for wheel events whose delta is measured in lines.
const WHEEL_LINE_HEIGHT_PX: f64 = 16.0;

/// Zooms with Ctrl and the wheel; moves the window with a horizontal wheel, or Shift and the wheel. Yew's own
/// wheel events cannot prevent the browser from zooming the page.
#[hook]
pub(super) fn use_wheel_zoom_and_pan(
    node: &NodeRef,
    lanes: Lanes,
    duration_us: f64,
    on_window: &Callback<(f64, f64)>,
) {
    let (node, on_window) = (node.clone(), on_window.clone());
    use_effect_with((lanes, duration_us.to_bits()), move |_| {
        let listener = node.cast::<web_sys::Element>().map(|element| {
            let seen = element.clone();
            NonPassiveListener::new(&element, "wheel", move |event: web_sys::Event| {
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
