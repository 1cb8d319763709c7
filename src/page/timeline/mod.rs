//! The timeline of the Details view. It shows the run's outcomes and one lane per node, with draggable faults and a
//! playhead.

quorate::model::translations!(crate::timeline);

pub(crate) mod breaks;
pub(crate) mod faults;
pub(crate) mod glance;
pub(crate) mod hands;
pub(crate) mod lies;
pub(crate) mod outcomes;
pub(crate) mod overview;
mod painter;
pub(crate) mod pins;
mod recent;
pub(crate) mod scrub;
pub(crate) mod strip;
pub(crate) mod transport;

use crate::canvas::shapes::{element, elements};
use crate::canvas::surface::{Size, use_size};
use crate::canvas::words;
use crate::host::{ByAddress, Host, OutcomesProps, PanelProps, PinsProps, StripProps};
use crate::platform::dom;
use crate::stage::labs::use_parting;
use faults::{Chip, PlannedFault, Window};
use overview::{Back, Overview, OverviewProps};
use painter::LanePainter;
use quorate::draw::{self, round};
use quorate::model::{Lang, NodeId, Time};
use quorate::session::{Action, Selection, Session};
use quorate::view::{Lanes, WindowMark};
use scrub::{Hold, Scrub, use_wheel};
use std::cell::RefCell;
use std::rc::Rc;
use transport::{Transport, Zoom};
use yew::prelude::*;

/// The factor by which zooming in scales the visible time range.
const ZOOM_STEP: f64 = 0.5;
/// The height of the Requests and Cluster rows above the lanes, at the default font size.
const OUTCOMES: f64 = 54.0;
/// The maximum number of safety violations, and of missed liveness deadlines, that are flagged on the time axis.
const FLAGS_MAX: usize = 12;

#[component]
pub(crate) fn Timeline(props: &PanelProps) -> Html {
    let PanelProps { host, lang, version } = props;
    let lang = *lang;
    let painter = use_mut_ref(LanePainter::default);
    let (field, scroll, tip) = (use_node_ref(), use_node_ref(), use_node_ref());
    let Size { width, height, letters } = use_size(&scroll);
    let window = use_state_eq(|| None::<(f64, f64)>);

    let (shown, whole) = use_visible_range(host, &window, width);
    let nodes = host.read(|session| session.scenario().instances());
    let parted = use_parting(host).flatten();
    let lanes = Lanes::new(width, height, nodes, shown, letters);
    let scenario = host.read(|session| ByAddress(Rc::clone(session.focused().scenario())));
    let marks = use_memo(
        (scenario, host.read(Session::end), lanes, lang),
        |(ByAddress(scenario), end, lanes, lang)| faults::marks(host, scenario, *end, lanes, *lang),
    );

    use_lane_painting(props, &painter, &window, lanes, whole);
    let on_window = {
        let (window, tip) = (window.setter(), tip.clone());
        Callback::from(move |(from, until): (f64, f64)| {
            // The tooltip no longer matches what is under the pointer.
            dom::set_property(&tip, "opacity", "0");
            window.set(Some((from, until)).filter(|_| until - from < whole));
        })
    };
    let zoom = zoom_handler(host.clone(), on_window.clone(), lanes, whole);
    use_wheel(&field, lanes, whole, &on_window);

    let scrub = Scrub {
        host: host.clone(),
        painter: painter.clone(),
        field: field.clone(),
        scroll: scroll.clone(),
        hold: use_mut_ref(Hold::default),
        on_window: on_window.clone(),
    };
    let [onpointerdown, onpointermove, onpointerup] = pointer_handlers(scrub, &tip, lang);
    let onpointerleave = {
        let tip = tip.clone();
        Callback::from(move |_: PointerEvent| dom::set_property(&tip, "opacity", "0"))
    };
    let onscroll = {
        let tip = tip.clone();
        Callback::from(move |_: Event| dom::set_property(&tip, "opacity", "0"))
    };
    let refs = painter.borrow();
    let (canvas, probe) = (refs.canvas.clone(), refs.probe.clone());
    let (head, future) = (refs.head.clone(), refs.future.clone());
    drop(refs);
    let overview = OverviewProps { host: host.clone(), version: *version, lang, lanes, whole, on_window };
    html! {
        <div class="pic-time">
            <Transport host={host.clone()} {lang} {version} {zoom} zoomed={lanes.until - lanes.from} />
            <div
                class="pic-lanes"
                ref={field}
                {onpointerdown}
                {onpointermove}
                onpointerup={onpointerup.clone()}
                onpointercancel={onpointerup}
                {onpointerleave}
            >
                { axis(host, &lanes, lang) }
                <svg class="pic-outcomes" width="100%" height={round(OUTCOMES * lanes.scale)}>
                    { outcomes::outcomes(OutcomesProps { panel: props.clone(), lanes, height: OUTCOMES * lanes.scale }) }
                </svg>
                <div class="pic-scroll" ref={scroll} {onscroll}>
                    <div class="pic-rows">
                        <canvas class="pic-bars" ref={canvas} aria-hidden="true"></canvas>
                        <div class="pic-clip"><div class="pic-future" ref={future}></div></div>
                        { rows(props, &lanes, &marks, parted) }
                    </div>
                </div>
                { playhead(host, &head, lang) }
                <Back ..overview.clone() />
                <div class="pic-tip" ref={tip} aria-hidden="true"></div>
                <span class="pic-probe" ref={probe} aria-hidden="true"></span>
            </div>
            <div class="pic-below">
                { for strip::strip(StripProps { panel: props.clone(), lanes }) }
            </div>
            if lanes.until - lanes.from < whole {
                <Overview ..overview />
            }
        </div>
    }
}

/// The range of time that the user has zoomed in on, in microseconds.
type ZoomState = UseStateHandle<Option<(f64, f64)>>;

/// Returns the visible range of time and the length of the whole timeline, in microseconds.
#[hook]
fn use_visible_range(host: &Host, window: &ZoomState, width: f64) -> ((f64, f64), f64) {
    let recent = use_mut_ref(|| (0.0, 0.0));
    let recent = host.read(|session| {
        session.is_live().then(|| {
            recent.replace_with(|shown| recent::window(*shown, session.frame().at, width));
            *recent.borrow()
        })
    });
    let (whole, opened) = host.read(|session| {
        let scenario = session.scenario();
        let opened = ByAddress(Rc::clone(session.opened()));
        let whole =
            recent.map_or(scenario.duration.0.max(1) as f64, |(_, until)| until.max(session.end().0 as f64));
        (whole, opened)
    });
    {
        // Reset the zoom when another scenario is opened.
        let window = window.setter();
        use_effect_with(opened, move |_| window.set(None));
    }
    // The window may come from a longer run and lie beyond the end of this one.
    let shown = window.filter(|(_, until)| *until <= whole).or(recent).unwrap_or((0.0, whole));
    (shown, whole)
}

/// Paints the lanes in every animation frame, and repaints them when the layout, language or theme changes.
#[hook]
fn use_lane_painting(
    props: &PanelProps,
    painter: &Rc<RefCell<LanePainter>>,
    window: &ZoomState,
    lanes: Lanes,
    whole: f64,
) {
    let (host, lang) = (&props.host, props.lang);
    {
        let (painter, window, host) = (painter.clone(), window.setter(), host.clone());
        use_effect_with(host.clone(), move |_| {
            let again = host.clone();
            let paint = move |session: &Session| {
                let page = painter.borrow_mut().paint(session);
                if painter.borrow().is_behind {
                    again.repaint();
                }
                if page.is_some() {
                    window.set(page);
                }
            };
            let guard = host.on_paint(Rc::new(paint));
            move || drop(guard)
        });
    }
    {
        let (painter, host, colours) = (painter.clone(), host.clone(), host.colours());
        let zoomed = window.filter(|(_, until)| *until <= whole);
        use_effect_with((lanes, lang, colours), move |(lanes, lang, _)| {
            let mut painter = painter.borrow_mut();
            painter.lanes = (lanes.width > 0.0).then_some(*lanes);
            painter.window = zoomed;
            painter.lang = *lang;
            painter.lose_head();
            painter.palette.expire();
            drop(painter);
            host.repaint();
        });
    }
}

/// Returns the handler of the zoom buttons, which reports the new visible range to `on_window`.
fn zoom_handler(host: Host, on_window: Callback<(f64, f64)>, lanes: Lanes, whole: f64) -> Callback<Zoom> {
    Callback::from(move |zoom: Zoom| {
        let held = lanes.held(host.read(|session| session.frame().at.0 as f64));
        on_window.emit(match zoom {
            Zoom::Fit => (0.0, whole),
            Zoom::In => lanes.zoomed(ZOOM_STEP, held, whole),
            Zoom::Out => lanes.zoomed(1.0 / ZOOM_STEP, held, whole),
        });
    })
}

/// Returns the pointer-down, pointer-move and pointer-up handlers of the lanes.
fn pointer_handlers(scrub: Scrub, tip: &NodeRef, lang: Lang) -> [Callback<PointerEvent>; 3] {
    let onpointerdown = {
        let scrub = scrub.clone();
        Callback::from(move |event: PointerEvent| scrub.down(&event))
    };
    let onpointermove = {
        let (scrub, tip) = (scrub.clone(), tip.clone());
        Callback::from(move |event: PointerEvent| {
            scrub.moves(&event);
            scrub.tell(&event, &tip, lang);
        })
    };
    [onpointerdown, onpointermove, Callback::from(move |event: PointerEvent| scrub.up(&event))]
}

/// A clickable flag on the time axis that marks a safety violation or a missed liveness deadline.
struct Flag {
    at: Time,
    goal: Selection,
    name: String,
}

/// Renders the time axis above the lanes, with a flag for each violation and a sign for each missed liveness deadline.
fn axis(host: &Host, lanes: &Lanes, lang: Lang) -> Html {
    let flags: Vec<Flag> = host.read(|session| {
        let run = session.run();
        let broken = run.violations().iter().take(FLAGS_MAX).enumerate().map(|(place, violation)| Flag {
            at: violation.at,
            goal: Selection::Violation(place),
            name: faults::flag_name(violation.property.name.get(lang), violation.at, lang),
        });
        let stuck = run.stuck().iter().take(FLAGS_MAX).enumerate().map(|(place, stuck)| Flag {
            at: stuck.at,
            goal: Selection::Stuck(place),
            name: match quorate::check::left_behind(run, stuck) {
                Some(nodes) => {
                    let (at, nodes) = (crate::words::moment(stuck.at), host.listed(nodes, lang));
                    crate::words::say(crate::words::LEFT_BEHIND, lang, &[("at", &at), ("nodes", &nodes)])
                }
                None if !quorate::check::is_stuck(run, stuck) => {
                    let late = crate::words::say(
                        crate::words::ONLY_LATE,
                        lang,
                        &[("at", &crate::words::moment(stuck.at))],
                    );
                    [stuck.property.name.get(lang), &late].join(lang.marks().colon)
                }
                None => faults::stuck_name(stuck.property.name.get(lang), stuck.at, lang),
            },
        });
        broken.chain(stuck).filter(|flag| flag.at >= lanes.begin() && flag.at <= lanes.end()).collect()
    });
    html! {
        <div class="pic-axis">
            <svg class="pic-ticks" width="100%" height="20">
                <g aria-hidden="true">
                    { elements(draw::ticks(lanes)) }
                </g>
                <g>
                    { for flags.into_iter().enumerate().map(|(place, Flag { at, goal, name })| {
                        let (key_host, click_host) = (host.clone(), host.clone());
                        let x = lanes.x(at);
                        let is_stuck = matches!(goal, Selection::Stuck(_));
                        let shape = if is_stuck { draw::sign(x) } else { draw::flag(x) };
                        let go = move |host: &Host| {
                            host.act(Action::Pause);
                            host.act(Action::Seek(at));
                            host.act(Action::Select(goal));
                        };
                        let onpointerdown = Callback::from(move |event: PointerEvent| {
                            event.stop_propagation();
                            go(&click_host);
                        });
                        let onkeydown = Callback::from(move |event: KeyboardEvent| {
                            if matches!(event.key().as_str(), "Enter" | " ") {
                                event.prevent_default();
                                event.stop_propagation();
                                go(&key_host);
                            }
                        });
                        html! {
                            <g key={place} class={classes!("pic-flag", is_stuck.then_some("stuck"))} role="button" tabindex="0" aria-label={name.clone()} {onpointerdown} {onkeydown}>
                                <title>{ name }</title>
                                <rect class="pic-reach" x={round(x - 4.0)} y="0" width="18" height="20" />
                                <path d={shape} />
                            </g>
                        }
                    }) }
                </g>
            </svg>
        </div>
    }
}

/// Renders the lane labels, the fault bars and the markers of manual actions.
fn rows(panel: &PanelProps, lanes: &Lanes, marks: &[WindowMark], parted: Option<Time>) -> Html {
    let (host, lang) = (&panel.host, panel.lang);
    let (scenario, weights_now, selection, breaks) = host.read(|session| {
        let run = session.run();
        let broken = run.violations().iter().take(FLAGS_MAX).map(|broken| (lanes.x(broken.at), false));
        let stuck = run.stuck().iter().take(FLAGS_MAX).map(|stuck| (lanes.x(stuck.at), true));
        let breaks: Vec<(f64, bool)> = broken.chain(stuck).collect();
        let scenario = Rc::clone(session.focused().scenario());
        // Weights may change during the run.
        let weights: Vec<u8> = session.frame().nodes.iter().map(|node| node.weight).collect();
        (scenario, weights, session.selection(), breaks)
    });
    let chosen = selection.fault();
    let node = match selection {
        Selection::Node(node) => Some(node),
        Selection::Nothing
        | Selection::Fault(_)
        | Selection::Message(_)
        | Selection::Violation(_)
        | Selection::Stuck(_) => None,
    };
    let height = lanes.height();
    let chip = chosen.and_then(|place| marks.get(place)).cloned();
    html! {
        <>
            <svg class="pic-windows" width="100%" height={round(height)}>
                <defs>
                    { elements(draw::hatches()) }
                    <clipPath id="pic-lanes-clip">
                        <rect x={round(lanes.left - 1.0)} y="0" width={round(lanes.width - lanes.left + 1.0)} height={round(height)} />
                    </clipPath>
                </defs>
                <g class="pic-names" font-size={round(draw::name_size(lanes))} aria-hidden="true">
                    { for weights_now.iter().zip(NodeId::all(lanes.nodes)).map(|(weight, id)| html! {
                        <Name key={id.index()} lanes={*lanes} node={id} name={host.name(id)} weight={*weight} is_chosen={node == Some(id)} />
                    }) }
                </g>
                <g clip-path="url(#pic-lanes-clip)" aria-hidden="true">
                    { for breaks.iter().map(|(x, stuck)| element(draw::broken(lanes, *x, *stuck))) }
                    if let Some(at) = parted {
                        <path class="pic-parting" d={format!("M{} 0V{}", round(lanes.x(at)), round(height))} />
                    }
                </g>
                <g clip-path="url(#pic-lanes-clip)" role="group" aria-label={words::FAULTS.get(lang)}>
                    { for marks.iter().map(|mark| {
                        let place = mark.place;
                        html! {
                            <Window
                                key={place}
                                host={host.clone()}
                                mark={mark.clone()}
                                planned={PlannedFault(scenario.clone(), place)}
                                lanes={*lanes}
                                chosen={chosen == Some(place)}
                                {lang}
                            />
                        }
                    }) }
                </g>
                if !scenario.interventions.is_empty() || !scenario.lies.is_empty() {
                    { host.pins(PinsProps { panel: panel.clone(), lanes: *lanes, line: None }) }
                }
            </svg>
            <div class="pic-chips">
                if let Some(mark) = chip {
                    <Chip key={mark.place} host={host.clone()} planned={PlannedFault(scenario.clone(), mark.place)} mark={mark.clone()} {lang} />
                }
            </div>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct NameProps {
    lanes: Lanes,
    node: NodeId,
    name: String,
    weight: u8,
    is_chosen: bool,
}

/// A lane's label, with the node's name and weight.
#[component]
fn Name(props: &NameProps) -> Html {
    let NameProps { lanes, node, name, weight, is_chosen } = props;
    html! { <g class={is_chosen.then_some("chosen")}>{ elements(draw::named(lanes, *node, name, *weight)) }</g> }
}

fn playhead(host: &Host, node: &NodeRef, lang: Lang) -> Html {
    let (at, end) = host.read(|session| (session.frame().at, session.end()));
    let onkeydown = {
        let host = host.clone();
        Callback::from(move |event: KeyboardEvent| {
            let small = if event.shift_key() { 1_000 } else { (end.0 / 200).max(1_000) };
            let at = host.read(|session| session.frame().at.0);
            let to = match event.key().as_str() {
                "ArrowLeft" | "ArrowDown" => at.saturating_sub(small),
                "ArrowRight" | "ArrowUp" => at + small,
                "PageDown" => at.saturating_sub(end.0 / 10),
                "PageUp" => at + end.0 / 10,
                "Home" => 0,
                "End" => end.0,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            host.act(Action::Seek(Time(to.min(end.0))));
        })
    };
    html! {
        <div class="pic-clip pic-head-clip">
            <div
                class="pic-head"
                ref={node}
                role="slider"
                tabindex="0"
                aria-label={words::PLAYHEAD.get(lang)}
                aria-valuemin="0"
                aria-valuemax={(end.0 / 1_000).to_string()}
                aria-valuenow={(at.0 / 1_000).to_string()}
                aria-valuetext={crate::words::moment(at)}
                {onkeydown}
            ></div>
        </div>
    }
}
