//! A handle in the diagram that is dragged sideways to set a scenario parameter. It works like a slider without a
//! track.

use super::{GestureIdTracker, arrow_key_increases};
use crate::host::Host;
use crate::words;
use quorate::scenario::Parameter;
use quorate::session::{Playback, Selection};
use std::ops::RangeInclusive;
use yew::prelude::*;

/// The amount by which an arrow key changes a time, in µs.
pub(crate) const ARROW_KEY_STEP_US: i64 = 10_000;
/// The distance, in px, within which a dragged handle snaps to the narrowest nearby range of values that share an
/// outcome.
const SNAP_DISTANCE_PX: f64 = 3.0;

/// A drag in progress.
pub(crate) struct Drag<T> {
    /// The state of the dragged item when the drag began.
    pub(crate) start_state: T,
    pub(crate) gesture_id: u32,
    start: (f64, f64),
    has_moved: bool,
}

impl<T> Drag<T> {
    pub(crate) fn new(event: &PointerEvent, start_state: T, gesture_id: u32) -> Self {
        Self {
            start_state,
            gesture_id,
            start: (event.client_x().into(), event.client_y().into()),
            has_moved: false,
        }
    }

    /// Returns the horizontal distance dragged so far, divided by `pixels`, or `None` while the gesture could still
    /// be a tap.
    pub(crate) fn track_pointer(&mut self, event: &PointerEvent, pixels: f64) -> Option<i64> {
        event.stop_propagation();
        let (dx, dy) =
            (f64::from(event.client_x()) - self.start.0, f64::from(event.client_y()) - self.start.1);
        // A finger that moves up or down is scrolling the page.
        self.has_moved |= dx.abs() >= 3.0 && (event.pointer_type() != "touch" || dx.abs() > dy.abs());
        self.has_moved.then_some((dx / pixels).round() as i64)
    }
}

/// Keeps sending pointer events to the pressed element after the pointer leaves it.
pub(crate) fn capture_pointer(event: &PointerEvent) {
    // Yew handles events at the root of the page, so `current_target` is not the pressed element.
    if let Some(pressed) = event.target_dyn_into::<web_sys::Element>() {
        let _ = pressed.set_pointer_capture(event.pointer_id());
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct DragHandleProps {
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
fn value_and_range(host: &Host, parameter: Parameter) -> Option<(u64, RangeInclusive<u64>)> {
    host.parameter_value(parameter).zip(parameter.range(&host.scenario_for(parameter)))
}

/// Sets a scenario parameter to `from + by`, snapping a fault's time to a nearby outcome range. Returns whether the
/// result is within the parameter's limits.
fn shift_parameter(
    host: &Host,
    parameter: Parameter,
    (from, by): (u64, i64),
    snap_distance: u64,
    gesture: u32,
) -> bool {
    let mut value = from.saturating_add_signed(by);
    if parameter.fault().is_some() {
        // Whole milliseconds are easier to read.
        value = (value + 500) / 1_000 * 1_000;
        let ranges = host.outcome_ranges(parameter);
        let all = ranges.as_deref().unwrap_or_default().iter().map(|range| &range.values);
        let near =
            all.filter(|own| *own.start() <= value + snap_distance && value <= own.end() + snap_distance);
        if let Some(narrowest) = near.min_by_key(|own| own.end() - own.start()).filter(|_| snap_distance > 0)
        {
            value = value.clamp(*narrowest.start(), *narrowest.end());
        }
    }
    host.set_parameter(parameter, value, Some(gesture));
    from.checked_add_signed(by).is_some()
        && value_and_range(host, parameter).is_none_or(|(_, range)| range.contains(&value))
}

/// Returns whether a parameter belongs to a fault that is scheduled to end after the run ends.
fn fault_outlasts_run(host: &Host, parameter: Parameter) -> bool {
    host.read(|session| {
        let scenario = session.focused().scenario();
        let until = parameter.fault().and_then(|index| scenario.faults.get(index)?.until);
        until.is_some_and(|until| until.0 > scenario.duration.0)
    })
}

/// Shows a notification that explains why a parameter cannot move any further, unless the picture shows that.
fn notify_limit_reached(host: &Host, parameter: Parameter, is_up: bool) {
    let text = match (parameter, is_up) {
        (Parameter::End(_), true) => words::FOR_GOOD,
        (Parameter::Threshold(_), _) => words::NEEDS_SOME,
        (Parameter::Weight(_), _) | (Parameter::End(_), false) | (Parameter::Start(_), true) => return,
        _ => words::WITHIN_RUN,
    };
    host.notify(text.get(host.lang()));
}

#[component]
pub(crate) fn DragHandle(props: &DragHandleProps) -> Html {
    let DragHandleProps { host, parameter, class, name, text, pixels, is_stop, children } = props.clone();
    // The value and the scale at the start of a drag, and whether the user has been notified of a limit.
    let drag = use_mut_ref(|| None::<Drag<(u64, f64, bool)>>);
    // Whether the fault already outlasted the run before the drag, in which case no notification is needed.
    let outlasted = use_memo((), |()| std::cell::Cell::new(false));
    let gestures = use_memo((), |()| GestureIdTracker::new(&host));
    let activate = {
        let host = host.clone();
        move |is_dragged: bool| {
            let selection = parameter.fault().map(Selection::Fault);
            if let Some(selection) = selection.filter(|own| host.read(|session| session.selection() != *own))
            {
                host.perform(Playback::Select(selection));
            }
            host.set_active_parameter(parameter, is_dragged);
        }
    };
    let onpointerdown = {
        let (host, drag, activate, outlasted) =
            (host.clone(), drag.clone(), activate.clone(), outlasted.clone());
        move |event: PointerEvent| {
            if event.button() != 0 {
                return;
            }
            host.set_live_suspended(!host.is_live_parameter(parameter));
            let Some((value, _)) = value_and_range(&host, parameter) else { return };
            event.stop_propagation();
            capture_pointer(&event);
            outlasted.set(fault_outlasts_run(&host, parameter));
            *drag.borrow_mut() = Some(Drag::new(&event, (value, pixels, false), host.new_gesture_id()));
            activate(true);
        }
    };
    let onpointermove = {
        let (host, drag) = (host.clone(), drag.clone());
        move |event: PointerEvent| {
            let mut drag = drag.borrow_mut();
            let Some(drag) = drag.as_mut() else { return };
            let (from, pixels, was_notified) = drag.start_state;
            let Some(by) = drag.track_pointer(&event, pixels) else { return };
            // The Details view does not snap, because its timeline can be zoomed instead.
            let snap_distance = if host.is_narrated() { (SNAP_DISTANCE_PX / pixels) as u64 } else { 0 };
            if !shift_parameter(&host, parameter, (from, by), snap_distance, drag.gesture_id) && !was_notified
            {
                drag.start_state.2 = true;
                notify_limit_reached(&host, parameter, by > 0);
            }
        }
    };
    let onpointerup = {
        let (drag, host) = (drag.clone(), host.clone());
        Callback::from(move |_: PointerEvent| {
            let Some(drag) = drag.take() else { return };
            host.set_active_parameter(parameter, false);
            host.set_live_suspended(false);
            if drag.has_moved
                && !drag.start_state.2
                && !outlasted.get()
                && fault_outlasts_run(&host, parameter)
            {
                host.notify(words::OUTLASTS.get(host.lang()));
            }
        })
    };
    let onfocus = move |_: FocusEvent| activate(drag.borrow().is_some());
    let onkeydown =
        host.callback(move |host, event: KeyboardEvent| adjust_by_key(host, parameter, &gestures, &event));
    let unit = if parameter.fault().is_some() { 1_000 } else { 1 };
    let (value, range) = value_and_range(&host, parameter).unwrap_or((0, 0..=0));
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
fn adjust_by_key(host: &Host, parameter: Parameter, gestures: &GestureIdTracker, event: &KeyboardEvent) {
    let moved = match (parameter.fault(), event.shift_key()) {
        (Some(index), true) => Parameter::End(index),
        (None, true) => return,
        (_, false) => parameter,
    };
    let Some(is_up) = arrow_key_increases(event) else { return };
    host.set_live_suspended(!host.is_live_parameter(parameter));
    // Read the value from the session, because the previous key press may not have been rendered yet.
    let Some((value, _)) = value_and_range(host, moved) else { return };
    event.prevent_default();
    event.stop_propagation();
    let step = if parameter.fault().is_some() { ARROW_KEY_STEP_US } else { 1 };
    host.set_active_parameter(parameter, false);
    if !shift_parameter(host, moved, (value, if is_up { step } else { -step }), 0, gestures.current_id()) {
        notify_limit_reached(host, moved, is_up);
    }
    host.set_live_suspended(false);
}
