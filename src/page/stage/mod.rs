//! The interactive diagram of the cluster at the playhead, with a caption that says what is happening.

mod byzantine_menu;
mod caption;
pub(crate) mod caption_links;
mod diagram_state;
pub(crate) mod menu_actions;
mod pointer;
pub(crate) mod popover;
pub(crate) mod progress;
pub(crate) mod request_chart;
pub(crate) mod run_diagrams;
pub(crate) mod sequence;
pub(crate) mod sites;
mod svg_elements;
pub(crate) mod views;

use crate::canvas::surface::{ElementSize, use_size};
use crate::canvas::words;
use crate::controls::GestureIdTracker;

use crate::host::{ContextMenuAnchor, Host, SequenceProps, TopologyGesture};
use crate::platform::dom;
use diagram_state::DiagramState;
pub(crate) use diagram_state::{counted_nodes, uses_weights};
use pointer::PointerListeners;
use quorate::draw::{DiagramInput, Drawing, InteractiveItem, StillSequence, TapTarget};
use quorate::model::{Lang, NodeId, NodeSet};
use quorate::scenario::{LocalizedText, Parameter, Scenario, View};
use quorate::session::{Command, Edit, Playback, Selection, Session, Side};
use quorate::tell::ExplanationTopic;
use std::cell::{Cell, RefCell};
use std::rc::{Rc, Weak};
use svg_elements::{InteractiveShapes, UserAction, render_layers};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct ClusterDiagramProps {
    pub(crate) host: Host,
    pub(crate) version: u32,
    pub(crate) lang: Lang,
    /// Which of the two compared runs to show.
    #[prop_or_default]
    pub(crate) side: Side,
    /// Whether the diagram is in the narrated view, where it has no caption or play button of its own.
    #[prop_or_default]
    pub(crate) told: bool,
    /// Whether the votes bar is shown next to the diagram, which then needs no weight buttons.
    #[prop_or_default]
    pub(crate) has_votes: bool,
    /// Whether the diagram is shown to an audience, in Present mode or on a slide.
    #[prop_or_default]
    pub(crate) is_presented: bool,
    /// Whether the inspector next to the diagram shows the logs.
    #[prop_or_default]
    pub(crate) has_logs_beside: bool,
    /// Whether the diagram belongs to a figure and therefore has no controls of its own.
    #[prop_or_default]
    pub(crate) is_figure: bool,
    /// Whether the figure illustrates the overlap of two quorums.
    #[prop_or_default]
    pub(crate) shows_overlap: bool,
    /// The menus that begin the bar with the view switcher, which is then above the diagram.
    #[prop_or_default]
    pub(crate) menus: Option<Html>,
    /// The tap state and handler, if the figure is interactive.
    #[prop_or_default]
    pub(crate) tapping: Option<FigureInteraction>,
}

/// The state and tap handler of an interactive Quorums figure.
#[derive(Clone, PartialEq)]
pub(crate) struct FigureInteraction {
    /// The nodes that were taken down or brought back.
    pub(crate) toggled_nodes: NodeSet,
    /// The nodes whose membership the reader has toggled in each of two candidate quorums, or `None` if taps take
    /// nodes down instead.
    pub(crate) picked_groups: Option<[NodeSet; 2]>,
    pub(crate) hint: String,
    pub(crate) on_tap: Callback<TapTarget>,
}

/// The nodes that voted in the round selected in the Sequence view, and that round's colour index. The votes bar
/// highlights them.
#[derive(Default)]
pub(crate) struct SelectedRoundVoters(pub(crate) Cell<Option<(NodeSet, u8)>>);

/// The index of the first trace record of the round that the Sequence view should select.
#[derive(Default)]
pub(crate) struct RoundToSelect(pub(crate) Cell<Option<usize>>);

/// The height that an embedded Sequence view needs to show its whole diagram, in px.
#[derive(Default)]
pub(crate) struct SequenceViewHeight(pub(crate) Cell<i32>);

/// The still diagram that the Sequence view of a figure or an embed shows, once its run is computed.
#[derive(Default)]
pub(crate) struct CurrentStill(pub(crate) RefCell<Option<Rc<Still>>>);

/// The diagram of each of the two runs, as it is on the screen.
#[derive(Default)]
struct ShownDiagrams([RefCell<Weak<RefCell<DiagramState>>>; 2]);

/// Returns what the diagram of a run on the screen is drawn from, or `None` if it has none.
pub(crate) fn shown_diagram<'a>(host: &Host, session: &'a Session, side: Side) -> Option<DiagramInput<'a>> {
    let state = host.shared_state::<ShownDiagrams>().0[side as usize].borrow().upgrade()?;
    Some(state.borrow().draw_inputs(session))
}

/// A still sequence diagram in the page.
pub(crate) struct Still {
    pub(crate) sequence: StillSequence,
    /// The scenario whose run is drawn.
    pub(crate) scenario: Rc<Scenario>,
    /// The sentence that replaces the caption while the diagram is complete. A figure has its own.
    pub(crate) closing_sentence: Option<LocalizedText>,
}

impl CurrentStill {
    /// Returns the still diagram, if it is of the session's current run.
    pub(crate) fn get(host: &Host, session: &Session) -> Option<Rc<Still>> {
        let still = host.shared_state::<Self>().0.borrow().clone();
        still.filter(|still| {
            Rc::ptr_eq(&still.scenario, session.scenario()) && session.lab(Side::Second).is_none()
        })
    }
}

#[derive(Clone, Debug, PartialEq)]
struct OpenMenu {
    target: TapTarget,
    /// The element to which the focus returns, if the menu was opened by keyboard.
    return_focus_to: Option<web_sys::SvgElement>,
}

/// The state shared by the diagram's event handlers.
#[derive(Clone)]
struct DiagramHandlers {
    host: Host,
    state: Rc<RefCell<DiagramState>>,
    menu_setter: UseStateSetter<Option<OpenMenu>>,
    gestures: Rc<GestureIdTracker>,
}

impl DiagramHandlers {
    fn handle_action(&self, action: UserAction) {
        let on_tap = self.state.borrow().figure_interaction.as_ref().map(|tapping| tapping.on_tap.clone());
        if let Some(on_tap) = on_tap {
            if let UserAction::Tap(target, _) = action {
                on_tap.emit(target);
            }
            return;
        }
        let (host, side) = (&self.host, self.state.borrow().side);
        host.perform(Playback::Look(side));
        match action {
            UserAction::StepWeight(node, more) | UserAction::Tap(TapTarget::Votes(node, more), _) => {
                self.step_weight(node, more)
            }
            UserAction::Tap(TapTarget::Wall, return_focus_to) => {
                // The partition's element is about to be removed, so move the focus away from it.
                return_focus_to.iter().for_each(|wall| svg_elements::focus_sibling(wall, false));
                host.apply_topology_gesture(TopologyGesture::Heal);
            }
            UserAction::Tap(TapTarget::Node(node), _) if self.state.borrow().view == View::Quorums => {
                let down = &mut self.state.borrow_mut().down_nodes;
                let only = quorate::model::NodeSet::only(node);
                *down = if down.contains(node) { down.minus(only) } else { down.or(only) };
            }
            UserAction::Tap(TapTarget::Site(site), _) if self.state.borrow().view == View::Quorums => {
                let nodes = host.read(|session| session.scenario().sites.get(site).map(|site| site.nodes));
                let (nodes, down) = (nodes.unwrap_or_default(), &mut self.state.borrow_mut().down_nodes);
                *down = if nodes.minus(*down).is_empty() { down.minus(nodes) } else { down.or(nodes) };
            }
            UserAction::Tap(about, return_focus_to) => {
                self.open_menu(OpenMenu { target: about, return_focus_to })
            }
        }
        host.refresh();
    }

    fn step_weight(&self, node: NodeId, more: bool) {
        let has_weights = self.host.read(|session| uses_weights(session.focused()));
        // A real cluster's votes are edited next to its fault-tolerance table.
        let has_table =
            self.state.borrow().is_narrated && self.host.read(|session| session.scenario().cluster.is_some());
        if has_weights && !has_table {
            let edit = Edit::Adjust(Parameter::Weight(node), if more { 1 } else { -1 });
            self.host.perform(Command::edit(edit, Some(self.gestures.current_id())));
        }
    }

    /// Opens a menu and pauses playback. A node's menu in the Details view does not pause, so that the user can
    /// watch the node.
    fn open_menu(&self, open: OpenMenu) {
        let (host, told) = (&self.host, self.state.borrow().is_narrated);
        if told || !matches!(open.target, TapTarget::Node(_)) {
            if host.read(Session::is_live) {
                host.set_live_suspended(true)
            } else {
                host.perform(Playback::Pause)
            }
        }
        let (selection, topic) = match open.target {
            TapTarget::Node(node) => (Selection::Node(node), Some(ExplanationTopic::Node(node))),
            TapTarget::Message(name) => (Selection::Message(name), Some(ExplanationTopic::Message(name))),
            TapTarget::Client(_)
            | TapTarget::Link(..)
            | TapTarget::Wall
            | TapTarget::Votes(..)
            | TapTarget::Step(_)
            | TapTarget::Site(_)
            | TapTarget::Trunk(..)
            | TapTarget::Reply(_)
            | TapTarget::Round(_)
            | TapTarget::GroupCheckbox(..) => (Selection::Nothing, None),
        };
        host.perform(Playback::Select(selection));
        match topic {
            Some(topic) => host.perform(Command::Explain(topic)),
            None => host.load_editing_code(),
        }
        if told && open.return_focus_to.is_none() {
            // Frees the arrow keys for the story.
            dom::blur_active_element();
        }
        self.menu_setter.set(Some(open));
    }
}

#[component]
pub(crate) fn ClusterDiagram(props: &ClusterDiagramProps) -> Html {
    let ClusterDiagramProps { host, lang, side, told, .. } = props;
    let (lang, side, told) = (*lang, *side, *told);
    let live = use_mut_ref(|| DiagramState::new(props));
    let field = use_node_ref();
    let ElementSize { width, height, font_scale } = use_size(&field);
    let open = use_state_eq(|| None::<OpenMenu>);
    // The node under the pointer, or with the focus.
    let pointed = use_state_eq(|| None::<NodeId>);
    let point =
        use_callback(pointed.setter(), |target: Option<web_sys::Element>, pointed| {
            pointed.set(target.and_then(|own| {
                NodeId::parse(&own.closest("[data-node]").ok()??.get_attribute("data-node")?)
            }));
        });
    use_painting(props, &live, (width, height));
    let gestures = use_memo((), |()| GestureIdTracker::new(host));
    let handlers =
        DiagramHandlers { host: host.clone(), state: live.clone(), menu_setter: open.setter(), gestures };
    // Keep the callback stable so that unchanged children are not rendered again.
    let on_deed = {
        let handlers = handlers.clone();
        use_callback((), move |action, ()| handlers.handle_action(action))
    };
    let pointer = use_memo((), |()| PointerListeners::new(handlers, field.clone()));

    let (chosen, area, is_fresh, is_playing, reply) = host.read(|session| {
        let mut live = live.borrow_mut();
        (live.has_votes_bar, live.inspector_shows_logs) = (props.has_votes, props.has_logs_beside);
        live.figure_interaction.clone_from(&props.tapping);
        live.prepare_render(host, session, (width, height), font_scale, lang);
        let chosen = selected_target(&live, session);
        // The menu closes when something else is selected, or when playback continues without its subject.
        let is_playing = session.playback().playing;
        let stays = |about: &TapTarget| match matches!(about, TapTarget::Node(_) | TapTarget::Message(_)) {
            true => chosen == Some(*about),
            false => chosen.is_none() && !is_playing,
        };
        let area = open
            .as_ref()
            .map(|open| open.target)
            .filter(stays)
            .and_then(|about| live.bounding_box(session, about));
        let is_fresh = live.caption.is_unplayed(session, side) && !is_playing && !session.is_live();
        (chosen, area, is_fresh, is_playing, session.reply(side, lang).unwrap_or_default())
    });
    if open.is_some() && area.is_none() {
        open.set(None);
    }
    use_resume_on_close(host, open.is_some());
    let menu = area.and_then(|area| context_menu(props, &live, &open, area, (width, height), &on_deed));
    let is_annotated = host.read(|session| live.borrow().is_annotated(session));
    // The sandbox has a line for its round. Elsewhere, the round takes the place of a hint, unless a story is playing.
    let has_round_line =
        told && host.read(|session| session.is_live() && session.interrupted_lesson().is_none());
    let round = live
        .borrow()
        .round
        .clone()
        .filter(|round| !round.title.is_empty())
        .map(|round| html! { <><b>{ &round.title }</b>{ &round.progress }</> });
    // The winner may start its next round in the same event, but that is not what the replay is waiting at.
    let vote = host
        .read(Session::is_at_deciding_vote)
        .then(|| html! { <b>{ crate::words::DECIDING_VOTE.get(lang) }</b> });
    let round = vote.or(round);
    // A reader who has just asked for the controls needs the hint.
    let needs_hint =
        told && !host.is_embedded() && host.disclosure().controls.get() && !host.read(Session::is_edited);
    let bar = views::render_view_bar(
        host,
        &live,
        lang,
        round
            .clone()
            .filter(|_| !(has_round_line || needs_hint || is_annotated || is_fresh || told && is_playing)),
    );
    let sequence = sequence_view(props, &live, (width, height));
    let live = live.borrow();
    let drawing = live.diagram.drawing();
    let selected = if let Some(TapTarget::Node(node)) = chosen { Some(node) } else { None };
    let links: String = host.read(|session| {
        let nodes = selected.into_iter().chain(*pointed);
        nodes.map(|node| live.diagram.undrawn_links(&live.draw_inputs(session), node)).collect()
    });
    let is_inert = props.is_figure && props.tapping.is_none();
    let (things, spoken) = targets_and_descriptions(props, drawing, is_inert);
    let label = props.tapping.as_ref().map_or(words::NODES.get(lang), |tapping| &tapping.hint).to_owned();
    let zoom = drawing.zoom.max(0.01);
    let view_box = format!("0 0 {:.2} {:.2}", width / zoom, height / zoom);
    let is_scene = live.view == View::Scene;
    let class = classes!(
        "pic-field",
        live.has_shown_partition.then_some("parting"),
        is_scene.then_some("swiped"),
        (!is_annotated).then_some("moving")
    );
    html! {
        <div class={classes!("pic-stage", told.then_some("told"))}>
            if props.menus.is_some() { <div class="pic-bar">{ props.menus.clone() }{ bar.clone() }</div> }
            <div class="pic-room">
                <div
                    {class}
                    ref={field}
                    inert={is_inert || sequence.is_some()}
                    onpointerdown={pointer.on_down.clone()}
                    onpointermove={pointer.on_move.clone()}
                    onpointerup={pointer.on_up.clone()}
                    onpointercancel={pointer.on_leave.clone()}
                    onpointerleave={pointer.on_leave.clone()}
                    onpointerover={point.reform(|event: PointerEvent| event.target_dyn_into())}
                    onpointerout={point.reform(|_| None)}
                    onfocusin={point.reform(|event: FocusEvent| event.target_dyn_into())}
                    onfocusout={point.reform(|_| None)}
                    onclick={pointer.on_click.clone()}
                    oncontextmenu={pointer.on_click.clone()}
                >
                    <svg class="pic-under" viewBox={view_box.clone()} aria-hidden="true">
                        <g>{ render_layers(&drawing.under) }</g>
                        <path class="pic-links" d={links} />
                    </svg>
                    <canvas class="pic-flights" ref={live.canvas.clone()} aria-hidden="true"></canvas>
                    <svg class="pic-nodes" viewBox={view_box} role="group" aria-label={label}>
                        <InteractiveShapes {things} {chosen} can_choose={!props.is_figure} {on_deed} />
                        <g aria-hidden="true">{ render_layers(&drawing.over) }</g>
                    </svg>
                    <svg class="pic-guides" aria-hidden="true"><path ref={pointer.guide_line.clone()} /></svg>
                    <span class="pic-probe" ref={live.colour_probe.clone()} aria-hidden="true"></span>
                </div>
                <div>{ for sequence }</div>
                { spoken }
                if is_fresh && side == Side::First && !told && is_scene && host.is_embedded() { { play_button(host, lang) } }
                <div class="pic-over">{ for menu }</div>
            </div>
            if has_round_line && is_scene { <p class="pic-round">{ round }</p> }
            if props.menus.is_none() {
                <div class="pic-bar" hidden={props.is_figure}>
                    if !told { <p class="pic-reply" role="status">{ host.apply_names(&reply) }</p> }
                    { bar }
                </div>
            }
            if !told { { host.read(|session| live.caption.view(host, session, side, is_fresh, lang, closing_sentence(host, session, &live, lang))) } }
        </div>
    }
}

/// Paints the canvas in every animation frame, and repaints it when the size, language or theme changes.
#[hook]
fn use_painting(props: &ClusterDiagramProps, state: &Rc<RefCell<DiagramState>>, size: (f64, f64)) {
    let (host, lang) = (&props.host, props.lang);
    let rerender = use_force_update();
    {
        // Painted once per animation frame, outside Yew.
        let (state, side) = (state.clone(), props.side);
        use_effect_with(host.clone(), move |host| {
            host.shared_state::<ShownDiagrams>().0[side as usize].replace(Rc::downgrade(&state));
            let painter = {
                let host = host.clone();
                move |session: &Session| {
                    let is_due = state.borrow_mut().paint(&host, session);
                    if is_due {
                        rerender.force_update();
                    }
                }
            };
            let guards = (host.on_paint(Rc::new(painter)), caption_links::highlight_on_hover());
            move || drop(guards)
        });
    }
    {
        let (state, host, colours) = (state.clone(), host.clone(), host.theme_version());
        use_effect_with((size, lang, colours, (props.has_votes, props.has_logs_beside)), move |_| {
            state.borrow_mut().reload_appearance();
            host.repaint();
        });
    }
}

/// Resumes a live run when its menu closes, however it is closed.
#[hook]
fn use_resume_on_close(host: &Host, is_open: bool) {
    let host = host.clone();
    use_effect_with(is_open, move |&is_open| {
        move || {
            if is_open {
                host.set_live_suspended(false);
            }
        }
    });
}

/// Returns the selected node or message, if the current view can highlight it.
fn selected_target(state: &DiagramState, session: &Session) -> Option<TapTarget> {
    match state.selection(session) {
        Selection::Node(node) if state.view == View::Scene => Some(TapTarget::Node(node)),
        Selection::Message(name) => Some(TapTarget::Message(name)),
        Selection::Nothing
        | Selection::Node(_)
        | Selection::Fault(_)
        | Selection::Violation(_)
        | Selection::Stuck(_) => None,
    }
}

/// Renders the open menu next to its subject, which occupies `target_bounds` in a diagram of the given `diagram_size`.
fn context_menu(
    props: &ClusterDiagramProps,
    state: &RefCell<DiagramState>,
    open: &UseStateHandle<Option<OpenMenu>>,
    target_bounds: [f64; 4],
    diagram_size: (f64, f64),
    on_deed: &Callback<UserAction>,
) -> Option<Html> {
    let (host, run_side, is_narrated) = (&props.host, props.side, props.told);
    let OpenMenu { target, return_focus_to } = open.as_ref()?;
    let on_close = {
        let (open, host) = (open.clone(), host.clone());
        Callback::from(move |()| {
            if is_narrated {
                host.perform(Playback::Select(Selection::Nothing));
            }
            if let Some(return_focus_to) = open.as_ref().and_then(|open| open.return_focus_to.as_ref()) {
                let _ = return_focus_to.focus();
            }
            open.set(None);
        })
    };
    let return_focus_to = return_focus_to.clone();
    let anchor = ContextMenuAnchor {
        target: *target,
        run_side,
        target_bounds,
        diagram_size,
        node_bounds: host.read(|session| {
            let nodes = session.frame().nodes.iter().map(|node| TapTarget::Node(node.id));
            nodes.filter_map(|node| state.borrow().bounding_box(session, node)).collect()
        }),
        partition_groups: state.borrow().diagram.sides(),
        is_narrated,
        opened_by_keyboard: return_focus_to.is_some(),
        on_close,
        on_switch_target: on_deed.reform(move |target| UserAction::Tap(target, return_focus_to.clone())),
    };
    Some((host.lazy()?.render_context_menu)(host, &anchor))
}

/// Returns the closing sentence of an embed's sequence diagram, if the playhead is at its end.
fn closing_sentence(host: &Host, session: &Session, state: &DiagramState, lang: Lang) -> Option<String> {
    let still = CurrentStill::get(host, session).filter(|_| state.shows_sequence_view())?;
    let sentence =
        still.closing_sentence.as_ref().filter(|_| session.frame().at == still.sequence.end_time())?;
    Some(sentence.get(lang).to_owned())
}

/// Renders the Sequence view if it is selected and its size is known.
fn sequence_view(
    props: &ClusterDiagramProps,
    state: &Rc<RefCell<DiagramState>>,
    size: (f64, f64),
) -> Option<Html> {
    let ClusterDiagramProps { ref host, lang, side, told, .. } = *props;
    (state.borrow().shows_sequence_view() && size.0 > 0.0).then(|| {
        let state = Rc::clone(state);
        let props = SequenceProps {
            host: host.clone(),
            lang,
            side,
            told,
            size,
            sight: Rc::new(move |session| state.borrow().draw_inputs(session)),
        };
        host.render_lazily(|lazy| (lazy.render_sequence_view)(props))
    })
}

/// Returns the diagram's clickable elements, and a list that describes the rest of it to screen readers.
fn targets_and_descriptions(
    props: &ClusterDiagramProps,
    drawing: &Drawing,
    is_inert: bool,
) -> (Vec<InteractiveItem>, Html) {
    let things = drawing.things.iter();
    let is_left_out = |thing: &&InteractiveItem| {
        props.tapping.is_some() && matches!(thing.target, TapTarget::Wall | TapTarget::Link(..))
    };
    let spoken = things
        .clone()
        .filter(|thing| is_inert || is_left_out(thing))
        .map(|thing| &thing.name)
        .chain(&drawing.spoken);
    let descriptions = html! {
        <ul class="unseen">{ for spoken.map(|line| html! { <li>{ line }</li> }) }</ul>
    };
    (things.filter(|thing| !is_left_out(thing)).cloned().collect(), descriptions)
}

fn play_button(host: &Host, lang: Lang) -> Html {
    let play = host.callback(|host, _: MouseEvent| host.perform(Playback::Play));
    html! {
        <button class="pic-play" onclick={play}>
            <svg viewBox="0 0 14 14" aria-hidden="true"><path d="M3 1l9 6-9 6z" /></svg>
            { words::PLAY_FIRST.get(lang) }
        </button>
    }
}
