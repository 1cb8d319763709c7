//! What the Details view adds to the timeline: a lane for each node with its roles, messages and faults, and a flag for
//! each failure.

use super::faults::{self, FaultBarView, FaultToolbar, ScenarioFaultRef};
use super::overview::{Overview, ScrollToPlayheadButton};
use super::painter::LanePainter;
use super::{TimeAxis, tools, zoom};
use crate::canvas::shapes::{render_memoised, render_shape, render_shapes};
use crate::canvas::surface::{ElementSize, use_size};
use crate::canvas::words;
use crate::host::{ActionMarkersProps, ByAddress, Host, PanelProps};
use crate::platform::dom;
use crate::stage::run_diagrams::use_divergence_time;
use crate::words::{LEFT_BEHIND, ONLY_LATE, format_time, localize};
use quorate::draw::{self, round};
use quorate::model::{Lang, NodeId, Time};
use quorate::session::{Playback, Selection, Session};
use quorate::view::{Lanes, TimelineFaultBar};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The maximum number of safety violations, and of missed liveness deadlines, that are flagged on the time axis.
const FAILURE_FLAGS_MAX: usize = 12;

/// Renders the timeline's tools and its lanes.
pub(crate) fn render_details(axis: TimeAxis) -> [Html; 2] {
    [tools::render_tools(&axis), html! { <NodeLanes ..axis /> }]
}

#[component]
fn NodeLanes(axis: &TimeAxis) -> Html {
    let (panel, host, lang) = (&axis.panel, &axis.panel.host, axis.panel.lang);
    let (painter, scroll, tip) = (use_mut_ref(LanePainter::default), use_node_ref(), use_node_ref());
    let ElementSize { height, font_scale, .. } = use_size(&scroll);
    let Lanes { width, left, right, from, until, .. } = axis.lanes;
    let nodes = host.read(|session| session.scenario().instances());
    let lanes = Lanes { left, right, ..Lanes::new(width, height, nodes, (from, until), font_scale) };
    let diverged_at = use_divergence_time(host).flatten();
    let scenario = host.read(|session| ByAddress(Rc::clone(session.focused().scenario())));
    let marks = use_memo(
        (scenario, host.read(Session::seekable_end), lanes, lang),
        |(ByAddress(scenario), end, lanes, lang)| {
            faults::layout_fault_bars(host, scenario, *end, lanes, *lang)
        },
    );
    use_lane_painting(axis, &painter, lanes);
    zoom::use_wheel_zoom_and_pan(axis);
    let hide_tip = {
        let tip = tip.clone();
        Callback::from(move |()| show_tip(&tip, 0.0, None))
    };
    // The tooltip no longer matches what is under the pointer.
    use_effect_with((lanes, tip.clone()), |(_, tip)| show_tip(tip, 0.0, None));
    let pinch = use_mut_ref(zoom::Pinch::default);
    let on_pointer = {
        let (axis, painter, scroll, tip) = (axis.clone(), painter.clone(), scroll.clone(), tip.clone());
        Callback::from(move |event: PointerEvent| {
            let (Some(scroll), host) = (scroll.cast::<web_sys::Element>(), &axis.panel.host) else { return };
            let frame = scroll.get_bounding_client_rect();
            let x = f64::from(event.client_x()) - frame.left();
            let y = f64::from(event.client_y() + scroll.scroll_top()) - frame.top();
            pinch.borrow_mut().follow(&axis, &event, x);
            let text = host.read(|session| painter.borrow().tooltip_at(host, x, y, session.run(), lang));
            show_tip(&tip, x, text.as_deref());
            let name = lanes.node(y).filter(|_| x < lanes.left - 12.0);
            let command = name.map(|node| Playback::Select(Selection::Node(node)));
            let command = command.or(painter.borrow().decision_at(x, y).map(Playback::Seek));
            if let Some(command) = command.filter(|_| event.type_() == "pointerdown") {
                event.stop_propagation();
                host.perform(command);
            }
        })
    };
    let refs = painter.borrow();
    html! {
        <>
            { render_failure_flags(host, &lanes, lang) }
            <div
                class="pic-scroll"
                ref={scroll}
                onpointerdown={&on_pointer}
                onpointermove={&on_pointer}
                onpointerup={on_pointer}
                onpointerleave={hide_tip.reform(drop)}
                onscroll={hide_tip.reform(drop)}
            >
                <div class="pic-rows">
                    <canvas class="pic-bars" ref={refs.canvas.clone()} aria-hidden="true"></canvas>
                    <div class="pic-clip"><div class="pic-future" ref={refs.future_overlay.clone()}></div></div>
                    { render_lane_overlays(panel, &lanes, &marks, diverged_at) }
                </div>
            </div>
            <ScrollToPlayheadButton ..axis.clone() />
            <div class="pic-tip" ref={tip} aria-hidden="true"></div>
            <span class="pic-probe" ref={refs.theme_colour_probe.clone()} aria-hidden="true"></span>
            if until - from < axis.whole { <Overview ..axis.clone() /> }
        </>
    }
}

/// Paints the lanes in every animation frame, and repaints them when the layout, language or theme changes.
#[hook]
fn use_lane_painting(axis: &TimeAxis, painter: &Rc<RefCell<LanePainter>>, lanes: Lanes) {
    let (TimeAxis { panel: PanelProps { host, lang, .. }, is_zoomed, on_range, .. }, painter) =
        (axis.clone(), painter.clone());
    use_effect_with((lanes, lang, host.theme_version(), is_zoomed), move |_| {
        painter.borrow_mut().reset(lanes, is_zoomed, lang);
        let again = host.clone();
        let guard = host.on_paint(Rc::new(move |session: &Session| {
            let range = painter.borrow_mut().paint(session);
            if painter.borrow().needs_more_frames {
                again.repaint();
            }
            range.into_iter().for_each(|range| on_range.emit(range));
        }));
        move || drop(guard)
    });
}

/// Shows a tooltip next to an x coordinate on the timeline, or hides it if `text` is `None`.
fn show_tip(tip: &NodeRef, x: f64, text: Option<&str>) {
    dom::set_css_property(tip, "opacity", if text.is_some() { "1" } else { "0" });
    let (Some(element), Some(_)) = (tip.cast::<web_sys::HtmlElement>(), text) else { return };
    element.set_text_content(text);
    let room = element.offset_parent().map_or(0.0, |parent| f64::from(parent.client_width()));
    let wide = f64::from(element.offset_width());
    let left = if x + wide + 22.0 > room { x - wide - 12.0 } else { x + 12.0 };
    dom::set_css_property(tip, "transform", &format!("translateX({:.0}px)", left.max(0.0)));
}

/// A clickable flag on the time axis that marks a safety violation or a missed liveness deadline.
struct FailureFlag {
    at: Time,
    select_on_click: Selection,
    name: String,
}

/// Renders a flag on the time axis for each violation, and a sign for each missed liveness deadline.
fn render_failure_flags(host: &Host, lanes: &Lanes, lang: Lang) -> Html {
    let flags: Vec<FailureFlag> = host.read(|session| {
        let run = session.run();
        let broken = run.violations().iter().take(FAILURE_FLAGS_MAX).enumerate().map(|(place, violation)| {
            FailureFlag {
                at: violation.at,
                select_on_click: Selection::Violation(place),
                name: faults::violation_aria_label(violation.property.name.get(lang), violation.at, lang),
            }
        });
        let stuck =
            run.stuck().iter().take(FAILURE_FLAGS_MAX).enumerate().map(|(place, stuck)| FailureFlag {
                at: stuck.at,
                select_on_click: Selection::Stuck(place),
                name: match quorate::check::lagging_nodes(run, stuck) {
                    Some(nodes) => {
                        let (at, nodes) = (format_time(stuck.at), host.format_node_list(nodes, lang));
                        localize(LEFT_BEHIND, lang, &[("at", &at), ("nodes", &nodes)])
                    }
                    None if !quorate::check::is_stuck(run, stuck) => {
                        let late = localize(ONLY_LATE, lang, &[("at", &format_time(stuck.at))]);
                        [stuck.property.name.get(lang), &late].join(lang.marks().colon)
                    }
                    None => faults::missed_deadline_aria_label(stuck.property.name.get(lang), stuck.at, lang),
                },
            });
        broken.chain(stuck).filter(|flag| flag.at >= lanes.begin() && flag.at <= lanes.end()).collect()
    });
    html! {
        <svg class="pic-flags" width="100%" height="20">
            { for flags.into_iter().enumerate().map(|(place, FailureFlag { at, select_on_click, name })| {
                let x = lanes.x(at);
                let is_stuck = matches!(select_on_click, Selection::Stuck(_));
                let shape = if is_stuck { draw::stop_sign_path(x) } else { draw::violation_flag_path(x) };
                let go = move |host: &Host| {
                    host.pause_at(at);
                    host.perform(Playback::Select(select_on_click));
                };
                let onpointerdown = host.callback(move |host, event: PointerEvent| {
                    event.stop_propagation();
                    go(host);
                });
                let onkeydown = host.callback(move |host, event: KeyboardEvent| {
                    if matches!(event.key().as_str(), "Enter" | " ") {
                        event.prevent_default();
                        event.stop_propagation();
                        go(host);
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
        </svg>
    }
}

/// Renders the lane labels, the fault bars and the markers of manual actions.
fn render_lane_overlays(
    panel: &PanelProps,
    lanes: &Lanes,
    marks: &[TimelineFaultBar],
    diverged_at: Option<Time>,
) -> Html {
    let (host, lang) = (&panel.host, panel.lang);
    let (scenario, weights_now, selection, breaks) = host.read(|session| {
        let run = session.run();
        let broken =
            run.violations().iter().take(FAILURE_FLAGS_MAX).map(|broken| (lanes.x(broken.at), false));
        let stuck = run.stuck().iter().take(FAILURE_FLAGS_MAX).map(|stuck| (lanes.x(stuck.at), true));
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
    let names = Vec::from_iter(NodeId::all(lanes.nodes).map(|id| host.node_name(id).to_string()));
    html! {
        <>
            <svg class="pic-windows" width="100%" height={round(height)}>
                <defs>
                    { for draw::hatches().into_iter().map(render_memoised) }
                    <clipPath id="pic-lanes-clip">
                        <rect x={round(lanes.left - 1.0)} y="0" width={round(lanes.width - lanes.left + 1.0)} height={round(height)} />
                    </clipPath>
                </defs>
                <g class="pic-names" font-size={round(draw::name_size(lanes))} aria-hidden="true">
                    { for weights_now.iter().zip(NodeId::all(lanes.nodes)).map(|(weight, id)| html! {
                        <LaneLabel key={id.index()} lanes={*lanes} node={id} name={draw::lane_name(lanes, id, &names)} weight={*weight} is_chosen={node == Some(id)} />
                    }) }
                </g>
                <g clip-path="url(#pic-lanes-clip)" aria-hidden="true">
                    { for breaks.iter().map(|(x, stuck)| render_shape(draw::violation_line(lanes, *x, *stuck))) }
                    if let Some(at) = diverged_at {
                        <path class="pic-parting" d={format!("M{} 0V{}", round(lanes.x(at)), round(height))} />
                    }
                </g>
                <g clip-path="url(#pic-lanes-clip)" role="group" aria-label={words::FAULTS.get(lang)}>
                    { for marks.iter().map(|mark| {
                        let place = mark.place;
                        html! {
                            <FaultBarView
                                key={place}
                                host={host.clone()}
                                mark={mark.clone()}
                                planned={ScenarioFaultRef(scenario.clone(), place)}
                                lanes={*lanes}
                                chosen={chosen == Some(place)}
                                {lang}
                            />
                        }
                    }) }
                </g>
                if !scenario.manual_actions.is_empty() || !scenario.lies.is_empty() {
                    { host.render_lazily(|lazy| (lazy.render_action_markers)(ActionMarkersProps { panel: panel.clone(), lanes: *lanes, line: None })) }
                }
            </svg>
            <div class="pic-chips">
                if let Some(mark) = chip {
                    <FaultToolbar key={mark.place} host={host.clone()} planned={ScenarioFaultRef(scenario.clone(), mark.place)} mark={mark.clone()} {lang} />
                }
            </div>
        </>
    }
}

#[derive(PartialEq, Properties)]
struct LaneLabelProps {
    lanes: Lanes,
    node: NodeId,
    name: String,
    weight: u8,
    is_chosen: bool,
}

/// A lane's label, with the node's name and weight.
#[component]
fn LaneLabel(props: &LaneLabelProps) -> Html {
    let LaneLabelProps { lanes, node, name, weight, is_chosen } = props;
    html! { <g class={is_chosen.then_some("chosen")}>{ render_shapes(draw::lane_label(lanes, *node, name, *weight)) }</g> }
}
