//! The compact timeline shown with a story: a time axis, the run's outcomes, its faults and the outcome bar. Faults
//! can be dragged if editing is allowed. The height is set by CSS and does not depend on the run.

use super::faults::{FaultBarView, ScenarioFaultRef, format_time_range};
use super::recent;
use crate::canvas::shapes::{render_shape, render_shapes};
use crate::canvas::surface::{ElementSize, use_size};
use crate::canvas::words;
use crate::controls::handle::capture_pointer;
use crate::host::{ActionMarkersProps, Host, OutcomeBarProps, OutcomesProps, PanelProps};
use crate::platform::dom;
use crate::words::format_time;
use quorate::draw::{Shape, fault_box_label, fault_label_width, round};
use quorate::model::{Lang, Names, Time, Value, said};
use quorate::scenario::{NetworkCondition, Scenario};
use quorate::session::{Playback, Session};
use quorate::sim::{Fault, ManualAction};
use quorate::verdict::{Impairment, ImpairmentKind, RunSummary};
use quorate::view::{FaultBarRect, Lanes, TimelineFaultBar};
use quorate::wording;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// How far an arrow key moves the playhead, as a fraction of the run's duration.
const ARROW_KEY_STEP_FRACTION: f64 = 0.01;
/// The maximum number of rows for faults. If there are enough rows, each fault keeps its own row while it is dragged.
const FAULT_ROWS_MAX: usize = 3;
/// The heights of the compact timeline's three sections (time axis, request outcomes, fault bars) at a font size of
/// 11 px. The CSS height of `.glance` is their sum.
const SECTION_HEIGHTS_PX: [f64; 3] = [15.0, 64.0, 53.0];
/// The same for the sandbox, whose timeline is slimmer.
const LIVE_SECTION_HEIGHTS_PX: [f64; 3] = [13.0, 45.0, 46.0];
/// The maximum height of a row of fault bars, at a font size of 11 px.
const FAULT_ROW_HEIGHT_PX_MAX: f64 = 24.0;
const ROW_LABEL_WIDTH_PX: f64 = 62.0;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct CompactTimelineProps {
    pub(crate) panel: PanelProps,
    /// Whether faults can be moved.
    pub(crate) movable: bool,
    /// Whether there is room below the timeline for the bar that shows the run's outcome for each value of a parameter.
    pub(crate) has_strip: bool,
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
pub(super) fn row_label(text: &str, y: f64, lanes: &Lanes) -> Shape {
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
pub(crate) fn CompactTimeline(props: &CompactTimelineProps) -> Html {
    let CompactTimelineProps { panel, movable, has_strip } = props;
    let PanelProps { host, lang, .. } = panel;
    let lang = *lang;
    let (field, head) = (use_node_ref(), use_node_ref());
    let ElementSize { width, height, .. } = use_size(&field);
    let is_sandbox = host.read(|session| session.is_live() && session.interrupted_lesson().is_none());
    let sections = if is_sandbox { LIVE_SECTION_HEIGHTS_PX } else { SECTION_HEIGHTS_PX };
    let scale = (height / sections.iter().sum::<f64>()).max(1.0);
    let [above, outcomes, below] = sections.map(|height| height * scale);
    let outcomes = if height < above + outcomes { 0.0 } else { outcomes };
    let (is_scrubbing, shown) = (use_mut_ref(|| false), use_mut_ref(|| (0.0, 0.0)));
    // Do not rescale the axis during a drag.
    if !*is_scrubbing.borrow() && !host.active_parameter().is_dragged.get() || shown.borrow().1 == 0.0 {
        shown.replace_with(|shown| {
            host.read(|session| {
                if session.is_live() {
                    recent::visible_range(*shown, session, width)
                } else {
                    (0.0, end_of_activity(session).0 as f64)
                }
            })
        });
    }
    let (end, is_live, known) =
        host.read(|session| (session.seekable_end(), session.is_live(), session.revealed_until()));
    let plain = Lanes::new(width, 1.0, 1, *shown.borrow(), scale);
    let lanes = Lanes {
        left: if width < 560.0 { 10.0 } else { ROW_LABEL_WIDTH_PX * scale },
        right: 10.0,
        scale,
        ..plain
    };
    use_playhead(host, &head, lanes);
    let scenario = host.read(|session| Rc::clone(session.scenario()));
    let (at, has_pins) = host.read(|session| {
        let is_own = |action| !session.origin().manual_actions.contains(action) && !is_next_write(action);
        let shows_change = is_live && session.run().plan().change_times().any(|at| at <= known);
        let has_lied = scenario.lies.iter().any(|lie| !session.origin().lies.contains(lie));
        (session.frame().at, has_lied || shows_change || scenario.manual_actions.iter().any(is_own))
    });
    let listed = listed_faults(host, &scenario, is_live.then(|| (lanes.begin(), known)));
    // A live run's faults mostly follow each other, so they share rows.
    let rows = if is_live {
        rows_without_overlap(&scenario, &listed).min(2)
    } else {
        listed.len().min(FAULT_ROWS_MAX)
    };
    let (top, lines) = (above + outcomes, rows as f64);
    let row = (below / (lines + f64::from(has_pins))).min(FAULT_ROW_HEIGHT_PX_MAX * scale);
    let windows = host
        .read(|session| layout_fault_bars(host, session, &listed, &lanes, (top, row, rows), *movable, lang));
    let mut ground = draw_time_axis(&lanes, if is_live { lanes.end() } else { end }, above, height);
    ground.push(row_label(text!("Faults").get(lang), top + row / 2.0, &lanes));
    ground.extend(host.read(Session::look_ahead).map(|ahead| {
        let [left, right] = [ahead.start, ahead.end].map(|at| round(lanes.x(at.min(lanes.end()))));
        let (area, label) =
            (format!("M{left} {above:.1}H{right}V{height:.1}H{left}z"), text!("simulated ahead").get(lang));
        Shape::group(
            "look-ahead",
            vec![Shape::path("", area), Shape::words("", (lanes.x(lanes.end()) - 4.0, height - 4.0), label)],
        )
    }));
    let faults = windows.into_iter().map(|mark| {
        let place = mark.place;
        if *movable {
            let planned = ScenarioFaultRef(Rc::clone(&scenario), place);
            let label = mark.panes.first().filter(|_| listed.len() <= rows).map(|pane| label_rect(pane, &mark.label, &lanes));
            return html! { <FaultBarView key={place} host={host.clone()} {mark} {planned} {lanes} chosen=true {label} {lang} /> };
        }
        fixed_fault(&mark, scale)
    });
    let [onpointerdown, onpointermove, onpointerup] = seek_by_pointer(host, &field, is_scrubbing, lanes, end);
    let onkeydown = seek_by_key(host.clone(), end);
    let pins = has_pins.then(|| {
        host.render_action_markers(ActionMarkersProps {
            panel: panel.clone(),
            lanes,
            line: Some(top + (lines + 0.5) * row),
        })
    });
    let has_faults = scenario.faults.iter().any(|fault| fault.enabled);
    let hint = if has_faults { crate::words::STRIP_HINT } else { crate::words::STRIP_NO_FAULT };
    let strip = has_strip.then(|| {
        let hint = || (!is_live).then(|| html! { <div class="strip timed"><p>{ if *movable { hint.get(lang) } else { "" } }</p></div> });
        let is_what_if = host.active_parameter().parameter.get().is_none_or(|own| !host.is_live_parameter(own));
        let props = OutcomeBarProps { panel: panel.clone(), timeline_layout: lanes };
        is_what_if.then(|| host.render_outcome_bar(props)).flatten().or_else(hint)
    });
    let timeline = html! {
        <div class="glance" ref={field} {onpointerdown} {onpointermove} onpointerup={onpointerup.clone()} onpointercancel={onpointerup}>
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
                {onkeydown}
            ></div>
            <div class="glance-head" ref={head}></div>
            <svg width="100%" height="100%">
                <g aria-hidden="true">{ render_shapes(ground) }</g>
                <g transform={format!("translate(0 {})", round(above))}>if outcomes > 0.0 { { host.render_timeline_outcomes(OutcomesProps { panel: panel.clone(), lanes, height: outcomes }) } }</g>
                <g>{ for faults }</g>
                { pins }
            </svg>
        </div>
    };
    html! { <>{ timeline }<div>{ for strip.flatten() }</div></> }
}

/// Moves the playhead in every animation frame, without rendering the component again.
#[hook]
fn use_playhead(host: &Host, head: &NodeRef, lanes: Lanes) {
    let (host, head) = (host.clone(), head.clone());
    use_effect_with((host, lanes), move |(host, lanes)| {
        let lanes = *lanes;
        let painter = move |session: &Session| {
            let x = lanes.x(session.frame().at.clamp(lanes.begin(), lanes.end()));
            dom::set_css_property(&head, "transform", &format!("translateX({x:.1}px)"));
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
pub(super) fn is_next_write(action: &ManualAction) -> bool {
    matches!(action, ManualAction::Propose { op, .. } if op.value() == Some(Value::NEXT))
}

/// Renders a fault that cannot be dragged.
fn fixed_fault(mark: &TimelineFaultBar, scale: f64) -> Html {
    let place = mark.place;
    let pane =
        mark.panes.first().copied().unwrap_or(FaultBarRect { x: 0.0, y: 0.0, width: 0.0, height: 0.0 });
    html! {
        <g key={place} class={mark.class.clone()} role="img" aria-label={mark.name.clone()}>
            <title>{ mark.name.clone() }</title>
            <rect class="fault-body" x={round(pane.x)} y={round(pane.y)} width={round(pane.width)} height={round(pane.height)} rx="4" />
            { render_shape(fault_box_label(&pane, scale, mark.labels())) }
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
    let onpointerup = {
        let host = host.clone();
        Callback::from(move |event: PointerEvent| {
            if *is_scrubbing.borrow() && event.type_() == "pointerup" {
                seek_to_pointer(&event);
            }
            is_scrubbing.replace(false);
            host.refresh();
        })
    };
    [onpointerdown, onpointermove, onpointerup]
}

/// Returns the handler that moves the playhead with the arrow keys, Home and End.
fn seek_by_key(host: Host, end: Time) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let at = host.read(|session| session.frame().at).0 as f64;
        let by = end.0 as f64 * ARROW_KEY_STEP_FRACTION;
        let to = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => at - by,
            "ArrowRight" | "ArrowUp" => at + by,
            "Home" => 0.0,
            "End" => end.0 as f64,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        host.perform(Playback::Seek(Time(to.max(0.0) as u64).min(end)));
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
    let (known, end) = (session.revealed_until(), lanes.end());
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
        let fault = &planned.with_end(planned.until.filter(|until| !session.is_live() || *until <= known));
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
        // A narrow bar shows only the first word, so join the list of nodes with non-breaking spaces.
        let kind = Impairment::from_fault(fault, scenario.instances()).kind;
        let mut label = match NetworkCondition::Delay.value_of(&fault.kind, scenario.instances()) {
            Some(ms) => said!(lang, "+{ms} ms delay", ms),
            None => wording::fault::state(kind, lang).replace(", ", ",\u{a0}"),
        };
        if let (ImpairmentKind::CutOff(_), Some((last, _))) = (kind, Names::ids(&label).last()) {
            label = label[..last.end].replace(' ', "\u{a0}") + &label[last.end..];
        }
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
