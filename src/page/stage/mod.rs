//! The interactive diagram of the cluster at the playhead, with a caption that says what is happening.

pub(crate) mod choices;
pub(crate) mod deeds;
pub(crate) mod labs;
mod liars;
mod live;
mod pointer;
pub(crate) mod popover;
pub(crate) mod progress;
mod sentence;
pub(crate) mod sequence;
pub(crate) mod sites;
mod things;
pub(crate) mod ties;
pub(crate) mod views;

use crate::canvas::surface::{Size, use_size};
use crate::canvas::words;
use crate::host::asked;
use crate::host::{Host, PanelProps, Parting, Place, SequenceProps};
use crate::platform::dom;
use live::Live;
pub(crate) use live::has_weights;
use pointer::Pointer;
use quorate::draw::{Drawing, Sight, Target, Thing};
use quorate::model::{Lang, NodeId, NodeSet};
use quorate::scenario::{Parameter, View};
use quorate::session::{Action, Selection, Session, Side};
use quorate::tell::Topic;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use things::{Deed, Layers, Things};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct StageProps {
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
    /// The tap state and handler, if the figure is interactive.
    #[prop_or_default]
    pub(crate) tapping: Option<Tapping>,
    /// The playback buttons, if they are shown in the bar below the diagram.
    #[prop_or_default]
    pub(crate) controls: Option<Html>,
}

/// The state and tap handler of an interactive Quorums figure.
#[derive(Clone, PartialEq)]
pub(crate) struct Tapping {
    /// The nodes that were taken down or brought back.
    pub(crate) toggled: NodeSet,
    /// The nodes whose membership the reader has toggled in each of two candidate quorums, or `None` if taps take
    /// nodes down instead.
    pub(crate) picks: Option<[NodeSet; 2]>,
    pub(crate) hint: String,
    pub(crate) on_tap: Callback<Target>,
}

/// The nodes that voted in the round selected in the Sequence view, and that round's colour index. The votes bar
/// highlights them.
#[derive(Default)]
pub(crate) struct ChosenRound(pub(crate) Cell<Option<(NodeSet, u8)>>);

/// The index of the first trace record of the round that the Sequence view should select.
#[derive(Default)]
pub(crate) struct WantedRound(pub(crate) Cell<Option<usize>>);

/// The height that an embedded Sequence view needs to show its whole exchange, in px.
#[derive(Default)]
pub(crate) struct WantedHeight(pub(crate) Cell<i32>);

/// Draws the Sequence view of a figure, once its run is computed.
#[derive(Default)]
pub(crate) struct FigurePainter(pub(crate) RefCell<Option<Box<Painter>>>);

type Painter = dyn Fn(&Sight) -> Drawing;

/// An open menu.
#[derive(Clone, Debug, PartialEq)]
struct Open {
    about: Target,
    /// The element to which the focus returns, if the menu was opened by keyboard.
    from: Option<web_sys::SvgElement>,
}

/// The state shared by the diagram's event handlers.
#[derive(Clone)]
struct Hands {
    host: Host,
    live: Rc<RefCell<Live>>,
    open: UseStateSetter<Option<Open>>,
}

impl Hands {
    fn act(&self, deed: Deed) {
        let on_tap = self.live.borrow().tapping.as_ref().map(|tapping| tapping.on_tap.clone());
        if let Some(on_tap) = on_tap {
            if let Deed::Tap(target, _) = deed {
                on_tap.emit(target);
            }
            return;
        }
        let (host, side) = (&self.host, self.live.borrow().side);
        host.act(Action::Look(side));
        match deed {
            Deed::Weigh(node, more) | Deed::Tap(Target::Votes(node, more), _) => self.weigh(node, more),
            Deed::Tap(Target::Wall, from) => {
                // The partition's element is about to be removed, so move the focus away from it.
                from.iter().for_each(|wall| things::focus_beside(wall, false));
                host.part(Parting::Heal);
            }
            Deed::Tap(Target::Node(node), _) if self.live.borrow().view == View::Quorums => {
                let down = &mut self.live.borrow_mut().down;
                let only = quorate::model::NodeSet::only(node);
                *down = if down.contains(node) { down.minus(only) } else { down.or(only) };
            }
            Deed::Tap(Target::Site(site), _) if self.live.borrow().view == View::Quorums => {
                let nodes = host.read(|session| session.scenario().sites.get(site).map(|site| site.nodes));
                let (nodes, down) = (nodes.unwrap_or_default(), &mut self.live.borrow_mut().down);
                *down = if nodes.minus(*down).is_empty() { down.minus(nodes) } else { down.or(nodes) };
            }
            Deed::Tap(about, from) => self.ask(Open { about, from }),
        }
        host.refresh();
    }

    fn weigh(&self, node: NodeId, more: bool) {
        let weight = self.host.read(|session| {
            session
                .focused()
                .scenario()
                .weights
                .get(node.index())
                .copied()
                .filter(|_| has_weights(session.focused()))
        });
        // A real cluster's votes are edited next to its fault-tolerance table.
        let has_table =
            self.live.borrow().told && self.host.read(|session| session.scenario().cluster.is_some());
        let Some(weight) = weight.filter(|_| !has_table) else { return };
        let weight = if more { weight.saturating_add(1) } else { weight.saturating_sub(1) };
        self.host.set(Parameter::Weight(node), weight.into(), None);
    }

    /// Opens a menu and pauses playback. A node's menu in the Details view does not pause, so that the user can
    /// watch the node.
    fn ask(&self, open: Open) {
        let (host, told) = (&self.host, self.live.borrow().told);
        if told || !matches!(open.about, Target::Node(_)) {
            if host.read(Session::is_live) { host.suspend(true) } else { host.act(Action::Pause) }
        }
        let (selection, topic) = match open.about {
            Target::Node(node) => (Selection::Node(node), Some(Topic::Node(node))),
            Target::Message(name) => (Selection::Message(name), Some(Topic::Message(name))),
            Target::Client(_) | Target::Link(..) | Target::Wall | Target::Votes(..) | Target::Step(_) | _ => {
                (Selection::Nothing, None)
            }
        };
        host.act(Action::Select(selection));
        match topic {
            Some(topic) => host.act(Action::Ask(topic)),
            None => host.fetch_rest(),
        }
        if told && open.from.is_none() {
            // Frees the arrow keys for the story.
            dom::leave_focus();
        }
        self.open.set(Some(open));
    }
}

#[component]
pub(crate) fn Stage(props: &StageProps) -> Html {
    let StageProps { host, lang, side, told, .. } = props;
    let (lang, side, told) = (*lang, *side, *told);
    let live = use_mut_ref(|| Live::new(props));
    let field = use_node_ref();
    let Size { width, height, letters } = use_size(&field);
    let open = use_state_eq(|| None::<Open>);
    use_painting(props, &live, (width, height));
    let hands = Hands { host: host.clone(), live: live.clone(), open: open.setter() };
    // Keep the callback stable so that unchanged children are not rendered again.
    let on_deed = {
        let hands = hands.clone();
        use_callback((), move |deed, ()| hands.act(deed))
    };
    let pointer = use_memo((), |()| Pointer::new(hands, field.clone()));

    let (chosen, area, is_fresh, is_playing, reply) = host.read(|session| {
        let mut live = live.borrow_mut();
        (live.has_votes, live.has_logs_beside) = (props.has_votes, props.has_logs_beside);
        live.tapping.clone_from(&props.tapping);
        live.follow(host, session, (width, height), letters, lang);
        let chosen = selected_target(&live, session);
        // The menu closes when something else is selected, or when playback continues without its subject.
        let is_playing = session.playback().playing;
        let stays = |about: &Target| match matches!(about, Target::Node(_) | Target::Message(_)) {
            true => chosen == Some(*about),
            false => chosen.is_none() && !is_playing,
        };
        let area =
            open.as_ref().map(|open| open.about).filter(stays).and_then(|about| live.area(session, about));
        let is_fresh = live.sentence.is_fresh(session, side) && !is_playing && !session.is_live();
        (chosen, area, is_fresh, is_playing, session.reply(side, lang).unwrap_or_default())
    });
    if open.is_some() && area.is_none() {
        open.set(None);
    }
    use_resume_on_close(host, open.is_some());
    let menu = area.and_then(|area| context_menu(props, &live, &open, area, (width, height), &on_deed));
    let bar =
        views::bar(host, &live, lang, is_fresh && told && host.read(|session| session.headlined().is_none()));
    let sequence = sequence_view(props, &live, (width, height));
    let live = live.borrow();
    let drawing = live.stage.drawing();
    let is_inert = props.is_figure && props.tapping.is_none();
    let (things, spoken) = targets_and_descriptions(props, drawing, is_playing, is_inert);
    let label = props.tapping.as_ref().map_or(words::NODES.get(lang), |tapping| &tapping.hint).to_owned();
    let zoom = drawing.zoom.max(0.01);
    let view_box = format!("0 0 {:.2} {:.2}", width / zoom, height / zoom);
    let is_scene = live.view == View::Scene;
    let class = classes!("pic-field", live.has_parted.then_some("parting"), is_scene.then_some("swiped"));
    html! {
        <div class={classes!("pic-stage", told.then_some("told"))}>
            <div class="pic-room">
                <div
                    {class}
                    ref={field}
                    inert={is_inert || sequence.is_some()}
                    onpointerdown={pointer.down.clone()}
                    onpointermove={pointer.moved.clone()}
                    onpointerup={pointer.up.clone()}
                    onpointercancel={pointer.left.clone()}
                    onpointerleave={pointer.left.clone()}
                    onclick={pointer.click.clone()}
                    oncontextmenu={pointer.click.clone()}
                >
                    <svg class="pic-under" viewBox={view_box.clone()} aria-hidden="true"><Layers shapes={drawing.under.clone()} /></svg>
                    <canvas class="pic-flights" ref={live.canvas.clone()} aria-hidden="true"></canvas>
                    <svg class="pic-nodes" viewBox={view_box} role="group" aria-label={label}>
                        <Things {things} {chosen} can_choose={!props.is_figure} {on_deed} />
                        <g aria-hidden="true"><Layers shapes={drawing.over.clone()} /></g>
                    </svg>
                    <svg class="pic-guides" aria-hidden="true"><path ref={pointer.guide.clone()} /></svg>
                    <span class="pic-probe" ref={live.probe.clone()} aria-hidden="true"></span>
                </div>
                <div>{ for sequence }</div>
                { spoken }
                if is_fresh && side == Side::First && !told && is_scene { { play_button(host, lang) } }
                <div class="pic-over">{ for menu }</div>
            </div>
            <div class="pic-bar" hidden={props.is_figure}>
                if !told { <p class="pic-reply" role="status">{ host.named(&reply) }</p> }
                { props.controls.clone() }
                { bar }
            </div>
            if !told { { host.read(|session| live.sentence.view(host, session, side, is_fresh, lang)) } }
            if !told { { host.goal(&PanelProps { host: host.clone(), version: props.version, lang }, true) } }
        </div>
    }
}

/// Paints the canvas in every animation frame, and repaints it when the size, language or theme changes.
#[hook]
fn use_painting(props: &StageProps, live: &Rc<RefCell<Live>>, size: (f64, f64)) {
    let (host, lang) = (&props.host, props.lang);
    let again = use_force_update();
    {
        // Painted once per animation frame, outside Yew.
        let live = live.clone();
        use_effect_with(host.clone(), move |host| {
            let painter = {
                let host = host.clone();
                move |session: &Session| {
                    let is_due = live.borrow_mut().paint(&host, session);
                    if is_due {
                        again.force_update();
                    }
                }
            };
            let guards = (host.on_paint(Rc::new(painter)), ties::listen());
            move || drop(guards)
        });
    }
    {
        let (live, host, colours) = (live.clone(), host.clone(), host.colours());
        use_effect_with((size, lang, colours, (props.has_votes, props.has_logs_beside)), move |_| {
            live.borrow_mut().look_again();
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
                host.suspend(false);
            }
        }
    });
}

/// Returns the selected node or message, if the current view can highlight it.
fn selected_target(live: &Live, session: &Session) -> Option<Target> {
    match live.selection(session) {
        Selection::Node(node) if live.view == View::Scene => Some(Target::Node(node)),
        Selection::Message(name) => Some(Target::Message(name)),
        Selection::Nothing
        | Selection::Node(_)
        | Selection::Fault(_)
        | Selection::Violation(_)
        | Selection::Stuck(_) => None,
    }
}

/// Renders the open menu next to its subject, which occupies `area` in a diagram of the given `size`.
fn context_menu(
    props: &StageProps,
    live: &RefCell<Live>,
    open: &UseStateHandle<Option<Open>>,
    area: [f64; 4],
    size: (f64, f64),
    on_deed: &Callback<Deed>,
) -> Option<Html> {
    let (host, side, told) = (&props.host, props.side, props.told);
    let Open { about, from } = open.as_ref()?;
    let close = {
        let (open, host) = (open.clone(), host.clone());
        Callback::from(move |()| {
            if told {
                host.act(Action::Select(Selection::Nothing));
            }
            if let Some(from) = open.as_ref().and_then(|open| open.from.as_ref()) {
                let _ = from.focus();
            }
            open.set(None);
        })
    };
    let from = from.clone();
    Some(host.answer(&Place {
        about: *about,
        side,
        area,
        size,
        sides: live.borrow().stage.sides(),
        told,
        by_key: from.is_some(),
        close,
        turn: on_deed.reform(move |about| Deed::Tap(about, from.clone())),
    }))
}

/// Renders the Sequence view if it is selected and its size is known.
fn sequence_view(props: &StageProps, live: &Rc<RefCell<Live>>, size: (f64, f64)) -> Option<Html> {
    let StageProps { ref host, lang, side, told, .. } = *props;
    (live.borrow().has_strip() && size.0 > 0.0).then(|| {
        let wraps = host.is_embedded() && host.page().asked().view == Some(asked::View::Sequence);
        let live = Rc::clone(live);
        host.sequence(SequenceProps {
            host: host.clone(),
            lang,
            side,
            told,
            wraps,
            size,
            sight: Rc::new(move |session| live.borrow().sight(session)),
        })
    })
}

/// Returns the diagram's clickable elements, and a list that describes the rest of it to screen readers.
fn targets_and_descriptions(
    props: &StageProps,
    drawing: &Drawing,
    is_playing: bool,
    is_inert: bool,
) -> (Vec<Thing>, Html) {
    // Messages are not selectable during playback because they appear and disappear too quickly.
    let things =
        drawing.things.iter().filter(|thing| !is_playing || !matches!(thing.target, Target::Message(_)));
    let is_left_out =
        |thing: &&Thing| props.tapping.is_some() && matches!(thing.target, Target::Wall | Target::Link(..));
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
    let host = host.clone();
    let play = Callback::from(move |_: MouseEvent| host.act(Action::Play));
    html! {
        <button class="pic-play" onclick={play}>
            <svg viewBox="0 0 14 14" aria-hidden="true"><path d="M3 1l9 6-9 6z" /></svg>
            { words::PLAY_FIRST.get(lang) }
        </button>
    }
}
