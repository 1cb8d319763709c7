//! Listeners for events outside the page's own elements.

use super::{App, Msg};
use crate::host::{Host, ShellRequest};
use crate::platform::dom::{self, Listener};
use wasm_bindgen::JsCast as _;
use yew::Context;

pub(super) fn add_window_listeners(ctx: &Context<App>, host: &Host) -> Vec<Listener> {
    let mut list = Vec::new();
    let Some(window) = dom::window() else { return list };
    let resized = host.clone();
    // Render the panels too, because a different font size changes which items of a long list are visible.
    list.push(Listener::new(&window, "resize", move |_| resized.refresh()));
    let link = ctx.link().clone();
    list.push(Listener::new(&window, "keydown", move |event| {
        if let Ok(event) = event.dyn_into() {
            link.send_message(Msg::KeyDown(event));
        }
    }));
    let link = ctx.link().clone();
    list.push(Listener::capturing(&window, "keydown", move |event| {
        if let Some(event) = event.dyn_into().ok().filter(crate::shell::keys::is_from_clicker) {
            event.stop_propagation();
            link.send_message(Msg::KeyDown(event));
        }
    }));
    if let Ok(Some(query)) = window.match_media("(prefers-color-scheme: dark)") {
        let recoloured = host.clone();
        list.push(Listener::new(&query, "change", move |_| recoloured.on_theme_changed()));
    }
    if host.is_embedded() {
        // The frame reports when it leaves the viewport and returns.
        for (name, begins) in [("suspend", true), ("resume", false)] {
            let (host, link) = (host.clone(), ctx.link().clone());
            list.push(Listener::new(&window, name, move |_| {
                host.set_live_suspended(begins);
                // An off-screen iframe gets no animation frames, but the parent page must still be notified of the
                // pause.
                link.send_message(Msg::AnimationFrame(dom::now_ms()));
            }));
        }
        return list;
    }
    let link = ctx.link().clone();
    list.push(Listener::new(&window, "hashchange", move |_| link.send_message(Msg::UrlChanged)));
    let link = ctx.link().clone();
    list.push(Listener::new(&window, "dragover", move |event| {
        event.prevent_default();
        link.send_message(Msg::FileDragOver(true));
    }));
    let link = ctx.link().clone();
    list.push(Listener::new(&window, "dragleave", move |event| {
        let event = event.dyn_into::<web_sys::DragEvent>();
        if event.is_ok_and(|event| event.related_target().is_none()) {
            link.send_message(Msg::FileDragOver(false));
        }
    }));
    let link = ctx.link().clone();
    list.push(Listener::new(&window, "drop", move |event| {
        event.prevent_default();
        link.send_message(Msg::FileDragOver(false));
        // Browsers reveal the dropped file only in this event.
        let data = event.dyn_into::<web_sys::DragEvent>().ok().and_then(|event| event.data_transfer());
        if let Some(files) = data.and_then(|data| data.files()).filter(|files| files.get(0).is_some()) {
            link.send_message(Msg::HostRequest(ShellRequest::OpenFiles(js_sys::Array::from(&files))));
        }
    }));
    list
}
