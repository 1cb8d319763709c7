//! The windows of faults on the lanes, which can be moved, resized, switched and removed by pointer or
//! keyboard.

use crate::canvas::shapes::element;
use crate::canvas::words;
use crate::controls::Gestures;
use crate::host::Host;
use quorate::draw::{self, pane_label, round};
use quorate::model::{Lang, Span, Time, said};
use quorate::scenario::{Planned, Scenario};
use quorate::session::{Action, Edit, Selection};
use quorate::sim::Fault;
use quorate::view::{Lanes, Pane, WindowMark};
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

/// The step of an arrow key, in µs.
pub(super) const KEY_STEP: i64 = 10_000;
/// The shortest window.
const LEAST: Span = Span::ms(1);
/// Half the width of the handle at an edge, in px.
const GRIP: f64 = 5.0;
/// Half the smallest width of the handle that moves the whole window, in px.
const BODY: f64 = 6.0;
/// The most boxes of a window that are elements of their own, with round corners.
const ROUND_MAX: usize = 4;

/// The part of a window that is being dragged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Part {
    Body,
    Begin,
    End,
}

/// A drag in progress.
pub(super) struct Drag<T> {
    /// What is dragged, as it was at the start.
    pub(super) held: T,
    pub(super) gesture: u32,
    x: f64,
    moved: bool,
}

impl<T> Drag<T> {
    pub(super) fn new(event: &PointerEvent, held: T, gesture: u32) -> Self {
        Self { held, gesture, x: event.client_x().into(), moved: false }
    }

    /// The way since the start, in µs at so many pixels each; `None` while it may still be a tap.
    pub(super) fn follow(&mut self, event: &PointerEvent, pixels: f64) -> Option<i64> {
        event.stop_propagation();
        let dx = f64::from(event.client_x()) - self.x;
        self.moved |= dx.abs() >= 3.0;
        self.moved.then_some((dx / pixels) as i64)
    }
}

/// Keeps the pointer's events at the pressed element when the pointer leaves it.
pub(super) fn capture(event: &PointerEvent) {
    // Yew handles events at the root of the page, so `current_target` is not the pressed element.
    if let Some(pressed) = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok()) {
        let _ = pressed.set_pointer_capture(event.pointer_id());
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct WindowProps {
    pub(super) host: Host,
    pub(super) mark: WindowMark,
    pub(super) planned: PlannedFault,
    pub(super) lanes: Lanes,
    pub(super) end: Time,
    pub(super) chosen: bool,
    pub(super) lang: Lang,
}

/// A fault, by its index in a scenario. Equal if the faults are.
#[derive(Clone)]
pub(super) struct PlannedFault(pub(super) Rc<Scenario>, pub(super) usize);

impl PartialEq for PlannedFault {
    fn eq(&self, other: &Self) -> bool {
        self.get() == other.get()
    }
}

impl PlannedFault {
    fn get(&self) -> Option<&Planned> {
        self.0.faults.get(self.1)
    }
}

/// The fault with a part of it moved by some µs, within the run.
fn moved(fault: &Fault, part: Part, by: i64, end: Time) -> Fault {
    let shift = |at: Time, least: u64, most: u64| {
        let at = i64::try_from(at.0).unwrap_or(i64::MAX).saturating_add(by);
        Time(u64::try_from(at).unwrap_or(0).clamp(least, most.max(least)))
    };
    // Rounds to whole milliseconds, which are easier to read.
    let whole = |at: Time| Time((at.0 + 500) / 1_000 * 1_000);
    match part {
        Part::Body => fault.moved_to(whole(shift(fault.from, 0, end.0.saturating_sub(LEAST.0)))),
        Part::Begin => {
            let most = fault.until.unwrap_or(end).0.saturating_sub(LEAST.0);
            Fault { from: whole(shift(fault.from, 0, most)), ..fault.clone() }
        }
        Part::End => {
            let until = whole(shift(fault.until.unwrap_or(end), fault.from.0 + LEAST.0, u64::MAX / 4));
            Fault { until: Some(until), ..fault.clone() }
        }
    }
}

/// The window of a fault.
#[component]
pub(super) fn Window(props: &WindowProps) -> Html {
    let WindowProps { host, mark, planned, lanes, end, chosen, lang } = props;
    let place = mark.place;
    let drag = use_mut_ref(|| None::<Drag<(Part, Fault)>>);
    let gestures = use_memo((), |()| Gestures::new(&props.host));
    let fault = planned.get().cloned();
    let (end, scale) = (*end, lanes.pixels());

    let hold = |part: Part| {
        let (host, drag, fault) = (host.clone(), drag.clone(), fault.clone());
        Callback::from(move |event: PointerEvent| {
            let Some(fault) = fault.as_ref().filter(|_| event.button() == 0) else { return };
            event.stop_propagation();
            capture(&event);
            *drag.borrow_mut() = Some(Drag::new(&event, (part, fault.fault.clone()), host.gesture()));
            host.act(Action::Select(Selection::Fault(place)));
        })
    };
    let onpointermove = {
        let (host, drag) = (host.clone(), drag.clone());
        Callback::from(move |event: PointerEvent| {
            let mut drag = drag.borrow_mut();
            let Some(drag) = drag.as_mut() else { return };
            let Some(by) = drag.follow(&event, scale) else { return };
            let fault = moved(&drag.held.1, drag.held.0, by, end);
            host.act(Action::Edit(Edit::SetFault(place, fault), Some(drag.gesture)));
        })
    };
    let drop = {
        let drag = drag.clone();
        Callback::from(move |_: PointerEvent| *drag.borrow_mut() = None)
    };
    let onkeydown = {
        let host = host.clone();
        Callback::from(move |event: KeyboardEvent| {
            // Reads the present state, as the result of the last key may not be rendered yet.
            let Some(planned) = host.read(|session| session.focused().scenario().faults.get(place).cloned())
            else {
                return;
            };
            let by = match event.key().as_str() {
                "ArrowLeft" => -KEY_STEP,
                "ArrowRight" => KEY_STEP,
                "e" | "E" if !event.ctrl_key() && !event.meta_key() => {
                    host.act(Action::Edit(Edit::EnableFault(place, !planned.enabled), None));
                    0
                }
                "Delete" | "Backspace" => {
                    remove(&host, Edit::RemoveFault(place));
                    0
                }
                "Enter" | " " => {
                    host.act(Action::Select(Selection::Fault(place)));
                    0
                }
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            if by != 0 {
                let part = if event.shift_key() { Part::End } else { Part::Body };
                let fault = moved(&planned.fault, part, by, end);
                host.act(Action::Edit(Edit::SetFault(place, fault), Some(gestures.now())));
            }
        })
    };
    let onfocus = {
        let host = host.clone();
        Callback::from(move |_: FocusEvent| {
            if host.read(|session| session.selection() != Selection::Fault(place)) {
                host.act(Action::Select(Selection::Fault(place)));
            }
        })
    };
    let panes = mark.panes.as_slice();
    // A fault that hits no node has no box, but can still be reached by keyboard.
    let first = panes.first().unwrap_or(&Pane { x: 0.0, y: 0.0, width: 0.0, height: 0.0 });
    let handles = handles(first);
    let class = classes!(mark.class.clone(), chosen.then_some("chosen"));
    let from = fault.as_ref().map_or(0, |planned| planned.fault.from.0 / 1_000);
    html! {
        <g
            {class}
            role="slider"
            tabindex="0"
            aria-label={mark.label.clone()}
            aria-valuemin="0"
            aria-valuemax={(end.0 / 1_000).to_string()}
            aria-valuenow={from.to_string()}
            aria-valuetext={mark.name.clone()}
            {onkeydown}
            {onfocus}
            {onpointermove}
            onpointerup={drop.clone()}
            onpointercancel={drop}
        >
            <title>{ &mark.name }</title>
            if panes.len() <= ROUND_MAX {
                { for panes.iter().map(|pane| element(draw::pane(mark, pane))) }
            } else {
                <path class="fault-body" d={boxes(panes, first.x, first.width)} />
            }
            { text(mark, first, place == 0 && planned.0.recording.is_none(), lanes.scale, *lang) }
            <path class="fault-grips" d={panes.iter().map(grips).collect::<String>()} />
            <>{ for handles.map(|(part, class, x, width)| html! {
                <path key={class} {class} d={boxes(panes, x, width)} onpointerdown={hold(part)} />
            }) }</>
        </g>
    }
}

/// The path of a box at the height of each pane.
fn boxes(panes: &[Pane], x: f64, width: f64) -> String {
    let (x, width) = (round(x), round(width));
    let one = |pane: &Pane| {
        ["M", &x, " ", &round(pane.y), "h", &width, "v", &round(pane.height), "H", &x, "z"].concat()
    };
    panes.iter().map(one).collect()
}

/// The handles of a window with their position and width: one at each edge, and one for the whole window,
/// which has room however short the window is.
fn handles(pane: &Pane) -> [(Part, &'static str, f64, f64); 3] {
    let (middle, half) = (pane.x + pane.width / 2.0, (pane.width / 2.0 - GRIP).max(BODY));
    let (left, right) = (middle - half, middle + half);
    [
        (Part::Body, "fault-hold", left, right - left),
        (Part::Begin, "fault-edge", left - 2.0 * GRIP, 2.0 * GRIP),
        (Part::End, "fault-edge end", right, 2.0 * GRIP),
    ]
}

/// The path of two small bars at the edges, which show that they can be dragged.
fn grips(pane: &Pane) -> String {
    let (top, high) = (pane.y + pane.height * 0.28, pane.height * 0.44);
    let (left, right) = (pane.x + 3.0, pane.x + pane.width - 3.0);
    if pane.width < 14.0 {
        return String::new();
    }
    format!("M{left:.1} {top:.1}v{high:.1}M{right:.1} {top:.1}v{high:.1}")
}

/// The label, as far as it fits. The first window also explains how to change it.
fn text(mark: &WindowMark, pane: &Pane, first: bool, scale: f64, lang: Lang) -> Html {
    let hint = text!("drag to move, edges to resize").get(lang);
    let long = (first && mark.solid).then(|| format!("{} · {hint}", mark.label));
    let texts = long.as_deref().into_iter().chain(mark.labels());
    element(pane_label(pane, scale, texts))
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct ChipProps {
    pub(super) host: Host,
    pub(super) mark: WindowMark,
    pub(super) planned: PlannedFault,
    pub(super) lang: Lang,
}

/// Buttons for the selected fault: switch it on or off, or remove it.
#[component]
pub(super) fn Chip(props: &ChipProps) -> Html {
    let ChipProps { host, mark, planned, lang } = props;
    let place = mark.place;
    let node = use_node_ref();
    let pane = mark.panes.first().copied();
    let on = planned.get().is_some_and(|planned| planned.enabled);
    let times = planned.get().map(|planned| times(&planned.fault)).unwrap_or_default();
    {
        let node = node.clone();
        // The text may have changed the width of the buttons.
        use_effect_with((pane, *lang, on, times.clone()), move |(pane, ..)| {
            let Some(pane) = pane else { return };
            let Some(element) = node.cast::<web_sys::HtmlElement>() else { return };
            let room = element.offset_parent().map_or(0.0, |parent| f64::from(parent.client_width()));
            let wide = f64::from(element.offset_width());
            let beside = pane.x + pane.width + 8.0;
            let x = beside.min(room - wide - 8.0).max(0.0);
            // Without room beside the window they stand below it.
            let y = if x < beside { pane.y + pane.height + 4.0 } else { pane.y + pane.height / 2.0 - 12.0 };
            let y = y.max(0.0);
            // The limit holds at once if the timeline gets narrower, before its panes have moved.
            let place = format!("translate(min({x:.0}px, 100cqw - 100%), {y:.0}px)");
            crate::platform::dom::set_property(&node, "transform", &place);
        });
    }
    let switch = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| host.act(Action::Edit(Edit::EnableFault(place, !on), None)))
    };
    let remove = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| host.act(Action::Edit(Edit::RemoveFault(place), None)))
    };
    let stay = Callback::from(|event: PointerEvent| event.stop_propagation());
    html! {
        <div class="pic-chip" ref={node} onpointerdown={stay} role="group" aria-label={mark.name.clone()}>
            <span>{ times }</span>
            <button aria-pressed={on.to_string()} onclick={switch} title={words::SWITCH.get(*lang)}>
                { if on { words::ON.get(*lang) } else { words::OFF.get(*lang) } }
            </button>
            <button onclick={remove} title={words::REMOVE.get(*lang)} aria-label={words::REMOVE.get(*lang)}>{ "×" }</button>
        </div>
    }
}

/// Start and end of a fault.
pub(super) fn times(fault: &Fault) -> String {
    let from = fault.from.as_ms();
    fault
        .until
        .map_or_else(|| format!("{from:.0} ms →"), |until| format!("{from:.0}–{:.0} ms", until.as_ms()))
}

/// The accessible name of a violation's flag.
pub(super) fn flag_name(name: &str, at: Time, lang: Lang) -> String {
    let at = format!("{:.0} ms", at.as_ms());
    said!(lang, "{name} {broken_here} ({at})", name, broken_here = words::BROKEN_HERE, at)
}

/// The accessible name of the sign where a property did not come true in time.
pub(super) fn stuck_name(name: &str, at: Time, lang: Lang) -> String {
    let at = format!("{:.0} ms", at.as_ms());
    said!(lang, "{name} {stuck_here} ({at})", name, stuck_here = words::STUCK_HERE, at)
}

/// The windows of all faults of a scenario.
pub(super) fn marks(host: &Host, scenario: &Scenario, lanes: &Lanes, lang: Lang) -> Vec<WindowMark> {
    let faults = scenario.faults.iter().map(|planned| (&planned.fault, planned.enabled));
    let named = |mark: WindowMark| {
        let (fault, stop) = (&scenario.faults[mark.place].fault, crate::words::CLEAN_STOP.get(lang));
        let label = if scenario.is_stop(fault) { stop.to_owned() } else { host.named(&mark.label) };
        WindowMark { name: host.fault_name(&mark.name, scenario.is_stop(fault), lang), label, ..mark }
    };
    quorate::view::windows(faults, lanes, Time(scenario.duration.0), lang).into_iter().map(named).collect()
}

/// Removes what has the focus from the timeline. The playhead takes the focus.
pub(super) fn remove(host: &Host, edit: Edit) {
    crate::platform::dom::focus(".glance-scrub, .pic-head");
    host.act(Action::Edit(edit, None));
}
