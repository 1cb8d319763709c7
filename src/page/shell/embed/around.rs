//! Message passing between an embed and its parent page, and the toolbar above an embedded run.
//!
//! Both sides send objects with `quorate: 1`; `docs/book/en/reference/embedding.md` lists them. Messages from any
//! other window are ignored.

use super::step::step;
use super::{stand_on, take_accent};
use crate::controls::icons::{Icon, icon};
use crate::host::asked::{Asked, Controls, View};
use crate::host::mode::Mode;
use crate::host::sliced::next_true;
use crate::host::{ByAddress, Host, Page, PanelProps, Theme, links, storage};
use crate::platform::dom::{self, Listener, Timeout};
use crate::stage::WantedHeight;
use crate::words::{self, say, title};
use js_sys::{JSON, Object, Reflect};
use quorate::model::{Lang, PropertyKind, Time};
use quorate::scenario::{Claim, LINK_MAX, Scenario, is_live_link, to_json, too_large};
use quorate::session::{Action, Session};
use quorate::view::{Check, Face};
use serde::Serialize;
use serde_json::Value;
use serde_wasm_bindgen::Serializer;
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{MessageEvent, Window};
use yew::prelude::*;

/// The version of the message format.
const VERSION: f64 = 1.0;
/// The minimum interval between `timeupdate` events.
const TIME_MS: f64 = 100.0;

/// The parent page's requests that the embed has not answered yet. They outlive the run that received them.
#[derive(Default)]
struct Inbox {
    /// Requests that are queued behind the one in progress.
    waiting: RefCell<VecDeque<JsValue>>,
    /// The ids of messages that will be answered when the run that they ask for is ready.
    later: RefCell<Vec<JsValue>>,
}

/// A request from the parent page.
#[derive(Debug)]
enum Deed {
    /// Start playing.
    Play {},
    /// Stop playing.
    Pause {},
    /// Go to a time, in ms.
    Seek { at: f64 },
    /// Seek to the next time at which a condition on the run, given as JSON, becomes true.
    Until { claim: Value },
    /// Open a scenario, given as a gallery name or as JSON.
    Open { scenario: Value, at: Option<f64> },
    /// Start again and undo all changes.
    Restart {},
    /// Change colours or language.
    Look { theme: Option<String>, lang: Option<String>, ground: Option<String>, accent: Option<String> },
    /// Go to the next sentence of the story, or to the previous one.
    Step { by: i32 },
}

impl Deed {
    /// Parses a request, or returns `None` if a field is missing, unknown or has the wrong type. A derived
    /// deserializer would be ten times as large.
    fn of(message: &Value) -> Option<Self> {
        let optional = |name: &str| message.get(name).filter(|value| !value.is_null());
        let text = |name| optional(name).map_or(Some(None), |value| Some(Some(value.as_str()?.to_owned())));
        let at = optional("at").map_or(Some(None), |value| value.as_f64().map(Some))?;
        let (deed, fields): (_, &[&str]) = match message["do"].as_str()? {
            "play" => (Self::Play {}, &[]),
            "pause" => (Self::Pause {}, &[]),
            "restart" => (Self::Restart {}, &[]),
            "seek" => (Self::Seek { at: at? }, &["at"]),
            "until" => (Self::Until { claim: message.get("claim")?.clone() }, &["claim"]),
            "open" => (Self::Open { scenario: message.get("scenario")?.clone(), at }, &["scenario", "at"]),
            "look" => {
                const FIELDS: [&str; 4] = ["theme", "lang", "ground", "accent"];
                let [theme, lang, ground, accent] = FIELDS.map(text);
                (Self::Look { theme: theme?, lang: lang?, ground: ground?, accent: accent? }, &FIELDS)
            }
            "step" => (Self::Step { by: message["by"].as_i64()?.try_into().ok()? }, &["by"]),
            _ => return None,
        };
        message.as_object()?.keys().all(|key| key == "do" || fields.contains(&key.as_str())).then_some(deed)
    }
}

/// A description of each request's arguments, used in error replies.
const DEEDS: [(&str, &str); 8] = [
    ("play", "no arguments"),
    ("pause", "no arguments"),
    ("restart", "no arguments"),
    ("seek", "only `at`, a time in ms"),
    ("until", "only `claim`, an object in the same format as a scenario's claims"),
    ("open", "only `scenario`, a name or a JSON scenario, and `at`, a time in ms"),
    ("look", "only `theme`, `lang`, `ground` and `accent`, which must be strings"),
    ("step", "only `by`, which must be 1 or -1"),
];

/// The state of the run as reported to the parent page.
#[derive(Clone, Debug, PartialEq, Serialize)]
struct State {
    /// The playhead position, in ms.
    at: f64,
    /// The length of the run, in ms.
    duration: f64,
    playing: bool,
    ended: bool,
    verdicts: Vec<Verdict>,
}

/// The status of a property at the playhead.
#[derive(Clone, Debug, PartialEq, Serialize)]
struct Verdict {
    property: &'static str,
    /// Whether the property holds, or `None` if that is undecided.
    holds: Option<bool>,
}

impl State {
    fn of(session: &Session) -> Self {
        let (run, frame) = (session.run(), session.frame());
        let verdicts =
            run.standings().into_iter().filter(|standing| standing.kind != PropertyKind::Sometimes);
        Self {
            at: frame.at.as_ms(),
            duration: session.end().as_ms(),
            playing: session.playback().playing,
            ended: if session.is_live() { session.is_full() } else { frame.at >= run.end() },
            verdicts: verdicts
                .map(|standing| Verdict {
                    property: standing.word.id,
                    holds: match Check::of(&standing, run, frame).face() {
                        Face::Good | Face::Later => Some(true),
                        Face::Bad => Some(false),
                        Face::Open | Face::Unknown => None,
                    },
                })
                .collect(),
        }
    }
}

/// Returns the parent page's window, or `None` if this page is not in an iframe.
fn around() -> Option<Window> {
    dom::window()?.parent().ok().flatten().filter(|_| dom::is_framed())
}

/// Converts a value to a JavaScript object.
fn object(crosses: &impl Serialize) -> Object {
    let value = crosses.serialize(&Serializer::json_compatible());
    value.map_or_else(|_| Object::new(), JsCast::unchecked_into)
}

fn put(object: &Object, name: &str, value: &JsValue) {
    // Setting a field of a plain object cannot fail.
    let _ = Reflect::set(object, &name.into(), value);
}

/// Reports an event to the surrounding page.
fn post(event: &str, fields: Object) {
    put(&fields, "event", &event.into());
    send(&fields);
}

/// Answers the message with this id.
fn answer(id: &JsValue, fields: Object) {
    put(&fields, "id", id);
    send(&fields);
}

fn send(message: &Object) {
    put(message, "quorate", &VERSION.into());
    if let Some(around) = around() {
        // Any origin may receive it: the surrounding page has chosen what this page shows.
        let _ = around.post_message(message, "*");
    }
}

/// Builds a reply that says why a request was rejected.
fn refusal(why: &str) -> Object {
    let fields = Object::new();
    put(&fields, "error", &why.into());
    fields
}

/// Listens for requests from the parent page and replies to them in order. A reply is sent when `act` completes or,
/// if it returns `None`, when the next run is ready. Messages from other windows or without a `quorate` field are
/// ignored.
fn listen(
    page: &Page,
    act: impl AsyncFn(Deed) -> Result<Option<Object>, String> + 'static,
) -> Option<Listener> {
    let around = JsValue::from(around()?);
    let window = dom::window()?;
    let get = |data: &JsValue, name: &str| Reflect::get(data, &name.into()).unwrap_or(JsValue::UNDEFINED);
    let inbox = page.state::<Inbox>();
    // Only the listener holds a strong reference, so a run that was replaced handles no more requests.
    let state = Rc::new((act, Cell::new(false), Rc::clone(&inbox)));
    let go_on = move || {
        if state.1.replace(true) {
            return;
        }
        let state = Rc::downgrade(&state);
        spawn_local(async move {
            while let Some(state) = state.upgrade() {
                let (act, is_busy, inbox) = &*state;
                let Some(data) = inbox.waiting.borrow_mut().pop_front() else {
                    return is_busy.set(false);
                };
                match async { act(read(&data)?).await }.await {
                    Ok(Some(state)) => answer(&get(&data, "id"), state),
                    // All further requests are for the next run.
                    Ok(None) => return inbox.later.borrow_mut().push(get(&data, "id")),
                    Err(why) => answer(&get(&data, "id"), refusal(&why)),
                }
            }
        });
    };
    go_on();
    Some(Listener::new(&window, "message", move |event| {
        let Ok(event) = event.dyn_into::<MessageEvent>() else { return };
        let is_asked = event.source().is_some_and(|source| JsValue::from(source) == around);
        if is_asked && !get(&event.data(), "quorate").is_undefined() {
            inbox.waiting.borrow_mut().push_back(event.data());
            go_on();
        }
    }))
}

/// Parses the request in a message, or returns an error that says what was expected.
fn read(message: &JsValue) -> Result<Deed, String> {
    let deed = Object::assign(&Object::new(), message.unchecked_ref());
    let version = Reflect::get(&deed, &"quorate".into()).ok().and_then(|version| version.as_f64());
    if version != Some(VERSION) {
        return Err(format!("`quorate` must be {VERSION}, the version of the message format."));
    }
    for name in ["quorate", "id"] {
        let _ = Reflect::delete_property(&deed, &name.into());
    }
    let asked = Reflect::get(&deed, &"do".into()).ok().and_then(|name| name.as_string()).unwrap_or_default();
    // A message may be arbitrarily nested or cyclic. Converting it to JSON text lets us enforce limits.
    let text = JSON::stringify(&deed).unwrap_or_else(|_| "".into());
    if text.length() as usize > LINK_MAX {
        return Err(too_large(text.length() as usize).sentence(Lang::En));
    }
    serde_json::from_str(&String::from(text)).ok().and_then(|message| Deed::of(&message)).ok_or_else(|| {
        match DEEDS.iter().find(|(name, _)| *name == asked) {
            Some((name, takes)) => format!("`{name}` takes {takes}."),
            None => odd("do", &DEEDS.map(|(name, _)| name).join(", "), &asked),
        }
    })
}

/// Returns the error message for an option with an unknown value.
fn odd(name: &str, values: &str, asked: &str) -> String {
    say(words::EMBED_ODD, Lang::En, &[("name", name), ("values", values), ("asked", asked)])
}

/// Navigates to a URL fragment without adding an entry to the parent page's history.
fn begin(fragment: &str) {
    dom::set_fragment(fragment, None, false);
    dom::dispatch("hashchange");
}

/// Opens a scenario in the current view mode.
fn open(page: &Page, scenario: &Value, at: Option<f64>) {
    let text = scenario.as_str().map_or_else(|| scenario.to_string(), str::to_owned);
    let field = if text.trim_start().starts_with('{') { "json" } else { "scenario" };
    let mut fragment = format!("#{field}={}", js_sys::encode_uri_component(&text));
    if let Some(at) = at {
        fragment.push_str(&format!("&t={at}"));
    }
    let Asked { view, mode, .. } = page.asked();
    fragment.push_str(&format!("&open={}", view.map_or(mode.name(), View::name)));
    begin(&(fragment + links::live_field(is_live_link(&dom::fragment()))));
}

/// Applies colours and language from the surrounding page, and keeps them for later runs.
fn look(
    page: &Page,
    theme: Option<&str>,
    lang: Option<&str>,
    ground: Option<&str>,
    accent: Option<&str>,
) -> Result<(Option<Theme>, Option<Lang>), String> {
    let theme =
        theme.map(|name| storage::theme_of(name).ok_or_else(|| odd("theme", "auto, light, dark", name)));
    let lang = lang.map(|tag| Lang::of(tag).ok_or_else(|| odd("lang", &Lang::CODES.join(", "), tag)));
    let (theme, lang) = (theme.transpose()?, lang.transpose()?);
    stand_on(ground.unwrap_or_default());
    accent.into_iter().for_each(take_accent);
    page.set_look(theme, lang);
    Ok((theme, lang))
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct RefusedProps {
    pub(super) page: Page,
    pub(super) why: AttrValue,
}

/// Shows the error that prevented the run from opening.
#[component]
pub(super) fn Refused(props: &RefusedProps) -> Html {
    let update = use_force_update();
    // This is not an effect, because a message could arrive before the effect runs.
    let _heard = use_memo(props.why.clone(), |why| {
        let (why, page) = (why.clone(), props.page.clone());
        listen(&props.page, async move |deed| {
            match deed {
                Deed::Open { scenario, at } => {
                    open(&page, &scenario, at);
                    return Ok(None);
                }
                Deed::Look { theme, lang, ground, accent } => {
                    look(&page, theme.as_deref(), lang.as_deref(), ground.as_deref(), accent.as_deref())?;
                    update.force_update();
                }
                Deed::Play {}
                | Deed::Pause {}
                | Deed::Seek { .. }
                | Deed::Until { .. }
                | Deed::Step { .. }
                | Deed::Restart {} => {
                    return Err(why.to_string());
                }
            }
            Ok(Some(Object::new()))
        })
    });
    let inbox = props.page.state::<Inbox>();
    use_effect_with(props.why.clone(), move |why| {
        post("error", refusal(why));
        inbox.later.take().iter().for_each(|id| answer(id, refusal(why)));
        want(own(".embed-refusal p") + 40);
    });
    let Asked { lang, theme, .. } = props.page.asked();
    let lang = lang.unwrap_or_default();
    dom::set_root("lang", lang.tag());
    dom::set_root("data-theme", storage::theme_name(theme.unwrap_or_default()));
    html! {
        <main class="embed-refusal">
            <p role="alert">{ say(words::NOT_OPENED, lang, &[("why", &props.why)]) }</p>
        </main>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct AroundProps {
    pub(crate) panel: PanelProps,
    pub(crate) asked: Asked,
    pub(crate) on_theme: Callback<Theme>,
    pub(crate) on_lang: Callback<Lang>,
}

/// The state last reported to the surrounding page.
#[derive(Default)]
struct Told {
    run: Option<(State, Rc<Scenario>)>,
    stop: usize,
    goal: bool,
    /// The wall-clock time of the last `timeupdate` event sent to the parent page, in ms.
    at_ms: f64,
    /// The timer for a time update that was throttled.
    again: Option<Timeout>,
    /// The width of the frame, and the height that was requested for it.
    size: (i32, i32),
}

/// The bar above an embedded run: its title, a button to restart it, and a link to the whole page.
#[component]
pub(crate) fn Around(props: &AroundProps) -> Html {
    let PanelProps { host, lang, .. } = &props.panel;
    let (lang, asked) = (*lang, props.asked);
    let update = use_force_update();
    // This is not an effect, because the next message could arrive before the effect runs.
    let _heard = use_memo((), |()| {
        let props = props.clone();
        listen(host.page(), async move |deed| carry_out(&props, deed).await)
    });
    {
        let update = update.clone();
        use_effect_with((), move |()| {
            let resized =
                dom::window().map(|window| Listener::new(&window, "resize", move |_| update.force_update()));
            move || drop(resized)
        });
    }
    {
        let (told, host) = (use_mut_ref(Told::default), host.clone());
        use_effect(move || {
            let mut told = told.borrow_mut();
            host.read(|session| {
                told.tell(&host, session, lang, &update);
                if !asked.is_figure {
                    told.want(asked, session.scenario().instances(), host.state::<WantedHeight>().0.get());
                }
            });
        });
    }
    let (name, at, scenario) = host
        .read(|session| (title(session, lang), session.frame().at, ByAddress(Rc::clone(session.scenario()))));
    let link = use_memo(scenario, |_| host.read(|session| links::link_to_open(host, session)));
    if asked.is_figure || asked.controls == Controls::None {
        return html! { <header class="ways"><h1 class="unseen">{ name }</h1></header> };
    }
    let restart = Callback::from(|_: MouseEvent| {
        begin(&dom::fragment());
        dom::focus_soon("restart".to_owned());
    });
    let text = words::EMBED_RESTART.get(lang);
    html! {
        <header class="ways">
            <h1 title={name.clone()}>{ name.clone() }</h1>
            <button id="restart" class="btn quiet" type="button" aria-label={text} title={text} onclick={restart}>{ icon(Icon::Undo) }<span>{ text }</span></button>
            <a class="btn quiet" target="_blank" rel="noopener" href={whole(&link, at, asked.mode)}>{ words::EMBED_WHOLE.get(lang) }</a>
        </header>
    }
}

/// Returns the URL that opens the same run at the same time in the full page.
fn whole(link: &str, at: Time, mode: Mode) -> String {
    format!("{}{link}&t={}&open={}", dom::base_address(), at.as_ms(), mode.name())
}

/// Opens the whole page in a new tab, at the goal that the reader is trying.
pub(crate) fn open_whole(host: &Host, mode: Mode) {
    let address = host.read(|session| {
        let goal = session.goal().map(|goal| links::goal(host, session.scenario(), session.origin(), goal));
        whole(&links::link_to_open(host, session), session.frame().at, mode) + &goal.unwrap_or_default()
    });
    if let Some(window) = dom::window() {
        let _ = window.open_with_url_and_target_and_features(&address, "_blank", "noopener");
    }
}

/// Moves the playhead. A time far from a checkpoint is reached over several tasks, because a hidden iframe gets no
/// animation frames.
async fn seek(host: &Host, at: Time) {
    host.act(Action::SeekPast(at));
    while host.read(|session| session.is_awaited() && session.computing().is_none()) {
        dom::sleep(0).await;
        host.tick(0.0, || false);
        host.refresh();
    }
}

async fn carry_out(props: &AroundProps, deed: Deed) -> Result<Option<Object>, String> {
    let host = &props.panel.host;
    match deed {
        Deed::Play {} if props.asked.is_figure => crate::figure::play(host),
        Deed::Play {} => host.act(Action::Play),
        Deed::Pause {} => host.act(Action::Pause),
        Deed::Seek { at } if at.is_finite() && at >= 0.0 => {
            seek(host, Time((at * 1e3).round() as u64)).await;
        }
        Deed::Seek { at } => return Err(format!("`at` must be a time in ms, not {at}.")),
        Deed::Until { claim } => {
            let at = next(host, &claim).await?;
            host.act(Action::Pause);
            seek(host, at).await;
        }
        Deed::Open { scenario, at } => {
            open(host.page(), &scenario, at);
            return Ok(None);
        }
        Deed::Restart {} => {
            begin(&crate::figure::without_value());
            return Ok(None);
        }
        Deed::Step { by: by @ (1 | -1) } => {
            let moved = step(host, by).await;
            let fields = host.read(|session| object(&State::of(session)));
            put(&fields, "moved", &moved.into());
            return Ok(Some(fields));
        }
        Deed::Step { by } => return Err(format!("`by` must be 1 or -1, not {by}.")),
        Deed::Look { theme, lang, ground, accent } => {
            let (theme, lang) =
                look(host.page(), theme.as_deref(), lang.as_deref(), ground.as_deref(), accent.as_deref())?;
            host.recolour();
            theme.into_iter().for_each(|theme| props.on_theme.emit(theme));
            lang.into_iter().for_each(|lang| props.on_lang.emit(lang));
        }
    }
    Ok(Some(host.read(|session| object(&State::of(session)))))
}

/// Returns the next time at which a claim becomes true. The claim always refers to the first run, even if the
/// comparison run has the focus.
async fn next(host: &Host, claim: &Value) -> Result<Time, String> {
    let (lang, scenario) = (host.lang(), host.read(|session| Rc::clone(session.scenario())));
    let computing = || words::EMBED_COMPUTING.get(lang).to_owned();
    if host.read(Session::computing).is_some() {
        return Err(computing());
    }
    let claim = Claim::from_json(&claim.to_string(), &scenario).map_err(|refusal| refusal.sentence(lang))?;
    let never = || {
        let text = if host.read(Session::is_live) { words::EMBED_NOT_YET } else { words::EMBED_NEVER };
        say(text, lang, &[("claim", claim.text_at(scenario.spec(), &scenario.sites).get(lang))])
    };
    next_true(host, claim, Session::first).await.ok_or_else(computing)?.ok_or_else(never)
}

impl Told {
    /// Reports all changes since the last call. Nothing is reported before the run is complete.
    fn tell(&mut self, host: &Host, session: &Session, lang: Lang, update: &UseForceUpdateHandle) {
        if session.computing().is_some() || self.run.is_none() && session.is_awaited() {
            return;
        }
        let (now, scenario) = (State::of(session), session.revision());
        let say = |event: &str| post(event, object(&now));
        let say_scenario = |event: &str| {
            let fields = object(&now);
            put(&fields, "scenario", &js_sys::JSON::parse(&to_json(session.scenario())).unwrap_or_default());
            post(event, fields);
        };
        let goal = session.trial().is_some_and(|(_, trial)| trial.is_reached());
        let stop = session.stop();
        let Some((before, opened)) = self.run.as_mut() else {
            say_scenario("ready");
            host.state::<Inbox>().later.take().iter().for_each(|id| answer(id, object(&now)));
            (self.run, self.stop, self.goal) = (Some((now, Rc::clone(scenario))), stop, goal);
            return;
        };
        if !Rc::ptr_eq(opened, scenario) {
            *opened = Rc::clone(scenario);
            say_scenario("edit");
        }
        if before.playing != now.playing {
            say(if now.playing { "play" } else { "pause" });
        }
        let broken =
            |state: &State| state.verdicts.iter().filter(|verdict| verdict.holds == Some(false)).count();
        if broken(before) < broken(&now) {
            say("violation");
        }
        if goal && !self.goal {
            say("goal");
        }
        if stop != self.stop
            && let Some(telling) = session.telling(lang)
        {
            let fields = object(&now);
            put(&fields, "say", &host.named(&telling.caption.text).into());
            post("beat", fields);
        }
        (self.stop, self.goal) = (stop, goal);
        let since = dom::now_ms() - self.at_ms;
        if before.at == now.at {
            *before = now;
        } else if since >= TIME_MS {
            say("timeupdate");
            *before = now;
            (self.at_ms, self.again) = (dom::now_ms(), None);
        } else {
            *before = State { at: before.at, ..now };
            let update = update.clone();
            self.again = Some(Timeout::new((TIME_MS - since) as i32 + 1, move || update.force_update()));
        }
    }

    /// Requests a height for the frame. It only grows while the width stays the same, so that the text below
    /// does not jump.
    fn want(&mut self, asked: Asked, nodes: usize, sequence: i32) {
        let (width, height) = wanted(asked, nodes, sequence);
        if width != self.size.0 || height > self.size.1 {
            self.size = (width, height);
            want(height);
        }
    }
}

/// Requests a height for the frame, in px.
fn want(height: i32) {
    let fields = Object::new();
    put(&fields, "height", &height.into());
    post("height", fields);
}

/// The height of an element, in px.
fn own(selector: &str) -> i32 {
    let found = dom::document().and_then(|document| document.query_selector(selector).ok().flatten());
    found.map_or(0, |element| element.client_height())
}

/// The height in px of an embed's run view when a narrow layout stacks it above the fault-tolerance table or the
/// code editor.
const STACKED: i32 = 620;
/// The maximum iframe height in px requested for a fault-tolerance table beside the run. A longer table scrolls so
/// that the run stays visible.
const BESIDE_MAX: i32 = 680;

/// The maximum height requested for a sequence diagram. A taller diagram scrolls.
const SEQUENCE_MAX: i32 = 1_100;

/// Returns the iframe's width and the height that the run needs. `sequence` is the height of the sequence diagram.
fn wanted(asked: Asked, nodes: usize, sequence: i32) -> (i32, i32) {
    let root = dom::document().and_then(|document| document.document_element());
    let width = root.map_or(0, |root| root.client_width());
    let caption = if width < 560 { 120 } else { 70 };
    // In a narrow iframe, the diagram uses a portrait layout.
    let stage = if width < 560 { 430 } else { (width / 2).clamp(360, 450) };
    let lanes = 78 + 26 * nodes.min(12) as i32;
    let transport = if asked.controls == Controls::None { 0 } else { 46 };
    let run = match (asked.view, asked.mode) {
        // As in `state.css`, the answers are below the state in a narrow frame.
        _ if dom::has(".state-main") => {
            own(".state-sheet") + own(".votes") + if width < 800 { own(".state-answers") } else { 0 }
        }
        (Some(View::Sequence), _) => {
            caption + stage.max(sequence.min(SEQUENCE_MAX) + own(".pic-bar") + 12) + transport
        }
        (Some(View::Stage | View::Quorums), _) => caption + stage + transport,
        (Some(View::Lanes), _) => lanes + transport,
        (Some(View::Split), _) => caption + stage + lanes + transport,
        // As in `script.css`, the code is below the run in a narrow frame.
        (None, Mode::Watch) if width <= 760 && dom::has(".code-panel") => STACKED + own(".code-panel"),
        (None, Mode::Watch | Mode::Present) => {
            let (run, table) = (
                stage + own(".say") + own(".watch-tabs") + own(".watch-time") + own(".votes"),
                own(".survive-all"),
            );
            // As in `survive.css`, the table is beside the run if there is room.
            match (crate::platform::dom::has(".survive.alone"), width > 680) {
                (true, _) => table,
                (false, true) => run.max(table.min(BESIDE_MAX)),
                (false, false) if table > 0 => STACKED + table,
                (false, false) => run,
            }
        }
        (None, Mode::Workbench) => 2 * stage,
    };
    (width, own(".ways") + run)
}
