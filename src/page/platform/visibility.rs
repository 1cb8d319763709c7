//! Detects when an element scrolls into view.

use wasm_bindgen::prelude::*;
use web_sys::Element;

/// Calls a function once when an element becomes visible. Dropping it cancels the call.
pub(crate) struct VisibilityObserver(
    web_sys::IntersectionObserver,
    #[allow(dead_code, reason = "it is called while it is kept")] Closure<dyn FnMut(js_sys::Array)>,
);

impl Drop for VisibilityObserver {
    fn drop(&mut self) {
        self.0.disconnect();
    }
}

pub(crate) fn on_first_visible(
    element: &Element,
    callback: impl FnOnce() + 'static,
) -> Option<VisibilityObserver> {
    let mut callback = Some(callback);
    let closure: Closure<dyn FnMut(js_sys::Array)> = Closure::new(move |entries: js_sys::Array| {
        let is_visible = entries.iter().any(|entry| {
            entry.dyn_into::<web_sys::IntersectionObserverEntry>().is_ok_and(|entry| entry.is_intersecting())
        });
        if let Some(callback) = callback.take_if(|_| is_visible) {
            callback();
        }
    });
    let observer = web_sys::IntersectionObserver::new(closure.as_ref().unchecked_ref()).ok()?;
    observer.observe(element);
    Some(VisibilityObserver(observer, closure))
}
