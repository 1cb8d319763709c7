//! The root component. It owns the session and wall time; animation frames are requested only while something
//! plays or is being computed.

mod rest;

use super::address::Address;
use super::header::title;
use super::keys;
use super::letters;
use super::nav::Sheet;
use super::opening::{self, Opened};
use crate::controls::icons::{Icon, icon};
use crate::embed::{self, Asked};
use crate::host::mode::Mode;
use crate::host::searches::{Kind as Searched, Searches};
use crate::host::{Host, PanelProps, Theme, Wish};
use crate::inspector::Tab;
use crate::platform::dom::{self, Listener, Timeout};
use crate::platform::storage;
use crate::watch::{Veil, Watch};
use crate::words;
use gloo_render::{AnimationFrame, request_animation_frame};
use quorate::model::Lang;
use quorate::scenario::Scenario;
use quorate::session::{Action, Changed, Selection, Session, Side, Speed};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// Wall time for computations in a frame, in ms.
const COMPUTE_MS: f64 = 8.0;
/// Wall time after which a frame is full, in ms: what is still to be drawn waits for the next one.
const FRAME_MS: f64 = 12.0;
/// The shortest time between two updates of the panels while something plays or is being computed, in ms.
const PANELS_MS: f64 = 125.0;
/// The largest share of wall time for updating panels: for a large cluster they are updated less often.
const PANELS_SHARE: f64 = 0.2;
/// The longest time between two updates of the panels, in ms.
const PANELS_MS_MAX: f64 = 2_000.0;
/// The panels of the workbench beside the stage, in the order in which they appear.
const PANELS: usize = 3;
const TIMELINE: usize = 0;
const SETUP: usize = 1;
const INSPECTOR: usize = 2;
/// The rest of the page is fetched this long after the first picture, in ms.
const AHEAD_MS: i32 = 1_500;
/// Time before fetching is tried again after a failure, in ms.
const AGAIN_MS: i32 = 30_000;
/// The time for which a message stays, in ms.
const TOAST_MS: i32 = 7_000;

/// Starts the page in the element `#app`.
pub fn run() {
    let Some(root) = dom::document().and_then(|document| document.get_element_by_id("app")) else { return };
    spawn_local(async move {
        let begun = loop {
            let fragment = opening::fragment();
            let is_light = opening::is_first_visit() && !embed::asked().embed;
            if !is_light && rest::fetch().await.is_err() {
                root.set_text_content(Some(words::NOT_FETCHED.get(storage::lang())));
                // `start.js` says why, in the page and to the page around.
                return dom::dispatch("stopped");
            }
            if let Some(rest) = rest::rest().filter(|_| embed::asked().embed) {
                return (rest.embed)(root);
            }
            dom::sleep(0).await;
            let opening = rest::rest().map_or_else(opening::first, |rest| (rest.opening)(first_lang()));
            let opened = opening.expect("the catalogue has a protocol").in_slices().await;
            // Nobody hears yet if the address changes.
            if opening::fragment() == fragment {
                break Begun::new(opened);
            }
        };
        root.set_inner_html("");
        yew::Renderer::<App>::with_root_and_props(root, begun).render();
    });
}

/// The language with which the page starts.
pub(crate) fn first_lang() -> Lang {
    let asked = embed::asked();
    asked.lang.unwrap_or_else(|| if asked.embed { Lang::En } else { storage::lang() })
}

/// A message shown to the person.
struct Toast {
    id: u32,
    text: AttrValue,
    /// For a refusal, the scenario that was open; the message stays until that is changed.
    refused: Option<Rc<Scenario>>,
}

/// A session that was opened before the page is drawn.
#[derive(Clone, Properties)]
pub(crate) struct Begun {
    opened: Rc<Cell<Option<Opened>>>,
}

impl Begun {
    pub(crate) fn new(opened: Opened) -> Self {
        Self { opened: Rc::new(Cell::new(Some(opened))) }
    }
}

impl PartialEq for Begun {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.opened, &other.opened)
    }
}

/// A dialog over the page, or a panel that is opened like one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Shown {
    /// The gallery with every scenario.
    Gallery,
    /// The editor of the lesson; it stands beside the stage, not over it.
    Lesson,
    /// The catalogue of protocols.
    Catalogue,
    /// The link of the scenario, and files.
    Share,
    /// The code for embedding the run in another page.
    Embed,
    /// The list of keys.
    Keys,
    /// The commands that have no room on a phone.
    Menu,
    /// A search that runs in the background.
    Search(Searched),
}

pub(crate) enum Msg {
    Frame(f64),
    Wish(Wish),
    Show(Option<Shown>),
    Mode(Mode),
    /// A presenter's cover for the picture; the same again takes it away.
    Veil(Veil),
    Lang(Lang),
    Theme(Theme),
    Tab(Tab),
    Go(Sheet, Option<Tab>),
    Key(web_sys::KeyboardEvent),
    Address,
    Drag(bool),
    /// A file that was dropped on the page, to be opened.
    Drop(web_sys::File),
    Keep,
    ToastOver(u32),
    /// Adds or updates the next panel of the workbench.
    Panel,
    /// Fetches the rest of the page before it is needed.
    Ahead,
    /// The rest of the page was fetched, or could not be.
    Fetched,
}

/// The callbacks for the panels. They are made once, as a panel that gets another one is rendered again.
struct Calls {
    show: Callback<Shown>,
    mode: Callback<Mode>,
    lang: Callback<Lang>,
    theme: Callback<Theme>,
    tab: Callback<Tab>,
    go: Callback<(Sheet, Option<Tab>)>,
}

impl Calls {
    fn new(send: &Callback<Msg>) -> Self {
        Self {
            show: send.reform(|which| Msg::Show(Some(which))),
            mode: send.reform(Msg::Mode),
            lang: send.reform(Msg::Lang),
            theme: send.reform(Msg::Theme),
            tab: send.reform(Msg::Tab),
            go: send.reform(|(sheet, tab)| Msg::Go(sheet, tab)),
        }
    }
}

/// What a panel of the workbench shows.
struct Panel {
    props: PanelProps,
    theme: Theme,
}

pub(crate) struct App {
    host: Host,
    asked: Asked,
    version: u32,
    frame: Option<AnimationFrame>,
    last_frame: Option<f64>,
    last_panels: f64,
    /// The time until the panels are updated again, in ms; `None` while an update is not complete.
    panels_rest: Option<f64>,
    /// Whether the panels still show an earlier moment.
    behind: bool,
    /// Whether the panels do not show yet what was done.
    stale: bool,
    /// Whether the last frame was full before everything was drawn.
    is_drawing: bool,
    /// Whether each panel that is late waits for a frame, in which the one before it is laid out and painted.
    is_paced: bool,
    /// Whether the colours or the language have just changed, so that every element is styled again.
    is_restyled: bool,
    shown: Option<Shown>,
    /// Whether the lesson is being written.
    writes: bool,
    /// The step of the lesson to which the editor should scroll, and the gesture that asked for it.
    led: Option<(usize, u32)>,
    searches: Searches,
    tab: Tab,
    /// The tab of a new selection. It opens with the inspector's next update, which has a task of its own.
    next_tab: Option<Tab>,
    sheet: Sheet,
    mode: Mode,
    veil: Veil,
    selection: Selection,
    toasts: Vec<Toast>,
    dropping: bool,
    address: Address,
    keep: Option<Timeout>,
    /// Whether the run was computed before all properties could be checked.
    is_unchecked: bool,
    /// What each panel of the workbench shows, `None` before it appears. After the stage, each panel
    /// is added and updated in its own task.
    panels: [Option<Panel>; PANELS],
    calls: Calls,
    /// Whether the task for the next panel is scheduled.
    is_panel_due: bool,
    /// A message to handle once the rest of the page is there.
    waiting: Option<Msg>,
    _listeners: Vec<Listener>,
}

impl App {
    fn schedule(&mut self, ctx: &Context<Self>) {
        if self.frame.is_none() {
            let link = ctx.link().clone();
            self.frame = Some(request_animation_frame(move |now| link.send_message(Msg::Frame(now))));
        }
    }

    /// Handles an animation frame. Returns whether the panels have to be updated.
    fn on_frame(&mut self, ctx: &Context<Self>, now: f64) -> bool {
        self.frame = None;
        let wall_ms = self.last_frame.map_or(0.0, |last| now - last);
        if self.panels_rest.is_none() && self.late_panel().is_none() {
            // This frame is late by the time that the update took, unless the page was idle.
            let took = self.last_frame.map_or(0.0, |_| now - self.last_panels);
            self.panels_rest = Some((took / PANELS_SHARE).clamp(PANELS_MS, PANELS_MS_MAX));
        }
        let (start, was_drawing) = (dom::now_ms(), self.is_drawing);
        let within = |ms: f64| dom::now_ms() - start < ms;
        let changed =
            if was_drawing { Changed::default() } else { self.host.tick(wall_ms, || within(COMPUTE_MS)) };
        let (playing, busy) = self.host.read(|session| (session.playback().playing, session.is_busy()));
        // A run that only plays is painted whole in each frame, so that its pictures move together.
        let is_whole = playing && !changed.run && !was_drawing;
        let has_room = || !crate::canvas::surface::is_resized_since(start) && (is_whole || within(FRAME_MS));
        let is_painted = self.host.paint(has_room);
        self.stale |= self.host.take_stale();
        self.behind |= changed.any();
        let is_rested = self.panels_rest.is_some_and(|rest| now - self.last_panels >= rest);
        let is_due = self.stale || self.behind && (!busy || is_rested);
        self.is_drawing = !is_painted || is_due && !has_room();
        self.last_frame = busy.then_some(now);
        if busy || was_drawing || self.is_drawing || self.is_paced {
            self.schedule(ctx);
        }
        if self.is_drawing {
            return false;
        }
        if !is_due {
            self.is_paced = self.is_paced && self.late_panel().is_some();
            self.ask_for_panel(ctx);
            return false;
        }
        (self.last_panels, self.panels_rest) = (now, None);
        self.update_panels(ctx, playing);
        true
    }

    /// Begins to update the panels.
    fn update_panels(&mut self, ctx: &Context<Self>, playing: bool) {
        let stale = std::mem::take(&mut self.stale);
        if stale {
            self.after_action();
        }
        self.behind = false;
        if let Some(rest) = rest::rest() {
            (rest.keep)(self, ctx, stale);
        }
        self.version = self.version.wrapping_add(1);
        // A panel that is new, or takes another language or other colours, is styled as a whole, which fills a frame.
        let look = (self.host.lang(), self.host.theme());
        let looks_so = |shown: &Panel| (shown.props.lang, shown.theme) == look;
        let is_kept = self.panels.each_ref().map(|shown| shown.as_ref().is_some_and(looks_so));
        let only_plays = playing && !stale;
        self.is_paced = self.mode == Mode::Workbench && (only_plays || is_kept.contains(&false));
        if self.is_paced {
            self.schedule(ctx);
        }
        // The timeline is updated at once, so that a dragged fault stays under the pointer. So is the setup while
        // the run only plays, as it hardly changes then.
        for panel in (TIMELINE..=if only_plays { SETUP } else { TIMELINE }).filter(|panel| is_kept[*panel]) {
            self.update_panel(panel);
        }
    }

    /// Lets a panel show the present state.
    fn update_panel(&mut self, panel: usize) {
        self.panels[panel] = Some(Panel { props: self.panel(), theme: self.host.theme() });
        if panel == INSPECTOR {
            self.tab = self.next_tab.take().unwrap_or(self.tab);
        }
    }

    /// Schedules a task for the next panel, if one is late.
    fn ask_for_panel(&mut self, ctx: &Context<Self>) {
        if !self.is_panel_due && self.late_panel().is_some() {
            self.is_panel_due = true;
            let link = ctx.link().clone();
            dom::after(0, move || link.send_message(Msg::Panel));
        }
    }

    /// Adds or updates the next panel. Returns whether there was one.
    fn next_panel(&mut self) -> bool {
        let late = self.late_panel();
        if let Some(panel) = late {
            self.update_panel(panel);
        }
        late.is_some()
    }

    /// The next panel to add or update: one that has not appeared yet, or the one with the oldest version.
    fn late_panel(&self) -> Option<usize> {
        let behind = |shown: &Panel| self.version.wrapping_sub(shown.props.version);
        let late = |panel: &usize| self.panels[*panel].as_ref().map_or(u32::MAX, behind);
        let panels = (0..PANELS).rev().filter(|panel| self.mode == Mode::Workbench && late(panel) > 0);
        panels.max_by_key(late)
    }

    /// Updates the inspector after an action, as the selection may have changed.
    fn after_action(&mut self) {
        let selection = self.host.read(Session::selection);
        if selection != self.selection {
            self.selection = selection;
            self.next_tab = Tab::of(selection).or(self.next_tab);
        }
        let open = self.host.read(|session| Rc::clone(session.scenario()));
        self.toasts.retain(|toast| toast.refused.as_ref().is_none_or(|refused| Rc::ptr_eq(refused, &open)));
        self.set_title();
    }

    /// The fingerprint of the trace, once the run is computed. People can compare it to see whether they have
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

    /// Changes the mode and stays at the same moment. While a solution is being recorded, the workbench
    /// stays, as the recording can only be saved there.
    fn see(&mut self, mut mode: Mode) {
        if mode != Mode::Workbench && self.host.read(|session| session.recording().is_some()) {
            mode = Mode::Workbench;
            self.host.notify(words::lesson::RECORD_FIRST.get(self.host.lang()));
        }
        if mode != Mode::Workbench {
            self.host.act(Action::SetSpeed(Speed::Auto));
            self.host.act(Action::Look(Side::First));
        }
        self.host.set_answers(mode != Mode::Workbench);
        if mode != Mode::Workbench {
            self.panels = Default::default();
        }
        if (mode == Mode::Workbench) != (self.mode == Mode::Workbench) {
            // To remove an element with the focus, the browser would first lay out the old view in the new letters.
            dom::leave_focus();
        }
        (self.mode, self.veil) = (mode, Veil::None);
        dom::set_root("data-open", mode.name());
        storage::keep_mode(mode.name());
        self.host.repaint();
    }

    /// Shows a message. With `stays` it is a refusal, which stays until it is closed or something else is
    /// done, as the page does not show what was asked for.
    fn toast(&mut self, ctx: &Context<Self>, text: AttrValue, stays: bool) {
        let (id, link) = (self.host.gesture(), ctx.link().clone());
        let refused = stays.then(|| self.host.read(|session| Rc::clone(session.scenario())));
        self.toasts.retain(|toast| toast.text != text);
        self.toasts.push(Toast { id, text, refused });
        if !stays {
            dom::after(TOAST_MS, move || link.send_message(Msg::ToastOver(id)));
        }
    }

    /// Handles a message that needs the rest of the page, after fetching that if necessary.
    fn with_rest(&mut self, ctx: &Context<Self>, msg: Msg) {
        if let Some(rest) = rest::rest() {
            return (rest.update)(self, msg);
        }
        // Changes are queued by the host and must not replace another waiting message.
        if self.waiting.is_none() || !matches!(msg, Msg::Wish(Wish::Change)) {
            self.waiting = Some(msg);
        }
        Self::fetch(ctx);
    }

    /// Fetches the rest of the page.
    fn fetch(ctx: &Context<Self>) {
        let link = ctx.link().clone();
        spawn_local(async move {
            // The result is ignored; `Fetched` checks whether the rest is there.
            _ = rest::fetch().await;
            link.send_message(Msg::Fetched);
        });
    }
}

/// Listeners for events outside the page's own elements.
fn listeners(ctx: &Context<App>, host: &Host) -> Vec<Listener> {
    let mut list = Vec::new();
    let Some(window) = dom::window() else { return list };
    let resized = host.clone();
    list.push(Listener::new(&window, "resize", move |_| {
        resized.repaint();
        letters::follow();
    }));
    let link = ctx.link().clone();
    list.push(Listener::new(&window, "keydown", move |event| {
        if let Ok(event) = event.dyn_into() {
            link.send_message(Msg::Key(event));
        }
    }));
    if let Ok(Some(query)) = window.match_media("(prefers-color-scheme: dark)") {
        let recoloured = host.clone();
        list.push(Listener::new(&query, "change", move |_| recoloured.recolour()));
    }
    if host.is_embedded() {
        return list;
    }
    let link = ctx.link().clone();
    list.push(Listener::new(&window, "hashchange", move |_| link.send_message(Msg::Address)));
    let link = ctx.link().clone();
    list.push(Listener::new(&window, "dragover", move |event| {
        event.prevent_default();
        link.send_message(Msg::Drag(true));
    }));
    let link = ctx.link().clone();
    list.push(Listener::new(&window, "dragleave", move |event| {
        let event = event.dyn_into::<web_sys::DragEvent>();
        if event.is_ok_and(|event| event.related_target().is_none()) {
            link.send_message(Msg::Drag(false));
        }
    }));
    let link = ctx.link().clone();
    list.push(Listener::new(&window, "drop", move |event| {
        event.prevent_default();
        link.send_message(Msg::Drag(false));
        // Browsers reveal the dropped file only in this event.
        let data = event.dyn_into::<web_sys::DragEvent>().ok().and_then(|event| event.data_transfer());
        if let Some(file) = data.and_then(|data| data.files()).and_then(|files| files.get(0)) {
            link.send_message(Msg::Drop(file));
        }
    }));
    list
}

impl Component for App {
    type Message = Msg;
    type Properties = Begun;

    fn create(ctx: &Context<Self>) -> Self {
        let asked = embed::asked();
        let lang = first_lang();
        let theme = asked.theme.unwrap_or_else(storage::theme);
        let Opened { session, asked: held, complaint } =
            ctx.props().opened.take().expect("a session for each page");
        let mode = if asked.embed {
            asked.mode
        } else {
            // On a first visit no mode is stored yet, and the workbench is not loaded.
            let kept = || if held || rest::rest().is_none() { None } else { storage::mode() };
            Mode::asked(&opening::fragment()).or_else(kept).unwrap_or_else(|| Mode::usual(&session))
        };
        let address = Address::of(&session, mode, held.then(opening::fragment));
        let host = Host::new(session, lang, theme, asked.embed, ctx.link().callback(Msg::Wish));
        letters::fit();
        dom::set_root("lang", lang.tag());
        dom::set_root("data-theme", storage::theme_name(theme));
        if let Some(complaint) = complaint {
            host.complain(complaint);
        }
        let mut app = Self {
            asked,
            version: 0,
            frame: None,
            last_frame: None,
            last_panels: 0.0,
            panels_rest: None,
            behind: false,
            stale: false,
            is_drawing: false,
            is_paced: false,
            is_restyled: false,
            shown: None,
            writes: false,
            led: None,
            searches: Searches::default(),
            tab: Tab::Logs,
            next_tab: None,
            sheet: Sheet::Stage,
            mode,
            veil: Veil::None,
            selection: Selection::Nothing,
            toasts: Vec::new(),
            dropping: false,
            address,
            keep: None,
            is_unchecked: rest::rest().is_none(),
            panels: Default::default(),
            calls: Calls::new(&ctx.link().callback(|msg| msg)),
            is_panel_due: false,
            waiting: None,
            _listeners: listeners(ctx, &host),
            host,
        };
        if let Some(rest) = rest::rest() {
            app.host.take_rest(rest.host);
        }
        app.see(mode);
        if app.host.read(|session| session.recorded().is_some()) {
            // The recorded solution belongs to a lesson that was being written.
            ctx.link().send_message(Msg::Show(Some(Shown::Lesson)));
        }
        app
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Frame(now) => return self.on_frame(ctx, now),
            Msg::Wish(Wish::Toast(text)) => self.toast(ctx, text, false),
            Msg::Wish(Wish::Complaint(text)) => self.toast(ctx, text, true),
            Msg::Wish(Wish::Frame) => {
                self.schedule(ctx);
                return false;
            }
            Msg::Show(None) => self.shown = None,
            Msg::Panel => {
                self.is_panel_due = false;
                return self.next_panel();
            }
            Msg::Mode(mode) if mode != Mode::Workbench && !self.asked.embed => self.see(mode),
            Msg::Lang(lang) => {
                self.host.set_lang(lang);
                dom::set_root("lang", lang.tag());
                storage::keep_lang(lang);
                self.is_restyled = true;
            }
            Msg::Theme(theme) => {
                self.host.set_theme(theme);
                dom::set_root("data-theme", storage::theme_name(theme));
                storage::keep_theme(theme);
                self.is_restyled = true;
            }
            Msg::Key(event) => match keys::pressed(&self.host, self.mode, self.veil, &event) {
                keys::Asked::Nothing => return false,
                keys::Asked::Help => ctx.link().send_message(Msg::Show(Some(Shown::Keys))),
                keys::Asked::Lesson => ctx.link().send_message(Msg::Show(Some(Shown::Lesson))),
                keys::Asked::Mode(mode) => ctx.link().send_message(Msg::Mode(mode)),
                keys::Asked::Veil(veil) => ctx.link().send_message(Msg::Veil(veil)),
                keys::Asked::Done => {
                    event.prevent_default();
                    return false;
                }
            },
            // A veil's content is loaded with the rest of the page.
            Msg::Veil(_) if rest::rest().is_none() => return false,
            Msg::Veil(veil) => self.veil = if self.veil == veil { Veil::None } else { veil },
            Msg::Drag(over) => self.dropping = over,
            Msg::Ahead => {
                if rest::rest().is_none() {
                    Self::fetch(ctx);
                }
                return false;
            }
            Msg::Fetched => {
                let waiting = self.waiting.take();
                if let Some(rest) = rest::rest() {
                    self.host.take_rest(rest.host);
                    // From now on the address is updated.
                    self.host.refresh();
                    waiting.into_iter().for_each(|msg| ctx.link().send_message(msg));
                } else {
                    if waiting.is_some() {
                        self.host.forget_changes();
                        self.toast(ctx, words::NOT_FETCHED.get(self.host.lang()).into(), true);
                    }
                    let link = ctx.link().clone();
                    dom::after(AGAIN_MS, move || link.send_message(Msg::Ahead));
                }
            }
            Msg::ToastOver(id) => self.toasts.retain(|toast| toast.id != id),
            Msg::Address if self.address.holds(&opening::fragment()) => return false,
            msg @ (Msg::Wish(_)
            | Msg::Show(_)
            | Msg::Mode(_)
            | Msg::Tab(_)
            | Msg::Go(..)
            | Msg::Address
            | Msg::Drop(_)
            | Msg::Keep) => {
                self.with_rest(ctx, msg);
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        if self.mode == Mode::Workbench || self.asked.embed {
            return rest::rest().map_or_else(Html::default, |rest| (rest.view)(self, ctx));
        }
        self.view_told(ctx, None)
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if std::mem::take(&mut self.is_restyled) {
            dom::lay_out();
        }
        if !self.is_paced {
            self.ask_for_panel(ctx);
        }
        if first {
            self.set_title();
            self.schedule(ctx);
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

    /// The view that tells the run; `top` is shown above it when the page is embedded.
    fn view_told(&self, ctx: &Context<Self>, top: Option<Html>) -> Html {
        html! {
            <div class={classes!("page", "watch", self.mode.name())} data-trace={self.trace()}>
                { for top }
                <Watch
                    panel={self.panel()}
                    mode={self.mode}
                    on_mode={&self.calls.mode}
                    on_show={&self.calls.show}
                    on_lang={&self.calls.lang}
                    on_veil={ctx.link().callback(Msg::Veil)}
                />
                { self.view_over(ctx) }
            </div>
        }
    }

    /// Everything that lies over the page: a dialog, messages, and the area for dropping files.
    fn view_over(&self, ctx: &Context<Self>) -> Html {
        let lang = self.host.lang();
        html! {
            <>
                { for rest::rest().map(|rest| (rest.over)(self, ctx)) }
                <div class="toasts" role="alert">
                    if self.waiting.is_some() { <p class="toast"><span>{ words::FETCHING.get(lang) }</span></p> }
                    { for self.toasts.iter().map(|toast| view_toast(ctx, toast, lang)) }
                </div>
                <div class={classes!("drop-hint", self.dropping.then_some("on"))} aria-hidden="true">{ words::DROP_HERE.get(lang) }</div>
            </>
        }
    }
}

fn view_toast(ctx: &Context<App>, toast: &Toast, lang: Lang) -> Html {
    let (id, text) = (toast.id, &toast.text);
    let close = ctx.link().callback(move |_: MouseEvent| Msg::ToastOver(id));
    html! {
        <p key={id} class="toast">
            <span>{ text.clone() }</span>
            <button class="btn icon-only" type="button" aria-label={words::CLOSE.get(lang)} onclick={close}>{ icon(Icon::Close) }</button>
        </p>
    }
}
