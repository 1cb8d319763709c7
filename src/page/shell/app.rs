//! The root component. It owns the session, and knows which mode, dialog and tab are open.

mod editing;
mod listeners;
pub(super) mod loading;
mod narrated;
mod player;
mod rest;
mod sequence;
mod toasts;

use super::address::UrlSync;
use super::frames::{ColumnInputs, FrameLoop};
use super::header::Header;
use super::keys;
use super::opening::{self, InitialSession};
use crate::host::mode::PageMode;
use crate::host::searches::Searches;
use crate::host::url_options::{EmbedView, UrlOptions, is_embedded};
use crate::host::{DialogKind, Host, InspectorTab, Page, PanelProps, ShellRequest, Theme, storage};
use crate::platform::dom::{self, Listener, Timeout};
use crate::watch::{PresenterOverlay, StagePanels};
use crate::words::{self, scenario_title};
use listeners::add_window_listeners;
use player::loaded_player;
use quorate::model::{Lang, Text};
use quorate::scenario::Scenario;
use quorate::session::{Playback, Selection, Session, Side, Speed};
use std::cell::Cell;
use std::rc::{Rc, Weak};
use toasts::Toasts;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The delay between the first render and prefetching the wasm for the Details view and the dialogs, in ms.
const PREFETCH_DELAY_MS: i32 = 200;
/// The delay before a failed download is retried.
const FETCH_RETRY_MS: i32 = 30_000;

/// Starts the page in the element `#app`.
pub fn run() {
    let Some(root) = dom::document().and_then(|document| document.get_element_by_id("app")) else { return };
    spawn_local(async move {
        if is_embedded() {
            return match player::fetch().await.ok().and_then(|()| loaded_player()) {
                Some(player) => (player.start_embed)(root),
                None => abort_startup(&root, words::NOT_FETCHED),
            };
        }
        if opening::is_first_visit() && narrated::fetch_sandbox().await.is_err() {
            return abort_startup(&root, words::NOT_FETCHED);
        }
        // The URL may have changed while the sandbox was downloading.
        if !opening::is_first_visit() && rest::fetch().await.is_err() {
            return abort_startup(&root, words::NOT_FETCHED);
        }
        match rest::full_page_functions() {
            Some(rest) => (rest.start_page)(root),
            None => render(root, Page::default(), opening::sandbox()),
        }
    });
}

fn render(root: web_sys::Element, page: Page, opened: InitialSession) {
    root.set_inner_html("");
    yew::Renderer::<App>::with_root_and_props(root, AppProps::new(page, opened)).render();
}

/// Aborts start-up after a failed download. `start.js` shows the reason and reports it to the parent page.
pub(super) fn abort_startup(root: &web_sys::Element, why: Text) {
    root.set_text_content(Some(why.get(initial_lang(Page::default().url_options()))));
    dom::dispatch_window_event("stopped");
}

/// The language with which the page starts.
pub(crate) fn initial_lang(url_options: UrlOptions) -> Lang {
    url_options.lang.unwrap_or_else(|| if url_options.is_embedded { Lang::En } else { storage::load_lang() })
}

/// The root component's props, which hold the session that was opened before the first render.
#[derive(Clone, Properties)]
pub(crate) struct AppProps {
    page: Page,
    opened: Rc<Cell<Option<InitialSession>>>,
}

impl AppProps {
    pub(crate) fn new(page: Page, opened: InitialSession) -> Self {
        Self { page, opened: Rc::new(Cell::new(Some(opened))) }
    }
}

impl PartialEq for AppProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.opened, &other.opened)
    }
}

pub(crate) enum Msg {
    AnimationFrame(f64),
    HostRequest(ShellRequest),
    CloseDialog,
    SetMode(PageMode),
    /// Toggles a presenter's overlay that covers the diagram.
    ToggleOverlay(PresenterOverlay),
    SetLang(Lang),
    SetTheme(Theme),
    SelectTab(InspectorTab),
    /// Shows the code in the side panel of the Details view, or else the inspector.
    ShowCode(bool),
    KeyDown(web_sys::KeyboardEvent),
    UrlChanged,
    FileDragOver(bool),
    WriteUrl,
    CloseToast(u32),
    /// Downloads the wasm for the Details view and the dialogs before it is needed, unless the page is embedded.
    Prefetch,
    /// The download of the wasm for the Details view and the dialogs has succeeded or failed.
    FullPageCodeFetched,
}

/// The callbacks passed to the panels. They are created once, because a panel is rendered again whenever it
/// receives a new callback.
struct PanelCallbacks {
    set_mode: Callback<PageMode>,
    set_lang: Callback<Lang>,
    set_theme: Callback<Theme>,
    select_tab: Callback<InspectorTab>,
    toggle_overlay: Callback<PresenterOverlay>,
}

impl PanelCallbacks {
    fn new(send: &Callback<Msg>) -> Self {
        Self {
            set_mode: send.reform(Msg::SetMode),
            set_lang: send.reform(Msg::SetLang),
            set_theme: send.reform(Msg::SetTheme),
            select_tab: send.reform(Msg::SelectTab),
            toggle_overlay: send.reform(Msg::ToggleOverlay),
        }
    }
}

pub(crate) struct App {
    host: Host,
    url_options: UrlOptions,
    /// A counter that is incremented to make the panels render again.
    render_version: u32,
    /// The render version at which the column's contents last changed, and what they depended on.
    column: (u32, Option<ColumnInputs>),
    /// The same for the side panel, which also depends on the event at the playhead.
    side: (u32, u32),
    frame_loop: FrameLoop,
    open_dialog: Option<DialogKind>,
    /// Whether the lesson editor is open.
    is_editing_lesson: bool,
    /// The step of the lesson to which the editor should scroll, and the gesture that asked for it.
    lesson_scroll_target: Option<(usize, u32)>,
    searches: Searches,
    tab: InspectorTab,
    /// Whether the side panel of the Details view shows the code, if there is any.
    shows_code: bool,
    mode: PageMode,
    presenter_overlay: PresenterOverlay,
    selection: Selection,
    toasts: Toasts,
    is_dragging_file: bool,
    url_sync: UrlSync,
    url_write_timer: Option<Timeout>,
    callbacks: PanelCallbacks,
    /// The opened scenario whose story was checked last.
    last_checked_story: Weak<Scenario>,
    /// A message to handle once the lazily loaded wasm that it needs has arrived.
    pending_message: Option<Msg>,
    _listeners: Vec<Listener>,
}

impl App {
    /// Handles an animation frame. Returns whether the panels need to be rendered again.
    fn on_frame(&mut self, ctx: &Context<Self>, now: f64) -> bool {
        let has_acted = self.host.take_stale_flag();
        if !self.frame_loop.run(&self.host, now, has_acted) {
            return false;
        }
        if has_acted {
            self.after_action();
        }
        self.toasts.on_session_change(&self.host);
        if let Some(rest) = rest::full_page_functions() {
            (rest.on_session_change)(self, ctx, has_acted);
        }
        if let Some(player) = loaded_player() {
            (player.on_session_change)(self);
        }
        self.render_version = self.render_version.wrapping_add(1);
        let inputs = self.host.read(|session| ColumnInputs::during_playback(session, self.host.lang()));
        if has_acted || inputs.is_none() || inputs != self.column.1 {
            self.column = (self.render_version, inputs);
        }
        let event = self.host.read(|session| session.frame().event);
        let follows_time = self.is_editing_lesson
            || !matches!(self.tab, InspectorTab::Why | InspectorTab::Logs | InspectorTab::Trace);
        if self.column.0 == self.render_version || event != self.side.1 || follows_time {
            self.side = (self.render_version, event);
        }
        true
    }

    /// Updates the inspector after an action, as the selection may have changed.
    fn after_action(&mut self) {
        let selection = self.host.read(Session::selection);
        if selection != self.selection {
            self.selection = selection;
            self.tab = InspectorTab::for_selection(selection).unwrap_or(self.tab);
        }
        self.set_title();
    }

    /// Returns the digest of the trace once the run is computed. Users can compare digests to check that they have
    /// the same run.
    fn trace_digest(&self) -> Option<String> {
        self.host.read(|session| {
            let is_there = session.computing().is_none() && !session.is_seek_pending();
            is_there.then(|| format!("{:016x}", session.run().trace().digest()))
        })
    }

    fn set_title(&self) {
        if let Some(document) = dom::document() {
            let lang = self.host.lang();
            let name = self.host.read(|session| scenario_title(session, lang));
            document.set_title(&format!("{name} · {}", words::APP.get(lang)));
        }
    }

    /// Switches the view mode without moving the playhead. The Details view stays open while a solution is being
    /// recorded, because the recording can only be saved there.
    fn set_mode(&mut self, mut mode: PageMode) {
        if mode != PageMode::Details && self.host.read(|session| session.recording().is_some()) {
            mode = PageMode::Details;
            self.host.notify(words::lesson::RECORD_FIRST.get(self.host.lang()));
        }
        if mode != PageMode::Details {
            self.host.perform(Playback::SetSpeed(Speed::Auto));
            self.host.perform(Playback::Look(Side::First));
        }
        // Embeds are excluded, because a live run never ends and the clicker would not reach the next slide.
        self.host.set_presentation_mode(mode == PageMode::Present && !self.url_options.is_embedded);
        self.host.set_narrated(mode != PageMode::Details);
        (self.mode, self.presenter_overlay) = (mode, PresenterOverlay::None);
        dom::set_root_attribute("data-open", mode.name());
        storage::save_mode(mode.name());
        self.host.repaint();
    }

    /// Handles a message that needs lazily loaded code, downloading that code first if necessary.
    fn handle_when_loaded(&mut self, ctx: &Context<Self>, msg: Msg) {
        if loaded_player().is_some_and(|player| (player.update)(self, &msg)) {
            return;
        }
        if let Some(rest) = rest::full_page_functions() {
            return (rest.update)(self, msg);
        }
        // Changes are queued by the host and must not replace another waiting message.
        if self.pending_message.is_none() || !matches!(msg, Msg::HostRequest(ShellRequest::LoadEditingCode)) {
            self.pending_message = Some(msg);
        }
        Self::fetch_full_page_code(ctx);
    }

    /// Starts downloading the wasm for the Details view, the dialogs and the remaining protocols.
    fn fetch_full_page_code(ctx: &Context<Self>) {
        let link = ctx.link().clone();
        spawn_local(async move {
            // The result is ignored because the handler of `FullPageCodeFetched` checks whether the download succeeded.
            _ = rest::fetch().await;
            link.send_message(Msg::FullPageCodeFetched);
        });
    }
}

impl Component for App {
    type Message = Msg;
    type Properties = AppProps;

    fn create(ctx: &Context<Self>) -> Self {
        let page = ctx.props().page.clone();
        let url_options = page.url_options();
        let lang = initial_lang(url_options);
        let theme = url_options.theme.unwrap_or_else(storage::load_theme);
        let InitialSession { session, is_from_url, is_restored, error_message, notify_of_fallback } =
            ctx.props().opened.take().expect("a session for each page");
        let mode = if url_options.is_embedded {
            url_options.mode
        } else {
            // On a first visit no mode is stored yet, and the workbench is not loaded.
            let stored_mode = || {
                if is_from_url || rest::full_page_functions().is_none() { None } else { storage::load_mode() }
            };
            PageMode::from_url_fragment(&dom::url_fragment())
                .or_else(stored_mode)
                .unwrap_or_else(|| PageMode::default_for_session(&session))
        };
        let mut url_sync = UrlSync::from_session(&session, mode, is_from_url.then(dom::url_fragment));
        let host = Host::new(
            page,
            session,
            lang,
            theme,
            url_options.is_embedded,
            ctx.link().callback(Msg::HostRequest),
        );
        host.set_view(url_options.view.and_then(EmbedView::initial_diagram_view));
        dom::set_root_attribute("lang", lang.tag());
        dom::set_root_attribute("data-theme", storage::theme_name(theme));
        if let Some(error_message) = error_message {
            host.show_error(error_message);
        }
        if is_restored {
            host.notify(words::CLUSTER_RESTORED.get(lang));
        }
        if let Some(explain) = notify_of_fallback {
            url_sync.mark_as_fallback();
            explain(&host);
        }
        let mut app = Self {
            url_options,
            render_version: 0,
            column: (0, None),
            side: (0, 0),
            frame_loop: FrameLoop::new(ctx.link().callback(Msg::AnimationFrame)),
            open_dialog: None,
            is_editing_lesson: false,
            lesson_scroll_target: None,
            searches: Searches::default(),
            tab: InspectorTab::default(),
            shows_code: true,
            mode,
            presenter_overlay: PresenterOverlay::None,
            selection: Selection::Nothing,
            toasts: Toasts::new(ctx.link().callback(Msg::CloseToast)),
            last_checked_story: Weak::new(),
            is_dragging_file: false,
            url_sync,
            url_write_timer: None,
            callbacks: PanelCallbacks::new(&ctx.link().callback(|msg| msg)),
            pending_message: None,
            _listeners: add_window_listeners(ctx, &host),
            host,
        };
        if let Some(player) = loaded_player() {
            app.host.register_lazy_functions(player.panel_functions);
        }
        app.set_mode(mode);
        if app.host.read(|session| session.recording_goal_index().is_some()) {
            // The recorded solution belongs to a lesson that was being written.
            app.host.show_dialog(DialogKind::LessonEditor);
        } else if crate::host::url_options::search_query().is_some() {
            app.host.show_dialog(DialogKind::Gallery);
        }
        app
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::AnimationFrame(now) => return self.on_frame(ctx, now),
            Msg::HostRequest(ShellRequest::ShowToast(text)) => self.toasts.notify(&self.host, text),
            Msg::HostRequest(ShellRequest::ShowError(text, button)) => {
                self.toasts.show_error(&self.host, text, button)
            }
            Msg::HostRequest(ShellRequest::AnimationFrame) => {
                self.frame_loop.request();
                return false;
            }
            Msg::CloseDialog => {
                self.open_dialog = None;
                self.host.set_live_suspended(false);
            }
            Msg::SetMode(mode) if mode != PageMode::Details && !self.url_options.is_embedded => {
                self.set_mode(mode)
            }
            Msg::SetLang(lang) => {
                self.host.set_lang(lang);
                dom::set_root_attribute("lang", lang.tag());
                storage::save_lang(lang);
            }
            Msg::SetTheme(theme) => {
                self.host.set_theme(theme);
                dom::set_root_attribute("data-theme", storage::theme_name(theme));
                storage::save_theme(theme);
            }
            Msg::KeyDown(_) if self.url_options.is_figure => return false,
            Msg::KeyDown(event) => {
                match keys::on_key_down(&self.host, self.mode, self.presenter_overlay, &event) {
                    keys::KeyOutcome::Ignored => return false,
                    keys::KeyOutcome::ShowHelp => self.host.show_dialog(DialogKind::KeyboardShortcuts),
                    keys::KeyOutcome::OpenLessonEditor => self.host.show_dialog(DialogKind::LessonEditor),
                    keys::KeyOutcome::SetMode(mode) => ctx.link().send_message(Msg::SetMode(mode)),
                    keys::KeyOutcome::ToggleOverlay(veil) => {
                        ctx.link().send_message(Msg::ToggleOverlay(veil))
                    }
                    keys::KeyOutcome::Handled => {
                        event.prevent_default();
                        return false;
                    }
                }
            }
            // The overlay's content is loaded with the rest of the page.
            Msg::ToggleOverlay(_) if rest::full_page_functions().is_none() => {
                self.handle_when_loaded(ctx, msg)
            }
            Msg::ToggleOverlay(veil) => {
                self.presenter_overlay =
                    if self.presenter_overlay == veil { PresenterOverlay::None } else { veil }
            }
            Msg::FileDragOver(over) => self.is_dragging_file = over,
            Msg::Prefetch => {
                if rest::full_page_functions().is_none() && !self.url_options.is_embedded {
                    Self::fetch_full_page_code(ctx);
                }
                return false;
            }
            Msg::FullPageCodeFetched => {
                let waiting = self.pending_message.take();
                if let Some(player) = rest::full_page_functions().and(loaded_player()) {
                    // The initial run was computed without the property checks.
                    if self.host.lazy().is_none() {
                        self.host.perform(Playback::Check);
                    }
                    self.host.register_lazy_functions(player.panel_functions);
                    // From now on the address is updated.
                    self.host.refresh();
                    waiting.into_iter().for_each(|msg| ctx.link().send_message(msg));
                } else {
                    if waiting.is_some() {
                        self.host.discard_deferred_edits();
                        self.host.show_error(words::NOT_FETCHED.get(self.host.lang()));
                    }
                    let link = ctx.link().clone();
                    dom::run_after(FETCH_RETRY_MS, move || link.send_message(Msg::Prefetch));
                }
            }
            Msg::CloseToast(id) => self.toasts.close(id),
            Msg::UrlChanged if self.url_sync.is_last_written(&dom::url_fragment()) => return false,
            msg @ (Msg::HostRequest(_)
            | Msg::SetMode(_)
            | Msg::SelectTab(_)
            | Msg::ShowCode(_)
            | Msg::UrlChanged) => self.handle_when_loaded(ctx, msg),
            Msg::WriteUrl => {
                self.handle_when_loaded(ctx, msg);
                return false;
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let view = rest::full_page_functions()
            .filter(|_| !self.url_options.is_figure)
            .map(|rest| rest.view)
            .or(loaded_player().map(|player| player.view));
        match view {
            Some(view) => view(self, ctx),
            None => self.view_page(ctx, self.view_header(), self.view_stage(StagePanels::default())),
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if first {
            self.set_title();
            self.frame_loop.request();
            if rest::full_page_functions().is_none() {
                // Fetches the rest before it is needed.
                let link = ctx.link().clone();
                dom::run_after(PREFETCH_DELAY_MS, move || link.send_message(Msg::Prefetch));
            }
        }
    }
}

impl App {
    fn panel_props(&self) -> PanelProps {
        PanelProps { host: self.host.clone(), version: self.render_version, lang: self.host.lang() }
    }

    /// Returns the props of the panels that do not follow the playhead.
    fn column_props(&self) -> PanelProps {
        PanelProps { version: self.column.0, ..self.panel_props() }
    }

    fn side_props(&self) -> PanelProps {
        PanelProps { version: self.side.0, ..self.panel_props() }
    }

    fn view_header(&self) -> Html {
        let PanelCallbacks { set_mode: on_mode, set_lang: on_lang, toggle_overlay: on_veil, .. } =
            &self.callbacks;
        let rest = rest::full_page_functions().map(|rest| (rest.view_header_items)(self));
        html! { <Header panel={self.column_props()} mode={self.mode} {on_mode} {on_lang} {on_veil} {rest} /> }
    }

    /// Renders the page around `main`. `top` is the header, or an embed's toolbar.
    fn view_page(&self, ctx: &Context<Self>, top: Html, main: Html) -> Html {
        let slide = self.url_options.is_slide.then_some("slide");
        let (recorded, events) = self.host.read(|session| {
            (session.plays_recording().then_some("recorded"), session.run().trace().events().to_string())
        });
        html! {
            <div class={classes!("page", "watch", self.mode.name(), slide, recorded)} data-trace={self.trace_digest()} data-events={events}>
                { top }
                { main }
                { self.view_overlays(ctx) }
            </div>
        }
    }

    /// Renders the overlays: dialogs, toasts and the file drop area.
    fn view_overlays(&self, ctx: &Context<Self>) -> Html {
        let lang = self.host.lang();
        html! {
            <>
                { for rest::full_page_functions().map(|rest| (rest.view_overlays)(self, ctx)) }
                { for loaded_player().map(|player| (player.view_overlays)(self)) }
                <div class="toasts" role="alert">
                    if self.pending_message.is_some() || self.host.is_downloading() { <p class="toast"><span>{ words::FETCHING.get(lang) }</span></p> }
                    { self.toasts.view(lang) }
                </div>
                <div class={classes!("drop-hint", self.is_dragging_file.then_some("on"))} aria-hidden="true">{ words::DROP_HERE.get(lang) }</div>
            </>
        }
    }
}
