//! An overview bar of the whole run, shown below the lanes while they are zoomed in. Its thumb pans the visible
//! range by pointer, touch or keyboard, without moving the playhead.

use super::TimeAxis;
use crate::canvas::words;
use crate::host::PanelProps;
use crate::words::{format_time, localize};
use quorate::draw::round;
use quorate::model::Time;
use quorate::session::Session;
use yew::prelude::*;

const OVERVIEW_HEIGHT_PX: f64 = 18.0;
/// The minimum width of the overview scrollbar's thumb, so that it stays easy to drag.
const THUMB_WIDTH_PX_MIN: f64 = 16.0;

#[component]
pub(super) fn Overview(props: &TimeAxis) -> Html {
    let TimeAxis { panel: PanelProps { host, lang, .. }, lanes, whole, on_range: on_window, .. } = props;
    let (lang, lanes, whole) = (*lang, *lanes, *whole);
    // The distance between the pointer and the start of the window while it is dragged, in µs.
    let grab_offset = use_mut_ref(|| None::<f64>);
    let (left, span) = (lanes.left, lanes.span());
    let x = move |at: f64| left + at / whole * span;
    let length = lanes.until - lanes.from;

    let node = use_node_ref();
    let bar = node.clone();
    let time_at = move |event: &PointerEvent| {
        let bar = bar.cast::<web_sys::Element>()?;
        let x = f64::from(event.client_x()) - bar.get_bounding_client_rect().left();
        Some(((x - left) / span * whole, bar))
    };
    let onpointerdown = {
        let (grab_offset, on_window, time_at) = (grab_offset.clone(), on_window.clone(), time_at.clone());
        Callback::from(move |event: PointerEvent| {
            let Some((at, bar)) = time_at(&event).filter(|_| event.button() == 0) else { return };
            event.stop_propagation();
            let _ = bar.set_pointer_capture(event.pointer_id());
            // A press outside the thumb centres the thumb on the pointer.
            let from = if lanes.shows(at) { lanes.from } else { lanes.panned_to(at - length / 2.0, whole).0 };
            *grab_offset.borrow_mut() = Some(at - from);
            on_window.emit(lanes.panned_to(from, whole));
        })
    };
    let onpointermove = {
        let (grab_offset, on_window) = (grab_offset.clone(), on_window.clone());
        Callback::from(move |event: PointerEvent| {
            if let (Some(grab_offset), Some((at, _))) = (*grab_offset.borrow(), time_at(&event)) {
                on_window.emit(lanes.panned_to(at - grab_offset, whole));
            }
        })
    };
    let onpointerup = Callback::from(move |_: PointerEvent| *grab_offset.borrow_mut() = None);
    let onkeydown = {
        let on_window = on_window.clone();
        Callback::from(move |event: KeyboardEvent| {
            let from = match event.key().as_str() {
                "ArrowLeft" | "ArrowDown" => lanes.from - length / 10.0,
                "ArrowRight" | "ArrowUp" => lanes.from + length / 10.0,
                "PageDown" => lanes.from - length,
                "PageUp" => lanes.from + length,
                "Home" => 0.0,
                "End" => whole,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            on_window.emit(lanes.panned_to(from, whole));
        })
    };
    let at = host.read(|session| session.frame().at);
    let wide = (x(lanes.until) - x(lanes.from)).max(THUMB_WIDTH_PX_MIN);
    let begin = x(lanes.from).min(left + span - wide);
    let said = localize(
        words::SHOWN_FROM_TO,
        lang,
        &[("from", &format_time(lanes.begin())), ("to", &format_time(lanes.end()))],
    );
    html! {
        <svg
            ref={node}
            class="pic-overview"
            width="100%"
            height={round(OVERVIEW_HEIGHT_PX)}
            role="slider"
            tabindex="0"
            aria-label={words::SHOWN.get(lang)}
            aria-valuemin="0"
            aria-valuemax={round((whole - length).max(0.0) / 1e3)}
            aria-valuenow={round(lanes.from / 1e3)}
            aria-valuetext={said.clone()}
            {onpointerdown}
            {onpointermove}
            onpointerup={onpointerup.clone()}
            onpointercancel={onpointerup}
            {onkeydown}
        >
            <title>{ said }</title>
            <rect class="pic-whole" x={round(left)} y="7" width={round(span)} height="4" rx="2" />
            <rect class="pic-part" x={round(begin)} y="4" width={round(wide)} height="10" rx="5" />
            <path class="pic-now" d={format!("M{} 2v14", round(x(at.0 as f64)))} />
        </svg>
    }
}

/// A button that scrolls to the playhead while it is off screen. It appears on the playhead's side.
#[component]
pub(super) fn ScrollToPlayheadButton(props: &TimeAxis) -> Html {
    let TimeAxis { panel: PanelProps { host, lang, .. }, lanes, whole, on_range: on_window, .. } = props;
    let (lanes, whole) = (*lanes, *whole);
    let at: Time = host.read(|session: &Session| session.frame().at);
    let now = at.0 as f64;
    if lanes.shows(now) {
        return html! { <span /> };
    }
    let before = now < lanes.from;
    let onclick =
        on_window.reform(move |_: MouseEvent| lanes.panned_to(now - (lanes.until - lanes.from) / 2.0, whole));
    // Otherwise, the lanes would treat the press as a seek.
    let onpointerdown = Callback::from(|event: PointerEvent| event.stop_propagation());
    let name = localize(words::TO_PLAYHEAD, *lang, &[("at", &format_time(at))]);
    let text = if before { format!("◂ {}", format_time(at)) } else { format!("{} ▸", format_time(at)) };
    html! {
        <button class={classes!("pic-back", before.then_some("before"))} type="button" aria-label={name.clone()} title={name} {onclick} {onpointerdown}>{ text }</button>
    }
}
