//! The fault bars on the timeline, which can be moved, resized, toggled and removed with a pointer or the keyboard.

use crate::canvas::shapes::render_shape;
use crate::canvas::words;
use crate::controls::handle::DragHandle;
use crate::host::Host;
use crate::words::localize;
use quorate::draw::{self, fault_box_label, round};
use quorate::model::{Lang, Text, Time, said};
use quorate::scenario::{Parameter, Scenario};
use quorate::session::{Command, FaultEdit, Playback, Selection, Session};
use quorate::sim::Fault;
use quorate::view::{FaultBarRect, Lanes, TimelineFaultBar};
use quorate::wording;
use std::rc::Rc;
use yew::prelude::*;

/// Half the width of the resize handle at each edge of a bar.
const EDGE_HANDLE_HALF_WIDTH_PX: f64 = 5.0;
/// Half the minimum width of the handle that moves the whole bar.
const MOVE_HANDLE_HALF_WIDTH_PX: f64 = 6.0;
/// The maximum number of rectangles in a fault bar that are drawn separately with rounded corners. A bar with more
/// is drawn as one path.
const ROUNDED_RECTS_MAX: usize = 4;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct FaultBarViewProps {
    pub(super) host: Host,
    pub(super) mark: TimelineFaultBar,
    pub(super) planned: ScenarioFaultRef,
    pub(super) lanes: Lanes,
    pub(super) chosen: bool,
    /// The rectangle that holds the label. Defaults to the bar's first rectangle.
    #[prop_or_default]
    pub(super) label: Option<FaultBarRect>,
    pub(super) lang: Lang,
}

/// A scenario and the index of one of its faults. Equality compares only the faults.
#[derive(Clone)]
pub(super) struct ScenarioFaultRef(pub(super) Rc<Scenario>, pub(super) usize);

impl PartialEq for ScenarioFaultRef {
    fn eq(&self, other: &Self) -> bool {
        self.get() == other.get()
    }
}

impl ScenarioFaultRef {
    fn get(&self) -> Option<&Fault> {
        self.0.faults.get(self.1)
    }
}

/// A fault's bar on the timeline, with a resize handle at each edge and a handle that moves it.
#[component]
pub(super) fn FaultBarView(props: &FaultBarViewProps) -> Html {
    let FaultBarViewProps { host, mark, planned, lanes, chosen, label, lang } = props;
    let (place, lang) = (mark.place, *lang);
    let onkeydown = host.callback(move |host, event: KeyboardEvent| {
        // Read the current state, because the previous key press may not have been rendered yet.
        let is_on = |session: &Session| Some(session.focused().scenario().faults.get(place)?.enabled);
        let Some(is_on) = host.read(is_on) else { return };
        match event.key().as_str() {
            "e" | "E" if !event.ctrl_key() && !event.meta_key() && !host.is_narrated() => {
                host.perform(FaultEdit::Enable(place, !is_on));
            }
            "Delete" | "Backspace" => remove_focused_item(host, FaultEdit::Remove(place)),
            "Enter" | " " => host.perform(Playback::Select(Selection::Fault(place))),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    });
    let panes = mark.panes.as_slice();
    // A fault that hits no node has no box, but can still be reached by keyboard.
    let first = panes.first().unwrap_or(&FaultBarRect { x: 0.0, y: 0.0, width: 0.0, height: 0.0 });
    // The move handle keeps a minimum width, however short the bar is.
    let (middle, half) = (
        first.x + first.width / 2.0,
        (first.width / 2.0 - EDGE_HANDLE_HALF_WIDTH_PX).max(MOVE_HANDLE_HALF_WIDTH_PX),
    );
    let handle = |parameter: Parameter, class: &'static str, name: String, shapes: Html| {
        // The edge handles become tab stops only when the fault is selected.
        let is_stop = *chosen || parameter == Parameter::Fault(place);
        html! { <DragHandle host={host.clone()} {parameter} {class} {name} text={mark.name.clone()} pixels={lanes.pixels_per_us()} {is_stop}>{ shapes }</DragHandle> }
    };
    let kind = planned.get().map(|fault| &fault.kind);
    let what = kind.map(|kind| host.apply_names(&wording::fault::title(kind, planned.0.instances(), lang)));
    let edge = |parameter: Parameter, name: Text, x: f64, grip: f64| {
        let grips = panes.iter().filter(|pane| pane.width >= 14.0 || label.is_some());
        let grips: String = grips
            .map(|pane| format!("M{grip:.1} {:.1}v{:.1}", pane.y + pane.height * 0.28, pane.height * 0.44))
            .collect();
        let shapes = html! { <><path class="fault-grips" d={grips} /><path class="fault-edge" d={rectangles_path(panes, x, 2.0 * EDGE_HANDLE_HALF_WIDTH_PX)} /></> };
        handle(
            parameter,
            "fault-end",
            localize(name, lang, &[("what", what.as_deref().unwrap_or_default())]),
            shapes,
        )
    };
    let has_hint = place == 0 && planned.0.recording.is_none() && !host.is_narrated();
    let whole = html! {
        <>
            <title>{ &mark.name }</title>
            if panes.len() <= ROUNDED_RECTS_MAX {
                { for panes.iter().map(|pane| render_shape(draw::fault_box(mark, pane))) }
            } else {
                <path class="fault-body" d={rectangles_path(panes, first.x, first.width)} />
            }
            { render_label(mark, label.as_ref().unwrap_or(first), has_hint, lanes.scale, lang) }
            <path class="fault-hold" d={rectangles_path(panes, middle - half, 2.0 * half)} />
        </>
    };
    html! {
        <g class={classes!(mark.class.clone(), chosen.then_some("chosen"))} {onkeydown}>
            { handle(Parameter::Fault(place), "fault-whole", mark.label.clone(), whole) }
            { edge(Parameter::Start(place), crate::words::FAULT_START, middle - half - 2.0 * EDGE_HANDLE_HALF_WIDTH_PX, first.x + 3.0) }
            { edge(Parameter::End(place), crate::words::FAULT_END, middle + half, first.x + first.width - 3.0) }
        </g>
    }
}

/// Returns an SVG path with one rectangle at the vertical position of each pane.
fn rectangles_path(panes: &[FaultBarRect], x: f64, width: f64) -> String {
    let (x, width) = (round(x), round(width));
    let one = |pane: &FaultBarRect| {
        ["M", &x, " ", &round(pane.y), "h", &width, "v", &round(pane.height), "H", &x, "z"].concat()
    };
    panes.iter().map(one).collect()
}

/// Renders the longest version of the label that fits. The first bar also gets a hint on how to edit it.
fn render_label(mark: &TimelineFaultBar, pane: &FaultBarRect, first: bool, scale: f64, lang: Lang) -> Html {
    let hint = text!("drag to move, or drag an edge to resize").get(lang);
    let long = (first && mark.solid).then(|| format!("{} · {hint}", mark.label));
    // If the description does not fit, fall back to its first word and the times.
    let (first_word, times) = (mark.labels().last().unwrap_or_default(), mark.label.rsplit_once(" · "));
    let timed = times.map(|(_, times)| format!("{first_word} · {times}"));
    let texts = [
        long.as_deref(),
        Some(&mark.label),
        times.map(|(words, _)| words),
        timed.as_deref(),
        Some(first_word),
    ]
    .into_iter()
    .flatten();
    render_shape(fault_box_label(pane, scale, texts))
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct FaultToolbarProps {
    pub(super) host: Host,
    pub(super) mark: TimelineFaultBar,
    pub(super) planned: ScenarioFaultRef,
    pub(super) lang: Lang,
}

/// Buttons for the selected fault: switch it on or off, or remove it.
#[component]
pub(super) fn FaultToolbar(props: &FaultToolbarProps) -> Html {
    let FaultToolbarProps { host, mark, planned, lang } = props;
    let place = mark.place;
    let node = use_node_ref();
    let pane = mark.panes.first().copied();
    let on = planned.get().is_some_and(|fault| fault.enabled);
    let times = planned.get().map(format_time_range).unwrap_or_default();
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
            // Place the buttons below the bar if there is no room next to it.
            let y = if x < beside { pane.y + pane.height + 4.0 } else { pane.y + pane.height / 2.0 - 12.0 };
            let y = y.max(0.0);
            // The CSS limit applies immediately when the timeline shrinks, before the bars are laid out again.
            let place = format!("translate(min({x:.0}px, 100cqw - 100%), {y:.0}px)");
            crate::platform::dom::set_css_property(&node, "transform", &place);
        });
    }
    let switch = host.callback(move |host, _: MouseEvent| host.perform(FaultEdit::Enable(place, !on)));
    let remove = host.callback(move |host, _: MouseEvent| host.perform(FaultEdit::Remove(place)));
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

/// Formats the start and end times of a fault.
pub(super) fn format_time_range(fault: &Fault) -> String {
    let from = fault.from.as_ms();
    fault
        .until
        .map_or_else(|| format!("{from:.0} ms →"), |until| format!("{from:.0}–{:.0} ms", until.as_ms()))
}

/// Returns the accessible name of the timeline marker for a property violation.
pub(super) fn violation_aria_label(name: &str, at: Time, lang: Lang) -> String {
    let at = format!("{:.0} ms", at.as_ms());
    said!(lang, "{name} {broken_here} ({at})", name, broken_here = words::BROKEN_HERE, at)
}

/// Returns the accessible name of the marker for a missed liveness deadline.
pub(super) fn missed_deadline_aria_label(name: &str, at: Time, lang: Lang) -> String {
    let at = format!("{:.0} ms", at.as_ms());
    said!(lang, "{name} {stuck_here} ({at})", name, stuck_here = words::STUCK_HERE, at)
}

/// Lays out and labels the bars for all of a scenario's faults.
pub(super) fn layout_fault_bars(
    host: &Host,
    scenario: &Scenario,
    end: Time,
    lanes: &Lanes,
    lang: Lang,
) -> Vec<TimelineFaultBar> {
    let faults = &scenario.faults;
    let named = |mark: TimelineFaultBar| {
        let kind = &faults[mark.place].kind;
        let label = crate::words::fault_variant_label(kind)
            .map_or_else(|| host.apply_names(&mark.label), |text| text.get(lang).to_owned());
        TimelineFaultBar { name: host.fault_name(&mark.name, kind, lang), label, ..mark }
    };
    quorate::view::fault_windows(faults, lanes, end, lang).into_iter().map(named).collect()
}

/// Removes the focused item from the timeline and moves the focus to the playhead.
pub(super) fn remove_focused_item(host: &Host, edit: impl Into<Command>) {
    crate::platform::dom::focus(".glance-scrub");
    host.perform(edit);
}
