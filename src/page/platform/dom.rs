//! Wrappers for browser APIs. Failures are returned as `None`, because an embedded page may be denied any API.

use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Document, Event, EventTarget, Window};

pub(crate) fn window() -> Option<Window> {
    web_sys::window()
}

/// Dispatches a custom event on `window`.
pub(crate) fn dispatch_window_event(name: &str) {
    if let (Some(window), Ok(event)) = (window(), Event::new(name)) {
        let _ = window.dispatch_event(&event);
    }
}

pub(crate) fn document() -> Option<Document> {
    window()?.document()
}

/// Milliseconds since the page was opened, with fractions.
pub(crate) fn now_ms() -> f64 {
    thread_local! {
        /// Looking up the clock takes longer than reading it, which every slice of a computation does.
        static CLOCK: Option<web_sys::Performance> = window().and_then(|window| window.performance());
    }
    CLOCK.with(|clock| clock.as_ref().map_or(0.0, web_sys::Performance::now))
}

pub(crate) fn matches_media_query(query: &str) -> bool {
    window().and_then(|window| window.match_media(query).ok().flatten()).is_some_and(|list| list.matches())
}

/// Whether the page is hidden, for instance behind another tab.
pub(crate) fn is_page_hidden() -> bool {
    document().is_some_and(|document| document.hidden())
}

pub(crate) fn prefers_reduced_motion() -> bool {
    matches_media_query("(prefers-reduced-motion: reduce)")
}

/// An event listener that is removed when dropped. On an element inside the body, it may prevent the default action of
/// any event, unlike Yew's passive `wheel` listeners.
pub(crate) struct Listener {
    target: EventTarget,
    event_name: &'static str,
    closure: Closure<dyn FnMut(Event)>,
    is_capturing: bool,
}

impl Listener {
    pub(crate) fn new(
        target: &EventTarget,
        event_name: &'static str,
        handler: impl FnMut(Event) + 'static,
    ) -> Self {
        Self::add(target, event_name, Closure::new(handler), false)
    }

    /// Like `new`, but the handler gets each event before its target does.
    pub(crate) fn capturing(
        target: &EventTarget,
        event_name: &'static str,
        handler: impl FnMut(Event) + 'static,
    ) -> Self {
        Self::add(target, event_name, Closure::new(handler), true)
    }

    fn add(
        target: &EventTarget,
        event_name: &'static str,
        closure: Closure<dyn FnMut(Event)>,
        is_capturing: bool,
    ) -> Self {
        // If adding the listener fails, it is simply never called.
        let function = closure.as_ref().unchecked_ref();
        let _ = target.add_event_listener_with_callback_and_bool(event_name, function, is_capturing);
        Self { target: target.clone(), event_name, closure, is_capturing }
    }
}

impl Drop for Listener {
    fn drop(&mut self) {
        let function = self.closure.as_ref().unchecked_ref();
        let _ = self.target.remove_event_listener_with_callback_and_bool(
            self.event_name,
            function,
            self.is_capturing,
        );
    }
}

/// A timer that runs a function once after a delay. Dropping it cancels the timer.
pub(crate) struct Timeout {
    id: Option<i32>,
    _closure: Closure<dyn FnMut()>,
}

impl Timeout {
    pub(crate) fn new(after_ms: i32, run: impl FnMut() + 'static) -> Self {
        let closure: Closure<dyn FnMut()> = Closure::new(run);
        let id = window().and_then(|window| {
            let function = closure.as_ref().unchecked_ref();
            window.set_timeout_with_callback_and_timeout_and_arguments_0(function, after_ms).ok()
        });
        Self { id, _closure: closure }
    }
}

impl Drop for Timeout {
    fn drop(&mut self) {
        if let (Some(window), Some(id)) = (window(), self.id) {
            window.clear_timeout_with_handle(id);
        }
    }
}

/// Sets a CSS property on an element. This works even if the content security policy forbids inline styles.
pub(crate) fn set_css_property(node: &yew::NodeRef, name: &str, value: &str) {
    if let Some(element) = node.cast::<web_sys::HtmlElement>() {
        let _ = element.style().set_property(name, value);
    }
}

/// Returns a reference for an element, and keeps a CSS property of that element at `value`.
#[yew::hook]
pub(crate) fn use_css_property(name: &'static str, value: String) -> yew::NodeRef {
    let node = yew::use_node_ref();
    yew::use_effect_with((node.clone(), value), move |(node, value)| set_css_property(node, name, value));
    node
}

/// Returns a random seed that is short enough to read aloud. This is the simulator's only source of real randomness.
pub(crate) fn random_seed() -> u64 {
    let mut bytes = [0u8; 4];
    let drawn = window()
        .and_then(|window| window.crypto().ok())
        .is_some_and(|crypto| crypto.get_random_values_with_u8_array(&mut bytes).is_ok());
    if drawn { u64::from(u32::from_le_bytes(bytes)) } else { now_ms() as u64 }
}

/// Focuses the first element that matches a selector.
pub(crate) fn focus(selector: &str) {
    if let Some(element) = query_selector(selector) {
        // The cast also works for an SVG element, which has the same `focus` method.
        let _ = element.unchecked_into::<web_sys::HtmlElement>().focus();
    }
}

/// Focuses an element after a short delay, which gives it time to be rendered.
pub(crate) fn focus_soon(id: String) {
    let focus = move || {
        let element = document().and_then(|document| document.get_element_by_id(&id));
        if let Some(element) = element.and_then(|element| element.dyn_into::<web_sys::HtmlElement>().ok()) {
            let _ = element.focus();
        }
    };
    run_after(30, focus);
}

/// Focuses a text field after a short delay and selects its text, so that typing replaces it.
pub(crate) fn select_text_soon(id: String) {
    let select = move || {
        let element = document().and_then(|document| document.get_element_by_id(&id));
        if let Some(area) = element.as_ref().and_then(|it| it.dyn_ref::<web_sys::HtmlTextAreaElement>()) {
            let _ = area.focus();
            area.select();
        } else if let Some(input) = element.as_ref().and_then(|it| it.dyn_ref::<web_sys::HtmlInputElement>())
        {
            let _ = input.focus();
            input.select();
        }
    };
    run_after(30, select);
}

/// Runs a function once after a delay; it cannot be cancelled.
pub(crate) fn run_after(ms: i32, run: impl FnOnce() + 'static) {
    let closure = Closure::once_into_js(run);
    if let Some(window) = window() {
        let _ = window.set_timeout_with_callback_and_timeout_and_arguments_0(closure.unchecked_ref(), ms);
    }
}

pub(crate) fn blur_active_element() {
    active_element().inspect(|element| _ = element.blur());
}

/// Returns the focused element. It may actually be an SVG element, which has the same focus methods.
pub(crate) fn active_element() -> Option<web_sys::HtmlElement> {
    Some(document()?.active_element()?.unchecked_into())
}

/// Enters or leaves full screen. If the browser refuses, nothing happens.
pub(crate) fn toggle_full_screen() {
    let Some(document) = document() else { return };
    if document.fullscreen_element().is_some() {
        document.exit_fullscreen();
    } else if let Some(root) = document.document_element() {
        let _ = root.request_fullscreen();
    }
}

/// Waits for `ms` milliseconds.
pub(crate) async fn sleep(ms: i32) {
    let mut wait = |done: js_sys::Function, _| run_after(ms, move || drop(done.call0(&JsValue::NULL)));
    // This promise is never rejected.
    let _ = JsFuture::from(js_sys::Promise::new(&mut wait)).await;
}

/// Waits until the next animation frame has been rendered.
pub(crate) async fn next_frame() {
    let mut wait =
        |done: js_sys::Function, _| _ = window().map(|window| window.request_animation_frame(&done));
    let _ = JsFuture::from(js_sys::Promise::new(&mut wait)).await;
    sleep(0).await;
}

/// Lets the browser handle input and paint, and resumes as soon as possible. It uses a `MessageChannel` because a
/// nested timer would wait at least 4 ms. A hidden page uses a timer instead, so that the browser can throttle it.
pub(crate) async fn yield_to_browser() {
    thread_local! {
        /// Channels that no task is waiting on. Creating one is too slow to repeat for every time slice.
        static IDLE_CHANNELS: std::cell::RefCell<Vec<web_sys::MessageChannel>> = std::cell::RefCell::default();
    }
    let take_channel =
        || IDLE_CHANNELS.with_borrow_mut(Vec::pop).or_else(|| web_sys::MessageChannel::new().ok());
    let Some(channel) = (!is_page_hidden()).then(take_channel).flatten() else {
        return sleep(0).await;
    };
    let mut wait = |done: js_sys::Function, _| {
        channel.port1().set_onmessage(Some(&done));
        let _ = channel.port2().post_message(&JsValue::NULL);
    };
    let _ = JsFuture::from(js_sys::Promise::new(&mut wait)).await;
    IDLE_CHANNELS.with_borrow_mut(|idle| idle.push(channel));
}

/// Loads the style sheets that the first render does not need. Resolves when all of them have loaded or failed.
pub(crate) fn load_deferred_styles() -> JsFuture {
    let sheets = js_sys::Array::new();
    let next = || document()?.query_selector("link[disabled]").ok()?;
    while let Some(sheet) = next() {
        let mut wait = |done: js_sys::Function, _| {
            for name in ["load", "error"] {
                let _ = sheet.add_event_listener_with_callback(name, &done);
            }
        };
        sheets.push(&js_sys::Promise::new(&mut wait));
        let _ = sheet.remove_attribute("disabled");
    }
    js_sys::Promise::all(&sheets).into()
}

/// Sets an attribute of the root element.
pub(crate) fn set_root_attribute(name: &str, value: &str) {
    if let Some(root) = document().and_then(|document| document.document_element()) {
        let _ = root.set_attribute(name, value);
    }
}

/// Sets a custom property of the root element; an empty value removes it.
pub(crate) fn set_root_property(name: &str, value: &str) {
    let root = document().and_then(|document| document.document_element());
    if let Some(root) = root.and_then(|root| root.dyn_into::<web_sys::HtmlElement>().ok()) {
        let _ = root.style().set_property(name, value);
    }
}

/// Reloads the page.
pub(crate) fn reload() {
    if let Some(window) = window() {
        let _ = window.location().reload();
    }
}

/// Returns the page's URL without its query and fragment.
pub(crate) fn base_url() -> String {
    let location = window().map(|window| window.location());
    let part = |get: fn(&web_sys::Location) -> Result<String, JsValue>| {
        location.as_ref().and_then(|location| get(location).ok()).unwrap_or_default()
    };
    let (origin, path) = (part(web_sys::Location::origin), part(web_sys::Location::pathname));
    if origin != "null" {
        return format!("{origin}{path}");
    }
    // A page opened from a file has the origin "null". If the file was saved from a hosted copy, use that copy's URL.
    let root = document().and_then(|document| document.document_element());
    root.and_then(|root| root.get_attribute("data-home")).unwrap_or_else(|| format!("file://{path}"))
}

/// Returns whether other people can open this page's URL, which is not the case for a local file.
pub(crate) fn has_shareable_url() -> bool {
    base_url().starts_with("http")
}

/// Returns the blob parts of a standalone HTML copy of the playground, which opens with `fragment` and has `more`
/// in its `<head>`. Returns `None` if the page could not be fetched.
pub(crate) async fn fetch_standalone_page(fragment: &str, more: &str) -> Option<js_sys::Array> {
    const HEAD_TAG: &str = "<head>";
    let response = JsFuture::from(window()?.fetch_with_str("quorate.html")).await.ok()?;
    let response: web_sys::Response = response.dyn_into().ok()?;
    // The page is several MB long, so only its beginning is decoded.
    let page = JsFuture::from(response.blob().ok()?).await.ok().filter(|_| response.ok())?;
    let page: web_sys::Blob = page.dyn_into().ok()?;
    let start = JsFuture::from(page.slice_with_i32_and_i32(0, 1_024).ok()?.text()).await.ok()?.as_string()?;
    let before = &start[..start.find(HEAD_TAG)? + HEAD_TAG.len()];
    let home = base_url();
    let begins = format!(
        "{before}<script>location.hash ||= {fragment:?}; document.documentElement.dataset.home = {home:?}</script>{more}"
    );
    Some(js_sys::Array::of2(&begins.into(), &page.slice_with_i32(before.len() as i32).ok()?.into()))
}

/// Removes a parameter from the URL's query, without navigating.
pub(crate) fn remove_query_param(name: &str) -> Option<()> {
    let (url, history) =
        (web_sys::Url::new(&window()?.location().href().ok()?).ok()?, window()?.history().ok()?);
    url.search_params().get(name)?;
    url.search_params().delete(name);
    history.replace_state_with_url(&history.state().ok()?, "", Some(&url.href())).ok()
}

/// Replaces Ctrl by Cmd in a text about shortcuts, on Apple's systems.
pub(crate) fn with_platform_keys(text: &str) -> String {
    let platform = window().and_then(|window| window.navigator().platform().ok()).unwrap_or_default();
    text.replace(
        "Ctrl",
        if ["Mac", "iP"].iter().any(|name| platform.starts_with(name)) { "Cmd" } else { "Ctrl" },
    )
}

/// Whether `quorate.html` was published beside this page. `cargo xtask serve` does not build it.
pub(crate) fn has_standalone_page() -> bool {
    has_element("[data-offline]")
}

/// Whether an element of the page matches the selector.
pub(crate) fn has_element(selector: &str) -> bool {
    query_selector(selector).is_some()
}

pub(crate) fn has_open_dialog() -> bool {
    has_element("dialog[open]")
}

/// The first element that matches a selector.
pub(crate) fn query_selector(selector: &str) -> Option<web_sys::Element> {
    document()?.query_selector(selector).ok()?
}

/// The event's target or its nearest ancestor that matches a selector.
pub(crate) fn closest_to_target(event: &Event, selector: &str) -> Option<web_sys::Element> {
    event.target()?.dyn_into::<web_sys::Element>().ok()?.closest(selector).ok()?
}

/// Returns the URL of the licence notices for everything that the page bundles. Only a published build has them.
pub(crate) fn licences_url() -> Option<String> {
    document()?.query_selector("link[rel=license]").ok()??.get_attribute("href")
}

/// Whether this page is in a frame of another page.
pub(crate) fn is_in_iframe() -> bool {
    window().is_some_and(|window| window.parent().ok().flatten() != Some(window.clone()))
}

/// Returns the URL fragment, including the `#`.
pub(crate) fn url_fragment() -> String {
    window().and_then(|window| window.location().hash().ok()).unwrap_or_default()
}

/// Sets the URL fragment and the history state. Pushes a new history entry if `is_new` is set, and otherwise
/// replaces the current entry.
pub(crate) fn set_fragment(fragment: &str, state: Option<&str>, is_new: bool) {
    let Some(history) = window().and_then(|window| window.history().ok()) else { return };
    let state = state.map_or(JsValue::NULL, JsValue::from_str);
    // The browser may reject a very long fragment or very frequent changes. The URL then stays unchanged.
    let _ = if is_new {
        history.push_state_with_url(&state, "", Some(fragment))
    } else {
        history.replace_state_with_url(&state, "", Some(fragment))
    };
}

/// Goes back in the browser's history.
pub(crate) fn go_back() {
    let _ = window().and_then(|window| window.history().ok()).map(|history| history.back());
}

/// Returns the string stored with the current browser history entry.
pub(crate) fn history_state() -> Option<String> {
    window()?.history().ok()?.state().ok()?.as_string()
}

/// Copies text to the clipboard, and passes `true` to `done` if that succeeded.
pub(crate) fn copy_to_clipboard(text: &str, done: impl Fn(bool) + 'static) {
    let Some(window) = window() else { return };
    let clipboard = window.navigator().clipboard();
    if JsValue::from(&clipboard).is_undefined() {
        done(false);
        return;
    }
    let written = JsFuture::from(clipboard.write_text(text));
    wasm_bindgen_futures::spawn_local(async move { done(written.await.is_ok()) });
}

/// Returns the name of a file with the given title and extension, such as `the-leader-crashes.png`.
pub(crate) fn file_name(title: &str, extension: &str) -> String {
    /// At four bytes each, this many characters fit in the 255 bytes that file systems allow.
    const STEM_CHARS_MAX: usize = 60;
    let words = title.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    let stem = String::from_iter(Vec::from_iter(words).join("-").to_lowercase().chars().take(STEM_CHARS_MAX));
    format!("{}.{extension}", if stem.is_empty() { "quorate" } else { stem.trim_end_matches('-') })
}

/// Downloads text as a file.
pub(crate) fn save_file(name: &str, mime_type: &str, text: &str) -> Option<()> {
    save_file_chunks(name, mime_type, &js_sys::Array::of1(&text.into()))
}

/// Downloads a file made of several strings or blobs, without concatenating them first.
pub(crate) fn save_file_chunks(name: &str, mime_type: &str, pieces: &js_sys::Array) -> Option<()> {
    let options = web_sys::BlobPropertyBag::new();
    options.set_type(mime_type);
    let blob = web_sys::Blob::new_with_str_sequence_and_options(pieces, &options).ok()?;
    let address = web_sys::Url::create_object_url_with_blob(&blob).ok()?;
    let link: web_sys::HtmlAnchorElement = document()?.create_element("a").ok()?.dyn_into().ok()?;
    link.set_href(&address);
    link.set_download(name);
    link.click();
    run_after(1_000, move || {
        let _ = web_sys::Url::revoke_object_url(&address);
    });
    Some(())
}

/// Scrolls an element into view only if it overflows its parent, because scrolling also changes where Tab
/// navigation resumes.
pub(crate) fn scroll_into_view_if_needed(id: &str) {
    let element = document().and_then(|document| document.get_element_by_id(id));
    let is_visible = element.and_then(|element| {
        let (own, around) =
            (element.get_bounding_client_rect(), element.parent_element()?.get_bounding_client_rect());
        let beside = own.left() >= around.left() && own.right() <= around.right();
        Some(beside && own.top() >= around.top() && own.bottom() <= around.bottom())
    });
    if is_visible != Some(true) {
        scroll_into_view(id);
    }
}

/// Scrolls an element's ancestors just far enough to show it.
pub(crate) fn scroll_into_view(id: &str) {
    scroll_to(id, web_sys::ScrollLogicalPosition::Nearest);
}

/// Scrolls so that an element is at the top.
pub(crate) fn scroll_element_to_top(id: &str) {
    scroll_to(id, web_sys::ScrollLogicalPosition::Start);
}

fn scroll_to(id: &str, block: web_sys::ScrollLogicalPosition) {
    let options = web_sys::ScrollIntoViewOptions::new();
    options.set_block(block);
    options.set_inline(web_sys::ScrollLogicalPosition::Nearest);
    if let Some(element) = document().and_then(|document| document.get_element_by_id(id)) {
        element.scroll_into_view_with_scroll_into_view_options(&options);
    }
}
