//! Scales canvases to the screen's resolution, and tracks the size of elements.

use crate::platform::dom;
use wasm_bindgen::prelude::*;
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, ResizeObserver};
use yew::prelude::*;

/// The maximum number of device pixels per CSS pixel. A higher ratio would be slower with no visible benefit.
const PIXEL_RATIO_MAX: f64 = 2.0;
/// The maximum width or height of a canvas, in device pixels.
const CANVAS_SIDE_PX_MAX: f64 = 8_192.0;

/// A canvas element and its 2D context.
#[derive(Clone)]
pub(crate) struct CanvasSurface {
    canvas: HtmlCanvasElement,
    pub(crate) context: CanvasRenderingContext2d,
    size_and_pixel_ratio: (f64, f64, f64),
}

impl CanvasSurface {
    /// Wraps the element that `node` refers to, or returns `None` if it is not a canvas.
    pub(crate) fn from_node_ref(node: &NodeRef) -> Option<Self> {
        let canvas = node.cast::<HtmlCanvasElement>()?;
        let context = canvas.get_context("2d").ok()??.dyn_into().ok()?;
        Some(Self { canvas, context, size_and_pixel_ratio: (0.0, 0.0, 0.0) })
    }

    /// Returns whether `node` refers to this canvas.
    pub(crate) fn is_same_element(&self, node: &NodeRef) -> bool {
        node.cast::<HtmlCanvasElement>().is_some_and(|canvas| canvas == self.canvas)
    }

    /// Sets the size in CSS pixels, and clears the canvas.
    pub(crate) fn resize_and_clear(&mut self, width: f64, height: f64) {
        let ratio = device_pixel_ratio().min(CANVAS_SIDE_PX_MAX / width.max(height).max(1.0));
        if self.size_and_pixel_ratio != (width, height, ratio) {
            self.size_and_pixel_ratio = (width, height, ratio);
            self.canvas.set_width((width * ratio).round() as u32);
            self.canvas.set_height((height * ratio).round() as u32);
        }
        let _ = self.context.set_transform(ratio, 0.0, 0.0, ratio, 0.0, 0.0);
        self.context.clear_rect(0.0, 0.0, width, height);
    }
}

/// Returns the number of device pixels per CSS pixel, capped at [`PIXEL_RATIO_MAX`].
fn device_pixel_ratio() -> f64 {
    dom::window().map_or(1.0, |window| window.device_pixel_ratio()).clamp(1.0, PIXEL_RATIO_MAX)
}

fn root_font_scale() -> f64 {
    let root = dom::document().and_then(|document| document.document_element());
    let style = root.and_then(|root| dom::window()?.get_computed_style(&root).ok().flatten());
    let size = style.and_then(|style| style.get_property_value("font-size").ok());
    let px = size.map(|size| js_sys::parse_float(&size)).filter(|px| px.is_finite()).unwrap_or(13.0);
    (px / 13.0).clamp(1.0, 2.0)
}

/// The size of an element in CSS pixels. It is zero until the element has been measured.
#[derive(Clone, Copy, PartialEq)]
pub(crate) struct ElementSize {
    pub(crate) width: f64,
    pub(crate) height: f64,
    /// The page's font size relative to the desktop default of 13 px. It is larger on a projector.
    pub(crate) font_scale: f64,
}

/// Tracks the size of an element without forcing an extra layout of the page.
#[hook]
pub(crate) fn use_size(node: &NodeRef) -> ElementSize {
    let size = use_state_eq(|| ElementSize { width: 0.0, height: 0.0, font_scale: root_font_scale() });
    let set = size.setter();
    let node = node.clone();
    use_effect_with((), move |()| {
        let watch = node.cast::<Element>().and_then(|element| {
            let observed = element.clone();
            // The observer makes its first call before the next frame is painted.
            SizeObserver::new(&element, move || {
                let (width, height) = (observed.client_width().into(), observed.client_height().into());
                set.set(ElementSize { width, height, font_scale: root_font_scale() });
            })
        });
        move || drop(watch)
    });
    *size
}

/// Calls a function when the size of an element has changed, between the page's layout and its painting. It stops when
/// dropped.
pub(crate) struct SizeObserver {
    observer: ResizeObserver,
    _closure: Closure<dyn FnMut()>,
}

impl SizeObserver {
    pub(crate) fn new(element: &Element, handler: impl FnMut() + 'static) -> Option<Self> {
        let closure = Closure::new(handler);
        let observer = ResizeObserver::new(closure.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(Self { observer, _closure: closure })
    }
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
