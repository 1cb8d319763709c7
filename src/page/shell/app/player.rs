//! The lazily loaded wasm part that plays and edits a story or figure of any built-in protocol and communicates with the
//! parent page. An embed fetches it with [its own protocol](super::loading). The full page gets it with the
//! [rest](super::full_page_functions).

use super::editing::PANEL_FUNCTIONS;
use super::rest::full_page_functions;
use super::{App, Msg, loading};
use crate::controls::terms::TermTooltip;
use crate::figure::EmbeddedFigure;
use crate::host::mode::PageMode;
use crate::host::{DialogKind, LazyFunctions as Hosted, Page, ShellRequest, links};
use crate::platform::dom;
use crate::platform::parts::{self, Missing, later};
use crate::shell::embed::{self, EmbedBar};
use crate::shell::review;
use crate::{watch, words};
use quorate::model::late::{FunctionTable, LazyTable};
use quorate::scenario::Scenario;
use quorate::session::Session;
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

/// The entry points of the lazily loaded wasm that plays stories and figures.
pub(super) struct PlayerFunctions {
    /// The lazily loaded functions that the panels call.
    pub(super) panel_functions: &'static Hosted,
    /// Handles a message to the root component. Returns `false` if handling it requires the full page's wasm.
    pub(super) update: fn(&App, &Msg) -> bool,
    /// Renders an embedded story or figure.
    pub(super) view: fn(&App, &Context<App>) -> Html,
    /// Renders the popover that explains a glossary term.
    pub(super) view_overlays: fn(&App) -> Html,
    /// Reacts to changes in the session.
    pub(super) on_session_change: fn(&mut App),
    /// Starts an embed in an element.
    pub(super) start_embed: fn(Element),
}

impl FunctionTable for PlayerFunctions {
    const TABLE: &'static Self = &Self {
        panel_functions: &PANEL_FUNCTIONS,
        update,
        view,
        view_overlays: |app| html! { <TermTooltip key={app.host.read(Session::narration_step_index)} /> },
        on_session_change,
        start_embed: |root| spawn_local(embed::start_embed(root, Page::default())),
    };
}

static PLAYER_FUNCTIONS: LazyTable<PlayerFunctions> = LazyTable::empty();

/// Returns the player's entry points if the part and its style sheets are loaded.
pub(super) fn loaded_player() -> Option<&'static PlayerFunctions> {
    PLAYER_FUNCTIONS.get_if_registered()
}

/// Fetches the player unless it is already loaded.
pub(super) async fn fetch() -> Result<(), Missing> {
    parts::load_with_styles(open).await
}

later! {
    player: fn open() -> fn() {
        register_functions
    }
}

/// Registers the function tables that the player needs. Only lazily loaded code may call this.
pub(super) fn register_functions() {
    quorate::catalogue::fill_checks();
    quorate::scenario::register_built_in_readers();
    quorate::draw::register_scene_painters();
    quorate::session::register_narration();
    quorate::status::fill();
    super::narrated::register_watch_view();
    PLAYER_FUNCTIONS.register();
}

fn update(app: &App, msg: &Msg) -> bool {
    match (msg, app.url_options.is_embedded) {
        (Msg::HostRequest(ShellRequest::LoadEditingCode), _) => {}
        (Msg::SetMode(mode), true) => embed::open_full_page(&app.host, *mode),
        (Msg::HostRequest(ShellRequest::ShowDialog(DialogKind::Gallery)), true) => {
            embed::open_full_page(&app.host, app.mode)
        }
        _ => return false,
    }
    true
}

fn view(app: &App, ctx: &Context<App>) -> Html {
    if app.url_options.is_figure {
        return html! {
            <EmbeddedFigure panel={app.panel_props()} trace={app.trace_digest()}>{ render_embed_bar(app) }{ app.view_overlays(ctx) }</EmbeddedFigure>
        };
    }
    app.view_page(ctx, render_embed_bar(app), app.view_stage(watch::StagePanels::default()))
}

/// Renders the toolbar above an embedded run.
pub(super) fn render_embed_bar(app: &App) -> Html {
    html! { <EmbedBar panel={app.panel_props()} asked={app.url_options} on_theme={&app.callbacks.set_theme} on_lang={&app.callbacks.set_lang} /> }
}

fn on_session_change(app: &mut App) {
    let opened = app.host.read(|session| Rc::clone(session.opened()));
    // A figure opens a scenario for each of its values, and must not repeat its warnings.
    let is_repeated = app.url_options.is_figure && !app.last_checked_story.ptr_eq(&Weak::new());
    if !is_repeated && !app.last_checked_story.ptr_eq(&Rc::downgrade(&opened)) {
        app.last_checked_story = Rc::downgrade(&opened);
        app.toasts.is_question_closed = false;
        if let Some(parameter) = links::parse_outcome_bar_parameter(&dom::url_fragment()) {
            app.host.disclosure().controls.set(true);
            app.host.disclosure().outcomes.set(true);
            app.host.set_active_parameter(parameter, false);
        }
        spawn_local(review::report_story_errors(app.host.clone(), opened));
    }
    if !app.url_options.is_embedded {
        app.toasts.update_question(&app.host);
    }
    if full_page_functions().is_none() && !app.url_options.is_figure {
        prefetch_next_lesson(app);
    }
}

/// The lesson whose successor was fetched last.
#[derive(Default)]
struct NextLessonPrefetch(RefCell<Weak<Scenario>>);

/// Prefetches the next lesson's wasm parts once this lesson is over, or a presenter could skip its last goal.
fn prefetch_next_lesson(app: &App) {
    let lesson = app.host.read(|session| {
        let lesson = session.origin();
        let may_skip =
            app.mode == PageMode::Present && session.trial().is_some_and(|(_, trial)| trial.is_last);
        ((may_skip || watch::is_lesson_over(session)) && !lesson.next.is_empty()).then(|| Rc::clone(lesson))
    });
    let Some(lesson) = lesson else { return };
    if app
        .host
        .shared_state::<NextLessonPrefetch>()
        .0
        .replace(Rc::downgrade(&lesson))
        .ptr_eq(&Rc::downgrade(&lesson))
    {
        return;
    }
    let host = app.host.clone();
    spawn_local(async move {
        let download = async {
            loading::fetch_next_lesson(&lesson).await?;
            loading::fetch_story_views(lesson.leads_to().as_ref()).await
        };
        if host.await_download(download).await.is_err() {
            host.show_error(words::NOT_FETCHED.get(host.lang()));
        }
    });
}
