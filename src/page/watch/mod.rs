//! The stage, on which the sandbox, stories, goals and presentations are shown: the diagram, the time bar, one column
//! with the status and the controls, and the timeline with the playback controls. The Details view adds panels to it.

mod caption;
mod goal;
mod opponent;
mod presenter_overlay;
mod previous_answer;
mod time_bar;
mod votes;

use crate::host::mode::PageMode;
use crate::host::url_options::EmbedControls;
use crate::host::{ByAddress, GoalProps, Host, PanelProps};
use crate::platform::dom;
use crate::sandbox;
use crate::stage::ClusterDiagram;
use crate::timeline::{TimeAxis, Timeline};
use crate::words;
pub(crate) use caption::{is_lesson_over, render_story_status, submit_answer};
pub(crate) use goal::{describe_editable_fields, render_goal_card};
pub(crate) use presenter_overlay::PresenterOverlayView;
use quorate::catalogue::PROTOCOLS;
use quorate::model::Lang;
use quorate::session::Session;
use std::rc::Rc;
pub(crate) use time_bar::TimeBarView;
pub(crate) use votes::{VotesPanel, count_votes, render_weight_input};
use yew::prelude::*;

/// The parts of the stage whose code is loaded later.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct StagePanels {
    pub(crate) time_bar: Option<Html>,
    /// The panel beside the diagram: the code, the inspector or the lesson editor.
    pub(crate) side: Option<Html>,
    /// What ends the column: the setup, a real cluster's table, or what a presented leader knows.
    pub(crate) column: Option<Html>,
    /// What takes the place of the menus above the diagram.
    pub(crate) menus: Option<Html>,
    /// The diagrams of the Details view, which can show two runs.
    pub(crate) diagrams: Option<Html>,
    /// Renders the timeline's tools and lanes.
    pub(crate) timeline: Option<Callback<TimeAxis, [Html; 2]>>,
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct StageProps {
    /// The props of the parts that follow the playhead.
    pub(crate) panel: PanelProps,
    /// The props of the column. During playback, they change only with its contents.
    pub(crate) column: PanelProps,
    pub(crate) mode: PageMode,
    pub(crate) on_mode: Callback<PageMode>,
    pub(crate) panels: StagePanels,
}

/// An overlay with which a presenter covers the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub(crate) enum PresenterOverlay {
    /// No overlay.
    #[default]
    None,
    /// A black screen, so that the audience looks at the speaker.
    BlackScreen,
    /// A QR code that links to the current run.
    QrCode,
}

/// Whether the first story of the gallery is waiting to be played.
fn is_inviting(session: &Session) -> bool {
    let first = PROTOCOLS.first().and_then(|entry| entry.scenarios.first());
    first.is_some_and(|(id, _)| *id == session.scenario().id)
        && !session.is_edited()
        && !session.playback().playing
        && session.frame().at == session.scenario().start
        && session.narration_step_index() == 0
        && session.goal().is_none()
}

fn is_handout(session: &Session) -> bool {
    session.opened().handout.is_some()
}

#[component]
pub(crate) fn Stage(StageProps { panel, column, mode, on_mode, panels }: &StageProps) -> Html {
    let (host, lang, mode) = (&panel.host, panel.lang, *mode);
    let embed = host.is_embedded().then(|| host.page().url_options());
    let (is_live, has_goal, has_controls, has_votes, shows_votes) = host.read(|session| {
        let has_votes = votes::is_available(host, session);
        let shows_votes = has_votes && votes::is_needed(host, session);
        (session.is_live(), session.goal().is_some(), host.shows_controls(session), has_votes, shows_votes)
    });
    // In Present mode, a comparison would interrupt the answer to a question. Details shows it above the inspector.
    let has_answer = mode != PageMode::Details
        && host.read(|session| {
            session.what_changed().is_some() && !(session.is_presented() && session.are_actions_live())
        });
    let main = use_scroll_reset(host, has_answer);
    let is_presented = mode == PageMode::Present || embed.is_some_and(|own| own.is_slide);
    let playback = embed.is_none_or(|own| own.controls != EmbedControls::None && !own.is_slide);
    let may_reveal = host.read(|session| session.may_change() && !session.is_asked());
    // An embed has no Tools menu. It loads the editor only if its scenario has a starting state.
    let has_state = |session: &Session| {
        session.opened().has_starting_state() && session.scenario().entry.starting_state_kind.is_some()
    };
    let diagrams = panels.diagrams.clone().unwrap_or_else(|| {
        let menus = Some(panels.menus.clone().or_else(|| sandbox::render_cluster_pickers(host, lang)).unwrap_or_default());
        html! { <ClusterDiagram key={mode.name()} host={host.clone()} version={panel.version} {lang} told=true {has_votes} {is_presented} {menus} /> }
    });
    let class = classes!(
        "watch-main",
        host.read(sandbox::is_sandbox_open).then_some("live"),
        host.read(Session::is_on_linked_point).then_some("on-point"),
        has_controls.then_some("has-controls"),
        host.read(|session| session.selection().fault().map(|_| "moves-fault")),
        panels.side.is_some().then_some("has-side"),
        (mode == PageMode::Watch && embed.is_none() && host.read(is_inviting)).then_some("fresh"),
    );
    html! {
        <main {class} ref={main}>
            <section class="page-stage" aria-label={words::STAGE.get(lang)}>{ diagrams }</section>
            if host.has_time_bar() { <div class="time-bar">{ panels.time_bar.clone() }</div> }
            <div class="column">
                if is_live { <sandbox::LiveStatusPanel ..column.clone() /> } else { { host.render_lazily(|lazy| (lazy.render_story_status)(column, mode)) } }
                if embed.is_some() && playback && is_live && host.read(has_state) { { sandbox::render_state_button(host, lang) } }
                if shows_votes { <VotesPanel panel={panel.clone()} column={column.clone()} /> }
                if may_reveal && !has_controls { { render_reveal_button(host, lang) } }
                if has_goal { { host.render_lazily(|lazy| (lazy.render_goal)(GoalProps { panel: column.clone(), on_mode: on_mode.clone() })) } }
                if has_answer { { host.render_lazily(|lazy| (lazy.render_changes_table)(column)) } }
                { panels.column.clone() }
            </div>
            // Tab selects the faults that it passes, which would change the inspector's tab on the way to it.
            if let Some(side) = panels.side.clone() { <div class="side">{ side }</div> }
            <Timeline panel={panel.clone()} playback={playback.then(|| column.clone())} details={panels.timeline.clone()} />
        </main>
    }
}

/// Renders the button that reveals a story's controls.
fn render_reveal_button(host: &Host, lang: Lang) -> Html {
    let onclick = host.callback(|host, _| {
        // This button is about to be removed, so the focus must move.
        dom::focus("#go-on");
        host.disclosure().controls.set(true);
        host.refresh();
    });
    html! { <button class="text-button reveal" type="button" {onclick}>{ words::CHANGE_THIS_RUN.get(lang) }</button> }
}

/// Returns a reference for the stage, and scrolls the stage to the top whenever a new caption appears. It does not
/// scroll after an edit, so that the control stays under the user's finger.
#[hook]
fn use_scroll_reset(host: &Host, is_edited: bool) -> NodeRef {
    let main = use_node_ref();
    let step = host.read(|session| {
        let step = host.is_narrated().then(|| (session.narration_step_index(), session.goal()));
        (ByAddress(Rc::clone(session.opened())), step)
    });
    let scrolled = main.clone();
    use_effect_with(step, move |_| {
        if let Some(main) = scrolled.cast::<web_sys::Element>().filter(|_| !is_edited) {
            main.set_scroll_top(0);
        }
    });
    main
}
