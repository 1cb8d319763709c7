//! A handle in the diagram that is dragged sideways to set a scenario parameter. It works like a slider without a
//! track.

use super::{Gestures, arrow};
use crate::host::Host;
use crate::words;
use quorate::scenario::Parameter;
use quorate::session::{Action, Selection};
use std::ops::RangeInclusive;
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

/// The amount by which an arrow key changes a time, in µs.
pub(crate) const KEY_STEP: i64 = 10_000;
/// The distance, in px, within which a dragged handle snaps to the narrowest nearby range of values that share an
/// outcome.
const SNAP: f64 = 3.0;

/// A drag in progress.
pub(crate) struct Drag<T> {
    /// The state of the dragged item when the drag began.
    pub(crate) held: T,
    pub(crate) gesture: u32,
    x: f64,
    moved: bool,
}

impl<T> Drag<T> {
    pub(crate) fn new(event: &PointerEvent, held: T, gesture: u32) -> Self {
        Self { held, gesture, x: event.client_x().into(), moved: false }
    }

    /// Returns the horizontal distance dragged so far, divided by `pixels`, or `None` while the gesture could still
    /// be a tap.
    pub(crate) fn follow(&mut self, event: &PointerEvent, pixels: f64) -> Option<i64> {
        event.stop_propagation();
        let dx = f64::from(event.client_x()) - self.x;
        self.moved |= dx.abs() >= 3.0;
        self.moved.then_some((dx / pixels).round() as i64)
    }
}

/// Keeps sending pointer events to the pressed element after the pointer leaves it.
pub(crate) fn capture(event: &PointerEvent) {
    // Yew handles events at the root of the page, so `current_target` is not the pressed element.
    if let Some(pressed) = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok()) {
        let _ = pressed.set_pointer_capture(event.pointer_id());
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct HandleProps {
    pub(crate) host: Host,
    pub(crate) parameter: Parameter,
    pub(crate) class: AttrValue,
    /// The handle's accessible name. `text` holds its value for screen readers.
    pub(crate) name: String,
    pub(crate) text: String,
    /// The number of pixels per unit of the parameter, which is a vote or a µs.
    pub(crate) pixels: f64,
    /// Whether the handle is a tab stop.
    pub(crate) is_stop: bool,
    pub(crate) children: Html,
}

/// Returns a parameter's value in the focused run, and the range over which it can be dragged.
fn state(host: &Host, parameter: Parameter) -> Option<(u64, RangeInclusive<u64>)> {
    host.value(parameter).zip(host.read(|session| parameter.range(session.focused().scenario())))
}

/// Sets a scenario parameter to `from + by`, snapping a fault's time to a nearby outcome range. Returns whether the
/// result is within the parameter's limits.
fn shift(host: &Host, parameter: Parameter, (from, by): (u64, i64), reach: u64, gesture: u32) -> bool {
    let mut value = from.saturating_add_signed(by);
    if parameter.fault().is_some() {
        // Whole milliseconds are easier to read.
        value = (value + 500) / 1_000 * 1_000;
        let ranges = host.ranges(parameter);
        let all = ranges.as_deref().unwrap_or_default().iter().map(|range| &range.values);
        let near = all.filter(|own| *own.start() <= value + reach && value <= own.end() + reach);
        if let Some(narrowest) = near.min_by_key(|own| own.end() - own.start()).filter(|_| reach > 0) {
            value = value.clamp(*narrowest.start(), *narrowest.end());
        }
    }
    host.set(parameter, value, Some(gesture));
    from.checked_add_signed(by).is_some()
        && state(host, parameter).is_none_or(|(_, range)| range.contains(&value))
}

/// Returns whether a parameter belongs to a fault that is scheduled to end after the run ends.
fn outlasts(host: &Host, parameter: Parameter) -> bool {
    host.read(|session| {
        let scenario = session.focused().scenario();
        let until = parameter.fault().and_then(|place| scenario.faults.get(place)?.fault.until);
        until.is_some_and(|until| until.0 > scenario.duration.0)
    })
}

/// Shows a notification that explains why a parameter cannot move any further.
fn at_limit(host: &Host, parameter: Parameter, is_up: bool) {
    let text = match (parameter, is_up) {
        (Parameter::End(_), true) => words::FOR_GOOD,
        (Parameter::End(_), false) | (Parameter::Start(_), true) => words::ENDS_LATER,
        (Parameter::Threshold(_), _) => words::NEEDS_SOME,
        (Parameter::Weight(_), _) => return,
        _ => words::WITHIN_RUN,
    };
    host.notify(text.get(host.lang()));
}

#[component]
pub(crate) fn Handle(props: &HandleProps) -> Html {
    let HandleProps { host, parameter, class, name, text, pixels, is_stop, children } = props.clone();
    // The value and the scale at the start of a drag, and whether the user has been notified of a limit.
    let drag = use_mut_ref(|| None::<Drag<(u64, f64, bool)>>);
    // Whether the fault already outlasted the run before the drag, in which case no notification is needed.
    let outlasted = use_memo((), |()| std::cell::Cell::new(false));
    let gestures = use_memo((), |()| Gestures::new(&host));
    let take = {
        let host = host.clone();
        move |is_dragged: bool| {
            let selection = parameter.fault().map(Selection::Fault);
            if let Some(selection) = selection.filter(|own| host.read(|session| session.selection() != *own))
            {
                host.act(Action::Select(selection));
            }
            host.handle(parameter, is_dragged);
        }
    };
    let onpointerdown = {
        let (host, drag, take, outlasted) = (host.clone(), drag.clone(), take.clone(), outlasted.clone());
        move |event: PointerEvent| {
            if event.button() != 0 {
                return;
            }
            host.suspend(true);
            let Some((value, _)) = state(&host, parameter) else { return };
            event.stop_propagation();
            capture(&event);
            outlasted.set(outlasts(&host, parameter));
            *drag.borrow_mut() = Some(Drag::new(&event, (value, pixels, false), host.gesture()));
            take(true);
        }
    };
    let onpointermove = {
        let (host, drag) = (host.clone(), drag.clone());
        move |event: PointerEvent| {
            let mut drag = drag.borrow_mut();
            let Some(drag) = drag.as_mut() else { return };
            let (from, pixels, is_told) = drag.held;
            let Some(by) = drag.follow(&event, pixels) else { return };
            // The Details view does not snap, because its timeline can be zoomed instead.
            let reach = if host.is_told() { (SNAP / pixels) as u64 } else { 0 };
            if !shift(&host, parameter, (from, by), reach, drag.gesture) && !is_told {
                drag.held.2 = true;
                at_limit(&host, parameter, by > 0);
            }
        }
    };
    let onpointerup = {
        let (drag, host) = (drag.clone(), host.clone());
        Callback::from(move |_: PointerEvent| {
            let Some(drag) = drag.take() else { return };
            host.handle(parameter, false);
            host.suspend(false);
            if drag.moved && !drag.held.2 && !outlasted.get() && outlasts(&host, parameter) {
                host.notify(words::OUTLASTS.get(host.lang()));
            }
        })
    };
    let onfocus = move |_: FocusEvent| take(drag.borrow().is_some());
    let onkeydown = {
        let host = host.clone();
        move |event: KeyboardEvent| adjust_by_key(&host, parameter, &gestures, &event)
    };
    let unit = if parameter.fault().is_some() { 1_000 } else { 1 };
    let (value, range) = state(&host, parameter).unwrap_or((0, 0..=0));
    let [value, least, most] = [value, *range.start(), *range.end()].map(|value| (value / unit).to_string());
    html! {
        <g
            {class}
            role="slider"
            tabindex={if is_stop { "0" } else { "-1" }}
            aria-label={name}
            aria-valuemin={least}
            aria-valuemax={most}
            aria-valuenow={value}
            aria-valuetext={text}
            {onfocus}
            {onkeydown}
            {onpointerdown}
            {onpointermove}
            onpointerup={onpointerup.clone()}
            onpointercancel={onpointerup}
        >
            { children }
        </g>
    }
}

/// Changes a parameter by one step if an arrow key was pressed. With Shift, the key moves the end of a fault.
fn adjust_by_key(host: &Host, parameter: Parameter, gestures: &Gestures, event: &KeyboardEvent) {
    let moved = match (parameter.fault(), event.shift_key()) {
        (Some(place), true) => Parameter::End(place),
        (None, true) => return,
        (_, false) => parameter,
    };
    let Some(is_up) = arrow(event) else { return };
    host.suspend(true);
    // Read the value from the session, because the previous key press may not have been rendered yet.
    let Some((value, _)) = state(host, moved) else { return };
    event.prevent_default();
    event.stop_propagation();
    let step = if parameter.fault().is_some() { KEY_STEP } else { 1 };
    host.handle(parameter, false);
    if !shift(host, moved, (value, if is_up { step } else { -step }), 0, gestures.now()) {
        at_limit(host, moved, is_up);
    }
    host.suspend(false);
}
