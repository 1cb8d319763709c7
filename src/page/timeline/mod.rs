//! The timeline of the Details view. It shows the run's outcomes and one lane per node, with draggable faults and a
//! playhead.

quorate::model::translations!(crate::timeline);

pub(crate) mod compact;
pub(crate) mod fault_presets;
pub(crate) mod faults;
pub(crate) mod lies;
pub(crate) mod manual_actions;
pub(crate) mod markers;
pub(crate) mod outcome_bar;
pub(crate) mod outcomes;
pub(crate) mod overview;
mod painter;
mod recent;
pub(crate) mod scrub;
pub(crate) mod transport;

use crate::canvas::shapes::{render_memoised, render_shape, render_shapes};
use crate::canvas::surface::{ElementSize, use_size};
use crate::canvas::words;
use crate::host::{ActionMarkersProps, ByAddress, Host, OutcomeBarProps, OutcomesProps, PanelProps};
use crate::platform::dom;
use crate::stage::run_diagrams::use_divergence_time;
use faults::{FaultBarView, FaultToolbar, ScenarioFaultRef};
use overview::{Overview, OverviewProps, ScrollToPlayheadButton};
use painter::LanePainter;
use quorate::draw::{self, round};
use quorate::model::{Lang, NodeId, Time};
use quorate::session::{Playback, Selection, Session};
use quorate::view::{Lanes, TimelineFaultBar};
use scrub::{DragState, Scrubber, use_wheel_zoom_and_pan};
use std::cell::RefCell;
use std::rc::Rc;
use transport::{PlaybackControls, Zoom};
use yew::prelude::*;

/// The factor by which zooming in scales the visible time range.
const ZOOM_STEP: f64 = 0.5;
/// The height of the Requests and Cluster rows above the lanes, at the default font size.
const OUTCOME_ROWS_HEIGHT_PX: f64 = 54.0;
/// The maximum number of safety violations, and of missed liveness deadlines, that are flagged on the time axis.
const FAILURE_FLAGS_MAX: usize = 12;

#[component]
pub(crate) fn Timeline(props: &PanelProps) -> Html {
    let PanelProps { host, lang, version } = props;
    let lang = *lang;
    let painter = use_mut_ref(LanePainter::default);
    let (field, scroll, tip) = (use_node_ref(), use_node_ref(), use_node_ref());
    let ElementSize { width, height, font_scale } = use_size(&scroll);
    let window = use_state_eq(|| None::<(f64, f64)>);

    let (shown, whole) = use_visible_range(host, &window, width);
    let nodes = host.read(|session| session.scenario().instances());
    let diverged_at = use_divergence_time(host).flatten();
    let lanes = Lanes::new(width, height, nodes, shown, font_scale);
    let scenario = host.read(|session| ByAddress(Rc::clone(session.focused().scenario())));
    let marks = use_memo(
        (scenario, host.read(Session::seekable_end), lanes, lang),
        |(ByAddress(scenario), end, lanes, lang)| {
            faults::layout_fault_bars(host, scenario, *end, lanes, *lang)
        },
    );

    use_lane_painting(props, &painter, &window, lanes, whole);
    let on_window = {
        let (window, tip) = (window.setter(), tip.clone());
        Callback::from(move |(from, until): (f64, f64)| {
            // The tooltip no longer matches what is under the pointer.
            dom::set_css_property(&tip, "opacity", "0");
            window.set((until - from < whole).then_some((from, until)));
        })
    };
    // A stable callback lets the playback controls skip most renders.
    let zoom = use_memo((lanes, whole), |_| zoom_handler(host.clone(), on_window.clone(), lanes, whole));
    let (playing, speed, ratio) = host.read(|session| {
        let playback = session.playback();
        (playback.playing, playback.speed, playback.ratio)
    });
    use_wheel_zoom_and_pan(&field, lanes, whole, &on_window);

    let scrub = Scrubber {
        host: host.clone(),
        painter: painter.clone(),
        container: field.clone(),
        scroll_area: scroll.clone(),
        drag: use_mut_ref(DragState::default),
        on_range_change: on_window.clone(),
    };
    let [onpointerdown, onpointermove, onpointerup] = pointer_handlers(scrub, &tip, lang);
    let onpointerleave = {
        let tip = tip.clone();
        Callback::from(move |_: PointerEvent| dom::set_css_property(&tip, "opacity", "0"))
    };
    let onscroll = {
        let tip = tip.clone();
        Callback::from(move |_: Event| dom::set_css_property(&tip, "opacity", "0"))
    };
    let refs = painter.borrow();
    let (canvas, probe) = (refs.canvas.clone(), refs.theme_colour_probe.clone());
    let (head, future) = (refs.playhead.clone(), refs.future_overlay.clone());
    drop(refs);
    let overview = OverviewProps { host: host.clone(), version: *version, lang, lanes, whole, on_window };
    html! {
        <div class="pic-time">
            <PlaybackControls host={host.clone()} {lang} {playing} {speed} {ratio} zoom={&*zoom} zoomed={lanes.until - lanes.from} />
            <div
                class="pic-lanes"
                ref={field}
                {onpointerdown}
                {onpointermove}
                onpointerup={onpointerup.clone()}
                onpointercancel={onpointerup}
                {onpointerleave}
            >
                { render_time_axis(host, &lanes, lang) }
                <svg class="pic-outcomes" width="100%" height={round(OUTCOME_ROWS_HEIGHT_PX * lanes.scale)}>
                    { outcomes::render_outcome_rows(OutcomesProps { panel: props.clone(), lanes, height: OUTCOME_ROWS_HEIGHT_PX * lanes.scale }) }
                </svg>
                <div class="pic-scroll" ref={scroll} {onscroll}>
                    <div class="pic-rows">
                        <canvas class="pic-bars" ref={canvas} aria-hidden="true"></canvas>
                        <div class="pic-clip"><div class="pic-future" ref={future}></div></div>
                        { render_lane_overlays(props, &lanes, &marks, diverged_at) }
                    </div>
                </div>
                { render_playhead(host, &head, lang) }
                <ScrollToPlayheadButton ..overview.clone() />
                <div class="pic-tip" ref={tip} aria-hidden="true"></div>
                <span class="pic-probe" ref={probe} aria-hidden="true"></span>
            </div>
            <div class="pic-below">
                { for outcome_bar::render_outcome_bar(OutcomeBarProps { panel: props.clone(), timeline_layout: lanes }) }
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
            recent.replace_with(|shown| recent::visible_range(*shown, session, width));
            *recent.borrow()
        })
    });
    let (whole, opened) = host.read(|session| {
        let scenario = session.scenario();
        let opened = ByAddress(Rc::clone(session.opened()));
        let whole = recent.map_or(scenario.duration.0.max(1) as f64, |(_, until)| {
            until.max(session.seekable_end().0 as f64)
        });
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
                if painter.borrow().needs_more_frames {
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
        let (painter, host, colours) = (painter.clone(), host.clone(), host.theme_version());
        let zoomed = window.filter(|(_, until)| *until <= whole);
        use_effect_with((lanes, lang, colours), move |(lanes, lang, _)| {
            let mut painter = painter.borrow_mut();
            painter.lanes = (lanes.width > 0.0).then_some(*lanes);
            painter.visible_range = zoomed;
            painter.lang = *lang;
            painter.invalidate_playhead();
            painter.palette.invalidate();
            drop(painter);
            host.repaint();
        });
    }
}

/// Returns the handler of the zoom buttons, which reports the new visible range to `on_window`.
fn zoom_handler(host: Host, on_window: Callback<(f64, f64)>, lanes: Lanes, whole: f64) -> Callback<Zoom> {
    Callback::from(move |zoom: Zoom| {
        let held = lanes.zoom_anchor(host.read(|session| session.frame().at.0 as f64));
        on_window.emit(match zoom {
            Zoom::Fit => (0.0, whole),
            Zoom::In => lanes.zoomed(ZOOM_STEP, held, whole),
            Zoom::Out => lanes.zoomed(1.0 / ZOOM_STEP, held, whole),
        });
    })
}

/// Returns the pointer-down, pointer-move and pointer-up handlers of the lanes.
fn pointer_handlers(scrub: Scrubber, tip: &NodeRef, lang: Lang) -> [Callback<PointerEvent>; 3] {
    let onpointerdown = {
        let scrub = scrub.clone();
        Callback::from(move |event: PointerEvent| scrub.on_pointer_down(&event))
    };
    let onpointermove = {
        let (scrub, tip) = (scrub.clone(), tip.clone());
        Callback::from(move |event: PointerEvent| {
            scrub.on_pointer_move(&event);
            scrub.update_tooltip(&event, &tip, lang);
        })
    };
    [onpointerdown, onpointermove, Callback::from(move |event: PointerEvent| scrub.on_pointer_up(&event))]
}

/// A clickable flag on the time axis that marks a safety violation or a missed liveness deadline.
struct FailureFlag {
    at: Time,
    select_on_click: Selection,
    name: String,
}

/// Renders the time axis above the lanes, with a flag for each violation and a sign for each missed liveness deadline.
fn render_time_axis(host: &Host, lanes: &Lanes, lang: Lang) -> Html {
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
                        let (at, nodes) =
                            (crate::words::format_time(stuck.at), host.format_node_list(nodes, lang));
                        crate::words::localize(
                            crate::words::LEFT_BEHIND,
                            lang,
                            &[("at", &at), ("nodes", &nodes)],
                        )
                    }
                    None if !quorate::check::is_stuck(run, stuck) => {
                        let late = crate::words::localize(
                            crate::words::ONLY_LATE,
                            lang,
                            &[("at", &crate::words::format_time(stuck.at))],
                        );
                        [stuck.property.name.get(lang), &late].join(lang.marks().colon)
                    }
                    None => faults::missed_deadline_aria_label(stuck.property.name.get(lang), stuck.at, lang),
                },
            });
        broken.chain(stuck).filter(|flag| flag.at >= lanes.begin() && flag.at <= lanes.end()).collect()
    });
    html! {
        <div class="pic-axis">
            <svg class="pic-ticks" width="100%" height="20">
                { render_memoised(draw::Shape::group("", draw::ticks(lanes)).with("aria-hidden", "true")) }
                <g>
                    { for flags.into_iter().enumerate().map(|(place, FailureFlag { at, select_on_click, name })| {
                        let (key_host, click_host) = (host.clone(), host.clone());
                        let x = lanes.x(at);
                        let is_stuck = matches!(select_on_click, Selection::Stuck(_));
                        let shape = if is_stuck { draw::stop_sign_path(x) } else { draw::violation_flag_path(x) };
                        let go = move |host: &Host| {
                            host.perform(Playback::Pause);
                            host.perform(Playback::Seek(at));
                            host.perform(Playback::Select(select_on_click));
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
                    { host.render_action_markers(ActionMarkersProps { panel: panel.clone(), lanes: *lanes, line: None }) }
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

fn render_playhead(host: &Host, node: &NodeRef, lang: Lang) -> Html {
    let (at, end) = host.read(|session| (session.frame().at, session.seekable_end()));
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
            host.perform(Playback::Seek(Time(to.min(end.0))));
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
                aria-valuetext={crate::words::format_time(at)}
                {onkeydown}
            ></div>
        </div>
    }
}
