//! The compact timeline shown with a story: a time axis, the run's outcomes, its faults and the outcome bar. Faults
//! can be dragged if editing is allowed. The height is set by CSS and does not depend on the run.

use super::faults::{PlannedFault, Window, times};
use super::recent;
use crate::canvas::shapes::{element, elements};
use crate::canvas::surface::{Size, use_size};
use crate::canvas::words;
use crate::controls::handle::capture;
use crate::host::{Host, OutcomesProps, PanelProps, PinsProps, StripProps};
use crate::platform::dom;
use crate::words::moment;
use quorate::draw::{Shape, label_room, pane_label, round};
use quorate::explain::impairment;
use quorate::model::{Lang, Names, Time};
use quorate::scenario::Scenario;
use quorate::session::{Action, Session};
use quorate::sim::FaultSpec;
use quorate::verdict::{Impairment, ImpairmentKind, RunSummary};
use quorate::view::{Lanes, Pane, WindowMark};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// How far an arrow key moves the playhead, as a fraction of the run's duration.
const KEY_SHARE: f64 = 0.01;
/// The maximum number of rows for faults. If there are enough rows, each fault keeps its own row while it is dragged.
const LINES: usize = 3;
/// The heights of the compact timeline's three sections (time axis, request outcomes, fault bars) at a font size of
/// 11 px. The CSS height of `.glance` is their sum.
const HEIGHTS: [f64; 3] = [15.0, 64.0, 53.0];
/// The maximum height of a row of fault bars, at a font size of 11 px.
const LINE: f64 = 24.0;
const LABELS: f64 = 62.0;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct GlanceProps {
    pub(crate) panel: PanelProps,
    /// Whether faults can be moved.
    pub(crate) movable: bool,
    /// Whether there is room below the timeline for the bar that shows the run's outcome for each value of a parameter.
    pub(crate) has_strip: bool,
}

/// Returns the time at which activity in the run ends, plus a margin.
fn active_until(session: &Session) -> Time {
    let (run, end) = (session.run(), session.run().end());
    let requests = run.history().operations().iter().map(|one| one.returned.map_or(end, |(at, ..)| at));
    let mut last = requests.max().unwrap_or(end);
    for fault in run.faults() {
        last = last.max(fault.until.unwrap_or(end));
    }
    last = run.violations().iter().fold(last, |last, violation| last.max(violation.at));
    let original = session.what_changed().map(|changed| &changed.comparison.original);
    for summary in RunSummary::finished(run).iter().chain(original) {
        last = summary.outages.iter().fold(last, |last, outage| last.max(outage.until));
        last = summary.requests.iter().fold(last, |last, request| last.max(request.ended().unwrap_or(end)));
    }
    // Round up to a quarter of the run so that the axis stays still while a parameter changes.
    let quarter = end.0.div_ceil(4).max(1);
    let fitted = Time((last.0 + last.0 / 10).div_ceil(quarter).max(1) * quarter).min(end);
    if session.frame().at > fitted { end } else { fitted }
}

/// Returns a row's label, which is empty if the left margin is too narrow for it.
pub(super) fn row_label(text: &str, y: f64, lanes: &Lanes) -> Shape {
    let text = if lanes.left >= LABELS * lanes.scale { text } else { "" };
    Shape::words("row-name", (lanes.left - 10.0 * lanes.scale, y), text).with("aria-hidden", "true")
}

fn axis(lanes: &Lanes, until: Time, top: f64, bottom: f64) -> Vec<Shape> {
    let ticks = lanes
        .ticks()
        .into_iter()
        .filter(|tick| tick.x <= lanes.x(until) + 0.5)
        .filter(|tick| tick.x + label_room(&tick.label, lanes.scale) - 18.0 <= lanes.width);
    let tick = |tick: quorate::view::Tick| {
        let line = Shape::path("", format!("M{} {}V{}", round(tick.x), round(top), round(bottom)));
        Shape::group("axis-tick", vec![line, Shape::words("", (tick.x, 0.4 * top), tick.label)])
    };
    ticks.map(tick).collect()
}

#[component]
pub(crate) fn Glance(props: &GlanceProps) -> Html {
    let GlanceProps { panel, movable, has_strip } = props;
    let PanelProps { host, lang, .. } = panel;
    let lang = *lang;
    let (field, head) = (use_node_ref(), use_node_ref());
    let Size { width, height, .. } = use_size(&field);
    let scale = (height / HEIGHTS.iter().sum::<f64>()).max(1.0);
    let [above, outcomes, below] = HEIGHTS.map(|height| height * scale);
    let outcomes = if height < above + outcomes { 0.0 } else { outcomes };
    let (held, shown) = (use_mut_ref(|| false), use_mut_ref(|| (0.0, 0.0)));
    // Do not rescale the axis during a drag.
    if !*held.borrow() && !host.handled().is_dragged.get() || shown.borrow().1 == 0.0 {
        shown.replace_with(|shown| {
            host.read(|session| {
                if session.is_live() {
                    recent::window(*shown, session.frame().at, width)
                } else {
                    (0.0, active_until(session).0 as f64)
                }
            })
        });
    }
    let (end, is_live, known) =
        host.read(|session| (session.end(), session.is_live(), recent::known_until(session)));
    let plain = Lanes::new(width, 1.0, 1, *shown.borrow(), scale);
    let lanes =
        Lanes { left: if width < 560.0 { 10.0 } else { LABELS * scale }, right: 10.0, scale, ..plain };
    use_playhead(host, &head, lanes);
    let scenario = host.read(|session| Rc::clone(session.scenario()));
    let (at, has_pins) = host.read(|session| {
        let is_own = |hand| !session.origin().interventions.contains(hand);
        let has_lied = scenario.lies.iter().any(|lie| !session.origin().lies.contains(lie));
        (session.frame().at, has_lied || scenario.interventions.iter().any(is_own))
    });
    let listed = listed_faults(host, &scenario, is_live.then(|| (lanes.begin(), known)));
    let (top, lines) = (above + outcomes, listed.len().min(LINES) as f64);
    let row = (below / (lines + f64::from(has_pins))).min(LINE * scale);
    let windows = host.read(|session| windows(host, session, &listed, &lanes, (top, row), *movable, lang));
    let mut ground = axis(&lanes, end, above, height);
    ground.push(row_label(text!("Faults").get(lang), top + row / 2.0, &lanes));
    let faults = windows.into_iter().map(|mark| {
        let place = mark.place;
        if *movable {
            let planned = PlannedFault(Rc::clone(&scenario), place);
            let label = mark.panes.first().filter(|_| listed.len() <= LINES).map(|pane| label(pane, &mark.label, &lanes));
            return html! { <Window key={place} host={host.clone()} {mark} {planned} {lanes} chosen=true {label} {lang} /> };
        }
        fixed_fault(&mark, scale)
    });
    let [onpointerdown, onpointermove, onpointerup] = seek_by_pointer(host, &field, held, lanes, end);
    let onkeydown = seek_by_key(host.clone(), end);
    let pins = has_pins
        .then(|| host.pins(PinsProps { panel: panel.clone(), lanes, line: Some(top + (lines + 0.5) * row) }));
    let has_faults = scenario.faults.iter().any(|planned| planned.enabled);
    let hint = if has_faults { crate::words::STRIP_HINT } else { crate::words::STRIP_NO_FAULT };
    let strip = has_strip.then(|| {
        let hint =
            || html! { <div class="strip timed"><p>{ if *movable && !(is_live && listed.is_empty()) { hint.get(lang) } else { "" } }</p></div> };
        host.strip(StripProps { panel: panel.clone(), lanes }).unwrap_or_else(hint)
    });
    let glance = html! {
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
                aria-valuetext={moment(at)}
                {onkeydown}
            ></div>
            <div class="glance-head" ref={head}></div>
            <svg width="100%" height="100%">
                <g aria-hidden="true">{ elements(ground) }</g>
                <g transform={format!("translate(0 {})", round(above))}>if outcomes > 0.0 { { host.outcomes(OutcomesProps { panel: panel.clone(), lanes, height: outcomes }) } }</g>
                <g>{ for faults }</g>
                { pins }
            </svg>
        </div>
    };
    html! { <>{ glance }<div>{ for strip }</div></> }
}

/// Moves the playhead in every animation frame, without rendering the component again.
#[hook]
fn use_playhead(host: &Host, head: &NodeRef, lanes: Lanes) {
    let (host, head) = (host.clone(), head.clone());
    use_effect_with((host, lanes), move |(host, lanes)| {
        let lanes = *lanes;
        let painter = move |session: &Session| {
            let x = lanes.x(session.frame().at.clamp(lanes.begin(), lanes.end()));
            dom::set_property(&head, "transform", &format!("translateX({x:.1}px)"));
        };
        let guard = host.on_paint(Rc::new(painter));
        move || drop(guard)
    });
}

/// Returns the indices of the faults to draw. A live run may have many faults, so it shows only those that overlap
/// `live_window` or are being dragged.
fn listed_faults(host: &Host, scenario: &Scenario, live_window: Option<(Time, Time)>) -> Vec<usize> {
    let is_listed = |fault: &FaultSpec| {
        live_window
            .is_none_or(|(start, end)| fault.from <= end && fault.until.is_none_or(|until| until >= start))
    };
    let dragged = host
        .handled()
        .parameter
        .get()
        .filter(|_| host.handled().is_dragged.get())
        .and_then(|parameter| parameter.fault());
    Vec::from_iter((0..scenario.faults.len()).filter(|index| {
        dragged == Some(*index) || scenario.fault_spec(*index).as_ref().is_some_and(is_listed)
    }))
}

/// Renders a fault that cannot be dragged.
fn fixed_fault(mark: &WindowMark, scale: f64) -> Html {
    let place = mark.place;
    let pane = mark.panes.first().copied().unwrap_or(Pane { x: 0.0, y: 0.0, width: 0.0, height: 0.0 });
    html! {
        <g key={place} class={mark.class.clone()} role="img" aria-label={mark.name.clone()}>
            <title>{ mark.name.clone() }</title>
            <rect class="fault-body" x={round(pane.x)} y={round(pane.y)} width={round(pane.width)} height={round(pane.height)} rx="4" />
            { element(pane_label(&pane, scale, mark.labels())) }
        </g>
    }
}

/// Returns the pointer-down, pointer-move and pointer-up handlers that drag the playhead.
fn seek_by_pointer(
    host: &Host,
    field: &NodeRef,
    held: Rc<RefCell<bool>>,
    lanes: Lanes,
    end: Time,
) -> [Callback<PointerEvent>; 3] {
    let go = {
        let (host, field) = (host.clone(), field.clone());
        move |event: &PointerEvent| {
            let Some(field) = field.cast::<web_sys::Element>() else { return };
            let x = f64::from(event.client_x()) - field.get_bounding_client_rect().left();
            host.act(Action::Seek(lanes.time(x).min(end)));
        }
    };
    let onpointerdown = {
        let (go, held) = (go.clone(), held.clone());
        Callback::from(move |event: PointerEvent| {
            if event.button() == 0 {
                capture(&event);
                *held.borrow_mut() = true;
                // A finger may be about to scroll the page.
                if event.pointer_type() != "touch" {
                    go(&event);
                }
            }
        })
    };
    let onpointermove = {
        let (go, held) = (go.clone(), held.clone());
        Callback::from(move |event: PointerEvent| {
            if *held.borrow()
                && (event.pointer_type() != "touch" || event.movement_x().abs() >= event.movement_y().abs())
            {
                go(&event);
            }
        })
    };
    let onpointerup = {
        let host = host.clone();
        Callback::from(move |event: PointerEvent| {
            if *held.borrow() && event.type_() == "pointerup" {
                go(&event);
            }
            held.replace(false);
            host.refresh();
        })
    };
    [onpointerdown, onpointermove, onpointerup]
}

/// Returns the handler that moves the playhead with the arrow keys, Home and End.
fn seek_by_key(host: Host, end: Time) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let at = host.read(|session| session.frame().at).0 as f64;
        let by = end.0 as f64 * KEY_SHARE;
        let to = match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => at - by,
            "ArrowRight" | "ArrowUp" => at + by,
            "Home" => 0.0,
            "End" => end.0 as f64,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        host.act(Action::Seek(Time(to.max(0.0) as u64).min(end)));
    })
}

/// Returns the label's rectangle for a fault that has its own row. The label goes next to the bar if the bar is too
/// short.
fn label(pane: &Pane, text: &str, lanes: &Lanes) -> Pane {
    let (wanted, after) = (label_room(text, lanes.scale) + 4.0, lanes.width - pane.x - pane.width);
    match () {
        () if pane.width >= wanted.min(after.max(pane.x)) => {
            Pane { x: pane.x + 4.0, width: pane.width - 4.0, ..*pane }
        }
        () if after >= wanted.min(pane.x) => Pane { x: pane.x + pane.width, width: after, ..*pane },
        () => Pane { x: (pane.x - wanted).max(0.0), width: wanted.min(pane.x), ..*pane },
    }
}

/// Lays out the fault bars in rows. The labels of movable faults include their times.
fn windows(
    host: &Host,
    session: &Session,
    listed: &[usize],
    lanes: &Lanes,
    (top, row): (f64, f64),
    movable: bool,
    lang: Lang,
) -> Vec<WindowMark> {
    let scenario = session.scenario();
    let (known, end) = (recent::known_until(session), lanes.end());
    let faults = scenario.fault_specs();
    let all = Lanes { nodes: scenario.instances(), from: 0.0, ..*lanes };
    let marks = quorate::view::fault_windows(&faults, &all, end, lang).into_iter();
    // Faults that overlap in time go on different rows.
    let mut free = [0.0_f64; LINES];
    let shown = marks.filter_map(|mark| {
        let planned = faults.get(mark.place)?;
        let index = listed
            .iter()
            .position(|index| *index == mark.place)
            .filter(|_| planned.enabled && planned.from <= known)?;
        let fault = &planned.with_end(planned.until.filter(|until| !session.is_live() || *until <= known));
        let [left, right] =
            [fault.from, fault.until.unwrap_or(known)].map(|at| lanes.x(at.clamp(lanes.begin(), end)));
        let own = Some(index).filter(|_| listed.len() <= LINES);
        let line = own.or(free.iter().position(|free| *free <= left)).unwrap_or(LINES - 1);
        free[line] = free[line].max(right);
        let pane = Pane {
            x: left,
            y: top + row * line as f64 + 2.0,
            width: (right - left).max(3.0),
            height: row - 3.0,
        };
        // A narrow bar shows only the first word, so join the list of nodes with non-breaking spaces.
        let kind = Impairment::of(fault, scenario.instances()).kind;
        let mut label = impairment(kind, lang).replace(", ", ",\u{a0}");
        if let (ImpairmentKind::CutOff(_), Some((last, _))) = (kind, Names::ids(&label).last()) {
            label = label[..last.end].replace(' ', "\u{a0}") + &label[last.end..];
        }
        let label = if movable { format!("{label} · {}", times(fault)) } else { label };
        Some(WindowMark {
            label: host.named(&label),
            name: host.fault_name(&mark.name, &fault.kind, lang),
            panes: vec![pane],
            ..mark
        })
    });
    shown.collect()
}
