//! A slider that moves a crash along its node's lane. It snaps to the gaps between the node's messages.

use super::Hands;
use crate::canvas::words;
use crate::stage::live::lab;
use crate::words::say;
use quorate::draw::{CrashPosition, round};
use quorate::scenario::Parameter;
use quorate::session::{Action, Side};
use web_sys::Element;
use yew::prelude::*;

/// How far the touch target extends beyond the crash marker.
const REACH: f64 = 5.0;

/// Wraps the view's handlers as a prop that never compares equal, because the underlying layout may have changed.
#[derive(Clone)]
pub(super) struct Held(pub(super) Hands);

impl PartialEq for Held {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct CrashProps {
    pub(super) hands: Held,
    /// The index of the crash among the enabled faults.
    pub(super) fault: usize,
    /// The bounds of the crash marker in the diagram: left, top, width and height.
    pub(super) area: [f64; 4],
}

impl CrashProps {
    fn id(&self) -> String {
        format!("sq-crash-{}-{}", u8::from(self.hands.0.props.borrow().side == Side::Second), self.fault)
    }

    fn positions(&self) -> Vec<CrashPosition> {
        let (strip, props) = (self.hands.0.strip.borrow(), self.hands.0.props.borrow());
        props
            .host
            .read(|session| Some(strip.sequence()?.positions(&props.sight(session), self.fault)))
            .unwrap_or_default()
    }

    /// Returns the index of the crash slider's snap position that is nearest to the pointer.
    fn nearest(&self, event: &PointerEvent) -> Option<usize> {
        let (x, y) = self.hands.0.strip.borrow().point(event)?;
        let distance = |position: &CrashPosition| (position.point.0 - x).hypot(position.point.1 - y);
        let distances = self.positions().into_iter().map(|position| distance(&position)).enumerate();
        distances.min_by(|one, other| one.1.total_cmp(&other.1)).map(|(place, _)| place)
    }

    fn move_to(&self, place: usize) {
        let (host, side) = (self.hands.0.host(), self.hands.0.props.borrow().side);
        let index = host.read(|session| {
            let faults = lab(session, side).scenario().faults.iter().enumerate();
            faults.filter(|(_, planned)| planned.enabled).nth(self.fault).map(|(index, _)| index)
        });
        if let Some((index, position)) =
            index.zip(self.positions().get(place)).filter(|(_, own)| !own.is_current)
        {
            host.act(Action::Look(side));
            host.set(Parameter::Fault(index), position.at.0, None);
        }
    }
}

#[component]
pub(super) fn Crash(props: &CrashProps) -> Html {
    // The position under the pointer while the crash is being dragged.
    let aimed = use_state_eq(|| None::<usize>);
    let (positions, view) = (props.positions(), props.hands.0.props.borrow().clone());
    let Some(current) = positions.iter().position(|position| position.is_current) else {
        return Html::default();
    };
    let node = view.host.read(|session| lab(session, view.side).run().faults().get(props.fault)?.kind.node());
    let name = say(
        words::FAULT_OF,
        view.lang,
        &[("node", &node.map(|node| view.host.name(node)).unwrap_or_default())],
    );
    let pointer = |heard: fn(&CrashProps, &UseStateHandle<Option<usize>>, &PointerEvent)| {
        let (props, aimed) = (props.clone(), aimed.clone());
        Callback::from(move |event: PointerEvent| heard(&props, &aimed, &event))
    };
    let onpointerdown = pointer(|props, aimed, event| {
        if event.button() == 0 {
            _ = event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
            aimed.set(props.positions().iter().position(|position| position.is_current));
        }
    });
    let onpointermove = pointer(|props, aimed, event| aimed.set(aimed.and_then(|_| props.nearest(event))));
    let onpointerup = pointer(|props, aimed, _| {
        aimed.iter().for_each(|place| props.move_to(*place));
        aimed.set(None);
    });
    let onpointercancel = pointer(|_, aimed, _| aimed.set(None));
    let onkeydown = {
        let (props, last) = (props.clone(), positions.len() - 1);
        move |event: KeyboardEvent| {
            props.move_to(match event.key().as_str() {
                "ArrowLeft" | "ArrowUp" => current.saturating_sub(1),
                "ArrowRight" | "ArrowDown" => current + 1,
                "Home" => 0,
                "End" => last,
                _ => return,
            });
            // Restore the focus, because the slider is recreated if the edit changes the page layout.
            crate::platform::dom::focus_soon(props.id());
            event.prevent_default();
            event.stop_propagation();
        }
    };
    let dots = positions.iter().enumerate().filter(|_| aimed.is_some()).map(|(place, position)| {
        let (class, radius) = if *aimed == Some(place) { ("sq-aim on", "7") } else { ("sq-aim", "3.5") };
        html! { <circle {class} cx={round(position.point.0)} cy={round(position.point.1)} r={radius} /> }
    });
    let label = aimed.and_then(|place| positions.get(place)).map(|position| {
        let (x, y) = position.point;
        // The text runs towards the middle of the viewport.
        let frame = props.hands.0.strip.borrow().left_edge();
        let anchor = ["start", "middle", "end"][(3.0 * (x - frame) / view.size.0).clamp(0.0, 2.0) as usize];
        html! { <text class="sq-aim-text" x={round(x)} y={round(y - 16.0)} text-anchor={anchor}>{ &position.text }</text> }
    });
    let [left, top, width, height] = props.area;
    html! {
        <g>
            <g>{ for dots }</g>
            <rect
                id={props.id()}
                class="sq-crash"
                x={round(left - REACH)}
                y={round(top - REACH)}
                width={round(width + 2.0 * REACH)}
                height={round(height + 2.0 * REACH)}
                rx="12"
                role="slider"
                tabindex="0"
                aria-label={name}
                aria-valuemin="0"
                aria-valuemax={(positions.len() - 1).to_string()}
                aria-valuenow={current.to_string()}
                aria-valuetext={positions[current].text.clone()}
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
