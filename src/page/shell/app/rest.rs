//! The lazily loaded wasm part with everything that neither the first render nor an embedded story needs: the
//! Details view, dialogs, real clusters, scripts and all protocols. It includes the [player](super::loaded_player). Embeds
//! fetch it on demand, and the full page prefetches it while idle.

use super::{App, Msg, player};
use crate::class;
use crate::controls::SegmentedControl;
use crate::dialogs::embed::EmbedDialog;
use crate::dialogs::find;
use crate::dialogs::gallery::Gallery;
use crate::dialogs::levels;
use crate::dialogs::search::SearchDialog;
use crate::dialogs::share::ShareDialog;
use crate::host::mode::{PageMode, models_real_cluster};
use crate::host::searches::{SearchKind, Searches};
use crate::host::url_options::{EmbedControls, EmbedView};
use crate::host::{
    ClassroomDialog, DialogKind, Host, InspectorTab, Page, PanelDialogProps, ShellRequest, links,
};
use crate::inspector::Inspector;
use crate::lesson::{LessonEditor, SolutionRecorder};
use crate::platform::dom::{self, Timeout};
use crate::platform::parts::{self, Missing, later};
use crate::script;
use crate::setup::SetupPanel;
use crate::shell::address::UrlSync;
use crate::shell::embed::EmbeddedStill;
use crate::shell::files::open_files;
use crate::shell::header::TOOLS_BUTTON_ID;
use crate::shell::keys::KeysHelp;
use crate::shell::opening::{self, InitialSession, OpenError};
use crate::shell::status::HeaderStatus;
use crate::shell::tools::{ToolsMenu, dialog_needs_simulation};
use crate::stage::run_diagrams::RunDiagrams;
use crate::survive::{self, FaultTolerancePanel};
use crate::timeline::{Timeline, lanes};
use crate::watch::{PresenterOverlayView, StagePanels, TimeBarView};
use crate::words::{self, localize};
use quorate::class::edition_with_goal;
use quorate::model::late::{FunctionTable, LazyTable};
use quorate::model::{Lang, Time};
use quorate::scenario::{InputError, Scenario, from_link_with_any_state, is_levels_link, is_live_link};
use quorate::session::{Applied, Lesson, Open, Rejected, Session};

use std::pin::Pin;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

/// The minimum interval between URL updates. Browsers reject more frequent updates.
const URL_WRITE_INTERVAL_MS: f64 = 400.0;
/// The minimum interval between URL updates during playback.
const PLAYING_URL_WRITE_INTERVAL_MS: f64 = 2_000.0;

/// A future that resolves to the opened session or to an error.
type OpenSessionFuture = Pin<Box<dyn Future<Output = Result<InitialSession, OpenError>>>>;

/// A function that opens a scenario in the session, at a time or at its start.
type OpenScenarioFn = fn(&Host, &mut Session, Box<Scenario>, Option<Time>) -> Result<Applied, Rejected>;

/// The entry points of the lazily loaded wasm that contains the Details view, the dialogs and all protocols.
pub(super) struct FullPageFunctions {
    /// Opens a scenario that may have a script.
    pub(super) open_scenario: OpenScenarioFn,
    /// Handles a message to the root component that the initially loaded code cannot handle.
    pub(super) update: fn(&mut App, Msg),
    /// Renders the page or an embedded view.
    pub(super) view: fn(&App, &Context<App>) -> Html,
    /// Renders the run status and the tools menu for the header.
    pub(super) view_header_items: fn(&App) -> (Html, Html),
    /// Renders the open dialog and the presenter's overlay.
    pub(super) view_overlays: fn(&App, &Context<App>) -> Html,
    /// Reacts to changes in the session. The flag says whether the user has just acted.
    pub(super) on_session_change: fn(&mut App, &Context<App>, bool),
    /// Starts the full page in an element.
    pub(super) start_page: fn(Element),
    /// Opens the scenario that an embed's URL names.
    pub(super) open_from_url: fn(Lang) -> OpenSessionFuture,
}

impl FunctionTable for FullPageFunctions {
    const TABLE: &'static Self = &Self {
        open_scenario: script::open_scenario,
        update,
        view,
        view_header_items,
        view_overlays,
        on_session_change,
        start_page: |root| spawn_local(start_page(root)),
        open_from_url: |lang| Box::pin(open_from_url(lang)),
    };
}

static FULL_PAGE_FUNCTIONS: LazyTable<FullPageFunctions> = LazyTable::empty();

/// Returns the entry points of the full page's wasm, or `None` until it and its style sheets are loaded.
pub(super) fn full_page_functions() -> Option<&'static FullPageFunctions> {
    FULL_PAGE_FUNCTIONS.get_if_registered()
}

/// Downloads the wasm for the Details view, the dialogs and all protocols, unless it is already loaded.
pub(super) async fn fetch() -> Result<(), Missing> {
    parts::load_with_styles(open).await
}

later! {
    rest: fn open() -> fn() {
        // `fetch` is part of the initial download, so it must not reference the tables directly.
        || {
            super::sequence::register_functions();
            quorate::catalogue::fill();
            quorate::draw::fill();
            quorate::scenario::register_readers();
            quorate::session::fill();
            quorate::session::register_editors();
            FULL_PAGE_FUNCTIONS.register();
        }
    }
}

/// Starts the full page with the scenario from the URL or from the previous visit.
async fn start_page(root: Element) {
    let page = Page::default();
    let opened = opening::open_initial_session(
        parse_fragment(&dom::url_fragment()),
        super::initial_lang(page.url_options()),
    )
    .await;
    // Playing in the sandbox never replaces a stored exercise.
    let opened = opened.unwrap_or_else(|_| InitialSession {
        notify_of_fallback: Some(offer_exercise_retry),
        ..opening::sandbox()
    });
    super::render(root, page, opened);
}

/// Offers to retry an exercise. The address or the storage still names it, so a reload opens it once the network is back.
fn offer_exercise_retry(host: &Host) {
    script::offer_retry(host, words::NO_EXERCISE, Box::new(|_| dom::reload()));
}

async fn open_from_url(lang: Lang) -> Result<InitialSession, OpenError> {
    let found = parse_fragment(&dom::url_fragment()).map_err(|error| error.sentence(lang))?;
    opening::open_initial_session(Ok(found), lang).await.map_err(OpenError::Download)
}

fn update(app: &mut App, msg: Msg) {
    if needs_simulation(&msg) && app.host.read(Session::plays_recording) {
        // A dialog would cover the message.
        app.open_dialog = None;
        return app.host.show_error(words::recording::NEEDS_SIMULATION.get(app.host.lang()));
    }
    let needs_run = needs_simulation(&msg)
        && !matches!(msg, Msg::HostRequest(ShellRequest::ShowDialog(DialogKind::Embed)));
    if needs_run && app.host.read(Session::has_invalid_starting_state) {
        return app.host.show_error(crate::state::NEEDS_RUN_MESSAGE.get(app.host.lang()));
    }
    match msg {
        Msg::HostRequest(request) => on_host_request(app, request),
        Msg::SetMode(mode) => {
            app.set_mode(mode);
            if app.is_editing_lesson {
                leave_goal(app);
            }
        }
        Msg::SelectTab(tab) => app.tab = tab,
        Msg::ShowCode(shows_code) => app.shows_code = shows_code,
        Msg::UrlChanged => on_url_change(app),
        Msg::WriteUrl => {
            app.url_write_timer = None;
            // The URL may name a script that is still waiting for a download.
            if !app.host.is_downloading() {
                app.url_sync.write_if_changed(&app.host);
            }
        }
        Msg::AnimationFrame(_)
        | Msg::SetLang(_)
        | Msg::SetTheme(_)
        | Msg::KeyDown(_)
        | Msg::FileDragOver(_) => {}
        Msg::CloseDialog
        | Msg::ToggleOverlay(_)
        | Msg::Prefetch
        | Msg::FullPageCodeFetched
        | Msg::CloseToast(_) => {}
    }
}

/// Whether a message asks for something that cannot be done with a recording.
fn needs_simulation(msg: &Msg) -> bool {
    if let Msg::HostRequest(ShellRequest::ShowDialog(shown)) = msg {
        return dialog_needs_simulation(*shown);
    }
    matches!(msg, Msg::HostRequest(ShellRequest::ShowLessonEditor(_) | ShellRequest::FindCounterexample))
}

fn on_session_change(app: &mut App, ctx: &Context<App>, has_acted: bool) {
    if class::handle_owner_change(&app.host) {
        app.searches = Searches::default();
    }
    class::track_progress(&app.host, app.mode == PageMode::Present);
    schedule_url_write(app, ctx, has_acted);
}

/// Schedules a URL update, which happens soon after an action and less often during playback.
fn schedule_url_write(app: &mut App, ctx: &Context<App>, soon: bool) {
    if app.host.is_embedded() {
        return;
    }
    let (behind, playing) = app.host.read(|session| {
        (app.url_sync.track_session(&app.host, session, app.mode), session.playback().playing)
    });
    if behind && (soon || app.url_write_timer.is_none()) {
        let link = ctx.link().clone();
        let wait = app.url_sync.write_delay_ms(if playing {
            PLAYING_URL_WRITE_INTERVAL_MS
        } else {
            URL_WRITE_INTERVAL_MS
        });
        app.url_write_timer = Some(Timeout::new(wait, move || link.send_message(Msg::WriteUrl)));
    }
}

/// Parses a URL fragment. Unlike the CLI, the page also accepts a starting state that violates an invariant.
fn parse_fragment(fragment: &str) -> Result<Option<opening::ScenarioAtTime>, InputError> {
    if let Some(level) = is_levels_link(fragment).then(levels::level_to_resume).flatten() {
        return Ok(Some((level, None)));
    }
    let found = quorate::survive::from_address(fragment)
        .or_else(|error| from_link_with_any_state(fragment).ok().filter(Option::is_some).ok_or(error))?;
    Ok(found.map(|(scenario, at)| (edition_with_goal(fragment, &scenario).unwrap_or(scenario), at)))
}

/// Handles a change of the fragment in the address.
fn on_url_change(app: &mut App) {
    let fragment = dom::url_fragment();
    let original = opening::original_from_url();
    match parse_fragment(&fragment) {
        Ok(Some((scenario, _))) if opening::needs_interpreter(&scenario, original.as_deref()) => {
            return script::when_interpreter_ready(&app.host, |_| dom::dispatch_window_event("hashchange"));
        }
        Ok(Some((scenario, at))) => {
            app.host.read(|session| app.url_sync.store_before_leaving(&app.host, session, app.mode));
            let (students, lang) = (app.host.shared_state(), app.host.lang());
            if let Some(blank) =
                opening::blank_handout_if_signed_out(&scenario, original.as_deref(), &students, lang)
            {
                app.host.perform(Open::Scenario(Box::new(blank), None));
                app.set_mode(app.host.read(PageMode::default_for_session));
                app.url_sync = app.host.read(|session| UrlSync::from_session(session, app.mode, None));
                return app.url_sync.force_write(&app.host);
            }
            app.host.perform(match is_live_link(&fragment) {
                true => Open::Live(Box::new(scenario), at),
                false => Open::Scenario(Box::new(scenario), at),
            });
            if let Some(original) = original {
                app.host.perform(Open::MadeFrom(original));
            }
            opening::original_error_message(app.host.lang())
                .into_iter()
                .for_each(|why| app.host.show_error(why));
            if let Some(task) = opening::resume_goal_action(&fragment) {
                app.host.perform(task);
            }
            app.set_mode(
                PageMode::from_url_fragment(&fragment)
                    .unwrap_or_else(|| app.host.read(PageMode::default_for_session)),
            );
            if let Some(point) = links::open_on_point(&fragment) {
                app.host.perform(point);
            }
            app.url_sync = app.host.read(|session| UrlSync::from_session(session, app.mode, Some(fragment)));
            return;
        }
        Ok(None) => {
            if let Some(mode) = PageMode::from_url_fragment(&fragment) {
                app.set_mode(mode);
            }
        }
        Err(error) => {
            let lang = app.host.lang();
            app.host.show_error(localize(words::NOT_OPENED, lang, &[("why", &error.sentence(lang))]));
            // The scenario that is open already has an entry in the history; this one would only add a
            // useless step back.
            return dom::go_back();
        }
    }
    // The open scenario stays, so its address is restored.
    app.url_sync.force_write(&app.host);
}

/// Shows a dialog, or a panel that is opened like one.
#[expect(clippy::wildcard_enum_match_arm, reason = "a new dialog needs nothing here")]
fn show_dialog(app: &mut App, shown: DialogKind) {
    match shown {
        DialogKind::FaultTolerance => {
            survive::open_default_cluster(&app.host);
            on_host_request(app, ShellRequest::ShowWatchView);
        }
        DialogKind::Levels => app.host.perform(
            levels::level_to_resume().map_or(Open::IntroStory, |level| Open::Scenario(Box::new(level), None)),
        ),
        DialogKind::LessonEditor => {
            app.open_dialog = None;
            let is_seen = app.is_editing_lesson && app.mode == PageMode::Details && !app.shows_code;
            set_lesson_editor_open(app, !is_seen);
        }
        dialog => {
            app.open_dialog = Some(dialog);
            app.host.set_live_suspended(true);
        }
    }
}

/// Opens or closes the lesson editor.
fn set_lesson_editor_open(app: &mut App, is_open: bool) {
    app.lesson_scroll_target = None;
    // A lesson needs a finite run, so convert a live run first.
    if is_open && app.host.read(Session::is_live) {
        app.host.set_live_suspended(true);
        let (played, at) =
            app.host.read(|session| (Scenario::clone(session.scenario()), session.playhead_target()));
        app.host.perform(Open::Scenario(Box::new(Scenario { id: String::new(), ..played }), Some(at)));
        app.host.notify(words::NO_LONGER_LIVE.get(app.host.lang()));
    }
    set_editing_lesson(app, is_open);
    if is_open {
        if app.mode != PageMode::Details {
            app.set_mode(PageMode::Details);
        }
        leave_goal(app);
    }
    app.shows_code = !is_open;
    dom::focus_soon(if is_open { "lesson" } else { TOOLS_BUTTON_ID }.to_owned());
    app.host.repaint();
}

fn set_editing_lesson(app: &mut App, is_editing_lesson: bool) {
    if app.is_editing_lesson != is_editing_lesson {
        app.is_editing_lesson = is_editing_lesson;
        app.host.perform(Lesson::Write(is_editing_lesson));
    }
}

/// Leaves the active goal, so that edits change the lesson instead of counting as an attempt at the goal.
fn leave_goal(app: &App) {
    if app.host.read(|session| session.goal().is_some()) {
        app.host.perform(Lesson::LeaveGoal);
    }
}

fn on_host_request(app: &mut App, request: ShellRequest) {
    match request {
        ShellRequest::ShowDialog(shown) => show_dialog(app, shown),
        ShellRequest::ShowInspectorTab(tab) => {
            (app.tab, app.shows_code) = (tab, false);
            dom::run_after(30, || dom::scroll_into_view("inspector-panel"));
            set_editing_lesson(app, false);
        }
        ShellRequest::ShowDiagram => {
            app.host.set_live_suspended(false);
            (app.open_dialog, app.shows_code) = (None, true);
            set_editing_lesson(app, false);
            app.set_mode(PageMode::Details);
        }
        ShellRequest::ShowWatchView => {
            app.host.set_live_suspended(false);
            app.open_dialog = None;
            set_editing_lesson(app, false);
            app.set_mode(if app.mode == PageMode::Present { app.mode } else { PageMode::Watch });
        }
        ShellRequest::ShowLessonEditor(step) => {
            set_lesson_editor_open(app, true);
            app.lesson_scroll_target = step.map(|step| (step, app.host.new_gesture_id()));
        }
        ShellRequest::FindCounterexample => {
            app.host.set_live_suspended(true);
            find::find_and_open_counterexample(&app.host, &app.searches);
            app.open_dialog = Some(DialogKind::Search(SearchKind::FindCounterexample));
        }
        ShellRequest::OpenFiles(files) => open_files(&app.host, &files),
        ShellRequest::CheckHistoryFile(file) => {
            app.searches.start_history_check(&file, quorate::task::CheckRequest::default());
            app.open_dialog = Some(DialogKind::Search(SearchKind::CheckHistory));
        }
        ShellRequest::LoadEditingCode
        | ShellRequest::AnimationFrame
        | ShellRequest::ShowToast(_)
        | ShellRequest::ShowError(..) => {}
    }
}

fn view_header_items(app: &App) -> (Html, Html) {
    let (host, calls) = (&app.host, &app.callbacks);
    let ((undo, redo), is_edited) = host.read(|session| (session.can_undo_redo(), session.is_edited()));
    let tools = html! {
        <ToolsMenu
            has_book={crate::controls::book::base_url(host.lang()).is_some()}
            host={host.clone()}
            lang={host.lang()}
            theme={host.theme()}
            is_simulated={!host.read(Session::plays_recording)}
            can_go_back={[undo, redo, is_edited]}
            on_mode={&calls.set_mode}
            on_lang={&calls.set_lang}
            on_theme={&calls.set_theme}
        />
    };
    // There is no verdict while the starting state is being edited.
    let panel = if app.mode == PageMode::Details { app.side_props() } else { app.column_props() };
    let status = (!host.read(Session::is_state_editor_shown))
        .then(|| html! { <HeaderStatus {panel} searches={app.searches.clone()} /> });
    (status.unwrap_or_default(), tools)
}

fn view(app: &App, ctx: &Context<App>) -> Html {
    let (host, is_embedded) = (&app.host, app.url_options.is_embedded);
    let top = if is_embedded { player::render_embed_bar(app) } else { app.view_header() };
    let has_details = app.mode == PageMode::Details && !is_embedded;
    // Moves the focus past the setup without changing the fragment, as that describes the open scenario.
    let skip = |event: MouseEvent| {
        event.prevent_default();
        dom::focus("#live-toggle");
    };
    let skip = has_details.then(
        || html! { <a class="skip" href="#live-toggle" onclick={skip}>{ words::SKIP.get(host.lang()) }</a> },
    );
    let top = html! { <>{ skip }{ top }</> };
    if host.read(if has_details {
        Session::has_invalid_starting_state
    } else {
        Session::is_state_editor_shown
    }) {
        return app.view_page(ctx, top, html! { <crate::state::StateEditor ..app.panel_props() /> });
    }
    if let Some(view) = app.url_options.view.filter(|_| is_embedded) {
        return view_embedded_part(app, ctx, view, top);
    }
    let (panel, code) = (app.panel_props(), script::render_code_panel(app.side_props()));
    let table =
        host.read(models_real_cluster).then(|| html! { <FaultTolerancePanel ..app.column_props() /> });
    let mut panels = StagePanels {
        time_bar: Some(html! { <TimeBarView ..panel.clone() /> }),
        side: code.clone().filter(|_| app.mode == PageMode::Watch),
        column: table.or_else(|| crate::sandbox::render_leader_card(host)),
        menus: levels::render_map(&app.column_props()),
        ..StagePanels::default()
    };
    if app.mode == PageMode::Details {
        let shows_inspector = !app.is_editing_lesson && (code.is_none() || !app.shows_code);
        // Show the logs in only one place, unless the inspector is far below the diagram.
        let has_logs_beside = shows_inspector
            && app.tab == InspectorTab::Logs
            && dom::matches_media_query("(min-width: 761px)");
        panels.column = Some(html! {
            <section class="panel page-setup" aria-label={words::SETUP.get(panel.lang)}><SetupPanel ..app.column_props() /></section>
        });
        let menus = Some(
            panels
                .menus
                .take()
                .or_else(|| crate::sandbox::render_cluster_pickers(host, panel.lang))
                .unwrap_or_default(),
        );
        panels.diagrams = Some(html! { <RunDiagrams {panel} {has_logs_beside} {menus} /> });
        panels.side = Some(view_side_panel(app, ctx, code));
        panels.timeline = Some(Callback::from(lanes::render_details));
    }
    app.view_page(ctx, top, app.view_stage(panels))
}

/// Renders the panel that the Details view adds beside the diagram: the inspector or the lesson editor, which take turns
/// with the code. The inspector is shown while a solution is being recorded.
fn view_side_panel(app: &App, ctx: &Context<App>, code: Option<Html>) -> Html {
    let (panel, lang) = (app.side_props(), app.host.lang());
    let records = app.host.read(|session| session.recording().is_some());
    let is_editing_lesson = app.is_editing_lesson && !app.host.read(Session::plays_recording);
    let shows_code = app.shows_code && code.is_some();
    let switch = code.is_some().then(|| {
        let other = if is_editing_lesson { words::lesson::LESSON } else { words::INSPECTOR };
        let options = Vec::from([script::words::CODE, other].map(|name| AttrValue::from(name.get(lang))));
        let on_pick = ctx.link().callback(|place| Msg::ShowCode(place == 0));
        html! { <SegmentedControl label={script::words::PANELS.get(lang)} {options} chosen={usize::from(!shows_code)} {on_pick} /> }
    });
    // The editors stay mounted while hidden, as they know what is open in them.
    html! {
        <>
            <div class="code-switch">{ switch }</div>
            <div class="side-code" hidden={!shows_code}>{ code }</div>
            <div class="side-recorder">if records { <SolutionRecorder ..panel.clone() /> }</div>
            if !shows_code && (!is_editing_lesson || records) {
                <section class="panel page-inspect" aria-label={words::INSPECTOR.get(lang)}>
                    { crate::changes::render_table(&app.column_props()) }
                    <Inspector panel={panel.clone()} tab={app.tab} on_tab={&app.callbacks.select_tab} />
                </section>
            }
            if is_editing_lesson {
                <section class="panel page-inspect" aria-label={words::lesson::LESSON.get(lang)} hidden={records || shows_code}>
                    <LessonEditor {panel} on_mode={&app.callbacks.set_mode} led={app.lesson_scroll_target} />
                </section>
            }
        </>
    }
}

/// Renders a single part of the Details view for an embed.
fn view_embedded_part(app: &App, ctx: &Context<App>, view: EmbedView, top: Html) -> Html {
    let panel = app.panel_props();
    let controls = app.url_options.controls;
    let fixed = app.host.read(|session| !session.may_change()).then_some("fixed");
    let stage = view != EmbedView::Timeline;
    // The style sheet hides the parts of the timeline that the view does not have.
    let playback = (controls != EmbedControls::None).then(|| app.column_props());
    let time = matches!(view, EmbedView::DiagramAndTimeline | EmbedView::Timeline) || playback.is_some();
    let class = classes!(
        "page",
        "embed",
        format!("view-{}", view.initial_diagram_view().map_or(view, |_| EmbedView::Diagram).name()),
        format!("controls-{}", controls.name()),
        (view == EmbedView::Sequence).then_some("opens-sequence"),
        fixed
    );
    html! {
        <main {class} data-trace={app.trace_digest()}>
            if view == EmbedView::Sequence { <EmbeddedStill ..panel.clone() /> }
            { top }
            <section class={classes!("page-stage", (!stage).then_some("away"))} aria-label={words::STAGE.get(panel.lang)}>
                if stage { <RunDiagrams panel={panel.clone()} /> }
            </section>
            if time { <Timeline panel={panel.clone()} {playback} details={Callback::from(lanes::render_details)} /> }
            { app.view_overlays(ctx) }
        </main>
    }
}

fn view_overlays(app: &App, ctx: &Context<App>) -> Html {
    html! {
        <>
            <PresenterOverlayView panel={app.panel_props()} veil={app.presenter_overlay} on_veil={&app.callbacks.toggle_overlay} />
            <div class="dialogs">{ view_dialog(app, ctx) }</div>
        </>
    }
}

fn view_dialog(app: &App, ctx: &Context<App>) -> Html {
    let on_close = ctx.link().callback(|()| Msg::CloseDialog);
    let panel = app.panel_props();
    match app.open_dialog {
        None | Some(DialogKind::LessonEditor | DialogKind::FaultTolerance | DialogKind::Levels) => {
            html! { <span /> }
        }
        Some(DialogKind::Gallery) => html! { <Gallery key="gallery" {panel} {on_close} /> },
        Some(DialogKind::Classroom(step)) => class::render_dialog(step, PanelDialogProps { panel, on_close }),
        // For a student, sharing means submitting their work.
        Some(DialogKind::Share) if app.host.read(class::has_student_name) => {
            class::render_dialog(ClassroomDialog::HandIn, PanelDialogProps { panel, on_close })
        }
        Some(DialogKind::Share) => html! { <ShareDialog key="share" {panel} {on_close} /> },
        Some(DialogKind::Embed) => html! { <EmbedDialog key="embed" {panel} {on_close} /> },
        Some(DialogKind::LevelsRecap) => levels::render_recap(&app.host, panel.lang, on_close),
        Some(DialogKind::KeyboardShortcuts) => {
            html! { <KeysHelp key="keys" lang={panel.lang} mode={app.mode} {on_close} /> }
        }
        Some(DialogKind::Search(kind)) => {
            let on_kind = ctx
                .link()
                .callback(|kind| Msg::HostRequest(ShellRequest::ShowDialog(DialogKind::Search(kind))));
            html! { <SearchDialog key="search" {panel} {kind} {on_kind} {on_close} searches={app.searches.clone()} /> }
        }
    }
}
