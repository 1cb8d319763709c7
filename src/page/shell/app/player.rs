//! The lazily loaded wasm part that plays a story or figure of any built-in protocol and communicates with the
//! parent page. An embed fetches it with [its own protocol](super::loading). The full page gets it with the
//! [rest](super::rest).

use super::editing::EDITING;
use super::rest::rest;
use super::{App, Msg, loading};
use crate::controls::terms::Meaning;
use crate::figure::Figure;
use crate::host::mode::Mode;
use crate::host::{Page, Rest as Hosted, Shown, Wish, links};
use crate::platform::dom;
use crate::platform::parts::{self, Missing, later};
use crate::shell::embed::{self, Around};
use crate::shell::review;
use crate::words;
use quorate::model::late::{Functions, Late};
use quorate::scenario::Scenario;
use quorate::session::{Action, Intent, Session};
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

/// The entry points of the lazily loaded wasm that plays stories and figures.
pub(super) struct Player {
    /// Returns the lazily loaded functions that the panels call.
    pub(super) host: fn() -> &'static Hosted,
    /// Handles a message to the root component. Returns `false` if handling it requires the full page's wasm.
    pub(super) update: fn(&App, &Msg) -> bool,
    /// Renders an embedded story or figure, which needs only the player's wasm.
    pub(super) view: fn(&App, &Context<App>) -> Html,
    /// Renders the popover that explains a glossary term.
    pub(super) over: fn(&App) -> Html,
    /// Reacts to changes in the session.
    pub(super) follow: fn(&mut App),
    /// Starts an embed in an element.
    pub(super) begin: fn(Element),
}

impl Functions for Player {
    const TABLE: &'static Self = &Self {
        host: || EDITING.filled().unwrap_or(&READ_ONLY),
        update,
        view,
        over: |app| html! { <Meaning key={app.host.read(Session::stop)} /> },
        follow,
        begin: |root| spawn_local(embed::begin(root, Page::default())),
    };
}

static PLAYER: Late<Player> = Late::empty();

/// Returns the player's entry points if the part and its style sheets are loaded.
pub(super) fn player() -> Option<&'static Player> {
    PLAYER.filled()
}

/// Fetches the player unless it is already loaded.
pub(super) async fn fetch() -> Result<(), Missing> {
    parts::fill_with_styles(open).await
}

later! {
    player: fn open() -> fn() {
        fill
    }
}

/// Registers the function tables that the player needs. Only lazily loaded code may call this.
pub(super) fn fill() {
    quorate::catalogue::fill_checks();
    quorate::scenario::fill_built_in();
    quorate::draw::fill();
    PLAYER.fill();
}

/// The functions for the panels of a figure, which cannot be edited.
const READ_ONLY: Hosted = Hosted {
    change: |_, session, intent| {
        if let Intent::Act(Action::Open(scenario, at)) = intent {
            session.open(*scenario, at);
        }
    },
    sequence: |_| Html::default(),
    pins: |_| Html::default(),
    outcomes: crate::timeline::outcomes::outcomes,
    caption: |_, _, _, _| Default::default(),
    part: |_, _| {},
    answer: |_, _| Html::default(),
    changes: |_| Html::default(),
    presenter: |_| Html::default(),
    reason: |_, _| String::new(),
    strip: |_| None,
    lone_forker: |_| None,
    deciding: |_| None,
    goal: |_, _| Html::default(),
    earlier_answer: |_| Html::default(),
    tools: |_, _| Html::default(),
    fields: |_, _| String::new(),
};

fn update(app: &App, msg: &Msg) -> bool {
    match (msg, app.asked.embed) {
        (Msg::Wish(Wish::Change), _) => {}
        (Msg::Mode(mode), true) => embed::open_whole(&app.host, *mode),
        (Msg::Wish(Wish::Show(Shown::Gallery)), true) => embed::open_whole(&app.host, app.mode),
        _ => return false,
    }
    true
}

fn view(app: &App, ctx: &Context<App>) -> Html {
    if app.asked.is_figure {
        return html! { <Figure panel={app.panel()} trace={app.trace()}>{ around(app) }{ app.view_over(ctx) }</Figure> };
    }
    app.view_told(ctx, Some(around(app)), None)
}

/// Renders the toolbar above an embedded run.
pub(super) fn around(app: &App) -> Html {
    html! { <Around panel={app.panel()} asked={app.asked} on_theme={&app.calls.theme} on_lang={&app.calls.lang} /> }
}

fn follow(app: &mut App) {
    let opened = app.host.read(|session| Rc::clone(session.opened()));
    // A figure opens a scenario for each of its values, and must not repeat its warnings.
    let is_repeated = app.asked.is_figure && !app.reviewed.ptr_eq(&Weak::new());
    if !is_repeated && !app.reviewed.ptr_eq(&Rc::downgrade(&opened)) {
        app.reviewed = Rc::downgrade(&opened);
        if let Some(parameter) = links::strip_in(&dom::fragment()) {
            app.host.handle(parameter, false);
        }
        spawn_local(review::notify_of_mistake(app.host.clone(), opened));
    }
    if rest().is_none() {
        prepare_next(app);
    }
}

/// The lesson whose successor was fetched last.
#[derive(Default)]
struct Prepared(RefCell<Weak<Scenario>>);

/// Prefetches the next lesson's wasm parts once the user can continue to it. A presenter may skip the last goal.
fn prepare_next(app: &App) {
    let lesson = app.host.read(|session| {
        let (_, trial) = session.trial()?;
        let is_over = trial.is_last && (trial.is_reached() || app.mode == Mode::Present);
        is_over.then(|| Rc::clone(session.origin()))
    });
    let Some(lesson) = lesson else { return };
    if app.host.state::<Prepared>().0.replace(Rc::downgrade(&lesson)).ptr_eq(&Rc::downgrade(&lesson)) {
        return;
    }
    let host = app.host.clone();
    spawn_local(async move {
        host.set_fetching(true);
        if loading::fetch_next(&lesson).await.is_err() {
            host.complain(words::NOT_FETCHED.get(host.lang()));
        }
        host.set_fetching(false);
    });
}
