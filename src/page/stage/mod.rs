//! The stage: nodes on a ring, messages in flight, and a sentence about what happens.

pub(crate) mod deeds;
pub(crate) mod labs;
pub(crate) mod legend;
pub(crate) mod links;
pub(crate) mod live;
pub(crate) mod nodes;
pub(crate) mod popover;

use crate::canvas::surface::{Size, use_size};
use crate::canvas::words;
use crate::controls::terms::explained;
use crate::host::{Host, PanelProps};
use crate::platform::dom;
use legend::Legend;
use links::Links;
use live::Live;
use nodes::{Asked, Nodes};
use popover::Place;
use quorate::model::{Lang, NodeId, NodeSet};
use quorate::session::{Action, Edit, Selection, Session, Side};
use quorate::sim::Cluster;
use quorate::tell::Topic;
use quorate::view::{self, Caption, Mood, NodeMark, Ring};
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

/// The open box beside a node or message.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Open {
    about: Topic,
    by_key: bool,
}

/// Everything that is shown in a render.
struct Scene {
    ring: Ring,
    marks: Vec<NodeMark>,
    cuts: Vec<(NodeId, NodeId, bool)>,
    neighbours: Vec<NodeSet>,
    caption: Caption,
    legend: Vec<legend::Entry>,
    chosen: Option<NodeId>,
    fresh: bool,
    /// The position of the node or message whose box is open.
    asked: Option<(f64, f64)>,
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct StageProps {
    pub(crate) host: Host,
    pub(crate) version: u32,
    pub(crate) lang: Lang,
    /// The lab that it shows.
    #[prop_or_default]
    pub(crate) side: Side,
    /// Whether a story is told around the stage, which then has no sentence or button of its own.
    #[prop_or_default]
    pub(crate) told: bool,
    /// Whether a click only highlights a node, as for a presenter.
    #[prop_or_default]
    pub(crate) pointed: bool,
}

#[component]
pub(crate) fn Stage(props: &StageProps) -> Html {
    let StageProps { host, lang, side, .. } = props;
    let (lang, side) = (*lang, *side);
    let live = use_mut_ref(|| {
        let mut live = Live::default();
        live.side = side;
        live.told = props.told;
        live
    });
    let field = use_node_ref();
    let Size { width, height, letters } = use_size(&field);
    let size = (width, height);
    let open = use_state_eq(|| None::<Open>);
    let again = use_force_update();

    {
        // Painted once per animation frame, outside Yew.
        let (live, host) = (live.clone(), host.clone());
        use_effect_with(host.clone(), move |_| {
            let painter = move |session: &Session| {
                let changed = live.borrow_mut().paint(session);
                if changed {
                    again.force_update();
                }
            };
            let guard = host.on_paint(Rc::new(painter));
            move || drop(guard)
        });
    }
    {
        let (live, host, colours) = (live.clone(), host.clone(), host.colours());
        use_effect_with((size, lang, colours), move |_| {
            let mut live = live.borrow_mut();
            live.still = dom::reduced_motion();
            live.palette.expire();
            drop(live);
            host.repaint();
        });
    }

    let close = {
        let (open, field) = (open.clone(), field.clone());
        Callback::from(move |()| {
            // If the box was opened by keyboard, the focus returns to the node.
            if let Some(Open { about: Topic::Node(node), by_key: true }) = *open {
                focus_node(&field, node);
            }
            open.set(None);
        })
    };
    let scene = host.read(|session| {
        let mut live = live.borrow_mut();
        if live.lang != lang {
            live.lang = lang;
            live.retell();
        }
        (live.size, live.scale) = (size, letters);
        live.place(session);
        scene(&mut live, session, *open, lang, props)
    });

    let (pointed, told) = (props.pointed, props.told);
    // These two callbacks stay the same, so that only nodes that changed are rendered again.
    let ask = {
        let (host, open) = (host.clone(), open.setter());
        use_callback((side, told, pointed), move |Asked { node, by_key }, _| {
            host.act(Action::Look(side));
            host.act(Action::Select(Selection::Node(node)));
            if told && !by_key {
                // Frees the arrow keys for the story.
                dom::leave_focus();
            }
            if !pointed {
                host.act(Action::Ask(Topic::Node(node)));
                open.set(Some(Open { about: Topic::Node(node), by_key }));
            }
        })
    };
    let weigh = {
        let host = host.clone();
        use_callback(side, move |(node, more): (NodeId, bool), _| {
            host.act(Action::Look(side));
            let weight = host.read(|session| session.focused().scenario().weights.get(node.index()).copied());
            let Some(weight) = weight else { return };
            let weight = if more { weight.saturating_add(1) } else { weight.saturating_sub(1) };
            host.act(Action::Edit(Edit::Weight(node, weight), None));
        })
    };
    let pick = {
        let (host, open, live, field) = (host.clone(), open.clone(), live.clone(), field.clone());
        Callback::from(move |event: MouseEvent| {
            let Some(element) = field.cast::<web_sys::Element>() else { return };
            let frame = element.get_bounding_client_rect();
            let at = (f64::from(event.client_x()) - frame.left(), f64::from(event.client_y()) - frame.top());
            let found = live.borrow().flights.at(at);
            host.act(Action::Look(side));
            match found {
                Some(message) => {
                    event.prevent_default();
                    host.act(Action::Pause);
                    host.act(Action::Select(Selection::Message(message)));
                    host.act(Action::Ask(Topic::Message(message)));
                    open.set(Some(Open { about: Topic::Message(message), by_key: false }));
                }
                None => {
                    host.act(Action::Select(Selection::Nothing));
                    open.set(None);
                }
            }
        })
    };
    let play = {
        let host = host.clone();
        Callback::from(move |event: MouseEvent| {
            event.stop_propagation();
            host.act(Action::Play);
        })
    };
    let reply = host.read(|session| session.reply(side, lang)).unwrap_or_default();
    let Scene { ring, marks, cuts, neighbours, caption, legend, chosen, fresh, asked } = scene;
    let asked = asked.zip(*open).map(|(at, Open { about, by_key })| {
        host.answer(&Place { topic: about, side, at, size, by_key, close: close.clone() })
    });
    // Nodes and the button are drawn once, when there is a place for them.
    let laid_out = size.0 > 0.0;
    // The button stands in the middle of the ring, which is empty before the first event.
    let (x, y) = ring.middle;
    let start = use_node_ref();
    {
        let start = start.clone();
        use_effect_with(
            (fresh && laid_out, format!("{x:.0}px"), format!("{y:.0}px")),
            move |(_, left, top)| {
                dom::set_property(&start, "left", left);
                dom::set_property(&start, "top", top);
            },
        );
    }
    let (canvas, probe) = {
        let live = live.borrow();
        (live.canvas.clone(), live.probe.clone())
    };
    html! {
        <div class={classes!("pic-stage", props.told.then_some("told"))}>
            if !props.told { { sentence(&caption, fresh, lang) } }
            <div class="pic-field" ref={field} onclick={pick.clone()} oncontextmenu={pick}>
                if laid_out { <Links ring={ring.clone()} {cuts} {neighbours} /> }
                <canvas class="pic-flights" ref={canvas} aria-hidden="true"></canvas>
                if laid_out { <Nodes {ring} {marks} {chosen} {lang} {ask} {weigh} /> }
                <span class="pic-probe" ref={probe} aria-hidden="true"></span>
                <div class="pic-over">
                    if fresh && laid_out && side == Side::First && !props.told {
                        <button class="pic-play" ref={start} onclick={play}>
                            <svg viewBox="0 0 14 14" aria-hidden="true"><path d="M3 1l9 6-9 6z" /></svg>
                            { words::PLAY_FIRST.get(lang) }
                        </button>
                    }
                </div>
                <div class="pic-over">
                    { for asked }
                </div>
            </div>
            if !props.told {
                <p class="pic-reply" role="status">{ reply }</p>
                { host.goal(&PanelProps { host: host.clone(), version: props.version, lang }, true) }
                <Legend entries={legend} {lang} />
            }
        </div>
    }
}

fn focus_node(field: &NodeRef, node: NodeId) {
    let field = field.cast::<web_sys::Element>();
    let found = field.and_then(|field| field.query_selector(&format!("[data-node={node}]")).ok().flatten());
    if let Some(found) = found.and_then(|found| found.dyn_into::<web_sys::SvgElement>().ok()) {
        let _ = found.focus();
    }
}

/// The point at the lower edge of a node.
fn below(ring: &Ring, node: NodeId) -> Option<(f64, f64)> {
    ring.seat(node).map(|seat| (seat.x, seat.y + seat.r))
}

fn sentence(caption: &Caption, fresh: bool, lang: Lang) -> Html {
    let class = match caption.mood {
        Mood::Telling => "pic-caption",
        Mood::Gathering => "pic-caption gathering",
        Mood::Broken => "pic-caption broken",
    };
    let empty = caption.text.is_empty().then_some("empty");
    html! {
        <div class={classes!(class, empty, fresh.then_some("intro"))} role="status" aria-live="polite" aria-atomic="true">
            <p>{ explained(&caption.text, lang) }</p>
            <small>{ &caption.small }</small>
            <strong class="pic-alert">{ caption.alert.clone().unwrap_or_default() }</strong>
        </div>
    }
}

/// The nodes that the selected violation is about.
fn accused(run: &dyn Cluster, selection: Selection) -> NodeSet {
    let witness = match selection {
        Selection::Violation(place) => run.violations().get(place).map(|broken| &broken.witness),
        Selection::Stuck(place) => run.stuck().get(place).map(|stuck| &stuck.witness),
        Selection::Nothing | Selection::Node(_) | Selection::Message(_) | Selection::Fault(_) => None,
    };
    witness.map(|witness| witness.nodes).unwrap_or_default()
}

fn scene(live: &mut Live, session: &Session, open: Option<Open>, lang: Lang, props: &StageProps) -> Scene {
    let lab = live.lab(session);
    let (frame, run) = (lab.frame(), lab.run());
    let (spec, selection) = (run.spec(), live.selection(session));
    let chosen = match selection {
        Selection::Node(node) => Some(node),
        Selection::Nothing
        | Selection::Message(_)
        | Selection::Fault(_)
        | Selection::Violation(_)
        | Selection::Stuck(_) => None,
    };
    let asked = open.and_then(|open| match open.about {
        Topic::Node(node) if chosen == Some(node) => below(&live.ring, node),
        Topic::Message(message) if selection == Selection::Message(message) => live.flights.place_of(message),
        // Something else has been selected since.
        Topic::Node(_) | Topic::Message(_) | Topic::Slot(..) => None,
    });
    let mut marks = view::node_marks(frame, run, &live.ring, lang, props.told);
    let accused = accused(run, selection);
    for mark in marks.iter_mut().filter(|mark| accused.contains(mark.id)) {
        mark.class.push_str(" accused");
    }
    // A quorum that was just completed is shown whole, until its consequences are shown.
    let telling = if props.told { session.telling(lang) } else { None };
    if let Some(telling) = telling.filter(|telling| telling.stop.event == frame.event) {
        for mark in marks.iter_mut().filter(|mark| telling.show.contains(mark.id)) {
            mark.class.push_str(" shown");
        }
        if let Some(won) = telling.won
            && let Some(mark) = marks.iter_mut().find(|mark| mark.id == won.gatherer)
        {
            mark.tally = Some(won);
        }
    }
    Scene {
        marks,
        cuts: view::cuts(frame),
        neighbours: frame.nodes.iter().map(|node| run.neighbours(node.id)).collect(),
        caption: live.caption(session),
        legend: legend::entries(frame, spec, lang),
        chosen,
        fresh: live.is_fresh(session) && !session.playback().playing,
        asked,
        ring: live.ring.clone(),
    }
}
