//! The root component. It owns the session, and knows which mode, dialog and tab are open.

mod editing;
mod listeners;
pub(super) mod loading;
mod player;
mod rest;
mod toasts;

use super::address::Address;
use super::frames::Frames;
use super::header::Header;
use super::keys;
use super::nav::Sheet;
use super::opening::{self, Opened};
use crate::host::asked::{Asked, View, is_embedded};
use crate::host::mode::Mode;
use crate::host::searches::Searches;
use crate::host::{Host, Page, PanelProps, Shown, Tab, Theme, Wish, storage};
use crate::platform::dom::{self, Listener, Timeout};
use crate::watch::{Veil, Watch};
use crate::words::{self, title};
use listeners::listeners;
use player::player;
use quorate::model::{Lang, Text};
use quorate::scenario::Scenario;
use quorate::session::{Action, Selection, Session, Side, Speed};
use std::cell::Cell;
use std::rc::{Rc, Weak};
use toasts::Toasts;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The delay between the first render and prefetching the wasm for the Details view and the dialogs, in ms.
const AHEAD_MS: i32 = 200;
/// The delay before a failed download is retried.
const AGAIN_MS: i32 = 30_000;

/// Starts the page in the element `#app`.
pub fn run() {
    let Some(root) = dom::document().and_then(|document| document.get_element_by_id("app")) else { return };
    spawn_local(async move {
        if is_embedded() {
            return match player::fetch().await.ok().and_then(|()| player()) {
                Some(player) => (player.begin)(root),
                None => stop(&root, words::NOT_FETCHED),
            };
        }
        if !opening::is_first_visit() && rest::fetch().await.is_err() {
            return stop(&root, words::NOT_FETCHED);
        }
        match rest::rest() {
            Some(rest) => (rest.begin)(root),
            None => render(root, Page::default(), opening::sandbox()),
        }
    });
}

fn render(root: web_sys::Element, page: Page, opened: Opened) {
    root.set_inner_html("");
    yew::Renderer::<App>::with_root_and_props(root, Begun::new(page, opened)).render();
}

/// Aborts start-up after a failed download. `start.js` shows the reason and reports it to the parent page.
pub(super) fn stop(root: &web_sys::Element, why: Text) {
    root.set_text_content(Some(why.get(first_lang(Page::default().asked()))));
    dom::dispatch("stopped");
}

/// The language with which the page starts.
pub(crate) fn first_lang(asked: Asked) -> Lang {
    asked.lang.unwrap_or_else(|| if asked.embed { Lang::En } else { storage::lang() })
}

/// The root component's props, which hold the session that was opened before the first render.
#[derive(Clone, Properties)]
pub(crate) struct Begun {
    page: Page,
    opened: Rc<Cell<Option<Opened>>>,
}

impl Begun {
    pub(crate) fn new(page: Page, opened: Opened) -> Self {
        Self { page, opened: Rc::new(Cell::new(Some(opened))) }
    }
}

impl PartialEq for Begun {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.opened, &other.opened)
    }
}

pub(crate) enum Msg {
    Frame(f64),
    Wish(Wish),
    /// Closes the dialog.
    Close,
    Mode(Mode),
    /// Toggles a presenter's overlay that covers the diagram.
    Veil(Veil),
    Lang(Lang),
    Theme(Theme),
    Tab(Tab),
    Go(Sheet, Option<Tab>),
    Key(web_sys::KeyboardEvent),
    Address,
    Drag(bool),
    Keep,
    ToastOver(u32),
    /// Downloads the wasm for the Details view and the dialogs before it is needed, unless the page is embedded.
    Ahead,
    /// The download of the wasm for the Details view and the dialogs has succeeded or failed.
    Fetched,
}

/// The callbacks passed to the panels. They are created once, because a panel is rendered again whenever it
/// receives a new callback.
struct Calls {
    mode: Callback<Mode>,
    lang: Callback<Lang>,
    theme: Callback<Theme>,
    tab: Callback<Tab>,
    go: Callback<(Sheet, Option<Tab>)>,
    veil: Callback<Veil>,
}

impl Calls {
    fn new(send: &Callback<Msg>) -> Self {
        Self {
            mode: send.reform(Msg::Mode),
            lang: send.reform(Msg::Lang),
            theme: send.reform(Msg::Theme),
            tab: send.reform(Msg::Tab),
            veil: send.reform(Msg::Veil),
            go: send.reform(|(sheet, tab)| Msg::Go(sheet, tab)),
        }
    }
}

pub(crate) struct App {
    host: Host,
    asked: Asked,
    /// A counter that is incremented to make the panels render again.
    version: u32,
    frames: Frames,
    shown: Option<Shown>,
    /// Whether the lesson editor is open.
    writes: bool,
    /// The step of the lesson to which the editor should scroll, and the gesture that asked for it.
    led: Option<(usize, u32)>,
    searches: Searches,
    tab: Tab,
    sheet: Sheet,
    mode: Mode,
    veil: Veil,
    selection: Selection,
    toasts: Toasts,
    dropping: bool,
    address: Address,
    keep: Option<Timeout>,
    calls: Calls,
    /// The opened scenario whose story was checked last.
    reviewed: Weak<Scenario>,
    /// A message to handle once the lazily loaded wasm that it needs has arrived.
    waiting: Option<Msg>,
    _listeners: Vec<Listener>,
}

impl App {
    /// Handles an animation frame. Returns whether the panels need to be rendered again.
    fn on_frame(&mut self, ctx: &Context<Self>, now: f64) -> bool {
        let has_acted = self.host.take_stale();
        if !self.frames.run(&self.host, now, has_acted) {
            return false;
        }
        if has_acted {
            self.after_action();
        }
        self.toasts.follow(&self.host);
        if let Some(rest) = rest::rest() {
            (rest.follow)(self, ctx, has_acted);
        }
        if let Some(player) = player() {
            (player.follow)(self);
        }
        self.version = self.version.wrapping_add(1);
        true
    }

    /// Updates the inspector after an action, as the selection may have changed.
    fn after_action(&mut self) {
        let selection = self.host.read(Session::selection);
        if selection != self.selection {
            self.selection = selection;
            self.tab = Tab::of(selection).unwrap_or(self.tab);
        }
        self.set_title();
    }

    /// Returns the digest of the trace once the run is computed. Users can compare digests to check that they have
    /// the same run.
    fn trace(&self) -> Option<String> {
        self.host.read(|session| {
            let is_there = session.computing().is_none() && !session.is_awaited();
            is_there.then(|| format!("{:016x}", session.run().trace().digest()))
        })
    }

    fn set_title(&self) {
        if let Some(document) = dom::document() {
            let lang = self.host.lang();
            let name = self.host.read(|session| title(session, lang));
            document.set_title(&format!("{name} · {}", words::APP.get(lang)));
        }
    }

    /// Switches the view mode without moving the playhead. The Details view stays open while a solution is being
    /// recorded, because the recording can only be saved there.
    fn see(&mut self, mut mode: Mode) {
        if mode != Mode::Workbench && self.host.read(|session| session.recording().is_some()) {
            mode = Mode::Workbench;
            self.host.notify(words::lesson::RECORD_FIRST.get(self.host.lang()));
        }
        if mode != Mode::Workbench {
            self.host.act(Action::SetSpeed(Speed::Auto));
            self.host.act(Action::Look(Side::First));
        }
        // Embeds are excluded, because a live run never ends and the clicker would not reach the next slide.
        self.host.set_presented(mode == Mode::Present && !self.asked.embed);
        self.host.set_answers(mode != Mode::Workbench);
        (self.mode, self.veil) = (mode, Veil::None);
        dom::set_root("data-open", mode.name());
        storage::keep_mode(mode.name());
        self.host.repaint();
    }

    /// Handles a message that needs lazily loaded code, downloading that code first if necessary.
    fn with_rest(&mut self, ctx: &Context<Self>, msg: Msg) {
        if player().is_some_and(|player| (player.update)(self, &msg)) {
            return;
        }
        if let Some(rest) = rest::rest() {
            return (rest.update)(self, msg);
        }
        // Changes are queued by the host and must not replace another waiting message.
        if self.waiting.is_none() || !matches!(msg, Msg::Wish(Wish::Change)) {
            self.waiting = Some(msg);
        }
        Self::fetch(ctx);
    }

    /// Starts downloading the wasm for the Details view, the dialogs and the remaining protocols.
    fn fetch(ctx: &Context<Self>) {
        let link = ctx.link().clone();
        spawn_local(async move {
            // The result is ignored because the handler of `RestFetched` checks whether the download succeeded.
            _ = rest::fetch().await;
            link.send_message(Msg::Fetched);
        });
    }
}

impl Component for App {
    type Message = Msg;
    type Properties = Begun;

    fn create(ctx: &Context<Self>) -> Self {
        let page = ctx.props().page.clone();
        let asked = page.asked();
        let lang = first_lang(asked);
        let theme = asked.theme.unwrap_or_else(storage::theme);
        let Opened { session, asked: held, complaint, stand_in } =
            ctx.props().opened.take().expect("a session for each page");
        let mode = if asked.embed {
            asked.mode
        } else {
            // On a first visit no mode is stored yet, and the workbench is not loaded.
            let kept = || if held || rest::rest().is_none() { None } else { storage::mode() };
            Mode::asked(&dom::fragment()).or_else(kept).unwrap_or_else(|| Mode::usual(&session))
        };
        let mut address = Address::of(&session, mode, held.then(dom::fragment));
        let host = Host::new(page, session, lang, theme, asked.embed, ctx.link().callback(Msg::Wish));
        host.set_view(asked.view.and_then(View::staged));
        dom::set_root("lang", lang.tag());
        dom::set_root("data-theme", storage::theme_name(theme));
        if let Some(complaint) = complaint {
            host.complain(complaint);
        }
        if let Some(explain) = stand_in {
            address.stand_in();
            explain(&host);
        }
        let mut app = Self {
            asked,
            version: 0,
            frames: Frames::new(ctx.link().callback(Msg::Frame)),
            shown: None,
            writes: false,
            led: None,
            searches: Searches::default(),
            tab: Tab::default(),
            sheet: Sheet::Stage,
            mode,
            veil: Veil::None,
            selection: Selection::Nothing,
            toasts: Toasts::new(ctx.link().callback(Msg::ToastOver)),
            reviewed: Weak::new(),
            dropping: false,
            address,
            keep: None,
            calls: Calls::new(&ctx.link().callback(|msg| msg)),
            waiting: None,
            _listeners: listeners(ctx, &host),
            host,
        };
        if let Some(player) = player() {
            app.host.take_rest((player.host)());
        }
        app.see(mode);
        if app.host.read(|session| session.recorded().is_some()) {
            // The recorded solution belongs to a lesson that was being written.
            app.host.show(Shown::Lesson);
        }
        app
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Frame(now) => return self.on_frame(ctx, now),
            Msg::Wish(Wish::Toast(text)) => self.toasts.notify(&self.host, text),
            Msg::Wish(Wish::Complaint(text, retry)) => self.toasts.complain(&self.host, text, retry),
            Msg::Wish(Wish::Frame) => {
                self.frames.request();
                return false;
            }
            Msg::Close => {
                self.shown = None;
                self.host.suspend(false);
            }
            Msg::Mode(mode) if mode != Mode::Workbench && !self.asked.embed => self.see(mode),
            Msg::Lang(lang) => {
                self.host.set_lang(lang);
                dom::set_root("lang", lang.tag());
                storage::keep_lang(lang);
            }
            Msg::Theme(theme) => {
                self.host.set_theme(theme);
                dom::set_root("data-theme", storage::theme_name(theme));
                storage::keep_theme(theme);
            }
            Msg::Key(_) if self.asked.is_figure => return false,
            Msg::Key(event) => match keys::pressed(&self.host, self.mode, self.veil, &event) {
                keys::Asked::Nothing => return false,
                keys::Asked::Help => self.host.show(Shown::Keys),
                keys::Asked::Lesson => self.host.show(Shown::Lesson),
                keys::Asked::Mode(mode) => ctx.link().send_message(Msg::Mode(mode)),
                keys::Asked::Veil(veil) => ctx.link().send_message(Msg::Veil(veil)),
                keys::Asked::Done => {
                    event.prevent_default();
                    return false;
                }
            },
            // The overlay's content is loaded with the rest of the page.
            Msg::Veil(_) if rest::rest().is_none() => self.with_rest(ctx, msg),
            Msg::Veil(veil) => self.veil = if self.veil == veil { Veil::None } else { veil },
            Msg::Drag(over) => self.dropping = over,
            Msg::Ahead => {
                if rest::rest().is_none() && !self.asked.embed {
                    Self::fetch(ctx);
                }
                return false;
            }
            Msg::Fetched => {
                let waiting = self.waiting.take();
                if let Some(player) = rest::rest().and(player()) {
                    // The initial run was computed without the property checks.
                    if !self.host.has_rest() {
                        self.host.act(Action::Check);
                    }
                    self.host.take_rest((player.host)());
                    // From now on the address is updated.
                    self.host.refresh();
                    waiting.into_iter().for_each(|msg| ctx.link().send_message(msg));
                } else {
                    if waiting.is_some() {
                        self.host.forget_changes();
                        self.host.complain(words::NOT_FETCHED.get(self.host.lang()));
                    }
                    let link = ctx.link().clone();
                    dom::after(AGAIN_MS, move || link.send_message(Msg::Ahead));
                }
            }
            Msg::ToastOver(id) => self.toasts.close(id),
            Msg::Address if self.address.holds(&dom::fragment()) => return false,
            msg @ (Msg::Wish(_) | Msg::Mode(_) | Msg::Tab(_) | Msg::Go(..) | Msg::Address | Msg::Keep) => {
                self.with_rest(ctx, msg);
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let view = rest::rest()
            .filter(|_| !self.asked.is_figure)
            .map(|rest| rest.view)
            .or(player().map(|player| player.view));
        view.map_or_else(|| self.view_told(ctx, None, None), |view| view(self, ctx))
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if first {
            self.set_title();
            self.frames.request();
            if rest::rest().is_none() {
                // Fetches the rest before it is needed.
                let link = ctx.link().clone();
                dom::after(AHEAD_MS, move || link.send_message(Msg::Ahead));
            }
        }
    }
}

impl App {
    fn panel(&self) -> PanelProps {
        PanelProps { host: self.host.clone(), version: self.version, lang: self.host.lang() }
    }

    fn header(&self) -> Html {
        let Calls { mode: on_mode, lang: on_lang, veil: on_veil, .. } = &self.calls;
        let rest = rest::rest().map(|rest| (rest.header)(self));
        html! { <Header panel={self.panel()} mode={self.mode} {on_mode} {on_lang} {on_veil} {rest} /> }
    }

    /// Renders the narrated view. `top` replaces the header in an embed, and `side` is an optional side panel.
    fn view_told(&self, ctx: &Context<Self>, top: Option<Html>, side: Option<Html>) -> Html {
        let main = html! { <Watch panel={self.panel()} mode={self.mode} on_mode={&self.calls.mode} /> };
        self.view_page(ctx, top.unwrap_or_else(|| self.header()), main, side)
    }

    fn view_page(&self, ctx: &Context<Self>, top: Html, main: Html, side: Option<Html>) -> Html {
        let slide = self.asked.is_slide.then_some("slide");
        html! {
            <div class={classes!("page", "watch", self.mode.name(), slide)} data-trace={self.trace()}>
                { top }
                { main }
                { for side }
                { self.view_over(ctx) }
            </div>
        }
    }

    /// Renders the overlays: dialogs, toasts and the file drop area.
    fn view_over(&self, ctx: &Context<Self>) -> Html {
        let lang = self.host.lang();
        html! {
            <>
                { for rest::rest().map(|rest| (rest.over)(self, ctx)) }
                { for player().map(|player| (player.over)(self)) }
                <div class="toasts" role="alert">
                    if self.waiting.is_some() || self.host.is_fetching() { <p class="toast"><span>{ words::FETCHING.get(lang) }</span></p> }
                    { self.toasts.view(lang) }
                </div>
                <div class={classes!("drop-hint", self.dropping.then_some("on"))} aria-hidden="true">{ words::DROP_HERE.get(lang) }</div>
            </>
        }
    }
}
