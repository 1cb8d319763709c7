//! Message passing between an embed and its parent page, and the toolbar above an embedded run.
//!
//! Both sides send objects with `quorate: 1`; `docs/book/en/embedding.md` lists them. Messages from any
//! other window are ignored.

use super::step::{compute_while, step};
use super::{set_accent_colour, set_background};
use crate::controls::icons::{Icon, icon};
use crate::host::mode::PageMode;
use crate::host::sliced::next_time_claim_holds;
use crate::host::url_options::{EmbedControls, EmbedView, UrlOptions};
use crate::host::{ByAddress, Host, Page, PanelProps, Theme, links, storage};
use crate::platform::dom::{self, Listener, Timeout};
use crate::stage::SequenceViewHeight;
use crate::words::{self, localize, scenario_title};
use js_sys::{JSON, Object, Reflect};
use quorate::model::{Lang, PropertyKind, Time};
use quorate::scenario::{Claim, LINK_MAX, Scenario, is_live_link, to_json, too_large};
use quorate::session::{Playback, Session};
use quorate::view::{CheckStatus, StatusStyle};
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

const MESSAGE_FORMAT_VERSION: f64 = 1.0;
/// The minimum interval between `timeupdate` events.
const TIME_UPDATE_INTERVAL_MS: f64 = 100.0;

/// The parent page's requests that the embed has not answered yet. They outlive the run that received them.
#[derive(Default)]
struct PendingRequests {
    /// Requests that are queued behind the one in progress.
    queue: RefCell<VecDeque<JsValue>>,
    /// The ids of messages that will be answered when the run that they ask for is ready.
    deferred_reply_ids: RefCell<Vec<JsValue>>,
}

/// A request from the parent page.
#[derive(Debug)]
enum EmbedRequest {
    /// Start playing.
    Play {},
    /// Stop playing.
    Pause {},
    /// Go to a time, in ms.
    Seek { at: f64 },
    /// Seek to the next time at which a condition on the run, given as JSON, becomes true.
    SeekToClaim { claim: Value },
    /// Open a scenario, given as a gallery name or as JSON.
    Open { scenario: Value, at: Option<f64> },
    /// Start again and undo all changes.
    Restart {},
    /// Change colours or language.
    SetAppearance(Appearance),
    /// Go to the next sentence of the story, or to the previous one.
    Step { by: i32 },
}

/// The arguments of a `look` request.
#[derive(Debug)]
struct Appearance {
    theme: Option<String>,
    lang: Option<String>,
    ground: Option<String>,
    accent: Option<String>,
}

impl EmbedRequest {
    /// Parses a request, or returns `None` if a field is missing, unknown or has the wrong type. A derived
    /// deserializer would be ten times as large.
    fn from_json(message: &Value) -> Option<Self> {
        let optional = |name: &str| message.get(name).filter(|value| !value.is_null());
        let text = |name| optional(name).map_or(Some(None), |value| Some(Some(value.as_str()?.to_owned())));
        let at = optional("at").map_or(Some(None), |value| value.as_f64().map(Some))?;
        let (request, fields): (_, &[&str]) = match message["do"].as_str()? {
            "play" => (Self::Play {}, &[]),
            "pause" => (Self::Pause {}, &[]),
            "restart" => (Self::Restart {}, &[]),
            "seek" => (Self::Seek { at: at? }, &["at"]),
            "until" => (Self::SeekToClaim { claim: message.get("claim")?.clone() }, &["claim"]),
            "open" => (Self::Open { scenario: message.get("scenario")?.clone(), at }, &["scenario", "at"]),
            "look" => {
                const APPEARANCE_FIELDS: [&str; 4] = ["theme", "lang", "ground", "accent"];
                let [theme, lang, ground, accent] = APPEARANCE_FIELDS.map(text);
                let appearance = Appearance { theme: theme?, lang: lang?, ground: ground?, accent: accent? };
                (Self::SetAppearance(appearance), &APPEARANCE_FIELDS)
            }
            "step" => (Self::Step { by: message["by"].as_i64()?.try_into().ok()? }, &["by"]),
            _ => return None,
        };
        message
            .as_object()?
            .keys()
            .all(|key| key == "do" || fields.contains(&key.as_str()))
            .then_some(request)
    }
}

/// A description of each request's arguments, used in error replies.
const REQUEST_USAGE: [(&str, &str); 8] = [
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
struct ReportedRunState {
    /// The playhead position, in ms.
    at: f64,
    /// The length of the run, in ms.
    duration: f64,
    playing: bool,
    ended: bool,
    verdicts: Vec<ReportedProperty>,
}

/// The status of a property at the playhead.
#[derive(Clone, Debug, PartialEq, Serialize)]
struct ReportedProperty {
    property: &'static str,
    /// Whether the property holds, or `None` if that is undecided.
    holds: Option<bool>,
}

impl ReportedRunState {
    fn from_session(session: &Session) -> Self {
        let (run, frame) = (session.run(), session.frame());
        let verdicts =
            run.standings().into_iter().filter(|standing| standing.kind != PropertyKind::Sometimes);
        Self {
            at: frame.at.as_ms(),
            duration: session.seekable_end().as_ms(),
            playing: session.playback().playing,
            ended: if session.is_live() { session.has_reached_live_limit() } else { frame.at >= run.end() },
            verdicts: verdicts
                .map(|standing| ReportedProperty {
                    property: standing.word.id,
                    holds: match CheckStatus::of(&standing, run, frame).style() {
                        StatusStyle::Good | StatusStyle::Later => Some(true),
                        StatusStyle::Bad => Some(false),
                        StatusStyle::Open | StatusStyle::Unknown => None,
                    },
                })
                .collect(),
        }
    }
}

/// Returns the parent page's window, or `None` if this page is not in an iframe.
fn parent_window() -> Option<Window> {
    dom::window()?.parent().ok().flatten().filter(|_| dom::is_in_iframe())
}

/// Converts a value to a JavaScript object.
fn to_js_object(data: &impl Serialize) -> Object {
    let value = data.serialize(&Serializer::json_compatible());
    value.map_or_else(|_| Object::new(), JsCast::unchecked_into)
}

fn set_field(object: &Object, name: &str, value: &JsValue) {
    // Setting a field of a plain object cannot fail.
    let _ = Reflect::set(object, &name.into(), value);
}

/// Reports an event to the surrounding page.
fn post_event(event: &str, fields: Object) {
    set_field(&fields, "event", &event.into());
    send_to_parent(&fields);
}

/// Answers the message with this id.
fn send_reply(id: &JsValue, fields: Object) {
    set_field(&fields, "id", id);
    send_to_parent(&fields);
}

fn send_to_parent(message: &Object) {
    set_field(message, "quorate", &MESSAGE_FORMAT_VERSION.into());
    if let Some(parent) = parent_window() {
        // Any origin may receive it: the surrounding page has chosen what this page shows.
        let _ = parent.post_message(message, "*");
    }
}

/// Builds a reply that says why a request was rejected.
fn error_reply(why: &str) -> Object {
    let fields = Object::new();
    set_field(&fields, "error", &why.into());
    fields
}

/// Listens for requests from the parent page and replies to them in order. A reply is sent when `act` completes or,
/// if it returns `None`, when the next run is ready. Messages from other windows or without a `quorate` field are
/// ignored.
fn listen(
    page: &Page,
    act: impl AsyncFn(EmbedRequest) -> Result<Option<Object>, String> + 'static,
) -> Option<Listener> {
    let parent = JsValue::from(parent_window()?);
    let window = dom::window()?;
    let get = |data: &JsValue, name: &str| Reflect::get(data, &name.into()).unwrap_or(JsValue::UNDEFINED);
    let inbox = page.state::<PendingRequests>();
    // Only the listener holds a strong reference, so a run that was replaced handles no more requests.
    let state = Rc::new((act, Cell::new(false), Rc::clone(&inbox)));
    let process_queue = move || {
        if state.1.replace(true) {
            return;
        }
        let state = Rc::downgrade(&state);
        spawn_local(async move {
            while let Some(state) = state.upgrade() {
                let (act, is_busy, inbox) = &*state;
                let Some(data) = inbox.queue.borrow_mut().pop_front() else {
                    return is_busy.set(false);
                };
                match async { act(parse_request(&data)?).await }.await {
                    Ok(Some(state)) => send_reply(&get(&data, "id"), state),
                    // All further requests are for the next run.
                    Ok(None) => return inbox.deferred_reply_ids.borrow_mut().push(get(&data, "id")),
                    Err(why) => send_reply(&get(&data, "id"), error_reply(&why)),
                }
            }
        });
    };
    process_queue();
    Some(Listener::new(&window, "message", move |event| {
        let Ok(event) = event.dyn_into::<MessageEvent>() else { return };
        let is_asked = event.source().is_some_and(|source| JsValue::from(source) == parent);
        if is_asked && !get(&event.data(), "quorate").is_undefined() {
            inbox.queue.borrow_mut().push_back(event.data());
            process_queue();
        }
    }))
}

/// Parses the request in a message, or returns an error that says what was expected.
fn parse_request(message: &JsValue) -> Result<EmbedRequest, String> {
    let request = Object::assign(&Object::new(), message.unchecked_ref());
    let version = Reflect::get(&request, &"quorate".into()).ok().and_then(|version| version.as_f64());
    if version != Some(MESSAGE_FORMAT_VERSION) {
        return Err(format!(
            "`quorate` must be {MESSAGE_FORMAT_VERSION}, the version of the message format."
        ));
    }
    for name in ["quorate", "id"] {
        let _ = Reflect::delete_property(&request, &name.into());
    }
    let asked =
        Reflect::get(&request, &"do".into()).ok().and_then(|name| name.as_string()).unwrap_or_default();
    // A message may be arbitrarily nested or cyclic. Converting it to JSON text lets us enforce limits.
    let text = JSON::stringify(&request).unwrap_or_else(|_| "".into());
    if text.length() as usize > LINK_MAX {
        return Err(too_large(text.length() as usize).sentence(Lang::En));
    }
    serde_json::from_str(&String::from(text))
        .ok()
        .and_then(|message| EmbedRequest::from_json(&message))
        .ok_or_else(|| match REQUEST_USAGE.iter().find(|(name, _)| *name == asked) {
            Some((name, takes)) => format!("`{name}` takes {takes}."),
            None => unknown_value_error("do", &REQUEST_USAGE.map(|(name, _)| name).join(", "), &asked),
        })
}

/// Returns the error message for an option with an unknown value.
fn unknown_value_error(name: &str, values: &str, asked: &str) -> String {
    localize(words::EMBED_ODD, Lang::En, &[("name", name), ("values", values), ("asked", asked)])
}

/// Navigates to a URL fragment without adding an entry to the parent page's history.
fn open_fragment(fragment: &str) {
    dom::set_fragment(fragment, None, false);
    dom::dispatch_window_event("hashchange");
}

/// Opens a scenario in the current view mode.
fn open_scenario(page: &Page, scenario: &Value, at: Option<f64>) {
    let text = scenario.as_str().map_or_else(|| scenario.to_string(), str::to_owned);
    let field = if text.trim_start().starts_with('{') { "json" } else { "scenario" };
    let mut fragment = format!("#{field}={}", js_sys::encode_uri_component(&text));
    if let Some(at) = at {
        fragment.push_str(&format!("&t={at}"));
    }
    let UrlOptions { view, mode, .. } = page.url_options();
    fragment.push_str(&format!("&open={}", view.map_or(mode.name(), EmbedView::name)));
    open_fragment(&(fragment + links::live_mode_url_param(is_live_link(&dom::url_fragment()))));
}

/// Applies colours and language from the surrounding page, and keeps them for later runs.
fn set_appearance(page: &Page, appearance: &Appearance) -> Result<(Option<Theme>, Option<Lang>), String> {
    let Appearance { theme, lang, ground, accent } = appearance;
    let theme = theme.as_deref().map(|name| {
        storage::parse_theme(name).ok_or_else(|| unknown_value_error("theme", "auto, light, dark", name))
    });
    let lang = lang
        .as_deref()
        .map(|tag| Lang::of(tag).ok_or_else(|| unknown_value_error("lang", &Lang::CODES.join(", "), tag)));
    let (theme, lang) = (theme.transpose()?, lang.transpose()?);
    set_background(ground.as_deref().unwrap_or_default());
    accent.as_deref().into_iter().for_each(set_accent_colour);
    page.override_theme_and_lang(theme, lang);
    Ok((theme, lang))
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct EmbedErrorViewProps {
    pub(super) page: Page,
    pub(super) why: AttrValue,
}

/// Shows the error that prevented the run from opening.
#[component]
pub(super) fn EmbedErrorView(props: &EmbedErrorViewProps) -> Html {
    let update = use_force_update();
    // This is not an effect, because a message could arrive before the effect runs.
    let _heard = use_memo(props.why.clone(), |why| {
        let (why, page) = (why.clone(), props.page.clone());
        listen(&props.page, async move |request| {
            match request {
                EmbedRequest::Open { scenario, at } => {
                    open_scenario(&page, &scenario, at);
                    return Ok(None);
                }
                EmbedRequest::SetAppearance(appearance) => {
                    set_appearance(&page, &appearance)?;
                    update.force_update();
                }
                EmbedRequest::Play {}
                | EmbedRequest::Pause {}
                | EmbedRequest::Seek { .. }
                | EmbedRequest::SeekToClaim { .. }
                | EmbedRequest::Step { .. }
                | EmbedRequest::Restart {} => {
                    return Err(why.to_string());
                }
            }
            Ok(Some(Object::new()))
        })
    });
    let inbox = props.page.state::<PendingRequests>();
    let is_figure = props.page.url_options().is_figure;
    use_effect_with(props.why.clone(), move |why| {
        post_event("error", error_reply(why));
        inbox.deferred_reply_ids.take().iter().for_each(|id| send_reply(id, error_reply(why)));
        if !is_figure {
            request_height(element_height(".embed-refusal p") + 40, None);
        }
    });
    let UrlOptions { lang, theme, .. } = props.page.url_options();
    let lang = lang.unwrap_or_default();
    dom::set_root_attribute("lang", lang.tag());
    dom::set_root_attribute("data-theme", storage::theme_name(theme.unwrap_or_default()));
    html! {
        <main class="embed-refusal">
            <p role="alert">{ localize(words::NOT_OPENED, lang, &[("why", &props.why)]) }</p>
        </main>
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct EmbedBarProps {
    pub(crate) panel: PanelProps,
    pub(crate) asked: UrlOptions,
    pub(crate) on_theme: Callback<Theme>,
    pub(crate) on_lang: Callback<Lang>,
}

/// The state last reported to the surrounding page.
#[derive(Default)]
struct EventReporter {
    last_reported: Option<(ReportedRunState, Rc<Scenario>)>,
    narration_step: usize,
    was_goal_reached: bool,
    /// The wall-clock time of the last `timeupdate` event sent to the parent page, in ms.
    last_time_update_ms: f64,
    /// The timer for a time update that was throttled.
    time_update_timer: Option<Timeout>,
    /// The width of the frame, and the height that was requested for it.
    frame_size: (i32, i32),
    /// The height of the sequence diagram for which that was requested.
    sequence_height: i32,
}

/// The bar above an embedded run: its title, a button to restart it, and a link to the whole page.
#[component]
pub(crate) fn EmbedBar(props: &EmbedBarProps) -> Html {
    let PanelProps { host, lang, .. } = &props.panel;
    let (lang, asked) = (*lang, props.asked);
    let update = use_force_update();
    // This is not an effect, because the next message could arrive before the effect runs.
    let _heard = use_memo((), |()| {
        let props = props.clone();
        listen(host.page(), async move |request| handle_request(&props, request).await)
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
        let (reporter, host) = (use_mut_ref(EventReporter::default), host.clone());
        use_effect(move || {
            let mut reporter = reporter.borrow_mut();
            host.read(|session| {
                reporter.report_changes(&host, session, lang, &update);
                let sequence = host.shared_state::<SequenceViewHeight>().0.get();
                // A still diagram keeps the room of its poster until its own height is known.
                let is_still = asked.view == Some(EmbedView::Sequence) && super::sequence::has_still(session);
                if sequence > 0 || !asked.is_figure && !is_still {
                    reporter.update_frame_height(asked, session.scenario().instances(), sequence);
                }
            });
        });
    }
    let (name, at, scenario) = host.read(|session| {
        (scenario_title(session, lang), session.frame().at, ByAddress(Rc::clone(session.scenario())))
    });
    let link = use_memo(scenario, |_| host.read(|session| links::base_link(host, session)));
    if asked.is_figure || asked.controls == EmbedControls::None {
        return html! { <header class="ways"><h1 class="unseen">{ name }</h1></header> };
    }
    let restart = Callback::from(|_: MouseEvent| {
        open_fragment(&dom::url_fragment());
        dom::focus_soon("restart".to_owned());
    });
    let text = words::EMBED_RESTART.get(lang);
    html! {
        <header class="ways">
            <h1 title={name.clone()}>{ name.clone() }</h1>
            <button id="restart" class="btn quiet" type="button" aria-label={text} title={text} onclick={restart}>{ icon(Icon::Undo) }<span>{ text }</span></button>
            <a class="btn quiet" target="_blank" rel="noopener" href={full_page_url(&link, at, asked.mode)}>{ words::EMBED_WHOLE.get(lang) }</a>
        </header>
    }
}

/// Returns the URL that opens the same run at the same time in the full page.
fn full_page_url(link: &str, at: Time, mode: PageMode) -> String {
    format!("{}{link}&t={}&open={}", dom::base_url(), at.as_ms(), mode.name())
}

/// Opens the whole page in a new tab, at the goal that the reader is trying.
pub(crate) fn open_full_page(host: &Host, mode: PageMode) {
    let address = host.read(|session| {
        let goal = session
            .goal()
            .map(|goal| links::goal_link_suffix(host, session.scenario(), session.origin(), goal));
        full_page_url(&links::base_link(host, session), session.frame().at, mode) + &goal.unwrap_or_default()
    });
    if let Some(window) = dom::window() {
        let _ = window.open_with_url_and_target_and_features(&address, "_blank", "noopener");
    }
}

/// Moves the playhead, and waits until it has arrived.
async fn seek(host: &Host, at: Time) {
    host.perform(Playback::SeekPast(at));
    compute_while(host, Session::is_seek_pending).await;
}

async fn handle_request(props: &EmbedBarProps, request: EmbedRequest) -> Result<Option<Object>, String> {
    let host = &props.panel.host;
    match request {
        EmbedRequest::Play {} if props.asked.is_figure => crate::figure::play(host),
        EmbedRequest::Play {} => host.perform(Playback::Play),
        EmbedRequest::Pause {} => host.perform(Playback::Pause),
        EmbedRequest::Seek { at } if at.is_finite() && at >= 0.0 => {
            seek(host, Time((at * 1e3).round() as u64)).await;
        }
        EmbedRequest::Seek { at } => return Err(format!("`at` must be a time in ms, not {at}.")),
        EmbedRequest::SeekToClaim { claim } => {
            let at = find_time_of_claim(host, &claim).await?;
            host.perform(Playback::Pause);
            seek(host, at).await;
        }
        EmbedRequest::Open { scenario, at } => {
            open_scenario(host.page(), &scenario, at);
            return Ok(None);
        }
        EmbedRequest::Restart {} => {
            open_fragment(&crate::figure::fragment_without_state());
            return Ok(None);
        }
        EmbedRequest::Step { by: by @ (1 | -1) } => {
            let moved = step(host, by).await;
            let fields = host.read(|session| to_js_object(&ReportedRunState::from_session(session)));
            set_field(&fields, "moved", &moved.into());
            return Ok(Some(fields));
        }
        EmbedRequest::Step { by } => return Err(format!("`by` must be 1 or -1, not {by}.")),
        EmbedRequest::SetAppearance(appearance) => {
            let (theme, lang) = set_appearance(host.page(), &appearance)?;
            host.on_theme_changed();
            theme.into_iter().for_each(|theme| props.on_theme.emit(theme));
            lang.into_iter().for_each(|lang| props.on_lang.emit(lang));
        }
    }
    Ok(Some(host.read(|session| to_js_object(&ReportedRunState::from_session(session)))))
}

/// Returns the next time at which a claim becomes true. The claim always refers to the first run, even if the
/// comparison run has the focus.
async fn find_time_of_claim(host: &Host, claim: &Value) -> Result<Time, String> {
    let (lang, scenario) = (host.lang(), host.read(|session| Rc::clone(session.scenario())));
    let computing = || words::EMBED_COMPUTING.get(lang).to_owned();
    if host.read(Session::computing).is_some() {
        return Err(computing());
    }
    let claim = Claim::from_json(&claim.to_string(), &scenario).map_err(|error| error.sentence(lang))?;
    let never = || {
        let text = if host.read(Session::is_live) { words::EMBED_NOT_YET } else { words::EMBED_NEVER };
        localize(text, lang, &[("claim", claim.text_at(scenario.spec(), &scenario.sites).get(lang))])
    };
    next_time_claim_holds(host, claim, Session::first).await.ok_or_else(computing)?.ok_or_else(never)
}

impl EventReporter {
    /// Reports all changes since the last call. Nothing is reported before the run is complete.
    fn report_changes(&mut self, host: &Host, session: &Session, lang: Lang, update: &UseForceUpdateHandle) {
        if session.computing().is_some() || self.last_reported.is_none() && session.is_seek_pending() {
            return;
        }
        let (now, scenario) = (ReportedRunState::from_session(session), session.scenario_at_last_edit());
        let say = |event: &str| post_event(event, to_js_object(&now));
        let say_scenario = |event: &str| {
            let fields = to_js_object(&now);
            set_field(
                &fields,
                "scenario",
                &js_sys::JSON::parse(&to_json(session.scenario())).unwrap_or_default(),
            );
            post_event(event, fields);
        };
        let goal = session.trial().is_some_and(|(_, trial)| trial.is_reached());
        let stop = session.narration_step_index();
        let Some((before, opened)) = self.last_reported.as_mut() else {
            say_scenario("ready");
            host.shared_state::<PendingRequests>()
                .deferred_reply_ids
                .take()
                .iter()
                .for_each(|id| send_reply(id, to_js_object(&now)));
            (self.last_reported, self.narration_step, self.was_goal_reached) =
                (Some((now, Rc::clone(scenario))), stop, goal);
            return;
        };
        if !Rc::ptr_eq(opened, scenario) {
            *opened = Rc::clone(scenario);
            say_scenario("edit");
        }
        if before.playing != now.playing {
            say(if now.playing { "play" } else { "pause" });
        }
        let broken = |state: &ReportedRunState| {
            state.verdicts.iter().filter(|verdict| verdict.holds == Some(false)).count()
        };
        if broken(before) < broken(&now) {
            say("violation");
        }
        if goal && !self.was_goal_reached {
            say("goal");
        }
        if stop != self.narration_step
            && let Some(telling) = session.telling(lang)
        {
            let fields = to_js_object(&now);
            set_field(&fields, "say", &host.apply_names(&telling.caption.text).into());
            post_event("beat", fields);
        }
        (self.narration_step, self.was_goal_reached) = (stop, goal);
        let since = dom::now_ms() - self.last_time_update_ms;
        if before.at == now.at {
            *before = now;
        } else if since >= TIME_UPDATE_INTERVAL_MS {
            say("timeupdate");
            *before = now;
            (self.last_time_update_ms, self.time_update_timer) = (dom::now_ms(), None);
        } else {
            *before = ReportedRunState { at: before.at, ..now };
            let update = update.clone();
            self.time_update_timer =
                Some(Timeout::new((TIME_UPDATE_INTERVAL_MS - since) as i32 + 1, move || {
                    update.force_update()
                }));
        }
    }

    /// Requests a height for the frame. It only grows while the width and the sequence diagram stay the same, so
    /// that the text below does not jump.
    fn update_frame_height(&mut self, asked: UrlOptions, nodes: usize, sequence: i32) {
        let (width, height) = desired_frame_size(asked, nodes, sequence);
        let is_other_diagram = std::mem::replace(&mut self.sequence_height, sequence) != sequence;
        if width != self.frame_size.0 || height > self.frame_size.1 || is_other_diagram {
            self.frame_size = (width, height);
            // A page that has reserved no room for a long sequence diagram may keep the usual height instead.
            // A figure has none, because it fills whatever frame it is given.
            let usual = || if asked.is_figure { 0 } else { desired_frame_size(asked, nodes, 0).1 };
            request_height(height, (asked.view == Some(EmbedView::Sequence)).then(usual));
        }
    }
}

/// Requests a height for the frame, in px. `usual` is a smaller height at which the run can scroll.
fn request_height(height: i32, usual: Option<i32>) {
    let fields = Object::new();
    usual.into_iter().for_each(|usual| set_field(&fields, "usualHeight", &usual.into()));
    set_field(&fields, "height", &height.into());
    post_event("height", fields);
}

/// The height of an element, in px.
fn element_height(selector: &str) -> i32 {
    dom::query_selector(selector).map_or(0, |element| element.client_height())
}

/// The maximum height in px requested for the column beside the diagram. A longer one scrolls, so that the run stays
/// visible.
const COLUMN_HEIGHT_PX_MAX: i32 = 560;

/// Returns the iframe's width and the height that the run needs. `sequence` is the height of the sequence diagram.
fn desired_frame_size(asked: UrlOptions, nodes: usize, sequence: i32) -> (i32, i32) {
    let root = dom::document().and_then(|document| document.document_element());
    let (width, height) = root.map_or((0, 0), |root| (root.client_width(), root.client_height()));
    let caption = if width < 560 { 120 } else { 70 };
    // In a narrow iframe, the diagram uses a portrait layout.
    let stage = if width < 560 { 430 } else { (width / 2).clamp(360, 450) };
    let lanes = 78 + 26 * nodes.min(12) as i32;
    let transport = if asked.controls == EmbedControls::None { 0 } else { 46 };
    let run = match (asked.view, asked.mode) {
        // As in `state.css`, the answers are below the state in a narrow frame.
        _ if dom::has_element(".state-main") => {
            element_height(".state-sheet")
                + element_height(".votes")
                + if width < 800 { element_height(".state-answers") } else { 0 }
        }
        // Everything around the diagram keeps its height when the frame grows.
        (Some(EmbedView::Sequence), _) if sequence > 0 => {
            return (width, height - element_height(".pic-field") + sequence + 1);
        }
        (Some(EmbedView::Diagram | EmbedView::Quorums | EmbedView::Sequence | EmbedView::Time), _) => {
            caption + stage + transport
        }
        (Some(EmbedView::Timeline), _) => lanes + transport,
        (Some(EmbedView::DiagramAndTimeline), _) => caption + stage + lanes + transport,
        (None, PageMode::Watch | PageMode::Present) if dom::has_element(".survive.alone") => {
            element_height(".survive-all")
        }
        (None, PageMode::Watch | PageMode::Present) => {
            let sum = |parts: &[&str]| parts.iter().map(|part| element_height(part)).sum::<i32>();
            let column = sum(&[".say", ".votes", ".reveal", ".goal", ".survive-all"]);
            // As in `watch.css`, the column is beside the diagram if there is room.
            match width > 760 {
                true => column.clamp(stage + 50, COLUMN_HEIGHT_PX_MAX) + element_height(".stage-foot"),
                false => stage + column + sum(&[".live-transport", ".page-time", ".side"]),
            }
        }
        (None, PageMode::Details) => 2 * stage,
    };
    (width, element_height(".ways") + run)
}
