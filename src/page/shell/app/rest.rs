//! The lazily loaded wasm part with everything that neither the first render nor an embedded story needs: the
//! Details view, dialogs, real clusters, scripts and all protocols. It includes the [player](super::player). Embeds
//! fetch it on demand, and the full page prefetches it while idle.

use super::{App, Msg, player};
use crate::class::{self, BodyProps};
use crate::dialogs::embed::EmbedDialog;
use crate::dialogs::find;
use crate::dialogs::gallery::Gallery;
use crate::dialogs::search::SearchDialog;
use crate::dialogs::share::Share;
use crate::host::asked::{Controls, View};
use crate::host::mode::{Mode, has_table};
use crate::host::searches::{Kind, Searches};
use crate::host::{Host, Page, Shown, Step, Tab, Wish};
use crate::inspector::{Inspector, keeps_logs};
use crate::lesson::{Lesson, Recorder};
use crate::platform::dom::{self, Timeout};
use crate::platform::parts::{self, Missing, later};
use crate::script;
use crate::setup::Setup;
use crate::shell::address::Address;
use crate::shell::files::open_files;
use crate::shell::header::TOOLS;
use crate::shell::keys::KeysHelp;
use crate::shell::nav::{Nav, Sheet, code_switch};
use crate::shell::opening::{self, OpenError, Opened};
use crate::shell::status::status;
use crate::shell::tools::{Tools, simulates};
use crate::stage::labs::Labs;
use crate::survive::{self, Survive};
use crate::timeline::Timeline;
use crate::watch::{Code, Votes};
use crate::words::{self, say};
use quorate::model::Lang;
use quorate::model::late::{Functions, Late};
use quorate::scenario::{Refusal, Scenario, from_link_with_any_state, is_live_link};
use quorate::session::{Action, Intent, LiveIntent, Session};

use std::pin::Pin;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

/// The minimum interval between URL updates. Browsers reject more frequent updates.
const KEEP_MS: f64 = 400.0;
/// The minimum interval between URL updates during playback.
const KEEP_PLAYING_MS: f64 = 2_000.0;

/// A future that resolves to the opened session or to an error.
type Opening = Pin<Box<dyn Future<Output = Result<Opened, OpenError>>>>;

/// The entry points of the lazily loaded wasm that contains the Details view, the dialogs and all protocols.
pub(super) struct Rest {
    /// Performs any user command on the session, including commands that involve scripts.
    pub(super) perform: fn(&Host, &mut Session, Intent) -> Result<(), Refusal>,
    /// Handles a message to the root component that the initially loaded code cannot handle.
    pub(super) update: fn(&mut App, Msg),
    /// Renders the page or an embedded view.
    pub(super) view: fn(&App, &Context<App>) -> Html,
    /// Renders the run status and the tools menu for the header.
    pub(super) header: fn(&App) -> (Html, Html),
    /// Renders the open dialog and the presenter's overlay.
    pub(super) over: fn(&App, &Context<App>) -> Html,
    /// Reacts to changes in the session. The flag says whether the user has just acted.
    pub(super) follow: fn(&mut App, &Context<App>, bool),
    /// Starts the full page in an element.
    pub(super) begin: fn(Element),
    /// Opens the scenario that an embed's URL names.
    pub(super) named: fn(Lang) -> Opening,
}

impl Functions for Rest {
    const TABLE: &'static Self = &Self {
        perform: script::perform,
        update,
        view,
        header,
        over,
        follow,
        begin: |root| spawn_local(begin(root)),
        named: |lang| Box::pin(named(lang)),
    };
}

static REST: Late<Rest> = Late::empty();

/// Returns the entry points of the full page's wasm, or `None` until it and its style sheets are loaded.
pub(super) fn rest() -> Option<&'static Rest> {
    REST.filled()
}

/// Downloads the wasm for the Details view, the dialogs and all protocols, unless it is already loaded.
pub(super) async fn fetch() -> Result<(), Missing> {
    parts::fill_with_styles(open).await
}

later! {
    rest: fn open() -> fn() {
        // `fetch` is part of the initial download, so it must not reference the tables directly.
        || {
            super::editing::fill();
            quorate::catalogue::fill();
            quorate::scenario::fill();
            quorate::session::fill();
            REST.fill();
        }
    }
}

/// Starts the full page with the scenario from the URL or from the previous visit.
async fn begin(root: Element) {
    let page = Page::default();
    let opened = opening::opening(from_address(&dom::fragment()), super::first_lang(page.asked())).await;
    // Playing in the sandbox never replaces a stored exercise.
    let opened = opened.unwrap_or_else(|_| Opened { stand_in: Some(offer_exercise), ..opening::sandbox() });
    super::render(root, page, opened);
}

/// Offers to retry an exercise. The address or the storage still names it, so a reload opens it once the network is back.
fn offer_exercise(host: &Host) {
    script::offer_retry(host, words::NO_EXERCISE, Box::new(|_| dom::reload()));
}

async fn named(lang: Lang) -> Result<Opened, OpenError> {
    let found = from_address(&dom::fragment()).map_err(|refusal| refusal.sentence(lang))?;
    opening::opening(Ok(found), lang).await.map_err(OpenError::Download)
}

fn update(app: &mut App, msg: Msg) {
    if needs_simulation(&msg) && app.host.read(Session::plays_recording) {
        // A dialog would cover the message.
        app.shown = None;
        return app.host.complain(words::recording::NEEDS_SIMULATION.get(app.host.lang()));
    }
    let needs_run = needs_simulation(&msg) && !matches!(msg, Msg::Wish(Wish::Show(Shown::Embed)));
    if needs_run && app.host.read(Session::is_blocked) {
        return app.host.complain(crate::state::NEEDS_RUN.get(app.host.lang()));
    }
    match msg {
        Msg::Wish(wish) => on_wish(app, wish),
        Msg::Mode(mode) => {
            app.see(mode);
            if app.writes {
                leave_goal(app);
            }
        }
        Msg::Tab(tab) => app.tab = tab,
        Msg::Go(sheet, tab) => {
            app.sheet = sheet;
            app.tab = tab.unwrap_or(app.tab);
            set_writes(app, app.writes && tab.is_none());
            app.host.refresh();
        }
        Msg::Address => on_address(app),
        Msg::Keep => {
            app.keep = None;
            // The URL may name a script that is still waiting for a download.
            if !app.host.is_fetching() {
                app.address.write(&app.host);
            }
        }
        Msg::Frame(_) | Msg::Lang(_) | Msg::Theme(_) | Msg::Key(_) | Msg::Drag(_) => {}
        Msg::Close | Msg::Veil(_) | Msg::Ahead | Msg::Fetched | Msg::ToastOver(_) => {}
    }
}

/// Whether a message asks for something that cannot be done with a recording.
fn needs_simulation(msg: &Msg) -> bool {
    if let Msg::Wish(Wish::Show(shown)) = msg {
        return simulates(*shown);
    }
    matches!(msg, Msg::Wish(Wish::Lesson(_) | Wish::Failure))
}

fn follow(app: &mut App, ctx: &Context<App>, has_acted: bool) {
    if class::follow_owner(&app.host) {
        app.searches = Searches::default();
    }
    class::follow(&app.host, app.mode == Mode::Present);
    keep(app, ctx, has_acted);
}

/// Schedules a URL update, which happens soon after an action and less often during playback.
fn keep(app: &mut App, ctx: &Context<App>, soon: bool) {
    if app.host.is_embedded() {
        return;
    }
    let (behind, playing) = app
        .host
        .read(|session| (app.address.follow(&app.host, session, app.mode), session.playback().playing));
    if behind && (soon || app.keep.is_none()) {
        let link = ctx.link().clone();
        let wait = app.address.wait(if playing { KEEP_PLAYING_MS } else { KEEP_MS });
        app.keep = Some(Timeout::new(wait, move || link.send_message(Msg::Keep)));
    }
}

/// Parses a URL fragment. Unlike the CLI, the page also accepts a starting state that violates an invariant.
fn from_address(fragment: &str) -> Result<Option<opening::Found>, Refusal> {
    quorate::survive::from_address(fragment)
        .or_else(|refusal| from_link_with_any_state(fragment).ok().filter(Option::is_some).ok_or(refusal))
}

/// Handles a change of the fragment in the address.
fn on_address(app: &mut App) {
    let fragment = dom::fragment();
    let original = opening::original();
    match from_address(&fragment) {
        Ok(Some((scenario, _))) if opening::waits(&scenario, original.as_deref()) => {
            return script::when_ready(&app.host, |_| dom::dispatch("hashchange"));
        }
        Ok(Some((scenario, at))) => {
            app.host.read(|session| app.address.leave(&app.host, session, app.mode));
            let (students, lang) = (app.host.state(), app.host.lang());
            if let Some(blank) = opening::withheld(&scenario, original.as_deref(), &students, lang) {
                app.host.act(Action::Open(Box::new(blank), None));
                app.see(app.host.read(Mode::usual));
                app.address = app.host.read(|session| Address::of(session, app.mode, None));
                return app.address.insist(&app.host);
            }
            app.host.perform(match is_live_link(&fragment) {
                true => Intent::Live(LiveIntent::Open(Box::new(scenario), at)),
                false => Intent::Act(Action::Open(Box::new(scenario), at)),
            });
            if let Some(original) = original {
                app.host.act(Action::MadeFrom(original));
            }
            opening::complaint_about_original(app.host.lang())
                .into_iter()
                .for_each(|why| app.host.complain(why));
            if let Some(task) = opening::task(&fragment) {
                app.host.act(task);
            }
            app.see(Mode::asked(&fragment).unwrap_or_else(|| app.host.read(Mode::usual)));
            app.address = app.host.read(|session| Address::of(session, app.mode, Some(fragment)));
            return;
        }
        Ok(None) => {
            if let Some(mode) = Mode::asked(&fragment) {
                app.see(mode);
            }
        }
        Err(refusal) => {
            let lang = app.host.lang();
            app.host.complain(say(words::NOT_OPENED, lang, &[("why", &refusal.sentence(lang))]));
            // The scenario that is open already has an entry in the history; this one would only add a
            // useless step back.
            return dom::go_back();
        }
    }
    // The open scenario stays, so its address is restored.
    app.address.insist(&app.host);
}

/// Shows a dialog, or a panel that is opened like one.
#[expect(clippy::wildcard_enum_match_arm, reason = "a new dialog needs nothing here")]
fn show(app: &mut App, shown: Shown) {
    match shown {
        Shown::Survive => {
            survive::begin(&app.host);
            on_wish(app, Wish::Watch);
        }
        Shown::Lesson => {
            app.shown = None;
            let is_seen = app.writes && app.mode == Mode::Workbench && app.sheet != Sheet::Stage;
            write(app, !is_seen);
        }
        dialog => {
            app.shown = Some(dialog);
            app.host.suspend(true);
        }
    }
}

/// Opens or closes the lesson editor.
fn write(app: &mut App, begins: bool) {
    app.led = None;
    // A lesson needs a finite run, so convert a live run first.
    if begins && app.host.read(Session::is_live) {
        app.host.suspend(true);
        let (played, at) = app.host.read(|session| (Scenario::clone(session.scenario()), session.wanted()));
        app.host.act(Action::Open(Box::new(Scenario { id: String::new(), ..played }), Some(at)));
        app.host.notify(words::NO_LONGER_LIVE.get(app.host.lang()));
    }
    set_writes(app, begins);
    if begins {
        if app.mode != Mode::Workbench {
            app.see(Mode::Workbench);
        }
        leave_goal(app);
    }
    app.sheet = if begins { Sheet::Lesson } else { Sheet::Stage };
    dom::focus_soon(if begins { "lesson" } else { TOOLS }.to_owned());
    app.host.repaint();
}

fn set_writes(app: &mut App, writes: bool) {
    if app.writes != writes {
        app.writes = writes;
        app.host.act(Action::Write(writes));
    }
}

/// Leaves the active goal, so that edits change the lesson instead of counting as an attempt at the goal.
fn leave_goal(app: &App) {
    if app.host.read(|session| session.goal().is_some()) {
        app.host.act(Action::LeaveGoal);
    }
}

fn on_wish(app: &mut App, wish: Wish) {
    match wish {
        Wish::Show(shown) => show(app, shown),
        Wish::Reveal(tab) => {
            app.tab = tab;
            app.sheet = Sheet::Inspector;
            set_writes(app, false);
        }
        Wish::Stage => {
            app.host.suspend(false);
            (app.shown, app.sheet) = (None, Sheet::Stage);
            set_writes(app, false);
            app.see(Mode::Workbench);
        }
        Wish::Watch => {
            app.host.suspend(false);
            app.shown = None;
            set_writes(app, false);
            app.see(Mode::Watch);
        }
        Wish::Lesson(step) => {
            write(app, true);
            app.led = step.map(|step| (step, app.host.gesture()));
        }
        Wish::Failure => {
            app.host.suspend(true);
            find::start_and_open(&app.host, &app.searches);
            app.shown = Some(Shown::Search(Kind::Find));
        }
        Wish::Open(files) => open_files(&app.host, &files),
        Wish::History(file) => {
            app.searches.check(&file, None, None, None);
            app.shown = Some(Shown::Search(Kind::Check));
        }
        Wish::Change | Wish::Frame | Wish::Toast(_) | Wish::Complaint(..) => {}
    }
}

fn header(app: &App) -> (Html, Html) {
    let (host, calls) = (&app.host, &app.calls);
    let ((undo, redo), is_edited) = host.read(|session| (session.can_undo_redo(), session.is_edited()));
    let tools = html! {
        <Tools
            has_book={crate::controls::book::address(host.lang()).is_some()}
            host={host.clone()}
            lang={host.lang()}
            theme={host.theme()}
            is_simulated={!host.read(Session::plays_recording)}
            can_go_back={[undo, redo, is_edited]}
            on_mode={&calls.mode}
            on_lang={&calls.lang}
            on_theme={&calls.theme}
        />
    };
    // There is no verdict while the starting state is being edited.
    let status = (!host.read(Session::is_setting_state)).then(|| status(&app.panel(), &app.searches));
    (status.unwrap_or_default(), tools)
}

fn view(app: &App, ctx: &Context<App>) -> Html {
    let has_details = app.mode == Mode::Workbench && !app.asked.embed;
    if app.host.read(if has_details { Session::is_blocked } else { Session::is_setting_state }) {
        let top = if app.asked.embed { player::around(app) } else { app.header() };
        return app.view_page(ctx, top, html! { <crate::state::StateEditor ..app.panel() /> }, None);
    }
    let table = app.host.read(has_table).then(|| html! { <Survive ..app.panel() /> });
    let side = table.or_else(|| script::view(app.panel()).filter(|_| app.mode == Mode::Watch));
    if !app.asked.embed && app.mode == Mode::Workbench {
        return view_bench(app, ctx, app.header());
    } else if !app.asked.embed {
        return app.view_told(ctx, None, side);
    }
    let top = player::around(app);
    match (app.asked.view, app.mode) {
        (Some(view), _) => view_part(app, ctx, view, top),
        (None, Mode::Workbench) => view_bench(app, ctx, top),
        (None, Mode::Watch | Mode::Present) => app.view_told(ctx, Some(top), side),
    }
}

/// Renders the Details view: the diagram and the panels around it.
fn view_bench(app: &App, ctx: &Context<App>, top: Html) -> Html {
    let panel = app.panel();
    let lang = panel.lang;
    let has_logs = app.host.read(keeps_logs);
    let is_recording = app.host.read(Session::plays_recording);
    // Show the logs in only one place. A phone shows either the inspector or the diagram.
    let has_logs_beside = app.tab == Tab::Logs && !app.writes && dom::media("(min-width: 761px)");
    let votes = html! { <Votes ..panel.clone() /> };
    let code = script::view(panel.clone())
        .map(|code| html! { <>{ code_switch(app.sheet, &app.calls.go, lang) }{ code }</> });
    let events = app.host.read(|session| session.run().trace().events().to_string());
    // Moves the focus without changing the fragment, as that describes the open scenario.
    let skip = Callback::from(|event: MouseEvent| {
        event.prevent_default();
        dom::focus_soon("timeline".to_owned());
    });
    html! {
        <div class={classes!("page", app.sheet.class(), is_recording.then_some("recorded"))} data-trace={app.trace()} data-events={events}>
            <a class="skip" href="#timeline" onclick={skip}>{ words::SKIP.get(lang) }</a>
            { top }
            <main class="page-main">
                <>{ code }</>
                <section class="panel page-setup" aria-label={words::SETUP.get(lang)} tabindex="-1">
                    <Setup panel={panel.clone()} {votes} />
                </section>
                <section class="page-stage" aria-label={words::STAGE.get(lang)}><Labs panel={panel.clone()} {has_logs_beside} /></section>
                { beside(app) }
                <section class="page-time" id="timeline" tabindex="-1" aria-label={words::TIMELINE.get(lang)}>
                    <Timeline ..panel.clone() />
                </section>
            </main>
            <Nav {lang} sheet={app.sheet} tab={app.tab} {has_logs} {is_recording} on_go={&app.calls.go} />
            { app.view_over(ctx) }
        </div>
    }
}

/// Renders the panel next to the diagram, which is the inspector or the lesson editor. The inspector is shown while
/// a solution is being recorded.
fn beside(app: &App) -> Html {
    let panel = app.panel();
    let lang = panel.lang;
    let records = app.host.read(|session| session.recording().is_some());
    let writes = app.writes && !app.host.read(Session::plays_recording);
    let inspector = (!writes || records).then(|| {
        html! {
            <section key="inspector" class="panel page-inspect" aria-label={words::INSPECTOR.get(lang)}>
                { crate::changes::panel(&panel) }
                <Inspector host={app.host.clone()} version={app.version} {lang} tab={app.tab} on_tab={&app.calls.tab} />
            </section>
        }
    });
    // The editor stays mounted while hidden, as it knows which step is open.
    let lesson = writes.then(|| {
        html! {
            <section key="lesson" class="panel page-inspect" aria-label={words::lesson::LESSON.get(lang)} hidden={records}>
                <Lesson
                    panel={panel.clone()}
                    on_mode={&app.calls.mode}
                    led={app.led}
                />
            </section>
        }
    });
    if records {
        return html! { <><div key="side" class="side"><Recorder ..panel />{ for inspector }</div>{ for lesson }</> };
    }
    html! { <>{ for inspector }{ for lesson }</> }
}

/// Renders a single part of the Details view for an embed.
fn view_part(app: &App, ctx: &Context<App>, view: View, top: Html) -> Html {
    let panel = app.panel();
    let controls = app.asked.controls;
    let fixed = app.host.read(|session| !session.may_change()).then_some("fixed");
    let stage = view != View::Lanes;
    // The playback controls are part of the timeline. The style sheet hides the unwanted elements.
    let time = matches!(view, View::Split | View::Lanes) || controls != Controls::None;
    let class = classes!(
        "page",
        "embed",
        format!("view-{}", view.staged().map_or(view, |_| View::Stage).name()),
        format!("controls-{}", controls.name()),
        fixed
    );
    html! {
        <main {class} data-trace={app.trace()}>
            { top }
            <section class={classes!("page-stage", (!stage).then_some("away"))} aria-label={words::STAGE.get(panel.lang)}>
                if stage { <Labs panel={panel.clone()} /> }
            </section>
            <section class={classes!("page-time", (!time).then_some("away"))} aria-label={words::TIMELINE.get(panel.lang)}>
                if time { <Timeline ..panel.clone() /> }
            </section>
            { app.view_over(ctx) }
        </main>
    }
}

fn over(app: &App, ctx: &Context<App>) -> Html {
    html! {
        <>
            <Code panel={app.panel()} veil={app.veil} on_veil={&app.calls.veil} />
            <div class="dialogs">{ dialog(app, ctx) }</div>
        </>
    }
}

fn dialog(app: &App, ctx: &Context<App>) -> Html {
    let on_close = ctx.link().callback(|()| Msg::Close);
    let panel = app.panel();
    match app.shown {
        None | Some(Shown::Lesson | Shown::Survive) => html! { <span /> },
        Some(Shown::Gallery) => html! { <Gallery key="gallery" {panel} {on_close} /> },
        Some(Shown::Class(step)) => class::dialog(step, BodyProps { panel, on_close }),
        // For a student, sharing means submitting their work.
        Some(Shown::Share) if app.host.read(class::is_signed) => {
            class::dialog(Step::HandIn, BodyProps { panel, on_close })
        }
        Some(Shown::Share) => html! { <Share key="share" {panel} {on_close} /> },
        Some(Shown::Embed) => html! { <EmbedDialog key="embed" {panel} {on_close} /> },
        Some(Shown::Keys) => html! { <KeysHelp key="keys" lang={panel.lang} mode={app.mode} {on_close} /> },
        Some(Shown::Search(kind)) => {
            let on_kind = ctx.link().callback(|kind| Msg::Wish(Wish::Show(Shown::Search(kind))));
            html! { <SearchDialog key="search" {panel} {kind} {on_kind} {on_close} searches={app.searches.clone()} /> }
        }
    }
}
