//! The playback controls and the timeline: a time axis, the run's outcomes and its faults, which can be dragged if
//! editing is allowed. The height is set by CSS and does not depend on the run. The Details view adds a lane for each
//! node, and tools to step and to zoom.

quorate::model::translations!(crate::timeline);

pub(crate) mod fault_presets;
pub(crate) mod faults;
pub(crate) mod lanes;
pub(crate) mod lies;
pub(crate) mod manual_actions;
pub(crate) mod markers;
pub(crate) mod outcome_bar;
pub(crate) mod outcomes;
mod overview;
mod painter;
mod playback;
mod recent;
mod tools;
mod zoom;

use crate::canvas::shapes::{render_shape, render_shapes};
use crate::canvas::surface::{ElementSize, use_size};
use crate::canvas::words;
use crate::controls::handle::capture_pointer;
use crate::host::{ActionMarkersProps, ByAddress, Host, OutcomeBarProps, OutcomesProps, PanelProps};
use crate::platform::dom;
use crate::words::format_time;
use faults::{FaultBarView, ScenarioFaultRef, format_time_range};
use playback::PlaybackControls;
use quorate::draw::{Shape, fault_box_label, fault_label_width, round};
use quorate::model::{Lang, Names, Time, Value, said};
use quorate::scenario::{NetworkCondition, Scenario};
use quorate::session::{Playback, Session};
use quorate::sim::{Fault, ManualAction};
use quorate::verdict::{Impairment, ImpairmentKind, RunSummary};
use quorate::view::{FaultBarRect, Lanes, TimelineFaultBar};
use quorate::wording;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use yew::prelude::*;

/// The maximum number of rows for faults. If there are enough rows, each fault keeps its own row while it is dragged.
const FAULT_ROWS_MAX: usize = 3;
/// The height of the time axis at a font size of 11 px. `watch.css` has the same heights.
const AXIS_HEIGHT_PX: f64 = 13.0;
/// The same for the rows of outcomes, without and with the original run.
const OUTCOMES_HEIGHTS_PX: [f64; 2] = [45.0, 62.0];
/// The maximum height of a row of fault bars, at a font size of 11 px.
const FAULT_ROW_HEIGHT_PX_MAX: f64 = 24.0;
const ROW_LABEL_WIDTH_PX: f64 = 62.0;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TimelineProps {
    pub(crate) panel: PanelProps,
    /// The props of the playback controls, which do not follow the playhead. An embed may have no controls.
    #[prop_or_default]
    pub(crate) playback: Option<PanelProps>,
    /// Renders the tools and the lanes of the Details view.
    #[prop_or_default]
    pub(crate) details: Option<Callback<TimeAxis, [Html; 2]>>,
    /// Whether the timeline belongs to a figure, which cannot be edited.
    #[prop_or_default]
    pub(crate) is_figure: bool,
}

/// The timeline's axis, as the tools and the lanes of the Details view need it.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TimeAxis {
    panel: PanelProps,
    lanes: Lanes,
    /// The length of the whole timeline, in µs.
    whole: f64,
    /// Whether the user has zoomed in.
    is_zoomed: bool,
    /// Called with the range of time to show, in µs.
    on_range: Callback<(f64, f64)>,
    /// The timeline's element.
    field: NodeRef,
}

/// Returns the time at which activity in the run ends, plus a margin.
fn end_of_activity(session: &Session) -> Time {
    let (run, end) = (session.run(), session.run().end());
    let requests = run.history().operations().iter().map(|one| one.returned.map_or(end, |(at, ..)| at));
    let mut last = requests.max().unwrap_or(end);
    for fault in run.faults() {
        last = last.max(fault.until.unwrap_or(end));
    }
    last = run.violations().iter().fold(last, |last, violation| last.max(violation.at));
    let original = session.what_changed().map(|changed| &changed.comparison.original);
    for summary in RunSummary::if_finished(run).iter().chain(original) {
        last = summary.outages.iter().fold(last, |last, outage| last.max(outage.until));
        last =
            summary.requests.iter().fold(last, |last, request| last.max(request.ended_at().unwrap_or(end)));
    }
    // Round up to a quarter of the run so that the axis stays still while a parameter changes.
    let quarter = end.0.div_ceil(4).max(1);
    let fitted = Time((last.0 + last.0 / 10).div_ceil(quarter).max(1) * quarter).min(end);
    if session.frame().at > fitted { end } else { fitted }
}

/// Returns a row's label, which is empty if the left margin is too narrow for it.
fn row_label(text: &str, y: f64, lanes: &Lanes) -> Shape {
    let text = if lanes.left >= ROW_LABEL_WIDTH_PX * lanes.scale { text } else { "" };
    Shape::words("row-name", (lanes.left - 10.0 * lanes.scale, y), text).with("aria-hidden", "true")
}

fn draw_time_axis(lanes: &Lanes, until: Time, top: f64, bottom: f64) -> Vec<Shape> {
    let ticks = lanes
        .ticks()
        .into_iter()
        .filter(|tick| tick.x <= lanes.x(until) + 0.5)
        .filter(|tick| tick.x + fault_label_width(&tick.label, lanes.scale) - 18.0 <= lanes.width);
    let tick = |tick: quorate::view::Tick| {
        let line = Shape::path("", format!("M{} {}V{}", round(tick.x), round(top), round(bottom)));
        Shape::group("axis-tick", vec![line, Shape::words("", (tick.x, 0.4 * top), tick.label)])
    };
    ticks.map(tick).collect()
}

#[component]
pub(crate) fn Timeline(TimelineProps { panel, playback, details, is_figure }: &TimelineProps) -> Html {
    let (host, lang) = (&panel.host, panel.lang);
    let (field, head) = (use_node_ref(), use_node_ref());
    let ElementSize { width, height, font_scale } = use_size(&field);
    // The font size is .74rem, and at least 12 px.
    let scale = (0.74 * 13.0 * font_scale).max(12.0) / 11.0;
    let has_original = host.read(|session| host.shows_original(session));
    let (above, outcomes) = (AXIS_HEIGHT_PX * scale, OUTCOMES_HEIGHTS_PX[usize::from(has_original)] * scale);
    let outcomes = if height < 2.0 * above + outcomes { 0.0 } else { outcomes };
    let (is_scrubbing, shown) = (use_mut_ref(|| false), use_mut_ref(|| (0.0, 0.0)));
    let (end, is_live, opened) = host
        .read(|session| (session.seekable_end(), session.is_live(), ByAddress(Rc::clone(session.opened()))));
    // Do not rescale the axis during a drag.
    if !*is_scrubbing.borrow() && !host.active_parameter().is_dragged.get() || shown.borrow().1 == 0.0 {
        shown.replace_with(|shown| {
            host.read(|session| match (is_live, details) {
                (true, _) => recent::visible_range(*shown, session, width),
                (false, Some(_)) => (0.0, end.0 as f64),
                (false, None) => (0.0, end_of_activity(session).0 as f64),
            })
        });
    }
    let whole = shown.borrow().1.max(end.0 as f64);
    let zoom = use_memo((opened, details.is_some()), |_| Cell::new(None::<(f64, f64)>));
    // The range may come from a longer run and lie beyond the end of this one.
    let zoomed = zoom.get().filter(|(_, until)| *until <= whole);
    let plain = Lanes::new(width, 1.0, 1, zoomed.unwrap_or(*shown.borrow()), scale);
    let left = match (width < 560.0, details) {
        (false, _) => ROW_LABEL_WIDTH_PX * scale,
        (true, Some(_)) => plain.left,
        (true, None) => 10.0,
    };
    let lanes = Lanes { left, right: 10.0, scale, ..plain };
    use_playhead(host, &head, lanes);
    let mut ground = draw_time_axis(&lanes, if is_live { lanes.end() } else { end }, above, height);
    ground.extend(host.read(Session::look_ahead).map(|ahead| {
        let [left, right] = [ahead.start, ahead.end].map(|at| round(lanes.x(at.min(lanes.end()))));
        let (area, label) =
            (format!("M{left} {above:.1}H{right}V{height:.1}H{left}z"), text!("simulated ahead").get(lang));
        Shape::group(
            "look-ahead",
            vec![Shape::path("", area), Shape::words("", (lanes.x(lanes.end()) - 4.0, height - 4.0), label)],
        )
    }));
    let [tools, node_lanes] = details.as_ref().map_or_else(Default::default, |render| {
        let on_range = host.callback(move |host, (from, until): (f64, f64)| {
            zoom.set((until - from < whole).then_some((from, until)));
            host.refresh();
        });
        let (panel, field) = (panel.clone(), field.clone());
        render.emit(TimeAxis { panel, lanes, whole, is_zoomed: zoomed.is_some(), on_range, field })
    });
    let [onpointerdown, onpointermove, onpointerup] = seek_by_pointer(host, &field, is_scrubbing, lanes, end);
    let at = host.read(|session| session.frame().at);
    html! {
        <div class="stage-foot">
            if let Some(playback) = playback { <PlaybackControls ..playback.clone() /> }
            <div class="timeline-tools">{ tools }</div>
            <section class="page-time" aria-label={crate::words::TIMELINE.get(lang)}>
                <div class="what-if">if !is_figure { { host.render_lazily(|lazy| (lazy.render_what_if)(OutcomeBarProps { panel: panel.clone(), timeline_layout: lanes })) } }</div>
                <div class={classes!("glance", has_original.then_some("with-original"))} ref={field} {onpointerdown} {onpointermove} onpointerup={onpointerup.clone()} onpointercancel={onpointerup}>
                    // The draggable faults are not inside this element.
                    <div
                        class="glance-scrub"
                        role="slider"
                        tabindex="0"
                        aria-label={words::PLAYHEAD.get(lang)}
                        aria-valuemin="0"
                        aria-valuemax={(end.0 / 1_000).to_string()}
                        aria-valuenow={(at.0 / 1_000).to_string()}
                        aria-valuetext={format_time(at)}
                        onkeydown={seek_by_key(host.clone(), end)}
                    ></div>
                    <div class="glance-head" ref={head}></div>
                    <svg width="100%" height="100%">
                        <g aria-hidden="true">{ render_shapes(ground) }</g>
                        <g transform={format!("translate(0 {})", round(above))}>if outcomes > 0.0 { { host.render_lazily(|lazy| (lazy.render_timeline_outcomes)(OutcomesProps { panel: panel.clone(), lanes, height: outcomes })) } }</g>
                        if details.is_none() { { host.render_lazily(|lazy| (lazy.render_fault_rows)(panel, lanes, (above + outcomes, height), *is_figure)) } }
                    </svg>
                    { node_lanes }
                </div>
            </section>
        </div>
    }
}

/// Renders the faults and the user's manual actions in rows between `top` and `bottom`.
pub(crate) fn render_fault_rows(
    panel: &PanelProps,
    lanes: Lanes,
    (top, bottom): (f64, f64),
    is_figure: bool,
) -> Html {
    let (host, lang) = (&panel.host, panel.lang);
    let (scenario, is_live, known, movable) = host.read(|session| {
        // In Present mode, questions are answered from the playhead on.
        let is_past_fixed = is_figure || session.is_presented() && session.are_actions_live();
        let movable = host.shows_controls(session) && session.may_edit("faults") && !is_past_fixed;
        (Rc::clone(session.scenario()), session.is_live(), host.revealed_until(session), movable)
    });
    let has_pins = host.read(|session| {
        let is_own = |action| !session.origin().manual_actions.contains(action) && !is_next_write(action);
        let shows_change = is_live && session.run().plan().change_times().any(|at| at <= known);
        let has_lied = scenario.lies.iter().any(|lie| !session.origin().lies.contains(lie));
        has_lied || shows_change || scenario.manual_actions.iter().any(is_own)
    });
    let listed = listed_faults(host, &scenario, is_live.then(|| (lanes.begin(), known)));
    // A live run's faults mostly follow each other, so they share rows.
    let rows = if is_live {
        rows_without_overlap(&scenario, &listed).min(2)
    } else {
        listed.len().min(FAULT_ROWS_MAX)
    };
    let lines = rows as f64;
    let row =
        ((bottom - top) / (lines + f64::from(has_pins))).clamp(4.0, FAULT_ROW_HEIGHT_PX_MAX * lanes.scale);
    let bars = host
        .read(|session| layout_fault_bars(host, session, &listed, &lanes, (top, row, rows), movable, lang));
    let faults = bars.into_iter().map(|mark| {
        let (place, pane) = (mark.place, mark.panes[0]);
        let label = if listed.len() <= rows { label_rect(&pane, &mark.label, &lanes) } else { pane };
        if !movable {
            return fixed_fault(&mark, &label, lanes.scale);
        }
        let planned = ScenarioFaultRef(Rc::clone(&scenario), place);
        html! { <FaultBarView key={place} host={host.clone()} {mark} {planned} {lanes} chosen=true {label} {lang} /> }
    });
    html! {
        <g>
            { render_shape(row_label(text!("Faults").get(lang), top + row / 2.0, &lanes)) }
            <g>{ for faults }</g>
            if has_pins { { host.render_lazily(|lazy| (lazy.render_action_markers)(ActionMarkersProps { panel: panel.clone(), lanes, line: Some(top + (lines + 0.5) * row) })) } }
        </g>
    }
}

/// Moves the playhead in every animation frame, without rendering the component again.
#[hook]
fn use_playhead(host: &Host, head: &NodeRef, lanes: Lanes) {
    let (host, head) = (host.clone(), head.clone());
    use_effect_with((host, lanes), move |(host, lanes)| {
        let lanes = *lanes;
        let painter = move |session: &Session| {
            let at = session.frame().at;
            dom::set_css_property(&head, "transform", &format!("translateX({:.1}px)", lanes.x(at)));
            dom::set_css_property(&head, "opacity", if lanes.shows(at.0 as f64) { "1" } else { "0" });
        };
        let guard = host.on_paint(Rc::new(painter));
        move || drop(guard)
    });
}

/// Returns the indices of the faults to draw. A live run may have many faults, so it shows only those that overlap
/// `live_window` or are being dragged.
fn listed_faults(host: &Host, scenario: &Scenario, live_window: Option<(Time, Time)>) -> Vec<usize> {
    let is_listed = |fault: &Fault| {
        live_window
            .is_none_or(|(start, end)| fault.from <= end && fault.until.is_none_or(|until| until >= start))
    };
    let dragged = host
        .active_parameter()
        .parameter
        .get()
        .filter(|_| host.active_parameter().is_dragged.get())
        .and_then(|parameter| parameter.fault());
    Vec::from_iter(
        (0..scenario.faults.len())
            .filter(|index| dragged == Some(*index) || scenario.faults.get(*index).is_some_and(is_listed)),
    )
}

/// Returns the largest number of the listed faults that are in effect together.
fn rows_without_overlap(scenario: &Scenario, listed: &[usize]) -> usize {
    let faults = Vec::from_iter(listed.iter().filter_map(|index| scenario.faults.get(*index)));
    let at_start = |fault: &&Fault| faults.iter().filter(|other| other.lasts_at(fault.from)).count();
    faults.iter().map(at_start).max().unwrap_or(0)
}

/// Returns whether an action sends the first client's next write. The row of requests already shows these.
fn is_next_write(action: &ManualAction) -> bool {
    matches!(action, ManualAction::Propose { op, .. } if op.value() == Some(Value::NEXT))
}

/// Renders a fault that cannot be dragged.
fn fixed_fault(mark: &TimelineFaultBar, label: &FaultBarRect, scale: f64) -> Html {
    let (place, pane) = (mark.place, mark.panes[0]);
    html! {
        <g key={place} class={mark.class.clone()} role="img" aria-label={mark.name.clone()}>
            <title>{ mark.name.clone() }</title>
            <rect class="fault-body" x={round(pane.x)} y={round(pane.y)} width={round(pane.width)} height={round(pane.height)} rx="4" />
            { render_shape(fault_box_label(label, scale, mark.labels())) }
        </g>
    }
}

/// Returns the pointer-down, pointer-move and pointer-up handlers that drag the playhead.
fn seek_by_pointer(
    host: &Host,
    field: &NodeRef,
    is_scrubbing: Rc<RefCell<bool>>,
    lanes: Lanes,
    end: Time,
) -> [Callback<PointerEvent>; 3] {
    let seek_to_pointer = {
        let (host, field) = (host.clone(), field.clone());
        move |event: &PointerEvent| {
            let Some(field) = field.cast::<web_sys::Element>() else { return };
            let x = f64::from(event.client_x()) - field.get_bounding_client_rect().left();
            host.perform(Playback::Seek(lanes.time(x).min(end)));
        }
    };
    let onpointerdown = {
        let (seek_to_pointer, is_scrubbing) = (seek_to_pointer.clone(), is_scrubbing.clone());
        Callback::from(move |event: PointerEvent| {
            if event.button() == 0 {
                capture_pointer(&event);
                *is_scrubbing.borrow_mut() = true;
                // A finger may be about to scroll the page.
                if event.pointer_type() != "touch" {
                    seek_to_pointer(&event);
                }
            }
        })
    };
    let onpointermove = {
        let (seek_to_pointer, is_scrubbing) = (seek_to_pointer.clone(), is_scrubbing.clone());
        Callback::from(move |event: PointerEvent| {
            if *is_scrubbing.borrow()
                && (event.pointer_type() != "touch" || event.movement_x().abs() >= event.movement_y().abs())
            {
                seek_to_pointer(&event);
            }
        })
    };
    let onpointerup = host.callback(move |host, event: PointerEvent| {
        if *is_scrubbing.borrow() && event.type_() == "pointerup" {
            seek_to_pointer(&event);
        }
        is_scrubbing.replace(false);
        host.refresh();
    });
    [onpointerdown, onpointermove, onpointerup]
}

/// Returns the handler that moves the playhead with the keys of a slider. With Shift, an arrow key moves it by 1 ms.
fn seek_by_key(host: Host, end: Time) -> Callback<KeyboardEvent> {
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
}

/// Returns the label's rectangle for a fault that has its own row. The label goes next to the bar if the bar is too
/// short.
fn label_rect(pane: &FaultBarRect, text: &str, lanes: &Lanes) -> FaultBarRect {
    let (wanted, after) = (fault_label_width(text, lanes.scale) + 4.0, lanes.width - pane.x - pane.width);
    match () {
        () if pane.width >= wanted.min(after.max(pane.x)) => {
            FaultBarRect { x: pane.x + 4.0, width: pane.width - 4.0, ..*pane }
        }
        () if after >= wanted.min(pane.x) => FaultBarRect { x: pane.x + pane.width, width: after, ..*pane },
        () => FaultBarRect { x: (pane.x - wanted).max(0.0), width: wanted.min(pane.x), ..*pane },
    }
}

/// Lays out the fault bars in rows. The labels of movable faults include their times.
fn layout_fault_bars(
    host: &Host,
    session: &Session,
    listed: &[usize],
    lanes: &Lanes,
    (top, row, rows): (f64, f64, usize),
    movable: bool,
    lang: Lang,
) -> Vec<TimelineFaultBar> {
    let scenario = session.scenario();
    let (known, end) = (host.revealed_until(session), lanes.end());
    let all = Lanes { nodes: scenario.instances(), from: 0.0, ..*lanes };
    let marks = quorate::view::fault_windows(&scenario.faults, &all, end, lang).into_iter();
    // Faults that overlap in time go on different rows.
    let mut free = [0.0_f64; FAULT_ROWS_MAX];
    let shown = marks.filter_map(|mark| {
        let planned = scenario.faults.get(mark.place)?;
        let index = listed
            .iter()
            .position(|index| *index == mark.place)
            .filter(|_| planned.enabled && planned.from <= known)?;
        let fault =
            &planned.with_end(planned.until.filter(|until| *until <= known || known >= session.run().end()));
        let [left, right] =
            [fault.from, fault.until.unwrap_or(known)].map(|at| lanes.x(at.clamp(lanes.begin(), end)));
        let own = (listed.len() <= rows).then_some(index);
        let line =
            own.or(free[..rows].iter().position(|free| *free <= left)).unwrap_or(rows.saturating_sub(1));
        free[line] = free[line].max(right);
        let pane = FaultBarRect {
            x: left,
            y: top + row * line as f64 + 2.0,
            width: (right - left).max(3.0),
            height: row - 3.0,
        };
        let (nodes, value_of) = (scenario.instances(), NetworkCondition::value_of);
        let kind = Impairment::from_fault(fault, nodes).kind;
        let label = match [NetworkCondition::Delay, NetworkCondition::Loss]
            .map(|own| value_of(own, &fault.kind, nodes))
        {
            [Some(ms), _] => said!(lang, "+{ms} ms delay", ms),
            [_, Some(percent)] => said!(lang, "{percent}% loss", percent),
            [None, None] => wording::fault::state(kind, lang).replace(", ", ",\u{a0}"),
        };
        // A narrow bar shows only the first word. That must be the list of nodes, or else the label is one word.
        let mut names = Names::ids(&label).map(|(range, _)| range).peekable();
        let subject = match (names.peek().is_some_and(|first| first.start == 0), kind) {
            (true, ImpairmentKind::CutOff(_)) => names.last().map_or(0, |last| last.end),
            (true, _) => 0,
            (false, _) => label.len(),
        };
        let label = label[..subject].replace(' ', "\u{a0}") + &label[subject..];
        let label = if movable { format!("{label} · {}", format_time_range(fault)) } else { label };
        Some(TimelineFaultBar {
            label: host.apply_names(&label),
            name: host.fault_name(&mark.name, &fault.kind, lang),
            panes: vec![pane],
            ..mark
        })
    });
    shown.collect()
}
