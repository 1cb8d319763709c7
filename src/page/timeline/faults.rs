//! The windows of faults on the lanes, which can be moved, resized, switched and removed by pointer or
//! keyboard.

use crate::canvas::shapes::element;
use crate::canvas::words;
use crate::controls::handle::Handle;
use crate::host::Host;
use crate::words::say;
use quorate::draw::{self, pane_label, round};
use quorate::model::{Lang, Text, Time, said};
use quorate::scenario::{Parameter, Scenario};
use quorate::session::{Action, Edit, Selection, Session};
use quorate::sim::FaultSpec;
use quorate::view::{Lanes, Pane, WindowMark, names};
use std::rc::Rc;
use yew::prelude::*;

/// Half the width of the handle at an edge, in px.
const GRIP: f64 = 5.0;
/// Half the smallest width of the handle that moves the whole window, in px.
const BODY: f64 = 6.0;
/// The most boxes of a window that are elements of their own, with round corners.
const ROUND_MAX: usize = 4;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct WindowProps {
    pub(super) host: Host,
    pub(super) mark: WindowMark,
    pub(super) planned: PlannedFault,
    pub(super) lanes: Lanes,
    pub(super) chosen: bool,
    /// The box of the label, if that is not the first box of the window.
    #[prop_or_default]
    pub(super) label: Option<Pane>,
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
    fn get(&self) -> Option<FaultSpec> {
        self.0.fault_spec(self.1)
    }
}

/// The window of a fault, with a handle for each edge and one for the whole.
#[component]
pub(super) fn Window(props: &WindowProps) -> Html {
    let WindowProps { host, mark, planned, lanes, chosen, label, lang } = props;
    let (place, lang) = (mark.place, *lang);
    let onkeydown = {
        let host = host.clone();
        Callback::from(move |event: KeyboardEvent| {
            // Reads the present state, as the result of the last key may not be rendered yet.
            let is_on = |session: &Session| Some(session.focused().scenario().faults.get(place)?.enabled);
            let Some(is_on) = host.read(is_on) else { return };
            match event.key().as_str() {
                "e" | "E" if !event.ctrl_key() && !event.meta_key() && !host.is_told() => {
                    host.act(Action::Edit(Edit::EnableFault(place, !is_on), None));
                }
                "Delete" | "Backspace" => remove(&host, Edit::RemoveFault(place)),
                "Enter" | " " => host.act(Action::Select(Selection::Fault(place))),
                _ => return,
            }
            event.prevent_default();
            event.stop_propagation();
        })
    };
    let panes = mark.panes.as_slice();
    // A fault that hits no node has no box, but can still be reached by keyboard.
    let first = panes.first().unwrap_or(&Pane { x: 0.0, y: 0.0, width: 0.0, height: 0.0 });
    // The handle of the whole has room however short the window is.
    let (middle, half) = (first.x + first.width / 2.0, (first.width / 2.0 - GRIP).max(BODY));
    let handle = |parameter: Parameter, class: &'static str, name: String, shapes: Html| {
        // The edges follow the whole once that has the focus.
        let is_stop = *chosen || parameter == Parameter::Fault(place);
        html! { <Handle host={host.clone()} {parameter} {class} {name} text={mark.name.clone()} pixels={lanes.pixels()} {is_stop}>{ shapes }</Handle> }
    };
    let kind = planned.get().map(|fault| fault.kind);
    let what = kind.map(|kind| host.named(&names::fault_title(&kind, planned.0.instances(), lang)));
    let edge = |parameter: Parameter, name: Text, x: f64, grip: f64| {
        let grips = panes.iter().filter(|pane| pane.width >= 14.0 || label.is_some());
        let grips: String = grips
            .map(|pane| format!("M{grip:.1} {:.1}v{:.1}", pane.y + pane.height * 0.28, pane.height * 0.44))
            .collect();
        let shapes = html! { <><path class="fault-grips" d={grips} /><path class="fault-edge" d={boxes(panes, x, 2.0 * GRIP)} /></> };
        handle(
            parameter,
            "fault-end",
            say(name, lang, &[("what", what.as_deref().unwrap_or_default())]),
            shapes,
        )
    };
    let has_hint = place == 0 && planned.0.recording.is_none() && !host.is_told();
    let whole = html! {
        <>
            <title>{ &mark.name }</title>
            if panes.len() <= ROUND_MAX {
                { for panes.iter().map(|pane| element(draw::pane(mark, pane))) }
            } else {
                <path class="fault-body" d={boxes(panes, first.x, first.width)} />
            }
            { text(mark, label.as_ref().unwrap_or(first), has_hint, lanes.scale, lang) }
            <path class="fault-hold" d={boxes(panes, middle - half, 2.0 * half)} />
        </>
    };
    html! {
        <g class={classes!(mark.class.clone(), chosen.then_some("chosen"))} {onkeydown}>
            { handle(Parameter::Fault(place), "fault-whole", mark.label.clone(), whole) }
            { edge(Parameter::Start(place), crate::words::FAULT_START, middle - half - 2.0 * GRIP, first.x + 3.0) }
            { edge(Parameter::End(place), crate::words::FAULT_END, middle + half, first.x + first.width - 3.0) }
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

/// The label, as far as it fits. The first window also explains how to change it.
fn text(mark: &WindowMark, pane: &Pane, first: bool, scale: f64, lang: Lang) -> Html {
    let hint = text!("drag to move, or drag an edge to resize").get(lang);
    let long = (first && mark.solid).then(|| format!("{} · {hint}", mark.label));
    // Where not even the words fit, the first one stands with the times.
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
    let times = planned.get().map(|fault| times(&fault)).unwrap_or_default();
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
pub(super) fn times(fault: &FaultSpec) -> String {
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
pub(super) fn marks(
    host: &Host,
    scenario: &Scenario,
    end: Time,
    lanes: &Lanes,
    lang: Lang,
) -> Vec<WindowMark> {
    let faults = scenario.fault_specs();
    let named = |mark: WindowMark| {
        let kind = &faults[mark.place].kind;
        let label = crate::words::manner_text(kind)
            .map_or_else(|| host.named(&mark.label), |text| text.get(lang).to_owned());
        WindowMark { name: host.fault_name(&mark.name, kind, lang), label, ..mark }
    };
    quorate::view::fault_windows(&faults, lanes, end, lang).into_iter().map(named).collect()
}

/// Removes what has the focus from the timeline. The playhead takes the focus.
pub(super) fn remove(host: &Host, edit: Edit) {
    crate::platform::dom::focus(".glance-scrub, .pic-head");
    host.act(Action::Edit(edit, None));
}
