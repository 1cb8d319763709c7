//! Detects when an element scrolls into view.

use wasm_bindgen::prelude::*;
use web_sys::Element;

/// Calls a function once when an element becomes visible. Dropping it cancels the call.
pub(crate) struct Sight(
    web_sys::IntersectionObserver,
    #[allow(dead_code, reason = "it is called while it is kept")] Closure<dyn FnMut(js_sys::Array)>,
);

impl Drop for Sight {
    fn drop(&mut self) {
        self.0.disconnect();
    }
}

pub(crate) fn in_sight(element: &Element, seen: impl FnOnce() + 'static) -> Option<Sight> {
    let mut seen = Some(seen);
    let closure: Closure<dyn FnMut(js_sys::Array)> = Closure::new(move |entries: js_sys::Array| {
        let shown = entries.iter().any(|entry| {
            entry.dyn_into::<web_sys::IntersectionObserverEntry>().is_ok_and(|entry| entry.is_intersecting())
        });
        if let Some(seen) = seen.take_if(|_| shown) {
            seen();
        }
    });
    let observer = web_sys::IntersectionObserver::new(closure.as_ref().unchecked_ref()).ok()?;
    observer.observe(element);
    Some(Sight(observer, closure))
}
