//! A slider that moves a crash along its node's lane. It snaps to the gaps between the node's messages.

use super::SequenceHandlers;
use crate::canvas::words;
use crate::stage::diagram_state::run_on_side;
use crate::words::localize;
use quorate::draw::{CrashPosition, round};
use quorate::scenario::Parameter;
use quorate::session::{Playback, Side};
use web_sys::Element;
use yew::prelude::*;

/// How far the touch target extends beyond the crash marker.
const TOUCH_PADDING_PX: f64 = 5.0;

/// Wraps the view's handlers as a prop that never compares equal, because the underlying layout may have changed.
#[derive(Clone)]
pub(super) struct HandlersProp(pub(super) SequenceHandlers);

impl PartialEq for HandlersProp {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct CrashSliderProps {
    pub(super) hands: HandlersProp,
    /// The index of the crash among the enabled faults.
    pub(super) fault: usize,
    /// The bounds of the crash marker in the diagram: left, top, width and height.
    pub(super) area: [f64; 4],
}

impl CrashSliderProps {
    fn element_id(&self) -> String {
        format!("sq-crash-{}-{}", u8::from(self.hands.0.props.borrow().side == Side::Second), self.fault)
    }

    fn snap_positions(&self) -> Vec<CrashPosition> {
        let (strip, props) = (self.hands.0.viewport.borrow(), self.hands.0.props.borrow());
        props
            .host
            .read(|session| Some(strip.sequence()?.crash_positions(&props.draw_context(session), self.fault)))
            .unwrap_or_default()
    }

    /// Returns the index of the crash slider's snap position that is nearest to the pointer.
    fn nearest_position(&self, event: &PointerEvent) -> Option<usize> {
        let (x, y) = self.hands.0.viewport.borrow().pointer_position(event)?;
        let distance = |position: &CrashPosition| (position.point.0 - x).hypot(position.point.1 - y);
        let distances = self.snap_positions().into_iter().map(|position| distance(&position)).enumerate();
        distances.min_by(|one, other| one.1.total_cmp(&other.1)).map(|(place, _)| place)
    }

    fn move_crash_to(&self, place: usize) {
        let (host, side) = (self.hands.0.host(), self.hands.0.props.borrow().side);
        let index = host.read(|session| {
            let faults = run_on_side(session, side).scenario().faults.iter().enumerate();
            faults.filter(|(_, fault)| fault.enabled).nth(self.fault).map(|(index, _)| index)
        });
        if let Some((index, position)) =
            index.zip(self.snap_positions().get(place)).filter(|(_, own)| !own.is_current)
        {
            host.perform(Playback::Look(side));
            host.set_parameter(Parameter::Fault(index), position.at.0, None);
        }
    }
}

#[component]
pub(super) fn CrashSlider(props: &CrashSliderProps) -> Html {
    // The position under the pointer while the crash is being dragged.
    let drag_target = use_state_eq(|| None::<usize>);
    let (positions, view) = (props.snap_positions(), props.hands.0.props.borrow().clone());
    let Some(current) = positions.iter().position(|position| position.is_current) else {
        return Html::default();
    };
    let node = view
        .host
        .read(|session| run_on_side(session, view.side).run().faults().get(props.fault)?.kind.node());
    let name = localize(
        words::FAULT_OF,
        view.lang,
        &[("node", &node.map(|node| view.host.node_name(node)).unwrap_or_default())],
    );
    let pointer = |handler: fn(&CrashSliderProps, &UseStateHandle<Option<usize>>, &PointerEvent)| {
        let (props, drag_target) = (props.clone(), drag_target.clone());
        Callback::from(move |event: PointerEvent| handler(&props, &drag_target, &event))
    };
    let onpointerdown = pointer(|props, drag_target, event| {
        if event.button() == 0 {
            _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
            drag_target.set(props.snap_positions().iter().position(|position| position.is_current));
        }
    });
    let onpointermove = pointer(|props, drag_target, event| {
        drag_target.set(drag_target.and_then(|_| props.nearest_position(event)))
    });
    let onpointerup = pointer(|props, drag_target, _| {
        drag_target.iter().for_each(|place| props.move_crash_to(*place));
        drag_target.set(None);
    });
    let onpointercancel = pointer(|_, drag_target, _| drag_target.set(None));
    let onkeydown = {
        let (props, last) = (props.clone(), positions.len() - 1);
        move |event: KeyboardEvent| {
            props.move_crash_to(match event.key().as_str() {
                "ArrowLeft" | "ArrowUp" => current.saturating_sub(1),
                "ArrowRight" | "ArrowDown" => current + 1,
                "Home" => 0,
                "End" => last,
                _ => return,
            });
            // Restore the focus, because the slider is recreated if the edit changes the page layout.
            crate::platform::dom::focus_soon(props.element_id());
            event.prevent_default();
            event.stop_propagation();
        }
    };
    let dots = positions.iter().enumerate().filter(|_| drag_target.is_some()).map(|(place, position)| {
        let (class, radius) =
            if *drag_target == Some(place) { ("sq-aim on", "7") } else { ("sq-aim", "3.5") };
        html! { <circle {class} cx={round(position.point.0)} cy={round(position.point.1)} r={radius} /> }
    });
    let label = drag_target.and_then(|place| positions.get(place)).map(|position| {
        let (x, y) = position.point;
        // The text runs towards the middle of the viewport.
        let frame = props.hands.0.viewport.borrow().left_edge();
        let anchor = ["start", "middle", "end"][(3.0 * (x - frame) / view.size.0).clamp(0.0, 2.0) as usize];
        html! { <text class="sq-aim-text" x={round(x)} y={round(y - 16.0)} text-anchor={anchor}>{ &position.description }</text> }
    });
    let [left, top, width, height] = props.area;
    html! {
        <g>
            <g>{ for dots }</g>
            <rect
                id={props.element_id()}
                class="sq-crash"
                x={round(left - TOUCH_PADDING_PX)}
                y={round(top - TOUCH_PADDING_PX)}
                width={round(width + 2.0 * TOUCH_PADDING_PX)}
                height={round(height + 2.0 * TOUCH_PADDING_PX)}
                rx="12"
                role="slider"
                tabindex="0"
                aria-label={name}
                aria-valuemin="0"
                aria-valuemax={(positions.len() - 1).to_string()}
                aria-valuenow={current.to_string()}
                aria-valuetext={positions[current].description.clone()}
                onclick={|event: MouseEvent| event.stop_propagation()}
                {onpointerdown}
                {onpointermove}
                {onpointerup}
                {onpointercancel}
                {onkeydown}
            />
            <g>{ for label }</g>
        </g>
    }
}
