//! The strip above the lanes: what would have happened if the selected fault had begun at another time. A press on
//! it moves the fault there.

use super::scrub::show_tip;
use super::what_if::{WhatIf, bars, choose, fate_text};
use crate::host::Host;
use quorate::draw::round;
use quorate::model::{Lang, Time};
use quorate::task::Varied;
use quorate::view::Lanes;
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

/// The height in px.
const HEIGHT: f64 = 14.0;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct OutcomesProps {
    pub(super) host: Host,
    pub(super) lanes: Lanes,
    /// The selected fault.
    pub(super) fault: Option<usize>,
    /// The element for descriptions of what is under the pointer.
    pub(super) tip: NodeRef,
    pub(super) lang: Lang,
}

#[component]
pub(super) fn Outcomes(props: &OutcomesProps) -> Html {
    let OutcomesProps { host, lanes, fault, tip, lang } = props.clone();
    let what_if = use_context::<WhatIf>();
    // The gesture of a press on the strip, until it ends.
    let held = use_mut_ref(|| None::<u32>);
    let node = use_node_ref();
    let Some(what_if) = what_if else { return Html::default() };
    let known = fault.and_then(|place| Some((Varied::Fault(place), what_if.of(Varied::Fault(place))?)));
    let Some((varied, known)) = known else {
        return html! { <svg class="outcomes" width="100%" height={round(HEIGHT)} aria-hidden="true" /> };
    };
    let (from, until) = (lanes.begin().0, lanes.end().0);
    let seen: Vec<_> = known.into_iter().filter(|(value, _)| (from..=until).contains(value)).collect();
    let (field, told) = (node.clone(), seen.clone());
    let bars = bars(&seen, HEIGHT, |value| lanes.x(Time(value)));
    let nearest = move |event: &PointerEvent| {
        let field = field.cast::<web_sys::Element>()?;
        let x = f64::from(event.client_x()) - field.get_bounding_client_rect().left();
        let at = lanes.time(x).0;
        let found = seen.iter().min_by_key(|(value, _)| value.abs_diff(at)).copied();
        Some((x, found?))
    };
    let onpointerdown = {
        let (host, held, nearest) = (host.clone(), held.clone(), nearest.clone());
        Callback::from(move |event: PointerEvent| {
            let Some((_, (value, _))) = nearest(&event).filter(|_| event.button() == 0) else { return };
            event.stop_propagation();
            let pressed = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
            if let Some(pressed) = pressed {
                let _ = pressed.set_pointer_capture(event.pointer_id());
            }
            let gesture = host.gesture();
            *held.borrow_mut() = Some(gesture);
            choose(&host, varied, value, gesture);
        })
    };
    let onpointermove = {
        let held = held.clone();
        Callback::from(move |event: PointerEvent| {
            event.stop_propagation();
            let Some((x, (value, fate))) = nearest(&event) else { return };
            show_tip(&tip, x, Some(&fate_text(&told, value, fate, lang)));
            if let Some(gesture) = *held.borrow() {
                choose(&host, varied, value, gesture);
            }
        })
    };
    let onpointerup = Callback::from(move |_: PointerEvent| *held.borrow_mut() = None);
    html! {
        <svg
            ref={node}
            class={classes!("outcomes", "known", what_if.is_old.then_some("old"))}
            width="100%"
            height={round(HEIGHT)}
            aria-hidden="true"
            {onpointerdown}
            {onpointermove}
            onpointerup={onpointerup.clone()}
            onpointercancel={onpointerup}
        >
            <rect class="pic-reach" width="100%" height={round(HEIGHT)} />
            { bars }
        </svg>
    }
}
